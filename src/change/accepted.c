#include "config.h"

#include "change/accepted.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/log.h"
#include "base/mem.h"
#include "change/intake.h"
#include "change/record.h"
#include "change/record_sign.h"
#include "codec/doc.h"
#include "codec/pages.h"
#include "core/incoming.h"
#include "core/refs.h"
#include "core/remote.h"
#include "core/roles.h"
#include "estate/intent.h"
#include "judge/worker_pool.h"
#include "notify/planned.h"
#include "port/repo/repo.h"
#include "store/write.h"
#include "sweep/sweep.h"

/* ---- in force ---- */

/* What is read from one commit. */
struct commit_data {
	struct intent *intent;
	struct refs *refs;
};

static void commit_data_finish(struct commit_data *l)
{
	intent_free(l->intent);
	refs_free(l->refs);
}

static int load(
	struct commit_data *out, struct server_core *core, const char *commit, struct err *e)
{
	CLEANUP(strs_finish) struct strs left_out = {0};
	int rc = -1;

	*out = (struct commit_data){0};
	if (!intake_intent(&out->intent, core->repo, commit, core->paths.data, e))
		rc = refs_load(&out->refs, core->repo, commit, &left_out, e);
	for (size_t i = 0; i < left_out.n && !rc; i++)
		log_line(core->log, LOG_LEVEL_WARN, "reference ignored: %s", left_out.v[i]);
	if (rc)
		commit_data_finish(out);
	else
		user_for_local_hosts(out->intent->fleet, core->on_demand);
	return rc;
}

static int put_into_store(
	struct server_core *core, const struct commit_data *l, const char *commit, struct err *e)
{
	if (store_begin(core->store, e))
		return -1;
	if (store_set(core->store, "accepted", commit, e) ||
		store_set(core->store, "estate", l->intent->fleet->estate, e) ||
		incoming_show_problem(core, l->intent, e) ||
		store_put_fleet(core->store, l->intent->fleet, l->intent->catalogue, e) ||
		intake_notes(core, l->intent, e) ||
		intake_docs(core, l->intent, l->refs, commit, e)) {
		store_rollback(core->store);
		return -1;
	}
	return store_commit(core->store, e);
}

/* Drop remembered findings of checks that no longer apply, as the store does. */
static void forget_dropped(struct server_core *core, const struct intent *now)
{
	const struct intent *was = core->intent;

	for (size_t i = 0; was && i < was->fleet->host_count; i++)
		for (size_t k = 0; k < was->catalogue->check_count; k++) {
			const char *host = was->fleet->hosts[i].name;
			const char *check = was->catalogue->checks[k].name;
			const struct host *h = fleet_host(now->fleet, host);
			const struct check *c = catalogue_check(now->catalogue, check);

			if (!h || !c || !check_applies(c, h))
				pool_forget(core->pool, host, check);
		}
}

/* Put a loaded commit into force. On failure the present one stays. */
static int enforce(
	struct server_core *core, struct commit_data *l, const char *commit, struct err *e)
{
	struct err keep;

	if (put_into_store(core, l, commit, e))
		return -1;
	if (repo_pin(core->repo, commit, &keep))
		log_line(core->log, LOG_LEVEL_WARN, "refs/opsdeck/accepted: %s", keep.msg);
	forget_dropped(core, l->intent);
	core_retire(core, core->intent);
	refs_free(core->refs);
	core->intent = l->intent;
	core->refs = l->refs;
	*l = (struct commit_data){0};
	if (!str_eq(core->accepted, commit)) {
		free(core->accepted);
		core->accepted = xstrdup(commit);
	}
	planned_enforce(core);
	sweep_reload(core->sweep);
	incoming_refresh(core);
	return 0;
}

int accepted_is_tip(struct server_core *core, struct err *e)
{
	struct incoming_tip t;
	int rc = 0;

	if (core->unconfirmed)
		return err_set(e, ERR_CONFLICT,
			"the store is new, and %.12s was accepted last: review `opsdeck incoming`, "
			"then accept it",
			core->accepted);
	if (incoming_find_tip(&t, core, e))
		return -1;
	if (!str_eq(t.tip, core->accepted))
		rc = err_set(e, ERR_CONFLICT,
			"%s is at %.12s%s, but %.12s is accepted: review `opsdeck incoming`, then "
			"accept it",
			t.head.branch, *t.theirs ? t.theirs : t.tip,
			*t.theirs ? " at the remote" : "",
			core->accepted ? core->accepted : "nothing");
	repo_head_finish(&t.head);
	return rc;
}

/* ---- accept another commit ---- */

static int audit_accepted(
	struct server_core *core, const struct req *r, const char *commit, struct err *e)
{
	struct doc *detail = doc_new_map();

	doc_set_str(detail, "from", core->accepted);
	doc_set_str(detail, "to", commit);
	return r ? req_audit(r, "accepted", commit, detail, e)
		 : core_audit(core, "accepted", commit, detail, e);
}

