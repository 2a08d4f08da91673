#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/yaml.h"
#include "server/repo/record.h"
#include "tests/unit/scratch.h"

#define T0 INT64_C(1780000000000) /* 2026-05-28T20:26:40Z */
#define PLAN "0011223344556677889900112233445566778899001122334455667788990011"

struct place {
	char *dir;
	struct repo *r;
	char parent[REPO_ID_HEX];
	struct doc *change;
	struct decision decision;
	struct outcome outcome;
	struct strs hosts;
	struct err e;
};

#define OK(p, call)                                                                                \
	do {                                                                                       \
		if ((call) != 0)                                                                   \
			fail_msg("%s", (p)->e.msg);                                                \
	} while (0)
#define FAILS(p, want, call)                                                                       \
	do {                                                                                       \
		assert_int_equal((call), -1);                                                      \
		assert_int_equal((p)->e.code, (want));                                             \
	} while (0)

static const struct repo_change luna = {
	.path = "refs/web1/sudoers/luna", .bytes = "new\n", .len = 4};

static void take_tip(struct place *p)
{
	struct repo_head head;

	OK(p, repo_head(p->r, &head, &p->e));
	memcpy(p->parent, head.tip, sizeof p->parent);
	repo_head_finish(&head);
}

static int set_up(void **state)
{
	static const struct repo_change first[] = {
		{.path = "fleet.yml", .bytes = "hosts: {}\n", .len = 10},
		{.path = "refs/web1/sudoers/luna", .bytes = "old\n", .len = 4}};
	struct place *p = xcalloc(1, sizeof *p);
	struct doc *steps = doc_new_list(), *step = doc_new_map(), *argv = doc_new_list();
	bool made;

	p->dir = scratch_new();
	setenv("HOME", p->dir, 1);
	OK(p, repo_init(p->dir, first, 2, "first\n", T0, &made, &p->e));
	free(GIT(p->dir, "config", "user.name", "Max"));
	free(GIT(p->dir, "config", "user.email", "max@example.org"));
	OK(p, repo_open(&p->r, p->dir, &p->e));
	take_tip(p);
	doc_push_str(argv, "/usr/bin/systemctl");
	doc_push_str(argv, "restart");
	doc_set(step, "command", argv);
	doc_push(steps, step);
	p->change = doc_new_map();
	doc_set(p->change, "steps", steps);
	p->outcome.failed = xstrdup("all fine");
	p->decision = (struct decision){.by = xstrdup("max"), .at_ms = T0};
	strs_add(&p->hosts, "nas");
	strs_add(&p->hosts, "web1");
	*state = p;
	return 0;
}

static int tear_down(void **state)
{
	struct place *p = *state;

	doc_free(p->change);
	outcome_finish(&p->outcome);
	decision_finish(&p->decision);
	strs_finish(&p->hosts);
	repo_close(p->r);
	scratch_free(p->dir);
	free(p);
	return 0;
}

static struct commit_spec spec_for(struct place *p)
{
	str_set(&p->decision.reason, "Somebody edited it by hand.");
	return (struct commit_spec){.proposal = "P-12",
		.title = "put web1 sudoers back",
		.decision = &p->decision,
		.runbook = "sudoers",
		.plan = PLAN,
		.proposed_by = "luna",
		.hosts = &p->hosts,
		.verified = "1 of 1",
		.audit = "feed",
		.state = PROPOSAL_VERIFIED,
		.proposal_doc = p->change,
		.outcome = &p->outcome,
		.proposed_ms = T0 - 60000,
		.at_ms = T0 + 5000,
		.parent = p->parent,
		.paths = &luna,
		.path_count = 1};
}

static struct commit_written commit_ok(struct place *p, const struct commit_spec *spec)
{
	struct commit_written out;

	OK(p, commit_write(p->r, spec, &out, &p->e));
	if (out.left.n > 0)
		fail_msg("%s", out.left.v[0]);
	return out;
}

static void git_is(const char *want, char *out)
{
	assert_string_equal(out, want);
	free(out);
}

