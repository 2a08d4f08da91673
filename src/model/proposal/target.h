/*
 * The current state of a step's object on the host, as the step type's script reports it. An
 * approval is valid only while that state stays the same.
 */
#ifndef OPSDECK_MODEL_PROPOSAL_TARGET_H
#define OPSDECK_MODEL_PROPOSAL_TARGET_H

#include <stdbool.h>
#include <stddef.h>

/* All members are empty for a step that only changes the ops repo. */
struct target {
	char *host, *object;
	char *state;	 /* lines of "KEY VALUE" in ASCII; may be NULL if there are none */
	bool revertible; /* the step can be reverted after it is committed */
	char *revert; /* the reverting step, "VERB OBJECT"; NULL for a file, or if none is needed */
	bool access;  /* the step can lock people out */
	char *fill;   /* where a file's secrets go in its new content (job.h); or NULL */
	char *text;   /* the salted hash of an open file's text (job.h); or NULL */
	char *changed; /* which lines of an open file change (job.h); NULL if none may be folded */
	char *removed; /* the old text of the changed lines, in base64; or NULL */
	/* An approval does not depend on the remaining members. */
	char *show;    /* lines for the review, each with a tag; see opsdeck-step(5) */
	char *content; /* the file's redacted text; NULL if it is absent or private */
	size_t content_len;
};

void target_finish(struct target *t);
/* Return the value of the first state line with this key, or NULL. Caller frees. */
char *target_value(const struct target *t, const char *key);
bool target_has(const struct target *t, const char *key);
/* Describe how the state differs ("its mode changed"), or return NULL. Caller frees. */
char *target_difference(const struct target *bound, const struct target *now);

#endif
