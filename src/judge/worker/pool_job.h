/* Jobs (requests to judge a check) and job queues for the worker pool. */
#ifndef OPSDECK_JUDGE_WORKER_POOL_JOB_H
#define OPSDECK_JUDGE_WORKER_POOL_JOB_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/hash.h"
#include "judge/judge.h"
#include "judge/worker/pool_calls.h"

struct job {
	struct job *next;
	int64_t id;
	char *host, *check;
	char body_hash[SHA256_HEX]; /* hash of the check's definition when the job was queued */
	char key[SHA256_HEX];
	int64_t now_ms;
	struct buf frame;
	int tries;  /* number of workers that died on this job */
	int passed; /* number of later jobs that overtook this job in the queue */
	pool_judged_fn *fn;
	void *arg;
	struct judge_answer answer; /* the worker's answer, once the job is done */
};

struct job_list {
	struct job *first, *last;
	size_t n;
};

void jobs_push(struct job_list *l, struct job *j);
void jobs_push_front(struct job_list *l, struct job *j);
/* Dequeue the first job, which the caller then owns. Return NULL if the queue is empty. */
struct job *jobs_pop(struct job_list *l);
/*
 * Dequeue the first job that is wanted, or return NULL. A job is overtaken only a limited number of
 * times, and then returned even if it is not wanted. The caller owns the job.
 */
typedef bool job_test_fn(const struct job *j, const void *arg);
struct job *jobs_take_wanted(struct job_list *l, job_test_fn *wants, const void *arg);
void jobs_finish(struct job_list *l);
void job_free(struct job *j);

#endif
