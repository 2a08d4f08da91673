#include "config.h"

#include "base/hash.h"

#include <assert.h>
#include <limits.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/mem.h"

[[noreturn]] static void die(const char *what)
{
	fprintf(stderr, "opsdeck: %s failed\n", what);
	abort();
}

static void to_hex(char *out, const unsigned char *p, size_t n)
{
	static const char digits[] = "0123456789abcdef";

	for (size_t i = 0; i < n; i++) {
		out[2 * i] = digits[p[i] >> 4];
		out[2 * i + 1] = digits[p[i] & 15];
	}
	out[2 * n] = '\0';
}

void sha256(unsigned char out[SHA256_BYTES], const void *p, size_t n)
{
	if (EVP_Digest(n ? p : "", n, out, NULL, EVP_sha256(), NULL) != 1)
		die("SHA-256");
}

void sha256_hex(char out[SHA256_HEX], const void *p, size_t n)
{
	unsigned char sum[SHA256_BYTES];

	sha256(sum, p, n);
	to_hex(out, sum, sizeof sum);
}

void hmac_sha256_hex(char out[SHA256_HEX], const void *key, size_t keylen, const void *p, size_t n)
{
	unsigned char short_key[SHA256_BYTES];
	unsigned char sum[SHA256_BYTES];
	const void *data = n ? p : "";

	/* Hash a long key first, as HMAC would (RFC 2104), so that its length fits an int. */
	if (keylen > 64) {
		sha256(short_key, key, keylen);
		key = short_key;
		keylen = sizeof short_key;
	}
	if (!HMAC(EVP_sha256(), keylen ? key : "", (int)keylen, data, n, sum, NULL))
		die("HMAC");
	to_hex(out, sum, sizeof sum);
}

void hmac_sha1(
	unsigned char out[SHA1_BYTES], const void *key, size_t keylen, const void *p, size_t n)
{
	unsigned len = 0;

	assert(keylen <= SHA1_BYTES); /* a known_hosts salt is as long as a SHA-1 hash */
	if (!HMAC(EVP_sha1(), keylen ? key : "", (int)keylen, n ? p : (const void *)"", n, out,
		    &len) ||
		len != SHA1_BYTES)
		die("HMAC-SHA1");
}

void base64_encode(struct buf *out, const void *p, size_t n)
{
	CLEANUP_FREE unsigned char *text = xmalloc(n / 3 * 4 + 5);

	buf_add(out, text, (size_t)EVP_EncodeBlock(text, p, (int)n));
}

int base64_decode(struct buf *out, const char *s, size_t n, struct err *e)
{
	CLEANUP_FREE unsigned char *bytes = xmalloc(n / 4 * 3 + 1);
	CLEANUP(buf_finish) struct buf again = {.max = n + 1};
	int len = n % 4 || n > INT_MAX ? -1 : EVP_DecodeBlock(bytes, (const void *)s, (int)n);
	bool valid;

	if (len > 0) /* subtract the padding, which EVP_DecodeBlock counts */
		len -= (s[n - 1] == '=') + (s[n - 2] == '=');
	/* EVP_DecodeBlock ignores blanks and stray bits, so re-encode and compare. */
	if (len > 0)
		base64_encode(&again, bytes, (size_t)len);
	valid = len >= 0 && again.len == n && !memcmp(buf_str(&again), s, n);
	if (valid)
		buf_add(out, bytes, (size_t)len);
	return valid ? 0 : err_set(e, ERR_INPUT, "the text is not valid base64");
}

void random_bytes(void *p, size_t n)
{
	if (getentropy(p, n))
		die("getentropy");
}

void random_hex(char *out, size_t n)
{
	unsigned char bytes[RANDOM_HEX_MAX];

	assert(n <= sizeof bytes);
	random_bytes(bytes, n);
	to_hex(out, bytes, n);
}