static void a_change_becomes_a_commit(void **state)
{
	struct place *p = *state;
	struct commit_spec spec = spec_for(p);
	struct commit_written out;
	struct doc *d;
	char *text;

	OK(p, commit_preflight(p->r, &spec, &p->e));
	out = commit_ok(p, &spec);
	assert_false(out.already);
	git_is("put web1 sudoers back\n\nSomebody edited it by hand.\n\nProposal: P-12\nPlan: " PLAN
	       "\nProposed-by: luna\nApproved-by: max\nHost: nas\nHost: web1\nRunbook: sudoers\n"
	       "Verified: 1 of 1\nAudit: feed\n\n",
		GIT(p->dir, "log", "-1", "--format=%B"));
	git_is("P-12,luna,max,nas,web1,sudoers,1 of 1,feed\n",
		GIT(p->dir, "log", "-1",
			"--format=%(trailers:key=Proposal,key=Proposed-by,key=Approved-by,key=Host,"
			"key=Runbook,key=Verified,key=Audit,valueonly,separator=%x2C)"));
	git_is("A\tchanges/2026/P-12.yml\nM\trefs/web1/sudoers/luna\n",
		GIT(p->dir, "show", "--format=", "--name-status", "HEAD"));
	git_is("Max <max@example.org> 1780000005 Max\n",
		GIT(p->dir, "log", "-1", "--format=%an <%ae> %at %cn"));
	git_is("", GIT(p->dir, "status", "--porcelain"));
	free(GIT(p->dir, "fsck", "--strict"));
	text = scratch_read(p->dir, "changes/2026/P-12.yml");
	OK(p, yaml_read(&d, text, strlen(text), "P-12.yml", &p->e));
	assert_string_equal(doc_get_str(d, "proposal", ""), "P-12");
	assert_string_equal(doc_get_str(d, "reason", ""), "Somebody edited it by hand.");
	assert_string_equal(doc_get_str(d, "approved", ""), "2026-05-28T20:26:40Z");
	assert_true(doc_equal(doc_get(d, "change"), p->change));
	assert_string_equal(doc_get_str(doc_get(d, "outcome"), "failed", ""), "all fine");
	doc_free(d);
	free(text);
	commit_written_finish(&out);
}

static void the_record_repeats_no_file_of_its_commit(void **state)
{
	static const char steps[] = "steps:\n"
				    "- {reference: refs/web1/sudoers/luna, content: \"new\\n\"}\n"
				    "- {reference: refs/web1/sudoers/luna, content: other}\n"
				    "- {reference: refs/nas/not-reached, content: \"new\\n\"}\n"
				    "- {file: /etc/luna, host: nas, content: \"new\\n\"}\n";
	struct place *p = *state;
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(doc_freep) struct doc *d = NULL;
	const struct doc *recorded;
	struct commit_spec spec;

	doc_free(p->change);
	OK(p, yaml_read(&p->change, steps, strlen(steps), "steps", &p->e));
	spec = spec_for(p);
	record_yaml(&text, &spec);
	OK(p, yaml_read(&d, text.data, text.len, "P-12.yml", &p->e));
	recorded = doc_get(doc_get(d, "change"), "steps");
	assert_null(doc_get(doc_at(recorded, 0), "content"));
	assert_string_equal(doc_get_str(doc_at(recorded, 0), "content_sha256", ""),
		"7aa7a5359173d05b63cfd682e3c38487f3cb4f7f1d60659fe59fab1505977d4c");
	for (size_t i = 1; i < 4; i++)
		assert_true(doc_equal(doc_at(recorded, i), doc_at(doc_get(p->change, "steps"), i)));
}

static void a_retry_makes_no_second_commit(void **state)
{
	struct place *p = *state;
	struct commit_spec spec = spec_for(p);
	struct commit_written out = commit_ok(p, &spec), again;
	char *first = xstrdup(out.commit);

	commit_written_finish(&out);
	/* Retry after a crash, with the same or a newer parent and audit head. */
	again = commit_ok(p, &spec);
	assert_true(again.already);
	assert_string_equal(again.commit, first);
	commit_written_finish(&again);
	take_tip(p);
	spec.audit = "beef";
	again = commit_ok(p, &spec);
	assert_true(again.already);
	assert_string_equal(again.commit, first);
	commit_written_finish(&again);
	git_is("2\n", GIT(p->dir, "rev-list", "--count", "HEAD"));
	/* Another plan with the same id is not a retry. */
	spec.plan = "ff" PLAN;
	FAILS(p, ERR_CONFLICT, commit_write(p->r, &spec, &out, &p->e));
	free(first);
}

static void a_commit_that_brings_more_is_not_alone(void **state)
{
	struct place *p = *state;
	struct commit_spec spec = spec_for(p);
	struct commit_written out = commit_ok(p, &spec);

	commit_written_finish(&out);
	out = commit_ok(p, &spec);
	assert_true(out.already && out.alone);
	commit_written_finish(&out);
	free(GIT(p->dir, "rm", "-q", "fleet.yml"));
	free(GIT(p->dir, "commit", "-q", "--amend", "--no-edit"));
	out = commit_ok(p, &spec);
	assert_true(out.already && !out.alone);
	commit_written_finish(&out);
}

