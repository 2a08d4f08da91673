#include "config.h"

#include "server/change/propose/propose.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/event/aside.h"
#include "base/hash.h"
#include "base/mem.h"
#include "server/change/approval/rejections.h"
#include "server/change/approval/review.h"
#include "server/change/policy/policy.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/redact/private_files.h"
#include "base/codec/redact/refuse_secrets.h"
#include "server/state/agent_identity.h"
#include "config/estate.h"
#include "config/manifest.h"
#include "config/proposal/plan.h"
#include "config/proposal/proposal.h"
#include "config/references.h"
#include "config/upgrade.h"
#include "server/repo/docs.h"
#include "server/repo/load.h"
#include "server/repo/record.h"
#include "server/repo/exposed.h"
#include "io/git/repo.h"

#define WAITING_MAX 200
#define WAITING_PER_USER_MAX 50
#define HOURLY_PER_USER_MAX 100 /* maximum proposals per user and hour, to bound the store */
#define HOUR_MS ((int64_t)3600 * 1000)

static const char *name_of(const struct req *r)
{
	return doc_get_str(r->args, "name", "proposal");
}

static bool is_trial(const struct req *r)
{
	return doc_get_bool(r->args, "try", false);
}

static int read_argument(struct doc **out, const struct req *r, struct err *e)
{
	const struct doc *arg = doc_get(r->args, "proposal");

	if (doc_str(arg))
		return proposal_parse(out, doc_str(arg), doc_str_len(arg), name_of(r), e);
	if (doc_type(arg) != DOC_MAP)
		return err_set(e, ERR_INPUT,
			"invalid request from the client: propose: `proposal` must be a text or a "
			"map");
	*out = doc_copy(arg);
	return 0;
}

/* If the step restores a file from a copy saved on the host, get that text from the reference. */
static void find_copy_text(const struct server_core *core, struct step *s)
{
	CLEANUP(manifest_finish) struct manifest m = {0};
	CLEANUP_FREE char *path = xasprintf("%s/" WATCH_CHECK "%s", s->host, s->object);
	CLEANUP_FREE char *in_repo = xasprintf("refs/%s", path);
	CLEANUP(buf_finish) struct buf text = {0};
	const struct reference_file *f = refs_find(core->refs, path);
	const struct manifest_entry *entry = refs_manifest(&m, core->refs, s->host, WATCH_CHECK)
						     ? manifest_get(&m, s->object + 1)
						     : NULL;

	if (!f || !entry || !str_eq(entry->copy, step_copy(s)) ||
		redact_is_whole(f->data, f->len) || secret_scan("", f->data, f->len, NULL))
		return;
	exposed_hide(&text, core, in_repo, f->data, f->len);
	str_set(&s->copy_text, buf_str(&text));
}

int change_fill_references(struct server_core *core, struct proposal *p, struct err *e)
{
	for (size_t i = 0; i < p->step_count; i++) {
		struct step *s = &p->steps[i];
		struct buf bytes = {0};

		if (step_copy(s))
			find_copy_text(core, s);
		if (!s->from_reference)
			continue;
		if (repo_read(core->repo, core->accepted, s->from_reference, PROPOSAL_CONTENT_MAX,
			    &bytes, e)) {
			buf_finish(&bytes);
			return err_prefix(e, "step %zu: from_reference", i + 1);
		}
		free(s->content);
		s->content_len = bytes.len;
		s->content = buf_take(&bytes);
	}
	return 0;
}

/* Only an operator may bring back the values that an old reference has in the clear. */
static void hide_exposed(const struct req *r, struct proposal *p)
{
	for (struct step *s = p->steps;
		r->role != ROLE_OPERATOR && s && s < p->steps + p->step_count; s++) {
		struct buf text = {0};

		if (!s->from_reference)
			continue;
		exposed_hide(&text, r->core, s->from_reference, s->content, s->content_len);
		free(s->content);
		s->content_len = text.len;
		s->content = buf_take(&text);
	}
}

static int check_content(const struct step *s, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};
	struct err found;

	secret_hide(&text, s->harmless ? &redact_keyless : NULL, s->content, s->content_len);
	if (!secret_scan(s->object, buf_str(&text), text.len, &found))
		return 0;
	return err_set(e, found.code, "%s%s", found.msg,
		step_is(s, TYPE_FILE) && !s->harmless
			? "; if it is not a secret, add `harmless: true` to the step"
			: "");
}

