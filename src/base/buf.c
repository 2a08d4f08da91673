#include "config.h"

#include "base/buf.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"

void buf_init(struct buf *b, size_t max)
{
	*b = (struct buf){.max = max};
}

void buf_finish(struct buf *b)
{
	free(b->data);
	*b = (struct buf){.max = b->max};
}

void buf_reset(struct buf *b)
{
	b->len = 0;
	b->overflow = false;
	if (b->data)
		b->data[0] = '\0';
}

/* Make room for n more bytes and a NUL. Return how many of the n fit below the maximum. */
static size_t grow(struct buf *b, size_t n)
{
	size_t max = b->max ? b->max : BUF_MAX_DEFAULT;
	size_t left = b->len < max ? max - b->len : 0;
	size_t need, cap;

	if (n > left) {
		b->overflow = true;
		n = left;
	}
	need = b->len + n + 1;
	if (need <= b->cap)
		return n;
	cap = b->cap ? b->cap : 64;
	while (cap < need)
		cap *= 2;
	if (cap - 1 > max) /* compare this way, since max + 1 could overflow */
		cap = need - 1 > max ? need : max + 1;
	b->data = xrealloc(b->data, cap);
	b->cap = cap;
	return n;
}

/* The same, but quick if there is room. */
static inline size_t make_room(struct buf *b, size_t n)
{
	size_t max = b->max ? b->max : BUF_MAX_DEFAULT;

	return n < b->cap - b->len && b->len + n <= max ? n : grow(b, n);
}

void buf_add(struct buf *b, const void *p, size_t n)
{
	n = make_room(b, n);
	if (n)
		memcpy(b->data + b->len, p, n);
	b->len += n;
	b->data[b->len] = '\0';
}

void buf_adds(struct buf *b, const char *s)
{
	if (s)
		buf_add(b, s, strlen(s));
}

void buf_addc(struct buf *b, char c)
{
	if (make_room(b, 1))
		b->data[b->len++] = c;
	b->data[b->len] = '\0';
}

void buf_addf(struct buf *b, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	buf_vaddf(b, fmt, ap);
	va_end(ap);
}

void buf_vaddf(struct buf *b, const char *fmt, va_list ap)
{
	char small[256];
	va_list again;
	char *text;
	int n;

	va_copy(again, ap);
	n = vsnprintf(small, sizeof small, fmt, ap);
	if (n >= 0 && (size_t)n < sizeof small) {
		buf_add(b, small, (size_t)n);
	} else {
		text = xvasprintf(fmt, again);
		buf_adds(b, text);
		free(text);
	}
	va_end(again);
}

void buf_consume(struct buf *b, size_t n)
{
	if (!b->data)
		return;
	if (n > b->len)
		n = b->len;
	memmove(b->data, b->data + n, b->len - n);
	b->len -= n;
	b->data[b->len] = '\0';
}

char *buf_take(struct buf *b)
{
	char *data = b->data ? b->data : xstrdup("");

	*b = (struct buf){.max = b->max};
	return data;
}

const char *buf_str(const struct buf *b)
{
	return b->data ? b->data : "";
}
