#include "config.h"

#include <getopt.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "cli/cmd.h"
#include "base/codec/doc.h"

/* The return values of getopt_long for a non-option argument and for the first long option. */
#define PLAIN_WORD 1
#define FIRST_LONG 256

/*
 * The options in getopt_long's form. Returns the long options (caller frees), and appends the short
 * options to `letters`.
 */
static struct option *getopt_table(struct buf *letters, const struct option_list *list)
{
	struct option *table = xcalloc(list->n + 1, sizeof *table);

	/* "-:" makes getopt keep the order, stay silent, and return ':' for a missing value. */
	buf_adds(letters, "-:");
	for (size_t i = 0; i < list->n; i++) {
		const struct cmd_option *o = list->v[i];

		table[i] = (struct option){.name = o->name, .val = FIRST_LONG + (int)i};
		if (o->arg)
			table[i].has_arg = *o->arg == '[' ? optional_argument : required_argument;
		if (o->letter)
			buf_addf(letters, "%c%.*s", o->letter, table[i].has_arg, "::");
	}
	return table;
}

/*
 * The index of the option that getopt_long found in `word`, or -1. Unlike getopt_long, refuse
 * abbreviations: a typo must never count as --yes.
 */
static int option_index(const struct option_list *list, int id, const char *word)
{
	for (size_t i = 0; id && i < list->n; i++) {
		const struct cmd_option *o = list->v[i];

		if (id == o->letter ||
			(id == FIRST_LONG + (int)i && strcspn(word + 2, "=") == strlen(o->name)))
			return (int)i;
	}
	return -1;
}

static int unknown_option(const struct cmd *c, const char *word, struct err *e)
{
	const char *blank = c->row ? " " : "", *command = c->row ? c->row->name : "", *near;
	CLEANUP_FREE char *given = xstrndup(word, strcspn(word, "="));
	CLEANUP_FREE const char **names = xcalloc(c->options.n + 1, sizeof *names);

	for (size_t i = 0; i < c->options.n; i++)
		names[i] = c->options.v[i]->name;
	near = doc_nearest(given + strspn(given, "-"), names);
	if (near)
		return err_set(e, ERR_INPUT, "opsdeck%s%s takes no option %s; did you mean --%s?",
			blank, command, given, near);
	return err_set(e, ERR_INPUT, "opsdeck%s%s takes no option %s; see `opsdeck help%s%s`",
		blank, command, given, blank, command);
}

/* Record the option that getopt_long found in `word`. Fails for an invalid option. */
static int take_option(struct cmd *c, int result, const char *word, struct err *e)
{
	bool refused = result == '?' || result == ':';
	int i = option_index(&c->options, refused ? optopt : result, word);
	const struct cmd_option *o;

	if (i < 0)
		return unknown_option(c, word, e);
	o = c->options.v[i];
	if (result == '?')
		return err_set(e, ERR_INPUT, "--%s takes no value", o->name);
	if (result == ':')
		return err_set(e, ERR_INPUT, "--%s needs a value: %s", o->name, o->arg);
	if (c->values[i])
		return err_set(e, ERR_INPUT, "--%s is given twice", o->name);
	c->values[i] = optarg ? optarg : "";
	return 0;
}

/* Sort argv into c->args and the values of c->options. Reads on after an error, and reports the
 * first. */
static int read_words(struct cmd *c, int argc, char **argv, struct err *e)
{
	CLEANUP(buf_finish) struct buf letters = {0};
	CLEANUP_FREE struct option *table = getopt_table(&letters, &c->options);
	bool failed = false;
	int result;

	c->args = xcalloc((size_t)argc + 1, sizeof *c->args);
	c->values = xcalloc(c->options.n, sizeof *c->values);
	optind = 0; /* reset getopt's state */
	for (int at = 1; (result = getopt_long(argc, argv, buf_str(&letters), table, NULL)) != -1;
		at = optind) {
		if (result == PLAIN_WORD)
			c->args[c->arg_count++] = optarg;
		else if (take_option(c, result, argv[at], failed ? NULL : e))
			failed = true;
	}
	while (optind < argc) /* collect the arguments after "--" */
		c->args[c->arg_count++] = argv[optind++];
	return failed ? -1 : 0;
}

