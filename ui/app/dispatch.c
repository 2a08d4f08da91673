/* Actions: which of them work now, and what those do that do not belong to a single page. */
#include "config.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/strs.h"
#include "codec/doc.h"
#include "ui/app/app.h"
#include "ui/rows/auto.h"

/* ---- what works now ---- */

unsigned app_contexts(struct app *a)
{
	const struct subject *s = app_subject(a);
	unsigned contexts = app_top(a)->class->contexts;

	if (contexts & IN_DIALOG)
		return contexts;
	contexts |= IN_ANY;
	if (!app_top(a)->class->list)
		return contexts;
	if (str_eq(s->kind, rows_enrol.name))
		return contexts | IN_ENROL;
	if (str_eq(s->kind, "silence"))
		return contexts | IN_SILENCE;
	if (str_eq(s->kind, rows_fleet.name))
		contexts |= IN_OUTAGE;
	if (s->host || str_eq(s->kind, "condition"))
		contexts |= IN_FINDING;
	if (s->proposal)
		contexts |= IN_PROPOSAL;
	if (str_eq(s->kind, "commit"))
		contexts |= IN_COMMIT;
	return contexts;
}

const char *app_forbidden(struct app *a, enum action_id action)
{
	if (action == DO_SAVE && a->spec->read_only)
		return "a read-only cockpit writes no files";
	if (action == DO_SHELL) /* it is needed most when the server is down */
		return app_may_not_run(a);
	if (action_table[action].role == ROLE_VIEWER)
		return NULL;
	if (a->spec->read_only)
		return "this cockpit is read-only";
	if (a->snap->hosts_pending && action != DO_FREEZE && action != DO_STOP_AUTO &&
		action != DO_CONFIRM)
		return "still reading the findings";
	if (a->joining)
		return "still connecting to the server";
	if (!a->client)
		return "not connected to a server";
	return a->role == ROLE_OPERATOR ? NULL : "only an operator may do that";
}

static bool has_drift(const struct finding *f)
{
	return f && f->condition != CONDITION_CHECKING &&
	       (f->state == FINDING_DRIFT || f->differs || f->added || f->removed);
}

static bool has_look(const struct snapshot *s, const struct finding *f)
{
	const struct snap_check *c = f ? snapshot_check(s, f->check) : NULL;

	return c && c->has_look;
}

bool app_offers(struct app *a, enum action_id action)
{
	const struct open_page *top = app_top(a);
	const struct subject *s = app_subject(a);
	const struct snap_proposal *p =
		s->proposal ? snapshot_proposal(a->snap, s->proposal) : NULL;
	const struct finding *f = app_finding(a, s);

	if (top->class->offers && !top->class->offers(top->state, action))
		return false;
	switch ((int)action) {
	case DO_OPEN:
		return !top->class->list || s->host || s->proposal || s->kind;
	case DO_ENROL:
		return rows_enrol_hosts(NULL, a->snap, s) > 0;
	case DO_DIFF:
		return has_drift(f);
	case DO_ADOPT:
		return app_has_marks(a) || !f || has_drift(f) ||
		       f->condition == CONDITION_NO_REFERENCE;
	case DO_LOOK:
		return has_look(a->snap, f);
	case DO_SHELL:
		return s->host && !s->alike;
	case DO_EDIT:
		return app_document(a) || (!top->class->list && has_drift(f));
	case DO_ACK:
		return app_has_marks(a) || !f || (finding_state_stands(f->state) && !f->expired);
	case DO_NEWS:
		return a->visit.news.n;
	case DO_PUT_BACK:
		return app_has_marks(a) || has_drift(f);
	case DO_UNDO:
		return p ? p->state == PROPOSAL_COMMITTED : str_eq(s->kind, "commit");
	case DO_BACK:
		return a->page_count > 1;
	case DO_CLOSE:
		return a->page_count == 1;
	case DO_REVIEW:
		return p;
	case DO_COMMIT_AGAIN:
		return p && p->unrecorded;
	case DO_RECONCILE:
		return p && (p->state == PROPOSAL_HELD || p->state == PROPOSAL_INTERRUPTED);
	case DO_REJECT:
		return !p || p->state == PROPOSAL_PROPOSED || p->state == PROPOSAL_OUTDATED;
	default:
		return true;
	}
}

