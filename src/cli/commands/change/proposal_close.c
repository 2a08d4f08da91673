#include "config.h"

#include "model/permissions.h"
#include "cli/commands/change/decide.h"
#include "cli/console/console.h"
#include "store/read.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "model/pending_decisions.h"

extern const struct cmd_row cmd_proposal_show;

static void print_state(const struct cmd *c, const struct doc *result)
{
	const char *commit = doc_get_str(result, "commit", ""),
		   *note = doc_get_str(result, "note", NULL);

	out_printf("%s %s%s%.12s\n", c->args[0], doc_get_str(result, "status", "?"),
		*commit ? ": commit " : "", commit);
	if (note && !str_eq(note, cmd_option(c, &opt_reason)))
		out_data(NULL, "%s", note);
}

static int request_state_change(struct cmd *c, enum request request, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "id", c->args[0]);
	if (cmd_option(c, &opt_reason))
		doc_set_str(args, "reason", cmd_option(c, &opt_reason));
	return cmd_request(c, request, args, print_state, e);
}

static int run_withdraw(struct cmd *c, struct err *e)
{
	return request_state_change(c, REQUEST_WITHDRAW, e);
}

bool unfinished_is_named(struct cmd *c)
{
	CLEANUP(reader_closep) struct reader *r = NULL;
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	struct err ignored;

	if (cmd_reader(c, &r, &ignored) || reader_proposal(r, c->args[0], &row, &ignored))
		return false;
	return row.p.state == PROPOSAL_HELD || row.p.state == PROPOSAL_INTERRUPTED;
}

int unfinished_close(struct cmd *c, bool roll_back, const char *reason, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "id", c->args[0]);
	doc_set_str(args, "reason", reason);
	doc_set_bool(args, "rollback", roll_back);
	return cmd_request(c, REQUEST_RESOLVE, args, print_state, e);
}

static bool has_lost_versions(struct cmd *c)
{
	CLEANUP(reader_closep) struct reader *r = NULL;
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	struct err ignored;

	if (cmd_reader(c, &r, &ignored) || reader_proposal(r, c->args[0], &row, &ignored))
		return false;
	for (size_t i = 0; i < row.binding.target_count; i++)
		if (row.binding.targets[i].lost)
			return true;
	return false;
}

int unfinished_review(struct cmd *c, struct err *e)
{
	CLEANUP_FREE char *choice = NULL, *reason = NULL;

	if (cmd_proposal_show.run(c, e))
		return -1;
	if (has_lost_versions(c))
		out_note("a rollback will fail until apt has a source for the old versions");
	if (cmd_json(c) || !console_is_terminal()) {
		out_note("this change did not finish: check the hosts, then approve it with --keep "
			 "or reject it with --roll-back");
		return 0;
	}
	choice = console_ask(
		"\nThis change did not finish. Check the hosts first.\n"
		"[a]pprove them as they are, [r]eject and roll back, or leave it (default):");
	if (str_eq(choice, "a") || str_eq(choice, "r"))
		reason = console_ask(
			"what did you find, and what did you do? (an empty answer cancels)");
	if (!str_blank(reason))
		return unfinished_close(c, str_eq(choice, "r"), reason, e);
	out_printf("left as it is\n");
	return 0;
}

static int run_retry(struct cmd *c, struct err *e)
{
	return request_state_change(c, REQUEST_COMMIT, e);
}

static int send_cancel(struct cmd *c, const char *id, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, "id", id);
	return cmd_call(c, REQUEST_UNQUEUE, args, NULL, e);
}

/* List the arguments, with the queued routine updates in place of "updates". */
static int list_ids(struct strs *out, struct cmd *c, struct err *e)
{
	CLEANUP(snapshot_freep) struct snapshot *snap = NULL;

	if (cmd_snapshot(c, &snap, e))
		return -1;
	for (int i = 0; i < c->arg_count; i++) {
		if (!str_eq(c->args[i], PENDING_UPDATES)) {
			strs_add_once(out, c->args[i]);
			continue;
		}
		for (size_t k = snap->proposal_count; k-- > 0;) {
			const struct snap_proposal *p = &snap->proposals[k];

			if (str_eq(p->proposer, PROPOSER_UPDATES) && p->state == PROPOSAL_APPROVED)
				strs_add_once(out, p->id);
		}
	}
	return 0;
}

static int run_cancel(struct cmd *c, struct err *e)
{
	CLEANUP(strs_finish) struct strs ids = {0};
	int status = 0;

	if (list_ids(&ids, c, e))
		return -1;
	if (!ids.n) {
		out_printf("no routine updates are queued\n");
		/* The server may be about to queue the rest of one that has failed. */
		return send_cancel(c, PENDING_UPDATES, e);
	}
	/* Begin with the last, which could otherwise start once those before it are cancelled. */
	for (size_t i = ids.n; i-- > 0;) {
		if (send_cancel(c, ids.v[i], e)) {
			out_error("%s", e->msg);
			status = -1;
		} else {
			out_printf("%s is cancelled, and waits for a decision again\n", ids.v[i]);
		}
	}
	return status ? err_set(e, e->code, "not everything was cancelled") : 0;
}

const struct cmd_row cmd_proposal_cancel = {
	.name = "proposal cancel",
	.args = "ID...",
	.help = "take back the approval of a queued change",
	.description = "This works until the change starts. The proposal then waits for a decision "
		       "again. The ID \"updates\" stands for all routine updates that are queued.",
	.example = "opsdeck proposal cancel P-4",
	.group = GROUP_CHANGE,
	.needs_paths = true,
	.run = run_cancel,
};

const struct cmd_row cmd_proposal_withdraw = {
	.name = "proposal withdraw",
	.args = "ID -m REASON",
	.help = "withdraw your own proposal",
	.description = "Only the proposer can do this, and only while the proposal waits.",
	.example = "opsdeck proposal withdraw P-4 -m \"fixed by hand\"",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_reason),
	.required = OPTIONS(&opt_reason),
	.needs_paths = true,
	.run = run_withdraw,
};

const struct cmd_row cmd_proposal_retry = {
	.name = "proposal retry",
	.args = "ID",
	.help = "retry the commit of a change",
	.description = "Use it if a change was applied or rolled back but not committed, for "
		       "example because git could not sign. Nothing runs on the hosts.",
	.example = "opsdeck proposal retry P-4",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_retry,
};
