/*
 * A review: the text that an operator reads before approving a proposal, adopting references or
 * accepting commits. All three work alike. The server answers with {view, shown}: the lines and
 * their hash. The client checks the hash and shows every line. The request that agrees names
 * `shown`, and the server acts only if that is still the hash of what it would do.
 */
#ifndef OPSDECK_ESTATE_PROPOSAL_REVIEW_H
#define OPSDECK_ESTATE_PROPOSAL_REVIEW_H

#include "base/err.h"
#include "base/hash.h"
#include "model/proposal/review.h"

struct diff;
struct doc;

/* Add a line NAME TAB VALUE. The value may contain anything: it is made safe to show. */
void view_add_key(struct view *v, const char *name, enum safe_mode mode, const char *fmt, ...)
	__attribute__((format(printf, 4, 5)));
/* Add the lines of a diff, safe to show and with tabs and trailing blanks made visible. */
void view_add_diff(struct view *v, const struct diff *d);

/* [{"kind": "added", "old": 2, "new": 3, "text": "..."}, ...]; old and new are left out when 0. */
struct doc *view_to_doc(const struct view *v);
/* Caller finishes with view_finish. */
int view_from_doc(struct view *out, const struct doc *d, struct err *e) WARN_UNUSED;

/* How the line of the blast radius begins that ends with an age. */
#define VIEW_BACKUP "newest backup"

/* SHA-256 over "KIND OLD NEW BYTES:TEXT\n" for each line, so that no text can imitate a line of
 * another kind. The backup's age is left out, or time alone would void an approval; the limits of
 * the policy judge it again when the change is approved. */
void view_hash(char out[SHA256_HEX], const struct view *v);

/* The server's side: the map {view, shown}, which the caller frees. Also gives the hash. */
struct doc *view_answer(const struct view *v, char hash[SHA256_HEX]);
/* The client's side: read the view of an answer. ERR_CONFLICT if it has another hash than `shown`.
 * The caller finishes *out. */
int view_from_answer(struct view *out, const struct doc *answer, struct err *e) WARN_UNUSED;

#endif
