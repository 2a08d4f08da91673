#include "config.h"

#include "server/change/propose/offers.h"

#include <fnmatch.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/hash.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "model/pending_decisions.h"
#include "server/change/propose/leave_out.h"
#include "server/change/propose/propose.h"
#include "server/change/state/offer_record.h"
#include "server/state/snapshot.h"
#include "server/sweep/known_params.h"
#include "server/sweep/sweep.h"

#define OFFERS_MAX 64 /* maximum offers of one finding that are proposed */
#define DAILY_MAX 100 /* maximum new proposals for one host in a day */
#define DAY_MS ((int64_t)24 * 3600 * 1000)
#define CLOCK_STEP_MS 60000 /* how far time synchronisation may set the clock back */
#define LIFETIME_MS (30 * DAY_MS)

/* The only steps that an offer may have: a pattern for "TYPE VERB OBJECT", and their params. */
static const struct {
	const char *words, *params[7];
	bool deploys; /* only after the pull of a checkout */
} update_steps[] = {
	{"package upgrade all", {"offer", "except"}, false},
	{"package upgrade security", {"offer", "except"}, false},
	{"package full-upgrade all", {"offer", "except"}, false},
	{"package refresh all", {"daily"}, false},
	{"compose update /*", {"project", "from", "to", "in", "backup", "push"}, false},
	{"compose patch /*", {"project", "from", "to", "in", "backup", "push"}, false},
	{"reboot host if-needed", {NULL}, false},
	{"checkout pull /*", {"from", "to"}, false},
	{"compose up /*", {"images"}, true},
	{"container restart *", {"engine"}, true},
};

/* The offers of one finding. */
struct offers {
	struct server_core *core;
	const struct check *check;
	const struct finding *finding;
	struct doc *records; /* the records that will be stored */
};

CORE_PART(last_pass_ms, int64_t, NULL)

/* True if the step removes only packages that have a kernel's version in their names. */
static bool removes_kernels(const struct step *s)
{
	CLEANUP(strs_finish) struct strs names = {0}, patterns = {0};

	if (!step_is(s, TYPE_PACKAGE) || !str_eq(s->verb, "remove") || s->params.keys.n)
		return false;
	strs_split(&patterns, "linux-*-[0-9]*.*.* proxmox-*-[0-9]*.*.* pve-*-[0-9]*.*.*", ' ');
	strs_split(&names, s->object, ',');
	for (size_t i = 0; i < names.n; i++)
		if (!strs_match(&patterns, names.v[i], 0))
			return false;
	return true;
}

static bool is_update_step(const struct step *s, const struct step *first)
{
	CLEANUP_FREE char *words = xasprintf("%s %s %s", s->type, s->verb, s->object);

	for (size_t i = 0; i < sizeof update_steps / sizeof *update_steps; i++) {
		bool fits = !fnmatch(update_steps[i].words, words, 0) &&
			    (!update_steps[i].deploys || step_is(first, TYPE_CHECKOUT));

		for (size_t k = 0; k < s->params.keys.n; k++)
			fits = fits && str_in(s->params.keys.v[k], update_steps[i].params);
		if (fits)
			return true;
	}
	return removes_kernels(s);
}

/* Nothing in an offer is trusted. The caller always finishes *p. */
static int read_offer(
	struct proposal *p, const struct offers *o, const struct doc *offer, struct err *e)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	const struct doc *given = doc_get(offer, "steps");
	struct doc *steps = doc_new_list();

	doc_set_str(d, "title", doc_get_str(offer, "title", NULL));
	doc_set_str(d, "reason", doc_get_str(offer, "reason", NULL));
	doc_set_str(d, "runbook", o->check->runbook);
	doc_set(d, "steps", steps);
	for (size_t i = 0; i < doc_len(given); i++) {
		struct doc *step = doc_copy(doc_at(given, i));

		if (doc_type(step) == DOC_MAP)
			doc_set_str(step, "host", o->finding->host);
		doc_push(steps, step);
	}
	if (proposal_from_doc(p, d, "the offer", o->core->estate->catalogue, e))
		return -1;
	for (size_t i = 0; i < p->step_count; i++)
		if (!is_update_step(&p->steps[i], p->steps))
			return err_set(e, ERR_REFUSED, "step %zu is not an update", i + 1);
	return change_complete(o->core, p, e);
}

