/* What a boundary may say, and that the server and the real runner agree on what it allows. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/event/child.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "config/runner/boundary.h"
#include "config/runner/files.h"
#include "config/runner/runner.h"
#include "tests/unit/step_types.h"

static void names_every_error(void **state)
{
	static const struct {
		const char *line, *message;
	} cases[] = {
		{" # a comment, with ? and [", NULL},
		{"may\tunit  re* *.service", NULL},
		{"may file write /etc/x mode=06* owner=root", NULL},
		{"never ssh.service", NULL},
		{"nevr /etc/x", "a line is `may"},
		{"read etc", "a line is `may"},
		{"never /a /b", "a line is `may"},
		{"may unit restart", "a line is `may"},
		{"may * * *", "there is no step type"},
		{"may command run /bin/x", "a boundary cannot allow a command"},
		{"may unit mask a.service", "the verbs of unit are restart, reload"},
		{"may unit restart nginx", "not a valid UNIT"},
		{"may package upgrade aa,bb", "one line for each"},
		{"may file write /x mod=0644", "is not NAME=VALUE"},
		{"may file write /x mode=644", "not a valid mode"},
		{"never /etc/x # why", "none of"},
		{"never /etc/x\r", "only printable"},
		{"read /etc/[a]", "none of"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEANUP_FREE char *text = xasprintf("\n%s\n", cases[i].line);
		struct err e = {0};
		int rc = boundary_check(text, strlen(text), "b", shipped_types(), &e);

		if (cases[i].message
				? !str_starts(e.msg, "b:2: ") || !strstr(e.msg, cases[i].message)
				: rc)
			fail_msg("%s\ngave: %s", cases[i].line, e.msg);
	}
}

static void wide_lines_are_named(void **state)
{
	static const struct {
		const char *line;
		bool warned;
	} cases[] = {
		{"may file write /etc/motd", false},
		{"may file write /etc/hostname", true},
		{"may file write /srv/www/*", false},
		{"may file write /etc/*", true},
		{"may file * /etc/nginx/a", true},
		{"may file write *", true},
		{"may file write /srv/app/env secrets=db", true},
		{"may package upgrade *", false},
		{"may package * vim", true},
		{"may unit restart nginx.service", false},
		{"may unit * *", true},
		{"may unit start debug-shell.service", true},
		{"may unit restart docker.service", true},
		{"may unit stop contain*", true},
		{"may container restart web", true},
		{"may container restart w*", true},
		{BOUNDARY_ANY_CONTAINER, false},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEANUP(strs_finish) struct strs found = {0};
		CLEANUP_FREE char *text = xasprintf("# first\n%s\n", cases[i].line);

		boundary_warnings(&found, text, "b", shipped_types());
		if (found.n != cases[i].warned || (found.n && !str_starts(found.v[0], "b:2: ")))
			fail_msg(
				"%s\ngave: %s", cases[i].line, found.n ? found.v[0] : "no warning");
	}
}

/* A step with a wrong state changes nothing, so only the refusal matters. */
static bool runner_allows(const char *directory, const char *words)
{
	static int count;
	CLEANUP_FREE char *job = xasprintf("job j%d a\nstep %s\nstate 0\n", ++count, words);
	CLEANUP_FREE char *runner = path_join(directory, "opsdeck-host"), *request = NULL;
	CLEANUP(child_result_finish) struct child_result r = {0};
	char hash[SHA256_HEX];
	struct err e;

	sha256_hex(hash, job, strlen(job));
	request = xasprintf("1 start j%d 0 %s\n%s", count, hash, job);
	if (child_run(&r,
		    &(struct child_spec){.argv = (const char *const[]){"/bin/sh", runner, "-C",
						 directory, "apply", NULL},
			    .input = request,
			    .input_len = strlen(request)},
		    &e))
		fail_msg("%s", e.msg);
	if (r.exit_status && !strstr(buf_str(&r.err), "outside the boundary"))
		fail_msg("%s: %s", words, buf_str(&r.err));
	return !r.exit_status;
}

static void step_from_words(struct step *s, struct strs *w, const char *words)
{
	strs_split(w, words, ' ');
	*s = (struct step){.type = w->v[0], .verb = w->v[1], .object = w->v[2]};
	for (size_t i = 3; i < w->n; i++) {
		char *value = strchr(w->v[i], '=');

		*value++ = '\0';
		strmap_set(&s->params, w->v[i], value);
	}
}

static const char boundary[] = "# may file write /no/comment\n"
			       "may file write /no/motd\n"
			       "\tmay file * /no/app/*  mode=06* owner=app\n"
			       "may file write /no/env secrets=app-* secrets=a,b\n"
			       "may file remove /etc/*\n"
			       "may unit re* no-*.service\n"
			       "may unit restart no.service\n"
			       "may package upgrade no-*\n"
			       "may command run *\n"
			       "read /no/read\n"
			       "never no-ssh*\n"
			       "never /no/app/pay\n"
			       "never /no/app/tax/\n"
			       "never /no/app/tls/*"; /* without a newline */

static const struct {
	const char *words;
	bool inside;
} steps[] = {
	{"file write /no/motd", true},
	{"file write /no/motd mode=0666", false},
	{"file remove /no/motd", false},
	{"file write /no/motd2", false},
	{"file write /no/comment", false},
	{"file write /no/read", false},
	{"file write /no/app/a/b,c", true},
	{"file write /no/app/a owner=app mode=0640", true},
	{"file write /no/app/a mode=0640 mode=0755", false},
	{"file write /no/app/a group=app", false},
	{"file write /no/env secrets=b,app-x", true},
	{"file write /no/env secrets=app-x,root", false},
	{"file write /no/app/tls/key", false},
	{"file write /no/app/tls", true},
	{"file write /no/app/pay/a/b", false},
	{"file write /no/app/payment", true},
	{"file write /no/app/tax/a", false},
	{"file remove /etc/no-such", true},
	{"file remove /etc/opsdeck", false},
	{"file remove /etc/opsdeck/apply", false},
	{"file remove /etc/sudoers.d/zz-opsdeck", false},
	{"unit reload no-a.service", true},
	{"unit stop no-a.service", false},
	{"unit start no-a.service", false},
	{"unit start no.service", true},
	{"unit stop no.service", false},
	{"unit restart no-ssh.service", false},
	{"package upgrade no-a,no-b", true},
	{"package upgrade no-a,vim", false},
	{"package upgrade no-a,no-ssh", false},
	{"package upgrade no-a version=1", false},
	{"command run /bin/true", false},
};

static void server_and_runner_agree(void **state)
{
	const struct host h = {.name = (char *)"a", .boundary = (char *)(uintptr_t)boundary};
	char directory[] = "/tmp/opsdeck-boundary.XXXXXX";
	struct err e;

	(void)state;
	assert_non_null(mkdtemp(directory));
	if (runner_copy(directory, shipped_types(), &h, &e))
		fail_msg("%s", e.msg);
	for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
		CLEANUP(strs_finish) struct strs w = {0};
		struct step s;

		step_from_words(&s, &w, steps[i].words);
		if (boundary_allows(&h, &s) != steps[i].inside)
			fail_msg("the server is wrong about %s", steps[i].words);
		if (runner_allows(directory, steps[i].words) != steps[i].inside)
			fail_msg("the runner is wrong about %s", steps[i].words);
		strmap_finish(&s.params);
	}
	dir_remove(directory);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(names_every_error),
		cmocka_unit_test(wide_lines_are_named),
		cmocka_unit_test(server_and_runner_agree),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
