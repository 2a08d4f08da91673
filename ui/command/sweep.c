/* The key handlers that start and cancel a sweep. */
#include "config.h"

#include "base/mem.h"
#include "base/codec/doc.h"
#include "ui/app/connection.h"
#include "ui/app/selection.h"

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

static void sweep(struct app *a, const struct strs *hosts)
{
	CLEANUP_FREE char *names = hosts ? strs_join(hosts, " ") : xstrdup("all hosts");
	struct doc *args = doc_new_map();
	char key[32];

	if (hosts)
		doc_set_strs(args, "hosts", hosts);
	keymap_key(&a->keymap, DO_CANCEL, key, sizeof key);
	app_info(a, "checking %s ... (%s cancels)", names, key);
	app_request(a, REQUEST_SWEEP, args, NULL, sweep_done);
}

static void sweep_all(const struct call *c)
{
	sweep(c->app, NULL);
}

static void sweep_selected(const struct call *c)
{
	CLEANUP(targets_finish) struct targets t = {0};

	if (app_targets(c->app, &c->narrowed, &t))
		sweep(c->app, &t.hosts);
}

static void cancelled(struct app *a, void *state, const struct doc *result, const struct err *error)
{
	(void)state;
	(void)result;
	app_info(a, "%s", error ? error->msg : "the sweep is cancelled");
}

static void cancel(const struct call *c)
{
	app_request(c->app, REQUEST_CANCEL, doc_new_map(), NULL, cancelled);
}

const struct handler do_sweep = {.run = sweep_all};
const struct handler do_sweep_host = {.run = sweep_selected};
const struct handler do_cancel = {.run = cancel};
