/* The verdict (policy, built-in rules, boundaries) and the view that is approved. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/mem.h"
#include "server/change/policy/policy.h"
#include "server/change/apply/reboots.h"
#include "base/codec/redact/redact.h"
#include "config/fleet/fleet.h"
#include "config/policy.h"
#include "config/proposal/proposal.h"
#include "config/proposal/review.h"
#include "tests/unit/step_types.h"

static const char fleet_text[] = "estate: test\n"
				 "identities: {read: read, apply: apply}\n"
				 "groups: {web: [web1]}\n"
				 "hosts:\n"
				 "  web1: {address: 192.0.2.1, tags: [linux]}\n"
				 "  pve1: {address: 192.0.2.2, apply: root}\n"
				 "  here: {transport: local, scratch_dir: /tmp/scratch}\n";

struct world {
	struct fleet *fleet;
	struct policy *policy;
	struct proposal p;
	struct verdict v;
};

static void load(struct world *w, const char *policy, const char *proposal)
{
	struct err e = {0};

	*w = (struct world){0};
	if (fleet_read(&w->fleet, fleet_text, strlen(fleet_text), "fleet.yml", &e) ||
		policy_read(&w->policy, policy, strlen(policy), "policy.yml", w->fleet,
			shipped_types(), &e) ||
		proposal_read(&w->p, proposal, strlen(proposal), "p.yml", shipped_types(), &e))
		fail_msg("%s", e.msg);
	fleet_set_local_logins(w->fleet, "max");
}

static void unload(struct world *w)
{
	verdict_finish(&w->v);
	proposal_finish(&w->p);
	policy_free(w->policy);
	fleet_free(w->fleet);
}

static void judge(struct world *w)
{
	struct decide_input in = {
		.p = &w->p, .fleet = w->fleet, .policy = w->policy, .catalogue = shipped_types()};

	in.runbook = str_eq(w->p.runbook, "x") ? "# The only runbook" : NULL;
	decide_verdict(&w->v, &in);
}

/* A boundary for web1. */
static void give_lines(struct world *w)
{
	w->fleet->hosts[0].boundary =
		xstrdup("may file write /etc/* owner=root group=root mode=*\n"
			"may path directory /etc/*\nmay unit * nginx.service\nmay package * nginx\n"
			"may unit restart docker.service\n");
}

#define FILE_STEP(path, mode)                                                                      \
	"  - {file: " path                                                                         \
	", host: web1, content: \"x\\n\", owner: root, group: root, mode: \"" mode "\"}\n"
#define SCRATCH_STEP                                                                               \
	"  - {file: /tmp/scratch/f, host: here, content: \"x\\n\", owner: root, group: root, "     \
	"mode: "                                                                                   \
	"\"0644\"}\n"
#define HEAD "title: t\nreason: r\nsteps:\n"
#define APPROVE_ALL "rules:\n  - {name: all, action: approve}\n"

