/*
 * Write the store: the current state of all hosts, the history, and the proposals. Only the server
 * writes. Every function is one short transaction that also raises the sequence number by which
 * readers detect changes; the data is on disk when the function returns. A file such as
 * findings/finding.c holds both the reading and the writing of its tables.
 *
 * The functions fail if the database does (io/db/db.h has the codes), and as noted for each
 * function. A write that fails changes nothing in the store.
 */
#ifndef OPSDECK_STORE_WRITE_H
#define OPSDECK_STORE_WRITE_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "base/log.h"
#include "model/finding/finding.h"
#include "model/finding/sample.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"
#include "model/proposal/change.h"
#include "model/proposal/proposal.h"
#include "model/snapshot.h"

struct store;
struct clock;

/*
 * Open or create dir/store.db, and lock it against other servers (ERR_BUSY names the holder's pid).
 * ERR_CONFLICT if the schema is too new; an older store is migrated (schema.h). `clock` must
 * outlive the store. Close *out with store_close; after a failure *out is NULL.
 */
int store_open(
	struct store **out, const char *dir, const struct clock *clock, struct err *e) WARN_UNUSED;
void store_close(struct store *s);
/* Return the store's sequence number as of the last transaction. */
int64_t store_seq(const struct store *s);
/* Return the latest sequence number visible to readers, which lags while the replica is locked. */
int64_t store_announced(const struct store *s);

/* Keep a copy of the store that other users can read (see replica.h); by default they cannot. */
void store_share(struct store *s);
/* Log each change of state of a finding, a proposal or a step. `log` must outlive the store. */
void store_set_log(struct store *s, const struct log *log);
/*
 * Maintain the replica and run checkpoints. Call this from the event loop, and again after *wait_ms
 * (-1 = after the next event). On failure readers see old data for some seconds; log the error. Set
 * `late` to postpone a checkpoint if this loop iteration is already slow.
 */
int store_tend(struct store *s, bool late, int64_t *wait_ms, struct err *e) WARN_UNUSED;
/*
 * True if a checkpoint is due. A caller that writes continuously should then skip one event loop
 * iteration; otherwise the checkpoint slows down a later commit.
 */
bool store_checkpoint_due(struct store *s);

/* Group several writes into one transaction. Groups do not nest. */
int store_begin(struct store *s, struct err *e) WARN_UNUSED;
int store_commit(struct store *s, struct err *e) WARN_UNUSED;
void store_rollback(struct store *s);
/* Commit the group if `rc`, the result of its writes, is 0. Otherwise roll back and return -1. */
int store_end(struct store *s, int rc, struct err *e) WARN_UNUSED;

/* The value of "server_error" after a clean shutdown. */
#define STORE_STOPPED "the server was stopped, so nothing is watched: sudo systemctl start opsdeck"

/* Set a value about the server or the repo for clients to show: "estate", "repo", "branch",
 * "accepted", "unconfirmed", "incoming", "incoming_rewritten", "edits", "unpushed_ms",
 * "remote_error", "on_demand", "agent_seen", "agent_separated", "server_error", "frozen",
 * "channel_error", "exposed", "no_channel", "sweep_every_ms" or "sweep_next_ms". A NULL value
 * removes the key. */
int store_set(struct store *s, const char *key, const char *value, struct err *e) WARN_UNUSED;
/* Return a value written by store_set, or NULL if it is not set. Caller frees. */
char *store_get(struct store *s, const char *key);

/* Put a new fleet and check catalogue in force. Hosts that left are deleted with their findings;
 * each check that now applies to a host starts with a finding "not checked yet". `unchanged` is
 * NULL, or an array that is true for each host whose settings and checks are as before. */
int store_put_fleet(struct store *s, const struct fleet *f, const struct catalogue *c,
	const bool *unchanged, struct err *e) WARN_UNUSED;

/* Store a document of the accepted commit. `type` is "runbook" (name without .md), "memory",
 * "reference" (path below refs/), "policy" or "fleet". NULL text deletes the document. */
