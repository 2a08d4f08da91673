/*
 * Reads notify.yml, and finds the rule that says how urgently a finding is reported, and where.
 */
#ifndef OPSDECK_CONFIG_NOTIFY_RULES_H
#define OPSDECK_CONFIG_NOTIFY_RULES_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"

struct catalogue;
struct finding;
struct fleet;

enum urgency {
	URGENCY_NEVER,
	URGENCY_BRIEFING,
	URGENCY_NORMAL, /* notify now, but in quiet hours wait for the daily briefing */
	URGENCY_NOW,
	URGENCY_EMERGENCY,
};

/* A notification rule. An empty list of states, checks, tags or hosts matches everything. */
struct notify_rule {
	char *label; /* the rule's name in messages, such as "rule 2 (backups)" */
	struct strs states, checks, tags, hosts;
	struct strs hours; /* when the rule applies, such as "mon-fri 08:00-18:00" */
	struct strs says;  /* shell patterns to match against a finding's summary or items */
	enum urgency urgency;
	struct strs channels;
};

struct notify_rules {
	struct notify_rule *v; /* the rules of notify.yml, then the built-in rules */
	size_t n, cap;
	size_t own; /* number of rules from notify.yml */
	struct strs quiet_hours;
	int briefing_minute; /* time of the daily briefing, in minutes after midnight; -1 = none */
	int64_t confirm_ms, group_wait_ms, group_every_ms;
};

/*
 * Parse notify.yml. An empty text gives the defaults. Hosts and checks that rules name must be in
 * `fleet` and `catalogue`, unless these are NULL. Caller frees with notify_rules_free. After an
 * error (ERR_INPUT) *out is NULL.
 */
int notify_rules_read(struct notify_rules **out, const char *text, size_t n,
	const struct fleet *fleet, const struct catalogue *catalogue, struct err *e) WARN_UNUSED;
void notify_rules_free(struct notify_rules *r);

/* Return the first matching notification rule; never NULL. Only a rule that names the check can
 * overrule a built-in emergency. `tags` are the host's, and `minute` is from week_minute. */
const struct notify_rule *notify_rule_for(
	const struct notify_rules *r, const struct finding *f, const struct strs *tags, int minute);
/* Return how long a notification rule applies to a finding before the next rule takes over; 0 =
 * forever. Only the built-in rule for findings in the state "unknown" has such a limit. */
int64_t notify_rule_limit_ms(const struct notify_rules *r, const struct notify_rule *rule);
/* Append the channels in `all` that the rule names. If the rule names no existing channel, append
 * every channel, so that a mistyped name loses no alarm. */
void notify_rule_channels(struct strs *out, const struct notify_rule *rule, const struct strs *all);
bool notify_is_quiet(const struct notify_rules *r, int minute);
/* The time of the first briefing after `after_ms`; INT64_MAX if there are no briefings. */
int64_t notify_next_briefing(const struct notify_rules *r, int64_t after_ms);
const char *urgency_name(enum urgency u);

#endif
