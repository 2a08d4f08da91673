/*
 * Fetches secrets with the approver's own commands, such as `pass show db`. The commands are in the
 * approver's ~/.config/opsdeck/secrets.yml, so neither a proposal nor the server can choose a
 * command.
 */
#ifndef OPSDECK_CLI_ENROL_FETCH_SECRETS_H
#define OPSDECK_CLI_ENROL_FETCH_SECRETS_H

#include "base/err.h"

struct doc;

/* Fetch the secrets that the server's `answer` asks for, and add them to `args`. May prompt on the
 * terminal. ERR_REFUSED for a secret that the approved review does not mention; ERR_INPUT for a
 * secret that has no command in secrets.yml and is not typed. */
int fetch_secrets(struct doc *args, const struct doc *answer, struct err *e) WARN_UNUSED;

#endif
