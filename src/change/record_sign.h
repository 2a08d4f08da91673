/*
 * Commit with the signature of the operator who sent the request.
 */
#ifndef OPSDECK_CHANGE_RECORD_SIGN_H
#define OPSDECK_CHANGE_RECORD_SIGN_H

#include "base/err.h"
#include "change/record.h"

struct doc;
struct req;
struct server_core;

/* record_commit with the signed commit that came with the request. If there is none, or it was for
 * a commit that cannot be made any more, *offer becomes the answer that asks for a signature. */
int record_signed(struct server_core *core, struct req *r, struct record_spec *spec,
	struct record_result *result, struct doc **offer, struct err *e) WARN_UNUSED;
/* Check and make a commit that needs no proposal, in the name of the operator who sent the request.
 * The spec gives title, rationale, hosts, parent and paths. */
int record_by_operator(struct server_core *core, struct req *r, struct record_spec spec,
	struct record_result *result, struct doc **offer, struct err *e) WARN_UNUSED;
/* repo_commit for a spec with `take`. A merge is made in the name of the operator who sent the
 * request, and signed like other commits. */
int record_take(struct server_core *core, struct req *r, const struct repo_commit_spec *spec,
	char commit[REPO_ID_HEX], struct strs *skipped, struct doc **offer,
	struct err *e) WARN_UNUSED;

#endif
