/*
 * Internal functions of this directory: collecting verdicts, and comparing lines and trees with the
 * reference.
 */
#ifndef OPSDECK_JUDGE_COMPARE_PARTS_H
#define OPSDECK_JUDGE_COMPARE_PARTS_H

#include <stddef.h>

#include "base/buf.h"
#include "base/err.h"
#include "base/codec/diff.h"
#include "judge/compare/types.h"
#include "model/finding/finding.h"

/* One reason for a finding's state. `id` is hashed to recognize the same problem later, so `id`
 * must not contain measured values. */
struct verdict_line {
	enum finding_state state;
	char *text;
	char *id;
	bool in_summary; /* true if an equally severe reason hides this one in the summary */
};

struct verdict_list {
	struct verdict_line *v;
	size_t n, cap;
	enum finding_condition condition;
	bool unread;	    /* true if a required command's output could not be read */
	struct diff *diff;  /* differences from the reference, or NULL if there is no drift */
	bool hashes_differ; /* true if a hash computed on the host shows a changed file */
	bool of_files;	    /* true if the diff compares a directory, not a list of lines */
};

/* Append a verdict. The result is borrowed until the list changes again. */
struct verdict_line *verdict_add(struct verdict_list *l, enum finding_state state, const char *id,
	const char *fmt, ...) __attribute__((format(printf, 4, 5)));
void verdict_list_finish(struct verdict_list *l);
/* Set the finding's state, summary, diff and fingerprint from all verdicts; the worst state wins.
 * Without verdicts the state is ok and an existing summary is kept. */
void verdict_conclude(struct finding *out, struct verdict_list *l, const char *check);

/* Return the beginning of the text as a single line. The caller frees it. */
char *compare_one_line(const char *s);

const struct reference_file *compare_ref(const struct compare_input *in, const char *path);
const struct compare_read *compare_find_read(const struct compare_input *in, const char *command);
/*
 * Build the input of the jq program: {"COMMAND": {status, exit, stderr, value}, ...}. A command
 * with `each` has {status, each: [{name, item, status, exit, stderr, value}]}. A baseline of lines
 * adds "reference": [{entry, except, reason}]. Caller frees.
 */
struct doc *compare_program_input(const struct compare_input *in);
/* True if a required command could not be read. If no command could be read at all, optional ones
 * count as required. */
bool compare_unread(const struct compare_input *in, const struct compare_read *r);
/* Add verdicts for commands with unreadable output. Return true if any output was readable. */
bool compare_reads(struct verdict_list *l, const struct compare_input *in);
void compare_no_reference(struct verdict_list *l);

/* ---- lines ---- */

/* Compare the host's current lines, the list of strings `live`, with the reference. */
void compare_lines(struct verdict_list *l, const struct compare_input *in, const struct doc *live);
/* Return the reference's entries for the jq program: [{entry, except, reason}]; NULL if there is no
 * reference. Caller frees. */
struct doc *compare_lines_entries(const struct compare_input *in);
enum line_standing {
	LINE_NEW,
	LINE_KNOWN,    /* the line is in the reference, or there is no reference yet */
	LINE_EXCEPTED, /* the reference has an exception or a note for the line */
};
enum line_standing compare_lines_standing(const struct compare_input *in, const char *line);
/* Append the new reference. Fails if `live` is not a list of strings. */
int compare_lines_adopt(struct buf *out, const struct compare_input *in, const struct doc *live,
	struct err *e) WARN_UNUSED;

/* ---- tree ---- */

void compare_tree(struct verdict_list *l, const struct compare_input *in);
/* Pass the files of the new reference to fn. On failure, fn has not been called. */
int compare_tree_adopt(
	const struct compare_input *in, compare_file_fn *fn, void *arg, struct err *e) WARN_UNUSED;
/* Append a reference of lines, with tokens for the arguments of private cron jobs. */
void compare_lines_hide(struct buf *out, const struct redact *redact, const char *s, size_t n);

#endif
