#include "config.h"

#include "model/finding/sample.h"

#include <stdlib.h>

#include "base/names.h"

static const char *const statuses[SAMPLE_STATUS_COUNT] = {
	[SAMPLE_RAN] = "ran",
	[SAMPLE_ABSENT] = "absent",
	[SAMPLE_TIMEOUT] = "timeout",
	[SAMPLE_CUT] = "cut",
	[SAMPLE_NOT_MADE] = "not-made",
	[SAMPLE_UNLISTED] = "unlisted",
};
NAMES_DEFINE(sample_status, statuses)

void sample_finish(struct sample *s)
{
	free(s->check);
	free(s->command);
	free(s->item);
	free(s->out);
	free(s->err);
	free(s->note);
	*s = (struct sample){0};
}

void samples_free(struct sample *s, size_t n)
{
	for (size_t i = 0; i < n; i++)
		sample_finish(&s[i]);
	free(s);
}
