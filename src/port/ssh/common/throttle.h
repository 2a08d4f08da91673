/*
 * How many logins one sshd gets at the same time. The number shrinks when the sshd drops
 * connections (MaxStartups), and grows again while it admits them.
 */
#ifndef OPSDECK_PORT_SSH_COMMON_THROTTLE_H
#define OPSDECK_PORT_SSH_COMMON_THROTTLE_H

#include <stdbool.h>
#include <stdint.h>

struct throttle; /* of one sshd */

/* One session's share of a width. */
struct turn {
	struct throttle *throttle;
	bool taken;
	int drops;	   /* in a row */
	unsigned admitted; /* the width's count of logins at the last drop */
};

/* Join the width of this sshd in `all`, a list that starts as NULL. */
void turn_init(struct turn *t, struct throttle **all, const char *address, int port);
void turn_finish(struct turn *t, struct throttle **all);

/* True if the session may connect now. */
bool turn_take(struct turn *t);
/* Give the turn back. False if it was not taken. */
bool turn_end(struct turn *t);
/* Record that the login worked. */
void turn_admitted(struct turn *t);
/* Record that the sshd dropped the connection before a key was offered; `busy` if it said that it
 * has too many connections. Returns the milliseconds until the next attempt, or -1 to give up. */
int64_t turn_dropped(struct turn *t, bool busy);
/* True if the text has what a busy sshd sends instead of its banner. */
bool throttle_says_busy(const char *text);

#endif
