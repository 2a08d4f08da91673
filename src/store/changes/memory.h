/*
 * What is written about hosts and findings: the accepted notes, and the agent's answers.
 * store/read.h reads them.
 *
 * These fail only if the database does.
 */
#ifndef OPSDECK_STORE_CHANGES_MEMORY_H
#define OPSDECK_STORE_CHANGES_MEMORY_H

#include <stdint.h>

#include "base/err.h"

struct agent_answer;
struct store;

struct note_row {
	const char *name, *text;
	const char *hosts, *checks; /* separated by blanks; "" = all */
	int64_t until_ms;	    /* 0 = no end */
};
int store_clear_notes(struct store *s, struct err *e) WARN_UNUSED;
int store_add_note(struct store *s, const struct note_row *n, struct err *e) WARN_UNUSED;

int store_put_answer(struct store *s, const struct agent_answer *a, struct err *e) WARN_UNUSED;
/* Close the questions that a server left open when it stopped. */
int store_abandon_questions(struct store *s, struct err *e) WARN_UNUSED;

#endif
