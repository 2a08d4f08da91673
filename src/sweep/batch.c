#include "config.h"

#include "sweep/batch.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "core/core.h"
#include "estate/estate.h"
#include "estate/references.h"
#include "estate/sudo/sudoers.h"
#include "judge/compare/types.h"
#include "judge/worker/pool.h"
#include "store/read.h"
#include "store/write.h"
#include "sweep/collect.h"
#include "sweep/known_params.h"
#include "sweep/package_log.h"
#include "sweep/reachable.h"
#include "sweep/watch.h"

#define SETUP_SUDOERS_MAX ((size_t)1 << 20)

#define HARVESTS_MAX 64 /* hosts whose output waits in memory for the workers */

/* The check of a host_run that an answer belongs to. */
struct ticket {
	struct host_run *host_run;
	size_t index;
	bool overtaken; /* a newer result is stored already */
};

/* One host whose samples are being judged. */
struct host_run {
	struct check_batch *batch;
	struct host_result g;
	struct ticket *tickets;		       /* one for each check */
	int64_t started_ms, at_ms, connect_ms; /* as in collect_result */
	char *params;			       /* the host's params as JSON */
	size_t waiting;			       /* judgements not finished yet */
};

/* Findings of one host that another batch has stored. */
struct stored {
	char *host;
	struct strs checks;
	int64_t started_ms;
};

struct check_batch {
	struct check_batch *next, **link; /* in the list of those that run */
	struct batch_spec spec;
	char *cause; /* the spec's, owned */
	struct collect *collect;
	struct loop_timer *later;
	bool collected;
	struct host_run **runs; /* not finished yet */
	size_t run_count, run_cap;
	struct stored *others; /* since this one started */
	size_t other_count, other_cap;
};

CORE_PART(running, struct check_batch *, NULL)

/* ---- freeing ---- */

static void batch_free(struct check_batch *g)
{
	for (size_t i = 0; i < g->spec.item_count; i++)
		free(g->spec.items[i].checks);
	free(g->spec.items);
	for (size_t i = 0; i < g->other_count; i++) {
		free(g->others[i].host);
		strs_finish(&g->others[i].checks);
	}
	free(g->others);
	free(g->cause);
	free(g->runs);
	*g->link = g->next;
	if (g->next)
		g->next->link = g->link;
	core_return(g->spec.core);
	free(g);
}

static void finish_when_done(struct check_batch *g)
{
	if (!g->collected || g->run_count)
		return;
	if (g->spec.on_done)
		g->spec.on_done(g->spec.arg);
	batch_free(g);
}

static void host_run_free(struct host_run *h)
{
	for (size_t i = 0; i < h->g.check_count; i++)
		judge_answer_finish(&h->g.checks[i].answer);
	free(h->g.checks);
	free(h->tickets);
	samples_free(h->g.samples, h->g.sample_count);
	free(h->params);
	free(h);
}

/* ---- storing ---- */

/* Of two runs of a check, the one that started later counts. The times of findings cannot decide
 * that: they are taken when the whole host is done, and the wall clock can go back. */
static void mark_overtaken(struct host_run *h)
{
	for (size_t i = 0; i < h->batch->other_count; i++) {
		const struct stored *other = &h->batch->others[i];

		if (other->started_ms <= h->started_ms || !str_eq(other->host, h->g.host->name))
			continue;
		for (size_t k = 0; k < h->g.check_count; k++)
			if (strs_has(&other->checks, h->g.checks[k].check->name))
				h->tickets[k].overtaken = true;
	}
}

/* By name, because the batch may be of another estate. */
static bool has_host(const struct check_batch *g, const char *name)
{
	for (size_t i = 0; i < g->spec.item_count; i++)
		if (str_eq(g->spec.items[i].host->name, name))
			return true;
	return false;
}

static void tell_other_batches(const struct host_run *h)
{
	for (struct check_batch *g = *running(h->batch->spec.core); g; g = g->next) {
		struct stored *s;

		if (g == h->batch || !g->spec.store || !has_host(g, h->g.host->name))
			continue;
		s = ARR_ADD(g->others, g->other_count, g->other_cap);
		*s = (struct stored){.host = xstrdup(h->g.host->name), .started_ms = h->started_ms};
		for (size_t i = 0; i < h->g.check_count; i++)
			if (h->g.checks[i].judged)
				strs_add(&s->checks, h->g.checks[i].check->name);
	}
}

static int put_reach(const struct host_run *h, struct err *e)
{
	for (size_t i = 0; i < h->g.check_count; i++)
		if (h->g.checks[i].check->builtin && h->tickets[i].overtaken)
			return 0;
	return store_put_host(h->batch->spec.core->store, h->g.host->name, h->at_ms,
		h->g.reachable ? NULL : h->g.error.msg, e);
}

