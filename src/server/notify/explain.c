/* Explain which notifications a host's check would cause at this hour, and by which rule. */
#include "config.h"

#include "base/buf.h"
#include "base/clock.h"
#include "base/codec/doc.h"
#include "server/state/core.h"
#include "config/estate.h"
#include "config/notify_rules.h"
#include "model/fleet/hours.h"
#include "server/notify/deliver/outbox.h"
#include "store/read.h"

struct explanation {
	const struct notify_rules *rules;
	const struct host *host;
	struct finding finding;
	int minute;
	struct strs channels, notes;
	struct doc *cases;
};

static const struct notify_rule *rule_for(const struct explanation *x, const struct finding *f)
{
	return notify_rule_for(x->rules, f, &x->host->tags, x->minute);
}

static void add_effect(struct doc *d, const struct explanation *x, const struct notify_rule *rule)
{
	bool quiet = rule->urgency == URGENCY_NORMAL && notify_is_quiet(x->rules, x->minute);
	CLEANUP(strs_finish) struct strs channels = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	int64_t limit = notify_rule_limit_ms(x->rules, rule);
	char wait[AGE_MAX];

	age_format(wait, limit + x->rules->confirm_ms);
	if (rule->urgency == URGENCY_NEVER)
		buf_adds(&text, "not reported");
	else if (limit)
		buf_addf(&text, "in the briefing, and an alarm after %s", wait);
	else if (rule->urgency == URGENCY_BRIEFING || quiet)
		buf_addf(&text, "in the briefing%s", quiet ? " (quiet hours)" : "");
	else if (rule->urgency == URGENCY_EMERGENCY)
		buf_adds(&text, "an emergency, every 15m");
	else
		buf_addf(&text, "an alarm after %s", wait);
	if (rule->urgency > URGENCY_BRIEFING && !quiet)
		notify_rule_channels(&channels, rule, &x->channels);
	for (size_t i = 0; i < channels.n; i++)
		buf_addf(&text, "%s%s", i ? ", " : " to ", channels.v[i]);
	doc_set_str(d, "effect", buf_str(&text));
	doc_set_strs(d, "channels", &channels);
}

static void add_case(
	struct explanation *x, enum finding_state state, const struct notify_rule *rule)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "state", finding_state_name(state));
	doc_set_strs(d, "says", &rule->says);
	doc_set_bool(d, "current", state == x->finding.state && rule == rule_for(x, &x->finding));
	doc_set_str(d, "notify", urgency_name(rule->urgency));
	doc_set_str(d, "rule", rule->label);
	add_effect(d, x, rule);
	doc_push(x->cases, d);
}

/* List the notification rules that can apply to a finding in this state, including those that apply
 * only if the finding's summary contains a certain text. */
static void add_state(struct explanation *x, enum finding_state state)
{
	const struct notify_rule *current =
		state == x->finding.state ? rule_for(x, &x->finding) : NULL;
	struct finding f = {.host = x->finding.host, .check = x->finding.check, .state = state};

	for (size_t i = 0; i < x->rules->n; i++) {
		const struct notify_rule *rule = &x->rules->v[i];

		f.summary = rule->says.n ? rule->says.v[0] : NULL;
		if (rule == current || rule == rule_for(x, &f))
			add_case(x, state, rule);
	}
}

static void add_notes(struct explanation *x)
{
	if (!x->channels.n)
		strs_add(&x->notes, "serve.yml has no channels, so no message is sent.");
	if (finding_is_silenced(&x->finding))
		strs_add(&x->notes, "No alarm is sent while it has a silence or an exception.");
	for (const struct notify_rule *rule = x->rules->v; rule < x->rules->v + x->rules->n; rule++)
		for (size_t i = 0; i < rule->channels.n; i++)
			if (!strs_has(&x->channels, rule->channels.v[i]))
				strs_addf(&x->notes, "serve.yml has no channel %s, which %s names.",
					rule->channels.v[i], rule->label);
}

static int find_finding(struct explanation *x, const struct req *r, struct err *e)
{
	const char *host = req_str(r, "host", e), *check = host ? req_str(r, "check", e) : NULL;
	const struct estate *in = r->core->estate;

	if (!check)
		return -1;
	x->host = in ? fleet_host(in->fleet, host) : NULL;
	if (!x->host)
		return err_set(e, ERR_MISSING, "there is no host %s in fleet.yml", host);
	x->rules = in->notify;
	return reader_finding(r->core->reader, host, check, &x->finding, e);
}

/* Explain a check's notifications. Request: {host, check}. Response: {state, notes: [TEXT], cases:
 * [{state, says, current, notify, channels, rule, effect}]}. */
int handle_notify_explain(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	static const enum finding_state states[] = {
		FINDING_CRIT, FINDING_UNREACHABLE, FINDING_WARN, FINDING_DRIFT, FINDING_UNKNOWN};
	struct explanation x = {.minute = week_minute(clock_wall(core->clock))};
	struct doc *d;

	if (find_finding(&x, r, e))
		return -1;
	outbox_channels(core, &x.channels);
	x.cases = doc_new_list();
	for (size_t i = 0; i < sizeof states / sizeof *states; i++)
		if ((states[i] == FINDING_UNREACHABLE) == str_eq(x.finding.check, "reachable"))
			add_state(&x, states[i]);
	add_notes(&x);
	d = doc_new_map();
	doc_set_str(d, "state", finding_state_name(x.finding.state));
	doc_set(d, "cases", x.cases);
	doc_set_strs(d, "notes", &x.notes);
	req_answer(r, d);
	strs_finish(&x.notes);
	strs_finish(&x.channels);
	finding_finish(&x.finding);
	return 0;
}
