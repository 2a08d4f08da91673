/* The runbook page, where the operator ticks steps, proposes commands and follows links. */
#include "config.h"

#include "ui/app/selection.h"
#include "ui/page/page.h"
#include "ui/page/runbook_pane.h"

struct runbook_page {
	struct subject about; /* the runbook, and the hosts or proposal it was opened for */
	struct runbook_pane pane;
};

static void refresh(struct app *a, void *state)
{
	struct runbook_page *p = state;

	runbook_pane_load(&p->pane, a, p->about.name, &p->about);
}

static void open_runbook(struct app *a, void *state, const struct subject *subject)
{
	struct runbook_page *p = state;

	p->about = *subject;
	refresh(a, p);
}

static void close_runbook(void *state)
{
	struct runbook_page *p = state;

	runbook_pane_finish(&p->pane);
}

static void draw_runbook(struct app *a, void *state, struct draw *d, struct rect at)
{
	runbook_pane_draw(&((struct runbook_page *)state)->pane, a, d, at, true);
}

/* Return why the action is unavailable in this runbook, or NULL if the action is available. */
static const char *obstacle(const struct runbook_pane *pane, enum action_id action)
{
	const struct runbook_entry *entry = runbook_pane_entry(pane);

	if (action == DO_NEXT_STEP && !pane->book.entry_count)
		return "this runbook has no steps or links";
	if (action == DO_OPEN && !(entry && entry->link))
		return "select a link to another runbook first";
	if (action != DO_TICK && action != DO_PROPOSE_STEP)
		return NULL;
	if (action == DO_TICK && !pane->scope.n)
		return "open the runbook from a finding first, so that it is about a host";
	if (!entry || !(entry->step || (action == DO_PROPOSE_STEP && entry->commands)))
		return "select a step first";
	return action == DO_TICK || entry->commands ? NULL : "this step has no commands for a host";
}

static bool is_possible(const struct call *c)
{
	return !obstacle(&((struct runbook_page *)c->state)->pane, c->action);
}

struct runbook_pane *page_runbook_for(const struct call *c)
{
	struct runbook_page *p = c->state;

	if (app_top(c->app)->class != &page_runbook)
		return NULL;
	if (is_possible(c))
		return &p->pane;
	app_info(c->app, "%s", obstacle(&p->pane, c->action));
	return NULL;
}

static void move(const struct call *c)
{
	struct runbook_pane *pane = page_runbook_for(c);

	if (pane)
		runbook_pane_move(pane, c->action == DO_NEXT_STEP);
}

static void tick(const struct call *c)
{
	struct runbook_pane *pane = page_runbook_for(c);
	const struct runbook_entry *entry = pane ? runbook_pane_entry(pane) : NULL;

	if (entry)
		checklist_toggle(&c->app->checklist, pane->name, &pane->scope, entry->step);
}

static void follow_link(const struct call *c)
{
	struct runbook_page *p = c->state;
	const struct runbook_entry *entry = runbook_pane_entry(&p->pane);
	struct subject next = p->about;

	if (!page_runbook_for(c))
		return;
	next.name = entry->link;
	app_open(c->app, &page_runbook, &next);
}

static const struct page_action actions[] = {
	{DO_NEXT_STEP, move, is_possible},
	{DO_PREVIOUS_STEP, move, NULL},
	{DO_TICK, tick, is_possible},
	{DO_PROPOSE_STEP, NULL, is_possible},
	{DO_OPEN, follow_link, is_possible},
	{0},
};

static void crumb(void *state, struct buf *out)
{
	buf_addf(out, "runbook %s", ((const struct runbook_page *)state)->about.name);
}

static void status(struct app *a, void *state, struct buf *out)
{
	const struct runbook_page *p = state;
	const struct runbook_entry *entry = runbook_pane_entry(&p->pane);
	size_t n = runbook_pane_ticked(&p->pane, a, NULL);

	if (entry && entry->link)
		buf_addf(out, "links to the runbook %s", entry->link);
	else if (n)
		buf_addf(out, "%zu step%s ticked, for the commit when you approve or adopt", n,
			n == 1 ? "" : "s");
}

const struct page_class page_runbook = {
	.name = "runbook",
	.contexts = IN_TEXT | IN_RUNBOOK,
	.actions = actions,
	.can_reopen = true,
	.size = sizeof(struct runbook_page),
	.open = open_runbook,
	.close = close_runbook,
	.draw = draw_runbook,
	.refresh = refresh,
	.crumb = crumb,
	.status = status,
};

static void open_for_selection(const struct call *call)
{
	struct app *a = call->app;
	const struct subject *s = &call->narrowed;
	const struct snap_proposal *p = call->proposal;
	CLEANUP(targets_finish) struct targets t = {0};
	CLEANUP_FREE char *hosts = NULL;
	const struct snap_check *c;
	const char *name;

	if (!p && s->host && !app_targets(a, s, &t))
		return;
	c = t.check || s->check ? snapshot_check(a->snap, t.check ? t.check : s->check) : NULL;
	name = p ? p->runbook : c ? c->runbook : NULL;
	hosts = strs_join(&t.hosts, " ");
	if (t.mixed && app_has_marks(a))
		app_error(a, "runbook: select findings of one check");
	else if (str_empty(name))
		app_info(a, "there is no runbook for this selection");
	else
		app_open(a, &page_runbook,
			&(struct subject){.type = SUBJECT_RUNBOOK,
				.name = name,
				.hosts = hosts,
				.proposal = s->proposal});
}

const struct handler do_runbook = {.run = open_for_selection};
