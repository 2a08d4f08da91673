/*
 * Recognizes access that is equivalent to root: files that control what root runs, programs that
 * start others, and sudoers rules that allow more than they seem to. The data is in
 * src/host/risks.txt, which the runner reads too.
 */
#ifndef OPSDECK_MODEL_FLEET_AS_ROOT_H
#define OPSDECK_MODEL_FLEET_AS_ROOT_H

#include "base/strs.h"

/* The text of risks.txt, which explains the columns. */
extern const char risk_table[];

struct risk_row {
	bool found;
	char risk[16], lockout[128]; /* values from the matching row of risks.txt; or "-" */
};

/* Return the first row of risks.txt that has this type (such as "program") and matches the subject.
 * A unit name may be a pattern. The runner's find_risk does the same on hosts. */
struct risk_row risk_find(const char *type, const char *subject);

/* Return why writing this file on a host can give root access, or NULL. */
const char *as_root_path(const char *path);
/* Return why changing this ops repo file can give root, hide drift or silence an alarm; or NULL. */
const char *as_root_reference(const char *path);
/* Like as_root_path, for a pattern in which "*" matches any text. */
const char *as_root_pattern(const char *pattern);
/* Return why starting or stopping the units that match the pattern can give root, or NULL. */
const char *as_root_unit(const char *pattern);
/* Knows only the usual spellings, so NULL does not mean that the line is harmless. */
const char *as_root_compose_line(const char *line);
/* Return why changing the path or unit of an automatic policy rule can give root, or NULL. */
const char *as_root_object(const char *object);
/* Explains why control of any container can give root. */
extern const char as_root_container[];
/*
 * Return why this command, run by root, can give root to others; or NULL. Examples are a mount, a
 * copy to any location, and a program or input file that other users can change.
 */
const char *as_root_command(const struct strs *argv);
/* Return why a sudoers command can give root, or NULL. `args` is NULL if any are allowed. */
const char *as_root_rule(const char *path, const char *args);

/* True if the file decides who may log in or use sudo: sudoers, SSH and PAM. */
bool decides_logins(const char *path);
/* True if the name contains the name of a program that controls logins, such as "sshd". */
bool names_logins(const char *name);
/* Return why policy.yml must not automate changes to this file or unit, or NULL. Only basic risks
 * are tested here, so that a new entry in risks.txt cannot make an existing policy invalid. */
const char *never_automatic(const char *object);
/* True if the program only runs what its arguments say: a shell, an interpreter or a wrapper. */
bool runs_its_arguments(const char *program);
/* True if membership in the Unix group gives root access on some distribution. */
bool group_leads_to_root(const char *group);

/* True if sudo and sudo-rs take the word literally as an argument in a rule: printable ASCII
 * without blanks, globs, quotes, backslashes and other specials. */
bool sudo_word_ok(const char *word);

#endif
