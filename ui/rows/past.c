#include "config.h"

#include "ui/rows/past.h"

#include <stdlib.h>

#include "base/clock.h"
#include "base/mem.h"

#define HITS_MAX 1000 /* a result may have more, since it never ends within a second */
#define TURN_MS 12    /* how long a refill may search */

struct search {
	const struct list *list;
	char *filter, *path;
	struct past_query query;
	struct past_scope scope;
	int64_t cursors[PAST_TYPE_COUNT];
	bool is_running;
	uint64_t proposals; /* the stamp of the proposals when the search began */
	size_t trim_at;
	/* When the past grows, the search is repeated, and `old` is shown until that has ended. */
	struct past_result found, old;
	bool has_old;
};

static void result_finish(struct past_result *r)
{
	for (size_t i = 0; i < r->n; i++)
		past_entry_finish(&r->v[i].entry);
	free(r->v);
	*r = (struct past_result){0};
}

static void search_free(void *state)
{
	CLEANUP_FREE struct search *s = state;

	result_finish(&s->found);
	result_finish(&s->old);
	past_query_finish(&s->query);
	free(s->filter);
	free(s->path);
}

/* Git's times are no finer than a second, so the type decides within one. */
static int newest_first(const void *a, const void *b)
{
	const struct past_entry *x = &((const struct past_hit *)a)->entry,
				*y = &((const struct past_hit *)b)->entry;

	if (x->at_ms / 1000 != y->at_ms / 1000)
		return x->at_ms < y->at_ms ? 1 : -1;
	if (x->type != y->type)
		return x->type < y->type ? -1 : 1;
	return (x->key < y->key) - (x->key > y->key);
}

/* Sort the hits, and drop the oldest if there are too many. Nothing older is then looked at. */
static void trim(struct search *s)
{
	struct past_result *r = &s->found;

	arr_sort(r->v, r->n, sizeof *r->v, newest_first);
	while (r->n > HITS_MAX &&
		r->v[r->n - 1].entry.at_ms / 1000 < r->v[HITS_MAX - 1].entry.at_ms / 1000) {
		past_entry_finish(&r->v[--r->n].entry);
		s->scope.period.from_ms = r->cut_ms = r->v[HITS_MAX - 1].entry.at_ms / 1000 * 1000;
	}
	s->trim_at = r->n + HITS_MAX;
}

static void on_entry(void *arg, struct past_entry *x)
{
	struct search *s = arg;
	struct past_result *r = &s->found;

	if (x->at_ms < s->scope.period.from_ms ||
		(x->type == PAST_COMMIT &&
			!past_commit_concerns(&x->commit, &s->list->input, s->path)) ||
		!past_query_matches(&s->query, s->list, x)) {
		past_entry_finish(x);
		return;
	}
	*ARR_ADD(r->v, r->n, r->cap) = (struct past_hit){.entry = *x};
	if (r->n > s->trim_at)
		trim(s);
}

static bool test_entry(void *arg, const struct past_entry *x)
{
	struct search *s = arg;

	return past_query_may_match(&s->query, x) && past_query_matches(&s->query, s->list, x);
}

static uint64_t stamp_proposals(const struct snapshot *s)
{
	uint64_t stamp = (uint64_t)s->fleet_seq;

	for (size_t i = 0; i < s->proposal_count; i++) {
		const struct snap_proposal *p = &s->proposals[i];

		stamp = (stamp * 31 + (uint64_t)p->moved_ms) * 31 + p->state;
		for (const char *c = p->note; c && *c; c++)
			stamp = stamp * 31 + (unsigned char)*c;
	}
	return stamp;
}

static void begin(struct search *s, const struct past_extent *extent)
{
	const struct rows_input *in = &s->list->input;
	bool of_file = subject_table[in->about->type].document;

	s->found = (struct past_result){.period = s->query.period, .extent = *extent};
	s->scope = (struct past_scope){
		.host = in->about->host, .check = in->about->check, .period = s->query.period};
	s->scope.test = s->query.term_count || s->query.is_invalid ? test_entry : NULL;
	for (size_t i = 0; i < s->query.hints.n; i++)
		s->scope.hints[i] = s->query.hints.v[i];
	s->proposals = stamp_proposals(in->snap);
	s->trim_at = HITS_MAX;
	s->is_running = true;
	for (enum past_type type = 0; type < PAST_TYPE_COUNT; type++)
		s->cursors[type] = of_file && type != PAST_COMMIT ? PAST_END : PAST_FIRST;
}

/* Read a slice of each type. Their newest entries come first, and these fill the screen. */
static void read_slices(struct search *s)
{
	struct err e;

	s->is_running = false;
	for (enum past_type type = 0; type < PAST_TYPE_COUNT; type++) {
		if (reader_past(s->list->input.reader, type, &s->scope, &s->cursors[type], on_entry,
			    s, &e)) {
			s->found.failed = true;
			s->cursors[type] = PAST_END;
		}
		s->is_running |= s->cursors[type] != PAST_END;
	}
}

/* Return the search of this list. Start a new one if the filter or its period has changed. */
static struct search *search_of(struct list *l, const struct past_extent *extent)
{
	struct search *s = l->cache.state;
	struct period period;

	free(period_take(&period, l->filter.text, l->input.now_ms));
	if (s && str_eq(s->filter, l->filter.text) && period.from_ms == s->query.period.from_ms &&
		period.until_ms == s->query.period.until_ms) {
		s->list = l;
		return s;
	}
	if (s)
		search_free(s);
	s = xcalloc(1, sizeof *s);
	l->cache = (struct list_cache){s, search_free};
	s->list = l;
	s->filter = xstrdup(l->filter.text);
	s->path = past_path_of(l->input.about);
	past_query_init(&s->query, l->filter.text, l->input.now_ms);
	begin(s, extent);
	return s;
}

static bool is_outdated(const struct search *s, const struct past_extent *extent)
{
	return s->found.failed || !str_eq(s->found.extent.version, extent->version) ||
	       s->proposals != stamp_proposals(s->list->input.snap);
}

static const struct past_result *with_ends(struct past_result *r, struct reader *reader)
{
	for (struct past_hit *h = r->v; h && h < r->v + r->n; h++)
		if (h->entry.type == PAST_TRANSITION && !h->has_end) {
			h->end_ms = reader_transition_end(reader, &h->entry.transition);
			h->has_end = true;
		}
	return r;
}

const struct past_result *past_search(struct list *l)
{
	int64_t until_ms = clock_mono(clock_system()) + TURN_MS;
	struct past_extent extent;
	struct search *s;
	struct err e;
	bool failed = reader_past_extent(l->input.reader, &extent, &e);

	s = search_of(l, &extent);
	if (!s->is_running && is_outdated(s, &extent)) {
		s->old = s->found;
		s->has_old = true;
		begin(s, &extent);
	}
	s->found.failed |= failed;
	while (s->is_running) {
		read_slices(s);
		if (!l->input.waits && clock_mono(clock_system()) >= until_ms)
			break;
	}
	trim(s);
	if (!s->is_running) {
		s->found.is_whole = true;
		result_finish(&s->old);
		s->has_old = false;
	}
	/* What was stored during the search may have been missed. */
	l->searching = s->is_running || (!s->found.failed && is_outdated(s, &extent));
	return with_ends(s->has_old ? &s->old : &s->found, l->input.reader);
}
