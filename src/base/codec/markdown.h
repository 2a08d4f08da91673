/*
 * Reads Markdown into lines of styled text that a view can draw. The only user of md4c. Raw HTML is
 * shown as text.
 */
#ifndef OPSDECK_BASE_CODEC_MARKDOWN_H
#define OPSDECK_BASE_CODEC_MARKDOWN_H

#include <stddef.h>

#include "base/err.h"

enum markdown_style {
	MARKDOWN_PLAIN,
	MARKDOWN_STRONG,
	MARKDOWN_EMPHASIS,
	MARKDOWN_CODE,
	MARKDOWN_LINK,
	MARKDOWN_CELL, /* ends a cell of a table row; has no text */
};

enum markdown_block {
	MARKDOWN_PARAGRAPH,
	MARKDOWN_HEADING,
	MARKDOWN_ITEM,
	MARKDOWN_CODE_LINE,
	MARKDOWN_QUOTE,
	MARKDOWN_TABLE_HEAD,
	MARKDOWN_TABLE_ROW,
	MARKDOWN_RULE,
};

enum markdown_box { MARKDOWN_NO_BOX, MARKDOWN_BOX_OPEN, MARKDOWN_BOX_DONE };

/* The declared language of a code block. */
enum markdown_code { MARKDOWN_NO_CODE, MARKDOWN_UNLABELLED, MARKDOWN_SHELL, MARKDOWN_OTHER_CODE };

struct markdown_span {
	enum markdown_style style;
	char *text;
	char *target; /* a link's URL, set in its last span; otherwise NULL */
};

struct markdown_line {
	enum markdown_block block;
	int level;  /* heading level, 1 to 6 */
	int depth;  /* list nesting depth */
	int number; /* list item number; 0 = a bullet */
	bool first; /* true for a list item's first line, which has the bullet or number */
	bool loose; /* true if a blank line precedes this line */
	enum markdown_box box;
	enum markdown_code code; /* a code block's language; set only in its first line */
	struct markdown_span *spans;
	size_t span_count, span_cap;
};

struct markdown {
	struct markdown_line *lines;
	size_t line_count, line_cap;
	bool cut; /* true if the document was truncated at MARKDOWN_LINES_MAX lines */
};

#define MARKDOWN_BYTES_MAX ((size_t)1 << 20)
#define MARKDOWN_LINES_MAX 50000

/* Parse the text; ERR_LIMIT past MARKDOWN_BYTES_MAX. The caller calls markdown_finish. */
int markdown_read(struct markdown *out, const char *text, size_t n, struct err *e) WARN_UNUSED;
void markdown_finish(struct markdown *m);

#endif
