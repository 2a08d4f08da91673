/* Finds the values of variables and the arguments of commands in a Compose file. */
#include "config.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdint.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/codec/redact/marks.h"
#include "base/codec/yaml_places.h"

#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789"
#define NAME CAPITALS "abcdefghijklmnopqrstuvwxyz.-"
#define BLANKS " \t\r\n"
/* A comment can also begin with these, beside the variables or anywhere. */
#define REMARKS "note todo fixme warning important see http https"
#define SERVICE_KEYS REMARKS " image restart command user hostname network_mode container_name"
#define COMMAND_KEYS "command entrypoint test"
#define FILE_KEYS "content dockerfile_inline"
#define DOCKER_OPTIONS "type o device parent"
#define OPEN_MAX 16
#define PASSES_MAX 8
#define REMARKS_MAX 3

enum role {
	IN_EXTENSION = 1, /* below a key x-NAME, from where an alias may fetch it */
	IN_VARIABLES = 2, /* a list or map of variables, or a part of it */
	IS_VALUE = 4,
	IN_COMMAND = 8,
	IN_OPTIONS = 16, /* of a driver */
	IS_FILE = 32
};

/* True if the text has the key, with a list or map as its value unless `of_text`. Only the
 * characters in `before` may stand between the key and the beginning of its line, or a comma. */
static bool has_key(const char *s, size_t n, const char *key, const char *before, bool of_text)
{
	for (const char *at = s; (at = memmem(at, n - (size_t)(at - s), key, strlen(key))); at++) {
		const char *start = at, *end = at + strlen(key);

		while (start > s && strchr(before, start[-1]))
			start--;
		while (end < s + n && strchr(" \t\"'", *end))
			end++;
		if ((start > s && !strchr("\n,", start[-1])) || end == s + n || *end++ != ':')
			continue;
		while (end < s + n && strchr(" \t", *end))
			end++;
		if (of_text || end == s + n || !isalnum((unsigned char)*end))
			return true;
	}
	return false;
}

bool is_compose_file(const char *path, const char *s, size_t n)
{
	static const char in_comment[] = "# \t\"'{\xEF\xBB\xBF", *const in_text = in_comment + 1;

	if (!fnmatch("*compose*.y*ml*", path_base(path), 0))
		return true;
	if (n > 1 && !memcmp(s, "#!", 2))
		return false;
	/* The first format has no `services`, and a whole file can be commented out. */
	return has_key(s, n, "services", in_text, false) ||
	       (has_key(s, n, "environment", in_comment, false) &&
		       (has_key(s, n, "services", in_comment, false) ||
			       has_key(s, n, "image", in_comment, true)));
}

static bool is_capital_name(const struct marks *m, size_t from, size_t to)
{
	return to > from && isupper((unsigned char)m->s[from]) &&
	       marks_skip(m, from, to, CAPITALS) == to;
}

static void mark_variable(struct marks *m, size_t name, size_t name_end, size_t from, size_t to)
{
	marks_note_variables(m, from, to);
	/* In a list, quotes after the = are a part of the value. */
	if (to > from + 1 && strchr("\"'", m->s[from]) && m->s[to - 1] == m->s[from]) {
		from++;
		to--;
	}
	mark_value(m, name, name_end, from, to);
}

/* Hide the default of each ${NAME:-DEFAULT}. `name` is that of the key, and may be empty. */
static void mark_defaults(struct marks *m, size_t name, size_t name_end, size_t from, size_t to)
{
	marks_note_variables(m, from, to);
	while ((from = marks_skip(m, marks_find(m, from, to, "\2"), to, "\2")) < to) {
		size_t end = marks_find(m, from, to, "\2");

		if (end < to)
			mark_value(m, name, name_end, from, end);
		from = end + 1;
	}
}

/* Return the beginning of the name before the = at `sign`, or `sign` if there is none. */
static size_t name_before(const struct marks *m, size_t from, size_t sign)
{
	size_t end = sign, name;

	while (end > from && m->s[end - 1] == ' ')
		end--;
	for (name = end; name > from && strchr(NAME "\1", m->s[name - 1]);)
		name--;
	return name < end ? name : sign;
}

