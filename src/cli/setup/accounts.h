/*
 * The accounts and the group that opsdeck has on the bastion. Enrolment uses the same names on the
 * hosts.
 */
#ifndef OPSDECK_CLI_SETUP_ACCOUNTS_H
#define OPSDECK_CLI_SETUP_ACCOUNTS_H

#include "server/state/serve_file.h"

#define SETUP_SERVER UNIT_USER
#define SETUP_READ "opsdeck-read"
#define SETUP_APPLY "opsdeck-apply"
#define SETUP_SITE "opsdeck-site"	/* the account that runs a site's publisher */
#define SETUP_VIEWERS "opsdeck-viewers" /* the Unix group whose members can read the store */

#endif
