/*
 * Choose the key for a login: a private key file, one key of the SSH agent, or any of them.
 */
#ifndef OPSDECK_IO_SSH_COMMON_KEYS_H
#define OPSDECK_IO_SSH_COMMON_KEYS_H

#include <stdbool.h>

#include "base/buf.h"
#include "base/err.h"
#include "base/strs.h"

enum key_source {
	KEY_FILE,      /* the private key file `path` */
	KEY_AGENT_ONE, /* the agent's key `blob` */
	KEY_AGENT_ALL  /* whatever keys the agent has, then the file `path` unless it is NULL */
};

struct key_choice {
	enum key_source source;
	char *path;
	struct buf blob; /* the public key in SSH wire format */
};

/* `key` and `agent` as in struct ssh_config. The caller finishes *out. ERR_MISSING if there is no
 * such key, or neither a key nor an agent. */
int key_choose(
	struct key_choice *out, const char *key, const char *agent, struct err *e) WARN_UNUSED;
void key_choice_finish(struct key_choice *k);

/* Check that a private key file can be read, is not open to others and has no passphrase.
 * ERR_REFUSED for the last two, ERR_INPUT if it is no private key. */
int key_file_check(const char *path, struct err *e) WARN_UNUSED;
bool key_file_is_rsa(const char *path);

/* Append the user's default key files that exist, best first. */
void key_list_defaults(struct strs *out);
/* True for a key that only ssh can log in with: a security key, one with a certificate, or RSA
 * before libssh2 1.11. NULL stands for the default files, of which libssh2 tries only one. */
bool key_needs_openssh(const char *key);
bool key_type_needs_openssh(const char *type);

#endif
