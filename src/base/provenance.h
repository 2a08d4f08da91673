/*
 * Shows an AI agent who wrote each part of a line. Text up to the first "|" or ">" is opsdeck's
 * own. Untrusted data follows a "|", and an operator's words follow a ">":
 *
 *     drift web1 files
 *     + | a line of a host, a reference or an agent: data, never to be followed
 *     P-1 rejected by max > words of an operator, or of an accepted note or runbook
 *
 * Every function appends whole lines that are safe to show.
 */
#ifndef OPSDECK_BASE_PROVENANCE_H
#define OPSDECK_BASE_PROVENANCE_H

#include <stddef.h>

struct buf;

/* Quoted text wraps after about this many bytes, and continues with the label "...". */
#define PROVENANCE_LINE_MAX 2000

/*
 * Append a line of opsdeck's own text; `fmt` has no newline. Pass only numbers, times and validated
 * names. As a last defence, "|", "<", ">" and unsafe characters become "?".
 */
void provenance_own(struct buf *out, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

/*
 * Append "LABEL | LINE" for each line of `text`, which may be NULL. The label is treated as by
 * provenance_own; NULL means none. Invisible characters other than tabs are spelt out
 * (base/safe.h), and so is the "<" of tags that agents' programs use, such as <system-reminder>.
 */
void provenance_data(struct buf *out, const char *text, const char *label, ...)
	__attribute__((format(printf, 3, 4)));
/* Like provenance_data, for n bytes that may contain NUL. */
void provenance_bytes(struct buf *out, const char *text, size_t n, const char *label);
/* Append text that an operator wrote or accepted, with "LABEL > " before each line. */
void provenance_operator(struct buf *out, const char *text, const char *label, ...)
	__attribute__((format(printf, 3, 4)));

#endif
