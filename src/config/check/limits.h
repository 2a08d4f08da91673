/* The thresholds of a check on one host: the check's numeric parameters and their values. */
#ifndef OPSDECK_CONFIG_CHECK_LIMITS_H
#define OPSDECK_CONFIG_CHECK_LIMITS_H

#include <stddef.h>

struct doc;

struct check_limit {
	const char *name, *help;
	const char *unit;   /* the unit of the threshold parameter; or "" */
	const char *metric; /* the metric that the limit applies to; or NULL */
	double value;	    /* the threshold, or NAN if none is set */
	double in_metric;   /* the threshold converted to the metric's unit */
	bool is_default;
};

struct check_limits {
	struct check_limit *v;
	size_t n, cap;
	struct doc *declared; /* the parsed declarations, which own the thresholds' strings */
};

/* `declared` and `given` are the params of the check and of the host as JSON; each may be NULL. */
void check_limits_read(struct check_limits *out, const char *declared, const char *given);
void check_limits_finish(struct check_limits *l);

#endif
