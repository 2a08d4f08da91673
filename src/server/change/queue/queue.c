#include "config.h"

#include "server/change/queue/queue.h"

#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/codec/doc.h"
#include "base/event/loop.h"
#include "base/log.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/notify_rules.h"
#include "config/proposal/proposal.h"
#include "io/git/repo.h"
#include "model/pending_decisions.h"
#include "config/gate/gate.h"
#include "server/change/approval/rehearsals.h"
#include "server/change/approval/review.h"
#include "server/change/auto_rule/auto_rule.h"
#include "server/change/queue/order.h"
#include "server/change/run/progress.h"
#include "server/change/run/run.h"

#define RUNNING_MAX 16
#define RECHECK_MS 5000		 /* the clock can jump, so no timer is set for a window */
#define BRIEFING_SPARE_MS 600000 /* time for the sweep that precedes the briefing */

struct entry {
	struct change c;
	struct req *req; /* the approver's request, if they wait for the end; or NULL */
	struct locks locks;
	bool is_new; /* true if the approval was checked just now */
};

struct queue {
	struct entry *entries;
	size_t count, cap;
	struct loop_timer *timer;
	int64_t paused_until_ms; /* monotonic time */
};

/* One pass through the queue. */
struct pass {
	struct server_core *core;
	/* The locks of the running changes, and of the earlier entries that only wait for those. */
	struct locks *taken;
	size_t count, cap;
	struct strs trying; /* each version, once for every running change that installs it */
	size_t running;
	bool is_starting; /* true if a running change has not ended a step yet */
};

static void queue_finish(void *state)
{
	struct queue *q = state;

	for (size_t i = 0; i < q->count; i++)
		change_finish(&q->entries[i].c);
	free(q->entries);
	loop_timer_del(q->timer);
}

CORE_PART(queue_of, struct queue, queue_finish)

static struct entry *find_entry(struct queue *q, const char *id)
{
	for (size_t i = 0; i < q->count; i++)
		if (str_eq(q->entries[i].c.row.p.id, id))
			return &q->entries[i];
	return NULL;
}

bool queue_has(struct server_core *core, const char *id)
{
	return find_entry(queue_of(core), id);
}

int queue_check_free(struct server_core *core, const struct change *c, struct err *e)
{
	CLEANUP(locks_finish) struct locks ours = {0};

	locks_make(&ours, core, c);
	for (const struct change_run *run = changes_of(core)->runs; run; run = run->next) {
		CLEANUP(locks_finish) struct locks theirs = {0};

		locks_make(&theirs, core, &run->c);
		if (locks_conflict(&ours, &theirs))
			return core_check_idle(core, e);
	}
	return 0;
}

int queue_check_collision(struct server_core *core, const struct change *c, struct err *e)
{
	const struct queue *q = queue_of(core);
	CLEANUP(strs_finish) struct strs ours = {};

	proposal_list_projects(&ours, &c->p);
	for (size_t i = 0; i < q->count; i++) {
		CLEANUP(strs_finish) struct strs theirs = {};

		proposal_list_projects(&theirs, &q->entries[i].c.p);
		for (size_t k = 0; k < ours.n; k++)
			if (strs_has(&theirs, ours.v[k]))
				return err_set(e, ERR_CONFLICT,
					"a queued change of %.260s and this one would make each "
					"other outdated: wait until it has run, or run `opsdeck "
					"proposal cancel %s`",
					ours.v[k], q->entries[i].c.row.p.id);
	}
	return 0;
}

/* ---- may a change start? These functions return a reason, which the caller frees, or NULL. ----
 */

static bool is_attended(const struct entry *x)
{
	return x->req && x->req->conn;
}

