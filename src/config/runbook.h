/* Parses a runbook into its steps, their commands, and its links to other runbooks. No I/O. */
#ifndef OPSDECK_CONFIG_RUNBOOK_H
#define OPSDECK_CONFIG_RUNBOOK_H

#include "base/strs.h"
#include "base/codec/markdown.h"

struct doc;

/*
 * A step, a block of commands, a link, or several of these. A line with several links has an entry
 * for each. Steps are the items with an empty check box, or if there are no boxes, the numbered
 * ones.
 */
struct runbook_entry {
	size_t line;	/* index in markdown.lines */
	char *step;	/* the step's number and text, "3. Restart it."; or NULL */
	char *commands; /* the code block, if that is for a host; or NULL */
	bool is_script; /* the commands run as one shell script, not line by line */
	char *link;	/* the name of a runbook, which may not exist; or NULL */
};

struct runbook {
	struct markdown markdown;
	struct runbook_entry *entries;
	size_t entry_count, entry_cap;
};

/* True for a path below the directory of runbooks, without ".md". */
bool runbook_name_ok(const char *name);
#define RUNBOOK_NAME_MAX 200
#define RUNBOOK_NAME_WANT "the name of a runbook, such as disk or storage/swap-disk"

/* Links are relative to `name`. Front matter is left out. Fails as markdown_read does, and then
 * leaves *out empty. The caller finishes it. */
int runbook_read(
	struct runbook *out, const char *name, const char *text, struct err *e) WARN_UNUSED;
void runbook_finish(struct runbook *r);

/* The first word in CAPITALS or <angle-brackets> that `commands` still has from the runbook's
 * `original`. It is likely to be a placeholder, but may be meant, like POST. Heap; NULL if there is
 * none. */
char *runbook_placeholder(const char *commands, const char *original);

/*
 * Turn commands, one a line, into the `steps` of a proposal for these hosts; the caller frees them.
 * ERR_INPUT if there is none, or if a line uses shell syntax other than quotes. *out is then NULL.
 */
int runbook_steps(struct doc **out, const char *commands, const struct strs *hosts,
	struct err *e) WARN_UNUSED;

/* Return proposal `steps` that run the script in a shell on these hosts. Caller frees. */
struct doc *runbook_script_steps(const char *script, const struct strs *hosts);
/* True if the script is a block of this runbook. A plain word may stand in the place of a word in
 * CAPITALS or in <angle-brackets>. `text` may be NULL. */
bool runbook_has_script(const char *text, const char *script);

#endif
