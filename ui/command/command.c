#include "config.h"

#include "ui/command/command.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "ui/app/dispatch.h"
#include "ui/app/view.h"
#include "ui/change/change.h"
#include "ui/page/page.h"

static void run_home(struct app *a, const char *arg)
{
	(void)arg;
	app_home(a);
}

static void run_adopt(struct app *a, const char *arg)
{
	if (app_forbidden(a, DO_ADOPT))
		app_error(a, "adopt: %s", app_forbidden(a, DO_ADOPT));
	else
		app_open(a, &page_adopt, &(struct subject){.hosts = *arg ? arg : NULL});
}

static void run_host(struct app *a, const char *arg)
{
	if (!snapshot_host(a->snap, arg))
		app_error(a, "fleet.yml has no host \"%s\"", arg);
	else
		app_open(a, &page_host, &(struct subject){.host = arg});
}

static void run_briefing(struct app *a, const char *arg)
{
	(void)arg;
	app_open(a, &page_briefing, &(struct subject){0});
}

static void run_policy(struct app *a, const char *arg)
{
	(void)arg;
	app_open(
		a, &page_doc, &(struct subject){.type = SUBJECT_POLICY_FILE, .name = "policy.yml"});
}

static void run_fleet_file(struct app *a, const char *arg)
{
	(void)arg;
	app_open(a, &page_doc, &(struct subject){.type = SUBJECT_FLEET_FILE, .name = "fleet.yml"});
}

static void run_save(struct app *a, const char *arg)
{
	if (app_forbidden(a, DO_SAVE))
		app_error(a, "save: %s", app_forbidden(a, DO_SAVE));
	else
		command_save(a, arg);
}

static const struct command {
	struct command_row row;
	void (*run)(struct app *a, const char *arg); /* the handler; NULL for a key action */
	enum action_id action;
} commands[] = {
	{{"home", "h", "back to the six panes"}, run_home, DO_COUNT},
	{{"host", "", "HOST: the page of a host"}, run_host, DO_COUNT},
	{{"briefing", "", "the last 24 hours, and what is coming"}, run_briefing, DO_COUNT},
	{{"policy", "pol", "policy.yml: which changes need which approval"}, run_policy, DO_COUNT},
	{{"fleet.yml", "", "fleet.yml: the hosts"}, run_fleet_file, DO_COUNT},
	{{"sweep", "", "check all hosts now"}, NULL, DO_SWEEP},
	{{"adopt", "", "[HOST]: make the live state the reference"}, run_adopt, DO_COUNT},
	{{"save", "w", "[text|csv|json|screen]: write this view to a new file"}, run_save,
		DO_COUNT},
	{{"help", "?", "all keys and commands"}, NULL, DO_HELP},
	{{"quit", "q q! exit", "quit opsdeck"}, NULL, DO_QUIT},
};

#define COMMAND_COUNT (sizeof commands / sizeof *commands)

static bool is_for_mirror(const struct command *c)
{
	return c->run == run_home || c->run == run_host || c->run == run_save;
}

static void run_word(struct app *a, const char *line)
{
	size_t n = strcspn(line, " ");
	CLEANUP_FREE char *word = xstrndup(line, n);
	const char *arg = line + n + strspn(line + n, " ");
	const struct rows_source *source;

	for (size_t i = 0; i < COMMAND_COUNT; i++) {
		const struct command *c = &commands[i];

		if (!rows_is_named(c->row.name, c->row.aliases, word))
			continue;
		if (c->run && a->snap->mirror && !is_for_mirror(c))
			app_error(a, "%s: " ROWS_AT_SITE, c->row.name);
		else if (c->run)
			c->run(a, arg);
		else
			app_act(a, c->action);
		return;
	}
	source = rows_source_find(a->snap, word);
	if (source && source->rows != rows_of_table && source != &rows_timeline)
		page_open_list(a, source, NULL, NULL);
	else if (source && *arg && *arg != '/' && !snapshot_host(a->snap, arg))
		app_error(a, "fleet.yml has no host \"%s\"", arg);
	else if (source)
		app_open(a, &page_list,
			&(struct subject){.list = source,
				.name = source == &rows_timeline ? NULL : word,
				.host = *arg && *arg != '/' ? arg : NULL});
	else if (snapshot_host(a->snap, word))
		run_host(a, word);
	else if (snapshot_check(a->snap, word))
		page_open_list(a, &rows_findings, NULL, word);
	else if (*word)
		app_error(a, "no view is called \"%s\"; press ? for a list", word);
}

