/* Lists that are tables (model/table.h), including the Quorum and Containers panes. */
#include "config.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "ui/rows/rows.h"

/* Fill in a host's table row. An ok row gets no remark, which would only repeat its columns. */
static void describe_host(struct row *r, const struct rows_input *in)
{
	rows_describe_finding(r, in);
	if (r->state == FINDING_OK)
		*r->remark = '\0';
}

/* True if a finding of the pane is a problem, on the host that the list is about, or else on any.
 */
static bool has_problem(const struct rows_input *in, enum pane pane)
{
	const struct snap_host *h =
		in->about && in->about->host ? snapshot_host(in->snap, in->about->host) : NULL;

	if (!h)
		return finding_state_is_problem(in->snap->pane_states[pane]);
	for (size_t i = h->first_finding; i < h->first_finding + h->finding_count; i++)
		if (snapshot_pane(in->snap, i) == pane &&
			finding_state_is_problem(in->snap->findings[i].state))
			return true;
	return false;
}

static void summarize(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	size_t counts[FINDING_STATE_COUNT] = {0}, size = sizeof l->summary, wrong;
	char total[32] = "";

	for (size_t i = 0; i < l->row_count; i++)
		counts[l->rows[i].state]++;
	wrong = l->row_count - counts[FINDING_OK] - counts[FINDING_EXCEPTED] -
		counts[FINDING_UNKNOWN] - counts[FINDING_SUGGESTION];
	if (l->wide)
		snprintf(total, sizeof total, " of %zu", l->row_count);
	if (wrong)
		snprintf(l->summary, size, "%zu%s not ok", wrong, total);
	else if (counts[FINDING_UNKNOWN])
		snprintf(l->summary, size, "%zu%s unknown", counts[FINDING_UNKNOWN], total);
	else if (source->pane && has_problem(in, source->pane))
		snprintf(l->summary, size, "incomplete");
	else if (counts[FINDING_EXCEPTED])
		snprintf(l->summary, size, "%zu%s excepted", counts[FINDING_EXCEPTED], total);
	else if (source->good)
		snprintf(l->summary, size, "%s", l->row_count ? source->good : "none");
}

/* Sort by the earliest deadline, or by the column that is named like its table. */
static void sort_by_urgency(struct list *l)
{
	struct order chosen = l->order;
	size_t i = 0;

	while (i < l->table.column_count && l->table.columns[i]->unit != UNIT_DEADLINE &&
		!str_eq(l->table.columns[i]->name, l->table.view))
		i++;
	if (i == l->table.column_count)
		return;
	l->order = (struct order){0};
	snprintf(l->order.column, sizeof l->order.column, "%s", l->table.columns[i]->name);
	list_sort(l);
	l->order = chosen;
	for (i = 0; i < l->row_count; i++) /* clear the ages, or a later sort would use them */
		l->rows[i].age_ms = 0;
}

void rows_of_table(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	struct table *t = &l->table;

	table_build(t, in->snap, source == &rows_table ? in->about->name : source->name,
		in->about ? in->about->host : NULL, in->now_ms);
	for (size_t i = 0; i < t->row_count; i++) {
		const struct table_part *p = t->rows[i];
		struct row *r = rows_refer(l, p->finding, p->item, strlen(p->finding->host),
			t->by_host ? describe_host : rows_describe_finding);

		r->ref.parts = p;
		r->ref.host = t->by_host ? snapshot_host(in->snap, p->finding->host) : NULL;
	}
	sort_by_urgency(l);
	list_sort_worst(l);
	summarize(l, source, in);
}

const struct rows_source rows_table = {
	.name = "table",
	.empty = "no host has a check for this table",
	.rows = rows_of_table,
};

const struct rows_source rows_containers = {
	.name = "containers",
	.aliases = "container c ct",
	.title = "Containers",
	.empty = "no host has a container check",
	.help = "all containers, with their image, CPU and memory",
	.rows = rows_of_table,
	.pane = PANE_CONTAINERS,
	.good = "all ok",
};

const struct rows_source rows_guests = {
	.name = "guests",
	.aliases = "vms",
	.title = "Guests",
	.empty = "no host has a check for guests",
	.help = "virtual machines and containers of Proxmox VE",
	.rows = rows_of_table,
};

/* ---- quorum ---- */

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

static void add_nodes(struct list *l, const struct finding *f)
{
	struct buf nodes = {0};

	for (size_t i = 0; i < f->item_count; i++)
		buf_addf(&nodes, "%s%s %s", i ? "   " : "", f->items[i].name,
			finding_state_sign(f->items[i].state, false));
	if (f->item_count)
		list_add(l, NULL)->text = buf_take(&nodes);
	for (size_t i = 0; i < f->item_count; i++) {
		if (f->items[i].state != FINDING_OK && !f->expired && !str_empty(f->items[i].text))
			list_add(l, NULL)->text =
				xasprintf("%s: %s", f->items[i].name, f->items[i].text);
	}
}

/* All nodes of a cluster report the same finding: show it once. */
static void quorum_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	const struct finding *last = NULL;

	if (l->wide) {
		rows_of_table(l, source, in);
		return;
	}
	for (size_t i = 0; i < in->snap->finding_count; i++) {
		const struct finding *f = &in->snap->findings[i];
		struct row *r;

		if (snapshot_pane(in->snap, i) != PANE_QUORUM ||
			(last && f->condition == CONDITION_NONE && is_same_cluster(last, f) &&
				snapshot_site(in->snap, last->host) ==
					snapshot_site(in->snap, f->host)))
			continue;
		rows_refer(l, f, NULL, 0, rows_describe_finding);
		r = list_at(l, l->row_count - 1);
		r->dim |= r->stale;
		add_nodes(l, f);
		last = f;
	}
	list_sort_worst(l);
	summarize(l, source, in);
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
