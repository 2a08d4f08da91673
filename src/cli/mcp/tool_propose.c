/* The MCP tools `propose`, `question`, `proposals` and `withdraw`. */
#include "config.h"

#include "base/mem.h"
#include "base/provenance.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/estate.h"
#include "config/proposal/fold_review.h"
#include "config/proposal/proposal.h"
#include "config/proposal/review.h"
#include "config/runner/load_step_type.h"
#include "cli/mcp/call.h"
#include "client/report.h"
#include "store/read.h"

#define FINISHED_SHOWN 10
#define ALLOWED_SHOWN 10
#define AFTER_TRIAL_MS 15000 /* time reserved for submitting a proposal after its dry run */

/* Append a review, marking the values as untrusted: they may quote a host or a proposer. */
static int add_review(struct buf *out, const struct doc *d, struct err *e)
{
	static const char *const signs[REVIEW_TYPE_COUNT] = {[REVIEW_HEAD] = "step",
		[REVIEW_SAME] = " ",
		[REVIEW_REMOVED] = "-",
		[REVIEW_ADDED] = "+",
		[REVIEW_NOTE] = "#"};
	CLEANUP(review_finish) struct review whole = {0}, v = {0};

	if (review_from_doc(&whole, d, e))
		return -1;
	review_fold(&v, &whole, FOLD_CONTEXT);
	for (size_t i = 0; i < v.line_count; i++) {
		const struct review_line *l = &v.lines[i];
		const char *value = review_value(l);

		if (value)
			provenance_data(out, value, "%.*s", (int)(value - 1 - l->text), l->text);
		else if (l->type == REVIEW_WARN && l->code)
			provenance_data(out, l->text, "warn %s", l->code);
		else
			provenance_data(out, l->text, "%s",
				signs[l->type] ? signs[l->type] : review_type_name(l->type));
	}
	return 0;
}

/* Describe a new proposal. Errors must not fail the tool call, since the proposal now exists. */
static void add_proposed(struct call *c, const char *id)
{
	struct doc *args = doc_new_map();
	CLEANUP(doc_freep) struct doc *verdict = NULL;
	struct err e;

	provenance_own(&c->out, "%s %s", id, proposal_state_text(PROPOSAL_PROPOSED));
	doc_set_str(args, "id", id);
	if (call_request(c, REQUEST_EXPLAIN, args, &verdict, &e) == 0)
		report_verdict(&c->out, verdict);
	provenance_own(&c->out, "call proposals with id: %s and wait: %d for the outcome", id,
		CALL_SECONDS_MAX);
}

/* Describe the earlier proposal that caused a refusal, and the reason that the operator gave. */
static void add_blocking_proposal(struct call *c, const struct err *why)
{
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	struct err e;

	if (*why->existing && !call_open_store(c, &e) &&
		!reader_proposal(c->reader, why->existing, &row, &e))
		report_proposal(&c->after_error, &row);
}

/* Send a proposal built from the tool call's arguments; with `trial`, as a dry run. */
static int send_proposal(struct call *c, bool trial, struct doc **result, struct err *e)
{
	struct doc *args = doc_new_map();
	CLEANUP(buf_finish) struct buf keys = {0};

	for (const char *const *key = proposal_keys; *key; key++)
		buf_addf(&keys, "%s ", *key);
	doc_set_bool(args, "try", trial);
	doc_set_bool(args, "brief", !doc_get_bool(c->args, "try", false));
	doc_set(args, "proposal", call_copy_args(c, buf_str(&keys)));
	return call_request(c, REQUEST_PROPOSE, args, result, e);
}

/* After the policy has refused a proposal, list the steps allowed on the proposal's first host. */
static void add_allowed(struct call *c, const struct doc *trial)
{
	const char *host = doc_str(doc_at(doc_get(trial, "hosts"), 0));
	CLEANUP(doc_freep) struct doc *result = NULL, *allowed = doc_new_list();
	const struct doc *options;
	struct doc *args;
	struct err e;

	provenance_own(&c->after_error, "nothing was proposed; the rules are in policy.yml");
	if (!host)
		return;
	doc_set_str(args = doc_new_map(), "host", host);
	if (call_request(c, REQUEST_OPTIONS, args, &result, &e))
		return;
	options = doc_get(result, "options");
	for (size_t i = 0; i < doc_len(options) && doc_len(allowed) < ALLOWED_SHOWN; i++)
		if (!doc_get(doc_at(options, i), "problem") &&
			!doc_get_bool(doc_get(doc_at(options, i), "verdict"), "final", false))
			doc_push(allowed, doc_copy(doc_at(options, i)));
	report_options(&c->after_error, allowed);
	if (doc_len(allowed) == ALLOWED_SHOWN)
		provenance_own(&c->after_error, "the tool boundary lists all such steps");
}

