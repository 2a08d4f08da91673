#include "config.h"

#include "io/ssh/mux/master.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "io/ssh/common/keys.h"
#include "io/ssh/hostkey/known_cache.h"
#include "io/ssh/hostkey/known_hosts.h"

#define KEY_LINE_MAX ((size_t)64 << 10)
#define FINGERPRINT_LEN 50 /* length of a fingerprint: "SHA256:" and 43 characters */

/* Return the path of the file in which ssh saves a fetched host key. Caller frees. */
static char *key_path(const struct master *m)
{
	return xasprintf("%s/%s.key", m->ssh->openssh.directory, m->socket);
}

static void explain_host_key(struct master *m, const char *output)
{
	const char *fingerprint = strstr(output, "SHA256:");

	if (strstr(output, "REVOKED HOST KEY")) {
		err_set(&m->error, ERR_REFUSED, "THE HOST KEY IS REVOKED by %s",
			m->ssh->openssh.known_hosts);
		return;
	}
	m->fault = FAULT_HOST_KEY;
	err_set(&m->error, ERR_REFUSED,
		"THE HOST KEY CHANGED: the host offers %.*s, but %s has another key. If the new "
		"one is right, run",
		FINGERPRINT_LEN, fingerprint ? fingerprint : "a new key",
		m->ssh->openssh.known_hosts);
}

/* Work out from ssh's messages why it exited, since the exit status is 255 for every error. */
static void on_ended(void *arg, struct child_result *r)
{
	struct master *m = arg;
	const char *output = buf_str(&r->err), *later = openssh_after_greeting(output);

	m->child = NULL;
	openssh_explain(r, &m->error);
	if (m->was_up) {
		m->fault = FAULT_DROPPED;
	} else if (str_ends(later, "Host key verification failed.\r\n")) {
		explain_host_key(m, later);
	} else if (strstr(later, ": Permission denied (") ||
		   strstr(later, "Too many authentication")) {
		m->fault = FAULT_REFUSED;
		err_set(&m->error, ERR_REFUSED,
			"the host refuses the login of %s with the keys that ssh offers: authorize "
			"the key there, or load it with ssh-add",
			m->user ? m->user : "the default user");
	} else if (strstr(output, "Stdio forwarding request failed")) {
		m->fault = FAULT_FORWARD;
	} else if (!strstr(output, "Remote protocol version")) {
		if (throttle_says_busy(output))
			m->fault = FAULT_BUSY;
		else if (strstr(output, "Connection closed by") ||
			 strstr(output, "Connection reset by") || strstr(output, "Broken pipe"))
			m->fault = FAULT_DROPPED;
	}
}

static void add_default_keys(struct strs *args)
{
	CLEANUP(strs_finish) struct strs paths = {0};

	key_list_defaults(&paths);
	for (size_t i = 0; i < paths.n; i++)
		openssh_add_path(args, "IdentityFile", paths.v[i]);
}

static int add_keys(struct strs *args, struct master *m, const struct master_spec *spec)
{
	CLEANUP(key_choice_finish) struct key_choice choice = {0};
	int rc = 0;

	if (spec->key) {
		/* Check the key first: ssh would skip an unusable key and cause a failed login. */
		if (key_choose(&choice, spec->key, m->ssh->agent, &m->error) ||
			(choice.source == KEY_FILE && key_file_check(choice.path, &m->error)))
			rc = -1;
		strs_add(args, "-oIdentitiesOnly=yes");
		openssh_add_path(args, "IdentityFile", spec->key);
	} else if (!spec->to->has_key) {
		add_default_keys(args);
	}
	return rc;
}

static int add_login(struct strs *args, struct master *m, const struct master_spec *spec)
{
	const struct hop *at = &spec->to->at;
	struct strs algorithms = {0};
	struct buf alias = {0};

	if (known_cache_algorithms(&algorithms, m->ssh->known, at, &m->error)) {
		m->fault = m->error.code == ERR_REFUSED ? FAULT_HOST_KEY : FAULT_OTHER;
		return -1;
	}
	strs_finish(&algorithms);
	buf_adds(&alias, "-oHostKeyAlias=");
	known_hosts_name(&alias, at->key_name, at->port);
	strs_take(args, buf_take(&alias));
	return add_keys(args, m, spec);
}

static void add_key_only(struct strs *args, const struct master *m)
{
	strs_add(args, "-oStrictHostKeyChecking=accept-new");
	strs_add(args, "-oPreferredAuthentications=none");
	strs_addf(args, "-oUserKnownHostsFile=%s.key", m->socket);
}

/* ProxyCommand=false keeps the inner ssh from connecting directly if the socket is missing. */
static void add_proxy(struct strs *args, const struct master *via)
{
	strs_add(args, "-oProxyUseFdpass=no");
	strs_addf(args,
		"-oProxyCommand=ssh -F/dev/null -oProxyCommand=false -S%s -W'[%%h]:%%p' jump",
		via->socket);
}

struct master *master_new(struct ssh *ssh, const struct master_spec *spec)
{
	struct master *m = xcalloc(1, sizeof *m);
	CLEANUP(strs_finish) struct strs args = {0};

	m->ssh = ssh;
	m->user = xstrdup(spec->to->at.user);
	random_hex(m->socket, (sizeof m->socket - 1) / 2);
	strs_addf(&args, "-MNS%s", m->socket);
	if (spec->via)
		add_proxy(&args, spec->via);
	if (spec->key_only)
		add_key_only(&args, m);
	if (spec->key_only || !add_login(&args, m, spec)) {
		openssh_add_target(&args, &ssh->openssh, &spec->to->at);
		if (openssh_start(
			    &m->child, &ssh->openssh, &args, ssh->agent, on_ended, m, &m->error))
			m->child = NULL;
	}
	return m;
}

void master_free(struct master *m)
{
	if (!m)
		return;
	child_kill(m->child);
	if (m->ssh->openssh.program) {
		CLEANUP_FREE char *path = key_path(m);

		unlinkat(m->ssh->openssh.dir_fd, m->socket, 0);
		unlink(path);
	}
	free(m->user);
	free(m);
}

enum step_result master_poll(struct master *m)
{
	if (!m->child)
		return STEP_FAILED;
	/* The control socket appears only when ssh has logged in and is ready. */
	if (!m->was_up)
		m->was_up = !faccessat(m->ssh->openssh.dir_fd, m->socket, F_OK, 0);
	return m->was_up ? STEP_DONE : STEP_WAIT;
}

bool master_read_key(const struct master *m, struct buf *key)
{
	CLEANUP_FREE char *path = key_path(m);
	CLEANUP(strs_finish) struct strs words = {0};
	CLEANUP(buf_finish) struct buf text = {0};

	if (!file_read(&text, path, KEY_LINE_MAX, NULL))
		strs_split(&words, buf_str(&text), ' ');
	return words.n > 2 && !base64_decode(key, words.v[2], strcspn(words.v[2], "\n"), NULL);
}

bool master_waits_for_check(const struct master *m)
{
	return m->child &&
	       strstr(child_errors(m->child), "Tailscale SSH requires an additional check");
}
