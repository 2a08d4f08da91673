#include "config.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "cli/cmd.h"
#include "cli/console/out.h"

static cmd_run_fn run_help;

#define WIDTH 79
#define OPTION_WIDTH 22
#define ENTRY_WIDTH (WIDTH - 18)

const char *const cmd_group_title[GROUP_HIDDEN] = {
	[GROUP_START] = "Start",
	[GROUP_SEE] = "See",
	[GROUP_CHANGE] = "Change",
	[GROUP_QUIET] = "Quiet",
	[GROUP_MANAGE] = "Manage",
	[GROUP_MORE] = "More",
};

/* Print word-wrapped text, indented to column `indent`, where the cursor must already be. */
static void print_wrapped(const char *text, int indent)
{
	int column = indent;

	while (*text) {
		int n = (int)strcspn(text, " ");

		if (column > indent && column + 1 + n > WIDTH) {
			printf("\n%*s", indent, "");
			column = indent;
		}
		column += printf("%s%.*s", column > indent ? " " : "", n, text);
		text += n + (text[n] == ' ');
	}
	putchar('\n');
}

/*
 * Print the --help line for the command or command group at cmd_table[at]. Return the index of the
 * next command outside that group.
 */
static int print_entry(int at, const char *title)
{
	const struct cmd_row *row = cmd_table[at];
	size_t n = strcspn(row->name, " ");
	CLEANUP(strs_finish) struct strs words = {0};
	CLEANUP_FREE char *list = NULL;

	for (; at < cmd_count && strcspn(cmd_table[at]->name, " ") == n &&
		!strncmp(cmd_table[at]->name, row->name, n);
		at++) {
		const char *rest = cmd_table[at]->name + n + (row->name[n] == ' ');
		CLEANUP_FREE char *word = xstrndup(rest, strcspn(rest, " "));

		strs_add_once(&words, word);
	}
	list = strs_join(&words, " | ");
	/* Shorten the list of subcommands, so that --help fits on one screen. */
	while (strlen(list) > ENTRY_WIDTH) {
		free(words.v[--words.n]);
		words.v[words.n] = NULL;
		str_set(&words.v[words.n - 1], "...");
		free(list);
		list = strs_join(&words, " | ");
	}
	print_wrapped(
		row->name[n] ? list : row->help, printf("%-8s%-10.*s", title, (int)n, row->name));
	return at;
}

/* Print the list of commands for --help, without `help` and the hidden commands. */
static void print_overview(void)
{
	enum cmd_group last = GROUP_HIDDEN;
	CLEANUP(strs_finish) struct strs more = {0};
	CLEANUP_FREE char *list = NULL;

	puts("usage: opsdeck [--repo DIR] [--read-only] [COMMAND [-h]] (none: the cockpit)");
	for (int i = 0; cmd_table[i]->run != run_help;) {
		enum cmd_group group = cmd_table[i]->group;

		if (group == GROUP_MORE) {
			const char *name = cmd_table[i++]->name;
			CLEANUP_FREE char *word = xstrndup(name, strcspn(name, " "));

			strs_add_once(&more, word);
			continue;
		}
		i = print_entry(i, group == last ? "" : cmd_group_title[group]);
		last = group;
	}
	list = strs_join(&more, " | ");
	printf("%-8s%-10s%s\n", cmd_group_title[GROUP_MORE], "help", list);
}

static void print_group(const struct cmd *c)
{
	const struct strs words = {.v = c->args, .n = (size_t)c->arg_count};
	CLEANUP_FREE char *group = strs_join(&words, " ");
	struct out_table table = {.columns = 3};

	printf("usage: opsdeck %s COMMAND\n\n", group);
	for (int i = 0; i < cmd_count; i++) {
		const char *rest = cmd_name_rest(c, cmd_table[i]);

		if (rest)
			out_row(&table, (const char *const[]){"", rest, cmd_table[i]->help});
	}
	out_table_end(&table);
	printf("\nFor arguments and an example, see `opsdeck help %s COMMAND`.\n", group);
}

static void print_option(const struct cmd_option *o)
{
	CLEANUP(buf_finish) struct buf left = {0};

	if (o->letter)
		buf_addf(&left, "-%c, ", o->letter);
	buf_addf(&left, "--%s", o->name);
	if (o->arg && *o->arg == '[')
		buf_addf(&left, "[=%s", o->arg + 1);
	else if (o->arg)
		buf_addf(&left, " %s", o->arg);
	if (left.len > OPTION_WIDTH)
		printf("  %s\n%*s", buf_str(&left), OPTION_WIDTH + 3, "");
	else
		printf("  %-*s ", OPTION_WIDTH, buf_str(&left));
	print_wrapped(o->help, OPTION_WIDTH + 3);
}

static void print_command(const struct cmd_row *row)
{
	CLEANUP_FREE char *text = xasprintf("%c%s. %s", toupper((unsigned char)*row->help),
		row->help + 1, row->description ? row->description : "");

	printf("usage: opsdeck %s%s%s [OPTION...]\n\n", row->name, *row->args ? " " : "",
		row->args);
	print_wrapped(text, 0);
	if (row->options)
		putchar('\n');
	for (const struct cmd_option *const *o = row->options; o && *o; o++)
		print_option(*o);
	if (row->needs_paths)
		puts("\nAlso --repo, --state, --socket, --config and --read-only; see opsdeck(1).");
	if (row->example)
		printf("\nExample:\n  %s\n", row->example);
	if (row->more_help)
		printf("\n%s", row->more_help);
}

void help_print(const struct cmd *c)
{
	if (c->row)
		print_command(c->row);
	else if (c->arg_count)
		print_group(c);
	else
		print_overview();
}

static int run_help(struct cmd *c, struct err *e)
{
	CLEANUP_FREE char **argv = xcalloc((size_t)c->arg_count + 3, sizeof *argv);
	CLEANUP(cmd_finish) struct cmd topic = {0};
	char option[] = "--help";

	argv[0] = c->self;
	argv[1] = option;
	memcpy(argv + 2, c->args, (size_t)c->arg_count * sizeof *argv);
	if (cmd_parse(&topic, c->arg_count + 2, argv, e))
		return -1;
	help_print(&topic);
	return 0;
}

const struct cmd_row cmd_help = {
	.name = "help",
	.args = "[COMMAND...]",
	.help = "show how a command is used",
	.description = "Without COMMAND, it lists all commands. -h and --help do the same.",
	.example = "opsdeck help proposal review",
	.group = GROUP_MANAGE,
	.run = run_help,
};
