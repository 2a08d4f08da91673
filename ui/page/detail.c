#include "config.h"

#include "ui/page/detail.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "model/finding/forecast.h"
#include "model/outage.h"
#include "model/table.h"
#include "store/read.h"

#define VALUE_COLUMN 11
#define CHECK_COLUMN 20
#define SPARK 24 /* width of a sparkline, in characters */
#define SPARK_COLUMN 33
#define TABLE_EXTRA 3 /* the lines of a table's frame and headings */
#define BEFORE_MAX 5  /* the most events that are shown before a problem */

void detail_pair(struct text *t, const char *name, enum role_id role, const char *value)
{
	text_addf(t, AS_DIM, " %s ", name);
	text_column(t, VALUE_COLUMN, role, value);
}

void detail_hosts(struct text *t, const char *hosts)
{
	size_t n = 1;

	for (const char *at = hosts; *at; at++)
		n += *at == ' ';
	text_addf(t, AS_DIM, " on %zu host%s: ", n, n == 1 ? "" : "s");
	text_column(t, t->column, AS_STRONG, hosts);
}

void detail_age(struct text *t, struct draw *d, const char *name, int64_t at_ms, const char *tail)
{
	char ago[AGO_MAX], when[CLOCK_MAX], value[96];

	if (!at_ms) {
		detail_pair(t, name, AS_DIM, "never");
		return;
	}
	draw_ago_text(d, ago, at_ms);
	draw_clock_text(when, at_ms, d->now_ms);
	snprintf(value, sizeof value, "%s%s   %s", ago, tail, when);
	detail_pair(t, name, AS_TEXT, value);
}

static void add_localized(
	struct text *t, struct draw *d, int column, enum role_id role, const char *text)
{
	CLEANUP_FREE char *local = localize_times(text, d->now_ms);

	text_to(t, t->column + (t->column >= column && column > 3));
	text_column(t, column, role, local);
}

static void add_sign(struct text *t, enum finding_state s)
{
	text_addf(t, state_role(s), " %s ", finding_state_sign(s, false));
}

static void add_state(struct text *t, struct draw *d, enum finding_state s, const char *summary)
{
	text_addf(
		t, state_role(s), " %s %s   ", finding_state_sign(s, false), finding_state_name(s));
	add_localized(t, d, 3, AS_STRONG, summary);
	text_break(t);
}

static void add_silences(struct app *a, struct text *t, const char *host, const char *check)
{
	struct silence *list;
	size_t n;

	if (!a->reader || reader_silences(a->reader, host, check, &list, &n, NULL))
		return;
	for (size_t i = 0; i < n; i++) {
		CLEANUP_FREE char *text = rows_silence_text(&list[i]);

		detail_pair(t, i ? "" : "silence", AS_STRONG, text);
	}
	silences_free(list, n);
}

/* Add a multi-line value. Indent each line, so that none can imitate a label. */
static void add_lines(struct text *t, const char *name, enum role_id role, const char *text)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++)
		detail_pair(t, i ? "" : name, role, lines.v[i]);
}

void detail_notes(struct app *a, struct text *t, const char *host, const char *check)
{
	CLEANUP(strs_finish) struct strs notes = {0};

	if (a->reader && reader_notes(a->reader, host, check, app_now(a), &notes, NULL) == 0)
		for (size_t i = 0; i < notes.n; i++)
			add_lines(t, "note", AS_STRONG, notes.v[i]);
}

/* Add the agent's answer about a finding. The answer is shown until the finding becomes ok. */
static void add_answer(struct app *a, struct text *t, struct draw *d, const struct finding *f)
{
	struct agent_answer answer;
	char by[48];

	if (!a->reader || reader_answer(a->reader, f->host, f->check, &answer, NULL))
		return;
	if (f->state != FINDING_OK || answer.at_ms >= f->since_ms) {
		snprintf(by, sizeof by, " by %.32s", answer.who);
		text_break(t);
		detail_age(t, d, "asked", answer.at_ms, by);
		add_lines(t, "", AS_STRONG, answer.question);
		add_lines(t, "agent", answer.text ? AS_TEXT : AS_DIM,
			answer.text ? answer.text : "is working ...");
		if (answer.problem)
			add_lines(t, "problem", AS_WARN, answer.problem);
	}
	agent_answer_finish(&answer);
}