static void actions(void **state)
{
	static const struct {
		const char *name, *policy, *proposal;
		bool lines; /* web1 has a boundary */
		enum action action;
	} rows[] = {
		{"no policy is typed", "", HEAD FILE_STEP("/etc/motd", "0644"), true, ACTION_TYPED},
		{"a verify command runs nothing else", APPROVE_ALL,
			HEAD FILE_STEP("/etc/motd",
				"0644") "verify: [{command: [/bin/sh, -c, x], host: web1}]\n",
			true, ACTION_FORBID},
		{"a verify command destroys nothing", APPROVE_ALL,
			HEAD FILE_STEP("/etc/motd", "0644") "verify: [{command: [/usr/bin/rm, "
							    "/etc/motd], host: web1}]\n",
			true, ACTION_FORBID},
		{"a verify command is a command to the rules",
			"rules:\n  - {name: files, types: [file], action: approve}\n",
			HEAD FILE_STEP("/etc/motd",
				"0644") "verify: [{command: [/usr/sbin/nginx, -t], host: web1}]\n",
			true, ACTION_TYPED},
		{"so is one that mounts", APPROVE_ALL,
			HEAD FILE_STEP("/etc/motd",
				"0644") "verify: [{command: [/usr/bin/mount, -a], host: web1}]\n",
			true, ACTION_TYPED},
		{"a verify command that looks", APPROVE_ALL,
			HEAD FILE_STEP("/etc/motd",
				"0644") "verify: [{command: [/usr/sbin/nginx, -t], host: web1}]\n",
			true, ACTION_APPROVE},
		{"a wrapper hides what it runs", APPROVE_ALL,
			HEAD "  - {command: [/usr/bin/flock, /x, /bin/rm, /y], host: web1}\n", true,
			ACTION_FORBID},
		{"a rule decides", APPROVE_ALL, HEAD FILE_STEP("/etc/motd", "0644"), true,
			ACTION_APPROVE},
		{"a rule about paths is about directories too",
			"rules: [{name: a, paths: [/etc/app], action: forbid}]\n",
			HEAD "  - {path: /etc/app, do: directory, host: web1}\n", true,
			ACTION_FORBID},
		{"a directory whose files root obeys", APPROVE_ALL,
			HEAD
			"  - {path: /etc/systemd/system/a.service.d, do: directory, host: web1}\n",
			true, ACTION_TYPED},
		{"an unknown system directory", APPROVE_ALL,
			HEAD "  - {path: /etc/app, do: directory, host: web1}\n", true,
			ACTION_TYPED},
		{"the users of Proxmox", APPROVE_ALL, HEAD FILE_STEP("/etc/pve/user.cfg", "0640"),
			true, ACTION_TYPED},
		{"a container engine", APPROVE_ALL,
			HEAD "  - {unit: docker.service, do: restart, host: web1}\n", true,
			ACTION_TYPED},
		{"a harmless directory", APPROVE_ALL,
			HEAD "  - {path: /etc/motd.d, do: directory, host: web1}\n", true,
			ACTION_APPROVE},
		{"the first rule that matches decides",
			"rules:\n  - {name: motd, paths: [/etc/motd], action: forbid}\n"
			"  - {name: all, action: approve}\n",
			HEAD FILE_STEP("/etc/motd", "0644"), true, ACTION_FORBID},
		{"a glob does not cross a slash",
			"rules:\n  - {name: etc, paths: [/etc/*], action: approve}\n",
			HEAD FILE_STEP("/etc/sudoers.d/luna", "0440"), true, ACTION_TYPED},
		{"groups are looked up",
			"rules:\n  - {name: web, groups: [web], action: approve}\n",
			HEAD FILE_STEP("/etc/motd", "0644"), true, ACTION_APPROVE},
		{"another host's rule is not ours",
			"rules:\n  - {name: here, hosts: [here], action: approve}\n",
			HEAD FILE_STEP("/etc/motd", "0644"), true, ACTION_TYPED},
		{"the strictest step counts",
			"rules:\n  - {name: here, hosts: [here], action: approve}\n"
			"  - {name: rest, action: two-person}\n",
			HEAD SCRATCH_STEP FILE_STEP("/etc/motd", "0644"), true, ACTION_TWO_PERSON},
		{"sudoers is typed whatever policy says", APPROVE_ALL,
			HEAD FILE_STEP("/etc/sudoers.d/luna", "0440"), true, ACTION_TYPED},
		{"so is a file that root runs", APPROVE_ALL,
			HEAD FILE_STEP("/etc/cron.d/x", "0644"), true, ACTION_TYPED},
		{"so is a copy onto such a path", APPROVE_ALL,
			HEAD "  - {command: [/usr/bin/cp, /tmp/x, /etc/cron.d/], host: here}\n",
			false, ACTION_TYPED},
		{"so is policy.yml", APPROVE_ALL,
			HEAD "  - {reference: policy.yml, content: \"\"}\n", true, ACTION_TYPED},
		{"notify.yml can silence an alarm", APPROVE_ALL,
			HEAD "  - {reference: notify.yml, content: \"\"}\n", true, ACTION_TYPED},
		{"exceptions.yml can silence an alarm", APPROVE_ALL,
			HEAD "  - {reference: exceptions.yml, content: \"\"}\n", true,
			ACTION_TYPED},
		{"waivers.yml can silence an alarm", APPROVE_ALL,
			HEAD "  - {reference: waivers.yml, content: \"\"}\n", true, ACTION_TYPED},
		{"exceptions can hide drift", APPROVE_ALL,
			HEAD "  - {reference: refs/web1/sudoers.except.yml, content: \"\"}\n", true,
			ACTION_TYPED},
		{"those of any check", APPROVE_ALL,
			HEAD "  - {reference: refs/web1/files.except.yml, content: \"\"}\n", true,
			ACTION_TYPED},
		{"maintenance.yml can silence an alarm", APPROVE_ALL,
			HEAD "  - {reference: maintenance.yml, content: \"\"}\n", true,
			ACTION_TYPED},
		{"and a check", APPROVE_ALL,
			HEAD "  - {reference: checks/x/check.yml, content: \"\"}\n", true,
			ACTION_TYPED},
		{"and a sudoers reference", APPROVE_ALL,
			HEAD "  - {reference: refs/web1/sudoers/etc/sudoers, content: \"\"}\n",
			true, ACTION_TYPED},
		{"and a reference for a file that root runs", APPROVE_ALL,
			HEAD "  - {reference: refs/web1/files/etc/cron.d/x, content: \"\"}\n", true,
			ACTION_TYPED},
		{"and the modes of a tree", APPROVE_ALL,
			HEAD "  - {reference: refs/web1/files/MANIFEST, content: \"\"}\n", true,
			ACTION_TYPED},
		{"a reference for another file is not", APPROVE_ALL,
			HEAD "  - {reference: refs/web1/files/etc/motd, content: \"\"}\n", true,
			ACTION_APPROVE},
		{"another reference is not", APPROVE_ALL,
			HEAD "  - {reference: refs/web1/ports, content: \"\"}\n", true,
			ACTION_APPROVE},
		{"outside the boundary: typed", APPROVE_ALL, HEAD FILE_STEP("/etc/motd", "0644"),
			false, ACTION_TYPED},
		{"a scratch directory needs none", APPROVE_ALL, HEAD SCRATCH_STEP, false,
			ACTION_APPROVE},
		{"a command needs a permit", APPROVE_ALL,
			HEAD "  - {command: [/usr/bin/true], host: web1}\n", true, ACTION_TYPED},
		{"so does a rollback step", APPROVE_ALL,
			HEAD FILE_STEP("/etc/motd",
				"0644") "rollback: [{unit: a.service, do: restart, host: web1}]\n",
			true, ACTION_TYPED},
		{"a verb that its kind calls destructive", APPROVE_ALL,
			HEAD "  - {unit: nginx.service, do: stop, host: web1}\n", true,
			ACTION_FORBID},
		{"a verb that its kind calls as good as root", APPROVE_ALL,
			HEAD "  - {package: nginx, do: install, host: web1}\n", true, ACTION_TYPED},
		{"the reference of an unknown system file", APPROVE_ALL,
			HEAD "  - {reference: refs/web1/files/etc/unknown, content: x}\n", true,
			ACTION_TYPED},
		{"a boundary is one of opsdeck's rules", APPROVE_ALL,
			HEAD "  - {reference: boundary/web1, content: \"\"}\n", true, ACTION_TYPED},
		{"and a kind", APPROVE_ALL, HEAD "  - {reference: steps/a.yml, content: \"\"}\n",
			true, ACTION_TYPED},
		{"a service that a line covers", APPROVE_ALL,
			HEAD "  - {unit: nginx.service, do: restart, host: web1}\n", true,
			ACTION_APPROVE},
		{"destructive without a runbook", APPROVE_ALL,
			HEAD "  - {command: [/usr/bin/rm, -rf, /srv], host: here}\n", false,
			ACTION_FORBID},
		{"destructive with an invented one", APPROVE_ALL,
			"runbook: y\n" HEAD "  - {command: [/usr/bin/rm, -rf, /srv], host: here}\n",
			false, ACTION_FORBID},
		{"destructive with one", APPROVE_ALL,
			"runbook: x\n" HEAD "  - {command: [/usr/bin/rm, -rf, /srv], host: here}\n",
			false, ACTION_TYPED},
		{"a verb behind options", APPROVE_ALL,
			HEAD "  - {command: [/usr/bin/systemctl, --no-block, stop, nginx], host: "
			     "here}\n",
			false, ACTION_FORBID},
		{"a shell line in disguise", APPROVE_ALL,
			HEAD "  - {command: [/bin/bash, -c, reboot], host: here}\n", false,
			ACTION_FORBID},
		{"an interpreter with a version", APPROVE_ALL,
			HEAD "  - {command: [/usr/bin/python3.11, x.py], host: here}\n", false,
			ACTION_FORBID},
		{"a freeze", "freeze: true\n" APPROVE_ALL, HEAD SCRATCH_STEP, false, ACTION_FORBID},
	};
	size_t wrong = 0;

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct world w;

		load(&w, rows[i].policy, rows[i].proposal);
		if (rows[i].lines)
			give_lines(&w);
		judge(&w);
		if (w.v.action != rows[i].action) {
			print_error(
				"%s: %s (%s)\n", rows[i].name, action_name(w.v.action), w.v.rule);
			wrong++;
		}
		unload(&w);
	}
	assert_int_equal(wrong, 0);
}

