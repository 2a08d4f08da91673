/*
 * What can be proposed for a host or a finding, and how the policy would judge it now.
 */
#include "config.h"

#include <stdlib.h>

#include "base/mem.h"
#include "change/approval/review.h"
#include "change/propose/propose.h"
#include "codec/diff.h"
#include "codec/doc.h"
#include "core/agent_identity.h"
#include "estate/estate.h"
#include "estate/proposal/proposal.h"

/* Each verdict reads the host's sudoers reference. Further steps are listed without one. */
#define VERDICTS_MAX 40

struct options {
	struct server_core *core;
	const struct host *host;
	const struct check *check; /* NULL: all that fleet.yml allows on the host */
	char *proposer;
	struct doc *list;
};

static struct doc *new_step(const struct options *o, const char *kind, const char *name)
{
	struct doc *step = doc_new_map();

	doc_set_str(step, kind, name);
	doc_set_str(step, "host", o->host->name);
	return step;
}

/* Add `step` with the verdict on `p`, or with the error if `e` has one. Takes `step` and `p`. */
static void add_option(struct options *o, struct doc *step, struct proposal *p, struct err *e)
{
	struct change c = {.p = *p, .row.p.proposer = o->proposer};
	struct doc *option = doc_new_map();
	CLEANUP(verdict_finish) struct verdict v = {0};

	doc_set(option, "step", step);
	if (!e->code && doc_len(o->list) < VERDICTS_MAX &&
		change_fill_references(o->core, p, e) == 0 &&
		change_verdict(&v, o->core, &c, e) == 0)
		doc_set(option, "verdict", change_verdict_doc(&v));
	else if (e->code)
		doc_set_str(option, "problem", e->msg);
	doc_push(o->list, option);
	proposal_finish(p);
}

/* Add `step`, which stands for the full `steps`. Takes both. */
static void add_steps(struct options *o, struct doc *step, struct doc *steps)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	struct doc *verify = doc_new_list();
	struct proposal p;
	struct err e = {0};

	doc_set_str(d, "title", "option");
	doc_set_str(d, "reason", "option");
	doc_set(d, "steps", steps);
	doc_set(d, "verify", verify);
	if (o->check && !doc_get(step, "adopt"))
		doc_push(verify, new_step(o, "check", o->check->name));
	if (proposal_from_doc(&p, d, "the step", false, &e) == 0)
		e.code = ERR_NONE;
	add_option(o, step, &p, &e);
}

static void add_step(struct options *o, struct doc *step)
{
	struct doc *steps = doc_new_list();

	doc_push(steps, doc_copy(step));
	add_steps(o, step, steps);
}

static void add_service(struct options *o, const char *unit, const char *verb)
{
	struct doc *step = new_step(o, "service", unit);

	doc_set_str(step, "do", verb);
	add_step(o, step);
}

/* ---- for a host ---- */

static void add_managed(struct options *o, const struct managed *m)
{
	struct doc *step = new_step(o, "file", m->path);

	if (managed_is_folder(m)) {
		doc_set_bool(step, "absent", true);
	} else {
		change_set_owner(step, m, 0, 0, 0);
		doc_set_str(step, "content", "...");
	}
	if (m->secret)
		doc_set_bool(step, "secret", true);
	add_step(o, step);
}

static void add_host(struct options *o)
{
	const struct host *h = o->host;

	if (h->scratch_dir) {
		CLEANUP_FREE char *path = xasprintf("%s/NAME", h->scratch_dir);
		struct doc *step = new_step(o, "file", path);

		doc_set_str(step, "mode", "0644");
		doc_set_str(step, "content", "...");
		add_step(o, step);
	}
	for (size_t i = 0; i < h->service_count; i++) {
		if (h->services[i].restart)
			add_service(o, h->services[i].unit, "restart");
		if (h->services[i].reload)
			add_service(o, h->services[i].unit, "reload");
	}
	for (size_t i = 0; i < h->managed_count; i++)
		add_managed(o, &h->managed[i]);
	for (size_t i = 0; i < h->packages.n; i++)
		add_step(o, new_step(o, "package", h->packages.v[i]));
}

/* ---- for a finding ---- */