/* Return the record of an offer, still without an id. Caller frees. */
static struct doc *new_record(const struct doc *offer)
{
	const struct doc *updates = doc_get(offer, "updates");
	CLEANUP(buf_finish) struct buf text = {0};
	struct doc *record = doc_new_map();
	char hash[SHA256_HEX];

	for (size_t i = 0; i < doc_len(updates); i++)
		buf_addf(&text, "%s %s\n", doc_get_str(doc_at(updates, i), "what", ""),
			doc_get_str(doc_at(updates, i), "to", ""));
	sha256_hex(hash, buf_str(&text), text.len);
	doc_set_str(record, "versions", hash);
	buf_addf(&text, "%s %s", doc_get_str(offer, "class", ""), doc_get_str(offer, "title", ""));
	json_write(&text, doc_get(offer, "steps"));
	sha256_hex(hash, buf_str(&text), text.len);
	doc_set_str(record, "content", hash);
	if (doc_get(doc_at(doc_get(offer, "steps"), 0), TYPE_CHECKOUT))
		doc_set_bool(record, "once", true);
	return record;
}

/* Count a proposal against the host's budget for this day (UTC), or fail if that is used up. */
static int spend_budget(const struct offers *o, struct err *e)
{
	CLEANUP_FREE char *key = xasprintf("offers-budget %s", o->finding->host);
	CLEANUP_FREE char *before = store_get(o->core->store, key), *after = NULL;
	CLEANUP(doc_freep) struct doc *spent = change_json(before);
	long long day = clock_wall(o->core->clock) / DAY_MS;
	long long count = doc_get_int(spent, "day", 0) == day ? doc_get_int(spent, "count", 0) : 0;

	if (count >= DAILY_MAX)
		return err_set(e, ERR_LIMIT,
			"the host has had %d today, so it waits until tomorrow", DAILY_MAX);
	after = xasprintf("{\"day\": %lld, \"count\": %lld}", day, count + 1);
	return store_set(o->core->store, key, after, e);
}

/* Store the proposal of an offer. Return its record, which o->records owns; or NULL. */
static struct doc *store_offer(struct offers *o, const char *name, const struct doc *offer,
	const struct doc *without, struct proposal *p, const char *proposer, struct err *e)
{
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	struct doc *record;

	if (change_propose_own(&row, o->core, p, proposer, -1, e))
		return NULL;
	doc_set(o->records, name, record = new_record(offer));
	doc_set_str(record, "id", row.p.id);
	if (doc_len(without))
		doc_set(record, "without", doc_copy(without));
	row.p.expires_ms = row.p.created_ms + LIFETIME_MS;
	return store_put_proposal(o->core->store, &row, e) ? NULL : record;
}

/* Propose an offer and record that. `chosen` is what was left out of the proposal that it replaces,
 * or NULL. An offer that cannot be proposed is only logged. */
static int propose_offer(struct offers *o, const char *name, const struct doc *offer,
	const struct doc *chosen, struct err *e)
{
	CLEANUP(doc_freep) struct doc *without = leave_out_carry_over(offer, chosen);
	CLEANUP(doc_freep) struct doc *rest = leave_out_apply(offer, without);
	bool is_major = str_eq(doc_get_str(offer, "class", NULL), "major");
	const char *proposer = is_major ? PROPOSER_MAJOR : PROPOSER_UPDATES;
	CLEANUP(proposal_finish) struct proposal p = {0};
	struct err why;

	if (read_offer(&p, o, rest, &why) || change_check_own(o->core, &p, proposer, &why) ||
		spend_budget(o, &why)) {
		log_line(o->core->log, LOG_LEVEL_WARN,
			"%s: cannot propose the update of %.200s: %s", o->finding->host, name,
			why.msg);
		return 0;
	}
	return store_offer(o, name, offer, without, &p, proposer, e) ? 0 : -1;
}

static bool is_undecided(const struct snap_proposal *p)
{
	return proposal_may_move(p->state, PROPOSAL_WITHDRAWN);
}

static int withdraw(
	struct server_core *core, const struct snap_proposal *p, const char *why, struct err *e)
{
	CLEANUP_FREE char *both = NULL;