/* ---- opening what is selected ---- */

void app_open_host(struct app *a, const char *host)
{
	app_open(a, &page_list, &(struct subject){.kind = rows_findings.name, .host = host});
}

static void open_runbook(struct app *a, const struct subject *s)
{
	const struct snap_proposal *p =
		s->proposal ? snapshot_proposal(a->snap, s->proposal) : NULL;
	struct targets t = {0};
	const struct snap_check *c;
	const char *name;
	CLEANUP_FREE char *hosts = NULL;

	if (!p && s->host && !app_targets(a, s, &t))
		return;
	c = t.check || s->check ? snapshot_check(a->snap, t.check ? t.check : s->check) : NULL;
	name = p ? p->runbook : c ? c->runbook : NULL;
	hosts = strs_join(&t.hosts, " ");
	if (t.mixed && app_has_marks(a))
		app_error(a, "runbook: select findings of one check");
	else if (str_empty(name))
		app_info(a, "there is no runbook for this");
	else
		app_open(a, &page_runbook,
			&(struct subject){.kind = "runbook",
				.name = name,
				.hosts = hosts,
				.proposal = s->proposal});
	strs_finish(&t.hosts);
}

static void open_subject(struct app *a, const struct subject *s)
{
	if (s->proposal)
		app_open_proposal(a, s);
	else if (str_eq(s->kind, "commit"))
		app_open(a, &page_commit, s);
	else if (str_eq(s->kind, "silence"))
		app_open(a, &page_list,
			&(struct subject){
				.kind = rows_findings.name, .host = s->host, .check = s->check});
	else if (str_eq(s->kind, "check"))
		app_open(a, &page_list,
			&(struct subject){.kind = rows_findings.name, .check = s->name});
	else if (str_eq(s->kind, "condition") || str_eq(s->kind, rows_fleet.name) ||
		 str_eq(s->kind, rows_proposals.name))
		app_open(a, &page_list, s);
	else if (str_eq(s->kind, rows_enrol.name))
		app_open_host(a, s->host);
	else if (str_eq(s->kind, rows_auto.name))
		app_open(a, s->name ? &page_auto : &page_list, s);
	else if (s->kind)
		app_open(a, str_eq(s->kind, "runbook") ? &page_runbook : &page_doc, s);
	else if (s->host && s->check)
		app_open(a, s->alike ? &page_alike : &page_finding, s);
	else if (s->host)
		app_open_host(a, s->host);
}

/* ---- actions ---- */

static void sweep_done(
	struct app *a, void *state, const struct doc *result, const struct err *error)
{
	long long hosts = doc_get_int(result, "hosts", 0);

	(void)state;
	if (error)
		app_error(a, "sweep: %s", error->msg);
	else
		app_info(a, "checked %lld host%s", hosts, hosts == 1 ? "" : "s");
}

/* Sweep the marked or selected hosts, or all if `s` is NULL. */
static void sweep(struct app *a, const struct subject *s)
{
	struct targets t = {0};
	struct doc *args;
	CLEANUP_FREE char *names = NULL;
	char key[32];

	if (s && !app_targets(a, s, &t))
		return;
	args = doc_new_map();
	if (s)
		doc_set_strs(args, "hosts", &t.hosts);
	names = strs_join(&t.hosts, " ");
	keymap_key(&a->keymap, DO_CANCEL, key, sizeof key);
	app_info(a, "checking %s ... (%s cancels)", s ? names : "all hosts", key);
	strs_finish(&t.hosts);
	app_request(a, REQUEST_SWEEP, args, NULL, sweep_done);
}

static void cancelled(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	(void)state;
	(void)result;
	app_info(a, "%s", error ? error->msg : "the sweep is cancelled");
}

/* Open the page that adopts or puts back. Its hosts are fixed from here on. */
static void mend(struct app *a, const struct page_class *page, const struct subject *s)
{
	struct targets t;
	CLEANUP_FREE char *hosts = NULL;

	if (!app_targets(a, s, &t))
		return;
	hosts = strs_join(&t.hosts, " ");
	if (t.mixed)
		app_error(a, "%s: select findings of one check", page->name);
	else
		app_open(a, page, &(struct subject){.hosts = hosts, .check = t.check});
	strs_finish(&t.hosts);
}

