#include "config.h"

#include "server/repo/accepted.h"

#include <stdlib.h>

#include "base/log.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "server/state/host_keys.h"
#include "server/state/lost_key.h"
#include "config/affected_checks.h"
#include "config/estate.h"
#include "config/references.h"
#include "judge/worker/pool.h"
#include "server/notify/silence_timer.h"
#include "server/repo/docs.h"
#include "server/repo/incoming.h"
#include "server/repo/load.h"
#include "server/repo/record.h"
#include "server/repo/remote.h"
#include "io/git/repo.h"
#include "io/transport.h"
#include "store/changes/audit.h"
#include "io/transport.h"
#include "store/write.h"
#include "server/sweep/sweep.h"

#define HISTORY_MAX 1000 /* maximum commits to search for a commit made by a server */

static void commit_data_forget(void *state)
{
	commit_data_finish(state);
}

/* Cache of the last commit read, so that validating and accepting need only one read. */
CORE_PART(loaded_of, struct commit_data, commit_data_forget)

/* Read what a commit changes. The result is borrowed; NULL on failure. */
static struct commit_data *load_commit(struct server_core *core, const char *commit, struct err *e)
{
	struct commit_data *l = loaded_of(core);

	if (str_eq(l->commit, commit))
		return l;
	commit_data_finish(l);
	return commit_data_read(l, core, commit, e) ? NULL : l;
}

static const struct estate *estate_of(const struct server_core *core, const struct commit_data *l)
{
	return l->estate ? l->estate : core->estate;
}

static int put_estate(struct server_core *core, const struct estate *in,
	const struct affected_checks *concern, struct err *e)
{
	if (store_set(core->store, "estate", in->fleet->estate, e) ||
		store_put_fleet(core->store, in->fleet, in->catalogue, concern->unchanged, e))
		return -1;
	return opsrepo_store_notes(core, in, e);
}

static int put_into_store(struct server_core *core, const struct commit_data *l,
	const struct affected_checks *concern, struct err *e)
{
	if (store_begin(core->store, e))
		return -1;
	if (store_set(core->store, "accepted", l->commit, e) ||
		incoming_show_problem(core, estate_of(core, l), e) ||
		(l->estate && put_estate(core, l->estate, concern, e)) ||
		opsrepo_store_docs(core, l, e)) {
		store_rollback(core->store);
		return -1;
	}
	return store_commit(core->store, e);
}

/* Drop remembered findings of checks that no longer apply, as the store does, and the connections
 * to hosts that have left. */
static void forget_dropped(
	struct server_core *core, const struct estate *now, const struct affected_checks *concern)
{
	const struct estate *was = core->estate;
	struct transport *ssh = core->transports[TRANSPORT_SSH];

	for (size_t i = 0; i < was->fleet->host_count; i++) {
		const char *host = was->fleet->hosts[i].name;
		const struct host *h = fleet_host(now->fleet, host);

		if (!h && ssh)
			ssh->ops->forget(ssh, host);
		if (h && concern->unchanged[h - now->fleet->hosts])
			continue;
		for (size_t k = 0; k < was->catalogue->check_count; k++) {
			const char *check = was->catalogue->checks[k].name;
			const struct check *c = catalogue_check(now->catalogue, check);

			if (!h || !c || !check_applies(c, h))
				pool_forget(core->pool, host, check);
		}
	}
}

static void replace_estate(
	struct server_core *core, struct estate *in, const struct affected_checks *concern)
{
	struct estate *was = core->estate;
	struct err e;

	if (was && host_keys_follow(core, was->fleet, in->fleet, &e))
		log_line(core->log, LOG_LEVEL_WARN, "%s", e.msg);
	if (was)
		forget_dropped(core, in, concern);
	core->estate = in;
	sweep_follow(core->sweep, concern);
	core_retire(core, was);
}

/* Make a loaded commit the active configuration. On failure the old configuration stays. */
static int activate_commit(struct server_core *core, struct commit_data *l, struct err *e)
{
	CLEANUP(affected_checks_finish) struct affected_checks concern = {0};
	struct err keep;

	if (l->estate && core->estate)
		affected_checks_find(&concern, core->estate, l->estate);
	if (put_into_store(core, l, &concern, e))
		return -1;
	if (repo_pin(core->repo, l->commit, &keep))
		log_line(core->log, LOG_LEVEL_WARN,
			"cannot update the git ref refs/opsdeck/accepted: %s", keep.msg);
	if (l->estate)
		replace_estate(core, TAKE(l->estate), &concern);
	sweep_reload(core->sweep, l->refs);
	core->refs = refs_merge(core->refs, TAKE(l->refs));
	str_set(&core->accepted, l->commit);
	commit_data_finish(l);
	if (lost_key_note_tokens(core, core->refs, &keep))
		log_line(core->log, LOG_LEVEL_ERROR, "%s", keep.msg);
	planned_enforce(core);
	incoming_refresh(core, !core->socket); /* search for new edits only at startup */
	return 0;
}