	/* The briefing must still be able to say why an approved update did not run. */
	if (p->state == PROPOSAL_OUTDATED && p->note) {
		const char *advice = strstr(p->note, NOTE_REVIEW_AGAIN);
		size_t length = advice ? (size_t)(advice - p->note) : strlen(p->note);

		why = both = xasprintf(NOTE_NOT_RUN "%.*s; %s", (int)length, p->note, why);
	}
	if (store_set_proposal_state(core->store, p->id, p->state, PROPOSAL_WITHDRAWN, why, e))
		return -1;
	return core_audit(core, "withdrawn", p->id, NULL, e);
}

/* True if the recorded proposal still stands for the offer, which is NULL if it has vanished.
 */
static bool still_stands(const struct offers *o, const struct proposal_row *row,
	const struct doc *record, const struct doc *offer)
{
	const struct snap_proposal *p = &row->p;
	CLEANUP(doc_freep) struct doc *now = offer ? new_record(offer) : NULL;
	/* True if its last move was under a clock that was ahead. */
	bool is_future = p->moved_ms > clock_wall(o->core->clock) + CLOCK_STEP_MS;

	if (is_future && (is_undecided(p) || p->state == PROPOSAL_EXPIRED))
		return false;
	if (is_undecided(p))
		return doc_equal(doc_get(record, "content"), doc_get(now, "content"));
	/* What a host reported before the end of a change may be half of that change. */
	if (!proposal_state_is_final(p->state) || o->finding->at_ms < p->moved_ms)
		return true;
	if (p->state == PROPOSAL_EXPIRED || change_was_limited(row) ||
		(p->state == PROPOSAL_COMMITTED && doc_get(record, "without")))
		return false;
	/* A rejection or a failure is remembered even if the offer is missing for a while. So is a
	 * deployed commit, which comes again only if somebody has taken it back. */
	if (!offer)
		return p->state != PROPOSAL_COMMITTED || doc_get(record, "once");
	return doc_equal(doc_get(record, "versions"), doc_get(now, "versions"));
}

/* Bring the proposals in line with `offered`. Both maps have the names of offers as their keys. */
static int follow_offers(
	struct offers *o, const struct doc *records, const struct doc *offered, struct err *e)
{
	CLEANUP(doc_freep) struct doc *choices = doc_new_map();

	for (size_t i = 0; i < doc_len(records); i++) {
		const struct doc *record = doc_value(records, i);
		const struct doc *offer = doc_get(offered, doc_key(records, i));
		const char *why = offer ? "a new proposal replaces it"
					: "no longer proposed: see `opsdeck get updates`";
		CLEANUP(proposal_row_finish) struct proposal_row row = {0};

		if (store_get_proposal(o->core->store, doc_get_str(record, "id", ""), &row, e)) {
			if (e->code ==
				ERR_MISSING) /* the proposal was pruned, so drop its record */
				continue;
			return -1;
		}
		if (row.p.state != PROPOSAL_COMMITTED && doc_get(record, "without"))
			doc_set(choices, doc_key(records, i), doc_copy(doc_get(record, "without")));
		if (still_stands(o, &row, record, offer))
			doc_set(o->records, doc_key(records, i), doc_copy(record));
		else if (is_undecided(&row.p) && withdraw(o->core, &row.p, why, e))
			return -1;
	}
	for (size_t i = 0; i < doc_len(offered); i++)
		if (!doc_get(o->records, doc_key(offered, i)) &&
			propose_offer(o, doc_key(offered, i), doc_value(offered, i),
				doc_get(choices, doc_key(offered, i)), e))
			return -1;
	return 0;
}

static int follow_finding(
	struct server_core *core, const struct check *c, const struct finding *f, struct err *e)
{
	CLEANUP_FREE char *key = xasprintf(OFFER_RECORDS_KEY, f->host, c->name);
	CLEANUP_FREE char *before = store_get(core->store, key), *after = NULL;
	CLEANUP(doc_freep) struct doc *facts = change_json(f->facts), *old = change_json(before);
	CLEANUP(doc_freep) struct doc *offered = doc_new_map(), *records = doc_new_map();
	const struct doc *list = doc_get(facts, "offers");
	int rc;

