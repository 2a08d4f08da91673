/*
 * `opsdeck check run`: run one check on one host now and return the raw output and the finding. Can
 * also run a check from the work tree that is not accepted yet. Stores nothing.
 */
#include "config.h"

#include <string.h>

#include "config/roles.h"
#include "base/buf.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "server/state/core.h"
#include "config/check/argv.h"
#include "config/estate.h"
#include "config/finding_json.h"
#include "judge/worker/pool.h"
#include "io/git/repo.h"
#include "server/sweep/batch.h"
#include "server/sweep/reachable.h"

/* Limit for each command's output, since the response must fit into one message. */
#define TEXT_MAX ((size_t)48 << 10)

static struct doc *result_doc(const struct finding *f, const struct sample *samples, size_t n)
{
	struct doc *d = doc_new_map(), *list = doc_new_list();

	for (size_t i = 0; i < n; i++)
		doc_push(list, sample_to_doc(&samples[i], TEXT_MAX));
	doc_set(d, "samples", list);
	doc_set(d, "finding", finding_to_doc(f, true));
	return d;
}

/* State of an `opsdeck check run`. A check from the work tree gets its own config and workers. */
struct trial {
	struct server_core *core;
	struct req *r;
	struct estate *estate;
	struct worker_pool *pool;
	struct doc *result;
	struct err error;
	bool failed;
};

/* Append a command line as sent to the host. `item` is the list item to run it for, or NULL. */
static void add_sent(
	struct doc *list, const struct host *h, const struct check_command *cmd, const char *item)
{
	struct doc *d = doc_new_map();
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP(buf_finish) struct buf line = {0};
	struct err e = {0};

	if (check_command_argv(&argv, cmd, h, item, &e)) {
		buf_addf(&line, "not sent: %s", e.msg);
	} else if (cmd->read == READ_WATCH) {
		buf_adds(&line, "(list) ");
		shell_quote_argv(&line, &h->watch);
	} else {
		if (cmd->script)
			buf_adds(&line, "(script) ");
		else if (cmd->sudo)
			buf_adds(&line, "sudo -n ");
		shell_quote_argv(&line, &argv);
	}
	doc_set_str(d, "command", cmd->name);
	if (item)
		doc_set_str(d, "item", item);
	doc_set_str(d, "sent", buf_str(&line));
	doc_push(list, d);
}

/* Return the host's params whose names occur in the check's definition. */
static struct doc *params_named(const struct host *h, const struct check *c)
{
	CLEANUP(doc_freep) struct doc *all = json_parse(h->params);
	struct doc *named = doc_new_map();

	for (size_t i = 0; i < doc_len(all); i++)
		if (strstr(c->body, doc_key(all, i)))
			doc_set(named, doc_key(all, i), doc_copy(doc_value(all, i)));
	return named;
}

static void add_explained(
	struct doc *result, const struct host *h, const struct check *c, const char *explained)
{
	struct doc *sent = doc_new_list(), *how = NULL;

	for (size_t i = 0; i < c->command_count; i++) {
		const struct check_command *cmd = &c->commands[i];
		CLEANUP(strs_finish) struct strs items = {0};

		if (!cmd->each)
			add_sent(sent, h, cmd, NULL);
		else if (!check_command_items(&items, cmd, h, NULL))
			for (size_t k = 0; k < items.n; k++)
				add_sent(sent, h, cmd, items.v[k]);
	}
	doc_set(result, "sent", sent);
	doc_set(result, "params", params_named(h, c));
	if (!json_read(&how, explained, strlen(explained), "explained", NULL))
		doc_set(result, "explained", how);
}

static void trial_free(void *arg)
{
	CLEANUP_FREE struct trial *t = arg;

	pool_free(t->pool);
	core_retire(t->core, t->estate);
}

static void trial_end(void *arg)
{
	struct trial *t = arg;

	if (t->failed) {
		doc_free(t->result);
		req_fail(t->r, &t->error);
	} else {
		req_answer(t->r, t->result);
	}
	/* Free the worker pool later, because the caller may be a callback of that pool. */
	loop_timer_add(t->core->loop, 0, trial_free, t);
}

