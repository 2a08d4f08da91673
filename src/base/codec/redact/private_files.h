/*
 * A host's file is open or private. Everybody may see the text of an open file, with tokens in
 * place of its secrets. Of a private file, git, the store and the agent get only one token.
 *
 * Redaction can miss a secret. So a file is open only if nothing suggests a secret, or if an
 * operator has seen the redacted text and released it, by making it a reference. It is private
 * again while it has something that suggests a secret, and that its reference lacks.
 *
 * Paths are those on the host, with or without the first slash.
 */
#ifndef OPSDECK_BASE_CODEC_REDACT_PRIVATE_FILES_H
#define OPSDECK_BASE_CODEC_REDACT_PRIVATE_FILES_H

#include <stddef.h>

#include "base/err.h"
#include "base/codec/redact/redact.h"

#define CLUSTER_DIR "/etc/pve/" /* shared by the nodes of a Proxmox VE cluster */
#define CLUSTER_KEYS CLUSTER_DIR "priv/authorized_keys" /* root's keys on all nodes */
#define COROSYNC_CONF CLUSTER_DIR "corosync.conf"

/* True if the file's content must never be shown: an env file, one of `secret_files` (may be NULL),
 * or a backup copy of either. A relative path matches below any directory. */
bool file_is_secret(const struct strs *secret_files, const char *path);
/* True for valid UTF-8 without NUL bytes. Other files are private. */
bool file_is_text(const char *s, size_t n);
/* True for files that only root may read, but that are meant to be reviewed, such as sudoers. */
bool file_lists_rights(const char *path);
/* True for the files in CLUSTER_DIR that count as public, since Proxmox keeps their secrets
 * elsewhere. */
bool file_is_cluster_setting(const char *path);
/*
 * True if the file may be shown without an operator's release. `is_public` means that every account
 * on the host can read the file. Call file_is_secret first.
 */
bool file_is_open(const char *path, bool is_public, const char *s, size_t n);
/*
 * True if a file that an operator has allowed to be shown may still be shown with this content. An
 * authorized_keys file must still contain only keys, because its owner could replace it with a file
 * that they cannot read.
 */
bool file_stays_open(const char *path, bool is_public, const char *s, size_t n);
/*
 * True if the result of file_redact still has what looks like a credential, and the file's open
 * reference does not. The file is then private, even if file_stays_open allows it.
 */
bool file_gains_secret(const char *path, const char *reference, const char *redacted);

/*
 * Set up redaction for a host's file. A secret's token then depends only on the secret, the HMAC
 * key and the path, so the token is the same in references, diffs, proposals and reviews.
 */
const struct redact *redact_in_host_file(
	struct redact *out, const struct redact *r, const char *path);
/* Like file_redact, for a text whose tokens are genuine: a reference, or a proposed content. */
void file_hide(struct buf *out, const struct redact *r, const char *path, const char *s, size_t n);
/* Append the text of a host's file, with tokens for its secrets, and for the values that
 * hide_values.h hides. */
void file_redact(
	struct buf *out, const struct redact *r, const char *path, const char *s, size_t n);

/* Tell a host how to put the secrets back into `text`, the redacted new content of a file. For each
 * redaction token, append three numbers: its byte offset in `text`, and the offset and length of
 * its secret in the current content, `old`. Both texts are NUL-terminated. ERR_INPUT if `old` lacks
 * a secret, or (with `check_places`) if a moved secret would no longer be redacted. The latter
 * error reveals something about the secret, so hide it from clients that can retry freely. */
int file_find_secrets(struct buf *out, const struct redact *r, const char *path, const char *old,
	const char *text, bool check_places, struct err *e) WARN_UNUSED;
/* True if redacting the text can be reversed exactly, and no secret spans several lines. */
bool file_redacts_exactly(const struct redact *r, const char *path, const char *text);
/* True if a redacted secret in a file's old text is missing from the new text (may be NULL). */
bool file_loses_secret(const char *old, const char *text);

#endif
