#include "config.h"

#include "ui/change/row_steps.h"

#include <string.h>
#include <time.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/mem.h"
#include "model/guests.h"
#include "ui/app/selection.h"

/* Append the value of the placeholder {name}; false if the row has none. */
static bool add_field(
	struct buf *out, const char *name, struct app *a, const struct finding *f, const char *item)
{
	time_t now = (time_t)(app_now(a) / 1000);
	char stamp[32];
	struct value v;
	struct tm tm;

	if (str_eq(name, "time") &&
		strftime(stamp, sizeof stamp, "%Y%m%d-%H%M", localtime_r(&now, &tm))) {
		buf_adds(out, stamp);
		return true;
	}
	if (str_eq(name, "item") && item) {
		buf_adds(out, item);
		return true;
	}
	if (str_starts(name, CHECK_HIDDEN_PREFIX))
		name += strlen(CHECK_HIDDEN_PREFIX);
	values_get(f->values, name, &v);
	for (size_t i = 0; i < f->item_count && value_is_empty(&v); i++)
		if (str_eq(f->items[i].name, item))
			values_get(f->items[i].values, name, &v);
	table_format(out, UNIT_TEXT, &v, 0);
	return !value_is_empty(&v);
}

/* Add the text `at` with its placeholders filled in; false if one of them has no value. */
static bool add_filled(
	struct strs *out, const char *at, struct app *a, const struct finding *f, const char *item)
{
	CLEANUP(buf_finish) struct buf text = {0};

	if (!at)
		return false;
	for (const char *open; (open = strchr(at, '{')) && strchr(open, '}');
		at = strchr(open, '}') + 1) {
		CLEANUP_FREE char *name = xstrndup(open + 1, strcspn(open + 1, "}"));

		buf_add(&text, at, (size_t)(open - at));
		if (!add_field(&text, name, a, f, item))
			return false;
	}
	strs_addf(out, "%s%s", buf_str(&text), at);
	return true;
}

static bool fits_state(const struct doc *pattern, const struct finding *f, const char *item)
{
	for (size_t i = 0; i < f->item_count; i++)
		if (str_eq(f->items[i].name, item))
			return !value_has_word(values_find(f->items[i].values, VALUE_UNFIT),
				doc_get_str(pattern, "do", NULL));
	return true;
}

/* Fill in a step template for a finding; NULL if a placeholder has no value, or if the step does
 * not fit the item's state. Caller frees. */
static struct doc *fill_template(
	struct app *a, const struct doc *pattern, const struct finding *f, const char *item)
{
	CLEANUP(doc_freep) struct doc *step = doc_new_map();
	const char *guest = doc_get_str(pattern, "guest", NULL);
	const struct guest *g = guest ? guest_of_item(a->snap, f, item) : NULL;

	if (!fits_state(pattern, f, item))
		return NULL;
	for (size_t i = 0; i < doc_len(pattern); i++) {
		const struct doc *value = doc_value(pattern, i);
		bool is_list = doc_type(value) == DOC_LIST;
		CLEANUP(strs_finish) struct strs texts = {0};

		for (size_t k = 0; k < (is_list ? doc_len(value) : 1); k++)
			if (!add_filled(&texts, doc_str(is_list ? doc_at(value, k) : value), a, f,
				    item))
				return NULL;
		if (is_list)
			doc_set_strs(step, doc_key(pattern, i), &texts);
		else
			doc_set_str(step, doc_key(pattern, i), texts.v[0]);
	}
	doc_set_str(step, "host", f->host);
	if (g && (str_eq(guest, "{item}") || str_eq(doc_get_str(step, "guest", ""), g->vmid)))
		guest_aim_step(step, g);
	return g || !str_eq(guest, "{item}") ? TAKE(step) : NULL;
}

/* The name of the finding's only item that is not ok; NULL if there are none or several. */
static const char *only_problem(const struct finding *f)
{
	const char *name = NULL;

	for (size_t i = 0; f && i < f->item_count; i++) {
		if (f->items[i].state == FINDING_OK)
			continue;
		if (name)
			return NULL;
		name = f->items[i].name;
	}
	return name;
}

