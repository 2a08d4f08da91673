#include "config.h"

#include "codec/redact.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "base/hash.h"
#include "codec/redact_name.h"

#define TOKEN_LEN (sizeof REDACT_PREFIX - 1 + REDACT_HEX + 1)
#define PASSES_MAX 64
#define BASE64_LINE_MIN 40
/* "key" alone is a common name: only values of this length or more count as secrets. */
#define KEY_VALUE_MIN 16

/* A cached search: any search that begins between `from` and `to` ends at `to`. A line may hold
 * thousands of names, and searching it again for each would take minutes. */
struct reach {
	size_t from, to;
	bool known;
};

enum reach_kind { REACH_LINE, REACH_KEY, REACH_WORD, REACH_JSON, REACH_FLOW, REACH_BRACE, REACHES };

struct scan {
	const struct redact *redact;
	struct buf *out;
	const char *s;
	size_t n;
	size_t at;   /* next byte to look at */
	size_t done; /* bytes of s that are already in out, copied or replaced */
	bool replaced;
	struct reach reaches[REACHES];
	size_t flow_at, flow_depth; /* braces that are open there, in its line */
};

static bool is_blank(char c)
{
	return c == ' ' || c == '\t';
}

static bool is_name_byte(char c)
{
	return isalnum((unsigned char)c) || c == '_' || c == '-' || c == '.';
}

static bool is_token(const char *s, size_t n)
{
	if (n != TOKEN_LEN || memcmp(s, REDACT_PREFIX, sizeof REDACT_PREFIX - 1) != 0)
		return false;
	for (size_t i = sizeof REDACT_PREFIX - 1; i < n - 1; i++)
		if (!isxdigit((unsigned char)s[i]))
			return false;
	return s[n - 1] == ']';
}

/* Copy everything before `from` and write a token for [from, to), wrapped in `quote`. */
static void put_token(struct scan *t, size_t from, size_t to, const char *quote)
{
	char hex[SHA256_HEX];

	buf_add(t->out, t->s + t->done, from - t->done);
	t->done = t->at = to;
	if (is_token(t->s + from, to - from)) {
		buf_add(t->out, t->s + from, to - from);
		return;
	}
	hmac_sha256_hex(hex, t->redact->key, t->redact->key_len, t->s + from, to - from);
	buf_addf(t->out, "%s" REDACT_PREFIX "%.*s]%s", quote, REDACT_HEX, hex, quote);
	t->replaced = true;
}

/* Replace a value; for an approval only its first word, which no shell, sudoers file or YAML can
 * take for more than that. */
static void replace(struct scan *t, size_t from, size_t to, const char *quote)
{
	size_t end = from;

	if (!t->redact->approval || is_token(t->s + from, to - from)) {
		put_token(t, from, to, quote);
		return;
	}
	while (end < to && (isalnum((unsigned char)t->s[end]) || (unsigned char)t->s[end] >= 0x80 ||
				   (t->s[end] && strchr("+/=_.,:@%^~!?*-", t->s[end]))))
		end++;
	if (end > from)
		put_token(t, from, end, end == to ? quote : "");
	else
		t->at = from;
}

/* The end of a line of base64 that may be indented, or `at` if it is none. */
static size_t base64_end(const struct scan *t, size_t at, size_t to)
{
	size_t i = at, text;

	while (i < to && is_blank(t->s[i]))
		i++;
	text = i;
	while (i < to && t->s[i] && (isalnum((unsigned char)t->s[i]) || strchr("+/=", t->s[i])))
		i++;
	return i > text && (i == to || t->s[i] == '\n') ? i : at;
}

/* Replace several lines; for an approval only runs of base64, whose last line may be short. */
static void replace_block(struct scan *t, size_t from, size_t to)
{
	size_t at = from;

	if (!t->redact->approval) {
		put_token(t, from, to, "");
		return;
	}
	while (at < to) {
		size_t begin = at, end = base64_end(t, at, to), last = at;

		while (end - at >= BASE64_LINE_MIN || (end > at && at > begin)) {
			last = end;
			at = end < to ? end + 1 : end;
			end = base64_end(t, at, to);
		}
		if (last > begin)
			put_token(t, begin, last, "");
		while (at < to && t->s[at] != '\n')
			at++;
		at += at < to;
	}
	t->at = to;
}