static void boundary(void **state)
{
	static const struct {
		const char *proposal, *confirm, *outside;
	} rows[] = {
		{HEAD FILE_STEP("/etc/motd", "0644"), NULL, NULL},
		{HEAD FILE_STEP("/srv/x", "0644"), "web1 as myself",
			"{boundary: \"may file write /srv/x owner=root group=root mode=0644\", "
			"host: web1}"},
		{HEAD FILE_STEP("/root/x", "0644"), "web1 as myself",
			"one would be as good as root"},
		{HEAD "  - {command: [/usr/bin/id], host: web1}\n", "web1 as myself",
			"no boundary line can allow"},
		{HEAD "  - {command: [/usr/bin/id], hosts: [pve1, here]}\n", "2 hosts as myself",
			"2 steps"},
		{HEAD "  - {command: [/usr/bin/id], host: here}\n", "here",
			"no boundary line can allow"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		struct world w;

		load(&w, APPROVE_ALL, rows[i].proposal);
		give_lines(&w);
		judge(&w);
		assert_true(str_eq(w.v.confirm, rows[i].confirm));
		assert_true(rows[i].outside ? strstr(w.v.outside, rows[i].outside) != NULL
					    : !w.v.outside);
		unload(&w);
	}
}

/* Restoring a file to its reference follows the policy, but not where it decides who gets in. */
static void the_reference_may_come_back(void **state)
{
	static const struct {
		const char *path;
		bool restores;
		enum action action;
	} rows[] = {
		{"/etc/cron.d/x", true, ACTION_APPROVE},
		{"/etc/cron.d/x", false, ACTION_TYPED},
		{"/etc/sudoers.d/luna", true, ACTION_TYPED},
		{"/etc/ssh/sshd_config", true, ACTION_TYPED},
		{"/etc/pam.d/sshd", true, ACTION_TYPED},
	};

	(void)state;
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
		char *text =
			xasprintf(HEAD "  - {file: %s, host: web1, content: x, mode: \"0644\"}\n",
				rows[i].path);
		struct world w;

		load(&w, APPROVE_ALL, text);
		give_lines(&w);
		decide_verdict(&w.v, &(struct decide_input){.p = &w.p,
					     .fleet = w.fleet,
					     .policy = w.policy,
					     .catalogue = shipped_types(),
					     .restores = &rows[i].restores});
		if (w.v.action != rows[i].action)
			fail_msg("%s: %s", rows[i].path, action_name(w.v.action));
		unload(&w);
		free(text);
	}
}

