/* Expand the shorthand step {adopt: CHECK, host: HOST}, with which agents propose an adoption. */
#include "config.h"

#include "base/mem.h"
#include "base/codec/doc.h"
#include "config/load.h"
#include "config/estate.h"
#include "config/proposal/proposal.h"
#include "server/repo/adopt.h"

struct adopt_step {
	struct doc *proposal;
	adopt_fn *fn;
	void *arg;
};

static void on_steps(void *arg, const struct doc *result, const struct err *error)
{
	CLEANUP_FREE struct adopt_step *s = arg;
	struct err e = error ? *error : (struct err){0};
	const struct doc *steps = doc_get(result, "steps");

	if (!e.code && !doc_len(steps))
		err_set(&e, ERR_INPUT, "the reference is up to date: there is nothing to adopt");
	if (!e.code) {
		doc_set(s->proposal, "steps", doc_copy(steps));
		doc_set(s->proposal, "left_out", doc_copy(doc_get(result, "left_out")));
	}
	s->fn(s->arg, s->proposal, e.code ? &e : NULL);
	doc_free(s->proposal);
}

static int read_step(
	struct doc *args, const struct fleet *fleet, const struct load *l, const struct doc *step)
{
	static const char *const keys[] = {"adopt", "host", "hosts", "path", "title", "reason",
		"runbook", "expires", "what_changed", NULL};
	static const struct load_text path_rule = {
		.key = "path", .max = 1024, .want = "the path of one file"};
	static const char what[] = "the adoption";
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP_FREE char *check = NULL, *path = NULL;

	if (doc_only_keys(step, l->name, what, keys, l->e) ||
		proposal_read_hosts(l, step, what, &hosts) ||
		load_name(l, step, what, "adopt", true, &check) ||
		load_text(l, step, what, &path_rule, &path))
		return -1;
	if (hosts.n > PROPOSAL_STEPS_MAX)
		return load_err(l, step, "%s can name at most %d hosts", what, PROPOSAL_STEPS_MAX);
	for (size_t i = 0; i < hosts.n; i++)
		if (!fleet_host(fleet, hosts.v[i]))
			return load_err(l, step, "there is no host %s in fleet.yml", hosts.v[i]);
	doc_set_strs(args, "hosts", &hosts);
	doc_set_str(args, "check", check);
	if (path)
		doc_set_str(args, "path", path);
	return 0;
}

static struct doc *new_proposal(const struct doc *step, const struct doc *hosts)
{
	struct doc *d = doc_copy(step);
	CLEANUP_FREE char *title =
		xasprintf("Adopt %s as it is on %s%s", doc_get_str(step, "adopt", ""),
			doc_str(doc_at(hosts, 0)), doc_len(hosts) > 1 ? " and other hosts" : "");

	if (!doc_get(d, "title"))
		doc_set_str(d, "title", title);
	return d;
}

void adopt_as_proposal(
	struct server_core *core, const struct doc *step, const char *name, adopt_fn *fn, void *arg)
{
	struct adopt_step *s = xcalloc(1, sizeof *s);
	CLEANUP(doc_freep) struct doc *args = doc_new_map();
	struct err e = {0};

	*s = (struct adopt_step){.fn = fn, .arg = arg};
	if (read_step(args, core->estate->fleet, &(struct load){.name = name, .e = &e}, step) ||
		adopt_steps(core, args, on_steps, s, &e))
		on_steps(s, NULL, &e);
	else
		s->proposal = new_proposal(step, doc_get(args, "hosts"));
}