static void add_items(struct text *t, struct draw *d, const struct finding *f)
{
	int widest = 0;

	for (size_t i = 0; i < f->item_count; i++) {
		int w = canvas_cells(t->measure, f->items[i].name ? f->items[i].name : "");

		widest = w > widest && w <= 28 ? w : widest;
	}
	if (f->item_count)
		text_break(t);
	for (size_t i = 0; i < f->item_count; i++) {
		const struct finding_item *it = &f->items[i];

		add_sign(t, rows_item_state(it));
		text_add(
			t, it->state == FINDING_OK ? AS_TEXT : AS_STRONG, it->name ? it->name : "");
		add_localized(t, d, widest + 5, AS_TEXT, it->text);
	}
}

static void add_values(
	struct text *t, struct draw *d, const struct columns *all, const struct finding_item *item)
{
	CLEANUP(strs_finish) struct strs shown = {0}; /* a column can be in several tables */

	for (const struct column *c = all->v; c && c < all->v + all->n; c++) {
		CLEANUP(buf_finish) struct buf text = {0};
		struct value v;

		if (strs_has(&shown, c->name) || !values_get(item->values, c->name, &v))
			continue;
		strs_add(&shown, c->name);
		table_format(&text, c->unit, &v, d->now_ms);
		if (c->unit == UNIT_TIME && !v.len && v.number * 1000 <= (double)d->now_ms)
			buf_adds(&text, " ago");
		if (c->unit == UNIT_DAYS)
			buf_adds(&text, "  up to today: ■ saved, · not");
		if (str_eq(c->name, "24h"))
			buf_adds(&text, "  ■ up, x down, · not watched");
		detail_pair(t, c->name, AS_TEXT, buf_str(&text));
	}
}

/* For an item that is kept in a repository, say which, and what the test of that has shown. */
static void add_repository(struct text *t, struct draw *d, const struct snapshot *s,
	const struct finding *f, const struct finding_item *item)
{
	const struct finding *test = snapshot_finding(s, f->host, "backup-test");
	struct value v = values_find(item->values, "repository");
	CLEANUP_FREE char *name = v.len ? xstrndup(v.text, v.len) : NULL, *result = NULL;

	if (!name || str_eq(f->check, "backup-test"))
		return;
	for (size_t i = 0; test && i < test->item_count; i++)
		if (!result && str_eq(test->items[i].name, name))
			result = localize_times(test->items[i].text, d->now_ms);
	detail_pair(t, "where", AS_TEXT, name);
	detail_pair(t, "test", AS_TEXT, result ? result : "no restore from there is known");
}

/* Add an item's text and values; false if the finding has no such item. */
static bool add_item(
	struct app *a, struct text *t, struct draw *d, const struct finding *f, const char *name)
{
	const struct snap_check *c = snapshot_check(a->snap, f->check);

	for (size_t i = 0; name && i < f->item_count; i++) {
		const struct finding_item *it = &f->items[i];
		CLEANUP_FREE char *text = NULL;

		if (!str_eq(it->name, name))
			continue;
		text = xasprintf("%s%s%s%s", name, str_empty(it->text) ? "" : ": ",
			f->expired && !str_empty(it->text) ? "last seen: " : "",
			it->text ? it->text : "");
		add_sign(t, rows_item_state(it));
		add_localized(t, d, 3, AS_STRONG, text);
		if (c)
			add_values(t, d, &c->columns, it);
		if (c && c->pane == PANE_BACKUPS)
			add_repository(t, d, a->snap, f, it);
		return true;
	}
	return false;
}

void detail_item(
	struct app *a, struct text *t, struct draw *d, const struct finding *f, const char *name)
{
	if (add_item(a, t, d, f, name))
		text_add(t, AS_DIM, "\n The whole check:\n");
}

static const struct series *series_of(
	const struct series *past, size_t count, const struct metric *m)
{
	for (size_t i = 0; i < count; i++)
		if (str_eq(past[i].name, m->name))
			return &past[i];
	return NULL;
}

static void add_history(struct text *t, const struct series *s, int64_t shown)
{
	struct forecast f = forecast_of(s);
	char spark[4 * SPARK + 1], when[96];

	forecast_spark(spark, SPARK, s, shown);
	forecast_text(when, sizeof when, &f);
	if (s->point_count > 1) {
		text_to(t, SPARK_COLUMN);
		text_add(t, AS_BAR, spark);
	}
	if (*when) {
		int column = SPARK_COLUMN + SPARK + 1;

		if (t->wrap && column + (int)strlen(when) > t->wrap) {
			text_break(t);
			column = SPARK_COLUMN;
		}
		text_to(t, column);
		text_add(t, f.type == FORECAST_FULL ? AS_STRONG : AS_DIM, when);
	}
}

