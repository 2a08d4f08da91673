#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/strs.h"
#include "model/finding/channel.h"
#include "io/pg.h"
#include "cli/setup/roles.h"
#include "cli/setup/repo_access.h"
#include "tests/unit/scratch.h"

static const struct setup_git git = {(char *)(uintptr_t) "/usr/bin/git-receive-pack",
	(char *)(uintptr_t) "/usr/bin/git-upload-pack"};

#define PATHS "repo: /srv/ops.git\nstate: /s\nsocket: /r/sock\n"

/* Read a serve.yml with this text (NULL = none) and add one name. */
static int read_roles(
	struct setup_roles *out, const char *text, enum role role, const char *name, struct err *e)
{
	char *dir = scratch_new(), *path = path_join(dir, "serve.yml");
	struct strs add[ROLE_COUNT] = {0};
	int rc;

	if (text)
		assert_int_equal(file_write(path, text, strlen(text), 0600, e), 0);
	if (name)
		strs_add(&add[role], name);
	rc = setup_roles_read(out, path, add, "root", e);
	strs_finish(&add[role]);
	free(path);
	scratch_free(dir);
	return rc;
}

static void the_caller_is_the_first_operator(void **state)
{
	struct setup_roles r;
	struct err e;

	(void)state;
	assert_int_equal(read_roles(&r, NULL, ROLE_VIEWER, "@staff", &e), 0);
	assert_non_null(
		strstr(r.text, "\nroles: {operators: [root], viewers: [\"@staff\"]}\nkeys: "));
	setup_roles_finish(&r);
}

static void an_edit_keeps_the_rest(void **state)
{
	static const struct {
		const char *before, *after;
	} cases[] = {
		{"# mine\n" PATHS "roles:\n  operators: [max]\n  # why\nknown_hosts: /k/x # yes\n",
			"# mine\n" PATHS
			"roles: {operators: [max], agents: [bin]}\nknown_hosts: /k/x # yes\n"},
		{PATHS "roles: {operators: [max]}",
			PATHS "roles: {operators: [max], agents: [bin]}\n"},
		{PATHS "roles: {agents: [bin], operators: [max]}",
			PATHS "roles: {agents: [bin], operators: [max]}"},
		{PATHS, PATHS "roles: {operators: [root], agents: [bin]}\n"},
	};
	struct setup_roles r;
	struct err e;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		if (read_roles(&r, cases[i].before, ROLE_AGENT, "bin", &e))
			fail_msg("%zu: %s", i, e.msg);
		assert_string_equal(r.text, cases[i].after);
		setup_roles_finish(&r);
	}
}

static void refuses_what_would_not_hold(void **state)
{
	static const struct {
		const char *text, *agent, *message;
	} cases[] = {
		{PATHS "roles: {operators: [max]}\n", "max", "everybody has one role"},
		{PATHS "roles: {operators: [max]}\n", "root", "account of its own"},
		{PATHS "roles: {operators: [\"@bin\"]}\n", "bin", "account of its own"},
		{PATHS "roles: {operators: [bin]}\n", "@bin", "account of its own"},
		{"repo: /srv/ops.git\n", "bin", "must set the keys"},
		{"repo: \"/srv/a; id\"\nstate: /s\nsocket: /r\n", "bin", "letters"},
		{PATHS "roles: {operators: [max],\nagents: []}\n", "bin", "serve.yml"},
	};
	struct setup_roles r;
	struct err e;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		assert_int_equal(read_roles(&r, cases[i].text, ROLE_AGENT, cases[i].agent, &e), -1);
		if (!strstr(e.msg, cases[i].message))
			fail_msg("no \"%s\" in \"%s\"", cases[i].message, e.msg);
	}
}

static void takes_over_the_channels(void **state)
{
	static const char old[] = "channels:\n"
				  "  pager: {type: ntfy, secret: /home/max/url}\n"
				  "  post: {type: mail, to: [root]}\n"
				  "heartbeat: /home/max/ping\n"
				  "known_hosts: /k/old\n"
				  "roles: {operators: [bin]}\n";
	struct setup_roles r;
	const struct server_config *c = &r.file.config;
	struct err e;

	(void)state;
	assert_int_equal(
		read_roles(&r, PATHS "roles: {operators: [max]}\nkeys: {}\nknown_hosts: /k/new",
			ROLE_AGENT, NULL, &e),
		0);
	assert_int_equal(setup_roles_take_over(&r, "channels: {../x: {type: ntfy, secret: /x}}",
				 "old.yml", false, &e),
		-1);
	assert_int_equal(setup_roles_take_over(&r, old, "old.yml", true, &e), 0);
	assert_int_equal(c->channel_count, 2);
	assert_string_equal(c->channels[0].secret, "/etc/opsdeck/pager.secret");
	assert_string_equal(r.secrets_from.v[1], "/home/max/ping");
	assert_string_equal(r.secrets_to.v[1], c->heartbeat);
	assert_string_equal(c->deploy, SETUP_DEPLOY_KEY);
	assert_string_equal(r.file.known_hosts, "/k/new");
	assert_false(strs_has(&c->roles[ROLE_OPERATOR], "bin"));
	assert_true(strs_has(&r.left_out, "known_hosts") && strs_has(&r.left_out, "roles"));
	setup_roles_finish(&r);
}

