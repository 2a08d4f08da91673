/* The texts of a host's files in a review: which may be shown, and the diffs of a checkout. */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_FILE_DIFFS_H
#define OPSDECK_SERVER_CHANGE_APPLY_FILE_DIFFS_H

#include "base/buf.h"
#include "model/proposal/target.h"
#include "server/change/apply/request.h"

struct host_file {
	const struct host *host;
	const char *path;
	const char *reference; /* NULL if it has none */
	bool is_public;	       /* every account on the host can read it */
	bool is_released;      /* an operator has approved that it is shown */
};

/* True if the file may be shown with this text, once that is redacted; see private_files.h. */
bool host_file_is_open(const struct host_file *f, const struct redact *r, const struct buf *text);

/*
 * Add a diff to the target's facts for each line "text public|listed|released OLD NEW PATH" of its
 * preview, and note the texts in the target. OLD and NEW are "-" for no file, or else "=" and
 * base64.
 */
void file_diffs_read(struct target *t, const struct apply_env *env, const struct host *h,
	const struct strs *lines);

#endif
