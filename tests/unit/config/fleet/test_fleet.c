#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/mem.h"
#include "config/fleet/fleet.h"

#define COUNT(a) (sizeof(a) / sizeof *(a))

static const char whole[] = "estate: homelab\n"
			    "sweep: {every: 2m, parallel: 8, deadline: 20s}\n"
			    "identities: {read: watcher}\n"
			    "groups: {dns: [nas, web1], empty: []}\n"
			    "hosts:\n"
			    "  web1:\n"
			    "    address: 192.0.2.11\n"
			    "    port: 2222\n"
			    "    tags: [linux, web]\n"
			    "    params: {scratch_dir: /x, n: 3}\n"
			    "    secret_files: [/etc/x]\n"
			    "    without: [containers]\n"
			    "    apply: Max.Muster@example.org\n"
			    "    deadline: 5s\n"
			    "  here: {transport: local, scratch_dir: /home/max/scratch}\n"
			    "  nas: {address: nas.example, behind: switch-2}\n"
			    "  old: {transport: replay, replay: samples/old}\n";

static void reads_a_whole_fleet(void **state)
{
	struct fleet *f;
	struct err e = {0};
	const struct host *h;

	(void)state;
	if (fleet_read(&f, whole, sizeof whole - 1, "fleet.yml", &e))
		fail_msg("%s", e.msg);
	assert_string_equal(f->estate, "homelab");
	assert_int_equal(f->sweep_every_ms, 120000);
	assert_int_equal(f->parallel, 8);
	assert_int_equal(f->host_count, 4);
	assert_string_equal(f->hosts[0].name, "web1");
	assert_int_equal(f->groups.n, 2);
	h = fleet_host(f, "web1");
	assert_int_equal(h->port, 2222);
	assert_string_equal(h->address, "192.0.2.11");
	assert_string_equal(h->user[IDENTITY_READ], "watcher");
	assert_string_equal(h->user[IDENTITY_APPLY], "Max.Muster@example.org");
	assert_string_equal(h->params, "{\"scratch_dir\":\"/x\",\"n\":3,\"name\":\"web1\"}");
	assert_int_equal(h->deadline_ms, 5000);
	assert_true(strs_has(&h->groups, "dns"));
	assert_true(strs_has(&h->secret_files, "/etc/x"));
	assert_true(strs_has(&h->without, "containers"));
	h = fleet_host(f, "here");
	assert_int_equal(h->transport, TRANSPORT_LOCAL);
	assert_string_equal(h->address, "");
	assert_string_equal(h->scratch_dir, "/home/max/scratch");
	assert_string_equal(h->user[IDENTITY_APPLY], "opsdeck-apply");
	assert_string_equal(h->params, "{\"scratch_dir\":\"/home/max/scratch\",\"name\":\"here\"}");
	assert_int_equal(h->deadline_ms, 20000);
	assert_int_equal(fleet_host(f, "nas")->port, 22);
	assert_string_equal(fleet_host(f, "nas")->behind, "switch-2");
	fleet_free(f);
}

/* The head that makes a text with one broken host. */
#define HOST(fields) "estate: x\nhosts:\n  web1: {address: a, " fields "}\n"

