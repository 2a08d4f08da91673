#include "config.h"

#include <errno.h>
#include <langinfo.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>
#include <wchar.h>

#include <curses.h>
#include <term.h>
#undef lines
#undef columns

#include "base/file.h"
#include "base/mem.h"
#include "ui/term/clipboard.h"
#include "ui/term/term.h"

struct real {
	struct terminal term; /* must be the first member, because pointers to it are cast */
	SCREEN *screen;
	struct theme theme;
	int colours;			/* number of colours: 0, 8, 16, 256 or 1<<24 */
	int fg[AS_COUNT], bg[AS_COUNT]; /* the theme's colours in this terminal's numbering */
	bool has_paste;			/* true if bracketed paste mode can be used */
	bool mouse_on;
	struct termios original;
};

static struct real *real_of(struct terminal *t)
{
	return (struct real *)t;
}

/* Write directly to the terminal, for modes that terminfo does not know. */
static void write_raw(const char *bytes)
{
	fflush(stdout);
	file_write_all(STDOUT_FILENO, bytes, strlen(bytes));
}

/* Turn bracketed paste (xterm's mode 2004) on or off. ECMA-48 terminals ignore unknown modes; other
 * terminals are not sent the sequence. */
static void paste_mode(struct real *r, bool on)
{
	if (r->has_paste)
		write_raw(on ? "\033[?2004h" : "\033[?2004l");
}

/* Turn mouse button reports (xterm's modes 1000 and 1006) on or off. */
static void mouse_mode(struct real *r, bool on)
{
	if (r->has_paste && on != r->mouse_on)
		write_raw(on ? "\033[?1006h\033[?1000h" : "\033[?1000l\033[?1006l");
	r->mouse_on = on;
}

/* Make ctrl-s, ctrl-q, ctrl-v, ctrl-z and ctrl-\\ ordinary keys; cbreak() leaves them special. */
static void free_control_keys(void)
{
	struct termios now;

	if (tcgetattr(STDIN_FILENO, &now) < 0)
		return;
	now.c_iflag &= ~(tcflag_t)(IXON | IXOFF);
	now.c_cc[VLNEXT] = _POSIX_VDISABLE;
	now.c_cc[VSUSP] = _POSIX_VDISABLE;
	now.c_cc[VQUIT] = _POSIX_VDISABLE;
	tcsetattr(STDIN_FILENO, TCSADRAIN, &now);
	def_prog_mode();
}

static void size(struct terminal *t, int *w, int *h)
{
	struct winsize ws;

	(void)t;
	if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &ws) == 0 && ws.ws_col && ws.ws_row) {
		if (ws.ws_col != COLS || ws.ws_row != LINES)
			resizeterm(ws.ws_row, ws.ws_col);
	}
	*w = COLS;
	*h = LINES;
}

#define BRIGHT_BLACK 8

static int colour_of(const struct real *r, const struct colour *c)
{
	/* A 24-bit terminal takes colour numbers from 8 on as RGB values, not palette indexes. */
	int palette = r->colours == 16 || r->colours == 256 ? 16 : 8;

	if (c->rgb != COLOUR_DEFAULT && r->colours >= 256)
		return r->colours > 256 ? c->rgb : colour_256(c->rgb);
	return c->ansi < 0 ? -1 : c->ansi % palette;
}

static attr_t attrs_of(const struct real *r, const struct style *st)
{
	attr_t a = A_NORMAL;

	a |= st->attrs & ATTR_BOLD ? A_BOLD : 0;
	a |= st->attrs & ATTR_DIM ? A_DIM : 0;
	a |= st->attrs & ATTR_UNDERLINE ? A_UNDERLINE : 0;
	a |= st->attrs & ATTR_REVERSE ? A_REVERSE : 0;
	/* Terminals with 8 colours show bright ones in bold. */
	if (r->colours == 8 && st->fg.ansi > BRIGHT_BLACK)
		a |= A_BOLD;
	return a;
}

/* Use the default colour for grey if there are 8 colours: bold black is often invisible. */
static int fg_of(const struct real *r, const struct style *st)
{
	return r->colours == 8 && st->fg.ansi == BRIGHT_BLACK ? -1 : colour_of(r, &st->fg);
}

struct cell_style {
	attr_t attrs;
	int pair, bg;
};

