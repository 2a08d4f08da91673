/*
 * Release a local variable when it goes out of scope, so that a function can return as soon as it
 * fails. These macros wrap the `cleanup` attribute of GCC and Clang.
 *
 *	CLEANUP_FREE char *path = xasprintf(...);
 *	CLEANUP(buf_finish) struct buf text = {0};
 *	CLEANUP(doc_freep) struct doc *answer = NULL;
 *
 * Always initialise such a variable. Variables are released in the reverse order of their
 * declarations, after the return value has been computed.
 */
#ifndef OPSDECK_BASE_CLEANUP_H
#define OPSDECK_BASE_CLEANUP_H

#include <stdlib.h>

/* Call the function `release` with the variable's address when the variable goes out of scope. */
#define CLEANUP(release) __attribute__((cleanup(release)))
#define CLEANUP_FREE CLEANUP(freep)

/* Define x_freep for a function x_free that takes a `type *`. It does nothing for NULL. */
#define DEFINE_CLEANUP(type, release)                                                              \
	static inline __attribute__((unused)) void release##p(type **p)                            \
	{                                                                                          \
		if (*p)                                                                            \
			release(*p);                                                               \
	}

/* Hand a pointer to a new owner: return it, and set the variable to NULL. */
#define TAKE(pointer)                                                                              \
	__extension__({                                                                            \
		typeof(pointer) taken_ = (pointer);                                                \
		(pointer) = NULL;                                                                  \
		taken_;                                                                            \
	})

static inline void freep(void *pointer)
{
	free(*(void **)pointer);
}

#endif
