#include "config.h"

#include "io/ssh/libssh2/login.h"

#include <libssh2.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"
#include "io/ssh/common/agent.h"
#include "io/ssh/common/keys.h"
#include "io/ssh/common/route.h"
#include "io/ssh/hostkey/known_cache.h"
#include "io/ssh/hostkey/known_hosts.h"
#include "io/ssh/libssh2/conn.h"
#include "io/ssh/libssh2/negotiate.h"

/* Maximum number of SSH agent keys to try. sshd allows 6 tries, and the key file needs one. */
#define OFFERS_MAX 5

enum phase {
	PHASE_ALGORITHMS, /* choose the algorithms of the known host keys */
	PHASE_HANDSHAKE,
	PHASE_CHOOSE_KEY,
	PHASE_LIST_KEYS,
	PHASE_OFFER,
	PHASE_DONE
};

struct login {
	struct session *s;
	enum phase phase;
	char *algorithms; /* host key algorithms, best first */
	struct key_choice choice;
	struct agent_keys keys; /* the SSH agent's keys to offer */
	size_t next_key;
	struct agent_call *call; /* the pending request to the SSH agent */
	bool answered; /* true once the request to the SSH agent has succeeded or failed */
	struct buf answer;
	struct err agent_error;
	bool offered, refused;
};

struct login *login_new(struct session *s)
{
	struct login *l = xcalloc(1, sizeof *l);

	l->s = s;
	return l;
}

void login_free(struct login *l)
{
	if (!l)
		return;
	agent_cancel(l->call);
	buf_finish(&l->answer);
	agent_keys_finish(&l->keys);
	key_choice_finish(&l->choice);
	free(l->algorithms);
	free(l);
}

bool login_offered(const struct login *l)
{
	return l->offered;
}

bool login_refused(const struct login *l)
{
	return l->refused;
}

const char *login_explain_delay(const struct buf *greeting, bool offered)
{
	if (!greeting->len)
		return "connected, but no SSH banner before the deadline";
	if (!offered)
		return "the SSH handshake did not finish before the deadline";
	/* libssh2 1.10 cannot show the message in which the server asks for the check. */
	if (str_starts(buf_str(greeting), "SSH-2.0-Tailscale"))
		return ROUTE_TAILSCALE_CHECK;
	return "the login did not finish before the deadline";
}

/* ---- handshake and host key ---- */

static enum step_result choose_algorithms(struct login *l, struct err *e)
{
	const struct session *s = l->s;
	CLEANUP(strs_finish) struct strs algorithms = {0};

	if (known_cache_algorithms(&algorithms, s->ssh->known, s->at, e)) {
		if (e->code == ERR_REFUSED)
			known_add_remedy(e, s->at->name);
		return STEP_FAILED;
	}
	l->algorithms = strs_join(&algorithms, ",");
	if (negotiate_prefer(s->conn, l->algorithms, e))
		return STEP_FAILED;
	l->phase = PHASE_HANDSHAKE;
	return STEP_DONE;
}

static enum step_result check_host_key(struct login *l, struct err *e)
{
	const struct session *s = l->s;
	size_t n = 0;
	int type;
	const char *key = libssh2_session_hostkey(s->conn->ssh, &n, &type);

	if (known_cache_verify(s->ssh->known, s->at, key ? key : "", n, e))
		return STEP_FAILED;
	l->phase = PHASE_CHOOSE_KEY;
	return STEP_DONE;
}

static enum step_result handshake(struct login *l, struct err *e)
{
	struct conn *c = l->s->conn;
	int rc = libssh2_session_handshake(c->ssh, c->fd);