/* Say why the approval no longer holds. */
static char *explain_void(struct server_core *core, const struct entry *x)
{
	const struct proposal_row *row = &x->c.row;
	int64_t now = clock_wall(core->clock);
	CLEANUP_FREE char *program = gate_program_version();
	char policy[REPO_ID_HEX];
	struct err e;

	if (x->is_new)
		return NULL;
	if (!str_eq(row->decision.program, program))
		return xstrdup("opsdeck was upgraded since the approval" NOTE_REVIEW_AGAIN);
	if (!row->decision.unattended && !is_attended(x))
		return xstrdup("the approver's session ended before it started");
	if (now >= row->decision.until_ms)
		return xasprintf("%s (%s)",
			row->decision.from_ms ? "it missed its window" : "it waited for too long",
			row->p.note ? row->p.note : "the server was stopped");
	if (proposal_check(&x->c.p, core->estate->fleet, core->estate->catalogue, &e))
		return xstrdup(e.msg);
	/* The start would notice this too, but then the night would be lost. */
	if (now < row->decision.from_ms &&
		repo_blob(core->repo, core->accepted, "policy.yml", policy, &e) == 0 &&
		!str_eq(policy, strmap_get(&row->binding.blobs, "policy.yml")))
		return xstrdup("policy.yml has changed since the approval" NOTE_REVIEW_AGAIN);
	return NULL;
}

/* The policy is asked again, since its limits depend on the time and on other changes. */
static char *explain_refusal(struct server_core *core, const struct entry *x)
{
	CLEANUP(verdict_finish) struct verdict v = {0};
	struct err e;

	if (x->is_new)
		return NULL;
	if (change_verdict(&v, core, &x->c, &e) || decide_confirm(&v, v.confirm, &e) ||
		change_preflight(core, &x->c, &e))
		return xstrdup(e.msg);
	if (x->c.row.decision.rule && (v.outside || !v.auto_rule))
		return xstrdup("the auto rule or the boundary no longer covers it");
	if (v.action > x->c.row.decision.action)
		return xasprintf("the policy now asks for a stricter approval (%s)", v.rule);
	/* An encrypted guest may have moved to a node since the approval. */
	return x->c.row.decision.unattended ? change_explain_attended(core, &x->c) : NULL;
}

static size_t count_of(const struct strs *list, const char *text)
{
	size_t n = 0;

	for (size_t i = 0; i < list->n; i++)
		n += str_eq(list->v[i], text);
	return n;
}

/* A version goes to one host first. Each success allows one more host at the same time. */
static char *explain_turn(const struct pass *p, const struct locks *l)
{
	for (size_t i = 0; i < p->count; i++)
		if (locks_conflict(&p->taken[i], l))
			return xasprintf("waits for %s", p->taken[i].id);
	for (size_t i = 0; i < l->versions.n; i++)
		if (count_of(&p->trying, l->versions.v[i]) >
			count_of(&changes_of(p->core)->proven, l->versions.v[i]))
			return xstrdup("waits until the new version works on other hosts");
	/* A budget counts a change only from its first step. */
	for (size_t i = 0; p->is_starting && i < p->core->estate->policy->limit_count; i++)
		if (p->core->estate->policy->limits[i].all.changes)
			return xstrdup("waits for other changes");
	return p->running < RUNNING_MAX ? NULL : xstrdup("waits for other changes");
}

/* ---- a pass ---- */

/* Show what a change waits for, unless `why` is NULL. Free `why`, and return whether it waits. */
static bool must_wait(struct server_core *core, struct entry *x, char *why)
{
	CLEANUP_FREE char *note = why;
	struct doc *progress;
	struct err e;

	if (!note || str_eq(note, x->c.row.p.note))
		return note;
	str_set(&x->c.row.p.note, note);
	if (store_put_proposal(core->store, &x->c.row, &e))
		log_line(core->log, LOG_LEVEL_ERROR, "%s: %s", x->c.row.p.id, e.msg);
	if (x->req) {
		progress = doc_new_map();
		doc_set_str(progress, "phase", "queue");
		doc_set_str(progress, "state", "waiting");
		doc_set_str(progress, "host", x->c.row.p.id);
		doc_set_str(progress, "title", note);
		req_progress(x->req, progress);
	}
	return true;
}

static void take_locks(struct pass *p, struct locks *l, bool is_running)
{
	if (is_running)
		strs_copy(&p->trying, &l->versions);
	p->running += is_running;
	*ARR_ADD(p->taken, p->count, p->cap) = *l;
	*l = (struct locks){0};
}