void cmd_all_options(struct option_list *out)
{
	option_list_add(out, common_options);
	option_list_add(out, cockpit_options);
	for (int i = 0; i < cmd_count; i++)
		option_list_add(out, cmd_table[i]->options);
}

/* Count the leading words that `name` and c->args share. *rest is the remainder of `name`. */
static int common_words(const struct cmd *c, const char *name, const char **rest)
{
	int count = 0;

	for (; *name && count < c->arg_count; count++) {
		size_t n = strcspn(name, " ");

		if (strlen(c->args[count]) != n || strncmp(c->args[count], name, n))
			break;
		name += n + (name[n] == ' ');
	}
	*rest = name;
	return count;
}

const char *cmd_name_rest(const struct cmd *c, const struct cmd_row *row)
{
	const char *rest;

	return common_words(c, row->name, &rest) == c->arg_count && *rest ? rest : NULL;
}

/* True if `name` is the longest command so far that matches the arguments. Updates *words. */
static bool matches_more(const struct cmd *c, const char *name, int *words)
{
	const char *rest;
	int n = common_words(c, name, &rest);

	if (*rest || n <= *words)
		return false;
	*words = n;
	return true;
}

/* The command with the longest name that c->args begin with, or NULL. */
static const struct cmd_row *find_row(const struct cmd *c, int *words)
{
	const struct cmd_row *found = NULL;

	*words = 0;
	for (int i = 0; i < cmd_count; i++) {
		const struct cmd_row *row = cmd_table[i];

		if (matches_more(c, row->name, words))
			found = row;
		for (const char *const *alias = row->aliases; alias && *alias; alias++)
			if (matches_more(c, *alias, words))
				found = row;
	}
	return found;
}

static void drop_arg(struct cmd *c, const char *word)
{
	int kept = 0;

	for (int i = 0; i < c->arg_count; i++)
		if (c->args[i] != word)
			c->args[kept++] = c->args[i];
	c->args[c->arg_count = kept] = NULL;
}

int cmd_parse_unfinished(struct cmd *out, int argc, char **argv, struct err *e)
{
	CLEANUP(cmd_finish) struct cmd probe = {0};
	int words, rc;

	/* Options may precede the command name, so first parse with every known option. */
	cmd_all_options(&probe.options);
	read_words(&probe, argc, argv, NULL);
	*out = (struct cmd){.row = find_row(&probe, &words)};
	if (!out->row || out->row->needs_paths)
		option_list_add(&out->options, common_options);
	option_list_add(&out->options, OPTIONS(&opt_help));
	option_list_add(&out->options, out->row ? out->row->options : cockpit_options);
	rc = read_words(out, argc, argv, e);
	for (int i = 0; i < words; i++)
		drop_arg(out, probe.args[i]);
	return rc;
}

/* ---- suggestions for unknown commands ---- */

/* Count the leading arguments that name a group of commands: 2 for "policy auto". */
static int group_words(const struct cmd *c)
{
	int most = 0;

	for (int i = 0; i < cmd_count; i++) {
		const char *rest;
		int n = common_words(c, cmd_table[i]->name, &rest);

		if (n > most)
			most = n;
	}
	return most;
}

/*
 * Collect suggestions for a mistyped subcommand, from the commands whose first `depth` words were
 * typed: each command's remaining words go into `words`, and the text to suggest for each into
 * `names`.
 */
static void later_words(struct strs *words, struct strs *names, const struct cmd *c, int depth)
{
	for (int i = 0; i < cmd_count; i++) {
		const char *name = cmd_table[i]->name, *rest;

		if (cmd_table[i]->group == GROUP_HIDDEN || common_words(c, name, &rest) != depth)
			continue;
		while (*rest) {
			int n = (int)strcspn(rest, " ");

			strs_addf(words, "%.*s", n, rest);
			strs_addf(names, "`opsdeck %.*s`", (int)(rest - name) + n, name);
			rest += n + (rest[n] == ' ');
		}
	}
}

