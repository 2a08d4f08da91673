/*
 * What waits for an operator's decision besides proposals: new commits in the ops repo, and host
 * keys. They are listed, reviewed and approved like proposals, under ids of their own.
 */
#ifndef OPSDECK_MODEL_PENDING_H
#define OPSDECK_MODEL_PENDING_H

#include "model/snapshot.h"

#define PENDING_COMMITS "commits"
#define PENDING_KEY "key:" /* followed by the name of a host */

/* The host in the id of a host key, inside `id`; NULL for any other id. */
const char *pending_key_host(const char *id);
/* True for the id of the commits or of a host key. */
bool pending_is_id(const char *id);
/* Nothing records the rejection of such an id. This constant says what to do instead. */
const char *pending_how_to_reject(const char *id);
/* Map the id of everything that waits to a title. A mirror of sites has none. */
void pending_list(struct strmap *out, const struct snapshot *s);

#endif