int store_put_doc(struct store *s, const char *type, const char *name, const char *text, size_t n,
	struct err *e) WARN_UNUSED;
/* Delete all documents of a type except `names`. */
int store_keep_docs(
	struct store *s, const char *type, const struct strs *names, struct err *e) WARN_UNUSED;

struct commit_row {
	char *id, *author, *subject, *body;
	int64_t at_ms;
	char *paths; /* changed files, one per line; NULL if they are not listed yet */
};
/* The last line of `paths`, if the commit has more files than are listed. */
#define COMMIT_PATHS_CUT "(not all files are listed: see git show)"
/* Add commits, newest first, on top of the stored log, or in its place. */
int store_add_log(struct store *s, const struct commit_row *rows, size_t n, bool replaces,
	struct err *e) WARN_UNUSED;
/* Set *id to the newest stored commit, or to NULL. Caller frees. */
int store_log_head(struct store *s, char **id, struct err *e) WARN_UNUSED;
/* Append the ids of the newest commits whose paths are not listed yet. */
int store_log_unlisted(struct store *s, size_t limit, struct strs *ids, struct err *e) WARN_UNUSED;
int store_log_paths(struct store *s, const char *id, const char *paths, struct err *e) WARN_UNUSED;

int store_sweep_start(struct store *s, int hosts, struct err *e) WARN_UNUSED;
int store_sweep_progress(struct store *s, int done, struct err *e) WARN_UNUSED;
/* Record the end of the sweep, which releases the notifications held back during the sweep. */
int store_sweep_end(struct store *s, int done, struct err *e) WARN_UNUSED;

/* Record that a host answered (`error` NULL) or why it could not be reached. ERR_MISSING if the
 * fleet has no such host. */
int store_put_host(struct store *s, const char *host, int64_t at_ms, const char *error,
	struct err *e) WARN_UNUSED;

/*
 * Store a new finding and the samples it was judged from. If the state changes, write a transition
 * with `cause` (may be NULL). Sets f->since_ms: since when the current state holds. ERR_MISSING if
 * the fleet has no such host.
 *
 * A worse state must be seen `fail_after` times in a row to replace the current finding, a better
 * state `recover_after` times. Until then the new finding is only pending. The first finding ever
 * replaces "not checked yet" immediately.
 */
int store_put_finding(struct store *s, struct finding *f, int fail_after, int recover_after,
	const char *cause, const struct sample *samples, size_t sample_count,
	struct err *e) WARN_UNUSED;
/*
 * Update a finding that stays ok, but skip the costly rewrite of its command output (samples).
 * Returns 1, and sets *until_ms to when the stored samples will be an hour old. Returns 0 if the
 * samples are too old, or store_put_finding is needed for another reason.
 */
int store_refresh_finding(
	struct store *s, struct finding *f, int64_t *until_ms, struct err *e) WARN_UNUSED;
/*
 * Mark a finding that is a drift or lacks a reference as being rechecked (CONDITION_CHECKING), with
 * this summary. The check's next result then takes effect immediately.
 */
int store_put_checking(struct store *s, const char *host, const char *check, const char *summary,
	struct err *e) WARN_UNUSED;
/* Confirm findings whose samples have not changed: set the findings' time to `at_ms`, and count one
 * more occurrence of any pending finding. A NULL `checks` means all checks of the host. */
int store_touch_findings(struct store *s, const char *host, const char *const *checks, size_t n,
	int64_t at_ms, struct err *e) WARN_UNUSED;

/* A proposal with everything that may be shown. The plan itself is kept in dir/plans/HASH, readable
 * by the server only. Members are empty until the proposal reaches the stage that sets them. */
