#include "config.h"

#include "config/notify_rules.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/file.h"
#include "base/mem.h"
#include "config/load.h"
#include "base/codec/yaml.h"
#include "config/upgrade.h"
#include "model/finding/finding.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"
#include "model/fleet/hours.h"

#define RULES_MAX 500
#define WAIT_MAX_S 3600
#define BRIEFING_MINUTE (7 * 60 + 30)
#define UNKNOWN_CONFIRMS 5 /* factor by which notifications of the state "unknown" wait longer */
#define TOP "the file"

static const char built_in[] =
#include "config/notify.yml.txt.inc"
	;

static const char *const urgencies[] = {
	[URGENCY_NEVER] = "never",
	[URGENCY_BRIEFING] = "briefing",
	[URGENCY_NORMAL] = "normal",
	[URGENCY_NOW] = "now",
	[URGENCY_EMERGENCY] = "emergency",
	NULL,
};

const char *urgency_name(enum urgency u)
{
	return urgencies[u];
}

/* ---- matching ---- */

static bool allows(const struct strs *names, const char *name)
{
	return !names->n || strs_has(names, name);
}

static bool has_tag(const struct notify_rule *rule, const struct strs *tags)
{
	return strs_overlap(&rule->tags, tags) || !rule->tags.n;
}

static bool finding_text_matches(const struct strs *patterns, const struct finding *f)
{
	for (size_t i = 0; i < f->item_count; i++)
		if (f->items[i].state == f->state && strs_match(patterns, f->items[i].text, 0))
			return true;
	return strs_match(patterns, f->summary, 0);
}

static bool rule_matches(const struct notify_rule *rule, const struct finding *f,
	const struct strs *tags, int minute)
{
	return allows(&rule->checks, f->check) && allows(&rule->hosts, f->host) &&
	       allows(&rule->states, finding_state_name(f->state)) && has_tag(rule, tags) &&
	       (!rule->hours.n || hours_any_contain(&rule->hours, minute)) &&
	       (!rule->says.n || finding_text_matches(&rule->says, f));
}

const struct notify_rule *notify_rule_for(
	const struct notify_rules *r, const struct finding *f, const struct strs *tags, int minute)
{
	const struct notify_rule *fallback = &r->v[r->own];

	while (!rule_matches(fallback, f, tags, minute))
		fallback++;
	for (const struct notify_rule *rule = r->v; rule < r->v + r->own; rule++) {
		if (fallback->urgency == URGENCY_EMERGENCY && !rule->checks.n)
			continue;
		if (rule_matches(rule, f, tags, minute))
			return rule;
	}
	return fallback;
}

int64_t notify_rule_limit_ms(const struct notify_rules *r, const struct notify_rule *rule)
{
	bool limited =
		rule >= r->v + r->own && rule->urgency == URGENCY_BRIEFING && !rule->checks.n;

	return limited ? UNKNOWN_CONFIRMS * r->confirm_ms : 0;
}

void notify_rule_channels(struct strs *out, const struct notify_rule *rule, const struct strs *all)
{
	bool named = false;

	for (size_t i = 0; i < all->n; i++)
		named |= strs_has(&rule->channels, all->v[i]);
	for (size_t i = 0; i < all->n; i++)
		if (!named || strs_has(&rule->channels, all->v[i]))
			strs_add(out, all->v[i]);
}

bool notify_is_quiet(const struct notify_rules *r, int minute)
{
	return hours_any_contain(&r->quiet_hours, minute);
}

int64_t notify_next_briefing(const struct notify_rules *r, int64_t after_ms)
{
	time_t t = (time_t)(after_ms / 1000);
	struct tm tm;

	if (r->briefing_minute < 0 || !localtime_r(&t, &tm))
		return INT64_MAX;
	tm.tm_mday += tm.tm_hour * 60 + tm.tm_min >= r->briefing_minute;
	tm.tm_hour = r->briefing_minute / 60;
	tm.tm_min = r->briefing_minute % 60;
	tm.tm_sec = 0;
	tm.tm_isdst = -1;
	t = mktime(&tm);
	/* When summer time ends, mktime may choose the earlier of two equal hours. */
	return ((int64_t)t + (t <= after_ms / 1000 ? 3600 : 0)) * 1000;
}

