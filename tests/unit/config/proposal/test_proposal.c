#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/proposal/plan.h"
#include "config/proposal/proposal.h"
#include "model/proposal/change.h"
#include "tests/unit/step_types.h"

#define COUNT(a) (sizeof(a) / sizeof *(a))

static const char whole[] =
	"title: put web1 back\nreason: |\n  drift\n  since noon\nrunbook: sudoers\nexpires: "
	"30m\n"
	"steps:\n"
	"  - {file: /etc/sudoers.d/luna, host: web1, content: \"a\\n\", mode: \"0440\"}\n"
	"  - {file: /etc/key, host: nas, content_base64: AAEC, owner: max, group: adm}\n"
	"  - {file: /etc/z, host: web1, from_reference: refs/web1/x/etc/z}\n"
	"  - {reference: refs/web1/ports, content: x}\n"
	"  - {reference: refs/web1/old, do: remove}\n"
	"  - {command: [/usr/bin/true, -y], hosts: [web1, nas], timeout: 5s, expect: 3}\n"
	"  - {unit: nginx.service, do: restart, host: web1}\n"
	"verify:\n"
	"  - {check: sudoers, host: web1}\n"
	"  - {command: [/usr/sbin/nginx, -t], host: pve1}\n"
	"rollback:\n"
	"  - {command: [/usr/bin/false], host: web1, undoes: true -y}\n";

static void read_ok(struct proposal *p, const char *text)
{
	struct err e = {0};

	if (proposal_read(p, text, strlen(text), "p.yml", shipped_types(), &e))
		fail_msg("%s", e.msg);
}

static void reads_a_whole_proposal(void **state)
{
	struct proposal p;

	(void)state;
	read_ok(&p, whole);
	assert_string_equal(p.title, "put web1 back");
	assert_string_equal(p.reason, "drift\nsince noon\n");
	assert_string_equal(p.runbook, "sudoers");
	assert_int_equal(p.expires_in_ms, 1800000);
	assert_int_equal(p.hosts.n, 3);
	assert_string_equal(p.hosts.v[0], "nas");
	assert_string_equal(p.hosts.v[2], "web1");
	assert_int_equal(p.step_count, 8);
	assert_string_equal(p.steps[0].verb, "write");
	assert_string_equal(p.steps[0].content, "a\n");
	assert_null(strmap_get(&p.steps[0].params, "owner"));
	assert_string_equal(strmap_get(&p.steps[0].params, "mode"), "0440");
	assert_int_equal(p.steps[1].content_len, 3);
	assert_memory_equal(p.steps[1].content, "\0\1\2", 3);
	assert_string_equal(p.steps[2].from_reference, "refs/web1/x/etc/z");
	assert_null(p.steps[2].content);
	assert_null(p.steps[3].host);
	assert_true(step_removes(&p.steps[4]));
	assert_string_equal(p.steps[5].host, "web1");
	assert_string_equal(p.steps[6].host, "nas");
	assert_string_equal(p.steps[6].argv.v[1], "-y");
	assert_string_equal(strmap_get(&p.steps[6].params, "expect"), "3");
	assert_int_equal(p.steps[6].timeout_ms, 5000);
	assert_string_equal(p.steps[7].verb, "restart");
	assert_int_equal(p.verify_count, 2);
	assert_int_equal(p.verify[1].type, VERIFY_COMMAND);
	assert_int_equal(p.rollback_count, 1);
	proposal_finish(&p);
}

static void json_is_taken_too(void **state)
{
	static const char text[] = " {\"title\":\"t \\ud83d\\ude00\",\"reason\":\"r\",\"steps\":"
				   "[{\"reference\":\"refs/a\",\"content\":\"\\u0000\"}]}";
	struct proposal p;

	(void)state;
	read_ok(&p, text);
	assert_string_equal(p.title, "t \xF0\x9F\x98\x80");
	assert_int_equal(p.steps[0].content_len, 1);
	proposal_finish(&p);
}

#define HEAD "title: t\nreason: r\n"
#define STEP(fields) HEAD "steps:\n  - {" fields "}\n"
#define FILE_STEP(fields) STEP("file: /etc/x, host: a, " fields)

