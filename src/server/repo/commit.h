/*
 * src/server/repo/ decides what is committed, adopted (adopt.h) and accepted, and when the server
 * fetches and pushes (remote.h). Read accepted.h next.  This is the only interface through which
 * the server commits to the ops repo: the record of a change, an adoption, an exception, a note, an
 * edited file, or a merge of what others have pushed.
 */
#ifndef OPSDECK_SERVER_REPO_COMMIT_H
#define OPSDECK_SERVER_REPO_COMMIT_H

#include "base/err.h"
#include "server/repo/record.h"

struct doc;
struct req;
struct server_core;

/* Read an operator's decision from a request: sender, time, git identity, reason, and the runbook
 * steps ticked off. ERR_INPUT if any is malformed. The caller always finishes *out. */
int decision_from_request(struct decision *out, const struct req *r, struct err *e) WARN_UNUSED;

/* Fail unless the steps that the operator ticked off are in the runbook, in that order. */
int commit_check_ticked(struct server_core *core, const char *runbook, const struct strs *ticked,
	struct err *e) WARN_UNUSED;
/*
 * Fail if the commit cannot be made now, for example because other commits wait to be accepted
 * (ERR_CONFLICT), or because the ops repo would become invalid.
 */
int commit_check(struct server_core *core, struct commit_spec spec, struct err *e) WARN_UNUSED;

struct commit_result {
	struct commit_written made; /* the new commit; the id is "" if nothing was committed */
	struct doc *offer; /* the response that asks the operator to sign the commit; or NULL */
};
void commit_result_finish(struct commit_result *r);

/*
 * Validate, commit, accept and push. ERR_BUSY while a change is being applied, except for a
 * proposal's record; ERR_CONFLICT if the remote has new commits. If the remote must be fetched
 * first, this fails and the request is handled again, so handlers must change nothing before this
 * call. If the author signs commits, the first call returns the commit for the client to sign;
 * ERR_REFUSED unless the request `r` is the author's. The caller finishes *out even on error: the
 * commit may exist without being accepted.
 */
int commit_make(struct commit_result *out, struct server_core *core, struct req *r,
	struct commit_spec spec, struct err *e) WARN_UNUSED;

/* commit_make in two steps: commit_begin validates and commits, then commit_end accepts and pushes.
 * If the event loop runs in between, call core_hold first to keep other commits out. */
int commit_begin(struct commit_result *out, struct server_core *core, struct req *r,
	struct commit_spec spec, struct err *e) WARN_UNUSED;
int commit_end(const struct commit_result *result, struct server_core *core, struct req *r,
	struct err *e) WARN_UNUSED;

/* Commit one file on top of the accepted commit, with the request's sender as the author. The
 * caller finishes *out, also after an error. */
int commit_file(struct commit_result *out, struct req *r, const char *path, const char *content,
	const char *title, const char *reason, struct err *e) WARN_UNUSED;

/* Respond with the commit to sign, or with {commit, left}; `left` lists files not checked out. */
void commit_answer(struct req *r, struct commit_result *result);

#endif
