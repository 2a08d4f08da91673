/* Read the file that holds a channel's URL or token. Errors never quote the content. */
#ifndef OPSDECK_SERVER_NOTIFY_DELIVER_SECRET_FILE_H
#define OPSDECK_SERVER_NOTIFY_DELIVER_SECRET_FILE_H

#include "base/buf.h"
#include "base/err.h"

/* Append the file's content to `out`. ERR_REFUSED if anybody but the owner has access. */
int secret_file_read(struct buf *out, const char *path, struct err *e) WARN_UNUSED;

struct endpoint {
	char *url;
	char *token; /* the access token for the URL, or NULL */
};
/*
 * Read a secret file with an HTTP or HTTPS URL on its first line, and perhaps a token on the next.
 * The caller finishes *out. Fails as secret_file_read does, or with ERR_INPUT; *out is then empty.
 */
int endpoint_read(struct endpoint *out, const char *path, struct err *e) WARN_UNUSED;
void endpoint_finish(struct endpoint *p);

#endif
