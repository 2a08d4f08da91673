/*
 * What is as good as root: files that decide what root runs, programs that start others, and
 * sudoers rules that allow more than they say. The facts are in src/host/risks.txt, which the
 * runner reads too.
 */
#ifndef OPSDECK_MODEL_FLEET_AS_ROOT_H
#define OPSDECK_MODEL_FLEET_AS_ROOT_H

#include <stdbool.h>

#include "base/strs.h"

/* The text of risks.txt, which explains the columns. */
extern const char risk_table[];

struct risk_row {
	bool found;
	char risk[16], lockout[128]; /* "-" if not found */
};

/* Return the first row of this type that matches, like find_risk in the runner. A unit may itself
 * be a pattern. */
struct risk_row risk_find(const char *type, const char *subject);

/* These return the reason in a few words, or NULL. */

/* Whoever writes this file on a host can become root there. */
const char *as_root_path(const char *path);
/* The same for a file of the ops repo; also if it can hide drift or silence an alarm. */
const char *as_root_reference(const char *path);
/* The same for a pattern in which "*" stands for any text. */
const char *as_root_pattern(const char *pattern);
/* The same for whoever starts or stops the units that match such a pattern. */
const char *as_root_unit(const char *pattern);
/* The same for the path or unit of an auto rule. */
const char *as_root_object(const char *object);
/* The reason for any container. */
extern const char as_root_container[];
/* The same for a command that root runs: a mount, a copy to any place, or a program or an input
 * file that others may change. */
const char *as_root_command(const struct strs *argv);
/* The same for a command in a sudoers rule. `args` is NULL for a bare path, which allows all. */
const char *as_root_rule(const char *path, const char *args);

/* True if the file decides who may log in or use sudo: sudoers, SSH and PAM. */
bool decides_logins(const char *path);
/* True if a word in the name is that of a program that decides on logins, such as "sshd". */
bool names_logins(const char *name);
/* Why policy.yml may not have an auto rule for this file or unit, or NULL. A rule that only
 * as_root_object rejects is loaded but never acts, so that a new row cannot stop the server. */
const char *never_automatic(const char *object);
/* True if the program only runs what its arguments say: a shell, an interpreter or a wrapper. */
bool runs_its_arguments(const char *program);
/* True if members of the group may become root, on the distributions that have it. */
bool group_leads_to_root(const char *group);

/* True if sudo and sudo-rs take the word literally as an argument in a rule: printable ASCII
 * without blanks, globs, quotes, backslashes and other specials. */
bool sudo_word_ok(const char *word);

#endif