static void names_every_error(void **state)
{
	static const struct {
		const char *text, *message;
	} cases[] = {
		{"", "fleet.yml:1:1: the fleet must be a map"},
		{"[]", "fleet.yml:1:1: the fleet must be a map of keys and values, not a list"},
		{"hosts: {a: {address: a}}\n",
			"fleet.yml:1:1: the fleet has no estate: add \"estate:\""},
		{"estate: x\n", "fleet.yml:1:1: hosts must be a map"},
		{"estate: x\nhosts: {}\n", "fleet.yml:2:8: hosts must be a map"},
		{"estate: x\nhost: {}\n",
			"fleet.yml:2:1: unknown key \"host\" in the fleet: did you "
			"mean \"hosts\"?"},
		{"estate: [x]\nhosts: {}\n", "fleet.yml:1:9: estate in the fleet must be the name"},
		{"estate: x\nhosts:\n  Web 1: {address: a}\n",
			"fleet.yml:3:3: \"Web 1\" cannot be a host's name"},
		{"estate: x\nhosts:\n  web1: {address: a}\n  web1: {address: b}\n",
			"fleet.yml:4:3: \"web1\" appears twice (first in line 3): remove one"},
		{"estate: x\nhosts:\n  web1: a\n", "fleet.yml:3:9: host web1 must be a map"},
		{"estate: x\nhosts:\n  web1: {}\n", "fleet.yml:3:9: host web1 has no address: add"},
		{HOST("adress: b"),
			"fleet.yml:3:22: unknown key \"adress\" in host web1: did you mean "
			"\"address\"?"},
		{HOST("port: 0"),
			"fleet.yml:3:28: port in host web1 must be a whole number from 1 to 65535"},
		{HOST("port: \"22\""), "fleet.yml:3:28: port in host web1 must be a whole number"},
		{HOST("port: 65536"), "fleet.yml:3:28: port in host web1 must be a whole number"},
		{HOST("transport: libssh"),
			"fleet.yml:3:33: transport in host web1 is \"libssh\": did you "
			"mean \"libssh2\"?"},
		{HOST("transport: local"),
			"fleet.yml:3:19: host web1 is local: remove its address"},
		{HOST("jump: -oProxyCommand"), "fleet.yml:3:28: jump in host web1 must be a host"},
		{HOST("jump: -l@gate"), "fleet.yml:3:28: jump in host web1 must be a host"},
		{HOST("jump: \"a;b\""), "fleet.yml:3:28: jump in host web1 must be a host"},
		{HOST("jump: \"[::1\""), "fleet.yml:3:28: jump in host web1 must be a host"},
		{HOST("jump: \"gate:0\""), "fleet.yml:3:28: jump in host web1 must be a host"},
		{HOST("jump: web1"), "fleet.yml:3:28: jump in host web1 forms a loop"},
		{HOST("jump: [a,b,c,d,e,f,g,h,i]"),
			"fleet.yml:3:28: jump in host web1 leads through"},
		{HOST("scratch_dir: /x"), "fleet.yml:3:35: scratch_dir in host web1 requires"},
		{HOST("replay: x"), "fleet.yml:3:30: replay in host web1 requires"},
		{HOST("tags: [1, 1]"), "fleet.yml:3:32: \"1\" appears twice"},
		{HOST("tags: [a, a]"), "fleet.yml:3:32: \"a\" appears twice in tags of host web1"},
		{HOST("tags: [A]"), "fleet.yml:3:29: tags in host web1 must be a name"},
		{HOST("tags: {a: b}"),
			"fleet.yml:3:28: tags in host web1 must be a list, not a map"},
		{HOST("params: [1]"), "fleet.yml:3:30: params of host web1 must be a map"},
		{HOST("read: \"a b\""), "fleet.yml:3:28: read in host web1 must be a login name"},
		{HOST("read: MAX_1"),
			"fleet.yml:3:28: read in host web1 must be a login name of letters, "
			"digits, '.', '_', '-' and '@', not in capitals only"},
		{HOST("read: ALL"), "fleet.yml:3:28: read in host web1 must be a login name"},
		{HOST("apply: -max"), "fleet.yml:3:29: apply in host web1 must be a login name"},
		{HOST("apply: \"CORP\\\\max\""), "fleet.yml:3:29: apply in host web1 must be"},
		{HOST("behind: web1"), "fleet.yml:3:30: `behind` in host web1 forms a loop"},
		{HOST("behind: A B"), "fleet.yml:3:30: behind in host web1 must be a name"},
		{HOST("deadline: soon"), "fleet.yml:3:32: deadline in host web1 must be a time"},
		{HOST("secret_files: [etc/x]"),
			"fleet.yml:3:37: secret_files in host web1 must be"},
		{"estate: x\ngroups: {g: [nas]}\nhosts: {a: {address: a}}\n",
			"fleet.yml:2:14: group g names \"nas\", which is not in hosts"},
		{"estate: x\ngroups: {g: [a, a]}\nhosts: {a: {address: a}}\n",
			"fleet.yml:2:17: \"a\" appears twice"},
		{"estate: x\ngroups: [g]\nhosts: {a: {address: a}}\n",
			"fleet.yml:2:9: groups must be a map"},
		{"estate: x\nsweep: {every: 1s}\nhosts: {a: {address: a}}\n",
			"fleet.yml:2:16: every in sweep must be a time from 5s"},
		{"estate: x\nidentities: {raed: a}\nhosts: {a: {address: a}}\n",
			"fleet.yml:2:14: unknown key \"raed\" in identities: did you mean "
			"\"read\"?"},
		{"estate: x\nhosts:\n  web1: {address: -oProxyCommand=x}\n",
			"fleet.yml:3:19: address in host web1 must be a name or address"},
	};
	int bad = 0;

	(void)state;
	for (size_t i = 0; i < COUNT(cases); i++) {
		struct fleet *f;
		struct err e = {0};
		const char *want = cases[i].message;

		if (!fleet_read(&f, cases[i].text, strlen(cases[i].text), "fleet.yml", &e))
			fail_msg("taken: %s", cases[i].text);
		assert_null(f);
		assert_int_equal(e.code, ERR_INPUT);
		if (strncmp(e.msg, want, strlen(want)))
			print_error("%s\ngave: %s\nwant: %s\n", cases[i].text, e.msg, want), bad++;
	}
	assert_int_equal(bad, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reads_a_whole_fleet),
		cmocka_unit_test(names_every_error),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
