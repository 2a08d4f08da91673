/*
 * Commit a change to the ops repo: the files it changes, its record changes/YYYY/ID.yml, and a
 * message with trailers.
 */
#ifndef OPSDECK_CHANGE_RECORD_H
#define OPSDECK_CHANGE_RECORD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"
#include "port/repo/repo.h"

struct doc;

/* All borrowed. A trailer is left out where its value is NULL. */
struct record_spec {
	const char *proposal;	  /* "P-12"; NULL: no proposal (adopt), so no record file */
	const char *title;	  /* the subject of the commit */
	const char *rationale;	  /* why the operator wants it; not blank */
	const char *rationale_by; /* who wrote that, if not the approver alone; or NULL */
	const char *runbook;
	const struct doc *ticked; /* a list of its steps that the approver ticked; or NULL */
	const char *plan;	  /* sha256 hex; required with a proposal */
	const char *proposed_by, *approved_by;
	const char *identity;	 /* the logins, if they were personal; or NULL */
	const struct doc *first; /* the first of two approvals: {by, at_ms, rationale}; or NULL */
	const char *rule, *rule_commit; /* if the policy approved: its rule, and the promotion */
	const struct strs *hosts;
	const char *verified;			/* "3 of 3", "no: ..." */
	const char *audit;			/* head of the audit chain */
	const char *state;			/* for the record: "verified", "rolled-back", ... */
	const struct doc *proposal_doc;		/* steps, verify, rollback, without secrets */
	const struct doc *outcome;		/* NULL if not applied yet */
	int64_t proposed_ms, decided_ms, at_ms; /* at_ms is the time of the commit */
	const char *parent;			/* the accepted commit; the branch must be there */
	const struct repo_change *paths;
	size_t path_count;
	const struct repo_person *author; /* NULL: user.name and user.email of the git config */
	bool must_sign;			  /* the author signs: record_commit needs signed_commit */
	const char *signed_commit;	  /* what the author made of record_unsigned; or NULL */
	size_t signed_len;
};

struct record_result {
	char commit[REPO_ID_HEX];
	bool needs_signature; /* nothing was committed yet */
	bool already;	      /* the commit existed: found by its Proposal and Plan trailers */
	bool alone;	      /* it follows the spec's parent, and changes nothing but this */
	struct strs left;     /* "PATH: why": files not updated in the work tree or index */
};
void record_result_finish(struct record_result *r);

/* ERR_REFUSED if a command in a proposal's doc holds a secret, such as `--password hunter2`. */
int record_scan_commands(const struct doc *d, struct err *e) WARN_UNUSED;

/* Check everything that could make record_commit fail, without committing: blank or missing texts
 * (ERR_INPUT), secrets (ERR_REFUSED), no author (ERR_MISSING), a moved
 * branch, dirty or staged files, or a commit that already claims this proposal (ERR_CONFLICT). */
int record_preflight(struct repo *r, const struct record_spec *spec, struct err *e) WARN_UNUSED;

/* Commit at most once: if one of the last 1000 commits has the same Proposal and Plan trailers and
 * content, return that one. ERR_CONFLICT if it has another plan or content. */
int record_commit(struct repo *r, const struct record_spec *spec, struct record_result *out,
	struct err *e) WARN_UNUSED;

/* Give the commit to its author to sign it. Then call record_commit with the same spec and the
 * signed one. Also ERR_CONFLICT if the commit exists already: then it needs no signature. */
int record_unsigned(struct repo *r, const struct record_spec *spec, struct repo_unsigned *out,
	struct err *e) WARN_UNUSED;

/* The highest N of changes/YYYY/P-N.yml, or 0. After the loss of the store it keeps ids unique. */
int record_highest_id(struct repo *r, const char *commit, int64_t *out, struct err *e) WARN_UNUSED;

/* The value of a trailer in the last paragraph of a commit message; heap, NULL if missing. */
char *record_trailer(const char *message, const char *key);

#endif
