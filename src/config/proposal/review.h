/*
 * A review: the text that an operator reads before approving a proposal, adopting references or
 * accepting commits. All three work alike. The server answers with {review, review_hash}: the lines
 * and their hash. The client checks the hash and shows the review (fold_review.h). The approval
 * includes `review_hash`, and the server acts only if that is still the hash of what it would do.
 */
#ifndef OPSDECK_CONFIG_PROPOSAL_REVIEW_H
#define OPSDECK_CONFIG_PROPOSAL_REVIEW_H

#include "base/err.h"
#include "base/hash.h"
#include "model/proposal/review.h"

struct buf;
struct diff;
struct doc;

/* Add a line NAME TAB VALUE to the review. The value may contain anything, and is escaped. */
void review_add_key(struct review *v, const char *name, enum safe_mode mode, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));
/* Add a NAME TAB VALUE line to a review: a minor detail, or an entry under "Risks". */
void review_add_detail(struct review *v, const char *name, enum safe_mode mode, const char *fmt,
	...) __attribute__((format(printf, 4, 5)));
void review_add_risk(struct review *v, enum finding_state state, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));
/* Return a pointer to VALUE in a review line of the form NAME TAB VALUE; NULL for other lines. */
const char *review_value(const struct review_line *l);
/* Return a file's line as a review shows it. Caller frees. */
char *review_content_text(const char *s);
/* Append such a line with its tabs, blanks, CR and byte order mark again. Blanks after a tab are
 * lost. */
void review_read_content(struct buf *out, const char *text);
/* Add the lines of a diff, safe to show and with tabs and trailing blanks made visible. */
void review_add_diff(struct review *v, const struct diff *d);

/* Convert a review to [{"kind": "added", "old": 2, "new": 3, "text": "..."}, ...]. Zero numbers are
 * omitted, and so are state, live, foldable, code and fields unless they are set. Caller frees. */
struct doc *review_to_doc(const struct review *v);
/* Parse a review from JSON. Free *out with review_finish; on failure (ERR_INPUT) *out is empty. */
int review_from_doc(struct review *out, const struct doc *d, struct err *e) WARN_UNUSED;

/*
 * Hash a review: SHA-256 over "TYPE OLD NEW STATE FOLDABLE BYTES:TEXT", with any code and fields,
 * for each line, so that no text can imitate another line. Lines that change with time (`live`) are
 * left out, or waiting would void an approval; the policy's limits are checked again on approval.
 */
void review_hash(char out[SHA256_HEX], const struct review *v);

/* Build the server's response {review, review_hash}, and set `hash`. Caller frees. */
struct doc *review_answer(const struct review *v, char hash[SHA256_HEX]);
/* Parse the review in the server's answer. ERR_CONFLICT if the review does not match the answer's
 * `review_hash`. Free *out with review_finish; after a failure *out is empty. */
int review_from_answer(struct review *out, const struct doc *answer, struct err *e) WARN_UNUSED;

/* Format the `window` of an answer in local time, as "Sat 02 Jan 02:00-05:00". Return NULL if
 * `window` is NULL. Caller frees. */
char *review_window_text(const struct doc *window);
/* Return why an answer has no window. The text is borrowed. */
const char *review_unschedulable(const struct doc *answer);

#endif
