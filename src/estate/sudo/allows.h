/*
 * What a host's sudoers files let a login do. Says so where the files alone cannot tell, instead of
 * guessing.
 */
#ifndef OPSDECK_ESTATE_SUDO_ALLOWS_H
#define OPSDECK_ESTATE_SUDO_ALLOWS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/strs.h"

struct buf;

enum sudoers_verdict {
	SUDOERS_NONE,  /* no line covers the command */
	SUDOERS_EXACT, /* an exact NOPASSWD line covers it */
	SUDOERS_ROOT, /* a line covers it and much more, as good as root: ALL, a pattern, a shell */
	SUDOERS_DENIED, /* the last line that matches forbids it or asks for a password */
	SUDOERS_UNSURE, /* the files alone cannot tell, for example because a line names a group */
	SUDOERS_VERDICT_COUNT
};

/* All borrowed. */
struct sudoers_question {
	/* /etc/sudoers, then its drop-ins in the order in which sudo reads them. `names` may be
	 * NULL; else drop-ins are only read where a file "sudoers" includes them. */
	const struct strs *names, *texts;
	const char *user;
	const struct strs *argv;
	int64_t now_ms; /* some lines end at a date */
};

struct sudoers_answer {
	enum sudoers_verdict verdict;
	size_t file;	 /* index of the file with the line that decided */
	int line;	 /* from 1; 0 with SUDOERS_NONE */
	const char *why; /* SUDOERS_ROOT, DENIED and UNSURE: the reason; static */
};

/* Find out whether the user may run argv as root without a password, as `sudo -n` would decide. As
 * in sudo, the last matching line decides. */
struct sudoers_answer sudoers_allows(const struct sudoers_question *q);

/* Add a file's text, and empty the buffer. A text with a NUL becomes one that is not understood. */
void sudoers_add_text(struct strs *texts, struct buf *text);

const char *sudoers_verdict_name(enum sudoers_verdict v);

/* True if /etc/sudoers ends by including /etc/sudoers.d. Otherwise lines after that could override
 * opsdeck's own file there. */
bool sudoers_drop_ins_last(const char *text);

#endif
