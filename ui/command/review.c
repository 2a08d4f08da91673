/* The keys that open the review of something that waits for a decision. */
#include "config.h"

#include "base/codec/doc.h"
#include "model/pending_decisions.h"
#include "ui/app/connection.h"
#include "ui/change/change.h"
#include "ui/change/review.h"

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

static void review_selected(const struct call *c)
{
	const struct snap_proposal *remedy = rows_remedy(c->app->snap, c->finding);

	/* Let the proposal's state choose the page: an interrupted change shows its progress. */
	if (c->proposal && proposal_state_waits(c->proposal->state) && app_list(c->app))
		change_open_proposal(c->app, &c->subject);
	else if (c->subject.proposal)
		app_open(c->app, &page_review, &c->subject);
	else if (c->subject.type == SUBJECT_AUTO_RULE)
		review_auto_rule(c->app, c->subject.name);
	else if (remedy)
		app_open(c->app, &page_review, &(struct subject){.proposal = remedy->id});
}

static bool has_proposal(const struct call *c)
{
	return c->subject.proposal || c->subject.type == SUBJECT_AUTO_RULE ||
	       rows_remedy(c->app->snap, c->finding);
}

const struct handler do_review = {.run = review_selected, .offered = has_proposal};

static void review_commits(const struct call *c)
{
	app_open(c->app, &page_review, &(struct subject){.proposal = PENDING_COMMITS});
}

const struct handler do_incoming = {.run = review_commits};
