/* Asks the operator where alarms shall go, and adds that channel to serve.yml. */
#ifndef OPSDECK_CLI_SETUP_CHANNEL_H
#define OPSDECK_CLI_SETUP_CHANNEL_H

#include <stdbool.h>

#include "base/err.h"

struct setup_roles;

/*
 * Ask for a notification channel until the answer is valid, and set r->text to `base` with only
 * that channel. Return false, and change nothing, if the answer is empty.
 */
bool setup_channel_ask(struct setup_roles *r, const char *base);
/*
 * Set the channel from an answer: "[TYPE] URL [TOKEN]", or a mail address; NULL for no channel.
 * ERR_INPUT leaves `r` alone.
 */
int setup_channel_set(
	struct setup_roles *r, const char *base, const char *answer, struct err *e) WARN_UNUSED;

#endif
