#include "config.h"

#include "base/codec/redact/token.h"

#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/redact/find_by_name.h"

const struct redact redact_keyless = {0};

static void keyed_hash(char out[SHA256_HEX], const struct redact *r, const char *s, size_t n)
{
	if (*r->place)
		hmac_sha256_hex(out, r->place, SHA256_HEX - 1, s, n);
	else
		hmac_sha256_hex(out, r->key, r->key_len, s, n);
}

const struct redact *redact_within(
	struct redact *out, const struct redact *r, const char *place, size_t n)
{
	if (!r)
		return NULL;
	*out = *r;
	if (r->key) {
		char hex[SHA256_HEX];

		/* Derive the key by hashing twice, since users see single hashes of files. */
		keyed_hash(hex, r, place, n);
		hmac_sha256_hex(out->place, hex, SHA256_HEX - 1, r->key, r->key_len);
	}
	return out;
}

static bool is_named_as_secret(const char *path)
{
	const char *name = path_base(path);
	size_t n = strlen(name) - (str_ends(name, ".txt") ? strlen(".txt") : 0);

	if (str_eq(name, "passwd") || str_eq(name, "auth") || strstr(path, "pam.d/") ||
		strstr(path, "sudoers"))
		return false;
	return redact_is_secret_name(name, n) || str_ends(name, "secrets") ||
	       str_ends(name, "keyfile") || strstr(path, "secrets/");
}

const struct redact *redact_in_file(struct redact *out, const struct redact *r, const char *path)
{
	if (!redact_within(out, r, path, strlen(path)))
		return NULL;
	out->bare = is_named_as_secret(path);
	out->table = out->bare && str_ends(path, "secrets");
	return out;
}

void redact_token(struct buf *out, const struct redact *r, const char *s, size_t n)
{
	char hex[SHA256_HEX];
	CLEANUP_FREE char *token = NULL;

	memset(hex, 'x', sizeof hex);
	if (r->key)
		keyed_hash(hex, r, s, n);
	token = xasprintf(REDACT_PREFIX "%.*s]", REDACT_HEX, hex);
	buf_adds(out, token);
	if (r->values) {
		CLEANUP_FREE char *value = xstrndup(s, n);

		strmap_set(r->values, token, value);
	}
}

bool redact_is_token(const char *s, size_t n)
{
	const size_t prefix = sizeof REDACT_PREFIX - 1;

	if (n < REDACT_TOKEN_LEN || memcmp(s, REDACT_PREFIX, prefix) != 0)
		return false;
	for (size_t i = prefix; i < prefix + REDACT_HEX; i++)
		if (!s[i] || !strchr("0123456789abcdefx", s[i]))
			return false;
	return s[prefix + REDACT_HEX] == ']';
}

size_t redact_named(const char *s, size_t n)
{
	const size_t start = strlen(SECRET_NAMED), name_max = 64;
	size_t at = start;

	if (n <= start || memcmp(s, SECRET_NAMED, start) || s[at] < 'a' || s[at] > 'z')
		return 0;
	while (at < n && at < start + name_max && s[at] &&
		strchr("abcdefghijklmnopqrstuvwxyz0123456789_-", s[at]))
		at++;
	return at < n && s[at] == ']' ? at + 1 : 0;
}

void redact_forged_tokens(struct buf *out, const struct redact *r, const char *s, size_t n)
{
	size_t done = 0;

	for (size_t at = 0; r && at < n; at++)
		if (s[at] == '[' && redact_is_token(s + at, n - at)) {
			buf_add(out, s + done, at - done);
			redact_token(out, r, s + at, REDACT_TOKEN_LEN);
			done = at + REDACT_TOKEN_LEN;
		}
	buf_add(out, s + done, n - done);
}

void redact_whole(struct buf *out, const struct redact *r, const char *s, size_t n)
{
	if (!r) {
		buf_add(out, s, n);
		return;
	}
	redact_token(out, r, s, n);
	buf_addc(out, '\n');
}

bool redact_is_whole(const char *s, size_t n)
{
	return n && n - (s[n - 1] == '\n') == REDACT_TOKEN_LEN && redact_is_token(s, n);
}

bool redact_equal_but(const char *a, const char *b, const char *tokens)
{
	while (*a) {
		size_t n = 1;

		if (tokens && redact_is_token(a, strnlen(a, REDACT_TOKEN_LEN)) &&
			redact_is_token(b, strnlen(b, REDACT_TOKEN_LEN)) &&
			memmem(tokens, strlen(tokens), a, REDACT_TOKEN_LEN))
			n = REDACT_TOKEN_LEN;
		else if (*a != *b)
			return false;
		a += n;
		b += n;
	}
	return !*b;
}
