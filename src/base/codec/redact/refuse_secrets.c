#include "config.h"

#include "base/codec/redact/refuse_secrets.h"

#include <ctype.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/redact/redact.h"

#define BASE64_MIN 24  /* minimum length of base64 text that is searched for secrets */
#define BASE64_DEPTH 2 /* maximum number of nested base64 layers to decode */
#define RANDOM_MIN 20
#define RANDOM_BITS 4.0 /* minimum entropy, in bits per byte, of a random-looking word */

/* The text being searched: the input, or base64 decoded from it. */
struct search {
	const char *where;
	const char *text;
	size_t len;
	int depth;
	char *hidden; /* if not NULL, mark the bytes of secrets here instead of refusing them */
	struct err *e;
};

static size_t line_of(const char *s, size_t at)
{
	size_t line = 1;

	for (size_t i = 0; i < at; i++)
		line += s[i] == '\n';
	return line;
}

static int refuse(const struct search *c, size_t line, const char *what)
{
	return err_set(c->e, ERR_REFUSED,
		"%s, line %zu: looks like a secret (%s) and will not be committed", c->where, line,
		what);
}

/* Fail if the text contains a secret that ordinary redaction (redact_text) would find. */
static int scan_plain(const struct search *c, const char *s, size_t n)
{
	CLEANUP(buf_finish) struct buf out = {0};
	bool found = redact_text(&out, &redact_keyless, s, n);
	size_t at = 0;

	while (found && at < n && at < out.len && s[at] == out.data[at])
		at++;
	return found ? refuse(c, line_of(s, at), "a password, token or key") : 0;
}

/* ---- tokens split over lines ---- */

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
		buf_addc(out, s[i]);
		i++;
	}
}

static int scan_joined(const struct search *c, const char *s, size_t n)
{
	CLEANUP(buf_finish) struct buf joined = {0};

	join_lines(&joined, s, n);
	for (size_t i = 0; i < joined.len; i++)
		if ((!i || (!isalnum((unsigned char)joined.data[i - 1]) &&
				   !strchr("_-.", joined.data[i - 1]))) &&
			redact_vendor_token(joined.data + i, joined.len - i))
			return refuse(c, line_of(joined.data, i), "a token split over lines");
	return 0;
}

/* ---- base64 ---- */

static int scan_text(const struct search *c);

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

static int scan_decoded(const struct search *c, const char *run, size_t n, size_t line)
{
	struct search inner = {.depth = c->depth + 1, .e = c->e};
	CLEANUP(buf_finish) struct buf out = {0};
	int rc = 0;

	if (!base64_decode(&out, run, n - n % 4, NULL) && is_readable(&out)) {
		CLEANUP_FREE char *where = xasprintf("%s, line %zu, in base64", c->where, line);

		inner.where = where;
		inner.text = out.data;
		inner.len = out.len;
		rc = scan_text(&inner);
	}
	return rc;
}

/* Copy the base64 text at *at, which may span several lines, and advance *at to its end. */
static void take_base64(struct buf *run, const char *s, size_t n, size_t *at)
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

static int scan_base64(const struct search *c, const char *s, size_t n)
{
	CLEANUP(buf_finish) struct buf run = {0};
	size_t i = 0, line = 1;
	int rc = 0;

	while (!rc && i < n && c->depth < BASE64_DEPTH) {
		size_t line_at = i;

		if (!is_base64(s[i])) {
			line += s[i++] == '\n';
			continue;
		}
		buf_reset(&run);
		take_base64(&run, s, n, &i);
		/* Decode from each of the first four offsets: a name may precede the base64. */
		for (size_t skip = 0; !rc && skip < 4 && run.len >= BASE64_MIN + skip; skip++)
			rc = scan_decoded(c, run.data + skip, run.len - skip, line);
		line += line_of(s + line_at, i - line_at) - 1;
		if (rc && c->hidden) {
			for (size_t k = line_at; k < i; k++)
				c->hidden[k] = is_base64(s[k]);
			rc = 0;
		}
	}
	return rc;
}

/* ---- random words ---- */

