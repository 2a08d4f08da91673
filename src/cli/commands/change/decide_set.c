/* The review and the approval of a set (client/proposal_set.h) on the command line. */
#include "config.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "client/proposal_set.h"
#include "client/sign.h"
#include "cli/commands/change/decide.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "cli/enrol/permit.h"
#include "config/proposal/fold_review.h"
#include "config/proposal/review.h"
#include "model/pending_decisions.h"
#include "store/read.h"

#define REREADS_MAX 2
#define FOLLOW_MS 200

struct set {
	struct cmd *cmd;
	struct client *client;
	struct strs names;
	struct proposal_set all;
	size_t failures;
};

static void finish_set(struct set *s)
{
	client_close(s->client);
	strs_finish(&s->names);
	set_finish(&s->all);
}

/* ---- getting the reviews ---- */

bool set_is_named(const struct cmd *c)
{
	return c->arg_count > 1 || str_eq(c->args[0], PENDING_UPDATES);
}

static size_t count_members(const struct proposal_set *all)
{
	size_t n = 0;

	for (const struct set_member *m = all->members; m; m = m->next)
		n += !m->is_major || !m->left_out;
	return n;
}

static void on_answer(void *arg, const struct doc *answer, const struct err *error)
{
	set_take_answer(arg, answer, error);
}

/* Send the requests that are due. On a terminal, count the reviews that have arrived, in one line.
 */
static void ask_server(struct set *s)
{
	size_t total = set_count_due(&s->all), open;
	struct set_member *m;
	enum request request;
	struct doc *args;

	for (size_t due = total; total; due = set_count_due(&s->all)) {
		if (console_is_terminal())
			printf("\rReading the hosts: %zu of %zu done%s", total - due, total,
				due ? "" : "\n");
		fflush(stdout);
		if (!due)
			break;
		while ((m = set_next_request(&s->all, &request, &args)))
			client_send(s->client, request, args, NULL, on_answer, m);
		for (open = 0, m = s->all.members; m; m = m->next)
			open += m->asked;
		client_wait(s->client, on_answer, open - 1);
	}
	set_sum_up(&s->all);
}

/* A sweep can replace updates while the hosts are read, so list them again up to `rereads` times.
 */
static int fetch_reviews(struct set *s, int rereads, struct err *e)
{
	if (cmd_json(s->cmd))
		return err_set(e, ERR_INPUT, "--json works with only one proposal at a time");
	if (!s->client && cmd_connect(s->cmd, &s->client, e))
		return -1;
	for (int i = 0; i <= rereads; i++) {
		CLEANUP(snapshot_freep) struct snapshot *snap = NULL;

		if (cmd_snapshot(s->cmd, &snap, e))
			return -1;
		if (!set_add_named(&s->all, &s->names, snap))
			break;
		ask_server(s);
	}
	return 0;
}

/* ---- showing them ---- */

/* Show the set, and return true if all of it was shown. */
static bool show_set(const struct set *s)
{
	const struct proposal_set *all = &s->all;
	CLEANUP(buf_finish) struct buf text = {0}, colours = {0};
	CLEANUP(review_finish) struct review title = {0};

	for (const struct set_member *m = all->members; m; m = m->next)
		if (set_is_chosen(m) && cmd_option(s->cmd, &opt_unfold))
			out_format_review(&text, &colours, &m->review, true);
	for (size_t i = 0; i < all->text.rows.n; i++) {
		CLEANUP(review_finish) struct review v = {0};

		if (!all->text.rows.v[i].whole || cmd_option(s->cmd, &opt_unfold))
			continue;
		review_choose_details(&v, all->text.rows.v[i].whole, !console_is_terminal());
		out_format_review(&text, &colours, &v, false);
	}
	review_addf(&title, REVIEW_TITLE, SAFE_ASCII, "%zu change%s", all->count,
		all->count == 1 ? "" : "s, each with its own verification and commit");
	out_format_review(&text, &colours, &title, true);
	out_format_review(&text, &colours, &all->text.common, true);
	out_format_rows(&text, &colours, &all->text.rows);
	out_format_review(&text, &colours, &all->text.notes, true);
	return console_page_review(&text, &colours);
}

/* ---- approving them ---- */

static void print_outcome(struct set *s, const struct set_member *m, const char *status,
	const char *detail, bool is_good)
{
	CLEANUP_FREE char *text =
		xasprintf("%s%s%s", m->title, detail ? "; " : "", detail ? detail : "");

	out_printf("%s %s:", m->id, status);
	out_last(text);
	fflush(stdout);
	s->failures += !is_good;
}