static void start_prompt(struct app *a, enum prompt prompt)
{
	const struct filter *f = app_filter(a);

	a->prompt = prompt;
	a->history_at = a->history.n;
	field_set(&a->input, "");
	if (prompt == PROMPT_FILTER && f) {
		free(a->old_filter);
		a->old_filter = xstrdup(f->text);
		field_set(&a->input, f->text);
	}
}

static void redraw(struct app *a)
{
	a->term->ops->redraw(a->term);
	canvas_resize(&a->shown, 1, 1);
	app_dirty(a);
}

void app_suspend(struct app *a)
{
	sigset_t stop, old;

	if (a->term->fd < 0)
		return;
	a->term->ops->suspend(a->term);
	/* Let the default action stop us: the kernel ignores it if no shell could continue us. */
	sigemptyset(&stop);
	sigaddset(&stop, SIGTSTP);
	kill(0, SIGTSTP);
	sigprocmask(SIG_UNBLOCK, &stop, &old);
	sigprocmask(SIG_SETMASK, &old, NULL);
	a->term->ops->resume(a->term);
	app_resize(a);
	redraw(a);
}

/* Commit again or close a change: on the page that shows what was done. */
static void act_on_progress(struct app *a, enum action_id action, const struct subject *s)
{
	if (!app_offers(a, action)) {
		app_error(
			a, action == DO_RECONCILE
				   ? "only a held or interrupted change can be closed"
				   : "only a change that is not in git yet can be committed again");
		return;
	}
	open_subject(a, s);
	app_act(a, action);
}

/* A host or finding leads to the enrol page first, since other hosts are likely to need it too. */
static void enrol(struct app *a, const struct subject *s)
{
	CLEANUP(strs_finish) struct strs hosts = {0};
	struct list *l;

	if (s->kind && rows_enrol_hosts(&hosts, a->snap, s)) {
		app_enrol(a, &hosts);
	} else {
		CLEANUP_FREE char *host = xstrdup(s->host);

		app_open(a, &page_list, &(struct subject){.kind = rows_enrol.name});
		l = app_top(a)->class == &page_list ? page_list.list(app_top(a)->state) : NULL;
		if (l && host && list_find(l, host) < l->row_count)
			list_move(l, (long)list_find(l, host));
	}
}

/* The dialog opens on the finding's page, where the answer will appear. */
static void ask_agent(struct app *a, const struct finding *f)
{
	struct subject about;

	if (!f) {
		app_error(a, "ask: select a finding");
		return;
	}
	about = (struct subject){.host = f->host, .check = f->check};
	if (app_top(a)->class != &page_finding)
		app_open(a, &page_finding, &about);
	about.kind = "ask";
	app_open(a, &page_reason, &about);
}

static void act_on_subject(struct app *a, enum action_id action, const struct subject *s)
{
	switch ((int)action) {
	case DO_DIFF:
		app_open(a, &page_diff, s);
		break;
	case DO_RUNBOOK:
		open_runbook(a, s);
		break;
	case DO_LOOK:
		app_open(a, &page_look, s);
		break;
	case DO_ASK:
		ask_agent(a, app_finding(a, s));
		break;
	case DO_RAW:
		app_open(a, &page_raw, s);
		break;
	case DO_HISTORY:
		app_open(a, &page_list,
			&(struct subject){
				.kind = rows_history.name, .host = s->host, .check = s->check});
		break;
	case DO_PUT_BACK:
		if (app_offers(a, action))
			mend(a, &page_put_back, s);
		else
			app_error(a, "put back: select a finding that has drift");
		break;
	case DO_ADOPT:
		if (str_eq(s->kind, "condition") && !app_has_marks(a))
			app_open(a, &page_adopt, s);
		else
			mend(a, &page_adopt, s);
		break;
	case DO_UNDO:
		if (app_offers(a, action))
			app_open(a, &page_undo, s);
		else
			app_error(a, "undo: select a committed change");
		break;
	case DO_ENROL:
		enrol(a, s);
		break;
	case DO_SWEEP_HOST:
		sweep(a, s);
		break;
	case DO_REVIEW:
		if (s->proposal)
			app_open(a, &page_review, s);
		break;
	case DO_COMMIT_AGAIN:
	case DO_RECONCILE:
		act_on_progress(a, action, s);
		break;
	default:
		break;
	}
}

