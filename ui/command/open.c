/* What Enter opens for each type of row. */
#include "config.h"

#include "ui/app/dispatch.h"
#include "model/pending_decisions.h"
#include "ui/change/change.h"
#include "ui/page/page.h"

/* The page that Enter opens for each type of row. Other types open a list of findings. */
static const struct page_class *const pages[SUBJECT_TYPE_COUNT] = {
	[SUBJECT_LIST] = &page_list,
	[SUBJECT_UPDATES] = &page_list,
	[SUBJECT_OUTAGE] = &page_list,
	[SUBJECT_CONDITION] = &page_list,
	[SUBJECT_APPLICATION] = &page_application,
	[SUBJECT_COMMIT] = &page_commit,
	[SUBJECT_REFERENCE] = &page_doc,
	[SUBJECT_RUNBOOK] = &page_runbook,
	[SUBJECT_NOTE] = &page_doc,
	[SUBJECT_POLICY_FILE] = &page_doc,
	[SUBJECT_FLEET_FILE] = &page_doc,
};

static bool has_subject(const struct subject *s)
{
	return s->host || s->proposal || s->type != SUBJECT_PLAIN;
}

static void open_subject(const struct call *c)
{
	const struct subject *s = &c->subject;

	if (s->type == SUBJECT_PLAIN && app_list(c->app) && page_open_application(c->app, s))
		return;
	if (s->list && s->hosts)
		app_open(c->app, &page_list, &(struct subject){.list = s->list, .name = s->name});
	else if (s->type == SUBJECT_AUTO_RULE || str_eq(s->proposal, PENDING_HOSTS))
		app_act(c->app, DO_REVIEW);
	else if (s->proposal)
		change_open_proposal(c->app, s);
	else if (s->type == SUBJECT_METRIC)
		app_act(c->app, DO_GRAPH);
	else if (s->type == SUBJECT_RIGHTS)
		app_act(c->app, DO_RIGHTS);
	else if (pages[s->type])
		app_open(c->app, pages[s->type], s);
	else if (s->type == SUBJECT_PLAIN && s->host && s->check)
		app_open(c->app, s->drift_group ? &page_drift_group : &page_finding, s);
	else if (s->host && !s->check && !s->list)
		app_open(c->app, &page_host, s);
	else if (has_subject(s))
		page_open_list(c->app, &rows_findings, s->host,
			s->type == SUBJECT_CHECK ? s->name : s->check);
}

static bool can_open(const struct call *c)
{
	return !app_list(c->app) || has_subject(&c->subject) ||
	       (app_top(c->app)->class->contexts & IN_BACKUP);
}

const struct handler do_open = {.run = open_subject, .offered = can_open};
