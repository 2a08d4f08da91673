/*
 * The Backups table has a row for each thing worth keeping: when it was saved, where, and when that
 * place last gave files back. Jobs, stores and tests get a row only if something is wrong with
 * them, or if no other row tells of them.
 */
#include "config.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"
#include "ui/rows/rows.h"

#define TEST_CHECK "backup-test"

static char saved[] = "saved", where[] = "where", restored[] = "restored",
	    restored_help[] = "RESTORED: when a test last got files back from there";
enum { SAVED, WHERE, RESTORED, DERIVED_COUNT };
static const struct column derived[DERIVED_COUNT] = {
	[SAVED] = {.name = saved, .unit = UNIT_TIME},
	[WHERE] = {.name = where},
	[RESTORED] = {.name = restored, .unit = UNIT_TIME, .help = restored_help},
};

/* Find a value among the items that share a row, and return the part that has it, or {0}. */
static struct table_part find(struct value *out, const struct row *r, const char *name)
{
	*out = (struct value){.number = NAN};
	for (const struct table_part *p = r->ref.parts; p && p->item; p = p->more ? p + 1 : NULL)
		if (values_get(p->item->values, name, out))
			return *p;
	return (struct table_part){0};
}

static struct value value_of(const struct row *r, const char *name)
{
	struct value v;

	find(&v, r, name);
	return v;
}

static bool is_text(struct value v, const char *text)
{
	return v.len && v.len == strlen(text) && !memcmp(v.text, text, v.len);
}

static struct value word(const char *text)
{
	return (struct value){.number = NAN, .text = text, .len = strlen(text)};
}

static bool is_job(const struct row *r)
{
	static const char *const checks[] = {"jobs", "timers", "pbs-jobs", NULL};

	return str_in(r->ref.finding->check, checks);
}

static bool is_in_no_backup(const struct row *r)
{
	return is_text(value_of(r, "backed_up"), "no") ||
	       (!is_job(r) && is_text(value_of(r, "last"), "never")) ||
	       (is_text(value_of(r, "by"), "no job") && isnan(value_of(r, "last").number));
}

static bool is_saved(const struct row *r)
{
	return !is_job(r) && value_of(r, "last").number > 0;
}

/* Return the item in which a check of the row's host reports on the row's repository, or {0}. */
static struct table_part about_repository(
	const struct snapshot *s, const struct row *r, const char *check)
{
	struct value name = value_of(r, "repository");
	const struct finding *f =
		name.len ? snapshot_finding(s, r->ref.finding->host, check) : NULL;

	for (size_t i = 0; f && i < f->item_count; i++)
		if (is_text(name, f->items[i].name))
			return (struct table_part){
				.finding = f, .item = &f->items[i], .stale = f->expired};
	return (struct table_part){0};
}

/* ---- cells ---- */

/* Return a part that gives a cell the colour of a warning, even if its row is a suggestion. */
static struct table_part alarming(const struct row *r)
{
	static const struct finding_item warning = {.state = FINDING_WARN};

	return (struct table_part){.finding = r->ref.finding,
		.item = r->state == FINDING_EXCEPTED ? r->ref.item : &warning};
}

/* True if a drill's places have the row's repository, its volume, or its series of dumps. */
static bool is_among(const struct row *r, struct value places)
{
	struct value repository = value_of(r, "repository");
	const char *name = r->ref.item ? r->ref.item->name : "";
	CLEANUP_FREE char *text = places.len ? xstrndup(places.text, places.len) : xstrdup("");
	CLEANUP(strs_finish) struct strs words = {};

	strs_split(&words, text, ' ');
	for (size_t i = 0; i < words.n; i++)
		if (is_text(repository, words.v[i]) || str_eq(name, words.v[i]) ||
			(str_starts(name, "volume ") &&
				str_eq(name + strlen("volume "), words.v[i])))
			return true;
	return false;
}

