#include "config.h"

#include "ui/app/dispatch.h"

#include "ui/app/lend_terminal.h"
#include "ui/app/selection.h"
#include "ui/app/trail.h"
#include "ui/app/watch_store.h"

const struct handler by_page = {0};

static const struct handler *const handlers[DO_COUNT] = {
#define X(id, name, keys, contexts, access, handler, ...) [DO_##id] = &handler,
	ACTIONS(X)
#undef X
};

unsigned app_contexts(struct app *a)
{
	const struct subject *s = app_subject(a);
	const struct subject_row *type = &subject_table[s->type];
	unsigned contexts = app_top(a)->class->contexts;

	if (contexts & IN_DIALOG)
		return contexts;
	contexts |= IN_ANY;
	if (!app_list(a))
		return contexts;
	if (app_top(a)->about.list == &rows_applications)
		contexts |= IN_APPLICATIONS;
	if (s->host && !type->exclusive)
		contexts |= IN_FINDING;
	if (s->proposal && !type->exclusive)
		contexts |= IN_PROPOSAL;
	return contexts | type->contexts;
}

const char *app_forbidden(struct app *a, enum action_id action)
{
	enum access access = action_table[action].access;

	if (access == ACCESS_SAVE && a->spec->read_only)
		return "a read-only cockpit writes no files";
	if (access == ACCESS_VIEW || access == ACCESS_SAVE)
		return NULL;
	/* In the view of all sites, each site enforces roles itself. */
	if (access == ACCESS_RUN || a->snap->mirror)
		return app_may_not_run(a);
	if (a->spec->read_only)
		return "this cockpit is read-only";
	if (access == ACCESS_CHANGE && a->snap->hosts_pending)
		return "still reading the findings";
	if (a->server.joining)
		return "still connecting to the server";
	if (!a->server.connected)
		return "not connected to a server";
	return a->server.role == ROLE_OPERATOR ? NULL : "only an operator may do that";
}

static struct call call_for(struct app *a, enum action_id action)
{
	const struct subject *s = app_subject(a);
	struct call c = {.app = a,
		.action = action,
		.state = app_top(a)->state,
		.subject = *s,
		.narrowed = *s,
		.finding = app_finding(a, s),
		.proposal = s->proposal ? snapshot_proposal(a->snap, s->proposal) : NULL};

	if (!s->check && c.finding)
		c.narrowed.check = c.finding->check;
	return c;
}

static const struct page_action *page_row(const struct call *c)
{
	for (const struct page_action *r = app_top(c->app)->class->actions;
		r && (r->run || r->offered); r++)
		if (r->action == c->action)
			return r;
	return NULL;
}

static bool is_offered(const struct call *c)
{
	const struct handler *handler = handlers[c->action];
	const struct page_action *row = page_row(c);

	if (row ? row->offered && !row->offered(c) : handler == &by_page)
		return false;
	return !handler->offered || handler->offered(c);
}

bool app_offers(struct app *a, enum action_id action)
{
	struct call c = call_for(a, action);

	return is_offered(&c);
}

const char *app_hint(struct app *a, enum action_id action)
{
	struct call c = call_for(a, action);
	const struct open_page *top = app_top(a);
	const char *usual =
		handlers[action]->hint ? handlers[action]->hint(&c) : action_table[action].hint;

	return top->class->hint ? top->class->hint(top->state, action, usual) : usual;
}

void app_act(struct app *a, enum action_id action)
{
	const struct handler *handler = handlers[action];
	enum access access = action_table[action].access;
	const char *why = app_forbidden(a, action);
	struct call c = call_for(a, action);
	const struct page_action *row = page_row(&c);

	visit_touch(&a->visit, app_now(a));
	app_dirty(a);
	if (why) {
		app_error(a, "%s: %s", action_table[action].name, why);
		return;
	}
	if (access != ACCESS_VIEW && access != ACCESS_SAVE) /* never act on a paused screen */
		watch_pause(a, false);
	trail_note(a);
	if (handler->refusal && !is_offered(&c))
		app_error(a, "%s", handler->refusal);
	else if (a->snap->mirror && a->divert(&c))
		return;
	else if (row && row->run)
		row->run(&c);
	else if (handler->run)
		handler->run(&c);
	a->quit |= (action == DO_BACK || action == DO_CLOSE) && a->page_count < a->exit_depth;
}
