#include "config.h"

#include <string.h>

#include "base/clock.h"
#include "base/mem.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "cli/console/out.h"
#include "config/finding_json.h"
#include "config/proposal/review.h"
#include "model/pending_decisions.h"
#include "model/snapshot.h"
#include "store/read.h"

#define WEEK_MS ((int64_t)7 * 24 * 3600 * 1000)

static const struct cmd_option opt_all = {
	.name = "all",
	.help = "also list finished proposals, and each routine update",
};

static struct doc *proposal_doc(const struct snap_proposal *p)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "id", p->id);
	doc_set_str(d, "title", p->title);
	doc_set_str(d, "state", proposal_state_name(p->state));
	doc_set_str(d, "status", proposal_status(p));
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

static bool is_listed(const struct cmd *c, const struct snap_proposal *p)
{
	if (p->state == PROPOSAL_ROLLED_BACK && proposer_is_updates(p->proposer) &&
		p->moved_ms > clock_wall(clock_system()) - WEEK_MS)
		return true;
	return cmd_option(c, &opt_all) || !proposal_state_is_final(p->state);
}

static void print_json(const struct cmd *c, const struct snapshot *s, const struct strmap *pending)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < s->proposal_count; i++)
		if (is_listed(c, &s->proposals[i]))
			doc_push(list, proposal_doc(&s->proposals[i]));
	doc_set(d, "proposals", list);
	doc_set_strs(d, "others", &pending->keys);
	out_json(d);
}

static void print_table(const struct cmd *c, const struct snapshot *s, const struct strmap *pending)
{
	struct out_table t = {.columns = 6,
		.data_from = 5,
		.heads = HEADS("ID", "STATE", "FOR", "FROM", "HOSTS", "TITLE")};
	char age[16];

	for (size_t i = 0; i < pending->keys.n; i++)
		out_row(&t,
			(const char *[]){pending->keys.v[i], proposal_state_text(PROPOSAL_PROPOSED),
				"", "", "", pending->values.v[i]});
	for (size_t i = 0; i < s->proposal_count; i++) {
		const struct snap_proposal *p = &s->proposals[i];
		CLEANUP_FREE char *hosts = strs_join(&p->hosts, ",");
		/* An agent chooses its own name, so print that name as untrusted text. */
		bool named = proposer_by(p->proposer);
		CLEANUP_FREE char *text =
			named ? xasprintf("%s: %s", p->proposer, p->title) : xstrdup(p->title);

		if (p->state == PROPOSAL_APPROVED && p->note) {
			CLEANUP_FREE char *title = text;

			text = xasprintf("%s: %s", p->note, title);
		}
		if (is_listed(c, p) && (!pending_is_update(p) || cmd_option(c, &opt_all)))
			out_row(&t, (const char *[]){p->id, proposal_status(p),
					    out_age(age, sizeof age, p->moved_ms),
					    named ? "agent" : p->proposer, hosts, text});
	}
	if (!t.rows && out_is_styled() && !cmd_option(c, &opt_all))
		out_printf("Nothing waits for a decision. --all also lists finished proposals.\n");
	out_table_end(&t);
}

static int run_proposals(struct cmd *c, struct err *e)
{
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;
	CLEANUP(strmap_finish) struct strmap pending = {0};
	CLEANUP(reader_closep) struct reader *r = NULL;
	CLEANUP_FREE char *updates = NULL;

	if (cmd_snapshot(c, &s, e))
		return -1;
	if (cmd_option(c, &opt_all) && s->proposals_omitted &&
		(cmd_reader(c, &r, e) || reader_all_proposals(r, s, e)))
		return -1;
	pending_list(&pending, s);
	if ((updates = pending_updates_title(s)))
		strmap_set(&pending, PENDING_UPDATES, updates);
	if (cmd_json(c))
		print_json(c, s, &pending);
	else
		print_table(c, s, &pending);
	return 0;
}

const struct cmd_row cmd_proposal_list = {
	.name = "proposal list",
	.args = "",
	.help = "list everything that waits for a decision",
	.description = "It lists proposals and questions, and the new commits and host keys that "
		       "the last sweep found. Finished proposals are listed only with --all, "
		       "except for the updates that have failed in the last week.",
	.example = "opsdeck proposal list --all",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_all, &opt_sites),
	.needs_paths = true,
	.run = run_proposals,
};

