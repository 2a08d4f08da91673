/* Tokens, and files that are secret as a whole, whatever they contain. */
#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/hash.h"
#include "base/strs.h"
#include "codec/doc.h"
#include "codec/redact.h"

bool redact_is_secret_file(const struct doc *files, const char *path)
{
	for (size_t i = 0; i < doc_len(files); i++) {
		const char *file = doc_str(doc_at(files, i));

		if (str_eq(file, path) || (file && str_ends(file, path) &&
						  file[strlen(file) - strlen(path) - 1] == '/'))
			return true;
	}
	return false;
}

const struct redact redact_keyless = {0};

void redact_token(struct buf *out, const struct redact *r, const char *s, size_t n)
{
	char hex[SHA256_HEX];

	memset(hex, 'x', sizeof hex);
	if (r->key)
		hmac_sha256_hex(hex, r->key, r->key_len, s, n);
	buf_addf(out, REDACT_PREFIX "%.*s]", REDACT_HEX, hex);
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

void redact_whole(struct buf *out, const struct redact *r, const char *s, size_t n)
{
	if (!r) {
		buf_add(out, s, n);
		return;
	}
	redact_token(out, r, s, n);
	buf_addc(out, '\n');
}