/* $NAME, ${NAME...}, {{ name }} */
static bool is_reference(const char *s, size_t n)
{
	if (n > 3 && (!memcmp(s, "${", 2) || !memcmp(s, "$(", 2) || !memcmp(s, "{{", 2)))
		return true;
	if (n < 2 || s[0] != '$')
		return false;
	for (size_t i = 1; i < n; i++)
		if (!isupper((unsigned char)s[i]) && s[i] != '_')
			return false;
	return true;
}

/* Values that are never secret, even under a secret's name: switches, paths, references. */
static bool is_harmless(const char *s, size_t n)
{
	static const char *const words[] = {"true", "false", "yes", "no", "on", "off", "null",
		"none", "~", "ask", "prompt", "required", NULL};
	static const char *const folders[] = {
		"/run/", "/etc/", "/var/", "/home/", "/opt/", "/srv/", "/usr/", "/root/", NULL};

	if (!n || is_reference(s, n) || redact_is_word(s, n, words) || s[0] == '{' ||
		(s[0] == '[' && !is_token(s, n)))
		return true;
	for (size_t i = 0; folders[i]; i++)
		if (n > strlen(folders[i]) && !memcmp(s, folders[i], strlen(folders[i])))
			return true;
	return false;
}

static bool is_known(const struct reach *r, size_t at)
{
	return r->known && at >= r->from && at <= r->to;
}

static size_t line_end(struct scan *t, size_t at)
{
	struct reach *r = &t->reaches[REACH_LINE];
	const char *nl;

	if (!is_known(r, at)) {
		nl = at < t->n ? memchr(t->s + at, '\n', t->n - at) : NULL;
		*r = (struct reach){at, nl ? (size_t)(nl - t->s) : t->n, true};
	}
	return r->to;
}

/* True if a value of this kind ends at `i`. */
static bool is_end(const struct scan *t, enum reach_kind kind, size_t i)
{
	static const char *const ends[REACHES] = {[REACH_WORD] = "\"'`;&|<>)",
		[REACH_JSON] = ",}]\"",
		[REACH_FLOW] = "}]",
		[REACH_BRACE] = "}"};
	char c = t->s[i];

	if (c == '\n' || (kind != REACH_BRACE && isspace((unsigned char)c)))
		return true;
	/* Only a comma before a blank ends a plain value in a flow mapping (YAML 1.2, 7.3.3): hide
	 * too much rather than show half a secret. */
	if (kind == REACH_FLOW && c == ',')
		return i + 1 == t->n || t->s[i + 1] == '\n' || is_blank(t->s[i + 1]);
	return (c || kind != REACH_BRACE) && strchr(ends[kind], c);
}

static size_t value_end(struct scan *t, enum reach_kind kind, size_t at)
{
	struct reach *r = &t->reaches[kind];
	size_t to = at;

	if (!is_known(r, at)) {
		while (to < t->n && !is_end(t, kind, to))
			to++;
		*r = (struct reach){at, to, true};
	}
	return r->to;
}

/* End of an unquoted value: the end of its word, or of the line when `whole_line`. */
static size_t bare_end(struct scan *t, size_t at, bool whole_line)
{
	size_t end = line_end(t, at);

	if (!whole_line)
		return value_end(t, REACH_WORD, at);
	while (end > at && isspace((unsigned char)t->s[end - 1]))
		end--;
	return end;
}

/* ---- secrets that are known by their form ----
 * Each function replaces the secret that begins at t->at, or returns false. */

static bool starts_with(const struct scan *t, size_t at, const char *s)
{
	size_t n = strlen(s);

	return at + n <= t->n && !memcmp(t->s + at, s, n);
}

/* Where the next PRIVATE KEY----- of the line begins, or the end of the line. */
static size_t key_tail(struct scan *t, const char *tail)
{
	struct reach *r = &t->reaches[REACH_KEY];
	size_t end = line_end(t, t->at);
	const char *found;

	if (!is_known(r, t->at)) {
		found = memmem(t->s + t->at, end - t->at, tail, strlen(tail));
		*r = (struct reach){t->at, found ? (size_t)(found - t->s) : end, true};
	}
	return r->to;
}

