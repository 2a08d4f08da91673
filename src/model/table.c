#include "config.h"

#include "model/table.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "model/displayed_state.h"
#include "model/guests.h"

/* ---- columns ---- */

static char check_name[] = "check", check_help[] = "the check that suggests it",
	    suggestions[] = TABLE_SUGGESTIONS;
static const struct column check_column = {
	.view = suggestions, .name = check_name, .help = check_help};

static bool has_column(const struct snap_check *c, const char *view, const char *name)
{
	for (size_t i = 0; c && i < c->columns.n; i++)
		if (str_eq(c->columns.v[i].view, view) &&
			(!name || str_eq(c->columns.v[i].name, name)))
			return true;
	return false;
}

bool table_exists(const struct snapshot *s, const char *view)
{
	for (size_t i = 0; i < s->check_count; i++)
		if (str_eq(s->checks[i].view, view) || has_column(&s->checks[i], view, NULL))
			return true;
	return false;
}

/* Return a flag for each check: true if any host uses it. Caller frees. */
static bool *checks_in_use(const struct snapshot *s)
{
	bool *used = xcalloc(s->check_count + 1, sizeof *used);

	for (size_t i = 0; i < s->finding_count; i++)
		if (s->check_of[i])
			used[s->check_of[i] - s->checks] = true;
	return used;
}

void table_names(struct strs *out, const struct snapshot *s)
{
	CLEANUP_FREE bool *used = checks_in_use(s);

	for (size_t i = 0; i < s->check_count; i++) {
		const struct snap_check *c = &s->checks[i];

		for (size_t k = 0; used[i] && k <= c->columns.n; k++) {
			const char *view = k ? c->columns.v[k - 1].view : c->view;

			if (view && !strs_has(out, view))
				strs_add(out, view);
		}
	}
}

static void add_column(struct table *t, const struct column *c)
{
	size_t at = t->column_count;

	for (size_t i = 0; i < t->column_count; i++)
		if (str_eq(t->columns[i]->name, c->name))
			return;
	t->columns = xreallocarray(t->columns, ++t->column_count, sizeof *t->columns);
	for (; at && t->columns[at - 1]->position > c->position; at--)
		t->columns[at] = t->columns[at - 1];
	t->columns[at] = c;
}

/* What a check contributes to the table. */
enum share { SHARE_NOTHING, SHARE_VALUES, SHARE_ROWS };

/* Set the table's columns. Return for each check whether it adds rows or values; caller frees. */
static enum share *find_columns(struct table *t)
{
	const struct snapshot *s = t->snap;
	enum share *shares = xcalloc(s->check_count + 1, sizeof *shares);
	CLEANUP_FREE bool *used = checks_in_use(s);
	bool of_hosts = false, of_items = false;

	for (size_t i = 0; i < s->check_count; i++) {
		const struct columns *own = &s->checks[i].columns;

		for (const struct column *c = own->v; c && c < own->v + own->n; c++) {
			if (!str_eq(c->view, t->view))
				continue;
			of_hosts |= c->of_host;
			of_items |= !c->of_host;
			shares[i] = SHARE_VALUES;
			if (used[i])
				add_column(t, c);
		}
		if (str_eq(s->checks[i].view, t->view))
			shares[i] = SHARE_ROWS;
	}
	if (str_eq(t->view, TABLE_SUGGESTIONS))
		add_column(t, &check_column);
	t->by_host = (of_hosts && !of_items) || str_eq(t->view, TABLE_FLEET);
	return shares;
}

/* ---- rows ---- */

static struct table_part part_of(const struct snapshot *s, size_t finding, int64_t now_ms)
{
	const struct finding *f = &s->findings[finding];

	return (struct table_part){.finding = f,
		.check = s->check_of[finding],
		.site = snapshot_site(s, f->host),
		.stale = f->expired || finding_is_stale(f, now_ms)};
}

enum finding_state table_part_state(const struct table_part *p)
{
	return p->item ? p->item->state : p->finding->state;
}

static bool is_worse(const struct table_part *a, const struct table_part *b)
{
	return finding_state_rank(table_part_state(a)) > finding_state_rank(table_part_state(b));
}

struct parts {
	struct table_part *v;
	size_t n, cap;
	size_t last_summary; /* index + 1 of the last entry for a whole finding; 0 = none */
};

