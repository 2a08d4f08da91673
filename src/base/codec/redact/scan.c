#include "config.h"

#include "base/codec/redact/scan.h"

#include <limits.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/redact/find_by_name.h"

bool scan_starts_with(const struct scan *t, size_t at, const char *s)
{
	while (*s && at < t->n && t->s[at++] == *s)
		s++;
	return !*s;
}

bool scan_follows(const struct scan *t, size_t at, const char *s)
{
	return at >= strlen(s) && scan_starts_with(t, at - strlen(s), s);
}

size_t scan_any(const struct scan *t, size_t at, const char *const *words)
{
	for (; at < t->n && *words; words++)
		if (**words == t->s[at] && scan_starts_with(t, at, *words))
			return strlen(*words);
	return 0;
}

size_t scan_skip(const struct scan *t, size_t at, const char *set)
{
	while (at < t->n && t->s[at] && strchr(set, t->s[at]))
		at++;
	return at;
}

size_t scan_run_end(const struct scan *t, size_t at, const char *set)
{
	while (at < t->n && t->s[at] && (isalnum((unsigned char)t->s[at]) || strchr(set, t->s[at])))
		at++;
	return at;
}

/* True if the line looks like a cron job: it begins with @WORD, or with minute, hour and day. */
static bool is_job(const struct scan *t, size_t at)
{
	if (scan_starts_with(t, at, "@") || scan_starts_with(t, at, "ExecSt"))
		return true;
	for (int field = 0; field < 3; field++) {
		size_t end = scan_skip(t, at, "0123456789*,/~-");

		at = scan_skip(t, end, " \t");
		if (at == end)
			return false;
	}
	return true;
}

void scan_begin_line(struct scan *t)
{
	size_t at = t->at, path = t->s[at] == '/' ? scan_run_end(t, at, "/._@-") : at;
	size_t body = path > at && scan_starts_with(t, path, ":") ? path + 1 : at;

	t->line = (struct scan_line){.start = at,
		.path_len =
			path - at <= PATH_MAX && scan_skip(t, path, ": ") > path ? path - at : 0,
		.body = body,
		.seen = at,
		.lexed = at,
		.text = scan_skip(t, at, " \t"),
		.job = is_job(t, scan_skip(t, path, ": \t"))};
}

static bool scan_is_known(const struct reach *r, size_t at)
{
	return r->known && at >= r->from && at <= r->to;
}

size_t scan_line_end(struct scan *t, size_t at)
{
	struct reach *r = &t->reaches[REACH_LINE];
	const char *nl;

	if (!scan_is_known(r, at)) {
		nl = at < t->n ? memchr(t->s + at, '\n', t->n - at) : NULL;
		*r = (struct reach){at, nl ? (size_t)(nl - t->s) : t->n, true};
	}
	return r->to;
}

static bool is_escape(const struct scan *t, size_t at)
{
	return t->s[at] == '\\' && at + 1 < t->n && t->s[at + 1] != '\n';
}

/* True if the byte at offset `i` ends a value in the given syntax (shell, JSON or YAML). */
static bool is_end(const struct scan *t, enum reach_type type, size_t i)
{
	static const char *const ends[REACHES] = {[REACH_WORD] = "\"'`;&|<>)",
		[REACH_JSON] = ",}]\"",
		[REACH_FLOW] = "}]",
		[REACH_BRACE] = "}"};
	char c = t->s[i];

	if (type == REACH_STRING)
		return c == '\n' || c == '"';
	if (c == '\n' || (type != REACH_BRACE && isspace((unsigned char)c)))
		return true;
	/* Only a comma before a blank ends a plain value in a flow mapping (YAML 1.2, 7.3.3): hide
	 * too much rather than show half a secret. */
	if (type == REACH_FLOW && c == ',')
		return i + 1 == t->n || t->s[i + 1] == '\n' || scan_is_blank(t->s[i + 1]);
	return (c || type != REACH_BRACE) && strchr(ends[type], c);
}

size_t scan_value_end(struct scan *t, enum reach_type type, size_t at)
{
	struct reach *r = &t->reaches[type];
	size_t to = at;

	if (!scan_is_known(r, at)) {
		while (to < t->n && !is_end(t, type, to))
			to += type == REACH_STRING && is_escape(t, to) ? 2 : 1;
		*r = (struct reach){at, to, true};
	}
	return r->to;
}

