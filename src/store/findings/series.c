#include "config.h"

#include <math.h>
#include <stdlib.h>

#include "base/mem.h"
#include "base/strs.h"
#include "model/finding/finding.h"
#include "store/internal.h"

/*
 * The history of a metric, in three tiers: a point a minute for 6 hours, one an hour for 14 days,
 * and one a day for two years. A value is only written when it changed, with the lowest, highest
 * and last one of its minute, hour and day. NAN, stored as NULL, means that the value is unknown
 * from then on.
 */
static const struct tier {
	int64_t seconds, keep_s;
} tiers[] = {{60, 6 * 3600}, {3600, 14 * 86400}, {86400, 730 * 86400}};
#define TIERS (sizeof tiers / sizeof *tiers)

#define SERIES_MAX 4000 /* for a host, since metrics may be named after changing data */

/* ---- writing ---- */

/* The series that the store has for a finding. */
struct stored_series {
	int64_t id;
	char *name;
	double last;
	bool seen; /* the new finding still has this metric */
};

struct series_list {
	struct stored_series *v;
	size_t n, cap;
};

static int load(struct series_list *l, struct store *s, const struct finding *f, struct err *e)
{
	struct db_rows *q;
	int rc;

	if (db_query(&q, s->db, "SELECT id, name, last FROM series WHERE host=? AND check_name=?",
		    DB_ARGS(db_text(f->host), db_text(f->check)), e) != 0)
		return -1;
	while ((rc = db_next(q, e)) == 1)
		*ARR_ADD(l->v, l->n, l->cap) = (struct stored_series){.id = db_col_int(q, 0),
			.name = db_col_dup(q, 1),
			.last = db_col_null(q, 2) ? NAN : db_col_real(q, 2)};
	db_end(q);
	return rc;
}

static struct stored_series *find(struct series_list *l, const char *name)
{
	for (size_t i = 0; i < l->n; i++)
		if (str_eq(l->v[i].name, name))
			return &l->v[i];
	return NULL;
}

static int put_point(
	struct store *s, int64_t id, size_t tier, int64_t now_s, double value, struct err *e)
{
	int64_t at = now_s - now_s % tiers[tier].seconds;

	if (db_run(s->db,
		    "INSERT INTO point(series, tier, at, low, high, last) VALUES(?1,?2,?3,?4,?4,?4)"
		    " ON CONFLICT(series, tier, at) DO UPDATE SET"
		    " low=coalesce(min(low, ?4), low, ?4),"
		    " high=coalesce(max(high, ?4), high, ?4), last=?4",
		    DB_ARGS(db_int(id), db_int((int64_t)tier), db_int(at),
			    isnan(value) ? db_text(NULL) : db_real(value)),
		    e) != 0)
		return -1;
	/* Keep the newest of the expired points: it is the value at the start of the period. */
	return db_run(s->db,
		"DELETE FROM point WHERE series=?1 AND tier=?2 AND at<(SELECT max(at) FROM point"
		" WHERE series=?1 AND tier=?2 AND at<=?3)",
		DB_ARGS(db_int(id), db_int((int64_t)tier), db_int(now_s - tiers[tier].keep_s)), e);
}

static int put_value(struct store *s, int64_t id, int64_t now_s, double value, struct err *e)
{
	for (size_t tier = 0; tier < TIERS; tier++)
		if (put_point(s, id, tier, now_s, value, e) != 0)
			return -1;
	return 0;
}

/* Create a series with its first value, unless the host has too many. */
static int create_series(
	struct store *s, const struct finding *f, const struct metric *m, struct err *e)
{
	int64_t count, id;

	if (db_one_int(&count, 0, s->db, "SELECT count(*) FROM series WHERE host=?",
		    DB_ARGS(db_text(f->host)), e) != 0)
		return -1;
	if (count >= SERIES_MAX)
		return 0;
	if (db_run(s->db,
		    "INSERT INTO series(host, check_name, name, unit, full, last) "
		    "VALUES(?,?,?,?,?,?)",
		    DB_ARGS(db_text(f->host), db_text(f->check), db_text(m->name), db_text(m->unit),
			    db_real(m->full), db_real(m->value)),
		    e) != 0 ||
		db_one_int(&id, 0, s->db,
			"SELECT id FROM series WHERE host=? AND check_name=? AND name=?",
			DB_ARGS(db_text(f->host), db_text(f->check), db_text(m->name)), e) != 0)
		return -1;
	return put_value(s, id, f->at_ms / 1000, m->value, e);
}

static int put_metric(struct store *s, const struct finding *f, const struct metric *m,
	struct series_list *list, struct err *e)
{
	struct stored_series *old;

	if (str_empty(m->name) || !isfinite(m->value))
		return 0;
	old = find(list, m->name);
	if (!old)
		return create_series(s, f, m, e);
	old->seen = true;
	if (old->last == m->value)
		return 0;
	if (put_value(s, old->id, f->at_ms / 1000, m->value, e) != 0)
		return -1;
	return db_run(s->db, "UPDATE series SET last=?2, unit=?3, full=?4 WHERE id=?1",
		DB_ARGS(db_int(old->id), db_real(m->value), db_text(m->unit), db_real(m->full)), e);
}

/* The finding no longer has this metric. */
static int end_series(
	struct store *s, const struct stored_series *old, int64_t now_s, struct err *e)
{
	if (put_value(s, old->id, now_s, NAN, e) != 0)
		return -1;
	return db_run(s->db, "UPDATE series SET last=NULL WHERE id=?", DB_ARGS(db_int(old->id)), e);
}

