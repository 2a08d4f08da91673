/*
 * SHA-256, HMAC, base64 and random bytes. The only user of libcrypto.
 */
#ifndef OPSDECK_BASE_HASH_H
#define OPSDECK_BASE_HASH_H

#include <stddef.h>

#include "base/err.h"

struct buf;

#define SHA256_BYTES 32
#define SHA256_HEX 65 /* buffer size for a SHA-256 hash: 64 hex digits and a NUL */

void sha256(unsigned char out[SHA256_BYTES], const void *p, size_t n);
void sha256_hex(char out[SHA256_HEX], const void *p, size_t n);
void hmac_sha256_hex(char out[SHA256_HEX], const void *key, size_t keylen, const void *p, size_t n);

#define SHA1_BYTES 20
/* Only for hashed names in known_hosts (sshd(8)): SHA-1 is not safe for anything else. */
void hmac_sha1(
	unsigned char out[SHA1_BYTES], const void *key, size_t keylen, const void *p, size_t n);

void base64_encode(struct buf *out, const void *p, size_t n); /* padded base64, on one line */
/* Decode base64. Blanks and missing padding are errors. */
int base64_decode(struct buf *out, const char *s, size_t n, struct err *e) WARN_UNUSED;

/* Generate n (at most 256) cryptographically random bytes. Aborts on failure. */
void random_bytes(void *p, size_t n);
#define RANDOM_HEX_MAX 32
/* Write 2*n random lower-case hex digits and a NUL; n is at most RANDOM_HEX_MAX. */
void random_hex(char *out, size_t n);

#endif
