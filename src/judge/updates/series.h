/*
 * The series of a version: its first numbers, which a routine update does not change.
 */
#ifndef OPSDECK_JUDGE_UPDATES_SERIES_H
#define OPSDECK_JUDGE_UPDATES_SERIES_H

#include <stddef.h>

/* True if two versions of a package differ in their first `count` numbers, after the epoch. */
bool series_differs(const char *from, const char *to, size_t count);
/* True if the first two numbers of their upstream versions differ. See deb-version(7). */
bool series_differs_upstream(const char *from, const char *to);

/* True if the version is in the series: 3.1 and 3.1.2 are in 3.1, but 3.10 is not. */
bool series_contains(const char *series, const char *version);
/* Return the widest series, of one or two numbers, that has `from` but not `to`; or NULL. The
 * caller frees it. */
char *series_left(const char *from, const char *to);
/* Return the length of an image's tag without its last number, or 0 if the tag has fewer than three
 * numbers. Patches share this prefix: "v1.2." of "v1.2.3-alpine". */
size_t series_patch_prefix(const char *tag);
/* Return the numbers in an image's tag, "1.2" of "lts-v1.2-alpine"; or "". The caller frees it. */
char *series_of_tag(const char *tag);

#endif
