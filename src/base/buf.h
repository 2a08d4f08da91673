/*
 * src/base/ holds what C lacks, and knows nothing about hosts or checks: memory (mem.h, cleanup.h),
 * strings (strs.h), errors (err.h), files and time. safe.h decides which characters may be shown,
 * provenance.h how text from outside is marked. Read err.h next.
 *
 * This is a growing byte buffer with a hard maximum. The bytes are always followed by a NUL.
 */
#ifndef OPSDECK_BASE_BUF_H
#define OPSDECK_BASE_BUF_H

#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include "base/cleanup.h"

struct buf {
	char *data; /* the buffer's bytes; NULL until something is added */
	size_t len;
	size_t cap;
	size_t max;    /* size limit in bytes; 0 means BUF_MAX_DEFAULT */
	bool overflow; /* true if bytes were dropped at the size limit */
};

#define BUF_MAX_DEFAULT ((size_t)64 << 20)

/* A zero-initialized buffer is valid too, and has the default size limit. */
void buf_init(struct buf *b, size_t max);
void buf_finish(struct buf *b);
/* Empty the buffer and clear overflow, but keep the memory. */
void buf_reset(struct buf *b);

/* All buf_add functions drop the bytes that exceed the buffer's size limit. */
void buf_add(struct buf *b, const void *p, size_t n);
void buf_adds(struct buf *b, const char *s);
void buf_addc(struct buf *b, char c);
void buf_addf(struct buf *b, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
void buf_vaddf(struct buf *b, const char *fmt, va_list ap) __attribute__((format(printf, 2, 0)));
/* Remove the first n bytes. */
void buf_consume(struct buf *b, size_t n);
/* Return the bytes as a string that the caller frees, never NULL, and empty the buffer. */
char *buf_take(struct buf *b);
/* Return the bytes as a string, never NULL; borrowed until the next change. */
const char *buf_str(const struct buf *b);

#endif
