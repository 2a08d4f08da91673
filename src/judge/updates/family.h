/*
 * The images of one Compose project that must be updated together or not at all: those of one
 * application, and those whose tag is in one variable.
 */
#ifndef OPSDECK_JUDGE_UPDATES_FAMILY_H
#define OPSDECK_JUDGE_UPDATES_FAMILY_H

#include <stddef.h>

#include "judge/updates/update.h"

struct strs;

struct running_image {
	const struct doc *given;
	size_t position;	   /* in the input */
	char *family;		   /* from family_name */
	struct updates candidates; /* the highest version first */
};

/* Return a text that images share if they have one publisher and version. The caller frees it. */
char *family_name(const struct doc *image);
/* Give a why_not to each candidate that another of the images cannot follow. `texts` owns it. */
void family_keep_together(struct running_image *images, size_t n, struct strs *texts);
/* Set `batch` in a project's ready updates, so that each batch fits into one step. */
void family_assign_batches(struct updates *chosen);
/* Drop the patches of those images whose chosen routine update is in a later batch. */
void family_keep_first_batch(struct updates *patches, const struct updates *chosen);

#endif
