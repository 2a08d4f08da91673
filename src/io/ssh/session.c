#include "config.h"

#include "io/ssh/session.h"

#include <stdlib.h>

#include "base/event/loop.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/strs.h"
#include "io/ssh/dial.h"
#include "io/ssh/libssh2/channel.h"
#include "io/ssh/libssh2/conn.h"
#include "io/ssh/libssh2/login.h"
#include "io/ssh/mux/muxrun.h"
#include "io/ssh/run.h"

#define BLOCK_MS ((int64_t)300000) /* pause after a refused login; doubled each time */
#define BLOCK_MAX_MS (8 * BLOCK_MS)
#define KEEPALIVE_MS 20000
#define AGE_MAX_MS 3600000 /* maximum age of an SSH session, so that a revoked key is noticed */
#define IDLE_MAX_MS 900000 /* idle time after which an SSH session is closed */
#define CHANNEL_RETRIES 3
#define CHANNEL_RETRY_MS 50
#define LOGIN_BYTES_MAX ((uint64_t)256 << 10) /* maximum bytes to receive during a login */

static void on_deadline(void *arg);

static void log_login(const struct session *s, const char *event)
{
	log_line(s->ssh->log, LOG_LEVEL_DEBUG, "%s (%s): %s@%s port %d, %lld ms: %s", s->at->name,
		identity_name(s->identity), s->at->user, s->at->address, s->at->port,
		(long long)(now_ms(s->ssh) - s->connected_ms), event);
}

/* ---- connecting, a limited number at a time ---- */

static bool is_connecting(const struct session *s)
{
	return s->state == SESSION_CONNECTING || s->state == SESSION_LOGIN;
}

static void on_connect_next(void *arg)
{
	struct ssh *ssh = arg;

	ssh->connect_next = NULL;
	for (struct session *s = ssh->sessions; s; s = s->next) {
		if (s->state != SESSION_QUEUED || !slot_take(&s->slot))
			continue;
		s->state = SESSION_CONNECTING;
		s->used_ms = 0;
		s->connected_ms = now_ms(ssh);
		log_login(s, "connecting");
		s->dial = dial_new(ssh, s->route,
			&(struct dial_spec){.key = ssh->key[s->identity],
				.use_openssh = s->use_openssh,
				.fn = session_advance,
				.arg = s});
	}
}

static void connect_next(struct ssh *ssh)
{
	if (!ssh->connect_next)
		ssh->connect_next = loop_timer_add(ssh->loop, 0, on_connect_next, ssh);
}

static void queue_connect(struct session *s)
{
	s->state = SESSION_QUEUED;
	connect_next(s->ssh);
}

/* ---- creating and closing ---- */

static struct session *session_new(struct ssh *ssh, struct route *route, enum identity identity)
{
	struct session *s = xcalloc(1, sizeof *s);

	*s = (struct session){
		.ssh = ssh, .route = route, .at = &route->stops[0].at, .identity = identity};
	slot_init(&s->slot, &ssh->throttles, s->at->key_name, s->at->port);
	s->next = ssh->sessions;
	if (s->next)
		s->next->prev = s;
	ssh->sessions = s;
	return s;
}

static struct session *find_current(
	struct ssh *ssh, const char *host, enum identity identity, bool aside)
{
	struct session *s = ssh->sessions;

	while (s && (s->use != SESSION_CURRENT || s->identity != identity || s->aside != aside ||
			    !str_eq(s->at->name, host)))
		s = s->next;
	return s;
}

static void make_current(struct session *s)
{
	struct session *old = find_current(s->ssh, s->at->name, s->identity, s->aside);

	if (old)
		old->use = SESSION_REPLACED;
	s->use = SESSION_CURRENT;
}

static void free_unused(struct ssh *ssh)
{
	struct session *next;

	for (struct session *s = ssh->sessions; s; s = next) {
		next = s->next;
		if (s->use != SESSION_CURRENT && !s->runs)
			session_free(s, NULL);
	}
}

struct session *session_for(struct ssh *ssh, const struct transport_spec *spec)
{
	static const struct err changed = {.code = ERR_CONFLICT,
		.msg = "the host's entry in the fleet changed in the meantime"};
	struct route *route = route_new(spec->host, spec->identity);
	struct session *s = NULL;

	free_unused(ssh);
	if (!spec->new_login)
		s = find_current(ssh, spec->host->name, spec->identity, spec->aside);
	if (s && route_equal(s->route, route)) {
		route_free(route);
		return s;
	}
	if (s)
		session_free(s, &changed);
	s = session_new(ssh, route, spec->identity);
	s->aside = spec->aside;
	s->use = spec->new_login ? SESSION_ON_TRIAL : SESSION_CURRENT;
	return s;
}

