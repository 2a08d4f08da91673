/* A theme, read from themes/NAME.yml, sets the colours and attributes of each type of text. */
#ifndef OPSDECK_UI_TERM_THEME_H
#define OPSDECK_UI_TERM_THEME_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "ui/term/role.h"

enum {
	ATTR_BOLD = 1 << 0,
	ATTR_DIM = 1 << 1,
	ATTR_UNDERLINE = 1 << 2,
	ATTR_REVERSE = 1 << 3,
};

#define COLOUR_DEFAULT (-1) /* the terminal's default colour */

struct colour {
	int32_t rgb; /* 0xRRGGBB, or COLOUR_DEFAULT */
	int ansi;    /* fallback palette index (0-15) if `rgb` is unusable; or COLOUR_DEFAULT */
};

struct style {
	struct colour fg, bg;
	unsigned attrs;
};

struct theme {
	struct style styles[AS_COUNT];
};

/* A theme without colours: for NO_COLOR, monochrome terminals, and if no theme can be read. */
void theme_plain(struct theme *t);
/* Parse a theme. It must define every role; errors name file, line and column. */
int theme_read(
	struct theme *t, const char *text, size_t n, const char *name, struct err *e) WARN_UNUSED;

/* How xterm shows a colour of its palette, 0 to 255, as 0xRRGGBB. */
int32_t colour_rgb(int index);
/* The nearest of xterm's 256 colours, but none of the first 16, which users change. */
int colour_256(int32_t rgb);

#endif
