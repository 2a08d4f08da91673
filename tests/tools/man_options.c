/* Prints the section OPTIONS of opsdeck.1 from the command table. See tests/lint/man.sh. */
#include "config.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/cleanup.h"
#include "cmd/cmd.h"

static void print_roff(const char *text)
{
	for (; *text; text++)
		printf(*text == '-' ? "\\%c" : "%c", *text);
}

static bool is_among(const struct cmd_option *option, const struct cmd_option *const *options)
{
	for (; options && *options; options++)
		if (*options == option)
			return true;
	return false;
}

static void print_commands(const struct cmd_option *option)
{
	const char *before = "For ";

	if (is_among(option, common_options)) {
		puts("For every command.");
		return;
	}
	if (is_among(option, cockpit_options)) {
		printf("%sthe cockpit", before);
		before = ", ";
	}
	for (int i = 0; i < cmd_count; i++)
		if (is_among(option, cmd_table[i]->options)) {
			printf("%s\\fB", before);
			print_roff(cmd_table[i]->name);
			printf("\\fR");
			before = ", ";
		}
	puts(".");
}

int main(void)
{
	CLEANUP(option_list_finish) struct option_list all = {0};

	cmd_all_options(&all);
	puts(".\\\" Written from the commands' rows in src/cmd by `make update-man`.");
	for (size_t i = 0; i < all.n; i++) {
		const struct cmd_option *o = all.v[i];

		printf(".TP\n.B ");
		if (o->letter)
			printf("\\-%c\\fR, \\fB", o->letter);
		printf("\\-\\-");
		print_roff(o->name);
		if (o->arg && *o->arg == '[')
			printf("\\fR[=\\fI%.*s\\fR]", (int)strlen(o->arg) - 2, o->arg + 1);
		else if (o->arg)
			printf(" \\fI%s\\fR", o->arg);
		printf("\n%c", toupper((unsigned char)*o->help));
		print_roff(o->help + 1);
		puts(".");
		print_commands(o);
	}
	return 0;
}
