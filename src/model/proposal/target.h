/*
 * The object of a step as it is on the host, in the words of the step's type. An approval is valid
 * only while its state stays the same.
 */
#ifndef OPSDECK_MODEL_PROPOSAL_TARGET_H
#define OPSDECK_MODEL_PROPOSAL_TARGET_H

#include <stdbool.h>
#include <stddef.h>

/* Empty for a reference step. */
struct target {
	char *host, *object;
	char *state;	 /* lines of "KEY VALUE" in ASCII; may be NULL if there are none */
	bool revertible; /* after the commit ... */
	char *revert;  /* ... by this step, "VERB OBJECT"; NULL for a file, or if none is needed */
	bool access;   /* the step can lock people out */
	char *fill;    /* where a file's secrets go in its new content (job.h); or NULL */
	char *text;    /* the salted hash of an open file's text (job.h); or NULL */
	char *changed; /* which lines of an open file change (job.h); NULL if none may be folded */
	char *removed; /* the old text of those lines, in base64; or NULL */
	/* The rest is not bound. */
	char *show;    /* lines for the review, each with a tag; see opsdeck-step(5) */
	char *content; /* of a file, with tokens for its secrets; NULL if it is absent or private */
	size_t content_len;
};

void target_release(struct target *t);
/* The rest of the state's first line with this key, or NULL. Heap. */
char *target_value(const struct target *t, const char *key);
bool target_has(const struct target *t, const char *key);
/* How the state differs, such as "its mode changed"; NULL if it is the same. Heap. */
char *target_difference(const struct target *bound, const struct target *now);

#endif