static double entropy_per_byte(const char *s, size_t n)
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
	size_t upper = 0, lower = 0, digit = 0, slash = 0, turns = 0;

	for (size_t i = 0; i < n; i++) {
		upper += isupper((unsigned char)s[i]) != 0;
		lower += islower((unsigned char)s[i]) != 0;
		digit += isdigit((unsigned char)s[i]) != 0;
		slash += s[i] == '/';
		/* In ASCII, these bits tell digits, capitals and small letters apart. */
		turns += i && isalnum((unsigned char)s[i]) && isalnum((unsigned char)s[i - 1]) &&
			 ((s[i] ^ s[i - 1]) & 0x60);
	}
	/* Public SSH keys ("AAAA...") and paths may look random, but are not secret. */
	if (n < RANDOM_MIN || strncmp(s, "AAAA", 4) == 0 || s[0] == '/' || slash * 8 > n)
		return false;
	return upper > 1 && lower > 1 && digit > 1 && turns * 4 > n &&
	       entropy_per_byte(s, n) >= RANDOM_BITS;
}

static bool has_word(const char *s, size_t n, const char *const *words)
{
	for (size_t i = 0; i < n;
		i += s[i] == '[' && redact_is_token(s + i, n - i) ? REDACT_TOKEN_LEN : 1)
		for (size_t k = 0; words[k]; k++)
			if ((s[i] | 0x20) == *words[k] && strlen(words[k]) <= n - i &&
				!strncasecmp(s + i, words[k], strlen(words[k])))
				return true;
	return false;
}

static int scan_words(const struct search *c, const char *s, size_t from, size_t to)
{
	size_t i = from;

	while (i < to) {
		size_t start = i;

		while (i < to && is_base64(s[i]))
			i++;
		if (is_random(s + start, i - start) &&
			(start < 7 || memcmp(s + start - 7, "SHA256:", 7) != 0)) {
			if (c->hidden)
				memset(c->hidden + start, 1, i - start);
			else
				return refuse(c, line_of(s, start),
					"a random word near a word like key or secret");
		}
		if (i == start)
			i++;
	}
	return 0;
}

static bool is_base64_line(const char *s, size_t n)
{
	size_t i = 0;

	while (i < n && isspace((unsigned char)s[i]))
		i++;
	while (n > i && strchr("=\r", s[n - 1]))
		n--;
	while (i < n && is_base64(s[i]))
		i++;
	return i == n && n >= BASE64_MIN;
}

/* Look for random-looking words in each line with a word like "secret", and in the next line. */
static int scan_random(const struct search *c, const char *s, size_t n)
{
	static const char *const secret[] = {
		"secret", "token", "passw", "credential", "auth", "key", NULL};
	static const char *const public[] = {"public", "pubkey", "fingerprint", NULL};
	bool near_before = false, near;
	size_t from = 0, to;

	while (from < n) {
		const char *nl = memchr(s + from, '\n', n - from);

		to = nl ? (size_t)(nl - s) : n;
		/* Ignore base64 lines, as in a certificate: they may contain "key" by chance. */
		near = has_word(s + from, to - from, secret) &&
		       !is_base64_line(s + from, to - from);
		if ((near || near_before) && has_word(s + from, to - from, public))
			near = near_before = false;
		if ((near || near_before) && scan_words(c, s, from, to))
			return -1;
		/* After a word like "secret", the value may be on the next line. Validation skips
		 * that line if the current line already has a redacted value. */
		near_before = near && (c->hidden || !secret_has_placeholder(s + from, to - from));
		from = to + 1;
	}
	return 0;
}

static int scan_text(const struct search *c)
{
	if (scan_plain(c, c->text, c->len) || scan_joined(c, c->text, c->len) ||
		scan_random(c, c->text, c->len))
		return -1;
	return scan_base64(c, c->text, c->len);
}

int secret_scan(const char *where, const char *s, size_t n, struct err *e)
{
	CLEANUP_FREE char *text = xmemdup(n ? s : "", n);
	const struct search c = {.where = where, .text = text, .len = n, .e = e};

	return n ? scan_text(&c) : 0;
}

void secret_hide(struct buf *out, const struct redact *r, const char *s, size_t n)
{
	CLEANUP(buf_finish) struct buf text = {.max = out->max};
	struct search c = {.where = ""};

	redact_text(&text, r, s, n);
	s = buf_str(&text);
	n = text.len;
	c.hidden = xcalloc(n + 1, 1);
	if (r) {
		scan_random(&c, s, n);
		scan_base64(&c, s, n);
	}
	for (size_t at = 0, end = 0; at < n; at = end) {
		while (end < n && c.hidden[end] == c.hidden[at])
			end++;
		/* Do not redact a short word just because it follows a line of base64. */
		if (c.hidden[at] && (end - at >= RANDOM_MIN || strchr("=\n", s[end])))
			redact_token(out, r, s + at, end - at);
		else
			buf_add(out, s + at, end - at);
	}
	free(c.hidden);
}

bool secret_has_placeholder(const char *s, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (redact_is_token(s + i, n - i))
			return true;
	return false;
}