/* ---- reading ---- */

struct rules_reader {
	struct load l;
	struct notify_rules *rules;
	const struct fleet *fleet;
	const struct catalogue *catalogue;
	bool built_in;
};

struct list_key {
	const char *key;
	load_ok_fn *ok;
	const char *want;
	struct strs *out;
};

#define HOURS_WANT "hours, like mon-fri 22:00-07:00"

/* Read a rule's list of values to match. Refuse [], which would look like "none" but mean "all". */
static int read_list(
	const struct load *l, const struct doc *d, const char *what, const struct list_key *k)
{
	const struct load_text text = {
		.key = k->key, .required = true, .max = 200, .ok = k->ok, .want = k->want};

	return doc_get(d, k->key) ? load_texts(l, d, what, &text, true, k->out) : 0;
}

static int check_rule(const struct rules_reader *r, const struct doc *d, const char *what,
	const struct notify_rule *rule)
{
	for (size_t i = 0; r->fleet && i < rule->hosts.n; i++)
		if (!fleet_host(r->fleet, rule->hosts.v[i]))
			return load_err(&r->l, load_item(d, "hosts", i),
				"%s names the host \"%s\", which is not in fleet.yml", what,
				rule->hosts.v[i]);
	for (size_t i = 0; r->catalogue && i < rule->checks.n; i++)
		if (!catalogue_check(r->catalogue, rule->checks.v[i]) &&
			!upgrade_is_removed(rule->checks.v[i]))
			return load_err(&r->l, load_item(d, "checks", i),
				"%s names the check \"%s\", which does not exist", what,
				rule->checks.v[i]);
	if (rule->channels.n && rule->urgency != URGENCY_NORMAL && rule->urgency != URGENCY_NOW)
		return load_err(&r->l, doc_get(d, "channels"),
			"%s: only the urgencies `normal` and `now` can choose channels; remove "
			"`channels`",
			what);
	return 0;
}

static int read_rule(const struct rules_reader *r, const struct doc *d, size_t no)
{
	static const char *const keys[] = {"name", "states", "checks", "tags", "hosts", "hours",
		"says", "notify", "channels", NULL};
	const struct load_text name_key = {.key = "name", .max = 80, .want = "a few words"};
	struct notify_rule *rule = ARR_ADD(r->rules->v, r->rules->n, r->rules->cap);
	const struct list_key lists[] = {
		{"states", finding_names_problem, "crit, unreachable, warn, drift or unknown",
			&rule->states},
		{"checks", name_is_valid, NAME_WANT, &rule->checks},
		{"tags", name_is_valid, NAME_WANT, &rule->tags},
		{"hosts", name_is_valid, NAME_WANT, &rule->hosts},
		{"channels", name_is_valid, NAME_WANT, &rule->channels},
		{"hours", hours_valid, HOURS_WANT, &rule->hours},
		{"says", NULL, "a pattern, like *on battery*", &rule->says},
	};
	int urgency = URGENCY_NORMAL;
	char what[32] = "built-in rule", *name = NULL;

	if (!r->built_in)
		snprintf(what, sizeof what, "rule %zu", no);
	if (doc_only_keys(d, r->l.name, what, keys, r->l.e) ||
		load_choice(&r->l, d, what, "notify", urgencies, &urgency) ||
		load_text(&r->l, d, what, &name_key, &name))
		return -1;
	rule->urgency = (enum urgency)urgency;
	rule->label = name ? xasprintf("%s (%s)", what, name) : xstrdup(what);
	free(name);
	for (size_t i = 0; i < sizeof lists / sizeof *lists; i++)
		if (read_list(&r->l, d, what, &lists[i]))
			return -1;
	return check_rule(r, d, what, rule);
}

/* Return the default time of the daily briefing: the first end of quiet hours after midnight. */
static int default_briefing(const struct notify_rules *r)
{
	for (int m = 1; r->quiet_hours.n && m < WEEK_MINUTES; m++)
		if (m % DAY_MINUTES && notify_is_quiet(r, m - 1) && !notify_is_quiet(r, m))
			return m % DAY_MINUTES;
	return BRIEFING_MINUTE;
}

