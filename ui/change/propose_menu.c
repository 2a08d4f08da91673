/*
 * The "propose" menu for the selected row. The menu can undo drift, run a step such as a restart,
 * edit the reference, or change a limit. Each choice leads to an ordinary review.
 */
#include "config.h"

#include <math.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/check/limits.h"
#include "config/proposal/loose_form.h"
#include "model/guests.h"
#include "ui/app/dispatch.h"
#include "ui/app/menu.h"
#include "ui/app/selection.h"
#include "ui/change/application.h"
#include "ui/change/change.h"
#include "ui/change/row_steps.h"
#include "store/read.h"

#define NAMED_MAX 3 /* maximum number of objects named in a proposal's title */
#define EDIT "edit"
#define BROWSE "browse " /* followed by the name of a host */

static void add_entry(struct app *a, const char *keys, const char *label, const char *help,
	const struct doc *value)
{
	CLEANUP(buf_finish) struct buf json = {0};

	json_write(&json, value);
	menu_add(a, keys, label, help, buf_str(&json));
}

/* ---- steps ---- */

/* Caller frees. */
static char *name_hosts(const struct doc *step)
{
	CLEANUP(strs_finish) struct strs hosts = {0};

	if (!doc_get(step, "hosts"))
		return xstrdup(doc_get_str(step, "host", ""));
	doc_strs(&hosts, doc_get(step, "hosts"));
	return strs_join_first(&hosts, NAMED_MAX);
}

/* Append the targets of steps: "container web on web1", "packages on db1", or only the hosts. */
static void add_objects(struct buf *out, const struct doc *steps)
{
	for (size_t i = 0; i < doc_len(steps) && i < NAMED_MAX; i++) {
		const struct doc *step = doc_at(steps, i);
		const char *object = doc_str(doc_value(step, 0));
		const char *title_rest = strchr(doc_get_str(step, "title", ""), ' ');
		CLEANUP(strs_finish) struct strs words = {0};
		CLEANUP_FREE char *where = name_hosts(step);

		buf_adds(out, i ? ", " : "");
		if (title_rest) { /* a package's version is written NAME=VERSION */
			for (const char *s = title_rest + 1; *s; s++)
				buf_addc(out, *s == '=' ? ' ' : *s);
			buf_adds(out, " on ");
		}
		if (!object && doc_strs(&words, doc_value(step, 0))) {
			for (size_t k = 0; k < words.n; k++)
				buf_addf(out, "%s ", k ? words.v[k] : path_base(words.v[k]));
			buf_adds(out, "on ");
		}
		if (!object || !doc_get(step, "do"))
			buf_adds(out, where);
		else if (doc_get(step, "data"))
			buf_addf(out,
				str_eq(doc_get_str(step, "do", ""), "replace")
					? "%s on %s with its saved data"
					: "the saved data of %s on %s",
				object, where);
		else if (str_eq(doc_key(step, 0), TYPE_COMPOSE))
			buf_addf(out, "the project %.32s on %s", object, where);
		else if (str_eq(object, "all"))
			buf_addf(out, "%ss on %s", doc_key(step, 0), where);
		else
			buf_addf(out, "%s %.32s on %s", doc_key(step, 0), object, where);
	}
	if (doc_len(steps) > NAMED_MAX)
		buf_addf(out, " and %zu more", doc_len(steps) - NAMED_MAX);
}

/* Return the preferred shortcut keys for a verb such as "restart", the same in every menu. */
static const char *key_of(const char *verb)
{
	static const char *const keys[][2] = {{"restart", "r"}, {"reload", "l"}, {"start", "t"},
		{"stop", "s"}, {"reboot", "b"}, {"shutdown", "d"}, {"snapshot", "n"},
		{"upgrade", "u"}, {"up", "u"}, {"refresh", "f"}, {"replace", "r"}, {"discard", "d"},
		{"rollback", "g"}, {"backup", "k"}, {"schedule", "j"}, {"resize", "z"},
		{"skip", "s"}, {"stay", "t"}, {"restore", "o"}, {"copy", "y"}, {"run", "n"}};

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (str_eq(verb, keys[i][0]))
			return keys[i][1];
	return "xyzwv";
}

