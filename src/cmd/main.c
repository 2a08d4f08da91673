#include "config.h"

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/event/child.h"
#include "base/strs.h"
#include "client/client.h"
#include "cmd/cmd.h"
#include "codec/doc.h"
#include "console/out.h"
#include "store/read.h"

/* ---- help ---- */

static const char *const group_title[GROUP_COUNT] = {
	[GROUP_START] = "Start",
	[GROUP_SEE] = "See",
	[GROUP_CHANGE] = "Change",
	[GROUP_QUIET] = "Quiet",
	[GROUP_MANAGE] = "Manage",
	[GROUP_HIDDEN] = NULL,
};

#define HELP_COLUMNS 70

static void help_group(enum cmd_group group)
{
	size_t column = 0;

	printf("%-7s", group_title[group]);
	for (int i = 0; i < cmd_count; i++) {
		const struct cmd_row *row = cmd_table[i];
		size_t n = strlen(row->name) + 2;

		if (row->group != group)
			continue;
		if (column && column + n > HELP_COLUMNS) {
			printf(",\n%-7s", "");
			column = 0;
		}
		printf("%s%s", column ? ", " : " ", row->name);
		column += n;
	}
	putchar('\n');
}

#define OPTION_WIDTH 18

static void help_options(const struct cmd_option *const *options)
{
	for (; options && *options; options++) {
		const struct cmd_option *o = *options;
		CLEANUP(buf_finish) struct buf left = {0};

		if (o->letter)
			buf_addf(&left, "-%c, ", o->letter);
		buf_addf(&left, "--%s%s%s", o->name, o->arg ? " " : "", o->arg ? o->arg : "");
		if (left.len > OPTION_WIDTH)
			printf("  %s\n  %-*s %s\n", buf_str(&left), OPTION_WIDTH, "", o->help);
		else
			printf("  %-*s %s\n", OPTION_WIDTH, buf_str(&left), o->help);
	}
}

static void help_all(void)
{
	printf("usage: opsdeck [OPTION...] [COMMAND]     without a command: the cockpit\n\n");
	for (int g = 0; g < GROUP_HIDDEN; g++)
		help_group((enum cmd_group)g);
	putchar('\n');
	help_options(OPTIONS(&opt_repo, &opt_read_only, &opt_version, &opt_theme));
	printf("\nFor arguments and more options, see `opsdeck COMMAND --help` and opsdeck(1).\n");
}

static void help_row(const struct cmd_row *row)
{
	printf("usage: opsdeck %s%s%s [OPTION...]\n%s\n\n", row->name, *row->args ? " " : "",
		row->args, row->help);
	help_options(row->options);
	help_options(common_options);
	if (row->more_help)
		printf("\n%s", row->more_help);
}

/* List the commands whose names begin with c->args. */
static void help_subcommands(const struct cmd *c)
{
	struct out_table table = {.columns = 3};

	printf("usage: opsdeck");
	for (int i = 0; i < c->arg_count; i++)
		printf(" %s", c->args[i]);
	printf(" COMMAND\n\n");
	for (int i = 0; i < cmd_count; i++) {
		const char *rest = cmd_name_rest(c, cmd_table[i]);

		if (rest)
			out_row(&table, (const char *const[]){"", rest, cmd_table[i]->help});
	}
	out_table_end(&table);
}

/* ---- running a command ---- */

static int run(struct cmd *c, struct err *e)
{
	if (cmd_option(c, &opt_help)) {
		if (c->row)
			help_row(c->row);
		else if (c->arg_count)
			help_subcommands(c);
		else
			help_all();
		return 0;
	}
	if (cmd_option(c, &opt_version)) {
		printf("%s\n", PACKAGE_STRING);
		return 0;
	}
	c->self = self_path();
	if ((!c->row || c->row->needs_paths) && cmd_place(c, e))
		return -1;
	return c->row ? c->row->run(c, e) : c->cockpit(c, e);
}

int cmd_main(int argc, char **argv, cockpit_fn *cockpit, settings_check_fn *check_settings)
{
	struct cmd c;
	struct err e = {0};
	int rc;

	setlocale(LC_CTYPE, "");
	rc = cmd_parse(&c, argc, argv, &e);
	c.cockpit = cockpit;
	c.check_settings = check_settings;
	if (!rc)
		rc = run(&c, &e);
	cmd_finish(&c);
	if (rc < 0) {
		out_error("%s", e.msg);
		rc = err_exit_status(e.code);
	}
	if (fflush(stdout) || ferror(stdout))
		rc = rc ? rc : 1;
	return rc;
}
