/*
 * src/base/codec/redact/ decides what counts as a secret, by its name (find_by_name.h) or its form
 * (find_by_format.c). These functions replace secrets by tokens before anything is compared, shown
 * or stored; refuse_secrets.h refuses text that contains a secret.
 */
#ifndef OPSDECK_BASE_CODEC_REDACT_REDACT_H
#define OPSDECK_BASE_CODEC_REDACT_REDACT_H

#include "base/codec/redact/token.h"
#include "base/err.h"

/* The length of the access token with a vendor's prefix that begins the text, or 0. */
size_t redact_vendor_token(const char *s, size_t n);

/* Append the text, with passwords, tokens, keys, credentials in URLs, password hashes and private
 * key blocks written as "[secret-0123456789ab]". The rest stays byte for byte, and a second run
 * changes nothing. With r == NULL, just copy. Returns true if something was replaced. */
bool redact_text(struct buf *out, const struct redact *r, const char *s, size_t n);
/* Return a redacted copy of the text, or NULL for NULL. Caller frees. */
char *redact_str(const struct redact *r, const char *s);
/* Take secrets out of a message that may quote a host. */
void redact_err(const struct redact *r, struct err *e);

#endif
