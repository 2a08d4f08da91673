/*
 * An update can pass its verification, and fail some minutes later. If a unit or container that it
 * has touched does so, its versions count as failed, and the problem names it for a revert.
 */
#ifndef OPSDECK_SERVER_CHANGE_RUN_LATE_FAILURES_H
#define OPSDECK_SERVER_CHANGE_RUN_LATE_FAILURES_H

struct proposal_row;
struct server_core;

/* A wave has ended. Drop what was recorded before it, except what late_failures_find needs. */
void late_failures_trim(struct proposal_row *row);
/* Call after a sweep, before the next change can start. Logs its errors. */
void late_failures_find(struct server_core *core);

#endif
