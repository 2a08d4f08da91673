#include "config.h"

#include "tests/screens/picture.h"

#include <string.h>

#include "base/buf.h"
#include "base/safe.h"
#include "ui/term/canvas.h"
#include "ui/term/theme.h"

/* In pixels. The paths below are drawn for this size of a cell. */
enum { CELL_W = 9, CELL_H = 19, BASELINE = 14, MARGIN = 12 };

#define CIRCLE "m-4 0a4 4 0 0 0 8 0a4 4 0 0 0-8 0"

/* Frames, bars and signs are shapes, because fonts leave gaps between them or lack them. */
static const struct shape {
	const char *sign;
	const char *pen;  /* width of the line; NULL: the path is filled */
	const char *path; /* from the centre of the cell */
} shapes[] = {
	{"─", "1", "m-4.5 0h9"},
	{"│", "1", "m0-9.5v19"},
	{"╭", "1", "m0 9.5v-5q0-4.5 4.5-4.5"},
	{"╮", "1", "m0 9.5v-5q0-4.5-4.5-4.5"},
	{"╰", "1", "m0-9.5v5q0 4.5 4.5 4.5"},
	{"╯", "1", "m0-9.5v5q0 4.5-4.5 4.5"},
	{"├", "1", "h4.5m-4.5-9.5v19"},
	{"┤", "1", "h-4.5m4.5-9.5v19"},
	{"┼", "1", "m-4.5 0h9m-4.5-9.5v19"},
	{"▏", "1", "m-4-9.5v19"},
	{"▕", "1", "m4-9.5v19"},
	{"━", "2", "m-4.5 0h9"},
	{"╸", "2", "h-4.5"},
	{"┃", "2", "m0-9.5v19"},
	{"┏", "2", "m0 9.5v-9.5h4.5"},
	{"┓", "2", "m0 9.5v-9.5h-4.5"},
	{"┗", "2", "m0-9.5v9.5h4.5"},
	{"┛", "2", "m0-9.5v9.5h-4.5"},
	{"●", NULL, CIRCLE},
	{"○", "1", CIRCLE},
	{"⊘", "1.4", CIRCLE "m1.2 2.8l5.6-5.6"},
	{"▲", NULL, "m0-4.5l4.5 8.5h-9z"},
	{"✖", "2.4", "m-3.5-3.5l7 7m0-7l-7 7"},
	{"⏎", "1.2", "m3.5-4.5v6h-7m3-3l-3 3l3 3"},
	{"▁", NULL, "m-4 5.5v-1.5h8v1.5z"},
	{"▂", NULL, "m-4 5.5v-3h8v3z"},
	{"▃", NULL, "m-4 5.5v-4.5h8v4.5z"},
	{"▄", NULL, "m-4 5.5v-6h8v6z"},
	{"▅", NULL, "m-4 5.5v-7.5h8v7.5z"},
	{"▆", NULL, "m-4 5.5v-9h8v9z"},
	{"▇", NULL, "m-4 5.5v-10.5h8v10.5z"},
	{"█", NULL, "m-4 5.5v-12h8v12z"},
};

struct ink {
	unsigned fg, bg, attrs;
};

struct picture {
	const struct theme *theme;
	struct ink plain; /* the terminal's own colours */
	struct buf *out;
};

static const struct shape *shape_of(int32_t cp)
{
	char sign[5] = "";

	sign[safe_encode(sign, cp)] = '\0';
	for (size_t i = 0; i < sizeof shapes / sizeof *shapes; i++)
		if (strcmp(shapes[i].sign, sign) == 0)
			return &shapes[i];
	return NULL;
}

static void add_colour(unsigned *to, struct colour c)
{
	if (c.rgb != COLOUR_DEFAULT)
		*to = (unsigned)c.rgb;
	else if (c.ansi != COLOUR_DEFAULT)
		*to = (unsigned)colour_rgb(c.ansi);
}

static void add_style(struct ink *ink, const struct style *st)
{
	add_colour(&ink->fg, st->fg);
	add_colour(&ink->bg, st->bg);
	ink->attrs |= st->attrs;
}

/* As on a terminal, the plain words of the selected row have one strong colour. */
static bool cell_is_lit(const struct cell *c)
{
	return c->background == AS_SELECTED &&
	       (c->role == AS_TEXT || c->role == AS_DIM || c->role == AS_AGE);
}

static struct ink ink_of(const struct picture *p, const struct cell *c)
{
	struct ink ink = p->plain;

	add_style(&ink, &p->theme->styles[c->role]);
	if (cell_is_lit(c))
		add_colour(&ink.fg, p->theme->styles[AS_STRONG].fg);
	if (c->background != AS_TEXT) {
		const struct style *ground = &p->theme->styles[c->background];

		ink.attrs &= ~(unsigned)ATTR_DIM;
		if (ground->attrs & ATTR_REVERSE)
			ink.fg = p->plain.fg;
		add_style(&ink, ground);
	}
	if (ink.attrs & ATTR_REVERSE)
		return (struct ink){.fg = ink.bg, .bg = ink.fg, .attrs = ink.attrs};
	return ink;
}

