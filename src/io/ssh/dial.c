#include "config.h"

#include "io/ssh/dial.h"

#include <stdlib.h>
#include <unistd.h>

#include "base/event/loop.h"
#include "base/mem.h"
#include "io/ssh/common/keys.h"
#include "io/ssh/hostkey/known_cache.h"
#include "io/ssh/libssh2/conn.h"
#include "io/ssh/mux/jump.h"
#include "io/ssh/mux/mux.h"

#define PAUSE_MAX_MS 200

static void on_timer(void *arg)
{
	struct dial *d = arg;

	d->timer = NULL;
	d->spec.fn(d->spec.arg);
}

/* ssh does not signal when its control socket is ready, so poll at growing intervals. */
static enum step_result poll_later(struct dial *d)
{
	if (!d->timer)
		d->timer = loop_timer_add(d->ssh->loop, d->pause_ms, on_timer, d);
	if (d->pause_ms < PAUSE_MAX_MS)
		d->pause_ms += 1 + d->pause_ms / 16;
	return STEP_WAIT;
}

struct dial *dial_new(struct ssh *ssh, const struct route *route, const struct dial_spec *spec)
{
	struct dial *d = xcalloc(1, sizeof *d);

	*d = (struct dial){.ssh = ssh, .route = route_copy(route), .spec = *spec, .forward_fd = -1};
	poll_later(d);
	return d;
}

void dial_free(struct dial *d, bool goodbye)
{
	if (!d)
		return;
	conn_free(d->conn, goodbye);
	master_free(d->master);
	mux_free(d->forward);
	if (d->forward_fd >= 0)
		close(d->forward_fd);
	for (size_t i = 0; i < d->route->count; i++)
		jump_release(d->jumps[i]);
	loop_timer_del(d->timer);
	route_free(d->route);
	free(d);
}

static const struct hop *hop_at(const struct dial *d, size_t stop)
{
	return &d->route->stops[stop].at;
}

/* Return the ssh connection to the jump host before this machine on the route, or NULL. */
static const struct master *master_before(const struct dial *d, size_t stop)
{
	return d->jumps[stop + 1] ? d->jumps[stop + 1]->master : NULL;
}

static enum step_result not_forwarded(const struct dial *d, size_t stop, struct err *e)
{
	err_set(e, ERR_UNREACHABLE,
		"the jump host %s cannot connect to %s port %d: check that the host is up, and "
		"that the jump host allows port forwarding",
		hop_at(d, stop + 1)->name, hop_at(d, stop)->address, hop_at(d, stop)->port);
	return STEP_FAILED;
}

static enum step_result master_failed(
	struct dial *d, size_t stop, const struct master *m, struct err *e)
{
	if (m->fault == FAULT_FORWARD && master_before(d, stop))
		return not_forwarded(d, stop, e);
	*e = m->error;
	if (m->fault == FAULT_HOST_KEY)
		known_add_remedy(e, hop_at(d, 0)->name);
	if (stop)
		err_prefix(e, "jump host %s", hop_at(d, stop)->name);
	/* If a jump host refused the login, do not pause logins to the destination as well. */
	d->fault = stop && m->fault == FAULT_REFUSED ? FAULT_OTHER : m->fault;
	return STEP_FAILED;
}

void dial_explain_deadline(const struct dial *d, struct err *e)
{
	const char *why = "the host did not answer before the deadline";

	if (d->route->resolved < d->route->count)
		why = "`ssh -G` did not finish before the deadline: check `Match exec` in "
		      "ssh_config";
	else if (d->master && master_waits_for_check(d->master))
		why = ROUTE_TAILSCALE_CHECK;
	else if (d->master || d->waits_for > d->target)
		why = "ssh did not log in before the deadline: check that the host and the SSH "
		      "agent answer";
	else if (d->conn && d->conn->state == CONN_RESOLVING)
		why = "the host name was not resolved before the deadline";
	err_set(e, ERR_TIMEOUT, "%s", why);
	if (d->waits_for)
		err_prefix(e, "jump host %s", hop_at(d, d->waits_for)->name);
}