/*
 * Verify a restart or reload only on hosts where the check is ok now. Elsewhere the check may fail
 * for other reasons, and the rollback would stop the service again.
 */
static void add_verify(struct doc *proposal, const struct snapshot *s, const char *check)
{
	const struct doc *steps = doc_get(proposal, "steps");
	const char *verb = doc_get_str(doc_at(steps, 0), "do", "");
	CLEANUP(strs_finish) struct strs hosts = {0};
	struct doc *entry, *entries;

	if (!str_eq(verb, "restart") && !str_eq(verb, "reload"))
		return;
	for (size_t i = 0; i < doc_len(steps); i++) {
		const char *host = doc_get_str(doc_at(steps, i), "host", "");

		if (!strs_has(&hosts, host) &&
			snapshot_finding(s, host, check)->state == FINDING_OK)
			strs_add(&hosts, host);
	}
	if (!hosts.n)
		return;
	doc_set(proposal, "verify", entries = doc_new_list());
	doc_push(entries, entry = doc_new_map());
	doc_set_str(entry, "check", check);
	doc_set_strs(entry, "hosts", &hosts);
}

/* Two checks can offer the same steps for a row, so `offered` has those in the menu, as JSON. */
static void offer_steps(const struct call *c, const struct snap_check *check, struct strs *offered)
{
	CLEANUP(doc_freep) struct doc *patterns = json_parse(check ? check->steps : NULL);

	for (size_t i = 0; i < doc_len(patterns); i++) {
		const struct doc *pattern = doc_at(patterns, i);
		struct doc *steps = row_steps_fill(c, pattern, check->name);
		const char *label = doc_get_str(
			doc_at(steps, 0), "title", doc_get_str(pattern, "do", doc_key(pattern, 0)));
		CLEANUP_FREE char *verb = xstrndup(label, strcspn(label, " "));
		CLEANUP(doc_freep) struct doc *proposal = doc_new_map();
		CLEANUP(buf_finish) struct buf objects = {0};
		CLEANUP_FREE char *title = NULL, *json = steps ? json_text(steps) : NULL;

		if (!steps || strs_has(offered, json)) {
			doc_free(steps);
			continue;
		}
		strs_add(offered, json);
		doc_set(proposal, "steps", steps);
		add_verify(proposal, c->app->snap, check->name);
		if (subject_is_shared(&c->subject) && doc_len(steps) > 1)
			doc_set(proposal, "steps", row_steps_merge(steps));
		add_objects(&objects, doc_get(proposal, "steps"));
		label = str_eq(verb, "up") ? "bring up" : verb;
		title = xasprintf("%s %.160s", label, buf_str(&objects));
		doc_set_str(proposal, "title", title);
		doc_set_str(proposal, "reason", PROPOSAL_NO_REASON);
		if (check->runbook) /* a destructive step cannot be approved without one */
			doc_set_str(proposal, "runbook", check->runbook);
		if (doc_len(doc_get(pattern, "accept")) > 1)
			add_entry(c->app, "a", "accept",
				"the same, even if accounts gain rights by it", proposal);
		else
			add_entry(c->app, key_of(verb), label, buf_str(&objects), proposal);
	}
}

/* ---- guests ---- */

static void offer_guest_step(
	struct app *a, const struct guest *g, const char *verb, const char *snapshot)
{
	CLEANUP(doc_freep) struct doc *proposal = doc_new_map();
	CLEANUP_FREE char *title =
		snapshot ? xasprintf("%s %s to the snapshot %s", verb, g->host->name, snapshot)
			 : xasprintf("%s %s, which is %s %s on %s", verb, g->host->name, g->kind,
				   g->vmid, g->node->name);
	struct doc *steps = doc_new_list(), *step = doc_new_map();

