/*
 * Commits that wait for the signature of an operator. The client of a request gets the commit in
 * the answer, signs it with the operator's git, and repeats the request with the signed commit.
 */
#ifndef OPSDECK_SERVER_REPO_SIGNATURE_H
#define OPSDECK_SERVER_REPO_SIGNATURE_H

#include <stdint.h>

#include "base/buf.h"

struct doc;
struct repo_unsigned;
struct req;
struct server_core;

/*
 * Return the response that asks a client to sign a commit. Caller frees. The time and the audit
 * log's hash are remembered, so that the same commit can be built again.
 */
struct doc *signature_offer(
	struct server_core *core, const struct repo_unsigned *u, int64_t at_ms, const char *audit);

/* A commit that the client has signed, and the values needed to build the same commit again. */
struct signature {
	struct buf commit;
	int64_t at_ms;
	char *audit;
};
/*
 * Get the signed commit from a request. Return false if there is none, or if this server did not
 * ask for that commit to be signed. The caller finishes *out.
 */
bool signature_take(struct signature *out, struct req *r);
void signature_finish(struct signature *s);

#endif
