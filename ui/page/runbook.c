/* A runbook: tick its steps, propose their commands, and follow its links. */
#include "config.h"

#include "base/mem.h"
#include "ui/app/app.h"
#include "ui/page/runbook_pane.h"

struct runbook_page {
	struct subject about;	 /* with the hosts or the proposal that it was opened for */
	struct subject document; /* without them; borrows from `about` */
	struct runbook_pane pane;
};

static void refresh(struct app *a, void *state)
{
	struct runbook_page *p = state;

	runbook_pane_load(&p->pane, a, p->about.name, &p->about);
}

static void *open_runbook(struct app *a, const struct subject *subject)
{
	struct runbook_page *p = xcalloc(1, sizeof *p);

	subject_copy(&p->about, subject);
	p->document = (struct subject){.kind = "runbook", .name = p->about.name};
	refresh(a, p);
	return p;
}

static void close_runbook(void *state)
{
	CLEANUP_FREE struct runbook_page *p = state;

	subject_finish(&p->about);
	runbook_pane_finish(&p->pane);
}

static void draw_runbook(struct app *a, void *state, struct draw *d, struct rect at)
{
	runbook_pane_draw(&((struct runbook_page *)state)->pane, a, d, at, true);
}

/* Why the action does nothing here; NULL if it works. */
static const char *obstacle(const struct runbook_pane *pane, enum action_id action)
{
	const struct runbook_entry *entry = runbook_pane_entry(pane);

	if (action == DO_NEXT_STEP && !pane->book.entry_count)
		return "this runbook has no steps or links";
	if (action == DO_OPEN && !(entry && entry->link))
		return "select a link to another runbook first";
	if (action != DO_TICK && action != DO_PROPOSE_STEP)
		return NULL;
	if (action == DO_TICK ? !pane->scope.n : !pane->hosts.n)
		return "open the runbook from a finding first, so that it is about a host";
	if (!entry || !entry->step)
		return "select a step first";
	return action == DO_TICK || entry->commands ? NULL : "this step has no commands for a host";
}

static bool offers(void *state, enum action_id action)
{
	return !obstacle(&((struct runbook_page *)state)->pane, action);
}

static bool act(struct app *a, void *state, enum action_id action)
{
	struct runbook_page *p = state;
	const struct runbook_entry *entry = runbook_pane_entry(&p->pane);
	const char *why = obstacle(&p->pane, action);
	struct subject next = p->about;

	if (why) {
		app_info(a, "%s", why);
	} else if (action == DO_NEXT_STEP || action == DO_PREVIOUS_STEP) {
		runbook_pane_move(&p->pane, action == DO_NEXT_STEP);
	} else if (action == DO_TICK) {
		ticks_toggle(&a->ticks, p->pane.name, &p->pane.scope, entry->step);
	} else if (action == DO_PROPOSE_STEP) {
		step_open(a, &p->pane);
	} else if (action == DO_OPEN) {
		next.name = entry->link;
		app_open(a, &page_runbook, &next);
	} else {
		return text_act(&p->pane.text, action);
	}
	return true;
}

static const struct subject *subject_of(void *state)
{
	return &((struct runbook_page *)state)->document;
}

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
	.open = open_runbook,
	.close = close_runbook,
	.draw = draw_runbook,
	.act = act,
	.offers = offers,
	.refresh = refresh,
	.subject = subject_of,
	.crumb = crumb,
	.status = status,
};
