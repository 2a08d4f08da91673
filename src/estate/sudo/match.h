/*
 * Does a word of a sudoers rule match our login, host or command? Follows sudo's own rules: in a
 * list the last match decides, and "!" turns it round. What the files alone cannot tell, such as
 * the groups of a login, is MATCH_MAYBE.
 */
#ifndef OPSDECK_ESTATE_SUDO_MATCH_H
#define OPSDECK_ESTATE_SUDO_MATCH_H

#include <stddef.h>

#include "base/strs.h"

struct doc;

enum match { MATCH_NONE, MATCH_YES, MATCH_DENY, MATCH_MAYBE };

struct match_env {
	const struct doc *const *statements; /* of all files: they hold the aliases */
	size_t statement_count;
	const char *user;
	const struct strs *argv;
	int depth; /* of aliases in aliases */
};

/* The lists are those of read.h. */
enum match match_users(const struct match_env *env, const struct doc *list);
enum match match_hosts(const struct match_env *env, const struct doc *list);
/* Would the command run as root, when `sudo` is called without -u? `runas` may be NULL. */
enum match match_runas(const struct match_env *env, const char *runas);
/* *why is set to the reason if the rule allows much more than our command; else left alone. */
enum match match_command(const struct match_env *env, const struct doc *command, const char **why);

#endif
