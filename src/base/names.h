/*
 * Converts between the values of an enum and their names, with one table for both directions.
 */
#ifndef OPSDECK_BASE_NAMES_H
#define OPSDECK_BASE_NAMES_H

#include "base/strs.h"

/* Set *out to the index of s in names[0..count). False if s is NULL or not found. */
static inline bool names_find(const char *const *names, int count, const char *s, int *out)
{
	for (int i = 0; i < count; i++)
		if (s && str_eq(names[i], s)) {
			*out = i;
			return true;
		}
	return false;
}

/* Define TYPE_name() and TYPE_parse() for `enum TYPE`, whose names are in the array `names`. */
#define NAMES_DEFINE(type, names)                                                                  \
	const char *type##_name(enum type v)                                                       \
	{                                                                                          \
		return names[v];                                                                   \
	}                                                                                          \
	bool type##_parse(const char *s, enum type *out)                                           \
	{                                                                                          \
		int i;                                                                             \
                                                                                                   \
		if (!names_find(names, (int)(sizeof names / sizeof *names), s, &i))                \
			return false;                                                              \
		*out = (enum type)i;                                                               \
		return true;                                                                       \
	}

#endif