static void add_part(struct parts *all, struct table_part p)
{
	p.index = all->n;
	*ARR_ADD(all->v, all->n, all->cap) = p;
}

/* Keep each host's worst finding. Among equals, prefer the check that is named like its table. */
static void add_for_host(struct parts *all, struct table_part p)
{
	struct table_part *last = all->n ? &all->v[all->n - 1] : NULL;

	if (!last || !str_eq(last->finding->host, p.finding->host)) {
		add_part(all, p);
	} else if (is_worse(&p, last) ||
		   (!is_worse(last, &p) && str_eq(p.check->name, p.check->view))) {
		p.index = last->index;
		*last = p;
	}
}

/* True if the finding needs a row of its own. Cluster nodes that agree share one row. */
static bool needs_summary(const struct parts *all, const struct table_part *p, bool for_one_host)
{
	static const char *const often_empty[] = {SERVICES_CHECK, "jobs", "backup-coverage",
		"saved-data", "updates", "restarts", NULL};
	const struct finding *f = p->finding;
	const struct finding *last =
		all->last_summary ? all->v[all->last_summary - 1].finding : NULL;

	/* Many hosts have no services, jobs, data or updates, and would crowd these tables. */
	if ((f->state == FINDING_OK || (f->expired && f->state == FINDING_UNKNOWN)) &&
		!for_one_host && str_in(f->check, often_empty))
		return false;
	if (p->check->pane != PANE_QUORUM)
		return summary_exceeds_items(f);
	return for_one_host || !last || f->condition != CONDITION_NONE || last->state != f->state ||
	       !str_eq(last->check, f->check) || !str_eq(last->summary, f->summary);
}

/* True if the part is a row of this table. A problem is always a row of its check's table too. */
static bool is_row_of(const struct table_part *p, const char *view)
{
	bool is_own_table = str_eq(p->check->view, view);
	struct value named;

	if (!p->item || !values_get(p->item->values, VALUE_VIEW, &named))
		return is_own_table;
	if (is_own_table && p->item->state != FINDING_OK)
		return true;
	return named.len == strlen(view) && !memcmp(named.text, view, named.len);
}

static void add_items(struct parts *all, struct table_part p, const char *view)
{
	for (size_t i = 0; i < p.finding->item_count; i++) {
		p.item = &p.finding->items[i];
		if (values_get(p.item->values, VALUE_ID, &p.id) || is_row_of(&p, view))
			add_part(all, p);
	}
}

static void add_suggestions(struct parts *all, struct table_part p)
{
	for (size_t i = 0; i < p.finding->item_count; i++) {
		p.item = &p.finding->items[i];
		if (p.item->state == FINDING_SUGGESTION)
			add_part(all, p);
	}
}

/* Sort equal suggestions together, in fleet order. */
static int by_suggestion(const void *a, const void *b)
{
	const struct table_part *x = a, *y = b;
	int c = strcmp(x->finding->check, y->finding->check);

	if (!c)
		c = strcmp(x->item->name, y->item->name);
	return c ? c : (x->index > y->index) - (x->index < y->index);
}

static void sort_parts(struct parts *all, int (*compare)(const void *, const void *))
{
	arr_sort(all->v, all->n, sizeof *all->v, compare);
	for (size_t i = 0; i < all->n; i++)
		all->v[i].index = i;
}

static int compare_ids(const struct table_part *a, const struct table_part *b)
{
	if (a->site != b->site)
		return (uintptr_t)a->site < (uintptr_t)b->site ? -1 : 1;
	if (a->id.len != b->id.len)
		return a->id.len < b->id.len ? -1 : 1;
	return a->id.len ? memcmp(a->id.text, b->id.text, a->id.len) : 0;
}

static int by_id(const void *a, const void *b)
{
	const struct table_part *x = a, *y = b;
	int c = compare_ids(x, y);

	if (!c && x->id.len && x->check != y->check)
		c = x->check < y->check ? -1 : 1;
	if (!c && x->id.len)
		c = x->stale - y->stale;
	return c ? c : (x->index > y->index) - (x->index < y->index);
}

/* True if items share an id but not a name or kind, such as guest 100 in two clusters. */
static bool is_ambiguous(const struct table_part *p, size_t n)
{
	bool has_container = false, has_machine = false;

	for (size_t i = 0; n > 1 && i < n; i++) {
		struct value kind = values_find(p[i].item->values, "kind");

		if (i && p[i].check == p[i - 1].check &&
			!str_eq(p[i].item->name, p[i - 1].item->name))
			return true;
		has_container |= value_has_word(kind, "CT");
		has_machine |= value_has_word(kind, "VM");
	}
	return has_container && has_machine;
}

