/*
 * Makes this bastion a site (cli/site/site.h), or undoes that. Both functions print and ask on the
 * console, and fail with ERR_REFUSED unless root runs them and agrees.
 */
#ifndef OPSDECK_CLI_SETUP_JOIN_H
#define OPSDECK_CLI_SETUP_JOIN_H

#include "base/err.h"

/* Test the database login, then install and start the site's publisher. `password` may be NULL.
 * Also fails as database_connect does, and if the publisher's first sync fails. */
int setup_join(
	const char *conninfo, const char *password, bool assume_yes, struct err *e) WARN_UNUSED;
int setup_leave(bool assume_yes, struct err *e) WARN_UNUSED;

#endif