static void trial_host(void *arg, struct host_result *g)
{
	struct trial *t = arg;
	struct check_result *c = &g->checks[0];

	/* Report an unreachable host as a finding, unless the user is debugging the check. */
	if (!c->judged && !t->estate && !doc_get_bool(t->r->args, "explain", false)) {
		reachable_judge(&c->answer.finding, g->host, c->check, &g->error, 0, 0);
	} else if (!c->judged) {
		t->failed = true;
		t->error = g->error;
		return;
	}
	t->result = result_doc(&c->answer.finding, c->answer.samples, c->answer.sample_count);
	if (c->answer.explained)
		add_explained(t->result, g->host, c->check, c->answer.explained);
}

static void trial_loaded(
	void *arg, const struct strs *names, const struct strs *texts, const struct err *error)
{
	struct trial *t = arg;

	(void)names;
	t->failed = error || texts->n;
	if (error)
		t->error = *error;
	else if (texts->n)
		err_set(&t->error, ERR_INPUT, "%s", texts->v[0]);
}

static int load_worktree(struct estate **out, struct server_core *core, struct err *e)
{
	const char *dir = repo_worktree(core->repo);

	if (!dir)
		return err_set(e, ERR_MISSING,
			"the server cannot read your clone, and %s has no work tree: try the check "
			"with `opsdeck check test`, or accept it for a group of one host",
			core->paths.repo);
	return estate_load_dir(out, dir, core->paths.data, NULL, e);
}

static int try_worktree(
	struct server_core *core, struct req *r, const char *host, const char *check, struct err *e)
{
	struct estate *estate;
	const struct host *h;
	const struct check *c;
	struct catalogue one;
	struct trial *t;

	if (load_worktree(&estate, core, e))
		return -1;
	user_for_local_hosts(estate->fleet, core->on_demand);
	h = fleet_host(estate->fleet, host);
	c = catalogue_check(estate->catalogue, check);
	if (!h || !c) {
		err_set(e, estate->problem.code && !c ? ERR_INPUT : ERR_MISSING, "%s%s%s%s",
			!h ? "no such host in the work tree's fleet.yml: "
			   : "no such check in the work tree: ",
			!h ? host : check, !c && estate->problem.code ? "; " : "",
			!c && estate->problem.code ? estate->problem.msg : "");
		estate_free(estate);
		return -1;
	}
	t = xcalloc(1, sizeof *t);
	*t = (struct trial){.core = core, .r = r, .estate = estate};
	t->pool = pool_new(&(struct pool_spec){.loop = core->loop,
		.log = core->log,
		.self = core->paths.self,
		.key = core->estate_key,
		.key_len = sizeof core->estate_key,
		.workers = 1});
	one = (struct catalogue){.checks = (struct check *)(uintptr_t)c, .check_count = 1};
	pool_load(t->pool, &one, trial_loaded, t);
	batch_start(&(struct batch_spec){.core = core,
		.pool = t->pool,
		.items = batch_one(h, c),
		.item_count = 1,
		.fresh = true,
		.explain = doc_get_bool(r->args, "explain", false),
		.on_host = trial_host,
		.on_done = trial_end,
		.arg = t});
	return 0;
}

static int run_accepted(
	struct server_core *core, struct req *r, const char *host, const char *check, struct err *e)
{
	const struct host *h;
	const struct check *c;
	struct trial *t;

	if (batch_find(&h, &c, core, host, check, e))
		return -1;
	t = xcalloc(1, sizeof *t);
	*t = (struct trial){.core = core, .r = r};
	batch_start(&(struct batch_spec){.core = core,
		.items = batch_one(h, c),
		.item_count = 1,
		.fresh = true,
		.explain = doc_get_bool(r->args, "explain", false),
		.on_host = trial_host,
		.on_done = trial_end,
		.arg = t});
	return 0;
}

/* Run one check now. Request: {check, host, worktree}. Response: {samples, finding}. */
int handle_check_run(struct req *r, struct err *e)
{
	const char *check = req_str(r, "check", e), *host = check ? req_str(r, "host", e) : NULL;
	bool worktree = doc_get_bool(r->args, "worktree", false);

	if (!host)
		return -1;
	if (worktree && r->role != ROLE_OPERATOR)
		return err_set(
			e, ERR_REFUSED, "only operators may run checks that are not accepted");
	if (worktree)
		return try_worktree(r->core, r, host, check, e);
	return run_accepted(r->core, r, host, check, e);
}
