#include "config.h"

#include "client/briefing.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/groups.h"
#include "base/mem.h"
#include "base/provenance.h"
#include "base/safe.h"
#include "model/outage.h"
#include "model/displayed_state.h"
#include "store/findings/briefing.h"
#include "store/changes/audit.h"
#include "store/read.h"
#include "model/pending_decisions.h"

#define DAY_MS ((int64_t)86400000)
#define BLIP_MS 10000 /* only the repeated checks of a change see a shorter problem come and go */
#define EXCEPTION_NOTICE_MS (7 * DAY_MS)
#define QUOTE_MAX 90	/* maximum bytes of a quoted text */
#define NOTE_MAX 170	/* the same for what has run unattended, and why a change has failed */
#define SECTION_MIN 380 /* bytes reserved for each remaining section of the briefing */
#define SECTION_MAX 1400
#define TITLE_MAX 200
#define HOSTS_MAX 8 /* maximum number of hosts that a line names */
#define FOLD_FROM 3 /* minimum number of hosts with one problem that share a line */

struct briefing {
	const struct briefing_spec *spec;
	struct reader *reader;
	struct snapshot *snap;
	size_t states[FINDING_STATE_COUNT]; /* number of findings in each state */
	size_t failed;			    /* number of unattended changes that have failed */
	bool skipped;			    /* true if a filter has hidden an open problem */
	struct buf entry, quote;	    /* scratch buffers for the current entry */
	/* The section of the briefing that is being written: */
	struct buf lines;
	size_t room, shown, omitted;
};

/* Return `text` shortened to one line. The result is valid until the next call. */
static const char *shorten_to(struct briefing *b, const char *text, size_t max)
{
	buf_reset(&b->quote);
	for (size_t n; text && *text; text += n) {
		int32_t cp;

		if (b->quote.len >= max) {
			buf_adds(&b->quote, "...");
			break;
		}
		n = safe_decode(text, strnlen(text, 4), &cp);
		safe_text(&b->quote, text, n, SAFE_TEXT);
	}
	return buf_str(&b->quote);
}

static const char *shorten_text(struct briefing *b, const char *text)
{
	return shorten_to(b, text, QUOTE_MAX);
}

/* Append the current entry to the briefing or, if space is short, count the items as omitted. */
static void end_entry(struct briefing *b, size_t count)
{
	if (!b->omitted && b->lines.len + b->entry.len <= b->room) {
		buf_adds(&b->lines, buf_str(&b->entry));
		b->shown += count;
	} else {
		b->omitted += count;
	}
	buf_reset(&b->entry);
}

static void add_notice(struct briefing *b, const char *label, const char *text)
{
	if (!text)
		return;
	provenance_data(&b->entry, shorten_text(b, text), "%s", label);
	end_entry(b, 1);
}

static int add_notices(struct briefing *b, struct err *e)
{
	const struct snapshot *s = b->snap;
	int64_t silent = snapshot_silent_since(s, b->spec->now_ms);
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP_FREE char *outdated = NULL;
	CLEANUP_FREE char *missing = pending_missing_commit(s);
	char age[AGE_MAX];

	(void)e;
	if (silent) {
		age_format(age, b->spec->now_ms - silent);
		provenance_own(&b->entry, "no sweep for %s: all of this may be out of date", age);
		end_entry(b, 1);
	}
	for (size_t i = 0; !silent && i < s->host_count; i++)
		if (!s->hosts[i].finding_count)
			add_notice(b, "not checked", s->hosts[i].name);
	if (s->frozen) {
		provenance_operator(&b->entry, shorten_text(b, s->frozen), "frozen");
		end_entry(b, 1);
	}
	add_notice(b, "auto stopped", s->auto_stopped);
	add_notice(b, "error", s->server_error);
	add_notice(b, "not delivered", s->channel_error);
	add_notice(b, "commit missing", missing);
	add_notice(b, "not pushed", s->unpushed_ms ? s->remote_error : NULL);
	snapshot_outdated_hosts(&hosts, s);
	outdated = hosts.n ? strs_join(&hosts, ", ") : NULL;
	add_notice(b, "run `opsdeck proposal review hosts` to update the scripts on", outdated);
	return 0;
}