static int put_answer(
	struct host_run *h, struct check_result *c, struct strs *touched, struct err *e)
{
	struct server_core *core = h->batch->spec.core;

	if (!c->judged)
		return 0;
	if (c->answer.unchanged) {
		strs_add(touched, c->check->name);
		return 0;
	}
	if (package_log_expect(core->store, &c->answer.finding, e))
		return -1;
	return store_put_finding(core->store, &c->answer.finding, c->check->fail_after,
		c->check->recover_after, h->batch->cause, c->answer.samples, c->answer.sample_count,
		e);
}

static int put_host(struct host_run *h, struct err *e)
{
	struct server_core *core = h->batch->spec.core;
	const char *name = h->g.host->name;
	CLEANUP(strs_finish) struct strs touched = {0};

	if (put_reach(h, e))
		return -1;
	for (size_t i = 0; i < h->g.check_count; i++)
		if (!h->tickets[i].overtaken && put_answer(h, &h->g.checks[i], &touched, e))
			return -1;
	if (touched.n)
		return store_touch_findings(
			core->store, name, (const char *const *)touched.v, touched.n, h->at_ms, e);
	return 0;
}

static void remember(struct worker_pool *pool, const struct host_run *h)
{
	for (size_t i = 0; i < h->g.check_count; i++)
		if (h->g.checks[i].judged && !h->g.checks[i].answer.unchanged &&
			!h->tickets[i].overtaken)
			pool_stored(pool, &h->g.checks[i].answer);
}

/* A check may have been turned off while it ran. Nothing would ever replace its finding. */
static void drop_turned_off(struct host_run *h, const struct estate *in)
{
	const struct host *now = fleet_host(in->fleet, h->g.host->name);

	for (size_t i = 0; now != h->g.host && i < h->g.check_count; i++) {
		const struct check *c = catalogue_check(in->catalogue, h->g.checks[i].check->name);

		if (!h->g.checks[i].check->builtin && (!c || !check_applies(c, now)))
			h->tickets[i].overtaken = true;
	}
}

static void store_host_run(struct host_run *h)
{
	struct server_core *core = h->batch->spec.core;
	struct err e;

	if (!core->estate || !fleet_host(core->estate->fleet, h->g.host->name))
		return; /* removed from the fleet meanwhile */
	mark_overtaken(h);
	drop_turned_off(h, core->estate);
	if (!store_begin(core->store, &e)) {
		if (!put_host(h, &e) && !store_commit(core->store, &e)) {
			remember(core->pool, h);
			tell_other_batches(h);
			return;
		}
		store_rollback(core->store);
	}
	h->g.lost = true;
	core->store_error = e;
	log_line(core->log, LOG_LEVEL_ERROR, "%s: cannot store its findings: %s", h->g.host->name,
		e.msg);
}

static void keep_pace(struct check_batch *g)
{
	if (g->collect)
		collect_pause(g->collect, g->run_count >= HARVESTS_MAX);
}

static void host_run_done(struct host_run *h)
{
	struct check_batch *g = h->batch;

	if (g->spec.store)
		store_host_run(h);
	if (g->spec.on_host)
		g->spec.on_host(g->spec.arg, &h->g);
	for (size_t i = 0; i < g->run_count; i++)
		if (g->runs[i] == h) {
			g->runs[i] = g->runs[--g->run_count];
			break;
		}
	host_run_free(h);
	keep_pace(g);
	finish_when_done(g);
}

/* ---- judging ---- */

static void on_judged(void *arg, struct judge_answer *a)
{
	struct ticket *t = arg;
	struct host_run *h = t->host_run;
	struct check_result *c = &h->g.checks[t->index];

	c->judged = true;
	c->answer = *a;
	*a = (struct judge_answer){0};
	c->answer.finding.every_ms = check_every_ms(c->check, h->g.host);
	if (!--h->waiting)
		host_run_done(h);
}

static char *previous_facts(struct server_core *core, const char *host, const struct check *c)
{
	struct finding f;
	struct err e;
	char *facts;

	if (!c->uses_previous || reader_finding(core->reader, host, c->name, &f, &e))
		return NULL;
	facts = f.facts;
	f.facts = NULL;
	finding_finish(&f);
	return facts;
}

/* True if the deadline cut off a command of the check, or came before it started. */
static bool was_cut(const struct host_run *h, const char *check)
{
	bool cut = false;

	for (size_t i = 0; i < h->g.sample_count && !cut; i++)
		if (str_eq(h->g.samples[i].check, check))
			cut = h->g.samples[i].status == SAMPLE_CUT ||
			      (h->g.error.code && h->g.samples[i].status == SAMPLE_NOT_MADE);
	return cut;
}

