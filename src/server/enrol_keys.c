#include "config.h"

#include "io/ssh/hostkey/known_hosts.h"

#include <string.h>

#include "base/event/child.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "server/state/core.h"
#include "server/state/host_keys.h"
#include "config/estate.h"
#include "config/gate/gate.h"
#include "io/ssh/ssh.h"

#define FILE_MAX ((size_t)8 << 20)
#define KEYGEN_MS 10000
#define LOGIN_MS 60000
#define LOGIN_OUTPUT_MAX 65536
#define NAME_CHARS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.:%_-/"

static int add_public_key(struct doc *out, const char *name, const char *key, struct err *e)
{
	const char *const argv[] = {"/usr/bin/env", "ssh-keygen", "-y", "-P", "", "-f", key, NULL};
	CLEANUP_FREE char *path = xasprintf("%s%s", key, str_ends(key, ".pub") ? "" : ".pub");
	CLEANUP(child_result_finish) struct child_result r = {0};

	if (file_exists(path)
			? file_read(&r.out, path, FILE_MAX, e)
			: child_run(&r,
				  &(struct child_spec){.argv = argv, .deadline_ms = KEYGEN_MS}, e))
		return -1;
	if (!r.out.len)
		return err_set(
			e, ERR_MISSING, "the server's public key is missing: create %s", path);

	doc_set(out, name, doc_new_strn(r.out.data, strcspn(r.out.data, "\r\n")));
	return 0;
}

static int public_keys(struct doc *out, const struct server_config *config, struct err *e)
{
	for (int i = 0; i < IDENTITY_COUNT; i++)
		if (config->key[i] &&
			add_public_key(out, identity_name((enum identity)i), config->key[i], e))
			return -1;
	return 0;
}

static int add_keys(struct req *r, const char *name, int port, struct err *e)
{
	const char *add = doc_get_str(r->args, "add", "");
	CLEANUP(known_hosts_freep) struct known_hosts *given = known_hosts_new();
	CLEANUP(buf_finish) struct buf lines = {0};
	struct doc *detail;

	known_hosts_read(given, add, strlen(add), "add", NULL);
	known_hosts_export_as(&lines, given, KEYS_ALIAS, KEYS_PORT, name, port);
	if (!lines.len)
		return 0;
	detail = doc_new_map();
	doc_set_str(detail, "keys", lines.data);
	return req_audit(r, "trusted", name, detail, e) ? -1
							: host_keys_add(r->core, lines.data, e);
}

static int host_keys(struct doc *out, struct req *r, const char *name, struct err *e)
{
	int64_t port = doc_get_int(r->args, "port", 0);
	CLEANUP(buf_finish) struct buf trusted = {0};
	CLEANUP(known_hosts_freep) struct known_hosts *known = NULL;

	if (!*name || name[strspn(name, NAME_CHARS)] || port < 1 || port > 65535)
		return err_set(e, ERR_INPUT,
			"\"%.64s\" is not a valid host name, or its port is invalid", name);
	if (doc_get_bool(r->args, "forget", false))
		return req_audit(r, "distrusted", name, NULL, e)
			       ? -1
			       : host_keys_replace(r->core, name, (int)port, "", e);
	known = host_keys_load(r->core);
	known_hosts_export_as(&trusted, known, name, (int)port, KEYS_ALIAS, KEYS_PORT);
	if (!known_hosts_skip_revoked(buf_str(&trusted)) && add_keys(r, name, (int)port, e))
		return -1;
	doc_set_str(out, "keys", buf_str(&trusted));
	return 0;
}

struct login_test {
	struct req *r;
	struct doc *answer;
	int left; /* login tests in progress, plus one until all have been started */
};

struct tested_login {
	struct login_test *test;
	struct doc *result; /* this host's part of the response to the client */
};

static void end_login(struct login_test *test)
{
	struct server_core *core = test->r->core;

	if (--test->left)
		return;
	req_answer(test->r, test->answer);
	core_return(core);
	free(test);
}

