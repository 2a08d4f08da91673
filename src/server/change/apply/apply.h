/*
 * src/server/change/apply/ talks to the runners of the hosts. targets.h asks them what a plan would
 * find; waves.h and jobs.h divide it. This starts the jobs of a wave one after the other, follows
 * each until it rests, and then has them kept or undone. A job goes on without us, so after a lost
 * connection we only ask again. Asks for no approval and stores nothing: the caller does both.
 */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_APPLY_H
#define OPSDECK_SERVER_CHANGE_APPLY_APPLY_H

#include "server/change/apply/jobs.h"
#include "model/snapshot.h"

struct apply;

/* From the best to the worst. */
enum apply_end {
	APPLY_DONE,
	APPLY_FAILED,
	APPLY_OUTDATED,	   /* a host was no longer as the review showed it */
	APPLY_INTERRUPTED, /* it is not known how a job ended: a person must check the host */
};

/* All borrowed until apply_free. */
struct apply_spec {
	struct apply_env env;
	const struct job_list *jobs;
	/* For each job, how many of its events were passed to on_step. Kept up to date. */
	struct strmap *events;
	struct strs *undone;	/* gets the hosts on which a step is undone */
	struct strmap *results; /* gets those of struct outcome */
	/* Called when a step begins and when it ends; `r` is borrowed. */
	void (*on_step)(void *arg, const struct step_run *r);
	void *arg;
	int first_index; /* number of the first step_run */
};

struct apply *apply_new(const struct apply_spec *spec);
void apply_free(struct apply *a); /* only between phases */
/* After a restart: an earlier server may have started the jobs of this wave, so none starts now. */
void apply_assume_started(struct apply *a, size_t wave);
/* True if a host of the wave rolls back by itself unless the server keeps its job. From a job's
 * start until it is kept or undone, its time is renewed, also between phases. */
bool apply_has_timer(const struct apply *a, size_t wave);
/* Append to the heap text *note the wave's commands that succeeded and have no rollback step. */
void apply_note_remains(char **note, const struct apply *a, size_t wave, const struct outcome *o);

enum apply_phase {
	APPLY_START, /* stops at the first job that fails; then APPLY_UNDO is due */
	APPLY_KEEP,
	APPLY_UNDO,   /* the last job first */
	APPLY_REVOKE, /* try once to void the permits of all waves' jobs that have not started */
};

/* Called once, from the loop, with the spec's `arg`. `why` is NULL for APPLY_DONE. */
typedef void apply_end_fn(void *arg, enum apply_end end, const char *why);
/* One phase at a time. */
void apply_run(struct apply *a, enum apply_phase phase, size_t wave, apply_end_fn *fn);
/* Let APPLY_START fail at once, and from now on wait less for hosts that do not answer. */
void apply_stop(struct apply *a, const char *why);

#endif