static void cell_style(const struct real *r, const struct cell *c, struct cell_style *out)
{
	const struct style *st = &r->theme.styles[c->role];
	const struct style *ground = &r->theme.styles[c->background];
	int fg = r->fg[c->role];

	/* Draw the selected row in one colour, which is easier to read and takes fewer bytes. */
	if (c->background == AS_SELECTED &&
		(c->role == AS_TEXT || c->role == AS_DIM || c->role == AS_AGE || c->role == AS_BAR))
		fg = r->fg[AS_STRONG];
	out->bg = r->bg[c->role];
	out->attrs = attrs_of(r, st);
	if (c->background != AS_TEXT) {
		out->attrs = (out->attrs & ~A_DIM) | attrs_of(r, ground);
		out->bg = r->bg[c->background];
		if (r->fg[c->background] >= 0 || (ground->attrs & ATTR_REVERSE))
			fg = r->fg[c->background];
	}
	/*
	 * To send fewer bytes, avoid colour pair 0 for plain text if dim text has a colour: ncurses
	 * resets all attributes twice when it switches between pair 0 and another pair.
	 */
	out->pair = r->colours && (fg >= 0 || out->bg >= 0 || (c->cp != ' ' && r->fg[AS_DIM] >= 0))
			    ? alloc_pair(fg, out->bg)
			    : 0;
	if (out->pair < 0)
		out->pair = 0;
}

#define SHOWS_ON_BLANKS (A_UNDERLINE | A_REVERSE)

/* True if a blank can be drawn in the style of the previous cell, which saves a change of colours.
 */
static bool blank_fits(
	const struct cell *c, const struct cell_style *own, const struct cell_style *before)
{
	return c->cp == ' ' && own->bg == before->bg &&
	       !((own->attrs | before->attrs) & SHOWS_ON_BLANKS);
}

static void draw_run(struct terminal *t, int x, int y, const struct cell *cells, int n)
{
	const struct real *r = real_of(t);
	struct cell_style own = {0};
	struct cell_style style = {.bg = -2};
	cchar_t out[256];
	int count = 0, at = x;

	if (n > 1) /* a leading blank may reuse the style of the second cell */
		cell_style(r, &cells[1], &style);
	for (int i = 0; i < n; i++) {
		wchar_t text[2] = {(wchar_t)cells[i].cp, 0};

		if (!cells[i].cp)
			continue;
		/* The C library may know another version of Unicode than base/safe.c. */
		if (cells[i].cp >= 0x80 && wcwidth((wchar_t)cells[i].cp) != 1 + cells[i].wide)
			/* Substitute a question mark of the same width. */
			text[0] = cells[i].wide ? 0xff1f : L'?';
		if (!own.pair || cells[i].role != cells[i - 1].role ||
			cells[i].background != cells[i - 1].background || !cells[i - 1].cp)
			cell_style(r, &cells[i], &own);
		if (!blank_fits(&cells[i], &own, &style))
			style = own;
		setcchar(&out[count++], text, style.attrs, (short)style.pair, &style.pair);
		if (count == 250 || i == n - 1 || (i == n - 2 && !cells[n - 1].cp)) {
			mvadd_wchnstr(y, at, out, count);
			at = x + i + 1 + cells[i].wide;
			count = 0;
		}
	}
}

static void flush(struct terminal *t, int x, int y)
{
	mouse_mode(real_of(t), t->mouse);
	if (x < 0) {
		curs_set(0);
		move(y < 0 ? LINES - 1 : y, 0);
	} else {
		move(y, x);
	}
	refresh();
	if (x >= 0)
		curs_set(1);
}

static void redraw(struct terminal *t)
{
	(void)t;
	clearok(curscr, TRUE);
}

static void drain(struct terminal *t)
{
	char bytes[512];

	tcflush(STDIN_FILENO, TCIFLUSH);
	for (int i = 0; i < 64; i++) {
		int waiting = 0;

		if (ioctl(t->fd, FIONREAD, &waiting) < 0 || waiting <= 0)
			return;
		if (read(t->fd, bytes, sizeof bytes) <= 0)
			return;
	}
}

static void suspend(struct terminal *t)
{
	struct real *r = real_of(t);

	paste_mode(r, false);
	mouse_mode(r, false);
	curs_set(1);
	endwin();
	tcsetattr(STDIN_FILENO, TCSADRAIN, &r->original);
}

