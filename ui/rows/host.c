/* The sections of a host's page. Most take their rows from the list that has the details. */
#include "config.h"

#include "ui/rows/host.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "model/application.h"
#include "model/guests.h"

#define GUEST_BACKUP_AGE                                                                           \
	(8 * 86400) /* seconds for which a backup looks good; allows weekly jobs                   \
		     */

struct row *rows_add_link(struct list *l, const char *label, char *text, struct subject to)
{
	struct row *r = list_add(l, label);

	r->name = xstrdup(label);
	r->text = text;
	r->status = xstrdup(text);
	subject_copy(&r->subject, &to);
	return r;
}

static void show_state(struct row *r, enum finding_state state)
{
	r->sign = true;
	if (finding_state_rank(state) > finding_state_rank(r->state))
		r->state = state;
}

static struct row *copy_row(struct list *l, const char *section, const struct row *from)
{
	CLEANUP_FREE char *key = xasprintf("%s/%s", section, from->key);
	struct row *r = rows_add_link(l, key, xstrdup(from->text), from->subject);

	str_set(&r->status, from->status);
	r->right = xstrdup(from->right);
	r->state = from->state;
	r->sign = from->sign;
	r->dim = from->dim;
	*r->name = '\0';
	return r;
}

/* Add a section of at most `most` rows. If more are needed, the last names the rest, and opens
 * `all`. */
static void add_section(
	struct list *l, const char *label, struct list *from, size_t most, struct subject all)
{
	size_t first = l->row_count, n = from->row_count, shown = n > most ? most - 1 : n;
	CLEANUP(strs_finish) struct strs names = {0};

	for (size_t i = 0; i < shown; i++)
		copy_row(l, label, list_at(from, i));
	if (shown < n) {
		all.type = SUBJECT_LIST;
		struct row *rest = rows_add_link(l, label, NULL, all);

		for (size_t i = shown; i < n; i++) {
			const struct row *r = list_at(from, i);

			if (r->subject.item)
				strs_addf(&names, "%s %s", finding_state_sign(r->state, false),
					r->subject.item);
			else
				strs_add(&names, r->text);
			show_state(rest, r->state);
		}
		*rest->name = '\0';
		rest->text = strs_join(&names, "  ");
		rest->right = shown ? xasprintf("%zu more", names.n) : NULL;
		rest->status = xstrdup(rest->text);
	}
	if (n)
		str_set(&l->rows[first].name, label);
}

/* ---- is it well? ---- */

/* Below a problem, name the last thing that was done to the host before it, but only once. */
static void add_evidence(struct list *l, const struct finding *f, const struct list *recent)
{
	for (const struct row *r = recent->rows; r && r < recent->rows + recent->row_count; r++)
		if (!r->sign && rows_is_just_before(r, f)) {
			CLEANUP_FREE char *key = xasprintf("before/%s", r->key);
			CLEANUP_FREE char *text = xasprintf("↳ just before: %s", r->text);

			if (list_find(l, key) < l->row_count)
				return;
			struct row *copy = copy_row(l, "before", r);

			str_set(&copy->text, text);
			copy->dim = true;
			return;
		}
}

