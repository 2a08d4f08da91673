/* Chooses the key for a login: a private key file, a specific SSH agent key, or any agent key. */
#ifndef OPSDECK_IO_SSH_COMMON_KEYS_H
#define OPSDECK_IO_SSH_COMMON_KEYS_H

#include "base/buf.h"
#include "base/err.h"
#include "base/strs.h"

enum key_source {
	KEY_FILE,      /* log in with a private key file */
	KEY_AGENT_ONE, /* log in with one specific key of the SSH agent */
	KEY_AGENT_ALL  /* try all keys of the SSH agent, then the key file `path` if set */
};

struct key_choice {
	enum key_source source;
	char *path;
	struct buf blob; /* the public key in SSH wire format */
};

/* Choose the login key from a key path and an SSH agent socket; either may be NULL. The caller
 * finishes *out. ERR_MISSING if the key does not exist, or there is neither key nor agent. */
int key_choose(
	struct key_choice *out, const char *key, const char *agent, struct err *e) WARN_UNUSED;
void key_choice_finish(struct key_choice *k);

/* Check that a private key file is usable. ERR_REFUSED if other users have access to the file or
 * the key has a passphrase; ERR_INPUT if the file is not a private key. */
int key_file_check(const char *path, struct err *e) WARN_UNUSED;
bool key_file_is_rsa(const char *path);

/* Append the user's default key files that exist, best first. */
void key_list_defaults(struct strs *out);
/* True if libssh2 cannot use the key: a security key, a key with a certificate, or RSA before
 * libssh2 1.11. NULL tests the user's default key files, of which libssh2 tries only one. */
bool key_needs_openssh(const char *key);
bool key_type_needs_openssh(const char *type);

#endif
