/* Decides from its name and value whether a setting is a secret. Private to this directory. */
#ifndef OPSDECK_BASE_CODEC_REDACT_FIND_BY_NAME_H
#define OPSDECK_BASE_CODEC_REDACT_FIND_BY_NAME_H

#include <stddef.h>

/* True for "db_password", "API-KEY", "clientSecret"; false for "NOPASSWD". */
bool redact_is_secret_name(const char *name, size_t n);
/* True if other words follow a word such as "token", as in TOKEN_FOR_DNS, but not in token_file. */
bool redact_has_secret_part(const char *name, size_t n);
/* True for a word that is unlikely to be a keyword, a number, a version or a host name. */
bool redact_looks_secret(const char *s, size_t n);
/* False if the value shows that a secret-like name is harmless, as in "passwd: files". */
bool redact_value_fits(const char *name, size_t name_len, const char *s, size_t n);
/* True for a value that is never secret, such as "yes", a path or a variable reference. */
bool redact_value_is_plain(const char *s, size_t n);
/* True for an absolute path, but not for base64 that begins with a slash. */
bool redact_is_path(const char *s, size_t n);
/* True if s has both letters and digits. */
bool redact_is_mixed(const char *s, size_t n);
/* True for a UUID, and for a long word that looks generated. */
bool redact_is_random(const char *s, size_t n);

#endif
