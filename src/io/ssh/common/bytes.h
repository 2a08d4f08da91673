/*
 * Numbers and strings in SSH's wire format (RFC 4251 5).
 */
#ifndef OPSDECK_IO_SSH_COMMON_BYTES_H
#define OPSDECK_IO_SSH_COMMON_BYTES_H

#include "base/buf.h"

/* The bytes that are still to be read; borrowed. */
struct bytes {
	const unsigned char *p;
	size_t n;
};

/* These parsers of SSH wire data return false if too few bytes are left. */
bool bytes_u8(struct bytes *r, int *v);
bool bytes_u32(struct bytes *r, uint32_t *v);
bool bytes_string(struct bytes *r, struct bytes *out);

void bytes_add_u32(struct buf *out, size_t v);
void bytes_add_string(struct buf *out, const void *p, size_t n);

#endif
