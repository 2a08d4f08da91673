/*
 * The current state of the file, unit or other object that a step changes, as reported by the host.
 * An approval is valid only while that state stays the same.
 */
#ifndef OPSDECK_MODEL_PROPOSAL_TARGET_H
#define OPSDECK_MODEL_PROPOSAL_TARGET_H

#include <stddef.h>

#include "model/fleet/step_fact.h"

/* All members are empty for a step that only changes the ops repo. */
struct target {
	char *host, *object;
	char *state;	 /* the object's state on the host, as "KEY VALUE" lines; may be NULL */
	bool revertible; /* true if the step can be reverted after the change is committed */
	char *revert;	 /* the step that reverts this step; NULL for files, or if not needed */
	bool undoable;	 /* true if old packages may come back without an operator */
	bool lost;	 /* true if the archive no longer has the old packages */
	bool access;	 /* true if the step can lock people out of the host */
	char *fill;	 /* offsets at which the host puts secrets back into the file; or NULL */
	char *text;	 /* salted hash of the file's old text, as reviewed; or NULL */
	char *changed;	 /* the file's changed line ranges; NULL if the review hides no lines */
	char *removed;	 /* the old text of the changed lines, in base64; or NULL */
	/* For the open files of a checkout, by path: the SHA-256 of the old redacted text, and the
	 * new one itself. Their references follow from these. */
	struct strmap old_hashes, new_texts;
	/* The remaining members may change without invalidating an approval. */
	bool is_shown; /* true if the host has answered for this step */
	struct step_facts facts;
	struct strs needs; /* the lines of `show` that ask for a reload or restart */
	char *content;	   /* the file's redacted text; NULL if it is absent or private */
	size_t content_len;
};

void target_finish(struct target *t);
/* Return the value of the first state line with this key, or NULL. Caller frees. */
char *target_value(const struct target *t, const char *key);
bool target_has(const struct target *t, const char *key);
/* Describe how an object changed since the review ("its mode changed"), or NULL. Caller frees. */
char *target_difference(const struct target *bound, const struct target *now);

#endif
