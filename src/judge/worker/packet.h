/*
 * The protocol between server and worker. Both ends validate what they receive.
 *
 * A frame is the length of the rest (32 bit), its type (8 bit) and its fields. A number takes 8
 * bytes. A byte string is its length (32 bit, all ones for NULL), the bytes and a NUL, so that
 * strings can be used in place. Byte order is native: both ends are the same program on the same
 * machine.
 */
#ifndef OPSDECK_JUDGE_WORKER_PACKET_H
#define OPSDECK_JUDGE_WORKER_PACKET_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/err.h"
#include "judge/judge.h"

#define PACKET_FRAME_MAX ((size_t)96 << 20)

enum packet_type { PACKET_LOAD, PACKET_LOADED, PACKET_JUDGE, PACKET_JUDGED, PACKET_TYPE_COUNT };

/* ---- writing ---- */

/* A frame under construction at the end of a buffer. */
struct packet_out {
	struct buf *out;
	size_t start;
};

struct packet_out packet_start(struct buf *out, enum packet_type type);
void packet_put_int(struct packet_out *w, int64_t v);
void packet_put_real(struct packet_out *w, double v);
void packet_put(struct packet_out *w, const void *p, size_t n); /* accepts NULL as data */
void packet_put_str(struct packet_out *w, const char *s);	/* accepts a NULL string */
void packet_put_strs(struct packet_out *w, const struct strs *s);
/* Finish the frame. If it exceeds PACKET_FRAME_MAX or the buffer's maximum, remove the frame and
 * fail with ERR_LIMIT. */
int packet_end(struct packet_out *w, struct err *e) WARN_UNUSED;

/* ---- reading ---- */

/* A frame being read. Invalid data sets `bad`; from then on all packet_get functions return 0, NULL
 * or an empty list. */
struct packet_in {
	enum packet_type type;
	const char *at, *end;
	bool bad;
};

/* Set *len to the size of the first frame in p[0..n), or to 0 if the frame is incomplete. Fail with
 * ERR_LIMIT if the length field is invalid. */
int packet_frame(const char *p, size_t n, size_t *len, struct err *e) WARN_UNUSED;
/* Begin to read a complete frame, into which *out points. ERR_INPUT for an unknown frame type. */
int packet_read(struct packet_in *out, const char *p, size_t len, struct err *e) WARN_UNUSED;
int64_t packet_get_int(struct packet_in *in);
bool packet_get_bool(struct packet_in *in);
double packet_get_real(struct packet_in *in);
/* Read an enum value, from 0 to count - 1, from the frame. */
int packet_get_enum(struct packet_in *in, int count);
/* Read the length of a list from the frame. Each element must take at least one byte. */
size_t packet_get_count(struct packet_in *in, size_t max);
/* Return a pointer into the frame; NULL (and *n = 0) if the sender passed NULL. */
const char *packet_get(struct packet_in *in, size_t *n);
const char *packet_get_str(struct packet_in *in);
/* Like packet_get_str(), but return "" instead of NULL. */
const char *packet_get_text(struct packet_in *in);
void packet_get_strs(struct packet_in *in, struct strs *out);
/* Fail if the frame was invalid or has unread bytes. */
int packet_done(const struct packet_in *in, struct err *e) WARN_UNUSED;

/* ---- JUDGE and its answer ---- */

/* Encode a request, omitting the samples of other checks. Fails as packet_end does. */
int packet_put_request(
	struct buf *out, int64_t id, const struct judge_request *r, struct err *e) WARN_UNUSED;
/* A received request. Its strings point into the frame. */
struct packet_request {
	int64_t id;
	struct judge_request r;
	struct sample *samples;
	struct reference_file *refs;
};
/* Decode a request. The caller finishes *out, unless the frame is invalid (ERR_INPUT). */
int packet_get_request(struct packet_request *out, struct packet_in *in, struct err *e) WARN_UNUSED;
void packet_request_finish(struct packet_request *r);

/* Encode a worker's answer as a frame. Fails as packet_end does. */
int packet_put_answer(
	struct buf *out, int64_t id, const struct judge_answer *a, struct err *e) WARN_UNUSED;
/* Decode and copy a worker's answer. ERR_INPUT if invalid; otherwise the caller finishes *out. */
int packet_get_answer(
	struct judge_answer *out, int64_t *id, struct packet_in *in, struct err *e) WARN_UNUSED;

#endif
