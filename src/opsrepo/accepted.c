#include "config.h"

#include "opsrepo/accepted.h"

#include <stdlib.h>

#include "auth/roles.h"
#include "base/log.h"
#include "base/mem.h"
#include "codec/doc.h"
#include "core/host_keys.h"
#include "core/lost_key.h"
#include "estate/estate.h"
#include "estate/references.h"
#include "judge/worker/pool.h"
#include "notify/silence_timer.h"
#include "opsrepo/incoming.h"
#include "opsrepo/load.h"
#include "opsrepo/record.h"
#include "opsrepo/remote.h"
#include "port/repo/repo.h"
#include "store/changes/audit.h"
#include "store/write.h"
#include "sweep/sweep.h"

#define HISTORY_MAX 1000 /* commits */

/* ---- in force ---- */

/* What is read from one commit. */
struct commit_data {
	struct estate *estate;
	struct refs *refs;
};

static void commit_data_finish(struct commit_data *l)
{
	estate_free(l->estate);
	refs_free(l->refs);
}

/* The caller finishes *out, also after an error. */
static int load(
	struct commit_data *out, struct server_core *core, const char *commit, struct err *e)
{
	CLEANUP(strs_finish) struct strs left_out = {0};

	if (opsrepo_load(&out->estate, core->repo, commit, core->paths.data, e) ||
		refs_load(&out->refs, core->repo, commit, &left_out, e))
		return -1;
	for (size_t i = 0; i < left_out.n; i++)
		log_line(core->log, LOG_LEVEL_WARN, "reference ignored: %s", left_out.v[i]);
	user_for_local_hosts(out->estate->fleet, core->on_demand);
	return 0;
}

static int put_into_store(
	struct server_core *core, const struct commit_data *l, const char *commit, struct err *e)
{
	if (store_begin(core->store, e))
		return -1;
	if (store_set(core->store, "accepted", commit, e) ||
		store_set(core->store, "estate", l->estate->fleet->estate, e) ||
		incoming_show_problem(core, l->estate, e) ||
		store_put_fleet(core->store, l->estate->fleet, l->estate->catalogue, e) ||
		lost_key_note_tokens(core, l->refs, e) || opsrepo_store_notes(core, l->estate, e) ||
		opsrepo_store_docs(core, l->estate, l->refs, commit, e)) {
		store_rollback(core->store);
		return -1;
	}
	return store_commit(core->store, e);
}

/* Drop remembered findings of checks that no longer apply, as the store does. */
static void forget_dropped(struct server_core *core, const struct estate *now)
{
	const struct estate *was = core->estate;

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
	if (core->estate && host_keys_follow(core, core->estate->fleet, l->estate->fleet, &keep))
		log_line(core->log, LOG_LEVEL_WARN, "%s", keep.msg);
	forget_dropped(core, l->estate);
	core_retire(core, core->estate);
	refs_free(core->refs);
	core->estate = l->estate;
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
	CLEANUP(incoming_tip_finish) struct incoming_tip t = {0};

	if (core->unconfirmed)
		return err_set(e, ERR_CONFLICT,
			"the store is new, and %.12s was accepted last: review `opsdeck repo "
			"incoming`, "
			"then accept it",
			core->accepted);
	if (incoming_find_tip(&t, core, e))
		return -1;
	if (!str_eq(t.tip, core->accepted))
		return err_set(e, ERR_CONFLICT,
			"%s is at %.12s%s, but %.12s is accepted: review `opsdeck repo incoming`, "
			"then "
			"accept it",
			t.head.branch, *t.theirs ? t.theirs : t.tip,
			*t.theirs ? " at the remote" : "",
			core->accepted ? core->accepted : "nothing");
	return 0;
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

int accepted_reserve_ids(struct server_core *core, struct err *e)
{
	int64_t highest;

	if (record_highest_id(core->repo, core->accepted, &highest, e))
		return -1;
	return store_reserve_proposal_ids(core->store, highest, e);
}

int accepted_advance(struct server_core *core, struct req *r, const char *commit, struct err *e)
{
	CLEANUP(commit_data_finish) struct commit_data l = {0};

	if (load(&l, core, commit, e) || audit_accepted(core, r, commit, e) ||
		enforce(core, &l, commit, e))
		return -1;
	remote_push(core);
	return 0;
}

int accepted_confirm(struct server_core *core, struct err *e)
{
	if (!core->unconfirmed)
		return 0;
	if (store_set(core->store, "unconfirmed", NULL, e))
		return -1;
	core->unconfirmed = false;
	remote_push(core);
	incoming_refresh(core);
	return 0;
}

int accepted_validate(struct server_core *core, const char *commit, struct err *e)
{
	CLEANUP(commit_data_finish) struct commit_data l = {0};

	if (load(&l, core, commit, e))
		return -1;
	if (l.estate->misfit.code && !str_eq(commit, core->accepted))
		return err_set(e, ERR_INPUT, "%s", l.estate->misfit.msg);
	if (l.estate->problem.code && !str_eq(commit, core->accepted))
		return err_set(e, ERR_INPUT, "%s", l.estate->problem.msg);
	return 0;
}

/* ---- startup ---- */

/* True if a server has made one of the recent commits. */
static bool had_server(struct repo *repo, const char *tip)
{
	struct repo_commit *log;
	bool found = false;
	size_t n;

	if (repo_log(repo, tip, HISTORY_MAX, &log, &n, NULL))
		return false;
	for (size_t i = 0; i < n && !found; i++) {
		CLEANUP_FREE char *head = commit_trailer(log[i].body, "Audit");

		found = head;
	}
	repo_commits_free(log, n);
	return found;
}

/* Find the accepted commit for a new store. If the repo remembers one, the old store was lost or
 * moved. Start from that commit, not from the tip of the branch, which no operator may have
 * reviewed. */
static int first_accepted(struct server_core *core, struct err *e)
{
	CLEANUP(repo_head_finish) struct repo_head head = {0};
	char pinned[REPO_ID_HEX];

	repo_pinned(core->repo, pinned);
	if (*pinned && repo_has_commit(core->repo, pinned)) {
		if (store_set(core->store, "unconfirmed", "1", e) ||
			core_audit(core, AUDIT_STORE_LOST, pinned, NULL, e))
			return -1;
		core->accepted = xstrdup(pinned);
		return 0;
	}
	if (repo_head(core->repo, &head, e))
		return -1;
	if (!*head.tip)
		return err_set(e, ERR_MISSING, "%s has no commit yet: run `opsdeck init %s`",
			core->paths.repo, core->paths.repo);
	if ((had_server(core->repo, head.tip) &&
		    core_audit(core, AUDIT_STORE_LOST, head.tip, NULL, e)) ||
		audit_accepted(core, NULL, head.tip, e))
		return -1;
	core->accepted = xstrdup(head.tip);
	return 0;
}

int accepted_start(struct server_core *core, struct err *e)
{
	CLEANUP(commit_data_finish) struct commit_data l = {0};
	struct err broken;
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
		accepted_reserve_ids(core, e))
		return -1;
	if (!load(&l, core, core->accepted, &broken))
		return enforce(core, &l, core->accepted, e);
	log_line(core->log, LOG_LEVEL_ERROR, "%s", broken.msg);
	incoming_refresh(core);
	return store_set(core->store, "server_error", broken.msg, e);
}

void accepted_finish(struct server_core *core)
{
	refs_free(core->refs);
	estate_free(core->estate);
	free(core->accepted);
	core->refs = NULL;
	core->estate = NULL;
	core->accepted = NULL;
}
