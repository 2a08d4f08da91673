/* A text in which the bytes to hide are marked. Private to this directory; see hide_values.h. */
#ifndef OPSDECK_BASE_CODEC_REDACT_MARKS_H
#define OPSDECK_BASE_CODEC_REDACT_MARKS_H

#include <stddef.h>

/* These bytes take the place of others, so that offsets stay the same. */
#define MARK_OPAQUE '\1'  /* part of a token or of a variable's name: stands for any value */
#define MARK_SYNTAX '\2'  /* part of the "${NAME:-" and "}" around a default */
#define MARK_FOREIGN '\3' /* a control character, or a byte that is not ASCII */

struct marks {
	char *s; /* a copy of the text with the bytes above, and a NUL at its end */
	size_t n;
	bool *hidden;
};

/* Offsets are in bytes, and `to` is the first one after the range. */
size_t marks_skip(const struct marks *m, size_t at, size_t to, const char *set);
size_t marks_find(const struct marks *m, size_t at, size_t to, const char *set);
/* True if the range is one of the words, which are separated by blanks. Case does not matter. */
bool marks_is(const struct marks *m, size_t from, size_t to, const char *words);
/* Hide a range, except for tokens, variables, and the blanks at the ends of each line. */
void marks_hide(struct marks *m, size_t from, size_t to);
/* Turn $NAME and ${NAME:-...} in a range into MARK_OPAQUE and MARK_SYNTAX. */
void marks_note_variables(struct marks *m, size_t from, size_t to);

/* ---- harmless.c ---- */

/* True for words that are each a boolean, number, version, path, address or the like. */
bool value_is_harmless(const struct marks *m, size_t from, size_t to);
/* Hide a value unless it is harmless. Of a URL, the host stays. The name may be empty. */
void mark_value(struct marks *m, size_t name, size_t name_end, size_t from, size_t to);

/* ---- mark_command.c ---- */

/* What the words so far say about the next one. */
struct command_state {
	bool expects_program;
	bool is_shell;
	bool expects_script; /* true after sh -c */
	bool prints;	     /* true for echo and printf, by which passwords are piped */
};

/* Hide the arguments of the commands in a line for a shell. */
void mark_shell_line(struct marks *m, size_t from, size_t to);
/* The same for a command that no shell reads: all of it, or the next item of its list. With
 * `has_lines`, the line breaks in the range are kept, and so end the commands of a script. */
void mark_command_part(
	struct marks *m, struct command_state *c, size_t from, size_t to, bool has_lines);

/* ---- one file for each type of text ---- */

bool is_compose_file(const char *path, const char *s, size_t n);
void mark_compose_file(struct marks *m);
bool is_variables_file(const char *path);
void mark_variables_file(struct marks *m);
bool is_unit_file(const char *path);
void mark_unit_file(struct marks *m);
/* Hide a comment beside variables if it follows a hidden value, or tells an earlier one. */
void mark_remark(struct marks *m, size_t sign, size_t to);
void mark_crontab_line(struct marks *m, size_t from, size_t to, bool has_account);
void mark_log(struct marks *m, size_t from, size_t to);

#endif