/* Everybody can read a proposal, so it must not hold secrets. */
static int check_secrets(const struct proposal *p, struct err *e)
{
	CLEANUP(doc_freep) struct doc *source = proposal_to_doc(p, true);

	if (record_scan_commands(source, e) ||
		secret_scan("the title", p->title, strlen(p->title), e) ||
		(p->reason && secret_scan("the reason", p->reason, strlen(p->reason), e)) ||
		(p->what_changed &&
			secret_scan("what_changed", p->what_changed, strlen(p->what_changed), e)))
		return -1;
	for (size_t i = 0; i < p->step_count; i++) {
		const struct step *s = &p->steps[i];

		if (s->content && check_content(s, e))
			return -1;
	}
	return 0;
}

/* Refuse to put a named secret into a file that a check reads in full, bypassing the runner. */
static int check_named_secrets(
	const struct server_core *core, const struct proposal *p, struct err *e)
{
	const struct catalogue *all = core->estate->catalogue;

	for (const struct step *s = p->steps; s < p->steps + p->step_count; s++) {
		const struct host *h = fleet_host(core->estate->fleet, s->host);

		if (!step_is(s, TYPE_FILE) || !strmap_get(&s->params, "secrets") ||
			file_is_secret(&h->secret_files, s->object))
			continue;
		for (size_t i = 0; i < all->check_count; i++)
			if (!all->checks[i].watches &&
				refs_cover(core->refs, h, &all->checks[i], s->object))
				return err_set(e, ERR_INPUT,
					"%s:%.300s is read by the check %s, which would expose the "
					"secret: put the secret into an env file, or add this file "
					"to secret_files",
					s->host, s->object, all->checks[i].name);
	}
	return 0;
}

/* The review shows the file that a step replaces, so replacing a file is a way to read it. */
static int check_repo_files(const struct req *r, const struct proposal *p, struct err *e)
{
	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++) {
		CLEANUP(buf_finish) struct buf text = {0};
		struct err why;
		bool is_new;

		if (!step_is(s, TYPE_REFERENCE))
			continue;
		if (!step_removes(s) && upgrade_is_merged(s->object))
			return err_set(e, ERR_INPUT,
				"%.300s is obsolete: change " EXCEPTIONS_FILE " instead",
				s->object);
		if (strmap_get(&r->core->estate->old_names.moves, s->object))
			return err_set(e, ERR_INPUT,
				"%.300s has an old name: run `opsdeck repo upgrade` first",
				s->object);
		if (!step_removes(s) && opsrepo_check_path(s->object, e))
			return -1;
		if (r->role == ROLE_OPERATOR ||
			opsrepo_is_shared(r->core->estate->fleet, s->object) ||
			str_starts(s->object, "refs/"))
			continue;
		is_new = repo_read(r->core->repo, r->core->accepted, s->object,
				 PROPOSAL_CONTENT_MAX, &text, &why) &&
			 why.code == ERR_MISSING;
		if (!is_new)
			return err_set(e, ERR_REFUSED,
				"%.300s is not shown to agents: ask an operator to change it",
				s->object);
	}
	return 0;
}

static bool changes_repo(const struct proposal *p)
{
	size_t n;

	free(change_references(p, &n));
	return n;
}

/* Refuse files that would break the ops repo, so that the proposer learns of the error. */
static int try_files(const struct req *r, const struct proposal *p, struct err *e)
{
	size_t n;
	CLEANUP_FREE struct repo_change *files = change_references(p, &n);

	if (r->role != ROLE_OPERATOR || doc_get(r->args, "agent"))
		return opsrepo_try_for_agent(r->core, files, n, e);
	return opsrepo_try(r->core, r->core->accepted, files, n, e);
}

/*
 * Refuse a duplicate of a waiting proposal, and more proposals than anybody can review. An agent's
 * proposals do not count against the operator whose login the agent uses. `replaced` is NULL for
 * the server's own plans, which agents' proposals must not block.
 */
