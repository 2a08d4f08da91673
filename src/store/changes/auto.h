/*
 * Stores the history of auto rules (server/change/auto/auto.h): past decisions on steps that could
 * be automatic, and approvals of rules (grants). Functions fail only on database errors.
 */
#ifndef OPSDECK_STORE_CHANGES_AUTO_H
#define OPSDECK_STORE_CHANGES_AUTO_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "model/proposal/proposal.h"

struct store;

enum case_type {
	CASE_APPROVED, /* a person approved the step as proposed */
	CASE_REJECTED,
	CASE_CORRECTED, /* an operator approved a different change to the same file */
	CASE_ASKED,	/* the server has proposed the step, but no auto rule has approved it */
	CASE_AUTOMATIC,
	CASE_TYPE_COUNT
};

/* A past decision on changing one file or unit of a host. */
struct auto_case {
	char *proposal, *host, *object;
	enum case_type type;
	int64_t at_ms;
	enum proposal_state state; /* the proposal's state; ignored when writing */
	int64_t moved_ms;	   /* when the proposal entered its state; ignored when writing */
};

/* The approval of an auto rule; in force from the proposal's commit until the rule is stopped. */
struct auto_grant {
	char *proposal, *rule_name, *basis;
	int64_t at_ms;
	char *stop;   /* why the rule was stopped, or NULL */
	char *commit; /* the proposal's commit, or NULL; ignored when writing */
};

struct auto_history {
	struct auto_case *cases; /* past decisions, oldest first */
	size_t case_count, case_cap;
	struct auto_grant *grants; /* approvals of auto rules, oldest first */
	size_t grant_count, grant_cap;
};

/* Read all rule approvals, and the decisions after since_ms. Finish *out, also after an error. */
int store_auto_history(
	struct store *s, int64_t since_ms, struct auto_history *out, struct err *e) WARN_UNUSED;
void auto_history_finish(struct auto_history *h);

/* Store a decision, replacing any with the same proposal, host and file or unit. */
int store_put_case(struct store *s, const struct auto_case *c, struct err *e) WARN_UNUSED;
int store_put_grant(struct store *s, const struct auto_grant *g, struct err *e) WARN_UNUSED;
/* Stop the auto rule that `proposal` approved (NULL: all rules). An earlier stop reason is kept. */
int store_stop_grants(
	struct store *s, const char *proposal, const char *why, struct err *e) WARN_UNUSED;

/* When an operator last did something that a cron job would not do; 0 if unknown. */
int64_t store_operator_seen(struct store *s);

#endif
