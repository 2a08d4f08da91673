/* The key that runs `opsdeck host enrol` in a dialog. */
#include "config.h"

#include "base/mem.h"
#include "ui/app/pty.h"
#include "ui/page/page.h"

static void run_enrol(struct app *a, const struct strs *hosts)
{
	CLEANUP(strs_finish) struct strs argv = {0};

	if (a->spec->demo_clock) {
		app_error(a, "the hosts of the demo cannot be enrolled");
		return;
	}
	strs_add(&argv, "host");
	strs_add(&argv, "enrol");
	strs_add(&argv, "--");
	strs_copy(&argv, hosts);
	pty_run_opsdeck(a, "enrol", &argv);
}

/* Enrol the selected hosts. On an ordinary row, first list all hosts that need enrolment. */
static void enrol(const struct call *c)
{
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP_FREE char *host = xstrdup(c->subject.host);
	CLEANUP_FREE char *asked = rows_enrol_item(c->app->snap, &c->subject);
	struct list *l;

	if (asked)
		strs_add(&hosts, asked);
	if (asked || (c->subject.type != SUBJECT_PLAIN &&
			     rows_enrol_hosts(&hosts, c->app->snap, &c->subject))) {
		run_enrol(c->app, &hosts);
		return;
	}
	l = page_list.list(app_open(c->app, &page_list, &(struct subject){.list = &rows_enrol}));
	if (host && list_find(l, host) < l->row_count)
		list_move(l, (long)list_find(l, host));
}

static bool needs_enrolment(const struct call *c)
{
	CLEANUP_FREE char *asked = rows_enrol_item(c->app->snap, &c->subject);

	return asked || rows_enrol_hosts(NULL, c->app->snap, &c->subject) > 0;
}

const struct handler do_enrol = {.run = enrol, .offered = needs_enrolment};
