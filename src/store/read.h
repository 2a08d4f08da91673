/*
 * src/store/ keeps findings, metrics, proposals and the audit log in one SQLite file. schema.sql
 * has the tables, and only the server writes them: read write.h next. The code of both headers is
 * in findings/ and changes/.
 *
 * These functions read the store. Any number of processes may read, with or without a running
 * server, and never block the server. The caller frees each result with the function of its type
 * (finding_finish, samples_free, ...).
 *
 * The functions fail with ERR_MISSING if there is no store yet, ERR_CONFLICT if the store has
 * another schema, and otherwise if the database does (io/db/db.h). Unless a function says
 * otherwise, a failure leaves nothing to free, but a list of strings may have grown.
 */
#ifndef OPSDECK_STORE_READ_H
#define OPSDECK_STORE_READ_H

#include <stddef.h>
#include <stdint.h>

#include "base/cleanup.h"
#include "base/err.h"
#include "base/strs.h"
#include "model/finding/sample.h"
#include "model/finding/series.h"
#include "model/snapshot.h"
#include "store/write.h"

struct reader;

/* `dir` is the store's directory. ERR_MISSING if there is no store yet. If the store is deleted and
 * created again later, the reader opens the new store automatically. */
int reader_open(struct reader **out, const char *dir, struct err *e) WARN_UNUSED;
void reader_close(struct reader *r);
DEFINE_CLEANUP(struct reader, reader_close)

/* Return the sequence number of the last write, or -1. This is a cheap test for changes. */
int64_t reader_seq(const struct reader *r);

/* Read a consistent snapshot of the store. The findings lack facts and diffs. */
int reader_snapshot(struct reader *r, struct snapshot **out, struct err *e) WARN_UNUSED;
/*
 * Replace *snap, which may be NULL, by the current state. Only the hosts that were written since
 * are read, unless the fleet, the catalogue or the store itself was replaced. One call reads the
 * details of at most `hosts` hosts for the first time; call again while hosts_pending is not 0.
 * After an error *snap can still be shown. Either way, pointers into *snap become invalid.
 */
int reader_update(
	struct reader *r, struct snapshot **snap, size_t hosts, struct err *e) WARN_UNUSED;
/* Read one finding in full. ERR_MISSING if there is none. */
int reader_finding(struct reader *r, const char *host, const char *check, struct finding *out,
	struct err *e) WARN_UNUSED;
/* Read the latest command output (samples) of a finding, redacted. */
int reader_samples(struct reader *r, const char *host, const char *check, struct sample **out,
	size_t *n, struct err *e) WARN_UNUSED;
/* Read the history of metrics. A NULL `host` or `check` means all hosts or all checks. */
int reader_series(struct reader *r, const char *host, const char *check, struct series **out,
	size_t *n, struct err *e) WARN_UNUSED;
/* The same, but each only as far back as forecast_needs_from says. */
int reader_trends(struct reader *r, const char *host, const char *check, struct series **out,
	size_t *n, struct err *e) WARN_UNUSED;
/* Like these, but without a list: fn gets each series, in no order, and may take its members. */
struct series_query {
	struct strs hosts; /* borrowed; none for all */
	const char *check;
	bool only_trends;
	void (*fn)(void *arg, struct series *s);
	void *arg;
};
int reader_each_series(
	struct reader *r, const struct series_query *wanted, struct err *e) WARN_UNUSED;
/* Read the history of state changes, newest first. A NULL `host` or `check` matches all. */
int reader_transitions(struct reader *r, const char *host, const char *check, size_t limit,
	struct transition **out, size_t *n, struct err *e) WARN_UNUSED;

/* Something that a check has found in a host's logs, or has seen change. The host can forge it. */
struct host_event {
	int64_t id, at_ms;
	char *host, *check, *text;
};
void host_event_finish(struct host_event *x);
void host_events_free(struct host_event *v, size_t n);
/* Read a host's newest events. */
int reader_events(struct reader *r, const char *host, size_t limit, struct host_event **out,
	size_t *n, struct err *e) WARN_UNUSED;

/* Add to a snapshot the old proposals that it has left out. Pointers to its proposals become
 * invalid. */
int reader_all_proposals(struct reader *r, struct snapshot *s, struct err *e) WARN_UNUSED;
/* The same for one proposal, if it is left out. It stays after updates, until the next call. */
int reader_keep_proposal(
	struct reader *r, struct snapshot *s, const char *id, struct err *e) WARN_UNUSED;
