/*
 * Several proposals with one review, one reason and one confirmation. Only the client knows of the
 * set: the server gets an ordinary approval for each proposal.
 */
#include "config.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "client/sign.h"
#include "cli/commands/change/decide.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "cli/enrol/permit.h"
#include "config/proposal/condense.h"
#include "config/proposal/job.h"
#include "config/proposal/review.h"
#include "model/pending_decisions.h"
#include "store/read.h"

#define REREADS_MAX 2
#define REVIEWS_AT_ONCE 12 /* below the server's limit for the open requests of a client */
#define FOLLOW_MS 200

struct member {
	struct set *set;
	const char *id;
	struct doc *answer; /* the server's answer to the request for a review */
	struct review review;
	char *left_out; /* why the proposal is not approved with the others; or NULL */
	bool queued;
};

struct set {
	struct cmd *cmd;
	struct client *client;
	struct strs ids;
	struct member *members, *end;
	size_t failures;
	bool rolls_back; /* true if the operator allows the rollback of updates that convert data */
	/* The rest describes the members that are not left out; see sum_up. */
	size_t count;
	struct strs permit_hosts;
	const struct doc *window;
	char confirm[48]; /* the words to type, or "" if no member needs any */
	char hash[SHA256_HEX];
};

static void set_finish(struct set *s)
{
	client_close(s->client);
	for (struct member *m = s->members; m != s->end; m++) {
		doc_free(m->answer);
		review_finish(&m->review);
		free(m->left_out);
	}
	free(s->members);
	strs_finish(&s->ids);
	strs_finish(&s->permit_hosts);
}

static const char *verdict_of(const struct member *m, const char *key)
{
	return doc_get_str(doc_get(m->answer, "verdict"), key, NULL);
}

/* ---- getting the reviews ---- */

bool set_is_named(const struct cmd *c)
{
	return c->arg_count > 1 || str_eq(c->args[0], PENDING_UPDATES);
}

int set_list_ids(struct strs *out, struct cmd *c, bool queued, struct err *e)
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

			if (str_eq(p->proposer, PROPOSER_UPDATES) &&
				(queued ? p->state == PROPOSAL_APPROVED : pending_is_update(p)))
				strs_add_once(out, p->id);
		}
	}
	return 0;
}

/* A question of an agent, and the start of an auto rule, always need a decision of their own. */
static bool needs_own_review(const struct member *m)
{
	const char *word = verdict_of(m, "confirm");
	bool starts_rule = str_eq(word, "auto") || str_eq(word, "auto" CONFIRM_PERSONAL);

	return pending_is_id(m->id) || verdict_of(m, "question") || starts_rule;
}

/* On a terminal, count the reviews that have arrived, in one line. */
static void show_progress(const struct set *s)
{
	size_t done = 0;

	if (!s->ids.n || !console_is_terminal())
		return;
	for (const struct member *m = s->members; m < s->end; m++)
		done += m->answer != NULL;
	printf("\rReading the hosts: %zu of %zu done%s", done, s->ids.n,
		done == s->ids.n ? "\n" : "");
	fflush(stdout);
}

static void on_review(void *arg, const struct doc *answer, const struct err *error)
{
	struct member *m = arg;
	struct err e;

	m->answer = error ? doc_new_map() : doc_copy(answer);
	show_progress(m->set);
	if (needs_own_review(m))
		m->left_out =
			xasprintf("review it alone, with `opsdeck proposal review %s`", m->id);
	else if (error || review_from_answer(&m->review, answer, &e))
		m->left_out = xstrdup(error ? error->msg : e.msg);
	else if (str_eq(verdict_of(m, "action"), "forbid"))
		m->left_out = xasprintf("the policy forbids it: %s",
			doc_get_str(doc_get(answer, "verdict"), "reason", "see policy.yml"));
}

