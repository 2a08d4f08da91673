/* The table of applications: what each of its columns sums up. */
#include "config.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "model/application.h"
#include "model/guests.h"

#define COLUMN(name_, unit_, help_)                                                                \
	{                                                                                          \
		.view = (char[]){TABLE_APPLICATIONS}, .name = (char[]){name_},                     \
		.help = (char[]){help_}, .unit = (unit_)                                           \
	}

static struct column columns[] = {
	COLUMN("site", UNIT_TEXT, "its first site, or the one that fails"),
	COLUMN("backup", UNIT_TIME, "when the data that has waited longest was saved"),
	COLUMN("update", UNIT_TEXT, "the version that is available"),
	COLUMN("memory", UNIT_BYTES, "the memory of its containers"),
	COLUMN("cpu", UNIT_RATIO, "the CPU use of its containers; 100% is one CPU"),
};
static const struct snap_check check = {
	.columns = {.v = columns, .n = sizeof columns / sizeof *columns}};

static void add_site(struct buf *values, const struct application *a)
{
	const struct application_part *lead = application_lead(a);
	const struct application_part *p =
		lead->type == PART_SITE ? lead : application_part(a, PART_SITE);
	CLEANUP_FREE char *site = p ? xstrdup(strstr(p->item->name, "://") + strlen("://")) : NULL;

	if (!site)
		return;
	if (str_ends(site, "/"))
		site[strlen(site) - 1] = '\0';
	values_add(values, "site", NAN, site);
}

/* The row of a dump or a drill counts only if it has found a fault. Once the host is down, all rows
 * are unknown, and the last known age of the backup matters most. */
static bool tells_of_backup(const struct application_part *p)
{
	if (p->type != PART_DATA)
		return false;
	if (part_value(p, "backed_up").len)
		return true;
	return p->item->state != FINDING_OK &&
	       (p->item->state != FINDING_UNKNOWN || str_eq(p->finding->check, COVERAGE_CHECK));
}

/* An application is saved as well as its worst piece of data. */
static void add_backup(struct buf *values, const struct application *a)
{
	size_t pieces = 0, missing = 0;
	bool is_whole = true;
	double oldest = NAN;

	for (const struct application_part *p = a->parts; p < a->parts + a->part_count; p++) {
		struct value held = part_value(p, "backed_up");

		if (!tells_of_backup(p))
			continue;
		pieces++;
		missing += value_has_word(held, "no");
		is_whole &= value_has_word(held, "yes");
		oldest = fmin(oldest, part_value(p, "last").number);
	}
	if (pieces)
		values_add(values, "backup", is_whole ? oldest : NAN,
			is_whole	    ? ""
			: missing == pieces ? "none"
			: isnan(oldest)	    ? "unsure"
					    : "partly");
}

static void add_update(struct buf *values, const struct application *a)
{
	CLEANUP(strs_finish) struct strs versions = {0};
	CLEANUP_FREE char *text = NULL;

	for (const struct application_part *p = a->parts; p < a->parts + a->part_count; p++) {
		struct value to = part_value(p, "to");
		const char *image = path_base(p->item->name);
		bool is_own = str_eq(image, a->name);

		if (p->type == PART_UPDATE && to.len)
			strs_addf(&versions, "%s%s%.*s", is_own ? "" : image, is_own ? "" : " ",
				(int)to.len, to.text);
	}
	text = versions.n > 1 ? xasprintf("%zu images", versions.n) : strs_join(&versions, "");
	values_add(values, "update", NAN, text);
}

static void add_sum(struct buf *values, const struct application *a, const char *name)
{
	double sum = NAN;

	for (const struct application_part *p = a->parts; p < a->parts + a->part_count; p++) {
		double n = part_value(p, name).number;

		if (p->type == PART_CONTAINER && !isnan(n))
			sum = fmax(sum, 0) + n;
	}
	values_add(values, name, sum, "");
}

static struct finding_item item_of(const struct application *a)
{
	struct buf values = {0};

	add_site(&values, a);
	add_backup(&values, a);
	add_update(&values, a);
	add_sum(&values, a, "memory");
	add_sum(&values, a, "cpu");
	values_add(&values, VALUE_LEAD, NAN, application_lead(a)->item->name);
	return (struct finding_item){.name = xstrdup(a->name),
		.state = application_state(a),
		.text = application_summary(a),
		.values = buf_take(&values)};
}

void applications_table(struct table *t, const struct snapshot *s, const char *host)
{
	struct finding *own;
	size_t cap = 0;

	table_finish(t);
	*t = (struct table){.snap = s,
		.view = xstrdup(TABLE_APPLICATIONS),
		.columns = xcalloc(check.columns.n, sizeof *t->columns)};
	own = &t->made_up;
	for (; t->column_count < check.columns.n; t->column_count++)
		t->columns[t->column_count] = &columns[t->column_count];
	for (size_t i = 0; i < s->host_count; i++) {
		CLEANUP(applications_finish) struct applications all = {0};

		if (!host || str_eq(host, s->hosts[i].name))
			applications_of(&all, s, &s->hosts[i]);
		for (size_t k = 0; k < all.n; k++) {
			const struct finding *f = application_lead(&all.v[k])->finding;

			*ARR_ADD(own->items, own->item_count, own->item_cap) = item_of(&all.v[k]);
			*ARR_ADD(t->parts, t->row_count, cap) = (struct table_part){
				.finding = f, .check = &check, .stale = f->expired};
		}
	}
	t->rows = xcalloc(t->row_count + 1, sizeof *t->rows);
	for (size_t i = 0; i < t->row_count; i++) {
		t->parts[i].item = &own->items[i];
		t->rows[i] = &t->parts[i];
	}
}