	guest_aim_step(step, g);
	doc_set_str(step, "do", verb);
	if (snapshot)
		doc_set_str(step, "name", snapshot);
	doc_push(steps, step);
	doc_set_str(proposal, "title", title);
	doc_set_str(proposal, "reason", PROPOSAL_NO_REASON);
	doc_set_str(proposal, "runbook", GUESTS_CHECK);
	doc_set(proposal, "steps", steps);
	add_entry(a, key_of(verb), verb, title + strlen(verb) + 1, proposal);
}

/* These steps run on the node, so they are also offered for a host that is down. */
static void offer_guest_steps(struct app *a, const struct guest *g, bool with_backups)
{
	struct value newest = values_find(g->item->values, "snapshot");
	CLEANUP_FREE char *snapshot = newest.len ? xstrndup(newest.text, newest.len) : NULL;

	if (value_has_word(values_find(g->item->values, "halted"), "stopped"))
		offer_guest_step(a, g, "start", NULL);
	if (snapshot)
		offer_guest_step(a, g, "rollback", snapshot);
	if (with_backups)
		offer_guest_step(a, g, "backup", NULL);
	if (with_backups && !g->saved)
		offer_guest_step(a, g, "schedule", NULL);
}

static void offer_confirm(struct app *a, const struct snap_host *h)
{
	CLEANUP(doc_freep) struct doc *step = doc_new_map();
	CLEANUP_FREE char *help = NULL;

	doc_set_str(step, "confirm", "guests");
	if (guests_to_confirm(a->snap))
		add_entry(a, "c", "confirm", "which guest each host is, in one list", step);
	if (!guest_is_unconfirmed(h) || guest_is_plausible(h))
		return;
	help = xasprintf("that %s is %s %s (%s) on %s", h->name, h->guest->kind, h->guest->vmid,
		h->guest->name, h->guest->node->name);
	doc_set_str(step, "host", h->name);
	add_entry(a, "i", "confirm", help, step);
}

/* ---- limits and files ---- */

static void offer_limits(const struct call *c)
{
	const char *host = c->narrowed.host;
	CLEANUP(check_limits_finish) struct check_limits limits = {0};
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP_FREE char *names = NULL;

	subject_list_hosts(&hosts, &c->narrowed);
	names = strs_join_first(&hosts, NAMED_MAX);
	app_limits(c->app, &limits, host, c->narrowed.check);
	for (const struct check_limit *l = limits.v; l && l < limits.v + limits.n; l++) {
		CLEANUP(doc_freep) struct doc *step = doc_new_map();
		const char *unit = str_eq(l->unit, "count") ? "" : l->unit;
		CLEANUP_FREE char *now =
			isnan(l->value) ? xstrdup("not set")
					: xasprintf("now %g%s%s%s", l->value, *unit ? " " : "",
						  unit, l->is_default ? ", the default" : "");
		CLEANUP_FREE char *help = xasprintf("%s (%s)", l->help, now);
		CLEANUP_FREE char *question = xasprintf("%s for %s (%s%s%s):", l->name, names,
			hosts.n > 1 ? host : "", hosts.n > 1 ? ": " : "", now);

		doc_set_str(step, "param", l->name);
		if (hosts.n > 1)
			doc_set_strs(step, "hosts", &hosts);
		else
			doc_set_str(step, "host", host);
		doc_set_str(step, "value", question); /* the user's input replaces this prompt */
		add_entry(c->app, "123456789", "limit", help, step);
	}
}

/* True if the check's reference is a list of lines. Only files can be restored. */
static bool compares_lines(struct app *a, const struct finding *f)
{
	CLEANUP_FREE char *path = f ? path_join(f->host, f->check) : NULL, *text = NULL;

	return f && a->reader && !reader_doc(a->reader, "reference", path, &text, NULL);
}