static int check_waiting(struct server_core *core, const char *plan, const char *runbook,
	const char *user, bool by_agent, const struct strs *replaced, struct err *e)
{
	CLEANUP(snapshot_freep) struct snapshot *snap = NULL;
	int64_t hour_ago = clock_wall(core->clock) - HOUR_MS;
	size_t waiting = 0, own = 0, recent = 0;

	if (reader_update(core->reader, &snap, 0, e))
		return -1;
	for (size_t i = 0; i < snap->proposal_count; i++) {
		const struct snap_proposal *p = &snap->proposals[i];
		bool is_own = proposer_has_login(p->proposer, user) && (by_agent || !p->agent);

		/* Updates have a limit of their own, and must not crowd out other proposals. */
		if (proposer_is_updates(p->proposer))
			continue;
		recent += p->created_ms > hour_ago && is_own;
		if (!proposal_state_waits(p->state) ||
			(replaced ? strs_has(replaced, p->id) : !!p->agent))
			continue;
		waiting++;
		own += is_own;
		if (str_eq(p->plan, plan) && str_eq(p->runbook, runbook)) {
			err_set(e, ERR_CONFLICT,
				"%s already proposes exactly this change, and is %s", p->id,
				proposal_status(p));
			return err_existing(e, p->id);
		}
	}
	if (own >= WAITING_PER_USER_MAX)
		return err_set(e, ERR_LIMIT, "%zu proposals by %s are waiting; withdraw some first",
			own, user);
	if (recent >= HOURLY_PER_USER_MAX)
		return err_set(e, ERR_LIMIT,
			"%s has made %zu proposals within an hour; try again later", user, recent);
	if (waiting >= WAITING_MAX)
		return err_set(
			e, ERR_LIMIT, "%zu proposals are waiting; withdraw some first", waiting);
	return 0;
}

static void fill_row(struct proposal_row *row, const struct server_core *core,
	const struct proposal *p, const char *plan)
{
	int64_t now = clock_wall(core->clock);
	int64_t lifetime =
		p->expires_in_ms > 0 ? p->expires_in_ms : core->estate->policy->expires_default_ms;
	CLEANUP(doc_freep) struct doc *source = proposal_to_doc(p, true);

	*row = (struct proposal_row){
		.p = {.title = xstrdup(p->title),
			.runbook = xstrdup(p->runbook),
			.plan = xstrdup(plan),
			.state = PROPOSAL_PROPOSED,
			.created_ms = now,
			.moved_ms = now,
			.expires_ms = now + lifetime},
		.reason = xstrdup(p->reason),
		.source = json_text(source),
	};
	strs_copy(&row->p.hosts, &p->hosts);
}

/* Handle the argument `replaces`, with which an operator replaces a waiting proposal. */
static int find_replaced(struct strs *out, const struct req *r, struct err *e)
{
	const char *id = doc_get_str(r->args, "replaces", NULL);
	CLEANUP(proposal_row_finish) struct proposal_row old = {0};

	if (!id)
		return 0;
	if (r->role != ROLE_OPERATOR || doc_get(r->args, "agent"))
		return err_set(e, ERR_REFUSED, "only an operator can replace a proposal by its id");
	if (store_get_proposal(r->core->store, id, &old, e))
		return -1;
	if (old.p.state == PROPOSAL_PROPOSED || old.p.state == PROPOSAL_OUTDATED)
		strs_add(out, id);
	return 0;
}

static int withdraw_replaced(const struct req *r, const char *id, const char *by, struct err *e)
{
	CLEANUP_FREE char *why = xasprintf("replaced by %s", by);
	CLEANUP(proposal_row_finish) struct proposal_row old = {0};

	if (store_get_proposal(r->core->store, id, &old, e) ||
		store_set_proposal_state(
			r->core->store, id, old.p.state, PROPOSAL_WITHDRAWN, why, e))
		return -1;
	return req_audit(r, "replaced", id, NULL, e);
}

static int store_new(const struct req *r, struct proposal_row *row, const struct topic *t,
	const struct strs *replaced, struct err *e)
{
	struct store *store = r->core->store;
	int rc;

	if (store_begin(store, e))
		return -1;
	rc = store_put_proposal(store, row, e) ? -1 : store_put_topic(store, row->p.id, t, e);
	for (size_t i = 0; rc == 0 && i < replaced->n; i++)
		rc = withdraw_replaced(r, replaced->v[i], row->p.id, e);
	return store_end(store, rc, e);
}

/* Refuse a proposal that the policy will never allow, to save the operator's time. */
static int check_allowed(struct server_core *core, const struct proposal_row *row,
	const struct proposal *p, struct err *e)
{
	CLEANUP(verdict_finish) struct verdict v = {0};

	if (change_verdict(&v, core, &(struct change){.row = *row, .p = *p}, e))
		return -1;
	return v.is_final ? decide_confirm(&v, NULL, e) : 0;
}

