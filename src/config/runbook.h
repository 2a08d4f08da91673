/* Parses a runbook into steps, commands, and links to other runbooks. Does no I/O. */
#ifndef OPSDECK_CONFIG_RUNBOOK_H
#define OPSDECK_CONFIG_RUNBOOK_H

#include "base/strs.h"
#include "base/codec/markdown.h"

struct doc;

/* A runbook line with a step, a block of commands or a link; each further link gets another entry.
 * Steps are the list items with an empty check box or, if there are none, the numbered items. */
struct runbook_entry {
	size_t line;	/* index of the entry's line in the parsed Markdown */
	char *step;	/* the step's number and text, "3. Restart it."; or NULL */
	char *commands; /* the code block with commands to run on a host; or NULL */
	bool is_script; /* true if the commands run as one shell script, not line by line */
	char *link;	/* the name of a linked runbook, which may not exist; or NULL */
};

struct runbook {
	struct markdown markdown;
	struct runbook_entry *entries;
	size_t entry_count, entry_cap;
};

/* True for a valid runbook name: a path below the directory of runbooks, without ".md". */
bool runbook_name_ok(const char *name);
#define RUNBOOK_REVERT "revert" /* the shipped runbook that a revert names by default */
#define RUNBOOK_NAME_MAX 200
#define RUNBOOK_NAME_WANT "the name of a runbook, such as disk or storage/swap-disk"

/* Parse a runbook, skipping its front matter. Links are resolved relative to `name`. The caller
 * finishes *out. Fails as markdown_read does, and then leaves *out empty. */
int runbook_read(
	struct runbook *out, const char *name, const char *text, struct err *e) WARN_UNUSED;
void runbook_finish(struct runbook *r);

/* Return the first runbook placeholder (CAPITALS or <brackets>) from `original` that is still in
 * `commands`, or NULL. A literal word such as POST also matches. Caller frees. */
char *runbook_placeholder(const char *commands, const char *original);

/*
 * Turn commands, one per line, into a proposal's steps for these hosts; the caller frees *out.
 * ERR_INPUT, with *out NULL, if there is no command or a line has shell syntax other than quotes.
 */
int runbook_steps(struct doc **out, const char *commands, const struct strs *hosts,
	struct err *e) WARN_UNUSED;

/* Return proposal `steps` that run the script in a shell on these hosts. Caller frees. */
struct doc *runbook_script_steps(const char *script, const struct strs *hosts);
/* True if the script is a block of this runbook. A plain word may stand in the place of a word in
 * CAPITALS or in <angle-brackets>. `text` may be NULL. */
bool runbook_has_script(const char *text, const char *script);

#endif