/* Add a heading with the sparklines' time span. Return the span in seconds; 0 if there are none. */
static int64_t add_time_span(
	struct text *t, const struct finding *f, const struct series *past, size_t n)
{
	int64_t shown = 0;

	for (size_t i = 0; i < f->metric_count; i++) {
		const struct series *s = series_of(past, n, &f->metrics[i]);

		if (s && s->point_count > 1 && forecast_spark_seconds(s) > shown)
			shown = forecast_spark_seconds(s);
	}
	if (shown) {
		text_to(t, SPARK_COLUMN);
		text_addf(t, AS_DIM, "last %.0f %s\n", shown < 7200 ? shown / 60.0 : shown / 3600.0,
			shown < 7200 ? "minutes" : "hours");
	}
	return shown;
}

static void add_metrics(
	struct text *t, const struct finding *f, const struct series *past, size_t count)
{
	int64_t shown;

	if (f->metric_count)
		text_break(t);
	shown = add_time_span(t, f, past, count);
	for (size_t i = 0; i < f->metric_count; i++) {
		const struct metric *m = &f->metrics[i];
		const struct series *s = series_of(past, count, m);
		char value[48];

		metric_text(value, sizeof value, m->unit, m->value);
		text_addf(t, AS_DIM, " %s ", m->name ? m->name : "");
		text_to(t, 22);
		text_add(t, AS_TEXT, value);
		if (s)
			add_history(t, s, shown);
		text_break(t);
	}
}

static const char *remedy(enum finding_condition c)
{
	switch (c) {
	case CONDITION_NO_REFERENCE:
		return "There is no reference yet: press o to adopt the live state.";
	case CONDITION_SUDO_MISSING:
		return "The host runs only listed commands: press E to list these.";
	case CONDITION_SUDO_OLD:
		return "Press E to enrol the host again.";
	case CONDITION_NO_SUDO:
		return "These checks need root, and fleet.yml says `sudo: none` for this host.";
	case CONDITION_NOT_CHECKED:
		return "No sweep has checked this yet.";
	case CONDITION_CHECKING:
		return "The next sweep shows whether the host matches its reference now.";
	case CONDITION_HOST_KEY:
		return "The host key waits for your review in the Proposals pane.";
	case CONDITION_NONE:
	case CONDITION_DOWN:
	case CONDITION_COUNT:
		break;
	}
	return NULL;
}

static void add_before(
	struct text *t, struct draw *d, const struct finding *f, const struct list *recent)
{
	char when[CLOCK_MAX];
	int shown = 0;

	text_add(t, AS_DIM, "\n Just before, on this host (not necessarily the cause):\n");
	for (size_t i = 0; i < recent->row_count; i++) {
		if (!rows_is_just_before(&recent->rows[i], f) || shown++ >= BEFORE_MAX)
			continue;
		draw_clock_text(when, recent->rows[i].age_ms, d->now_ms);
		text_addf(t, AS_AGE, " %s  ", when);
		text_column(t, t->column, AS_TEXT, recent->rows[i].text);
	}
	if (shown > BEFORE_MAX)
		text_addf(t, AS_DIM, " and %d more, in the host's timeline\n", shown - BEFORE_MAX);
	if (!shown)
		text_column(t, 1, AS_DIM, "no login, upgrade, boot or change is known");
}

/* True if the finding's summary is just the name and text of its only item. */
static bool is_summary_of_item(const struct finding *f)
{
	CLEANUP_FREE char *line = f->item_count == 1 && f->items->text
					  ? xasprintf("%s: %s", f->items->name, f->items->text)
					  : NULL;

	return line && str_eq(line, f->summary);
}

