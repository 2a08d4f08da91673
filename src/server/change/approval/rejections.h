/*
 * Checks a new proposal against earlier rejections and the limits on agents, and finds the notes
 * that the review quotes. Rejections are matched by what the proposal does, and limits by the
 * proposer's login, so an agent cannot evade either by using another label or name.
 */
#ifndef OPSDECK_SERVER_CHANGE_APPROVAL_REJECTIONS_H
#define OPSDECK_SERVER_CHANGE_APPROVAL_REJECTIONS_H

#include "base/err.h"
#include "store/changes/topic.h"

struct commit_result;
struct proposal;
struct req;
struct server_core;

/*
 * Compute what matches a proposal to earlier rejections: the hash of the steps, and the findings
 * concerned. The caller finishes *out, also after a failure.
 */
int rejections_topic(struct topic *out, struct server_core *core, const struct proposal *p,
	struct err *e) WARN_UNUSED;
/* Check an agent's new proposal, and list the older proposals to be replaced. ERR_CONFLICT for a
 * repeat of a rejected proposal, whose id begins the error message; ERR_LIMIT if too many wait. */
int rejections_admit(struct strs *replaced, struct server_core *core, const struct proposal *p,
	const struct topic *t, struct err *e) WARN_UNUSED;
/* Append the notes and the rejections that a review shows. Fails if the store cannot be read; the
 * lists may then have grown. */
int rejections_for_review(struct strs *notes, struct strs *rejections, struct server_core *core,
	const struct proposal *p, const struct topic *t, struct err *e) WARN_UNUSED;
/*
 * Commit the reason for rejecting a proposal as a note about the proposal's hosts and checks.
 * ERR_CONFLICT if the proposal is not waiting; otherwise results and errors are those of
 * commit_make. The caller zeroes *out before, and finishes *out afterwards.
 */
int rejections_keep_reason(struct commit_result *out, struct req *r, const char *id,
	const char *reason, struct err *e) WARN_UNUSED;

#endif