/* Start a change that is due, return it to the operator, or let it wait. */
static void try_entry(struct pass *p, struct entry *x)
{
	struct server_core *core = p->core;
	CLEANUP_FREE char *failure = order_find_failure(core, &x->c, &x->locks);

	if (failure) {
		change_run_cancel(core, &x->c, x->req, failure);
		return;
	}
	if (must_wait(core, x, rehearsals_explain_wait(core, &x->c)))
		return;
	if (must_wait(core, x, explain_turn(p, &x->locks))) {
		take_locks(p, &x->locks, false);
		return;
	}
	if (must_wait(core, x, explain_refusal(core, x)) ||
		(!is_attended(x) && must_wait(core, x, order_find_outage(core, &x->c, &x->locks))))
		return;
	p->is_starting = true;
	take_locks(p, &x->locks, true);
	change_run_start(core, &x->c, x->req);
}

static int by_rank_and_approval(const void *a, const void *b)
{
	const struct entry *x = *(struct entry *const *)a, *y = *(struct entry *const *)b;

	if (x->locks.rank != y->locks.rank)
		return x->locks.rank < y->locks.rank ? -1 : 1;
	if (x->c.row.decision.at_ms != y->c.row.decision.at_ms)
		return x->c.row.decision.at_ms < y->c.row.decision.at_ms ? -1 : 1;
	return x < y ? -1 : 1;
}

static void try_entries(struct server_core *core, struct entry **due, size_t count)
{
	struct pass p = {.core = core};

	for (const struct change_run *run = changes_of(core)->runs; run; run = run->next) {
		struct locks l;

		locks_make(&l, core, &run->c);
		take_locks(&p, &l, true);
		p.is_starting |= !run->outcome->step_count;
	}
	for (size_t i = 0; i < count; i++)
		locks_make(&due[i]->locks, core, &due[i]->c);
	arr_sort(due, count, sizeof *due, by_rank_and_approval);
	for (size_t i = 0; i < count; i++) {
		try_entry(&p, due[i]);
		locks_finish(&due[i]->locks);
	}
	for (size_t i = 0; i < p.count; i++)
		locks_finish(&p.taken[i]);
	free(p.taken);
	strs_finish(&p.trying);
}

static bool is_due(struct server_core *core, struct entry *x)
{
	CLEANUP_FREE char *why = explain_void(core, x);

	if (why) {
		change_run_cancel(core, &x->c, x->req, why);
		return false;
	}
	if (x->req)
		return true;
	return clock_wall(core->clock) >= x->c.row.decision.from_ms &&
	       clock_wall(core->clock) >= x->c.row.decision.retry_ms &&
	       clock_mono(core->clock) >= queue_of(core)->paused_until_ms &&
	       !must_wait(core, x, change_find_stalled(core));
}

/* Take back a change whose auto rule has stopped. The rules are loaded into *a once for a pass. */
static bool rule_allows(struct server_core *core, struct autonomy *a, struct entry *x)
{
	CLEANUP_FREE char *why = NULL;
	struct err e;

	/* The order is known only when the server has approved all that it will. */
	if (!x->c.row.decision.rule)
		return !x->c.row.decision.part_of || !changes_of(core)->attempting;
	if (!a->core && autonomy_update(a, core, &e)) {
		autonomy_finish(a);
		return !must_wait(core, x, xstrdup(e.msg));
	}
	if (!auto_rule_behind(a, &x->c.row.decision)) {
		why = xasprintf("the auto rule \"%s\" has stopped", x->c.row.decision.rule);
		change_run_cancel(core, &x->c, NULL, why);
		return false;
	}
	return !changes_of(core)->attempting && !must_wait(core, x, auto_outage(a));
}

/* Remove the entries whose change a run has taken. */
static void drop_taken(struct queue *q)
{
	size_t kept = 0;

	for (size_t i = 0; i < q->count; i++) {
		q->entries[i].is_new = false;
		if (q->entries[i].c.row.p.id)
			q->entries[kept++] = q->entries[i];
	}
	q->count = kept;
}

static void on_timer(void *arg);

static void look_again(struct server_core *core, int64_t ms)
{
	struct queue *q = queue_of(core);

	loop_timer_del(q->timer);
	q->timer = loop_timer_add(core->loop, ms, on_timer, core);
}