/* Sort findings by severity, with silenced findings last. Returns 0 if both can share a line. */
static int by_problem(const struct finding *x, const struct finding *y)
{
	int order = strcmp(finding_silence_text(x), finding_silence_text(y));

	if (!order)
		order = finding_state_rank(y->state) - finding_state_rank(x->state);
	return order ? order : strcmp(x->check, y->check);
}

static int by_problem_and_host(const void *a, const void *b)
{
	const struct finding *x = *(const struct finding *const *)a;
	const struct finding *y = *(const struct finding *const *)b;
	int order = by_problem(x, y);

	return order ? order : strcmp(x->host, y->host);
}

/* Describe a finding and what happened when it began. `hosts` is the number of affected hosts. */
static int write_finding(
	struct briefing *b, const struct finding *f, size_t hosts, bool resolved, struct err *e)
{
	size_t n, bad = resolved ? 1 : 0;
	struct transition *last;
	CLEANUP(buf_finish) struct buf label = {0};
	char age[AGE_MAX];

	if (reader_transitions(b->reader, f->host, f->check, bad + 1, &last, &n, e))
		return -1;
	buf_addf(&label, "%s %s %s", finding_state_name(f->state), f->host, f->check);
	age_format(age, (resolved ? f->at_ms : b->spec->now_ms) - f->since_ms);
	buf_addf(&label, " for %s", str_eq(age, "now") ? "0s" : age);
	age_format(age, b->spec->now_ms - f->at_ms);
	if (resolved && !str_eq(age, "now"))
		buf_addf(&label, ", %s ago", age);
	if (hosts > 1)
		buf_addf(&label, ", and on %zu more hosts", hosts - 1);
	if (*finding_silence_text(f))
		buf_addf(&label, ", %s", finding_silence_text(f));
	provenance_data(&b->entry, shorten_text(b, f->summary), "%s", label.data);
	if (n > bad && last[bad].cause && (!resolved || last[bad].at_ms == f->since_ms))
		provenance_data(&b->entry, shorten_text(b, last[bad].cause), "  around then");
	transitions_free(last, n);
	return 0;
}

/* Add a NULL-terminated list of findings to the section, and free the list. */
static int add_findings(
	struct briefing *b, const struct finding **list, bool resolved, struct err *e)
{
	const struct briefing_spec *spec = b->spec;
	size_t n = 0;
	int rc = 0;

	for (size_t i = 0; list[i]; i++) {
		const struct finding *f = list[i];

		if (f->state == FINDING_OK)
			continue;
		if (spec->skip && spec->skip(spec->arg, f)) {
			b->skipped |= !resolved;
			continue;
		}
		if (f->expired && snapshot_host(b->snap, f->host)->error)
			continue; /* the briefing already lists the host as unreachable */
		b->states[f->state] += !resolved;
		if (finding_state_is_problem(f->state))
			list[n++] = f;
	}
	qsort(list, n, sizeof *list, by_problem_and_host);
	for (size_t i = 0, same; !rc && i < n; i += same) {
		for (same = 1; i + same < n && !by_problem(list[i], list[i + same]);)
			same++;
		if (same < FOLD_FROM)
			same = 1;
		if (!b->omitted)
			rc = write_finding(b, list[i], same, resolved, e);
		end_entry(b, same);
	}
	free(list);
	return rc;
}

static int add_open_problems(struct briefing *b, struct err *e)
{
	return add_findings(b, outages_and_findings(b->snap, true), false, e);
}

static const char *why_counted(const struct briefing *b, const struct finding *f)
{
	const struct briefing_spec *spec = b->spec;

	return spec->why_counted ? spec->why_counted(spec->arg, f) : NULL;
}