/* Return the latest drill on the row's host that has got data back from the row's place, or {0}. */
static struct table_part drilled_from(const struct snapshot *s, const struct row *r)
{
	const struct finding *f = snapshot_finding(s, r->ref.finding->host, DRILLS_CHECK);
	struct table_part latest = {};
	double latest_at = 0;

	for (size_t i = 0; f && i < f->item_count; i++) {
		const char *values = f->items[i].values;
		double at = values_find(values, "tested").number;

		if (at > latest_at && is_among(r, values_find(values, "places"))) {
			latest = (struct table_part){
				.finding = f, .item = &f->items[i], .stale = f->expired};
			latest_at = at;
		}
	}
	return latest;
}

static struct table_part when_restored(struct value *out, const struct list *l, const struct row *r)
{
	const struct table_part tests[] = {
		about_repository(l->input.snap, r, TEST_CHECK), drilled_from(l->input.snap, r)};

	for (const struct table_part *test = tests; test < tests + 2; test++)
		if (test->item && values_get(test->item->values, "tested", out) &&
			!isnan(out->number))
			return *test;
	if (!is_saved(r) || str_eq(r->ref.finding->check, DRILLS_CHECK))
		return is_job(r) ? (struct table_part){0} : find(out, r, "tested");
	*out = word("untested");
	return *r->ref.parts;
}

static struct table_part derive(
	struct value *out, const struct list *l, const struct row *r, const struct column *c)
{
	struct table_part from;

	*out = (struct value){.number = NAN};
	if (is_in_no_backup(r)) {
		if (c != &derived[SAVED])
			return (struct table_part){0};
		*out = word("no");
		return alarming(r);
	}
	if (c == &derived[SAVED])
		return find(out, r, "last");
	if (c == &derived[RESTORED])
		return when_restored(out, l, r);
	from = find(out, r, "repository");
	if (!from.finding)
		from = find(out, r, "by");
	return from.finding && is_text(value_of(r, "backed_up"), "same disk") ? alarming(r) : from;
}

/* Put the derived columns in place of those that they sum up. */
static void set_columns(struct table *t)
{
	static const char *const replaced[] = {
		"guest", "last", "by", "tested", "verified", "backed_up", "used", NULL};
	const struct column **all = xcalloc(t->column_count + DERIVED_COUNT, sizeof *all);
	size_t n = 0;

	for (; n < DERIVED_COUNT; n++)
		all[n] = &derived[n];
	for (size_t i = 0; i < t->column_count; i++)
		if (!str_in(t->columns[i]->name, replaced))
			all[n++] = t->columns[i];
	free(t->columns);
	t->columns = all;
	t->column_count = n;
}

/* Name a guest, and leave out a repository that the column WHERE has. Caller frees. */
static char *label_of(const struct row *r)
{
	struct value guest = value_of(r, "guest"), place = value_of(r, "repository");
	const char *name = r->ref.item->name;
	CLEANUP_FREE char *before = xasprintf("%.*s/", (int)place.len, place.len ? place.text : "");
	CLEANUP_FREE char *after = xasprintf(" in %.*s", (int)place.len, before);

	if (guest.len)
		return xasprintf("%.*s (%s)", (int)guest.len, guest.text, name);
	if (place.len && str_eq(r->ref.finding->check, "dumps") && str_starts(name, before))
		return xstrdup(name + strlen(before));
	return xstrndup(
		name, strlen(name) - (place.len && str_ends(name, after) ? strlen(after) : 0));
}

/* The text of a series begins with when it was saved. Return what else there is to say, or NULL. */
static const char *brief_of(const struct row *r, const struct finding_item *test)
{
	if (!r->ref.item || r->dim || r->ref.finding->expired)
		return NULL;
	if (values_find(r->ref.item->values, "late").number > 0)
		return "too old";
	/* Data that a backup covers names its place, as WHERE does. */
	if (r->state == FINDING_OK && is_text(value_of(r, "backed_up"), "yes") && is_saved(r) &&
		!value_of(r, "days").len && is_text(value_of(r, "by"), "dump"))
		return "as a dump";
	/* An unread dump is ok, and says so. */
	if (r->state != FINDING_OK || !value_of(r, "days").len ||
		(str_eq(r->ref.finding->check, "dumps") && !value_of(r, "verified").len))
		return NULL;
	if (test && test->state == FINDING_OK)
		return test->text;
	return is_text(value_of(r, "verified"), "yes") ? "verified" : "";
}

