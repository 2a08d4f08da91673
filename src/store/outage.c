#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "model/outage.h"
#include "store/internal.h"

/*
 * If a host on either side of a `behind` goes down or comes back, its transition is held (told=2)
 * until the sweep ends. Then one transition of each group is released, and represents the others.
 */
struct move {
	int64_t id;
	struct snap_host *host;
	const struct finding *finding;
	bool back;
	const struct finding *outage; /* that began or ended with it; or NULL */
	const char *group; /* the name that its group shares; NULL if it has none, or is done */
};

struct moves {
	struct move *v;
	size_t n, cap;
};

/* A host that changed state twice joins no group, so that its transitions keep their order. */
static int read_moves(struct db *d, struct snapshot *s, struct moves *out, struct err *e)
{
	struct db_rows *q;
	int rc;

	if (db_query(&q, d,
		    "SELECT id, host, chk, was FROM transition INDEXED BY transition_held"
		    " WHERE told=2 GROUP BY host HAVING count(*)=1 ORDER BY host",
		    DB_NONE, e) != 0)
		return -1;
	while ((rc = db_next(q, e)) == 1) {
		const struct snap_host *h = snapshot_host(s, db_col_text(q, 1));
		const struct finding *f = snapshot_finding(s, db_col_text(q, 1), db_col_text(q, 2));
		bool back = row_state(q, 3) == FINDING_UNREACHABLE;

		if (f != NULL && (back || h->down == f))
			*ARR_ADD(out->v, out->n, out->cap) = (struct move){.id = db_col_int(q, 0),
				.host = &s->hosts[h - s->hosts],
				.finding = f,
				.back = back};
	}
	db_end(q);
	return rc;
}

static char *summarize(const struct move *m, const struct strs *hosts)
{
	if (m->outage == NULL)
		return xasprintf("%zu hosts behind %s are %s", hosts->n, m->group,
			m->back ? "back" : "down");
	if (!m->back)
		return xstrdup(m->outage->summary);
	return xasprintf("back with %zu of %zu host%s behind it",
		hosts->n - strs_has(hosts, m->group), m->outage->item_count,
		m->outage->item_count == 1 ? "" : "s");
}

/* Merge the later transitions of its group into `first`. */
static int merge(struct db *d, const struct moves *all, struct move *first, struct err *e)
{
	CLEANUP(strs_finish) struct strs hosts = {0};
	int rc = 0;

	strs_add(&hosts, first->host->name);
	for (struct move *m = first + 1; rc == 0 && m < all->v + all->n; m++) {
		if (!str_eq(m->group, first->group))
			continue;
		m->group = NULL;
		strs_add(&hosts, m->host->name);
		rc = db_run(
			d, "UPDATE transition SET told=1 WHERE id=?", DB_ARGS(db_int(m->id)), e);
	}
	if (rc == 0 && (first->outage != NULL || hosts.n > 1)) {
		CLEANUP_FREE char *summary = summarize(first, &hosts),
				  *names = strs_join(&hosts, "\n");

		rc = db_run(d,
			"UPDATE transition SET group_name=?, group_summary=?, group_hosts=?"
			" WHERE id=?",
			DB_ARGS(db_text(first->outage ? first->group : NULL), db_text(summary),
				db_text(names), db_int(first->id)),
			e);
	}
	return rc;
}

static bool is_unreachable(const struct snap_host *h)
{
	return h != NULL && h->state == FINDING_UNREACHABLE;
}

/* Hosts are also grouped without an outage, since a switch may fail in the middle of a sweep. */
static int merge_all(
	struct db *d, const struct snapshot *s, struct moves *all, bool back, struct err *e)
{
	for (size_t i = 0; i < all->n; i++) {
		struct move *m = &all->v[i];

		m->outage = m->host->outage;
		if (back && m->outage != NULL && is_unreachable(snapshot_host(s, m->outage->host)))
			m->outage = NULL;
		m->group = m->back != back ? NULL : m->outage ? m->outage->host : m->host->behind;
	}
	for (size_t i = 0; i < all->n; i++)
		if (all->v[i].group != NULL && merge(d, all, &all->v[i], e) != 0)
			return -1;
	return 0;
}

static int release(struct db *d, struct snapshot *s, struct moves *all, struct err *e)
{
	if (read_fleet(d, s, e) != 0 || read_moves(d, s, all, e) != 0 ||
		merge_all(d, s, all, false, e) != 0)
		return -1;
	/* Hosts that are back belong to the outages from before the sweep. */
	for (size_t i = 0; i < all->n; i++)
		all->v[i].host->down = all->v[i].back ? all->v[i].finding : NULL;
	outages_find(s);
	if (merge_all(d, s, all, true, e) != 0)
		return -1;
	return db_run(d, "UPDATE transition SET told=0 WHERE told=2", DB_NONE, e);
}

int write_outages(struct store *s, struct err *e)
{
	struct moves moves = {0};
	CLEANUP(snapshot_freep) struct snapshot *snap = NULL;
	int64_t held;
	int rc = db_one_int(
		&held, 0, s->db, "SELECT count(*) FROM transition WHERE told=2", DB_NONE, e);

	if (rc != 0 || held == 0)
		return rc;
	snap = xcalloc(1, sizeof *snap);
	rc = release(s->db, snap, &moves, e);
	free(moves.v);
	return rc;
}
