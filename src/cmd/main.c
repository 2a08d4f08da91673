#include "config.h"

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/child.h"
#include "base/strs.h"
#include "client/client.h"
#include "cmd/cmd.h"
#include "cmd/out.h"
#include "codec/doc.h"
#include "store/read.h"

/* ---- help ---- */

static const char *const group_title[GROUP_COUNT] = {
	[GROUP_LOOK] = "Look",
	[GROUP_CHANGE] = "Change",
	[GROUP_QUIET] = "Quiet",
	[GROUP_ESTATE] = "Estate",
	[GROUP_SERVER] = "Server",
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

static void help_options(uint64_t mask)
{
	for (int i = 0; i < OPTION_COUNT; i++) {
		const struct option_row *o = &option_table[i];
		char left[40];

		if (!(mask & ((uint64_t)1 << i)))
			continue;
		snprintf(left, sizeof left, "--%s%s%s", o->name, o->arg ? " " : "",
			o->arg ? o->arg : "");
		if (strlen(left) > OPTION_WIDTH)
			printf("  %s\n  %-*s %s\n", left, OPTION_WIDTH, "", o->help);
		else
			printf("  %-*s %s\n", OPTION_WIDTH, left, o->help);
	}
}

static void help_all(void)
{
	printf("usage: opsdeck [OPTION...] [COMMAND]     without a command: the cockpit\n\n");
	for (int g = 0; g < GROUP_HIDDEN; g++)
		help_group((enum cmd_group)g);
	putchar('\n');
	help_options(OPT(REPO) | OPT(READ_ONLY) | OPT(THEME) | OPT(VERSION));
	printf("\nFor arguments and more options, see `opsdeck COMMAND --help` and opsdeck(1).\n");
}

static void help_row(const struct cmd_row *row)
{
	printf("usage: opsdeck %s%s%s [OPTION...]\n%s\n\n", row->name, *row->args ? " " : "",
		row->args, row->help);
	help_options(OPTIONS_COMMON | row->options);
	if (row->more_help)
		printf("\n%s", row->more_help);
}

/* ---- running a command ---- */

static int run(struct cmd *c, cockpit_fn *cockpit, struct err *e)
{
	if (c->option[OPTION_HELP]) {
		if (c->row)
			help_row(c->row);
		else
			help_all();
		return 0;
	}
	if (c->option[OPTION_VERSION]) {
		printf("%s\n", PACKAGE_STRING);
		return 0;
	}
	c->self = self_path();
	c->cockpit = cockpit;
	if ((!c->row || c->row->needs_place) && cmd_place(c, e))
		return -1;
	return c->row ? c->row->run(c, e) : cockpit(c, e);
}

int cmd_main(int argc, char **argv, cockpit_fn *cockpit, settings_check_fn *check_settings)
{
	struct cmd c;
	struct err e = {0};
	int rc;

	setlocale(LC_CTYPE, "");
	if (cmd_parse(&c, argc, argv, &e)) {
		out_error("%s", e.msg);
		return err_exit_status(e.code);
	}
	c.check_settings = check_settings;
	rc = run(&c, cockpit, &e);
	cmd_finish(&c);
	if (rc < 0) {
		out_error("%s", e.msg);
		rc = err_exit_status(e.code);
	}
	if (fflush(stdout) || ferror(stdout))
		rc = rc ? rc : 1;
	return rc;
}
