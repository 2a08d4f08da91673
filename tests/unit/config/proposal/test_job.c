/* A job gets a permit only for what the review has shown. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "config/proposal/job.h"

#define START "job P-1-0-1 web1\nsalt 00\n"
#define STEP(words) "step " words "\nkind 00\ntimeout 30\n"
#define MOTD STEP("file write /etc/motd") "state 11\n"
#define APP(fill)                                                                                  \
	STEP("file write /etc/app") "fill " fill "\ndata cD1bc2VjcmV0LTAxMjM0NTY3ODlhYl0K\n"
#define LONG STEP("file write /etc/long")
#define XY "removed eAp5Cg==\n"
#define AB "data YQpiCg==\n"
#define ID STEP("command run /usr/bin/id")
#define RELOAD STEP("unit reload a.service")
#define UNDO(n) "rollback unit start b.service\nkind 00\ntimeout 30\nundoes " n "\n"

static void make_review(struct review *v)
{
	review_add(v, REVIEW_TEXT, "4. web1: unit stop a.service");
	job_review_head(v, false, 1, "web1", "file write /etc/motd");
	job_review_data(v, "a\nold\n", 6, "a\nb\n", 4, false);
	job_review_head(v, false, 2, "web1", "command run /usr/bin/id");
	job_review_data(v, "", 0, "/usr/bin/id\n", 12, false);
	job_review_head(v, false, 3, "web1", "unit reload a.service");
	job_review_head(v, false, 4, "web1", "secret fetch db");
	job_review_head(v, false, 6, "web1", "file write /etc/app");
	job_review_data(v, "", 0, "p=[secret-0123456789ab]\n", 24, false);
	job_review_head(v, false, 7, "web1", "file write /etc/long");
	job_review_data(v, "a\nx\ny\n", 6, "a\nb\n", 4, true);
	job_review_head(v, false, 8, "web1", "command run /bin/folded");
	job_review_data(v, "a\nx\ny\n", 6, "a\nb\n", 4, true);
	job_review_head(v, false, 5, "nas", "unit stop a.service");
	job_review_head(v, true, 3, "web1", "unit start b.service");
}

static int check(const struct review *v, bool *used, const char *text)
{
	CLEANUP(job_finish) struct job j = {0};
	CLEANUP(strmap_finish) struct strmap secrets = {0};
	struct err e;

	if (job_decode(&j, text, strlen(text), &e))
		fail_msg("%s: %s", text, e.msg);
	strmap_set(&secrets, "db", "a\nb\n");
	return job_check_review(&j, v, &secrets, used, &e);
}

static void only_what_was_shown_passes(void **state)
{
	static const struct {
		const char *name, *job;
		int rc;
	} cases[] = {
		{"all of it",
			START MOTD "data YQpiCg==\n" ID "data L3Vzci9iaW4vaWQK\n" RELOAD UNDO("3"),
			0},
		{"a rollback step in a later job", START RELOAD UNDO("1"), 0},
		{"a rollback step for another step", START MOTD AB RELOAD UNDO("1"), -1},
		{"a rollback step for itself", START UNDO("1"), -1},
		{"a rollback step for no step", START RELOAD UNDO("0"), -1},
		{"the fetched secret", START STEP("secret fetch db") "data YQpiCg==\n", 0},
		{"another secret", START STEP("secret fetch db") "data YQo=\n", -1},
		{"a token that is filled", START APP("2 0 4"), 0},
		{"shown text that is overwritten", START APP("0 0 4"), -1},
		{"other content", START MOTD "data YQpjCg==\n", -1},
		{"less content", START MOTD "data YQo=\n", -1},
		{"a copy in place of the content", START MOTD, -1},
		{"no content", START MOTD "data \n", -1},
		{"another argument", START ID "data L3Vzci9iaW4vaWQgLXUK\n", -1},
		{"another param", START STEP("file write /etc/motd mode=0666") "data YQpiCg==\n",
			-1},
		{"another order", START RELOAD MOTD "data YQpiCg==\n", -1},
		{"twice", START RELOAD RELOAD, -1},
		{"the step of another host, or of the prose", START STEP("unit stop a.service"),
			-1},
		{"a rollback step as a step", START STEP("unit start b.service"), -1},
		{"folded lines that the host checks", START LONG "changed 2,3 / 2,2\n" XY AB, 0},
		{"other removed lines", START LONG "changed 2,3 / 2,2\nremoved eAp6Cg==\n" AB, -1},
		{"no removed lines", START LONG "changed 2,3 / 2,2\n" AB, -1},
		{"folded lines that it does not check", START LONG XY AB, -1},
		{"folded lines that may change", START LONG "changed 1,3 / 1,2\n" XY AB, -1},
		{"folded lines of a command",
			START STEP("command run /bin/folded") "changed 2,3 / 2,2\n" XY AB, -1},
		{"nothing", START, -1},
	};
	CLEANUP(review_finish) struct review v = {0};

	(void)state;
	make_review(&v);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		bool used[32] = {false};

		if (check(&v, used, cases[i].job) != cases[i].rc)
			fail_msg("%s", cases[i].name);
	}
}

static void two_jobs_cannot_share_a_step(void **state)
{
	CLEANUP(review_finish) struct review v = {0};
	bool used[32] = {false};

	(void)state;
	make_review(&v);
	assert_int_equal(check(&v, used, START RELOAD), 0);
	assert_int_equal(check(&v, used, START RELOAD), -1);
}

/* The runner must not read anything in a job that we did not. */
static void only_one_spelling_is_read(void **state)
{
	static const char *const cases[] = {"", START MOTD "data YQo=\ndata Ygo=\n",
		START RELOAD " step unit stop a.service\n", START RELOAD "step unit stop a.service",
		START STEP("unit\treload a.service"), START RELOAD "\n", START START};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEANUP(job_finish) struct job j = {0};

		if (!job_decode(&j, cases[i], strlen(cases[i]), NULL))
			fail_msg("taken: %s", cases[i]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_what_was_shown_passes),
		cmocka_unit_test(two_jobs_cannot_share_a_step),
		cmocka_unit_test(only_one_spelling_is_read),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
