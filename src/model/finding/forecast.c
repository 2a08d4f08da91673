#include "config.h"

#include "model/finding/forecast.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/strs.h"

#define SPARK_MIN_S 3600
#define SPARK_MAX_S 86400
#define LOOK_BACK_S (14 * 86400)
#define SHORTEST_S 3600
#define DAY_S 86400
#define EARLY_REACH 14 /* less than a day of data predicts at most this multiple of its length */
#define VALUES 64
#define VALUES_MIN 16 /* minimum number of measurements for a forecast */
#define PAIRS (VALUES * (VALUES - 1) / 2)
#define Z_90 1.6449 /* z-score of a two-sided 90% interval */
#define FARTHEST_S (3.0 * 365 * 86400)

static void swap(double *a, double *b)
{
	double was = *a;

	*a = *b;
	*b = was;
}

/* Return the value that sorting would put at this place, and reorder the values (Hoare 1961). */
static double select_nth(double *v, ptrdiff_t n, ptrdiff_t place)
{
	for (ptrdiff_t low = 0, high = n - 1; low < high;) {
		double pivot = v[place];
		ptrdiff_t i = low, k = high;

		while (i <= k) {
			while (v[i] < pivot)
				i++;
			while (pivot < v[k])
				k--;
			if (i <= k)
				swap(&v[i++], &v[k--]);
		}
		if (k < place)
			low = i;
		if (place < i)
			high = k;
	}
	return v[place];
}

static double at_rank(double *v, size_t n, double rank)
{
	return select_nth(v, (ptrdiff_t)n, (ptrdiff_t)fmin(fmax(rank, 0), (double)(n - 1)));
}

struct slopes {
	double median, low, high;
};

/* Estimate a metric's slope from values `step` seconds apart. False if too many are NAN. */
static bool slopes_of(struct slopes *out, const double *v, size_t n, double step)
{
	double all[PAIRS], m = 0, width;
	size_t count = 0;

	for (size_t i = 0; i < n; i++) {
		m += !isnan(v[i]);
		for (size_t k = i + 1; k < n; k++)
			if (!isnan(v[i]) && !isnan(v[k]))
				all[count++] = (v[k] - v[i]) / ((double)(k - i) * step);
	}
	if (m < VALUES_MIN)
		return false;
	width = Z_90 * sqrt(m * (m - 1) * (2 * m + 5) / 18);
	out->median = at_rank(all, count, (double)(count - 1) / 2);
	out->low = at_rank(all, count, ((double)count - width) / 2);
	out->high = at_rank(all, count, ((double)count + width) / 2);
	return true;
}

struct forecast forecast_of(const struct series *s)
{
	struct forecast f = {.type = FORECAST_NONE};
	double v[VALUES], step, left;
	struct slopes slopes;
	int64_t from;

	if (s->full <= 0 || !s->point_count)
		return f;
	from = s->points[0].at_s;
	if (s->seen_s - from > LOOK_BACK_S)
		from = s->seen_s - LOOK_BACK_S;
	if (s->seen_s - from < SHORTEST_S)
		return f;
	step = (double)(s->seen_s - from) / (VALUES - 1);
	for (size_t i = 0; i < VALUES; i++)
		v[i] = series_at(s, from + (int64_t)((double)i * step));
	if (isnan(v[VALUES - 1]) || !slopes_of(&slopes, v, VALUES, step))
		return f;
	left = s->full - v[VALUES - 1];
	f.type = FORECAST_STEADY;
	if (left <= 0 || slopes.median <= 0 || slopes.low < 0 || left / slopes.median > FARTHEST_S)
		return f;
	if (s->seen_s - from < DAY_S &&
		left / slopes.median > EARLY_REACH * (double)(s->seen_s - from))
		return (struct forecast){.type = FORECAST_NONE};
	f.type = FORECAST_FULL;
	f.seconds = left / slopes.median;
	f.soonest = left / slopes.high;
	f.latest = slopes.low > 0 ? left / slopes.low : INFINITY;
	return f;
}

int64_t forecast_needs_from(const struct series *s)
{
	return s->seen_s - (s->full > 0 ? LOOK_BACK_S : SPARK_MAX_S);
}

/* Choose minutes, hours or days to display a duration; return the unit in seconds. */
static double unit_of(double seconds)
{
	if (seconds < 2 * 3600)
		return 60;
	return seconds < 2 * 86400 ? 3600 : 86400;
}

void forecast_text(char *out, size_t size, const struct forecast *f)
{
	double unit = unit_of(f->seconds);
	const char *name = unit == 60 ? "min" : unit == 3600 ? "h" : "days";
	double about = round(f->seconds / unit), soonest = floor(f->soonest / unit);

	out[0] = '\0';
	if (f->type == FORECAST_STEADY)
		snprintf(out, size, "not rising");
	else if (f->type == FORECAST_FULL && f->latest > FARTHEST_S)
		snprintf(out, size, "full in %.0f %s (%.0f or later)", about, name, soonest);
	else if (f->type == FORECAST_FULL)
		snprintf(out, size, "full in %.0f %s (%.0f to %.0f)", about, name, soonest,
			ceil(f->latest / unit));
}

int64_t forecast_spark_seconds(const struct series *s)
{
	int64_t known = s->point_count ? s->seen_s - s->points[0].at_s : 0;

	if (known < SPARK_MIN_S)
		return SPARK_MIN_S;
	return known > SPARK_MAX_S ? SPARK_MAX_S : known;
}

void forecast_spark(char *out, size_t width, const struct series *s, int64_t seconds)
{
	/* Higher blocks would touch the line above. */
	static const char *const blocks[] = {"▁", "▂", "▃", "▄", "▅", "▆"};
	double low = 0, high = str_eq(s->unit, "ratio") ? 1 : s->full,
	       step = (double)seconds / (double)width;

	*out = '\0';
	if (!s->point_count)
		return;
	for (int pass = 0; pass < 2; pass++)
		for (size_t i = 0; i < width; i++) {
			int64_t at = s->seen_s - (int64_t)((double)(width - 1 - i) * step);
			double v = series_at(s, at);
			size_t level;

			if (!pass) { /* the first pass finds minimum and maximum, ignoring NAN */
				low = v < low ? v : low;
				high = v > high ? v : high;
				continue;
			}
			level = high > low && !isnan(v)
					? (size_t)((v - low) / (high - low) * 5 + 0.5)
					: 0;
			out = stpcpy(out, at < s->points[0].at_s || isnan(v)
						  ? " "
						  : blocks[level > 5 ? 5 : level]);
		}
}
