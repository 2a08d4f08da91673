#include "config.h"

#include "server/notify/compose.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/groups.h"
#include "base/mem.h"
#include "model/outage.h"

#define NAMES_MAX 30 /* maximum number of host names in one line of a message */
#define REVERT " If that is the cause: opsdeck proposal revert "
#define LINES_MAX 30

static int compare_texts(const char *a, const char *b)
{
	return strcmp(a ? a : "", b ? b : "");
}

static bool is_about_host(const struct topic *t)
{
	return str_eq(t->finding->check, "reachable");
}

/* Sort lost hosts first, and then the worst findings. Return 0 if both can share a line. */
static int compare_lines(const struct topic *a, const struct topic *b)
{
	int c = is_about_host(b) - is_about_host(a);

	if (!c)
		c = finding_state_rank(b->state) - finding_state_rank(a->state);
	if (!c)
		c = compare_texts(b->outage, a->outage);
	if (!c)
		c = strcmp(a->finding->check, b->finding->check);
	if (!c && !a->outage && a->state != FINDING_OK)
		c = compare_texts(a->finding->summary, b->finding->summary);
	if (!c)
		c = compare_texts(
			a->change ? a->change->cause : "", b->change ? b->change->cause : "");
	if (!c)
		c = compare_texts(a->items, b->items);
	return c ? c : compare_texts(a->note, b->note);
}

/* Sort the findings of a message. The host that caused an outage precedes the affected hosts. */
static int compare_topics(const void *x, const void *y)
{
	const struct topic *a = x, *b = y;
	int c = compare_lines(a, b);

	if (!c)
		c = str_eq(b->outage, b->finding->host) - str_eq(a->outage, a->finding->host);
	return c ? c : strcmp(a->finding->host, b->finding->host);
}

static void add_outage(struct buf *out, const struct topic *t, size_t n)
{
	size_t behind = n;

	if (str_eq(t->outage, OUTAGE_BASTION)) {
		if (t->state == FINDING_OK)
			buf_addf(out, "the bastion reaches %zu host%s again", n, n == 1 ? "" : "s");
		else
			buf_adds(out, "the bastion reaches nothing");
		return;
	}
	for (size_t i = 0; i < n; i++)
		behind -= str_eq(t[i].finding->host, t->outage);
	if (behind < n)
		buf_addf(out, "%s%s", t->outage, behind ? " and " : "");
	if (behind)
		buf_addf(out, "%zu host%s behind %s", behind, behind == 1 ? "" : "s",
			behind < n ? "it" : t->outage);
}

static void add_hosts(struct buf *out, const struct topic *t, size_t n)
{
	for (size_t i = 0; i < n && i < NAMES_MAX; i++)
		buf_addf(out, "%s%s", i ? ", " : "", t[i].finding->host);
	if (n > NAMES_MAX)
		buf_addf(out, " and %zu more", n - NAMES_MAX);
}

static void add_line(struct buf *out, const struct topic *t, size_t n, int64_t now_ms)
{
	bool over = t->state == FINDING_OK;
	int64_t longest = 1000;
	char age[AGE_MAX];

	for (size_t i = 0; i < n; i++) {
		int64_t ms = (over ? t[i].finding->since_ms : now_ms) - t[i].began_ms;

		longest = ms > longest ? ms : longest;
	}
	age_format(age, longest);
	if (!is_about_host(t))
		buf_addf(out, "%s on ", t->finding->check);
	add_hosts(out, t, n);
	buf_addf(out, ": %s %s %s", finding_state_name(t->state), over ? "after" : "for", age);
	if (t->change)
		buf_addf(out, ", since %s", t->change->cause);
	if (t->change && t->change->approver)
		buf_addf(out, " (approved by %s)", t->change->approver);
	if (!over && t->finding->summary)
		buf_addf(out, ": %s", t->finding->summary);
	if (t->items)
		buf_addf(out, " (%s)", t->items);
	if (t->note)
		buf_addf(out, " (%s)", t->note);
	buf_addc(out, '\n');
}

