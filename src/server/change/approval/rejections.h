/*
 * What earlier proposals and notes mean for a new proposal: rejections that still apply, the limits
 * of an agent, and what the review quotes.
 *
 * The findings that a proposal concerns follow from its steps and verifications, and limits follow
 * the login. So an agent cannot avoid either by leaving out a label or by giving another name.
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
 * Find the steps' hash and the findings that a proposal concerns; out->agent stays NULL. The caller
 * finishes *out, also after a failure.
 */
int rejections_topic(struct topic *out, struct server_core *core, const struct proposal *p,
	struct err *e) WARN_UNUSED;
/* For an agent's proposal: ERR_CONFLICT if it ignores a rejection, whose id begins the message, or
 * ERR_LIMIT if too many wait. Otherwise append the ids of the proposals that it replaces. */
int rejections_admit(struct strs *replaced, struct server_core *core, const struct proposal *p,
	const struct topic *t, struct err *e) WARN_UNUSED;
/* Append the notes and the rejections that a review shows. Fails if the store cannot be read; the
 * lists may then have grown. */
int rejections_for_review(struct strs *notes, struct strs *rejections, struct server_core *core,
	const struct proposal *p, const struct topic *t, struct err *e) WARN_UNUSED;
/*
 * Commit the reason for rejecting a proposal as a note about its hosts and checks. ERR_CONFLICT if
 * the proposal is not waiting; otherwise results and errors are those of commit_make. *out must be
 * {0} before, and the caller finishes it.
 */
int rejections_keep_reason(struct commit_result *out, struct req *r, const char *id,
	const char *reason, struct err *e) WARN_UNUSED;

#endif
