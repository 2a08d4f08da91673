#include "config.h"

#include "server/sweep/batch.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/log.h"
#include "base/mem.h"
#include "server/state/core.h"
#include "config/estate.h"
#include "config/references.h"
#include "base/codec/doc.h"
#include "config/sudo/sudoers.h"
#include "config/fleet/validate.h"
#include "judge/compare/types.h"
#include "judge/worker/pool.h"
#include "model/fleet/hours.h"
#include "model/proposal/proposal.h"
#include "store/read.h"
#include "store/write.h"
#include "server/sweep/batch_store.h"
#include "server/change/approval/rehearsals.h"
#include "server/sweep/collect.h"
#include "server/sweep/known_params.h"
#include "server/sweep/reachable.h"
#include "server/sweep/watch.h"

#define SETUP_SUDOERS_MAX ((size_t)1 << 20)

#define PENDING_HOSTS_MAX 64 /* maximum hosts whose output waits in memory for the workers */

/*
 * Transactions are costly, so findings are stored for several hosts together: when GROUP_HOSTS
 * hosts are ready, when the last host is, or after GROUP_WAIT_MS.
 */
#define GROUP_HOSTS 32
#define GROUP_WAIT_MS 2000

#define RESTS_MAX 8 /* how often in a row findings may wait for a database checkpoint */

static void free_map(void *state)
{
	doc_freep(state);
}

CORE_PART(running, struct check_batch *, NULL)
CORE_PART(without_gate, struct doc *, free_map) /* hosts that are known to have no gate */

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

/* ---- storing the results in groups of hosts ---- */

static void throttle_collection(struct check_batch *g)
{
	if (g->collect)
		collect_pause(g->collect, g->run_count >= PENDING_HOSTS_MAX);
}

static void end_group(void *arg);

static void schedule_group(struct check_batch *g)
{
	bool now = !g->spec.store || g->judged_count >= GROUP_HOSTS ||
		   (g->collected && g->judged_count == g->run_count);

	if (now)
		loop_timer_del(TAKE(g->group));
	if (g->judged_count && !g->group)
		g->group =
			loop_timer_add(g->spec.core->loop, now ? 0 : GROUP_WAIT_MS, end_group, g);
}

static void end_group(void *arg)
{
	struct check_batch *g = arg;
	struct server_core *core = g->spec.core;
	size_t n;

	g->group = NULL;
	if (g->spec.store && store_checkpoint_due(core->store) && g->rests++ < RESTS_MAX) {
		g->group = loop_timer_add(core->loop, 0, end_group, g);
		return;
	}
	g->rests = 0;
	n = g->spec.store ? batch_store(g, *running(core)) : g->judged_count;
	for (size_t i = 0; i < n; i++) {
		if (g->spec.on_host)
			g->spec.on_host(g->spec.arg, &g->runs[i]->g);
		host_run_free(g->runs[i]);
	}
	g->judged_count -= n;
	g->run_count -= n;
	memmove(g->runs, g->runs + n, g->run_count * sizeof *g->runs);
	schedule_group(g);
	throttle_collection(g);
	finish_when_done(g);
}

