/*
 * Allocation functions that abort when memory runs out. The only place that calls malloc. The
 * caller frees each result with free().
 */
#ifndef OPSDECK_BASE_MEM_H
#define OPSDECK_BASE_MEM_H

#include <stdarg.h>
#include <stddef.h>

#include "base/cleanup.h"

/* Abort, because a library has run out of memory. */
[[noreturn]] void out_of_memory(void);

void *xmalloc(size_t size);
void *xcalloc(size_t n, size_t size);
void *xrealloc(void *p, size_t size);
void *xreallocarray(void *p, size_t n, size_t size);
char *xstrdup(const char *s); /* returns NULL if the argument is NULL */
char *xstrndup(const char *s, size_t n);
void *xmemdup(const void *p, size_t n); /* the copy is NUL-terminated */
char *xasprintf(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
char *xvasprintf(const char *fmt, va_list ap) __attribute__((format(printf, 1, 0)));

/* Make room for one more element in an array that uses n of *cap elements. Use the returned array
 * in place of `base`, which may have been freed. */
void *arr_room(void *base, size_t n, size_t *cap, size_t size);
/* As qsort, but an empty array may be NULL. */
void arr_sort(void *base, size_t n, size_t size, int (*compare)(const void *, const void *));

/* Add a zeroed element to a growing array and return a pointer to it:
 * struct host *h = ARR_ADD(fleet->hosts, fleet->host_count, fleet->host_cap); */
#define ARR_ADD(v, n, cap) ((v) = arr_room((v), (n), &(cap), sizeof *(v)), (n)++, &(v)[(n)-1])

#endif
