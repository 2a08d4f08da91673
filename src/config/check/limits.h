/* The limits of a check on one host: its params that are numbers, with the values in force. */
#ifndef OPSDECK_CONFIG_CHECK_LIMITS_H
#define OPSDECK_CONFIG_CHECK_LIMITS_H

#include <stdbool.h>
#include <stddef.h>

struct doc;

struct check_limit {
	const char *name, *help;
	const char *unit;   /* the param's unit; or "" */
	const char *metric; /* the metric that the limit applies to; or NULL */
	double value;	    /* NAN if the limit is not set */
	double in_metric;   /* the value converted to the metric's unit */
	bool is_default;
};

struct check_limits {
	struct check_limit *v;
	size_t n, cap;
	struct doc *declared; /* owns the strings of the limits */
};

/* `declared` and `given` are the params of the check and of the host as JSON; each may be NULL. */
void check_limits_read(struct check_limits *out, const char *declared, const char *given);
void check_limits_finish(struct check_limits *l);

#endif