static void names_every_error(void **state)
{
	static const struct {
		const char *text, *message;
	} cases[] = {
		{"x", "p:1:1: the proposal must be a map"},
		{"reason: x\n", "p:1:1: the proposal has no title"},
		{"title: x\n", "p:1:1: the proposal has no reason"},
		{"title: \"a\\nb\"\nreason: r\n",
			"p:1:8: title in the proposal holds a line break"},
		{"title: \"a\\x1bb\"\nreason: r\n",
			"p:1:8: title in the proposal holds a line break or control"},
		{"title: t\nreason: \"\\x07\"\n", "p:2:9: reason in the proposal holds a control"},
		{HEAD, "p:1:1: the proposal has no steps"},
		{HEAD "steps: []\n", "p:3:8: the proposal has no steps"},
		{HEAD "state: approved\n", "p:3:1: unknown key \"state\" in the proposal"},
		{HEAD "runbook: ../x\n", "p:3:10: runbook in the proposal must be"},
		{HEAD "expires: 1s\n", "p:3:10: expires in the proposal must be a time from 60s"},
		{STEP("host: a"),
			"p:4:5: step 1 must have exactly one of these step types: backup, "
			"checkout, command, "
			"compose, container, dns, drill, file, group, guest, image, package, path, "
			"reboot, secret, unit, "
			"user, reference"},
		{STEP("file: /x, command: [/y], host: a"),
			"p:4:5: step 1 must have exactly one of these"},
		{FILE_STEP("contents: x"),
			"p:4:29: unknown key \"contents\" in step 1: did you mean \"content\"?"},
		{FILE_STEP("mode: \"0644\""),
			"p:4:5: step 1 must have `do: remove`, or exactly one of content"},
		{FILE_STEP("do: erase"), "p:4:33: do in step 1 must be one of write, remove"},
		{FILE_STEP("do: remove, mode: \"0600\""),
			"p:4:5: step 1 removes the file: leave mode out"},
		{FILE_STEP("do: remove, content: a"),
			"p:4:5: step 1 removes the file: leave its content out"},
		{FILE_STEP("content: a, content_base64: YQ=="),
			"p:4:5: step 1 must have `do: remove`, or exactly one"},
		{FILE_STEP("content: 12"),
			"p:4:38: content in step 1 must be text, not a number: quote it"},
		{FILE_STEP("content_base64: \"a b\""),
			"p:4:45: content_base64 in step 1 is not base64"},
		{FILE_STEP("content_sha256: aa"),
			"p:4:29: unknown key \"content_sha256\" in step 1"},
		{FILE_STEP("from_reference: policy.yml"),
			"p:4:45: from_reference in step 1 must lie below refs/"},
		{FILE_STEP("from_reference: refs/../x"),
			"p:4:45: from_reference in step 1 must be"},
		{FILE_STEP("content: a, mode: 644"), "p:4:47: mode in step 1 must be like"},
		{FILE_STEP("content: a, mode: \"4755\""), "p:4:47: mode in step 1 must be like"},
		{FILE_STEP("content: a, remove: true"), "p:4:41: unknown key \"remove\" in step 1"},
		{STEP("file: etc/x, host: a, content: b"),
			"p:4:12: file in step 1 must be an absolute path"},
		{STEP("file: /etc/../x, host: a, content: b"), "p:4:12: file in step 1 must be"},
		{STEP("file: \"/etc/\\u202ex\", host: a, content: b"),
			"p:4:12: file in step 1 must be"},
		{STEP("file: /x, content: b"), "p:4:5: step 1 has no host"},
		{STEP("file: /x, hosts: [], content: b"),
			"p:4:23: hosts in step 1 is an empty list"},
		{STEP("file: /x, hosts: [a, a], content: b"),
			"p:4:27: \"a\" appears twice in hosts of step 1"},
		{STEP("file: /x, host: a, hosts: [b], content: b"),
			"p:4:32: step 1 has both host and hosts"},
		{STEP("file: /x, host: \"a b\", content: b"),
			"p:4:22: host in step 1 must be a name of"},
		{STEP("reference: refs/a, host: b, content: x"),
			"p:4:25: unknown key \"host\" in step 1"},
		{STEP("reference: /refs/a, content: x"), "p:4:17: reference in step 1 must be"},
		{STEP("reference: refs/../../a, content: x"),
			"p:4:17: reference in step 1 must be"},
		{STEP("reference: .git/config, content: x"), "p:4:17: reference in step 1 must be"},
		{STEP("reference: refs/.GIT/x, content: x"), "p:4:17: reference in step 1 must be"},
		{STEP("reference: .gitattributes, content: x"),
			"p:4:17: reference in step 1 must be"},
		{STEP("reference: changes/2026/P-1.yml, content: x"),
			"p:4:17: reference in step 1 must be"},
		{STEP("package: [a, -b], do: install, host: a"),
			"p:4:15: package in step 1 must be the name"},
		{STEP("package: ab, do: upgrade, version: \"1 2\", host: a"),
			"p:4:41: version in step 1 must be"},
		{STEP("file: /etc//x, host: a, content: b"), "p:4:12: file in step 1 must be"},
		{STEP("file: /etc/x/, host: a, content: b"), "p:4:12: file in step 1 must be"},
		{STEP("reference: refs/a"),
			"p:4:5: step 1 must have `do: remove`, or exactly one of content"},
		{STEP("command: \"rm -rf /\", host: a"),
			"p:4:15: command in step 1 must be a list"},
		{STEP("command: [rm], host: a"),
			"p:4:16: the first word of command in step 1 must be an absolute"},
		{STEP("command: [/bin/x, \"a\\0b\"], host: a"),
			"p:4:24: command in step 1 holds a line break or"},
		{STEP("command: [/bin/x], host: a, expect: 256"),
			"p:4:42: expect in step 1 must be the exit status"},
		{STEP("command: [/bin/x], host: a, timeout: 2h"),
			"p:4:43: timeout in step 1 must be a time"},
		{STEP("command: [/bin/x], host: a, identity: root"),
			"p:4:34: unknown key \"identity\""},
		{STEP("unit: nginx.target, do: restart, host: a"),
			"p:4:12: unit in step 1 must be a unit"},
		{STEP("unit: a.service, do: mask, host: a"),
			"p:4:27: do in step 1 must be one of restart"},
		{STEP("unit: a.service, host: a"),
			"p:4:5: step 1 has no `do`: add one of restart, reload"},
		{STEP("reference: a, content: x}\n  - {reference: a, content: y"),
			"p:4:3: a is changed by two steps"},
		{STEP("reference: a, content: x") "verify: [{host: a}]\n",
			"p:5:10: verify 1 must have one of"},
		{STEP("reference: a, content: x") "verify: [{check: a, command: [/b], host: a}]\n",
			"p:5:10: verify 1 must have one of"},
	};
	int bad = 0;

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct proposal p;
		struct err e = {0};
		const char *text = cases[i].text, *want = cases[i].message;

		if (!proposal_read(&p, text, strlen(text), "p", shipped_types(), &e))
			fail_msg("taken: %s", text);
		assert_null(p.steps);
		assert_int_equal(e.code, ERR_INPUT);
		if (strncmp(e.msg, want, strlen(want)))
			print_error("%s\ngave: %s\nwant: %s\n", text, e.msg, want), bad++;
	}
	assert_int_equal(bad, 0);
}

