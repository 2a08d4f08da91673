/*
 * Copy a man page in scdoc's format from standard input to standard output, and replace the lines
 * @COMMANDS@, @OPTIONS@ and @KEYS@ by text from the program's own tables.
 */
#include "config.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/cleanup.h"
#include "base/mem.h"
#include "cli/cmd.h"
#include "config/runner/load_step_type.h"
#include "ui/keymap/action.h"

/* Escape scdoc's markup. What stands between backticks becomes bold. */
static void print_escaped(const char *text)
{
	for (; *text; text++)
		if (*text == '`')
			putchar('*');
		else
			printf(strchr("\\*_+#-.[]|;", *text) ? "\\%c" : "%c", *text);
}

/* Turn a help text such as "print JSON" into a sentence. */
static void print_sentence(const char *help)
{
	putchar(toupper((unsigned char)*help));
	print_escaped(help + 1);
	printf(".\n");
}

static void print_literal(const char *lines)
{
	printf("\t```\n\t");
	for (; *lines; lines++)
		if (*lines == '\n' && lines[1])
			printf("\n\t");
		else if (*lines != '\n')
			printf(*lines == '\\' ? "\\%c" : "%c", *lines);
	printf("\n\t```\n\n");
}

static void print_options(const char *indent, const struct cmd_option *const *options)
{
	for (; options && *options; options++) {
		const struct cmd_option *o = *options;

		printf("%s", indent);
		if (o->letter)
			printf("*-%c*, ", o->letter);
		printf("*--%s*", o->name);
		if (o->arg && *o->arg == '[')
			printf("[=_%.*s_]", (int)strlen(o->arg) - 2, o->arg + 1);
		else if (o->arg)
			printf(" _%s_", o->arg);
		printf("\n%s\t", indent);
		print_sentence(o->help);
		putchar('\n');
	}
}

static void print_command(const struct cmd_row *row)
{
	printf("*opsdeck %s* ", row->name);
	print_escaped(row->args);
	printf("\n\t");
	print_sentence(row->help);
	putchar('\t');
	print_escaped(row->description);
	printf("\n\n");
	print_options("\t", row->options);
	if (row->more_help)
		print_literal(row->more_help);
	printf("\tExample:\n\n");
	print_literal(row->example);
}

static void print_commands(void)
{
	for (enum cmd_group group = 0; group < GROUP_HIDDEN; group++) {
		printf("## %s\n\n", cmd_group_title[group]);
		for (int i = 0; i < cmd_count; i++)
			if (cmd_table[i]->group == group)
				print_command(cmd_table[i]);
	}
}

/* A table without borders, whose last column wraps. */
static void print_keys(void)
{
	printf("|[ *Key*\n:[ *Action*\n:< *What it does*\n");
	for (const struct action_row *a = action_table; a < action_table + DO_COUNT; a++) {
		printf("|  *");
		print_escaped(a->keys);
		printf("*\n:  %s\n:  ", a->name);
		print_sentence(a->help);
	}
}

static void print_type(const struct step_type *k)
{
	CLEANUP(buf_finish) struct buf usage = {0};

	step_type_usage(&usage, k);
	printf("*%s*\n", k->name);
	print_literal(buf_str(&usage));
	printf("\t");
	print_escaped(k->about);
	printf("\n\n\t*%s*: ", k->name);
	print_escaped(k->object.help);
	for (size_t i = 0; i < k->param_count; i++) {
		printf("++\n*%s*: ", k->params[i].name);
		print_escaped(k->params[i].help);
	}
	for (size_t i = 0; i < k->destructive.n; i++)
		printf("%s%s", i ? ", " : "++\nDestructive, so the proposal needs a runbook: ",
			k->destructive.v[i]);
	printf("++\n*timeout*: %llds by default\n\n", (long long)k->timeout_ms / 1000);
}

static int print_types(const char *datadir)
{
	struct catalogue *c = xcalloc(1, sizeof *c);
	struct err e;
	int rc = type_add_shipped(c, datadir, &e);

	if (rc)
		fprintf(stderr, "%s\n", e.msg);
	for (size_t i = 0; i < c->type_count; i++)
		print_type(&c->types[i]);
	catalogue_free(c);
	return rc;
}

/* The argument is the top of the source tree. */
int main(int argc, char **argv)
{
	CLEANUP_FREE char *line = NULL;
	size_t size = 0;

	while (getline(&line, &size, stdin) > 0) {
		if (!strcmp(line, "@COMMANDS@\n")) {
			print_commands();
		} else if (!strcmp(line, "@OPTIONS@\n")) {
			print_options("", common_options);
			printf("Without a command, opsdeck also takes these:\n\n");
			print_options("", cockpit_options);
		} else if (!strcmp(line, "@STEP_TYPES@\n")) {
			if (print_types(argc > 1 ? argv[1] : "."))
				return 1;
		} else if (!strcmp(line, "@KEYS@\n")) {
			print_keys();
		} else {
			fputs(line, stdout);
		}
	}
	return fflush(stdout) || ferror(stdout);
}