void detail_finding(struct app *a, struct text *t, struct draw *d, const struct finding *f,
	const struct series *past, size_t past_count, const struct list *recent)
{
	const struct snap_check *c = snapshot_check(a->snap, f->check);
	const struct snap_proposal *change = snapshot_change_before(a->snap, f);
	CLEANUP_FREE char *check =
		c && c->title ? xasprintf("%s (%s)", f->check, c->title) : xstrdup(f->check);
	char text[64];
	bool stale = f->at_ms && finding_is_stale(f, d->now_ms);

	add_state(t, d, f->state, f->summary);
	add_silences(a, t, f->host, f->check);
	detail_notes(a, t, f->host, f->check);
	detail_pair(t, "host", AS_TEXT, f->host);
	detail_pair(t, "check", AS_TEXT, check);
	detail_age(t, d, "since", f->since_ms, "");
	snprintf(text, sizeof text, "%s", stale ? " (stale)" : "");
	detail_age(t, d, "checked", f->at_ms, text);
	if (c && c->runbook)
		detail_pair(t, "runbook", AS_LINK, c->runbook);
	if (f->added || f->removed) {
		snprintf(text, sizeof text, "+%d -%d", f->added, f->removed);
		detail_pair(t, "diff", AS_DRIFT, text);
	}
	if (change) {
		CLEANUP_FREE char *hint =
			xasprintf("It began soon after %s (%s).%s", change->id, change->title,
				f->can_revert ? " If that is the cause, U proposes a revert." : "");

		text_break(t);
		text_column(t, 1, AS_STRONG, hint);
	}
	if (remedy(f->condition)) {
		text_break(t);
		text_column(t, 1, AS_STRONG, remedy(f->condition));
	}
	if (recent && finding_state_is_problem(f->state) && f->state != FINDING_UNKNOWN)
		add_before(t, d, f, recent);
	add_answer(a, t, d, f);
	if (!is_summary_of_item(f))
		add_items(t, d, f);
	add_metrics(t, f, past, past_count);
}

/* List the findings that are problems of a host that answers, or else all the others. */
static void add_checks(struct text *t, struct draw *d, const struct snapshot *s,
	const struct snap_host *h, bool others)
{
	bool has_problems = !h->error && h->checked && h->state != FINDING_OK;

	for (size_t i = 0; i < h->finding_count; i++) {
		const struct finding *f = &s->findings[h->first_finding + i];

		if ((has_problems && finding_state_is_problem(f->state)) == others)
			continue;
		add_sign(t, f->state);
		text_add(t, f->state == FINDING_OK ? AS_TEXT : AS_STRONG, f->check);
		add_localized(t, d, CHECK_COLUMN, AS_TEXT, f->summary);
	}
}

static void add_host(struct app *a, struct text *t, struct draw *d, const struct snap_host *h)
{
	CLEANUP_FREE char *tags = strs_join(&h->tags, " "), *groups = strs_join(&h->groups, " ");

	if (h->error || !h->checked || h->state == FINDING_OK) {
		add_state(t, d, h->checked ? h->state : FINDING_UNKNOWN,
			h->error     ? h->error
			: h->checked ? NULL
				     : "not checked yet");
	} else {
		add_checks(t, d, a->snap, h, false);
		text_break(t);
	}
	add_silences(a, t, h->name, NULL);
	detail_notes(a, t, h->name, NULL);
	if (!str_empty(h->address))
		detail_pair(t, "address", AS_TEXT, h->address);
	detail_pair(t, "transport", AS_TEXT, h->transport ? h->transport : "");
	if (h->behind)
		detail_pair(t, "behind", AS_TEXT, h->behind);
	if (*tags)
		detail_pair(t, "tags", AS_TEXT, tags);
	if (*groups)
		detail_pair(t, "groups", AS_TEXT, groups);
	detail_age(t, d, "checked", h->at_ms, "");
	detail_age(t, d, "since", h->since_ms, "");
	text_break(t);
	add_checks(t, d, a->snap, h, true);
}

void detail_proposal(struct text *t, struct draw *d, const struct snap_proposal *p)
{
	CLEANUP_FREE char *hosts = strs_join(&p->hosts, " ");
	char expires[24];

	text_addf(t, AS_STRONG, " %s", p->id);
	text_addf(t, AS_TEXT, "   %s\n\n", proposal_status(p));
	detail_pair(t, "title", AS_STRONG, p->title ? p->title : "");
	detail_pair(t, "by", AS_TEXT, p->proposer ? p->proposer : "?");
	detail_age(t, d, "proposed", p->created_ms, "");
	detail_pair(t, "hosts", AS_TEXT, *hosts ? hosts : "none, only the ops repo");
	if (p->runbook)
		detail_pair(t, "runbook", AS_LINK, p->runbook);
	if (p->plan)
		detail_pair(t, "plan", AS_TEXT, p->plan);
	if (p->state == PROPOSAL_PROPOSED && p->expires_ms) {
		draw_until_text(d, expires, sizeof expires, p->expires_ms);
		detail_pair(t, "expires", AS_TEXT, expires);
	}
	if (p->note)
		detail_pair(t, "note", AS_WARN, p->note);
	if (p->commit)
		detail_pair(t, "commit", AS_TEXT, p->commit);
}

