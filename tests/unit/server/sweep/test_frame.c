#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/event/child.h"
#include "base/mem.h"
#include "config/gate/gate.h"
#include "server/sweep/frame.h"

#define B "0123456789abcdef0123456789abcdef"
#define NOW 1700000000000

static struct frame *two_commands(size_t cap)
{
	const struct frame_command commands[] = {
		{.check = "c1", .command = "a", .entry = "x", .cap = cap, .timeout_ms = 5000},
		{.check = "c2", .command = "b", .entry = "x", .cap = cap},
	};

	return frame_new(commands, 2, FRAME_NAMES, SUDO_NONE, B);
}

#define BEGIN "\n" B " s 100.00\n"
#define END0 "\n" B " e 0 0 100.50\n"
#define END1 "\n" B " e 1 3 102.00\n"

static void reads_both_streams(void **state)
{
	static const char out[] = "Welcome!\n" BEGIN "one\n" END0 "two, no newline" END1 "bye\n";
	static const char err[] = "noise"
				  "\n" B " s \n"
				  "\n" B " e 0 0 \n"
				  "oops"
				  "\n" B " e 1 3 \n";

	struct frame *f = two_commands(100);
	struct sample *s;
	size_t n;

	(void)state;

	frame_feed(f, FRAME_OUT, out, sizeof out - 1);
	frame_feed(f, FRAME_ERR, err, sizeof err - 1);
	assert_true(frame_began(f) && frame_complete(f));
	assert_string_equal(frame_noise(f), "noiseWelcome!\n");
	s = frame_take(f, NOW, "why", &n);
	assert_int_equal(n, 2);
	assert_string_equal(s[0].check, "c1");
	assert_string_equal(s[0].command, "a");
	assert_int_equal(s[0].status, SAMPLE_RAN);
	assert_string_equal(s[0].out, "one\n");
	assert_string_equal(s[0].err, "");
	assert_int_equal(s[0].duration_ms, 500);
	assert_int_equal(s[0].at_ms, NOW - 1500);
	assert_null(s[0].note);
	assert_int_equal(s[1].status, SAMPLE_RAN);
	assert_int_equal(s[1].exit_status, 3);
	assert_string_equal(s[1].out, "two, no newline");
	assert_string_equal(s[1].err, "oops");
	assert_int_equal(s[1].duration_ms, 1500);
	assert_int_equal(s[1].at_ms, NOW);
	samples_free(s, n);
	frame_free(f);
}

static void imitations_are_output(void **state)
{
	static const char *const bodies[] = {
		"\nfedcba9876543210fedcba9876543210 e 0 0 1.0\n",
		"\n" B " e 1 0 1.0\n", /* not the one that runs */
		"\n" B " e 0 256 1.0\n",
		"\n" B " e 0 -1 1.0\n",
		"\n" B " e 0\n",
		"\n" B " e 99999999999999999999 0 1\n",
		"\n" B " s 100.00\n",
		"\n" B " a 0 0\n",
		"\n" B " q 0 0\n",
		"\n" B "e 0 0\n",
		"\n" B "\n",
		"\n\n" B B,
		"\n" B " e 0 0 " B B B B B "\n",
		("\n"
		 "0123456789abcdef"),
	};

	(void)state;
	for (size_t i = 0; i < sizeof bodies / sizeof *bodies; i++) {
		struct frame *f = two_commands(1000);
		CLEANUP_FREE char *out = xasprintf(BEGIN "%s" END0 END1, bodies[i]);
		struct sample *s;
		size_t n;

		frame_feed(f, FRAME_OUT, out, strlen(out));
		assert_true(frame_complete(f));
		s = frame_take(f, NOW, "why", &n);
		assert_string_equal(s[0].out, bodies[i]);
		samples_free(s, n);
		frame_free(f);
	}
}

static void keeps_nul_bytes(void **state)
{
	static const char out[] = BEGIN "a\0b\n" END0 END1;
	struct frame *f = two_commands(100);
	struct sample *s;
	size_t n;

	(void)state;
	frame_feed(f, FRAME_OUT, out, sizeof out - 1);
	s = frame_take(f, NOW, "why", &n);
	assert_int_equal(s[0].out_len, 4);
	assert_memory_equal(s[0].out, "a\0b\n", 5);
	samples_free(s, n);
	frame_free(f);
}

