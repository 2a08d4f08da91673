/*
 * src/judge/compare/ decides what counts as drift, and how a check's rules give a state. It turns
 * the parsed output of one check on one host into a finding: runs the check's jq program and
 * compares the live state with the reference. compare_run() is the entry point; read parts.h next.
 *
 * All input is already redacted except the reference, which is redacted here.
 */
#ifndef OPSDECK_JUDGE_COMPARE_COMPARE_H
#define OPSDECK_JUDGE_COMPARE_COMPARE_H

#include "base/err.h"
#include "judge/compare/types.h"
#include "judge/jq/program.h"
#include "model/finding/finding.h"

struct buf;
struct doc;
struct strs;

/* Write the check's jq program: its facts, rules, items and metrics in a single expression. Fails
 * as program_clean does. */
int compare_program(
	struct buf *out, const struct doc *check, const char *source, struct err *e) WARN_UNUSED;
/* Find out which expression of a check does not compile, and why. Always set a message. */
void compare_find_compile_error(const struct doc *check, struct err *e);
/* jq definitions that every check may use; documented in opsdeck-check(5). */
extern const char compare_prelude[];
/* Return the variables and C functions of a check's jq; they borrow from `in`. */
struct program_vars compare_vars(const struct compare_input *in);

/*
 * Judge the check. Set state, condition, summary, items, metrics, facts, diff, fingerprint and
 * valid_until; the caller sets host, check and times, and finishes *out. Never fails: if the check
 * cannot be judged, the state is unknown and the summary says why. Return the result of the jq
 * program for compare_adopt(), or NULL; the caller frees it.
 */
struct doc *compare_run(struct finding *out, const struct compare_input *in);

/*
 * Explain the result to a person: {read: input of the programs, facts, rules: [{when, state, value,
 * say}]}. `say` is set only for rules that hold. An expression that fails yields {error}. Caller
 * frees.
 */
struct doc *compare_explain(const struct compare_input *in);

/* Return the command and its item, if any: "smartctl sda". The caller frees it. */
char *compare_read_label(const struct compare_read *r);

/* Make a reference from the live state and pass each file to fn: "CHECK" for a baseline of lines,
 * "CHECK/MANIFEST" and the files for a tree. Fails with ERR_MISSING if the check has no baseline
 * and with ERR_FAIL if a required command could not be read. `result` is from compare_run(). */
int compare_adopt(const struct compare_input *in, const struct doc *result, compare_file_fn *fn,
	void *arg, struct err *e) WARN_UNUSED;
/* Append the text of a file of the ops repo. If it is a reference, the values of hide_values.h get
 * the tokens that the live state has for them. */
void compare_reference_hide(
	struct buf *out, const struct redact *estate, const char *path, const char *s, size_t n);
/* Append the text of `reference` to `out`, with lines added and removed as `changes` says. Each
 * change is "+LINE" or "-LINE". */
void compare_lines_patch(
	struct buf *out, const char *reference, size_t n, const struct strs *changes);

#endif
