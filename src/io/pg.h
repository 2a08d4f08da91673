/*
 * PostgreSQL: connect, run statements and read rows, all as text. This is the only user of libpq,
 * which is loaded on first use, so that other commands do not pay for loading it.
 *
 * The functions fail with ERR_UNREACHABLE if there is no connection, if it broke, or if the server
 * was silent for 30 seconds; the connection is then of no further use. If the server refuses a
 * statement, they fail with ERR_FAIL. Messages have one line, which may come from the server. `e`
 * must not be NULL.
 */
#ifndef OPSDECK_IO_PG_H
#define OPSDECK_IO_PG_H

#include <stddef.h>

#include "base/cleanup.h"
#include "base/err.h"

struct pg;
struct strmap;

struct pg_login {
	const char *conninfo;	     /* a connection string or URI of libpq */
	const char *dbname;	     /* overrides the database in conninfo; or NULL */
	const char *password;	     /* overrides the password in conninfo; or NULL */
	const char *channel_binding; /* overrides this setting in conninfo; or NULL */
};

/* Connect. The caller closes *out, which is NULL on failure. ERR_MISSING if libpq is absent. */
int pg_connect(struct pg **out, const struct pg_login *login, struct err *e) WARN_UNUSED;
void pg_close(struct pg *p);
DEFINE_CLEANUP(struct pg, pg_close)

/* Add the settings of a connection string or URI to `out`. ERR_INPUT if it is neither. */
int pg_parse(struct strmap *out, const char *conninfo, struct err *e) WARN_UNUSED;
/* True if these settings reach a server over the network, and do not say whether to verify it. */
bool pg_is_unverified(const struct strmap *settings);

/* The values of $1, $2, ...: PG_ARGS(site, host) or PG_NONE. */
#define PG_ARGS(...) ((const char *const[]){__VA_ARGS__, NULL})
#define PG_NONE ((const char *const[]){NULL})

/* Callback for each result row; the values are borrowed, and SQL NULL is "". Returns 0 or -1. */
typedef int pg_row_fn(void *arg, const char *const *values, size_t n, struct err *e);

/* Run a query and call `fn` for each row on arrival. Fails with the first error from `fn`. */
int pg_each(struct pg *p, const char *sql, const char *const *args, pg_row_fn *fn, void *arg,
	struct err *e) WARN_UNUSED;
/* Run a statement and discard its rows. Without arguments, `sql` may hold several statements. */
int pg_run(struct pg *p, const char *sql, const char *const *args, struct err *e) WARN_UNUSED;
/* Get the first column of the last row, or NULL if there is no row. The caller frees *out. */
int pg_value(char **out, struct pg *p, const char *sql, const char *const *args,
	struct err *e) WARN_UNUSED;

/* Hash a password with SCRAM, to keep it out of the server's log. Caller frees; NULL on error. */
char *pg_verifier(struct pg *p, const char *password);

#endif