size_t scan_quoted_end(struct scan *t, size_t at, char quote, size_t depth)
{
	size_t end = scan_line_end(t, at), run = 0;

	for (size_t i = at; i < end; i++) {
		if (t->s[i] == quote && run % (2 * depth + 2) <= depth)
			return i - run % (2 * depth + 2);
		run = t->s[i] == '\\' ? run + 1 : 0;
	}
	return end;
}

void scan_advance(struct scan *t, size_t at)
{
	struct scan_line *l = &t->line;

	for (; l->seen < at; l->seen++)
		if (is_escape(t, l->seen))
			l->seen++;
		else if (t->s[l->seen] == '"')
			l->in_string = !l->in_string;
		else if (t->s[l->seen] == '{')
			l->depth++;
		else if (t->s[l->seen] == '}' && l->depth)
			l->depth--;
}

bool scan_in_rule(struct scan *t)
{
	static const char *const marks[] = {" ALL=", "\tALL=", "ALL =", "(ALL", "(root) ", "=ALL",
		") /", "NOPASSWD:", "_Alias", "!authenticate", NULL};
	struct scan_line *l = &t->line;

	for (size_t i = 0; !l->rule_known && !l->rule && marks[i]; i++)
		l->rule = memmem(t->s + l->start, scan_line_end(t, l->start) - l->start, marks[i],
			strlen(marks[i]));
	l->rule_known = true;
	return l->rule;
}

void scan_put_token(struct scan *t, size_t from, size_t to, const char *quote)
{
	const struct redact *r = t->redact;
	struct redact of_line;

	t->at = to;
	quote = r && r->exact ? "" : quote;
	if (to - from == REDACT_TOKEN_LEN && redact_is_token(t->s + from, to - from))
		return;
	buf_add(t->out, t->s + t->done, from - t->done);
	buf_adds(t->out, quote);
	/* If the line starts with a file's path, mix that into the secret's hash, so that users
	 * cannot test guesses at the secrets in each other's files. */
	if (t->line.path_len)
		r = redact_within(&of_line, r, t->s + t->line.start, t->line.path_len);
	redact_token(t->out, r, t->s + from, to - from);
	buf_adds(t->out, quote);
	t->done = to;
	t->replaced = true;
}

/* Return the end of the first word, before any character special to sh, sudoers or YAML. */
static size_t word_end(struct scan *t, size_t at, size_t to)
{
	const char *signs = scan_in_rule(t) ? "+/_.@%^~!?-" : "+/=_.,:@%^~!?*-";

	while (at < to && (isalnum((unsigned char)t->s[at]) || (unsigned char)t->s[at] >= 0x80 ||
				  (t->s[at] && strchr(signs, t->s[at]))))
		at++;
	return at;
}

/* Return the end of a value in a command line: stop where another command could begin. */
static size_t shell_end(struct scan *t, size_t at, size_t to)
{
	struct scan_line *l = &t->line;
	bool literal;

	for (; l->lexed < at; l->lexed++) {
		char c = t->s[l->lexed];

		if (c == '\\' && l->quote != '\'')
			l->lexed++;
		else if (c == l->quote)
			l->quote = 0;
		else if (!l->quote && (c == '"' || c == '\''))
			l->quote = c;
	}
	literal = l->quote == '\'' && t->s[at - 1] == '\'';
	for (; at < to; at++) {
		char c = t->s[at];

		if (c == '\\' && l->quote != '\'' && at + 1 < to)
			at++;
		else if ((!literal && (c == '`' || scan_starts_with(t, at, "$("))) ||
			 (l->quote ? c == l->quote : strchr(" \t;&|<>()\"'", c) != NULL))
			break;
	}
	return at;
}

bool scan_replace(struct scan *t, size_t from, size_t to, const char *quote)
{
	size_t end = to;

	/* A guess ends before a secret that is hidden already, so that tokens are not nested. */
	if (t->guessing && !redact_value_is_plain(t->s + from, to > from ? to - from : 0))
		for (end = from; end < to && !scan_starts_with(t, end, REDACT_PREFIX);)
			end++;
	/* Keep the backslash of an escaped quote, or JSON would break. */
	while (end > from && !*quote && scan_starts_with(t, to, "\"") && t->s[end - 1] == '\\')
		end--;
	if (end <= from || redact_value_is_plain(t->s + from, end - from))
		return false;
	if (t->line.job)
		end = shell_end(t, from, end);
	if (t->redact->approval || scan_in_rule(t))
		end = word_end(t, from, end);
	if (redact_value_is_plain(t->s + from, end - from))
		return false;
	scan_put_token(t, from, end, end == to ? quote : "");
	return true;
}
