/*
 * The history of a metric: a point a minute for 6 hours, one an hour for 14 days, and one a day for
 * two years. A value is only written when it changed. A point has the lowest, highest and last
 * value of the period. NAN, stored as NULL, means that the value is unknown from then on.
 *
 * Hours and days are rows of `point`, where the rows of a series lie together. Adding rows there
 * writes some pages for each series, which is too much for every minute. So new values are appended
 * to `reading`, which has a row for each minute and host, in that order. Every 6 hours, a host's
 * readings are folded into the points; `folded` is the minute up to which that was done.
 */
#include "config.h"

#include <endian.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "model/finding/finding.h"
#include "model/finding/forecast.h"
#include "store/findings/pack.h"
#include "store/internal.h"

enum { MINUTES, HOURS, DAYS, TIERS };

static const struct tier {
	int64_t seconds, keep_s;
} tiers[TIERS] = {{60, 6 * 3600}, {3600, 14 * 86400}, {86400, 730 * 86400}};

#define HOST_BITS INT64_C(0xffffff) /* of the id of a reading */
#define SERIES_MAX 4000	 /* maximum time series per host, since metric names may keep changing */
#define FOLDS_MAX 4	 /* maximum hosts downsampled per transaction; after downtime all are due */
#define USUAL_POINTS 450 /* of a value that changes each minute, for a day */
#define SKIP_BY_STEPS 8	 /* rows that are quicker to step over than to skip by a search */
#define STEP 0.01	 /* share of a metric's limit by which a change forces a new point */

/* One value in the `data` of a `reading` row. The row's id is MINUTE << 24 | host number. */
struct __attribute__((packed)) packed_value {
	uint32_t series; /* the series id and the value are stored little-endian */
	uint64_t bits;
};

/* SQL for the oldest minute of per-minute values to keep; `folded` is the last downsampling. */
#define SQL_KEPT_FROM(folded) "min(" folded ", (SELECT max(id) >> 24 FROM reading) - 360) / 60 * 60"

struct stored_series {
	int64_t id;
	double last; /* the metric's latest value in the database table `point` */
	struct series s;
};

struct series_list {
	struct stored_series *v; /* the series, sorted by id */
	size_t n, cap;
	const char *host;
	int64_t number, from; /* for read_minutes: the host's number, and its first minute */
	struct buf readings;  /* from read_minutes: for each row, a reading_head and its data */
};

struct reading_head {
	int64_t minute;
	size_t len;
};

static void series_list_finish(struct series_list *l)
{
	for (size_t i = 0; i < l->n; i++)
		series_finish(&l->v[i].s);
	free(l->v);
	buf_finish(&l->readings);
}

static double real_or_nan(struct db_rows *q, int col)
{
	double x = db_col_real(q, col);

	return x == 0 && db_col_null(q, col) ? NAN : x;
}

static int by_id(const void *a, const void *b)
{
	const struct stored_series *x = a, *y = b;

	return (x->id > y->id) - (x->id < y->id);
}

#define SELECT_SERIES "SELECT id, last, check_name, name, unit, full FROM series WHERE host=?1"

/* Load a host's series without their points. A NULL `check` matches all checks. */
static int load_series(
	struct series_list *l, struct db *d, const char *host, const char *check, struct err *e)
{
	struct db_rows *q = db_query(d,
		check ? SELECT_SERIES " AND check_name=?2" : SELECT_SERIES " AND ?2 IS NULL",
		DB_ARGS(db_text(host), db_text(check)), e);

	while (db_next(q, e))
		*ARR_ADD(l->v, l->n, l->cap) = (struct stored_series){.id = db_col_int(q, 0),
			.last = real_or_nan(q, 1),
			.s = {.check = db_col_dup(q, 2),
				.name = db_col_dup(q, 3),
				.unit = db_col_dup(q, 4),
				.full = db_col_real(q, 5)}};
	arr_sort(l->v, l->n, sizeof *l->v, by_id);
	return db_end(q);
}

/* Append a point to a series, or merge with the last point if both lie in the same period. */
static inline void add_point(struct series *s, struct series_point p, size_t tier)
{
	struct series_point *last = s->point_count ? &s->points[s->point_count - 1] : NULL;

	p.at_s -= p.at_s % tiers[tier].seconds;
	if (last != NULL && last->at_s == p.at_s)
		*last = (struct series_point){
			p.at_s, fmin(last->low, p.low), fmax(last->high, p.high), p.last};
	else
		*ARR_ADD(s->points, s->point_count, s->point_cap) = p;
}