int accepted_is_tip(struct server_core *core, struct err *e)
{
	CLEANUP(incoming_tip_finish) struct incoming_tip t = {0};

	if (core->unconfirmed)
		return err_set(e, ERR_CONFLICT,
			"the store is new, so you must confirm that commit %.12s was accepted "
			"last: run `opsdeck proposal review commits`",
			core->accepted);
	if (incoming_find_tip(&t, core, e))
		return -1;
	if (str_eq(t.tip, core->accepted))
		return 0;
	incoming_refresh(core, false); /* show the unaccepted commits now, not at the next sweep */
	return err_set(e, ERR_CONFLICT,
		"branch %s is at commit %.12s%s, but %.12s is accepted: run "
		"`opsdeck proposal review commits`",
		t.head.branch, *t.theirs ? t.theirs : t.tip, *t.theirs ? " at the remote" : "",
		core->accepted ? core->accepted : "nothing");
}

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
	struct commit_data *l = load_commit(core, commit, e);

	if (!l || audit_accepted(core, r, commit, e) || activate_commit(core, l, e))
		return -1;
	remote_push(core);
	return 0;
}

/* The store's key for "ACCEPTED COMMIT": the last commit that a server was about to accept. */
#define ANNOUNCED "announced_commit"

int accepted_announce(void *arg, const char *commit, struct err *e)
{
	struct server_core *core = arg;
	CLEANUP_FREE char *move = xasprintf("%s %s", core->accepted, commit);

	return store_set(core->store, ANNOUNCED, move, e);
}

static int accept_announced(struct server_core *core, struct err *e)
{
	CLEANUP(repo_head_finish) struct repo_head head = {0};
	CLEANUP_FREE char *announced = store_get(core->store, ANNOUNCED), *move = NULL;

	if (!announced || core->unconfirmed || repo_head(core->repo, &head, NULL))
		return 0;
	move = xasprintf("%s %s", core->accepted, head.tip);
	if (str_eq(move, announced) && !str_eq(head.tip, core->accepted) &&
		accepted_advance(core, NULL, head.tip, e))
		return -1;
	return store_set(core->store, ANNOUNCED, NULL, e);
}

void accepted_recover(struct server_core *core)
{
	CLEANUP(strs_finish) struct strs skipped = {0};
	struct err e;

	if (repo_recover(core->repo, &skipped, &e))
		strs_add(&skipped, e.msg);
	for (size_t i = 0; i < skipped.n; i++)
		log_line(core->log, LOG_LEVEL_WARN, "ops repo: %s", skipped.v[i]);
}

void accepted_resume(struct server_core *core)
{
	struct err e;

	if (accept_announced(core, &e))
		log_line(core->log, LOG_LEVEL_ERROR, "%s", e.msg);
}

int accepted_confirm(struct server_core *core, struct err *e)
{
	if (!core->unconfirmed)
		return 0;
	if (store_set(core->store, "unconfirmed", NULL, e))
		return -1;
	core->unconfirmed = false;
	remote_push(core);
	incoming_refresh(core, false);
	return 0;
}

int accepted_validate(struct server_core *core, const char *commit, struct err *e)
{
	const struct commit_data *l = load_commit(core, commit, e);
	const struct estate *in = l ? estate_of(core, l) : NULL;

	if (!in)
		return -1;
	if (in->misfit.code && !str_eq(commit, core->accepted))
		return err_set(e, ERR_INPUT, "%s", in->misfit.msg);
	if (in->problem.code && !str_eq(commit, core->accepted))
		return err_set(e, ERR_INPUT, "%s", in->problem.msg);
	return 0;
}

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

/* Find the accepted commit for a new store. If the repo records an accepted commit, the old store
 * was lost or moved. Start from that commit, not from the tip of the branch, which no operator may
 * have reviewed. */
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
	struct commit_data *l;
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
	l = load_commit(core, core->accepted, &broken);
	if (l)
		return activate_commit(core, l, e);
	log_line(core->log, LOG_LEVEL_ERROR, "%s", broken.msg);
	incoming_refresh(core, true);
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