static void trim(char *s)
{
	for (size_t n = strlen(s); n && s[n - 1] == ' ';)
		s[--n] = '\0';
}

/* Expand the line's first word if it is one of the user's aliases. Caller frees. */
static char *expand_alias(const struct keymap *m, const char *line)
{
	size_t n = strcspn(line, " ");

	for (size_t i = 0; i < m->alias_count; i++)
		if (strlen(m->aliases[i].name) == n && str_starts(line, m->aliases[i].name))
			return xasprintf("%s%s", m->aliases[i].line, line + n);
	return xstrdup(line);
}

void command_run(struct app *a, const char *line)
{
	CLEANUP_FREE char *full = expand_alias(&a->keymap, line + strspn(line, " :"));
	char *filter;
	int64_t before = a->last_serial;

	trim(full);
	filter = full + strcspn(full, " ");
	run_word(a, full);
	if (str_starts(filter, " /") && a->last_serial != before && app_list(a))
		app_set_filter(a, filter + 2);
}

#define OFFERS_MAX 100 /* maximum completions to list; more than fit on a line */

struct completions {
	const char *typed;
	char *prefix; /* longest common prefix of the completions */
	size_t count;
	struct buf *names; /* receives the list of completions; may be NULL */
};

static void add_completion(struct completions *o, const char *name)
{
	size_t n = 0;

	if (!str_starts(name, o->typed))
		return;
	if (o->names && o->count < OFFERS_MAX)
		buf_addf(o->names, "%s%s", o->count ? "  " : "", name);
	if (!o->count++) {
		o->prefix = xstrdup(name);
		return;
	}
	while (o->prefix[n] && o->prefix[n] == name[n])
		n++;
	o->prefix[n] = '\0';
}

static void collect_completions(struct app *a, struct completions *o, const char *line)
{
	bool first = !strchr(line, ' ');
	bool hosts = first || str_starts(line, "host ") || str_starts(line, "adopt ");
	CLEANUP(strs_finish) struct strs tables = {0};

	o->typed = first ? line : strchr(line, ' ') + 1;
	for (size_t i = 0; str_starts(line, "save ") && command_formats[i]; i++)
		add_completion(o, command_formats[i]);
	for (size_t i = 0; first && i < a->keymap.alias_count; i++)
		add_completion(o, a->keymap.aliases[i].name);
	for (size_t i = 0; first && i < COMMAND_COUNT; i++)
		add_completion(o, commands[i].row.name);
	for (size_t i = 0; first && rows_sources[i]; i++)
		add_completion(o, rows_sources[i]->name);
	if (first)
		table_names(&tables, a->snap);
	for (size_t i = 0; i < tables.n; i++)
		if (rows_source_find(a->snap, tables.v[i]) == &rows_table)
			add_completion(o, tables.v[i]);
	for (size_t i = 0; first && i < a->snap->check_count; i++)
		if (!rows_source_find(a->snap, a->snap->checks[i].name))
			add_completion(o, a->snap->checks[i].name);
	for (size_t i = 0; hosts && i < a->snap->host_count; i++)
		add_completion(o, a->snap->hosts[i].name);
}

void command_complete(struct app *a, struct field *f)
{
	const char *line = field_text(f);
	struct completions o = {0};
	CLEANUP_FREE char *whole = NULL;

	collect_completions(a, &o, line);
	if (!o.count)
		return;
	whole = xasprintf("%.*s%s%s", (int)(o.typed - line), line, o.prefix,
		o.count == 1 && o.typed == line ? " " : "");
	field_set(f, whole);
	free(o.prefix);
}

void command_offers(struct app *a, const struct field *f, struct buf *out)
{
	struct completions o = {.names = out};

	if (field_text(f)[0]) {
		collect_completions(a, &o, field_text(f));
	} else { /* nothing is typed: suggest what the home page does not show */
		buf_adds(out, "a host's name, or  ");
		for (size_t i = HOME_PANES; rows_sources[i]; i++)
			buf_addf(out, "%s  ", rows_sources[i]->name);
	}
	free(o.prefix);
}

const struct command_row *command_row_at(size_t i)
{
	return i < COMMAND_COUNT ? &commands[i].row : NULL;
}