/* Close the connection. If it still works, send an SSH disconnect message first. */
static void disconnect(struct session *s, bool works)
{
	login_free(s->login);
	s->login = NULL;
	muxrun_free(s->muxrun);
	s->muxrun = NULL;
	dial_free(s->dial, works);
	s->dial = NULL;
	s->conn = NULL;
	s->channel = NULL;
	loop_timer_del(s->timer);
	loop_timer_del(s->soon);
	s->timer = s->soon = NULL;
	s->state = SESSION_DOWN;
	if (slot_end(&s->slot))
		connect_next(s->ssh);
}

void session_free(struct session *s, const struct err *why)
{
	disconnect(s, true);
	while (s->runs) {
		if (why)
			run_fail(s, s->runs, why);
		else
			session_cancel(s->runs);
	}
	if (s->prev)
		s->prev->next = s->next;
	else
		s->ssh->sessions = s->next;
	if (s->next)
		s->next->prev = s->prev;
	slot_finish(&s->slot, &s->ssh->throttles);
	route_free(s->route);
	free(s);
}

/* ---- failures ---- */

static void on_backoff_over(void *arg)
{
	struct session *s = arg;

	s->timer = NULL;
	queue_connect(s);
}

/* Schedule a retry if sshd, probably overloaded, dropped the connection before the login. */
static bool retry_later(struct session *s)
{
	bool busy = s->conn ? throttle_says_busy(buf_str(&s->conn->greeting))
			    : s->dial->fault == FAULT_BUSY;
	bool dropped = s->login ? s->conn->ended && !login_offered(s->login)
				: busy || s->dial->fault == FAULT_DROPPED;
	int64_t ms;

	if (!dropped || !s->runs)
		return false;
	ms = slot_dropped(&s->slot, busy);
	if (ms < 0)
		return false;
	if (busy)
		err_set(&s->last_error, ERR_UNREACHABLE,
			"sshd admits no login now: see MaxStartups and PerSourcePenalties in its "
			"sshd_config");
	disconnect(s, false);
	s->state = SESSION_BACKOFF;
	s->timer = loop_timer_add(s->ssh->loop, ms, on_backoff_over, s);
	return true;
}

/* After a refused login wait a while, so that the host does not ban us. */
static void block_logins(struct session *s)
{
	s->block_ms = s->block_ms ? 2 * s->block_ms : BLOCK_MS;
	if (s->block_ms > BLOCK_MAX_MS)
		s->block_ms = BLOCK_MAX_MS;
	s->blocked_until_ms = now_ms(s->ssh) + s->block_ms;
	s->block_version = openssh_config_version(&s->ssh->openssh);
}

static void connect_failed(struct session *s, const struct err *why)
{
	bool refused = s->login ? login_refused(s->login) : s->dial->fault == FAULT_REFUSED;

	s->last_error = *why;
	log_login(s, why->msg);
	if (dial_wants_openssh(s->dial)) {
		s->use_openssh = true;
		disconnect(s, false);
		queue_connect(s);
		return;
	}
	if (retry_later(s))
		return;
	if (refused)
		block_logins(s);
	disconnect(s, false);
	while (s->runs) {
		s->runs->result.login_refused = refused;
		run_fail(s, s->runs, why);
	}
}

/* Drop a dead connection. Retry the current script once, unless the script may have started. */
static void session_lost(struct session *s, const struct err *why)
{
	struct transport_run *r = s->runs;

	log_login(s, why->msg);
	if (r && (r->result.started || r->retried || why->code == ERR_REFUSED))
		run_fail(s, r, why);
	else if (r)
		r->retried = true;
	disconnect(s, why->code == ERR_LIMIT);
	if (s->runs)
		queue_connect(s);
}

static void step_failed(struct session *s, const struct err *why)
{
	/* A host that never opens a channel counts as unreachable, to avoid endless logins. */
	if (is_connecting(s) || (s->state == SESSION_OPENING && !s->used_ms))
		connect_failed(s, why);
	else
		session_lost(s, why);
}

/* ---- one function for each state ---- */

static void on_soon(void *arg)
{
	struct session *s = arg;

	s->soon = NULL;
	session_advance(s);
}

static void advance_soon(struct session *s, int64_t ms)
{
	if (!s->soon)
		s->soon = loop_timer_add(s->ssh->loop, ms, on_soon, s);
}

static const struct channel_ops *channel_ops_of(const struct session *s)
{
	return s->muxrun ? &muxrun_ops : &channel_ops;
}

static enum step_result logged_in(struct session *s)
{
	log_login(s, s->muxrun ? "logged in with ssh" : "logged in with libssh2");
	s->state = SESSION_OPENING;
	slot_admitted(&s->slot);
	slot_end(&s->slot);
	s->blocked_until_ms = s->block_ms = 0;
	connect_next(s->ssh);
	return STEP_DONE;
}