/* Name each change that preceded a problem once. Changes with the same title share a line. */
static void add_earlier_changes(struct buf *out, const struct topic *topics, size_t n)
{
	CLEANUP(groups_finish) struct groups g = {0};

	for (const struct topic *t = topics; t < topics + n; t++) {
		CLEANUP(buf_finish) struct buf text = {0}, name = {0};

		if (!t->after)
			continue;
		buf_addf(&text, "(%s).%s", t->after->title, t->finding->can_revert ? REVERT : "");
		buf_adds(&name, t->after->id);
		if (t->after->hosts.n == 1)
			buf_addf(&name, " on %s", t->finding->host);
		groups_add(&g, text.data, name.data);
	}
	for (size_t i = 0; i < g.n && i < LINES_MAX; i++) {
		CLEANUP_FREE char *names = strs_join(&g.names[i], ", ");
		const char *id = g.names[i].n > 1 ? "ID" : names;

		buf_addf(out, "This came soon after %.500s %s%.*s\n", names, g.texts.v[i],
			str_ends(g.texts.v[i], REVERT) ? (int)strcspn(id, " ") : 0, id);
	}
}

static char *make_text(const struct message *m, const struct topic *t, size_t n)
{
	struct buf text = {0};
	size_t at = 0;

	for (int lines = 0; at < n && lines < LINES_MAX; lines++) {
		size_t end = at + 1;

		while (end < n && !compare_lines(&t[at], &t[end]))
			end++;
		add_line(&text, t + at, end - at, m->at_ms);
		at = end;
	}
	if (at < n)
		buf_addf(&text, "and %zu more: see `opsdeck status --all`\n", n - at);
	add_earlier_changes(&text, t, at);
	if (m->type == MESSAGE_FLAPPING)
		buf_adds(&text,
			"It failed three times within an hour. The next message comes when its "
			"state has not changed for 30 minutes.\n");
	if (m->type == MESSAGE_EMERGENCY && t->finding->state != FINDING_EXCEPTED)
		buf_addf(&text, "To stop the reminders: opsdeck silence %s %s -m REASON\n",
			n == 1 ? t->finding->host : "HOST", t->finding->check);
	return buf_take(&text);
}

static void add_scope(struct buf *out, const struct topic *t, size_t n)
{
	bool one_check = true, one_outage = t->outage != NULL;
	CLEANUP(strs_finish) struct strs hosts = {0};

	for (size_t i = 0; i < n; i++) {
		strs_add_once(&hosts, t[i].finding->host);
		one_check &= str_eq(t[i].finding->check, t->finding->check);
		one_outage &= str_eq(t[i].outage, t->outage);
	}
	if (!one_check)
		buf_addf(out, "%zu findings on ", n);
	else if (!is_about_host(t))
		buf_addf(out, "%s on ", t->finding->check);
	if (one_outage)
		add_outage(out, t, n);
	else if (hosts.n == 1)
		buf_adds(out, hosts.v[0]);
	else if (hosts.n == 2)
		buf_addf(out, "%s and %s", hosts.v[0], hosts.v[1]);
	else
		buf_addf(out, "%s and %zu other hosts", hosts.v[0], hosts.n - 1);
}

static char *make_title(const struct message *m, const struct topic *t, size_t n)
{
	static const char *const before_state[MESSAGE_TYPE_COUNT] = {
		[MESSAGE_ALARM] = "", [MESSAGE_REMINDER] = "still ", [MESSAGE_IMPROVED] = "now "};
	struct buf title = {0};
	size_t hosts = 0;

	while (hosts < n && is_about_host(&t[hosts]))
		hosts++;
	if (t->partly_resolved)
		buf_adds(&title, "partly resolved: ");
	else if (before_state[m->type])
		buf_addf(&title, "%s%s: ", before_state[m->type], finding_state_name(t->state));
	else
		buf_addf(&title, "%s: ", message_type_name(m->type));
	add_scope(&title, t, hosts ? hosts : n);
	if (hosts && hosts < n) {
		buf_adds(&title, "; also ");
		add_scope(&title, t + hosts, n - hosts);
	}
	return buf_take(&title);
}

void compose_message(struct message *m, struct topic *topics, size_t n)
{
	qsort(topics, n, sizeof *topics, compare_topics);
	m->state = topics->state;
	for (size_t i = 1; i < n; i++)
		if (finding_state_rank(topics[i].state) > finding_state_rank(m->state))
			m->state = topics[i].state;
	m->title = make_title(m, topics, n);
	m->text = make_text(m, topics, n);
	for (const struct topic *t = topics; t < topics + n; t++)
		*ARR_ADD(m->subjects, m->subject_count, m->subject_cap) =
			(struct message_subject){.host = xstrdup(t->finding->host),
				.check = xstrdup(t->finding->check),
				.summary = xstrdup(t->finding->summary),
				.state = t->state,
				.since_ms = t->began_ms};
}
