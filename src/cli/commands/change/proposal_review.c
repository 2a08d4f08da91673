#include "config.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"
#include "client/client.h"
#include "client/sign.h"
#include "cli/commands/change/decide.h"
#include "model/pending_decisions.h"
#include "base/codec/doc.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "cli/enrol/permit.h"
#include "config/proposal/review.h"

static const struct cmd_option opt_confirm = {
	.name = "confirm",
	.arg = "WORD",
	.help = "the confirmation word, if the policy requires one",
};
static const struct cmd_option opt_window = {
	.name = "window",
	.help = "apply it in the next maintenance window, instead of now",
};
static const struct cmd_option opt_note = {
	.name = "note",
	.help = "commit the reason for a rejection as a note",
};
static const struct cmd_option opt_fingerprint = {
	.name = "fingerprint",
	.arg = "TEXT",
	.help = "trust the host key with this fingerprint",
};
static const struct cmd_option opt_keep = {
	.name = "keep",
	.help = "leave the hosts as an unfinished change left them",
};
static const struct cmd_option opt_roll_back = {
	.name = "roll-back",
	.help = "restore what was there before an unfinished change",
};
static const struct cmd_option opt_fetch = {
	.name = "fetch",
	.help = "also read what stays on the hosts, with your own ssh and sudo",
};

struct review_cmd {
	struct cmd *cmd;
	struct client *client;
	const char *id;
	struct doc *shown;
	const struct doc *window; /* the window for which to approve, or NULL for now */
	bool review_again;	  /* true if the output of an agent's command needs review next */
};

static void print_progress(void *arg, const struct doc *p)
{
	const char *state = doc_get_str(p, "state", ""), *output = doc_get_str(p, "output", "");

	(void)arg;
	if (str_eq(state, "running") ||
		(console_is_terminal() && doc_get_bool(p, "routine", false)))
		return;
	out_printf("%-7s %-8s %s: %s\n", doc_get_str(p, "phase", ""), state,
		doc_get_str(p, "host", ""), doc_get_str(p, "title", ""));
	while (*output) {
		int n = (int)strcspn(output, "\n");

		out_printf("  %.*s\n", n, output);
		output += n + (output[n] == '\n');
	}
	fflush(stdout);
}

static int print_result(const struct review_cmd *r, const struct doc *result, struct err *e)
{
	const char *state = doc_get_str(result, "state", "?"),
		   *note = doc_get_str(result, "note", NULL);
	const char *status = doc_get_str(result, "status", state);
	const char *commit = doc_get_str(result, "commit", NULL);
	const struct doc *hosts = doc_get(result, "hosts");
	bool is_good = str_eq(state, "committed") || str_eq(state, "rejected") ||
		       str_eq(state, "proposed") || str_eq(state, "answered") ||
		       str_eq(state, "approved");

	for (size_t i = 0; !cmd_json(r->cmd) && i < doc_len(hosts); i++)
		out_printf(
			"%s: %s\n", doc_key(hosts, i), doc_get_str(hosts, doc_key(hosts, i), "?"));
	if (cmd_json(r->cmd))
		out_json(result);
	else if (is_good || !console_is_terminal()) /* the error says the same */
		out_printf("%s %s%s%.*s%s%s\n", r->id, status, commit ? ": commit " : "",
			console_is_terminal() ? 12 : INT_MAX, commit ? commit : "",
			note ? ": " : "", note ? note : "");
	if (is_good)
		return 0;
	return err_set(e, str_eq(state, "outdated") ? ERR_CONFLICT : ERR_FAIL, "%s is %s%s%s",
		r->id, status, note ? ": " : "", note ? note : "");
}

static int approve(const struct review_cmd *r, const char *shown, const char *reason,
	const char *typed, struct err *e)
{
	CLEANUP(doc_freep) struct doc *args = doc_new_map();
	CLEANUP(doc_freep) struct doc *result = NULL;
	struct permit_session *session = NULL;
	int rc;

	doc_set_str(args, "id", r->id);
	doc_set_str(args, "review_hash", shown);
	doc_set_str(args, "typed", typed);
	approval_set_reason(args, reason);
	if (r->window)
		doc_set(args, "window", doc_copy(r->window));
	rc = approval_send(r->cmd, r->client, &session, args,
		cmd_json(r->cmd) ? NULL : print_progress, &result, e);
	permit_session_free(session);
	return rc ? -1 : print_result(r, result, e);
}