static void steps_and_contents_are_bounded(void **state)
{
	static const struct {
		size_t hosts, content;
		int rc;
	} cases[] = {{64, 1, 0}, {65, 1, -1}, {1, PROPOSAL_CONTENT_MAX, 0},
		{1, PROPOSAL_CONTENT_MAX + 1, -1}, {2, PROPOSAL_CONTENT_MAX / 2, 0},
		{3, PROPOSAL_CONTENT_MAX / 2, -1}};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct buf b = {0};
		struct proposal p;
		struct err e = {0};

		buf_adds(&b, HEAD "steps:\n  - {file: /x, hosts: [h0");
		for (size_t h = 1; h < cases[i].hosts; h++)
			buf_addf(&b, ", h%zu", h);
		buf_adds(&b, "], content: \"");
		for (size_t c = 0; c < cases[i].content; c++)
			buf_addc(&b, 'x');
		buf_adds(&b, "\"}\n");
		assert_int_equal(
			proposal_read(&p, b.data, b.len, "p", shipped_types(), &e), cases[i].rc);
		proposal_finish(&p);
		buf_finish(&b);
	}
}

static void goes_to_a_doc_and_back(void **state)
{
	struct proposal p, q;
	struct doc *d, *again;
	struct err e = {0};

	(void)state;
	read_ok(&p, whole);
	d = proposal_to_doc(&p, false);
	if (proposal_from_doc(&q, d, "doc", shipped_types(), &e))
		fail_msg("%s", e.msg);
	again = proposal_to_doc(&q, false);
	assert_true(doc_equal(d, again));
	doc_free(d);
	doc_free(again);
	proposal_finish(&p);
	proposal_finish(&q);
}

