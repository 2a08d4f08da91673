/* What the keys for acknowledging, waiving and maintenance apply to. */
#include "config.h"

#include "ui/app/app.h"

struct selection {
	const struct snapshot *snap;
	enum action_id action;
	struct strs targets;
	const char *item; /* a waiver is for this one, or for all if it is NULL */
	bool mixed;	  /* the rows are about different items */
};

static void add_finding(struct selection *s, const struct finding *f)
{
	if (f && s->action == DO_MAINTENANCE)
		strs_add(&s->targets, f->host);
	else if (f && finding_state_stands(f->state) && !f->expired &&
		 f->condition != CONDITION_NOT_LOOKED)
		strs_take(&s->targets, silence_target(f));
}

/* The row of a host names all its problems, so all are acknowledged. Only the worst is waived. */
static void add_host(struct selection *s, const struct snap_host *h)
{
	if (s->action == DO_WAIVE || h->state == FINDING_UNREACHABLE)
		add_finding(s, snapshot_reason(s->snap, h));
	else
		for (size_t i = 0; i < h->finding_count; i++)
			add_finding(s, &s->snap->findings[h->first_finding + i]);
}

static void add_subject(struct selection *s, const struct subject *about)
{
	const struct snapshot *snap = s->snap;
	const struct finding *f = snapshot_finding(snap, about->host, about->check);
	const struct snap_host *h = snapshot_host(snap, about->host);
	CLEANUP(strs_finish) struct strs hosts = {0};

	if (str_eq(about->kind, rows_fleet.name)) {
		for (h = snap->hosts; h < snap->hosts + snap->host_count; h++)
			if (h->outage && str_eq(h->outage->host, about->name))
				add_finding(s, h->down);
	} else if (str_eq(about->kind, "condition")) {
		for (f = snap->findings; f < snap->findings + snap->finding_count; f++)
			if (str_eq(about->name, finding_condition_name(f->condition)))
				add_finding(s, f);
	} else if (f && about->alike) {
		rows_same_drift(&hosts, snap, f);
		for (size_t i = 0; i < hosts.n; i++)
			add_finding(s, snapshot_finding(snap, hosts.v[i], f->check));
	} else if (about->check) {
		add_finding(s, f);
	} else if (h) {
		add_host(s, h);
	}
}

/* `row` is NULL outside of lists. */
static void add_row(struct selection *s, const struct subject *about, const struct row *row)
{
	const struct finding_item *item = row && s->action == DO_WAIVE ? row->ref.item : NULL;
	const char *name = item ? item->name : NULL;
	size_t before = s->targets.n;

	if (!item || finding_state_stands(item->state))
		add_subject(s, about);
	if (s->targets.n == before)
		return;
	s->mixed |= before && name != s->item && !str_eq(name, s->item);
	s->item = name;
}

static void start(struct app *a, enum action_id action, const struct subject *about)
{
	struct selection s = {.snap = a->snap, .action = action};
	struct list *l = app_list(a);
	CLEANUP(buf_finish) struct buf lines = {0};

	if (!app_has_marks(a))
		add_row(&s, about, l ? list_row(l) : NULL);
	for (size_t i = 0; l && app_has_marks(a) && i < l->row_count; i++)
		if (list_is_marked(l, i))
			add_row(&s, &list_at(l, i)->subject, list_at(l, i));
	strs_sort(&s.targets);
	for (size_t i = 0; i < s.targets.n; i++)
		if (!i || !str_eq(s.targets.v[i - 1], s.targets.v[i]))
			buf_addf(&lines, "%s%s", i ? "\n" : "", s.targets.v[i]);
	if (s.mixed)
		app_error(a, "waive: a waiver is for one item; mark rows with the same name");
	else if (lines.len)
		app_open(a, &page_silence,
			&(struct subject){.kind = action_table[action].name,
				.hosts = lines.data,
				.name = s.item});
	else
		app_error(a, "%s: select %s", action_table[action].name,
			action == DO_MAINTENANCE ? "a host"
						 : "a problem; :silences lists what is waived");
	strs_finish(&s.targets);
}

bool app_silence(struct app *a, enum action_id action, const struct subject *s)
{
	const struct row *row = app_list(a) ? list_row(app_list(a)) : NULL;

	if (action == DO_ACK || action == DO_WAIVE || action == DO_MAINTENANCE)
		start(a, action, s);
	else if (action == DO_UNSILENCE && row && str_eq(s->kind, "silence"))
		app_open(a, &page_silence,
			&(struct subject){.kind = action_table[action].name,
				.hosts = row->name,
				.name = s->name});
	else
		return false;
	return true;
}
