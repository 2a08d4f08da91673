/* The history of one metric, with a point only where the value changed. NAN means unknown. */
#ifndef OPSDECK_MODEL_FINDING_SERIES_H
#define OPSDECK_MODEL_FINDING_SERIES_H

#include <stddef.h>
#include <stdint.h>

/* A point covers a minute, an hour or a day; older points cover more time. */
struct series_point {
	int64_t at_s; /* start of the period that the value covers, in epoch seconds */
	double low, high, last;
};

struct series {
	char *host, *check;
	char *name, *unit;
	double full;	/* the metric's value at full capacity; 0 if there is no limit */
	int64_t seen_s; /* time of the last sweep; the newest value holds until then */
	struct series_point *points; /* the metric's points, oldest first */
	size_t point_count, point_cap;
};

void series_finish(struct series *s);
void series_list_free(struct series *list, size_t n);
/* Order series by check, name and host, for qsort(3). */
int series_by_name(const void *a, const void *b);
/* Format a value in its unit: "1.5 GiB", "83%", "4m". */
void metric_text(char *out, size_t size, const char *unit, double value);
/* Return the metric's value at a time. Before the history begins, return the oldest value. */
double series_at(const struct series *s, int64_t at_s);

#endif
