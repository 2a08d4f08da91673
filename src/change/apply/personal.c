#include "config.h"

#include "change/apply/personal.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "change/apply/targets.h"
#include "core/core.h"
#include "estate/estate.h"
#include "estate/proposal/proposal.h"
#include "model/proposal/change.h"
#include "port/ssh/common/relay.h"
#include "port/ssh/ssh.h"

#define LOGIN_MS 60000 /* the operator may have to confirm the use of a key */
#define GREETING_MAX ((size_t)64 << 10)

struct personal {
	struct transport base; /* the SSH transport, with the agent for the apply login */
	struct transport_ops ops;
	struct transport *transports[TRANSPORT_KIND_COUNT];
	struct server_core *core;
	const struct estate *estate; /* held */
	struct fleet fleet;	     /* a shallow copy of its fleet, with other apply logins */
	char *user;
	struct relay *relay;
	struct strs hosts;
	struct strs logins;	 /* "max@web1", for each of `hosts` that was tried */
	struct strs apply_works; /* those of `hosts` that also admit the apply login */
	struct req *req;	 /* until `fn` is called */
	personal_fn *fn;
};

static struct transport_run *start(
	struct transport *t, const struct transport_spec *spec, transport_done_fn *fn, void *arg)
{
	const struct personal *p = (struct personal *)t;
	struct transport *ssh = p->core->transports[TRANSPORT_SSH];
	struct transport_spec own = *spec;

	if (spec->identity == IDENTITY_APPLY)
		own.agent = relay_socket(p->relay);
	return ssh->ops->start(ssh, &own, fn, arg);
}

static struct personal *personal_new(
	struct server_core *core, const char *user, struct relay *relay)
{
	const struct fleet *fleet = core->estate->fleet;
	struct personal *p = xcalloc(1, sizeof *p);

	*p = (struct personal){.base.ops = &p->ops,
		.ops = {.start = start, .cancel = core->transports[TRANSPORT_SSH]->ops->cancel},
		.core = core,
		.estate = core->estate,
		.fleet = *fleet,
		.user = xstrdup(user),
		.relay = relay};
	memcpy(p->transports, core->transports, sizeof p->transports);
	p->transports[TRANSPORT_SSH] = &p->base;
	p->fleet.hosts = xcalloc(fleet->host_count + 1, sizeof *fleet->hosts);
	for (size_t i = 0; i < fleet->host_count; i++) {
		struct host *h = &p->fleet.hosts[i];

		*h = fleet->hosts[i];
		h->user[IDENTITY_APPLY] = h->personal ? h->personal : p->user;
		h->own_login = true;
	}
	p->fleet.by_name = NULL;
	fleet_index(&p->fleet);
	core_hold(core);
	return p;
}

void personal_free(struct personal *p)
{
	if (!p)
		return;
	ssh_forget_agent(p->core->transports[TRANSPORT_SSH], relay_socket(p->relay));
	relay_free(p->relay);
	core_release(p->core);
	strs_finish(&p->hosts);
	strs_finish(&p->logins);
	strs_finish(&p->apply_works);
	free(p->fleet.by_name);
	free(p->fleet.hosts);
	free(p->user);
	free(p);
}

static void log_in_next(struct personal *p);

static void on_login(void *arg, struct transport_result *result)
{
	struct personal *p = arg;
	struct req *r = p->req;
	struct err e = result->error;

	if (result->ended && result->exit_status)
		err_set(&e, ERR_REFUSED, "the login cannot run commands");
	else if (p->core->estate != p->estate)
		err_set(&e, ERR_CONFLICT, "a commit was accepted in the meantime: approve again");
	if (!e.code) {
		log_in_next(p);
		return;
	}
	err_prefix(&e, "not approved: %s", p->logins.v[p->logins.n - 1]);
	personal_free(p);
	req_fail(r, &e);
}

static void try_login(
	struct personal *p, struct transport *t, const struct host *h, transport_done_fn *fn)
{
	t->ops->start(t,
		&(struct transport_spec){.host = h,
			.identity = IDENTITY_APPLY,
			.new_login = !h->own_login,
			.script = "true",
			.out_max = GREETING_MAX,
			.err_max = GREETING_MAX,
			.deadline_ms = LOGIN_MS},
		fn, p);
}

/* The apply login may fail: the plan may be meant to repair it. */
static void on_apply_login(void *arg, struct transport_result *result)
{
	struct personal *p = arg;
	const struct host *h = fleet_host(&p->fleet, p->hosts.v[p->logins.n]);

	if (result->ended && !result->exit_status)
		strs_add(&p->apply_works, h->name);
	strs_addf(&p->logins, "%s@%s", h->user[IDENTITY_APPLY], h->name);
	try_login(p, &p->base, h, on_login);
}

/* One host at a time, so that a wrong key is refused only once. */
static void log_in_next(struct personal *p)
{
	if (p->logins.n == p->hosts.n)
		p->fn(p->req, p);
	else
		try_login(p, p->core->transports[TRANSPORT_SSH],
			fleet_host(p->estate->fleet, p->hosts.v[p->logins.n]), on_apply_login);
}

void personal_log_in(struct req *r, const struct proposal *plan, personal_fn *fn)
{
	struct relay *relay = NULL;
	struct personal *p;
	struct err e;

	if (r->agent_fd < 0)
		err_set(&e, ERR_REFUSED,
			"not approved: the plan needs your SSH agent, and SSH_AUTH_SOCK leads to "
			"none: log in with `ssh -A`, or start ssh-agent and run ssh-add");
	else
		relay = relay_new(r->core->loop, r->agent_fd, r->core->paths.state, &e);
	if (!relay) {
		req_fail(r, &e);
		return;
	}
	p = personal_new(r->core, r->user, relay);
	p->req = r;
	p->fn = fn;
	proposal_changed_hosts(&p->hosts, plan);
	log_in_next(p);
}

void personal_use(const struct personal *p, struct apply_env *env)
{
	env->fleet = &p->fleet;
	env->transports = p->transports;
}

void personal_record(const struct personal *p, struct decision *d)
{
	CLEANUP_FREE char *logins = strs_join(&p->logins, ", ");

	d->identity = xasprintf("personal (%s)", logins);
	strs_copy(&d->apply_works, &p->apply_works);
}
