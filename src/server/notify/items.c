#include "config.h"

#include "server/notify/items.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "config/notify_rules.h"
#include "model/finding/cause.h"

#define ITEMS_MAX 100	/* maximum failing items of a finding that are followed */
#define NAMES_BYTES 300 /* a message's list of names is cut after this length */

/* A budget allows `burst` alarms at once, and then one every `every_ms`. */
static const struct budget {
	int64_t burst, every_ms;
} per_item = {FLAP_ALARMS, 3600000}, per_finding = {10, 1800000};

static bool can_spend(const struct budget *b, int64_t full_ms, int64_t now)
{
	int64_t owed = full_ms - now;

	/* More than the whole budget is owed only if the clock was set back. */
	return owed <= (b->burst - 1) * b->every_ms || owed > b->burst * b->every_ms;
}

static void spend(const struct budget *b, int64_t *full_ms, int64_t now)
{
	if (*full_ms < now || *full_ms > now + b->burst * b->every_ms)
		*full_ms = now;
	if (can_spend(b, *full_ms, now))
		*full_ms += b->every_ms;
}

static struct alert_item *find_item(const struct alert *a, const char *name)
{
	for (size_t i = 0; i < a->item_count; i++)
		if (str_eq(a->items[i].name, name))
			return &a->items[i];
	return NULL;
}

/* List the crit items, and the items, files and lines that have drifted. */
static void list_failing(struct strs *names, const struct finding *f, const struct alert *a,
	const struct alert_input *in)
{
	CLEANUP(strs_finish) struct strs covered = {0};
	const char *at = f->causes;
	struct cause c;

	problem_list_covered(&covered, in, f);
	for (size_t i = 0; i < f->item_count && names->n < ITEMS_MAX; i++) {
		const struct finding_item *item = &f->items[i];
		const struct alert_item *known =
			item->state == FINDING_OK ? NULL : find_item(a, item->name);
		bool fails = item->state == FINDING_CRIT ||
			     (item->state == FINDING_DRIFT && !f->differs);

		/* An item that becomes unknown, or only less bad, has not recovered. */
		if ((fails && !strs_has(&covered, item->name)) || (known && known->reported))
			strs_add(names, item->name);
	}
	while (names->n < ITEMS_MAX && cause_next(&at, &c))
		if (c.state == FINDING_DRIFT && !cause_is_about(&c, names) &&
			!cause_is_about(&c, &covered))
			strs_add(names, c.name);
}

static void update_items(struct alert *a, const struct strs *failing, int64_t at_ms)
{
	size_t kept = 0;

	for (size_t i = 0; i < failing->n; i++)
		if (!find_item(a, failing->v[i]))
			ARR_ADD(a->items, a->item_count, a->item_cap)->name =
				xstrdup(failing->v[i]);
	for (size_t i = 0; i < a->item_count; i++) {
		struct alert_item *t = &a->items[i];
		bool fails = strs_has(failing, t->name);

		if (t->failing != fails || t->since_ms > at_ms) {
			t->failing = fails;
			t->since_ms = at_ms;
			a->changed = true;
		}
		t->reported &= a->reported != FINDING_OK;
		if (t->failing || t->reported || t->budget_ms > at_ms)
			a->items[kept++] = *t;
		else
			free(t->name);
	}
	a->item_count = kept;
}

void items_follow(struct problem *p, const struct alert_input *in)
{
	CLEANUP(strs_finish) struct strs failing = {0};
	int64_t now_ms = in->now_ms;
	struct alert *a = p->alert;

	if (p->held || p->state == FINDING_UNKNOWN)
		return;
	list_failing(&failing, p->finding, a, in);
	update_items(a, &failing, p->finding->at_ms);
	/* In a truncated list, an old item could look new. */
	if (a->emergency || failing.n == ITEMS_MAX)
		return;
	for (const struct alert_item *t = a->items; t && t < a->items + a->item_count; t++) {
		int64_t *oldest = t->failing ? &p->items.failed_ms : &p->items.recovered_ms;
		bool in_budget = can_spend(&per_item, t->budget_ms, now_ms) &&
				 can_spend(&per_finding, a->budget_ms, now_ms);

		if (t->failing == t->reported || (t->failing && !in_budget))
			continue;
		if (!*oldest || t->since_ms < *oldest)
			*oldest = t->since_ms;
		p->items.first_failure |=
			t->failing && t->budget_ms <= now_ms && p->state == FINDING_CRIT;
	}
}

static void add_name(struct buf *list, const char *label, const char *name)
{
	if (list->len < NAMES_BYTES)
		buf_addf(list, "%s%s", list->len ? ", " : label, name);
	else if (!str_ends(list->data, ", ..."))
		buf_adds(list, ", ...");
}

/* A summary has room for only a few items. List the other crit items, or return NULL. */
static char *list_unnamed(const struct finding *f, const struct alert_input *in)
{
	CLEANUP(strs_finish) struct strs covered = {0};
	struct buf list = {0};

	problem_list_covered(&covered, in, f);
	for (size_t i = 0; f->summary && i < f->item_count; i++)
		if (f->items[i].state == FINDING_CRIT && !strstr(f->summary, f->items[i].name) &&
			!strs_has(&covered, f->items[i].name))
			add_name(&list, "crit: ", f->items[i].name);
	return list.data;
}

char *items_report(const struct problem *p, const struct alert_input *in)
{
	int64_t confirm_ms = in->rules->confirm_ms, now_ms = in->now_ms;
	CLEANUP(buf_finish) struct buf failed = {0}, recovered = {0};
	struct alert *a = p->alert;
	bool same_state = p->state == a->reported;

	for (struct alert_item *t = a->items; t && t < a->items + a->item_count; t++) {
		bool confirmed = !same_state || p->finding->at_ms >= t->since_ms + confirm_ms;

		/* A silent message about a recovery does not count as the alarm of another item. */
		if (t->failing && !t->reported && a->trend != TREND_BETTER) {
			t->reported = true;
			spend(&per_item, &t->budget_ms, now_ms);
			add_name(&failed, "new: ", t->name);
		} else if (!t->failing && t->reported && confirmed) {
			t->reported = false;
			if (a->reported == FINDING_CRIT && p->state != FINDING_OK)
				add_name(&recovered, "recovered: ", t->name);
		}
	}
	if (failed.len)
		spend(&per_finding, &a->budget_ms, now_ms);
	if (a->reported == FINDING_OK)
		return list_unnamed(p->finding, in);
	if (!failed.len && !recovered.len)
		return NULL;
	return xasprintf("%s%s%s", buf_str(&failed), failed.len && recovered.len ? "; " : "",
		buf_str(&recovered));
}
