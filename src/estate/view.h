/*
 * The view is the text that an operator reads before approving a proposal. This turns it into JSON
 * and back, and makes the hash that the approval binds.
 */
#ifndef OPSDECK_ESTATE_VIEW_H
#define OPSDECK_ESTATE_VIEW_H

#include "base/err.h"
#include "base/hash.h"
#include "model/view.h"

struct doc;

#define VIEW_LINES_MAX 200000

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

#endif
