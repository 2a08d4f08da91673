/*
 * Private declarations of src/store/: the reader and writer handles, transactions, and conversion
 * of rows to the structs of src/model/. Unless noted, functions fail only on database errors.
 */
#ifndef OPSDECK_STORE_INTERNAL_H
#define OPSDECK_STORE_INTERNAL_H

#include <stdint.h>

#include "base/err.h"
#include "base/mem.h"
#include "io/db/db.h"
#include "store/read.h"
#include "store/write.h"

/* ---- handle.c ---- */

struct reader {
	char *dir, *path;
	struct db *db; /* the database; NULL while there is no store */
};

/* Return the database, reopened if the store was replaced. NULL on error. A single statement sees a
 * consistent state; put db_begin and db_rollback around several statements. The reader owns the
 * handle. */
struct db *reader_db(struct reader *r, struct err *e) WARN_UNUSED;

struct replica;

/* An empty file, which needs no space, says that the store is out of date. */
#define STORE_FAILING_NAME "store.failing"

struct store {
	bool failing; /* true if the file STORE_FAILING_NAME may exist */
	struct db *db;
	struct replica *replica; /* the store's copy that other users read; may be NULL */
	const struct log *log;	 /* where state changes are logged; may be NULL */
	const struct clock *clock;
	char *dir;
	int lock_fd, seq_fd;
	int64_t seq;		    /* sequence number of the last committed transaction */
	int64_t announced;	    /* last sequence number published to readers */
	int64_t tended;		    /* the store's sequence number at the last maintenance run */
	int64_t changes_before;	    /* db_total_changes when the transaction began */
	int64_t folds, fold_minute; /* hosts downsampled in this transaction, and in which minute */
	bool in_group;		    /* true between store_begin and store_commit */
};

/* Begin a write: a transaction, or a savepoint if store_begin has opened a transaction. */
int write_begin(struct store *s, struct err *e) WARN_UNUSED;
/* End a write: commit if rc is 0, else roll back. Returns 0 only if the write succeeded. */
int write_end(struct store *s, int rc, struct err *e) WARN_UNUSED;
/* Run one SQL statement as a complete write, from write_begin to write_end. */
int write_run(struct store *s, const char *sql, const struct db_arg *args, size_t n,
	struct err *e) WARN_UNUSED;

/* The functions below are called between write_begin and write_end. */

/* Increment a counter and put the new value, which starts at 1, in *out. */
int write_count(struct store *s, const char *counter, int64_t *out, struct err *e) WARN_UNUSED;
/* Like store_set, but within a write that has already begun. */
int write_value(struct store *s, const char *key, const char *value, struct err *e) WARN_UNUSED;

/* ---- changes/audit.c ---- */

/* Delete up to `limit` expired rows from the start of the audit log. */
int write_audit_pruned(struct store *s, int64_t now_ms, int limit, struct err *e) WARN_UNUSED;

/* ---- findings/: finding.c, sample.c, series.c, transition.c ---- */

/* Maximum age and number of the stored state changes of findings. */
#define TRANSITIONS_MS ((int64_t)180 * 86400 * 1000)
#define TRANSITIONS_MAX 200000

/* Recompute a host's state from the findings and any connection error. Ignores an unknown host. */
int write_host_state(struct store *s, const char *host, int64_t at_ms, struct err *e) WARN_UNUSED;
/* Tell readers that the host has changed. */
int stamp_host(struct store *s, const char *host, struct err *e) WARN_UNUSED;
/* Return the id for a new row of `finding`. */
int write_finding_id(struct store *s, const char *check, int64_t *out, struct err *e) WARN_UNUSED;
/* Replace the stored command output (samples) of a finding. */
int write_samples(struct store *s, const struct finding *f, const struct sample *samples, size_t n,
	struct err *e) WARN_UNUSED;
/* Add a finding's metrics to their history. `before` is the last result's metrics, packed; or NULL.
 */
int write_series(
	struct store *s, const struct finding *f, const char *before, struct err *e) WARN_UNUSED;
