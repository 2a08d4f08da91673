#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "model/permissions.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/diff.h"
#include "model/finding/finding.h"
#include "model/finding/sample.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"
#include "model/proposal/proposal.h"
#include "model/proposal/review.h"
#include "model/proposal/target.h"
#include "model/snapshot.h"

#define COUNT(a) (sizeof(a) / sizeof *(a))

/* Every enum's names are there, differ, and read back as themselves. */
#define NAMES_TEST(type, prefix, count)                                                            \
	static void prefix##_names_go_there_and_back(void **state)                                 \
	{                                                                                          \
		(void)state;                                                                       \
		for (int i = 0; i < (count); i++) {                                                \
			enum type got = (enum type)((i + 1) % (count));                            \
                                                                                                   \
			assert_non_null(prefix##_name((enum type)i));                              \
			assert_true(prefix##_parse(prefix##_name((enum type)i), &got));            \
			assert_int_equal(got, i);                                                  \
		}                                                                                  \
		enum type same = (enum type)1;                                                     \
                                                                                                   \
		assert_false(prefix##_parse("nonsense", &same));                                   \
		assert_false(prefix##_parse(NULL, &same));                                         \
		assert_int_equal(same, 1);                                                         \
	}

NAMES_TEST(read_type, read_type, READ_TYPE_COUNT)
NAMES_TEST(pane, pane, PANE_COUNT)
NAMES_TEST(finding_state, finding_state, FINDING_STATE_COUNT)
NAMES_TEST(finding_condition, finding_condition, CONDITION_COUNT)
NAMES_TEST(identity, identity, IDENTITY_COUNT)
NAMES_TEST(proposal_state, proposal_state, PROPOSAL_STATE_COUNT)
NAMES_TEST(action, action, ACTION_COUNT)
NAMES_TEST(sample_status, sample_status, SAMPLE_STATUS_COUNT)
NAMES_TEST(review_type, review_type, REVIEW_TYPE_COUNT)
NAMES_TEST(role, role, ROLE_COUNT)

static void the_moves_are_these_and_no_others(void **state)
{
	static const struct {
		const char *from, *to;
	} rows[] = {
		{"proposed", "approved rejected withdrawn outdated expired answered"},
		{"answered", ""},
		{"outdated", "proposed rejected withdrawn expired"},
		{"approved", "applying rejected outdated expired"},
		{"applying", "applied failed outdated interrupted"},
		{"applied", "wave-done verified failed held"},
		{"wave-done", "applying partial"},
		{"verified", "committed uncommitted"},
		{"uncommitted", "committed"},
		{"failed", "rolled-back partial held"},
		{"interrupted", "held"},
		{"held", "resolved"},
		{"resolved", ""},
		{"committed", ""},
		{"rejected", ""},
		{"withdrawn", ""},
		{"expired", ""},
		{"rolled-back", ""},
		{"partial", ""},
	};

	(void)state;
	assert_int_equal(COUNT(rows), PROPOSAL_STATE_COUNT);
	for (size_t i = 0; i < COUNT(rows); i++) {
		enum proposal_state from;
		struct strs to = {0};

		assert_true(proposal_state_parse(rows[i].from, &from));
		strs_split(&to, rows[i].to, ' ');
		assert_int_equal(proposal_state_is_final(from), to.n == 0);
		for (int s = 0; s < PROPOSAL_STATE_COUNT; s++) {
			const char *name = proposal_state_name((enum proposal_state)s);

			if (proposal_may_move(from, (enum proposal_state)s) != strs_has(&to, name))
				fail_msg("%s -> %s", rows[i].from, name);
		}
		strs_finish(&to);
	}
}

/* Applying follows only an approval or a verified wave, and an approval only a proposal. */
static void nothing_is_applied_without_approval(void **state)
{
	(void)state;
	for (int s = 0; s < PROPOSAL_STATE_COUNT; s++) {
		assert_int_equal(proposal_may_move((enum proposal_state)s, PROPOSAL_APPLYING),
			s == PROPOSAL_APPROVED || s == PROPOSAL_WAVE_DONE);
		assert_int_equal(proposal_may_move((enum proposal_state)s, PROPOSAL_APPROVED),
			s == PROPOSAL_PROPOSED);
	}
	assert_false(proposal_may_move(PROPOSAL_STATE_COUNT, PROPOSAL_APPLYING));
	assert_false(proposal_may_move(PROPOSAL_PROPOSED, PROPOSAL_STATE_COUNT));
}

static void some_states_wait_for_a_person(void **state)
{
	static const enum proposal_state waits[] = {PROPOSAL_PROPOSED, PROPOSAL_OUTDATED,
		PROPOSAL_HELD, PROPOSAL_INTERRUPTED, PROPOSAL_UNCOMMITTED};
	size_t n = 0;

	(void)state;
	for (size_t i = 0; i < COUNT(waits); i++)
		assert_true(proposal_state_waits(waits[i]));
	for (int s = 0; s < PROPOSAL_STATE_COUNT; s++)
		n += proposal_state_waits((enum proposal_state)s);
	assert_int_equal(n, COUNT(waits));
}

static void the_scratch_dir_ends_at_its_dir(void **state)
{
	static const struct {
		const char *path;
		bool inside;
	} cases[] = {
		{"/home/max/scratch/a", true},
		{"/home/max/scratch/a/b.conf", true},
		{"/home/max/scratch", false},
		{"/home/max/scratch/", false},
		{"/home/max/scratch/../x", false},
		{"/home/max/scratches/a", false},
		{"/etc/passwd", false},
		{"home/max/scratch/a", false},
		{NULL, false},
	};
	static char directory[] = "/home/max/scratch";
	struct host h = {.transport = TRANSPORT_LOCAL, .scratch_dir = directory};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++)
		assert_int_equal(host_in_scratch_dir(&h, cases[i].path), cases[i].inside);
	h.transport = TRANSPORT_SSH;
	assert_false(host_in_scratch_dir(&h, "/home/max/scratch/a"));
}

static void a_check_applies_by_tag_group_or_everywhere(void **state)
{
	static char name[] = "disk";
	struct check c = {.name = name};
	struct host h = {0};

	(void)state;
	strs_add(&h.tags, "linux");
	strs_add(&h.groups, "dns");
	assert_false(check_applies(&c, &h));
	strs_add(&c.tags, "web");
	assert_false(check_applies(&c, &h));
	strs_add(&c.tags, "linux");
	assert_true(check_applies(&c, &h));
	strs_finish(&c.tags);
	c.tags = (struct strs){0};
	strs_add(&c.groups, "dns");
	assert_true(check_applies(&c, &h));
	strs_add(&h.without, "disk");
	assert_false(check_applies(&c, &h));
	c.everywhere = true;
	assert_false(check_applies(&c, &h));
	strs_finish(&h.without);
	h.without = (struct strs){0};
	assert_true(check_applies(&c, &h));
	strs_finish(&c.groups);
	host_finish(&h);
}

static void worse_states_rank_higher(void **state)
{
	static const enum finding_state order[] = {FINDING_OK, FINDING_SUGGESTION, FINDING_EXCEPTED,
		FINDING_UNKNOWN, FINDING_DRIFT, FINDING_WARN, FINDING_UNREACHABLE, FINDING_CRIT};

	(void)state;
	assert_int_equal(COUNT(order), FINDING_STATE_COUNT);
	for (size_t i = 0; i < COUNT(order); i++)
		assert_int_equal(finding_state_rank(order[i]), i);
	for (int i = 0; i < FINDING_STATE_COUNT; i++) {
		assert_int_equal(strlen(finding_state_sign((enum finding_state)i, true)), 1);
		assert_true(strlen(finding_state_sign((enum finding_state)i, false)) >= 1);
	}
}

static void stale_past_three_intervals(void **state)
{
	struct finding f = {.at_ms = 1000, .every_ms = 100};

	(void)state;
	assert_false(finding_is_stale(&f, 1300));
	assert_true(finding_is_stale(&f, 1301));
	f.at_ms = 0;
	assert_false(finding_is_stale(&f, 1301));
}

static void requests_know_their_roles(void **state)
{
	(void)state;
	for (int r = 0; r < REQUEST_COUNT; r++) {
		assert_int_equal(request_parse(request_table[r].name), r);
		assert_false(request_allowed((enum request)r, ROLE_NONE));
		assert_false(request_allowed((enum request)r, ROLE_COUNT));
		assert_true(request_allowed((enum request)r, ROLE_OPERATOR));
	}
	assert_int_equal(request_parse("nonsense"), REQUEST_COUNT);
	assert_int_equal(request_parse(NULL), REQUEST_COUNT);
	assert_false(request_allowed(REQUEST_COUNT, ROLE_OPERATOR));
	assert_false(request_allowed(REQUEST_APPROVE, ROLE_AGENT));
	assert_false(request_allowed(REQUEST_APPROVE, ROLE_VIEWER));
	assert_false(request_allowed(REQUEST_PROPOSE, ROLE_VIEWER));
	assert_true(request_allowed(REQUEST_PROPOSE, ROLE_AGENT));
}

static void a_host_is_explained_by_a_finding_in_its_state(void **state)
{
	struct finding findings[] = {
		{.check = (char *)"disk", .state = FINDING_CRIT},
		{.check = (char *)"ports",
			.condition = CONDITION_NOT_CHECKED,
			.state = FINDING_UNKNOWN},
		{.check = (char *)"reachable", .state = FINDING_UNREACHABLE},
		{.check = (char *)"updates", .state = FINDING_UNKNOWN},
	};
	const struct snapshot s = {.findings = findings, .finding_count = COUNT(findings)};
	struct snap_host h = {.finding_count = COUNT(findings), .state = FINDING_UNREACHABLE};

	(void)state;
	assert_string_equal(snapshot_reason(&s, &h)->check, "reachable");
	h.state = FINDING_CRIT;
	assert_string_equal(snapshot_reason(&s, &h)->check, "disk");
	h.state = FINDING_UNKNOWN;
	assert_string_equal(snapshot_reason(&s, &h)->check, "updates");
	h.state = FINDING_UNREACHABLE; /* "reachable" may be excluded for this host */
	h.finding_count = 2;
	assert_null(snapshot_reason(&s, &h));
}

static void a_snapshot_finds_by_name(void **state)
{
	struct snapshot *s = xcalloc(1, sizeof *s);
	static const char *const hosts[] = {"web1", "nas"};

	(void)state;
	for (size_t i = 0; i < COUNT(hosts); i++) {
		struct snap_host *h = ARR_ADD(s->hosts, s->host_count, s->host_cap);
		struct finding *f = ARR_ADD(s->findings, s->finding_count, s->finding_cap);

		h->name = xstrdup(hosts[i]);
		h->first_finding = i;
		h->finding_count = 1;
		f->host = xstrdup(hosts[i]);
		f->check = xstrdup("disk");
	}
	s->hosts[1].finding_count = 9; /* past the end: never read */
	assert_ptr_equal(snapshot_host(s, "nas"), &s->hosts[1]);
	assert_null(snapshot_host(s, "web"));
	assert_ptr_equal(snapshot_finding(s, "nas", "disk"), &s->findings[1]);
	assert_null(snapshot_finding(s, "nas", "ports"));
	assert_null(snapshot_check(s, "disk"));
	assert_null(snapshot_proposal(s, "P-1"));
	snapshot_free(s);
	snapshot_free(NULL);
}

static void a_diff_counts_its_lines(void **state)
{
	struct diff *d = xcalloc(1, sizeof *d);

	(void)state;
	diff_add(d, DIFF_REMOVED, 1, 0, "abc", 2);
	diff_add(d, DIFF_ADDED, 0, 1, "x", 1);
	diff_add(d, DIFF_ADDED, 0, 2, "y", 1);
	assert_int_equal(d->removed, 1);
	assert_int_equal(d->added, 2);
	assert_string_equal(d->lines[0].text, "ab");
	diff_free(d);
}

static void a_target_differs_by_its_text_alone(void **state)
{
	char same[] = "mode 0644", one[] = "1", two[] = "2";
	struct target bound = {.state = same, .text = one}, now = bound;
	char *why;

	(void)state;
	assert_null(target_difference(&bound, &now));
	now.text = two;
	why = target_difference(&bound, &now);
	assert_string_equal(why, "its text changed");
	free(why);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(read_type_names_go_there_and_back),
		cmocka_unit_test(pane_names_go_there_and_back),
		cmocka_unit_test(finding_state_names_go_there_and_back),
		cmocka_unit_test(finding_condition_names_go_there_and_back),
		cmocka_unit_test(identity_names_go_there_and_back),
		cmocka_unit_test(proposal_state_names_go_there_and_back),
		cmocka_unit_test(action_names_go_there_and_back),
		cmocka_unit_test(sample_status_names_go_there_and_back),
		cmocka_unit_test(review_type_names_go_there_and_back),
		cmocka_unit_test(role_names_go_there_and_back),
		cmocka_unit_test(the_moves_are_these_and_no_others),
		cmocka_unit_test(nothing_is_applied_without_approval),
		cmocka_unit_test(some_states_wait_for_a_person),
		cmocka_unit_test(the_scratch_dir_ends_at_its_dir),
		cmocka_unit_test(a_check_applies_by_tag_group_or_everywhere),
		cmocka_unit_test(worse_states_rank_higher),
		cmocka_unit_test(stale_past_three_intervals),
		cmocka_unit_test(requests_know_their_roles),
		cmocka_unit_test(a_host_is_explained_by_a_finding_in_its_state),
		cmocka_unit_test(a_snapshot_finds_by_name),
		cmocka_unit_test(a_diff_counts_its_lines),
		cmocka_unit_test(a_target_differs_by_its_text_alone),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
