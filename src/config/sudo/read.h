/*
 * The grammar of sudoers(5): reads a text into a list of statements. Follows no include, resolves
 * no alias and judges nothing.
 */
#ifndef OPSDECK_CONFIG_SUDO_READ_H
#define OPSDECK_CONFIG_SUDO_READ_H

#include <stddef.h>

#include "base/err.h"

struct doc;

/* Returns a list of statements. Each has `line`, where it begins, and `kind`:
 *
 *   rule      users: [..], hosts: [..], commands: [..]
 *   defaults  scope (one of ":@!>", or ""), members: [..], settings: [{name, op, value}]
 *   alias     type, name, members: [..], or commands: [..] for Cmnd_Alias
 *   include   directory: true or false, path
 *   unknown   text
 *
 * Each command is {command, args, negated, digest, runas, tags: [..], options: {CWD: ..}, nopasswd,
 * root}. args is null for a bare path, runas is null without brackets, and root says why the
 * command is as good as root, or is null. runas, tags, options and nopasswd include what was
 * inherited from earlier commands.
 *
 * It also reads what `sudo -l` prints, "(root) NOPASSWD: /usr/bin/id", as a rule without users.
 *
 * ERR_INPUT for a NUL, ERR_LIMIT for more than 10,000 statements. Caller frees; on failure *out
 * is NULL. */
int sudoers_read(struct doc **out, const char *s, size_t n, struct err *e) WARN_UNUSED;

#endif