/* The hourly points of a host's metrics from the full hour `from_s` on. The caller frees *out with
 * series_list_free, also after a failure. */
int read_hours(struct db *d, const char *host, int64_t from_s, struct series **out, size_t *n,
	struct err *e) WARN_UNUSED;
/* Downsample the per-minute metrics of at most one host to hourly and daily points. */
int write_folded(struct store *s, int64_t now_ms, struct err *e) WARN_UNUSED;
/* Add a change of state, from `from` to that of the finding, to the history. */
int write_transition(struct store *s, const struct finding *f, enum finding_state from,
	const char *cause, struct err *e) WARN_UNUSED;

/* Store the events among a finding's values, which are from the time at_ms. Do not call this for
 * a pending finding: its check would see the same change again, at a later time. */
int write_events(struct store *s, const char *host, const char *check, const char *values,
	int64_t at_ms, struct err *e) WARN_UNUSED;

/* Apply the exceptions in force to the current finding. `cause` explains any change of state. */
int write_excepted(struct store *s, const char *host, const char *check, const char *cause,
	struct err *e) WARN_UNUSED;

/* ---- findings/: silence.c, silence_effect.c ---- */

/* Read all silences in force, or one by its id. The caller frees *out. */
int read_silences(struct db *d, struct silence **out, size_t *n, struct err *e) WARN_UNUSED;
int read_silence(struct db *d, int64_t id, struct silence *out, struct err *e) WARN_UNUSED;
/* Recompute which hosts and checks the silences and exceptions cover, after a fleet change. */
int write_silenced(struct store *s, struct err *e) WARN_UNUSED;
/* Mark a silence as ended and as covering nothing. The findings' states stay unchanged. */
int write_silence_end(struct store *s, int64_t id, const char *why, struct err *e) WARN_UNUSED;
/* Mark the hosts that a silence covers as changed, so that readers reload them. */
int write_silence_stamp(struct store *s, int64_t id, struct err *e) WARN_UNUSED;
/* End a finding's silence, if any. */
int write_finding_silence_end(struct store *s, const char *host, const char *check, const char *why,
	struct err *e) WARN_UNUSED;
/* End a finding's silence if there are new causes, or shorten the silence if the finding is ok. */
int update_finding_silence(struct store *s, const struct finding *f, struct err *e) WARN_UNUSED;
/*
 * Apply the active exceptions to a finding's state. Set *covered (caller frees) to the finding's
 * problems that the exceptions accept, or NULL.
 */
int read_excepted(struct db *d, struct finding *f, char **covered, struct err *e) WARN_UNUSED;

/* ---- rows ---- */

/* Append the first column of all rows to a list. */
int read_strs(struct strs *out, struct db *d, const char *sql, const struct db_arg *args, size_t n,
	struct err *e) WARN_UNUSED;
/*
 * Read all rows of a query into a new array, and end the query. `read_row` fills one element. On
 * failure, `free_rows` releases the elements, the array is empty, and the result is -1.
 */
#define READ_ROWS(out, n, query, read_row, free_rows, e)                                           \
	__extension__({                                                                            \
		struct db_rows *rows_ = (query);                                                   \
		size_t cap_ = 0;                                                                   \
		int rc_;                                                                           \
                                                                                                   \
		*(out) = NULL;                                                                     \
		*(n) = 0;                                                                          \
		while (db_next(rows_, e))                                                          \
			read_row(rows_, ARR_ADD(*(out), *(n), cap_));                              \
		rc_ = db_end(rows_);                                                               \
		if (rc_ != 0) {                                                                    \
			free_rows(TAKE(*(out)), *(n));                                             \
			*(n) = 0;                                                                  \
		}                                                                                  \
		rc_;                                                                               \
	})

/* The state named in a column; FINDING_UNKNOWN if this version does not know the name. */
enum finding_state row_state(struct db_rows *q, int col);

