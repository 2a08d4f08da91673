#include "config.h"

#include "codec/secret.h"

#include <ctype.h>
#include <math.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "base/hash.h"
#include "base/mem.h"
#include "codec/redact.h"

/* A fixed key, so that a value has the same hash in every repository. */
static const char token_key[] = "opsdeck-allow";
static const char token_mark[] = "[secret-";
#define TOKEN_HEX 12

#define BASE64_MIN 24  /* shorter text holds no usable secret */
#define BASE64_DEPTH 2 /* base64 in base64 */
#define RANDOM_MIN 20
#define RANDOM_BITS 4.0 /* entropy of a byte; hex never reaches this, words hardly ever */

/* A text, or the decoded base64 from within another one. */
struct scan {
	const char *where;
	const char *text; /* with its allowances */
	size_t len;
	const struct scan *outer; /* the text that holds it; or NULL */
	int depth;
	struct err *e;
};

static size_t line_of(const char *s, size_t at)
{
	size_t line = 1;

	for (size_t i = 0; i < at; i++)
		line += s[i] == '\n';
	return line;
}

static bool is_allowed(const struct scan *c, const char *hex)
{
	char *mark = xasprintf(SECRET_ALLOW "%.*s", TOKEN_HEX, hex);
	bool allowed = false;

	for (; c && !allowed; c = c->outer)
		allowed = memmem(c->text, c->len, mark, strlen(mark));
	free(mark);
	return allowed;
}

/* Copy the text without its allowances and the comment signs before them, which would count as part
 * of a value that takes the rest of its line. */
static void remove_allowances(struct buf *out, const char *s, size_t n)
{
	const size_t mark = strlen(SECRET_ALLOW);
	const char *hit;
	size_t at = 0;

	while ((hit = memmem(s + at, n - at, SECRET_ALLOW, mark))) {
		buf_add(out, s + at, (size_t)(hit - (s + at)));
		while (out->len && strchr(" \t#/;-", out->data[out->len - 1]))
			out->data[--out->len] = '\0';
		at = (size_t)(hit - s) + mark;
		while (at < n && isxdigit((unsigned char)s[at]))
			at++;
	}
	buf_add(out, s + at, n - at);
}

static int refuse(const struct scan *c, size_t line, const char *what, const char *hex)
{
	return err_set(c->e, ERR_REFUSED,
		"%s, line %zu: looks like a secret (%s) and will not be committed. If it is not "
		"one, put this into the text: " SECRET_ALLOW "%.*s",
		c->where, line, what, TOKEN_HEX, hex);
}

/* Refuse what redact_text would replace. */
static int scan_plain(const struct scan *c, const char *s, size_t n, const char *what)
{
	const struct redact r = {.key = token_key, .key_len = sizeof token_key - 1};
	const size_t mark = strlen(token_mark);
	struct buf out = {0};
	size_t at = 0;
	int rc = 0;

	if (!redact_text(&out, &r, s, n))
		at = out.len;
	while (!rc && at < out.len) {
		const char *p = memmem(out.data + at, out.len - at, token_mark, mark);

		if (!p || (size_t)(out.data + out.len - p) < mark + TOKEN_HEX)
			break;
		at = (size_t)(p - out.data) + mark;
		/* A token may already have been in the text. */
		if (!memmem(s, n, p, mark + TOKEN_HEX) && !is_allowed(c, p + mark))
			rc = refuse(c, line_of(out.data, at), what, p + mark);
	}
	buf_finish(&out);
	return rc;
}

/* ---- split over lines ---- */

static bool is_word(char c)
{
	return isalnum((unsigned char)c) || c == '_' || c == '-' || c == '+' || c == '/';
}

/* Skip what can split a string over two lines: quotes, +, backslash, comment signs, commas. */
static size_t skip_seam(const char *s, size_t n, size_t at)
{
	while (at < n && (isspace((unsigned char)s[at]) || strchr("\"'+\\#,", s[at])))
		at++;
	return at;
}

/* Copy the text and rejoin words that were split over lines. Drop = and :, so that only tokens with
 * a known form are found, not the values of names. */
static void join_lines(struct buf *out, const char *s, size_t n)
{
	size_t i = 0;

	while (i < n) {
		size_t next = skip_seam(s, n, i);
		bool seam = memchr(s + i, '\n', next - i);

		if (next > i) {
			if (!seam || i == 0 || !is_word(s[i - 1]) || next == n || !is_word(s[next]))
				buf_add(out, s + i, next - i);
			i = next;
			continue;
		}
		buf_addc(out, s[i] == '=' || s[i] == ':' ? ' ' : s[i]);
		i++;
	}
}

static int scan_joined(const struct scan *c, const char *s, size_t n)
{
	struct buf joined = {0};
	int rc;

	join_lines(&joined, s, n);
	rc = scan_plain(c, buf_str(&joined), joined.len, "a token split over lines");
	buf_finish(&joined);
	return rc;
}

/* ---- base64 ---- */

static int scan_text(const struct scan *c);

static bool is_base64(char c)
{
	return isalnum((unsigned char)c) || c == '+' || c == '/' || c == '-' || c == '_';
}

static bool is_readable(const struct buf *b)
{
	size_t odd = 0;

	for (size_t i = 0; i < b->len; i++)
		odd += !isprint((unsigned char)b->data[i]) && !isspace((unsigned char)b->data[i]);
	return b->len > 0 && odd * 10 <= b->len;
}

static int scan_decoded(const struct scan *c, const char *run, size_t n, size_t line)
{
	struct scan inner = {.outer = c, .depth = c->depth + 1, .e = c->e};
	struct buf out = {0};
	int rc = 0;

	if (!base64_decode(&out, run, n - n % 4, NULL) && is_readable(&out)) {
		char *where = xasprintf("%s, line %zu, in base64", c->where, line);

		inner.where = where;
		inner.text = out.data;
		inner.len = out.len;
		rc = scan_text(&inner);
		free(where);
	}
	buf_finish(&out);
	return rc;
}