void rows_host_problems(struct list *l, const struct snap_host *h, const struct list *recent)
{
	CLEANUP(list_finish) struct list all = {0};
	CLEANUP_FREE char *tags = strs_join(&h->tags, " ");
	const char *access = NULL; /* says if the keys are not confined, or sudo is missing */
	CLEANUP(buf_finish) struct buf text = {0};
	const char *down = NULL; /* what the folded findings are about */
	size_t problems = 0, ok = 0, folded = 0;
	struct row *r;

	rows_fill(&all, &rows_findings, &l->input);
	for (size_t i = 0; i < all.row_count; i++) {
		const struct finding *f = all.rows[i].ref.finding;
		bool is_shown = f->state != FINDING_OK && !f->expired &&
				f->condition != CONDITION_NOT_CHECKED && !f->folded;

		ok += f->state == FINDING_OK;
		folded += f->folded;
		/* The items of the checks of corosync do not name hosts. */
		for (size_t k = 0;
			f->folded && str_starts(f->check, "proxmox-") && k < f->item_count; k++)
			if (finding_state_is_problem(f->items[k].state))
				down = down ? "other hosts" : f->items[k].name;
		if (f->state == FINDING_OK && str_eq(f->check, "reachable"))
			access = f->summary;
		if (!is_shown && !l->filter.text) /* a filter searches all findings */
			continue;
		r = copy_row(l, "", list_at(&all, i));
		str_set(&r->name, f->check);
		r->age_ms = all.rows[i].age_ms;
		r->stale = all.rows[i].stale;
		problems += finding_state_is_problem(f->state);
		if (finding_state_is_problem(f->state))
			add_evidence(l, f, recent);
	}
	if (h->state == FINDING_UNREACHABLE && !ok)
		buf_adds(&text, "unknown while it is down");
	else
		buf_addf(&text, "%zu of %zu are ok", ok, h->finding_count);
	if (folded)
		buf_addf(&text, ", %zu reported with %s", folded, down ? down : "a dead node");
	if (access)
		buf_addf(&text, " · %s", access);
	r = rows_add_link(l, "Checks", xstrdup(h->checked ? buf_str(&text) : "not checked yet"),
		(struct subject){.host = h->name, .list = &rows_findings});
	free(r->status);
	r->status = xasprintf("tags: %s", *tags ? tags : "none");
	if (!problems)
		show_state(r, h->state);
}

/* ---- where does it run, and what depends on it? ---- */

static void add_node(struct list *l, const struct snap_host *h)
{
	const struct guest *g = h->guest;
	const char *note = guest_is_unconfirmed(h) ? "not confirmed" : h->doubt;

	if (g)
		rows_add_link(l, "Runs on",
			xasprintf("%s%s, as %s %s%s%s", g->node->name,
				g->node->state == FINDING_UNREACHABLE ? " (which is down)" : "",
				g->kind, g->vmid, note ? "; " : "", note ? note : ""),
			(struct subject){.host = g->node->name});
	else if (l->input.snap->guest_count &&
		 !snapshot_finding(l->input.snap, h->name, GUESTS_CHECK))
		rows_add_link(l, "Runs on",
			xstrdup(note ? note : "probably its own hardware, or another hypervisor"),
			(struct subject){.type = SUBJECT_LIST, .list = &rows_tree})
			->dim = !note;
}

/* Add the guests of a host and the hosts behind it, and then whatever depends on those. */
static void add_dependents(struct list *l, const struct snapshot *s, const char *host)
{
	CLEANUP(strs_finish) struct strs down = {0};

	strs_add(&down, host);
	for (size_t i = 0; i < down.n; i++) {
		for (const struct guest *g = s->guests; g && g < s->guests + s->guest_count; g++) {
			struct subject to = {.host = g->node->name,
				.check = GUESTS_CHECK,
				.item = g->item->name};
			bool is_host = guest_confirmed(g->host);

			if (g->is_halted || !str_eq(g->node->name, down.v[i]))
				continue;
			show_state(
				rows_add_link(l, g->identity,
					xasprintf("%s (%s %s)", is_host ? g->host->name : g->name,
						g->kind, g->vmid),
					is_host ? (struct subject){.host = g->host->name} : to),
				is_host ? g->host->state : g->item->state);
			if (g->host)
				strs_add_once(&down, g->host->name);
		}
		for (const struct snap_host *h = s->hosts; h < s->hosts + s->host_count; h++) {
			if (!str_eq(h->behind, down.v[i]) || strs_has(&down, h->name))
				continue;
			show_state(rows_add_link(l, h->name,
					   xasprintf("%s (behind %s)", h->name, h->behind),
					   (struct subject){.host = h->name}),
				h->state);
			strs_add(&down, h->name);
		}
	}
}