/* An SQL condition for a row of `silence` that has not begun yet. */
#define SQL_BEGINS_LATER "(kind='hosts' AND until_ms>due_ms)"
/* SQL conditions that test whether a row of `finding j` is silenced. IN keeps its cursor from row
 * to row, so it rules out most hosts far quicker than the subquery. */
#define SQL_SILENCED_BY(condition)                                                                 \
	"CASE WHEN j.host IN (SELECT host FROM silenced)"                                          \
	" THEN EXISTS(SELECT 1 FROM silenced WHERE host=j.host AND " condition ") ELSE 0 END"
#define SQL_SILENCED SQL_SILENCED_BY("kind='finding' AND check_name=j.check_name")
#define SQL_HOST_SILENCED SQL_SILENCED_BY("kind='hosts' AND +check_name IN ('', j.check_name)")

/* Look up a column of `detail` only for findings that are not ok, to save time. */
#define SQL_DETAIL_IF_BAD(what)                                                                    \
	"CASE WHEN j.state<>'ok' THEN (SELECT " what " FROM detail WHERE id=j.id) END"
#define SQL_CAUSES SQL_DETAIL_IF_BAD("causes")
#define SQL_DIFFERS SQL_DETAIL_IF_BAD("diff IS NOT NULL")

#define FINDING_COL_COUNT 22
#define FINDING_COLS                                                                               \
	"j.host, j.check_name, j.state, j.cond, j.summary, j.metrics, j.items, j.added, "          \
	"j.removed,"                                                                               \
	" j.fingerprint, j.at_ms, j.since_ms, j.valid_until_ms, j.every_ms, "                      \
	"j.excepted, " SQL_SILENCED ", " SQL_HOST_SILENCED ", " SQL_CAUSES ", " SQL_DIFFERS        \
	", j.host_values, j.after_change, CASE WHEN j.after_change THEN"                           \
	" (SELECT json_extract(outcome, '$.revertible') FROM proposal WHERE n=j.after_change) END"
/* Read a finding from a row, without facts and diff. Free *out with finding_finish. */
void row_finding(struct db_rows *q, struct finding *out);

#define SNAP_PROPOSAL_COL_COUNT 13
#define SNAP_PROPOSAL_COLS                                                                         \
	"n, title, proposer, runbook, plan, state, hosts, created_ms, expires_ms, moved_ms, note," \
	" commit_id, question"
/* Read a proposal from a row. The caller frees the members of *out. */
void row_snap_proposal(struct db_rows *q, struct snap_proposal *out);

/* The same with all that lists show, except the findings. */
#define LISTED_PROPOSAL_COLS                                                                       \
	SNAP_PROPOSAL_COLS                                                                         \
	", full_id, CASE WHEN state<>'rolled-back' THEN 0"                                         \
	" WHEN json_valid(outcome) THEN json_array_length(outcome, '$.undone') END,"               \
	" CASE WHEN state<>'outdated' THEN 0"                                                      \
	" WHEN json_valid(decision) THEN json_extract(decision, '$.cancelled') END,"               \
	" (SELECT name FROM topic WHERE proposal=n AND kind='agent'),"                             \
	" CASE WHEN state<>'committed' THEN 0"                                                     \
	" WHEN json_valid(outcome) THEN json_extract(outcome, '$.revertible') END,"                \
	" shown ISNULL AND note NOTNULL"
void row_listed_proposal(struct db_rows *q, struct snap_proposal *out);

#define TRANSITION_COLS "at_ms, host, check_name, was, became, summary, cause, id"
void row_transition(struct db_rows *q, struct transition *out);
#define EVENT_COLS "id, at_ms, host, check_name, text"
void row_event(struct db_rows *q, struct host_event *out);
#define COMMIT_COL_COUNT 6
#define COMMIT_COLS "id, author, subject, body, at_ms, paths"
void row_commit(struct db_rows *q, struct commit_row *out);

/* Return the number in a proposal id such as "P-12", or -1 for an invalid id. */
long long proposal_number(const char *id);

#endif
