/*
 * Refuses text that holds a secret, before it is committed. Finds all that redact.h finds, and also
 * secrets in base64, tokens split over lines, and random words near words like "secret".
 */
#ifndef OPSDECK_BASE_CODEC_REDACT_REFUSE_SECRETS_H
#define OPSDECK_BASE_CODEC_REDACT_REFUSE_SECRETS_H

#include <stddef.h>

#include "base/err.h"

struct buf;
struct redact;

/* Fail with ERR_REFUSED, naming `where`, the line and the type of secret, but not the secret. */
int secret_scan(const char *where, const char *s, size_t n, struct err *e) WARN_UNUSED;

/* Like redact_text, but also replace random words and base64 that secret_scan would refuse. For
 * files that are shown or become references, not for text that a check reads. */
void secret_hide(struct buf *out, const struct redact *r, const char *s, size_t n);

/* True if the text contains a token that redact_text writes in place of a secret. */
bool secret_has_placeholder(const char *s, size_t n);

#endif
