/* Helpers for the subcommands that display findings and metrics. */
#ifndef OPSDECK_CLI_COMMANDS_SHOW_SHOW_H
#define OPSDECK_CLI_COMMANDS_SHOW_SHOW_H

#include "cli/common/common.h"
#include "model/finding/finding.h"

struct findings_filter {
	const char *host, *check;     /* show only this host and check; NULL matches all */
	const struct snap_site *site; /* show only this site; NULL matches all */
	enum finding_state state;     /* the state to show; FINDING_STATE_COUNT for all */
	bool problems; /* true to omit findings that are ok, excepted or not recent */
};

/* Print the findings as a table, worst first, and then what to do about common conditions. */
void findings_print(const struct snapshot *s, const struct findings_filter *filter);
/* Return the findings that match the filter as a list. The caller frees it. */
/* Print the map, with the findings added under the key "findings". */
void findings_print_json(
	struct doc *map, const struct snapshot *s, const struct findings_filter *filter);

/* Print on stderr the name of each site whose mirrored data is out of date. */
void findings_note_silent_sites(const struct snapshot *s);

/*
 * Write all findings and metrics in Prometheus's format to `file`, or to stdout if that is "".
 * Fails as cmd_snapshot and file_write.
 */
int prometheus_write(struct cmd *c, const char *file, struct err *e) WARN_UNUSED;

#endif
