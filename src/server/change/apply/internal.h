/* What apply.c and events.c share. */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_INTERNAL_H
#define OPSDECK_SERVER_CHANGE_APPLY_INTERNAL_H

#include "server/change/apply/apply.h"

/* What we know about a job. */
struct progress {
	bool started;	  /* it may have reached its host */
	bool undone;	  /* the runner has tried */
	char *failure;	  /* the first step that failed, in words; or NULL */
	bool outdated;	  /* that was a comparison */
	char *not_undone; /* the same for its rollback */
	struct lease *lease;
};

struct apply {
	struct apply_spec spec;
	struct progress *progress; /* one for each job */
	char *stopped;
	int next_index;
	struct step_run running; /* a step that has begun; its title is NULL if there is none */

	/* The present phase: */
	enum apply_phase phase;
	size_t wave;
	apply_end_fn *on_end; /* NULL between phases */
	size_t visited;	      /* jobs so far */
	enum apply_end end;
	char *why;

	/* Its present job: */
	size_t at;
	const char *request;
	struct transport_run *run;
	struct loop_timer *timer;
	int64_t began_ms, heard_ms; /* monotonic */
	int failures, refusals;	    /* since then */
	bool warned;		    /* that its host is out of reach */
};

static inline const struct planned_job *job_now(const struct apply *a)
{
	return &a->spec.jobs->v[a->at];
}

/* ---- events.c: all about the present job ---- */

/* How many of its events were read. */
long long events_seen(const struct apply *a);
/* Read an answer of the runner. Return its last line, which says how the job stands; "" if none. */
const char *events_read(struct apply *a, const struct strs *lines);
/* The step that has begun, if any, will never be heard of again. */
void events_abandon_step(struct apply *a);
/* Report something about the job's timer. Takes `title`. */
void events_report_timer(struct apply *a, const char *state, char *title, const char *output);

#endif
