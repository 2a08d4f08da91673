/*
 * src/change/apply/ decides which commands change a host and roll it back; read commands.h next.
 * This runs the commands of an approved plan on its hosts, one after the other, and rolls them
 * back. Asks for no approval and stores nothing: the caller does both.
 */
#ifndef OPSDECK_CHANGE_APPLY_APPLY_H
#define OPSDECK_CHANGE_APPLY_APPLY_H

#include <stdbool.h>

#include "change/apply/targets.h"
#include "model/snapshot.h"

struct apply;

enum apply_end {
	APPLY_DONE,
	APPLY_FAILED,	   /* a step failed; call apply_roll_back for the steps before it */
	APPLY_OUTDATED,	   /* a file was changed by somebody else in the last moment; call
			    * apply_roll_back
			    */
	APPLY_INTERRUPTED, /* the connection broke during a command: a person must check the host */
};

struct apply_spec {
	struct apply_env env; /* what it borrows must live until apply_free */
	/* Called before and after each command; `r` is borrowed. If it returns -1 before a command,
	 * the command is not sent. */
	int (*on_step)(void *arg, const struct step_run *r);
	void *arg;
	int first_index; /* number of the first step_run */
};

struct apply *apply_new(const struct apply_spec *spec);
void apply_free(struct apply *a); /* only between phases */
/* After a restart: treat all steps as done, so that apply_roll_back rolls back all of them. */
void apply_assume_done(struct apply *a);

/* The phases, one at a time. Each calls `fn` once at its end, from the loop, with the spec's `arg`.
 */
typedef void apply_end_fn(void *arg, enum apply_end end, const char *why);

/* Run the steps; stop at the first failure. */
void apply_start(struct apply *a, apply_end_fn *fn);
/* Let apply_start fail before its next command. */
void apply_stop(struct apply *a, const char *why);
/* Roll back what apply_start did, in reverse order, then run the plan's rollback steps. */
void apply_roll_back(struct apply *a, apply_end_fn *fn);
/* Remove the kept copies (.NAME.was). */
void apply_clean(struct apply *a, apply_end_fn *fn);
/* After an interruption, when it is unknown which steps were done: with `rollback`, put the kept
 * copies back where they exist; then remove all leftovers. */
void apply_resolve(struct apply *a, bool rollback, apply_end_fn *fn);

#endif