/* Hide the value of each NAME=value in a text. It ends with its line, or before the next NAME=. */
static void mark_assignments(struct marks *m, size_t from, size_t to)
{
	for (size_t sign; (sign = marks_find(m, from, to, "=")) < to;) {
		size_t name = name_before(m, from, sign), end = sign, next;

		from = sign + 1;
		if (name == sign)
			continue;
		do {
			size_t last = end + 1;

			end = marks_find(m, last, to, "=\r\n");
			next = end < to && m->s[end] == '=' ? name_before(m, last, end) : end;
		} while (end < to && m->s[end] == '=' &&
			 (next == end || !strchr(" ,", m->s[next - 1])));
		mark_variable(m, name, marks_skip(m, name, sign, NAME),
			marks_skip(m, from, next, " "), next - (next < end));
		from = next;
	}
}

/* A file in a Compose file has any format. Hide each line but for a first word that is a name, as
 * in "name value", "name: value" or "<name>value". */
static void mark_inline_line(struct marks *m, size_t from, size_t to)
{
	size_t name = marks_skip(m, from, to, " \t#;-\"'{[</");
	size_t end = marks_skip(m, name, to, NAME "\1");
	size_t sign = marks_skip(m, end, to, "\"'"), value = marks_skip(m, sign, to, " \t:=]>");
	bool is_alone = marks_skip(m, value, to, BLANKS "\"',") == to || m->s[value] == '#';
	bool is_item = marks_find(m, from, name, "-") < name || sign > end;
	bool has_colon = marks_find(m, sign, value, ":") < value;

	while (to > name && strchr(BLANKS, m->s[to - 1]))
		to--;
	if (!strncmp(m->s + name, "FROM ", 5))
		return;
	/* Base64 can end with =. */
	if (value == sign || (!has_colon && (is_item || (is_alone && !strchr("]>", m->s[sign])))))
		mark_variable(m, 0, 0, name, to);
	else if (value < to) /* in "user:word", that is an account */
		mark_variable(m, name, has_colon && value == sign + 1 ? name : end, value, to);
}

/* ---- comments, and files that are not valid YAML ---- */

/* Hide what follows NAME= in a line, or a first "NAME:" if that is likely to be a variable or a
 * command. */
static void mark_line(struct marks *m, size_t from, size_t to, bool in_variables)
{
	size_t first = marks_skip(m, from, to, " \t#-\"'{[");

	while (to > first && strchr(BLANKS, m->s[to - 1]))
		to--;
	mark_defaults(m, 0, 0, first, to);
	for (size_t at = first, end; (at = marks_find(m, at, to, NAME)) < to; at = end) {
		size_t sign = marks_skip(m, end = marks_skip(m, at, to, NAME), to, "\"'");
		bool is_variable = is_capital_name(m, at, end) && !marks_is(m, at, end, REMARKS);

		if (m->s[sign] == ':' && marks_is(m, at, end, "environment args")) {
			in_variables = true;
			continue;
		}
		if (m->s[sign] == ':' && at == first && marks_is(m, at, end, COMMAND_KEYS)) {
			mark_shell_line(m, sign + 1, to);
			return;
		}
		if (m->s[end] == '=') {
			to -= at > from && strchr("\"'", m->s[at - 1]) &&
			      m->s[to - 1] == m->s[at - 1];
			mark_variable(m, at, end, end + 1, to);
			return;
		}
		if (m->s[sign] == ':' && sign + 1 < to && (in_variables || is_variable)) {
			mark_variable(m, at, end, marks_skip(m, sign + 1, to, BLANKS), to);
			return;
		}
	}
}

/* Between two scalars, any # begins a comment. */
enum range { WHOLE_FILE, BETWEEN_SCALARS, BESIDE_VARIABLES };

/* A variable that is commented out can have a comment of its own. */
static void mark_remarks(struct marks *m, size_t from, size_t to)
{
	for (int i = 0; i < REMARKS_MAX && (from = marks_find(m, from, to, "#")) < to; i++) {
		if (!from || strchr(BLANKS, m->s[from - 1]))
			mark_remark(m, from, to);
		from = marks_skip(m, from, to, "#");
	}
}