/* Everything between -----BEGIN x PRIVATE KEY----- and -----END (RFC 7468); without an END, up to
 * the end of the text. */
static bool replace_private_key(struct scan *t)
{
	static const char begin[] = "-----BEGIN ", tail[] = "PRIVATE KEY-----";
	const char *from, *to;

	if (!starts_with(t, t->at, begin) || !starts_with(t, key_tail(t, tail), tail))
		return false;
	from = t->s + key_tail(t, tail) + sizeof tail - 1;
	to = memmem(from, (size_t)(t->s + t->n - from), "-----END", 8);
	if (from < t->s + t->n && *from == '\n')
		from++;
	if (to && to > from && to[-1] == '\n')
		to--;
	if (!to)
		to = t->s + t->n;
	if (to <= from)
		return false;
	replace_block(t, (size_t)(from - t->s), (size_t)(to - t->s));
	return true;
}

/* scheme://user:SECRET@host (RFC 3986, 3.2.1). */
static bool replace_url_password(struct scan *t)
{
	size_t colon = 0, i;

	if (!starts_with(t, t->at, "://"))
		return false;
	for (i = t->at + 3; i < t->n; i++) {
		char c = t->s[i];

		if (c == ':' && !colon)
			colon = i;
		else if (c == '@' || c == '/' || isspace((unsigned char)c) || c == '"' || c == '\'')
			break;
	}
	if (i >= t->n || t->s[i] != '@' || !colon || i == colon + 1 ||
		is_harmless(t->s + colon + 1, i - colon - 1))
		return false;
	replace(t, colon + 1, i, "");
	return true;
}

/* crypt(5), as in /etc/shadow: $y$..., $6$salt$hash, $2b$... */
static bool replace_password_hash(struct scan *t)
{
	static const char *const kinds[] = {
		"$1$", "$2a$", "$2b$", "$2y$", "$5$", "$6$", "$7$", "$y$", "$gy$", "$argon2", NULL};
	size_t end = t->at;

	for (size_t i = 0; kinds[i]; i++) {
		if (!starts_with(t, t->at, kinds[i]))
			continue;
		while (end < t->n &&
			(isalnum((unsigned char)t->s[end]) || strchr("$./=,+-_", t->s[end])))
			end++;
		if (end - t->at < 20)
			return false;
		put_token(t, t->at, end, "");
		return true;
	}
	return false;
}

/* First bytes of the prefixes in the two functions below. */
#define TOKEN_FIRST_BYTES "gxAsehtBb"

/* Tokens with a vendor's prefix. */
static bool replace_known_token(struct scan *t)
{
	static const struct {
		const char *prefix;
		size_t min;
	} forms[] = {{"ghp_", 30}, {"gho_", 30}, {"ghs_", 30}, {"ghu_", 30}, {"ghr_", 30},
		{"github_pat_", 30}, {"glpat-", 20}, {"xoxb-", 20}, {"xoxp-", 20}, {"xoxa-", 20},
		{"xoxs-", 20}, {"AKIA", 20}, {"ASIA", 20}, {"AIza", 30}, {"sk_live_", 24},
		{"sk-", 32}, {"eyJ", 60}, {"AGE-SECRET-KEY-", 30}, {"hvs.", 24}, {"tskey-", 20}};
	size_t end = t->at;

	for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
		if (!starts_with(t, t->at, forms[i].prefix))
			continue;
		while (end < t->n && is_name_byte(t->s[end]))
			end++;
		if (end - t->at < forms[i].min)
			return false;
		put_token(t, t->at, end, "");
		return true;
	}
	return false;
}

/* "Authorization: Bearer SECRET", "Basic SECRET" (RFC 9110, 11.4). */
static bool replace_authorization(struct scan *t)
{
	static const char *const kinds[] = {"Bearer ", "bearer ", "Basic ", NULL};

	for (size_t i = 0; kinds[i]; i++) {
		size_t from = t->at + strlen(kinds[i]);
		size_t to;

		if (!starts_with(t, t->at, kinds[i]))
			continue;
		to = bare_end(t, from, false);
		if (to - from < 8 || is_harmless(t->s + from, to - from))
			return false;
		replace(t, from, to, "");
		return true;
	}
	return false;
}