static void offer_adopt(const struct call *c)
{
	CLEANUP(doc_freep) struct doc *step = doc_new_map();
	CLEANUP_FREE char *help = xasprintf(
		"what %s has now as the reference of %s", c->finding->host, c->finding->check);

	doc_set_str(step, "adopt", c->finding->check);
	doc_set_str(step, "host", c->finding->host);
	doc_set_str(step, "reason", PROPOSAL_NO_REASON);
	add_entry(c->app, "a", "adopt", help, step);
}

static void offer_edit(const struct call *c)
{
	struct subject files = {
		.list = &rows_references, .host = c->finding->host, .check = c->finding->check};
	struct rows_input in = app_rows_input(c->app, &files);
	CLEANUP(strs_finish) struct strs names = {0};
	CLEANUP_FREE char *help = xasprintf("what %s watches on %s", files.check, files.host);

	rows_documents(&names, SUBJECT_REFERENCE, &in);
	if (names.n)
		menu_add(c->app, "", EDIT, help, EDIT);
}

/* True if the row is a host or one of its backups, and the host has repositories to restore from.
 */
static bool can_restore_backup(const struct call *c)
{
	const struct snapshot *s = c->app->snap;
	const struct snap_check *check = snapshot_check(s, c->subject.check);
	const char *host = c->subject.host;

	return host && !app_has_marks(c->app) && (!check || check->pane == PANE_BACKUPS) &&
	       (snapshot_finding(s, host, "restic") || snapshot_finding(s, host, "borg"));
}

static void offer_backups(const struct call *c)
{
	CLEANUP_FREE char *value = xasprintf(BROWSE "%s", c->subject.host);
	CLEANUP_FREE char *help =
		xasprintf("a file or directory from a backup of %s", c->subject.host);

	menu_add(c->app, "o", "restore", help, value);
}

static void on_choice(struct app *a, const char *value, const char *typed)
{
	CLEANUP(doc_freep) struct doc *proposal = json_parse(value), *number = json_parse(typed);

	if (application_choose(a, value, typed))
		return;
	if (str_eq(value, EDIT)) {
		app_act(a, DO_EDIT);
		return;
	}
	if (str_starts(value, BROWSE)) {
		change_browse_backups(a, value + strlen(BROWSE));
		return;
	}
	if (doc_get(proposal, "param") && !typed) {
		menu_ask(a, "Change a limit", doc_get_str(proposal, "value", ""), value, on_choice);
		return;
	}
	if (typed && doc_type(number) != DOC_INT && doc_type(number) != DOC_REAL) {
		app_error(a, "\"%s\" is not a number; nothing was proposed", typed);
		return;
	}
	if (typed)
		doc_set(proposal, "value", TAKE(number));
	change_propose(a, TAKE(proposal));
}

/* ---- the "propose" action ---- */

static bool has_failing_item(const struct finding *f)
{
	for (size_t i = 0; f && i < f->item_count; i++)
		if (f->items[i].state != FINDING_OK)
			return true;
	return false;
}

/* True if the "propose" key should undo the selected drift instead of opening a menu. */
static bool means_restore(const struct call *c)
{
	const struct snap_check *check = snapshot_check(c->app->snap, c->narrowed.check);
	struct list *l = app_has_marks(c->app) ? app_list(c->app) : NULL;

	for (size_t i = 0; l && i < l->row_count; i++) {
		const struct finding *f = app_finding(c->app, &list_at(l, i)->subject);

		if (list_is_marked(l, i) && (!call_has_drift(&(struct call){.finding = f}) ||
						    compares_lines(c->app, f)))
			return false;
	}
	return l || (call_has_drift(c) && !c->subject.item && !compares_lines(c->app, c->finding) &&
			    !(check && check->steps && has_failing_item(c->finding)));
}