/* Do a dry run, and refuse what no operator could approve. Ignore slow or unreachable hosts. */
static int dry_run(struct call *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *trial = NULL;
	const struct doc *verdict;
	int rc;

	c->deadline_ms -= AFTER_TRIAL_MS;
	rc = send_proposal(c, true, &trial, e);
	c->deadline_ms += AFTER_TRIAL_MS;
	if (rc)
		return e->code == ERR_TIMEOUT || e->code == ERR_UNREACHABLE ? 0 : -1;
	verdict = doc_get(trial, "verdict");
	if (!doc_get_bool(verdict, "final", false))
		return 0;
	add_allowed(c, trial);
	return err_set(e, ERR_REFUSED, "the policy forbids the change (%s): %s",
		doc_get_str(verdict, "rule", "?"), doc_get_str(verdict, "reason", ""));
}

static int run_propose(struct call *c, struct err *e)
{
	bool trial = doc_get_bool(c->args, "try", false);
	CLEANUP(doc_freep) struct doc *result = NULL;

	if (!trial && doc_get_int(c->args, "from", 0))
		return err_set(e, ERR_INPUT, "the argument `from` needs try: true");
	if ((!trial && dry_run(c, e)) || send_proposal(c, trial, &result, e)) {
		add_blocking_proposal(c, e);
		return -1;
	}
	if (!trial) {
		add_proposed(c, doc_get_str(result, "id", "?"));
		return 0;
	}
	provenance_own(&c->out, "nothing was proposed; this is what the operator would see");
	report_verdict(&c->out, doc_get(result, "verdict"));
	return add_review(&c->out, doc_get(result, "review"), e);
}

static void add_types(struct buf *out)
{
	struct catalogue *c = xcalloc(1, sizeof *c);
	struct err e;

	if (type_add_shipped(c, estate_datadir(), &e))
		buf_addf(out, " (%s)", e.msg);
	for (size_t i = 0; i < c->type_count; i++) {
		buf_adds(out, i ? "; " : " ");
		step_type_usage(out, &c->types[i]);
	}
	catalogue_free(c);
}

const struct agent_tool tool_propose = {
	.name = "propose",
	.help = "Propose a change. Once approved, it is applied, verified and committed, or rolled "
		"back. Prefer the steps that "
		"finding and boundary offer.",
	.args =
		{
			{.name = "steps",
				.type = TOOL_MAPS,
				.required = true,
				.help =
#include "cli/mcp/tool_propose.txt.inc"
					"Steps on a host, each with timeout?:",
				.more_help = add_types},
			{.name = "reason",
				.help = "for the operator and the commit",
				.required = true},
			{.name = "title", .help = "one line; optional for one step"},
			{.name = "verify",
				.type = TOOL_MAPS,
				.help = "{check or command: [ARGV], host, within?, stays?, "
					"timeout?} must be ok. With announce: "
					"WORDS, such as a new port, lines with these words must "
					"appear or go, and become the reference"},
			{.name = "rollback",
				.type = TOOL_MAPS,
				.help = "run on failure, each only if the step it "
					"undoes has begun on its host. With several steps, "
					"add undoes: WORDS that only that step has"},
			{.name = "runbook", .help = "the runbook you follow"},
			{.name = "what_changed", .help = "only after a rejection"},
			{.name = "expires", .help = "such as 12h"},
			{.name = "try", .type = TOOL_FLAG, .help = "only show review and verdict"},
			TOOL_ARG_FROM,
		},
	.writes = true,
	.run = run_propose,
};

static int run_question(struct call *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *result = NULL;
	const char *id;

	if (call_request(c, REQUEST_QUESTION, call_copy_args(c, "host command file output reason"),
		    &result, e))
		return -1;
	id = doc_get_str(result, "id", "?");
	provenance_own(&c->out, "%s asked", id);
	provenance_own(&c->out, "call proposals with id: %s and wait: %d for the answer", id,
		CALL_SECONDS_MAX);
	return 0;
}

const struct agent_tool tool_question = {
	.name = "question",
	.help = "Ask the operator for what inspect does not show. They read the answer before you "
		"get it. Give one of command, file and output.",
	.args =
		{
			{.name = "host", .help = "as for inspect"},
			{.name = "command",
				.type = TOOL_WORDS,
				.help = "program and arguments; runs without root or groups"},
			{.name = "file", .help = "a private file's path"},
			{.name = "output", .help = "a proposal whose commands have run"},
			{.name = "reason", .required = true},
		},
	.writes = true,
	.run = run_question,
};

/* Return a step's output, or NULL if it is empty or comes from a successful verification. */
static const char *output_of(const struct step_run *r)
{
	bool passed = str_eq(r->state, "ok") && str_eq(r->phase, "verify");

	return passed || str_empty(r->output) ? NULL : r->output;
}

static bool same_result(const struct step_run *a, const struct step_run *b)
{
	return str_eq(a->phase, b->phase) && str_eq(a->state, b->state) &&
	       str_eq(a->title, b->title) && str_eq(output_of(a), output_of(b));
}

