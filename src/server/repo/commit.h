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

/* Fill in who sent the request and when, their git identity, and the arguments `reason` and
 * `ticked`. ERR_INPUT if one is malformed. The caller finishes *out, also after an error. */
int decision_from_request(struct decision *out, const struct req *r, struct err *e) WARN_UNUSED;

/* Fail unless the steps that the operator ticked off are in the runbook, in that order. */
int commit_check_ticked(struct server_core *core, const char *runbook, const struct strs *ticked,
	struct err *e) WARN_UNUSED;
/*
 * Fail if the commit cannot be made now: commit_preflight or commit_check_ticked fails, other
 * commits wait to be accepted (ERR_CONFLICT), or the ops repo would become invalid.
 */
int commit_check(struct server_core *core, struct commit_spec spec, struct err *e) WARN_UNUSED;

struct commit_result {
	struct commit_written made; /* made.commit is "" if nothing was committed */
	struct doc *offer; /* the response that asks the operator to sign the commit; or NULL */
};
void commit_result_finish(struct commit_result *r);

/*
 * Check, commit, accept and push. Only the record of a proposal can be committed while a change is
 * being applied (ERR_BUSY), and nothing while the remote has new commits (ERR_CONFLICT).  If the
 * remote was not fetched for `r`, this fails, and the server calls the handler again when it has
 * been. So a handler must change nothing before it calls this.  If the operator who decided signs
 * commits, and `r` is theirs, the first call gives an offer: the client signs it and repeats the
 * request. ERR_REFUSED if `r` is NULL or somebody else's.  The caller finishes *out, also after an
 * error: the commit may exist, but not be accepted.
 */
int commit_make(struct commit_result *out, struct server_core *core, struct req *r,
	struct commit_spec spec, struct err *e) WARN_UNUSED;

/* The two halves of commit_make: check and commit; then, if that has succeeded, accept and push.
 * Whoever lets the loop run between them must hold the server, so that no other commit is made. */
int commit_begin(struct commit_result *out, struct server_core *core, struct req *r,
	struct commit_spec spec, struct err *e) WARN_UNUSED;
int commit_end(const struct commit_result *result, struct server_core *core, struct req *r,
	struct err *e) WARN_UNUSED;

/* commit_make for one file, on the accepted commit, in the name of the request's sender. The caller
 * finishes *out, also after an error. */
int commit_file(struct commit_result *out, struct req *r, const char *path, const char *content,
	const char *title, const char *reason, struct err *e) WARN_UNUSED;

/* Respond with the commit to sign, or with {commit, left}; `left` lists files not checked out. */
void commit_answer(struct req *r, struct commit_result *result);

#endif
