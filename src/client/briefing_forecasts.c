/* Finds the metrics that will reach their limits, for the briefing. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "client/briefing.h"
#include "model/finding/forecast.h"
#include "store/findings/briefing.h"
#include "store/read.h"

#define FORECASTS_A_STEP 4

static int find_filling(struct fillings *f, struct reader *r, char *host_and_check, struct err *e)
{
	char *check = host_and_check, *host = strsep(&check, " ");
	struct series *list;
	size_t n;

	if (reader_trends(r, host, check, &list, &n, e))
		return -1;
	for (size_t i = 0; i < n; i++) {
		struct forecast full = forecast_of(&list[i]);

		if (full.type == FORECAST_FULL)
			*ARR_ADD(f->v, f->n, f->cap) = (struct filling){
				xstrdup(host), xstrdup(check), xstrdup(list[i].name), full.seconds};
	}
	series_list_free(list, n);
	return 0;
}

int fillings_step(struct fillings *f, struct reader *r, int64_t now_ms, struct err *e)
{
	if (!f->begun &&
		reader_rising(r, now_ms - BRIEFING_AHEAD_MS, BRIEFING_FORECASTS + 1, &f->rising, e))
		return -1;
	f->begun = true;
	for (int i = 0; i < FORECASTS_A_STEP; i++) {
		if (f->done == f->rising.n || f->done == BRIEFING_FORECASTS)
			return 1;
		if (find_filling(f, r, f->rising.v[f->done++], e))
			return -1;
	}
	return 0;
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
