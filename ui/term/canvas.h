/*
 * The screen as a grid of cells. All text goes through here and is made safe first (base/safe.h),
 * so that nothing from a host or a file can send escape sequences to the terminal.
 */
#ifndef OPSDECK_UI_TERM_CANVAS_H
#define OPSDECK_UI_TERM_CANVAS_H

#include <stddef.h>
#include <stdint.h>

#include "ui/term/role.h"

struct buf;

struct cell {
	int32_t cp;	    /* code point; 0 for the right half of a wide character */
	uint8_t role;	    /* the cell's text style, an enum role_id */
	uint8_t background; /* style of the background; AS_TEXT: use the text's own style */
	uint8_t wide;	    /* 1 if the character takes two cells */
	uint8_t spare;	    /* padding; always 0, because cells are compared with memcmp */
};

struct canvas {
	int w, h;
	struct cell *cells;	/* w * h cells, row by row */
	bool ascii;		/* true to replace symbols with ASCII */
	int cursor_x, cursor_y; /* position of the terminal's cursor; x < 0: hidden */
};

struct rect {
	int x, y, w, h;
};

void canvas_init(struct canvas *c, int w, int h, bool ascii);
void canvas_finish(struct canvas *c);
/* Change the size (at least 1x1) and clear the canvas. */
void canvas_resize(struct canvas *c, int w, int h);
void canvas_clear(struct canvas *c);
/* Clear the canvas from row `first`, which must exist, to the bottom. The cursor stays. */
void canvas_clear_rows(struct canvas *c, int first);

/* Draw text at (x, y), cut before column `limit`, and return the column after it. What lies outside
 * of the canvas is ignored. */
int canvas_text(struct canvas *c, int x, int y, int limit, enum role_id role, const char *text);
int canvas_textn(
	struct canvas *c, int x, int y, int limit, enum role_id role, const char *text, size_t n);
/* Like canvas_text, with an ellipsis if the text is cut. */
int canvas_fit(struct canvas *c, int x, int y, int limit, enum role_id role, const char *text);
/* Draw text right-aligned before `limit`, but not left of x; return the first column. */
int canvas_right(struct canvas *c, int x, int y, int limit, enum role_id role, const char *text);
void canvas_repeat(struct canvas *c, int x, int y, int n, enum role_id role, const char *sign);
void canvas_background(struct canvas *c, int x, int y, int w, enum role_id role);
void canvas_cursor(struct canvas *c, int x, int y);
/* Hide the cursor, but place it on row y for screen readers. */
void canvas_park(struct canvas *c, int y);

/* The columns that a text takes on this canvas. */
int canvas_cells(const struct canvas *c, const char *text);
int canvas_cellsn(const struct canvas *c, const char *text, size_t n);
/* Return how many bytes of s fit into `cells` columns (at least one character). Set *used to the
 * width of those bytes. */
size_t canvas_take(const struct canvas *c, const char *s, size_t n, int cells, int *used);

/* Receives a run of changed cells in one row. */
typedef void canvas_run_fn(void *arg, int x, int y, const struct cell *cells, int n);
/* Call fn for each run of cells that differ; canvases of different size differ everywhere. */
void canvas_diff(const struct canvas *old, const struct canvas *now, canvas_run_fn *fn, void *arg);
void canvas_copy(struct canvas *to, const struct canvas *from);

/* Append the canvas as lines of text, without trailing blanks. */
void canvas_dump(const struct canvas *c, struct buf *out);
/* True if a row contains the text. */
bool canvas_has(const struct canvas *c, const char *text);

#endif
