/*
 * The pages on which an operator chooses what to restore: a host's repositories, the snapshots of
 * one, and then a page for each directory. The choice becomes an ordinary proposal.
 */
#include "config.h"

#include <stdio.h>
#include <string.h>

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/file.h"
#include "base/mem.h"
#include "config/proposal/loose_form.h"
#include "ui/app/connection.h"
#include "ui/app/menu.h"
#include "ui/change/change.h"
#include "ui/widget/text.h"

#define MORE "/" /* the key of the row that ends an incomplete list; no file has this name */

struct browser {
	struct doc *place;   /* {host, repository?, snapshot?, path?}, as the server takes it */
	int64_t taken_ms;    /* when the snapshot was made */
	struct doc *entries; /* see backup_browse.sh; NULL until the host has answered */
	char *error;
	struct text message; /* the error, as it is drawn */
	struct list list;
};

static const struct page_class page_browser;

static const char *place_of(const struct browser *b, const char *key)
{
	return doc_get_str(b->place, key, NULL);
}

static bool has_type(const struct doc *entry, const char *type)
{
	return str_eq(doc_get_str(entry, "type", ""), type);
}

static int64_t time_of(const struct doc *entry)
{
	int64_t ms;

	return time_parse(doc_get_str(entry, "time", ""), &ms) ? ms : 0;
}

/* ---- rows ---- */

static void describe_entry(struct row *r, const struct doc *entry, int64_t now_ms)
{
	const struct value size = {.number = (double)doc_get_int(entry, "size", 0)};
	const char *about = doc_get_str(entry, "about", "");
	CLEANUP(buf_finish) struct buf text = {0};
	char when[CLOCK_MAX] = "";

	if (time_of(entry))
		draw_clock_text(when, time_of(entry), now_ms);

	if (has_type(entry, "snapshot")) {
		const struct doc *paths = doc_get(entry, "paths");

		for (size_t i = 0; i < doc_len(paths) && doc_str(doc_at(paths, i)); i++)
			buf_addf(&text, " %s", doc_str(doc_at(paths, i)));
		r->name = xstrdup(when);
		r->text = xasprintf("%.8s  %s %s", r->key, about, buf_str(&text));
		r->age_ms = time_of(entry);
	} else if (has_type(entry, "more")) {
		r->name = xstrdup("...");
		r->text = xstrdup("the list is incomplete: open this row to type a name");
	} else {
		if (has_type(entry, "file"))
			table_format(&text, UNIT_BYTES, &size, 0);
		r->name = xasprintf("%s%s", r->key, has_type(entry, "directory") ? "/" : "");
		r->text = *when ? xasprintf("%-11s %5s  %s", about, buf_str(&text), when) : NULL;
	}
}

static const char *key_of(const struct doc *entry)
{
	return doc_get_str(entry, "name", MORE);
}

static int by_name(const void *a, const void *b)
{
	const struct row *x = a, *y = b;

	return strcmp(x->name, y->name);
}

static void refresh(struct app *a, void *state)
{
	struct browser *b = state;
	struct list *l = &b->list;

	list_clear(l);
	l->input = app_rows_input(a, NULL);
	l->empty = b->entries ? "empty" : "asking the host ...";
	for (size_t i = 0; i < doc_len(b->entries); i++) {
		const struct doc *entry = doc_at(b->entries, i);

		describe_entry(list_add(l, key_of(entry)), entry, app_now(a));
	}
	if (place_of(b, "snapshot"))
		arr_sort(l->rows, l->row_count, sizeof *l->rows, by_name);
	list_settle(l);
}

static const struct doc *selected_entry(const struct browser *b)
{
	const struct row *r = list_row(&b->list);

	for (size_t i = 0; r && i < doc_len(b->entries); i++)
		if (str_eq(key_of(doc_at(b->entries, i)), r->key))
			return doc_at(b->entries, i);
	return NULL;
}

/* Return the absolute path of an entry of the page's directory. Caller frees. */
static char *path_of(const struct browser *b, const struct doc *entry)
{
	const char *directory = place_of(b, "path");

	return xasprintf("%s/%s", str_eq(directory, "/") ? "" : directory, key_of(entry));
}

/* ---- walking ---- */

static void on_answer(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	const struct doc *lines = error ? NULL : doc_get(result, "entries");
	struct browser *b = state;

	b->error = error ? xstrdup(error->msg) : NULL;
	b->entries = doc_new_list();
	for (size_t i = 0; i < doc_len(lines); i++) {
		struct doc *entry = json_parse(doc_str(doc_at(lines, i)));

		if (entry)
			doc_push(b->entries, entry);
	}

	/* A single repository is not worth a choice. */
	if (!place_of(b, "repository") && doc_len(b->entries) == 1) {
		doc_set_str(b->place, "repository", key_of(doc_at(b->entries, 0)));
		doc_free(TAKE(b->entries));
		app_request_for(a, b, REQUEST_BROWSE, doc_copy(b->place), NULL, on_answer);
	}
	refresh(a, b);
}

/* Takes ownership of `place`. */
static void open_place(struct app *a, struct doc *place, int64_t taken_ms)
{
	struct browser *b = app_open(a, &page_browser, NULL);

	b->place = place;
	b->taken_ms = taken_ms;
	text_init(&b->message, &a->now, 0);
	refresh(a, b);
	app_request_for(a, b, REQUEST_BROWSE, doc_copy(place), NULL, on_answer);
}

void change_browse_backups(struct app *a, const char *host)
{
	struct doc *place = doc_new_map();

	doc_set_str(place, "host", host);
	open_place(a, place, 0);
}

