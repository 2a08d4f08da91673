/*
 * The table of updates. Hosts that get the same update share a row, which opens a row for each. An
 * update is linked to its proposal by the title of its offer, or by its check if packages are left
 * out.
 */
#include "config.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "ui/rows/rows.h"

#define HOSTS_CELL 15 /* the names of a row's hosts are shown if they are no longer than this */
#define NAMED_MAX 12

static struct value value_of(const struct row *r, const char *name)
{
	return values_find(r->ref.item ? r->ref.item->values : NULL, name);
}

/* Return the proposal that waits for this update, or else its newest one, or NULL. */
static const struct snap_proposal *proposal_of(const struct row *r, const struct snapshot *s)
{
	struct value title = value_of(r, "offer");

	for (size_t i = 0; title.len && i < s->proposal_count; i++) {
		const struct snap_proposal *p = &s->proposals[i];

		if (proposer_is_updates(p->proposer) && strs_has(&p->hosts, r->ref.finding->host) &&
			(str_eq(p->left_out_of, r->ref.finding->check) ||
				(strlen(p->title) == title.len &&
					!memcmp(p->title, title.text, title.len))))
			return p;
	}
	return NULL;
}

static bool is_left_out(const struct row *r, const struct snap_proposal *p)
{
	return p && r->ref.item && strs_has(&p->left_out, r->ref.item->name);
}

static bool is_commit(const struct row *r)
{
	return value_has_word(value_of(r, "class"), "commit");
}

/* The server does not offer a failed update or a reverted commit again, so say how to. Caller
 * frees. */
static char *describe_proposal(const struct snap_proposal *p, const struct row *r)
{
	CLEANUP_FREE char *brief = rows_proposal_brief(p);

	if (p->state == PROPOSAL_COMMITTED && r->ref.finding->at_ms > p->moved_ms && is_commit(r))
		return xasprintf(
			"deployed before · if it was taken back, {retry: %s} repeats it", p->id);
	if (p->state != PROPOSAL_ROLLED_BACK)
		return TAKE(brief);
	return xasprintf("%s · once that is fixed, propose {retry: %s}", brief, p->id);
}

void rows_describe_update(struct row *r, const struct rows_input *in)
{
	const struct snap_proposal *p = proposal_of(r, in->snap);
	struct value notes = value_of(r, "notes");

	rows_describe_finding(r, in);
	if (is_left_out(r, p)) {
		str_set(&r->remark, "left out");
	} else if (p) {
		free(r->remark);
		r->remark = describe_proposal(p, r);
		r->subject.proposal = xstrdup(p->id);
	} else if (is_commit(r)) {
		/* The commits of several proposals, once taken back, are one offer with a new
		 * title. */
		str_set(&r->remark,
			"no proposal · if it was taken back, {retry: ID} repeats each old one");
	}
	/* The table has no room for the link, and may cut the remark. */
	if (p || notes.len || is_commit(r)) {
		free(r->status);
		r->status = xasprintf("%s%s%.*s", r->remark, notes.len ? " · " : "", (int)notes.len,
			notes.len ? notes.text : "");
	}
}

enum rank {
	RANK_PROBLEM,
	RANK_SECURITY,
	RANK_HELD,
	RANK_OFFERED,
	RANK_REPORTED,
	RANK_SUMMARY,
};

static int rank_of(const struct row *r)
{
	if (finding_state_is_problem(r->state))
		return RANK_PROBLEM;
	if (value_has_word(value_of(r, "class"), "security"))
		return RANK_SECURITY;
	if (value_of(r, "offer").len)
		return RANK_OFFERED;
	if (r->state == FINDING_SUGGESTION && value_of(r, "to").len)
		return RANK_HELD;
	return value_of(r, "to").len || r->state != FINDING_OK ? RANK_REPORTED : RANK_SUMMARY;
}

/* ---- one row for each update ---- */

/* The rows that say the same about different hosts, as a chain of indexes. */
struct group {
	char *key;
	size_t first, last, count;
};

struct groups {
	struct group *v;
	size_t n, cap;
	size_t *next;  /* for each row, the next of its group */
	size_t *slots; /* a hash table of indexes into v, plus 1 */
	size_t slot_count;
};

static const char *name_of(const struct row *r)
{
	return r->ref.item ? r->ref.item->name : r->ref.finding->check;
}

