#include "config.h"

#include "ui/list/columns.h"

#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "base/clock.h"

static void add_column(struct list_columns *out, const char *name, enum row_field field)
{
	out->v[out->n++] = (struct list_column){.name = name, .field = field};
}

static bool is_used(const struct list *l, const struct list_column *c)
{
	struct value v;

	for (size_t i = 0; i < l->row_count; i++)
		if (list_value(&v, l, &l->rows[i], c).finding)
			return true;
	return false;
}

void list_columns(struct list_columns *out, const struct list *l, bool used)
{
	const struct table *t = &l->table;

	out->n = 0;
	add_column(out, "state", ROW_STATE);
	if (!l->grouped)
		add_column(out, t->view ? "host" : "name", ROW_NAME);
	if (t->view && !t->by_host)
		add_column(out, "name", ROW_ITEM);
	if (l->grouped)
		add_column(out, "hosts", ROW_NAME);
	for (size_t i = 0; i < t->column_count && out->n < LIST_COLUMNS_MAX - 3; i++) {
		out->v[out->n] =
			(struct list_column){t->columns[i]->name, ROW_VALUE, t->columns[i]};
		out->n += !used || is_used(l, &out->v[out->n]);
	}
	if (t->view) {
		add_column(out, t->by_host ? "problem" : "status", ROW_REMARK);
		return;
	}
	add_column(out, "text", ROW_TEXT);
	add_column(out, "detail", ROW_DETAIL);
	add_column(out, "time", ROW_AGE);
}

const struct list_column *list_column_named(const struct list_columns *all, const char *name)
{
	for (size_t i = 0; i < all->n; i++)
		if (!strcasecmp(all->v[i].name, name))
			return &all->v[i];
	return NULL;
}

bool list_is_derived(const struct list_column *c)
{
	return c->declared && !c->declared->view;
}

struct table_part list_value(
	struct value *out, const struct list *l, const struct row *r, const struct list_column *c)
{
	const struct snap_host *host = r->ref.host;

	if (list_is_derived(c))
		return l->derive(out, l, r, c->declared);
	if (!host && r->ref.parts && c->declared->of_host)
		host = snapshot_host(l->input.snap, r->ref.finding->host);
	return table_value(out, r->ref.parts, host, c->declared, l->input.snap, l->input.now_ms);
}

void list_cell(
	struct buf *out, const struct list *l, const struct row *r, const struct list_column *c)
{
	char when[TIME_RFC3339] = "";
	const char *text = NULL;
	struct value v;

	switch (c->field) {
	case ROW_STATE:
		text = r->sign ? finding_state_name(r->state) : NULL;
		break;
	case ROW_NAME:
		text = l->grouped && r->subject.hosts ? r->subject.hosts : r->name;
		break;
	case ROW_ITEM:
		text = r->label ? r->label : r->ref.item ? r->ref.item->name : r->subject.check;
		break;
	case ROW_VALUE:
		list_value(&v, l, r, c);
		table_format(out, c->declared->unit, &v, l->input.now_ms);
		break;
	case ROW_REMARK:
	case ROW_TEXT:
		text = c->field == ROW_REMARK && r->remark ? r->remark : r->text;
		break;
	case ROW_DETAIL:
		text = r->right;
		break;
	case ROW_AGE:
		if (r->age_ms)
			time_format(when, r->age_ms);
		text = when;
		break;
	}
	buf_adds(out, text ? text : "");
}