static void sum_up(struct set *s)
{
	CLEANUP(buf_finish) struct buf hashes = {0};
	bool typed = false, personal = false;

	s->count = 0;
	s->window = NULL;
	strs_finish(&s->permit_hosts);
	for (const struct member *m = s->members; m < s->end; m++) {
		const char *confirm = verdict_of(m, "confirm");
		CLEANUP(strs_finish) struct strs hosts = {0};

		if (m->left_out)
			continue;
		s->count++;
		s->window = s->window ? s->window : doc_get(m->answer, "window");
		typed |= confirm != NULL;
		if (confirm && str_ends(confirm, CONFIRM_PERSONAL)) {
			personal = true;
			doc_strs(&hosts, doc_get(m->answer, "hosts"));
			strs_merge(&s->permit_hosts, &hosts);
		}
		buf_addf(&hashes, "%s %s\n", m->id, doc_get_str(m->answer, "review_hash", ""));
	}
	sha256_hex(s->hash, buf_str(&hashes), hashes.len);
	*s->confirm = '\0';
	if (typed)
		snprintf(s->confirm, sizeof s->confirm, "%zu change%s%s", s->count,
			s->count == 1 ? "" : "s", personal ? CONFIRM_PERSONAL : "");
}

/* Order "P-9" before "P-10", so that the hash does not depend on the order of the arguments. */
static int by_id(const void *a, const void *b)
{
	return strverscmp(*(char *const *)a, *(char *const *)b);
}

static int fetch_reviews(struct set *s, struct err *e)
{
	if (cmd_json(s->cmd))
		return err_set(e, ERR_INPUT, "--json works with only one proposal at a time");
	if (cmd_connect(s->cmd, &s->client, e) ||
		(!s->ids.n && set_list_ids(&s->ids, s->cmd, false, e)))
		return -1;
	arr_sort(s->ids.v, s->ids.n, sizeof *s->ids.v, by_id);
	s->end = s->members = xcalloc(s->ids.n + 1, sizeof *s->members);
	show_progress(s);
	for (size_t i = 0; i < s->ids.n; i++) {
		struct doc *args = doc_new_map();

		s->end->set = s;
		doc_set_str(args, "id", s->end->id = s->ids.v[i]);
		client_send(s->client, REQUEST_REVIEW, args, NULL, on_review, s->end++);
		client_wait(s->client, on_review, REVIEWS_AT_ONCE - 1);
	}
	client_wait(s->client, on_review, 0);
	sum_up(s);
	return 0;
}

static int fetch_again(struct set *s, struct err *e)
{
	struct cmd *c = s->cmd;

	set_finish(s);
	*s = (struct set){.cmd = c};
	return fetch_reviews(s, e);
}

/* A sweep can replace updates while the hosts are read. Read them again, so that none is missed. */
static int follow_replacements(struct set *s, struct err *e)
{
	for (int i = 0; i < REREADS_MAX; i++) {
		CLEANUP(strs_finish) struct strs ids = {0};

		if (set_list_ids(&ids, s->cmd, false, e))
			return -1;
		arr_sort(ids.v, ids.n, sizeof *ids.v, by_id);
		if (strs_equal(&ids, &s->ids))
			break;
		if (fetch_again(s, e))
			return -1;
	}
	return 0;
}

/* ---- showing them ---- */

/* Add a line for each reason why members are left out, or else why they cannot be scheduled. */
static void add_obstacles(struct review *v, const struct set *s, bool left_out)
{
	CLEANUP(groups_finish) struct groups g = {0};

	for (const struct member *m = s->members; m < s->end; m++)
		if (left_out && m->left_out)
			groups_add(&g, m->left_out, m->id);
		else if (!left_out && !m->left_out && !doc_get(m->answer, "window"))
			groups_add(&g, review_unschedulable(m->answer), m->id);
	for (size_t i = 0; i < g.n; i++) {
		CLEANUP_FREE char *ids = strs_join(&g.names[i], ", ");

		review_add_key(v, left_out ? "Left out" : "Only now", SAFE_TEXT, "%s: %s", ids,
			g.texts.v[i]);
		review_last(v)->state = FINDING_WARN;
	}
}