static void encodes_the_words_of_a_backup_step(void **state)
{
	struct proposal p;

	(void)state;
	read_ok(&p, "{title: t, reason: r, steps: [{backup: '/a b\\\xc3\xbc%20', do: restore, "
		    "host: a, repository: 'ssh://nas/./repo/', snapshot: abcdef01}]}");
	assert_string_equal(p.steps[0].object, "/a%20b%5C%C3%BC%20");
	assert_string_equal(
		strmap_get(&p.steps[0].params, "repository"), "ssh:/%2Fnas/.%2Frepo%2F");
	proposal_finish(&p);
	read_ok(&p, "{title: t, reason: r, steps: [{compose: /a, do: up, host: a, media: /b c}]}");
	assert_string_equal(strmap_get(&p.steps[0].params, "media"), "/b%20c");
	proposal_finish(&p);
	read_ok(&p, "{title: t, reason: r, steps: [{compose: /a, do: up, host: a, media: [/b, c]}, "
		    "{backup: /a, do: recover, host: a, media: [/b], dumps: [/d, /e]}]}");
	assert_string_equal(strmap_get(&p.steps[1].params, "dumps"), "/d,/e");
	proposal_finish(&p);
}

static void moves_a_directory_with_a_blank(void **state)
{
	struct outcome outcome = {};
	struct proposal p;
	char *words;

	(void)state;
	read_ok(&p, "{title: t, reason: r, steps: [{compose: /a b%20c, do: send, host: a}]}");
	assert_string_equal(p.steps[0].object, "/a b c");
	assert_string_equal(words = step_words(p.steps), "compose send /a%20b%20c");
	strmap_set(&outcome.results, "compose a:/a%20b%20c", "removed=app");
	assert_string_equal(outcome_result(&outcome, p.steps), "removed=app");
	outcome_finish(&outcome);
	free(words);
	proposal_finish(&p);
}

static struct fleet *small_fleet(void)
{
	struct fleet *f = xcalloc(1, sizeof *f);
	struct host *h = ARR_ADD(f->hosts, f->host_count, f->host_cap);

	*h = (struct host){.name = xstrdup("web1"), .boundary = xstrdup("read /a\n")};
	strs_add(&h->secret_files, "/etc/x");
	ARR_ADD(f->hosts, f->host_count, f->host_cap)->name = xstrdup("watched");
	h = ARR_ADD(f->hosts, f->host_count, f->host_cap);
	*h = (struct host){.name = xstrdup("here"),
		.transport = TRANSPORT_LOCAL,
		.own_account = true,
		.scratch_dir = xstrdup("/tmp/box")};
	return f;
}

#define KEY(end) "AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA" end
#define ON_WEB1(verb, key)                                                                         \
	"{backup: /r, host: web1, account: a, do: " verb ", public: " KEY(key) "}"
#define STEPS(list) "title: t\nreason: r\nsteps: [" list "]\n"

