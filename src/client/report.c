#include "config.h"

#include "client/report.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/provenance.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/fleet/fleet.h"
#include "config/proposal/proposal.h"
#include "model/outage.h"
#include "model/displayed_state.h"
#include "store/read.h"

#define TRANSITIONS_SHOWN 3
#define PROPOSALS_SHOWN 5 /* maximum rejected proposals in a report; likewise for other ones */
#define OK_ITEMS_SHOWN 10
/* Items and diffs with more bytes go last in a report, to leave room for the operator's notes. */
#define EVIDENCE_SHORT 3000

struct report_time report_time(int64_t ms)
{
	struct report_time t;
	char full[TIME_RFC3339];

	time_format(full, ms);
	snprintf(t.text, sizeof t.text, "%.11s", ms ? full + strlen("2026-") : "never");
	return t;
}

const char *report_remark(const struct finding *f, int64_t now_ms)
{
	if (finding_is_stale(f, now_ms))
		return ", stale";
	return f->host_silenced || f->silenced ? ", silenced" : "";
}

int report_fleet(struct fleet **out, struct reader *r, struct err *e)
{
	CLEANUP_FREE char *text = NULL;

	if (reader_doc(r, "fleet", "fleet.yml", &text, e))
		return -1;
	return fleet_read(out, text, strlen(text), "fleet.yml", e);
}

void report_logs(struct buf *out, const struct doc *parts)
{
	for (size_t i = 0; i < doc_len(parts); i++) {
		const struct doc *part = doc_at(parts, i), *lines = doc_get(part, "lines");
		long long omitted = doc_get_int(part, "omitted", 0);

		provenance_data(out, doc_get_str(part, "command", ""), "command");
		if (omitted)
			provenance_own(out, "earlier lines left out: %lld", omitted);
		for (size_t k = 0; k < doc_len(lines); k++)
			provenance_data(out, doc_str(doc_at(lines, k)), NULL);
		if (doc_get(part, "problem"))
			provenance_data(out, doc_get_str(part, "problem", ""), "problem");
	}
}

void report_verdict(struct buf *out, const struct doc *verdict)
{
	const char *reason = doc_get_str(verdict, "reason", NULL);

	provenance_own(out, "  policy: %s (%.200s)", doc_get_str(verdict, "action", "?"),
		doc_get_str(verdict, "rule", "?"));
	if (reason)
		provenance_data(out, reason, "  because");
	if (str_eq(doc_get_str(verdict, "action", ""), "forbid") &&
		!doc_get_bool(verdict, "final", false))
		provenance_own(out, "  this restriction is temporary: the proposal can be approved "
				    "when it ends");
}

/* List the steps that can be proposed. They are marked as trusted text, because they contain only
 * names from the ops repo and the catalogue. */
void report_options(struct buf *out, const struct doc *options)
{
	for (size_t i = 0; i < doc_len(options); i++) {
		const struct doc *o = doc_at(options, i);
		CLEANUP(buf_finish) struct buf step = {0};

		json_write(&step, doc_get(o, "step"));
		if (doc_get(o, "problem"))
			provenance_data(out, doc_get_str(o, "problem", ""), "cannot propose %s",
				buf_str(&step));
		else
			provenance_own(out, "%s propose %s",
				doc_get_bool(doc_get(o, "verdict"), "final", false) ? "cannot"
										    : "may",
				buf_str(&step));
		if (doc_get(o, "verdict"))
			report_verdict(out, doc_get(o, "verdict"));
	}
}

/* True if an operator wrote the approval's reason. A reason that was copied from the proposer, or
 * made by an auto rule (uid < 0), must not be reported as the operator's words. */
static bool in_own_words(const struct decision *approval, const char *proposed)
{
	return approval->uid >= 0 && !approval->reason_by && proposed && approval->reason &&
	       !strstr(approval->reason, proposed);
}