/* Find the variables by the indentation. */
static void mark_lines(struct marks *m, size_t from, size_t to, enum range range)
{
	bool only_comments = range != WHOLE_FILE, in_file = false;
	size_t indent = SIZE_MAX;

	for (size_t end; from < to; from = end + 1) {
		size_t at = only_comments ? marks_find(m, from, to, "#\n") : from;
		size_t text, colon;

		end = marks_find(m, at, to, "\n");
		text = marks_skip(m, at, end, " \t\r#");
		colon = marks_find(m, text, end, ":");
		if (text < end && text - from + (m->s[text] == '-') <= indent &&
			marks_find(m, from, text, "\t") == text)
			indent = SIZE_MAX;
		if (indent != SIZE_MAX && in_file) {
			mark_inline_line(m, text, end);
			continue;
		}
		if (colon < end && marks_is(m, text, colon,
					   "environment args driver_opts options " FILE_KEYS)) {
			in_file = marks_is(m, text, colon, FILE_KEYS);
			indent = text - from;
			at = colon + 1;
		}
		/* Such a line may continue a value. */
		if (indent != SIZE_MAX && !only_comments && at == from && text < end &&
			m->s[text] != '-' &&
			!strchr(":=", m->s[marks_skip(m, text, end, NAME "\"'")]))
			mark_variable(m, 0, 0, text, end);
		else
			mark_line(m, at, end,
				indent != SIZE_MAX ||
					(range == BESIDE_VARIABLES &&
						marks_skip(m, text, end, NAME) == colon &&
						!marks_is(m, text, colon, SERVICE_KEYS)));
		if (indent != SIZE_MAX || range == BESIDE_VARIABLES)
			mark_remarks(m, from, end);
	}
}

/* ---- valid YAML ---- */

/* A token at the end of "[A=b, PASSWORD=c]" has swallowed the bracket. Put such brackets back,
 * unless the indentation shows that the next line goes on with the list. */
static void close_brackets(char *s, const struct marks *m)
{
	char open[OPEN_MAX];
	size_t depth = 0, indent = 0;

	for (size_t from = 0, end; from < m->n; from = end + 1) {
		size_t last = from, next;

		end = marks_find(m, from, m->n, "\n");
		next = marks_skip(m, end + 1, m->n, " ");
		if (!depth)
			indent = marks_skip(m, from, end, " ") - from;
		for (size_t at = from;
			at < end && !(s[at] == '#' && (at == from || s[at - 1] == ' ')); at++) {
			if (strchr("[{", s[at]) && depth < OPEN_MAX)
				open[depth++] = s[at];
			else if (strchr("]}", s[at]) && depth)
				depth--;
			last = strchr(BLANKS, s[at]) ? last : at;
		}
		if (next < m->n && (next - end - 1 > indent || strchr("]}", s[next])))
			continue;
		for (size_t i = 0; i < depth && last >= i && m->s[last - i] == MARK_OPAQUE; i++)
			s[last - i] = open[i] == '[' ? ']' : '}';
		depth = 0;
	}
}

static bool find_places(struct yaml_places *out, const struct marks *m)
{
	CLEANUP_FREE char *s = xmemdup(m->s, m->n);

	for (size_t i = 0; i < m->n; i++)
		if (s[i] == MARK_OPAQUE || s[i] == MARK_FOREIGN)
			s[i] = 'x';
	if (yaml_find_places(out, s, m->n))
		return true;
	yaml_places_finish(out);
	close_brackets(s, m);
	return yaml_find_places(out, s, m->n);
}

/* A misspelled `environment` has passwords too. */
static bool holds_variables(const struct marks *m, const struct yaml_place *key)
{
	return marks_is(m, key->from, key->to, "args labels annotations") ||
	       (!strncmp(m->s + key->from, "env", 3) &&
		       !marks_is(m, key->from, key->to, "env_file"));
}

static unsigned role_of(
	const struct marks *m, const struct yaml_places *all, size_t i, unsigned above)
{
	const struct yaml_place *p = &all->v[i], *key = &all->v[all->v[p->key].target];
	const struct yaml_place *owner = &all->v[all->v[p->parent].key];
	bool is_text = all->v[p->target].is_scalar;

	if (p->key == i)
		return p->is_key ? 0 : above;
	if (above & IN_VARIABLES)
		return above | (marks_is(m, key->from, key->to, "<<") ? 0 : IS_VALUE);
	if (marks_is(m, owner->from, owner->to, "services"))
		return above;
	if (!is_text && holds_variables(m, key))
		return above | IN_VARIABLES;
	if (marks_is(m, key->from, key->to, COMMAND_KEYS))
		return above | IN_COMMAND;
	if (marks_is(m, key->from, key->to, is_text ? FILE_KEYS : "driver_opts options"))
		return above | (is_text ? IS_FILE : IN_OPTIONS);
	if ((above & IN_EXTENSION) && is_text && is_capital_name(m, key->from, key->to))
		return above | IS_VALUE;
	return above | (strncmp(m->s + key->from, "x-", 2) ? 0 : IN_EXTENSION);
}