static void draw_backgrounds(const struct picture *p, const struct cell *row, int w, int y)
{
	for (int x = 0, end; x < w; x = end) {
		unsigned bg = ink_of(p, &row[x]).bg;

		for (end = x + 1; end < w && ink_of(p, &row[end]).bg == bg; end++)
			;
		if (bg != p->plain.bg)
			buf_addf(p->out,
				"<rect x='%d' y='%d' width='%d' height='%d' fill='#%06x'/>\n",
				x * CELL_W, y * CELL_H, (end - x) * CELL_W, CELL_H, bg);
	}
}

/* Draw the shape at x and those like it that follow; return the column after them. */
static int draw_shapes(const struct picture *p, const struct cell *row, int w, int x, int y)
{
	const struct cell *first = &row[x];
	const struct shape *shape = shape_of(first->cp);
	unsigned fg = ink_of(p, first).fg;

	if (shape->pen)
		buf_addf(p->out, "<path stroke='#%06x' stroke-width='%s' d='", fg, shape->pen);
	else
		buf_addf(p->out, "<path fill='#%06x' d='", fg);
	for (; x < w && memcmp(&row[x], first, sizeof *first) == 0; x++)
		buf_addf(p->out, "M%d.5 %d.5%s", x * CELL_W + CELL_W / 2, y * CELL_H + CELL_H / 2,
			shape->path);
	buf_adds(p->out, "'/>\n");
	return x;
}

/* The column after the words at x. They end at two blanks, which SVG would draw as one. */
static int words_end(const struct cell *row, int w, int x)
{
	int end = x + 1;

	for (int i = end; i < w && i <= end + 1; i++) {
		if (row[i].role != row[x].role || row[i].background != row[x].background ||
			shape_of(row[i].cp))
			break;
		if (row[i].cp != ' ')
			end = i + 1;
	}
	return end;
}

static int draw_words(const struct picture *p, const struct cell *row, int w, int x, int y)
{
	struct ink ink = ink_of(p, &row[x]);
	int end = words_end(row, w, x);

	buf_addf(p->out, "<text x='%d' y='%d' textLength='%d' fill='#%06x'%s%s%s>", x * CELL_W,
		y * CELL_H + BASELINE, (end - x) * CELL_W, ink.fg,
		ink.attrs & ATTR_BOLD ? " font-weight='bold'" : "",
		ink.attrs & ATTR_DIM ? " opacity='.6'" : "",
		ink.attrs & ATTR_UNDERLINE ? " text-decoration='underline'" : "");
	for (; x < end; x++) {
		int32_t cp = row[x].cp;
		char utf8[4];

		if (cp == '<' || cp == '>' || cp == '&')
			buf_addf(p->out, "&#%d;", (int)cp);
		else if (cp)
			buf_add(p->out, utf8, safe_encode(utf8, cp));
	}
	buf_adds(p->out, "</text>\n");
	return end;
}

/* A theme whose strong text is dark is made for a light terminal. */
static struct ink plain_ink(const struct theme *theme)
{
	int32_t strong = theme->styles[AS_STRONG].fg.rgb;

	if (strong != COLOUR_DEFAULT && (strong >> 8 & 255) < 128)
		return (struct ink){.fg = 0x2b303a, .bg = 0xffffff};
	return (struct ink){.fg = 0xc8cdd6, .bg = 0x16181d};
}

void picture_svg(const struct canvas *c, const struct theme *theme, struct buf *out)
{
	const struct picture p = {.theme = theme, .plain = plain_ink(theme), .out = out};
	int width = c->w * CELL_W + 2 * MARGIN, height = c->h * CELL_H + 2 * MARGIN;

	buf_addf(out,
		"<svg xmlns='http://www.w3.org/2000/svg' width='%d' height='%d' "
		"viewBox='0 0 %d %d'>\n"
		"<rect width='100%%' height='100%%' rx='8' fill='#%06x'/>\n"
		"<g transform='translate(%d %d)' fill='none' font-size='15' "
		"font-family='DejaVu Sans Mono, Menlo, Consolas, monospace'>\n",
		width, height, width, height, p.plain.bg, MARGIN, MARGIN);
	for (int y = 0; y < c->h; y++) {
		const struct cell *row = &c->cells[(size_t)y * (size_t)c->w];

		draw_backgrounds(&p, row, c->w, y);
		for (int x = 0; x < c->w;) {
			if (row[x].cp == ' ')
				x++;
			else if (shape_of(row[x].cp))
				x = draw_shapes(&p, row, c->w, x, y);
			else
				x = draw_words(&p, row, c->w, x, y);
		}
	}
	buf_adds(out, "</g>\n</svg>\n");
}