	if (rc == LIBSSH2_ERROR_EAGAIN) {
		conn_wait(c);
		return STEP_WAIT;
	}
	if (!rc)
		return check_host_key(l, e);
	negotiate_explain(c, rc, l->algorithms, e);
	if (e->code == ERR_REFUSED && !c->unsupported) {
		e->untrusted_key = true;
		err_prefix(e,
			"THE HOST KEY CHANGED its type; check it with `opsdeck proposal review "
			"key:%s`",
			l->s->at->name);
	}
	return STEP_FAILED;
}

/* ---- the SSH agent ---- */

static void on_agent(void *arg, const struct buf *answer, const struct err *e)
{
	struct login *l = arg;

	l->call = NULL;
	l->answered = true;
	buf_reset(&l->answer);
	if (answer)
		buf_add(&l->answer, answer->data, answer->len);
	else
		l->agent_error = *e;
	conn_resume(l->s->conn);
}

static void ask_agent(struct login *l, struct buf *request)
{
	l->call = agent_ask(l->s->ssh->loop, l->s->ssh->agent, request, on_agent, l);
	buf_finish(request);
}

/* If the agent's keys are of no use, go on with the default key file, as ssh does. */
static bool fall_back_to_file(struct login *l)
{
	if (l->choice.source != KEY_AGENT_ALL || !l->choice.path)
		return false;
	l->choice.source = KEY_FILE;
	l->agent_error = (struct err){0};
	return true;
}

/* True if a key needs OpenSSH. Decide before offering any key: a refused login is not retried. */
static bool agent_needs_openssh(const struct agent_keys *keys)
{
	char type[64];

	for (size_t i = 0; i < keys->count; i++) {
		key_type(type, sizeof type, keys->blobs[i].data, keys->blobs[i].len);
		if (key_type_needs_openssh(type))
			return true;
	}
	return keys->left_out;
}

static enum step_result list_keys(struct login *l, struct err *e)
{
	struct buf request = {0};

	if (!l->answered && !l->call) {
		agent_write_list(&request);
		ask_agent(l, &request);
	}
	if (!l->answered) {
		conn_pause(l->s->conn);
		return STEP_WAIT;
	}
	l->answered = false;
	if (!l->agent_error.code && !agent_read_list(&l->keys, &l->answer, &l->agent_error) &&
		!l->keys.count)
		err_set(&l->agent_error, ERR_MISSING,
			"the SSH agent has no usable key: load one with ssh-add");
	if (l->s->route->client == SSH_CLIENT_AUTO && agent_needs_openssh(&l->keys)) {
		l->s->conn->unsupported = true;
		err_set(e, ERR_FAIL, "libssh2 cannot use all keys of the SSH agent");
		return STEP_FAILED;
	}
	if (l->agent_error.code && !fall_back_to_file(l)) {
		*e = l->agent_error;
		return STEP_FAILED;
	}
	l->phase = PHASE_OFFER;
	return STEP_DONE;
}

/* Signing callback; libssh2 calls again after EAGAIN, and frees *sig with free(3). */
static LIBSSH2_USERAUTH_PUBLICKEY_SIGN_FUNC(sign_with_agent)
{
	struct login *l = *abstract;
	struct buf request = {0}, signature = {0};
	int rc;

	(void)session;
	if (l->agent_error.code)
		return -1;
	if (l->answered) {
		l->answered = false;
		rc = agent_read_sign(&signature, &l->answer, data, data_len, &l->agent_error);
		*sig_len = signature.len;
		*sig = rc ? NULL : (unsigned char *)buf_take(&signature);
		buf_finish(&signature);
		return rc;
	}
	if (!l->call) {
		if (agent_write_sign(
			    &request, &l->keys.blobs[l->next_key], data, data_len, &l->agent_error))
			return -1;
		ask_agent(l, &request);
	}
	return LIBSSH2_ERROR_EAGAIN;
}

/* ---- offering keys ---- */

static enum step_result choose_key(struct login *l, struct err *e)
{
	const struct session *s = l->s;

