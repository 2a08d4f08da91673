/*
 * The two files that let people reach the server's ops repo and nothing else: sudoers on the
 * bastion itself, and authorized_keys for everybody who comes by SSH.
 */
#ifndef OPSDECK_CLI_SETUP_REPO_ACCESS_H
#define OPSDECK_CLI_SETUP_REPO_ACCESS_H

#include "server/state/serve_file.h"

struct buf;

/* Where git's two server programs are: sudoers needs absolute paths. */
struct setup_git {
	char *receive, *upload;
};

/* Return the text of the bastion's sudoers file. Caller frees. */
char *setup_sudoers(const struct serve_file *f, const struct setup_git *git);

/* Return the server's authorized_keys, built from the keys of users with a role. Caller frees. */
char *setup_authorized_keys(const struct serve_file *f, const struct setup_git *git);
/* Append the keys of one login; `text` is that login's authorized_keys. Leaves out keys that `out`
 * has already, and keys with options of their own, such as a forced command. */
void setup_add_keys(struct buf *out, const struct serve_file *f, const struct setup_git *git,
	enum role role, const char *login, const char *text);

#endif
