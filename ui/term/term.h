/*
 * What reaches the terminal: which characters, in which colours, and how little of the screen is
 * sent. A terminal draws runs of changed cells and delivers typed bytes. There is a real terminal
 * (ncurses.c, the only file that uses curses) and a dummy for scripts and tests.
 *
 * Read on in canvas.h (the grid of cells), role.h and theme.h (colours) and clipboard.h.
 */
#ifndef OPSDECK_UI_TERM_TERM_H
#define OPSDECK_UI_TERM_TERM_H

#include "base/err.h"
#include "ui/term/canvas.h"
#include "ui/term/theme.h"

struct terminal;

struct term_ops {
	void (*size)(struct terminal *t, int *w, int *h);
	void (*theme)(struct terminal *t, const struct theme *theme);
	void (*run)(struct terminal *t, int x, int y, const struct cell *cells, int n);
	/* Update the terminal, and put the cursor at (x, y). A negative x hides the cursor. */
	void (*flush)(struct terminal *t, int x, int y);
	/* Redraw everything on the next flush. */
	void (*redraw)(struct terminal *t);
	/* Discard input that was not read yet. */
	void (*drain)(struct terminal *t);
	/* suspend hands the terminal back to the shell; resume returns to the cockpit's screen. */
	void (*suspend)(struct terminal *t);
	void (*resume)(struct terminal *t);
	/* Put a text on the clipboard. NULL if the terminal has no clipboard. */
	void (*copy)(struct terminal *t, const char *text);
	void (*free)(struct terminal *t);
};

enum background { BACKGROUND_UNKNOWN, BACKGROUND_DARK, BACKGROUND_LIGHT };

struct terminal {
	const struct term_ops *ops;
	int fd;			    /* input descriptor; -1 for a dummy terminal */
	bool ascii;		    /* true if the terminal can show only ASCII */
	enum background background; /* whether the terminal is light or dark, if known */
	bool mouse;		    /* true to enable mouse reports, starting with the next flush */
};

/* Use the terminal on stdin and stdout. ERR_INPUT if there is none, or it cannot place the cursor.
 */
int term_ncurses_new(struct terminal **out, struct err *e) WARN_UNUSED;
struct terminal *term_memory_new(int w, int h);
void term_memory_resize(struct terminal *t, int w, int h);

#endif
