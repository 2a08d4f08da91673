#include "config.h"

#include "server/requests.h"

#include <unistd.h>

#include "base/strs.h"
#include "server/change/auto/auto.h"
#include "base/codec/doc.h"
#include "server/state/agent_identity.h"
#include "server/state/ssh_agents.h"
#include "config/estate.h"
#include "judge/worker/pool.h"
#include "server/repo/remote.h"
#include "model/finding/channel.h"
#include "server/socket/socket.h"
#include "client/wire.h"
#include "store/write.h"
#include "server/sweep/sweep.h"

/* Request: {as?, ssh_agent?}. Response: the client's role, and the server's version and paths. */
int handle_hello(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	struct doc *d;

	if (r->lowered && agent_runs_as_operator(core, e))
		return -1;
	d = doc_new_map();
	doc_set_str(d, "role", role_name(r->role));
	doc_set_str(d, "user", r->user);
	doc_set_str(d, "version", PACKAGE_VERSION);
	doc_set_int(d, "protocol", WIRE_PROTOCOL);
	doc_set_bool(d, "on_demand", core->on_demand);
	doc_set_str(d, "repo", core->paths.repo);
	doc_set_str(d, "state", core->paths.state);
	req_answer(r, d);
	return 0;
}

/* Subscribe the client to the store's sequence number, which is sent after every change. */
int handle_subscribe(struct req *r, struct err *e)
{
	(void)e;
	auto_note_visit(r);
	socket_subscribe(r);
	return 0;
}

/* Report the server's version, paths and statistics. */
int handle_info(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	struct pool_stats stats = pool_stats(core->pool);
	struct doc *d = doc_new_map(), *workers = doc_new_map(), *channels;

	(void)e;
	doc_set_str(d, "version", PACKAGE_VERSION);
	doc_set_int(d, "protocol", WIRE_PROTOCOL);
	doc_set_int(d, "pid", (int64_t)getpid());
	doc_set_bool(d, "on_demand", core->on_demand);
	doc_set_str(d, "repo", core->paths.repo);
	doc_set_str(d, "state", core->paths.state);
	doc_set_str(d, "socket", core->paths.socket);
	doc_set_str(d, "config", core->paths.config);
	doc_set_str(d, "known_hosts", core->paths.known_hosts);
	doc_set_str(d, "data", core->paths.data);
	doc_set_str(d, "accepted", core->accepted);
	doc_set(d, "channels", channels = doc_new_list());
	for (size_t i = 0; i < core->config.channel_count; i++)
		doc_push_str(channels, core->config.channels[i].name);
	doc_set_int(d, "clients", (int64_t)socket_client_count(core->socket));
	doc_set_int(d, "seq", store_seq(core->store));
	doc_set_int(d, "hosts", core->estate ? (int64_t)core->estate->fleet->host_count : 0);
	doc_set_int(d, "checks", core->estate ? (int64_t)core->estate->catalogue->check_count : 0);
	doc_set_int(workers, "judged", (int64_t)stats.judged);
	doc_set_int(workers, "unchanged", (int64_t)stats.unchanged);
	doc_set_int(workers, "restarts", (int64_t)stats.restarts);
	doc_set_int(workers, "set_aside", (int64_t)stats.set_aside);
	doc_set(d, "workers", workers);
	req_answer(r, d);
	return 0;
}

/* Stop the server. The client's connection stays open until the server has exited. */
int handle_stop(struct req *r, struct err *e)
{
	struct server_core *core = r->core;

	(void)e;
	socket_keep_until_exit(r);
	req_answer(r, NULL);
	core_stop(core);
	return 0;
}

static void on_swept(void *arg, const struct doc *result, const struct err *error)
{
	if (error)
		req_fail(arg, error);
	else
		req_answer(arg, doc_copy(result));
}

/* Cancel the sweeps that clients have requested. */
int handle_cancel(struct req *r, struct err *e)
{
	if (sweep_cancel(r->core->sweep, e))
		return -1;
	req_answer(r, NULL);
	return 0;
}

/* Run all checks now. Request: {hosts?}. Response: the result of sweep_now. */
int handle_sweep(struct req *r, struct err *e)
{
	const struct doc *list = doc_get(r->args, "hosts");
	CLEANUP(strs_finish) struct strs hosts = {0};

	if (list && !doc_strs(&hosts, list))
		return err_set(e, ERR_INPUT,
			"invalid request from the client: `hosts` of sweep must be a list of "
			"names");
	return sweep_now(r->core->sweep, &hosts, on_swept, r, e);
}

#define FETCH_AGE_MS 3000 /* maximum age of a reusable git fetch, except before a new commit */

static req_handler *const handlers[REQUEST_COUNT] = {
#define X(id, name, handler, roles, flags) [REQUEST_##id] = handler,
	REQUESTS(X)
#undef X
};

static void call_handler(struct req *r);

static void on_fetched(void *arg)
{
	struct req *r = arg;

	r->fetched = true;
	call_handler(r);
}

static void fetch_and_call(struct req *r)
{
	bool fresh = request_is(r->request, REQ_COMMITS) && !doc_get(r->args, "signed");

	r->must_fetch = false;
	remote_fetch(r->core, fresh ? 0 : FETCH_AGE_MS, on_fetched, r);
}

static void call_handler(struct req *r)
{
	struct err e = {0};

	if (request_is(r->request, REQ_FETCHES) && !r->fetched) {
		fetch_and_call(r);
		return;
	}
	if (!(request_is(r->request, REQ_EXCLUSIVE) && core_check_idle(r->core, &e)) &&
		!(request_is(r->request, REQ_FLEET) && core_check_fleet(r->core, &e)) &&
		!handlers[r->request](r, &e))
		return;
	if (r->must_fetch)
		fetch_and_call(r);
	else
		req_fail(r, &e);
}

void request_dispatch(struct req *r)
{
	if (request_is(r->request, REQ_SSH_AGENT))
		ssh_agents_refresh(r, call_handler);
	else
		call_handler(r);
}
