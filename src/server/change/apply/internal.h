/* Private declarations of apply.c and events.c. */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_INTERNAL_H
#define OPSDECK_SERVER_CHANGE_APPLY_INTERNAL_H

#include "server/change/apply/apply.h"

struct progress {
	bool started;	  /* true if the job may have reached its host */
	bool undone;	  /* true if the runner has tried to undo the job */
	char *failure;	  /* description of the first step that failed; or NULL */
	bool outdated;	  /* true if the job failed because the host changed after the review */
	char *not_undone; /* why the rollback failed; or NULL */
	bool may_stay;	  /* true if the job may have been kept, or has refused to be undone */
	struct lease *lease;
};

struct apply {
	struct apply_spec spec;
	struct progress *progress;
	char *stopped;
	int next_index;
	struct step_run running; /* the running step; the title is NULL if no step runs */

	/* State of the running phase (start, keep, undo or revoke): */
	enum apply_phase phase;
	size_t wave;
	apply_end_fn *on_end; /* callback for the end of a change's phase; NULL between phases */
	size_t visited;	      /* number of jobs handled in the change's current phase */
	enum apply_end end;
	char *why;

	/* State of the current job: */
	size_t at;
	const char *request;
	struct transport_run *run;
	struct copy *copy; /* set while the job waits for a copy between two hosts */
	struct loop_timer *timer;
	int64_t began_ms, answered_ms; /* monotonic times of the first request and last answer */
	int failures, refusals;	       /* counts of failed and refused requests in a row */
	bool warned;		       /* true if the host has been reported as unreachable */
};

static inline const struct planned_job *current_job(const struct apply *a)
{
	return &a->spec.jobs->v[a->at];
}

/* ---- events.c: these functions work on the current job ---- */

/* Return how many events of the current job have been read. */
long long events_seen(const struct apply *a);
/* Process the events in a runner's answer. Return its last line (the job's status), or "". */
const char *events_read(struct apply *a, const struct strs *lines);
/* If a step is running, report it as ended with an unknown result. */
void events_abandon_step(struct apply *a);
/* Report the start of a copy for the current job, and its end. `why` is NULL after a success. */
void events_begin_copy(struct apply *a, const char *from, const char *to);
void events_end_copy(struct apply *a, const char *why);
/* Report a progress line about the job's rollback timer. Takes ownership of `title`. */
void events_report_timer(struct apply *a, const char *state, char *title, const char *output);

#endif
