#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "cli/cmd.h"

#define WORDS_MAX 12

/* "opsdeck" and the words of a line, blanks between. */
static int parse(struct cmd *c, const char *line, struct err *e)
{
	struct strs words = {0};
	char *argv[WORDS_MAX + 2] = {(char *)(uintptr_t) "opsdeck"};
	int rc;

	strs_split(&words, line, ' ');
	assert_true(words.n <= WORDS_MAX);
	for (size_t i = 0; i < words.n; i++)
		argv[i + 1] = words.v[i];
	rc = cmd_parse(c, (int)words.n + 1, argv, e);
	if (rc == 0)
		for (int i = 0; i < c->arg_count; i++)
			assert_non_null(c->args[i]);
	strs_finish(&words);
	return rc;
}

static void finds_commands_of_one_and_two_words(void **state)
{
	static const struct {
		const char *line, *name;
		int args;
	} cases[] = {
		{"sweep", "sweep", 0},
		{"sweep web1 nas", "sweep", 2},
		{"check run web1 sudoers", "check run", 2},

		{"check test", "check test", 0},
		{"server audit verify --json", "server audit verify", 0},
		{"--repo /x status", "status", 0},
		{"--repo=/x status", "status", 0},
		{"proposal reject P-1 -m no", "proposal reject", 1},
		{"diff -- web1 --really", "diff", 2},
		{"host sudoers --script web1", "host sudoers", 1},
		{"--limit status history", "history", 0},
		{"enroll web1", "host enrol", 1},
		{"mcp", "agent mcp", 0},
		{"check --repo /x run web1 sudoers", "check run", 2},
		{"proposal new -", "proposal new", 1},
		{"init --from-ansible hosts", "init", 1},
		{"diff -h", "diff", 0},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct cmd c;
		struct err e;

		if (parse(&c, cases[i].line, &e))
			fail_msg("%s: %s", cases[i].line, e.msg);
		assert_non_null(c.row);
		assert_string_equal(c.row->name, cases[i].name);
		assert_int_equal(c.arg_count, cases[i].args);
		cmd_finish(&c);
	}
}

static void no_command_is_the_cockpit(void **state)
{
	struct cmd c;
	struct err e;

	(void)state;
	assert_int_equal(parse(&c, "--read-only --theme light", &e), 0);
	assert_null(c.row);
	assert_non_null(cmd_option(&c, &opt_read_only));
	cmd_finish(&c);
	assert_int_equal(parse(&c, "--script x --size 80x24", &e), 0);
	assert_non_null(cmd_option(&c, &opt_script));
	cmd_finish(&c);
	assert_int_equal(parse(&c, "-h", &e), 0);
	assert_non_null(cmd_option(&c, &opt_help));
	cmd_finish(&c);
}

static void refuses_what_it_does_not_know(void **state)
{
	static const struct {
		const char *line, *message;
	} cases[] = {
		{"fly", "no command `fly`"},
		{"review P-1", "did you mean `opsdeck proposal review`?"},
		{"stop", "`opsdeck server stop` or `opsdeck policy auto stop`?"},
		{"notify test", "did you mean `opsdeck server notify`?"},
		{"version", "did you mean `opsdeck --version`?"},
		{"unfreeze", "did you mean `opsdeck freeze --off`?"},
		{"staus", "did you mean `opsdeck status`?"},
		{"proposal aprove P-1", "did you mean `opsdeck proposal approve`?"},
		{"policy add x", "`opsdeck policy auto add`"},
		{"status --jsno", "did you mean --json?"},
		{"demo --repo x", "takes no option --repo"},
		{"silence web1 disk -m known problem", "put the reason in quotes"},
		{"except web1 disk", "--reason is missing"},
		{"sweep --approve", "takes no option --approve"},
		{"--approve", "takes no option --approve"},
		{"logs web1", "usage: opsdeck logs HOST CHECK"},
		{"briefing more", "too many arguments"},
		{"history --limit", "needs a value"},
		{"sweep --json=1", "takes no value"},
		{"history --limit 1 --limit 2", "twice"},
		{"fly --approve", "no command `fly`"},
		{"fly --help", "no command `fly`"},
		{"repo fly --help", "no command `fly`; see `opsdeck help repo`"},
		{"setup --ye", "takes no option --ye;"},
		{"proposal reject P-1 --rea=no", "takes no option --rea;"},
		{"proposal reject P-1 --r no", "takes no option --r;"},
		{"history --lim", "takes no option --lim;"},
		{"setup -y", "takes no option -y;"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct cmd c;
		struct err e;

		assert_int_equal(parse(&c, cases[i].line, &e), -1);
		assert_int_equal(e.code, ERR_INPUT);
		cmd_finish(&c);
		if (!strstr(e.msg, cases[i].message))
			fail_msg("no \"%s\" in \"%s\"", cases[i].message, e.msg);
	}
}

/* ---- closed worlds ---- */

static void assert_options_differ(const struct cmd_row *row)
{
	CLEANUP(option_list_finish) struct option_list all = {0};

	option_list_add(&all, common_options);
	option_list_add(&all, row->options);
	for (size_t i = 0; i < all.n; i++)
		for (size_t j = 0; j < i; j++) {
			assert_string_not_equal(all.v[i]->name, all.v[j]->name);
			assert_true(!all.v[i]->letter || all.v[i]->letter != all.v[j]->letter);
		}
}

static void every_row_is_whole(void **state)
{
	(void)state;
	for (int i = 0; i < cmd_count; i++) {
		const struct cmd_row *row = cmd_table[i];

		assert_non_null(row->run);
		assert_non_null(row->args);
		assert_true(strlen(row->help) > 5);
		assert_options_differ(row);
		for (int j = 0; j < i; j++)
			assert_string_not_equal(row->name, cmd_table[j]->name);
	}
}

/* Split a command line as a shell does, where it has only blanks and double quotes. */
static void split_example(struct strs *words, const char *line)
{
	while (*line) {
		bool quoted = *line == '"';
		size_t n = strcspn(line += quoted, quoted ? "\"" : " ");

		strs_addf(words, "%.*s", (int)n, line);
		line += n + quoted;
		line += *line == ' ';
	}
}

static void every_example_runs_its_command(void **state)
{
	(void)state;
	for (int i = 0; i < cmd_count; i++) {
		const struct cmd_row *row = cmd_table[i];
		CLEANUP(strs_finish) struct strs words = {0};
		CLEANUP(cmd_finish) struct cmd c = {0};
		struct err e;

		if (row->group == GROUP_HIDDEN)
			continue;
		assert_non_null(row->description);
		assert_non_null(row->example);
		split_example(&words, strstr(row->example, "opsdeck "));
		if (cmd_parse(&c, (int)words.n, words.v, &e))
			fail_msg("%s: %s", row->example, e.msg);
		assert_ptr_equal(c.row, row);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(finds_commands_of_one_and_two_words),
		cmocka_unit_test(no_command_is_the_cockpit),
		cmocka_unit_test(refuses_what_it_does_not_know),
		cmocka_unit_test(every_example_runs_its_command),
		cmocka_unit_test(every_row_is_whole),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
