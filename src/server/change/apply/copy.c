#include "config.h"

#include "server/change/apply/copy.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/mem.h"
#include "config/runner/runner.h"

constexpr int64_t COPY_MS = 12 * 3600 * 1000;

struct side {
	struct copy *copy;
	const struct host *host;
	struct transport_run *run; /* NULL once it has ended */
};

struct copy {
	const struct apply_env *env;
	struct side from, to;
	copy_done_fn *fn;
	void *arg;
};

static void cancel_side(const struct side *s)
{
	if (s->run)
		s->copy->env->transports[s->host->transport]->ops->cancel(s->run);
}

void copy_cancel(struct copy *c)
{
	if (!c)
		return;
	cancel_side(&c->from);
	cancel_side(&c->to);
	free(c);
}

/* The side that fails first has the cause, since the other then only misses its peer. */
static void on_side_ended(void *arg, struct transport_result *r)
{
	struct side *s = arg;
	struct copy *c = s->copy;
	copy_done_fn *fn = c->fn;
	void *fn_arg = c->arg;
	CLEANUP(strs_finish) struct strs lines = {};
	CLEANUP_FREE char *why = nullptr;
	struct err e = {};

	s->run = nullptr;
	if ((!r->ended || r->exit_status) && runner_answer(&lines, s->host, r, &e)) {
		runner_word_refusal(&e, r, &catalogue_type(c->env->catalogue, TYPE_COMPOSE)->facts);
		why = xasprintf("%s: %s", s->host->name, e.msg);
	} else if (c->from.run || c->to.run) {
		return;
	}
	copy_cancel(c);
	fn(fn_arg, why);
}

/* The runner reads exactly this much, and leaves the rest to the step. The caller frees it. */
static char *request_for(const struct job *j)
{
	CLEANUP_FREE char *words = xasprintf("%s %s", j->name, j->salt);

	return xasprintf("stream %-200s", words);
}

struct copy *copy_start(const struct apply_env *env, const struct job *from, const struct job *to,
	copy_done_fn *fn, void *arg, struct err *e)
{
	CLEANUP_FREE char *sending = request_for(from), *receiving = request_for(to);
	CLEANUP_FREE char *first = xasprintf(RUNNER_VERSION " %s", receiving);
	struct runner_request r = {
		.identity = IDENTITY_APPLY, .new_login = true, .wait_ms = COPY_MS};
	struct copy *c;
	int pair[2];

	if (!fleet_host(env->fleet, from->host) || !fleet_host(env->fleet, to->host)) {
		err_set(e, ERR_MISSING, "a host is no longer in fleet.yml");
		return nullptr;
	}
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair)) {
		err_sys(e, errno, "cannot connect the hosts");
		return nullptr;
	}
	/* The request goes ahead of the data, so the old host cannot choose it. */
	send(pair[0], first, strlen(first), MSG_NOSIGNAL);
	c = xmalloc(sizeof *c);
	*c = (struct copy){env, {c, fleet_host(env->fleet, from->host), nullptr},
		{c, fleet_host(env->fleet, to->host), nullptr}, fn, arg};
	r.host = c->from.host;
	r.text = sending;
	r.out_socket = &pair[0];
	c->from.run = runner_send(env, &r, on_side_ended, &c->from);
	r.host = c->to.host;
	r.text = receiving;
	r.out_socket = nullptr;
	r.in_socket = &pair[1];
	c->to.run = runner_send(env, &r, on_side_ended, &c->to);
	close(pair[0]);
	close(pair[1]);
	return c;
}
