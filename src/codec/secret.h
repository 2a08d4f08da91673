/*
 * Refuses text that holds a secret, before it is committed. Finds all that redact.h finds, and also
 * secrets in base64, tokens split over lines, and random words near words like "secret".
 */
#ifndef OPSDECK_CODEC_SECRET_H
#define OPSDECK_CODEC_SECRET_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"

/* A text that contains `opsdeck-allow: 0123456789ab` may hold the value with that hash. The error
 * message gives the hash. */
#define SECRET_ALLOW "opsdeck-allow: "

/* ERR_REFUSED names `where`, the line and the kind of secret, but not the secret. */
int secret_scan(const char *where, const char *s, size_t n, struct err *e) WARN_UNUSED;

/* True if the text contains a token that redact_text writes in place of a secret. */
bool secret_has_placeholder(const char *s, size_t n);

#endif
