/* Pages that show one record of the store as text: a document, a commit, the briefing, or the raw
 * output behind a finding. The pages differ only in how they build the text. */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "client/briefing.h"
#include "store/read.h"
#include "ui/app/connection.h"
#include "ui/page/detail.h"
#include "ui/page/page.h"
#include "ui/widget/difftext.h"
#include "ui/widget/doctext.h"

#define OLDER_MS 5000 /* warn if stored output is this much older than its finding */

struct record_page {
	struct subject about;
	struct text text;
	int64_t until_ms; /* time at which the page's text must be rebuilt; 0 means now */
	/* The remaining members are used only by the commit page. */
	struct difftext style;
	struct doc *patch; /* the commit's patch; NULL until the server has sent it */
	char *error;	   /* why the patch could not be fetched */
	bool asked;
	bool details; /* true to also show the commit's trailers and its file in changes/ */
};

static void open_record(struct app *a, void *state, const struct subject *subject)
{
	struct record_page *p = state;

	p->about = *subject;
	text_init(&p->text, &a->now, 0);
	p->style.context = 3;
}

static void close_record(void *state)
{
	struct record_page *p = state;

	text_finish(&p->text);
	doc_free(p->patch);
	free(p->error);
}

static void refresh(struct app *a, void *state)
{
	(void)a;
	((struct record_page *)state)->until_ms = 0;
}

typedef void build_fn(struct app *a, struct record_page *p, struct draw *d);

/* Draw the page's text, rebuilt first if the store, the width or a displayed age has changed. */
static void draw_record(struct app *a, struct record_page *p, struct draw *d, struct rect at,
	const char *title, build_fn *build)
{
	struct frame f = {.title = title, .focus = true};
	struct draw ages = *d;
	int wrap = difftext_wrap(&p->style, at);

	if (d->now_ms >= p->until_ms || p->text.wrap != wrap) {
		ages.change_ms = INT64_MAX;
		text_clear(&p->text);
		p->text.wrap = wrap;
		build(a, p, &ages);
		p->until_ms = ages.change_ms < INT64_MAX ? d->now_ms + ages.change_ms : INT64_MAX;
	}
	if (p->until_ms < INT64_MAX && p->until_ms - d->now_ms < d->change_ms)
		d->change_ms = p->until_ms - d->now_ms;
	text_draw_framed(&p->text, d, at, &f);
}

/* ---- documents ---- */

static void build_document(struct app *a, struct record_page *p, struct draw *d)
{
	const char *type = subject_table[p->about.type].document;
	char *source = NULL;
	struct err e;

	(void)d;
	if (!a->reader || reader_doc(a->reader, type, p->about.name, &source, &e) < 0 || !source) {
		text_addf(&p->text, AS_DIM, " the accepted commit has no %s \"%s\"", type,
			p->about.name);
		return;
	}
	if (p->about.type == SUBJECT_NOTE) {
		doctext_markdown(&p->text, source, strlen(source));
	} else {
		p->text.indent = 1;
		if (p->about.type == SUBJECT_REFERENCE)
			doctext_plain(&p->text, source, strlen(source));
		else
			doctext_prose(&p->text, source, strlen(source));
	}
	free(source);
}

static void draw_document(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct record_page *p = state;
	char title[160];

	snprintf(title, sizeof title, "%s  %s", subject_table[p->about.type].document,
		p->about.name);
	draw_record(a, p, d, at, title, build_document);
}

static void document_crumb(void *state, struct buf *out)
{
	const struct record_page *p = state;
	const char *type = subject_table[p->about.type].document;

	if (!str_starts(p->about.name, type))
		buf_addf(out, "%s ", type);
	buf_adds(out, p->about.name);
}

const struct page_class page_doc = {
	.name = "doc",
	.contexts = IN_TEXT | IN_FILE,
	.can_reopen = true,
	.size = sizeof(struct record_page),
	.open = open_record,
	.close = close_record,
	.draw = draw_document,
	.refresh = refresh,
	.crumb = document_crumb,
};

/* ---- commits ---- */

static void add_commit(struct text *t, struct draw *d, const struct commit_row *c, bool details)
{
	detail_pair(t, "author", AS_TEXT, c->author ? c->author : "");
	detail_age(t, d, "committed", c->at_ms, "");
	text_break(t);
	text_addf(t, AS_HEADING, " %s\n\n", c->subject ? c->subject : "");
	t->indent = 1;
	doctext_prose(t, c->body ? c->body : "",
		details && c->body ? strlen(c->body) : rows_reason_length(c->body));
}

static void on_patch(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	struct record_page *p = state;

	free(p->error);
	p->error = error ? xstrdup(error->msg) : NULL;
	p->patch = error ? NULL : doc_copy(result);
	refresh(a, p);
}