static void is_held_against_the_fleet(void **state)
{
	static const struct {
		const char *text, *message;
	} cases[] = {
		{STEP("file: /etc/x, host: web1, content: a"), NULL},
		{STEP("file: /tmp/box/a, host: here, content: a"), NULL},
		{STEP("unit: a.service, do: restart, host: web1"), NULL},
		{STEP("reference: refs/a, content: a") "verify: [{check: disk, host: web1}]\n",
			NULL},
		{STEP("file: /etc/x, host: web2, content: a"), "step 1: there is no host \"web2\""},
		{STEP("file: /etc/y, host: web1, content: a"), NULL},
		{STEPS(ON_WEB1("admit", "1") "," ON_WEB1("recover", "1") "," ON_WEB1(
			 "dismiss", "1")),
			NULL},
		{STEPS(ON_WEB1("admit", "1") "," ON_WEB1("recover", "2") "," ON_WEB1(
			 "dismiss", "1")),
			"step 1: admit is only a part of a recovery"},
		{STEPS(ON_WEB1("admit", "1") "," ON_WEB1("recover", "1") "," ON_WEB1(
			 "dismiss", "2")),
			"step 1: admit is only a part of a recovery"},
		{STEPS(ON_WEB1("recover", "1") "," ON_WEB1("dismiss", "1") "," ON_WEB1(
			 "admit", "1")),
			"step 3: admit is only a part of a recovery"},
		{STEP("file: /etc/y, host: watched, content: a"),
			"step 1: watched is only watched: to allow changes, run"},
		{STEP("file: /etc/sudoers.d/a, host: web1, do: set, content: a"),
			"step 1: /etc/sudoers.d/a: `do: set` needs `content`, and is only for"},
		{STEP("file: /etc/sudoers.d/zz-opsdeck, host: web1, content: a"),
			"step 1: /etc/sudoers.d/zz-opsdeck: only `opsdeck host enrol`"},
		{STEP("file: /usr/local/lib/opsdeck/steps/file, host: web1, content: a"),
			"step 1: /usr/local/lib/opsdeck/steps/file: only `opsdeck host enrol`"},
		{STEP("file: /etc/sudoers.d/zzz, host: web1, content: a"),
			"step 1: /etc/sudoers.d/zzz: this sudoers file would be read after"},
		{STEP("file: /etc/sudoers.d/zzz, host: web1, do: remove"), NULL},
		{STEP("file: /etc/sudoers.d/a.conf, host: web1, content: a"),
			"step 1: /etc/sudoers.d/a.conf: sudo ignores"},
		{STEP("file: /etc/sudoers, host: web1, content: \"@includedir /etc/sudoers.d\\n\""),
			NULL},
		{STEP("file: /etc/sudoers, host: web1, content: \"@includedir /etc/sudoers.d\\nALL "
		      "ALL=!ALL\\n\""),
			"step 1: /etc/sudoers: the sudoers file must end with"},
		{STEP("file: /usr/local/lib/opsdeck/boundary, host: web1, content: \"read /a\\n\""),
			NULL},
		{STEP("file: /usr/local/lib/opsdeck/boundary, host: web1, content: \"read /*\\n\""),
			"step 1: /usr/local/lib/opsdeck/boundary: this file is a copy of "
			"boundary/web1"},
		{STEP("reference: boundary/web1, content: \"may command run *\""),
			"boundary/web1:1: a boundary cannot allow a command"},
		{STEP("reference: a, content: a") "verify: [{check: x, host: web1}]\n",
			"p.yml:5:18: verify 1: there is no check \"x\""},
		{STEP("reference: a, content: a") "verify: [{check: ports, host: web1}]\n",
			"p.yml:5:18: verify 1: the check ports does not apply to web1"},
		{STEP("reference: a, content: a") "verify: [{check: disk, host: b}]\n",
			"verify 1: there is no host \"b\""},
		{STEP("reference: a, content: a") "rollback: [{command: [/b], host: b}]\n",
			"rollback 1: there is no host \"b\""},
		{STEP("reference: a, content: a") "rollback: [{reference: b, content: b}]\n",
			"rollback 1: remove this rollback step"},
	};
	struct fleet *f = small_fleet();
	struct catalogue *c = xcalloc(1, sizeof *c);

	(void)state;
	*ARR_ADD(c->checks, c->check_count, c->check_cap) =
		(struct check){.name = xstrdup("disk"), .everywhere = true};
	ARR_ADD(c->checks, c->check_count, c->check_cap)->name = xstrdup("ports");
	c->types = shipped_types()->types;
	c->type_count = shipped_types()->type_count;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct proposal p;
		struct err e = {0};
		int rc;

		read_ok(&p, cases[i].text);
		rc = proposal_check(&p, f, c, &e);
		if (rc != (cases[i].message ? -1 : 0))
			fail_msg("%s: %s", cases[i].text, e.msg);
		if (rc && strncmp(e.msg, cases[i].message, strlen(cases[i].message)))
			fail_msg("%s\ngave: %s", cases[i].text, e.msg);
		proposal_finish(&p);
	}
	fleet_free(f);
	c->types = NULL;
	c->type_count = 0;
	catalogue_free(c);
}

