/*
 * Applies the per-path entries of exceptions.yml when files are compared. They arrive in the param
 * opsdeck_exceptions, and config/exceptions.c has validated them. For this directory only.
 */
#ifndef OPSDECK_JUDGE_COMPARE_APPLY_EXCEPTIONS_H
#define OPSDECK_JUDGE_COMPARE_APPLY_EXCEPTIONS_H

#include <stddef.h>

struct buf;
struct doc;

/* The first exception whose pattern matches the path, or NULL. Borrowed from `params`. */
const struct doc *except_find(const struct doc *params, const char *path);
/* True if the exception ignores "content", "mode", "owner", "extra" or "missing". x may be NULL. */
bool except_ignores(const struct doc *x, const char *aspect);
/* Append the text without the lines that the exception ignores. x may be NULL. */
void except_filter(struct buf *out, const struct doc *x, const char *s, size_t n);

#endif