static void add_pane_items(struct text *t, struct draw *d, const struct snapshot *s,
	const struct snap_host *h, enum pane pane)
{
	for (size_t i = h->first_finding; i < h->first_finding + h->finding_count; i++)
		if (snapshot_pane(s, i) == pane)
			add_items(t, d, &s->findings[i]);
}

static void add_subject(struct app *a, struct text *t, struct draw *d, const struct subject *about)
{
	if (subject_is_shared(about)) {
		const struct finding *f = snapshot_finding(a->snap, about->host, about->check);

		if (f)
			add_item(a, t, d, f, about->item);
		text_break(t);
		detail_hosts(t, about->hosts);
	} else if (about->proposal) {
		const struct snap_proposal *p = snapshot_proposal(a->snap, about->proposal);

		if (p)
			detail_proposal(t, d, p);
	} else if (about->type == SUBJECT_OUTAGE && outage_named(a->snap, about->name)) {
		detail_finding(a, t, d, outage_named(a->snap, about->name), NULL, 0, NULL);
	} else if (about->host && about->check) {
		const struct finding *f = snapshot_finding(a->snap, about->host, about->check);

		if (f) {
			detail_item(a, t, d, f, about->item);
			detail_finding(a, t, d, f, NULL, 0, NULL);
		}
	} else if (about->host) {
		const struct snap_host *h = snapshot_host(a->snap, about->host);

		if (h && about->type == SUBJECT_LIST && about->list->pane)
			add_pane_items(t, d, a->snap, h, about->list->pane);
		else if (h && about->type != SUBJECT_LIST)
			add_host(a, t, d, h);
	}
}

/* For a row without a detail view, show its texts in full, since the list may cut them. */
static void add_row(struct text *t, struct draw *d, const struct row *r)
{
	const char *const parts[] = {r->name, r->text, r->right, r->status};
	const char *last = "";

	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
		if (str_empty(parts[i]) || str_eq(parts[i], last))
			continue;
		text_column(t, 1, i ? AS_TEXT : AS_STRONG, parts[i]);
		last = parts[i];
	}
	if (r->age_ms)
		detail_age(t, d, "when", r->age_ms, "");
}

void detail_title(const struct subject *about, char *out, size_t size)
{
	bool is_shared = subject_is_shared(about);
	const char *name = is_shared	     ? about->name
			   : about->proposal ? about->proposal
			   : about->host     ? about->host
					     : about->name;
	bool finding = !is_shared && !about->proposal && about->host && about->check;

	snprintf(out, size, "%s%s%s", name ? name : "", finding ? " " : "",
		finding ? about->check : "");
}

struct rect detail_cut(struct rect *at, const struct list *l)
{
	/* Count the rows that a filter hides too, so that typing does not move the panes. */
	size_t rows = (l->filter.text ? l->total : l->row_count) + TABLE_EXTRA;
	int spare = rows < (size_t)at->h ? at->h - (int)rows : 0;

	if (!l->table.view || spare < DETAIL_MIN_H)
		return rect_cut_right(at, at->w / 3);
	return rect_cut_bottom(at, spare < at->h / 2 ? spare : at->h / 2);
}

void detail_draw(struct app *a, struct text *t, struct draw *d, struct rect at, struct list *l)
{
	const struct row *r = list_row(l);
	char title[128] = "";
	struct frame f = {.title = title};
	struct rect inside;

	a->page_has_detail = true;
	if (r)
		detail_title(&r->subject, title, sizeof title);
	inside = frame_draw(d->c, at, &f);
	text_clear(t);
	t->wrap = inside.w - 1;
	if (r)
		add_subject(a, t, d, &r->subject);
	if (r && !t->line_count)
		add_row(t, d, r);
	text_draw(t, d->c, inside);
}