static void add_reading(struct series_list *l, int64_t minute, const char *data, size_t len)
{
	for (struct packed_value v; len >= sizeof v; data += sizeof v, len -= sizeof v) {
		struct stored_series key, *found;
		uint64_t bits;
		double x;

		memcpy(&v, data, sizeof v);
		key.id = le32toh(v.series);
		bits = le64toh(v.bits);
		memcpy(&x, &bits, sizeof x);
		found = bsearch(&key, l->v, l->n, sizeof key, by_id);
		if (found != NULL && !found->s.points) {
			found->s.point_cap = USUAL_POINTS;
			found->s.points =
				xreallocarray(NULL, USUAL_POINTS, sizeof *found->s.points);
		}
		if (found != NULL)
			add_point(&found->s, (struct series_point){minute * 60, x, x, x}, MINUTES);
	}
}

/* Add the rows that read_minutes has found to the host's series. */
static void add_minutes(struct series_list *l)
{
	struct reading_head head;

	for (size_t at = 0; at < l->readings.len; at += sizeof head + head.len) {
		memcpy(&head, l->readings.data + at, sizeof head);
		add_reading(l, head.minute, l->readings.data + at + sizeof head, head.len);
	}
}

static void keep_reading(struct series_list *l, int64_t minute, struct db_rows *q)
{
	const char *data = db_col_blob(q, 1);
	const struct reading_head head = {minute, db_col_len(q, 1)};

	l->readings.max = SIZE_MAX;
	buf_add(&l->readings, &head, sizeof head);
	buf_add(&l->readings, data, head.len);
}

static int by_number(const void *a, const void *b)
{
	const struct series_list *x = a, *y = b;

	return (x->number > y->number) - (x->number < y->number);
}

/* Return the least id from this one on that a reading of one of the hosts can have. */
static int64_t next_wanted(const struct series_list *hosts, size_t n, int64_t id)
{
	for (size_t i = 0; i < n; i++)
		if (hosts[i].number >= (id & HOST_BITS))
			return (id & ~HOST_BITS) | hosts[i].number;
	return ((id | HOST_BITS) + 1) | hosts[0].number;
}

/* Read the per-minute rows of these hosts, which it sorts. Longer runs of other hosts' rows are
 * skipped by a new search, so that one host is as quick to read as all of them. */
static int read_minutes(struct series_list *hosts, size_t n, struct db *d, struct err *e)
{
	int64_t id = INT64_MAX;

	arr_sort(hosts, n, sizeof *hosts, by_number);
	for (size_t i = 0; i < n; i++)
		if (hosts[i].n && hosts[i].from << 24 < id)
			id = hosts[i].from << 24;
	while (id != INT64_MAX) {
		struct db_rows *q =
			db_query(d, "SELECT id, data FROM reading WHERE id>=? ORDER BY id",
				DB_ARGS(db_int(next_wanted(hosts, n, id))), e);

		for (id = INT64_MAX; id == INT64_MAX && db_next(q, e);) {
			int64_t row = db_col_int(q, 0);
			struct series_list key = {.number = row & HOST_BITS};
			struct series_list *l = bsearch(&key, hosts, n, sizeof key, by_number);

			if (!l && next_wanted(hosts, n, row) - row > SKIP_BY_STEPS)
				id = row;
			else if (l && row >> 24 >= l->from)
				keep_reading(l, row >> 24, q);
		}
		if (db_end(q) != 0)
			return -1;
	}
	return 0;
}

/* Load a host's series for read_minutes. `sql` is FROM_FOLDED or FROM_KEPT; nothing before
 * `minute` will be read. */
static int load_host(struct series_list *l, struct db *d, const char *host, const char *check,
	const char *sql, int64_t minute, struct err *e)
{
	struct db_rows *q = db_query(d, sql, DB_ARGS(db_text(host), db_int(minute)), e);

	*l = (struct series_list){.host = host, .number = HOST_BITS};
	if (db_next(q, e)) {
		l->number = db_col_int(q, 0);
		l->from = db_col_int(q, 1);
	}
	return db_end(q) ? -1 : load_series(l, d, host, check, e);
}
#define FROM_FOLDED "SELECT number, max(?2, folded) FROM host WHERE name=?1"
#define FROM_KEPT "SELECT number, max(?2, " SQL_KEPT_FROM("folded") ") FROM host WHERE name=?1"

/* ---- downsampling ---- */

static struct db_arg real_or_null(double x)
{
	return isnan(x) ? db_text(NULL) : db_real(x);
}