static void caps_each_command(void **state)
{
	static const char out[] = BEGIN "0123456789" END0 "01234567" END1;
	struct frame *f = two_commands(8);
	struct sample *s;
	size_t n;

	(void)state;
	assert_true(frame_stream_max(f, FRAME_OUT) >= 16);
	frame_feed(f, FRAME_OUT, out, sizeof out - 1);
	s = frame_take(f, NOW, "why", &n);
	assert_string_equal(s[0].out, "01234567");
	assert_true(s[0].truncated);
	assert_string_equal(s[1].out, "01234567");
	assert_false(s[1].truncated);
	samples_free(s, n);
	frame_free(f);
}

static void tells_what_was_cut(void **state)
{
	static const struct {
		const char *out;
		enum sample_status first, second;
		const char *text;
	} cases[] = {
		{"", SAMPLE_NOT_MADE, SAMPLE_NOT_MADE, ""},
		{"\n" B " s", SAMPLE_NOT_MADE, SAMPLE_NOT_MADE, ""},
		{BEGIN, SAMPLE_CUT, SAMPLE_NOT_MADE, ""},
		{BEGIN "half\n0123", SAMPLE_CUT, SAMPLE_NOT_MADE, "half\n0123"},
		{BEGIN "x\n" B " e 0 0 1", SAMPLE_CUT, SAMPLE_NOT_MADE, "x\n" B " e 0 0 1"},
		{BEGIN "x" END0, SAMPLE_RAN, SAMPLE_CUT, "x"},
		{BEGIN "x" END0 "y", SAMPLE_RAN, SAMPLE_CUT, "x"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct frame *f = two_commands(100);
		struct sample *s;
		size_t n;

		frame_feed(f, FRAME_OUT, cases[i].out, strlen(cases[i].out));
		assert_false(frame_complete(f));
		s = frame_take(f, NOW, "the link broke", &n);
		assert_int_equal(s[0].status, cases[i].first);
		assert_int_equal(s[1].status, cases[i].second);
		assert_string_equal(s[0].out, cases[i].text);
		assert_string_equal(s[1].note, "the link broke");
		samples_free(s, n);
		frame_free(f);
	}
}

static void tells_time_limits_from_statuses(void **state)
{
	static const struct {
		const char *mark;
		enum sample_status expected;
	} cases[] = {
		{" e 0 124 105.01\n", SAMPLE_TIMEOUT}, {" e 0 137 107.01\n", SAMPLE_TIMEOUT},
		{" e 0 124 100.01\n", SAMPLE_RAN}, {" e 0 124 \n", SAMPLE_TIMEOUT},
		{" e 0 1 109.00\n", SAMPLE_RAN}, {" a 0 - 100.00\n", SAMPLE_ABSENT},
		{" a 0 -\n", SAMPLE_ABSENT}, {" u 0 -\n", SAMPLE_NOT_MADE},
		{" h 0 42\n", SAMPLE_TIMEOUT},
		{" e 0 0 99.00\n", SAMPLE_RAN}, /* a clock that goes back */
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct frame *f = two_commands(100);
		struct buf out = {0};
		struct sample *s;
		size_t n;

		buf_addf(&out, BEGIN "\n" B "%s", cases[i].mark);
		frame_feed(f, FRAME_OUT, out.data, out.len);
		s = frame_take(f, NOW, "why", &n);
		assert_int_equal(s[0].status, cases[i].expected);
		assert_true(s[0].duration_ms >= 0);
		samples_free(s, n);
		frame_free(f);
		buf_finish(&out);
	}
}

static char *entry_of(struct check_command cmd, const char *words)
{
	CLEANUP(strs_finish) struct strs argv = {0};

	strs_split(&argv, words, '|');
	return gate_entry(&cmd, &argv);
}

/* Through a real shell: quoting, both streams, statuses, absent paths, scripts, stdin, locale. */
static void the_script_does_what_the_reader_reads(void **state)
{
	static char name[] = "script", absent[] = "/does/not/exist";
	static char script[] = "printf '%s,' \"$0\" \"$@\"; printf e >&2; exit 7";
	const struct check_command plain = {0};
	char *entries[] = {
		entry_of(plain, "/bin/echo|a 'b' $HOME\n|*"),
		entry_of(plain, "/bin/cat"),
		entry_of(plain, "/bin/ls|/does/not/exist"),
		entry_of(plain, absent),
		entry_of((struct check_command){.name = name, .script = script}, "-x|two words"),
		entry_of(plain, "/usr/bin/env"),
		entry_of((struct check_command){.timeout_ms = 1}, "/bin/sleep|60"),
		entry_of((struct check_command){.present = absent}, "/bin/echo"),
		entry_of((struct check_command){.read = READ_WATCH}, "/bin/cat"),
	};
	struct frame_command c[9] = {[6].timeout_ms = 1, [8].input = "a\\n\\c '%s'\nb\n"};
	static const char *const env[] = {
		"LC_ALL=de_DE.UTF-8", "TZ=Asia/Tokyo", "PATH=/usr/bin:/bin", NULL};
	const char *shell[] = {"/bin/sh", "-c", NULL, NULL};
	struct child_result r;
	struct sample *s;
	struct frame *f;
	size_t n;

	(void)state;
	for (size_t i = 0; i < 9; i++)
		c[i].entry = entries[i];
	f = frame_new(c, 9, FRAME_SCRIPT, SUDO_NONE, B);
	shell[2] = frame_text(f);
	assert_int_equal(child_run(&r, &(struct child_spec){.argv = shell, .env = env}, NULL), 0);
	assert_int_equal(r.exit_status, 0);
	frame_feed(f, FRAME_OUT, buf_str(&r.out), r.out.len);
	frame_feed(f, FRAME_ERR, buf_str(&r.err), r.err.len);
	assert_true(frame_complete(f));
	s = frame_take(f, NOW, "why", &n);
	assert_int_equal(n, 9);
	assert_string_equal(s[0].out, "a 'b' $HOME\n *\n");
	assert_string_equal(s[1].out, "");
	assert_int_equal(s[1].exit_status, 0);
	assert_int_equal(s[2].exit_status, 2);
	assert_non_null(strstr(s[2].err, "No such file"));
	assert_int_equal(s[3].exit_status, 127);
	assert_string_equal(s[4].out, "script,-x,two words,");
	assert_string_equal(s[4].err, "e");
	assert_int_equal(s[4].exit_status, 7);
	assert_non_null(strstr(s[5].out, "LC_ALL=C\n"));
	assert_non_null(strstr(s[5].out, "TZ=UTC\n"));
	assert_int_equal(s[6].status, SAMPLE_TIMEOUT);
	assert_int_equal(s[7].status, SAMPLE_ABSENT);
	assert_string_equal(s[8].out, c[8].input);
	samples_free(s, n);
	frame_free(f);
	child_result_finish(&r);
	for (size_t i = 0; i < 9; i++)
		free(entries[i]);
}

static void no_commands_show_that_the_login_works(void **state)
{
	struct frame *f = frame_new(NULL, 0, FRAME_NAMES, SUDO_NONE, B);
	struct sample *s;
	size_t n;

	(void)state;
	assert_false(frame_complete(f));
	frame_feed(f, FRAME_OUT, BEGIN, strlen(BEGIN));
	assert_true(frame_complete(f));
	s = frame_take(f, NOW, "why", &n);
	assert_int_equal(n, 0);
	samples_free(s, n);
	frame_free(f);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reads_both_streams),
		cmocka_unit_test(imitations_are_output),
		cmocka_unit_test(keeps_nul_bytes),
		cmocka_unit_test(caps_each_command),
		cmocka_unit_test(tells_what_was_cut),
		cmocka_unit_test(tells_time_limits_from_statuses),
		cmocka_unit_test(the_script_does_what_the_reader_reads),
		cmocka_unit_test(no_commands_show_that_the_login_works),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