static int add_recovered(struct briefing *b, struct err *e)
{
	CLEANUP(groups_finish) struct groups counted = {0};
	struct finding *found;
	size_t n, listed = 0;
	int rc = reader_recovered(b->reader, b->spec->since_ms, &found, &n, e);
	const struct finding **list = xcalloc(n + 1, sizeof *list);

	for (size_t i = 0; !rc && i < n; i++) {
		CLEANUP_FREE char *name = xasprintf("%s %s", found[i].host, found[i].check);
		const char *why = n < FOLD_FROM ? NULL : why_counted(b, &found[i]);

		if (found[i].at_ms - found[i].since_ms < BLIP_MS)
			continue;
		if (why)
			groups_add(&counted, why, name);
		else
			list[listed++] = &found[i];
	}
	rc |= add_findings(b, list, true, e);
	for (size_t i = 0; i < counted.n; i++) {
		provenance_own(&b->entry, "%zu %s: see `opsdeck briefing`", counted.names[i].n,
			counted.texts.v[i]);
		end_entry(b, counted.names[i].n);
	}
	findings_free(found, n);
	return rc;
}

struct deadline {
	int64_t in_ms;
	char *line;
};

struct deadlines {
	struct deadline *v;
	size_t n, cap;
};

static void add_deadline(struct briefing *b, struct deadlines *all, const struct finding *f,
	const char *metric, const char *verb, double seconds)
{
	double in_ms = seconds * 1000 - (double)(b->spec->now_ms - f->at_ms);
	char age[AGE_MAX];

	if (!(in_ms >= 1000 &&
		    in_ms <= BRIEFING_AHEAD_MS)) /* negated so that NaN is rejected too */
		return;
	age_format(age, (int64_t)in_ms);
	provenance_data(
		&b->entry, shorten_text(b, metric), "%s %s %s in %s", f->host, f->check, verb, age);
	*ARR_ADD(all->v, all->n, all->cap) = (struct deadline){(int64_t)in_ms, buf_take(&b->entry)};
}

/* Add a deadline for each metric that counts down to an expiry (see opsdeck-check(5)). */
static void find_expiring(struct briefing *b, struct deadlines *all, const struct finding *f)
{
	static const char *const names[] = {"left", "certificate", "key"};

	for (size_t i = 0; i < f->metric_count; i++) {
		const struct metric *m = &f->metrics[i];
		size_t n = strcspn(m->name, " ");

		for (size_t k = 0; str_eq(m->unit, "seconds") && k < sizeof names / sizeof *names;
			k++)
			if (n == strlen(names[k]) && str_starts(m->name, names[k]))
				add_deadline(b, all, f, m->name[n] ? m->name + n + 1 : f->summary,
					"expires", m->value);
	}
}

static int by_deadline(const void *a, const void *b)
{
	const struct deadline *x = a, *y = b;

	return x->in_ms == y->in_ms ? strcmp(x->line, y->line) : x->in_ms < y->in_ms ? -1 : 1;
}

static int add_deadlines(struct briefing *b, struct err *e)
{
	struct deadlines all = {0};
	CLEANUP(fillings_finish) struct fillings own = {0};
	struct fillings *fillings = b->spec->fillings ? b->spec->fillings : &own;
	int rc;

	while (!(rc = fillings_step(fillings, b->reader, b->spec->now_ms, BRIEFING_FORECASTS, e)))
		;
	if (rc < 0)
		return -1;
	if (fillings->rising.n > BRIEFING_FORECASTS) {
		provenance_own(&b->entry, FORECASTS_CUT, BRIEFING_FORECASTS);
		end_entry(b, 0);
	}
	for (size_t i = 0; i < fillings->n; i++) {
		const struct filling *x = &fillings->v[i];
		const struct finding *f = snapshot_finding(b->snap, x->host, x->check);

		if (f)
			add_deadline(b, &all, f, x->metric, "is full", x->seconds);
	}
	for (size_t i = 0; i < b->snap->finding_count; i++)
		find_expiring(b, &all, &b->snap->findings[i]);
	arr_sort(all.v, all.n, sizeof *all.v, by_deadline);
	for (size_t i = 0; i < all.n; i++) {
		buf_adds(&b->entry, all.v[i].line);
		end_entry(b, 1);
		free(all.v[i].line);
	}
	free(all.v);
	return 0;
}

