#include "config.h"

#include "io/ssh/common/bytes.h"

bool bytes_u32(struct bytes *r, uint32_t *v)
{
	if (r->n < 4)
		return false;
	*v = (uint32_t)r->p[0] << 24 | (uint32_t)r->p[1] << 16 | (uint32_t)r->p[2] << 8 | r->p[3];
	r->p += 4;
	r->n -= 4;
	return true;
}

bool bytes_string(struct bytes *r, struct bytes *out)
{
	uint32_t len;

	if (!bytes_u32(r, &len) || len > r->n)
		return false;
	*out = (struct bytes){r->p, len};
	r->p += len;
	r->n -= len;
	return true;
}

bool bytes_u8(struct bytes *r, int *v)
{
	if (!r->n)
		return false;
	*v = *r->p++;
	r->n--;
	return true;
}

void bytes_add_u32(struct buf *out, size_t v)
{
	const unsigned char bytes[4] = {(unsigned char)(v >> 24), (unsigned char)(v >> 16),
		(unsigned char)(v >> 8), (unsigned char)v};

	buf_add(out, bytes, sizeof bytes);
}

void bytes_add_string(struct buf *out, const void *p, size_t n)
{
	bytes_add_u32(out, n);
	buf_add(out, p, n);
}