static void add_restore(struct options *o)
{
	struct doc *step = new_step(o, "restore", o->check->name);
	struct proposal p;
	struct err e = {0};

	if (change_restore(&p, NULL, o->core, step, "the step", &e) == 0)
		e.code = ERR_NONE;
	add_option(o, step, &p, &e);
}

/* `file` is NULL if the check's reference is a single file. */
static void push_reference(struct doc *steps, const struct options *o, const char *file)
{
	CLEANUP_FREE char *path = xasprintf(
		"refs/%s/%s%s%s", o->host->name, o->check->name, file ? "/" : "", file ? file : "");
	struct doc *step = doc_new_map();

	doc_set_str(step, "reference", path);
	doc_set_str(step, "content", "");
	doc_push(steps, step);
}

/* A note reports a new or missing file, an owner or a mode, unless it counts unchanged lines. */
static bool changes_manifest(const struct diff *d)
{
	for (size_t i = 0; i < d->line_count; i++)
		if (d->lines[i].kind == DIFF_NOTE && !d->lines[i].gap)
			return true;
	return false;
}

/* The policy judges references by their paths, so the host need not be read. */
static void add_adopt(struct options *o)
{
	bool is_tree = o->check->baseline == BASELINE_TREE;
	CLEANUP(diff_freep)
	struct diff *d = is_tree ? change_read_drift(o->core, o->host->name, o->check->name) : NULL;
	struct doc *steps = doc_new_list();

	if (!d || changes_manifest(d))
		push_reference(steps, o, is_tree ? "MANIFEST" : NULL);
	for (size_t i = 0; d && i < d->line_count; i++)
		if (d->lines[i].kind == DIFF_FILE)
			push_reference(steps, o, d->lines[i].text);
	add_steps(o, new_step(o, "adopt", o->check->name), steps);
}

static void add_item(struct options *o, const struct finding_item *item)
{
	CLEANUP_FREE char *unit = xasprintf("%s.service", item->name);
	const struct managed_service *s = host_service(o->host, item->name);

	if (!s)
		s = host_service(o->host, unit);
	if (s && s->restart)
		add_service(o, s->unit, "restart");
}

static int add_finding(struct options *o, struct err *e)
{
	struct finding f;

	if (reader_finding(o->core->reader, o->host->name, o->check->name, &f, e))
		return -1;
	if (f.diff && o->check->baseline == BASELINE_TREE)
		add_restore(o);
	if (o->check->baseline != BASELINE_NONE &&
		(f.diff || f.condition == CONDITION_NO_REFERENCE))
		add_adopt(o);
	for (size_t i = 0; i < f.item_count; i++)
		if (f.items[i].state != FINDING_OK)
			add_item(o, &f.items[i]);
	finding_finish(&f);
	return 0;
}

int change_options(struct doc **out, struct server_core *core, const char *host, const char *check,
	const char *proposer, struct err *e)
{
	struct options o = {.core = core};
	int rc = 0;

	*out = NULL;
	o.host = fleet_host(core->estate->fleet, host);
	o.check = check ? catalogue_check(core->estate->catalogue, check) : NULL;
	if (!o.host)
		return err_set(e, ERR_MISSING, "there is no host %.64s in fleet.yml", host);
	if (check && !o.check)
		return err_set(e, ERR_MISSING, "there is no check %.64s", check);
	o.proposer = xstrdup(proposer);
	o.list = doc_new_list();
	if (check)
		rc = add_finding(&o, e);
	else
		add_host(&o);
	free(o.proposer);
	if (rc)
		doc_free(o.list);
	else
		*out = o.list;
	return rc;
}

/* {host, check?, agent?} -> {options}, as change_options lists them. */
int handle_options(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	const char *host = req_str(r, "host", e), *agent;
	struct doc *list, *result;
	CLEANUP_FREE char *proposer = NULL;

	if (!host || agent_named(r, &agent, e))
		return -1;
	proposer = agent_proposer(r, agent);
	if (change_options(&list, core, host, doc_get_str(r->args, "check", NULL), proposer, e))
		return -1;
	doc_set(result = doc_new_map(), "options", list);
	req_answer(r, result);
	return 0;
}
