/*
 * What server/change/auto/auto.h keeps in the store: past decisions on steps that could be
 * automatic, and the promotions.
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

enum case_kind {
	CASE_APPROVED,	/* by a person, as proposed */
	CASE_HASTY,	/* the same, but too quickly to have read it */
	CASE_UNCOUNTED, /* approved, but it proves nothing */
	CASE_REJECTED,
	CASE_CORRECTED, /* a person approved something else for the file */
	CASE_ASKED,	/* the server left it to a person, because the rule is stopped */
	CASE_SAMPLED,	/* left to a person as a random sample */
	CASE_AUTOMATIC,
	CASE_KIND_COUNT
};

/* What was decided about one file or unit (the object) of one host. */
struct auto_case {
	char *proposal, *host, *object;
	enum case_kind kind;
	char *basis; /* see auto_basis */
	int64_t at_ms;
	int64_t back_ms;	   /* when the finding came back; 0 = it did not */
	enum proposal_state state; /* of the proposal; not written */
	int64_t moved_ms;	   /* the same */
};

/* The promotion of an auto rule. It is in force once its proposal is committed, until it is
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

/* These read the audit log, and return 0 if it does not say. */

/* When the user first opened the proposal. */
int64_t store_first_review(struct store *s, const char *proposal, long uid);
/* When an operator last did something that a cron job would not do. */
int64_t store_operator_seen(struct store *s);

#endif
