/*
 * A review: the text that an operator reads before approving a proposal, adopting references or
 * accepting commits. All three work alike. The server answers with {review, review_hash}: the lines
 * and their hash. The client checks the hash and shows it (fold_review.h). The request that agrees
 * names `review_hash`, and the server acts only if that is still the hash of what it would do.
 */
#ifndef OPSDECK_CONFIG_PROPOSAL_REVIEW_H
#define OPSDECK_CONFIG_PROPOSAL_REVIEW_H

#include "base/err.h"
#include "base/hash.h"
#include "model/proposal/review.h"

struct diff;
struct doc;

/* Add a line NAME TAB VALUE. The value may contain anything: it is made safe to show. */
void review_add_key(struct review *v, const char *name, enum safe_mode mode, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));
/* Add a NAME TAB VALUE line to a review: a minor detail, or an entry under "Risks". */
void review_add_detail(struct review *v, const char *name, enum safe_mode mode, const char *fmt,
	...) __attribute__((format(printf, 4, 5)));
void review_add_risk(struct review *v, enum finding_state state, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));
/* Return a pointer to VALUE in a review line of the form NAME TAB VALUE; NULL for other lines. */
const char *review_value(const struct review_line *l);
/* Add the lines of a diff, safe to show and with tabs and trailing blanks made visible. */
void review_add_diff(struct review *v, const struct diff *d);

/* Convert to [{"kind": "added", "old": 2, "new": 3, "text": "..."}, ...]. Zero numbers are omitted,
 * and so are state, live and foldable unless they are set. Caller frees. */
struct doc *review_to_doc(const struct review *v);
/* Caller finishes with review_finish. After a failure (ERR_INPUT) it is empty. */
int review_from_doc(struct review *out, const struct doc *d, struct err *e) WARN_UNUSED;

/*
 * Hash a review: SHA-256 over "TYPE OLD NEW STATE FOLDABLE BYTES:TEXT\n" for each line, so that no
 * text can imitate another line. Lines that change with time (`live`) are left out, or waiting
 * would void an approval; the policy's limits are checked again on approval.
 */
void review_hash(char out[SHA256_HEX], const struct review *v);

/* Build the server's response {review, review_hash}, and set `hash`. Caller frees. */
struct doc *review_answer(const struct review *v, char hash[SHA256_HEX]);
/* The client's side: read the review of an answer. ERR_CONFLICT if it has another hash than
 * `review_hash`. The caller finishes *out. After a failure it is empty. */
int review_from_answer(struct review *out, const struct doc *answer, struct err *e) WARN_UNUSED;

#endif