static void series_list_finish(struct series_list *list)
{
	for (size_t i = 0; i < list->n; i++)
		free(list->v[i].name);
	free(list->v);
}

int write_series(struct store *s, const struct finding *f, struct err *e)
{
	CLEANUP(series_list_finish) struct series_list list = {0};

	if (load(&list, s, f, e) != 0)
		return -1;
	for (size_t i = 0; i < f->metric_count; i++)
		if (put_metric(s, f, &f->metrics[i], &list, e) != 0)
			return -1;
	for (size_t i = 0; i < list.n; i++)
		if (!list.v[i].seen && !isnan(list.v[i].last) &&
			end_series(s, &list.v[i], f->at_ms / 1000, e) != 0)
			return -1;
	return 0;
}

/* ---- reading ---- */

static double real_or_nan(struct db_rows *q, int col)
{
	return db_col_null(q, col) ? NAN : db_col_real(q, col);
}

/* Put the points of one tier that are older than `before` in front of those already read. */
static int prepend_tier(
	struct db *d, struct series *s, int64_t id, size_t tier, int64_t before, struct err *e)
{
	struct series_point *points = NULL;
	size_t n = 0, cap = 0;
	struct db_rows *q;
	int rc;

	if (db_query(&q, d,
		    "SELECT at, low, high, last FROM point WHERE series=? AND tier=? AND at<?"
		    " ORDER BY at",
		    DB_ARGS(db_int(id), db_int((int64_t)tier), db_int(before)), e) != 0)
		return -1;
	while ((rc = db_next(q, e)) == 1)
		*ARR_ADD(points, n, cap) = (struct series_point){
			db_col_int(q, 0), real_or_nan(q, 1), real_or_nan(q, 2), real_or_nan(q, 3)};
	db_end(q);
	for (size_t i = 0; i < s->point_count; i++)
		*ARR_ADD(points, n, cap) = s->points[i];
	free(s->points);
	s->points = points;
	s->point_count = n;
	s->point_cap = cap;
	return rc;
}

/* Read minutes first, then hours up to the oldest minute, then days up to the oldest hour. */
static int read_points(struct db *d, struct series *s, int64_t id, struct err *e)
{
	for (size_t tier = 0; tier < TIERS; tier++) {
		int64_t before =
			s->point_count ? s->points[0].at_s - tiers[tier].seconds + 1 : INT64_MAX;

		if (prepend_tier(d, s, id, tier, before, e) != 0)
			return -1;
	}
	return 0;
}

static int read_all(struct db *d, const char *host, const char *check, struct series **out,
	size_t *n, struct err *e)
{
	struct db_rows *q;
	CLEANUP_FREE int64_t *ids = NULL;
	size_t cap = 0, id_n = 0, id_cap = 0;
	int rc;

	if (db_query(&q, d,
		    "SELECT s.id, s.host, s.check_name, s.name, s.unit, s.full, j.at_ms / 1000"
		    " FROM series s JOIN finding j ON j.host=s.host AND j.check_name=s.check_name "
		    "AND j.held=0"
		    " WHERE s.host=?1 AND (?2 IS NULL OR s.check_name=?2) ORDER BY s.check_name, "
		    "s.name",
		    DB_ARGS(db_text(host), db_text(check)), e) != 0)
		return -1;
	while ((rc = db_next(q, e)) == 1) {
		*ARR_ADD(ids, id_n, id_cap) = db_col_int(q, 0);
		*ARR_ADD(*out, *n, cap) = (struct series){.host = db_col_dup(q, 1),
			.check = db_col_dup(q, 2),
			.name = db_col_dup(q, 3),
			.unit = db_col_dup(q, 4),
			.full = db_col_real(q, 5),
			.seen_s = db_col_int(q, 6)};
	}
	db_end(q);
	for (size_t i = 0; rc == 0 && i < *n; i++)
		rc = read_points(d, &(*out)[i], ids[i], e);
	return rc;
}

int reader_series(struct reader *r, const char *host, const char *check, struct series **out,
	size_t *n, struct err *e)
{
	struct db *d = reader_db(r, e);
	int rc;

	*out = NULL;
	*n = 0;
	if (d == NULL || db_begin(d, e) != 0)
		return -1;
	rc = read_all(d, host, check, out, n, e);
	db_rollback(d);
	if (rc != 0) {
		series_list_free(*out, *n);
		*out = NULL;
		*n = 0;
	}
	return rc;
}

int reader_day(struct reader *r, const char *host, const char *check, const char *name,
	struct series *out, struct err *e)
{
	struct db *d = reader_db(r, e);
	struct db_rows *q;
	int rc;

	*out = (struct series){0};
	if (d == NULL ||
		db_query(&q, d,
			"SELECT * FROM (SELECT at, last FROM point WHERE tier=1 AND series="
			"(SELECT id FROM series WHERE host=? AND check_name=? AND name=?)"
			" ORDER BY at DESC LIMIT 25) ORDER BY at",
			DB_ARGS(db_text(host), db_text(check), db_text(name)), e) != 0)
		return -1;
	while ((rc = db_next(q, e)) == 1)
		*ARR_ADD(out->points, out->point_count, out->point_cap) =
			(struct series_point){.at_s = db_col_int(q, 0),
				.last = db_col_null(q, 1) ? NAN : db_col_real(q, 1)};
	db_end(q);
	return rc;
}
