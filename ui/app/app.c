#include "config.h"

#include "ui/app/app.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "model/displayed_state.h"
#include "ui/app/keyboard.h"

int64_t app_now(const struct app *a)
{
	return a->paused_ms ? a->paused_ms : clock_wall(&a->clock);
}

void app_dirty(struct app *a)
{
	a->dirty = true;
	a->cursor_only = false;
}

static void on_dirty_due(void *arg)
{
	struct app *a = arg;

	a->dirty_timer = NULL;
	app_dirty(a);
}

void app_dirty_in(struct app *a, int64_t ms)
{
	loop_timer_del(a->dirty_timer);
	a->dirty_timer = ms < INT64_MAX ? loop_timer_add(a->loop, ms, on_dirty_due, a) : NULL;
}

void app_clear_message(struct app *a)
{
	free(a->message);
	a->message = NULL;
}

__attribute__((format(printf, 3, 0))) static void set_message(
	struct app *a, bool bad, const char *fmt, va_list ap)
{
	free(a->message);
	a->message = xvasprintf(fmt, ap);
	a->message_bad = bad;
	a->message_ms = app_now(a);
	app_dirty(a);
}

void app_info(struct app *a, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	set_message(a, false, fmt, ap);
	va_end(ap);
}

void app_error(struct app *a, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	set_message(a, true, fmt, ap);
	va_end(ap);
}

struct rows_input app_rows_input(struct app *a, const struct subject *about)
{
	static const struct subject everything;

	return (struct rows_input){.snap = a->snap,
		.reader = a->reader,
		.about = about ? about : &everything,
		.visit = &a->visit,
		.now_ms = app_now(a)};
}

struct open_page *app_top(struct app *a)
{
	return &a->pages[a->page_count - 1];
}

struct list *app_list(struct app *a)
{
	struct open_page *top = app_top(a);

	return top->class->list ? top->class->list(top->state) : NULL;
}

const struct subject *app_subject(struct app *a)
{
	static const struct subject nothing;
	struct open_page *top = app_top(a);
	const struct row *r = app_list(a) ? list_row(app_list(a)) : NULL;

	if (top->class->acts_on_subject)
		return &top->about;
	return r ? &r->subject : &nothing;
}

static void drop_page(struct app *a, size_t i)
{
	struct open_page *p = &a->pages[i];

	p->class->close(p->state);
	free(p->state);
	subject_finish(&p->about);
	filter_finish(&p->search);
	memmove(p, p + 1, (--a->page_count - i) * sizeof *p);
}

static void drop_top(struct app *a)
{
	drop_page(a, a->page_count - 1);
}

void *app_open(struct app *a, const struct page_class *class, const struct subject *subject)
{
	void *state = xcalloc(1, class->size);
	struct subject about = {0};

	if (subject)
		subject_copy(&about, subject);
	if (a->page_count == PAGES_MAX) /* make room: close the oldest page other than home */
		drop_page(a, 1);
	a->pages[a->page_count++] = (struct open_page){
		.class = class, .state = state, .serial = ++a->last_serial, .about = about};
	if (class->open)
		class->open(a, state, &about);
	if (class->contexts & IN_DIALOG)
		keyboard_discard(a->keyboard);
	app_dirty(a);
	return state;
}

void app_back(struct app *a)
{
	if (a->page_count > 1)
		drop_top(a);
	app_dirty(a);
}

void app_close(struct app *a, const void *state)
{
	size_t i = a->page_count - 1;

	while (i && a->pages[i].state != state)
		i--;
	if (i)
		drop_page(a, i);
	app_dirty(a);
}

void app_home(struct app *a)
{
	a->exit_depth = 0;
	while (a->page_count > 1)
		drop_top(a);
	app_dirty(a);
}

void *app_state_of(struct app *a, int64_t serial)
{
	for (size_t i = 0; i < a->page_count; i++) {
		if (a->pages[i].serial == serial)
			return a->pages[i].state;
	}
	return NULL;
}

static void set_host_name(struct app *a)
{
	char *dot;

	if (a->spec->host)
		snprintf(a->host, sizeof a->host, "%s", a->spec->host);
	else if (gethostname(a->host, sizeof a->host - 1) < 0)
		a->host[0] = '\0';
	dot = strchr(a->host, '.');
	if (dot)
		*dot = '\0';
}

struct app *app_new(const struct ui_spec *spec, struct terminal *term, struct loop *loop)
{
	struct app *a = xcalloc(1, sizeof *a);
	int w, h;

	a->spec = spec;
	a->term = term;
	a->loop = loop;
	a->clock = spec->demo_clock ? *spec->demo_clock : *clock_system();
	a->frozen_ms = spec->now_ms;
	if (spec->now_ms)
		a->clock = clock_frozen(&a->frozen_ms);
	a->snap = xcalloc(1, sizeof *a->snap);
	set_host_name(a);
	visit_begin(&a->visit, spec->visit, app_now(a));
	theme_plain(&a->theme);
	keymap_defaults(&a->keymap);
	term->ops->size(term, &w, &h);
	canvas_init(&a->now, w, h, term->ascii);
	canvas_init(&a->shown, 1, 1, term->ascii);
	app_dirty(a);
	return a;
}

void app_free(struct app *a)
{
	if (!a)
		return;
	while (a->page_count)
		drop_top(a);
	checklist_finish(&a->checklist);
	visit_end(&a->visit, a->spec->visit);
	snapshot_free(a->snap);
	loop_timer_del(a->dirty_timer);
	canvas_finish(&a->now);
	canvas_finish(&a->shown);
	strmap_finish(&a->destinations);
	free(a->message);
	free(a);
}

void app_refresh(struct app *a)
{
	a->refreshed_ms = app_now(a);
	summary_update(a->snap, a->refreshed_ms);
	for (size_t i = 0; i < a->page_count; i++) {
		if (a->pages[i].class->refresh)
			a->pages[i].class->refresh(a, a->pages[i].state);
	}
	app_dirty(a);
}

void app_resize(struct app *a)
{
	int w, h;

	a->term->ops->size(a->term, &w, &h);
	if (w == a->now.w && h == a->now.h)
		return;
	canvas_resize(&a->now, w, h);
	canvas_resize(&a->shown, 1, 1);
	a->term->ops->redraw(a->term);
	app_refresh(a);
}

int app_save_screen(struct app *a, const char *path, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};

	canvas_dump(&a->shown, &text);
	return file_write(path, buf_str(&text), text.len, 0600, e);
}