/* Add a row for a name that the incomplete list lacks, and select it. */
static void on_name(struct app *a, const char *value, const char *typed)
{
	struct browser *b = app_top(a)->state;
	struct doc *entry;

	(void)value;
	if (app_top(a)->class != &page_browser || str_empty(typed))
		return;
	entry = doc_new_map();
	doc_set_str(entry, "name", typed);
	doc_push(b->entries, entry);
	str_set(&b->list.selected, typed);
	refresh(a, b);
}

static bool can_open(const struct call *c)
{
	const struct doc *entry = selected_entry(c->state);

	return entry && !has_type(entry, "file");
}

static void open_entry(const struct call *c)
{
	const struct browser *b = c->state;
	const struct doc *entry = selected_entry(b);
	int64_t taken_ms = b->taken_ms;
	struct doc *place;

	if (!can_open(c))
		return;
	if (has_type(entry, "more")) {
		menu_ask(c->app, "Restore", "Name of a file or directory:", "", on_name);
		return;
	}

	place = doc_copy(b->place);
	if (!place_of(b, "repository")) {
		doc_set_str(place, "repository", key_of(entry));
	} else if (!place_of(b, "snapshot")) {
		doc_set_str(place, "snapshot", key_of(entry));
		doc_set_str(place, "path", "/");
		taken_ms = time_of(entry);
	} else {
		CLEANUP_FREE char *path = path_of(b, entry);

		doc_set_str(place, "path", path);
	}
	open_place(c->app, place, taken_ms);
}

/* ---- proposing ---- */

static bool can_restore(const struct call *c)
{
	const struct doc *entry = selected_entry(c->state);

	return entry && place_of(c->state, "snapshot") && !has_type(entry, "more");
}

static void propose_restore(const struct call *c)
{
	const struct browser *b = c->state;
	CLEANUP_FREE char *path = path_of(b, selected_entry(b));
	CLEANUP_FREE char *title =
		xasprintf("restore %s from a backup", strlen(path) < 100 ? path : "a path");
	CLEANUP(buf_finish) struct buf encoded = {0};
	struct doc *proposal = doc_new_map(), *steps = doc_new_list(), *step = doc_new_map();

	/* In the path of a backup step, %XX stands for a byte. */
	for (const char *at = path; *at; at++)
		buf_addf(&encoded, "%c%s", *at, *at == '%' ? "25" : "");
	doc_set_str(step, "backup", buf_str(&encoded));
	doc_set_str(step, "do", "restore");
	doc_set_str(step, "host", place_of(b, "host"));
	doc_set_str(step, "repository", place_of(b, "repository"));
	doc_set_str(step, "snapshot", place_of(b, "snapshot"));
	doc_push(steps, step);
	doc_set_str(proposal, "title", title);
	doc_set_str(proposal, "reason", PROPOSAL_NO_REASON);
	doc_set(proposal, "steps", steps);

	/* The restored data will be a row of the list that the operator came from. */
	while (app_top(c->app)->class == &page_browser)
		app_back(c->app);
	change_propose(c->app, proposal);
}

static bool is_offered(const struct call *c)
{
	return app_top(c->app)->class == &page_browser && can_restore(c);
}

const struct handler do_restore_path = {
	.run = propose_restore,
	.offered = is_offered,
	.refusal = "restore: open a snapshot, and select a file or directory",
};

/* ---- the page ---- */

static void draw_page(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct browser *b = state;
	CLEANUP(buf_finish) struct buf title = {0};
	char taken[CLOCK_MAX];

	draw_clock_text(taken, b->taken_ms, app_now(a));
	if (place_of(b, "snapshot"))
		buf_addf(&title, "Backup of %s  %s", taken, place_of(b, "path"));
	else if (place_of(b, "repository"))
		buf_addf(&title, "Backups in %s", place_of(b, "repository"));
	else
		buf_adds(&title, "Repositories");

	struct frame frame = {
		.title = buf_str(&title), .right = place_of(b, "host"), .focus = true};

	if (b->error) {
		text_clear(&b->message);
		b->message.wrap = text_wrap_in(at);
		text_column(&b->message, 1, AS_WARN, b->error);
		text_draw_framed(&b->message, d, at, &frame);
		return;
	}
	list_draw(&b->list, d, list_frame(&b->list, d->c, at, frame), true);
	list_draw_more(&b->list, d->c);
}

static void status(struct app *a, void *state, struct buf *out)
{
	const struct browser *b = state;
	CLEANUP_FREE char *path = NULL;

	if (!can_restore(&(struct call){.app = a, .state = state}))
		return;
	path = path_of(b, selected_entry(b));
	buf_adds(out, path);
}

static void crumb(void *state, struct buf *out)
{
	const char *path = place_of(state, "path");

	if (!path)
		buf_adds(out, place_of(state, "repository") ? "snapshots" : "repositories");
	else if (str_eq(path, "/"))
		buf_addf(out, "%.8s", place_of(state, "snapshot"));
	else
		buf_adds(out, path_base(path));
}

static struct list *list_of(void *state)
{
	return &((struct browser *)state)->list;
}

static void close_page(void *state)
{
	struct browser *b = state;

	doc_free(b->place);
	doc_free(b->entries);
	free(b->error);
	text_finish(&b->message);
	list_finish(&b->list);
}

static const struct page_action actions[] = {
	{DO_OPEN, open_entry, can_open},
	{0},
};

static const struct page_class page_browser = {
	.name = "restore",
	.contexts = IN_LIST | IN_BACKUP,
	.actions = actions,
	.size = sizeof(struct browser),
	.close = close_page,
	.draw = draw_page,
	.refresh = refresh,
	.list = list_of,
	.crumb = crumb,
	.status = status,
};