static void describe(struct row *r, const struct rows_input *in)
{
	struct table_part test = about_repository(in->snap, r, TEST_CHECK);
	CLEANUP_FREE char *status = NULL;

	rows_describe_finding(r, in);
	r->label = r->ref.item ? label_of(r) : NULL;
	if (brief_of(r, test.item))
		str_set(&r->remark, brief_of(r, test.item));
	if (test.item) {
		status = r->status;
		r->status =
			xasprintf("%s · test of %s: %s", status, test.item->name, test.item->text);
	}
}

/* ---- rows ---- */

/* What the rows of saved things tell about a host's other rows. */
struct told {
	bool *has_saved; /* for each host */
	uint64_t
		*repositories; /* for each finding, a bit for each item whose repository is named */
};

static uint64_t bit_of(const struct finding *f, const struct finding_item *item)
{
	return item - f->items < 64 ? (uint64_t)1 << (item - f->items) : 0;
}

static void note_saved(struct told *told, const struct snapshot *s, const struct row *r)
{
	static const char *const checks[] = {TEST_CHECK, "backup-presence"};
	const struct snap_host *h = snapshot_host(s, r->ref.finding->host);

	if (h)
		told->has_saved[h - s->hosts] = true;
	for (size_t i = 0; i < sizeof checks / sizeof *checks; i++) {
		struct table_part p = about_repository(s, r, checks[i]);

		if (p.item)
			told->repositories[p.finding - s->findings] |= bit_of(p.finding, p.item);
	}
}

/* True for a job, store or test that works, and adds nothing to the rows of what it saves. */
static bool is_told(const struct told *told, const struct snapshot *s, const struct row *r)
{
	static const char *const of_guests[] = {
		"pbs-jobs", "pbs-datastores", "proxmox-backup-jobs", NULL};
	const struct finding *f = r->ref.finding;
	const struct snap_host *h = snapshot_host(s, f->host);
	struct value tested;

	if (r->state != FINDING_OK || !r->ref.item)
		return false;
	if (str_in(f->check, of_guests) && !is_saved(r))
		return is_job(r) || !values_get(r->ref.item->values, "tested", &tested);
	if (is_job(r))
		return h && told->has_saved[h - s->hosts];
	return told->repositories[f - s->findings] & bit_of(f, r->ref.item);
}

/* Problems come first, and then what is in no backup. */
static int rank_of(const struct row *r)
{
	if (finding_state_is_problem(r->state))
		return 0;
	return r->state == FINDING_SUGGESTION && is_in_no_backup(r) ? 1 : 2;
}

size_t rows_digest_backups(struct list *l)
{
	const struct snapshot *s = l->input.snap;
	CLEANUP_FREE bool *has_saved = xcalloc(s->host_count + 1, sizeof *has_saved);
	CLEANUP_FREE uint64_t *repositories = xcalloc(s->finding_count + 1, sizeof *repositories);
	struct told told = {has_saved, repositories};
	size_t kept = 0, missing = 0;

	set_columns(&l->table);
	l->derive = derive;
	for (size_t i = 0; i < l->row_count; i++)
		if (is_saved(&l->rows[i]))
			note_saved(&told, s, &l->rows[i]);
	for (struct row *r = l->rows; r && r < l->rows + l->row_count; r++) {
		if (is_told(&told, s, r))
			continue;
		missing += r->state != FINDING_EXCEPTED && is_in_no_backup(r);
		r->ref.describe = describe;
		l->rows[kept++] = *r;
	}
	l->row_count = kept;
	list_sort_ranked(l, rank_of);
	return missing;
}