/* True if the selected row represents a whole host rather than one of its findings. */
static bool stands_for_host(const struct call *c)
{
	if (c->subject.type == SUBJECT_LIST)
		return false;
	return !c->subject.check || (app_list(c->app) && app_list(c->app)->table.by_host);
}

static bool is_about_proposal(const struct call *c)
{
	return c->proposal && !c->subject.check && !app_has_marks(c->app);
}

static void open_propose_menu(const struct call *c)
{
	const struct snapshot *s = c->app->snap;
	const struct snap_host *h = snapshot_host(s, c->subject.host);
	bool is_one = !app_has_marks(c->app) && !subject_is_shared(&c->subject);
	CLEANUP(strs_finish) struct strs offered = {0};

	if (is_about_proposal(c) && change_can_repeat(c->proposal)) {
		change_repeat(c);
		return;
	}
	if (means_restore(c)) {
		app_open_for_targets(c, &page_restore);
		return;
	}
	menu_begin(c->app, "Propose", on_choice);
	if (guest_confirmed(h) && !h->guest->node->error && is_one)
		offer_guest_steps(c->app, h->guest,
			stands_for_host(c) || str_eq(c->subject.check, COVERAGE_CHECK));
	for (size_t i = 0; h && !h->down && i < h->finding_count; i++)
		if (stands_for_host(c) || &s->findings[h->first_finding + i] == c->finding ||
			row_steps_share_item(
				c->app, &s->findings[h->first_finding + i], &c->subject))
			offer_steps(c, s->check_of[h->first_finding + i], &offered);
	if (!subject_is_shared(&c->subject))
		application_offer(c);
	if (h && stands_for_host(c) && is_one) {
		offer_confirm(c->app, h);
		if (c->subject.type != SUBJECT_APPLICATION)
			application_offer_recover_all(c->app, h);
	}
	if (can_restore_backup(c))
		offer_backups(c);
	if (call_has_drift(c) && c->finding->state == FINDING_DRIFT && is_one &&
		compares_lines(c->app, c->finding))
		offer_adopt(c);
	if (c->finding && is_one && !stands_for_host(c) && !application_is_shown(c))
		offer_edit(c);
	if (c->finding && !app_has_marks(c->app) && application_has_limits(c) &&
		(c->subject.check || c->finding->state != FINDING_OK))
		offer_limits(c);
	if (!menu_is_open(c->app))
		app_error(c->app, app_has_marks(c->app)
					  ? "propose: no step fits all marked rows"
					  : "propose: there is nothing to propose for this row");
}

static bool host_has_steps(const struct snapshot *s, const char *host)
{
	const struct snap_host *h = snapshot_host(s, host);

	for (size_t i = 0; h && i < h->finding_count; i++) {
		const struct snap_check *check = s->check_of[h->first_finding + i];

		if (check && check->steps && !strstr(check->steps, "{item}"))
			return true;
	}
	return false;
}

static bool has_offers(const struct call *c)
{
	const struct snap_check *check = snapshot_check(c->app->snap, c->narrowed.check);
	const struct snap_host *h = snapshot_host(c->app->snap, c->subject.host);

	if (is_about_proposal(c))
		return change_can_repeat(c->proposal);
	if (guest_confirmed(h) ||
		(h && stands_for_host(c) &&
			(application_can_recover_all(c->app->snap, h) || guest_is_unconfirmed(h) ||
				guests_to_confirm(c->app->snap))))
		return true;
	return app_has_marks(c->app) || application_can_edit(c) || call_has_drift(c) ||
	       can_restore_backup(c) ||
	       (stands_for_host(c) && host_has_steps(c->app->snap, c->subject.host)) ||
	       (check && (check->steps || check->params));
}

static const char *hint(const struct call *c)
{
	if (is_about_proposal(c))
		return "try again";
	return means_restore(c) ? "restore" : "propose";
}

const struct handler do_propose = {.run = open_propose_menu, .offered = has_offers, .hint = hint};