/* Print the result of a queued change if it has ended, and sign its commit if that is needed. */
static int report_if_ended(struct set *s, struct set_member *m, struct reader *r, struct err *e)
{
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	CLEANUP(doc_freep) struct doc *result = NULL;
	const struct snap_proposal *p = &row.p;

	if (reader_proposal(r, m->id, &row, e))
		return -1;
	m->is_queued = !proposal_state_is_final(p->state) && !proposal_state_waits(p->state);
	if (m->is_queued)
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

		for (struct set_member *m = s->all.members; m; m = m->next) {
			if (m->is_queued && report_if_ended(s, m, r, e))
				return -1;
			open += m->is_queued;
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

static void approve_member(
	struct set *s, struct set_member *m, struct permit_session **session, struct doc *args)
{
	CLEANUP(doc_freep) struct doc *result = NULL;
	const char *state;
	struct err e;

	if (set_needs_client(m))
		out_printf("%s needs this session: stay until it has ended\n", m->id);
	if (approval_send(s->cmd, s->client, session, args, NULL, &result, &e)) {
		print_outcome(s, m, "failed", e.msg, false);
		return;
	}
	state = doc_get_str(result, "state", "");
	m->is_queued = str_eq(state, "approved");
	if (!m->is_queued)
		print_outcome(s, m, doc_get_str(result, "status", state),
			doc_get_str(result, "note", NULL),
			str_eq(state, "committed") || str_eq(state, "proposed"));
}

static int approve_set(struct set *s, const char *reason, bool later, struct err *e)
{
	struct permit_session *session = permit_session_for_set(&s->all.permit_hosts);
	CLEANUP_FREE char *when = review_window_text(s->all.window);
	struct set_member *m;
	struct doc *args;
	size_t queued = 0;

	while ((m = set_next_approval(&s->all, later, &args))) {
		approval_set_reason(args, reason);
		approve_member(s, m, &session, args);
		doc_free(args);
		queued += m->is_queued;
	}
	permit_session_free(session);
	for (m = s->all.members; m; m = m->next)
		if (set_is_chosen(m) && !m->is_sent)
			print_outcome(s, m, "still waits", review_unschedulable(m->answer), true);
	if (later)
		out_printf("%zu queued for %s; see `opsdeck proposal list`\n", queued, when);
	else if (follow_changes(s, e))
		return -1;
	if (s->failures)
		return err_set(
			e, ERR_FAIL, "%zu of %zu did not succeed", s->failures, s->all.count);
	return 0;
}

static struct set named_set(struct cmd *c)
{
	struct set s = {.cmd = c};

	for (int i = 0; i < c->arg_count; i++)
		strs_add(&s.names, c->args[i]);
	return s;
}

int set_approve(struct cmd *c, const char *typed, bool later, struct err *e)
{
	CLEANUP(finish_set) struct set s = named_set(c);

	if (fetch_reviews(&s, 0, e))
		return -1;
	for (const struct set_member *m = s.all.members; m; m = m->next)
		if (m->obstacle)
			print_outcome(&s, m, "is left out", m->obstacle, true);
	if (!str_eq(s.all.hash, cmd_option(c, &opt_review_hash)))
		return err_set(e, ERR_CONFLICT,
			"that is not the hash of these reviews: review them again");
	if (*s.all.confirm && !str_eq(s.all.confirm, typed))
		return err_set(e, ERR_REFUSED, "the policy requires --confirm '%s'", s.all.confirm);
	if (!s.all.count || (later && !s.all.window))
		return err_set(e, ERR_REFUSED, "none of these changes can be %s",
			s.all.count ? "scheduled: approve them without --window" : "approved");
	return approve_set(&s, cmd_option(c, &opt_reason), later, e);
}

/* ---- the dialogue ---- */

static bool names_row(const char *name, const struct set_row *row)
{
	return strs_has(&row->names, name) || str_eq(set_row_name(row), name);
}

static bool names_member(const char *name, const struct set_member *m)
{
	return !strcasecmp(name, m->id) || strs_has(&m->hosts, name);
}

static bool is_in_named_row(const char *name, const struct set_member *m)
{
	const struct set_rows *rows = &m->set->text.rows;

	for (size_t i = 0; i < rows->n; i++)
		if (names_row(name, &rows->v[i]) && strs_has(&rows->v[i].ids, m->id))
			return true;
	return false;
}

/* Show the whole reviews of an update, a host or an id. Return false if the set has none. */
static bool show_named(const struct set *s, const char *name)
{
	CLEANUP(buf_finish) struct buf text = {0}, colours = {0};

	for (const struct set_member *m = s->all.members; m; m = m->next)
		if (names_member(name, m) || is_in_named_row(name, m))
			out_format_review(&text, &colours, &m->review, false);
	console_page_review(&text, &colours);
	return text.len;
}

/* Leave an update, a host or an id out, or take it back. Return false if the set has none. */
static bool choose_named(struct set *s, const char *name, bool left_out)
{
	const struct set_rows *rows = &s->all.text.rows;
	bool found = false;

	for (size_t i = 0; i < rows->n; i++)
		if (names_row(name, &rows->v[i])) {
			set_choose_row(&s->all, &rows->v[i], left_out);
			found = true;
		}
	for (struct set_member *m = s->all.members; m; m = m->next)
		if (names_member(name, m) && (left_out || !m->is_major)) {
			m->left_out = left_out;
			if (!m->due)
				set_choose_member(m, left_out);
			found = true;
		}
	ask_server(s);
	return found;
}

/* Follow the words of an answer. Return false if the changed set was not read to its end. */
static bool follow_words(struct set *s, const char *answer)
{
	CLEANUP(strs_finish) struct strs words = {0};
	bool changed = false;

	strs_split(&words, answer, ' ');
	for (size_t i = 0; i < words.n; i++) {
		bool chooses = *words.v[i] == '-' || *words.v[i] == '+';
		const char *name = words.v[i] + chooses;

		if (chooses ? choose_named(s, name, *words.v[i] == '-') : show_named(s, name))
			changed |= chooses;
		else if (*name)
			out_printf("%s is not in this set\n", name);
	}
	return !changed || show_set(s);
}

static void explain_rollback(const struct set *s)
{
	CLEANUP_FREE char *text = set_explain_rollback(&s->all);

	if (text)
		out_printf("%s\n%s\n", text,
			s->all.rolls_back ? "Type r again to take this back."
					  : "Type r to have it rolled back, which can damage data "
					    "that it has converted.");
}

static int ask_decision(struct set *s, struct err *e)
{
	const struct proposal_set *all = &s->all;

	out_printf("\nType an update or a host to read it in full, -NAME to leave it out, or "
		   "+NAME.\n");
	explain_rollback(s);
	for (;;) {
		CLEANUP_FREE char *offer = approval_choices(all->window), *reason = NULL;
		CLEANUP_FREE char *prompt =
			xasprintf("%s, or leave all:", all->count ? offer : "+NAME");
		CLEANUP_FREE char *choice = console_ask(prompt);
		bool later = all->window && str_eq(choice, "w");

		if (str_blank(choice) || str_eq(choice, "q"))
			break;
		if (all->count && (later || str_eq(choice, "a"))) {
			reason = approval_ask(NULL, all->confirm, later ? all->window : NULL);
			return reason ? approve_set(s, reason, later, e) : 0;
		}
		if (str_eq(choice, "r")) {
			s->all.rolls_back = !all->rolls_back;
			explain_rollback(s);
		} else if (!follow_words(s, choice)) {
			return err_set(e, ERR_REFUSED, "only what was shown can be approved");
		}
	}
	out_printf("nothing was approved\n");
	return 0;
}

/* Offer to refresh old package lists at once, and then read the set again, with the new updates. */
static int refresh_lists_first(struct set *s, struct err *e)
{
	CLEANUP(finish_set) struct set first = {.cmd = s->cmd};
	const struct set_rows *rows = &s->all.text.rows;
	CLEANUP_FREE char *reason = NULL;

	for (size_t i = 0; i < rows->n; i++)
		if (rows->v[i].type == SET_ROW_LISTS)
			strs_copy(&first.names, &rows->v[i].ids);
	if (!first.names.n)
		return 0;
	if (fetch_reviews(&first, 0, e))
		return -1;
	if (!show_set(&first) || !first.all.count)
		return 0;
	out_printf("\nThese hosts have old or missing package lists. Refresh them now, and their\n"
		   "updates join the review that follows.\n");
	if (!(reason = approval_ask(NULL, first.all.confirm, NULL)))
		return 0;
	if (approve_set(&first, reason, false, e))
		out_error("%s", e->msg);
	if (cmd_call(s->cmd, REQUEST_SWEEP, doc_new_map(), NULL, e))
		return -1;
	set_finish(&s->all);
	return fetch_reviews(s, REREADS_MAX, e);
}

/* Print what a script needs for `opsdeck proposal approve`. */
static void print_for_script(const struct proposal_set *all)
{
	CLEANUP_FREE char *when = review_window_text(all->window);

	out_printf("\nproposals");
	for (const struct set_member *m = all->members; m; m = m->next)
		if (set_is_chosen(m))
			out_printf(" %s", m->id);
	out_printf("\nreview-hash %s\n", all->hash);
	if (*all->confirm)
		out_printf("confirm %s\n", all->confirm);
	if (when)
		out_printf("window %s\n", when);
}

int set_review(struct cmd *c, struct err *e)
{
	CLEANUP(finish_set) struct set s = named_set(c);

	if (fetch_reviews(&s, REREADS_MAX, e))
		return -1;
	if (console_is_terminal() && c->arg_count == 1 && str_eq(c->args[0], PENDING_UPDATES) &&
		refresh_lists_first(&s, e))
		return -1;
	if (!count_members(&s.all)) {
		out_printf("no routine updates are waiting\n"
			   "`opsdeck sweep` checks the hosts now, and fetches new commits.\n"
			   "Hosts look for new packages and images once a day.\n"
			   "`opsdeck get updates` shows those that are held back.\n"
			   "After a failure, skip the bad version with p in :updates.\n");
		return 0;
	}
	if (!show_set(&s))
		return err_set(e, ERR_REFUSED, "only what was shown can be approved");
	if (!s.all.count)
		return err_set(e, ERR_REFUSED, "none of these changes can be approved now");
	if (console_is_terminal())
		return ask_decision(&s, e);
	print_for_script(&s.all);
	return 0;
}