int accepted_advance(struct server_core *core, struct req *r, const char *commit, struct err *e)
{
	struct commit_data l;

	if (load(&l, core, commit, e))
		return -1;
	if (audit_accepted(core, r, commit, e) || enforce(core, &l, commit, e)) {
		commit_data_finish(&l);
		return -1;
	}
	remote_push(core);
	return 0;
}

int accepted_commit_file(struct req *r, const struct own_file *f, struct doc **offer, struct err *e)
{
	struct server_core *core = r->core;
	const struct repo_change change = {
		.path = f->path, .bytes = f->content, .len = strlen(f->content)};
	const struct record_spec spec = {.title = f->title,
		.rationale = f->rationale,
		.parent = core->accepted,
		.paths = &change,
		.path_count = 1};
	CLEANUP(record_result_finish) struct record_result result = {0};
	int rc;

	*offer = NULL;
	if (core->holds)
		return err_set(e, ERR_BUSY, "a change is being applied; try again when it is done");
	if (accepted_is_tip(core, e))
		return -1;
	rc = record_by_operator(core, r, spec, &result, offer, e);
	if (!rc && !*offer && accepted_advance(core, r, result.commit, e))
		rc = err_prefix(e, "commit %.12s was made, but", result.commit);
	return rc;
}

static int set_confirmed(struct server_core *core, struct err *e)
{
	if (!core->unconfirmed)
		return 0;
	core->unconfirmed = false;
	remote_push(core);
	incoming_refresh(core);
	return store_set(core->store, "unconfirmed", NULL, e);
}

/* Make the branch lead to what was shown: move it to the remote's tip, or merge both. With a fork
 * and an operator who signs, *offer may become the answer that asks for the signature. */
static int take_remote(struct server_core *core, struct req *r, const struct incoming_tip *t,
	char commit[REPO_ID_HEX], struct doc **offer, struct err *e)
{
	struct repo_delta *deltas;
	CLEANUP_FREE struct repo_change *changes = NULL;
	CLEANUP(strs_finish) struct strs skipped = {0};
	size_t n;
	int rc;

	if (repo_diff(core->repo, t->head.tip, t->tip, &deltas, &n, e))
		return -1;
	changes = xcalloc(n + 1, sizeof *changes);
	for (size_t i = 0; i < n; i++)
		changes[i] = (struct repo_change){.path = deltas[i].path,
			.bytes = deltas[i].new,
			.len = deltas[i].new_len,
			.remove = deltas[i].status == 'D'};
	rc = record_take(core, r,
		&(struct repo_commit_spec){.ref = t->head.ref,
			.parent = t->head.tip,
			.changes = changes,
			.change_count = n,
			.take = t->tip,
			.merge = t->fork ? t->theirs : NULL,
			.message = "Merge the commits of the remote\n"},
		commit, &skipped, offer, e);
	for (size_t i = 0; i < skipped.n; i++)
		log_line(core->log, LOG_LEVEL_WARN, "%s", skipped.v[i]);
	repo_deltas_free(deltas, n);
	return rc;
}

static int refuse_mistakes(struct server_core *core, const char *commit, struct err *e)
{
	struct commit_data l;
	int rc = 0;

	if (load(&l, core, commit, e))
		return -1;
	if (l.intent->misfit.code && !str_eq(commit, core->accepted))
		rc = err_set(e, ERR_INPUT, "%s", l.intent->misfit.msg);
	else if (l.intent->problem.code && !str_eq(commit, core->accepted))
		rc = err_set(e, ERR_INPUT, "%s", l.intent->problem.msg);
	commit_data_finish(&l);
	return rc;
}

/* The commit to accept: what was shown, once the branch leads there. */
static int take_tip(struct server_core *core, struct req *r, const char *shown,
	char commit[REPO_ID_HEX], struct doc **offer, struct err *e)
{
	struct incoming_tip t;
	int rc = 0;

	if (incoming_find_tip(&t, core, e))
		return -1;
	memcpy(commit, t.tip, REPO_ID_HEX);
	if (!str_eq(t.tip, shown)) {
		rc = err_set(e, ERR_CONFLICT, "%s has moved: review it again", t.head.branch);
	} else if (refuse_mistakes(core, t.tip, e)) {
		rc = -1;
	} else if (*t.theirs) {
		rc = take_remote(core, r, &t, commit, offer, e);
	}
	repo_head_finish(&t.head);
	return rc;
}

