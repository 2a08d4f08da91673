/* The words of the past's entries, and whether a filter matches them. */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/mem.h"
#include "ui/rows/past.h"
#include "ui/rows/rows.h"
#include "ui/widget/sieve.h"

#define STILL "still"
#define SHORT_ID 7
#define MINUTE_MS 60000

const char *past_name(const struct past_entry *x)
{
	switch (x->type) {
	case PAST_COMMIT:
		return x->commit.author;
	case PAST_EVENT:
		return x->event.host;
	case PAST_TRANSITION:
		return x->transition.host;
	case PAST_MOVED:
		return x->proposal.id;
	case PAST_PROPOSED:
		return x->proposal.agent ? x->proposal.agent : x->proposal.proposer;
	case PAST_TYPE_COUNT:
		break;
	}
	return NULL;
}

/* Append a text after a separator, unless it is empty. */
static void add_after(struct buf *out, const char *separator, const char *text)
{
	if (str_empty(text))
		return;
	buf_adds(out, separator);
	buf_adds(out, text);
}

static void add_transition(
	struct buf *out, const struct transition *t, const char *hosts, int64_t now_ms)
{
	bool has_time = t->summary && strchr(t->summary, 'Z');
	CLEANUP_FREE char *local = has_time ? localize_times(t->summary, now_ms) : NULL;

	buf_adds(out, t->check);
	buf_adds(out, t->to != FINDING_OK     ? ": "
		      : str_empty(t->summary) ? ": ok again"
					      : ": ok again; ");
	if (hosts)
		buf_addf(out, "%s: ", hosts);
	buf_adds(out, local ? local : t->summary);
	add_after(out, "; ", t->cause);
}

static void add_commit(struct buf *out, const struct commit_row *c)
{
	size_t n = rows_reason_length(c->body) ? strcspn(c->body, "\n") : 0;

	buf_adds(out, c->subject);
	buf_adds(out, n ? "; why: " : "");
	buf_add(out, c->body, n);
}

void past_text(struct buf *out, const struct past_entry *x, const char *hosts, int64_t now_ms)
{
	const struct snap_proposal *p = &x->proposal;

	switch (x->type) {
	case PAST_COMMIT:
		add_commit(out, &x->commit);
		break;
	case PAST_EVENT:
		buf_adds(out, x->event.text);
		break;
	case PAST_TRANSITION:
		add_transition(out, &x->transition, hosts, now_ms);
		break;
	case PAST_MOVED:
		buf_adds(out, proposal_status(p));
		add_after(out, ": ", str_empty(p->note) ? p->title : p->note);
		break;
	case PAST_PROPOSED:
		add_after(out, "proposed ", p->id);
		add_after(out, ": ", p->title);
		break;
	case PAST_TYPE_COUNT:
		break;
	}
}

bool past_is_watched(const struct transition *t, const struct rows_input *in)
{
	const struct finding *f = snapshot_finding(in->snap, t->host, t->check);

	return f && !f->expired && !finding_is_stale(f, in->now_ms);
}

/* ---- what a row does not show ---- */

/* Append a commit's whole reason, its hosts and its files, as lines. */
static void add_commit_details(struct buf *out, const struct commit_row *c)
{
	static const char *const keys[] = {"Host: ", "File: "};
	size_t n = rows_reason_length(c->body);

	buf_addc(out, '\n');
	buf_add(out, c->body, n);
	add_after(out, "\n", c->paths);
	for (const char *line = c->body ? c->body + n : ""; *line; line += n + (line[n] == '\n')) {
		n = strcspn(line, "\n");
		for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
			if (str_starts(line, keys[i])) {
				buf_addc(out, '\n');
				buf_add(out, line + strlen(keys[i]), n - strlen(keys[i]));
			}
	}
}

static void add_details(struct buf *out, const struct past_entry *x)
{
	if (x->type == PAST_COMMIT)
		add_commit_details(out, &x->commit);
	if (x->type == PAST_MOVED)
		add_after(out, "\n", x->proposal.title);
	if (x->type == PAST_MOVED || x->type == PAST_PROPOSED)
		for (size_t i = 0; i < x->proposal.hosts.n; i++)
			add_after(out, "\n", x->proposal.hosts.v[i]);
}

