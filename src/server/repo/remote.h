/*
 * The remote that the ops repo shares with others: fetched before opsdeck commits, and pushed to
 * afterwards, never by force. git runs as a child process, so that no slow network can hold up the
 * server. New commits on the remote are incoming (incoming.h).
 */
#ifndef OPSDECK_SERVER_REPO_REMOTE_H
#define OPSDECK_SERVER_REPO_REMOTE_H

#include <stdint.h>

struct server_core;

/*
 * Called when the git fetch has ended: immediately if there is no remote or the last fetch is at
 * most max_age_ms old, else from the event loop. A failure is recorded in the store.
 */
typedef void remote_fn(void *arg);
void remote_fetch(struct server_core *core, int64_t max_age_ms, remote_fn *fn, void *arg);
/* Push the accepted commit, if the remote lacks it. */
void remote_push(struct server_core *core);
/* Fetch periodically, retry a failed push, and run git gc daily. Call every minute. */
void remote_upkeep(struct server_core *core);

#endif