static int read_proposal(struct proposal *p, struct req *r, const struct doc *full, struct err *e)
{
	struct server_core *core = r->core;
	const char *agent;

	if (agent_named(r, &agent, e) ||
		(doc_get(full, "revert") ? change_revert(p, r, full, name_of(r), e)
					 : proposal_from_doc(p, full, name_of(r),
						   core->estate->catalogue, e)) ||
		change_fill_references(core, p, e))
		return -1;
	hide_exposed(r, p);
	if (change_complete(core, p, e) ||
		proposal_check(p, core->estate->fleet, core->estate->catalogue, e))
		return -1;
	return 0;
}

static int propose(struct server_core *core, struct req *r, struct proposal_row *row,
	struct proposal *p, struct err *e)
{
	char plan[SHA256_HEX];
	CLEANUP(buf_finish) struct buf bytes = {0};
	CLEANUP(topic_finish) struct topic topic = {0};
	CLEANUP(strs_finish) struct strs replaced = {0};
	struct doc *detail;
	const char *agent;
	bool by_agent;

	if (agent_named(r, &agent, e) || try_files(r, p, e))
		return -1;
	plan_encode(&bytes, p);
	sha256_hex(plan, buf_str(&bytes), bytes.len);
	by_agent = agent || r->role == ROLE_AGENT;
	if (find_replaced(&replaced, r, e) ||
		check_waiting(core, plan, p->runbook, r->user, by_agent, &replaced, e) ||
		change_check_room(core, r->uid, by_agent, bytes.len, e) ||
		rejections_topic(&topic, core, p, e))
		return -1;
	topic.agent = by_agent ? xstrdup(r->user) : NULL;
	if (by_agent && rejections_admit(&replaced, core, p, &topic, e))
		return -1;
	fill_row(row, core, p, plan);
	row->p.proposer = agent_proposer(r, agent);
	row->proposer_uid = r->uid;
	if (is_trial(r))
		return 0;
	if ((by_agent && check_allowed(core, row, p, e)) ||
		change_put_plan(core, buf_str(&bytes), bytes.len, plan, e) ||
		agent_proposed(r, agent, e) || store_new(r, row, &topic, &replaced, e))
		return -1;
	detail = doc_new_map();
	doc_set_str(detail, "plan", plan);
	doc_set_str(detail, "title", p->title);
	return req_audit(r, "proposed", row->p.id, detail, e);
}

static int store_own(struct proposal_row *row, struct server_core *core, const struct proposal *p,
	const char *proposer, long uid, struct err *e)
{
	CLEANUP(buf_finish) struct buf bytes = {0};
	CLEANUP(topic_finish) struct topic topic = {0};
	char plan[SHA256_HEX];

	plan_encode(&bytes, p);
	sha256_hex(plan, buf_str(&bytes), bytes.len);
	fill_row(row, core, p, plan);
	row->p.proposer = xstrdup(proposer);
	row->proposer_uid = uid;
	if (rejections_topic(&topic, core, p, e) ||
		change_put_plan(core, buf_str(&bytes), bytes.len, plan, e) ||
		store_put_proposal(core->store, row, e) ||
		store_put_topic(core->store, row->p.id, &topic, e))
		return -1;
	return core_audit(core, "proposed", row->p.id, NULL, e);
}

int change_check_own(
	struct server_core *core, struct proposal *p, const char *proposer, struct err *e)
{
	CLEANUP(buf_finish) struct buf bytes = {0};
	char plan[SHA256_HEX];

	if (change_fill_references(core, p, e) ||
		proposal_check(p, core->estate->fleet, core->estate->catalogue, e) ||
		check_secrets(p, e))
		return -1;
	plan_encode(&bytes, p);
	sha256_hex(plan, buf_str(&bytes), bytes.len);
	return check_waiting(core, plan, p->runbook, proposer, false, NULL, e);
}

int change_propose_own(struct proposal_row *row, struct server_core *core, struct proposal *p,
	const char *proposer, long uid, struct err *e)
{
	return change_check_own(core, p, proposer, e) ? -1
						      : store_own(row, core, p, proposer, uid, e);
}

int change_propose_rest(char **id, struct server_core *core, const struct change *c,
	const struct proposal *rest, struct err *e)
{
	CLEANUP_FREE char *title = xasprintf("Rest of %s: %s", c->row.p.id, rest->title);
	struct proposal titled = *rest;
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};

	titled.title = strlen(title) <= PROPOSAL_TITLE_MAX ? title : rest->title;
	if (store_own(&row, core, &titled, c->row.p.proposer, c->row.proposer_uid, e))
		return -1;
	change_review_start(core, row.p.id, false, NULL, NULL);
	*id = xstrdup(row.p.id);
	return 0;
}