/* The plan of `text`, with any from_reference filled in. */
static void plan_of(struct buf *out, const char *text)
{
	struct proposal p;

	read_ok(&p, text);
	for (size_t i = 0; i < p.step_count; i++) {
		if (p.steps[i].from_reference) {
			p.steps[i].content = xstrdup("ref");
			p.steps[i].content_len = 3;
		}
	}
	plan_encode(out, &p);
	proposal_finish(&p);
}

static void the_plan_is_these_bytes(void **state)
{
	static const char text[] =
		STEP("file: /etc/x, host: web1, content: \"a\\n\"") "  - {command: [/bin/true], "
								    "host: nas}\nverify: [{check: "
								    "disk, host: web1}]\n";
	static const char bytes[] =
		"{\"hosts\":[\"nas\",\"web1\"],\"rollback\":[],\"steps\":[{\"content\":\"YQo=\","
		"\"host\":\"web1\",\"kind\":\"file\",\"object\":\"/etc/"
		"x\",\"timeout_ms\":30000,\"verb\":\"write\"},{\"argv\":[\"/bin/"
		"true\"],\"host\":\"nas\",\"kind\":\"command\",\"object\":\"/bin/"
		"true\",\"timeout_ms\":30000,\"verb\":\"run\"}],\"v\":2,\"verify\":[{\"check\":"
		"\"disk\",\"host\":\"web1\",\"kind\":\"check\",\"timeout_ms\":30000}]}";
	struct buf b = {0};

	(void)state;
	plan_of(&b, text);
	assert_string_equal(buf_str(&b), bytes);
	buf_finish(&b);
}

static void prose_keeps_the_hash_and_anything_else_changes_it(void **state)
{
	static const struct {
		const char *text;
		bool same;
	} cases[] = {
		{"title: other\nreason: other\nrunbook: x\nexpires: 2h\nsteps:\n  - {file: "
		 "/etc/x, host: a, "
		 "content: b}\n",
			true},
		{FILE_STEP("content: c"), false},
		{FILE_STEP("content: b, mode: \"0600\""), false},
		{FILE_STEP("content: b, owner: max"), false},
		{FILE_STEP("content: b, harmless: true"), false},
		{STEP("file: /etc/y, host: a, content: b"), false},
		{STEP("file: /etc/x, host: b, content: b"), false},
		{STEP("file: /etc/x, hosts: [a, b], content: b"), false},
		{FILE_STEP("content: b") "verify: [{check: x, host: a}]\n", false},
		{FILE_STEP("content: b") "rollback: [{command: [/b], host: a}]\n", false},
	};
	struct buf b = {0};
	char hash[SHA256_HEX], other[SHA256_HEX];

	(void)state;
	plan_of(&b, FILE_STEP("content: b"));
	sha256_hex(hash, b.data, b.len);
	for (size_t i = 0; i < COUNT(cases); i++) {
		buf_reset(&b);
		plan_of(&b, cases[i].text);
		sha256_hex(other, b.data, b.len);
		assert_int_equal(!strcmp(hash, other), cases[i].same);
	}
	buf_finish(&b);
}

static void a_removal_decodes_to_what_it_was(void **state)
{
	struct buf b = {0};
	struct proposal p;
	struct doc *d;
	struct err e = {0};

	(void)state;
	plan_of(&b, FILE_STEP("do: remove"));
	if (plan_decode(&p, b.data, b.len, &e))
		fail_msg("%s", e.msg);
	assert_true(step_removes(&p.steps[0]));
	assert_null(p.steps[0].content);
	d = proposal_to_doc(&p, true);
	assert_string_equal(doc_get_str(doc_at(doc_get(d, "steps"), 0), "do", ""), "remove");
	doc_free(d);
	proposal_finish(&p);
	buf_finish(&b);
}

