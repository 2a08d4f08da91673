/*
 * Commits that wait for the signature of an operator. The client of a request gets the commit in
 * the answer, signs it with the operator's git, and sends the request again with it.
 */
#ifndef OPSDECK_SERVER_REPO_SIGNATURE_H
#define OPSDECK_SERVER_REPO_SIGNATURE_H

#include <stdbool.h>
#include <stdint.h>

#include "base/buf.h"

struct doc;
struct repo_unsigned;
struct req;
struct server_core;

/* The answer {sign: {commit, tree, parents}}, which the caller frees. Remembers at_ms and audit,
 * so that the same commit can be built again. */
struct doc *signature_offer(
	struct server_core *core, const struct repo_unsigned *u, int64_t at_ms, const char *audit);

/* A signed commit that came back, and with what the server had made it. */
struct signature {
	struct buf commit;
	int64_t at_ms;
	char *audit;
};
/* False if the request has none, or one that was not offered since the server started. The caller
 * finishes *out. */
bool signature_take(struct signature *out, struct req *r);
void signature_finish(struct signature *s);

#endif
