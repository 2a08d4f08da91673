/*
 * The tokens that stand for secrets. A token is an HMAC with the server's redaction key: equal
 * secrets in the same place give equal tokens, so a changed secret still shows as a difference.
 */
#ifndef OPSDECK_BASE_CODEC_REDACT_TOKEN_H
#define OPSDECK_BASE_CODEC_REDACT_TOKEN_H

#include <stdbool.h>
#include <stddef.h>

#include "base/hash.h"

struct buf;
struct strmap;
struct strs;

/* A token is the prefix, this many hex digits, and "]". */
#define REDACT_PREFIX "[secret-"
#define REDACT_HEX 12
#define REDACT_TOKEN_LEN (sizeof REDACT_PREFIX + REDACT_HEX)

struct redact {
	const void *key; /* the HMAC key, borrowed; NULL makes all tokens identical */
	size_t key_len;
	/* Set for text that an operator will approve: redact only single words and base64 lines.
	 * Otherwise its author could hide commands, as in "password=x; rm -r /srv". */
	bool approval;
	const struct strs *files; /* absolute paths of files that are secret as a whole; or NULL */
	struct strmap *values;	  /* if not NULL, collects each token with its secret */
	char place[SHA256_HEX];	  /* HMAC key derived for one file or other context; or empty */
	bool exact;	  /* add no quotes to keep JSON valid: the text may be written back */
	bool bare, table; /* set for files named like secrets; see redact_in_file */
};

/*
 * Writes every token as "[secret-xxxxxxxxxxxx]". Use it for text that a caller can choose: with the
 * real key, they could compare the token of a guess with that of a real secret.
 */
extern const struct redact redact_keyless;

/*
 * Copy r to *out, so that tokens also depend on `place`. Whoever can write a guess into one place
 * then learns nothing about the secrets of another. Returns out, or NULL if r is NULL. *out borrows
 * the key of r.
 */
const struct redact *redact_within(
	struct redact *out, const struct redact *r, const char *place, size_t n);
/*
 * Like redact_within, with a file as the place. If it has a name like "restic-password" or
 * "secrets/db", a line that is only a value is secret, and so is binary content. In a table like
 * "chap-secrets", so is all that follows the first word of a line.
 */
const struct redact *redact_in_file(struct redact *out, const struct redact *r, const char *path);

/* Append the token for n bytes. */
void redact_token(struct buf *out, const struct redact *r, const char *s, size_t n);
/* True if the text begins with a token. */
bool redact_is_token(const char *s, size_t n);
/* True if the texts are equal. A token of `a` listed in `tokens` (or NULL) matches any token. */
bool redact_equal_but(const char *a, const char *b, const char *tokens);
/* "[secret:NAME]" stands for a secret that a host keeps under that name, and is not redacted.
 * Return its length if the text begins with one, or else 0. */
#define SECRET_NAMED "[secret:"
size_t redact_named(const char *s, size_t n);
/* Append a host's text, with whatever already looks like a token hashed again. Otherwise a host
 * whose password is literally its token would match the reference. With r == NULL, just copy. */
void redact_forged_tokens(struct buf *out, const struct redact *r, const char *s, size_t n);
/* Append one line with a single token for all n bytes. With r == NULL, just copy. */
void redact_whole(struct buf *out, const struct redact *r, const char *s, size_t n);
/* True for a line that redact_whole wrote. */
bool redact_is_whole(const char *s, size_t n);

#endif