struct proposal_row {
	struct snap_proposal p; /* p.id is NULL for a proposal that is not stored yet */
	long proposer_uid;
	char *reason;
	char *source;  /* the submitted proposal as JSON, with secrets replaced by their hash */
	char *review;  /* the proposal's review as JSON */
	char *shown;   /* SHA-256 of the review's text, in hex */
	char *verdict; /* the policy's verdict as JSON */
	struct binding binding;
	struct decision decision;
	struct outcome outcome;
};
void proposal_row_finish(struct proposal_row *r);
/* Write all fields of a proposal. A new proposal gets the next id, P-n. ERR_CONFLICT if the new
 * state may not follow the stored state (proposal_may_move). */
int store_put_proposal(struct store *s, struct proposal_row *r, struct err *e) WARN_UNUSED;
/* Read a proposal; the caller finishes *out. ERR_MISSING if it does not exist. */
int store_get_proposal(
	struct store *s, const char *id, struct proposal_row *out, struct err *e) WARN_UNUSED;
/* Change the state from `from` to `to`. ERR_CONFLICT if the proposal is in another state, or `to`
 * may not follow `from`. */
int store_set_proposal_state(struct store *s, const char *id, enum proposal_state from,
	enum proposal_state to, const char *note, struct err *e) WARN_UNUSED;
/* Tell readers whether the store is failing to take writes. This works on a full disk. */
void store_set_failing(struct store *s, bool failing);
/* Never give out the ids up to P-`highest` again. The server calls this at start with the ids in
 * the ops repo, in case the store was lost. */
int store_reserve_proposal_ids(struct store *s, int64_t highest, struct err *e) WARN_UNUSED;
/* Make all proposals expire now, except those that have begun to be applied. */
int store_expire_proposals(struct store *s, struct err *e) WARN_UNUSED;
/* List the proposals that expired at a time which has not come yet, unless they were made again. */
int store_expired_early(struct store *s, struct strs *ids, struct err *e) WARN_UNUSED;
/* Let an expired proposal wait again. This is the only move out of a final state. */
int store_reopen_proposal(struct store *s, const char *id, struct err *e) WARN_UNUSED;
/*
 * Delete the large texts (proposal_text) of withdrawn and expired proposals, except for the newest
 * `keep` and those that may yet be reopened. Titles and plan hashes remain.
 */
int store_drop_closed_texts(struct store *s, int keep, struct err *e) WARN_UNUSED;
/* List the plan hashes, sorted, of all proposals but the withdrawn and those expired for good. */
int store_plans(struct store *s, struct strs *out, struct err *e) WARN_UNUSED;
/*
 * Measure the space used by a uid's proposals that are waiting, or were created after since_ms and
 * closed without a decision. Sets *bytes to the size of the proposals' texts and appends the plan
 * hashes. `by_agent` selects either the proposals made as an agent, or all others.
 */
int store_undecided(struct store *s, long uid, bool by_agent, int64_t since_ms, int64_t *bytes,
	struct strs *plans, struct err *e) WARN_UNUSED;
/* Add or update the result of a step. ERR_MISSING if there is no such proposal. */
int store_put_step_run(
	struct store *s, const char *proposal, const struct step_run *r, struct err *e) WARN_UNUSED;

/* Append a row to the audit chain (see changes/audit.h) and set the row's seq and hash. The caller
 * frees the hash. */
int store_audit(struct store *s, struct audit_row *r, struct err *e) WARN_UNUSED;
/* Return the hash of the last audit row, or "" if there is none. Caller frees. */
char *store_audit_head(struct store *s);

/* Replace each summary and each list of causes that may quote a line of a crontab by what `fn`
 * returns for it. The store frees that. */
typedef char *store_rewrite_fn(void *arg, const char *text, bool is_summary);
int store_rewrite_quoted_jobs(
	struct store *s, store_rewrite_fn *fn, void *arg, struct err *e) WARN_UNUSED;
/* Delete old transitions, sweeps, series, finished proposals and audit rows. Call this often: it
 * works at most once an hour, and then deletes a limited number of rows. */
int store_prune(struct store *s, struct err *e) WARN_UNUSED;

#endif