static int reject(const struct review_cmd *r, const char *reason, struct err *e)
{
	struct doc *args = doc_new_map();
	CLEANUP(doc_freep) struct doc *result = NULL;

	doc_set_str(args, "id", r->id);
	doc_set_str(args, "reason", reason);
	doc_set_bool(args, "note", cmd_option(r->cmd, &opt_note));
	if (sign_call(r->client, REQUEST_REJECT, args, cmd_clone(r->cmd), NULL, NULL, &result, e))
		return -1;
	return print_result(r, result, e);
}

static int ask_approval(const struct review_cmd *r, struct err *e)
{
	const struct doc *verdict = doc_get(r->shown, "verdict");
	const char *confirm = doc_get_str(verdict, "confirm", NULL);
	CLEANUP_FREE char *reason =
		approval_ask(doc_get_str(verdict, "reason", ""), confirm, r->window);

	return reason ? approve(r, doc_get_str(r->shown, "review_hash", ""), reason, confirm, e)
		      : 0;
}

static int ask_reject(const struct review_cmd *r, struct err *e)
{
	CLEANUP_FREE char *reason =
		console_ask("reason (goes back to the proposer; an empty answer cancels):");

	if (!str_blank(reason))
		return reject(r, reason, e);
	out_printf("left as it is\n");
	return 0;
}

/* Ask the operator whether to run an agent's command, or to release the output to the agent. */
static int ask_question(struct review_cmd *r, const char *what, struct err *e)
{
	CLEANUP_FREE char *prompt =
		xasprintf("\n%s? [y]es, [r]eject, or leave it (default):", what);
	CLEANUP_FREE char *choice = console_ask(prompt);

	if (str_eq(choice, "r"))
		return ask_reject(r, e);
	if (!str_eq(choice, "y")) {
		out_printf("left as it is\n");
		return 0;
	}
	r->review_again = doc_get_bool(doc_get(r->shown, "verdict"), "review_again", false);
	return approve(r, doc_get_str(r->shown, "review_hash", ""), NULL, NULL, e);
}

static bool is_forbidden(const struct review_cmd *r)
{
	return str_eq(doc_get_str(doc_get(r->shown, "verdict"), "action", ""), "forbid");
}

static int ask_decision(struct review_cmd *r, bool read, struct err *e)
{
	const char *question = doc_get_str(doc_get(r->shown, "verdict"), "question", NULL);
	bool forbidden = is_forbidden(r);
	CLEANUP_FREE char *choice = NULL, *offer = approval_choices(doc_get(r->shown, "window"));
	CLEANUP_FREE char *prompt = xasprintf("\n%s, [r]eject, or leave it:", offer);
	int rc = 0;

	if (!str_eq(doc_get_str(r->shown, "state", ""), "proposed"))
		return 0;
	if (question && read)
		return ask_question(r, question, e);
	if (forbidden)
		choice = console_ask("\nthe policy forbids it; [r]eject, or leave it (default):");
	else if (read)
		choice = console_ask(prompt);
	else
		choice = console_ask(
			"\nonly what was shown can be approved; [r]eject, or leave it (default):");
	r->window = str_eq(choice, "w") ? doc_get(r->shown, "window") : NULL;
	if (read && !forbidden && (str_eq(choice, "a") || r->window))
		rc = ask_approval(r, e);
	else if (str_eq(choice, "r"))
		rc = ask_reject(r, e);
	else
		out_printf("left as it is\n");
	return rc;
}

static int read_and_ask(struct review_cmd *r, struct err *e)
{
	struct doc *args = doc_new_map();
	bool read = false;
	CLEANUP_FREE char *when = NULL;
	CLEANUP(doc_freep) struct doc *answer = NULL;

	doc_set_str(args, "id", r->id);
	if (client_call(r->client, REQUEST_REVIEW, args, NULL, NULL, &answer, e))
		return -1;
	r->shown = answer;
	if (cmd_json(r->cmd)) {
		out_json(answer);
		return 0;
	}
	if (console_review(answer, cmd_option(r->cmd, &opt_unfold), &read, e))
		return -1;
	if (!console_is_terminal() || !str_eq(doc_get_str(answer, "state", ""), "proposed"))
		out_printf("plan  %s\nstate %s\n", doc_get_str(answer, "plan", ""),
			doc_get_str(answer, "status", "?"));
	if (doc_get(answer, "unschedulable") && !is_forbidden(r))
		out_data("only now", "%s", review_unschedulable(answer));
	else if (!console_is_terminal() && (when = review_window_text(doc_get(answer, "window"))))
		out_printf("window %s\n", when);
	return console_is_terminal() ? ask_decision(r, read, e) : 0;
}

