#include "config.h"

#include "judge/jq/program.h"

#include <ctype.h>
#include <string.h>

#include "base/buf.h"

#define DEPTH_MAX 200

/* Functions that read anything but the program's input, write, or end the worker. */
static const char *const forbidden[] = {
	"env",
	"input",
	"_input",
	"inputs",
	"now",
	"debug",
	"stderr",
	"input_filename",
	"halt",
	"halt_error",
	"modulemeta",
	"input_line_number",
	"get_search_list",
	"get_prog_origin",
	"get_jq_origin",
	"import",
	"include",
	"localtime",
	"strflocaltime",
	"$ENV",
	"$__prog_args",
	"$__loc__",
	NULL,
};

struct jq_scan {
	const char *s;
	size_t at;
	char open[DEPTH_MAX]; /* stack of open brackets, with '"' for an open string */
	size_t depth;
	struct buf *out;
};

static bool is_word(char c)
{
	return isalnum((unsigned char)c) || c == '_';
}

static int line_of(const struct jq_scan *sc)
{
	int line = 1;

	for (size_t i = 0; i < sc->at; i++)
		line += sc->s[i] == '\n';
	return line;
}

static int push_bracket(struct jq_scan *sc, char c, struct err *e)
{
	if (sc->depth == DEPTH_MAX)
		return err_set(e, ERR_LIMIT, "brackets are nested too deep in the jq program");
	sc->open[sc->depth++] = c;
	return 0;
}

static int close_bracket(struct jq_scan *sc, char c, struct err *e)
{
	char wanted = c == ')' ? '(' : c == ']' ? '[' : '{';

	if (!sc->depth || sc->open[sc->depth - 1] != wanted)
		return err_set(e, ERR_INPUT, "line %d: \"%c\" has no matching opening bracket",
			line_of(sc), c);
	sc->depth--;
	return 0;
}

/* Scan one character of a string. "\(" starts an interpolation. */
static int scan_string(struct jq_scan *sc, struct err *e)
{
	char c = sc->s[sc->at];

	buf_addc(sc->out, c);
	sc->at++;
	if (c == '"') {
		sc->depth--;
	} else if (c == '\\' && sc->s[sc->at]) {
		bool interpolation = sc->s[sc->at] == '(';

		buf_addc(sc->out, sc->s[sc->at++]);
		if (interpolation)
			return push_bracket(sc, '(', e);
	}
	return 0;
}

/* True if the word is not a call: `.env` is a field, and `env:` in an object is a key. In `.[env:]`
 * `env` is a call. */
static bool is_plain_name(const struct jq_scan *sc, size_t start, size_t end)
{
	if (start && sc->s[start - 1] == '.')
		return true;
	if (!sc->depth || sc->open[sc->depth - 1] != '{')
		return false;
	while (isspace((unsigned char)sc->s[end]))
		end++;
	return sc->s[start] != '$' && sc->s[end] == ':' && sc->s[end + 1] != ':';
}

static int scan_word(struct jq_scan *sc, struct err *e)
{
	size_t start = sc->at, n;

	sc->at++;
	while (is_word(sc->s[sc->at]))
		sc->at++;
	n = sc->at - start;
	buf_add(sc->out, sc->s + start, n);
	for (size_t i = 0; forbidden[i]; i++) {
		if (strlen(forbidden[i]) != n || memcmp(forbidden[i], sc->s + start, n) != 0 ||
			is_plain_name(sc, start, sc->at))
			continue;
		return err_set(e, ERR_INPUT, "line %d: \"%s\" may not be used in a check",
			line_of(sc), forbidden[i]);
	}
	return 0;
}

static int scan_code(struct jq_scan *sc, struct err *e)
{
	char c = sc->s[sc->at];

	if (c == '#') {
		sc->at += strcspn(sc->s + sc->at, "\n");
		return 0;
	}
	if (is_word(c) || (c == '$' && is_word(sc->s[sc->at + 1])))
		return scan_word(sc, e);
	/* Reject a lone "$": libjq would read `$ ENV` as the forbidden `$ENV`. */
	if (c == '$')
		return err_set(e, ERR_INPUT, "line %d: a name must follow \"$\"", line_of(sc));
	buf_addc(sc->out, c);
	sc->at++;
	if (c == '"' || c == '(' || c == '[' || c == '{')
		return push_bracket(sc, c, e);
	if (c == ')' || c == ']' || c == '}')
		return close_bracket(sc, c, e);
	return 0;
}

int program_clean(struct buf *out, const char *text, struct err *e)
{
	struct jq_scan sc = {.s = text, .out = out};

	while (text[sc.at]) {
		bool string = sc.depth && sc.open[sc.depth - 1] == '"';

		if (string ? scan_string(&sc, e) : scan_code(&sc, e))
			return -1;
	}
	if (sc.depth)
		return err_set(e, ERR_INPUT, "the bracket or quote \"%c\" is not closed",
			sc.open[sc.depth - 1]);
	if (out->overflow)
		return err_set(e, ERR_LIMIT, "the jq program is too long");
	return 0;
}

bool program_uses(const char *text, const char *variable)
{
	size_t n = strlen(variable);

	for (const char *at = text; (at = strchr(at, '$')); at++)
		if (!strncmp(at + 1, variable, n) && !is_word(at[1 + n]))
			return true;
	return false;
}