/*
 * Merge n findings or items into one table row, unless none of them belongs in this table. A stale
 * result is ignored if the same check has a fresh result from another host.
 */
static void add_row(struct table *t, struct table_part *p, size_t n, const char *host)
{
	struct table_part *worst = NULL, first;
	const struct snap_check *fresh = NULL;
	bool wanted = !host;

	for (struct table_part *at = p; at < p + n; at++) {
		/* A part without an id is here only because it is a row. */
		if (!value_is_empty(&at->id) && !t->by_host && !is_row_of(at, t->view) &&
			!str_eq(t->view, TABLE_SUGGESTIONS))
			continue;
		wanted = wanted || str_eq(at->finding->host, host);
		if (!at->stale)
			fresh = at->check;
		if ((!at->stale || at->check != fresh) && (!worst || is_worse(at, worst)))
			worst = at;
	}
	if (!worst || !wanted)
		return;
	first = *worst;
	memmove(p + 1, p, (size_t)(worst - p) * sizeof *p);
	*p = first;
	for (size_t i = 0; i + 1 < n; i++)
		p[i].more = true;
	t->rows[p->index] = p;
}

static void make_rows(struct table *t, size_t n, const char *host)
{
	struct table_part *p = t->parts;
	bool has_ids = false;

	t->rows = xcalloc(n + 1, sizeof *t->rows);
	for (size_t i = 0; i < n; i++)
		has_ids = has_ids || p[i].id.len;
	if (has_ids)
		qsort(p, n, sizeof *p, by_id);
	for (size_t i = 0, end; i < n; i = end) {
		for (end = i + 1; end < n && p[i].id.len && !compare_ids(&p[i], &p[end]);)
			end++;
		if (!is_ambiguous(p + i, end - i))
			add_row(t, p + i, end - i, host);
		else
			for (size_t k = i; k < end; k++)
				add_row(t, p + k, 1, host);
	}
	for (size_t i = 0; i < n; i++)
		if (t->rows[i])
			t->rows[t->row_count++] = t->rows[i];
}

void table_build(struct table *t, const struct snapshot *s, const char *view, const char *host,
	int64_t now_ms)
{
	CLEANUP_FREE enum share *shares = NULL;
	struct parts all = {0};

	table_finish(t);
	*t = (struct table){.snap = s, .view = xstrdup(view)};
	shares = find_columns(t);
	if (str_eq(view, TABLE_FLEET))
		return;
	for (size_t i = 0; i < s->finding_count; i++) {
		enum share share =
			s->check_of[i] ? shares[s->check_of[i] - s->checks] : SHARE_NOTHING;
		struct table_part p;

		if (s->check_of[i] && str_eq(view, TABLE_SUGGESTIONS)) {
			add_suggestions(&all, part_of(s, i, now_ms));
			continue;
		}
		if (share == SHARE_NOTHING)
			continue;
		p = part_of(s, i, now_ms);
		if (t->by_host) {
			add_for_host(&all, p);
			continue;
		}
		if (share == SHARE_ROWS && needs_summary(&all, &p, host)) {
			add_part(&all, p);
			all.last_summary = all.n;
		}
		add_items(&all, p, view);
	}
	if (str_eq(view, TABLE_SUGGESTIONS))
		sort_parts(&all, by_suggestion);
	t->parts = all.v;
	make_rows(t, all.n, host);
}

void table_finish(struct table *t)
{
	free(t->view);
	free(t->columns);
	free(t->rows);
	free(t->parts);
	finding_finish(&t->made_up);
	*t = (struct table){0};
}

/* ---- values ---- */

