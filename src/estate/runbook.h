/*
 * What can be done with a runbook: its steps, their commands, and its links to other runbooks. No
 * I/O.
 */
#ifndef OPSDECK_ESTATE_RUNBOOK_H
#define OPSDECK_ESTATE_RUNBOOK_H

#include "base/strs.h"
#include "codec/markdown.h"

struct doc;

/* A step (an item with an empty check box), a link, or both. A line with several links has an entry
 * for each. */
struct runbook_entry {
	size_t line;	/* in the markdown */
	char *step;	/* its number and text, "3. Restart it."; or NULL */
	char *commands; /* the code block after the step, if that is for a host; or NULL */
	char *link;	/* the name of a runbook, which may not exist; or NULL */
};

struct runbook {
	struct markdown markdown;
	struct runbook_entry *entries;
	size_t entry_count, entry_cap;
};

/* Fails as markdown_read does, and then leaves *out empty. The caller finishes it. */
int runbook_read(struct runbook *out, const char *text, struct err *e) WARN_UNUSED;
void runbook_finish(struct runbook *r);

/* The first word in CAPITALS that `commands` still has from the runbook's `original`. It is likely
 * to be a placeholder, but may be meant, like POST. Heap; NULL if there is none. */
char *runbook_placeholder(const char *commands, const char *original);

/*
 * Turn commands, one a line, into the `steps` of a proposal for these hosts; the caller frees them.
 * ERR_INPUT if there is none, or if a line needs more of a shell than its quotes. *out is then
 * NULL.
 */
int runbook_steps(struct doc **out, const char *commands, const struct strs *hosts,
	struct err *e) WARN_UNUSED;

#endif