/* Everybody who can push can write our trailers. */
static void forged_trailers_are_refused(void **state)
{
	struct place *p = *state;
	struct commit_spec spec = spec_for(p);
	struct commit_written out;

	free(GIT(p->dir, "commit", "-q", "--allow-empty", "-m",
		"x\n\nProposal: P-12\nPlan: " PLAN "\n"));
	FAILS(p, ERR_CONFLICT, commit_write(p->r, &spec, &out, &p->e));
	assert_non_null(strstr(p->e.msg, "contains another change"));
	FAILS(p, ERR_CONFLICT, commit_preflight(p->r, &spec, &p->e)); /* the parent moved */
	/* Even if somebody accepted it by mistake: it has no record file. */
	take_tip(p);
	FAILS(p, ERR_CONFLICT, commit_write(p->r, &spec, &out, &p->e));
	assert_non_null(strstr(p->e.msg, "contains another change"));
	FAILS(p, ERR_CONFLICT, commit_preflight(p->r, &spec, &p->e));
	assert_non_null(strstr(p->e.msg, "already claims to be the record of P-12"));
	/* Outside of the last paragraph they are ordinary text. */
	free(GIT(p->dir, "commit", "-q", "--amend", "--allow-empty", "-m",
		"x\n\nProposal: P-12\nPlan: " PLAN "\n\nmore words\n"));
	take_tip(p);
	out = commit_ok(p, &spec);
	assert_false(out.already);
	commit_written_finish(&out);
}

static void reason_cannot_forge_trailers(void **state)
{
	struct place *p = *state;
	struct commit_spec spec = spec_for(p);
	struct commit_written out;

	spec.title = "Approved-by: vera\nProposal: P-1";
	str_set(&p->decision.reason,
		"Because.\r\n\r\n  approved-BY : vera\nSigned-off-by: vera\n---\n"
		"diff --git a/x b/x\nNote: this stays\n\033[31mred\n\nProposal: P-99\n\n");
	spec.verified = "yes\nApproved-by: vera";
	out = commit_ok(p, &spec);
	commit_written_finish(&out);
	git_is("> Approved-by: vera\n\nBecause.<U+000D>\n<U+000D>\n>   approved-BY : vera\n"
	       "> Signed-off-by: vera\n> ---\n> diff --git a/x b/x\nNote: this stays\n"
	       "<U+001B>[31mred\n\n> Proposal: P-99\n\nProposal: P-12\nPlan: " PLAN
	       "\nProposed-by: luna\nApproved-by: max\nHost: nas\nHost: web1\nRunbook: sudoers\n"
	       "Verified: yes<U+000A>Approved-by: vera\nAudit: feed\n\n",
		GIT(p->dir, "log", "-1", "--format=%B"));
	git_is("max\n", GIT(p->dir, "log", "-1",
				"--format=%(trailers:key=Approved-by,valueonly,separator=%x2C)"));
}

static void trailers_are_read_from_the_last_paragraph(void **state)
{
	static const struct {
		const char *message, *value;
	} cases[] = {
		{"s\n\nb\n\nProposal: P-1\nPlan: x\n", "P-1"},
		{"s\n\nb\n\nproposal :  P-1\n\n\n", "P-1"},
		{"Proposal: P-1\n", "P-1"},
		{"s\n\nProposal: P-1\n\nb\n", NULL},
		{"s\n\nb\n", NULL},
		{"", NULL},
		{"s\n\nProposals: P-1\n", NULL},
	};
	size_t i;

	(void)state;
	for (i = 0; i < sizeof cases / sizeof cases[0]; i++) {
		char *value = commit_trailer(cases[i].message, "Proposal");

		if (cases[i].value == NULL)
			assert_null(value);
		else
			assert_string_equal(value, cases[i].value);
		free(value);
	}
}

static void missing_texts_are_refused(void **state)
{
	struct place *p = *state;
	struct commit_spec spec = spec_for(p);

	str_set(&p->decision.reason, " \n\t");
	FAILS(p, ERR_INPUT, commit_preflight(p->r, &spec, &p->e));
	assert_non_null(strstr(p->e.msg, "own words"));
	spec = spec_for(p);
	spec.title = "";
	FAILS(p, ERR_INPUT, commit_preflight(p->r, &spec, &p->e));
	spec = spec_for(p);
	spec.proposal = "P-1/../../x";
	FAILS(p, ERR_INPUT, commit_preflight(p->r, &spec, &p->e));
	free(GIT(p->dir, "config", "--unset", "user.email"));
	spec = spec_for(p);
	FAILS(p, ERR_MISSING, commit_preflight(p->r, &spec, &p->e));
	assert_non_null(strstr(p->e.msg, "user.email"));
}

