/*
 * A job is what the runner gets: the steps of a plan that follow each other on one host, with the
 * states that the review showed. A permit names the SHA-256 of its text:
 *
 *   job P-12-9f3a0c1d2b4e5f60-1 web1
 *   salt HEX
 *   window START END                   epoch seconds; missing unless the job is scheduled
 *   confirm 90 0                       missing if the job has no timer
 *   step file write /etc/motd          or "rollback ...": run it after the others were undone
 *   kind SHA256-OF-THE-SCRIPT
 *   timeout 30
 *   undoes 2                           a rollback step runs only if this step of the job has begun
 *   state SHA256-OF-THE-STATE          missing if it is not bound
 *   text SALT SHA256                   of the salt and the old text that the review showed
 *   fill AT FROM LENGTH ...            for each token in a file's data, see file_find_secrets
 *   changed 7,8 20,20 / 7,9            without these lines, the old and the new file are equal
 *   removed BASE64                     those lines of the old file, with tokens for secrets
 *   data BASE64                        see step_data; missing if the step has none
 *
 * An approver need not see the foldable lines of a file. The client checks `changed` and
 * `removed` against the review, and the host checks them against the file. So not even the server
 * can hide a change there.
 */
#ifndef OPSDECK_CONFIG_PROPOSAL_JOB_H
#define OPSDECK_CONFIG_PROPOSAL_JOB_H

#include <stdint.h>

#include "base/buf.h"
#include "base/err.h"
#include "base/hash.h"
#include "base/strs.h"
#include "model/proposal/review.h"

struct job_step {
	bool rollback;
	size_t undoes; /* for a rollback step, the number of the step that it undoes, from 1 */
	char *words;   /* the step as one line; see step_words */
	char type[SHA256_HEX];
	int64_t seconds;
	char state[SHA256_HEX];		       /* hash of the object's state at the review; or "" */
	char *text, *fill, *changed, *removed; /* optional lines of the job format above; or NULL */
	bool has_data;
	struct buf data;
};

struct job {
	char *name, *host;
	char salt[SHA256_HEX]; /* random, so that the job's logged hash cannot confirm guesses */
	int64_t window_start, window_end; /* when the host accepts the job; 0 = at any time */
	/* Seconds until the host undoes the job, unless confirmed or extended; 0 = never. */
	int64_t confirm_seconds;
	bool outlasts_boot; /* if false, a reboot rolls the job back immediately */
	struct job_step *steps;
	size_t step_count, step_cap;
};

void job_finish(struct job *j);
void job_encode(struct buf *out, const struct job *j);
/* Parse a job. ERR_INPUT unless job_encode would write the same text. Always free *out. */
int job_decode(struct job *out, const char *text, size_t n, struct err *e) WARN_UNUSED;

/* Add a heading to the review for the step with this number, or for that step's rollback. */
void job_review_head(
	struct review *v, bool rollback, size_t number, const char *host, const char *words);
/* Like job_review_head, for several steps that share one heading. */
void job_review_heads(
	struct review *v, bool rollback, const char *numbers, const char *hosts, const char *words);
/* Parse a step's heading in a review: return the step's text, and set *rollback, *number and *host
 * (caller frees). Returns NULL if the line is not such a heading. */
const char *job_review_read_head(
	const struct review_line *l, bool *rollback, size_t *number, char **host);
/* Add all lines of a step's data, as a difference from `old`. Either may be NULL. */
void job_review_data(struct review *v, const char *old, size_t old_len, const char *data,
	size_t data_len, bool foldable);
/* Return a file step's changed line ranges; NULL if the review can hide no lines. Caller frees. */
char *job_review_changed(const struct review *v, size_t at);
/* True if the review has a step that fetches this secret. */
bool job_review_fetches(const struct review *v, const char *name);
/*
 * ERR_REFUSED unless the review shows each step of the job, in this order and with all of its data,
 * and the host will verify all hidden lines. A rollback step must undo the step that was shown.
 * `used` has a flag for each line of the review. Matched steps are flagged, so that no other job
 * can claim the same steps. A fetched secret is not shown, and must equal its value in `secrets`.
 */
int job_check_review(const struct job *j, const struct review *v, const struct strmap *secrets,
	bool *used, struct err *e) WARN_UNUSED;

#endif