void rows_host_relations(struct list *l, const struct snap_host *h, size_t most)
{
	const struct snapshot *s = l->input.snap;
	const struct metric *own = rows_metric(s, h, "quorum", "own_votes");
	const struct metric *spare = rows_metric(s, h, "quorum", "spare");
	const struct finding *witness = snapshot_finding(s, h->name, "qnetd");
	CLEANUP(list_finish) struct list lost = {0};

	add_node(l, h);
	if (own && spare && !h->error && spare->value >= 0 && own->value > spare->value)
		show_state(rows_add_link(&lost, "/quorum", xstrdup("the quorum of its cluster"),
				   (struct subject){.host = h->name, .check = "quorum"}),
			FINDING_WARN);
	for (size_t i = 0; witness && i < witness->item_count; i++)
		rows_add_link(&lost, witness->items[i].name,
			xasprintf("a vote in the cluster %s", witness->items[i].name),
			(struct subject){.host = h->name, .check = "qnetd"});
	add_dependents(&lost, s, h->name);
	for (size_t i = 0; i < lost.row_count; i++)
		lost.rows[i].right = xstrdup("goes down with it");
	add_section(l, "Needed by", &lost, most + 2,
		snapshot_finding(s, h->name, GUESTS_CHECK)
			? (struct subject){.list = &rows_tree}
			: (struct subject){.list = &rows_fleet, .name = h->name});
}

/* ---- what does it serve, and is it backed up? ---- */

static void add_guest_backup(struct list *l, const struct guest *g, int64_t now_ms)
{
	struct value by = values_find(g->backup_values, "by");
	bool is_good = guest_backup_is_whole(g) && now_ms / 1000 - g->saved < GUEST_BACKUP_AGE;
	char ago[AGO_MAX];

	ago_format(ago, now_ms - g->saved * 1000);
	show_state(rows_add_link(l, "guest",
			   xasprintf("%s, %.*s, %s",
				   guest_backup_is_whole(g) ? "the whole guest"
							    : "a part of the guest",
				   (int)by.len, by.len ? by.text : "", ago),
			   (struct subject){.type = SUBJECT_LIST, .list = &rows_backups}),
		is_good ? FINDING_OK : FINDING_SUGGESTION);
}

/* True for a series that is named after another guest or host: "vm/100", "nas" or "nas:/tank". */
static bool is_backup_of_other(
	const struct snapshot *s, const struct snap_host *h, const struct row *r)
{
	const char *item = r->subject.item ? r->subject.item : "";
	CLEANUP_FREE char *name = xstrndup(item, strcspn(item, ": "));

	if (str_starts(name, "vm/") || str_starts(name, "ct/"))
		return !h->guest || !str_eq(name + 3, h->guest->vmid);
	return snapshot_host(s, name) && !str_eq(name, h->name);
}

/* Add a service's time, or a container's memory and image, to the text of its row. */
static void add_figures(struct row *r, const struct finding_item *item)
{
	static const struct {
		const char *name, *suffix;
		enum column_unit unit;
	} shown[] = {
		{"ms", " ms", UNIT_NUMBER}, {"memory", "", UNIT_BYTES}, {"image", "", UNIT_TEXT}};
	CLEANUP(buf_finish) struct buf text = {0};
	struct value v;

	buf_adds(&text, r->text);
	for (size_t i = 0; item && i < sizeof shown / sizeof *shown; i++)
		if (values_get(item->values, shown[i].name, &v)) {
			buf_adds(&text, " · ");
			table_format(&text, shown[i].unit, &v, 0);
			buf_adds(&text, shown[i].suffix);
		}
	str_set(&r->text, buf_str(&text));
}

/* Add the host's rows of a table, or else the text `none`, unless that is NULL. */
static void add_table(
	struct list *l, const struct snap_host *h, const char *view, size_t most, const char *none)
{
	static const char *const quiet[] = {COVERAGE_CHECK, "saved-data", SERVICES_CHECK, NULL};
	static const char *const stores[] = {"pbs-backups", "borg", "restic", NULL};
	const struct rows_source *source = rows_source_find(l->input.snap, view);
	struct subject all = {.type = SUBJECT_LIST, .list = source, .host = h->name};
	CLEANUP(list_finish) struct list table = {.wide = true, .raw = true};
	CLEANUP(list_finish) struct list rows = {0}, others = {0};

	if (source == &rows_backups && guest_confirmed(h) && h->guest->saved)
		add_guest_backup(&rows, h->guest, l->input.now_ms);
	rows_fill(&table, source, &l->input);
	for (size_t i = 0; i < table.row_count; i++) {
		const struct row *r = list_at(&table, i);
		bool is_other =
			str_in(r->subject.check, stores) && is_backup_of_other(l->input.snap, h, r);

		/* "No volume has data" would look like a good backup. Problems have their own rows.
		 */
		if (r->ref.item || !str_in(r->subject.check, quiet))
			add_figures(copy_row(is_other ? &others : &rows, view, r), r->ref.item);
	}
	if (!rows.row_count && none)
		rows_add_link(&rows, view,
			xstrdup(others.row_count ? "none of its own are known" : none), all)
			->dim = true;
	add_section(l, source->title, &rows, most, all);
	add_section(l, "Backups of", &others, most, all);
}

