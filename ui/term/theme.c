#include "config.h"

#include "ui/term/theme.h"

#include <stdlib.h>
#include <string.h>

#include "base/codec/doc.h"
#include "base/codec/yaml.h"

#define X(id, name, attrs) name,
static const char *const role_names[] = {ROLES(X) NULL};
#undef X

static const char *const ansi_names[] = {"black", "red", "green", "yellow", "blue", "magenta",
	"cyan", "white", "bright-black", "bright-red", "bright-green", "bright-yellow",
	"bright-blue", "bright-magenta", "bright-cyan", "bright-white"};

static const struct {
	const char *name;
	unsigned attr;
} attr_names[] = {
	{"bold", ATTR_BOLD},
	{"dim", ATTR_DIM},
	{"underline", ATTR_UNDERLINE},
	{"reverse", ATTR_REVERSE},
};

#define X(id, name, attrs) attrs,
static const unsigned plain_attrs[AS_COUNT] = {ROLES(X)};
#undef X

void theme_plain(struct theme *t)
{
	const struct colour none = {.rgb = COLOUR_DEFAULT, .ansi = COLOUR_DEFAULT};

	for (int i = 0; i < AS_COUNT; i++)
		t->styles[i] = (struct style){.fg = none, .bg = none, .attrs = plain_attrs[i]};
}

static const int32_t ansi_rgb[16] = {0x000000, 0xcd0000, 0x00cd00, 0xcdcd00, 0x0000ee, 0xcd00cd,
	0x00cdcd, 0xe5e5e5, 0x7f7f7f, 0xff0000, 0x00ff00, 0xffff00, 0x5c5cff, 0xff00ff, 0x00ffff,
	0xffffff};

static long distance(int32_t a, int32_t b)
{
	long r = (a >> 16 & 255) - (b >> 16 & 255), g = (a >> 8 & 255) - (b >> 8 & 255);
	long u = (a & 255) - (b & 255);

	return 3 * r * r + 4 * g * g + 2 * u * u; /* the eye is most sensitive to green */
}

int32_t colour_rgb(int index)
{
	static const int levels[6] = {0, 95, 135, 175, 215, 255};
	int c = index - 16;

	if (index < 16)
		return ansi_rgb[index];
	if (index < 232)
		return levels[c / 36] << 16 | levels[c / 6 % 6] << 8 | levels[c % 6];
	return (8 + 10 * (index - 232)) * 0x010101;
}

static int nearest(int32_t rgb, int first, int last)
{
	int best = first;

	for (int i = first + 1; i <= last; i++) {
		if (distance(rgb, colour_rgb(i)) < distance(rgb, colour_rgb(best)))
			best = i;
	}
	return best;
}

int colour_256(int32_t rgb)
{
	return nearest(rgb, 16, 255);
}

static int read_ansi(int *out, const struct doc *d, const char *name, struct err *e)
{
	const char *s = doc_str(d);

	if (!d)
		return 0;
	for (int i = 0; s && i < 16; i++) {
		if (strcmp(s, ansi_names[i]) == 0) {
			*out = i;
			return 0;
		}
	}
	if (s && strcmp(s, "default") == 0) {
		*out = COLOUR_DEFAULT;
		return 0;
	}
	return doc_err(e, name, d,
		"the value is not one of the 16 colours, such as \"red\" or \"bright-blue\", and "
		"not \"default\"");
}

static int read_colour(struct colour *c, const struct doc *d, const char *name, struct err *e)
{
	const char *s = doc_str(d);
	char *end = NULL;
	long rgb;

	*c = (struct colour){.rgb = COLOUR_DEFAULT, .ansi = COLOUR_DEFAULT};
	if (!d || (s && strcmp(s, "default") == 0))
		return 0;
	if (!s || s[0] != '#' || strlen(s) != 7)
		return doc_err(
			e, name, d, "the value is not a colour; write \"#rrggbb\" or \"default\"");
	rgb = strtol(s + 1, &end, 16);
	if (*end || strchr(s, '-') || strchr(s, '+') || strchr(s, 'x'))
		return doc_err(
			e, name, d, "the value is not a colour; write \"#rrggbb\" or \"default\"");
	*c = (struct colour){.rgb = (int32_t)rgb, .ansi = nearest((int32_t)rgb, 0, 15)};
	return 0;
}

static int read_attrs(unsigned *attrs, const struct doc *list, const char *name, struct err *e)
{
	for (size_t i = 0; i < doc_len(list); i++) {
		const char *s = doc_str(doc_at(list, i));
		unsigned attr = 0;

		for (size_t k = 0; s && k < sizeof attr_names / sizeof *attr_names; k++) {
			if (strcmp(attr_names[k].name, s) == 0)
				attr = attr_names[k].attr;
		}
		if (!attr)
			return doc_err(e, name, doc_at(list, i),
				"the text attribute is not one of bold, dim, underline and "
				"reverse");
		*attrs |= attr;
	}
	return 0;
}

static int read_style(
	struct style *st, const struct doc *d, const char *role, const char *name, struct err *e)
{
	static const char *const keys[] = {"fg", "bg", "fg16", "bg16", "attrs", NULL};

	*st = (struct style){0};
	if (doc_only_keys(d, name, role, keys, e) < 0 ||
		read_colour(&st->fg, doc_get(d, "fg"), name, e) < 0 ||
		read_colour(&st->bg, doc_get(d, "bg"), name, e) < 0 ||
		read_ansi(&st->fg.ansi, doc_get(d, "fg16"), name, e) < 0 ||
		read_ansi(&st->bg.ansi, doc_get(d, "bg16"), name, e) < 0)
		return -1;
	return read_attrs(&st->attrs, doc_get(d, "attrs"), name, e);
}

static int read_theme(struct theme *t, const struct doc *d, const char *name, struct err *e)
{
	static const char *const keys[] = {"name", "roles", NULL};
	const struct doc *roles = doc_get(d, "roles");

	if (doc_only_keys(d, name, "the theme", keys, e) < 0)
		return -1;
	if (doc_type(roles) != DOC_MAP)
		return doc_err(e, name, d, "a theme needs `roles:`, a map of roles to colours");
	if (doc_only_keys(roles, name, "roles", role_names, e) < 0)
		return -1;
	for (int i = 0; i < AS_COUNT; i++) {
		const struct doc *style = doc_get(roles, role_names[i]);

		if (!style)
			return doc_err(e, name, roles,
				"the role \"%s\" is missing from the theme's colours",
				role_names[i]);
		if (read_style(&t->styles[i], style, role_names[i], name, e) < 0)
			return -1;
	}
	return 0;
}

int theme_read(struct theme *t, const char *text, size_t n, const char *name, struct err *e)
{
	struct theme now = {0};
	CLEANUP(doc_freep) struct doc *d = NULL;

	if (yaml_read(&d, text, n, name, e) < 0 || read_theme(&now, d, name, e) < 0)
		return -1;
	*t = now;
	return 0;
}
