#include "config.h"

#include "server/requests.h"

#include <string.h>
#include <unistd.h>

#include "base/strs.h"
#include "codec/doc.h"
#include "codec/wire.h"
#include "estate/intent.h"
#include "change/accepted.h"
#include "change/adopt.h"
#include "change/auto.h"
#include "change/change.h"
#include "change/silence.h"
#include "server/ask.h"
#include "sweep/check_run.h"
#include "sweep/look.h"
#include "notify/explain.h"
#include "notify/outbox.h"
#include "server/keys.h"
#include "core/agent.h"
#include "core/remote.h"
#include "core/socket.h"
#include "core/ssh_agents.h"
#include "sweep/sweep.h"
#include "server/trust.h"
#include "judge/worker_pool.h"
#include "store/read.h"
#include "store/write.h"

static void on_hello(struct server_core *core, struct req *r)
{
	struct doc *d;
	struct err e;

	if (r->lowered && agent_runs_as_operator(core, &e)) {
		req_fail(r, &e);
		return;
	}
	d = doc_new_map();
	doc_set_str(d, "role", role_name(r->role));
	doc_set_str(d, "user", r->user);
	doc_set_str(d, "version", PACKAGE_VERSION);
	doc_set_int(d, "protocol", WIRE_PROTOCOL);
	doc_set_bool(d, "on_demand", core->on_demand);
	doc_set_str(d, "repo", core->paths.repo);
	doc_set_str(d, "state", core->paths.state);
	req_answer(r, d);
}

static void on_news(struct server_core *core, struct req *r)
{
	(void)core;
	auto_note_visit(r);
	socket_want_news(r);
}

static void on_info(struct server_core *core, struct req *r)
{
	struct pool_stats stats = pool_stats(core->pool);
	struct doc *d = doc_new_map(), *workers = doc_new_map();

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
	doc_set_int(d, "clients", (int64_t)socket_client_count(core->socket));
	doc_set_int(d, "seq", store_seq(core->store));
	doc_set_int(d, "hosts", core->intent ? (int64_t)core->intent->fleet->host_count : 0);
	doc_set_int(d, "checks", core->intent ? (int64_t)core->intent->catalogue->check_count : 0);
	doc_set_int(workers, "judged", (int64_t)stats.judged);
	doc_set_int(workers, "unchanged", (int64_t)stats.unchanged);
	doc_set_int(workers, "restarts", (int64_t)stats.restarts);
	doc_set_int(workers, "set_aside", (int64_t)stats.set_aside);
	doc_set(d, "workers", workers);
	req_answer(r, d);
}

static void on_stop(struct server_core *core, struct req *r)
{
	struct err e;

	if (core->holds) {
		err_set(&e, ERR_BUSY, "a change is being applied; try again when it is done");
		req_fail(r, &e);
		return;
	}
	socket_keep_until_exit(r);
	req_answer(r, NULL);
	core_stop(core);
}

static void swept(void *arg, const struct doc *result, const struct err *error)
{
	if (error)
		req_fail(arg, error);
	else
		req_answer(arg, doc_copy(result));
}

static void on_cancel(struct server_core *core, struct req *r)
{
	struct err e;

	if (sweep_cancel(core->sweep, &e))
		req_fail(r, &e);
	else
		req_answer(r, NULL);
}

static void on_sweep(struct server_core *core, struct req *r)
{
	const struct doc *list = doc_get(r->args, "hosts");
	CLEANUP(strs_finish) struct strs hosts = {0};
	struct err e;
	int rc = 0;

	if (list && doc_kind(list) != DOC_LIST)
		rc = err_set(&e, ERR_INPUT, "`hosts` of sweep is a list of names");
	for (size_t i = 0; i < doc_len(list) && !rc; i++) {
		if (doc_str(doc_at(list, i)))
			strs_add(&hosts, doc_str(doc_at(list, i)));
		else
			rc = err_set(&e, ERR_INPUT, "`hosts` of sweep is a list of names");
	}
	if (!rc)
		rc = sweep_now(core->sweep, &hosts, swept, r, &e);
	if (rc)
		req_fail(r, &e);
}

/* Ask the SSH agents first, so that the request can use a key that was just loaded. */
static void agents_first(struct server_core *core, struct req *r)
{
	(void)core;
	ssh_agents_refresh(r, r->request == REQUEST_HELLO ? on_hello : on_sweep);
}

#define FETCH_AGE_MS 3000 /* for those that come in a row: pages, signatures */

/* These work with the newest commits of the remote: it is fetched first. */
static req_handler *const after_fetch[REQUEST_COUNT] = {
	[REQUEST_APPROVE] = change_approve,
	[REQUEST_COMMIT] = change_commit,
	[REQUEST_ADOPT] = adopt_request,
	[REQUEST_WAIVE] = silence_waive_request,
	[REQUEST_UNSILENCE] = silence_end_request,
	[REQUEST_INCOMING] = accepted_incoming,
	[REQUEST_ACCEPT] = accepted_accept,
};

static void on_fetched(void *arg)
{
	struct req *r = arg;

	after_fetch[r->request](r->core, r);
}

static void fetch_first(struct server_core *core, struct req *r)
{
	remote_fetch(core, FETCH_AGE_MS, on_fetched, r);
}

req_handler *const request_handlers[REQUEST_COUNT] = {
	[REQUEST_HELLO] = agents_first,
	[REQUEST_NEWS] = on_news,
	[REQUEST_SWEEP] = agents_first,
	[REQUEST_CANCEL] = on_cancel,
	[REQUEST_CHECK_RUN] = check_run_request,
	[REQUEST_ASK] = ask_request,
	[REQUEST_LOOK] = look_request,
	[REQUEST_KEYS] = keys_request,
	[REQUEST_PROPOSE] = change_propose,
	[REQUEST_OPTIONS] = change_options_request,
	[REQUEST_WITHDRAW] = change_withdraw,
	[REQUEST_REVIEW] = change_review,
	[REQUEST_EXPLAIN] = change_explain,
	[REQUEST_FREEZE] = change_freeze,
	[REQUEST_PROMOTE] = auto_promote,
	[REQUEST_STOP_AUTO] = auto_stop_all,
	[REQUEST_APPROVE] = fetch_first,
	[REQUEST_REJECT] = change_reject,
	[REQUEST_RECONCILE] = change_reconcile,
	[REQUEST_COMMIT] = fetch_first,
	[REQUEST_ADOPT] = fetch_first,
	[REQUEST_ACK] = silence_ack_request,
	[REQUEST_WAIVE] = fetch_first,
	[REQUEST_MAINTENANCE] = silence_maintenance_request,
	[REQUEST_UNSILENCE] = fetch_first,
	[REQUEST_TRUST] = trust_request,
	[REQUEST_INCOMING] = fetch_first,
	[REQUEST_PATCH] = accepted_patch,
	[REQUEST_ACCEPT] = fetch_first,
	[REQUEST_NOTIFY_EXPLAIN] = notify_explain,
	[REQUEST_NOTIFY_TEST] = outbox_test,
	[REQUEST_INFO] = on_info,
	[REQUEST_STOP] = on_stop,
};