struct pending {
	struct req *r;
	struct change c;
	const struct estate *estate; /* the configuration with which it was read */
	struct err refusal; /* reported only if the proposal has no secret, which it might quote */
};

static void refuse(struct pending *x, const struct err *e)
{
	struct server_core *core = x->r->core;

	req_fail(x->r, e);
	change_finish(&x->c);
	free(x);
	core_return(core);
}

static void on_read(void *arg)
{
	CLEANUP_FREE struct pending *x = arg;
	CLEANUP(change_finish) struct change c = x->c;
	struct req *r = x->r;
	struct server_core *core = r->core;
	struct err e = {0};

	if (propose(core, r, &c.row, &c.p, &e)) {
		req_fail(r, &e);
	} else if (is_trial(r)) {
		change_try(&c, r);
	} else {
		/* Create the review now, so that viewers need not wait for an operator. */
		change_review_start(core, c.row.p.id, r->role == ROLE_OPERATOR, NULL, NULL);
		change_answer(r, &c.row);
	}
	core_return(core);
}

static int scan_proposal(void *arg, struct buf *, struct err *e)
{
	const struct pending *x = arg;

	return check_secrets(&x->c.p, e);
}

static void on_scanned(void *arg, struct buf *, const struct err *e)
{
	struct pending *x = arg;
	const struct estate *in = x->r->core->estate;
	struct err unfit;

	/* Another commit may have been accepted meanwhile. */
	if (!e && in != x->estate &&
		(core_check_fleet(x->r->core, &unfit) ||
			proposal_check(&x->c.p, in->fleet, in->catalogue, &unfit)))
		e = &unfit;
	if (e || x->refusal.code)
		refuse(x, e ? e : &x->refusal);
	else if (changes_repo(&x->c.p)) /* validating is slow, so serve other clients first */
		req_defer(x->r, on_read, x);
	else
		on_read(x);
}

static void on_expanded(struct req *r, const struct doc *full)
{
	struct pending *x = xcalloc(1, sizeof *x);
	struct proposal *p = &x->c.p;
	struct err e = {0};

	x->r = r;
	x->estate = r->core->estate;
	core_borrow(r->core); /* keep the configuration, which the steps point into */
	if (read_proposal(p, r, full, &e)) {
		refuse(x, &e);
		return;
	}
	if (check_named_secrets(r->core, p, &e) || check_repo_files(r, p, &e))
		x->refusal = e;
	aside_run(r->core->aside, &(struct aside_task){.bytes = proposal_text_bytes(p),
					  .work = scan_proposal,
					  .done = on_scanned,
					  .arg = x});
}

/* Replace the shorthand {retry: ID} by the text of that proposal, which must be an update. */
static int expand_retry(struct doc **given, const struct req *r, struct err *e)
{
	const char *id = doc_get_str(*given, "retry", NULL);
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};

	if (!id || doc_len(*given) != 1)
		return 0;
	if (store_get_proposal(r->core->store, id, &row, e))
		return -1;
	if (!proposer_is_updates(row.p.proposer) || !proposal_state_is_final(row.p.state) ||
		!row.source)
		return err_set(
			e, ERR_INPUT, "%s is not an update that has failed or was rejected", id);
	doc_free(*given);
	*given = change_json(row.source);
	return 0;
}

/* Submit a proposal. Request: {proposal, name?, agent?, replaces?, try?, brief?}. Response: see
 * change_answer; with `try`, the review (with `brief`, only the verdict), and nothing is stored. */
int handle_propose(struct req *r, struct err *e)
{
	bool by_agent = r->role != ROLE_OPERATOR || doc_get(r->args, "agent");
	CLEANUP(doc_freep) struct doc *given = NULL;

	if (read_argument(&given, r, e) || expand_retry(&given, r, e))
		return -1;
	/* Agents may not send a whole fleet.yml: even a short one can take minutes to load. */
	for (size_t i = 0; by_agent && i < doc_len(doc_get(given, "steps")); i++)
		if (str_eq(doc_get_str(doc_at(doc_get(given, "steps"), i), "reference", ""),
			    "fleet.yml"))
			return err_set(e, ERR_REFUSED,
				"an agent cannot replace fleet.yml: use a `param` or `check` "
				"step, or ask an operator");
	change_expand(r, TAKE(given), name_of(r), on_expanded);
	return 0;
}