static void request_patch(struct app *a, struct record_page *p)
{
	struct doc *args;

	if (!a->server.connected)
		p->asked = false;
	if (p->patch || p->asked || !a->server.connected || app_top(a)->state != p)
		return;
	p->asked = true;
	args = doc_new_map();
	doc_set_str(args, "commit", p->about.name);
	app_request(a, REQUEST_PATCH, args, NULL, on_patch);
}

/* Return a file's rank in a commit's diff: 0 for the selected file, 1 for others, 2 if hidden. */
static int rank_of(const struct record_page *p, const char *path)
{
	const char *wanted = p->about.item;

	if (str_starts(path, "changes/"))
		return p->details || doc_len(doc_get(p->patch, "paths")) == 1 ? 1 : 2;
	return wanted && !(str_starts(path, wanted) && strchr("/", path[strlen(wanted)]));
}

static void add_patch(struct record_page *p)
{
	const struct doc *paths = doc_get(p->patch, "paths");
	struct text *t = &p->text;

	t->indent = 0;
	text_break(t);
	if (p->error)
		text_column(t, 1, AS_WARN, p->error);
	else if (!p->patch)
		text_column(t, 1, AS_DIM, "waiting for the server to send the patch ...");
	for (int pass = 0; pass < 2; pass++)
		for (size_t i = 0; i < doc_len(paths); i++)
			if (rank_of(p, doc_get_str(doc_at(paths, i), "path", "")) == pass)
				difftext_path(t, doc_at(paths, i), &p->style);
	if (doc_get_bool(p->patch, "more", false))
		text_addf(t, AS_WARN, " large files were left out; run `git show %.7s`",
			p->about.name);
}

static void restyle(const struct call *c)
{
	struct record_page *p = c->state;

	if (c->action == DO_DETAILS)
		p->details = !p->details;
	else
		difftext_act(&p->style, c->action);
	p->text.left = 0;
	refresh(c->app, p);
}

static const struct page_action commit_actions[] = {
	{DO_DETAILS, restyle, NULL},
	{DO_MORE, restyle, NULL},
	{DO_LESS, restyle, NULL},
	{DO_SPACES, restyle, NULL},
	{DO_SIDES, restyle, NULL},
	{DO_WRAP, restyle, NULL},
	{0},
};

static void commit_status(struct app *a, void *state, struct buf *out)
{
	const struct record_page *p = state;

	(void)a;
	if (p->patch)
		difftext_status(out, &p->style);
}

static void build_commit(struct app *a, struct record_page *p, struct draw *d)
{
	struct commit_row *rows = NULL;
	size_t count = 0;
	struct err e;

	detail_pair(&p->text, "commit", AS_STRONG, p->about.name);
	if (a->reader && !reader_log(a->reader, p->about.name, &rows, &count, &e) && count) {
		add_commit(&p->text, d, rows, p->details);
	} else {
		text_break(&p->text);
		text_addf(&p->text, AS_DIM,
			" its message is no longer stored; run `git show %.7s`\n", p->about.name);
	}
	commit_rows_free(rows, count);
	add_patch(p);
}

static void commit_crumb(void *state, struct buf *out)
{
	buf_addf(out, "commit %.7s", ((const struct record_page *)state)->about.name);
}

static void draw_commit(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct record_page *p = state;
	char title[32];

	snprintf(title, sizeof title, "commit %.7s", p->about.name);
	request_patch(a, p);
	draw_record(a, p, d, at, title, build_commit);
}

const struct page_class page_commit = {
	.name = "commit",
	.contexts = IN_TEXT | IN_COMMIT | IN_PATCH,
	.actions = commit_actions,
	.acts_on_subject = true,
	.can_reopen = true,
	.size = sizeof(struct record_page),
	.open = open_record,
	.close = close_record,
	.draw = draw_commit,
	.refresh = refresh,
	.crumb = commit_crumb,
	.status = commit_status,
};

/* ---- the briefing ---- */

/* Add a line of the briefing, "[STATE] TEXT [| HOST'S TEXT]", showing the state as a symbol. */
static void add_briefing_line(struct text *t, const char *line)
{
	CLEANUP_FREE char *first = xstrndup(line, strcspn(line, " "));
	const char *bar = strstr(line, " | ");
	CLEANUP_FREE char *rest =
		bar ? xasprintf("%.*s: %s", (int)(bar - line), line, bar + 3) : xstrdup(line);
	enum finding_state state;
	bool has_state = line[strlen(first)] && finding_state_parse(first, &state);

	if (has_state)
		text_addf(t, state_role(state), " %s", finding_state_sign(state, false));
	text_column(t, 3, AS_TEXT, rest + (has_state ? strlen(first) + 1 : 0));
}