static void write_key(struct buf *out, const struct row *r)
{
	static const char *const columns[] = {"from", "to", "class"};
	const char *text = r->ref.item ? r->ref.item->text : r->ref.finding->summary;
	const char *const words[] = {r->ref.finding->check, name_of(r), text ? text : ""};

	buf_reset(out);
	for (size_t i = 0; i < sizeof columns / sizeof *columns; i++) {
		struct value v = value_of(r, columns[i]);

		buf_addc(out, '\t');
		buf_adds(out, words[i]);
		buf_addc(out, '\t');
		if (v.len)
			buf_add(out, v.text, v.len);
		else if (!isnan(v.number))
			buf_addf(out, "%g", v.number);
	}
}

static void join_group(struct groups *all, const char *key, size_t row)
{
	uint64_t hash = 0xcbf29ce484222325; /* FNV-1a */
	size_t slot;

	for (const char *s = key; *s; s++)
		hash = (hash ^ (unsigned char)*s) * 0x100000001b3;
	slot = hash % all->slot_count;
	while (all->slots[slot] && strcmp(all->v[all->slots[slot] - 1].key, key))
		slot = (slot + 1) % all->slot_count;
	if (!all->slots[slot]) {
		*ARR_ADD(all->v, all->n, all->cap) =
			(struct group){.key = xstrdup(key), .first = row, .last = row};
		all->slots[slot] = all->n;
	}

	struct group *g = &all->v[all->slots[slot] - 1];

	all->next[g->last] = row;
	g->last = row;
	g->count++;
}

/* Return the proposal of each row. Neighbours usually share theirs. Caller frees. */
static const struct snap_proposal **proposals_of(const struct list *l)
{
	const struct snap_proposal **all = xcalloc(l->row_count + 1, sizeof *all);
	const struct snap_proposal *p = NULL;
	struct value last = {0};

	for (size_t i = 0; i < l->row_count; i++) {
		const struct row *r = &l->rows[i];
		struct value title = value_of(r, "offer");
		bool is_same = title.len && title.len == last.len &&
			       r->ref.finding == r[-1].ref.finding &&
			       !memcmp(title.text, last.text, title.len);

		p = is_same ? p : proposal_of(r, l->input.snap);
		all[i] = is_left_out(r, p) ? NULL : p;
		last = title;
	}
	return all;
}

/* How much a host's row needs attention. The keys of a shared row act on the neediest. */
static int need_of(const struct row *r, const struct snap_proposal *p)
{
	return 8 * !finding_is_silenced(r->ref.finding) * FINDING_STATE_COUNT +
	       4 * finding_state_rank(r->state) + 2 * (p && p->state == PROPOSAL_ROLLED_BACK) +
	       (p && p->state == PROPOSAL_PROPOSED);
}

/* What the hosts of a shared row add up to. */
struct tally {
	struct strs hosts;
	size_t states[PROPOSAL_STATE_COUNT]; /* how many hosts have a proposal in each state */
	size_t lead;
	bool has_one_proposal;
	const char *note; /* the note that all proposals have, or NULL */
};

/* Say how far the proposals have come: "waiting", or "4 waiting, 2 queued". Caller frees. */
static char *describe_progress(const struct tally *t)
{
	CLEANUP(strs_finish) struct strs parts = {0};

	for (enum proposal_state s = 0; s < PROPOSAL_STATE_COUNT; s++) {
		const char *text = proposal_state_text(s);
		/* The usual reasons, "for approval" and "approved", go without saying. */
		int n = (int)strcspn(
			text, s == PROPOSAL_PROPOSED || s == PROPOSAL_APPROVED ? " " : "");

		if (t->states[s] == t->hosts.n)
			return xasprintf(
				"%.*s%s%s", n, text, t->note ? ": " : "", t->note ? t->note : "");
		if (t->states[s])
			strs_addf(&parts, "%zu %.*s", t->states[s], n, text);
	}
	return strs_join(&parts, ", ");
}

/* Turn the row of the neediest host into that of the whole group. */
static void describe_group(struct row *r, const struct tally *t, const struct rows_input *in)
{
	CLEANUP_FREE char *progress = describe_progress(t);
	CLEANUP_FREE char *named = strs_join_first(&t->hosts, NAMED_MAX);
	struct value notes = value_of(r, "notes");
	struct subject *s = &r->subject;

	rows_describe_update(r, in);
	if (*progress && !t->has_one_proposal) {
		str_set(&r->remark, progress);
		free((char *)s->proposal);
		s->proposal = NULL;
	}
	s->type = t->states[PROPOSAL_PROPOSED] && !s->proposal ? SUBJECT_UPDATES : SUBJECT_LIST;
	s->list = &rows_updates;
	s->name = xstrdup(name_of(r));
	s->hosts = strs_join(&t->hosts, " ");
	r->hosts = strs_join(&t->hosts, "\n");
	free(r->name);
	r->name = strlen(s->hosts) <= HOSTS_CELL ? xstrdup(s->hosts)
						 : xasprintf("%zu hosts", t->hosts.n);
	free(r->status);
	r->status = xasprintf("%s%s%s%s%.*s", r->remark, *r->remark ? " · " : "", named,
		notes.len ? " · " : "", (int)notes.len, notes.len ? notes.text : "");
}

