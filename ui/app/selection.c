#include "config.h"

#include "ui/app/selection.h"

#include <string.h>

#include "base/mem.h"
#include "config/check/limits.h"
#include "config/fleet/fleet.h"
#include "store/read.h"

bool app_has_marks(struct app *a)
{
	struct list *l = app_list(a);

	return l && marks_any(&l->marks);
}

void app_unmark(struct app *a)
{
	if (app_has_marks(a))
		marks_finish(&app_list(a)->marks);
}

static void show_mark_count(struct app *a, struct list *l)
{
	char key[32];
	size_t n = 0;

	for (size_t i = 0; i < l->row_count; i++)
		n += list_is_marked(l, i);
	keymap_key(&a->keymap, l->marks.anchor ? DO_MARK_RANGE : DO_BACK, key, sizeof key);
	if (n)
		app_info(a, "%zu marked; %s %s", n, key,
			l->marks.anchor ? "ends the range" : "removes the marks");
}

void app_extend_range(struct app *a)
{
	struct list *l = app_list(a);
	size_t from;

	if (!l || !l->marks.anchor)
		return;
	from = list_find(l, l->marks.anchor);
	if (from == l->row_count) {
		marks_end_range(&l->marks);
		return;
	}
	strs_finish(&l->marks.range);
	for (size_t i = from < l->at ? from : l->at; i <= from || i <= l->at; i++) {
		char *key = list_key(l, i);

		if (key)
			strs_take(&l->marks.range, key);
	}
	strs_sort(&l->marks.range);
	show_mark_count(a, l);
}

static void mark_row(const struct call *c)
{
	struct list *l = app_list(c->app);

	if (!l || !list_row(l))
		return;
	if (l->marks.anchor) {
		marks_end_range(&l->marks);
	} else if (c->action == DO_MARK) {
		marks_toggle(&l->marks, list_row(l)->key);
		list_move(l, 1);
	} else {
		l->marks.anchor = xstrdup(list_row(l)->key);
		app_extend_range(c->app);
	}
	show_mark_count(c->app, l);
}

const struct handler do_mark = {.run = mark_row};

const struct finding *app_finding(struct app *a, const struct subject *s)
{
	const struct snap_host *h;

	if (s->host && s->check)
		return snapshot_finding(a->snap, s->host, s->check);
	/* A link to one of a host's lists has nothing to do with the host's worst finding. */
	if (s->type == SUBJECT_LIST)
		return NULL;
	h = s->host ? snapshot_host(a->snap, s->host) : NULL;
	return h ? snapshot_reason(a->snap, h) : NULL;
}

bool call_has_drift(const struct call *c)
{
	const struct finding *f = c->finding;

	return f && f->condition != CONDITION_CHECKING &&
	       (f->state == FINDING_DRIFT || f->differs || f->added || f->removed);
}

void app_limits(struct app *a, struct check_limits *out, const char *host, const char *check)
{
	const struct snap_check *c = snapshot_check(a->snap, check);
	CLEANUP_FREE char *text = NULL;
	struct fleet *fleet;

	*out = (struct check_limits){0};
	if (!c || !c->params || !a->reader ||
		reader_doc(a->reader, subject_table[SUBJECT_FLEET_FILE].document, "fleet.yml",
			&text, NULL) ||
		fleet_read(&fleet, text, strlen(text), "fleet.yml", NULL))
		return;
	if (fleet_host(fleet, host))
		check_limits_read(out, c->params, fleet_host(fleet, host)->params);
	fleet_free(fleet);
}

void targets_finish(struct targets *t)
{
	strs_finish(&t->hosts);
}

static void add_targets(struct app *a, struct targets *t, const struct subject *s)
{
	const struct finding *f = app_finding(a, s);

	t->mixed |= !f || (t->check && !str_eq(t->check, f->check));
	if (f)
		t->check = f->check;
	if (f && s->drift_group)
		rows_same_drift(&t->hosts, a->snap, f);
	else
		subject_list_hosts(&t->hosts, s);
}

bool app_targets(struct app *a, const struct subject *s, struct targets *out)
{
	struct list *l = app_has_marks(a) ? app_list(a) : NULL;
	CLEANUP(targets_finish) struct targets all = {0};

	if (a->snap->hosts_pending) { /* still loading, so a group's row may lack some hosts */
		app_error(a, "the findings are still being read; try again in a moment");
		return false;
	}
	if (!l)
		add_targets(a, &all, s);
	for (size_t i = 0; l && i < l->row_count; i++)
		if (list_is_marked(l, i))
			add_targets(a, &all, &list_at(l, i)->subject);
	*out = (struct targets){.check = all.check, .mixed = all.mixed};
	strs_sort(&all.hosts);
	for (size_t i = 0; i < all.hosts.n; i++)
		if (!i || !str_eq(all.hosts.v[i - 1], all.hosts.v[i]))
			strs_add(&out->hosts, all.hosts.v[i]);
	if (!out->hosts.n)
		app_error(a, l ? "no marked host is shown; esc removes the marks"
			       : "select a host or a finding first");
	return out->hosts.n > 0;
}

void app_open_for_targets(const struct call *c, const struct page_class *page)
{
	CLEANUP(targets_finish) struct targets t = {0};
	CLEANUP_FREE char *hosts = NULL;

	if (!app_targets(c->app, &c->narrowed, &t))
		return;
	hosts = strs_join(&t.hosts, " ");
	if (t.mixed)
		app_error(c->app, "%s: select findings of one check", page->name);
	else
		app_open(c->app, page, &(struct subject){.hosts = hosts, .check = t.check});
}