static int read_briefing(const struct load *l, const struct doc *value, struct notify_rules *r)
{
	const char *text = doc_str(value);

	if (!value)
		r->briefing_minute = default_briefing(r);
	else if (str_eq(text, "never"))
		r->briefing_minute = -1;
	else if (!text || !day_minute_parse(text, &r->briefing_minute))
		return load_err(l, value, "briefing must be a time of day, like 07:30, or never");
	if (r->briefing_minute < 0 && r->quiet_hours.n)
		return load_err(l, value,
			"quiet hours need a briefing to report the alarms that they hold back: "
			"give `briefing` a time, like 07:30");
	return 0;
}

static int read_settings(const struct load *l, const struct doc *top, struct notify_rules *r)
{
	static const char *const keys[] = {"rules", "quiet_hours", "briefing", "confirm_after",
		"group_wait", "group_every", NULL};
	const struct list_key quiet = {"quiet_hours", hours_valid, HOURS_WANT, &r->quiet_hours};

	if (doc_only_keys(top, l->name, TOP, keys, l->e) || read_list(l, top, TOP, &quiet) ||
		load_duration(l, top, TOP, "confirm_after", 1, WAIT_MAX_S, &r->confirm_ms) ||
		load_duration(l, top, TOP, "group_wait", 0, WAIT_MAX_S, &r->group_wait_ms) ||
		load_duration(l, top, TOP, "group_every", 0, WAIT_MAX_S, &r->group_every_ms))
		return -1;
	return read_briefing(l, doc_get(top, "briefing"), r);
}

static int read_top(const struct rules_reader *r, const struct doc *top)
{
	const struct doc *list;

	if ((!r->built_in && read_settings(&r->l, top, r->rules)) ||
		load_list(&r->l, top, TOP, "rules", &list))
		return -1;
	if (doc_len(list) > RULES_MAX)
		return load_err(&r->l, list, "notify.yml has more than %d rules", RULES_MAX);
	for (size_t i = 0; i < doc_len(list); i++)
		if (read_rule(r, doc_at(list, i), i + 1))
			return -1;
	return 0;
}

static int read_text(const struct rules_reader *r, const char *text, size_t n)
{
	CLEANUP(doc_freep) struct doc *top = NULL;

	if (yaml_read(&top, text, n, r->l.name, r->l.e))
		return -1;
	return doc_type(top) == DOC_NULL ? 0 : read_top(r, top);
}

int notify_rules_read(struct notify_rules **out, const char *text, size_t n,
	const struct fleet *fleet, const struct catalogue *catalogue, struct err *e)
{
	struct notify_rules *rules = xcalloc(1, sizeof *rules);
	const struct load l = {.name = "notify.yml", .e = e};
	const struct rules_reader file = {
		.l = l, .rules = rules, .fleet = fleet, .catalogue = catalogue};
	const struct rules_reader defaults = {.l = l, .rules = rules, .built_in = true};
	int rc;

	*rules = (struct notify_rules){.briefing_minute = BRIEFING_MINUTE,
		.confirm_ms = 120000,
		.group_wait_ms = 30000,
		.group_every_ms = 300000};
	rc = read_text(&file, text, n);
	rules->own = rules->n;
	if (!rc)
		rc = read_text(&defaults, built_in, strlen(built_in));
	if (rc)
		notify_rules_free(rules);
	*out = rc ? NULL : rules;
	return rc;
}

void notify_rules_free(struct notify_rules *r)
{
	if (!r)
		return;
	for (size_t i = 0; i < r->n; i++) {
		struct notify_rule *rule = &r->v[i];

		free(rule->label);
		strs_finish(&rule->states);
		strs_finish(&rule->checks);
		strs_finish(&rule->tags);
		strs_finish(&rule->hosts);
		strs_finish(&rule->hours);
		strs_finish(&rule->says);
		strs_finish(&rule->channels);
	}
	free(r->v);
	strs_finish(&r->quiet_hours);
	free(r);
}