static int put_tier(struct store *s, int64_t id, const struct series_point *points, size_t n,
	size_t tier, struct err *e)
{
	CLEANUP(series_finish) struct series merged = {0};

	for (size_t i = 0; i < n; i++)
		add_point(&merged, points[i], tier);
	for (size_t i = 0; i < merged.point_count; i++) {
		const struct series_point *p = &merged.points[i];

		if (db_run(s->db,
			    "INSERT INTO point(series, tier, at, low, high, last)"
			    " VALUES(?1, ?2, ?3, ?4, ?5, ?6) ON CONFLICT(series, tier, at)"
			    " DO UPDATE SET low=coalesce(min(low, ?4), low, ?4),"
			    " high=coalesce(max(high, ?5), high, ?5), last=?6",
			    DB_ARGS(db_int(id), db_int((int64_t)tier), db_int(p->at_s),
				    real_or_null(p->low), real_or_null(p->high),
				    real_or_null(p->last)),
			    e) != 0)
			return -1;
	}
	/* Keep the newest expired point: the retained period starts with that value. */
	return db_run(s->db,
		"DELETE FROM point WHERE series=?1 AND tier=?2 AND at<(SELECT max(at) FROM point"
		" WHERE series=?1 AND tier=?2 AND at<=?3)",
		DB_ARGS(db_int(id), db_int((int64_t)tier),
			db_int(points[n - 1].at_s - tiers[tier].keep_s)),
		e);
}

/* Merge points into the hourly and daily tiers. Repeating this is safe if later points follow. */
static int fold_points(
	struct store *s, int64_t id, const struct series_point *points, size_t n, struct err *e)
{
	if (n == 0)
		return 0;
	if (put_tier(s, id, points, n, HOURS, e) != 0 || put_tier(s, id, points, n, DAYS, e) != 0)
		return -1;
	return db_run(s->db,
		"UPDATE series SET last=?2, last_at=?3, low=(SELECT min(low) FROM point"
		" WHERE full>0 AND series=?1 AND tier=2 AND at>=?3 - 14 * 86400) WHERE id=?1",
		DB_ARGS(db_int(id), real_or_null(points[n - 1].last), db_int(points[n - 1].at_s)),
		e);
}

static int fold_host(struct store *s, const char *host, int64_t minute, struct err *e)
{
	CLEANUP(series_list_finish) struct series_list l = {0};

	if (load_host(&l, s->db, host, NULL, FROM_FOLDED, 0, e) != 0 ||
		read_minutes(&l, 1, s->db, e) != 0)
		return -1;
	add_minutes(&l);
	for (size_t i = 0; i < l.n; i++)
		if (fold_points(s, l.v[i].id, l.v[i].s.points, l.v[i].s.point_count, e) != 0)
			return -1;
	return db_run(s->db, "UPDATE host SET folded=?2 WHERE name=?1",
		DB_ARGS(db_text(host), db_int(minute)), e);
}

int write_folded(struct store *s, int64_t now_ms, struct err *e)
{
	int64_t minute = now_ms / 60000;
	CLEANUP_FREE char *host = NULL;

	if (s->fold_minute != minute)
		s->folds = 0;
	s->fold_minute = minute;
	if (s->folds < FOLDS_MAX &&
		db_one_text(&host, s->db, "SELECT name FROM host WHERE folded<=? ORDER BY folded",
			DB_ARGS(db_int(minute - tiers[MINUTES].keep_s / 60)), e) != 0)
		return -1;
	s->folds += host != NULL;
	if (host != NULL && fold_host(s, host, minute, e) != 0)
		return -1;
	/* Delete a few expired per-minute rows, faster than new rows are added. */
	return db_run(s->db,
		"DELETE FROM reading WHERE id IN (SELECT id FROM reading"
		" WHERE id < (" SQL_KEPT_FROM(
			"(SELECT min(folded) FROM host)") ") << 24"
							  " ORDER BY id LIMIT 4)",
		DB_NONE, e);
}

static struct stored_series *find_series(struct series_list *l, const char *name)
{
	for (size_t i = 0; i < l->n; i++)
		if (str_eq(l->v[i].s.name, name))
			return &l->v[i];
	return NULL;
}

/* Return the value of a finding's metric, or NAN if there is no such metric. */
static double value_of(const struct finding *f, const char *name)
{
	for (size_t i = 0; i < f->metric_count; i++)
		if (str_eq(f->metrics[i].name, name) && isfinite(f->metrics[i].value))
			return f->metrics[i].value;
	return NAN;
}

/* Create an empty time series for a metric, unless the host has too many series. Ids are never
 * reused, because stored values can outlive their series. */