/* Handle an action that needs no subject; false if it needs one. */
static bool act_anywhere(struct app *a, enum action_id action)
{
	switch ((int)action) {
	case DO_SWEEP:
		sweep(a, NULL);
		return true;
	case DO_STOP_AUTO:
		app_open(a, &page_reason, &(struct subject){.kind = "stop-auto"});
		return true;
	case DO_FREEZE:
		app_open(a, &page_reason,
			&(struct subject){.kind = a->snap->frozen ? "unfreeze" : "freeze"});
		return true;
	case DO_NEWS:
		app_open(a, &page_list, &(struct subject){.kind = rows_news.name});
		return true;
	case DO_INCOMING:
		app_open(a, &page_incoming, NULL);
		return true;
	case DO_FILTER:
	case DO_COMMAND:
		start_prompt(a, action == DO_FILTER ? PROMPT_FILTER : PROMPT_COMMAND);
		return true;
	case DO_HELP:
		app_open(a, &page_help, NULL);
		return true;
	case DO_REDRAW:
		redraw(a);
		return true;
	case DO_SUSPEND:
		app_suspend(a);
		return true;
	case DO_BACK:
	case DO_LEAVE:
		app_back(a);
		return true;
	case DO_CLOSE:
		a->quit |= a->page_count == 1;
		app_back(a);
		return true;
	case DO_QUIT:
		a->quit = true;
		return true;
	default:
		return false;
	}
}

/* Handle an action that works on whatever is shown; false for others. */
static bool act_on_view(struct app *a, enum action_id action)
{
	switch ((int)action) {
	case DO_SHELL:
		app_shell(a, app_subject(a));
		return true;
	case DO_EDIT:
		app_edit(a);
		return true;
	case DO_COPY:
		app_copy(a);
		return true;
	case DO_SAVE:
		start_prompt(a, PROMPT_COMMAND);
		field_set(&a->input, "save ");
		return true;
	case DO_HOLD:
		app_hold(a, !a->held_ms);
		return true;
	case DO_CANCEL:
		app_request(a, REQUEST_CANCEL, doc_new_map(), NULL, cancelled);
		return true;
	case DO_EARLIER:
	case DO_LATER:
		app_travel(a, action == DO_LATER);
		return true;
	default:
		return app_mark(a, action) || app_arrange(a, action);
	}
}

static bool act_on_list(struct open_page *top, enum action_id action)
{
	struct list *l = top->class->list ? top->class->list(top->state) : NULL;
	int page = l && l->height > 1 ? l->height - 1 : 1;

	if (!l)
		return false;
	switch ((int)action) {
	case DO_UP:
	case DO_DOWN:
		list_move(l, action == DO_UP ? -1 : 1);
		return true;
	case DO_PAGE_UP:
	case DO_PAGE_DOWN:
		list_move(l, action == DO_PAGE_UP ? -page : page);
		return true;
	case DO_TOP:
	case DO_BOTTOM:
		list_to(l, action == DO_BOTTOM);
		return true;
	default:
		return false;
	}
}

void app_act(struct app *a, enum action_id action)
{
	struct open_page *top = app_top(a);
	const char *why = app_forbidden(a, action);
	struct subject s;

	visit_touch(&a->visit, app_now(a));
	app_dirty(a);
	if (why) {
		app_error(a, "%s: %s", action_table[action].name, why);
		return;
	}
	if (action == DO_READ_ON)
		action = DO_PAGE_DOWN;
	if (action_table[action].role != ROLE_VIEWER) /* decide on the current state */
		app_hold(a, false);
	app_note_view(a);
	if (act_on_view(a, action) || (top->class->act && top->class->act(a, top->state, action)) ||
		act_anywhere(a, action))
		return;
	if (act_on_list(top, action)) {
		app_extend_range(a);
		return;
	}
	s = *app_subject(a);
	if (action == DO_OPEN) {
		open_subject(a, &s);
		return;
	}
	if (app_silence(a, action, &s))
		return;
	if (!s.check && app_finding(a, &s))
		s.check = app_finding(a, &s)->check;
	act_on_subject(a, action, &s);
}
