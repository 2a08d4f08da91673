#include "config.h"

#include "server/change/propose/projects.h"

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/load.h"
#include "config/proposal/loose_form.h"
#include "config/proposal/proposal.h"
#include "server/state/snapshot.h"
#include "store/read.h"

static const char *const prose_keys[] = {
	"title", "reason", "runbook", "expires", "what_changed", nullptr};

struct doc *projects_facts(struct server_core *core, const char *host, const char *check)
{
	CLEANUP(finding_finish) struct finding f = {};

	return reader_finding(core->reader, host, check, &f, nullptr) ? nullptr
								      : json_parse(f.facts);
}

const struct doc *projects_find(const struct projects *p, const char *directory)
{
	const struct doc *all = doc_get(p->known, "projects");

	for (size_t i = 0; i < doc_len(all); i++)
		if (str_eq(doc_get_str(doc_at(all, i), "directory", nullptr), directory))
			return doc_at(all, i);
	return nullptr;
}

/* "all" leaves out what had stopped, and what runs elsewhere by now. */
static bool is_in_all(
	const struct projects *p, const struct snapshot *snap, const struct doc *project)
{
	CLEANUP_FREE char *to =
		snapshot_moved_to(snap, p->from->name, doc_get_str(project, "directory", ""));

	return !to && doc_get(doc_get(project, "counts"), "running");
}

static int add_named(struct projects *p, const struct snapshot *snap, const char *name,
	const struct doc *at, const struct load *l)
{
	const struct doc *all = doc_get(p->known, "projects");
	bool found = *name == '/';

	if (found)
		strs_add_once(&p->directories, name);
	for (size_t i = 0; i < doc_len(all); i++) {
		const struct doc *project = doc_at(all, i);

		if (str_eq(name, "all") ? is_in_all(p, snap, project)
					: str_eq(doc_get_str(project, "name", nullptr), name)) {
			strs_add_once(&p->directories, doc_get_str(project, "directory", ""));
			found = true;
		}
	}
	if (found)
		return 0;
	return load_err(l, at,
		"%s is not known to have a Compose project `%.64s`: see `opsdeck get apps`, or "
		"give "
		"the project's directory",
		p->from->name, name);
}

static int read_hosts(struct projects *p, const struct fleet *fleet, const struct doc *step,
	const char *what, const struct load *l)
{
	CLEANUP_FREE char *from = nullptr, *to = nullptr;

	if (load_name(l, step, what, "host", true, &from) ||
		load_name(l, step, what, "to", false, &to) ||
		proposal_check_host(fleet, from, what, l->e) ||
		(to && proposal_check_host(fleet, to, what, l->e)))
		return -1;
	p->from = fleet_host(fleet, from);
	p->to = fleet_host(fleet, to ? to : from);
	return 0;
}

int projects_read(struct projects *out, struct server_core *core, const struct doc *step,
	const char *key, const char *const *more, const struct load *l)
{
	const struct load_text rule = {key, true, 300, .want = "a project's name or directory"};
	CLEANUP_FREE char *what = xasprintf("the step %s", key);
	CLEANUP(strs_finish) struct strs keys = {}, names = {};
	const struct snapshot *snap;

	strs_addf(&keys, "%s", key);
	strs_split(&keys, "host to", ' ');
	for (size_t i = 0; more[i]; i++)
		strs_add(&keys, more[i]);
	for (size_t i = 0; prose_keys[i]; i++)
		strs_add(&keys, prose_keys[i]);
	if (doc_only_keys(step, l->name, what, (const char *const *)keys.v, l->e) ||
		load_texts(l, step, what, &rule, true, &names) ||
		read_hosts(out, core->estate->fleet, step, what, l) ||
		!(snap = core_snapshot(core, l->e)))
		return -1;
	out->known = projects_facts(core, out->from->name, "compose");
	for (size_t i = 0; i < names.n; i++)
		if (add_named(out, snap, names.v[i], doc_get(step, key), l))
			return -1;
	return out->directories.n ? 0 : load_err(l, step, "%s needs a project", what);
}

void projects_finish(struct projects *p)
{
	doc_free(p->known);
	strs_finish(&p->directories);
}

struct doc *projects_proposal(const struct doc *step, const char *title, const char *runbook)
{
	struct doc *proposal = doc_new_map();

	doc_set_str(proposal, "title", title);
	doc_set_str(proposal, "reason", PROPOSAL_NO_REASON);
	doc_set_str(proposal, "runbook", runbook);
	for (size_t i = 0; prose_keys[i]; i++)
		if (doc_get(step, prose_keys[i]))
			doc_set(proposal, prose_keys[i], doc_copy(doc_get(step, prose_keys[i])));
	doc_set(proposal, "steps", doc_new_list());
	return proposal;
}

struct doc *projects_step(struct doc *proposal, const char *type, const char *directory,
	const char *verb, const char *host)
{
	struct doc *step = doc_new_map();

	doc_set_str(step, type, directory);
	doc_set_str(step, "do", verb);
	doc_set_str(step, "host", host);
	doc_push((struct doc *)(uintptr_t)doc_get(proposal, "steps"), step);
	return step;
}

void projects_set_list(struct doc *step, const char *param, const struct strs *items)
{
	CLEANUP_FREE char *list = strs_join(items, ",");

	if (items->n)
		doc_set_str(step, param, list);
}
