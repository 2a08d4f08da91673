#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/mem.h"
#include "config/policy.h"
#include "tests/unit/step_types.h"

#define COUNT(a) (sizeof(a) / sizeof *(a))

static struct fleet *small_fleet(void)
{
	struct fleet *f = xcalloc(1, sizeof *f);

	ARR_ADD(f->hosts, f->host_count, f->host_cap)->name = xstrdup("here");
	strs_add(&f->groups, "dns");
	return f;
}

static void reads_a_whole_policy(void **state)
{
	static const char text[] =
		"freeze: true\nfreeze_reason: holidays\nexpires: 2h\nrules:\n"
		"  - {name: sudoers, types: [file], paths: [/etc/sudoers.d/*], action: typed}\n"
		"  - {name: rest, hosts: [here], groups: [dns], tags: [web], destructive: true, "
		"action: forbid}\n";
	struct fleet *f = small_fleet();
	struct policy *p;
	struct err e = {0};

	(void)state;
	if (policy_read(&p, text, sizeof text - 1, "policy.yml", f, shipped_types(), &e))
		fail_msg("%s", e.msg);
	assert_true(p->freeze);
	assert_string_equal(p->freeze_reason, "holidays");
	assert_int_equal(p->expires_default_ms, 7200000);
	assert_int_equal(p->rule_count, 2);
	assert_string_equal(p->rules[0].scope.paths.v[0], "/etc/sudoers.d/*");
	assert_int_equal(p->rules[0].action, ACTION_TYPED);
	assert_int_equal(p->rules[1].action, ACTION_FORBID);
	assert_true(p->rules[1].scope.destructive);
	policy_free(p);
	fleet_free(f);
}

static void an_empty_policy_has_no_rules(void **state)
{
	struct policy *p;
	struct err e = {0};

	(void)state;
	assert_int_equal(policy_read(&p, "", 0, "policy.yml", NULL, shipped_types(), &e), 0);
	assert_int_equal(p->rule_count, 0);
	assert_false(p->freeze);
	assert_int_equal(p->expires_default_ms, 3 * 86400000);
	policy_free(p);
}

static void names_every_error(void **state)
{
	static const struct {
		const char *text, *message;
	} cases[] = {
		{"[]", "p:1:1: the policy must be a map"},
		{"freez: true\n",
			"p:1:1: unknown key \"freez\" in the policy: did you mean \"freeze\"?"},
		{"freeze: 1\n", "p:1:9: freeze in the policy must be true or false, not a number"},
		{"expires: 30d\n", "p:1:10: expires in the policy must be a time"},
		{"rules: {}\n", "p:1:8: rules in the policy must be a list, not a map"},
		{"rules: [{}]\n", "p:1:9: rule 1 has no name"},
		{"rules: [{name: x}]\n", "p:1:9: rule 1 has no action"},
		{"rules: [{name: x, action: aprove}]\n",
			"p:1:27: action in rule 1 is \"aprove\": did you mean "
			"\"approve\"?"},
		{"rules: [{name: x, action: typed, types: [files]}]\n",
			"p:1:42: rule 1 names the step type \"files\""},
		{"rules: [{name: x, action: typed, types: []}]\n",
			"p:1:41: types in rule 1 is an empty list"},
		{"rules: [{name: x, action: typed, hosts: [web9]}]\n",
			"p:1:42: rule 1 names the host \"web9\""},
		{"rules: [{name: x, action: typed, groups: [d]}]\n",
			"p:1:43: rule 1 names the group \"d\""},
		{"rules: [{name: x, action: typed, paths: [../x]}]\n",
			"p:1:42: paths in rule 1 must be"},
		{"rules: [{name: x, action: typed, path: [x]}]\n",
			"p:1:34: unknown key \"path\" in rule 1: did "
			"you mean \"paths\"?"},
	};
	struct fleet *f = small_fleet();

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct policy *p;
		struct err e = {0};
		const char *want = cases[i].message;

		if (!policy_read(
			    &p, cases[i].text, strlen(cases[i].text), "p", f, shipped_types(), &e))
			fail_msg("taken: %s", cases[i].text);
		assert_null(p);
		if (strncmp(e.msg, want, strlen(want)))
			fail_msg("%s\ngave: %s\nwant: %s", cases[i].text, e.msg, want);
	}
	fleet_free(f);
}