void report_proposal(struct buf *out, const struct proposal_row *row)
{
	const struct snap_proposal *p = &row->p;
	const struct decision *decision = &row->decision;
	const char *by = decision->by, *words = decision->reason;
	const char *login = proposer_by(p->proposer); /* omit the agent's self-chosen name */
	bool rejected = decision->rejected;

	provenance_data(out, p->title, "%s %s %s, from %s%s", p->id, proposal_status(p),
		report_time(p->moved_ms).text, login ? "agent" : "", login ? login : p->proposer);
	if (by && (rejected || in_own_words(decision, row->reason)))
		provenance_operator(
			out, words, "%s %s by %s", p->id, rejected ? "rejected" : "approved", by);
	else if (by && p->question)
		provenance_own(out, "%s released by %s", p->id, by);
	else if (by)
		provenance_data(out, words, "%s approved by %s", p->id, by);
	if (!str_empty(p->note) && !str_eq(p->note, words))
		provenance_data(out, p->note, "%s status", p->id);
}

static int add_proposals(struct buf *out, const struct report *r, const struct finding *f,
	const struct diff *d, struct err *e)
{
	size_t rejected = 0, others = 0;

	for (size_t i = 0; i < r->snapshot->proposal_count; i++) {
		const struct snap_proposal *p = &r->snapshot->proposals[i];
		size_t *shown = p->state == PROPOSAL_REJECTED ? &rejected : &others;
		struct proposal_row row = {0};
		CLEANUP(doc_freep) struct doc *source = NULL;

		if (*shown == PROPOSALS_SHOWN || p->state == PROPOSAL_WITHDRAWN ||
			(p->hosts.n && !strs_has(&p->hosts, f->host)))
			continue;
		if (reader_proposal(r->reader, p->id, &row, e))
			return -1;
		source = json_parse(row.source);
		if (proposal_concerns(source, f, d)) {
			report_proposal(out, &row);
			++*shown;
		}
		proposal_row_finish(&row);
	}
	if (rejected == PROPOSALS_SHOWN || others == PROPOSALS_SHOWN)
		provenance_own(out, "any older proposals are in the view timeline");
	return 0;
}

static void add_head(struct buf *out, const struct finding *f, int64_t now_ms)
{
	provenance_own(out, "%s %s %s since %s, seen %s%s", finding_state_name(f->state), f->host,
		f->check, report_time(f->since_ms).text, report_time(f->at_ms).text,
		report_remark(f, now_ms));
	provenance_data(out, f->summary, "says");
}

void report_change_before(struct buf *out, const struct snapshot *s, const struct finding *f)
{
	const struct snap_proposal *p = snapshot_change_before(s, f);

	if (p && !f->can_revert)
		provenance_data(out, p->title, "  began soon after %s", p->id);
	else if (p)
		provenance_data(out, p->title,
			"  began soon after %s (if that is the cause, propose {revert: %s})", p->id,
			p->id);
}

static void add_items(struct buf *out, const struct finding *f)
{
	size_t hidden = 0;

	for (size_t i = 0; i < f->item_count; i++) {
		const struct finding_item *item = &f->items[i];
		CLEANUP_FREE char *text = NULL;

		if (item->state == FINDING_OK && f->state != FINDING_OK &&
			f->item_count > OK_ITEMS_SHOWN) {
			hidden++;
			continue;
		}
		text = xasprintf("%s: %s", item->name, item->text ? item->text : "");
		provenance_data(out, text, "item %s", finding_state_name(item->state));
	}
	if (hidden)
		provenance_own(out, "%zu other items are ok", hidden);
}

static int add_diff(struct buf *out, const struct report *r, const struct diff *d, struct err *e)
{
	struct fleet *fleet;
	bool secret = false;

	if (report_fleet(&fleet, r->reader, e))
		return -1;
	provenance_own(
		out, "diff: - is the reference refs/%s/%s, + is the host", r->host, r->check);
	for (size_t i = 0; i < d->line_count; i++) {
		const struct diff_line *l = &d->lines[i];
		CLEANUP_FREE char *path = NULL;

		if (l->type == DIFF_FILE || !secret)
			diff_line_marked(out, l);
		if (l->type != DIFF_FILE)
			continue;
		path = xasprintf("refs/%s/%s/%s", r->host, r->check, l->text);
		secret = fleet_reference_is_secret(fleet, path);
		if (secret)
			provenance_own(out, "the content is secret");
	}
	fleet_free(fleet);
	return 0;
}

