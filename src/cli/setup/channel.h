/* Asks the operator where alarms shall go, and adds that channel to serve.yml. */
#ifndef OPSDECK_CLI_SETUP_CHANNEL_H
#define OPSDECK_CLI_SETUP_CHANNEL_H

#include "base/err.h"

struct setup_roles;

/*
 * Ask for a notification channel until the answer is valid, and set r->text to `base` with only
 * that channel. Return false, and change nothing, if the answer is empty.
 */
bool setup_channel_ask(struct setup_roles *r, const char *base);
/* Remember the secret of the present channel, if any, since a new one can overwrite its file. */
void setup_channel_save(struct setup_roles *r);
/* Go back to `base`, and to the secret that was saved. An error leaves `r` alone. */
int setup_channel_restore(struct setup_roles *r, const char *base, struct err *e) WARN_UNUSED;

#endif