static void confirming(void **state)
{
	struct verdict v = {.action = ACTION_TYPED, .rule = (char *)"r", .confirm = (char *)"web1"};
	struct err e = {0};

	(void)state;
	assert_int_equal(decide_confirm(&v, "web1", &e), 0);
	assert_int_equal(decide_confirm(&v, "web2", &e), -1);
	assert_int_equal(e.code, ERR_REFUSED);
	assert_int_equal(decide_confirm(&v, NULL, &e), -1);
	assert_int_equal(decide_confirm(&v, "web1 ", &e), -1);
	v = (struct verdict){.action = ACTION_FORBID, .rule = (char *)"r"};
	assert_int_equal(decide_confirm(&v, "web1", &e), -1);
	v = (struct verdict){.action = ACTION_APPROVE, .rule = (char *)"r"};
	assert_int_equal(decide_confirm(&v, NULL, &e), 0);
}

/* ---- the view ---- */

static void show(struct review *view, struct world *w, struct target *target)
{
	static const struct redact redact = {.key = "estate", .key_len = 6};
	struct strs refs = {0};

	strs_add(&refs, "");
	judge(w);
	decide_review(view, &(struct decide_review){
				    .p = &w->p,
				    .redact = &redact,
				    .plan = "0123",
				    .proposer = "luna",
				    .verdict = &w->v,
				    .targets = target,
				    .references = &refs,
				    .catalogue = shipped_types(),
			    });
	strs_finish(&refs);
}