/* Copy the base64 at *at, which may go on over several lines, and move *at behind it. */
static void take_run(struct buf *run, const char *s, size_t n, size_t *at)
{
	while (*at < n) {
		size_t next = *at;

		if (is_base64(s[*at])) {
			char c = s[*at];

			buf_addc(run, c == '-' ? '+' : c == '_' ? '/' : c);
			(*at)++;
			continue;
		}
		while (next < n && isspace((unsigned char)s[next]))
			next++;
		if (next == *at || !memchr(s + *at, '\n', next - *at) || next == n ||
			!is_base64(s[next]))
			return;
		*at = next;
	}
}

static int scan_base64(const struct scan *c, const char *s, size_t n)
{
	struct buf run = {0};
	size_t i = 0;
	int rc = 0;

	while (!rc && i < n && c->depth < BASE64_DEPTH) {
		size_t line_at = i;

		if (!is_base64(s[i])) {
			i++;
			continue;
		}
		buf_reset(&run);
		take_run(&run, s, n, &i);
		/* A path or name right before the base64 shifts its start. */
		for (size_t skip = 0; !rc && skip < 4 && run.len >= BASE64_MIN + skip; skip++)
			rc = scan_decoded(c, run.data + skip, run.len - skip, line_of(s, line_at));
	}
	buf_finish(&run);
	return rc;
}

/* ---- random words ---- */

static double bits_a_byte(const char *s, size_t n)
{
	size_t count[256] = {0};
	double bits = 0;

	for (size_t i = 0; i < n; i++)
		count[(unsigned char)s[i]]++;
	for (size_t i = 0; i < 256; i++)
		if (count[i])
			bits -= (double)count[i] / (double)n * log2((double)count[i] / (double)n);
	return bits;
}

static bool is_random(const char *s, size_t n)
{
	size_t upper = 0, lower = 0, digit = 0, slash = 0;

	for (size_t i = 0; i < n; i++) {
		upper += isupper((unsigned char)s[i]) != 0;
		lower += islower((unsigned char)s[i]) != 0;
		digit += isdigit((unsigned char)s[i]) != 0;
		slash += s[i] == '/';
	}
	/* Public SSH keys begin with AAAA (RFC 4253, 6.6). Paths are not random either. */
	if (n < RANDOM_MIN || strncmp(s, "AAAA", 4) == 0 || s[0] == '/' || slash * 8 > n)
		return false;
	return upper > 1 && lower > 1 && digit > 1 && bits_a_byte(s, n) >= RANDOM_BITS;
}

static bool has_key_word(const char *s, size_t n)
{
	static const char *const words[] = {
		"secret", "token", "passw", "credential", "auth", "key", NULL};

	for (size_t i = 0; i < n; i++)
		for (size_t k = 0; words[k]; k++)
			if (strlen(words[k]) <= n - i &&
				!strncasecmp(s + i, words[k], strlen(words[k])))
				return true;
	return false;
}

static int scan_words(const struct scan *c, const char *s, size_t from, size_t to)
{
	char hex[SHA256_HEX];
	size_t i = from;
	int rc = 0;

	while (!rc && i < to) {
		size_t start = i;

		while (i < to && (is_base64(s[i]) || (s[i] == '=' && i > start)))
			i++;
		if (is_random(s + start, i - start) &&
			(start < 7 || memcmp(s + start - 7, "SHA256:", 7) != 0)) {
			hmac_sha256_hex(hex, token_key, sizeof token_key - 1, s + start, i - start);
			if (!is_allowed(c, hex))
				rc = refuse(c, line_of(s, start),
					"a random word near a word like key or secret", hex);
		}
		if (i == start)
			i++;
	}
	return rc;
}

/* Look for random words in lines with a word like "secret", and in the lines after them. */
static int scan_random(const struct scan *c, const char *s, size_t n)
{
	bool near_before = false, near;
	size_t from = 0, to;
	int rc = 0;

	while (!rc && from < n) {
		const char *nl = memchr(s + from, '\n', n - from);

		to = nl ? (size_t)(nl - s) : n;
		near = has_key_word(s + from, to - from) &&
		       !memmem(s + from, to - from, "PUBLIC KEY", 10);
		if (near || near_before)
			rc = scan_words(c, s, from, to);
		near_before = near;
		from = to + 1;
	}
	return rc;
}

static int scan_text(const struct scan *c)
{
	struct buf clean = {0};
	const char *s;
	int rc;

	remove_allowances(&clean, c->text, c->len);
	s = buf_str(&clean);
	rc = scan_plain(c, s, clean.len, "a password, token or key");
	if (!rc)
		rc = scan_joined(c, s, clean.len);
	if (!rc)
		rc = scan_random(c, s, clean.len);
	if (!rc)
		rc = scan_base64(c, s, clean.len);
	buf_finish(&clean);
	return rc;
}

int secret_scan(const char *where, const char *s, size_t n, struct err *e)
{
	const struct scan c = {.where = where, .text = s, .len = n, .e = e};

	return n ? scan_text(&c) : 0;
}

bool secret_has_placeholder(const char *s, size_t n)
{
	const size_t mark = strlen(token_mark);

	for (size_t i = 0; i + mark + TOKEN_HEX < n; i++)
		if (!memcmp(s + i, token_mark, mark) && s[i + mark + TOKEN_HEX] == ']' &&
			strspn(s + i + mark, "0123456789abcdef") == TOKEN_HEX)
			return true;
	return false;
}