/* ---- values that follow a secret's name ---- */

/* End of a quoted value whose text begins at `at`. In JSON within JSON the closing quote has
 * `depth` backslashes before it. Without a closing quote the value ends with the line. */
static size_t end_of_quoted(struct scan *t, size_t at, char quote, size_t depth)
{
	size_t end = line_end(t, at), run = 0;

	for (size_t i = at; i < end; i++) {
		if (t->s[i] == quote && run <= depth)
			return i - run;
		run = t->s[i] == '\\' ? run + 1 : 0;
	}
	return end;
}

/* End of a YAML block (`password: |`): all following lines that are indented deeper. */
static size_t block_end(struct scan *t, size_t line_start, size_t at)
{
	size_t indent = 0, end = line_end(t, at);

	while (line_start + indent < t->n && is_blank(t->s[line_start + indent]))
		indent++;
	while (end < t->n) {
		size_t start = end + 1, i = start, next = line_end(t, start);

		while (i < next && is_blank(t->s[i]))
			i++;
		if (i < next && i - start <= indent)
			break;
		end = next;
	}
	return end;
}

static bool is_block_indicator(const char *s, size_t n)
{
	return (n == 1 || (n == 2 && strchr("+-", s[1]))) && (s[0] == '|' || s[0] == '>');
}

/* Where a value stands, which decides where it ends. */
struct value_context {
	size_t line_start;
	bool first;  /* its name begins the line: the value is the rest of the line */
	bool quoted; /* its name is in quotes, as in JSON: a bare value ends at a comma */
	bool flow;   /* it stands in a YAML flow mapping { } */
	size_t min;  /* leave shorter values alone */
};

static size_t plain_end(struct scan *t, size_t at, const struct value_context *p)
{
	if (p->quoted)
		return value_end(t, REACH_JSON, at);
	if (!p->flow)
		return bare_end(t, at, p->first);
	return value_end(t, starts_with(t, at, "${") ? REACH_BRACE : REACH_FLOW, at);
}

/* Replace the value at `at`, which follows a name and a separator. */
static void replace_value(struct scan *t, size_t at, const struct value_context *p)
{
	size_t from = at, to;
	bool in_quotes;

	while (from < t->n && t->s[from] == '\\')
		from++;
	in_quotes = from < t->n && (t->s[from] == '"' || t->s[from] == '\'');
	if (in_quotes) {
		to = end_of_quoted(t, from + 1, t->s[from], from - at);
		from++;
	} else {
		from = at;
		to = plain_end(t, from, p);
	}
	if (p->first && is_block_indicator(t->s + from, to - from)) {
		size_t end = block_end(t, p->line_start, from);

		if (to + 1 < end)
			replace_block(t, to + 1, end);
		return;
	}
	if (to - from >= p->min && !is_harmless(t->s + from, to - from))
		replace(t, from, to, (p->quoted || p->flow) && !in_quotes ? "\"" : "");
}

/* True if only blanks, list dashes or `export` stand before `at` in its line. */
static bool is_first(const struct scan *t, size_t line_start, size_t at)
{
	if (at >= line_start + 7 && !memcmp(t->s + at - 7, "export ", 7))
		at -= 7;
	while (at > line_start && (is_blank(t->s[at - 1]) || t->s[at - 1] == '-'))
		at--;
	return at == line_start;
}

/* True for "{NAME" and "{a: b, NAME": a brace is open in this line. */
static bool is_in_flow(struct scan *t, size_t line_start, size_t at)
{
	size_t before = at;

	if (t->flow_at < line_start) {
		t->flow_at = line_start;
		t->flow_depth = 0;
	}
	for (; t->flow_at < at; t->flow_at++)
		if (t->s[t->flow_at] == '{')
			t->flow_depth++;
		else if (t->s[t->flow_at] == '}' && t->flow_depth)
			t->flow_depth--;
	while (before > line_start && is_blank(t->s[before - 1]))
		before--;
	return t->flow_depth && strchr("{,", t->s[before - 1]);
}