static const struct review_line *line_of(
	const struct review *v, enum review_type type, const char *text)
{
	for (size_t i = 0; i < v->line_count; i++)
		if (v->lines[i].type == type && strstr(v->lines[i].text, text))
			return &v->lines[i];
	return NULL;
}

static void view_shows_every_line(void **state)
{
	struct world w;
	struct review view = {0};
	struct step_fact facts[] = {{.level = STEP_FACT_NOTE, .text = (char *)"now 0:0, 0600"},
		{.level = STEP_FACT_ADD, .text = (char *)"forged"}};
	struct target t = {.host = (char *)"web1",
		.object = (char *)"/etc/motd",
		.facts = {.v = facts, .n = 2},
		.content = (char *)"keep\ngone \t\n",
		.content_len = 12};

	(void)state;
	load(&w, "",
		"title: \"t\\u202e\"\nreason: \"why\\n(end of change)\"\nsteps:\n"
		"  - {file: /etc/motd, host: web1, content: \"keep\\n\\u202enew\\n\", owner: root, "
		"group: "
		"root, mode: \"0644\"}\n");
	show(&view, &w, &t);
	assert_non_null(line_of(&view, REVIEW_SAME, "keep"));
	assert_non_null(line_of(&view, REVIEW_REMOVED, "gone·→"));
	assert_non_null(line_of(&view, REVIEW_ADDED, "<U+202E>new"));
	assert_non_null(line_of(&view, REVIEW_NOTE, "now 0:0, 0600"));
	assert_null(line_of(&view, REVIEW_ADDED, "forged"));
	assert_non_null(line_of(&view, REVIEW_TITLE, "t<U+202E>"));
	/* Text cannot imitate the last line: it has another type. */
	assert_non_null(line_of(&view, REVIEW_TEXT, "(end of change)"));
	assert_int_equal(view.lines[view.line_count - 1].type, REVIEW_END);
	for (size_t i = 0; i + 1 < view.line_count; i++)
		assert_int_not_equal(view.lines[i].type, REVIEW_END);
	review_finish(&view);
	unload(&w);
}