static int add_ending_exceptions(struct briefing *b, struct err *e)
{
	struct silence *list;
	size_t n;

	if (reader_silences(b->reader, NULL, NULL, &list, &n, e))
		return -1;
	for (size_t i = 0; i < n; i++) {
		int64_t left = list[i].until_ms - b->spec->now_ms;
		CLEANUP(buf_finish) struct buf scope = {0};
		char age[AGE_MAX];

		if (list[i].type != SILENCE_EXCEPTION || left > EXCEPTION_NOTICE_MS)
			continue;
		silence_scope(&scope, &list[i]);
		age_format(age, left);
		provenance_operator(&b->entry, shorten_text(b, list[i].reason), "%s ends %s%s",
			buf_str(&scope), left < 1000 ? "" : "in ", age);
		end_entry(b, 1);
	}
	silences_free(list, n);
	return 0;
}

static int add_recovery(struct briefing *b, struct err *e)
{
	struct audit_row *row;
	size_t n;

	if (reader_audit_restart(b->reader, &row, &n, e))
		return -1;
	if (n && row->at_ms >= b->spec->since_ms) {
		CLEANUP_FREE char *text = audit_restart_text(row);

		provenance_own(&b->entry, "%s", text);
		end_entry(b, 1);
	}
	audit_rows_free(row, n);
	return 0;
}

static int add_attention(struct briefing *b, struct err *e)
{
	return add_notices(b, e) ? -1 : add_recovery(b, e);
}

static void add_proposal(struct briefing *b, const struct snap_proposal *p)
{
	bool has_host = p->hosts.n == 1;

	provenance_data(&b->entry, shorten_text(b, p->title), "%s %s%s%s", p->id,
		proposal_status(p), has_host ? " on " : "", has_host ? p->hosts.v[0] : "");
	if (p->note && p->state != PROPOSAL_PROPOSED)
		provenance_data(&b->entry, shorten_to(b, p->note, NOTE_MAX), "  note");
	if (p->rolled_back && p->note && str_starts(p->note, NOTE_SUSPECT))
		provenance_own(&b->entry, "  that is held back on all hosts");
	else if (p->rolled_back && proposer_is_updates(p->proposer))
		provenance_own(&b->entry, "  to go on without the bad version: run opsdeck, "
					  "type :updates, press p on it");
	end_entry(b, 1);
}

/* Name the hosts, or count them if there are many. The caller frees the result. */
static char *describe_hosts(const struct strs *names)
{
	return names->n > HOSTS_MAX ? xasprintf("%zu hosts", names->n) : strs_join(names, ", ");
}

/* Say why approved updates did not run, once for each reason, even if others have replaced them. */
static int add_returned_updates(struct briefing *b, struct err *e)
{
	CLEANUP(groups_finish) struct groups g = {0};

	(void)e;
	for (size_t i = b->snap->proposal_count; i--;) {
		const struct snap_proposal *p = &b->snap->proposals[i];

		if (!proposer_is_updates(p->proposer) || !p->note || !p->hosts.n)
			continue;
		if (pending_is_update(p) && p->state == PROPOSAL_OUTDATED)
			groups_add(&g, p->note, p->hosts.v[0]);
		else if (p->state == PROPOSAL_WITHDRAWN && p->moved_ms > b->spec->since_ms &&
			 str_starts(p->note, NOTE_NOT_RUN))
			groups_add(&g, p->note + strlen(NOTE_NOT_RUN), p->hosts.v[0]);
	}
	for (size_t i = 0; i < g.n; i++) {
		CLEANUP_FREE char *hosts = describe_hosts(&g.names[i]);

		provenance_data(
			&b->entry, shorten_to(b, g.texts.v[i], NOTE_MAX), "not run on %s", hosts);
		end_entry(b, g.names[i].n);
	}
	return 0;
}

