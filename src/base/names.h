/*
 * Converts between the values of an enum and their names, with one table for both directions.
 */
#ifndef OPSDECK_BASE_NAMES_H
#define OPSDECK_BASE_NAMES_H

#include <stdbool.h>

#include "base/strs.h"

/* Set *out to the index of s in names[0..count). False if it is missing or s is NULL. */
static inline bool names_find(const char *const *names, int count, const char *s, int *out)
{
	for (int i = 0; i < count; i++)
		if (s && str_eq(names[i], s)) {
			*out = i;
			return true;
		}
	return false;
}

/* Define KIND_name() and KIND_parse() for `enum KIND`, whose names are in the array `names`. */
#define NAMES_DEFINE(kind, names)                                                                  \
	const char *kind##_name(enum kind v)                                                       \
	{                                                                                          \
		return names[v];                                                                   \
	}                                                                                          \
	bool kind##_parse(const char *s, enum kind *out)                                           \
	{                                                                                          \
		int i;                                                                             \
                                                                                                   \
		if (!names_find(names, (int)(sizeof names / sizeof *names), s, &i))                \
			return false;                                                              \
		*out = (enum kind)i;                                                               \
		return true;                                                                       \
	}

#endif