/* The server shows a proposal while others wait. */
static void view_of_many_tabs_is_quick(void **state)
{
	struct world w;
	struct review view = {0};
	struct buf tabs = {0};
	struct target t = {.host = (char *)"web1", .object = (char *)"/etc/motd"};
	clock_t begun;

	(void)state;
	load(&w, "",
		"title: t\nreason: r\nsteps:\n  - {file: /etc/motd, host: web1, content: "
		"\"é\\tab\\tc\\n\", "
		"owner: root, group: root, mode: \"0644\"}\n");
	while (tabs.len < 100000)
		buf_adds(&tabs, "\ta");
	t.content = tabs.data;
	t.content_len = tabs.len;
	begun = clock();
	show(&view, &w, &t);
	assert_true(clock() - begun < 2 * CLOCKS_PER_SEC);
	assert_non_null(line_of(&view, REVIEW_ADDED, "é→      ab→     c"));
	review_finish(&view);
	buf_finish(&tabs);
	unload(&w);
}

/* A shell runs a script with NUL bytes, so the view must show it. */
static void view_shows_text_with_nul_bytes(void **state)
{
	struct world w;
	struct review view = {0};
	struct target t = {.host = (char *)"web1",
		.object = (char *)"/etc/motd",
		.content = (char *)"old\0er\n",
		.content_len = 7};

	(void)state;
	load(&w, "",
		"{\"title\":\"t\",\"reason\":\"r\",\"steps\":[{\"file\":\"/etc/motd\","
		"\"host\":\"web1\",\"content\":\"#!/bin/sh\\n\\u0000\\nevil\\n\"}]}");
	show(&view, &w, &t);
	assert_non_null(line_of(&view, REVIEW_REMOVED, "old<U+0000>er"));
	assert_non_null(line_of(&view, REVIEW_ADDED, "<U+0000>"));
	assert_non_null(line_of(&view, REVIEW_ADDED, "evil"));
	assert_null(line_of(&view, REVIEW_NOTE, "binary"));
	review_finish(&view);
	unload(&w);
}

static void hash_binds_type_and_text(void **state)
{
	struct review a = {0}, b = {0};
	char one[SHA256_HEX], two[SHA256_HEX];

	(void)state;
	review_add(&a, REVIEW_TEXT, "(end of change)");
	review_add(&b, REVIEW_END, "(end of change)");
	review_hash(one, &a);
	review_hash(two, &b);
	assert_string_not_equal(one, two);
	review_finish(&a);
	review_finish(&b);
}

static void reboots_are_recognized(void **state)
{
	static const struct {
		const char *command;
		bool reboots;
	} cases[] = {
		{"/usr/sbin/reboot", true},
		{"/usr/bin/systemctl reboot --no-wall", true},
		{"/usr/bin/systemd-run --on-active=5 /usr/sbin/reboot", true},
		{"/usr/sbin/shutdown -r +1", true},
		{"/usr/sbin/shutdown -r +10 note:kernel", true},
		{"/usr/bin/systemctl start reboot.target", true},
		{"/usr/sbin/shutdown -r +90", false},
		{"/usr/sbin/shutdown -r 03:00", false},
		{"/usr/sbin/shutdown -c", false},
		{"/usr/sbin/qm reboot 100", false},
		{"/usr/bin/touch /run/reboot", false},
	};
	char host[] = "pve1";

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct step s = {.type = (char *)TYPE_COMMAND, .host = host};
		const struct proposal p = {.steps = &s, .step_count = 1};

		strs_split(&s.argv, cases[i].command, ' ');
		if (proposal_reboots(&p, host) != cases[i].reboots || proposal_reboots(&p, "pve2"))
			fail_msg("%s", cases[i].command);
		strs_finish(&s.argv);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(actions),
		cmocka_unit_test(boundary),
		cmocka_unit_test(the_reference_may_come_back),
		cmocka_unit_test(confirming),
		cmocka_unit_test(view_shows_every_line),
		cmocka_unit_test(view_of_many_tabs_is_quick),
		cmocka_unit_test(view_shows_text_with_nul_bytes),
		cmocka_unit_test(hash_binds_type_and_text),
		cmocka_unit_test(reboots_are_recognized),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
