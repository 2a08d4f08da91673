/*
 * The tokens that were in the references when the estate's key was made. Another key wrote them, so
 * they match no secret any more. They are noted in the store, so that such a reference needs an
 * adoption, and is not drift.
 */
#ifndef OPSDECK_SERVER_STATE_LOST_KEY_H
#define OPSDECK_SERVER_STATE_LOST_KEY_H

#include "base/err.h"

struct refs;
struct server_core;

/* Call this before a new key is written, and then the next for each commit that comes into force.
 * Both fail only if the store does. */
int lost_key_begin(struct server_core *core, struct err *e) WARN_UNUSED;
int lost_key_note_tokens(
	struct server_core *core, const struct refs *refs, struct err *e) WARN_UNUSED;
/* Those that the host's references still have, one after the other; NULL if none. Caller frees. */
char *lost_key_tokens(const struct server_core *core, const char *host);

#endif
