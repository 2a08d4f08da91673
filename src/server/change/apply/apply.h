/*
 * This directory talks to the runners on the hosts. targets.h reads the state of the objects that a
 * plan changes; waves.h and jobs.h divide the plan. This module starts the jobs of a wave in turn,
 * polls each until it is idle, and then keeps or undoes them. A job survives a lost connection, so
 * polling simply continues. The caller checks the approval and stores the results.
 */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_APPLY_H
#define OPSDECK_SERVER_CHANGE_APPLY_APPLY_H

#include "server/change/apply/jobs.h"
#include "model/snapshot.h"

struct apply;

/* How a phase of a change (start, keep, undo or revoke) ended, ordered from best to worst. */
enum apply_end {
	APPLY_DONE,
	APPLY_FAILED,
	APPLY_OUTDATED,	   /* a host has changed since the review */
	APPLY_INTERRUPTED, /* it is not known how a job ended: a person must check the host */
};

/* How the reason for a failure ends if the host has tried in vain to undo the job. */
#define APPLY_UNDO_FAILED "the host's rollback began, but did not finish"

/* All pointers must stay valid until apply_free. */
struct apply_spec {
	struct apply_env env;
	const struct job_list *jobs;
	/* Input and output: for each job, how many events of its log were already reported. */
	struct strmap *events;
	struct strs *undone;	/* output: the hosts on which a step was undone */
	struct strmap *results; /* output: the state in which steps left files and packages */
	/* Called when a step begins and when it ends; `r` is borrowed. */
	void (*on_step)(void *arg, const struct step_run *r);
	void *arg;
	bool is_resolving; /* true if an operator has decided to keep or undo the change */
	int first_index;   /* the number to give to the first step result */
};

struct apply *apply_new(const struct apply_spec *spec);
void apply_free(struct apply *a); /* must not be called while jobs run or are being undone */
/* After a restart, mark all jobs up to this wave of hosts as started, so that none runs twice. */
void apply_assume_started(struct apply *a, size_t wave);
/*
 * True if a job of the wave has a rollback timer on its host. The server renews that timer from the
 * job's start until the job is kept or undone, also between phases.
 */
bool apply_has_timer(const struct apply *a, size_t wave);
/* Append to *note (reallocated) the wave's successful commands that no rollback step undoes, and
 * the writes that its rollback has left in place or set aside. */
void apply_note_remains(char **note, const struct apply *a, size_t wave, const struct outcome *o);
/* Add the units that a rollback has left stopped on a host, since somebody stopped them after the
 * change. */
void apply_left_stopped(struct strs *out, const struct outcome *o, const char *host);

enum apply_phase {
	APPLY_START, /* runs the jobs until one fails; the caller must then run APPLY_UNDO */
	APPLY_KEEP,
	APPLY_RELEASE, /* keeps the jobs that have taken snapshots, so that these expire */
	APPLY_DISARM,  /* stops the rollback timers; the jobs can still be kept or undone */
	APPLY_UNDO,    /* undoes the jobs in reverse order; but see proposal_lacks_backup */
	APPLY_REVOKE,  /* tries once to revoke the permits of all jobs that have not started */
};

/* Called from the event loop when a phase of the change ends. `why` is NULL on success. */
typedef void apply_end_fn(void *arg, enum apply_end end, const char *why);
/* Run a phase for the jobs of a wave. The previous phase must have ended. */
void apply_run(struct apply *a, enum apply_phase phase, size_t wave, apply_end_fn *fn);
/* Stop applying the change immediately, and shorten later waits for hosts that do not answer. */
void apply_stop(struct apply *a, const char *why);

#endif