static int review_all(struct review_cmd *r, struct err *e)
{
	do {
		r->review_again = false;
		if (read_and_ask(r, e))
			return -1;
	} while (r->review_again);
	return 0;
}

static int print_output(struct review_cmd *r, struct err *e)
{
	struct doc *args = doc_new_map();
	CLEANUP(doc_freep) struct doc *answer = NULL;
	const struct doc *steps;

	doc_set_str(args, "id", r->id);
	if (client_call(r->client, REQUEST_OUTPUT, args, NULL, NULL, &answer, e))
		return -1;
	steps = doc_get(answer, "steps");
	for (size_t i = 0; i < doc_len(steps); i++)
		print_progress(NULL, doc_at(steps, i));
	if (cmd_option(r->cmd, &opt_fetch) && doc_len(doc_get(answer, "routes")))
		return permit_print_saved(r->id, doc_get(answer, "routes"), e);
	if (!doc_len(steps))
		out_printf("%s has no output that only operators may see\n", r->id);
	return 0;
}

/* Connect to the server, and call `step` for the proposal named on the command line. */
static int with_proposal(
	struct cmd *c, int (*step)(struct review_cmd *, struct err *), struct err *e)
{
	CLEANUP(client_closep) struct client *client = NULL;

	if (cmd_connect(c, &client, e))
		return -1;
	return step(&(struct review_cmd){.cmd = c, .client = client, .id = c->args[0]}, e);
}

static int approve_by_options(struct review_cmd *r, struct err *e)
{
	CLEANUP(doc_freep) struct doc *answer = NULL;

	if (cmd_option(r->cmd, &opt_window)) {
		struct doc *args = doc_new_map();

		doc_set_str(args, "id", r->id);
		if (client_call(r->client, REQUEST_REVIEW, args, NULL, NULL, &answer, e))
			return -1;
		if (!(r->window = doc_get(answer, "window")))
			return err_set(e, ERR_REFUSED,
				"%s can only be approved without --window: %s", r->id,
				review_unschedulable(answer));
	}
	return approve(r, cmd_option(r->cmd, &opt_review_hash), cmd_option(r->cmd, &opt_reason),
		cmd_option(r->cmd, &opt_confirm), e);
}

static int reject_by_options(struct review_cmd *r, struct err *e)
{
	return reject(r, cmd_option(r->cmd, &opt_reason), e);
}

static int run_review(struct cmd *c, struct err *e)
{
	if (set_is_named(c))
		return set_review(c, e);
	if (str_eq(c->args[0], PENDING_COMMITS))
		return commits_review(c, e);
	if (str_eq(c->args[0], PENDING_HOSTS))
		return hosts_review(c, e);
	if (pending_key_host(c->args[0]))
		return host_key_decide(c, NULL, e);
	if (with_proposal(c, review_all, e) == 0)
		return 0;
	return e->code == ERR_CONFLICT && unfinished_is_named(c) ? unfinished_review(c, e) : -1;
}

static int run_output(struct cmd *c, struct err *e)
{
	return with_proposal(c, print_output, e);
}

/* Return the value of a required option, or NULL with ERR_INPUT if it is missing. */
static const char *require_option(
	const struct cmd *c, const struct cmd_option *option, struct err *e)
{
	if (!cmd_option(c, option))
		err_set(e, ERR_INPUT, "--%s is missing: run `opsdeck proposal review %s` first",
			option->name, c->args[0]);
	return cmd_option(c, option);
}

/*
 * Closing an unfinished change requires --keep or --roll-back, so that a late approval or rejection
 * of the original proposal cannot close the change by accident.
 */
