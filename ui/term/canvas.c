#include "config.h"

#include "ui/term/canvas.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/safe.h"

/* Pairs of a symbol that the cockpit draws and its ASCII replacement. */
static const char plain_forms[] = "─-━=│|┃|┏+┓+┗+┛+╭+╮+╯+╰+├|┤|┼+●.≠~▲!✖X⊘#…~·.›>−-▏|▕|▁_☑x☐o•*"
				  "→>←<↑^↓v–-—-█#░.↳>✓+▸>▀-○o◇+▄_’'‘'“\"”\"×x▂_▃.▅-▆=▇#"
				  "■#◆*╌-┬+╸-";

#define RETURN_SIGN 0x23ce /* the Enter symbol, written as "enter" in ASCII */

/* How the next character of a text is drawn: as itself, or spelt out. */
struct glyph_step {
	size_t used;
	int32_t cp;
	int width;	/* screen columns of the character, or of its escaped form */
	char spelt[16]; /* escaped form, such as "<U+202E>"; "" if the character is safe */
};

static char plain_form(int32_t cp)
{
	char sign[5] = "";
	const char *at;

	sign[safe_encode(sign, cp)] = '\0';
	at = strstr(plain_forms, sign);
	return at ? at[strlen(sign)] : '\0';
}

/* U+FE0F after a symbol asks for its emoji form, whose width terminals disagree on: the symbol is
 * drawn alone. Anywhere else the selector could hide something, and is spelt out. */
static size_t emoji_selector(int32_t cp, const char *rest, size_t n)
{
	bool symbol = (cp >= 0x2190 && cp < 0x2c00) || (cp >= 0x1f000 && cp < 0x1fb00);

	return symbol && n >= 3 && memcmp(rest, "\xef\xb8\x8f", 3) == 0 ? 3 : 0;
}

static void step_at(struct glyph_step *st, const char *s, size_t n, bool ascii)
{
	st->used = safe_decode(s, n, &st->cp);
	st->spelt[0] = '\0';
	if (st->cp >= 0x20 && st->cp < 0x7f) {
		st->width = 1;
		return;
	}
	if (st->cp < 0) {
		st->width = snprintf(
			st->spelt, sizeof st->spelt, "<0x%02X>", (unsigned)(unsigned char)*s);
		return;
	}
	/* Box-drawing characters always take one column. */
	st->width = st->cp >= 0x2500 && st->cp < 0x2580 ? 1 : safe_width(st->cp);
	if (st->width)
		st->used += emoji_selector(st->cp, s + st->used, n - st->used);
	if (ascii && st->cp == RETURN_SIGN) {
		st->width = snprintf(st->spelt, sizeof st->spelt, "enter");
	} else if (st->width && ascii) {
		st->cp = plain_form(st->cp);
		st->width = st->cp != 0;
		if (!st->cp)
			safe_decode(s, n, &st->cp);
	}
	if (!st->width)
		st->width = snprintf(st->spelt, sizeof st->spelt, "<U+%04X>", (unsigned)st->cp);
}

static bool is_plain(char c)
{
	return c >= 0x20 && c < 0x7f;
}

void canvas_init(struct canvas *c, int w, int h, bool ascii)
{
	*c = (struct canvas){.ascii = ascii};
	canvas_resize(c, w, h);
}

void canvas_finish(struct canvas *c)
{
	free(c->cells);
	*c = (struct canvas){0};
}

void canvas_resize(struct canvas *c, int w, int h)
{
	c->w = w < 1 ? 1 : w;
	c->h = h < 1 ? 1 : h;
	c->cells = xreallocarray(c->cells, (size_t)c->w * (size_t)c->h, sizeof *c->cells);
	canvas_clear(c);
}

void canvas_clear_rows(struct canvas *c, int first)
{
	size_t w = (size_t)c->w;
	struct cell *blank = c->cells + (size_t)first * w;

	for (size_t x = 0; x < w; x++)
		blank[x] = (struct cell){.cp = ' '};
	for (size_t y = (size_t)first + 1; y < (size_t)c->h; y++)
		memcpy(c->cells + y * w, blank, w * sizeof *blank);
}

