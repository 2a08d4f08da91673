/*
 * The Quorum pane and table. Every node of a cluster and its witness report the same loss, and a
 * finding repeats its items. Here each fact is said once.
 */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "model/displayed_state.h"
#include "ui/rows/rows.h"

#define QUORUM_CHECK "quorum"

/* True if the item is a member of a cluster, or its quorum device. */
static bool is_member(const struct finding *f, const struct finding_item *item)
{
	return item && str_eq(f->check, QUORUM_CHECK);
}

/* Collect the findings in which a node has lately counted the votes, ending with NULL. */
static const struct finding **fresh_counts(const struct snapshot *s)
{
	const struct finding **all = NULL;
	size_t n = 0, cap = 0;

	for (size_t i = 0; i < s->finding_count; i++)
		if (snapshot_pane(s, i) == PANE_QUORUM && !s->findings[i].expired &&
			str_eq(s->findings[i].check, QUORUM_CHECK) &&
			s->findings[i].state != FINDING_OK)
			*ARR_ADD(all, n, cap) = &s->findings[i];
	*ARR_ADD(all, n, cap) = NULL;
	return all;
}

/* True for the old result of a node, or the word of a witness, about a loss that a node reports. */
static bool is_told_by_node(
	const struct snapshot *s, const struct finding *f, const struct finding *const *counts)
{
	const char *name = strchr(f->host, '/') ? strchr(f->host, '/') + 1 : f->host;

	for (; *counts && (f->expired || f->folded); counts++) {
		const struct finding *count = *counts;

		if (snapshot_site(s, count->host) != snapshot_site(s, f->host))
			continue;
		if (f->folded && count->folded && !str_eq(f->check, QUORUM_CHECK))
			return true;
		for (size_t i = 0; f->expired && i < count->item_count; i++)
			if (count->items[i].state != FINDING_OK &&
				str_eq(count->items[i].name, name))
				return true;
	}
	return false;
}

/* ---- the pane ---- */

static bool is_same_cluster(const struct finding *a, const struct finding *b)
{
	if (!str_eq(a->check, b->check) || a->state != b->state ||
		!str_eq(a->summary, b->summary) || a->item_count != b->item_count)
		return false;
	for (size_t i = 0; i < a->item_count; i++) {
		if (!str_eq(a->items[i].name, b->items[i].name) ||
			a->items[i].state != b->items[i].state)
			return false;
	}
	return true;
}

static void add_members(struct list *l, const struct finding *f)
{
	struct buf members = {0};

	for (size_t i = 0; i < f->item_count; i++)
		buf_addf(&members, "%s%s %s", i ? "   " : "", f->items[i].name,
			finding_state_sign(f->items[i].state, false));
	list_add(l, NULL)->text = buf_take(&members);
}

/* Add the finding's row. The consequence, after the semicolon, gets a line of its own. */
static void add_cluster(struct list *l, const struct finding *f)
{
	rows_refer(l, f, NULL, 0, rows_describe_finding);

	struct row *r = list_at(l, l->row_count - 1);
	char *rest = finding_state_is_problem(f->state) ? strstr(r->text, "; ") : NULL;

	r->dim |= r->stale;
	if (rest) {
		list_add(l, NULL)->text = xstrdup(rest + strlen("; "));
		*rest = '\0';
	}
	if (f->item_count > 1)
		add_members(l, f);
}

static void pane_rows(struct list *l, const struct snapshot *s, const struct finding *const *counts)
{
	const struct finding *last = NULL;

	for (size_t i = 0; i < s->finding_count; i++) {
		const struct finding *f = &s->findings[i];

		if (snapshot_pane(s, i) != PANE_QUORUM || is_told_by_node(s, f, counts) ||
			(last && f->condition == CONDITION_NONE && is_same_cluster(last, f) &&
				snapshot_site(s, last->host) == snapshot_site(s, f->host)))
			continue;
		add_cluster(l, f);
		last = f;
	}
	list_sort_worst(l);
}

/* ---- the table ---- */

static void describe_in_table(struct row *r, const struct rows_input *in)
{
	const struct finding_item *item = r->ref.item;
	struct value votes;

	rows_describe_finding(r, in);
	if (!item && str_eq(r->ref.finding->check, QUORUM_CHECK))
		r->label = xstrdup("cluster");
	/* A member's columns already say that it votes, or else that it is missing. */
	if (is_member(r->ref.finding, item) && !r->ref.finding->expired &&
		values_find(item->values, "reboot").len && !r->dim &&
		(r->state == FINDING_OK || !values_get(item->values, "votes", &votes)))
		*r->remark = '\0';
}

/* True for the summary of a witness or a quorum device that only repeats the one item. */
static bool repeats_item(const struct row *r)
{
	const struct finding *f = r->ref.finding;

	return !r->ref.item && !str_eq(f->check, QUORUM_CHECK) && f->item_count == 1 &&
	       !summary_exceeds_items(f) && !values_find(f->items->values, VALUE_ID).len;
}

static void thin_table(struct list *l, const struct finding *const *counts)
{
	const struct subject *about = l->input.about;
	size_t kept = 0;

	for (struct row *r = l->rows; r && r < l->rows + l->row_count; r++) {
		r->ref.describe = describe_in_table;
		if (!repeats_item(r) && ((about && about->host) || !is_told_by_node(l->input.snap,
									   r->ref.finding, counts)))
			l->rows[kept++] = *r;
	}
	l->row_count = kept;
}

static void quorum_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	CLEANUP_FREE const struct finding **counts = fresh_counts(in->snap);

	if (l->wide)
		rows_of_table(l, source, in);
	else
		pane_rows(l, in->snap, counts);
	if (l->wide && !l->raw)
		thin_table(l, counts);
	rows_summarize(l, source, in);
}

const struct rows_source rows_quorum = {
	.name = "quorum",
	.aliases = "cluster",
	.title = "Quorum",
	.empty = "no host has a quorum check",
	.help = "clusters, and which of their members can be rebooted",
	.rows = quorum_rows,
	.pane = PANE_QUORUM,
	.good = "quorate",
};