static void on_login(void *arg, struct transport_result *r)
{
	CLEANUP_FREE struct tested_login *login = arg;
	bool shell = strstr(buf_str(&r->out), GATE_HAS_SHELL);

	if (shell)
		doc_set_bool(login->result, "shell", true);
	if (strstr(buf_str(&r->out), "opsdeck-host " RUNNER_VERSION "\n"))
		doc_set_bool(login->result, "gate", true);
	else if (r->ended && !(shell && r->exit_status == GATE_MISSING_STATUS))
		err_set(&r->error, ERR_FAIL,
			"the gate (opsdeck's forced SSH command) does not answer (exit status %d): "
			"%.*s",
			r->exit_status, (int)strcspn(buf_str(&r->err), "\n"), buf_str(&r->err));
	if (r->error.code)
		doc_set_str(login->result, "error", r->error.msg);
	end_login(login->test);
}

static void start_logins(struct login_test *test, struct transport *ssh, const struct host *h)
{
	static const char hello[] = RUNNER_VERSION " hello\n";
	struct tested_login login = {.test = test, .result = doc_new_map()};

	doc_set(test->answer, h->name, login.result);
	for (enum identity id = 0; id < IDENTITY_COUNT; id++) {
		CLEANUP_FREE char *script = gate_script(id);
		const struct transport_spec spec = {.host = h,
			.identity = id,
			.purpose = "login test",
			.new_login = true,
			.to_gate = true,
			.script = script,
			.input = hello,
			.input_len = strlen(hello),
			.out_max = LOGIN_OUTPUT_MAX,
			.err_max = LOGIN_OUTPUT_MAX,
			.deadline_ms = LOGIN_MS};

		if (id == IDENTITY_APPLY && h->sudo == SUDO_NONE)
			continue;
		test->left++;
		ssh->ops->start(ssh, &spec, on_login, xmemdup(&login, sizeof login));
	}
}

static void test_logins(struct req *r, const struct fleet *f)
{
	struct transport *ssh = r->core->transports[TRANSPORT_SSH];
	struct login_test *test = xcalloc(1, sizeof *test);
	CLEANUP(strs_finish) struct strs names = {0};

	*test = (struct login_test){.r = r, .answer = doc_new_map(), .left = 1};
	core_borrow(r->core);
	doc_strs(&names, doc_get(r->args, "hosts"));
	for (size_t i = 0; i < names.n; i++)
		ssh_reconnect(ssh, names.v[i]);
	for (size_t i = 0; i < f->host_count; i++)
		if (f->hosts[i].transport == TRANSPORT_SSH && strs_has(&names, f->hosts[i].name))
			start_logins(test, ssh, &f->hosts[i]);
	end_login(test);
}

/*
 * Handle the enrolment's requests about SSH keys. An empty request returns the server's public keys
 * as {read, apply}, if any. {name, port, add?, host?} returns the {keys} that known_hosts had for
 * that name; if there were none, the keys in `add` become trusted. A key is never replaced. `host`
 * ends that host's back-off after a refused login. {name, port, forget: true} removes the name's
 * keys. {hosts} logs in again with each key, and returns {HOST: {gate?, shell?, error?}}: whether
 * the gate answered, and whether a key got a shell.
 */
int handle_keys(struct req *r, struct err *e)
{
	const char *name = doc_get_str(r->args, "name", NULL);
	const char *host = doc_get_str(r->args, "host", NULL);
	CLEANUP(doc_freep) struct doc *answer = doc_new_map();

	if (doc_get(r->args, "hosts") && r->core->estate) {
		test_logins(r, r->core->estate->fleet);
		return 0;
	}
	if (host)
		ssh_unblock(r->core->transports[TRANSPORT_SSH], host);
	if (name ? host_keys(answer, r, name, e) : public_keys(answer, &r->core->config, e))
		return -1;
	req_answer(r, TAKE(answer));
	return 0;
}