	/* A check that could not look has not found that the updates are gone. */
	if (doc_type(list) != DOC_LIST || (f->state == FINDING_UNKNOWN && !doc_len(list)))
		return 0;
	for (size_t i = 0; i < doc_len(list) && doc_len(offered) < OFFERS_MAX; i++) {
		const struct doc *offer = doc_at(list, i);

		if (doc_len(doc_get(offer, "steps")) && !doc_get_str(offer, "why_not", NULL))
			doc_set(offered, doc_get_str(offer, "name", ""), doc_copy(offer));
	}
	if (!doc_len(offered) && !before)
		return 0;
	if (store_begin(core->store, e))
		return -1;
	rc = follow_offers(&(struct offers){core, c, f, records}, old, offered, e);
	after = doc_len(records) ? json_text(records) : NULL;
	if (rc == 0 && !doc_equal(old, records))
		rc = store_set(core->store, key, after, e);
	return store_end(core->store, rc, e);
}

int offers_read_part(struct proposal *p, struct server_core *core, const struct finding *f,
	const struct doc *part, struct err *e)
{
	const struct offers o = {core, catalogue_check(core->estate->catalogue, f->check), f, NULL};
	CLEANUP_FREE char *key = xasprintf(OFFER_RECORDS_KEY, f->host, f->check);
	CLEANUP_FREE char *text = store_get(core->store, key);
	CLEANUP(doc_freep) struct doc *records = change_json(text);
	const char *id = doc_get_str(doc_get(records, doc_get_str(part, "name", "")), "id", NULL);
	CLEANUP(proposal_row_finish) struct proposal_row whole = {0};

	if (!id || !doc_len(doc_get(part, "steps")))
		return err_set(e, ERR_MISSING, "no update that the rule covers is waiting");
	if (store_get_proposal(core->store, id, &whole, e))
		return -1;
	if (!is_undecided(&whole.p))
		return err_set(e, ERR_REFUSED, "a person has decided on these updates: %s is %s",
			id, proposal_status(&whole.p));
	return read_offer(p, &o, part, e);
}

/* Replace the proposal of an offer by one without these packages, within a store transaction. */
static int propose_without(struct offer_record *found, struct server_core *core,
	const struct snap_proposal *old, const struct doc *without, struct err *e)
{
	struct offers o = {core, found->check, &found->finding, found->records};
	CLEANUP(doc_freep) struct doc *rest = leave_out_apply(found->offer, without);
	CLEANUP_FREE char *key = xasprintf(OFFER_RECORDS_KEY, o.finding->host, o.check->name);
	CLEANUP_FREE char *text = NULL;
	CLEANUP(proposal_finish) struct proposal p = {0};
	struct doc *record;

	if (!rest)
		return err_set(e, ERR_INPUT, "%s upgrades no packages", old->id);
	if (read_offer(&p, &o, rest, e) || withdraw(core, old, "a new proposal replaces it", e) ||
		!(record = store_offer(
			  &o, found->name, found->offer, without, &p, PROPOSER_UPDATES, e)))
		return -1;
	found->record = record;
	text = json_text(found->records);
	return store_set(core->store, key, text, e);
}

/*
 * Replace a waiting routine update by one that leaves packages alone. Request: {id, packages},
 * where an empty list brings back the whole offer. Response: {id}, of the proposal that now waits.
 * What is left out is proposed again when the rest has been applied, or when it has a newer
 * version.
 */
int handle_leave_out(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	const char *id = req_str(r, "id", e);
	CLEANUP(proposal_row_finish) struct proposal_row old = {0};
	CLEANUP(offer_record_finish) struct offer_record found = {0};
	CLEANUP(strs_finish) struct strs packages = {0};
	CLEANUP(doc_freep) struct doc *now = NULL, *without = NULL;
	const struct doc *before;
	struct doc *answer;

	if (!id || store_get_proposal(core->store, id, &old, e))
		return -1;
	if (!doc_strs(&packages, doc_get(r->args, "packages")))
		return err_set(e, ERR_INPUT, "packages must be a list of names");
	if (!pending_is_update(&old.p))
		return err_set(e, ERR_CONFLICT, "%s is no routine update that waits", id);
	if (offer_record_find(&found, core, &old.p, e))
		return -1;
	now = new_record(found.offer);
	if (!doc_equal(doc_get(found.record, "content"), doc_get(now, "content")))
		return err_set(e, ERR_CONFLICT, "the host offers other updates than %s by now", id);
	before = doc_get(found.record, "without");
	without = leave_out_choose(found.offer, before, &packages);
	if ((before ? !doc_equal(before, without) : doc_len(without) > 0) &&
		(store_begin(core->store, e) ||
			store_end(
				core->store, propose_without(&found, core, &old.p, without, e), e)))
		return -1;
	doc_set_str(answer = doc_new_map(), "id", doc_get_str(found.record, "id", NULL));
	req_answer(r, answer);
	return 0;
}

