/*
 * The life of one change: an agent proposes it (propose/), an operator reviews (approval/) and
 * approves it, it waits for its turn (queue/), and the server applies and verifies it and commits
 * the record to the ops repo (run/). The files here handle the requests that change a proposal's
 * state, freezes, and recovery after a crash.  Start reading at approval/approval.c, then
 * run/run.c; the states and the allowed moves between them are in model/proposal/proposal.h.
 */
#ifndef OPSDECK_SERVER_CHANGE_CHANGE_H
#define OPSDECK_SERVER_CHANGE_CHANGE_H

#include "server/state/core.h"

/* Copy a freeze from the ops repo to the store, which may be new or an older copy. Fails if the
 * store cannot be written. */
int change_restore_freeze(struct server_core *core, struct err *e) WARN_UNUSED;
/* Try again to store a freeze that was made while the disk was full. */
void change_save_freeze(struct server_core *core);

/*
 * Call once at startup, when store, repo and configuration are loaded. Resumes unfinished changes,
 * expires old proposals, and repeats both every minute.
 */
void changes_start(struct server_core *core);
/* Let the proposals wait again that expired only because the clock was ahead. */
void changes_reopen(struct server_core *core);
/* True if a running change reboots a host, which has not come back yet. */
bool changes_await_reboot(struct server_core *core);

#endif