static void start_what_can(struct server_core *core)
{
	struct queue *q = queue_of(core);
	CLEANUP_FREE struct entry **due = xcalloc(q->count + 1, sizeof *due);
	CLEANUP(autonomy_finish) struct autonomy a = {0};
	int64_t pause_ms = q->paused_until_ms - clock_mono(core->clock);
	size_t count = 0;

	for (size_t i = 0; !core->stopping && i < q->count; i++)
		if (is_due(core, &q->entries[i]) && rule_allows(core, &a, &q->entries[i]))
			due[count++] = &q->entries[i];
	if (count)
		try_entries(core, due, count);
	drop_taken(q);
	core->has_queue = q->count;
	if (q->count)
		look_again(core, pause_ms > 0 && pause_ms < RECHECK_MS ? pause_ms : RECHECK_MS);
	else if (!changes_of(core)->runs)
		strs_finish(&changes_of(core)->proven);
}

static void on_timer(void *arg)
{
	queue_of(arg)->timer = NULL;
	start_what_can(arg);
}

void queue_wake(struct server_core *core)
{
	look_again(core, 0);
}

void queue_pause(struct server_core *core, int64_t ms)
{
	queue_of(core)->paused_until_ms = clock_mono(core->clock) + ms;
}

void queue_add(struct server_core *core, struct change *c, struct req *r)
{
	struct queue *q = queue_of(core);
	int64_t briefing = notify_next_briefing(core->estate->notify, c->row.decision.until_ms);

	/* The next briefing reports the night, so even an on-demand server must stay for it. */
	if (c->row.decision.from_ms && core->config.channel_count && briefing < INT64_MAX &&
		briefing + BRIEFING_SPARE_MS > core->stay_until_ms)
		core->stay_until_ms = briefing + BRIEFING_SPARE_MS;
	*ARR_ADD(q->entries, q->count, q->cap) = (struct entry){.c = *c, .req = r, .is_new = r};
	*c = (struct change){0};
	if (r)
		start_what_can(core);
	else
		queue_wake(core);
}

/*
 * Cancel a queued change, which then waits for a decision again. Request: {id}. Response: see
 * change_answer; sent when the change's permits are revoked. Any such request keeps the rest of an
 * update from being queued in the present window; the id "updates" does nothing else.
 */
int handle_unqueue(struct req *r, struct err *e)
{
	const char *id = req_str(r, "id", e);
	struct entry *x = id ? find_entry(queue_of(r->core), id) : NULL;
	CLEANUP_FREE char *why = xasprintf("cancelled by %s", r->user);
	CLEANUP_FREE char *now = xasprintf("%lld", (long long)clock_wall(r->core->clock));
	CLEANUP(change_finish) struct change c = {0};

	if (!id)
		return -1;
	/* A queued change must be cancelled even if the store cannot be written. */
	if (store_set(r->core->store, CANCELLED_KEY, now, e) && !x)
		return -1;
	if (str_eq(id, PENDING_UPDATES)) {
		req_answer(r, NULL);
		return 0;
	}
	if (changes_find_run(r->core, id))
		return err_set(e, ERR_CONFLICT,
			"%s has started: `opsdeck freeze` stops all changes, and rolls them back",
			id);
	/* Ask the store, since a cancellation that could not be stored has left no entry. */
	if (change_load(r->core, id, &c, e))
		return -1;
	if (c.row.p.state != PROPOSAL_APPROVED)
		return err_set(
			e, ERR_CONFLICT, "%s is not queued, but %s", id, proposal_status(&c.row.p));
	if (proposer_is_updates(c.row.p.proposer) && auto_note_rejection(r->core, id, e))
		return -1;
	if (x && x->req) {
		err_set(e, ERR_CONFLICT, "%s was %s", id, why);
		req_fail(x->req, e);
	}
	if (x)
		change_finish(&x->c);
	c.row.p.cancelled = c.row.decision.cancelled = true;
	change_run_cancel(r->core, &c, r, why);
	drop_taken(queue_of(r->core));
	queue_wake(r->core);
	return 0;
}
