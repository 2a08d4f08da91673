/* Lists that are tables (model/table.h), including the Containers pane. */
#include "config.h"

#include <stdio.h>
#include <string.h>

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

void rows_summarize(struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	size_t counts[FINDING_STATE_COUNT] = {0}, size = sizeof l->summary, wrong;
	char total[32] = "";

	l->summary[0] = '\0';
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
	rows_summarize(l, source, in);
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
