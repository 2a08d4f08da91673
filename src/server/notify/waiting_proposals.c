#include "config.h"

#include "server/notify/waiting_proposals.h"

#include <stdlib.h>

#include "base/buf.h"
#include "base/mem.h"
#include "server/state/core.h"
#include "config/notify_rules.h"
#include "server/notify/deliver/outbox.h"
#include "store/changes/topic.h"
#include "store/read.h"
#include "store/write.h"

#define NAMED_MAX 5   /* maximum proposals named in a message, and findings per proposal */
#define QUIET_GAPS 12 /* factor by which quiet hours lengthen the gap between messages */
#define LAST_SENT "announced_ms"

struct announcement {
	const struct alert_input *in;
	struct message message;
	struct buf text;
	size_t count;
	const struct snap_proposal *first;
};

/* The findings that a proposal would fix. */
struct fixed {
	enum urgency urgency; /* highest urgency of the findings; normal if there are none */
	struct strs channels, names;
};

static void fixed_finish(struct fixed *m)
{
	strs_finish(&m->channels);
	strs_finish(&m->names);
}

static void find_fixed(struct fixed *m, const struct alert_input *in, const struct snap_proposal *p)
{
	for (size_t i = 0; i < p->findings.n; i++) {
		CLEANUP(strs_finish) struct strs words = {0};
		const struct notify_rule *rule;
		const struct finding *f;

		strs_split(&words, p->findings.v[i], ' ');
		f = words.n == 2 ? snapshot_finding(in->snap, words.v[0], words.v[1]) : NULL;
		if (!f || !finding_state_is_problem(f->state) || finding_is_silenced(f))
			continue;
		rule = notify_rule_for(
			in->rules, f, &snapshot_host(in->snap, f->host)->tags, in->minute);
		m->urgency = rule->urgency > m->urgency ? rule->urgency : m->urgency;
		notify_rule_channels(&m->channels, rule, in->channels);
		strs_addf(&m->names, "%s on %s", f->check, f->host);
	}
	if (!m->names.n) {
		m->urgency = URGENCY_NORMAL;
		strs_copy(&m->channels, in->channels);
	}
}

static void add_proposal(
	struct announcement *a, const struct snap_proposal *p, const struct fixed *m)
{
	CLEANUP_FREE char *hosts = strs_join(&p->hosts, ", ");
	CLEANUP_FREE char *findings = strs_join_first(&m->names, NAMED_MAX);

	a->first = a->first ? a->first : p;
	strs_merge(&a->message.channels, &m->channels);
	if (a->count++ >= NAMED_MAX)
		return;
	if (a->count > 1)
		buf_addf(&a->text, "%s %s\n", p->id, p->title);
	buf_addf(&a->text, "From %s%s%.200s", p->proposer, *hosts ? " for " : "", hosts);
	if (*findings)
		buf_addf(&a->text, ", about %s", findings);
	buf_addf(&a->text, ": opsdeck proposal review %s\n", p->id);
}

static int send_message(struct announcement *a, struct server_core *core, struct err *e)
{
	CLEANUP_FREE char *now = xasprintf("%lld", (long long)a->in->now_ms);

	if (a->count > NAMED_MAX)
		buf_addf(&a->text, "and %zu more: see `opsdeck proposal list`\n",
			a->count - NAMED_MAX);
	a->message.title = a->count == 1
				   ? xasprintf("waiting: %s %s", a->first->id, a->first->title)
				   : xasprintf("waiting: %zu proposals", a->count);
	/* The title of a single proposal is that of the message. */
	a->message.text = a->count == 1 ? buf_take(&a->text)
					: xasprintf("%s %s\n%s", a->first->id, a->first->title,
						  buf_str(&a->text));
	return outbox_add(core, &a->message, e) ? -1 : store_set(core->store, LAST_SENT, now, e);
}

/*
 * Return when to announce a proposal. Wait briefly, since an operator may be working with the
 * agent, and keep a gap between messages, so that an agent cannot flood the operator.
 */
static int64_t due_time(const struct server_core *core, const struct alert_input *in,
	const struct snap_proposal *p, const struct fixed *m)
{
	CLEANUP_FREE char *stored = store_get(core->store, LAST_SENT);
	int64_t last = stored ? strtoll(stored, NULL, 10) : 0;
	int64_t gap = notify_is_quiet(in->rules, in->minute)
			      ? in->rules->group_every_ms * QUIET_GAPS
			      : in->rules->group_every_ms;
	int64_t due =
		p->created_ms + (m->names.n ? in->rules->group_wait_ms : in->rules->confirm_ms);

	if (p->created_ms > in->now_ms || last > in->now_ms) /* the clock was set back */
		return in->now_ms;
	return due > last + gap ? due : last + gap;
}

static bool is_held(const struct alert_input *in, const struct fixed *m)
{
	return m->urgency < URGENCY_NORMAL ||
	       (m->urgency == URGENCY_NORMAL && notify_is_quiet(in->rules, in->minute));
}

int waiting_announce(struct alert_output *out, struct server_core *core,
	const struct alert_input *in, struct err *e)
{
	struct announcement a = {.in = in,
		.message = {.type = MESSAGE_WAITING, .state = FINDING_WARN, .at_ms = in->now_ms}};
	struct snap_proposal *list;
	size_t n;
	int rc = store_get_unannounced(core->store, &list, &n, e);

	for (size_t i = 0; !rc && i < n; i++) {
		CLEANUP(fixed_finish) struct fixed m = {0};
		int64_t due;

		find_fixed(&m, in, &list[i]);
		due = due_time(core, in, &list[i], &m);
		if (is_held(in, &m))
			continue;
		/* A newer proposal joins the message, or it would have to wait for the next one. */
		if (due <= in->now_ms || a.count) {
			add_proposal(&a, &list[i], &m);
			rc = store_set_announced(core->store, list[i].id, e);
		} else {
			out->next_ms = due < out->next_ms ? due : out->next_ms;
			out->busy |= !notify_is_quiet(in->rules, in->minute) ||
				     due - in->now_ms <= in->rules->group_wait_ms;
		}
	}
	if (!rc && a.count)
		rc = send_message(&a, core, e);
	snap_proposals_free(list, n);
	message_finish(&a.message);
	buf_finish(&a.text);
	return rc;
}