static void resume(struct terminal *t)
{
	reset_prog_mode();
	redraw(t);
	refresh();
	paste_mode(real_of(t), true);
}

static void copy(struct terminal *t, const char *text)
{
	CLEANUP(buf_finish) struct buf bytes = {0};

	clipboard_set(&bytes, text);
	write_raw(buf_str(&bytes));
	redraw(t); /* a terminal that does not know the sequence may have printed it */
}

static void free_terminal(struct terminal *t)
{
	CLEANUP_FREE struct real *r = real_of(t);

	suspend(t);
	delscreen(r->screen);
}

static void set_theme(struct terminal *t, const struct theme *theme)
{
	struct real *r = real_of(t);

	if (!r->colours) /* a monochrome terminal keeps the theme without colours */
		return;
	r->theme = *theme;
	for (int i = 0; i < AS_COUNT; i++) {
		r->fg[i] = fg_of(r, &r->theme.styles[i]);
		r->bg[i] = colour_of(r, &r->theme.styles[i].bg);
	}
	reset_color_pairs();
	redraw(t);
}

static const struct term_ops real_ops = {
	.size = size,
	.theme = set_theme,
	.run = draw_run,
	.flush = flush,
	.redraw = redraw,
	.drain = drain,
	.suspend = suspend,
	.resume = resume,
	.copy = copy,
	.free = free_terminal,
};

static int count_colours(void)
{
	const char *no_color = getenv("NO_COLOR"); /* see https://no-color.org */

	if ((no_color && *no_color) || !has_colors())
		return 0;
	start_color();
	use_default_colors();
	if (COLORS >= 1 << 24 && tigetflag("RGB") > 0)
		return 1 << 24;
	return COLORS >= 256 ? 256 : COLORS >= 16 ? 16 : COLORS >= 8 ? 8 : 0;
}

/* Until the first endwin, ncurses writes after each cursor movement instead of once per frame. Call
 * endwin without switching screens. */
static void buffer_frames(void)
{
	char *enter = enter_ca_mode, *leave = exit_ca_mode;

	enter_ca_mode = exit_ca_mode = NULL;
	endwin();
	refresh();
	enter_ca_mode = enter;
	exit_ca_mode = leave;
}

static void begin(struct real *r)
{
	const char *cup = tigetstr("cup");

	buffer_frames();
	set_escdelay(25);
	cbreak();
	noecho();
	nonl();
	keypad(stdscr, TRUE);
	typeahead(-1);
	leaveok(stdscr, FALSE);
	free_control_keys();
	r->colours = count_colours();
	r->has_paste = cup && strncmp(cup, "\033[", 2) == 0;
	r->term.ascii = strcmp(nl_langinfo(CODESET), "UTF-8") != 0;
	theme_plain(&r->theme);
	refresh();
	paste_mode(r, true);
	if (r->has_paste && r->colours)
		write_raw("\033]11;?\033\\"); /* xterm's query for the colour of the background */
}

int term_ncurses_new(struct terminal **out, struct err *e)
{
	const char *name = getenv("TERM"), *cup;
	struct real *r;
	bool can_move;
	int bad = 0;

	setlocale(LC_CTYPE, "");
	if (!isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO))
		return err_set(
			e, ERR_INPUT, "the cockpit needs a terminal; use `opsdeck status` instead");
	if (!name || !*name || setupterm(NULL, STDOUT_FILENO, &bad) == ERR)
		return err_set(
			e, ERR_INPUT, "there is no terminfo entry for TERM=%s", name ? name : "");
	cup = tigetstr("cup");
	can_move = cup && cup != (char *)-1;
	del_curterm(cur_term); /* free the terminfo entry; newterm loads it again */
	if (!can_move)
		return err_set(e, ERR_INPUT,
			"a terminal with TERM=%s cannot show the cockpit; use `opsdeck status` "
			"instead",
			name);
	r = xcalloc(1, sizeof *r);
	r->term = (struct terminal){.ops = &real_ops, .fd = STDIN_FILENO};
	tcgetattr(STDIN_FILENO, &r->original);
	r->screen = newterm(NULL, stdout, stdin);
	if (!r->screen) {
		free(r);
		return err_set(e, ERR_FAIL, "cannot use the terminal (TERM=%s)", name);
	}
	begin(r);
	*out = &r->term;
	return 0;
}
