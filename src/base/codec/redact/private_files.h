/*
 * A host's file is open or private. Everybody may see the text of an open file, with tokens in
 * place of its secrets. Of a private file, git, the store and the agent get only one token.
 *
 * Redaction can miss a secret. So a file is open only if nothing suggests one, or if an operator
 * has seen the redacted text and released it, by making it a reference.
 *
 * Paths are those on the host, with or without the first slash.
 */
#ifndef OPSDECK_BASE_CODEC_REDACT_PRIVATE_FILES_H
#define OPSDECK_BASE_CODEC_REDACT_PRIVATE_FILES_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"
#include "base/codec/redact/redact.h"

/* True if the file's content must never be shown: an env file, one of `secret_files` (may be NULL),
 * or a backup copy of either. A relative path matches below any directory. */
bool file_is_secret(const struct strs *secret_files, const char *path);
/* True for valid UTF-8 without NUL bytes. Other files are private. */
bool file_is_text(const char *s, size_t n);
/* True for files that only root may read, but that are meant to be reviewed, such as sudoers. */
bool file_lists_rights(const char *path);
/*
 * True if the file may be shown without an operator's release. `is_public` means that every account
 * on its host can read it. Call file_is_secret first.
 */
bool file_is_open(const char *path, bool is_public, const char *s, size_t n);
/*
 * True if a released file may still be shown with this content. A user could replace their
 * authorized_keys with a file that they cannot read, so it must still contain only keys.
 */
bool file_stays_open(const char *path, bool is_public, const char *s, size_t n);

/*
 * Like redact_in_file, but the tokens depend only on the secret, the key and the path. They are
 * therefore equal in references, diffs, proposals and reviews.
 */
const struct redact *redact_in_host_file(
	struct redact *out, const struct redact *r, const char *path);
/* Append the text of a host's file, with its secrets replaced by tokens. */
void file_redact(
	struct buf *out, const struct redact *r, const char *path, const char *s, size_t n);

/* Locate the secret behind each redaction token of a file's new `text`, so that the host can put it
 * back. For each token, append "AT FROM LENGTH" in bytes, separated by blanks: its offset in
 * `text`, and the secret's place in the present content, `old`. Both texts end with a NUL.
 * ERR_INPUT if `old` lacks a secret, or with `check_places` if a secret would not be redacted in
 * its new place. That result leaks information, so hide it from clients that can retry freely. */
int file_find_secrets(struct buf *out, const struct redact *r, const char *path, const char *old,
	const char *text, bool check_places, struct err *e) WARN_UNUSED;
/* True if redacting the text can be reversed exactly, and no secret spans several lines. */
bool file_redacts_exactly(const struct redact *r, const char *path, const char *text);
/* True if `old` has a token that `text` lacks. `text` may be NULL. */
bool file_loses_secret(const char *old, const char *text);

#endif