bool dial_unanswered(const struct dial *d)
{
	return d->conn ? d->conn->state == CONN_CONNECTING : d->forward || d->waits_for;
}

bool dial_wants_openssh(const struct dial *d)
{
	return d->route->client == SSH_CLIENT_AUTO && d->conn && d->conn->unsupported;
}

static enum step_result reach_jump_hosts(struct dial *d, struct err *e)
{
	for (size_t i = d->route->count - 1; i > d->target; i--) {
		enum step_result r;

		d->waits_for = i;
		if (!d->jumps[i])
			d->jumps[i] =
				jump_acquire(d->ssh, &d->route->stops[i], master_before(d, i));
		r = jump_poll(d->jumps[i]);
		if (r == STEP_WAIT)
			return r;
		if (d->spec.key_only && d->jumps[i]->master->fault == FAULT_HOST_KEY)
			d->target = i;
		else if (r == STEP_FAILED)
			return master_failed(d, i, d->jumps[i]->master, e);
	}
	d->waits_for = d->target;
	return STEP_DONE;
}

static bool needs_openssh(const struct dial *d)
{
	const struct stop *host = &d->route->stops[0];

	if (d->target || d->route->client != SSH_CLIENT_AUTO)
		return d->target || d->route->client == SSH_CLIENT_OPENSSH;
	if (d->spec.use_openssh || host->needs_openssh)
		return true;
	return !d->spec.key_only &&
	       ((host->has_key && !d->spec.key) || key_needs_openssh(d->spec.key));
}

static void start_connection(struct dial *d)
{
	const struct hop *at = hop_at(d, d->target);
	const struct master_spec spec = {.to = &d->route->stops[d->target],
		.via = master_before(d, d->target),
		.key = d->spec.key,
		.key_only = d->spec.key_only};

	if (needs_openssh(d)) {
		d->master = master_new(d->ssh, &spec);
	} else if (spec.via) {
		d->forward = mux_new(spec.via, d->spec.fn, d->spec.arg);
		mux_forward(d->forward, at->address, at->port, &d->forward_fd);
	} else {
		d->conn = conn_new(d->ssh->loop, at->address, at->port, d->spec.fn, d->spec.arg);
	}
}

static enum step_result wait_master(struct dial *d, struct err *e)
{
	enum step_result r = master_poll(d->master);

	if (r == STEP_FAILED)
		return master_failed(d, d->target, d->master, e);
	return r == STEP_WAIT ? poll_later(d) : r;
}

static enum step_result wait_conn(const struct dial *d, struct err *e)
{
	if (d->conn->state == CONN_FAILED) {
		*e = d->conn->error;
		return STEP_FAILED;
	}
	return d->conn->state == CONN_OPEN ? STEP_DONE : STEP_WAIT;
}

static enum step_result wait_forward(struct dial *d, struct err *e)
{
	if (d->forward->busy) {
		mux_free(d->forward);
		d->forward = NULL;
		return poll_later(d);
	}
	if (d->forward->refused)
		return not_forwarded(d, 0, e);
	if (d->forward->opened) {
		d->conn = conn_adopt(d->ssh->loop, d->forward_fd, d->spec.fn, d->spec.arg);
		d->forward_fd = -1;
		return wait_conn(d, e);
	}
	if (!d->forward->closed)
		return STEP_WAIT;
	d->fault = FAULT_DROPPED;
	err_set(e, ERR_UNREACHABLE, "the connection to the jump host %s was lost",
		hop_at(d, 1)->name);
	return STEP_FAILED;
}

enum step_result dial_step(struct dial *d, struct err *e)
{
	if (!d->conn && !d->master && !d->forward) {
		enum step_result r = route_resolve(d->route, d->ssh, e);

		if (r == STEP_DONE)
			r = reach_jump_hosts(d, e);
		if (r != STEP_DONE)
			return r == STEP_WAIT ? poll_later(d) : r;
		start_connection(d);
	}
	if (d->master)
		return wait_master(d, e);
	return d->conn ? wait_conn(d, e) : wait_forward(d, e);
}