/* Add the sudoers file that the host needs now, and on the bastion the one of `opsdeck setup`. The
 * references borrow these texts. */
static void add_own_sudoers(const struct server_core *core, const struct host *host,
	struct buf *needed, struct buf *setups, struct reference_file **refs, size_t *n)
{
	static char own_path[] = JUDGE_OWN_SUDOERS, setup_path[] = JUDGE_SETUP_SUDOERS;
	const struct estate *in = core->estate;
	struct err e;

	*refs = xreallocarray(*refs, *n + 2, sizeof **refs);
	if (in && !sudoers_render(needed, in->catalogue, host, &e) && needed->len)
		(*refs)[(*n)++] = (struct reference_file){own_path, needed->data, needed->len};
	if (host->transport == TRANSPORT_LOCAL &&
		!file_read(setups, SETUP_SUDOERS_COPY, SETUP_SUDOERS_MAX, &e))
		(*refs)[(*n)++] = (struct reference_file){setup_path, setups->data, setups->len};
}

static void judge(struct host_run *h, size_t index)
{
	const struct batch_spec *spec = &h->batch->spec;
	const struct check *c = h->g.checks[index].check;
	const struct host *host = h->g.host;
	CLEANUP_FREE char *previous = previous_facts(spec->core, host->name, c);
	CLEANUP_FREE char *params = known_params_for(spec->core, host, c, h->params);
	size_t ref_count;
	CLEANUP_FREE struct reference_file *refs =
		refs_of(spec->core->refs, host->name, c->name, &ref_count);
	CLEANUP(buf_finish) struct buf own_sudoers = {0}, setup_sudoers = {0};

	if (spec->proposed)
		refs_overlay(&refs, &ref_count, spec->proposed, host->name, c->name);
	if (str_eq(c->name, "sudoers"))
		add_own_sudoers(spec->core, host, &own_sudoers, &setup_sudoers, &refs, &ref_count);

	const struct judge_request r = {.host = host->name,
		.check = c->name,
		.now_ms = h->at_ms,
		.params = params ? params : h->params,
		.previous = previous,
		.samples = h->g.samples,
		.sample_count = h->g.sample_count,
		.refs = refs,
		.ref_count = ref_count,
		.adopt = spec->adopt,
		.explain = spec->explain,
		.fresh = spec->fresh};

	h->g.checks[index].cut = was_cut(h, c->name);
	h->tickets[index] = (struct ticket){.host_run = h, .index = index};
	h->waiting++;
	pool_judge(spec->pool ? spec->pool : spec->core->pool, &r, on_judged, &h->tickets[index]);
}

/* Say in one line what a host without sudo cannot show. */
static void note_unseen(struct finding *f, const struct estate *in, const struct host *host)
{
	CLEANUP(strs_finish) struct strs names = {0};
	CLEANUP_FREE char *list = NULL;

	for (size_t i = 0; in && host->sudo == SUDO_NONE && i < in->catalogue->check_count; i++) {
		const struct check *c = &in->catalogue->checks[i];

		if (check_is_chosen(c, host) && !check_applies(c, host))
			strs_add(&names, c->name);
	}
	if (!names.n)
		return;
	list = strs_join(&names, ", ");
	free(f->summary);
	f->summary = xasprintf("without sudo, not checked: %s", list);
	f->condition = CONDITION_NO_SUDO;
}

static void take_check(struct host_run *h, size_t index)
{
	struct check_result *c = &h->g.checks[index];

	if (c->check->builtin) {
		reachable_judge(&c->answer.finding, h->g.host, c->check,
			h->g.reachable ? NULL : &h->g.error, h->at_ms, h->connect_ms);
		if (h->g.reachable)
			note_unseen(&c->answer.finding, h->batch->spec.core->estate, h->g.host);
		c->judged = true;
	} else if (h->g.reachable || c->check->on_bastion) {
		judge(h, index);
	}
}

/* ---- collecting ---- */

static const struct batch_item *item_of(const struct check_batch *g, const struct host *host)
{
	size_t low = 0, high = g->spec.item_count;

	while (low + 1 < high) {
		size_t mid = low + (high - low) / 2;

		if ((uintptr_t)g->spec.items[mid].host > (uintptr_t)host)
			high = mid;
		else
			low = mid;
	}
	return &g->spec.items[low];
}

