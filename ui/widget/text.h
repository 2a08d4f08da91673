/*
 * Styled text that scrolls: diffs, runbooks, findings, reviews, help. The text is wrapped as it is
 * built, and knows which of its lines have been on the screen.
 */
#ifndef OPSDECK_UI_WIDGET_TEXT_H
#define OPSDECK_UI_WIDGET_TEXT_H

#include <stddef.h>

#include "base/buf.h"
#include "ui/widget/widget.h"

struct text_span {
	enum role_id role;
	char *s;
};

struct text_line {
	struct text_span *spans;
	size_t span_count, span_cap;
	bool mark;	     /* true if the "next" key stops at this line: a change or heading */
	bool end;	     /* true if this line ends a change that must be read completely */
	bool seen;	     /* true if the line has been on the screen */
	bool wrapped;	     /* true if the line is a wrapped continuation of the previous line */
	size_t indent_spans; /* number of spans that are only the indent of a wrapped line */
	bool lost_blank;     /* true if a trailing blank was dropped by wrapping */
	enum role_id background;
};

struct text {
	const struct canvas *measure; /* canvas for measuring character widths; borrowed */
	int wrap;		      /* wrap width in columns; 0: do not wrap */
	int indent;		      /* indentation of continuation lines */
	struct text_line *lines;
	size_t line_count, line_cap;
	int column;	   /* current column in the last line */
	bool open;	   /* true if the last line is not finished */
	size_t top;	   /* index of the first visible line */
	int left;	   /* number of columns scrolled to the right */
	int height;	   /* number of rows visible in the last draw */
	size_t match;	   /* line number of the current search match, from 1; 0 if none */
	size_t seen_count; /* number of lines displayed since the text was built */
	bool end_seen;	   /* true if the user has seen every line, up to the end of the change */
};

void text_init(struct text *t, const struct canvas *measure, int wrap);
/* Remove the lines, but keep the scroll position. */
void text_clear(struct text *t);
void text_finish(struct text *t);

/* Append text; newlines in it end the line. */
void text_add(struct text *t, enum role_id role, const char *s);
void text_addn(struct text *t, enum role_id role, const char *s, size_t n);
void text_addf(struct text *t, enum role_id role, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));
/* Append blanks up to a column. */
void text_to(struct text *t, int column);
/* Append prose, wrapped between words. */
void text_words(struct text *t, enum role_id role, const char *s);
/* Append prose from a column on, with continued lines aligned, and end the line. */
void text_column(struct text *t, int column, enum role_id role, const char *s);
/* End the current line or, if no line is open, add an empty line. */
void text_break(struct text *t);
/* Return the line being built, so that its flags can be set; start a new line if needed. */
struct text_line *text_last(struct text *t);

/* Scroll down `by` lines, or up if `by` is negative, stopping at either end of the text. */
void text_scroll(struct text *t, long by);
/* Return the number of lines that Page Up and Page Down scroll. */
int text_page(const struct text *t);
/* Scroll to the next (step 1) or previous (-1) marked line, if there is one. */
void text_scroll_to_mark(struct text *t, long step);
/* Scroll sideways, unless the text wraps. */
void text_pan(struct text *t, bool right);
/* The first run of lines that have not been on the screen, counted from 1; false if there is none.
 */
bool text_unseen(const struct text *t, size_t *first, size_t *last);

void text_draw(struct text *t, struct canvas *c, struct rect at);
/* Draw the text in a frame that shows the scroll position if not everything fits. */
void text_draw_framed(struct text *t, struct draw *d, struct rect at, struct frame *f);
/* Return the width available for text inside a frame of this size. */
int text_wrap_in(struct rect at);

/* Append line i as it was before wrapping, and return the index of the next such line. */
size_t text_unwrap(const struct text *t, size_t i, struct buf *out);
/* Go to the next (step 1) or previous (-1) line that matches, or with 0 to the first from the top
 * of the screen on; the search wraps around. Return how many lines match; *nth counts from 1. */
size_t text_search(struct text *t, const struct filter *f, int step, size_t *nth);
/* Highlight the search matches in a text that was just drawn in the rectangle `at`. */
void text_draw_matches(
	const struct text *t, const struct filter *f, struct canvas *c, struct rect at);

#endif
