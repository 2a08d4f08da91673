/* Every sample of every check goes through the store to each place that sums it up. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "cli/check/directory.h"
#include "cli/check/sample.h"
#include "cli/check/sample_files.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "model/finding/cause.h"
#include "model/finding/values.h"
#include "model/displayed_state.h"
#include "client/briefing.h"
#include "store/read.h"
#include "store/write.h"
#include "tests/unit/scratch.h"
#include "ui/rows/rows.h"

#define T0 INT64_C(1780000000000)
#define MONTH_MS (30 * INT64_C(86400000))

struct place {
	struct store *store;
	struct reader *reader;
	struct check check;
	const char *sample;
	struct err e;
};

#define HOLDS(p, condition)                                                                        \
	do {                                                                                       \
		if (!(condition))                                                                  \
			fail_msg("%s: not %s %s", (p)->sample, #condition, (p)->e.msg);            \
	} while (0)

static int count_rules(const char *causes)
{
	struct cause c;
	int n = 0;

	while (cause_next(&causes, &c))
		n += str_eq(c.mark, CAUSE_RULE);
	return n;
}

static bool repeats_a_rule(const struct row *r)
{
	struct value v;

	return r->state != FINDING_OK && r->ref.item &&
	       values_get(r->ref.item->values, VALUE_IN_SUMMARY, &v);
}

static bool has_rows(const struct finding *f)
{
	for (size_t i = 0; i < f->item_count; i++)
		if (f->items[i].state != FINDING_OK ||
			!value_has_word(values_find(f->items[i].values, VALUE_VIEW), "none"))
			return true;
	return false;
}

/* True if a row has this text, alone or with the line that continues it. */
static bool says(struct list *l, size_t i, const char *text)
{
	const char *first = list_at(l, i)->text;
	bool continues = i + 1 < l->row_count && !row_takes_cursor(&l->rows[i + 1]);
	CLEANUP_FREE char *both =
		continues ? xasprintf("%s; %s", first, l->rows[i + 1].text) : NULL;

	return str_eq(first, text) || (both && str_eq(both, text));
}

static void check_pane(struct place *p, const struct rows_source *source,
	const struct rows_input *in, const struct finding *f)
{
	struct list l = {0};
	CLEANUP_FREE char *summary = localize_times(f->summary, in->now_ms);
	bool explained = false;
	enum finding_state worst;

	rows_fill(&l, source, in);
	if (!l.row_count) {
		HOLDS(p, !has_rows(f) &&
				 (f->state == FINDING_OK || str_eq(l.summary, "incomplete")));
		list_finish(&l);
		return;
	}
	worst = l.rows[0].state == FINDING_SUGGESTION ? FINDING_OK : l.rows[0].state;
	HOLDS(p, worst == in->snap->state);
	if (!str_ends(l.summary, " unprotected"))
		HOLDS(p, str_eq(l.summary, source->good) == (in->snap->state == FINDING_OK));
	for (size_t i = 0; i < l.row_count; i++)
		explained |= says(&l, i, summary) ||
			     (count_rules(f->causes) == 1 && repeats_a_rule(list_at(&l, i)));
	HOLDS(p, explained || !count_rules(f->causes));
	list_finish(&l);
}

static void check_lists(struct place *p, const struct rows_input *in, const struct finding *f)
{
	enum finding_state want = in->snap->state;
	struct list fleet = {0}, drift = {0};

	for (const struct rows_source *const *s = rows_sources; *s; s++)
		if ((*s)->good && (*s)->pane == p->check.pane)
			check_pane(p, *s, in, f);
	rows_fill(&fleet, &rows_fleet, in);
	HOLDS(p, fleet.rows[0].state == want);
	rows_fill(&drift, &rows_drift, in);
	if (f->diff)
		HOLDS(p, drift.row_count == 1 && drift.rows[0].state == want);
	if (want == FINDING_OK)
		HOLDS(p, str_eq(drift.summary, "none") && drift.empty == rows_drift.empty);
	if (want == FINDING_UNKNOWN && p->check.baseline != BASELINE_NONE)
		HOLDS(p, !str_eq(drift.summary, "none") && drift.empty != rows_drift.empty);
	list_finish(&fleet);
	list_finish(&drift);
}

static void check_at(struct place *p, const struct finding *f, int64_t now, enum finding_state want)
{
	const struct briefing_spec spec = {.since_ms = now, .now_ms = now};
	struct snapshot *s;
	struct message m;

	HOLDS(p, !reader_snapshot(p->reader, &s, &p->e));
	summary_update(s, now);
	HOLDS(p, s->state == want && s->hosts[0].state == want && s->states[want] == 1);
	check_lists(p, &(struct rows_input){.snap = s, .reader = p->reader, .now_ms = now}, f);
	HOLDS(p, !briefing_make(&m, p->reader, &spec, &p->e));
	HOLDS(p, m.state == want);
	message_finish(&m);
	snapshot_free(s);
}