/* Return the row of a group, which takes the group's key. */
static struct row row_of_group(const struct list *l, struct group *g, const size_t *next,
	const struct snap_proposal *const *proposals)
{
	struct tally t = {.lead = g->first, .has_one_proposal = true};

	if (g->count == 1) {
		free(g->key);
		return l->rows[g->first];
	}
	for (size_t i = g->first; t.hosts.n < g->count; i = next[i]) {
		strs_add(&t.hosts, l->rows[i].ref.finding->host);
		if (proposals[i])
			t.states[proposals[i]->state]++;
		if (i == g->first || !proposals[i] || !str_eq(t.note, proposals[i]->note))
			t.note = i == g->first && proposals[i] ? proposals[i]->note : NULL;
		t.has_one_proposal &= proposals[i] == proposals[g->first];
		if (need_of(&l->rows[i], proposals[i]) >
			need_of(&l->rows[t.lead], proposals[t.lead]))
			t.lead = i;
	}

	struct row r = l->rows[t.lead];

	r.key = g->key;
	describe_group(&r, &t, &l->input);
	strs_finish(&t.hosts);
	return r;
}

static void group_rows(struct list *l)
{
	CLEANUP_FREE size_t *next = xcalloc(l->row_count + 1, sizeof *next);
	CLEANUP_FREE size_t *slots = xcalloc(2 * l->row_count + 1, sizeof *slots);
	CLEANUP_FREE const struct snap_proposal **proposals = proposals_of(l);
	CLEANUP(buf_finish) struct buf key = {0};
	struct groups all = {.next = next, .slots = slots, .slot_count = 2 * l->row_count + 1};

	for (size_t i = 0; i < l->row_count; i++) {
		write_key(&key, &l->rows[i]);
		join_group(&all, buf_str(&key), i);
	}
	/* No group has a row before its own place, so none is overwritten before it is read. */
	for (size_t i = 0; i < all.n; i++)
		l->rows[i] = row_of_group(l, &all.v[i], next, proposals);
	l->row_count = all.n;
	l->grouped = true;
	free(all.v);
}

/* ---- the list ---- */

enum finding_state rows_item_state(const struct finding_item *item)
{
	struct value v;

	if (item->state != FINDING_OK || !values_get(item->values, "to", &v) ||
		!values_get(item->values, "class", &v))
		return item->state;
	return value_has_word(v, "security") ? FINDING_WARN : FINDING_SUGGESTION;
}

static void show_pending(struct list *l)
{
	size_t updates = 0, security = 0, problems = 0;
	CLEANUP(strs_finish) struct strs parts = {0};
	CLEANUP_FREE char *summary = NULL;

	for (struct row *r = l->rows; r && r < l->rows + l->row_count; r++) {
		struct value to = value_of(r, "to");

		problems += finding_state_is_problem(r->state);
		updates += !value_is_empty(&to);
		security += value_has_word(value_of(r, "class"), "security");
		if (r->ref.item)
			r->state = rows_item_state(r->ref.item);
	}
	if (updates)
		strs_addf(&parts, "%zu available", updates);
	if (security)
		strs_addf(&parts, "%zu for security", security);
	if (problems)
		strs_addf(&parts, "%zu not ok", problems);
	summary = strs_join(&parts, ", ");
	snprintf(l->summary, sizeof l->summary, "%s", summary);
}

static void update_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const char *only = in->about ? in->about->name : NULL;
	size_t kept = 0;

	rows_of_table(l, source, in);
	for (struct row *r = l->rows; r && r < l->rows + l->row_count; r++) {
		r->ref.describe = rows_describe_update;
		if (!only || str_eq(only, name_of(r)))
			l->rows[kept++] = *r;
	}
	l->row_count = kept;
	if (!l->raw && !only && !(in->about && in->about->host))
		group_rows(l);
	list_sort_ranked(l, rank_of);
	if (!l->raw)
		show_pending(l);
}

const struct rows_source rows_updates = {
	.name = "updates",
	.aliases = "upgrades",
	.title = "Updates",
	.empty = "no updates are known",
	.help = "updates of packages and images, and their proposals",
	.rows = update_rows,
};