static void on_host(void *arg, struct collect_result *r)
{
	struct check_batch *g = arg;
	const struct batch_item *item = item_of(g, r->host);
	struct host_run *h = xcalloc(1, sizeof *h);

	*h = (struct host_run){.batch = g,
		.started_ms = r->started_ms,
		.at_ms = r->at_ms,
		.connect_ms = r->connect_ms,
		.g = {.host = r->host,
			.reachable = r->reachable || !r->asked,
			.error = r->error,
			.samples = r->samples,
			.sample_count = r->sample_count,
			.check_count = item->check_count}};
	r->samples = NULL;
	r->sample_count = 0;
	h->params = known_params(g->spec.core, r->host, g->spec.release);
	h->g.checks = xcalloc(item->check_count + 1, sizeof *h->g.checks);
	h->tickets = xcalloc(item->check_count + 1, sizeof *h->tickets);
	*ARR_ADD(g->runs, g->run_count, g->run_cap) = h;
	keep_pace(g);
	h->waiting = 1; /* so that an immediate answer does not finish the host_run */
	for (size_t i = 0; i < item->check_count; i++) {
		h->g.checks[i].check = item->checks[i];
		if (!g->spec.unjudged)
			take_check(h, i);
	}
	if (!--h->waiting)
		host_run_done(h);
}

static int on_watch(void *arg, struct collect_call *out, const struct host *h,
	const struct check *c, struct err *e)
{
	const struct batch_spec *spec = &((struct check_batch *)arg)->spec;

	return watch_call(out,
		&(struct watch_spec){spec->core, spec->proposed, spec->also_watch, spec->adopt}, h,
		c, e);
}

static void on_collected(void *arg)
{
	struct check_batch *g = arg;

	g->collect = NULL;
	g->collected = true;
	finish_when_done(g);
}

static void nothing_to_do(void *arg)
{
	struct check_batch *g = arg;

	g->later = NULL;
	on_collected(g);
}

int batch_find(const struct host **h, const struct check **c, const struct server_core *core,
	const char *host, const char *check, struct err *e)
{
	if (!core->estate)
		return err_set(e, ERR_INPUT, "no accepted fleet.yml is in force");
	*h = fleet_host(core->estate->fleet, host);
	*c = catalogue_check(core->estate->catalogue, check);
	if (!*h)
		return err_set(e, ERR_MISSING, "there is no host %s in fleet.yml", host);
	if (!*c)
		return err_set(e, ERR_MISSING, "there is no check %s", check);
	if (!check_applies(*c, *h))
		return err_set(e, ERR_INPUT, "check %s does not apply to %s", check, host);
	return 0;
}

struct batch_item *batch_one(const struct host *host, const struct check *check)
{
	const struct check **checks = xcalloc(1, sizeof *checks);
	struct batch_item *item = xcalloc(1, sizeof *item);

	*checks = check;
	*item = (struct batch_item){host, checks, 1};
	return item;
}

struct check_batch *batch_start(const struct batch_spec *spec)
{
	struct server_core *core = spec->core;
	struct check_batch *g = xcalloc(1, sizeof *g);
	CLEANUP_FREE struct collect_item *items = xcalloc(spec->item_count + 1, sizeof *items);
	const struct collect_spec collect = {.loop = core->loop,
		.clock = core->clock,
		.transports = core->transports,
		.width = core->estate ? core->estate->fleet->width : 1,
		.items = items,
		.item_count = spec->item_count,
		.watch = on_watch,
		.on_host = on_host,
		.on_done = on_collected,
		.arg = g};

	*g = (struct check_batch){.spec = *spec, .next = *running(core), .link = running(core)};
	if (g->next)
		g->next->link = &g->next;
	g->cause = xstrdup(spec->cause);
	*running(core) = g;
	core_borrow(core);
	for (size_t i = 0; i < spec->item_count; i++)
		items[i] = (struct collect_item){.host = spec->items[i].host,
			.checks = spec->items[i].checks,
			.check_count = spec->items[i].check_count};
	if (spec->item_count)
		g->collect = collect_start(&collect);
	else
		g->later = loop_timer_add(core->loop, 0, nothing_to_do, g);
	return g;
}

void batch_stop(struct check_batch *g)
{
	if (!g->collect)
		return;
	collect_cancel(g->collect);
	g->collect = NULL;
	g->later = loop_timer_add(g->spec.core->loop, 0, nothing_to_do, g);
}

static void cancel(struct check_batch *g)
{
	loop_timer_del(g->later);
	if (g->collect)
		collect_cancel(g->collect);
	for (size_t i = 0; i < g->run_count; i++)
		host_run_free(g->runs[i]);
	batch_free(g);
}

void batch_cancel_all(struct server_core *core)
{
	while (*running(core))
		cancel(*running(core));
}

bool batch_is_busy(const struct server_core *core)
{
	return *running(core);
}