	if (key_choose(&l->choice, s->ssh->key[s->identity], s->ssh->agent, e))
		return STEP_FAILED;
	l->phase = PHASE_OFFER;
	switch (l->choice.source) {
	case KEY_FILE:
		if (key_file_check(l->choice.path, e))
			return STEP_FAILED;
		break;
	case KEY_AGENT_ONE:
		l->keys.blobs[l->keys.count++] = l->choice.blob;
		l->choice.blob = (struct buf){0};
		break;
	case KEY_AGENT_ALL:
		l->phase = PHASE_LIST_KEYS;
		break;
	}
	return STEP_DONE;
}

static int offer_key(struct login *l)
{
	LIBSSH2_SESSION *ssh = l->s->conn->ssh;
	const char *user = l->s->at->user;
	const struct buf *blob = &l->keys.blobs[l->next_key];
	void *self = l;

	l->offered = true;
	if (l->choice.source == KEY_FILE)
		return libssh2_userauth_publickey_fromfile_ex(
			ssh, user, (unsigned)strlen(user), NULL, l->choice.path, NULL);
	return libssh2_userauth_publickey(
		ssh, user, (const unsigned char *)blob->data, blob->len, sign_with_agent, &self);
}

static bool is_rsa(const struct login *l)
{
	const struct buf *blob = &l->keys.blobs[l->next_key];
	char type[64] = "";

	if (l->choice.source == KEY_FILE)
		return key_file_is_rsa(l->choice.path);
	key_type(type, sizeof type, blob->data, blob->len);
	return str_eq(type, "ssh-rsa");
}

static void explain_refusal(struct login *l, struct err *e)
{
	bool too_old = !libssh2_version(0x010b00) && is_rsa(l);

	l->refused = true;
	err_set(e, ERR_REFUSED, "the host refuses the login of %s with %s%s%s", l->s->at->user,
		l->choice.source == KEY_FILE ? l->choice.path : "the agent's keys",
		too_old		? ": RSA login keys need libssh2 1.11, this is "
		: l->keys.count ? ": load the right key with ssh-add"
				: "",
		too_old ? libssh2_version(0) : "");
}

static enum step_result try_next_key(struct login *l, struct err *e)
{
	struct conn *c = l->s->conn;
	int rc = offer_key(l);

	if (!rc) {
		l->phase = PHASE_DONE;
		return STEP_DONE;
	}
	if (rc == LIBSSH2_ERROR_EAGAIN) {
		if (l->call)
			conn_pause(c);
		else
			conn_wait(c);
		return STEP_WAIT;
	}
	if (l->agent_error.code) {
		*e = l->agent_error;
		return STEP_FAILED;
	}
	if (rc != LIBSSH2_ERROR_AUTHENTICATION_FAILED && rc != LIBSSH2_ERROR_PUBLICKEY_UNVERIFIED) {
		conn_explain(c, e, "the login failed");
		return STEP_FAILED;
	}
	if (l->choice.source == KEY_FILE || l->next_key + 1 >= l->keys.count ||
		l->next_key + 1 >= OFFERS_MAX) {
		if (fall_back_to_file(l))
			return STEP_DONE;
		explain_refusal(l, e);
		return STEP_FAILED;
	}
	l->next_key++;
	return STEP_DONE;
}

enum step_result login_step(struct login *l, struct err *e)
{
	enum step_result r = STEP_DONE;

	while (r == STEP_DONE && l->phase != PHASE_DONE) {
		switch (l->phase) {
		case PHASE_ALGORITHMS:
			r = choose_algorithms(l, e);
			break;
		case PHASE_HANDSHAKE:
			r = handshake(l, e);
			break;
		case PHASE_CHOOSE_KEY:
			r = choose_key(l, e);
			break;
		case PHASE_LIST_KEYS:
			r = list_keys(l, e);
			break;
		case PHASE_OFFER:
			r = try_next_key(l, e);
			break;
		case PHASE_DONE:
			break;
		}
	}
	return r;
}
