/*
 * The form of the messages on the server's socket: one line of JSON each. Requests
 * (model/permissions.h) go to the server; answers, errors, progress and notifications of store
 * updates come back. Read server/socket/ next, for the server's end.
 */
#ifndef OPSDECK_CLIENT_WIRE_H
#define OPSDECK_CLIENT_WIRE_H

#include <stddef.h>
#include <stdint.h>

#include "model/permissions.h"
#include "base/buf.h"
#include "base/err.h"

struct doc;

#define WIRE_PROTOCOL 1
#define WIRE_MAX ((size_t)1 << 20) /* maximum bytes of a message, with its newline */
/* Maximum bytes of an answer to an operator; large, because a review must arrive in full. */
#define WIRE_ANSWER_MAX ((size_t)256 << 20)

/* Splits received bytes into lines. Begin with {0}. */
struct wire_in {
	struct buf buf;
	size_t max;	/* maximum bytes of a line; 0 = WIRE_MAX */
	size_t start;	/* offset in the buffer where the next line begins */
	size_t scanned; /* offset up to which the buffer was searched for a newline */
};

void wire_in_finish(struct wire_in *in);
void wire_feed(struct wire_in *in, const void *p, size_t n);
/* Return 1 with a line, borrowed until the next wire_feed; 0 if none is complete; -1 (ERR_LIMIT) if
 * the line is longer than `max`: then close the connection. */
int wire_line(struct wire_in *in, const char **line, size_t *n, struct err *e) WARN_UNUSED;

struct wire_request {
	int64_t id;	      /* 0 if the request has no valid id */
	enum request request; /* REQUEST_COUNT if the name is unknown */
	char name[32];	      /* the request's name; untrusted, and possibly truncated */
	struct doc *args;     /* the request's arguments; always a map */
};

/* Parse a request; the caller finishes *out. Even on ERR_INPUT, id and name are set if readable. */
int wire_read_request(
	struct wire_request *out, const char *line, size_t n, struct err *e) WARN_UNUSED;
void wire_request_finish(struct wire_request *r);

enum wire_type { WIRE_ANSWER, WIRE_ERROR, WIRE_PROGRESS, WIRE_UPDATE };

struct wire_message {
	enum wire_type type;
	int64_t id; /* the request's id; in an update message, the store's sequence number */
	struct doc *doc;
	struct err error; /* set only if the message reports an error */
};

/*
 * Parse a line from the server. The caller finishes *out. Fails with ERR_INPUT if the line is
 * malformed, but not if it is a well-formed error message.
 */
int wire_read_message(
	struct wire_message *out, const char *line, size_t n, struct err *e) WARN_UNUSED;
void wire_message_finish(struct wire_message *m);

/* Each function appends one message as a line of JSON. A NULL doc is written as {}. */
void wire_put_request(struct buf *out, int64_t id, enum request request, const struct doc *args);
void wire_put_answer(struct buf *out, int64_t id, const struct doc *result);
void wire_put_error(struct buf *out, int64_t id, const struct err *error);
void wire_put_progress(struct buf *out, int64_t id, const struct doc *progress);
void wire_put_update(struct buf *out, int64_t seq);

#endif