/* Pass the roles from lists and maps to their members, and from aliases to what they name. Return
 * true if the latter has changed something. */
static bool pass_roles(unsigned char *roles, const struct marks *m, const struct yaml_places *all)
{
	bool changed = false;

	for (size_t i = 0; i < all->n; i++) {
		size_t target = all->v[i].target;

		roles[i] |= (unsigned char)role_of(m, all, i, roles[all->v[i].parent]);
		changed |= (roles[i] & ~roles[target]) != 0;
		roles[target] |= roles[i];
	}
	return changed;
}

/* True if the scalar at `from` comes after a |, so that YAML keeps its line breaks. */
static bool is_literal(const struct marks *m, size_t from)
{
	while (from && strchr(BLANKS "+-", m->s[from - 1]))
		from--;
	return from && m->s[from - 1] == '|';
}

static void mark_scalar(struct marks *m, const struct yaml_places *all, size_t i, unsigned role,
	struct command_state *command)
{
	const struct yaml_place *p = &all->v[i], *key = &all->v[p->key];
	size_t name = marks_skip(m, p->from, p->to, BLANKS), sign = marks_find(m, name, p->to, "=");
	size_t key_end = key == p ? key->from : key->to;

	/* Only the items of one list continue a command. */
	if (key != p || p->parent + 1 == i)
		*command = (struct command_state){.expects_program = true};
	if (role & IS_VALUE) {
		mark_variable(m, key->from, key_end, p->from, p->to);
	} else if (sign < p->to &&
		   ((role & IN_VARIABLES) ||
			   ((role & IN_EXTENSION) && is_capital_name(m, name, sign)))) {
		mark_variable(m, name, sign, sign + 1, p->to);
	} else if (role & IN_VARIABLES) {
		mark_line(m, name, p->to, true);
	} else if (!marks_is(m, key->from, key_end, "image container_name")) {
		mark_defaults(m, key->from, key_end, p->from, p->to);
		if (role & IN_COMMAND)
			mark_command_part(m, command, p->from, p->to, is_literal(m, p->from));
		else
			mark_assignments(m, p->from, p->to);
		for (size_t at = p->from, end; (role & IS_FILE) && at < p->to; at = end + 1)
			mark_inline_line(m, at, end = marks_find(m, at, p->to, "\n"));
		if ((role & IN_OPTIONS) && (!marks_is(m, key->from, key_end, DOCKER_OPTIONS) ||
						   marks_find(m, p->from, p->to, "@") <
							   marks_find(m, p->from, p->to, "=")))
			mark_variable(m, key->from, key_end, p->from, p->to);
	}
}

void mark_compose_file(struct marks *m)
{
	CLEANUP(yaml_places_finish) struct yaml_places all = {0};
	CLEANUP_FREE unsigned char *roles = NULL;
	struct command_state command = {0};
	bool unsettled = true;
	unsigned last = 0;
	size_t done = 0;

	if (find_places(&all, m)) {
		roles = xcalloc(all.n + 1, 1);
		for (int i = 0; unsettled && i < PASSES_MAX; i++)
			unsettled = pass_roles(roles, m, &all);
	}
	if (unsettled)
		mark_lines(m, 0, m->n, WHOLE_FILE);
	for (size_t i = 0; roles && i < all.n; i++) {
		const struct yaml_place *p = &all.v[i];

		if (!p->is_scalar || p->from < done)
			continue;
		mark_lines(m, done, p->from,
			(last | roles[p->parent]) & (IN_VARIABLES | IN_OPTIONS) ? BESIDE_VARIABLES
										: BETWEEN_SCALARS);
		last = roles[p->parent];
		done = p->to;
		/* "{NAME=value}" and "- NAME=a: b" are maps by mistake. */
		if (p->is_key && (roles[p->parent] & IN_VARIABLES) &&
			marks_find(m, p->from, p->to, "=") < p->to)
			mark_scalar(m, &all, i, IN_VARIABLES, &command);
		else
			mark_scalar(m, &all, i, roles[i], &command);
	}
	if (roles)
		mark_lines(m, done, m->n,
			last & (IN_VARIABLES | IN_OPTIONS) ? BESIDE_VARIABLES : BETWEEN_SCALARS);
}
