/* Finds the metrics that will reach their limits, for the briefing. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "client/briefing.h"
#include "model/finding/forecast.h"
#include "store/findings/briefing.h"
#include "store/read.h"

static void add_filling(void *arg, struct series *s)
{
	struct fillings *f = arg;
	struct forecast full = forecast_of(s);

	if (full.type == FORECAST_FULL)
		*ARR_ADD(f->v, f->n, f->cap) = (struct filling){
			TAKE(s->host), TAKE(s->check), TAKE(s->name), full.seconds};
}

static const char *check_of(const char *host_and_check)
{
	return strchr(host_and_check, ' ') + 1;
}

/* Forecast the findings of one check among the n that come next. Their hosts are read together. */
static int forecast_check(
	struct fillings *f, struct reader *r, const char *check, size_t n, struct err *e)
{
	CLEANUP(strs_finish) struct strs hosts = {0};

	for (size_t i = f->done; i < f->done + n; i++)
		if (str_eq(check_of(f->rising.v[i]), check))
			strs_addn(&hosts, f->rising.v[i], strcspn(f->rising.v[i], " "));
	return reader_each_series(r, &(struct series_query){hosts, check, true, add_filling, f}, e);
}

int fillings_step(struct fillings *f, struct reader *r, int64_t now_ms, size_t most, struct err *e)
{
	CLEANUP(strs_finish) struct strs checks = {0};
	size_t left, n;

	if (!f->begun &&
		reader_rising(r, now_ms - BRIEFING_AHEAD_MS, BRIEFING_FORECASTS + 1, &f->rising, e))
		return -1;
	f->begun = true;
	left = (f->rising.n < BRIEFING_FORECASTS ? f->rising.n : BRIEFING_FORECASTS) - f->done;
	n = left < most ? left : most;
	for (size_t i = 0; i < n; i++)
		strs_add_once(&checks, check_of(f->rising.v[f->done + i]));
	for (size_t i = 0; i < checks.n; i++)
		if (forecast_check(f, r, checks.v[i], n, e))
			return -1;
	f->done += n;
	return left < most;
}

void fillings_finish(struct fillings *f)
{
	for (size_t i = 0; i < f->n; i++) {
		free(f->v[i].host);
		free(f->v[i].check);
		free(f->v[i].metric);
	}
	free(f->v);
	strs_finish(&f->rising);
	*f = (struct fillings){0};
}
