/*
 * Line diffs between the reference ('-') and the live state ('+'), or between the live state and a
 * proposed one. White space is significant.
 */
#ifndef OPSDECK_BASE_CODEC_DIFF_H
#define OPSDECK_BASE_CODEC_DIFF_H

#include <stddef.h>

#include "base/cleanup.h"
#include "base/err.h"

struct buf;
struct doc;

enum diff_type {
	DIFF_FILE, /* header of a file: name, mode, owner */
	DIFF_SAME,
	DIFF_REMOVED,
	DIFF_ADDED,
	DIFF_NOTE, /* a remark such as "mode 0644 -> 0440" or "binary, 120 bytes" */
	DIFF_TYPE_COUNT
};

struct diff_line {
	enum diff_type type;
	int old_no, new_no; /* line numbers in the old and new text; 0 = none */
	bool gap;	    /* true if the line only says how many lines were omitted */
	char *text; /* the unescaped line, without newline; call safe_text before showing it */
};

struct diff {
	struct diff_line *lines;
	size_t line_count, line_cap;
	int added, removed;
};

/* The caller frees a diff with diff_free, which accepts NULL. */
struct diff *diff_new(void);
void diff_free(struct diff *d);
DEFINE_CLEANUP(struct diff, diff_free)
/* Append a line; the text is copied. */
void diff_add(
	struct diff *d, enum diff_type type, int old_no, int new_no, const char *text, size_t n);

/* Append the diff of two texts to d, with all unchanged lines, below a DIFF_FILE line `title` (NULL
 * = none). A text is NULL if its file does not exist. Notes report a missing file, a missing final
 * newline, and the sizes of texts with a NUL byte. If the lines are too costly to align
 * (edit_count.h), a note says so, and all from the first change to the last are shown as replaced.
 * Cannot fail, and works in the sandbox. */
void diff_lines(struct diff *d, const char *old_text, size_t old_len, const char *new_text,
	size_t new_len, const char *title);

/* Append copies of all lines of `from`. */
void diff_append(struct diff *d, const struct diff *from);

/* Keep only `context` unchanged lines around changes; notes count the omitted lines. */
void diff_trim(struct diff *d, int context);
/* Put a slash before each file path in a diff. Titles that are not paths stay unchanged. */
void diff_make_absolute(struct diff *d);

/* Convert a diff to and from {"added":n,"removed":n,"lines":[LINE,...]}. The caller frees either
 * result. diff_from_doc fails with ERR_INPUT and sets *out to NULL. */
struct doc *diff_to_doc(const struct diff *d);
int diff_from_doc(struct diff **out, const struct doc *d, struct err *e) WARN_UNUSED;
/* Read the diff of a finding. Return NULL if `json` is NULL or invalid. Caller frees. */
struct diff *diff_from_json(const char *json);

/* Write the lines as "--- title", " same", "-old", "+new", "# note". The text is raw: pass it
 * through safe_lines before you show it. */
void diff_unified(struct buf *out, const struct diff *d);

/* Append one line as data (base/provenance.h): "file | title", "  | same", "- | old", "+ | new",
 * "# | note". */
void diff_line_marked(struct buf *out, const struct diff_line *l);

const char *diff_type_name(enum diff_type k);

#endif
