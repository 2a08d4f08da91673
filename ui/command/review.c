/* The keys that open the review of something that waits for a decision, or cancel an approval. */
#include "config.h"

#include "base/codec/doc.h"
#include "base/groups.h"
#include "base/mem.h"
#include "model/finding/values.h"
#include "model/pending_decisions.h"
#include "ui/app/connection.h"
#include "ui/app/menu.h"
#include "ui/app/pty.h"
#include "ui/app/selection.h"
#include "ui/change/change.h"
#include "ui/change/review.h"

#define MEMBERS_NAMED 6

static void on_rule_proposed(
	struct app *a, void *state, const struct doc *result, const struct err *error)
{
	if (error) {
		app_error(a, "%s", error->msg);
	} else if (app_top(a)->state == state) {
		app_open(a, &page_review,
			&(struct subject){.proposal = doc_get_str(result, "id", "")});
		review_current(a)->tentative = true;
	}
}

/* Propose to start or renew an auto rule, and open that proposal. */
static void review_auto_rule(struct app *a, const char *name)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "id", name);
	app_request(a, REQUEST_ADD_AUTO, args, NULL, on_rule_proposed);
}

/* Return the object of the auto rule for the selected update. It is empty for other rows. */
static struct value rule_of(const struct call *c)
{
	for (size_t i = 0; c->finding && i < c->finding->item_count; i++)
		if (str_eq(c->finding->items[i].name, c->subject.item))
			return values_find(c->finding->items[i].values, "rule");
	return (struct value){0};
}

static bool has_rule(const struct call *c)
{
	return rule_of(c).len;
}

static void on_rule_chosen(struct app *a, const char *name, const char *)
{
	review_auto_rule(a, name);
}

/* Offer each group that has several of these hosts, with all of its members. */
static void offer_groups(struct app *a, struct value rule, const struct strs *hosts)
{
	CLEANUP(groups_finish) struct groups all = {};

	for (size_t i = 0; i < a->snap->host_count; i++)
		for (size_t k = 0; k < a->snap->hosts[i].groups.n; k++)
			groups_add(&all, a->snap->hosts[i].groups.v[k], a->snap->hosts[i].name);
	for (size_t i = 0; i < all.n; i++) {
		CLEANUP_FREE char *members = strs_join_first(&all.names[i], MEMBERS_NAMED);
		CLEANUP_FREE char *help = xasprintf("the group: %s", members);
		CLEANUP_FREE char *name =
			xasprintf("%.*s@%s", (int)rule.len, rule.text, all.texts.v[i]);
		size_t shared = 0;

		for (size_t k = 0; k < hosts->n; k++)
			shared += strs_has(&all.names[i], hosts->v[k]);
		if (shared > 1)
			menu_add(a, "", all.texts.v[i], help, name);
	}
}

/* A rule is for one host or one group, so ask which if several hosts share the row. */
static void automate(const struct call *c)
{
	CLEANUP(strs_finish) struct strs hosts = {};
	struct value rule = rule_of(c);

	subject_list_hosts(&hosts, &c->subject);
	if (hosts.n > 1) {
		menu_begin(
			c->app, "Automate for a group of fleet.yml, or one host", on_rule_chosen);
		offer_groups(c->app, rule, &hosts);
	}
	for (size_t i = 0; i < hosts.n; i++) {
		CLEANUP_FREE char *name =
			xasprintf("%.*s@host:%s", (int)rule.len, rule.text, hosts.v[i]);

		if (hosts.n > 1)
			menu_add(c->app, "", hosts.v[i], "only this host", name);
		else
			review_auto_rule(c->app, name);
	}
}

const struct handler do_automate = {
	.run = automate, .offered = has_rule, .refusal = "select an update in :updates"};

/* List the proposals of the marked rows, or else that of the selected row. */
static void list_selected(struct strs *ids, const struct call *c)
{
	struct list *l = app_has_marks(c->app) ? app_list(c->app) : NULL;

	for (size_t i = 0; i < (l ? l->row_count : 1); i++) {
		const struct subject *s;

		if (l && !list_is_marked(l, i))
			continue;
		s = l ? &list_at(l, i)->subject : &c->subject;
		if (s->proposal || s->type == SUBJECT_UPDATES)
			strs_add_once(ids, s->proposal ? s->proposal : PENDING_UPDATES);
	}
}

/* Bring the hosts up to date whose enrolment is old. */
static void review_hosts(struct app *a)
{
	CLEANUP(strs_finish) struct strs args = {0};

	strs_split(&args, "proposal review " PENDING_HOSTS, ' ');
	pty_run_opsdeck(a, "bring hosts up to date", &args);
}

static void review_updates(const struct call *c)
{
	CLEANUP(strs_finish) struct strs ids = {0};

	strs_add(&ids, PENDING_UPDATES);
	change_review_set(c->app, &ids);
}

/* The key works everywhere, but the footer names it only beside an update. */
static const char *updates_hint(const struct call *c)
{
	return c->proposal && pending_is_update(c->proposal) && app_list(c->app) ? "review all"
										 : NULL;
}

const struct handler do_review_updates = {.run = review_updates, .hint = updates_hint};

static void review_selected(const struct call *c)
{
	const struct snap_proposal *remedy = rows_remedy(c->app->snap, c->finding);
	CLEANUP(strs_finish) struct strs ids = {0};

	list_selected(&ids, c);
	if (ids.n > 1 || strs_has(&ids, PENDING_UPDATES)) {
		app_unmark(c->app);
		change_review_set(c->app, &ids);
		return;
	}
	if (strs_has(&ids, PENDING_HOSTS))
		review_hosts(c->app);
	else if (ids.n && app_has_marks(c->app))
		change_open_proposal(c->app, &(struct subject){.proposal = ids.v[0]});
	/* Let the proposal's state choose the page: an interrupted change shows its progress. */
	else if (c->proposal && proposal_state_waits(c->proposal->state) && app_list(c->app))
		change_open_proposal(c->app, &c->subject);
	else if (c->subject.proposal)
		app_open(c->app, &page_review, &c->subject);
	else if (c->subject.type == SUBJECT_AUTO_RULE)
		review_auto_rule(c->app, c->subject.name);
	else if (remedy)
		app_open(c->app, &page_review, &(struct subject){.proposal = remedy->id});
}

/* The page of a set decides for itself which keys apply. */
static bool is_set(const struct call *c)
{
	return app_top(c->app)->class->contexts & IN_SET;
}

static bool has_proposal(const struct call *c)
{
	return is_set(c) || c->subject.proposal || c->subject.type == SUBJECT_AUTO_RULE ||
	       c->subject.type == SUBJECT_UPDATES || rows_remedy(c->app->snap, c->finding);
}

const struct handler do_review = {.run = review_selected, .offered = has_proposal};

static void review_commits(const struct call *c)
{
	app_open(c->app, &page_review, &(struct subject){.proposal = PENDING_COMMITS});
}

const struct handler do_incoming = {.run = review_commits};

static void cancel_selected(const struct call *c)
{
	CLEANUP(strs_finish) struct strs ids = {0};

	list_selected(&ids, c);
	change_cancel(c->app, &ids);
	app_unmark(c->app);
}

static bool is_queued(const struct call *c)
{
	return c->proposal ? c->proposal->state == PROPOSAL_APPROVED : is_set(c);
}

const struct handler do_unqueue = {.run = cancel_selected, .offered = is_queued};