void canvas_clear(struct canvas *c)
{
	canvas_clear_rows(c, 0);
	c->cursor_x = c->cursor_y = -1;
}

static struct cell *cell_at(const struct canvas *c, int x, int y)
{
	if (x < 0 || y < 0 || x >= c->w || y >= c->h)
		return NULL;
	return &c->cells[(size_t)y * (size_t)c->w + (size_t)x];
}

/* Blank the other half of a wide character before one half is overwritten. */
static void break_wide(struct canvas *c, int x, int y)
{
	struct cell *at = cell_at(c, x, y), *other;

	if (!at)
		return;
	other = at->wide ? cell_at(c, x + 1, y) : !at->cp ? cell_at(c, x - 1, y) : NULL;
	if (other) {
		other->cp = ' ';
		other->wide = 0;
	}
}

static inline void put_one(struct canvas *c, int x, int y, enum role_id role, int32_t cp, int width)
{
	struct cell *at = cell_at(c, x, y), *right = cell_at(c, x + 1, y);

	if (!at)
		return;
	if (at->wide || !at->cp)
		break_wide(c, x, y);
	if (width == 2 && !right) {
		cp = ' ';
		width = 1;
	}
	*at = (struct cell){
		.cp = cp, .role = (uint8_t)role, .background = at->background, .wide = width == 2};
	if (width == 2) {
		break_wide(c, x + 1, y);
		*right = (struct cell){
			.cp = 0, .role = (uint8_t)role, .background = right->background};
	}
}

/* Draw ASCII over narrow cells, which is nearly all of a screen. Return the bytes drawn. */
static size_t put_plain(struct cell *at, enum role_id role, const char *text, size_t n)
{
	size_t i = 0;

	for (; at && i < n && is_plain(text[i]) && at[i].cp && !at[i].wide; i++) {
		at[i].cp = text[i];
		at[i].role = (uint8_t)role;
	}
	return i;
}

int canvas_textn(
	struct canvas *c, int x, int y, int limit, enum role_id role, const char *text, size_t n)
{
	struct glyph_step st;

	if (limit > c->w)
		limit = c->w;
	while (n && x < limit) {
		size_t room = (size_t)(limit - x);
		size_t plain = put_plain(cell_at(c, x, y), role, text, n < room ? n : room);

		x += (int)plain;
		text += plain;
		n -= plain;
		if (plain)
			continue;
		step_at(&st, text, n, c->ascii);
		if (st.spelt[0]) {
			for (const char *p = st.spelt; *p && x < limit; p++)
				put_one(c, x++, y, role, *p, 1);
		} else if (x + st.width > limit) {
			put_one(c, x++, y, role, ' ', 1);
		} else {
			put_one(c, x, y, role, st.cp, st.width);
			x += st.width;
		}
		text += st.used;
		n -= st.used;
	}
	return x;
}

int canvas_text(struct canvas *c, int x, int y, int limit, enum role_id role, const char *text)
{
	return canvas_textn(c, x, y, limit, role, text, strlen(text));
}

int canvas_cellsn(const struct canvas *c, const char *text, size_t n)
{
	int cells = 0;

	while (n && cells < 1 << 20) {
		struct glyph_step st;

		if (is_plain(*text)) {
			cells++;
			text++;
			n--;
			continue;
		}
		step_at(&st, text, n, c->ascii);
		cells += st.width;
		text += st.used;
		n -= st.used;
	}
	return cells;
}

int canvas_cells(const struct canvas *c, const char *text)
{
	return canvas_cellsn(c, text, strlen(text));
}

size_t canvas_take(const struct canvas *c, const char *s, size_t n, int cells, int *used)
{
	size_t taken = 0;

	*used = 0;
	while (taken < n) {
		struct glyph_step st;

		step_at(&st, s + taken, n - taken, c->ascii);
		if (taken && *used + st.width > cells)
			break;
		*used += st.width;
		taken += st.used;
	}
	return taken;
}