static bool is_for_security(
	const struct snapshot *s, const struct snap_host *h, const struct snap_proposal *p)
{
	const struct finding *f = snapshot_finding(s, h->name, "updates");

	for (size_t i = 0; f && i < f->item_count; i++) {
		struct value offer = values_find(f->items[i].values, "offer");

		if (offer.len && offer.len == strlen(p->title) &&
			!memcmp(offer.text, p->title, offer.len) &&
			value_has_word(values_find(f->items[i].values, "class"), "security"))
			return true;
	}
	return false;
}

/* Add the updates that wait, are queued or run. Without any, add the summary of each check. */
static void add_updates(struct list *l, const struct snap_host *h, size_t most)
{
	const struct snapshot *s = l->input.snap;
	struct subject all = {.type = SUBJECT_LIST, .list = &rows_updates, .host = h->name};
	CLEANUP(list_finish) struct list open = {0}, summaries = {0};

	for (size_t i = 0; i < s->proposal_count; i++) {
		const struct snap_proposal *p = &s->proposals[i];
		CLEANUP_FREE char *brief = rows_proposal_brief(p);

		if (proposer_is_updates(p->proposer) && strs_has(&p->hosts, h->name) &&
			!proposal_state_is_final(p->state))
			show_state(
				rows_add_link(&open, p->id, xasprintf("%s · %s", brief, p->title),
					(struct subject){.proposal = p->id}),
				is_for_security(s, h, p) ? FINDING_WARN : FINDING_SUGGESTION);
	}
	for (size_t i = h->first_finding; i < h->first_finding + h->finding_count; i++) {
		const struct finding *f = &s->findings[i];

		if (s->check_of[i] && str_eq(s->check_of[i]->view, rows_updates.name) && f->summary)
			show_state(rows_add_link(&summaries, f->check,
					   xasprintf("%s%s%s", f->expired ? f->check : "",
						   f->expired ? ": " : "", f->summary),
					   all),
				f->state);
	}
	add_section(l, rows_updates.title, open.row_count ? &open : &summaries, most, all);
}

void rows_host_tables(struct list *l, const struct snap_host *h, size_t most)
{
	const struct finding *restarts = snapshot_finding(l->input.snap, h->name, "restarts");
	CLEANUP(applications_finish) struct applications running = {0};

	applications_of(&running, l->input.snap, h);
	add_table(l, h, "services", most, running.n ? NULL : "none are known");
	add_table(l, h, "containers", most - 1, NULL);
	add_table(l, h, "backups", most + 1,
		l->input.snap->mirror ? "none of its own are known" : "none are known");
	add_updates(l, h, most);
	if (restarts && values_find(restarts->values, "reboot").len)
		str_set(&l->rows[l->row_count - 1].right, "reboot needed");
}

/* ---- what has happened to it? ---- */

void rows_add_timeline_link(struct list *l, const char *key, const char *host, const char *label)
{
	struct row *r = rows_add_link(l, key, xstrdup("more are in the host's timeline"),
		(struct subject){.type = SUBJECT_LIST, .list = &rows_timeline, .host = host});

	str_set(&r->name, label);
}

void rows_host_recent(struct list *l, const struct list *recent, size_t most)
{
	for (size_t i = 0; i < recent->row_count && i < most; i++) {
		struct row *r = copy_row(l, "Recently", &recent->rows[i]);
		char when[CLOCK_MAX];

		draw_date_text(when, recent->rows[i].age_ms, l->input.now_ms);
		free(r->text);
		r->text = xasprintf("%s  %s", when, recent->rows[i].text);
		r->sign = false; /* it would look like a present problem */
		str_set(&r->name, i ? "" : "Recently");
	}
	if (recent->row_count > most)
		rows_add_timeline_link(l, "older", l->input.about->host, "");
}
