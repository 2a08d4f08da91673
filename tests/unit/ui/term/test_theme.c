#include "config.h"

#include <math.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "ui/term/theme.h"

static char *themes_dir(void)
{
	const char *src = getenv("OPSDECK_SRCDIR");

	return xasprintf("%s/themes", src ? src : ".");
}

#define X(id, name, attrs) name,
static const char *const role_names[] = {ROLES(X)};
#undef X

/* One channel of an sRGB colour as linear light, 0 to 1. */
static double light(int32_t rgb, int shift)
{
	double c = (rgb >> shift & 255) / 255.0;

	return c <= 0.04045 ? c / 12.92 : pow((c + 0.055) / 1.055, 2.4);
}

static double luminance(int32_t rgb)
{
	return 0.2126 * light(rgb, 16) + 0.7152 * light(rgb, 8) + 0.0722 * light(rgb, 0);
}

/* WCAG 2.1 asks for 4.5:1 for text (1.4.3), and 3:1 for lines (1.4.11). */
static bool is_faint(const char *theme, int role, int32_t fg, int32_t bg)
{
	double a = luminance(fg) + 0.05, b = luminance(bg) + 0.05, ratio = a > b ? a / b : b / a;

	if (ratio >= (role == AS_FRAME ? 3 : 4.5))
		return false;
	print_error("%s: %s: #%06x on #%06x has %.2f:1\n", theme, role_names[role], (unsigned)fg,
		(unsigned)bg, ratio);
	return true;
}

static int32_t shown(struct colour c, bool with_256, int32_t otherwise)
{
	if (c.rgb == COLOUR_DEFAULT)
		return otherwise;
	return with_256 ? colour_rgb(colour_256(c.rgb)) : c.rgb;
}

/* Try each role on the usual backgrounds of terminals, and what a row has on the cursor's bar. */
static int count_faint(const char *name, const struct theme *t, bool with_256)
{
	const struct style *bar = &t->styles[AS_SELECTED];
	bool dark = luminance(t->styles[AS_STRONG].fg.rgb) > 0.5;
	int faint = 0;

	for (int i = 0; i < AS_COUNT; i++) {
		const struct style *st = &t->styles[i];
		int32_t fg = shown(st->fg, with_256, COLOUR_DEFAULT);

		if (fg == COLOUR_DEFAULT)
			continue;
		faint += is_faint(name, i, fg, shown(st->bg, with_256, dark ? 0x000000 : 0xffffff));
		faint += is_faint(name, i, fg, shown(st->bg, with_256, dark ? 0x1e1e1e : 0xf5f5f5));
		if ((i >= AS_OK && i <= AS_UNREACHABLE) || i == AS_STRONG || i == AS_STALE ||
			i == AS_KEY || i == AS_CODE || i == AS_LINK)
			faint += is_faint(
				name, i, shown(bar->fg, with_256, fg), shown(bar->bg, with_256, 0));
	}
	return faint;
}

/* How far apart two roles look, 0 to 1, if red and green merge into one channel. The share of red
 * in it is from Viénot, Brettel and Mollon (1999), for protanopes and for deuteranopes. */
static double apart(const struct theme *t, enum role_id one, enum role_id other)
{
	static const double reds[] = {0.11238, 0.29275};
	int32_t a = t->styles[one].fg.rgb, b = t->styles[other].fg.rgb;
	double least = 1;

	for (size_t i = 0; i < 2; i++) {
		double yellow = reds[i] * (light(a, 16) - light(b, 16)) +
				(1 - reds[i]) * (light(a, 8) - light(b, 8));

		least = fmin(least, hypot(yellow, light(a, 0) - light(b, 0)));
	}
	return least;
}

static bool needs_red_and_green(const struct theme *t)
{
	return apart(t, AS_OK, AS_CRIT) < 0.3 || apart(t, AS_OK, AS_WARN) < 0.3 ||
	       apart(t, AS_WARN, AS_CRIT) < 0.3 || apart(t, AS_ADDED, AS_REMOVED) < 0.3;
}

static void every_theme_is_complete_and_legible(void **state)
{
	char *dir = themes_dir();
	struct strs names = {0};
	struct err e;
	size_t themes = 0;
	int faint = 0;

	(void)state;
	assert_int_equal(dir_list(&names, dir, &e), 0);
	for (size_t i = 0; i < names.n; i++) {
		struct buf text = {0};
		struct theme t;
		char *path;

		if (!str_ends(names.v[i], ".yml"))
			continue;
		themes++;
		path = path_join(dir, names.v[i]);
		assert_int_equal(file_read(&text, path, 1 << 20, &e), 0);
		e.msg[0] = '\0';
		if (theme_read(&t, buf_str(&text), text.len, names.v[i], &e) < 0)
			fail_msg("%s", e.msg);
		faint += count_faint(names.v[i], &t, false) + count_faint(names.v[i], &t, true);
		if (str_eq(names.v[i], "colour-blind.yml") || str_eq(names.v[i], "contrast.yml"))
			assert_false(needs_red_and_green(&t));
		free(path);
		buf_finish(&text);
	}
	assert_true(themes >= 5);
	assert_int_equal(faint, 0);
	strs_finish(&names);
	free(dir);
}

static void broken_themes_name_the_place(void **state)
{
	static const struct {
		const char *text, *says;
	} cases[] = {
		{"name: x\n", "roles"},
		{"name: x\nroles: {text: {fg: default}}\n", "missing"},
		{"name: x\nroles: {banana: {fg: default}}\n", "banana"},
		{"name: x\ncolours: {}\nroles: {}\n", "colours"},
		{"name: x\nroles: {text: {fg: red}}\n", "not a colour"},
		{"- a\n", ""},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct theme t, was;
		struct err e;

		theme_plain(&t);
		was = t;
		assert_int_equal(
			theme_read(&t, cases[i].text, strlen(cases[i].text), "x.yml", &e), -1);
		assert_int_equal(strncmp(e.msg, "x.yml:", 6), 0);
		assert_non_null(strstr(e.msg, cases[i].says));
		assert_memory_equal(&t, &was, sizeof t); /* the good one stays */
	}
}

static void colours_have_neighbours(void **state)
{
	(void)state;
	assert_int_equal(colour_256(0x000000), 16);
	assert_int_equal(colour_256(0xffffff), 231);
	assert_int_equal(colour_256(0xff0000), 196);
	assert_int_equal(colour_256(0x080808), 232);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_theme_is_complete_and_legible),
		cmocka_unit_test(broken_themes_name_the_place),
		cmocka_unit_test(colours_have_neighbours),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