/* Add the step for each failing item. False unless there are some, and all allow it. */
static bool add_for_problems(
	struct doc *steps, struct app *a, const struct doc *pattern, const struct finding *f)
{
	bool has_problem = false;

	for (size_t i = 0; i < f->item_count; i++) {
		if (!finding_state_is_problem(f->items[i].state))
			continue;
		if (!doc_push_once(steps, fill_template(a, pattern, f, f->items[i].name)))
			return false;
		has_problem = true;
	}
	return has_problem;
}

bool row_steps_share_item(struct app *a, const struct finding *f, const struct subject *s)
{
	const struct finding *both[] = {f, app_finding(a, s)};
	struct value ids[2] = {0};

	for (size_t k = 0; k < 2; k++)
		for (size_t i = 0; both[k] && s->item && i < both[k]->item_count; i++)
			if (str_eq(both[k]->items[i].name, s->item))
				ids[k] = values_find(both[k]->items[i].values, VALUE_ID);
	return ids[0].len && ids[0].len == ids[1].len &&
	       !memcmp(ids[0].text, ids[1].text, ids[0].len);
}

/* Add a check's step for a row on one host. False if the step does not apply. */
static bool add_for_row(struct doc *steps, struct app *a, const struct doc *pattern,
	const char *check, const struct subject *s)
{
	const struct finding *f = snapshot_finding(a->snap, s->host, check);

	if (!f || (s->item && !str_eq(s->check, check) && !row_steps_share_item(a, f, s)))
		return false;
	if (s->item || f != app_finding(a, s))
		return doc_push_once(steps, fill_template(a, pattern, f, s->item));
	return doc_push_once(steps, fill_template(a, pattern, f, only_problem(f))) ||
	       add_for_problems(steps, a, pattern, f);
}

/* Add the step for each host of a row. False unless all of them allow it. */
static bool add_steps(struct doc *steps, struct app *a, const struct doc *pattern,
	const char *check, struct subject row)
{
	CLEANUP(strs_finish) struct strs hosts = {};

	subject_list_hosts(&hosts, &row);
	for (size_t i = 0; i < hosts.n; i++) {
		row.host = hosts.v[i];
		if (!add_for_row(steps, a, pattern, check, &row))
			return false;
	}
	return hosts.n;
}

struct doc *row_steps_fill(const struct call *c, const struct doc *pattern, const char *check)
{
	struct list *l = app_has_marks(c->app) ? app_list(c->app) : nullptr;
	CLEANUP(doc_freep) struct doc *steps = doc_new_list();

	for (size_t i = 0; i < (l ? l->row_count : 1); i++)
		if ((!l || list_is_marked(l, i)) &&
			!add_steps(steps, c->app, pattern, check,
				l ? list_at(l, i)->subject : c->subject))
			return nullptr;
	return doc_len(steps) ? TAKE(steps) : nullptr;
}

/* Return the step with a list of hosts in place of its host. Caller frees. */
static struct doc *with_hosts(const struct doc *step, const struct strs *hosts)
{
	struct doc *out = doc_new_map();

	for (size_t i = 0; i < doc_len(step); i++)
		if (!str_eq(doc_key(step, i), "host"))
			doc_set(out, doc_key(step, i), doc_copy(doc_value(step, i)));
	doc_set_strs(out, "hosts", hosts);
	return out;
}

struct doc *row_steps_merge(const struct doc *steps)
{
	CLEANUP(strs_finish) struct strs hosts = {};
	CLEANUP(doc_freep) struct doc *first = with_hosts(doc_at(steps, 0), &(struct strs){});
	struct doc *merged;

	for (size_t i = 0; i < doc_len(steps); i++) {
		CLEANUP(doc_freep)
		struct doc *step = with_hosts(doc_at(steps, i), &(struct strs){});

		if (!doc_equal(first, step))
			return doc_copy(steps);
		strs_add_once(&hosts, doc_get_str(doc_at(steps, i), "host", ""));
	}
	doc_push(merged = doc_new_list(), with_hosts(first, &hosts));
	return merged;
}