/* List waiting proposals: first the stuck ones, then those that need a review. */
static int add_waiting(struct briefing *b, struct err *e)
{
	CLEANUP_FREE char *updates = pending_updates_title(b->snap);

	(void)e;
	for (int fresh = 0; fresh <= 1; fresh++)
		for (size_t i = 0; i < b->snap->proposal_count; i++) {
			const struct snap_proposal *p = &b->snap->proposals[i];

			if (proposal_state_waits(p->state) && !pending_is_update(p) &&
				(p->state == PROPOSAL_PROPOSED) == fresh)
				add_proposal(b, p);
			b->failed += !fresh && p->state == PROPOSAL_HELD;
		}
	if (updates) {
		provenance_own(&b->entry, "%s: opsdeck proposal review " PENDING_UPDATES, updates);
		end_entry(b, 1);
	}
	return 0;
}

static bool has_run(enum proposal_state s)
{
	return s == PROPOSAL_COMMITTED || s == PROPOSAL_ROLLED_BACK || s == PROPOSAL_PARTIAL ||
	       s == PROPOSAL_RESOLVED || str_starts(proposal_state_text(s), "running");
}

/* Add a line for each title of successful changes, or for each note, with its hosts. */
static void add_successes(struct briefing *b, const struct groups *g, bool are_notes)
{
	for (size_t i = 0; i < g->n; i++) {
		CLEANUP_FREE char *hosts = describe_hosts(&g->names[i]);

		provenance_data(&b->entry, shorten_to(b, g->texts.v[i], NOTE_MAX), "%s on %s",
			are_notes ? "note" : "done", hosts);
		end_entry(b, are_notes ? 0 : g->names[i].n);
	}
}

/* List the changes that have run while nobody watched: failures first, routine updates last. */
static int add_unattended(struct briefing *b, struct err *e)
{
	CLEANUP(groups_finish) struct groups titles = {0}, notes = {0};

	for (int succeeded = 0; succeeded <= 1; succeeded++)
		for (size_t i = b->snap->proposal_count; i--;) {
			const struct snap_proposal *p = &b->snap->proposals[i];
			CLEANUP(proposal_row_finish) struct proposal_row row = {0};

			if (p->moved_ms <= b->spec->since_ms || !str_starts(p->id, "P-") ||
				succeeded != (p->state == PROPOSAL_COMMITTED) || !has_run(p->state))
				continue;
			if (reader_proposal(b->reader, p->id, &row, e))
				return -1;
			if (!row.decision.unattended && !str_eq(p->proposer, PROPOSER_POLICY))
				continue;
			if (succeeded && proposer_is_updates(p->proposer) && p->hosts.n == 1) {
				groups_add(&titles, p->title, p->hosts.v[0]);
				if (p->note)
					groups_add(&notes, p->note, p->hosts.v[0]);
				continue;
			}
			add_proposal(b, &row.p);
			b->failed +=
				p->state == PROPOSAL_ROLLED_BACK || p->state == PROPOSAL_PARTIAL;
		}
	briefing_find_drills(&titles, b->snap, b->spec);
	add_successes(b, &titles, false);
	add_successes(b, &notes, true);
	return 0;
}

static const struct {
	const char *title;
	int (*add)(struct briefing *b, struct err *e);
	const char *command; /* it shows what the section leaves out */
} sections[] = {
	{"Attention", add_attention, "status"},
	{"Open problems", add_open_problems, "status"},
	{"Came and went", add_recovered, "history"},
	{"Within 14 days", add_deadlines, "metrics"},
	{"Exceptions that end", add_ending_exceptions, "get silences"},
	{"Updates that did not run", add_returned_updates, "get updates"},
	{"Proposals that wait", add_waiting, "proposal list"},
	{"Ran unattended", add_unattended, "proposal list --all"},
};

