/* Reads the history of metrics into a sorted list. */
#include "config.h"

#include "base/mem.h"
#include "model/finding/series.h"
#include "store/read.h"

struct collected {
	struct series *v;
	size_t n, cap;
};

static void collect(void *arg, struct series *s)
{
	struct collected *all = arg;

	*ARR_ADD(all->v, all->n, all->cap) = *s;
	*s = (struct series){};
}

static int read_list(struct reader *r, const char *host, struct series_query wanted,
	struct series **out, size_t *n, struct err *e)
{
	struct collected all = {};
	int rc;

	wanted.fn = collect;
	wanted.arg = &all;
	if (host)
		strs_add(&wanted.hosts, host);
	rc = reader_each_series(r, &wanted, e);
	strs_finish(&wanted.hosts);
	if (rc) {
		series_list_free(all.v, all.n);
		all = (struct collected){};
	}
	arr_sort(all.v, all.n, sizeof *all.v, series_by_name);
	*out = all.v;
	*n = all.n;
	return rc;
}

int reader_series(struct reader *r, const char *host, const char *check, struct series **out,
	size_t *n, struct err *e)
{
	return read_list(r, host, (struct series_query){.check = check}, out, n, e);
}

int reader_trends(struct reader *r, const char *host, const char *check, struct series **out,
	size_t *n, struct err *e)
{
	return read_list(
		r, host, (struct series_query){.check = check, .only_trends = true}, out, n, e);
}
