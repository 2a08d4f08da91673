/*
 * If estate.key is lost and created again, the secret tokens in the references no longer match any
 * secret. This module remembers those tokens in the store, so that the affected references are
 * reported as needing adoption, and not as drift.
 */
#ifndef OPSDECK_SERVER_STATE_LOST_KEY_H
#define OPSDECK_SERVER_STATE_LOST_KEY_H

#include "base/err.h"

struct refs;
struct server_core;

/* Call lost_key_begin before a new redaction key is written, and lost_key_note_tokens for each
 * commit that comes into force. Both fail only if the store does. */
int lost_key_begin(struct server_core *core, struct err *e) WARN_UNUSED;
int lost_key_note_tokens(
	struct server_core *core, const struct refs *refs, struct err *e) WARN_UNUSED;
/* Concatenate the host's secret placeholders made with a lost key; NULL if none. Caller frees. */
char *lost_key_tokens(const struct server_core *core, const char *host);

#endif
