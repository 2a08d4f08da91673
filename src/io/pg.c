#include "config.h"

#include "io/pg.h"

#include <dlfcn.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include <libpq-fe.h>

#include "base/mem.h"
#include "base/strs.h"

#define LIBRARY "libpq.so.5"
#define CONNECT_S "10"
#define SILENCE_S 30

/* clang-format off */
#define FUNCTIONS(X)                                                                               \
	X(clear) X(connectdbParams) X(conninfoFree) X(conninfoParse) X(consumeInput)               \
	X(encryptPasswordConn) X(errorMessage) X(finish) X(flush) X(freemem) X(getResult)          \
	X(getvalue) X(isBusy) X(nfields) X(resultErrorField) X(resultStatus) X(sendQuery)          \
	X(sendQueryParams) X(setnonblocking) X(setNoticeProcessor) X(setSingleRowMode) X(socket)   \
	X(status)
/* clang-format on */

struct libpq {
#define MEMBER(name) typeof(PQ##name) *name;
	FUNCTIONS(MEMBER)
};

struct pg {
	struct libpq pq;
	PGconn *conn;
};

static int load_libpq(struct libpq *pq, struct err *e)
{
	void *library = dlopen(LIBRARY, RTLD_LAZY);

#define FIND(name) &&(pq->name = dlsym(library, "PQ" #name))
	if (library FUNCTIONS(FIND))
		return 0;
	err_set(e, ERR_MISSING, "cannot load " LIBRARY ": install libpq5");
	return -1;
}

static int set_error(struct err *e, enum err_code code, const char *message)
{
	return err_set(e, code, "%.*s", (int)strcspn(message, "\n"), message);
}

/* Put the cause first in libpq's long error message, so that narrow screens show the cause. */
static int connection_error(struct pg *p, struct err *e)
{
	static const char failed[] = " failed: ";
	const char *message = p->pq.errorMessage(p->conn), *at = strstr(message, failed);
	const char *cause = at ? at + strlen(failed) : NULL;

	if (!cause || !str_starts(message, "connection to "))
		return set_error(e, ERR_UNREACHABLE, message);
	cause += str_starts(cause, "FATAL:  ") ? strlen("FATAL:  ") : 0;
	return err_set(e, ERR_UNREACHABLE, "%.*s (%.*s)", (int)strcspn(cause, "\n"), cause,
		(int)(at - message), message);
}

static void drop_notice(void *arg, const char *message)
{
	(void)arg;
	(void)message;
}

int pg_connect(struct pg **out, const struct pg_login *login, struct err *e)
{
	/* libpq expands the first dbname as a connection string; later keys override that. */
	static const char *const keys[] = {"fallback_application_name", "dbname", "dbname",
		"password", "channel_binding", "client_encoding", NULL};
	const char *const values[] = {PACKAGE_NAME, login->conninfo, login->dbname, login->password,
		login->channel_binding, "UTF8", NULL};
	CLEANUP(pg_closep) struct pg *p = xcalloc(1, sizeof *p);

	*out = NULL;
	if (load_libpq(&p->pq, e))
		return -1;
	setenv("PGCONNECT_TIMEOUT", CONNECT_S, 0); /* keep a timeout that the user has set */
	p->conn = p->pq.connectdbParams(keys, values, 1);
	if (p->pq.status(p->conn) != CONNECTION_OK || p->pq.setnonblocking(p->conn, 1))
		return connection_error(p, e);
	p->pq.setNoticeProcessor(p->conn, drop_notice, NULL);
	*out = TAKE(p);
	return 0;
}

void pg_close(struct pg *p)
{
	if (p && p->conn)
		p->pq.finish(p->conn);
	free(p);
}

int pg_parse(struct strmap *out, const char *conninfo, struct err *e)
{
	PQconninfoOption *options;
	char *message = NULL;
	struct libpq pq;

	if (load_libpq(&pq, e))
		return -1;
	options = pq.conninfoParse(conninfo, &message);
	if (!options) {
		set_error(e, ERR_INPUT, message ? message : "out of memory");
		pq.freemem(message);
		return -1;
	}
	for (const PQconninfoOption *o = options; o->keyword; o++)
		if (o->val)
			strmap_set(out, o->keyword, o->val);
	pq.conninfoFree(options);
	return 0;
}