/* Commands that users may guess, and the options to suggest instead. */
static const struct {
	const char *word, *command;
} by_option[] = {{"version", "--version"}, {"unfreeze", "freeze --off"}};

/* Suggest commands whose last word is, or resembles, the unknown word c->args[depth]. */
static void suggest_commands(struct strs *out, const struct cmd *c, int depth)
{
	CLEANUP(strs_finish) struct strs words = {0}, names = {0};
	CLEANUP_FREE const char **known = NULL;
	const char *word = c->args[depth];

	for (size_t i = 0; !depth && i < sizeof by_option / sizeof *by_option; i++)
		if (str_eq(word, by_option[i].word)) {
			strs_addf(out, "`opsdeck %s`", by_option[i].command);
			return;
		}
	later_words(&words, &names, c, depth);
	known = xcalloc(words.n + 1, sizeof *known);
	memcpy(known, words.v, words.n * sizeof *known);
	if (!strs_has(&words, word))
		word = doc_nearest(word, known);
	for (size_t i = 0; i < words.n; i++)
		if (str_eq(words.v[i], word) && !strs_has(out, names.v[i]))
			strs_add(out, names.v[i]);
}

/* Report an unknown command, with a suggestion, unless the arguments name a command group. */
static int check_group(const struct cmd *c, struct err *e)
{
	const int depth = group_words(c);
	CLEANUP(strs_finish) struct strs similar = {0};
	CLEANUP(buf_finish) struct buf group = {0};
	CLEANUP_FREE char *list = NULL;

	if (depth == c->arg_count)
		return 0;
	for (int i = 0; i < depth; i++)
		buf_addf(&group, " %s", c->args[i]);
	suggest_commands(&similar, c, depth);
	list = strs_join(&similar, " or ");
	if (similar.n)
		return err_set(e, ERR_INPUT, "there is no command `%s`; did you mean %s?",
			c->args[depth], list);
	return err_set(e, ERR_INPUT, "there is no command `%s`; see `opsdeck help%s`",
		c->args[depth], buf_str(&group));
}

/* Find how many arguments a synopsis such as "HOST [CHECK] -m REASON" allows. Options come last. */
static void count_args(const char *synopsis, int *min, int *max)
{
	CLEANUP(strs_finish) struct strs words = {0};

	*min = *max = 0;
	strs_split(&words, synopsis, ' ');
	for (size_t i = 0; i < words.n && !strchr(words.v[i], '-'); i++) {
		if (words.v[i][0] != '[')
			++*min;
		++*max;
	}
	if (strstr(synopsis, "..."))
		*max = INT_MAX;
	if (strstr(synopsis, " | -")) /* an option can replace the arguments */
		*min = 0;
}

static int check_args(const struct cmd *c, struct err *e)
{
	const struct cmd_row *row = c->row;
	int min, max;

	if (!row || cmd_option(c, &opt_help))
		return 0;
	count_args(row->args, &min, &max);
	if (c->arg_count < min)
		return err_set(e, ERR_INPUT, "usage: opsdeck %s %s", row->name, row->args);
	if (c->arg_count > max)
		return err_set(e, ERR_INPUT, "too many arguments%s: usage: opsdeck %s %s",
			cmd_option(c, &opt_reason) ? " (put the reason in quotes)" : "", row->name,
			row->args);
	for (const struct cmd_option *const *o = row->required; o && *o; o++)
		if (!cmd_option(c, *o))
			return err_set(e, ERR_INPUT, "--%s is missing; usage: opsdeck %s %s",
				(*o)->name, row->name, row->args);
	return 0;
}

int cmd_parse(struct cmd *out, int argc, char **argv, struct err *e)
{
	int rc = cmd_parse_unfinished(out, argc, argv, e);

	/* Report an unknown command first: a mistyped command makes its options unknown too. */
	if (!out->row && out->arg_count && check_group(out, e))
		return -1;
	return rc ? -1 : check_args(out, e);
}

void cmd_finish(struct cmd *c)
{
	option_list_finish(&c->options);
	free(c->values);
	free(c->args);
	free(c->self);
	paths_finish(&c->paths);
	*c = (struct cmd){0};
}
