/*
 * The link between an offer of a check and its proposal (server/change/propose/offers.h).
 *
 * For each finding, the store maps the names of its offers to records {id, versions, content,
 * without?, once?}: the last proposal, hashes of the versions and of the title and steps that were
 * offered, the packages that an operator has left out of it (propose/leave_out.h), and whether
 * the record outlasts the proposal's success.
 */
#ifndef OPSDECK_SERVER_CHANGE_STATE_OFFER_RECORD_H
#define OPSDECK_SERVER_CHANGE_STATE_OFFER_RECORD_H

#include "model/finding/finding.h"
#include "server/state/core.h"

#define OFFER_RECORDS_KEY "offers %s %s" /* the host and the check */

struct review;
struct snap_proposal;

struct offer_record {
	const struct check *check;
	struct finding finding;
	struct doc *facts, *records; /* of that finding */
	char *name;
	const struct doc *offer, *record;
};

/* Find the offer behind a proposal, or fail with ERR_MISSING. The caller always finishes *out. */
int offer_record_find(struct offer_record *out, struct server_core *core,
	const struct snap_proposal *p, struct err *e) WARN_UNUSED;
void offer_record_finish(struct offer_record *o);

/* Add details that say which updates are for security, and which an operator has left out. */
void offer_record_describe(
	struct review *v, struct server_core *core, const struct snap_proposal *p);

#endif