bool pg_is_unverified(const struct strmap *settings)
{
	const char *host = strmap_get(settings, "host"), *mode = strmap_get(settings, "sslmode");
	bool is_socket = str_empty(strmap_get(settings, "hostaddr")) &&
			 (str_empty(host) || (strchr("/@", *host) && !strchr(host, ',')));

	return !is_socket && !strmap_get(settings, "channel_binding") &&
	       !(mode && (str_starts(mode, "verify-") || str_eq(mode, "disable")));
}

/*
 * Flush the output and wait for the next result, with a timeout. libpq alone would wait forever if
 * the server hangs or the network fails.
 */
static int wait_for_result(struct pg *p, struct err *e)
{
	int unsent;

	while ((unsent = p->pq.flush(p->conn)) > 0 || (!unsent && p->pq.isBusy(p->conn))) {
		struct pollfd fd = {
			.fd = p->pq.socket(p->conn), .events = unsent ? POLLIN | POLLOUT : POLLIN};

		if (!poll(&fd, 1, SILENCE_S * 1000))
			return err_set(e, ERR_UNREACHABLE,
				"the database gave no answer for %d seconds", SILENCE_S);
		if (!p->pq.consumeInput(p->conn))
			return connection_error(p, e);
	}
	return unsent ? connection_error(p, e) : 0;
}

static int take_result(struct pg *p, const PGresult *r, pg_row_fn *fn, void *arg, struct err *e)
{
	ExecStatusType status = p->pq.resultStatus(r);
	const char *message = p->pq.resultErrorField(r, PG_DIAG_MESSAGE_PRIMARY);
	size_t n = (size_t)p->pq.nfields(r);
	CLEANUP_FREE const char **values = NULL;

	if (status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK)
		return 0;
	if (status != PGRES_SINGLE_TUPLE)
		return message ? set_error(e, ERR_FAIL, message) : connection_error(p, e);
	values = xcalloc(n + 1, sizeof *values);
	for (size_t i = 0; i < n; i++)
		values[i] = p->pq.getvalue(r, 0, (int)i);
	return fn && n ? fn(arg, values, n, e) : 0;
}

int pg_each(struct pg *p, const char *sql, const char *const *args, pg_row_fn *fn, void *arg,
	struct err *e)
{
	int n = 0, rc = 0;

	while (args[n])
		n++;
	if (n ? !p->pq.sendQueryParams(p->conn, sql, n, NULL, args, NULL, NULL, 0)
	      : !p->pq.sendQuery(p->conn, sql))
		return connection_error(p, e);
	p->pq.setSingleRowMode(p->conn);
	for (;;) {
		PGresult *r;

		if (wait_for_result(p, e))
			return -1;
		r = p->pq.getResult(p->conn);
		if (!r)
			return rc;
		if (!rc)
			rc = take_result(p, r, fn, arg, e);
		p->pq.clear(r);
		/* Stop reading: in COPY mode, libpq would return results forever. */
		if (rc && e->code == ERR_UNREACHABLE)
			return -1;
	}
}

int pg_run(struct pg *p, const char *sql, const char *const *args, struct err *e)
{
	return pg_each(p, sql, args, NULL, NULL, e);
}

static int keep_value(void *arg, const char *const *values, size_t n, struct err *e)
{
	(void)n;
	(void)e;
	str_set(arg, values[0]);
	return 0;
}

int pg_value(char **out, struct pg *p, const char *sql, const char *const *args, struct err *e)
{
	CLEANUP_FREE char *value = NULL;
	int rc = pg_each(p, sql, args, keep_value, &value, e);

	*out = rc ? NULL : TAKE(value);
	return rc;
}

char *pg_verifier(struct pg *p, const char *password)
{
	char *theirs = p->pq.encryptPasswordConn(p->conn, password, "", "scram-sha-256");
	char *ours = xstrdup(theirs);

	p->pq.freemem(theirs);
	return ours;
}