/* Show the set, and return true if all of it was shown. */
static bool show_set(const struct set *s)
{
	CLEANUP(buf_finish) struct buf text = {0}, colours = {0};
	CLEANUP(condensed_finish) struct condensed updates = {0};
	CLEANUP(review_finish) struct review summary = {0};
	CLEANUP(strs_finish) struct strs in_full = {0};
	CLEANUP_FREE char *ids = NULL;
	bool unfolded = cmd_option(s->cmd, &opt_unfold);

	for (const struct member *m = s->members; m < s->end; m++) {
		if (m->left_out || (!unfolded && condensed_add(&updates, m->id, &m->review)))
			continue;
		out_format_review(&text, &colours, &m->review, unfolded);
		strs_add(&in_full, m->id);
	}
	review_addf(&summary, REVIEW_TITLE, SAFE_ASCII, "%zu change%s", s->count,
		s->count == 1 ? "" : "s, each with its own verification and commit");
	ids = strs_join(&in_full, ", ");
	if (in_full.n)
		review_add_key(&summary, "Does", SAFE_TEXT, "%s: as shown above", ids);
	condensed_write(&summary, &updates);
	add_obstacles(&summary, s, false);
	add_obstacles(&summary, s, true);
	out_format_review(&text, &colours, &summary, true);
	return console_page_review(&text, &colours);
}

/* ---- approving them ---- */

static void print_outcome(
	struct set *s, const struct member *m, const char *status, const char *detail, bool is_good)
{
	CLEANUP_FREE char *text = xasprintf("%s%s%s", doc_get_str(m->answer, "title", ""),
		detail ? "; " : "", detail ? detail : "");

	out_printf("%s %s:", m->id, status);
	out_last(text);
	fflush(stdout);
	s->failures += !is_good;
}

/* Print the result of a queued change if it has ended, and sign its commit if that is needed. */
static int report_if_ended(struct set *s, struct member *m, struct reader *r, struct err *e)
{
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	CLEANUP(doc_freep) struct doc *result = NULL;
	const struct snap_proposal *p = &row.p;

	if (reader_proposal(r, m->id, &row, e))
		return -1;
	m->queued = !proposal_state_is_final(p->state) && !proposal_state_waits(p->state);
	if (m->queued)
		return 0;
	if (proposal_state_needs_record(p->state) && str_empty(p->commit)) {
		struct doc *args = doc_new_map();

		doc_set_str(args, "id", m->id);
		if (!sign_call(s->client, REQUEST_COMMIT, args, cmd_clone(s->cmd), NULL, NULL,
			    &result, e)) {
			proposal_state_parse(doc_get_str(result, "state", ""), &row.p.state);
			str_set(&row.p.note, doc_get_str(result, "note", NULL));
		}
	}
	print_outcome(s, m, proposal_status(p), p->note, p->state == PROPOSAL_COMMITTED);
	return 0;
}

static int follow_changes(struct set *s, struct err *e)
{
	CLEANUP(reader_closep) struct reader *r = NULL;

	if (cmd_reader(s->cmd, &r, e))
		return -1;
	for (bool first = true;; first = false) {
		size_t open = 0;

		for (struct member *m = s->members; m < s->end; m++) {
			if (m->queued && report_if_ended(s, m, r, e))
				return -1;
			open += m->queued;
		}
		if (!open)
			return 0;
		if (first && console_is_terminal())
			out_printf("Waiting for the results. The changes go on if you press "
				   "Ctrl-C.\n");
		if (client_wait_end(s->client, FOLLOW_MS, e) == 0)
			return err_set(e, ERR_UNREACHABLE,
				"the server has stopped: `opsdeck proposal list` shows what is "
				"left");
	}
}

static void approve_member(struct set *s, struct member *m, struct permit_session **session,
	const char *reason, bool later)
{
	CLEANUP(doc_freep) struct doc *result = NULL;
	CLEANUP(doc_freep)
	struct doc *args = approval_args(
		m->id, doc_get_str(m->answer, "review_hash", ""), reason, verdict_of(m, "confirm"));
	const char *state;
	struct err e;

	doc_set_bool(args, "last", m + 1 == s->end);
	if (s->rolls_back)
		doc_set_bool(args, "rolls_back", true);
	if (later)
		doc_set(args, "window", doc_copy(s->window));
	else if (doc_get(m->answer, "window"))
		doc_set_bool(args, "detach", true);
	else
		out_printf("%s needs this session: stay until it has ended\n", m->id);
	if (approval_send(s->cmd, s->client, session, args, NULL, &result, &e)) {
		print_outcome(s, m, "failed", e.msg, false);
		return;
	}
	state = doc_get_str(result, "state", "");
	m->queued = str_eq(state, "approved");
	if (!m->queued)
		print_outcome(s, m, doc_get_str(result, "status", state),
			doc_get_str(result, "note", NULL),
			str_eq(state, "committed") || str_eq(state, "proposed"));
}

