/*
 * Makes text safe to show. All text from hosts, agents, files or git must pass through here before
 * it reaches a terminal, a log or an export.
 */
#ifndef OPSDECK_BASE_SAFE_H
#define OPSDECK_BASE_SAFE_H

#include <stddef.h>
#include <stdint.h>

struct buf;

enum safe_mode {
	SAFE_TEXT,  /* keep printable Unicode; for prose, diffs and output */
	SAFE_ASCII, /* escape everything but ASCII; for paths, arguments and names */
};

/* Decode one code point of strict UTF-8 (RFC 3629) from s[0..n), n > 0. Return the number of bytes
 * used. For an invalid byte, *cp is -1 and the result 1. */
size_t safe_decode(const char *s, size_t n, int32_t *cp);
/* Write a valid code point as UTF-8, without a NUL; returns the number of bytes, 1 to 4. */
size_t safe_encode(char out[4], int32_t cp);

/* Return a character's width in cells, 1 or 2. Return 0, meaning "escape", if the character is
 * invisible, changes its neighbours (controls, bidi, combining marks), or terminals disagree on its
 * width. The answer follows the Unicode version of utf8proc and ignores the locale. */
int safe_width(int32_t cp);

/* Count the printable ASCII bytes at the start of s, which can be shown as they are. */
size_t safe_plain_run(const char *s, size_t n);

/* Append one line of text. Escape unsafe characters, also newline and tab, as <U+202E> and invalid
 * bytes as <0xFF>. */
void safe_text(struct buf *out, const char *s, size_t n, enum safe_mode mode);

/* Append several lines: keep newlines and expand tabs to 8 columns. */
void safe_lines(struct buf *out, const char *s, size_t n, enum safe_mode mode);

/* Escape only NUL and invalid bytes, for text that is compared before it is made safe to show. */
void safe_raw(struct buf *out, const char *s, size_t n);

/* Return the width, in terminal cells, of a text that is already escaped. */
size_t safe_cells(const char *s);

#endif
