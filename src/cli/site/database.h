/*
 * Setting up the database, and connecting to it. schema.sql has its tables and rules.
 *
 * These functions fail as the functions of io/pg.h do, and with ERR_CONFLICT if another version of
 * opsdeck has set the database up.
 */
#ifndef OPSDECK_CLI_SITE_DATABASE_H
#define OPSDECK_CLI_SITE_DATABASE_H

#include "base/err.h"
#include "base/strs.h"
#include "io/pg.h"

#define SITE_LOGIN_PREFIX "opsdeck_" /* prefix of each site's database login */

/*
 * Connect as a site, and set *name (caller frees) to the site's name. ERR_MISSING if the database
 * is not set up, ERR_REFUSED if the login belongs to no site. The caller closes *out, which is NULL
 * after a failure.
 */
int database_connect(
	struct pg **out, char **name, const struct pg_login *login, struct err *e) WARN_UNUSED;

/* Fail if another bastion publishes as this site. */
int database_check_unused(struct pg *pg, struct err *e) WARN_UNUSED;

/* Options of `opsdeck site add`. All pointers are borrowed. */
struct database_add {
	const char *conninfo; /* libpq connection string of an administrator */
	const struct strs *sites;
	const char *reader; /* an extra database login that may read the sites; or NULL */
	bool new_passwords; /* true to also replace the passwords of existing logins */
};

/*
 * Create what is missing of the database, its schema, the sites and their logins, and let the sites
 * read each other. Sets *settings (caller frees) to libpq's dbname and any unusual port, and stores
 * each new password in `passwords`, by login. After a failure, only the empty database may be new.
 * ERR_INPUT for a name that is not valid.
 */
int database_add(const struct database_add *add, char **settings, struct strmap *passwords,
	struct err *e) WARN_UNUSED;

/* Remove a site's database login and hide the site's findings, but keep the history. ERR_MISSING if
 * there is no such site. */
int database_remove(const char *conninfo, const char *site, struct err *e) WARN_UNUSED;

#endif