int canvas_fit(struct canvas *c, int x, int y, int limit, enum role_id role, const char *text)
{
	size_t n = strlen(text);

	if (limit > c->w)
		limit = c->w;
	if (x >= limit)
		return x;
	if (canvas_cellsn(c, text, n) <= limit - x)
		return canvas_textn(c, x, y, limit, role, text, n);
	canvas_textn(c, x, y, limit - 1, role, text, n);
	return canvas_text(c, limit - 1, y, limit, role, "…");
}

int canvas_right(struct canvas *c, int x, int y, int limit, enum role_id role, const char *text)
{
	int start = limit - canvas_cells(c, text);

	if (start < x)
		start = x;
	canvas_text(c, start, y, limit, role, text);
	return start;
}

void canvas_repeat(struct canvas *c, int x, int y, int n, enum role_id role, const char *sign)
{
	struct glyph_step st;

	step_at(&st, sign, strlen(sign), c->ascii);
	for (int i = 0; i < n && x + i < c->w; i++)
		put_one(c, x + i, y, role, st.cp, 1);
}

void canvas_background(struct canvas *c, int x, int y, int w, enum role_id role)
{
	for (int i = 0; i < w; i++) {
		struct cell *at = cell_at(c, x + i, y);

		if (at)
			at->background = (uint8_t)role;
	}
}

void canvas_cursor(struct canvas *c, int x, int y)
{
	if (!cell_at(c, x, y))
		return;
	c->cursor_x = x;
	c->cursor_y = y;
}

void canvas_park(struct canvas *c, int y)
{
	if (!cell_at(c, 0, y))
		return;
	c->cursor_x = -1;
	c->cursor_y = y;
}

static bool same(const struct cell *a, const struct cell *b)
{
	return memcmp(a, b, sizeof *a) == 0;
}

/* Changed cells this close together are sent as one run: moving the cursor costs more bytes. */
#define GAP 3

void canvas_diff(const struct canvas *old, const struct canvas *now, canvas_run_fn *fn, void *arg)
{
	bool all = old->w != now->w || old->h != now->h;

	for (int y = 0; y < now->h; y++) {
		const struct cell *row = &now->cells[(size_t)y * (size_t)now->w];
		const struct cell *was = all ? NULL : &old->cells[(size_t)y * (size_t)old->w];
		int start = -1, end = -1;

		if (was && memcmp(row, was, (size_t)now->w * sizeof *row) == 0)
			continue;
		for (int x = 0; x < now->w; x++) {
			if (was && same(&row[x], &was[x]))
				continue;
			if (start >= 0 && x - end > GAP) {
				fn(arg, start, y, row + start, end - start);
				start = -1;
			}
			if (start < 0)
				start = x && !row[x].cp ? x - 1 : x;
			end = x + (row[x].wide ? 2 : 1);
		}
		if (start >= 0)
			fn(arg, start, y, row + start, (end > now->w ? now->w : end) - start);
	}
}

void canvas_copy(struct canvas *to, const struct canvas *from)
{
	if (to->w != from->w || to->h != from->h)
		canvas_resize(to, from->w, from->h);
	memcpy(to->cells, from->cells, (size_t)to->w * (size_t)to->h * sizeof *to->cells);
	to->cursor_x = from->cursor_x;
	to->cursor_y = from->cursor_y;
}

static void dump_row(const struct canvas *c, int y, struct buf *out)
{
	const struct cell *row = &c->cells[(size_t)y * (size_t)c->w];
	int end = c->w;

	while (end > 0 && row[end - 1].cp == ' ')
		end--;
	for (int x = 0; x < end; x++) {
		char utf8[4];

		if (row[x].cp)
			buf_add(out, utf8, safe_encode(utf8, row[x].cp));
	}
}

void canvas_dump(const struct canvas *c, struct buf *out)
{
	for (int y = 0; y < c->h; y++) {
		dump_row(c, y, out);
		buf_addc(out, '\n');
	}
}

bool canvas_has(const struct canvas *c, const char *text)
{
	CLEANUP(buf_finish) struct buf row = {0};
	bool found = false;

	for (int y = 0; y < c->h && !found; y++) {
		buf_reset(&row);
		dump_row(c, y, &row);
		found = strstr(buf_str(&row), text) != NULL;
	}
	return found;
}