static void a_plan_decodes_to_what_it_was(void **state)
{
	struct buf b = {0}, again = {0};
	struct proposal p;
	struct err e = {0};

	(void)state;
	plan_of(&b, whole);
	if (plan_decode(&p, b.data, b.len, &e))
		fail_msg("%s", e.msg);
	assert_int_equal(p.step_count, 8);
	assert_int_equal(p.steps[1].content_len, 3);
	assert_string_equal(p.steps[2].content, "ref");
	assert_int_equal(p.rollback_count, 1);
	plan_encode(&again, &p);
	assert_string_equal(buf_str(&b), buf_str(&again));
	proposal_finish(&p);
	buf_finish(&b);
	buf_finish(&again);
}

/* Whichever byte of a stored plan is flipped, its hash is another; and what is no canonical plan is
 * not decoded. */
static void a_flipped_byte_never_passes(void **state)
{
	struct buf b = {0};
	char hash[SHA256_HEX], other[SHA256_HEX];
	struct buf again = {0};

	(void)state;
	plan_of(&b, FILE_STEP("content: b"));
	sha256_hex(hash, b.data, b.len);
	for (size_t i = 0; i < b.len; i++) {
		struct proposal p;

		b.data[i] ^= 1;
		sha256_hex(other, b.data, b.len);
		assert_string_not_equal(hash, other);
		if (!plan_decode(&p, b.data, b.len, NULL)) {
			buf_reset(&again);
			plan_encode(&again, &p);
			assert_memory_equal(again.data, b.data, b.len);
		}
		proposal_finish(&p);
		b.data[i] ^= 1;
	}
	buf_finish(&b);
	buf_finish(&again);
}

static void broken_plans_are_refused(void **state)
{
	static const char *const cases[] = {
		"",
		"{}",
		"null",
		"[]",
		"{\"hosts\":[],\"rollback\":[],\"steps\":[],\"v\":2,\"verify\":[]}",
		/* a host that is not listed */
		"{\"hosts\":[],\"rollback\":[],\"steps\":[{\"argv\":[\"/"
		"b\"],\"host\":\"a\",\"kind\":\"command\",\"object\":\"/"
		"b\",\"timeout_ms\":1,\"verb\":\"run\"}],\"v\":2,\"verify\":[]}",
		/* a blank */
		"{\"hosts\":[\"a\"],\"rollback\":[],\"steps\":[{\"argv\":[\"/"
		"b\"],\"host\":\"a\",\"kind\":\"command\",\"object\":\"/"
		"b\",\"timeout_ms\":1,\"verb\":\"run\"}],\"v\":2,\"verify\":[] }",
		/* a key too many */
		"{\"hosts\":[\"a\"],\"rollback\":[],\"steps\":[{\"argv\":[\"/"
		"b\"],\"host\":\"a\",\"kind\":\"command\",\"object\":\"/"
		"b\",\"timeout_ms\":1,\"verb\":\"run\"}],\"v\":2,\"verify\":[],\"x\":1}",
		/* a file without content */
		("{\"hosts\":[\"a\"],\"rollback\":[],\"steps\":[{\"host\":\"a\",\"kind\":\"file\","
		 "\"object\":\"/x\",\"timeout_ms\":1,\"verb\":\"write\"}],\"v\":2,\"verify\":[]}"),
	};

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct proposal p;
		struct err e = {0};

		if (!plan_decode(&p, cases[i], strlen(cases[i]), &e))
			fail_msg("taken: %s", cases[i]);
		assert_int_equal(e.code, ERR_INPUT);
		assert_null(p.steps);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reads_a_whole_proposal),
		cmocka_unit_test(json_is_taken_too),
		cmocka_unit_test(names_every_error),
		cmocka_unit_test(steps_and_contents_are_bounded),
		cmocka_unit_test(goes_to_a_doc_and_back),
		cmocka_unit_test(encodes_the_words_of_a_backup_step),
		cmocka_unit_test(moves_a_directory_with_a_blank),
		cmocka_unit_test(is_held_against_the_fleet),
		cmocka_unit_test(the_plan_is_these_bytes),
		cmocka_unit_test(prose_keeps_the_hash_and_anything_else_changes_it),
		cmocka_unit_test(a_plan_decodes_to_what_it_was),
		cmocka_unit_test(a_removal_decodes_to_what_it_was),
		cmocka_unit_test(a_flipped_byte_never_passes),
		cmocka_unit_test(broken_plans_are_refused),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