#define SECTION_COUNT (sizeof sections / sizeof *sections)
#define SECTION_FRAME 90 /* bytes for a section's heading and its "and N more" line */

static int write_sections(struct buf *out, struct briefing *b, struct err *e)
{
	for (size_t i = 0; i < SECTION_COUNT; i++) {
		size_t room =
			BRIEFING_MAX - TITLE_MAX - out->len - (SECTION_COUNT - 1 - i) * SECTION_MIN;

		b->room = (room < SECTION_MAX ? room : SECTION_MAX) - SECTION_FRAME;
		b->shown = b->omitted = 0;
		buf_reset(&b->lines);
		if (sections[i].add(b, e))
			return -1;
		if (b->shown || b->omitted)
			buf_addf(out, "%s%s (%zu)\n%s", out->len ? "\n" : "", sections[i].title,
				b->shown + b->omitted, buf_str(&b->lines));
		if (b->omitted)
			provenance_own(
				out, "and %zu more: `opsdeck %s`", b->omitted, sections[i].command);
	}
	if (!out->len)
		provenance_own(out, "Nothing needs your attention.");
	return 0;
}

static void write_title(struct message *m, const struct briefing *b)
{
	struct buf title = {0};

	buf_addf(&title, "Briefing for %zu host%s", b->snap->host_count,
		b->snap->host_count == 1 ? "" : "s");
	for (int rank = finding_state_rank(FINDING_CRIT); rank > 0; rank--)
		for (enum finding_state s = 0; s < FINDING_STATE_COUNT; s++) {
			if (finding_state_rank(s) != rank || !b->states[s])
				continue;
			buf_addf(&title, "%s %zu %s", m->state == FINDING_OK ? ":" : ",",
				b->states[s], finding_state_name(s));
			if (m->state == FINDING_OK && finding_state_is_problem(s))
				m->state = s;
		}
	if (m->state == FINDING_OK && b->snap->state == FINDING_UNKNOWN && !b->skipped) {
		m->state = FINDING_UNKNOWN;
		buf_adds(&title, " (incomplete)");
	}
	if (b->failed)
		buf_addf(&title, "; %zu change%s failed", b->failed, b->failed == 1 ? "" : "s");
	m->title = buf_take(&title);
}

static void briefing_finish(struct briefing *b)
{
	buf_finish(&b->entry);
	buf_finish(&b->quote);
	buf_finish(&b->lines);
	if (b->snap != b->spec->snap)
		snapshot_free(b->snap);
}

int briefing_make(
	struct message *out, struct reader *r, const struct briefing_spec *spec, struct err *e)
{
	CLEANUP(briefing_finish)
	struct briefing b = {.spec = spec, .reader = r, .snap = spec->snap};
	CLEANUP(buf_finish) struct buf text = {0};

	*out = (struct message){.type = MESSAGE_BRIEFING, .at_ms = spec->now_ms};
	if ((!b.snap && reader_snapshot(r, &b.snap, e)) ||
		reader_proposals_since(r, b.snap, spec->since_ms, e))
		return -1;
	summary_update(b.snap, spec->now_ms);
	if (write_sections(&text, &b, e))
		return -1;
	write_title(out, &b);
	out->text = buf_take(&text);
	return 0;
}

int briefing_write(struct buf *out, struct reader *r, int64_t now_ms, struct err *e)
{
	const struct briefing_spec spec = {.since_ms = now_ms - DAY_MS, .now_ms = now_ms};
	struct message m;

	if (briefing_make(&m, r, &spec, e))
		return -1;
	buf_addf(out, "%s\n\n%s", m.title, m.text);
	message_finish(&m);
	return 0;
}