static struct doc *steps_doc(const struct step_run *runs, size_t n)
{
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < n; i++) {
		struct doc *d = doc_new_map();

		doc_set_str(d, "phase", runs[i].phase);
		doc_set_str(d, "host", runs[i].host);
		doc_set_str(d, "title", runs[i].title);
		doc_set_str(d, "state", runs[i].state);
		doc_set_str(d, "output", runs[i].output);
		doc_push(list, d);
	}
	return list;
}

/* Read all that the store has about a proposal. The caller frees *out, even after a failure. */
static int read_proposal(struct doc **out, struct reader *r, const char *id, struct err *e)
{
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	struct step_run *runs;
	struct doc *review;
	size_t n;

	if (reader_proposal(r, id, &row, e) || reader_step_runs(r, id, &runs, &n, e))
		return -1;
	*out = proposal_doc(&row.p);
	doc_set_str(*out, "reason", row.reason);
	doc_set_str(*out, "decided_by", row.decision.by);
	doc_set_str(*out, "decision_reason", row.decision.reason);
	if (row.decision.part_of)
		doc_set_str(*out, "approved_as_part_of", row.decision.part_of);
	if (row.decision.rolls_back)
		doc_set_str(*out, "rollback", DECISION_ROLLS_BACK);
	doc_set(*out, "steps", steps_doc(runs, n));
	step_runs_free(runs, n);
	if (!row.review)
		return 0;
	if (json_read(&review, row.review, strlen(row.review), "the review", e))
		return -1;
	doc_set(*out, "review", review);
	return 0;
}

static void print_field(const struct doc *d, const char *key, const char *label)
{
	if (str_empty(doc_get_str(d, key, NULL)))
		return;
	out_printf("%-11s", label);
	out_last(doc_get_str(d, key, ""));
}

static int print_proposal(const struct doc *d, bool unfolded, struct err *e)
{
	CLEANUP(review_finish) struct review v = {0};
	const struct doc *steps = doc_get(d, "steps");

	if (doc_get(d, "review")) {
		if (review_from_doc(&v, doc_get(d, "review"), e))
			return -1;
		out_review(&v, unfolded);
	} else {
		print_field(d, "title", doc_get_str(d, "id", ""));
		print_field(d, "proposer", "from");
		print_field(d, "reason", "reason");
		out_printf("no review is stored\n");
	}
	out_printf("\n");
	print_field(d, "status", "state");
	if (!str_eq(doc_get_str(d, "note", NULL), doc_get_str(d, "decision_reason", NULL)))
		print_field(d, "note", "note");
	print_field(d, "decided_by", "decided by");
	print_field(d, "decision_reason", "reason");
	print_field(d, "approved_as_part_of", "part of");
	print_field(d, "rollback", "rollback");
	print_field(d, "commit", "commit");
	for (size_t i = 0; i < doc_len(steps); i++) {
		const struct doc *step = doc_at(steps, i);

		out_printf("%-10s %s %s ", doc_get_str(step, "phase", ""),
			doc_get_str(step, "host", "-"), doc_get_str(step, "state", ""));
		out_last(doc_get_str(step, "title", ""));
		if (!str_empty(doc_get_str(step, "output", NULL)))
			out_data("          ", "%s", doc_get_str(step, "output", ""));
	}
	return 0;
}

static int run_show(struct cmd *c, struct err *e)
{
	CLEANUP(reader_closep) struct reader *r = NULL;
	CLEANUP(doc_freep) struct doc *d = NULL;

	if (str_eq(c->args[0], PENDING_UPDATES))
		return err_set(e, ERR_INPUT,
			"that stands for several proposals: run `opsdeck proposal review updates`");
	if (cmd_reader(c, &r, e) || read_proposal(&d, r, c->args[0], e))
		return -1;
	if (!cmd_json(c))
		return print_proposal(d, cmd_option(c, &opt_unfold), e);
	out_json(d);
	return 0;
}

const struct cmd_row cmd_proposal_show = {
	.name = "proposal show",
	.args = "ID",
	.help = "show the last review of a change, and its outcome",
	.description = "It reads only the store and asks no host, so every role may use it. The "
		       "hosts may have changed since the review.",
	.example = "opsdeck proposal show P-4",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_unfold),
	.needs_paths = true,
	.run = run_show,
};
