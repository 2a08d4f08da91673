/* When an update changes a tag in a file, this makes the same edit in the file's reference. */
#ifndef OPSDECK_SERVER_CHANGE_RUN_IMAGE_EDITS_H
#define OPSDECK_SERVER_CHANGE_RUN_IMAGE_EDITS_H

#include "base/strs.h"

/*
 * Return `text` with the edits that the words of the step's result report for the file `name`, each
 * as "setting:NAME:OLD:NEW"; see edits_for in src/host/unprivileged/images/places.pl. An edit
 * counts only if it changes no more than the step's params `from` and `to` do. Caller frees.
 */
char *image_edits_apply(
	const char *text, const char *name, const struct strs *result, const struct strmap *params);

#endif
