/*
 * The Backups pane answers "what would I lose?". It has a row for each problem, and then one for
 * each host, beginning with those that have unprotected data. Zoomed, it is a table
 * (backup_table.c).
 */
#include "config.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "model/guests.h"
#include "ui/rows/rows.h"

/* What the backup checks of a host say. The times are epoch seconds, or NAN if there is none. */
struct protection {
	int missing, same_disk; /* pieces of data in no backup, and only in one on their own disk */
	int partial;		/* pieces of data whose backup lacks some files */
	double last;		/* the newest backup of the series that has waited longest */
	double tested;		/* the test that is longest ago */
	bool has_untested;
	bool has_verified; /* a backup was read to its end, at a time that is not known */
	bool has_problem;
};

static bool has_text(const struct finding_item *item, const char *column, const char *text)
{
	struct value v;

	return values_get(item->values, column, &v) && v.len == strlen(text) &&
	       !memcmp(v.text, text, v.len);
}

static void count_item(struct protection *p, const struct finding_item *item)
{
	struct value v;

	if (item->state == FINDING_EXCEPTED)
		return;
	p->missing += has_text(item, "backed_up", "no");
	p->same_disk += has_text(item, "backed_up", "same disk");
	p->partial += has_text(item, "backed_up", "partly");
	p->has_untested |= has_text(item, "tested", "never");
	p->has_verified |= has_text(item, "verified", "yes");
	if (values_get(item->values, "tested", &v))
		p->tested = fmin(p->tested, v.number);
	/* Only a series has days. For a job, `last` is when it ran, which proves no backup. */
	if (item->state != FINDING_SUGGESTION && values_get(item->values, "days", &v) &&
		values_get(item->values, "last", &v))
		p->last = fmin(p->last, v.number);
}

static struct protection protection_of(const struct snapshot *s, const struct snap_host *h)
{
	struct protection p = {.last = NAN, .tested = NAN};

	for (size_t i = h->first_finding; i < h->first_finding + h->finding_count; i++) {
		if (snapshot_pane(s, i) != PANE_BACKUPS)
			continue;
		p.has_problem |= finding_state_is_problem(s->findings[i].state);
		for (size_t k = 0; k < s->findings[i].item_count; k++)
			count_item(&p, &s->findings[i].items[k]);
	}
	if (isnan(p.last) && guest_confirmed(h) && h->guest->saved)
		p.last = (double)h->guest->saved;
	return p;
}

static void add_age(struct strs *parts, const char *label, double seconds, int64_t now_ms)
{
	CLEANUP(buf_finish) struct buf age = {0};

	table_format(&age, UNIT_TIME, &(struct value){.number = seconds}, now_ms);
	strs_addf(parts, "%s %s", label, buf_str(&age));
}

/* "2 in no backup, last 5h, tested 3d". Caller frees. */
static char *describe(const struct protection *p, int64_t now_ms)
{
	CLEANUP(strs_finish) struct strs parts = {0};

	if (p->missing)
		strs_addf(&parts, "%d in no backup", p->missing);
	if (p->partial)
		strs_addf(&parts, "%d incomplete", p->partial);
	if (p->same_disk)
		strs_addf(&parts, "%d on the same disk", p->same_disk);
	if (!isnan(p->last))
		add_age(&parts, "last", p->last, now_ms);

	if ((!isnan(p->tested) || p->has_verified) && p->has_untested)
		strs_add(&parts, "partly tested");
	else if (!isnan(p->tested))
		add_age(&parts, "tested", p->tested, now_ms);
	else if (!isnan(p->last))
		strs_add(&parts, p->has_verified ? "verified" : "not tested");
	return strs_join(&parts, ", ");
}

static void add_host(struct list *l, const char *host, const struct protection *p, int64_t now_ms)
{
	bool has_gaps = p->missing || p->partial || p->same_disk;
	struct row *r = list_add(l, host);

	r->state = has_gaps ? FINDING_SUGGESTION : FINDING_OK;
	r->sign = has_gaps || !p->has_problem; /* the problem has its own row */
	r->name = xstrdup(host);
	r->text = describe(p, now_ms);
	r->status = xasprintf("backups of %s: %s", host, r->text);
	subject_copy(&r->subject,
		&(struct subject){.type = SUBJECT_LIST, .list = &rows_backups, .host = host});
}

/* True for a row of the table that the row of its host cannot replace. */
static bool needs_own_row(const struct row *r, const struct snapshot *s, const bool *summarized)
{
	struct value v;

	if (r->state == FINDING_SUGGESTION && r->ref.item)
		return !values_get(r->ref.item->values, "backed_up", &v);
	if (r->state != FINDING_OK && r->state != FINDING_EXCEPTED)
		return true;

	/* A host may have only jobs of another tool, or a check of the operator's own. */
	const struct snap_host *h = snapshot_host(s, r->ref.finding->host);

	return !h || !summarized[h - s->hosts];
}

static void digest(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	size_t missing = rows_digest_backups(l), used;

	rows_summarize(l, source, in);
	used = str_eq(l->summary, source->good) ? 0 : strlen(l->summary);
	if (missing)
		snprintf(l->summary + used, sizeof l->summary - used, "%s%zu in no backup",
			used ? ", " : "", missing);
}

static void backup_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	CLEANUP_FREE bool *summarized = xcalloc(in->snap->host_count + 1, sizeof *summarized);
	size_t kept = 0;
	int unprotected = 0;

	for (size_t i = 0; i < in->snap->host_count; i++) {
		if (in->about && in->about->host &&
			!str_eq(in->about->host, in->snap->hosts[i].name))
			continue;

		struct protection p = protection_of(in->snap, &in->snap->hosts[i]);

		unprotected += p.missing + p.partial + p.same_disk;
		summarized[i] =
			p.missing || p.partial || p.same_disk || !isnan(p.last) || !isnan(p.tested);
		if (summarized[i] && !l->wide)
			add_host(l, in->snap->hosts[i].name, &p, in->now_ms);
	}
	rows_of_table(l, source, in);
	if (l->wide && !l->raw)
		digest(l, source, in);
	if (unprotected && (str_eq(l->summary, source->good) || str_ends(l->summary, "excepted")))
		snprintf(l->summary, sizeof l->summary, "%d unprotected", unprotected);
	if (l->wide)
		return;

	for (size_t i = 0; i < l->row_count; i++) {
		struct row *r = &l->rows[i];

		if (!r->ref.finding || needs_own_row(r, in->snap, summarized))
			l->rows[kept++] = *r;
		else
			row_finish(r);
	}
	l->row_count = kept;
}

const struct rows_source rows_backups = {
	.name = "backups",
	.aliases = "backup b",
	.title = "Backups",
	.empty = "no backups are known",
	.help = "what is in no backup, and when each backup was made and tested",
	.rows = backup_rows,
	.pane = PANE_BACKUPS,
	.good = "all fresh",
};