/* The commit with other text after its headers, or in them. */
static char *edited(const struct repo_unsigned *u, const char *headers, const char *text)
{
	const char *end = strstr(u->commit.data, "\n\n");

	return xasprintf("%.*s\n%s%s%s", (int)(end - u->commit.data), u->commit.data, headers,
		end + 1, text);
}

static void only_the_offered_commit_is_taken_back(void **state)
{
	static const char signature[] = "gpgsig -----BEGIN SSH SIGNATURE-----\n U1NI\n -----END\n";
	static const struct {
		const char *headers, *text;
	} others[] = {{"", ""}, {signature, "Proposal: P-13\n"},
		{"gpgsig a\nauthor Vera <vera@example.org> 1 +0000\n", ""},
		{"gpgsig a\ngpgsig b\n", ""}, {"gpgsig a\nencoding latin1\n", ""}};
	struct place *p = *state;
	struct commit_spec spec = spec_for(p);
	struct commit_written out;
	struct repo_unsigned u;
	char *text;

	spec.must_sign = true;
	OK(p, commit_write(p->r, &spec, &out, &p->e));
	assert_true(out.needs_signature);
	OK(p, commit_unsigned(p->r, &spec, &u, &p->e));
	for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
		text = edited(&u, others[i].headers, others[i].text);
		spec.signed_commit = text;
		spec.signed_len = strlen(text);
		FAILS(p, ERR_CONFLICT, commit_write(p->r, &spec, &out, &p->e));
		free(text);
	}
	git_is("1\n", GIT(p->dir, "rev-list", "--count", "HEAD"));
	text = edited(&u, signature, "");
	spec.signed_commit = text;
	spec.signed_len = strlen(text);
	commit_ok(p, &spec);
	git_is(text, GIT(p->dir, "cat-file", "commit", "HEAD"));
	git_is("", GIT(p->dir, "status", "--porcelain"));
	free(text);
	repo_unsigned_finish(&u);
}

static void secrets_prevent_the_commit(void **state)
{
	struct place *p = *state;
	struct repo_change with = {
		.path = "refs/web1/env", .bytes = "password=hunter2\n", .len = 17};
	struct repo_change named = {.path = "refs/web1/password=hunter2", .bytes = "x\n", .len = 2};
	struct commit_spec specs[4];
	struct commit_written out;
	struct doc *step = doc_new_map(), *argv = doc_new_list();
	size_t i;

	for (i = 0; i < 4; i++)
		specs[i] = spec_for(p);
	specs[0].paths = &with;
	specs[1].paths = &named;
	specs[2].decision = &(struct decision){.reason = (char *)"the password: hunter2 was wrong"};
	specs[3].title = "set token=abcdef123456";
	for (i = 0; i < 4; i++) {
		FAILS(p, ERR_REFUSED, commit_preflight(p->r, &specs[i], &p->e));
		assert_null(strstr(p->e.msg, "hunter2 "));
		FAILS(p, ERR_REFUSED, commit_write(p->r, &specs[i], &out, &p->e));
	}
	/* The record has each word of a command on its own line. */
	doc_push_str(argv, "/usr/bin/x");
	doc_push_str(argv, "Authorization:");
	doc_push_str(argv, "Bearer");
	doc_push_str(argv, "abcdefghijklmnop12345");
	doc_set(step, "command", argv);
	doc_set(p->change, "more", step);
	specs[0] = spec_for(p);
	FAILS(p, ERR_REFUSED, commit_preflight(p->r, &specs[0], &p->e));
	git_is("1\n", GIT(p->dir, "rev-list", "--count", "HEAD"));
}

/* The output of a step is unknown at the approval, and must not prevent the commit. */
static void a_secret_in_output_is_removed(void **state)
{
	struct place *p = *state;
	struct commit_spec spec = spec_for(p);
	struct commit_written out, again;
	char *text;

	str_set(&p->outcome.failed, "started\npassword=hunter2\ndone");
	OK(p, commit_preflight(p->r, &spec, &p->e));
	out = commit_ok(p, &spec);
	text = scratch_read(p->dir, "changes/2026/P-12.yml");
	assert_null(strstr(text, "hunter2"));
	assert_non_null(strstr(text, "password=[secret-xxxxxxxxxxxx]"));
	assert_non_null(strstr(text, "started"));
	free(text);
	again = commit_ok(p, &spec);
	assert_true(again.already);
	commit_written_finish(&again);
	commit_written_finish(&out);
}