static int approve_set(struct set *s, const char *reason, bool later, struct err *e)
{
	struct permit_session *session = permit_session_for_set(&s->permit_hosts);
	CLEANUP_FREE char *when = review_window_text(s->window);
	size_t queued = 0;

	/* A change that needs this session blocks it, so queue all others first. */
	for (int attended = 0; attended <= 1; attended++)
		for (struct member *m = s->members; m < s->end; m++) {
			if (m->left_out || attended != !doc_get(m->answer, "window"))
				continue;
			if (later && attended)
				print_outcome(
					s, m, "still waits", review_unschedulable(m->answer), true);
			else
				approve_member(s, m, &session, reason, later);
			queued += m->queued;
		}
	permit_session_free(session);
	if (later)
		out_printf("%zu queued for %s; see `opsdeck proposal list`\n", queued, when);
	else if (follow_changes(s, e))
		return -1;
	if (s->failures)
		return err_set(e, ERR_FAIL, "%zu of %zu did not succeed", s->failures, s->count);
	return 0;
}

int set_approve(struct cmd *c, const char *typed, bool later, struct err *e)
{
	CLEANUP(set_finish) struct set s = {.cmd = c};
	CLEANUP(review_finish) struct review left_out = {0};

	if (fetch_reviews(&s, e))
		return -1;
	add_obstacles(&left_out, &s, true);
	out_review(&left_out, true);
	if (!str_eq(s.hash, cmd_option(c, &opt_review_hash)))
		return err_set(e, ERR_CONFLICT,
			"that is not the hash of these reviews: review them again");
	if (*s.confirm && !str_eq(s.confirm, typed))
		return err_set(e, ERR_REFUSED, "the policy requires --confirm '%s'", s.confirm);
	if (!s.count || (later && !s.window))
		return err_set(e, ERR_REFUSED, "none of these changes can be %s",
			s.count ? "scheduled: approve them without --window" : "approved");
	return approve_set(&s, cmd_option(c, &opt_reason), later, e);
}

/* ---- the dialogue ---- */

/* Show the full reviews that a word names, by id or by host; after a "-", leave them out. */
static void pick_members(struct set *s, const char *word)
{
	const char *name = word + (*word == '-');
	bool found = false;

	for (struct member *m = s->members; m < s->end; m++) {
		CLEANUP(buf_finish) struct buf text = {0}, colours = {0};
		CLEANUP(strs_finish) struct strs hosts = {0};

		doc_strs(&hosts, doc_get(m->answer, "hosts"));
		if (m->left_out || (strcasecmp(name, m->id) && !strs_has(&hosts, name)))
			continue;
		found = true;
		if (*word == '-') {
			m->left_out = xstrdup("by your choice");
			out_printf("%s is left out, and keeps waiting\n", m->id);
		} else {
			out_format_review(&text, &colours, &m->review, false);
			console_page_review(&text, &colours);
		}
	}
	if (!found && *word)
		out_printf("%s is not in this set\n", name);
	sum_up(s);
}

/* Say what happens if an update fails that may convert data, and how to choose otherwise. */
static void explain_rollback(const struct set *s)
{
	CLEANUP(strs_finish) struct strs ids = {0};
	CLEANUP_FREE char *list = NULL;

	for (const struct member *m = s->members; m < s->end; m++)
		if (!m->left_out && doc_get_bool(m->answer, "may_convert", false))
			strs_add(&ids, m->id);
	list = strs_join(&ids, " or ");
	if (ids.n && s->rolls_back)
		out_printf("If %s fails, it is rolled back, even if that damages converted data.\n"
			   "Type r again to take this back.\n",
			list);
	else if (ids.n)
		out_printf("If %s fails, its service stays down until you decide.\n"
			   "Type r to have it rolled back, which can damage data that it has "
			   "converted.\n",
			list);
}

