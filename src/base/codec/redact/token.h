/*
 * The tokens that stand for secrets. A token is an HMAC with the server's redaction key: equal
 * secrets in the same place give equal tokens, so a changed secret still shows as a difference.
 */
#ifndef OPSDECK_BASE_CODEC_REDACT_TOKEN_H
#define OPSDECK_BASE_CODEC_REDACT_TOKEN_H

#include <stddef.h>

#include "base/hash.h"

struct buf;
struct strmap;
struct strs;

/* A secret is replaced by a token: "[secret-", 12 hex digits and "]". */
#define REDACT_PREFIX "[secret-"
#define REDACT_HEX 12
#define REDACT_TOKEN_LEN (sizeof REDACT_PREFIX + REDACT_HEX)

struct redact {
	const void *key; /* borrowed HMAC key; if NULL, all secrets get the same token */
	size_t key_len;
	/* Set for text that an operator will approve: redact only single words and base64 lines.
	 * Otherwise the author could hide commands, as in "password=x; rm -r /srv". */
	bool approval;
	const struct strs *files; /* absolute paths of files that are secret as a whole; or NULL */
	/* The system's crontabs that every account can read. If NULL, all count as such. */
	const struct strs *public_tables;
	struct strmap *values;	/* if not NULL, receives each redaction token and its secret */
	char place[SHA256_HEX]; /* HMAC key derived for one file or other context; or empty */
	bool exact;		/* true to never quote a redacted value, even if that breaks JSON */
	bool bare, table; /* true for a password file, or password table; see redact_in_file */
};

/*
 * Redacts every secret as "[secret-xxxxxxxxxxxx]", without a hash. Use it for text that a client
 * can choose; otherwise the client could test a guessed secret by comparing hashes.
 */
extern const struct redact redact_keyless;

/*
 * Copy the redaction settings, and mix `place` (such as a file's path) into the hash of each
 * secret. A guess written to one file then reveals nothing about the secrets in another. Returns
 * `out`, which borrows r's key, or NULL if r is NULL.
 */
const struct redact *redact_within(
	struct redact *out, const struct redact *r, const char *place, size_t n);
/*
 * Set up redaction for one file; see redact_within. In a file named like "restic-password", lone
 * values and binary content are redacted too. In a password table like "chap-secrets", everything
 * after the first word of each line is redacted.
 */
const struct redact *redact_in_file(struct redact *out, const struct redact *r, const char *path);

/* Append the token ("[secret-...]") that replaces a secret of n bytes. */
void redact_token(struct buf *out, const struct redact *r, const char *s, size_t n);
/* True if the text begins with a redaction token ("[secret-...]"). */
bool redact_is_token(const char *s, size_t n);
/* True if two redacted texts are equal, ignoring changes to those secrets of `a` whose tokens are
 * listed in `tokens` (may be NULL). */
bool redact_equal_but(const char *a, const char *b, const char *tokens);
/* "[secret:NAME]" stands for a secret that a host keeps under that name, and is not redacted.
 * Return the length of such a placeholder at the start of the text, or 0. */
#define SECRET_NAMED "[secret:"
size_t redact_named(const char *s, size_t n);
/* Append a host's text, and redact any "[secret-...]" that it already contains. Otherwise, changing
 * a password to its own redacted form would not show as drift. With r == NULL, just copy. */
void redact_forged_tokens(struct buf *out, const struct redact *r, const char *s, size_t n);
/* Redact a whole text as one secret, and append it as one line. With r == NULL, just copy. */
void redact_whole(struct buf *out, const struct redact *r, const char *s, size_t n);
/* True if the text was redacted as a whole, so that only one token is left. */
bool redact_is_whole(const char *s, size_t n);

#endif