/* Report the step result runs[at] once, naming all hosts that had the same result. */
static void add_step_run(struct call *c, const struct step_run *runs, size_t n, size_t at)
{
	const struct step_run *r = &runs[at];
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP_FREE char *names = NULL;

	for (size_t i = 0; i < n; i++) {
		if (!same_result(&runs[i], r))
			continue;
		if (i < at)
			return;
		if (runs[i].host && !strs_has(&hosts, runs[i].host))
			strs_add(&hosts, runs[i].host);
	}
	names = strs_join(&hosts, ",");
	provenance_data(&c->out, r->title, "%s %s %s", r->phase, names, r->state);
	if (output_of(r))
		provenance_data(&c->out, r->output, NULL);
}

static int add_step_runs(struct call *c, const char *id, struct err *e)
{
	struct step_run *runs;
	bool is_held = false;
	size_t n;

	if (reader_step_runs(c->reader, id, &runs, &n, e))
		return -1;
	for (size_t i = 0; i < n; i++) {
		const struct step_run *r = &runs[i];

		is_held = is_held || (r->output && str_ends(r->output, STEP_HELD));
		if (!str_eq(r->state, "ok") || str_eq(r->phase, "answer") ||
			str_eq(r->phase, "verify") || str_eq(r->phase, "apply"))
			add_step_run(c, runs, n, i);
	}
	if (is_held)
		provenance_own(
			&c->out, "if you need that output, call question with output: %s", id);
	step_runs_free(runs, n);
	return 0;
}

/* True while a proposal awaits a decision or is running, but not if its review failed. */
static bool is_pending(const struct proposal_row *row)
{
	if (row->p.state == PROPOSAL_PROPOSED)
		return row->shown || !row->p.note;
	return !proposal_state_is_final(row->p.state) && !proposal_state_waits(row->p.state);
}

static int add_proposal(struct call *c, const char *id, struct err *e)
{
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	CLEANUP(doc_freep) struct doc *review = NULL;

	if (call_open_store(c, e) || reader_proposal(c->reader, id, &row, e))
		return -1;
	c->waits = is_pending(&row) && c->waited_ms < doc_get_int(c->args, "wait", 0) * 1000;
	report_proposal(&c->out, &row);
	if (!str_empty(row.p.commit))
		provenance_own(&c->out, "commit %.12s", row.p.commit);
	if (row.p.state == PROPOSAL_PROPOSED)
		provenance_own(&c->out, "not decided yet; it expires %s",
			report_time(row.p.expires_ms).text);
	if (add_step_runs(c, id, e))
		return -1;
	review = doc_get_bool(c->args, "review", false) ? json_parse(row.review) : NULL;
	return review ? add_review(&c->out, review, e) : 0;
}

static int add_list(struct call *c, struct err *e)
{
	size_t finished = 0;

	if (call_read_snapshot(c, e))
		return -1;
	if (!c->snapshot->proposal_count)
		provenance_own(&c->out, "there are no proposals");
	for (size_t i = 0; i < c->snapshot->proposal_count; i++) {
		const struct snap_proposal *p = &c->snapshot->proposals[i];
		struct proposal_row row = {0};

		if (proposal_state_is_final(p->state) && finished++ >= FINISHED_SHOWN)
			continue;
		if (reader_proposal(c->reader, p->id, &row, e))
			return -1;
		report_proposal(&c->out, &row);
		proposal_row_finish(&row);
	}
	if (finished > FINISHED_SHOWN)
		provenance_own(&c->out, "%zu older proposals are omitted: search the view timeline",
			finished - FINISHED_SHOWN + c->snapshot->proposals_omitted);
	return 0;
}

static int run_proposals(struct call *c, struct err *e)
{
	const char *id = call_text(c, "id");
	int64_t wait = doc_get_int(c->args, "wait", 0);

	if (wait > CALL_SECONDS_MAX || (wait && !id))
		return err_set(e, ERR_INPUT,
			"`wait` needs the `id` of a proposal, and can be at most %d seconds",
			CALL_SECONDS_MAX);
	return id ? add_proposal(c, id, e) : add_list(c, e);
}

const struct agent_tool tool_proposals = {
	.name = "proposals",
	.help = "List open and recent proposals, or show the outcome of one, with the operator's "
		"words. A person may take hours to decide.",
	.args =
		{
			{.name = "id", .help = "such as P-12"},
			{.name = "wait",
				.type = TOOL_NUMBER,
				.help = "seconds to wait for the outcome of id, at most 45"},
			{.name = "review",
				.type = TOOL_FLAG,
				.help = "also show the whole change of id"},
			TOOL_ARG_FROM,
		},
	.run = run_proposals,
};

static int run_withdraw(struct call *c, struct err *e)
{
	struct doc *result;

	if (call_request(c, REQUEST_WITHDRAW, call_copy_args(c, "id reason"), &result, e))
		return -1;
	provenance_own(&c->out, "%s %s", doc_get_str(result, "id", "?"),
		proposal_state_text(PROPOSAL_WITHDRAWN));
	doc_free(result);
	return 0;
}

const struct agent_tool tool_withdraw = {
	.name = "withdraw",
	.help = "Take back your undecided proposal.",
	.args =
		{
			{.name = "id", .required = true},
			{.name = "reason"},
		},
	.writes = true,
	.run = run_withdraw,
};