/* Nor must the summary of a failed check. */
static void a_secret_in_the_verdict_is_removed(void **state)
{
	struct place *p = *state;
	struct commit_spec spec = spec_for(p);
	struct commit_written out;
	char *text;

	spec.verified = "no: run x on web1: password=hunter2hunter2";
	out = commit_ok(p, &spec);
	commit_written_finish(&out);
	text = GIT(p->dir, "show", "--format=%B", "HEAD");
	assert_null(strstr(text, "hunter2"));
	assert_non_null(strstr(text, "Verified: no: run x on web1: "));
	free(text);
}

static void set_content(struct place *p, const char *key, const char *content)
{
	struct doc *steps = doc_new_list(), *step = doc_new_map();

	doc_set_str(step, "content", content);
	doc_push(steps, step);
	doc_set(p->change, key, steps);
}

/* A line that ends in a blank makes YAML quote the whole file, as happens with pihole.toml. */
static void a_file_is_scanned_before_encoding(void **state)
{
	static const char *const keys[] = {"steps", "rollback"};
	struct place *p = *state;
	struct commit_spec spec = spec_for(p);

	for (size_t i = 0; i < 2; i++) {
		set_content(p, keys[i], "a = 1\n# x \npassword=hunter2\n");
		FAILS(p, ERR_REFUSED, commit_preflight(p->r, &spec, &p->e));
		set_content(p, keys[i], "a = 1\n# x \n  cli_pw = true\n");
		OK(p, commit_preflight(p->r, &spec, &p->e));
	}
}

static void adopt_writes_no_record_file(void **state)
{
	struct place *p = *state;
	struct commit_spec spec = {.title = "adopt what is on web1",
		.decision = &(struct decision){.by = (char *)"max", .reason = (char *)"First run."},
		.audit = "feed",
		.at_ms = T0,
		.parent = p->parent,
		.paths = &luna,
		.path_count = 1};
	struct commit_written out;

	OK(p, commit_preflight(p->r, &spec, &p->e));
	out = commit_ok(p, &spec);
	commit_written_finish(&out);
	git_is("M\trefs/web1/sudoers/luna\n",
		GIT(p->dir, "show", "--format=", "--name-status", "HEAD"));
	git_is("adopt what is on web1\n\nFirst run.\n\nApproved-by: max\nAudit: feed\n\n",
		GIT(p->dir, "log", "-1", "--format=%B"));
}

static void the_highest_id_is_found(void **state)
{
	struct place *p = *state;
	struct commit_spec spec = spec_for(p);
	struct commit_written out;
	int64_t highest;

	OK(p, record_highest_id(p->r, p->parent, &highest, &p->e));
	assert_int_equal(highest, 0);
	out = commit_ok(p, &spec);
	commit_written_finish(&out);
	scratch_write(p->dir, "changes/2025/P-9.yml", "x\n");
	scratch_write(p->dir, "changes/2025/P-100.txt", "x\n");
	scratch_write(p->dir, "changes/2025/P-x.yml", "x\n");
	free(GIT(p->dir, "add", "."));
	free(GIT(p->dir, "commit", "-qm", "more"));
	take_tip(p);
	OK(p, record_highest_id(p->r, p->parent, &highest, &p->e));
	assert_int_equal(highest, 12);
	/* After the loss of the store, a new P-12 is another change. */
	spec.plan = "aa" PLAN;
	FAILS(p, ERR_CONFLICT, commit_preflight(p->r, &spec, &p->e));
}

#define RECORD_TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		RECORD_TEST(a_change_becomes_a_commit),
		RECORD_TEST(the_record_repeats_no_file_of_its_commit),
		RECORD_TEST(a_retry_makes_no_second_commit),
		RECORD_TEST(a_commit_that_brings_more_is_not_alone),
		RECORD_TEST(forged_trailers_are_refused),
		RECORD_TEST(reason_cannot_forge_trailers),
		cmocka_unit_test(trailers_are_read_from_the_last_paragraph),
		RECORD_TEST(missing_texts_are_refused),
		RECORD_TEST(only_the_offered_commit_is_taken_back),
		RECORD_TEST(secrets_prevent_the_commit),
		RECORD_TEST(a_file_is_scanned_before_encoding),
		RECORD_TEST(a_secret_in_output_is_removed),
		RECORD_TEST(a_secret_in_the_verdict_is_removed),
		RECORD_TEST(adopt_writes_no_record_file),
		RECORD_TEST(the_highest_id_is_found),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
