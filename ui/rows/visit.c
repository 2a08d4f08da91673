#include "config.h"

#include "ui/rows/visit.h"

#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "store/read.h"
#include "ui/widget/widget.h"

#define TRANSITIONS_MAX 1000

static bool is_after(const struct transition *t, struct moment m)
{
	return t->at_ms > m.at_ms || t->id > m.last_id;
}

static int compare_finding(const struct transition *a, const struct transition *b)
{
	int c = strcmp(a->host, b->host);

	return c ? c : strcmp(a->check, b->check);
}

static int by_finding_then_newest(const void *a, const void *b)
{
	const struct transition *x = a, *y = b;
	int c = compare_finding(x, y);

	return c ? c : (x->id < y->id) - (x->id > y->id);
}

/* Return the state changes after `since`; none if the store cannot be read. */
static struct changes changes_read(struct reader *r, const struct snapshot *s, struct moment since)
{
	struct changes out = {.last_id = since.last_id};
	size_t n;

	if (!r || s->hosts_pending ||
		reader_transitions(r, NULL, NULL, TRANSITIONS_MAX, &out.v, &n, NULL) < 0)
		return out;
	out.last_id = n ? out.v[0].id : 0;
	out.cut = n == TRANSITIONS_MAX && is_after(&out.v[n - 1], since);
	arr_sort(out.v, n, sizeof *out.v, by_finding_then_newest);
	for (size_t i = 0; i < n; i++) {
		struct transition t = out.v[i];

		if (is_after(&t, since) && (!out.n || compare_finding(&out.v[out.n - 1], &t)) &&
			snapshot_finding(s, t.host, t.check))
			out.v[out.n++] = t;
		else
			transition_finish(&t);
	}
	return out;
}

static void changes_finish(struct changes *n)
{
	transitions_free(n->v, n->n);
	*n = (struct changes){.last_id = n->last_id};
}

void visit_begin(struct visit *v, const char *path, int64_t now_ms)
{
	struct moment last = {now_ms, INT64_MAX};
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(strs_finish) struct strs lines = {0};
	long long at, id;

	if (path && file_read(&text, path, 64, NULL) == 0)
		strs_split(&lines, buf_str(&text), '\n');
	if (lines.n >= 2 && str_int(lines.v[0], 1, now_ms, &at) &&
		str_int(lines.v[1], 0, INT64_MAX, &id))
		last = (struct moment){at, id};
	*v = (struct visit){
		.since = last, .listed = last, .active = last, .changes.last_id = last.last_id};
}

void visit_end(struct visit *v, const char *path)
{
	CLEANUP_FREE char *text =
		xasprintf("%lld\n%lld\n", (long long)v->active.at_ms, (long long)v->active.last_id);
	CLEANUP_FREE char *dir = path ? path_dir(path) : NULL;

	if (dir && dir_make(dir, 0700, NULL) == 0)
		(void)!file_write(path, text, strlen(text), 0600, NULL);
	changes_finish(&v->changes);
}

void visit_update(struct visit *v, struct reader *r, const struct snapshot *s)
{
	changes_finish(&v->changes);
	v->changes = changes_read(r, s, v->since);
	if (v->since.last_id == INT64_MAX)
		v->since.last_id = v->changes.last_id;
}

void visit_touch(struct visit *v, int64_t now_ms)
{
	v->active = (struct moment){now_ms, v->changes.last_id};
}

void visit_list(struct visit *v, int64_t now_ms)
{
	if (!v->changes.n) /* keep the timeline's "you last looked" line in place */
		return;
	visit_touch(v, now_ms);
	v->listed = v->since;
	v->since = v->active;
	changes_finish(&v->changes);
}

void visit_text(struct buf *out, const struct visit *v, int64_t now_ms)
{
	size_t counts[FINDING_STATE_COUNT] = {0}, rest = v->changes.n;
	enum finding_state worst = FINDING_OK;
	char since[32];

	if (!v->changes.n)
		return;
	for (size_t i = 0; i < v->changes.n; i++) {
		enum finding_state to = v->changes.v[i].to;

		counts[to]++;
		if (finding_state_rank(to) > finding_state_rank(worst))
			worst = to;
	}
	draw_time_text(since, sizeof since, v->since.at_ms, now_ms);
	buf_addf(out, "since %s  %s", since, v->changes.cut ? "at least " : "");
	if (worst != FINDING_OK) {
		buf_addf(out, "%zu new %s%s", counts[worst], finding_state_sign(worst, false),
			counts[FINDING_OK] ? ", " : "");
		rest -= counts[worst];
	}
	if (counts[FINDING_OK])
		buf_addf(out, "%zu resolved", counts[FINDING_OK]);
	if (rest > counts[FINDING_OK])
		buf_addf(out, ", %zu other%s", rest - counts[FINDING_OK],
			rest - counts[FINDING_OK] == 1 ? "" : "s");
}
