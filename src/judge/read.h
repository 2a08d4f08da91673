/*
 * Parses all samples of one request, by command and item. Only for judge/judge.c.
 */
#ifndef OPSDECK_JUDGE_READ_H
#define OPSDECK_JUDGE_READ_H

#include "judge/compare/types.h"
#include "judge/parse/parse.h"
#include "model/finding/sample.h"

#define JUDGE_COMMANDS_MAX 32

/* The samples of a request. Those of other checks are ignored. */
struct judge_samples {
	const char *check;
	const struct sample *samples;
	size_t sample_count;
};

struct judge_reading {
	struct parsed *parsed;
	struct compare_read *reads;    /* one per command, or per item of its `each:` */
	const struct sample **samples; /* the sample of each read; NULL if there was none */
	size_t n;
};

/* Parse the samples. `body` is check.yml. Files that a
 * running change keeps on the host (listed in `params`) are left out. Cannot fail: a read says why
 * it has no value. `g` borrows from the arguments; the caller finishes it. */
void judge_read(struct judge_reading *g, const struct doc *body, const struct judge_samples *r,
	const struct redact *redact, const struct doc *params);
void judge_reading_finish(struct judge_reading *g);

#endif
