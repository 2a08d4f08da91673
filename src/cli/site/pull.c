#include "config.h"

#include "cli/site/pull.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "io/pg.h"

#define SITES_MAX 1000
#define EVERY_MAX_MS 86400000 /* the longest sweep interval that fleet.yml allows */

void site_list_finish(struct site_list *l)
{
	for (size_t i = 0; i < l->n; i++) {
		free(l->v[i].site.name);
		free(l->v[i].site.problem);
	}
	free(l->v);
	*l = (struct site_list){0};
}

static int64_t parse_clamped(const char *text, int64_t most)
{
	long long n;

	if (!str_int(text, 0, LLONG_MAX, &n))
		return 0;
	return n < most ? n : most;
}

struct listing {
	struct site_list list;
	int64_t now_ms;
};

static int take_site(void *arg, const char *const *v, size_t n, struct err *e)
{
	struct listing *l = arg;

	if (n != 9 || !name_is_valid(v[0]) || l->list.n == SITES_MAX)
		return err_set(
			e, ERR_INPUT, "the shared database lists an invalid site: \"%.40s\"", v[0]);
	*ARR_ADD(l->list.v, l->list.n, l->list.cap) = (struct listed_site){
		.site = {.name = xstrdup(v[0]),
			.own = str_eq(v[1], "t"),
			.swept_ms = *v[2] ? l->now_ms - parse_clamped(v[2], l->now_ms) : 0,
			.every_ms = parse_clamped(v[3], EVERY_MAX_MS),
			.problem = xstrndup(v[4], 200)},
		.heard_ms = l->now_ms - parse_clamped(v[5], l->now_ms),
		.mark = {.version = parse_clamped(v[6], INT64_MAX),
			.fleet_version = parse_clamped(v[7], INT64_MAX),
			.proposals_version = parse_clamped(v[8], INT64_MAX)}};
	return 0;
}

/* List the sites. Query ages, not times, so that the machines' clocks need not agree. */
static int list_sites(struct site_list *out, struct pg *pg, int64_t now_ms, struct err *e)
{
	struct listing l = {.now_ms = now_ms};
	int rc = pg_each(pg,
		"SELECT name, login=session_user, (extract(epoch FROM now() - swept) * "
		"1000)::bigint,"
		" every_ms, problem, (extract(epoch FROM now() - heard) * 1000)::bigint, version,"
		" fleet_version, proposals_version FROM opsdeck.site WHERE login NOTNULL ORDER BY "
		"name",
		PG_NONE, take_site, &l, e);

	site_list_finish(rc ? &l.list : out);
	if (!rc)
		*out = l.list;
	return rc;
}

struct copy {
	struct store *mirror;
	struct pg *pg;
	const char *site;
	enum record_type type;
	struct mirror_mark mark;
};

/*
 * Queries that copy a site's records: $1 is the site, $2 the version or row to start after. All
 * sites share check definitions; ours take precedence, so that no other site can hide our findings.
 */
static const char *const queries[RECORD_TYPE_COUNT] = {
	[RECORD_CHECK] =
		"FROM (SELECT DISTINCT ON (c.name) c.* FROM opsdeck.checks c"
		" JOIN opsdeck.site s ON s.name=site WHERE login NOTNULL AND $1<>'' AND $2=0"
		" ORDER BY c.name, login<>session_user, site) c",
	[RECORD_HOST] = "FROM opsdeck.host WHERE site=$1 AND version>$2",
	[RECORD_FINDING] =
		("FROM opsdeck.finding WHERE site=$1 AND version>$2 AND host="
		 "ANY(ARRAY(SELECT name FROM opsdeck.host WHERE site=$1 AND version>$2))"),
	[RECORD_PROPOSAL] = "FROM opsdeck.proposal WHERE site=$1 AND version=$2 ORDER BY n",
	[RECORD_TRANSITION] = ", n FROM opsdeck.transition WHERE site=$1 AND n>$2 ORDER BY n",
};

static int take_record(void *arg, const char *const *values, size_t n, struct err *e)
{
	struct copy *c = arg;

	if (mirror_put(c->mirror, c->site, c->type, values, n, e))
		return -1;
	if (c->type == RECORD_TRANSITION) {
		c->mark.transition = parse_clamped(values[n - 1], INT64_MAX);
		c->mark.transition_id = parse_clamped(values[0], INT64_MAX);
		c->mark.transition_ms = parse_clamped(values[1], INT64_MAX);
	}
	return 0;
}

/* Copy a site's records of one type to the mirror. With `replace`, delete old records first. */
static int copy_records(
	struct copy *c, enum record_type type, bool replace, int64_t from, struct err *e)
{
	CLEANUP(buf_finish) struct buf sql = {0};
	char text[24];

