#include "config.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "model/guests.h"
#include "server/change/state/state.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "server/state/snapshot.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "model/fleet/hours.h"
#include "server/sweep/batch.h"

/* The longest period that a budget in policy.yml can have (see config/policy.c). */
#define LOOK_BACK_MS ((int64_t)30 * 86400 * 1000)

/* True for a backup check that reports the age of backups in the metric "age". */
static bool reports_backup_age(const struct check *c)
{
	const struct doc *metrics;
	struct doc *body;
	bool found = false;

	if (c->pane != PANE_BACKUPS || !c->body ||
		json_read(&body, c->body, strlen(c->body), c->name, NULL))
		return false;
	metrics = doc_get(body, "metrics");
	for (size_t i = 0; i < doc_len(metrics); i++)
		found = found || str_eq(doc_get_str(doc_at(metrics, i), "name", NULL), "age");
	doc_free(body);
	return found;
}

static int64_t guest_backup_age(const struct guest *g, int64_t now_ms)
{
	return g && g->saved ? llabs(now_ms - g->saved * 1000) : -1;
}

/* Return the present age in ms of the host's oldest backup, or -1 if a check found none. */
static int64_t backup_age(const struct estate *in, const struct snapshot *snap, const char *host,
	bool only_reboots, int64_t now_ms)
{
	const struct host *h = fleet_host(in->fleet, host);
	int64_t oldest = -1;
	/* The backups that a node makes hold its guests, and none of its own files. */
	bool skips_guests = !only_reboots && snapshot_finding(snap, host, GUESTS_CHECK);

	for (size_t i = 0; h && i < in->catalogue->check_count; i++) {
		const struct check *c = &in->catalogue->checks[i];
		const struct finding *f = snapshot_finding(snap, host, c->name);
		double age = f ? finding_metric(f, "age", -1) : -1;

		if (!check_applies(c, h) || !reports_backup_age(c) ||
			(skips_guests &&
				(str_eq(c->name, "vzdump") || str_eq(c->name, "pbs-backups"))))
			continue;
		if (age < 0)
			return -1;
		if ((int64_t)(age * 1000) + now_ms - f->at_ms > oldest)
			oldest = (int64_t)(age * 1000) + now_ms - f->at_ms;
	}
	return oldest >= 0 ? oldest
			   : guest_backup_age(guest_confirmed(snapshot_host(snap, host)), now_ms);
}

static void need_backup(struct decide_host *h, int64_t age_ms)
{
	if (h->backup_age_ms >= 0 && (age_ms < 0 || age_ms > h->backup_age_ms))
		h->backup_age_ms = age_ms;
}

/* A step for a guest needs that guest's backup, and leaves the node in its cluster. */
static void read_steps(struct decide_host *h, const struct estate *in, const struct snapshot *snap,
	const struct proposal *p, int64_t now_ms)
{
	size_t guests = 0, reboots = 0, others = 0;

	for (size_t i = 0; i < p->step_count + p->rollback_count; i++) {
		const struct step *s =
			i < p->step_count ? &p->steps[i] : &p->rollback[i - p->step_count];

		if (!str_eq(s->host, h->host))
			continue;
		/* A missing or old backup must not forbid the steps that make or restore one. */
		if (step_guest(s) && !step_is_precaution(s) &&
			!str_in(s->verb,
				(const char *[]){"backup", "schedule", "restore", "copy", NULL}))
			need_backup(h, guest_backup_age(guest_on_node(snap, s->host, step_guest(s)),
					       now_ms));
		if (step_is(s, "guest"))
			guests++;
		else if (step_is(s, TYPE_REBOOT))
			reboots++;
		else
			others++;
	}
	if (guests && !reboots && !others)
		h->in_cluster = false;
	else
		need_backup(h, backup_age(in, snap, h->host, !others, now_ms));
}

/* Return this machine's MAC addresses, separated by blanks. The caller frees the result. */
char *change_own_macs(void)
{
	struct buf macs = {0};
	glob_t files = {0};

	glob("/sys/class/net/*/address", 0, NULL, &files);
	for (size_t i = 0; i < files.gl_pathc; i++) {
		CLEANUP(buf_finish) struct buf line = {0};

		if (!file_read(&line, files.gl_pathv[i], BUF_MAX_DEFAULT, NULL) &&
			line.len == MAC_LEN + 1)
			buf_addf(&macs, "%.*s ", MAC_LEN, line.data);
	}
	globfree(&files);
	return buf_take(&macs);
}

/* Return the facts of the host's check backup-coverage, or NULL. The caller frees them. */
static struct doc *read_coverage(const struct server_core *core, const char *host)
{
	struct doc *facts = NULL;
	struct finding f;
	struct err e;

	if (reader_finding(core->reader, host, COVERAGE_CHECK, &f, &e))
		return NULL;
	if (f.facts && json_read(&facts, f.facts, strlen(f.facts), "facts", NULL))
		facts = NULL;
	finding_finish(&f);
	return facts;
}

void change_read_quorum(struct decide_host *h, const struct finding *f, int64_t now_ms)
{
	double spare = finding_metric(f, "spare", -1);

	h->in_cluster = true;
	h->is_out = f->state == FINDING_CRIT && spare < 0 && !finding_is_stale(f, now_ms);
	h->votes = (int)finding_metric(f, "own_votes", 1);
	h->spare = finding_is_stale(f, now_ms) || spare < 0 ? -1 : (int)spare;
}

static void read_host(
	struct decide_host *h, const struct snapshot *snap, const char *name, int64_t now_ms)
{
	const struct finding *f = snapshot_voter(snap, name);
	const struct snap_check *c = f ? snapshot_check(snap, f->check) : NULL;

