#include "config.h"

#include "server/change/apply/rollback_timer.h"

#include "base/event/loop.h"
#include "base/mem.h"

#define RENEWALS 4 /* renewals per period of the rollback timer, so that some may be lost */

struct lease {
	const struct apply_env *env;
	const struct job *job;
	const struct host *host;
	struct loop_timer *timer;
	struct transport_run *run;
	bool lost; /* true if the last renewal of the rollback timer did not reach the host */
};

static void on_renewed(void *arg, struct transport_result *r)
{
	struct lease *l = arg;

	l->run = NULL;
	l->lost = !r->ended;
}

static void cancel_renewal(struct lease *l)
{
	if (l->run)
		l->env->transports[l->host->transport]->ops->cancel(TAKE(l->run));
}

static int64_t pause_ms(const struct lease *l)
{
	return l->job->confirm_seconds * 1000 / RENEWALS;
}

static void renew(void *arg)
{
	struct lease *l = arg;
	CLEANUP_FREE char *text = xasprintf("renew %s 0 %s\n", l->job->name, l->job->salt);

	cancel_renewal(l);
	l->run = runner_send(l->env,
		&(struct runner_request){.host = l->host,
			.identity = IDENTITY_APPLY,
			.text = text,
			.new_login = l->lost},
		on_renewed, l);
	l->lost = true;
	l->timer = loop_timer_add(l->env->loop, pause_ms(l), renew, l);
}

struct lease *lease_start(const struct apply_env *env, const struct job *job, bool immediately)
{
	struct lease l = {.env = env, .job = job, .host = fleet_host(env->fleet, job->host)}, *copy;

	if (!job->confirm_seconds || !l.host)
		return NULL;
	copy = xmemdup(&l, sizeof l);
	copy->timer = loop_timer_add(env->loop, immediately ? 0 : pause_ms(copy), renew, copy);
	return copy;
}

void lease_end(struct lease *l)
{
	if (!l)
		return;
	cancel_renewal(l);
	loop_timer_del(l->timer);
	free(l);
}
