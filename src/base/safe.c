#include "config.h"

#include "base/safe.h"

#include <string.h>
#include <utf8proc.h>

#include "base/buf.h"

#define TAB_COLUMNS 8

/* Characters that Unicode calls printable, but that are blank or vary in width by terminal. */
static const struct {
	int32_t first, last;
} unreliable[] = {
	{0x115f, 0x11ff},   /* Hangul fillers, vowels and finals */
	{0x2800, 0x2800},   /* blank Braille pattern */
	{0x3164, 0x3164},   /* Hangul filler */
	{0x3248, 0x324f},   /* circled numbers, whose width varies by terminal */
	{0x4dc0, 0x4dff},   /* hexagrams, whose width varies by terminal */
	{0xd7b0, 0xd7ff},   /* more Hangul vowels and finals */
	{0xffa0, 0xffa0},   /* half-width Hangul filler */
	{0xfffc, 0xfffc},   /* Unicode object replacement character */
	{0x1d159, 0x1d159}, /* an invisible musical symbol (null notehead) */
	{0x1f1e6, 0x1f1ff}, /* regional indicators, which pair up as flag emoji */
	{0x1f3fb, 0x1f3ff}, /* emoji skin tone modifiers */
};

size_t safe_decode(const char *s, size_t n, int32_t *cp)
{
	utf8proc_ssize_t used;

	*cp = (unsigned char)*s;
	if (*cp < 0x80)
		return 1;
	used = utf8proc_iterate((const uint8_t *)s, (utf8proc_ssize_t)n, cp);
	return used > 0 ? (size_t)used : 1;
}

size_t safe_encode(char out[4], int32_t cp)
{
	return (size_t)utf8proc_encode_char(cp, (uint8_t *)out);
}

int safe_width(int32_t cp)
{
	if (cp < 0x7f)
		return cp >= 0x20;
	/* Escape the Unicode categories C (controls etc.), M (combining marks) and Z (spaces). */
	if (strchr("CMZ", utf8proc_category_string(cp)[0]))
		return 0;
	for (size_t i = 0; i < sizeof unreliable / sizeof *unreliable; i++)
		if (cp >= unreliable[i].first && cp <= unreliable[i].last)
			return 0;
	return utf8proc_charwidth(cp);
}

/* Append a decoded character, escaped if need be, and return its width in terminal cells. */
static size_t add_char(struct buf *out, const char *s, size_t used, int32_t cp, enum safe_mode mode)
{
	int cells = safe_width(cp);
	size_t before = out->len;

	if (cells && (mode == SAFE_TEXT || cp < 0x80)) {
		buf_add(out, s, used);
		return (size_t)cells;
	}
	if (cp < 0)
		buf_addf(out, "<0x%02X>", (unsigned)(unsigned char)*s);
	else
		buf_addf(out, "<U+%04X>", (unsigned)cp);
	return out->len - before;
}

size_t safe_plain_run(const char *s, size_t n)
{
	size_t i = 0;

	while (i < n && s[i] >= 0x20 && s[i] < 0x7f)
		i++;
	return i;
}

void safe_text(struct buf *out, const char *s, size_t n, enum safe_mode mode)
{
	while (n) {
		size_t used = safe_plain_run(s, n);
		int32_t cp;

		if (used) {
			buf_add(out, s, used);
		} else {
			used = safe_decode(s, n, &cp);
			add_char(out, s, used, cp, mode);
		}
		s += used;
		n -= used;
	}
}

void safe_lines(struct buf *out, const char *s, size_t n, enum safe_mode mode)
{
	size_t column = 0;

	while (n) {
		size_t used = safe_plain_run(s, n);
		int32_t cp;

		if (used) {
			buf_add(out, s, used);
			column += used;
		} else if (*s == '\n') {
			used = 1;
			buf_addc(out, '\n');
			column = 0;
		} else if (*s == '\t') {
			used = 1;
			do
				buf_addc(out, ' ');
			while (++column % TAB_COLUMNS);
		} else {
			used = safe_decode(s, n, &cp);
			column += add_char(out, s, used, cp, mode);
		}
		s += used;
		n -= used;
	}
}

void safe_raw(struct buf *out, const char *s, size_t n)
{
	while (n) {
		int32_t cp = *s;
		size_t used = 0;

		while (used < n && (signed char)s[used] > 0)
			used++;
		if (!used)
			used = safe_decode(s, n, &cp);
		if (cp > 0)
			buf_add(out, s, used);
		else
			add_char(out, s, used, cp, SAFE_TEXT);
		s += used;
		n -= used;
	}
}

size_t safe_cells(const char *s)
{
	size_t n = strlen(s), cells = safe_plain_run(s, n);

	for (size_t at = cells; at < n;) {
		int32_t cp;

		at += safe_decode(s + at, n - at, &cp);
		cells += (size_t)safe_width(cp);
	}
	return cells;
}