/* Skip the = or : between a name and its value; false if there is none. */
static bool skip_separator(const struct scan *t, size_t *at, bool *colon)
{
	size_t i = *at;

	while (i < t->n && is_blank(t->s[i]))
		i++;
	if (i >= t->n || (t->s[i] != '=' && t->s[i] != ':'))
		return false;
	*colon = t->s[i++] == ':';
	while (i < t->n && is_blank(t->s[i]))
		i++;
	*at = i;
	return true;
}

/* Replace the value in NAME=value, NAME: value, "NAME": "value" or --NAME value. */
static void replace_assigned(struct scan *t, size_t line_start)
{
	size_t start = t->at, end = start, at;
	bool option = start >= 2 && t->s[start - 1] == '-' && t->s[start - 2] == '-';
	struct value_context p = {.line_start = line_start};
	bool colon = false, separated, key;

	while (end < t->n && is_name_byte(t->s[end]))
		end++;
	t->at = end;
	for (at = end; at < t->n && t->s[at] == '\\'; at++)
		;
	p.quoted = at < t->n && (t->s[at] == '"' || t->s[at] == '\'');
	at = p.quoted ? at + 1 : end;
	separated = skip_separator(t, &at, &colon);
	if (!separated && (!option || p.quoted || at >= t->n || !is_blank(t->s[at])))
		return;
	key = end - start == 3 && !strncasecmp(t->s + start, "key", 3);
	if (!key && !redact_is_secret_name(t->s + start, end - start))
		return;
	p.min = key ? KEY_VALUE_MIN : 1;
	p.first = separated && !p.quoted && is_first(t, line_start, start);
	p.flow = separated && colon && !p.quoted && is_in_flow(t, line_start, start);
	/* In sudoers(5), "luna ALL=(root) PASSWD: /bin/ls" holds a tag, not a password. */
	if (separated && colon && !p.first && end - start == 6 &&
		!memcmp(t->s + start, "PASSWD", 6))
		return;
	at += !separated;
	replace_value(t, at, &p);
}

/* Run over the text once; true if something was replaced. */
static bool redact_once(struct buf *out, const struct redact *r, const char *s, size_t n)
{
	struct scan t = {.redact = r, .out = out, .s = s, .n = n};
	size_t line_start = 0;

	while (t.at < n) {
		char c = s[t.at];
		size_t was = t.at;

		if (c == '\n') {
			line_start = ++t.at;
			continue;
		}
		if ((c == '-' && replace_private_key(&t)) ||
			(c == ':' && replace_url_password(&t)) ||
			(c == '$' && replace_password_hash(&t)))
			continue;
		if (strchr(TOKEN_FIRST_BYTES, c) && c && (!t.at || !is_name_byte(s[t.at - 1])) &&
			(replace_known_token(&t) || replace_authorization(&t)))
			continue;
		if (isalnum((unsigned char)c) || c == '_')
			replace_assigned(&t, line_start);
		if (t.at == was)
			t.at++;
	}
	buf_add(out, s + t.done, n - t.done);
	return t.replaced;
}

bool redact_text(struct buf *out, const struct redact *r, const char *s, size_t n)
{
	struct buf last = {.max = out->max}, next = {.max = out->max};

	if (!r || !redact_once(&last, r, s, n)) {
		buf_finish(&last);
		buf_add(out, s, n);
		return false;
	}
	/* A token can make its surroundings look like another secret: repeat until nothing changes.
	 */
	for (int i = 0; i < PASSES_MAX && redact_once(&next, r, buf_str(&last), last.len); i++) {
		struct buf swap = last;

		last = next;
		next = swap;
		buf_reset(&next);
	}
	buf_add(out, buf_str(&last), last.len);
	buf_finish(&last);
	buf_finish(&next);
	return true;
}

char *redact_str(const struct redact *r, const char *s)
{
	struct buf out = {0};

	if (!s)
		return NULL;
	redact_text(&out, r, s, strlen(s));
	return buf_take(&out);
}

void redact_err(const struct redact *r, struct err *e)
{
	char *msg = redact_str(r, e->msg);

	snprintf(e->msg, sizeof e->msg, "%s", msg);
	free(msg);
}