static void check_sample(struct place *p, struct judge *judge, const struct doc *yaml)
{
	struct host host = {.name = (char *)"web"};
	const struct catalogue catalogue = {.checks = &p->check, .check_count = 1};
	struct check_sample sample;
	struct judge_answer answer;
	struct finding f;

	HOLDS(p, !check_sample_read(&sample, p->check.name, yaml, p->sample, &p->e));
	HOLDS(p, !judge_run(judge, &sample.request, &answer, &p->e));
	f = answer.finding;
	f.host = host.name;
	f.at_ms = T0;
	f.every_ms = p->check.every_ms;
	HOLDS(p, !store_begin(p->store, &p->e));
	HOLDS(p, !store_put_fleet(p->store, &(struct fleet){0}, &catalogue, NULL, &p->e));
	HOLDS(p, !store_put_fleet(p->store, &(struct fleet){.hosts = &host, .host_count = 1},
			 &catalogue, NULL, &p->e));
	HOLDS(p, !store_put_host(p->store, host.name, T0, NULL, &p->e));
	HOLDS(p, !store_put_finding(p->store, &f, 1, 1, NULL, NULL, 0, &p->e));
	HOLDS(p, !store_commit(p->store, &p->e));
	check_at(p, &f, T0, f.state);
	check_at(p, &f, T0 + MONTH_MS, f.state == FINDING_OK ? FINDING_UNKNOWN : f.state);
	judge_answer_finish(&answer);
	check_sample_finish(&sample);
}

/* Return the number of samples. */
static size_t check_samples(struct place *p, const char *dir, const char *name)
{
	struct sample_files files = sample_files_read(dir, name);
	struct strs problems = {0};
	struct judge *judge;
	size_t n = files.n;

	p->sample = name;
	HOLDS(p, !check_dir_read(&p->check, dir, name, &p->e));
	p->check.everywhere = true;
	if (p->check.pane == PANE_NONE && p->check.baseline == BASELINE_NONE) {
		p->check.pane = PANE_BACKUPS; /* any check may be given a pane */
		free(p->check.view);
		p->check.view = xstrdup("backups");
	}
	judge = judge_new(&(struct judge_source){.name = name, .body = p->check.body}, 1, "key", 3,
		&problems, &problems);
	for (size_t i = 0; i < n; i++) {
		p->sample = files.v[i].path;
		check_sample(p, judge, files.v[i].yaml);
	}
	sample_files_finish(&files);
	judge_free(judge);
	strs_finish(&problems);
	check_finish(&p->check);
	return n;
}

static void no_summary_is_better_than_its_worst_part(void **state)
{
	const char *src = getenv("OPSDECK_SRCDIR");
	char *checks = xasprintf("%s/checks", src ? src : "."), *dir = scratch_new();
	int64_t now = T0;
	struct clock clock = clock_frozen(&now);
	struct place p = {.sample = checks};
	struct strs names = {0};
	size_t n = 0;

	(void)state;
	HOLDS(&p, !store_open(&p.store, dir, &clock, &p.e));
	HOLDS(&p, !reader_open(&p.reader, dir, &p.e));
	HOLDS(&p, !check_dir_names(&names, checks, &(struct strs){0}, &p.e));
	for (size_t i = 0; i < names.n; i++)
		n += check_samples(&p, checks, names.v[i]);
	print_message("%zu samples of %zu checks\n", n, names.n);
	assert_true(n > names.n);
	strs_finish(&names);
	reader_close(p.reader);
	store_close(p.store);
	scratch_free(dir);
	free(checks);
}

static void the_next_silence_is_known_to_the_millisecond(void **state)
{
	struct snap_site sites[] = {{.swept_ms = T0, .every_ms = 60000},
		{.swept_ms = T0 - 1000, .every_ms = 5000}, {.every_ms = 5000}};
	const struct snapshot s = {.sites = sites, .site_count = 3};
	int64_t at = T0;

	(void)state;
	for (size_t i = 2; i--;) {
		at = snapshot_next_silence(&s, at);
		assert_false(snap_site_is_silent(&sites[i], at - 1));
		assert_true(snap_site_is_silent(&sites[i], at));
	}
	assert_true(snapshot_next_silence(&s, at) == INT64_MAX);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_summary_is_better_than_its_worst_part),
		cmocka_unit_test(the_next_silence_is_known_to_the_millisecond),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
