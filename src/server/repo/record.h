/*
 * Write a commit to the ops repo: the changed files, the record changes/YYYY/ID.yml, and a message
 * with trailers. The server uses this module only through commit.h, which decides when to commit.
 */
#ifndef OPSDECK_SERVER_REPO_RECORD_H
#define OPSDECK_SERVER_REPO_RECORD_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"
#include "model/proposal/change.h"
#include "io/git/repo.h"

struct doc;

/* What to commit. All pointers are borrowed. NULL members produce no trailer. */
struct commit_spec {
	const char *title;
	const struct decision *decision; /* who decided and why; only a merge may lack the reason */
	const char *runbook;
	const struct strs *hosts;
	const char *parent; /* id of the commit at which the branch must still be */
	const struct repo_change *paths;
	size_t path_count;
	const char *take, *merge; /* ids of unaccepted commits to include; or NULL */

	/* These members are set only when committing the record of a proposal. */
	const char *proposal; /* the proposal's id, such as "P-12" */
	const char *plan;     /* the plan's SHA-256, in hex */
	const char *proposed_by;
	int64_t proposed_ms;
	const struct doc *proposal_doc; /* the proposal's steps of all types, without secrets */
	enum proposal_state state;
	const char *verified;	       /* result of the verification, such as "3 of 3" */
	const struct outcome *outcome; /* the change's results; NULL before applying */

	/* Callers leave the members below for commit_make to set. */
	const char *audit; /* the latest hash in the audit log's chain */
	int64_t at_ms;
	const struct repo_person *author; /* the author; NULL for the user in git's config */
	bool must_sign;			  /* true if the commit needs its author's signature */
	const char *signed_commit;	  /* the commit as signed by the client; or NULL */
	size_t signed_len;
	repo_announce_fn *announce; /* see struct repo_commit_spec */
	void *announce_arg;
};

struct commit_written {
	char commit[REPO_ID_HEX];
	bool needs_signature; /* true if nothing was committed, as the author must sign first */
	bool already;	      /* true if the proposal was committed before, so no commit was made */
	bool alone;	      /* true if the commit has the expected parent, and only this change */
	struct strs left;     /* "PATH: why": files not updated in the work tree or index */
};
void commit_written_finish(struct commit_written *r);

/* ERR_REFUSED if a command in a proposal's doc holds a secret, such as `--password hunter2`. */
int record_scan_commands(const struct doc *d, struct err *e) WARN_UNUSED;

/* Check everything that could make commit_write fail, without committing: blank or missing texts
 * (ERR_INPUT), secrets (ERR_REFUSED), no author (ERR_MISSING), a moved
 * branch, dirty or staged files, or a commit that already claims this proposal (ERR_CONFLICT). */
int commit_preflight(struct repo *r, const struct commit_spec *spec, struct err *e) WARN_UNUSED;

/*
 * Commit at most once: if one of the last 1000 commits has the same Proposal and Plan trailers and
 * content, return that commit. ERR_CONFLICT if the proposal was committed with another plan or
 * content. The caller finishes *out, which is empty after a failure.
 */
int commit_write(struct repo *r, const struct commit_spec *spec, struct commit_written *out,
	struct err *e) WARN_UNUSED;

/*
 * Build the commit object for its author to sign. Then call commit_write with the same spec and the
 * signed commit. Also ERR_CONFLICT if the commit exists already, and so needs no signature. The
 * caller finishes *out, but only after success.
 */
int commit_unsigned(struct repo *r, const struct commit_spec *spec, struct repo_unsigned *out,
	struct err *e) WARN_UNUSED;

/* Find the highest N in changes/YYYY/P-N.yml, or 0, so that a new store reuses no id. */
int record_highest_id(struct repo *r, const char *commit, int64_t *out, struct err *e) WARN_UNUSED;

/* ---- commit_text.c ---- */

/* Append a commit message: subject, reason and trailers. A line of the reason that could pass for
 * one of our trailers, or end the message early, is quoted with "> ". */
void commit_message(struct buf *out, const struct commit_spec *spec);
/* Append a change's record. The output must be reproducible, since commit_write compares bytes. */
void record_yaml(struct buf *out, const struct commit_spec *spec);
/* Return a path like "changes/2026/P-12.yml", with the decision's year in UTC. Caller frees. */
char *record_path(const struct commit_spec *spec);
/* Return the value of a trailer in a commit message, or NULL. The caller frees the result. */
char *commit_trailer(const char *message, const char *key);
/* Return the name that `host` has after these commits, which are newest first. Caller frees. */
char *renamed_host(const char *host, const struct repo_commit *log, size_t count);
/* The same for a path in the ops repo. A rename moves a host's references and its boundary. */
char *renamed_path(const char *path, const struct repo_commit *log, size_t count);

#endif