static int accept_tip(struct server_core *core, struct req *r, struct doc **offer, struct err *e)
{
	const char *tip = req_str(r, "tip", e);
	const char *shown = tip ? req_str(r, "shown", e) : NULL;
	const struct incoming *in;
	char commit[REPO_ID_HEX];
	int rc = -1;

	if (!shown)
		return -1;
	if (incoming_read(&in, core, e))
		return -1;
	if (!str_eq(in->tip, tip))
		return err_set(e, ERR_CONFLICT, "%s has moved to %.12s: review it again",
			in->branch, in->tip);
	if (!str_eq(pages_shown(in->pages), shown))
		return err_set(e, ERR_CONFLICT, "this is not what was shown: review it again");
	rc = take_tip(core, r, in->tip, commit, offer, e);
	if (rc == 0 && *offer)
		return 0;
	if (rc == 0)
		rc = accepted_advance(core, r, commit, e);
	if (rc && e->code == ERR_INPUT)
		incoming_show_refusal(core, commit, e);
	return rc ? rc : set_confirmed(core, e);
}

int handle_accept(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	struct doc *result, *offer = NULL;

	if (accept_tip(core, r, &offer, e))
		return -1;
	if (offer) {
		req_answer(r, offer);
		return 0;
	}
	result = doc_new_map();
	doc_set_str(result, "accepted", core->accepted);
	req_answer(r, result);
	return 0;
}

int handle_incoming(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	const struct incoming *in;
	CLEANUP(strs_finish) struct strs edits = {0};
	struct doc *result, *page;

	if (incoming_read(&in, core, e) ||
		pages_after(&page, in->pages, doc_get_str(r->args, "after", ""), e))
		return -1;
	result = doc_new_map();
	doc_set(result, "page", page);
	if (repo_edits(core->repo, &edits, e))
		log_line(core->log, LOG_LEVEL_WARN, "%s", e->msg);
	doc_set_strs(result, "edits", &edits);
	req_answer(r, result);
	return 0;
}

static bool is_ours(const char *path)
{
	return str_starts(path, "refs/") || str_starts(path, "changes/") || intake_is_shared(path);
}

int handle_patch(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	struct doc *page;
	const char *commit = req_str(r, "commit", e);

	if (!commit || incoming_patch(&page, core, commit, is_ours, e))
		return -1;
	req_answer(r, page);
	return 0;
}

/* ---- startup ---- */

/* Find the accepted commit for a new store. If the repo remembers one, the old store was lost or
 * moved. Start from that commit, not from the tip of the branch, which no operator may have
 * reviewed. */
static int first_accepted(struct server_core *core, struct err *e)
{
	struct repo_head head;
	char pinned[REPO_ID_HEX];
	int rc;

	repo_pinned(core->repo, pinned);
	if (*pinned && repo_has_commit(core->repo, pinned)) {
		if (store_set(core->store, "unconfirmed", "1", e) ||
			core_audit(core, "store-lost", pinned, NULL, e))
			return -1;
		core->accepted = xstrdup(pinned);
		return 0;
	}
	if (repo_head(core->repo, &head, e))
		return -1;
	if (!*head.tip) {
		repo_head_finish(&head);
		return err_set(e, ERR_MISSING, "%s has no commit yet: run `opsdeck init %s`",
			core->paths.repo, core->paths.repo);
	}
	rc = audit_accepted(core, NULL, head.tip, e);
	if (!rc)
		core->accepted = xstrdup(head.tip);
	repo_head_finish(&head);
	return rc;
}

int accepted_start(struct server_core *core, struct err *e)
{
	struct commit_data l;
	struct err broken;
	int64_t highest;
	char *unconfirmed;

	core->accepted = store_get(core->store, "accepted");
	if (core->accepted && !repo_has_commit(core->repo, core->accepted))
		return err_set(e, ERR_MISSING,
			"the accepted commit %.12s is not in %s: pull it; or, if this is a new "
			"repo, move the state of the old one away: mv %s %s.old",
			core->accepted, core->paths.repo, core->paths.state, core->paths.state);
	if (!core->accepted && first_accepted(core, e))
		return -1;
	unconfirmed = store_get(core->store, "unconfirmed");
	core->unconfirmed = unconfirmed;
	free(unconfirmed);
	if (store_set(core->store, "repo", core->paths.repo, e) ||
		store_set(core->store, "accepted", core->accepted, e) ||
		record_highest_id(core->repo, core->accepted, &highest, e) ||
		store_reserve_proposal_ids(core->store, highest, e))
		return -1;
	if (!load(&l, core, core->accepted, &broken)) {
		if (enforce(core, &l, core->accepted, e)) {
			commit_data_finish(&l);
			return -1;
		}
		return 0;
	}
	log_line(core->log, LOG_LEVEL_ERROR, "%s", broken.msg);
	incoming_refresh(core);
	return store_set(core->store, "server_error", broken.msg, e);
}

void accepted_finish(struct server_core *core)
{
	incoming_free(core->incoming);
	refs_free(core->refs);
	intent_free(core->intent);
	free(core->accepted);
	free(core->refused);
	core->refused = NULL;
	core->incoming = NULL;
	core->refs = NULL;
	core->intent = NULL;
	core->accepted = NULL;
}
