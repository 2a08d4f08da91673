/* List the steps that can be proposed for a host or a finding, with the policy's verdicts. */
#include "config.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "server/change/approval/review.h"
#include "server/change/propose/propose.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "server/state/agent_identity.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "config/runner/boundary.h"

/* Maximum number of suggested steps that get a verdict, since each verdict reads the store. */
#define VERDICTS_MAX 40

struct options {
	struct server_core *core;
	const struct host *host;
	const struct check *check; /* list fixes for this check only; NULL = all allowed steps */
	char *proposer;
	struct doc *list;
};

static struct doc *new_step(const struct options *o, const char *type, const char *name)
{
	struct doc *step = doc_new_map();

	doc_set_str(step, type, name);
	doc_set_str(step, "host", o->host->name);
	return step;
}

/* Offer a step for proposing, with the policy's verdict or an error. Takes over `step` and `p`. */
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

/* Suggest the shorthand `step`, with the verdict on its expansion `steps`. Takes over both. */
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
	if (proposal_from_doc(&p, d, "the step", o->core->estate->catalogue, &e) == 0)
		e.code = ERR_NONE;
	add_option(o, step, &p, &e);
}

static void add_step(struct options *o, struct doc *step)
{
	struct doc *steps = doc_new_list();

	doc_push(steps, doc_copy(step));
	add_steps(o, step, steps);
}

/* Suggest the step that a boundary's `may` line allows. A name with a wildcard gets no verdict. */
static void add_line(struct options *o, const struct strs *words, const char *verb)
{
	struct doc *step = new_step(o, words->v[1], words->v[3]), *option;

	doc_set_str(step, "do", verb);
	if (str_eq(words->v[1], TYPE_FILE) && !str_eq(verb, "remove"))
		doc_set_str(step, "content", "...");
	if (*words->v[3] == '/' || !strchr(words->v[3], '*')) {
		add_step(o, step);
		return;
	}
	doc_push(o->list, option = doc_new_map());
	doc_set(option, "step", step);
}

static void add_host(struct options *o)
{
	CLEANUP_FREE char *text = boundary_text(o->host);
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, host_has_runner(o->host) ? text : "", '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs words = {0};
		const struct step_type *type;

		boundary_split(&words, lines.v[i]);
		type = words.n > 3 ? catalogue_type(o->core->estate->catalogue, words.v[1]) : NULL;
		for (size_t k = 0; type && k < type->verbs.n; k++)
			if (!fnmatch(words.v[2], type->verbs.v[k], 0))
				add_line(o, &words, type->verbs.v[k]);
	}
}

static void add_restore(struct options *o)
{
	struct doc *step = new_step(o, "restore", o->check->name);
	CLEANUP(strmap_finish) struct strmap left_out = {};
	struct proposal p;
	struct err e = {0};

	if (change_restore(&p, &left_out, o->core, step, "the step", &e) == 0)
		e.code = ERR_NONE;
	add_option(o, step, &p, &e);
}

/* Add a step that writes a reference file; `file` is NULL if the check has a single reference. */
static void push_reference(struct doc *steps, const struct options *o, const char *file)
{
	CLEANUP_FREE char *path = xasprintf(
		"refs/%s/%s%s%s", o->host->name, o->check->name, file ? "/" : "", file ? file : "");
	struct doc *step = doc_new_map();

	doc_set_str(step, "reference", path);
	doc_set_str(step, "content", "");
	doc_push(steps, step);
}

/* True if the diff reports a new or missing file, or a changed owner or mode. */
static bool changes_manifest(const struct diff *d)
{
	for (size_t i = 0; i < d->line_count; i++)
		if (d->lines[i].type == DIFF_NOTE && !d->lines[i].gap)
			return true;
	return false;
}

/* Offer to adopt the drift. The verdict needs only the references' paths, so no host is read. */
static void add_adopt(struct options *o)
{
	bool is_tree = o->check->baseline == BASELINE_TREE;
	CLEANUP(diff_freep)
	struct diff *d = is_tree ? change_read_drift(o->core, o->host->name, o->check->name) : NULL;
	struct doc *steps = doc_new_list();

	if (!d || changes_manifest(d))
		push_reference(steps, o, is_tree ? "MANIFEST" : NULL);
	for (size_t i = 0; d && i < d->line_count; i++)
		if (d->lines[i].type == DIFF_FILE)
			push_reference(steps, o, d->lines[i].text);
	add_steps(o, new_step(o, "adopt", o->check->name), steps);
}

/* Suggest a restart only for a unit named literally in the boundary: agents trust suggestions. */
static void add_item(struct options *o, const struct finding_item *item)
{
	bool is_unit = str_ends(item->name, ".service");
	CLEANUP_FREE char *unit = xasprintf("%s%s", item->name, is_unit ? "" : ".service");
	struct doc *step;

	if (!o->host->boundary || !strstr(o->host->boundary, unit) ||
		!boundary_allows_restart(o->host, unit))
		return;
	step = new_step(o, "unit", unit);
	doc_set_str(step, "do", "restart");
	add_step(o, step);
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

static struct doc *own_types(const struct catalogue *c)
{
	struct doc *list = doc_new_list();

	for (const struct step_type *k = c->types; k && k < c->types + c->type_count; k++) {
		CLEANUP(buf_finish) struct buf line = {0};

		step_type_usage(&line, k);
		buf_addf(&line, ": %s", k->about);
		if (!k->shipped)
			doc_push_str(list, buf_str(&line));
	}
	return list;
}

/* List what can be proposed. Request: {host, check?, agent?}. Response: {options, has_runner,
 * types}. See change_options for `options`; `types` has help for the ops repo's own step types. */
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
	doc_set_bool(result, "has_runner", host_has_runner(fleet_host(core->estate->fleet, host)));
	doc_set(result, "types", own_types(core->estate->catalogue));
	req_answer(r, result);
	return 0;
}
