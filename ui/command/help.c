/* The help page, generated from the tables of keys and commands. */
#include "config.h"

#include <stdio.h>

#include "base/buf.h"
#include "base/mem.h"
#include "ui/app/dispatch.h"
#include "ui/app/lend_terminal.h"
#include "ui/command/command.h"
#include "ui/keymap/key.h"
#include "ui/widget/text.h"

#define FILTER_TITLE 240
#define KEYS_COLUMN 3
#define HELP_COLUMN 21
#define NAMES_FROM 100 /* screen width from which action names are always shown */

struct help {
	unsigned contexts; /* IN_* bits of the page from which the help was opened */
	struct filter filter;
	struct text text;
};

static void open_help(struct app *a, void *state, const struct subject *subject)
{
	struct help *h = state;

	(void)subject;
	text_init(&h->text, &a->now, 0);
}

static void close_help(void *state)
{
	struct help *h = state;

	text_finish(&h->text);
	filter_finish(&h->filter);
}

static void heading(struct text *t, const char *s)
{
	if (t->line_count)
		text_break(t);
	text_last(t)->mark = true;
	text_addf(t, AS_HEADING, " %s\n", s);
}

/* Add a help line if it matches the filter. `why` says why the action is disabled, or is NULL. */
static void add_entry(
	struct help *h, const char *keys, const char *name, const char *help, const char *why)
{
	struct text *t = &h->text;
	CLEANUP_FREE char *line = xasprintf("%s %s %s", keys, name, help);

	if (filter_matches(&h->filter, line)) {
		text_to(t, KEYS_COLUMN);
		text_addf(t, why ? AS_DIM : AS_KEY, "%s ", keys);
		text_to(t, HELP_COLUMN);
		t->indent = HELP_COLUMN;
		text_words(t, why ? AS_DIM : AS_TEXT, help);
		if (*name && (h->filter.text || t->wrap >= NAMES_FROM)) {
			CLEANUP_FREE char *names = xasprintf(" (%s)", name);

			text_words(t, AS_DIM, names);
		}
		if (why) {
			text_words(t, AS_WARN, " (");
			text_words(t, AS_WARN, why);
			text_add(t, AS_WARN, ")");
		}
		text_break(t);
		t->indent = 0;
	}
}

static void add_command(struct help *h, const char *name, const char *aliases, const char *help)
{
	CLEANUP_FREE char *command = xasprintf(":%s", name);

	add_entry(h, command, aliases, help, NULL);
}

static void add_actions(struct app *a, struct help *h, bool here)
{
	for (int i = 0; i < DO_COUNT; i++) {
		const struct action_row *row = &action_table[i];
		int32_t key = keymap_first(&a->keymap, (enum action_id)i);
		bool works = key ? keymap_find(&a->keymap, key, h->contexts) == (enum action_id)i
				 : row->contexts & h->contexts;
		char keys[96];

		if (works != here)
			continue;
		keymap_keys(&a->keymap, (enum action_id)i, keys, sizeof keys);
		add_entry(h, keys, row->name, row->help, app_forbidden(a, (enum action_id)i));
	}
}

static void add_own(struct app *a, struct help *h)
{
	const struct keymap *m = &a->keymap;

	if (m->command_count || m->alias_count)
		heading(&h->text, "Your own commands");
	for (size_t i = 0; i < m->command_count; i++) {
		const struct own_command *c = &m->commands[i];
		CLEANUP(strs_finish) struct strs argv = {0};
		CLEANUP(buf_finish) struct buf line = {0};
		char key[KEY_NAME_MAX] = "";

		if (keymap_command(m, c->key) == c)
			key_name(key, c->key);
		own_command_argv(&argv, c);
		shell_quote_argv(&line, &argv);
		add_entry(h, key, c->name, buf_str(&line), app_may_not_run(a));
	}
	for (size_t i = 0; i < m->alias_count; i++)
		add_command(h, m->aliases[i].name, "", m->aliases[i].line);
}

static void add_conflicts(struct app *a, struct text *t)
{
	CLEANUP(strs_finish) struct strs conflicts = {0};

	keymap_conflicts(&a->keymap, &conflicts);
	if (conflicts.n)
		heading(t, "Keys bound to two actions");
	for (size_t i = 0; i < conflicts.n; i++)
		text_addf(t, AS_WARN, "   %s\n", conflicts.v[i]);
}

static void draw_help(struct app *a, void *state, struct draw *d, struct rect at)
{
	struct help *h = state;
	char title[FILTER_TITLE];
	struct frame f = {.title = title, .focus = true};
	struct text *t = &h->text;

	snprintf(title, sizeof title, "Help%s%s", h->filter.text ? "  /" : "",
		h->filter.text ? h->filter.text : "");
	text_clear(t);
	t->wrap = text_wrap_in(at);
	heading(t, "Keys in this view");
	add_actions(a, h, true);
	add_own(a, h);
	add_conflicts(a, t);
	heading(t, "Commands");
	for (size_t i = 0; command_row_at(i); i++)
		add_command(h, command_row_at(i)->name, command_row_at(i)->aliases,
			command_row_at(i)->help);
	for (size_t i = 0; rows_sources[i]; i++)
		add_command(
			h, rows_sources[i]->name, rows_sources[i]->aliases, rows_sources[i]->help);
	heading(t, "Keys in other views");
	if (h->filter.text)
		add_actions(a, h, false);
	else
		text_column(t, KEYS_COLUMN, AS_DIM, "Press ? there, or search all keys with /.");
	text_draw_framed(t, d, at, &f);
}

static void leave(const struct call *c)
{
	app_back(c->app);
}

static const struct page_action actions[] = {
	{DO_HELP, leave, NULL},
	{0},
};

static struct filter *filter(void *state)
{
	return &((struct help *)state)->filter;
}

static void status(struct app *a, void *state, struct buf *out)
{
	(void)a;
	(void)state;
	buf_adds(out, "change keys in ~/.config/opsdeck/keys.yml: `zoom: f` or `zoom: [z, f]`");
}

static const struct page_class page_help = {
	.name = "help",
	.contexts = IN_TEXT | IN_HELP,
	.actions = actions,
	.size = sizeof(struct help),
	.open = open_help,
	.close = close_help,
	.draw = draw_help,
	.filter = filter,
	.status = status,
};

static void show_help(const struct call *c)
{
	unsigned contexts = app_contexts(c->app);
	struct help *h = app_open(c->app, &page_help, NULL);

	h->contexts = contexts;
}

const struct handler do_help = {.run = show_help};
