/*
 * Finds the checks of each host that a configuration change affects: those whose commands,
 * connection or rules differ. Changes to references are not considered.
 */
#ifndef OPSDECK_CONFIG_AFFECTED_CHECKS_H
#define OPSDECK_CONFIG_AFFECTED_CHECKS_H

struct check;
struct estate;
struct host;

struct affected_checks {
	const struct estate *now;
	bool *checks; /* for each host and check, true if the new configuration affects the pair */
	bool *unchanged; /* for each host, whether its settings and checks are unchanged */
	bool any_edited; /* true if any check was edited, added or removed */
};

/* Compare two versions of the configuration. `now` must outlive *out. */
void affected_checks_find(
	struct affected_checks *out, const struct estate *was, const struct estate *now);
void affected_checks_finish(struct affected_checks *c);
/* True if a check on a host is affected. Both arguments must come from the new configuration. */
bool affected_checks_has(
	const struct affected_checks *c, const struct host *h, const struct check *check);

#endif