static int run_approve(struct cmd *c, struct err *e)
{
	const char *value;

	if ((set_is_named(c) || cmd_option(c, &opt_window)) &&
		(pending_is_id(c->args[0]) || cmd_option(c, &opt_keep)))
		return err_set(e, ERR_INPUT, "approve %s alone, and without --window", c->args[0]);
	if (str_eq(c->args[0], PENDING_COMMITS)) {
		value = require_option(c, &opt_review_hash, e);
		return value ? commits_approve(c, value, e) : -1;
	}
	if (str_eq(c->args[0], PENDING_HOSTS))
		return err_set(e, ERR_INPUT,
			"this needs your own ssh and sudo: run `opsdeck proposal review hosts` on "
			"a terminal, or `opsdeck host enrol --all --yes`");
	if (pending_key_host(c->args[0])) {
		value = require_option(c, &opt_fingerprint, e);
		return value ? host_key_decide(c, value, e) : -1;
	}
	if (!cmd_option(c, &opt_keep) && !require_option(c, &opt_review_hash, e))
		return -1;
	if (!cmd_option(c, &opt_reason))
		return err_set(e, ERR_INPUT, "--%s is missing: say why you approve the change",
			opt_reason.name);
	if (cmd_option(c, &opt_keep))
		return unfinished_close(c, false, cmd_option(c, &opt_reason), e);
	if (set_is_named(c))
		return set_approve(c, cmd_option(c, &opt_confirm), cmd_option(c, &opt_window), e);
	return with_proposal(c, approve_by_options, e);
}

static int run_reject(struct cmd *c, struct err *e)
{
	if (pending_is_id(c->args[0]) || set_is_named(c))
		return err_set(e, ERR_INPUT, "%s", pending_how_to_reject(c->args[0]));
	if (cmd_option(c, &opt_roll_back))
		return unfinished_close(c, true, cmd_option(c, &opt_reason), e);
	return with_proposal(c, reject_by_options, e);
}

const struct cmd_row cmd_proposal_review = {
	.name = "proposal review",
	.args = "ID...",
	.help = "review a waiting item, then approve or reject it",
	.description = "ID is a proposal such as P-4, \"commits\" for new commits in the ops repo, "
		       "\"hosts\" for the hosts whose enrolment is out of date, or key:HOST for "
		       "the SSH key of a host or of its jump host. "
		       "For a proposal, it reads the hosts again, shows what would change, and "
		       "asks whether to "
		       "approve it, reject it, or leave it. Give the reason in your own words, or "
		       "type a single dot to use the proposer's. Without a terminal, it only "
		       "prints the review and its hash. Several proposals are reviewed together, "
		       "with one reason and one confirmation; \"updates\" stands for all routine "
		       "updates that wait.",
	.example = "opsdeck proposal review P-4",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_unfold, &opt_note),
	.needs_paths = true,
	.run = run_review,
};

const struct cmd_row cmd_proposal_approve = {
	.name = "proposal approve",
	.args = "ID...",
	.help = "approve what you have reviewed",
	.description = "This is for scripts. A proposal needs --review-hash and -m, commits need "
		       "--review-hash, a host key needs --fingerprint, and a change that did not "
		       "finish needs --keep and -m. "
		       "HASH is what the last `opsdeck proposal review` "
		       "printed for the same IDs; if anything has changed since, nothing is "
		       "applied. You are the "
		       "author of the commit, and your own git signs it if commit.gpgsign is set.",
	.example = "opsdeck proposal approve P-4 --review-hash \"$hash\" -m \"as agreed\"",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_review_hash, &opt_confirm, &opt_reason, &opt_window,
		&opt_fingerprint, &opt_keep),
	.needs_paths = true,
	.run = run_approve,
};

const struct cmd_row cmd_proposal_reject = {
	.name = "proposal reject",
	.args = "ID -m REASON",
	.help = "reject a change",
	.description = "The reason goes back to the proposer, and later reviews of a similar "
		       "change show it. A change that did not finish needs --roll-back.",
	.example = "opsdeck proposal reject P-4 -m \"the line is needed\"",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_json, &opt_reason, &opt_note, &opt_roll_back),
	.required = OPTIONS(&opt_reason),
	.needs_paths = true,
	.run = run_reject,
};

const struct cmd_row cmd_proposal_output = {
	.name = "proposal output",
	.args = "ID",
	.help = "print what the commands of a change have printed",
	.description = "That output may hold secrets, so it is in neither the store nor git, and "
		       "only operators can read it.",
	.example = "opsdeck proposal output P-4",
	.group = GROUP_CHANGE,
	.options = OPTIONS(&opt_fetch),
	.needs_paths = true,
	.run = run_output,
};