static bool is_still(const struct transition *t, const struct rows_input *in)
{
	const struct finding *f = snapshot_finding(in->snap, t->host, t->check);

	return f && t->to != FINDING_OK && f->state == t->to && f->since_ms <= t->at_ms &&
	       past_is_watched(t, in);
}

/* Append what a row has on its right, and its state. */
static void add_margins(struct past_query *q, const struct list *l, const struct past_entry *x)
{
	enum finding_state state;

	if (x->type == PAST_TRANSITION) {
		if (q->asks_still && is_still(&x->transition, &l->input))
			add_after(&q->text, " ", STILL);
		add_after(&q->text, " ", finding_state_name(x->transition.to));
	} else if (x->type == PAST_PROPOSED && x->proposal.state == PROPOSAL_PROPOSED) {
		add_after(&q->text, " ", "waiting");
	} else if (x->type == PAST_MOVED) {
		state = rows_proposal_severity(x->proposal.state);
		if (state == FINDING_CRIT || state == FINDING_WARN)
			add_after(&q->text, " ", finding_state_name(state));
	}
}

/* ---- the query ---- */

static bool add_term(struct past_query *q, const char *text, size_t n)
{
	CLEANUP_FREE char *term = xstrndup(text, n);

	if (q->term_count == PAST_TERMS_MAX || *term == '!' ||
		filter_set_word(&q->terms[q->term_count], term, NULL))
		return false;
	q->term_count += n > 0;
	return true;
}

/* Make a term of each word, and of each phrase in double quotes. */
static bool add_words(struct past_query *q, const char *text)
{
	if (strpbrk(text, "\\^$[]|()*+?{}") || str_starts(text, "-f ") || str_starts(text, "-t "))
		return false;
	while (*(text += strspn(text, " \""))) {
		size_t n = strcspn(text, text[-1] == '"' ? "\"" : " ");

		if (!add_term(q, text, n))
			return false;
		text += n + (text[n] == '"');
	}
	return true;
}

static void drop_terms(struct past_query *q)
{
	while (q->term_count)
		filter_finish(&q->terms[--q->term_count]);
}

/* True if the text may be in a part of an entry's words that is not stored, such as its time. */
static bool may_be_added(const char *text)
{
	static const char added[] =
		"Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec Mon Tue Wed Thu Fri "
		"Sat Sun ok again why proposed waiting unknown " STILL;

	return strcasestr(added, text) ||
	       (!text[strspn(text, "0123456789-")] &&
		       (strchr(text, '-') || strlen(text) <= strlen("2000")));
}

/* Add the longest part of a plain text that must be within one stored field. */
static bool add_hint(struct strs *hints, const char *text)
{
	CLEANUP_FREE char *best = NULL;

	for (size_t n; *text; text += n + (text[n] != '\0')) {
		CLEANUP_FREE char *part = xstrndup(text, n = strcspn(text, " :;"));

		if (!may_be_added(part) && (!best || n > strlen(best)))
			str_set(&best, part);
	}
	if (best)
		strs_add(hints, best);
	return best;
}

/* Take the hints from the longest term that has them for all of its alternatives. */
static void find_hints(struct past_query *q)
{
	for (const struct filter *term = q->terms; term < q->terms + q->term_count; term++) {
		CLEANUP(strs_finish) struct strs hints = {0};
		bool is_whole = term->needles.n && term->needles.n <= PAST_HINTS_MAX;

		for (size_t i = 0; is_whole && i < term->needles.n; i++)
			is_whole = add_hint(&hints, term->needles.v[i]);
		if (is_whole && !q->invert &&
			(!q->hints.n || strlen(hints.v[0]) > strlen(q->hints.v[0]))) {
			strs_finish(&q->hints);
			strs_copy(&q->hints, &hints);
		}
	}
}

