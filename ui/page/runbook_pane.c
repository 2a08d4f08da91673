#include "config.h"

#include "ui/page/runbook_pane.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/mem.h"
#include "base/codec/doc.h"
#include "store/read.h"
#include "ui/app/app.h"

static void set_scope(struct runbook_pane *p, struct app *a, const struct subject *about)
{
	const struct snap_proposal *proposal =
		about->proposal ? snapshot_proposal(a->snap, about->proposal) : NULL;

	strs_finish(&p->hosts);
	strs_finish(&p->scope);
	if (proposal)
		strs_copy(&p->hosts, &proposal->hosts);
	else if (about->hosts || about->host)
		strs_split(&p->hosts, about->hosts ? about->hosts : about->host, ' ');
	strs_copy(&p->scope, &p->hosts);
	if (about->proposal)
		strs_add(&p->scope, about->proposal);
}

void runbook_pane_load(
	struct runbook_pane *p, struct app *a, const char *name, const struct subject *about)
{
	CLEANUP_FREE char *source = NULL;
	struct err e;

	if (!name || !a->reader || reader_doc(a->reader, "runbook", name, &source, &e) < 0)
		source = NULL;
	if (!str_eq(name, p->name) || !str_eq(source, p->source)) {
		runbook_pane_finish(p);
		text_init(&p->text, &a->now, 0);
		p->name = xstrdup(name);
		if (source && runbook_read(&p->book, name, source, &e) == 0)
			p->source = xstrdup(source);
	}
	set_scope(p, a, about);
}

void runbook_pane_finish(struct runbook_pane *p)
{
	free(p->name);
	free(p->source);
	free(p->places);
	runbook_finish(&p->book);
	strs_finish(&p->hosts);
	strs_finish(&p->scope);
	text_finish(&p->text);
	*p = (struct runbook_pane){0};
}

size_t runbook_pane_ticked(const struct runbook_pane *p, struct app *a, struct doc *args)
{
	CLEANUP(strs_finish) struct strs steps = {0};
	size_t n;

	for (size_t i = 0; i < p->book.entry_count; i++)
		if (checklist_has(&a->checklist, p->name, &p->scope, p->book.entries[i].step))
			strs_add(&steps, p->book.entries[i].step);
	n = steps.n;
	if (n && args) {
		doc_set_str(args, "runbook", p->name);
		doc_set_strs(args, "ticked", &steps);
	}
	return n;
}

/* Rebuild the runbook's text if the width has changed or a step was ticked or unticked. */
static void build(struct runbook_pane *p, struct app *a, int wrap)
{
	struct markdown *m = &p->book.markdown;
	bool fresh = p->places && p->text.wrap == wrap;

	for (size_t i = 0; i < p->book.entry_count; i++) {
		const struct runbook_entry *entry = &p->book.entries[i];
		bool ticked = checklist_has(&a->checklist, p->name, &p->scope, entry->step);
		enum markdown_box box = ticked ? MARKDOWN_BOX_DONE : MARKDOWN_BOX_OPEN;

		if (entry->step && m->lines[entry->line].box != box) {
			m->lines[entry->line].box = box;
			fresh = false;
		}
	}
	if (fresh)
		return;
	text_clear(&p->text);
	p->text.wrap = wrap;
	free(p->places);
	p->places = xcalloc(m->line_count + 1, sizeof *p->places);
	doctext_add(&p->text, m, p->places);
	if (!p->source)
		text_addf(&p->text, AS_DIM, " the accepted commit has no runbook \"%s\"", p->name);
}

static size_t row_of(const struct runbook_pane *p, size_t entry)
{
	return p->places[p->book.entries[entry].line].first;
}

static bool is_shown(const struct runbook_pane *p, size_t row)
{
	return row >= p->text.top && row < p->text.top + (size_t)p->text.height;
}

const struct runbook_entry *runbook_pane_entry(const struct runbook_pane *p)
{
	if (!p->places || !p->book.entry_count || !is_shown(p, row_of(p, p->cursor)))
		return NULL;
	return &p->book.entries[p->cursor];
}

void runbook_pane_move(struct runbook_pane *p, bool forward)
{
	size_t n = p->book.entry_count, third = (size_t)p->text.height / 3, row;

	if (!p->places || !n)
		return;
	if (runbook_pane_entry(p) || forward == (row_of(p, p->cursor) < p->text.top))
		p->cursor = (p->cursor + (forward ? 1 : n - 1)) % n;
	row = row_of(p, p->cursor);
	if (!is_shown(p, row) || !is_shown(p, row + third)) /* also show the step's commands */
		p->text.top = row > third ? row - third : 0;
}

static void draw_cursor(struct runbook_pane *p, struct canvas *c, struct rect at)
{
	const struct runbook_entry *entry;
	struct doctext_place place;

	while (p->cursor + 1 < p->book.entry_count && row_of(p, p->cursor) < p->text.top)
		p->cursor++;
	while (p->cursor && row_of(p, p->cursor) >= p->text.top + (size_t)p->text.height)
		p->cursor--;
	entry = runbook_pane_entry(p);
	if (!entry)
		return;
	place = p->places[entry->line];
	at.y += 1 + (int)(place.first - p->text.top);
	canvas_text(c, at.x + 1, at.y, at.x + 2, AS_KEY, "▸");
	canvas_cursor(c, at.x + 1, at.y);
	for (size_t row = place.first; row < place.end && is_shown(p, row); row++)
		canvas_background(c, at.x + 1, at.y++, at.w - 2, AS_SELECTED);
}

void runbook_pane_draw(
	struct runbook_pane *p, struct app *a, struct draw *d, struct rect at, bool focus)
{
	char title[160];

	snprintf(title, sizeof title, "runbook  %s", p->name);
	build(p, a, text_wrap_in(at));
	text_draw_framed(&p->text, d, at, &(struct frame){.title = title, .focus = focus});
	if (focus)
		draw_cursor(p, d->c, at);
}