	*h = (struct decide_host){.host = name, .spare = -1};
	if (c && c->pane == PANE_QUORUM)
		change_read_quorum(h, f, now_ms);
}

static void read_hosts(struct change_facts *out, const struct server_core *core,
	const struct snapshot *snap, const struct proposal *p)
{
	int64_t now = clock_wall(core->clock);

	out->hosts = xcalloc(p->hosts.n + 1, sizeof *out->hosts);
	out->host_count = p->hosts.n;
	for (size_t i = 0; i < p->hosts.n; i++) {
		read_host(&out->hosts[i], snap, p->hosts.v[i], now);
		read_steps(&out->hosts[i], core->estate, snap, p, now);
		out->hosts[i].coverage = read_coverage(core, p->hosts.v[i]);
	}
}

int change_facts_read(
	struct change_facts *out, struct server_core *core, const struct proposal *p, struct err *e)
{
	const struct snapshot *snap = core_snapshot(core, e);
	int64_t now = clock_wall(core->clock);

	*out = (struct change_facts){.snap = snap};
	if (!snap)
		return -1;
	out->own_macs = change_own_macs();
	if (!core->estate->policy || !core->estate->policy->limit_count)
		return 0;
	if (reader_applied(
		    core->reader, now - LOOK_BACK_MS, &out->applied, &out->applied_count, e)) {
		change_facts_finish(out);
		return -1;
	}
	read_hosts(out, core, snap, p);
	return 0;
}

void change_risks(struct review *out, const struct server_core *core, const struct snapshot *snap,
	const struct proposal *p, const struct target *targets)
{
	struct change_facts facts = {.own_macs = change_own_macs()};

	read_hosts(&facts, core, snap, p);
	decide_risks(out, &(struct decide_input){.p = p,
				  .fleet = core->estate->fleet,
				  .targets = targets,
				  .snap = snap,
				  .own_macs = facts.own_macs,
				  .now_ms = clock_wall(core->clock),
				  .hosts = facts.hosts,
				  .host_count = facts.host_count});
	change_facts_finish(&facts);
}

void change_facts_finish(struct change_facts *f)
{
	for (size_t i = 0; i < f->host_count; i++)
		doc_free(f->hosts[i].coverage);
	free(f->hosts);
	free(f->own_macs);
	applied_changes_free(f->applied, f->applied_count);
	*f = (struct change_facts){0};
}

struct recount {
	struct server_core *core;
	const struct proposal *wave;
	const struct snap_proposal *p;
	quorum_fn *fn;
	void *arg;
};

static int judge_quorum(const struct recount *r, struct err *e)
{
	struct change_facts facts;
	CLEANUP_FREE char *why = NULL;
	int rc;

	if (change_facts_read(&facts, r->core, r->wave, e))
		return -1;
	/* Enforce keep_quorum even if quorum is lost, if an earlier wave may have caused that. */
	for (size_t i = 0; r->p->state != PROPOSAL_APPROVED && i < facts.host_count; i++)
		facts.hosts[i].is_out = false;
	why = decide_quorum(&(struct decide_input){.p = r->wave,
		.fleet = r->core->estate->fleet,
		.policy = r->core->estate->policy,
		.proposer = r->p->proposer,
		.snap = facts.snap,
		.own_macs = facts.own_macs,
		.now_ms = clock_wall(r->core->clock),
		.week_minute = week_minute(clock_wall(r->core->clock)),
		.hosts = facts.hosts,
		.host_count = facts.host_count});
	rc = why ? err_set(e, ERR_REFUSED, "refused by the policy's keep_quorum: %s", why) : 0;
	change_facts_finish(&facts);
	return rc;
}

static void on_recounted(void *arg)
{
	CLEANUP_FREE struct recount *r = arg;
	struct err e = {0};

	r->fn(r->arg, judge_quorum(r, &e) ? &e : NULL);
}

static bool needs_recount(const struct estate *in)
{
	for (size_t i = 0; in->policy && i < in->policy->limit_count; i++)
		if (in->policy->limits[i].keep_quorum >= 0)
			return true;
	return false;
}

/* Add the checks that count the host's votes, if it has any. */
static void add_recount(struct batch_spec *batch, size_t *cap, const struct host *h)
{
	const struct catalogue *all = batch->core->estate->catalogue;
	struct batch_item item = {.host = h};
	size_t check_cap = 0;

	for (size_t i = 0; i < all->check_count; i++)
		if ((all->checks[i].roles & CHECK_VOTER) && check_applies(&all->checks[i], h))
			*ARR_ADD(item.checks, item.check_count, check_cap) = &all->checks[i];
	if (item.check_count)
		*ARR_ADD(batch->items, batch->item_count, *cap) = item;
}

void change_check_quorum(struct server_core *core, const struct change *c,
	const struct proposal *wave, quorum_fn *fn, void *arg)
{
	const struct fleet *f = core->estate->fleet;
	struct batch_spec batch = {
		.core = core, .fresh = true, .store = true, .on_done = on_recounted};
	CLEANUP(strs_finish) struct strs down = {0};
	size_t cap = 0;

	decide_device_losses(
		&down, &(struct decide_input){
			       .p = wave, .snap = core_snapshot(core, NULL), .own_macs = ""});
	for (const struct host *h = f->hosts; h && h < f->hosts + f->host_count; h++)
		if ((down.n || proposal_has_step_on(wave, h->name)) && needs_recount(core->estate))
			add_recount(&batch, &cap, h);
	if (!batch.item_count) {
		fn(arg, NULL);
		return;
	}
	batch.arg =
		xmemdup(&(struct recount){core, wave, &c->row.p, fn, arg}, sizeof(struct recount));
	batch_start(&batch);
}