void past_query_init(struct past_query *q, const char *filter, int64_t now_ms)
{
	CLEANUP_FREE char *rest = NULL, *padded = NULL;
	const char *text;

	*q = (struct past_query){};
	rest = period_take(&q->period, filter, now_ms);
	text = rest + strspn(rest, " ");
	q->invert = *text == '!';
	padded = xasprintf(" %s", text + q->invert); /* add_words looks at the byte before a word */
	if (!add_words(q, padded + 1)) {
		drop_terms(q);
		if (filter_set(&q->terms[0], padded + 1, NULL))
			q->is_invalid = true;
		q->term_count = q->terms[0].text != NULL;
	}
	for (size_t i = 0; i < q->term_count; i++)
		q->asks_still |= strcasestr(q->terms[i].text, STILL) != NULL;
	find_hints(q);
	q->sieve = q->hints.n ? sieve_new_plain(&q->hints) : NULL;
}

void past_query_finish(struct past_query *q)
{
	drop_terms(q);
	strs_finish(&q->hints);
	free(q->sieve);
	buf_finish(&q->text);
}

static bool has_hint(const struct past_query *q, const char *text)
{
	return text && sieve_passes(q->sieve, text);
}

bool past_query_may_match(const struct past_query *q, const struct past_entry *x)
{
	const struct transition *t = &x->transition;

	if (!q->sieve)
		return true;
	if (x->type == PAST_EVENT)
		return has_hint(q, x->event.text) || has_hint(q, x->event.host);
	return has_hint(q, t->summary) || has_hint(q, t->host) || has_hint(q, t->check) ||
	       has_hint(q, t->cause) || has_hint(q, finding_state_name(t->to));
}

static bool has_tag(struct past_query *q, const struct list *l, const struct past_entry *x)
{
	bool is_of_host = x->type == PAST_TRANSITION || x->type == PAST_EVENT;
	char *lines;

	if (is_of_host)
		return list_host_has_tag(l, past_name(x), q->terms[0].tag);
	buf_adds(&q->text, "");
	add_details(&q->text, x);
	lines = q->text.data;
	for (const char *line; (line = strsep(&lines, "\n"));)
		if (list_host_has_tag(l, line, q->terms[0].tag))
			return true;
	return false;
}

/* An id is searched by its start, because a short word would occur in many by chance. */
static bool is_id(const struct filter *term, const struct past_entry *x)
{
	return x->type == PAST_COMMIT && term->literal && strlen(term->literal) >= SHORT_ID &&
	       str_starts(x->commit.id, term->literal);
}

/* Formatting a time is slow, so within an hour only replace the minutes. */
static void set_clock(struct past_query *q, int64_t at_ms, int64_t now_ms)
{
	time_t at = (time_t)(at_ms / 1000);
	char *colon = strchr(q->clock, ':');
	struct tm tm;

	if (!*q->clock || at_ms < q->hour_ms || at_ms - q->hour_ms >= 60 * MINUTE_MS) {
		draw_date_text(q->clock, at_ms, now_ms);
		q->hour_ms = 1000 * (at - (localtime_r(&at, &tm) ? tm.tm_min * 60 + tm.tm_sec : 0));
	} else if (colon) {
		colon[1] = (char)('0' + (at_ms - q->hour_ms) / MINUTE_MS / 10);
		colon[2] = (char)('0' + (at_ms - q->hour_ms) / MINUTE_MS % 10);
	}
}

static bool has_terms(struct past_query *q, const struct list *l, const struct past_entry *x)
{
	set_clock(q, x->at_ms, l->input.now_ms);
	buf_adds(&q->text, q->clock);
	add_after(&q->text, " ", past_name(x));
	buf_addc(&q->text, ' ');
	past_text(&q->text, x, NULL, l->input.now_ms);
	add_margins(q, l, x);
	if (!q->terms[0].fuzzy) /* a fuzzy pattern would match almost any details */
		add_details(&q->text, x);
	for (size_t i = 0; i < q->term_count; i++)
		if (!filter_occurs(&q->terms[i], buf_str(&q->text)) && !is_id(&q->terms[i], x))
			return false;
	return true;
}

bool past_query_matches(struct past_query *q, const struct list *l, const struct past_entry *x)
{
	if (!q->term_count)
		return !q->is_invalid;
	buf_reset(&q->text);
	return (q->terms[0].tag ? has_tag(q, l, x) : has_terms(q, l, x)) != q->invert;
}