static int ask_decision(struct set *s, struct err *e)
{
	out_printf("\nType an id or a host to read it in full, or -ID or -HOST to leave it out.\n");
	explain_rollback(s);
	while (s->count) {
		CLEANUP_FREE char *offer = approval_choices(s->window), *reason = NULL;
		CLEANUP_FREE char *prompt = xasprintf("%s, or leave all:", offer);
		CLEANUP_FREE char *choice = console_ask(prompt);
		CLEANUP(strs_finish) struct strs words = {0};
		bool later = s->window && str_eq(choice, "w");

		if (str_blank(choice) || str_eq(choice, "q"))
			break;
		if (later || str_eq(choice, "a")) {
			reason = approval_ask(NULL, s->confirm, later ? s->window : NULL);
			return reason ? approve_set(s, reason, later, e) : 0;
		}
		if (str_eq(choice, "r")) {
			s->rolls_back = !s->rolls_back;
			explain_rollback(s);
			continue;
		}
		strs_split(&words, choice, ' ');
		for (size_t i = 0; i < words.n; i++)
			pick_members(s, words.v[i]);
	}
	out_printf("left as it is\n");
	return 0;
}

static bool refreshes_lists(const struct member *m)
{
	for (size_t i = 0; !m->left_out && i < m->review.line_count; i++) {
		CLEANUP_FREE char *host = NULL;
		bool rollback;
		size_t number;
		const char *words =
			job_review_read_head(&m->review.lines[i], &rollback, &number, &host);

		if (words)
			return str_starts(words, "package refresh ");
	}
	return false;
}

/* Offer to refresh old package lists at once, and then read the set again, with the new updates. */
static int refresh_lists_first(struct set *s, struct err *e)
{
	CLEANUP(set_finish) struct set first = {.cmd = s->cmd};
	CLEANUP_FREE char *reason = NULL;

	for (const struct member *m = s->members; m < s->end; m++)
		if (refreshes_lists(m))
			strs_add(&first.ids, m->id);
	if (!first.ids.n)
		return 0;
	if (fetch_reviews(&first, e))
		return -1;
	if (!show_set(&first) || !first.count)
		return 0;
	out_printf("\nThese hosts have old or missing package lists. Refresh them now, and their\n"
		   "updates join the review that follows.\n");
	if (!(reason = approval_ask(NULL, first.confirm, NULL)))
		return 0;
	if (approve_set(&first, reason, false, e))
		out_error("%s", e->msg);
	if (cmd_call(s->cmd, REQUEST_SWEEP, doc_new_map(), NULL, e))
		return -1;
	return fetch_again(s, e) || follow_replacements(s, e) ? -1 : 0;
}

int set_review(struct cmd *c, struct err *e)
{
	CLEANUP(set_finish) struct set s = {.cmd = c};
	CLEANUP_FREE char *when = NULL;

	if (fetch_reviews(&s, e) || follow_replacements(&s, e))
		return -1;
	if (console_is_terminal() && c->arg_count == 1 && str_eq(c->args[0], PENDING_UPDATES) &&
		refresh_lists_first(&s, e))
		return -1;
	if (!s.ids.n) {
		out_printf("no routine updates are waiting\n"
			   "`opsdeck sweep` looks for new ones now, instead of within the hour.\n"
			   "`opsdeck get updates` shows those that are held back.\n"
			   "After a failure, skip the bad version with p in :updates.\n");
		return 0;
	}
	if (!show_set(&s))
		return err_set(e, ERR_REFUSED, "only what was shown can be approved");
	if (!s.count)
		return err_set(e, ERR_REFUSED, "none of these changes can be approved now");
	if (console_is_terminal())
		return ask_decision(&s, e);
	out_printf("\nreview-hash %s\n", s.hash);
	if (*s.confirm)
		out_printf("confirm %s\n", s.confirm);
	if ((when = review_window_text(s.window)))
		out_printf("window %s\n", when);
	return 0;
}