/* List the hosts on which the check has run since the last pass. */
static void find_checked_hosts(struct strs *out, struct server_core *core, const struct check *c)
{
	const struct snapshot *snap = core_snapshot(core, NULL);

	for (size_t i = 0; snap && i < snap->host_count; i++) {
		const struct finding *f = snapshot_finding(snap, snap->hosts[i].name, c->name);

		if (f && f->at_ms >= *last_pass_ms(core))
			strs_add(out, f->host);
	}
}

static int withdraw_for_removed_hosts(struct server_core *core, struct err *e)
{
	const struct snapshot *snap = core_snapshot(core, e);

	for (size_t i = 0; snap && i < snap->proposal_count; i++) {
		const struct snap_proposal *p = &snap->proposals[i];

		if (proposer_is_updates(p->proposer) && is_undecided(p) && p->hosts.n &&
			!fleet_host(core->estate->fleet, p->hosts.v[0]) &&
			withdraw(core, p, "the host is no longer in fleet.yml", e))
			return -1;
	}
	return snap ? 0 : -1;
}

/* Tell the checks which updates have failed, and which versions the operator has blamed. */
static int publish_failures(struct server_core *core, struct err *e)
{
	const struct fleet *fleet = core->estate->fleet;
	const struct catalogue *all = core->estate->catalogue;
	CLEANUP_FREE char *before = store_get(core->store, FAILED_PARAM), *after = NULL;
	CLEANUP(doc_freep) struct doc *failed = doc_new_map();
	struct doc *changes = change_list_undone_updates(core), *skipped = doc_new_list();

	doc_set(failed, "changes", changes);
	doc_set(failed, "skipped", skipped);
	for (size_t i = 0; doc_len(changes) && i < fleet->host_count; i++) {
		CLEANUP(doc_freep) struct doc *params = change_json(fleet->hosts[i].params);

		if (doc_get(params, "updates_skip"))
			doc_push(skipped, doc_copy(doc_get(params, "updates_skip")));
	}
	after = doc_len(changes) ? json_text(failed) : NULL;
	if (str_eq(before ? before : "", after ? after : ""))
		return 0;
	if (store_set(core->store, FAILED_PARAM, after, e))
		return -1;
	for (size_t i = 0; i < all->check_count; i++)
		if (all->checks[i].uses_failed)
			sweep_repeat_check(core->sweep, all->checks[i].name);
	return 0;
}

void offers_after_sweep(struct server_core *core)
{
	const struct catalogue *all = core->estate->catalogue;
	struct err e = {0};

	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++) {
		CLEANUP(strs_finish) struct strs hosts = {0};

		if (str_eq(c->view, "updates"))
			find_checked_hosts(&hosts, core, c);
		if (hosts.n && c->uses_failed && publish_failures(core, &e))
			log_line(core->log, LOG_LEVEL_ERROR, "updates: %s", e.msg);
		for (size_t i = 0; i < hosts.n; i++) {
			CLEANUP(finding_finish) struct finding f = {0};

			if (reader_finding(core->reader, hosts.v[i], c->name, &f, &e) ||
				follow_finding(core, c, &f, &e))
				log_line(core->log, LOG_LEVEL_ERROR, "updates: %s", e.msg);
		}
	}
	if (withdraw_for_removed_hosts(core, &e))
		log_line(core->log, LOG_LEVEL_ERROR, "updates: %s", e.msg);
	*last_pass_ms(core) = clock_wall(core->clock);
}