static void only_operators_push(void **state)
{
	static const char text[] = PATHS "roles: {operators: [max, 12], viewers: [\"@staff\", "
					 "\"@7\"], agents: [luna, ALL]}\n";
	static const char *const lines[] = {
		("\nmax ALL=(opsdeck) NOPASSWD: /usr/bin/git-receive-pack /srv/ops.git, "
		 "/usr/bin/git-upload-pack /srv/ops.git\n"),
		"\n#12 ALL=(opsdeck) NOPASSWD: /usr/bin/git-receive-pack ",
		"\n%staff ALL=(opsdeck) NOPASSWD: /usr/bin/git-upload-pack /srv/ops.git\n",
		"\n%#7 ALL=(opsdeck) NOPASSWD: /usr/bin/git-upload-pack /srv/ops.git\n",
		"\nluna ALL=(opsdeck) NOPASSWD: /usr/bin/git-upload-pack /srv/ops.git\n",
	};
	struct serve_file f;
	struct err e;
	char *out;

	(void)state;
	assert_int_equal(serve_file_read(&f, text, strlen(text), "serve.yml", &e), 0);
	out = setup_sudoers(&f, &git);
	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
		if (!strstr(out, lines[i]))
			fail_msg("no \"%s\" in \"%s\"", lines[i], out);
	assert_null(strstr(out, "\nALL ")); /* would be everybody */
	free(out);
	serve_file_finish(&f);
}

static void keys_only_reach_the_repo(void **state)
{
	struct serve_file f = {.repo = (char *)(uintptr_t) "/srv/ops.git"};
	struct buf out = {0};

	(void)state;
	setup_add_keys(&out, &f, &git, ROLE_OPERATOR, "max",
		"# home\nssh-ed25519 AAAAmax max@home\ncommand=\"backup\" ssh-ed25519 AAAAold\n");
	setup_add_keys(&out, &f, &git, ROLE_AGENT, "luna",
		"ssh-ed25519 AAAAmax\nssh-rsa AAAAluna\nssh-rsa\nssh-rsa !\nx ssh-rsa AAAAx");
	assert_string_equal(buf_str(&out),
		"restrict,command=\"case $SSH_ORIGINAL_COMMAND in "
		"git-receive-pack*) exec /usr/bin/git-receive-pack /srv/ops.git ;; "
		"git-upload-pack*) exec /usr/bin/git-upload-pack /srv/ops.git ;; esac; "
		"echo 'opsdeck: this key can only fetch and push the ops repo' >&2; exit 1\" "
		"ssh-ed25519 AAAAmax max\n"
		"restrict,command=\"case $SSH_ORIGINAL_COMMAND in "
		"git-upload-pack*) exec /usr/bin/git-upload-pack /srv/ops.git ;; esac; "
		"echo 'opsdeck: this key can only fetch the ops repo' >&2; exit 1\" "
		"ssh-rsa AAAAluna luna\n");
	buf_finish(&out);
}

static void a_remote_database_is_verified(void **state)
{
	static const struct {
		const char *host, *key, *value;
		bool is_unverified;
	} cases[] = {
		{"db1", "user", "a", true},
		{"db1", "sslmode", "require", true},
		{"/run/postgresql,db1", "user", "a", true},
		{"", "hostaddr", "192.0.2.7", true},
		{"db1", "sslmode", "verify-full", false},
		{"db1", "sslmode", "disable", false},
		{"db1", "channel_binding", "disable", false},
		{"/run/postgresql", "user", "a", false},
		{"", "user", "a", false},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEANUP(strmap_finish) struct strmap settings = {0};

		strmap_set(&settings, "host", cases[i].host);
		strmap_set(&settings, cases[i].key, cases[i].value);
		assert_int_equal(pg_is_unverified(&settings), cases[i].is_unverified);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_caller_is_the_first_operator),
		cmocka_unit_test(an_edit_keeps_the_rest),
		cmocka_unit_test(refuses_what_would_not_hold),
		cmocka_unit_test(takes_over_the_channels),
		cmocka_unit_test(only_operators_push),
		cmocka_unit_test(keys_only_reach_the_repo),
		cmocka_unit_test(a_remote_database_is_verified),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
