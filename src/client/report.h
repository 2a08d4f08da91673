/*
 * What an agent needs to know about a finding or a proposal, as marked lines (base/provenance.h).
 * Reads only the store, so both `opsdeck agent mcp` and the server can use it.
 */
#ifndef OPSDECK_CLIENT_REPORT_H
#define OPSDECK_CLIENT_REPORT_H

#include <stdint.h>

#include "base/err.h"

struct buf;
struct doc;
struct finding;
struct fleet;
struct proposal_row;
struct reader;
struct snapshot;

struct report {
	struct reader *reader;
	const struct snapshot *snapshot;
	const char *host, *check;
	const struct doc *options; /* changes that can be proposed; NULL if unknown */
	int64_t now_ms;
};

/* Append a report on one finding: items, diff, runbook, history, earlier proposals with the
 * operator's words, and what can be proposed. ERR_MISSING if there is no such finding. */
int report_write(struct buf *out, const struct report *r, struct err *e) WARN_UNUSED;

/* Append the log excerpts that the server returned for a finding. */
void report_logs(struct buf *out, const struct doc *parts);
/* Append the changes that can be proposed for a finding, as listed by change_options. */
void report_options(struct buf *out, const struct doc *options);
/* Append the policy's verdict, which is a map with the keys action, rule and reason. */
void report_verdict(struct buf *out, const struct doc *verdict);
/* Append a proposal's state and title, and what the operator said about the proposal. */
void report_proposal(struct buf *out, const struct proposal_row *row);

/* A formatted time: "12-18T01:00" in UTC, or "never" for 0. */
struct report_time {
	char text[12];
};
struct report_time report_time(int64_t ms);
/* Return a suffix for a finding's status line: ", stale", ", silenced" or "". */
const char *report_remark(const struct finding *f, int64_t now_ms);
/* Read the accepted fleet.yml. Free it with fleet_free. Fails with ERR_MISSING if no commit is
 * accepted yet. A failure leaves nothing to free. */
int report_fleet(struct fleet **out, struct reader *r, struct err *e) WARN_UNUSED;
/* If the problem began soon after a change, add a line that names the change. */
void report_change_before(struct buf *out, const struct snapshot *s, const struct finding *f);

#endif