static void host_run_done(struct host_run *h)
{
	struct check_batch *g = h->batch;
	size_t i = g->judged_count;

	while (g->runs[i] != h)
		i++;
	g->runs[i] = g->runs[g->judged_count];
	g->runs[g->judged_count++] = h;
	schedule_group(g);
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

/* True if the host's deadline interrupted or prevented a command of the check. */
static bool was_cut(const struct host_run *h, const char *check)
{
	bool cut = false;

	for (size_t i = 0; i < h->g.sample_count && !cut; i++)
		if (str_eq(h->g.samples[i].check, check))
			cut = h->g.samples[i].status == SAMPLE_CUT ||
			      (h->g.error.code && h->g.samples[i].status == SAMPLE_NOT_MADE);
	return cut;
}

/* Add opsdeck's expected sudoers files to the host's references: the enrolment's and, on the
 * bastion, that of `opsdeck setup`. The caller keeps the files' texts in *needed and `setups`. */
static void add_own_sudoers(const struct host_run *h, char **needed, struct buf *setups,
	struct reference_file **refs, size_t *n)
{
	static char own_path[] = JUDGE_OWN_SUDOERS, setup_path[] = JUDGE_SETUP_SUDOERS;
	const struct host *host = h->g.host;
	struct err e;

	*refs = xreallocarray(*refs, *n + 2, sizeof **refs);
	*needed = sudoers_text(host);
	if (host_uses_sudo(host))
		(*refs)[(*n)++] = (struct reference_file){own_path, *needed, strlen(*needed)};
	if (host->transport == TRANSPORT_LOCAL &&
		!file_read(setups, SETUP_SUDOERS_COPY, SETUP_SUDOERS_MAX, &e))
		(*refs)[(*n)++] = (struct reference_file){setup_path, setups->data, setups->len};
}

static void judge_check(struct host_run *h, size_t index)
{
	const struct batch_spec *spec = &h->batch->spec;
	const struct check *c = h->g.checks[index].check;
	const struct host *host = h->g.host;
	CLEANUP_FREE char *previous = previous_facts(spec->core, host->name, c);
	CLEANUP_FREE char *params = known_params_for(spec->core, host, c, h->params);
	size_t ref_count;
	CLEANUP_FREE struct reference_file *refs =
		refs_of(spec->core->refs, host->name, c->name, &ref_count);
	CLEANUP_FREE char *own_sudoers = NULL;
	CLEANUP(buf_finish) struct buf setup_sudoers = {0};

	if (spec->proposed)
		refs_overlay(&refs, &ref_count, spec->proposed, host->name, c->name);
	if (str_eq(c->name, "sudoers"))
		add_own_sudoers(h, &own_sudoers, &setup_sudoers, &refs, &ref_count);

	const struct judge_request r = {.host = host->name,
		.check = c->name,
		.now_ms = h->at_ms,
		.params = params ? params : h->params,
		.previous = previous,
		.samples = h->g.samples,
		.sample_count = h->g.sample_count,
		.refs = refs,
		.ref_count = ref_count,
		.release = spec->release,
		.only_changes = spec->only_changes,
		.adopt = spec->adopt,
		.explain = spec->explain,
		.fresh = spec->fresh};

	h->g.checks[index].cut = was_cut(h, c->name);
	h->tickets[index] = (struct ticket){.host_run = h, .index = index};
	h->waiting++;
	pool_judge(spec->pool ? spec->pool : spec->core->pool, &r, on_judged, &h->tickets[index]);
}

static void take_check(struct host_run *h, size_t index)
{
	struct check_result *c = &h->g.checks[index];
	/* The last findings of a host that has died are needed to recover what it ran. */
	bool keeps_old = h->is_gone && h->batch->spec.store && was_cut(h, c->check->name);

	if (c->check->builtin) {
		reachable_judge(&c->answer.finding, h->g.host, c->check,
			h->g.reachable ? NULL : &h->g.error, h->at_ms, h->connect_ms);
		if (h->g.reachable && h->batch->spec.core->estate)
			reachable_note_access(&c->answer.finding,
				h->batch->spec.core->estate->catalogue, h->g.host, &h->access);
		c->judged = true;
	} else if ((h->g.reachable && !keeps_old) || c->check->on_bastion) {
		judge_check(h, index);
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

static void log_commands(const struct log *log, const struct collect_result *r)
{
	for (size_t i = 0; i < r->sample_count; i++) {
		const struct sample *s = &r->samples[i];

		if (s->status == SAMPLE_RAN)
			log_line(log, LOG_LEVEL_DEBUG,
				"%s: command %s/%s%s%s exited with %d after %lld ms, %zu bytes",
				r->host->name, s->check, s->command, s->item ? " " : "",
				s->item ? s->item : "", s->exit_status, (long long)s->duration_ms,
				s->out_len);
		else if (r->reachable || !r->asked)
			log_line(log, LOG_LEVEL_DEBUG, "%s: command %s/%s has no result (%s)",
				r->host->name, s->check, s->command,
				s->note ? s->note : sample_status_name(s->status));
	}
}

static void on_host(void *arg, struct collect_result *r)
{
	struct check_batch *g = arg;
	const struct batch_item *item = item_of(g, r->host);
	struct host_run *h = xcalloc(1, sizeof *h);

	log_commands(g->spec.core->log, r);
	*h = (struct host_run){.batch = g,
		.routine = item->routine,
		.is_gone = r->is_gone,
		.started_ms = r->started_ms,
		.at_ms = r->at_ms,
		.connect_ms = r->connect_ms,
		.access = r->access,
		.g = {.host = r->host,
			.reachable = r->reachable || !r->asked,
			.error = r->error,
			.samples = r->samples,
			.sample_count = r->sample_count,
			.check_count = item->check_count}};
	r->samples = NULL;
	r->sample_count = 0;
	h->params = known_params(g->spec.core, r->host);
	h->g.checks = xcalloc(item->check_count + 1, sizeof *h->g.checks);
	h->tickets = xcalloc(item->check_count + 1, sizeof *h->tickets);
	*ARR_ADD(g->runs, g->run_count, g->run_cap) = h;
	throttle_collection(g);
	h->waiting = 1; /* an extra count keeps the host pending until all checks are submitted */
	for (size_t i = 0; i < item->check_count; i++) {
		h->g.checks[i].check = item->checks[i];
		take_check(h, i);
	}
	if (!--h->waiting)
		host_run_done(h);
}

static int on_watch(void *arg, struct collect_call *out, const struct host *h,
	const struct check *c, const struct check_command *cmd, struct err *e)
{
	const struct batch_spec *spec = &((struct check_batch *)arg)->spec;

	return watch_call(out,
		&(struct watch_spec){spec->core, spec->proposed, spec->also_watch, spec->adopt}, h,
		c, cmd, e);
}

static void on_reference(void *arg, struct buf *out, const struct host *h, const struct check *c,
	const struct check_command *cmd)
{
	const struct batch_spec *spec = &((struct check_batch *)arg)->spec;
	size_t n;
	CLEANUP_FREE struct reference_file *refs = refs_of(spec->core->refs, h->name, c->name, &n);
	const struct reference_file *file;

	/* For a new reference, the bastion must also try what it could not reach so far. */
	if (cmd->on_bastion && (spec->adopt || spec->proposed))
		return;
	if (spec->with_pages && str_eq(c->name, SERVICES_CHECK))
		buf_adds(out, "# with pages\n");
	if (spec->proposed)
		refs_overlay(&refs, &n, spec->proposed, h->name, c->name);
	file = reference_files_find(refs, n, c->name);
	if (file)
		buf_add(out, file->data, file->len);
}

static void on_peers(void *arg, struct buf *out, const struct host *h, const struct check *c,
	const struct check_command *cmd)
{
	const struct batch_spec *spec = &((struct check_batch *)arg)->spec;

	(void)cmd;
	/* A change reaches one host after another, so its verification must not compare them. */
	if ((!spec->proposed || spec->is_applied) && spec->core->estate)
		known_peers(out, spec->core->estate->fleet, h, c);
	buf_addc(out, '\n');
}

static void on_majors(void *arg, struct buf *out, const struct host *h, const struct check *,
	const struct check_command *)
{
	rehearsals_list_wanted(out, ((struct check_batch *)arg)->spec.core, h->name);
}

static void on_collected(void *arg)
{
	struct check_batch *g = arg;

	g->collect = NULL;
	g->collected = true;
	schedule_group(g);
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
		return fleet_no_check(core->estate->catalogue, check, ERR_MISSING, e);
	if (!check_applies(*c, *h))
		return err_set(e, ERR_INPUT, "check %s does not apply to %s", check, host);
	return 0;
}

struct batch_item *batch_one(const struct host *host, const struct check *check)
{
	const struct check **checks = xcalloc(1, sizeof *checks);
	struct batch_item *item = xcalloc(1, sizeof *item);

	*checks = check;
	*item = (struct batch_item){.host = host, .checks = checks, .check_count = 1};
	return item;
}

/* The review and the verification of a change start no work that could wait. */
static bool is_in_window(const struct batch_spec *spec)
{
	const struct estate *estate = spec->core->estate;

	return estate && !spec->proposed &&
	       hours_any_contain(
		       &estate->policy->maintenance, week_minute(clock_wall(spec->core->clock)));
}

struct check_batch *batch_start(const struct batch_spec *spec)
{
	struct server_core *core = spec->core;
	struct check_batch *g = xcalloc(1, sizeof *g);
	struct collect_spec collect = {.loop = core->loop,
		.clock = core->clock,
		.transports = core->transports,
		.parallel = core->estate ? core->estate->fleet->parallel : 1,
		.items = spec->items,
		.item_count = spec->item_count,
		.is_in_window = is_in_window(spec),
		.watch = on_watch,
		.reference = on_reference,
		.peers = on_peers,
		.majors = on_majors,
		.on_host = on_host,
		.on_done = on_collected,
		.arg = g};

	*g = (struct check_batch){.spec = *spec, .next = *running(core), .link = running(core)};
	if (g->next)
		g->next->link = &g->next;
	g->cause = xstrdup(spec->cause);
	*running(core) = g;
	if (!*without_gate(core))
		*without_gate(core) = doc_new_map();
	collect.without_gate = *without_gate(core);
	core_borrow(core);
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

static void cancel_batch(struct check_batch *g)
{
	loop_timer_del(g->later);
	loop_timer_del(g->group);
	if (g->collect)
		collect_cancel(g->collect);
	for (size_t i = 0; i < g->run_count; i++)
		host_run_free(g->runs[i]);
	batch_free(g);
}

void batch_cancel_all(struct server_core *core)
{
	while (*running(core))
		cancel_batch(*running(core));
}

bool batch_is_busy(const struct server_core *core)
{
	return *running(core);
}