#define AUTO_TERMS "budget: {host: 1/1h, all: 5/1d}, expires: 2027-03-18"
#define AUTO_FILE(path) "groups: [web], types: [file], from: reference, paths: ['" path "'], "
#define AUTO_UNIT(unit) "groups: [web], types: [unit], units: ['" unit "'], "

static void auto_is_narrow(void **state)
{
	static const char *const cases[][2] = {
		{AUTO_FILE("/etc/motd") AUTO_TERMS, NULL},
		{AUTO_FILE("/etc/spamassassin/local.cf") AUTO_TERMS, NULL},
		{AUTO_UNIT("nginx.service") AUTO_TERMS, NULL},
		{AUTO_FILE("/etc/sudoers.d/x") AUTO_TERMS, "cannot be auto"},
		{AUTO_FILE("/usr/local/etc/sudoers") AUTO_TERMS, "cannot be auto"},
		{AUTO_FILE("/usr/etc/pam.d/su") AUTO_TERMS, "cannot be auto"},
		{AUTO_FILE("/etc/x/../shadow") AUTO_TERMS, "cannot be auto"},
		{AUTO_FILE("/etc/./shadow") AUTO_TERMS, "cannot be auto"},
		{AUTO_FILE("/etc/s?dow") AUTO_TERMS, "cannot be auto"},
		{AUTO_FILE("/srv/ops/policy.yml") AUTO_TERMS, "cannot be auto"},
		{AUTO_FILE("/etc/opsdeck/serve.yml") AUTO_TERMS, "cannot be auto"},
		{AUTO_UNIT("sshd@1.service") AUTO_TERMS, "cannot be auto"},
		{AUTO_UNIT("opsdeck.service") AUTO_TERMS, "cannot be auto"},
		{AUTO_UNIT("*.service") AUTO_TERMS, "cannot be auto"},
		{AUTO_UNIT("backup.timer") AUTO_TERMS, "cannot be auto"},
		{"groups: [web], types: [command], " AUTO_TERMS, "auto needs `types"},
		{"groups: [web], types: [file], paths: [/etc/motd], " AUTO_TERMS,
			"from: reference"},
		{"hosts: [a], " AUTO_FILE("/etc/motd") AUTO_TERMS, "one group or one host"},
		{AUTO_FILE("/etc/motd") "expires: 2027-03-18", "needs a budget"},
		{AUTO_FILE("/etc/motd") "budget: {host: 1/1h, all: 5/1d}", "needs a date"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf text = {0};
		struct err e = {0};
		struct policy *p;
		int rc;

		buf_addf(&text, "rules: [{name: x, action: auto, %s}]", cases[i][0]);
		rc = policy_read(&p, buf_str(&text), text.len, "p", NULL, shipped_types(), &e);
		if (cases[i][1] ? !strstr(e.msg, cases[i][1]) : rc != 0)
			fail_msg("%s\ngave: %s", cases[i][0], e.msg);
		policy_free(p);
		buf_finish(&text);
	}
}

static void adds_a_rule_to_any_layout(void **state)
{
	static const char rule[] = "{name: x, action: auto, " AUTO_FILE("/etc/motd") AUTO_TERMS "}";
	static const char *const texts[] = {"", "freeze: false", "rules: []\nlimits: []\n",
		"rules: # mine\n- name: a\n  action: typed\n",
		"rules:\n # c\n    - {name: a, action: typed}"};
	struct buf out = {0};
	struct err e = {0};

	(void)state;
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
		assert_int_equal(policy_add_rule(&out, texts[i], rule, &e), 0);
		assert_true(!strstr(texts[i], "typed") || strstr(buf_str(&out), "typed"));
		buf_reset(&out);
	}
	assert_int_equal(
		policy_add_rule(&out, "rules: [{name: a, action: typed}]\n", rule, &e), -1);
	buf_reset(&out);
	assert_int_equal(policy_add_rule(&out, "{rules: [], freeze: true}\n", rule, &e), -1);
	buf_finish(&out);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reads_a_whole_policy),
		cmocka_unit_test(an_empty_policy_has_no_rules),
		cmocka_unit_test(names_every_error),
		cmocka_unit_test(auto_is_narrow),
		cmocka_unit_test(adds_a_rule_to_any_layout),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
