/*
 * Estimates when a metric will be full. The slope is the median of the slopes between all pairs of
 * values, which bursts and clean-ups hardly change, with a confidence interval (Sen 1968,
 * "Estimates of the regression coefficient based on Kendall's tau"; Gilbert 1987, 16.5).
 */
#ifndef OPSDECK_MODEL_FINDING_FORECAST_H
#define OPSDECK_MODEL_FINDING_FORECAST_H

#include <stddef.h>
#include <stdint.h>

#include "model/finding/series.h"

enum forecast_type {
	FORECAST_NONE,	 /* the metric has no limit, or too little history */
	FORECAST_STEADY, /* the metric shows no clear rise */
	FORECAST_FULL,	 /* the metric is predicted to reach its limit */
};

struct forecast {
	enum forecast_type type;
	double seconds;		/* time from the last sweep until the metric reaches its limit */
	double soonest, latest; /* 90 % confidence interval of the forecast; may be infinite */
};

/* Forecast when a metric reaches its limit, from at least an hour and at most 14 days of data. */
struct forecast forecast_of(const struct series *s);

/* Return the earliest time whose value its forecast and its sparkline use: at least a day ago. */
int64_t forecast_needs_from(const struct series *s);

/* Format as "full in 12 days (9 to 20)", "not rising", or "" for FORECAST_NONE. */
void forecast_text(char *out, size_t size, const struct forecast *f);

/* Return how many seconds of history a sparkline should cover: an hour to a day. */
int64_t forecast_spark_seconds(const struct series *s);

/*
 * Draw the past `seconds` as a sparkline of `width` characters. The scale ends at 100%, at the
 * metric's limit, or at the highest value. `out` must hold 4 * width + 1 bytes.
 */
void forecast_spark(char *out, size_t width, const struct series *s, int64_t seconds);

#endif