static enum step_result wait_connected(struct session *s, struct err *e)
{
	enum step_result r = dial_step(s->dial, e);

	if (r != STEP_DONE)
		return r;
	if (s->dial->master) {
		s->muxrun = muxrun_new(s->dial->master, session_advance, s);
		return logged_in(s);
	}
	log_login(s, "connected, waiting for sshd");
	s->conn = s->dial->conn;
	conn_start_round(s->conn);
	s->login = login_new(s);
	s->state = SESSION_LOGIN;
	return STEP_DONE;
}

static enum step_result log_in(struct session *s, struct err *e)
{
	enum step_result r = login_step(s->login, e);

	if (s->conn->received > LOGIN_BYTES_MAX) {
		err_set(e, ERR_LIMIT,
			"the host sends endless data instead of completing the SSH login");
		return STEP_FAILED;
	}
	if (r != STEP_DONE)
		return r;
	login_free(s->login);
	s->login = NULL;
	return logged_in(s);
}

static void on_keepalive(void *arg)
{
	struct session *s = arg;
	int next = 0;

	s->timer = NULL;
	if (s->state == SESSION_IDLE && now_ms(s->ssh) - s->used_ms >= IDLE_MAX_MS) {
		disconnect(s, true);
		return;
	}
	/* Keepalives request no reply, as libssh2 would hoard replies. TCP detects dead hosts. */
	if (s->state == SESSION_IDLE && s->conn && libssh2_keepalive_send(s->conn->ssh, &next) &&
		s->conn->ended) {
		disconnect(s, false);
		return;
	}
	s->timer = loop_timer_add(s->ssh->loop, KEEPALIVE_MS, on_keepalive, s);
}

static void become_idle(struct session *s)
{
	s->state = SESSION_IDLE;
	s->refused_channels = 0;
	if (!s->used_ms)
		s->used_ms = now_ms(s->ssh);
	if (s->timer)
		return;
	if (s->conn)
		libssh2_keepalive_config(s->conn->ssh, 0, 1);
	s->timer = loop_timer_add(s->ssh->loop, KEEPALIVE_MS, on_keepalive, s);
}

static enum step_result open_channel(struct session *s, struct err *e)
{
	enum step_result r = channel_ops_of(s)->open(s, e);

	if (r == STEP_DONE) {
		become_idle(s);
	} else if (r == STEP_FAILED && s->used_ms && s->conn && !s->conn->ended &&
		   s->refused_channels++ < CHANNEL_RETRIES) {
		/* Retry later: with MaxSessions 1, the previous channel must close first. */
		conn_pause(s->conn);
		advance_soon(s, CHANNEL_RETRY_MS);
		r = STEP_WAIT;
	}
	return r;
}

static enum step_result start_next_run(struct session *s, struct err *e)
{
	enum step_result result = channel_ops_of(s)->wait_idle(s, e);
	struct transport_run *r = s->runs;

	if (result == STEP_FAILED || !r)
		return result;
	r->result.connect_ms = now_ms(s->ssh) - r->queued_ms;
	r->result.is_proxied = s->dial->route->count > 1 || s->dial->route->stops[0].has_proxy;
	s->sent_before = s->conn ? s->conn->sent : 0;
	s->state = SESSION_SENDING;
	return STEP_DONE;
}

static void renew_deadline(struct transport_run *r)
{
	loop_timer_del(r->deadline);
	r->deadline = loop_timer_add(r->ssh->loop, r->turn_ms, on_deadline, r);
}

static void end_run(struct session *s)
{
	int status = s->runs->result.exit_status;

	if (s->runs->next && s->runs->next->turn_ms)
		renew_deadline(s->runs->next);
	s->used_ms = now_ms(s->ssh);
	if (s->use == SESSION_ON_TRIAL && !status)
		make_current(s);
	if (s->runs->may_block && status == TRANSPORT_REFUSED_STATUS) {
		err_set(&s->last_error, ERR_REFUSED,
			"sudo refuses the login: run `opsdeck host enrol %s`", s->at->name);
		block_logins(s);
	}
	run_finish(s, s->runs);
}

/* Do the work of the current state. STEP_DONE means that the session entered the next state. */
static enum step_result run_state(struct session *s, struct err *e)
{
	enum step_result r = STEP_WAIT;
	enum session_state next = s->state;

