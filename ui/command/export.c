/* Copying and saving what is shown. */
#include "config.h"

#include <stdio.h>
#include <time.h>

#include "base/file.h"
#include "ui/command/command.h"
#include "ui/list/export.h"
#include "ui/term/clipboard.h"

const char *const command_formats[] = {"text", "csv", "json", "screen", NULL};

static void copy(const struct call *c)
{
	struct app *a = c->app;
	const struct text *t = app_top(a)->text;
	CLEANUP(buf_finish) struct buf text = {0};
	size_t n = 0;

	if (app_list(a))
		n = export_list(&text, app_list(a), EXPORT_TEXT, false);
	else if (t && t->match)
		n = export_text(&text, t, t->match - 1, t->match);
	else if (t)
		n = export_text(&text, t, 0, t->line_count);
	if (!n) {
		app_error(a, "there is nothing to copy");
	} else if (text.len > CLIPBOARD_MAX) {
		app_error(a, "this is too much for a terminal's clipboard; use :save");
	} else {
		/* Drop the final newline, or pasting into a shell would run the text. */
		text.data[--text.len] = '\0';
		if (a->term->ops->copy)
			a->term->ops->copy(a->term, text.data);
		if (n == 1)
			app_info(a, "copied: %s", text.data);
		else
			app_info(a, "copied %zu lines", n);
	}
}

const struct handler do_copy = {.run = copy};

static void write_new(struct app *a, const struct buf *data, const char *suffix)
{
	time_t now = (time_t)(app_now(a) / 1000);
	char stem[40], name[64];
	struct err e;
	struct tm tm;

	strftime(stem, sizeof stem, "opsdeck-%Y%m%d-%H%M%S", localtime_r(&now, &tm));
	snprintf(name, sizeof name, "%s.%s", stem, suffix);
	for (int i = 2; file_exists(name); i++)
		snprintf(name, sizeof name, "%s-%d.%s", stem, i, suffix);
	if (data->overflow)
		app_error(a, "save: this is too large; use a filter");
	else if (file_write(name, buf_str(data), data->len, 0600, &e) < 0)
		app_error(a, "save: %s", e.msg);
	else
		app_info(a, "saved as %s", name);
}

void command_save(struct app *a, const char *format)
{
	enum export_format as = str_eq(format, "csv")	 ? EXPORT_CSV
				: str_eq(format, "json") ? EXPORT_JSON
							 : EXPORT_TEXT;
	const struct text *t = app_top(a)->text;
	const struct list *l = app_list(a);
	bool screen = str_eq(format, "screen");
	CLEANUP(buf_finish) struct buf data = {0};

	if (as == EXPORT_TEXT ? *format && !screen && !str_eq(format, "text") : !l) {
		app_error(a, "wrong format: save this view as text%s or screen",
			l ? ", csv, json" : "");
		return;
	}
	if (l && l->partial) {
		app_error(a, "save: the findings are still being read");
		return;
	}
	if (l && l->searching && !screen) {
		app_error(a, "save: the search has not ended yet");
		return;
	}
	if (l && !screen)
		export_list(&data, l, as, true);
	else if (t && !screen)
		export_text(&data, t, 0, t->line_count);
	else
		canvas_dump(&a->shown, &data);
	write_new(a, &data, as == EXPORT_TEXT ? "txt" : format);
}