static int add_transitions(struct buf *out, const struct report *r, struct err *e)
{
	struct transition *t;
	size_t n;

	if (reader_transitions(r->reader, r->host, r->check, TRANSITIONS_SHOWN + 1, &t, &n, e))
		return -1;
	for (size_t i = 0; i < n && i < TRANSITIONS_SHOWN; i++) {
		provenance_data(out, t[i].summary, "%s %s to %s", report_time(t[i].at_ms).text,
			finding_state_name(t[i].from), finding_state_name(t[i].to));
		if (t[i].cause)
			provenance_data(out, t[i].cause, "  after");
	}
	if (n > TRANSITIONS_SHOWN)
		provenance_own(out, "older changes of state are in the view timeline");
	transitions_free(t, n);
	return 0;
}

static int add_silences(struct buf *out, const struct report *r, struct err *e)
{
	struct silence *s;
	size_t n;

	if (reader_silences(r->reader, r->host, r->check, &s, &n, e))
		return -1;
	for (size_t i = 0; i < n; i++)
		provenance_operator(out, s[i].reason, "%s until %s", silence_table[s[i].type].name,
			s[i].until_ms == SILENCE_FOREVER ? "it is removed"
							 : report_time(s[i].until_ms).text);
	silences_free(s, n);
	return 0;
}

static int add_notes(struct buf *out, const struct report *r, struct err *e)
{
	CLEANUP(strs_finish) struct strs notes = {0};
	int rc = reader_notes(r->reader, r->host, r->check, r->now_ms, &notes, e);

	for (size_t i = 0; i < notes.n; i++) {
		int name = (int)strcspn(notes.v[i], ":");

		provenance_operator(
			out, notes.v[i] + name + strlen(": "), "note %.*s", name, notes.v[i]);
	}
	return rc;
}

static int add_context(struct buf *out, const struct report *r, const struct finding *f,
	const struct diff *d, struct err *e)
{
	const struct snap_check *check = snapshot_check(r->snapshot, r->check);
	char *runbook = NULL;
	struct err missing;

	if (add_silences(out, r, e) || add_notes(out, r, e) || add_proposals(out, r, f, d, e) ||
		add_transitions(out, r, e))
		return -1;
	if (check && check->runbook &&
		reader_doc(r->reader, "runbook", check->runbook, &runbook, &missing) == 0)
		provenance_own(out, "runbook: read runbooks/%s.md", check->runbook);
	free(runbook);
	if (check && check->has_logs)
		provenance_own(out, "the `logs` tool shows the logs for this finding");
	report_options(out, r->options);
	if (!doc_len(r->options) && finding_state_is_problem(f->state))
		provenance_own(out, "the `boundary` tool lists the steps that need no permit on %s",
			r->host);
	return 0;
}

static int add_finding(
	struct buf *out, const struct report *r, const struct finding *f, struct err *e)
{
	CLEANUP(doc_freep) struct doc *stored = json_parse(f->diff);
	CLEANUP(buf_finish) struct buf evidence = {0};
	CLEANUP(diff_freep) struct diff *d = NULL;

	if (stored && diff_from_doc(&d, stored, e))
		return -1;
	add_head(out, f, r->now_ms);
	report_change_before(out, r->snapshot, f);
	add_items(&evidence, f);
	if (d && add_diff(&evidence, r, d, e))
		return -1;
	if (evidence.len <= EVIDENCE_SHORT) {
		buf_adds(out, buf_str(&evidence));
		buf_reset(&evidence);
	}
	if (add_context(out, r, f, d, e))
		return -1;
	buf_adds(out, buf_str(&evidence));
	return 0;
}

int report_write(struct buf *out, const struct report *r, struct err *e)
{
	const struct finding *outage = outage_named(r->snapshot, r->host);
	CLEANUP(finding_finish) struct finding f = {0};

	if (outage && str_eq(outage->check, r->check))
		return add_finding(out, r, outage, e);
	if (reader_finding(r->reader, r->host, r->check, &f, e))
		return -1;
	summary_update_finding(&f, r->snapshot, r->now_ms);
	return add_finding(out, r, &f, e);
}
