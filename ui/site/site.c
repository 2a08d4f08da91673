#include "config.h"

#include "ui/site/site.h"

#include "base/file.h"
#include "base/mem.h"
#include "ui/app/dispatch.h"
#include "ui/app/lend_terminal.h"
#include "ui/change/change.h"
#include "ui/page/page.h"

#define STAY ADDRESS_TYPE_COUNT /* no page on a remote bastion: handle the action locally */

/* The read-only actions that open a finding's diff, graph, raw output and runbook. */
static const struct {
	enum address_type type;
	enum action_id action;
} views[] = {{ADDRESS_DIFF, DO_DIFF}, {ADDRESS_GRAPH, DO_GRAPH}, {ADDRESS_RAW, DO_RAW},
	{ADDRESS_RUNBOOK, DO_RUNBOOK}};

#define VIEW_COUNT (sizeof views / sizeof *views)

/* ---- in the cockpit of all sites ---- */

/* Choose the type of page that shows `s`: proposal, finding, host, or else home. */
static enum address_type type_of(const struct app *a, const struct subject *s)
{
	if (s->proposal)
		return ADDRESS_PROPOSAL;
	if (!snapshot_host(a->snap, s->host))
		return ADDRESS_HOME;
	return s->check ? ADDRESS_FINDING : ADDRESS_HOST;
}

static enum address_type type_for_open(const struct call *c)
{
	const struct page_class *page = app_top(c->app)->class;
	const struct subject *s = &c->subject;

	if (page == &page_finding || (page == &page_drift_group && s->drift_group))
		return c->finding && c->finding->differs ? ADDRESS_DIFF : type_of(c->app, s);
	return s->proposal || s->type == SUBJECT_SITE ? type_of(c->app, s) : STAY;
}

/* Choose the page that a remote bastion's cockpit opens, and set *about to what the page shows. */
static enum address_type choose_page(const struct call *c, struct subject *about)
{
	const struct action_row *row = &action_table[c->action];
	const struct snap_proposal *remedy = rows_remedy(c->app->snap, c->finding);

	*about = c->subject;
	if (c->action == DO_OPEN)
		return type_for_open(c);
	if (c->action == DO_RIGHTS)
		about->check = NULL;
	if (c->action == DO_REVIEW && !about->proposal && remedy)
		about->proposal = remedy->id;
	for (size_t i = 0; i < VIEW_COUNT; i++)
		if (c->action == views[i].action) {
			*about = c->narrowed;
			return c->finding && !about->proposal ? views[i].type
							      : type_of(c->app, about);
		}
	if (row->access < ACCESS_RUN && c->action != DO_RIGHTS && c->action != DO_INCOMING)
		return STAY;
	return row->contexts == IN_ANY ? ADDRESS_HOME : type_of(c->app, about);
}

/* Run a site's cockpit. The ssh destination comes only from the user's own settings. */
static void visit_site(struct app *a, const struct snap_site *site, const char *address)
{
	const char *destination = strmap_get(&a->destinations, site->name);
	CLEANUP_FREE char *name = xstrdup(site->name);
	CLEANUP(strs_finish) struct strs argv = {0};
	int status;

	if (!destination && !(site->own && a->spec->command)) {
		app_error(a, "add `sites: {%s: USER@HOST}` to ~/.config/opsdeck/config.yml", name);
		return;
	}
	if (destination) {
		strs_split(&argv, "ssh -t --", ' ');
		strs_add(&argv, destination);
	}
	strs_add(&argv, destination ? "opsdeck" : a->spec->command->v[0]);
	strs_add(&argv, "--open");
	strs_add(&argv, address);
	status = app_run(a, name, &argv, 1);
	if (status > 0)
		app_error(a, "%s: %s exited with %d", name, path_base(argv.v[0]), status);
}

bool site_divert(const struct call *c)
{
	struct subject about;
	enum address_type type = choose_page(c, &about);
	const struct snap_site *site = snapshot_site(c->app->snap, about.proposal ? about.proposal
								   : about.host	  ? about.host
										  : about.name);
	CLEANUP_FREE char *address = NULL;

	if (type == STAY)
		return false;
	if (!site) {
		app_error(c->app,
			"%s: this needs a site's own cockpit; select a site's row, or see :sites",
			action_table[c->action].name);
		return true;
	}
	address = address_format(type, &about);
	visit_site(c->app, site, address);
	return true;
}

/* ---- at the site ---- */

static bool has_item(const struct finding *f, const char *name)
{
	for (size_t i = 0; i < f->item_count; i++)
		if (str_eq(f->items[i].name, name))
			return true;
	return false;
}

/* Open a finding's page. Ignore an item that the finding lacks, so that no key acts on the item. */
static int open_finding(struct app *a, enum address_type type, struct subject about, struct err *e)
{
	const struct finding *f = snapshot_finding(a->snap, about.host, about.check);

	if (!f)
		return err_set(e, ERR_MISSING, "there is no finding of %s on %s here", about.check,
			about.host);
	if (!has_item(f, about.item))
		about.item = NULL;
	app_open(a, &page_finding, &about);
	for (size_t i = 0; i < VIEW_COUNT; i++)
		if (views[i].type == type)
			app_act(a, views[i].action);
	return 0;
}

int site_open(struct app *a, enum address_type type, const struct subject *about, struct err *e)
{
	char key[32];

	if (about->host && !snapshot_host(a->snap, about->host))
		return err_set(e, ERR_MISSING, "there is no host %s here", about->host);
	if (about->proposal && !snapshot_proposal(a->snap, about->proposal))
		return err_set(e, ERR_MISSING, "there is no proposal %s here", about->proposal);
	if (type == ADDRESS_PROPOSAL)
		change_open_proposal(a, about);
	else if (type == ADDRESS_HOST)
		app_open(a, &page_host, about);
	else if (type != ADDRESS_HOME && open_finding(a, type, *about, e))
		return -1;
	a->exit_depth = type == ADDRESS_HOME ? 0 : a->page_count;
	keymap_key(&a->keymap, DO_CLOSE, key, sizeof key);
	if (type != ADDRESS_PROPOSAL && type <= ADDRESS_FINDING && !a->message)
		app_info(a,
			"nothing was changed yet: repeat the key in this site's cockpit; %s goes "
			"back",
			key);
	return 0;
}
