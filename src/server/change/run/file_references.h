/* The new references of the files, directories and links that a change has written or removed. */
#ifndef OPSDECK_SERVER_CHANGE_RUN_FILE_REFERENCES_H
#define OPSDECK_SERVER_CHANGE_RUN_FILE_REFERENCES_H

#include "server/change/state/state.h"

/* Set the content of a reference step in *refs, or add that step. NULL removes the file. */
void follow_put(struct proposal *refs, const char *path, const char *data, size_t n);
/* Add the reference updates for a file, path or guest step to *refs, given its result line. */
void follow_file(struct proposal *refs, const struct server_core *core, const struct step *s,
	const char *host, const char *result);
/* The same for a compose step, whose result has "edited:NAME:OLD_ID:NEW_ID" for each file. */
void follow_image_edits(struct proposal *refs, const struct server_core *core, const struct step *s,
	const char *result);
/* The same for a checkout step, whose result has "PATH:OLD_ID:RESULT" for each file. The last part
 * is the result of a file step, with colons for its blanks. */
void follow_checkout(struct proposal *refs, const struct server_core *core, const struct target *t,
	const char *result);

#endif