static int create_series(struct store *s, struct series_list *l, const struct finding *f,
	const struct metric *m, struct err *e)
{
	int64_t count, id;

	if (db_one_int(&count, 0, s->db, "SELECT count(*) FROM series WHERE host=?",
		    DB_ARGS(db_text(f->host)), e) != 0)
		return -1;
	if (count >= SERIES_MAX)
		return 0;
	if (write_count(s, "series", &id, e) != 0)
		return -1;
	*ARR_ADD(l->v, l->n, l->cap) = (struct stored_series){.id = id,
		.last = NAN,
		.s = {.name = xstrdup(m->name), .unit = xstrdup(m->unit), .full = m->full}};
	return db_run(s->db,
		"INSERT INTO series(id, host, check_name, name, unit, full) VALUES(?,?,?,?,?,?)",
		DB_ARGS(db_int(id), db_text(f->host), db_text(f->check), db_text(m->name),
			db_text(m->unit), db_real(m->full)),
		e);
}

/* Create a time series for each new metric of a finding, and update changed units and limits. */
static int put_series(
	struct store *s, struct series_list *l, const struct finding *f, struct err *e)
{
	for (size_t i = 0; i < f->metric_count; i++) {
		const struct metric *m = &f->metrics[i];
		const struct stored_series *old = find_series(l, m->name);

		if (str_empty(m->name) || !isfinite(m->value))
			continue;
		if (old == NULL && create_series(s, l, f, m, e) != 0)
			return -1;
		if (old != NULL && (old->s.full != m->full || !str_eq(old->s.unit, m->unit)) &&
			db_run(s->db, "UPDATE series SET unit=?2, full=?3 WHERE id=?1",
				DB_ARGS(db_int(old->id), db_text(m->unit), db_real(m->full)),
				e) != 0)
			return -1;
	}
	return 0;
}

static int put_reading(
	struct store *s, const char *host, int64_t minute, const struct buf *data, struct err *e)
{
	if (db_run(s->db,
		    "INSERT INTO reading SELECT ?2 << 24 | number, ?3 FROM host WHERE name=?1"
		    " ON CONFLICT(id) DO UPDATE SET data=CAST(data || ?3 AS BLOB)",
		    DB_ARGS(db_text(host), db_int(minute), db_blob(data->data, data->len)), e) != 0)
		return -1;
	/* If the clock was set back, make the next downsampling include this minute. */
	return db_run(s->db, "UPDATE host SET folded=?2 WHERE name=?1 AND folded>?2",
		DB_ARGS(db_text(host), db_int(minute)), e);
}

int write_series(struct store *s, const struct finding *f, const char *before, struct err *e)
{
	CLEANUP(series_list_finish) struct series_list l = {0};
	CLEANUP(finding_finish) struct finding old = {0};
	CLEANUP(buf_finish) struct buf data = {0};
	size_t known;

	if (f->metric_count == 0 && before == NULL)
		return 0;
	unpack_metrics(&old, before);
	if (load_series(&l, s->db, f->host, f->check, e) != 0)
		return -1;
	known = l.n;
	if (put_series(s, &l, f, e) != 0)
		return -1;
	for (size_t i = 0; i < l.n; i++) {
		const struct stored_series *one = &l.v[i];
		double x = value_of(f, one->s.name), was = value_of(&old, one->s.name);
		bool moved = one->s.full > 0 && fabs(x - one->last) > STEP * one->s.full;
		uint64_t bits;

		if (i < known && (x == was || (isnan(x) && isnan(one->last))))
			continue;
		memcpy(&bits, &x, sizeof x);
		buf_add(&data, &(struct packed_value){htole32((uint32_t)one->id), htole64(bits)},
			sizeof(struct packed_value));
		if ((moved || isnan(x) != isnan(one->last)) &&
			fold_points(s, one->id, &(struct series_point){f->at_ms / 1000, x, x, x}, 1,
				e) != 0)
			return -1;
	}
	return data.len ? put_reading(s, f->host, f->at_ms / 60000, &data, e) : 0;
}

#define FROM_TIER " FROM point WHERE series=? AND tier=? AND at<? ORDER BY at DESC"

/* Prepend to a series the older points of one resolution, until it has a value for `from_s`.
 * Without `ranges`, which take time to read, a point's low and high are its last value. */
