/*
 * Store the accepted notes and the agent's answers about hosts and findings; store/read.h has the
 * readers. The functions fail only if the database does.
 */
#ifndef OPSDECK_STORE_CHANGES_MEMORY_H
#define OPSDECK_STORE_CHANGES_MEMORY_H

#include <stdint.h>

#include "base/err.h"

struct agent_answer;
struct store;

struct note_row {
	const char *name, *text;
	const char *hosts, *checks; /* names that the note applies to, space-separated; "" = all */
	int64_t until_ms;	    /* when the note expires; 0 = never */
};
int store_clear_notes(struct store *s, struct err *e) WARN_UNUSED;
int store_add_note(struct store *s, const struct note_row *n, struct err *e) WARN_UNUSED;

int store_put_answer(struct store *s, const struct agent_answer *a, struct err *e) WARN_UNUSED;
/* Close the questions to the agent that a stopped server left unanswered. */
int store_abandon_questions(struct store *s, struct err *e) WARN_UNUSED;

/* A finding for which a rule has started the agent. All strings are borrowed. */
struct agent_start {
	const char *host, *check, *cause;
	bool counts; /* true to charge the agent's daily limit; set for one finding per run */
};
/* Record that the agent was started for a finding. The record is kept for 30 days. */
int store_put_start(struct store *s, const struct agent_start *a, struct err *e) WARN_UNUSED;
int store_count_starts(int64_t *out, struct store *s, int64_t since_ms, struct err *e) WARN_UNUSED;
/* Set *out if the agent was started for this finding since finding_ms, or for any finding with the
 * same cause since cause_ms. */
int store_has_start(bool *out, struct store *s, const struct agent_start *a, int64_t finding_ms,
	int64_t cause_ms, struct err *e) WARN_UNUSED;

#endif
