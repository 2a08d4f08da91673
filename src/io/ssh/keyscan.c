#include "config.h"

#include "io/ssh/keyscan.h"

#include <libssh2.h>
#include <stdlib.h>
#include <string.h>

#include "base/event/loop.h"
#include "base/mem.h"
#include "io/ssh/dial.h"
#include "io/ssh/hostkey/known_hosts.h"
#include "io/ssh/libssh2/conn.h"
#include "io/ssh/libssh2/negotiate.h"
#include "io/ssh/mux/jump.h"

#define DEADLINE_DEFAULT_MS 10000
#define RECEIVED_MAX ((uint64_t)256 << 10)

static const char algorithms[] = "ssh-ed25519,ecdsa-sha2-nistp256,ecdsa-sha2-nistp384,"
				 "ecdsa-sha2-nistp521,rsa-sha2-512,rsa-sha2-256,ssh-rsa";

struct keyscan {
	struct keyscan *next;
	struct ssh *ssh;
	struct route *route;
	struct dial *dial;
	struct buf key;
	struct loop_timer *deadline;
	bool started;
	ssh_key_fn *fn;
	void *arg;
};

static void finish_scan(struct keyscan *f, const struct ssh_host_key *key, const struct err *e)
{
	struct keyscan **link = &f->ssh->fetches;

	while (*link != f)
		link = &(*link)->next;
	*link = f->next;
	f->fn(f->arg, key, e);
	dial_free(f->dial, false);
	route_free(f->route);
	buf_finish(&f->key);
	loop_timer_del(f->deadline);
	free(f);
}

static void report_key(struct keyscan *f)
{
	struct ssh_host_key key = {.of = &f->dial->route->stops[f->dial->target].at,
		.of_jump_host = f->dial->target,
		.key = (unsigned char *)f->key.data,
		.n = f->key.len};
	CLEANUP(buf_finish) struct buf fingerprint = {0};
	struct err e = {0};

	key_type(key.type, sizeof key.type, buf_str(&f->key), key.n);
	if (!key.type[0]) {
		err_set(&e, ERR_FAIL, "cannot read the host's key");
		finish_scan(f, NULL, &e);
		return;
	}
	buf_init(&fingerprint, sizeof key.fingerprint - 1);
	key_fingerprint(&fingerprint, key.key, key.n);
	memcpy(key.fingerprint, buf_str(&fingerprint), fingerprint.len);
	finish_scan(f, &key, &e);
}

/* Continue the SSH handshake. Return 1 once the host key has arrived, 0 to wait, -1 on failure. */
static int handshake(struct keyscan *f, struct err *e)
{
	struct conn *c = f->dial->conn;
	int rc;

	if (!f->started && negotiate_prefer(c, algorithms, e))
		return -1;
	f->started = true;
	conn_start_round(c);
	rc = libssh2_session_handshake(c->ssh, c->fd);
	if (!rc) {
		size_t n = 0;
		const char *blob = libssh2_session_hostkey(c->ssh, &n, NULL);

		buf_add(&f->key, blob ? blob : "", n);
		return 1;
	}
	if (rc != LIBSSH2_ERROR_EAGAIN) {
		negotiate_explain(c, rc, algorithms, e);
		return -1;
	}
	if (c->received > RECEIVED_MAX)
		return err_set(
			e, ERR_LIMIT, "the host sends endless data instead of its SSH host key");
	conn_wait(c);
	return 0;
}

/* Continue fetching a host key: 1 = done, 0 = wait, -1 = error. ssh's failed login is expected. */
static int scan_step(struct keyscan *f, struct err *e)
{
	enum step_result r = dial_step(f->dial, e);

	if (r == STEP_WAIT)
		return 0;
	if (f->dial->master)
		return master_read_key(f->dial->master, &f->key) || r == STEP_DONE ? 1 : -1;
	return r == STEP_DONE ? handshake(f, e) : -1;
}

static void advance_scan(void *arg);

static void start_dial(struct keyscan *f, bool use_openssh)
{
	const struct dial_spec spec = {
		.use_openssh = use_openssh, .key_only = true, .fn = advance_scan, .arg = f};

	dial_free(f->dial, false);
	f->dial = dial_new(f->ssh, f->route, &spec);
}

static void advance_scan(void *arg)
{
	struct keyscan *f = arg;
	struct err e = {0};
	int rc = scan_step(f, &e);

	if (rc > 0)
		report_key(f);
	else if (rc < 0 && dial_wants_openssh(f->dial))
		start_dial(f, true);
	else if (rc < 0)
		finish_scan(f, NULL, &e);
}

static void on_deadline(void *arg)
{
	struct keyscan *f = arg;
	struct err e;

	f->deadline = NULL;
	dial_explain_deadline(f->dial, &e);
	finish_scan(f, NULL, &e);
}

void ssh_fetch_key(struct transport *t, const struct host *host, int64_t deadline_ms,
	ssh_key_fn *fn, void *arg)
{
	struct ssh *ssh = (struct ssh *)t;
	struct keyscan *f = xcalloc(1, sizeof *f);

	*f = (struct keyscan){.next = ssh->fetches, .ssh = ssh, .fn = fn, .arg = arg};
	ssh->fetches = f;
	f->route = route_new(host, IDENTITY_READ);
	f->deadline = loop_timer_add(
		ssh->loop, deadline_ms > 0 ? deadline_ms : DEADLINE_DEFAULT_MS, on_deadline, f);
	jump_retire(ssh, false); /* an operator is asking, so retry refused jump hosts */
	start_dial(f, false);
}

void keyscan_fail_all(struct ssh *ssh)
{
	static const struct err stopped = {.code = ERR_FAIL, .msg = "the server is stopping"};

	while (ssh->fetches)
		finish_scan(ssh->fetches, NULL, &stopped);
}