	for (size_t i = 0; record_table[type].fields[i].name; i++)
		buf_addf(&sql, "%s %s", i ? "," : "SELECT", record_table[type].fields[i].name);
	buf_addf(&sql, " %s", queries[type]);
	snprintf(text, sizeof text, "%" PRId64, from);
	c->type = type;
	if (replace && mirror_clear(c->mirror, c->site, type, e))
		return -1;
	return pg_each(c->pg, sql.data, PG_ARGS(c->site, text), take_record, c, e);
}

/* Copy a site's new state changes, or the whole history if a database restore reused row IDs. */
static int copy_transitions(struct copy *c, struct err *e)
{
	CLEANUP_FREE char *last = xasprintf("%" PRId64, c->mark.transition), *found = NULL;
	CLEANUP_FREE char *known =
		xasprintf("%" PRId64 " %" PRId64, c->mark.transition_id, c->mark.transition_ms);
	bool whole;

	if (pg_value(&found, c->pg,
		    "SELECT id || ' ' || at_ms FROM opsdeck.transition WHERE site=$1 AND n=$2",
		    PG_ARGS(c->site, last), e))
		return -1;
	whole = !str_eq(found, known);
	if (whole)
		c->mark.transition = 0;
	if (copy_records(c, RECORD_TRANSITION, whole, c->mark.transition, e))
		return -1;
	return whole && c->mark.transition ? mirror_sort_history(c->mirror, e) : 0;
}

static int copy_site(struct copy *c, const struct listed_site *to, struct err *e)
{
	bool fleet = to->mark.fleet_version != c->mark.fleet_version ||
		     to->mark.version < c->mark.version;
	int64_t from = fleet ? 0 : c->mark.version;

	if ((fleet && copy_records(c, RECORD_CHECK, true, 0, e)) ||
		copy_records(c, RECORD_HOST, fleet, from, e) ||
		copy_records(c, RECORD_FINDING, fleet, from, e) ||
		(to->mark.proposals_version != c->mark.proposals_version &&
			copy_records(c, RECORD_PROPOSAL, true, to->mark.proposals_version, e)) ||
		copy_transitions(c, e))
		return -1;
	c->mark.version = to->mark.version;
	c->mark.fleet_version = to->mark.fleet_version;
	c->mark.proposals_version = to->mark.proposals_version;
	return mirror_put_site(c->mirror, &to->site, &c->mark, e);
}

static int end_transaction(struct store *mirror, int rc, struct err *e)
{
	if (!rc)
		return store_commit(mirror, e);
	store_rollback(mirror);
	return -1;
}

static int pull_site(
	struct store *mirror, const struct listed_site *to, struct pg *pg, struct err *e)
{
	struct copy c = {.mirror = mirror, .pg = pg, .site = to->site.name};

	if (mirror_mark(mirror, c.site, &c.mark, e))
		return -1;
	/* Keep the local copy if it is current, or if the database lacks the site's data. */
	if (c.mark.version == to->mark.version || (c.mark.version > 0 && !to->mark.version))
		return 0;
	return store_begin(mirror, e) ? -1 : end_transaction(mirror, copy_site(&c, to, e), e);
}

/* Remove a site from the mirror, and reload the check definitions of the remaining sites. */
static int remove_site(struct copy *c, struct err *e)
{
	if (mirror_remove_site(c->mirror, c->site, e))
		return -1;
	return copy_records(c, RECORD_CHECK, true, 0, e);
}

static int remove_others(
	struct store *mirror, const struct site_list *sites, struct pg *pg, struct err *e)
{
	CLEANUP(strs_finish) struct strs names = {0};

	if (mirror_sites(mirror, &names, e))
		return -1;
	for (size_t i = 0; i < names.n; i++) {
		struct copy c = {.mirror = mirror, .pg = pg, .site = names.v[i]};
		bool listed = false;

		for (size_t k = 0; k < sites->n; k++)
			listed |= str_eq(sites->v[k].site.name, names.v[i]);
		if (!listed &&
			(store_begin(mirror, e) || end_transaction(mirror, remove_site(&c, e), e)))
			return -1;
	}
	return 0;
}

int pull(
	struct store *mirror, struct site_list *sites, struct pg *pg, int64_t now_ms, struct err *e)
{
	int rc = 0;

	if (pg_run(pg, "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY", PG_NONE, e) ||
		list_sites(sites, pg, now_ms, e) || remove_others(mirror, sites, pg, e))
		return -1;
	for (size_t i = 0; i < sites->n; i++) {
		struct err why;

		if (!pull_site(mirror, &sites->v[i], pg, &why))
			continue;
		err_prefix(&why, "site %s", sites->v[i].site.name);
		if (!rc || why.code == ERR_UNREACHABLE)
			*e = why;
		rc = -1;
		if (why.code == ERR_UNREACHABLE)
			break;
	}
	return rc ? -1 : pg_run(pg, "COMMIT", PG_NONE, e);
}
