/*
 * src/judge/jq/ runs the jq expressions of checks with libjq; restrict.c decides which are allowed.
 * Read judge/compare/program.c next, which joins a check's expressions into one program.
 *
 * Programs see `.`, $now (epoch seconds), $params, $previous and the definitions of the prelude.
 * They have no access to the environment, the clock, files, further input or modules: a program
 * that names such a function is rejected. Time and memory are not limited here, so run programs
 * only in the worker.
 */
#ifndef OPSDECK_JUDGE_JQ_PROGRAM_H
#define OPSDECK_JUDGE_JQ_PROGRAM_H

#include <stdint.h>

#include "base/err.h"

struct buf;
struct doc;
struct program;

/* Create a program from a copy of the text, without compiling it. `prelude` is trusted jq
 * definitions on one line, borrowed until program_free(); or NULL. */
struct program *program_new(const char *prelude, const char *text);
void program_free(struct program *p);

/* Compile the program unless that is already done. The error names the line in the text. */
int program_compile(struct program *p, struct err *e) WARN_UNUSED;

/*
 * A function in C that the prelude can call. libjq has no way to add one, so the prelude passes the
 * argument out and reads the result back: `["NAME", .] | debug | input`.
 */
struct program_function {
	const char *name;
	struct doc *(*call)(const struct doc *argument); /* the caller frees the result */
};

struct program_vars {
	int64_t now_s;
	const struct doc *params, *previous; /* $params and $previous; NULL becomes jq's null */
	const struct program_function *functions; /* ends with {0}; or NULL */
};

/* Run the program and return its first result, which the caller frees. Compile the program if
 * needed. Fail if the program does not compile, raises an error or returns nothing. *out is then
 * NULL. */
int program_run(struct program *p, const struct doc *input, const struct program_vars *vars,
	struct doc **out, struct err *e) WARN_UNUSED;

/*
 * Append the expression without its comments. Reject it if brackets are not balanced or it names a
 * forbidden function, so that the result can safely be put between brackets. Fails with ERR_INPUT,
 * or ERR_LIMIT if `out` overflows.
 */
int program_clean(struct buf *out, const char *text, struct err *e) WARN_UNUSED;
/* True if the expression uses this variable (for example "now"). */
bool program_uses(const char *text, const char *variable);

#endif
