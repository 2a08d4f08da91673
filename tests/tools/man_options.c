/* Prints the section OPTIONS of opsdeck.1 from the command table. See tests/lint/man.sh. */
#include "config.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "cmd/cmd.h"

static void print_roff(const char *text)
{
	for (; *text; text++)
		printf(*text == '-' ? "\\%c" : "%c", *text);
}

static void print_commands(uint64_t option)
{
	const char *before = "For ";

	if (option & OPTIONS_COMMON) {
		puts("For every command.");
		return;
	}
	if (option & OPTIONS_COCKPIT) {
		printf("%sthe cockpit", before);
		before = ", ";
	}
	for (int i = 0; i < cmd_count; i++)
		if (cmd_table[i]->options & option) {
			printf("%s\\fB", before);
			print_roff(cmd_table[i]->name);
			printf("\\fR");
			before = ", ";
		}
	puts(".");
}

int main(void)
{
	puts(".\\\" Written from src/cmd/cmd.h by `make update-man`.");
	for (int i = 0; i < OPTION_COUNT; i++) {
		const struct option_row *o = &option_table[i];

		printf(".TP\n.B \\-\\-");
		print_roff(o->name);
		if (o->arg && *o->arg == '[')
			printf("\\fR[=\\fI%.*s\\fR]", (int)strlen(o->arg) - 2, o->arg + 1);
		else if (o->arg)
			printf(" \\fI%s\\fR", o->arg);
		printf("\n%c", toupper((unsigned char)*o->help));
		print_roff(o->help + 1);
		puts(".");
		print_commands((uint64_t)1 << i);
	}
	return 0;
}
