#include "config.h"

#include <string.h>

#include "base/mem.h"
#include "cmd/common/common.h"
#include "codec/doc.h"
#include "console/out.h"
#include "estate/finding.h"
#include "model/snapshot.h"

static const struct cmd_option opt_all = {
	.name = "all",
	.help = "finished proposals too",
};

static struct doc *proposal_doc(const struct snap_proposal *p)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "id", p->id);
	doc_set_str(d, "title", p->title);
	doc_set_str(d, "state", proposal_state_name(p->state));
	doc_set_str(d, "proposer", p->proposer);
	doc_set_strs(d, "hosts", &p->hosts);
	doc_set_str(d, "runbook", p->runbook);
	doc_set_str(d, "plan", p->plan);
	doc_set(d, "created", time_to_doc(p->created_ms));
	doc_set(d, "expires", time_to_doc(p->expires_ms));
	doc_set(d, "moved", time_to_doc(p->moved_ms));
	doc_set_str(d, "note", p->note);
	doc_set_str(d, "commit", p->commit);
	return d;
}

static bool wanted(const struct cmd *c, const struct snap_proposal *p)
{
	return cmd_option(c, &opt_all) || !proposal_state_is_final(p->state);
}

static void print_json(const struct cmd *c, const struct snapshot *s)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < s->proposal_count; i++)
		if (wanted(c, &s->proposals[i]))
			doc_push(list, proposal_doc(&s->proposals[i]));
	doc_set(d, "proposals", list);
	out_json(d);
}

static void print(const struct cmd *c, const struct snapshot *s)
{
	struct out_table t = {.columns = 6, .data_from = 5};
	char age[16];

	for (size_t i = 0; i < s->proposal_count; i++) {
		const struct snap_proposal *p = &s->proposals[i];
		CLEANUP_FREE char *hosts = strs_join(&p->hosts, ",");
		/* An agent chooses its own name, so that is data. */
		bool named = proposer_by(p->proposer);
		CLEANUP_FREE char *text =
			named ? xasprintf("%s: %s", p->proposer, p->title) : xstrdup(p->title);

		if (wanted(c, p))
			out_row(&t, (const char *[]){p->id, proposal_state_name(p->state),
					    out_age(age, sizeof age, p->moved_ms),
					    named ? "agent" : p->proposer, hosts, text});
	}
	out_table_end(&t);
}

static int run_proposals(struct cmd *c, struct err *e)
{
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;

	if (cmd_snapshot(c, &s, e))
		return -1;
	if (cmd_json(c))
		print_json(c, s);
	else
		print(c, s);
	return 0;
}

const struct cmd_row cmd_proposal_list = {
	.name = "proposal list",
	.args = "",
	.help = "list proposed changes, waiting ones first",
	.description = "Finished proposals are listed only with --all.",
	.example = "opsdeck proposal list --all",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_all),
	.needs_paths = true,
	.run = run_proposals,
};
