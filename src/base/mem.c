#include "config.h"

#include "base/mem.h"

#include <stdckdint.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SMALL 1024

[[noreturn]] void out_of_memory(void)
{
	fputs("opsdeck: out of memory\n", stderr);
	abort();
}

static size_t checked_multiply(size_t n, size_t size)
{
	size_t product;

	if (ckd_mul(&product, n, size))
		out_of_memory();
	return product;
}

void *xmalloc(size_t size)
{
	void *p = malloc(size ? size : 1);

	if (!p)
		out_of_memory();
	return p;
}

/* Before glibc 2.41, malloc is much faster than calloc for small sizes. */
void *xcalloc(size_t n, size_t size)
{
	size_t bytes = checked_multiply(n, size);
	void *p;

	if (bytes <= SMALL)
		return memset(xmalloc(bytes), 0, bytes);
	p = calloc(1, bytes);
	if (!p)
		out_of_memory();
	return p;
}

void *xrealloc(void *p, size_t size)
{
	void *q = realloc(p, size ? size : 1);

	if (!q)
		out_of_memory();
	return q;
}

void *xreallocarray(void *p, size_t n, size_t size)
{
	return xrealloc(p, checked_multiply(n, size));
}

char *xstrdup(const char *s)
{
	return s ? xmemdup(s, strlen(s)) : NULL;
}

char *xstrndup(const char *s, size_t n)
{
	return xmemdup(s, strnlen(s, n));
}

void *xmemdup(const void *p, size_t n)
{
	char *copy;

	if (n == SIZE_MAX)
		out_of_memory();
	copy = xmalloc(n + 1);
	if (n)
		memcpy(copy, p, n);
	copy[n] = '\0';
	return copy;
}

char *xasprintf(const char *fmt, ...)
{
	va_list ap;
	char *s;

	va_start(ap, fmt);
	s = xvasprintf(fmt, ap);
	va_end(ap);
	return s;
}

char *xvasprintf(const char *fmt, va_list ap)
{
	char *s;

	if (vasprintf(&s, fmt, ap) < 0)
		out_of_memory();
	return s;
}

void *arr_room(void *base, size_t n, size_t *cap, size_t size)
{
	if (n >= *cap) {
		*cap = checked_multiply(*cap ? *cap : 4, 2);
		base = xreallocarray(base, *cap, size);
	}
	memset((char *)base + n * size, 0, size);
	return base;
}

void arr_sort(void *base, size_t n, size_t size, int (*compare)(const void *, const void *))
{
	if (n)
		qsort(base, n, size, compare);
}