static void build_briefing(struct app *a, struct record_page *p, struct draw *d)
{
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP_FREE char *local = NULL;
	struct err e = {.msg = "no data"};
	bool is_heading = true;

	if (!a->reader || briefing_write(&text, a->reader, d->now_ms, &e)) {
		text_column(&p->text, 1, AS_WARN, e.msg);
		return;
	}
	local = localize_times(buf_str(&text), d->now_ms);
	for (char *rest = local, *line; (line = strsep(&rest, "\n")); is_heading = !*line)
		if (is_heading || !*line)
			text_column(&p->text, 1, AS_HEADING, line);
		else
			add_briefing_line(&p->text, line);
}

static void draw_briefing(struct app *a, void *state, struct draw *d, struct rect at)
{
	draw_record(a, state, d, at, "Briefing", build_briefing);
}

const struct page_class page_briefing = {
	.name = "briefing",
	.contexts = IN_TEXT,
	.can_reopen = true,
	.size = sizeof(struct record_page),
	.open = open_record,
	.close = close_record,
	.draw = draw_briefing,
	.refresh = refresh,
};

/* ---- raw output ---- */

static void add_stream(struct text *t, const char *name, const char *s, size_t n, bool truncated)
{
	if (!n)
		return;
	text_addf(t, AS_DIM, " %s%s\n", name, truncated ? " (cut at the check's limit)" : "");
	t->indent = 1;
	doctext_plain(t, s, n);
	t->indent = 0;
}

/* Warn if stored output is older than the finding: the output of an ok check is rarely stored. */
static void add_age(struct text *t, const struct sample *s, const struct finding *f)
{
	char age[AGE_MAX];

	if (!f->host || f->state != FINDING_OK || f->at_ms - s->at_ms < OLDER_MS)
		return;
	age_format(age, f->at_ms - s->at_ms);
	text_addf(t, AS_WARN, " This output is %s older than the facts below it.\n", age);
	text_add(t, AS_DIM, " While a check is ok, its output is stored once an hour.\n");
	text_add(t, AS_DIM, " To renew it, go back and check this host now.\n");
	text_break(t);
}

static void add_sample(struct text *t, const struct sample *s)
{
	text_last(t)->mark = true;
	text_addf(t, AS_HEAD, "── %s", s->command ? s->command : "");
	if (s->status == SAMPLE_RAN)
		text_addf(
			t, AS_DIM, "  exit %d, %lld ms", s->exit_status, (long long)s->duration_ms);
	else
		text_addf(t, AS_WARN, "  %s%s%s", sample_status_name(s->status),
			s->note ? ": " : "", s->note ? s->note : "");
	text_break(t);
	add_stream(t, "stdout", s->out ? s->out : "", s->out_len, s->truncated);
	add_stream(t, "stderr", s->err ? s->err : "", s->err_len, false);
	text_break(t);
}

static void add_facts(struct text *t, const char *facts)
{
	CLEANUP(doc_freep) struct doc *d = json_parse(facts);
	CLEANUP(buf_finish) struct buf pretty = {0};

	if (!d)
		return;
	json_write_pretty(&pretty, d);
	text_last(t)->mark = true;
	text_add(t, AS_HEAD, "── facts\n");
	t->indent = 1;
	doctext_plain(t, buf_str(&pretty), pretty.len);
}

static void build_raw(struct app *a, struct record_page *p, struct draw *d)
{
	const char *host = p->about.host, *check = p->about.check;
	struct finding f = {0};
	struct sample *samples = NULL;
	size_t count = 0;
	struct err e;

	(void)d;
	if (a->reader && host && check) {
		if (reader_samples(a->reader, host, check, &samples, &count, &e) < 0)
			count = 0;
		(void)!reader_finding(a->reader, host, check, &f, &e);
		if (count)
			add_age(&p->text, samples, &f);
		for (size_t i = 0; i < count; i++)
			add_sample(&p->text, &samples[i]);
		samples_free(samples, count);
		add_facts(&p->text, f.facts);
		finding_finish(&f);
	}
	if (!p->text.line_count)
		text_add(&p->text, AS_DIM, " no output is stored for this check");
}

static void draw_raw(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct record_page *p = state;
	char about[128], title[160];

	detail_title(&p->about, about, sizeof about);
	snprintf(title, sizeof title, "raw  %s", about);
	draw_record(a, p, d, at, title, build_raw);
}

static void raw_crumb(void *state, struct buf *out)
{
	const struct record_page *p = state;

	buf_addf(out, "%s raw", p->about.host ? p->about.host : "");
}

static const struct page_class page_raw = {
	.name = "raw",
	.contexts = IN_TEXT,
	.can_reopen = true,
	.size = sizeof(struct record_page),
	.open = open_record,
	.close = close_record,
	.draw = draw_raw,
	.refresh = refresh,
	.crumb = raw_crumb,
};

static void open_raw(const struct call *c)
{
	app_open(c->app, &page_raw, &c->narrowed);
}

const struct handler do_raw = {.run = open_raw};