/* Read a proposal by its id. ERR_MISSING if it does not exist. */
int reader_proposal(
	struct reader *r, const char *id, struct proposal_row *out, struct err *e) WARN_UNUSED;
/*
 * List the changes whose first command ran after since_ms, with the hosts that each change reached.
 * Free with applied_changes_free.
 */
int reader_applied(struct reader *r, int64_t since_ms, struct applied_change **out, size_t *n,
	struct err *e) WARN_UNUSED;
/* List the started steps of a proposal, in the order in which they started. */
int reader_step_runs(struct reader *r, const char *id, struct step_run **out, size_t *n,
	struct err *e) WARN_UNUSED;

/* List the silences in force for a finding; for a host if `check` is NULL; for all hosts if `host`
 * is NULL too. The list is sorted by end time. Free with silences_free. */
int reader_silences(struct reader *r, const char *host, const char *check, struct silence **out,
	size_t *n, struct err *e) WARN_UNUSED;
/* Read a silence by its id. ERR_MISSING if it does not exist or has ended. */
int reader_silence(struct reader *r, int64_t id, struct silence *out, struct err *e) WARN_UNUSED;

/* Append "NAME: TEXT" for each note in force on a finding. With `check` NULL, for each note that
 * names the host or one of its groups. Names have no colon. */
int reader_notes(struct reader *r, const char *host, const char *check, int64_t now_ms,
	struct strs *out, struct err *e) WARN_UNUSED;

/* The last question that the agent was asked about a finding, and the agent's answer. */
struct agent_answer {
	char *host, *check;
	char *who, *question; /* who asked the agent, and the question, which may be "" */
	char *text;	      /* the agent's untrusted answer; NULL while the agent is working */
	char *problem;	      /* why the answer is missing or incomplete; or NULL */
	int64_t at_ms;	      /* time of the answer, or else of the question */
};
void agent_answer_finish(struct agent_answer *a);
/* Read the agent's answer about a finding. ERR_MISSING if the agent was never asked. */
int reader_answer(struct reader *r, const char *host, const char *check, struct agent_answer *out,
	struct err *e) WARN_UNUSED;

/* A document that store_put_doc wrote; ERR_MISSING if there is none. */
int reader_doc(struct reader *r, const char *type, const char *name, char **out,
	struct err *e) WARN_UNUSED;
/* The names of all documents of a type, sorted. */
int reader_docs(struct reader *r, const char *type, struct strs *out, struct err *e) WARN_UNUSED;
/* Read the commits whose id begins with `id`, newest first. To search them, see past.h. */
int reader_log(struct reader *r, const char *id, struct commit_row **out, size_t *n,
	struct err *e) WARN_UNUSED;
void commit_row_finish(struct commit_row *c);
void commit_rows_free(struct commit_row *rows, size_t n);

/* Audit rows after row `after`, oldest first. */
int reader_audit(struct reader *r, int64_t after, size_t limit, struct audit_row **out, size_t *n,
	struct err *e) WARN_UNUSED;
/* Read the newest `limit` audit rows, oldest first. Free with audit_rows_free. */
int reader_audit_last(struct reader *r, size_t limit, struct audit_row **out, size_t *n,
	struct err *e) WARN_UNUSED;
/* Read the latest audit row that records a lost or restored store. *n is 0 if there is none. */
int reader_audit_restart(
	struct reader *r, struct audit_row **out, size_t *n, struct err *e) WARN_UNUSED;
/*
 * Recompute the audit chain. ERR_CONFLICT names the first row that does not match. Else sets the
 * number of rows, including the expired ones, and the last hash (caller frees).
 */
int reader_audit_verify(struct reader *r, int64_t *rows, char **head, struct err *e) WARN_UNUSED;
/*
 * Set *seq to the audit row with this hash, or to 0. Commits record such a hash, which reveals an
 * audit log that was truncated or replaced by an older copy.
 */
int reader_audit_find(struct reader *r, const char *hash, int64_t *seq, struct err *e) WARN_UNUSED;

/* True if the directory has a store. */
bool store_exists(const char *dir);
/* Fail if the database in the directory is damaged, or of an unusable version (ERR_CONFLICT). */
int store_verify(const char *dir, struct err *e) WARN_UNUSED;
/* Make a consistent copy of the store in the directory `from` in the directory `to`. A server may
 * be running. ERR_MISSING if there is no store. */
int store_back_up(const char *from, const char *to, struct err *e) WARN_UNUSED;

#endif
