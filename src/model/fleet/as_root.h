/*
 * What is as good as root: files that decide what root runs, programs that start others, and
 * sudoers rules that allow more than they say. This is the one table of it: the policy, the sudoers
 * references and the sudo-rights check all ask here.
 */
#ifndef OPSDECK_MODEL_FLEET_AS_ROOT_H
#define OPSDECK_MODEL_FLEET_AS_ROOT_H

#include <stdbool.h>

#include "base/strs.h"

/* These return the reason in a few words, or NULL. */

/* Whoever writes this file on a host can become root there. */
const char *as_root_path(const char *path);
/* The same for a file of the ops repo; also if it can hide drift or silence an alarm. */
const char *as_root_reference(const char *path);
/* The same for a pattern in which "*" stands for any text. */
const char *as_root_pattern(const char *pattern);
/* The same for whoever starts or stops the units that match such a pattern. */
const char *as_root_unit(const char *pattern);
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
/* Why this file or unit must never be changed without a person, or NULL. */
const char *never_automatic(const char *object);
/* True if the program only runs what its arguments say: a shell, an interpreter or a wrapper. */
bool runs_its_arguments(const char *program);
/* True if members of the group may become root, on the distributions that have it. */
bool group_leads_to_root(const char *group);

/* True if sudo and sudo-rs take the word literally as an argument in a rule: printable ASCII
 * without blanks, globs, quotes, backslashes and other specials. */
bool sudo_word_ok(const char *word);

#endif
