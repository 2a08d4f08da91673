/*
 * Fetches secrets with the approver's own commands, such as `pass show db`. They stand in the
 * approver's ~/.config/opsdeck/secrets.yml, so neither a proposal nor the server can choose one.
 */
#ifndef OPSDECK_CLI_ENROL_FETCH_SECRETS_H
#define OPSDECK_CLI_ENROL_FETCH_SECRETS_H

#include "base/err.h"

struct doc;

/* Set args.secrets to the values of the names in answer.fetch. The commands may ask on the
 * terminal. ERR_REFUSED for a name that the approved review does not fetch, ERR_INPUT if it has no
 * command. */
int fetch_secrets(struct doc *args, const struct doc *answer, struct err *e) WARN_UNUSED;

#endif
