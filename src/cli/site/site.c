#include "config.h"

#include "cli/site/site.h"

#include <poll.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/file.h"
#include "base/log.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "cli/site/database.h"
#include "cli/site/publish.h"
#include "cli/site/pull.h"
#include "store/read.h"

#define ROUND_MS 1000
#define RETRY_MS 3000
#define PRUNE_MS 600000

struct site {
	const struct site_spec *spec;
	struct log log;
	struct pg *pg;	      /* the database connection, or NULL while disconnected */
	struct reader *store; /* the server's store, or NULL until the store exists */
	struct store *mirror;
	struct publisher publisher;
	struct site_list sites;
	int64_t good_ms; /* start time of the last successful database sync; 0 if none */
	int64_t pruned_ms;
	char *problem; /* error message of the last database sync, or NULL */
};

static int64_t now(void)
{
	return clock_wall(clock_system());
}

/* Leave the transaction that an error has interrupted. Returns -1. */
static int roll_back(struct site *s, const char *doing, struct err *e)
{
	struct err why;

	if (e->code == ERR_UNREACHABLE || pg_run(s->pg, "ROLLBACK", PG_NONE, &why)) {
		pg_close(TAKE(s->pg));
		return err_prefix(e, "lost the database connection");
	}
	return err_prefix(e, "%s", doing);
}

/* Publish this site's changes, then pull the other sites' changes even if publishing failed. */
static int publish_and_pull(struct site *s, struct err *e)
{
	CLEANUP_FREE char *name = NULL;
	struct err second;
	int rc = 0;

	if (!s->pg && database_connect(
			      &s->pg, &name, &(struct pg_login){.conninfo = s->spec->conninfo}, e))
		return err_prefix(e, "cannot use the database");
	if ((!s->store && reader_open(&s->store, s->spec->state, e)) ||
		publisher_send(&s->publisher, s->pg, s->store, now(), e)) {
		publisher_finish(&s->publisher);
		rc = roll_back(s, "cannot publish", e);
	}
	if (!s->pg || !pull(s->mirror, &s->sites, s->pg, now(), rc ? &second : e))
		return rc;
	return roll_back(s, "cannot update the mirror", rc ? &second : e);
}

/* Write the publisher's status file, with times in seconds since the epoch. */
static int write_status(const struct site *s, struct err *e)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	CLEANUP(buf_finish) struct buf text = {0};
	struct doc *sites = doc_new_list();

	for (size_t i = 0; i < s->sites.n; i++) {
		const struct snap_site *site = &s->sites.v[i].site;
		struct doc *one = doc_new_map();

		doc_set_str(one, "name", site->name);
		doc_set_bool(one, "own", site->own);
		doc_set_int(one, "swept", site->swept_ms / 1000);
		doc_set_int(one, "heard", s->sites.v[i].heard_ms / 1000);
		doc_set_int(one, "every", site->every_ms / 1000);
		doc_push(sites, one);
	}
	doc_set_int(d, "good", s->good_ms / 1000);
	doc_set_str(d, "error", s->problem);
	doc_set(d, "sites", sites);
	json_write_pretty(&text, d);
	return file_write(s->spec->status, text.data, text.len, 0644, e);
}

/* Log the start and end of a database sync problem, and record the problem for the cockpit. */
static int report_problem(struct site *s, const char *problem, struct err *e)
{
	if (!str_eq(problem, s->problem))
		log_line(&s->log, problem ? LOG_LEVEL_WARN : LOG_LEVEL_INFO, "%s",
			problem ? problem : "the exchange with the database works again");
	str_set(&s->problem, problem);
	return write_status(s, e) ? -1 : store_set(s->mirror, "server_error", problem, e);
}

static int tend_mirror(struct site *s, struct err *e)
{
	int64_t wait_ms;

	if (llabs(now() - s->pruned_ms) > PRUNE_MS) {
		s->pruned_ms = now();
		if (mirror_prune(s->mirror, e))
			return -1;
	}
	do {
		if (store_tend(s->mirror, false, &wait_ms, e))
			return -1;
	} while (wait_ms >= 0 && wait_ms < 100);
	return 0;
}

int site_run(const struct site_spec *spec, struct err *e)
{
	struct site s = {.spec = spec, .log = {.fd = STDERR_FILENO, .level = LOG_LEVEL_INFO}};

	if (mirror_open(&s.mirror, spec->mirror, clock_system(), e))
		return -1;
	for (;;) {
		int64_t began_ms = now();
		struct err why;
		int rc = publish_and_pull(&s, &why);

		if (!rc)
			s.good_ms = began_ms;
		if (report_problem(&s, rc ? why.msg : NULL, e) || tend_mirror(&s, e))
			log_line(&s.log, LOG_LEVEL_ERROR, "%s", e->msg);
		poll(NULL, 0, rc ? RETRY_MS : ROUND_MS);
	}
}