	switch (s->state) {
	case SESSION_DOWN:
	case SESSION_BACKOFF:
	case SESSION_QUEUED:
		return STEP_WAIT;
	case SESSION_CONNECTING:
		return wait_connected(s, e);
	case SESSION_LOGIN:
		return log_in(s, e);
	case SESSION_OPENING:
		return open_channel(s, e);
	case SESSION_IDLE:
		return start_next_run(s, e);
	case SESSION_SENDING:
		r = channel_ops_of(s)->send_command(s, e);
		next = SESSION_RUNNING;
		break;
	case SESSION_RUNNING:
		r = channel_ops_of(s)->transfer(s, e);
		next = SESSION_ENDING;
		break;
	case SESSION_ENDING:
		r = channel_ops_of(s)->read_status(s, e);
		next = SESSION_CLOSING;
		if (r == STEP_DONE)
			end_run(s);
		break;
	case SESSION_CLOSING:
		r = channel_ops_of(s)->close(s, e);
		next = SESSION_OPENING;
		break;
	}
	if (r == STEP_DONE)
		s->state = next;
	return r;
}

void session_advance(void *arg)
{
	struct session *s = arg;
	struct err e = {0};
	enum step_result r;

	if (s->conn)
		conn_start_round(s->conn);
	while ((r = run_state(s, &e)) == STEP_DONE)
		continue;
	if (r == STEP_FAILED)
		step_failed(s, &e);
}

/* ---- adding and removing runs ---- */

static bool is_running(const struct session *s, const struct transport_run *r)
{
	return r == s->runs && s->state >= SESSION_SENDING && s->state <= SESSION_ENDING;
}

/* Explain why a script timed out, by saying what its SSH session was waiting for. */
static void explain_deadline(const struct session *s, const struct transport_run *r, struct err *e)
{
	const char *why = "";

	switch (s->state) {
	case SESSION_BACKOFF:
		*e = s->last_error;
		return;
	case SESSION_QUEUED:
		why = "timed out waiting for other logins to the same sshd";
		break;
	case SESSION_CONNECTING:
		dial_explain_deadline(s->dial, e);
		return;
	case SESSION_LOGIN:
		why = login_explain_delay(&s->conn->greeting, login_offered(s->login));
		break;
	case SESSION_OPENING:
	case SESSION_CLOSING:
		why = "the host did not open a channel before the deadline";
		break;
	case SESSION_DOWN:
	case SESSION_IDLE:
	case SESSION_SENDING:
	case SESSION_RUNNING:
	case SESSION_ENDING:
		why = r == s->runs ? "the command was stopped: not done within its deadline"
				   : "another run kept the session busy until the deadline";
		break;
	}
	err_set(e, ERR_TIMEOUT, "%s", why);
}

/* After dequeuing a script, reconnect if the channel hangs, or abort a login no longer needed. */
static void after_removal(struct session *s, bool hangs)
{
	if (hangs || (!s->runs && s->state < SESSION_OPENING))
		disconnect(s, hangs);
	if (hangs && s->runs)
		queue_connect(s);
}

static void on_deadline(void *arg)
{
	struct transport_run *r = arg;
	struct session *s = r->session;
	bool hangs = is_running(s, r) || s->state == SESSION_OPENING || s->state == SESSION_CLOSING;
	struct err why;

	r->deadline = NULL;
	if (r->turn_ms && r != s->runs && is_running(s, s->runs)) {
		renew_deadline(r);
		return;
	}
	explain_deadline(s, r, &why);
	run_fail(s, r, &why);
	after_removal(s, hangs);
}

void session_add(struct session *s, struct transport_run *r, int64_t deadline_ms)
{
	int64_t now = now_ms(s->ssh);

	if (s->state >= SESSION_OPENING && !s->runs && now - s->connected_ms >= AGE_MAX_MS)
		disconnect(s, true);
	run_append(&s->runs, r);
	r->session = s;
	r->queued_ms = now;
	r->deadline = loop_timer_add(s->ssh->loop, deadline_ms, on_deadline, r);
	if (s->blocked_until_ms > now &&
		s->block_version == openssh_config_version(&s->ssh->openssh)) {
		struct err why = s->last_error;

		err_prefix(&why, "the login is not tried again for %lld s",
			(long long)(s->blocked_until_ms - now + 999) / 1000);
		run_fail(s, r, &why);
	} else if (s->state == SESSION_DOWN) {
		queue_connect(s);
	} else if (s->state == SESSION_IDLE) {
		advance_soon(s, 0);
	}
}

bool session_unanswered(const struct transport_run *r)
{
	const struct session *s = r->session;

	return s && s->state == SESSION_CONNECTING && dial_unanswered(s->dial);
}

void session_cancel(struct transport_run *r)
{
	struct session *s = r->session;

	if (s) {
		bool hangs = is_running(s, r);

		run_take_out(&s->runs, r);
		after_removal(s, hangs);
	} else {
		run_take_out(&r->ssh->done, r);
	}
	run_free(r);
}