static int prepend_tier(struct db *d, struct series *s, int64_t id, size_t tier, int64_t from_s,
	bool ranges, struct err *e)
{
	int64_t before = s->point_count ? s->points[0].at_s - tiers[tier].seconds + 1 : INT64_MAX;
	CLEANUP(series_finish) struct series older = {};
	size_t n;
	struct db_rows *q;

	if (s->point_count && s->points[0].at_s <= from_s)
		return 0;
	q = db_query(d,
		ranges ? "SELECT at, last, low, high" FROM_TIER : "SELECT at, last" FROM_TIER,
		DB_ARGS(db_int(id), db_int((int64_t)tier), db_int(before)), e);
	for (int64_t at = INT64_MAX; at > from_s && db_next(q, e);) {
		double last = real_or_nan(q, 1);

		at = db_col_int(q, 0);
		*ARR_ADD(older.points, older.point_count, older.point_cap) =
			(struct series_point){at, ranges ? real_or_nan(q, 2) : last,
				ranges ? real_or_nan(q, 3) : last, last};
	}
	n = older.point_count;
	if (s->point_count + n > s->point_cap) {
		s->point_cap = s->point_count + n;
		s->points = xreallocarray(s->points, s->point_cap, sizeof *s->points);
	}
	if (n) {
		memmove(s->points + n, s->points, s->point_count * sizeof *s->points);
		s->point_count += n;
	}
	for (size_t i = 0; i < n; i++)
		s->points[i] = older.points[n - 1 - i];
	return db_end(q);
}

int read_hours(struct db *d, const char *host, int64_t from_s, struct series **out, size_t *n,
	struct err *e)
{
	CLEANUP(series_list_finish) struct series_list l = {0};
	size_t cap = 0;

	*out = NULL;
	*n = 0;
	if (load_host(&l, d, host, NULL, FROM_KEPT, from_s / 60, e) != 0 ||
		read_minutes(&l, 1, d, e) != 0)
		return -1;
	add_minutes(&l);
	for (size_t i = 0; i < l.n; i++) {
		struct series *all = &l.v[i].s, *hours = ARR_ADD(*out, *n, cap);

		if (prepend_tier(d, all, l.v[i].id, HOURS, from_s, true, e) != 0)
			return -1;
		*hours = (struct series){.check = TAKE(all->check),
			.name = TAKE(all->name),
			.unit = TAKE(all->unit)};
		for (size_t k = 0; k < all->point_count; k++)
			if (all->points[k].at_s >= from_s - from_s % 60)
				add_point(hours, all->points[k], HOURS);
	}
	return 0;
}

/* Complete a host's series, and pass each on. Their points are freed before the next host's are
 * made, which is far quicker than having all in memory. */
static int pass_host_series(
	const struct series_query *wanted, struct db *d, struct series_list *l, struct err *e)
{
	CLEANUP_FREE char *check = nullptr;
	bool ranges = !wanted->only_trends;
	int64_t seen_s = 0;

	add_minutes(l);
	for (size_t i = 0; i < l->n; i++) {
		struct series *s = &l->v[i].s;
		int64_t from_s;

		if (!str_eq(check, s->check) &&
			db_one_int(&seen_s, 0, d,
				"SELECT at_ms / 1000 FROM finding"
				" WHERE host=? AND held=0 AND check_name=?",
				DB_ARGS(db_text(l->host), db_text(s->check)), e) != 0)
			return -1;
		str_set(&check, s->check);
		s->host = xstrdup(l->host);
		s->seen_s = seen_s;
		from_s = wanted->only_trends ? forecast_needs_from(s) : INT64_MIN;
		/* The hours reach as far back as any trend. */
		if (prepend_tier(d, s, l->v[i].id, HOURS, from_s, ranges, e) != 0 ||
			(!wanted->only_trends &&
				prepend_tier(d, s, l->v[i].id, DAYS, from_s, ranges, e) != 0))
			return -1;
		wanted->fn(wanted->arg, s);
	}
	return 0;
}

int reader_each_series(struct reader *r, const struct series_query *wanted, struct err *e)
{
	CLEANUP(strs_finish) struct strs all = {0};
	CLEANUP_FREE struct series_list *lists = nullptr;
	const struct strs *hosts = wanted->hosts.n ? &wanted->hosts : &all;
	struct db *d = reader_db(r, e);
	int rc = 0;

	if (d == NULL || db_begin(d, e) != 0)
		return -1;
	if (!hosts->n)
		rc = read_strs(&all, d, "SELECT DISTINCT host FROM series", NULL, 0, e);
	lists = xcalloc(hosts->n + 1, sizeof *lists);
	for (size_t i = 0; rc == 0 && i < hosts->n; i++)
		rc = load_host(&lists[i], d, hosts->v[i], wanted->check, FROM_KEPT, 0, e);
	rc = rc ? rc : read_minutes(lists, hosts->n, d, e);
	for (size_t i = 0; i < hosts->n; i++) {
		rc = rc ? rc : pass_host_series(wanted, d, &lists[i], e);
		series_list_finish(&lists[i]);
	}
	db_rollback(d);
	return rc;
}
