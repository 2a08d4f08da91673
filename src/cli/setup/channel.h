/* Asks the operator where alarms shall go, and adds that channel to serve.yml. */
#ifndef OPSDECK_CLI_SETUP_CHANNEL_H
#define OPSDECK_CLI_SETUP_CHANNEL_H

#include <stdbool.h>

#include "base/err.h"

struct setup_roles;

/* Ask on the terminal, again if the answer is not understood. An empty answer changes nothing, and
 * gives false. Otherwise the text of `r` becomes `base` with the channel. */
bool setup_channel_ask(struct setup_roles *r, const char *base);
/* The same for an answer: "[TYPE] URL [TOKEN]", or a mail address; NULL for no channel.
 * ERR_INPUT leaves `r` alone. */
int setup_channel_set(
	struct setup_roles *r, const char *base, const char *answer, struct err *e) WARN_UNUSED;

#endif