struct table_part table_value(struct value *out, const struct table_part *row,
	const struct snap_host *host, const struct column *c, const struct snapshot *s,
	int64_t now_ms)
{
	struct table_part from = {0};
	struct value v;

	*out = (struct value){.number = NAN};
	if (c == &check_column && row) {
		out->text = row->finding->check;
		out->len = strlen(out->text);
		return *row;
	}
	for (const struct table_part *p = row; p && p->item; p = p->more ? p + 1 : NULL)
		if (values_get(p->item->values, c->name, &v) &&
			has_column(p->check, c->view, c->name)) {
			*out = v;
			return *p;
		}
	for (size_t i = 0; c->of_host && host && i < host->finding_count; i++) {
		size_t at = host->first_finding + i;
		struct table_part p;

		if (!s->findings[at].values || !values_get(s->findings[at].values, c->name, &v) ||
			!has_column(s->check_of[at], c->view, c->name))
			continue;
		p = part_of(s, at, now_ms);
		if (!from.finding || is_worse(&p, &from)) {
			from = p;
			*out = v;
		}
	}
	/* A host without backups of its own shows that of its guest. */
	if (!from.finding && guest_confirmed(host) && host->guest->saved &&
		str_eq(c->name, "backup")) {
		from = part_of(s, (size_t)(host->guest->finding - s->findings), now_ms);
		from.item = host->guest->item;
		out->number = (double)host->guest->saved;
	}
	return from;
}

/* Return the local day number since 1970, or -1 if the time is out of range. */
static long day_of(double seconds)
{
	time_t at = seconds > 0 && seconds < 253402300800.0 ? (time_t)seconds : 0;
	struct tm tm;

	return at && localtime_r(&at, &tm) ? (long)((at + tm.tm_gmtoff) / 86400) : -1;
}

static void add_days(struct buf *out, const struct value *v, int64_t now_ms)
{
	CLEANUP_FREE char *text = xstrndup(v->text, v->len);
	long today = day_of((double)now_ms / 1000);
	bool has[TABLE_DAYS] = {0};

	for (char *at = text, *end; *at; at = end) {
		long ago = today - day_of(strtod(at, &end));

		if (end == at)
			break;
		if (ago >= 0 && ago < TABLE_DAYS)
			has[ago] = true;
	}
	for (size_t i = TABLE_DAYS; i-- > 0;)
		buf_adds(out, has[i] ? "■" : "·");
}

static void add_bytes(struct buf *out, double n)
{
	const char *unit = "BKMGTP";

	for (; fabs(n) >= 999.5 && unit[1]; unit++)
		n /= 1024;
	if (fabs(n) < 1e6)
		buf_addf(out, "%.*f%c", fabs(n) < 9.95 && *unit != 'B', n, *unit);
	else
		buf_addf(out, "%.3g%c", n, *unit);
}

static void add_span(struct buf *out, const char *before, double seconds, const char *after)
{
	char age[AGE_MAX];

	age_format(age, (int64_t)(fmin(fabs(seconds), 8e9) * 1000));
	if (fabs(seconds) < 1)
		before = after = "";
	buf_addf(out, "%s%s%s", before, age, after);
}

static void add_number(struct buf *out, enum column_unit unit, double n, int64_t now_ms)
{
	double ago = (double)now_ms / 1000 - n;

	switch (unit) {
	case UNIT_BYTES:
		add_bytes(out, n);
		break;
	case UNIT_RATIO:
		buf_addf(out, fabs(n) < 1e6 ? "%.0f%%" : "%g%%", n * 100);
		break;
	case UNIT_SECONDS:
		add_span(out, n < 0 ? "-" : "", n, "");
		break;
	case UNIT_CELSIUS:
		buf_addf(out, "%.3g C", n);
		break;
	case UNIT_TIME: /* the host's clock may be a little ahead */
		add_span(out, ago < 0 ? "in " : "", ago < 0 && ago > -60 ? 0 : ago, "");
		break;
	case UNIT_DEADLINE:
		add_span(out, ago < 0 ? "in " : "", ago, ago < 0 ? "" : " ago");
		break;
	case UNIT_TEXT:
	case UNIT_NUMBER:
	case UNIT_DAYS:
	case UNIT_COUNT:
		buf_addf(out, fabs(n) >= 100 || n == floor(n) ? "%.15g" : "%.3g",
			fabs(n) >= 100 ? round(n) : n);
		break;
	}
}

void table_format(struct buf *out, enum column_unit unit, const struct value *v, int64_t now_ms)
{
	if (unit == UNIT_DAYS && v->len && *v->text >= '0' && *v->text <= '9') {
		add_days(out, v, now_ms);
		return;
	}
	if (!isnan(v->number))
		add_number(out, unit, v->number, now_ms);
	if (v->len)
		buf_addf(out, "%s%.*s", isnan(v->number) ? "" : " ", (int)v->len, v->text);
}
