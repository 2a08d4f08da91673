/*
 * What server/change/auto/auto.h keeps in the store: past decisions on steps that could be
 * automatic, and the grants.
 *
 * These fail only if the database does.
 */
#ifndef OPSDECK_STORE_CHANGES_AUTO_H
#define OPSDECK_STORE_CHANGES_AUTO_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "model/proposal/proposal.h"

struct store;

enum case_type {
	CASE_APPROVED, /* by a person, as proposed */
	CASE_REJECTED,
	CASE_CORRECTED, /* a person approved something else for the file */
	CASE_ASKED,	/* the server left it to a person, because the rule is stopped */
	CASE_AUTOMATIC,
	CASE_TYPE_COUNT
};

/* What was decided about one file or unit (the object) of one host. */
struct auto_case {
	char *proposal, *host, *object;
	enum case_type type;
	int64_t at_ms;
	enum proposal_state state; /* of the proposal; not written */
	int64_t moved_ms;	   /* the same */
};

/* The approval of an auto rule. It is in force once its proposal is committed, until it is
 * stopped. */
struct auto_grant {
	char *proposal, *rule_name, *basis;
	int64_t at_ms;
	char *stop;   /* why it ended; or NULL */
	char *commit; /* of the proposal, or NULL; not written */
};

struct auto_history {
	struct auto_case *cases; /* in the order of the decisions */
	size_t case_count, case_cap;
	struct auto_grant *grants; /* oldest first */
	size_t grant_count, grant_cap;
};

/* Read all grants, and the cases after that time. Finish *out, also after an error. */
int store_auto_history(
	struct store *s, int64_t since_ms, struct auto_history *out, struct err *e) WARN_UNUSED;
void auto_history_finish(struct auto_history *h);

/* Replaces the case with the same proposal, host and object. */
int store_put_case(struct store *s, const struct auto_case *c, struct err *e) WARN_UNUSED;
int store_put_grant(struct store *s, const struct auto_grant *g, struct err *e) WARN_UNUSED;
/* Stop the grant of a proposal, or with NULL all grants. An earlier reason stays. */
int store_stop_grants(
	struct store *s, const char *proposal, const char *why, struct err *e) WARN_UNUSED;

/* When an operator last did something that a cron job would not do; 0 if unknown. */
int64_t store_operator_seen(struct store *s);

#endif
