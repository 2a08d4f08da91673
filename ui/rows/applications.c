/* The table of applications. The keys of a row act on the application's lead (see there). */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "model/application.h"
#include "ui/rows/rows.h"

static void add_row(struct list *l, const struct table_part *p, const struct rows_input *in)
{
	const struct finding *f = p->finding;
	struct value lead = values_find(p->item->values, VALUE_LEAD);
	CLEANUP_FREE char *key = xasprintf("%s/%s", f->host, p->item->name);
	struct row *r = list_add(l, key);

	r->ref = (struct row_ref){.finding = f, .item = p->item, .parts = p};
	r->state = p->item->state;
	r->sign = true;
	r->stale = finding_is_stale(f, in->now_ms);
	r->age_ms = finding_state_is_problem(r->state) ? f->since_ms : 0;
	r->name = xstrdup(f->host);
	r->remark = localize_times(p->item->text, in->now_ms);
	r->text = xasprintf("%s  %s", p->item->name, r->remark);
	r->status = xasprintf("%s on %s: %s", p->item->name, f->host, r->remark);
	r->subject = (struct subject){.type = SUBJECT_APPLICATION,
		.name = xstrdup(p->item->name),
		.host = xstrdup(f->host),
		.check = xstrdup(f->check),
		.item = lead.len ? xstrndup(lead.text, lead.len) : NULL};
	rows_show_remedy(r, f, in);
	rows_show_silence(r, f, in);
}

static void table_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	size_t wrong = 0, unsaved = 0;

	(void)source;
	applications_table(&l->table, in->snap, in->about ? in->about->host : NULL);
	for (size_t i = 0; i < l->table.row_count; i++) {
		add_row(l, l->table.rows[i], in);
		wrong += finding_state_is_problem(l->rows[i].state);
		unsaved += l->rows[i].state == FINDING_SUGGESTION;
	}
	list_sort_worst(l);
	if (wrong)
		snprintf(l->summary, sizeof l->summary, "%zu of %zu not ok", wrong, l->row_count);
	if (unsaved)
		snprintf(l->summary + strlen(l->summary), sizeof l->summary - strlen(l->summary),
			"%s%zu with unsaved data", wrong ? ", " : "", unsaved);
}

const struct rows_source rows_applications = {
	.name = TABLE_APPLICATIONS,
	.aliases = "applications app",
	.title = "Applications",
	.empty = "no containers or services are known",
	.help = "Compose projects, containers and services, each with a page",
	.rows = table_rows,
};
