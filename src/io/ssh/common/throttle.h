/*
 * How many logins one sshd gets at the same time. The number shrinks when the sshd drops
 * connections (MaxStartups), and grows again while it admits them.
 */
#ifndef OPSDECK_IO_SSH_COMMON_THROTTLE_H
#define OPSDECK_IO_SSH_COMMON_THROTTLE_H

#include <stdbool.h>
#include <stdint.h>

struct throttle; /* the login limit of one sshd */

/* A session's claim to one of the concurrent logins that a throttle allows. */
struct slot {
	struct throttle *throttle;
	bool taken;
	int drops;	   /* consecutive dropped connections */
	unsigned admitted; /* the sshd's count of logins when it last dropped our connection */
};

/* Attach the slot to this sshd's throttle in the list `all`, creating it if needed. */
void slot_init(struct slot *t, struct throttle **all, const char *address, int port);
void slot_finish(struct slot *t, struct throttle **all);

/* True if the session may connect now. */
bool slot_take(struct slot *t);
/* Give the slot back. False if it was not taken. */
bool slot_end(struct slot *t);
/* Record that the login worked. */
void slot_admitted(struct slot *t);
/* Record that the sshd dropped the connection before a key was offered; `busy` if it said that it
 * has too many connections. Returns the milliseconds until the next attempt, or -1 to give up. */
int64_t slot_dropped(struct slot *t, bool busy);
/* True if the text has what a busy sshd sends instead of its banner. */
bool throttle_says_busy(const char *text);

#endif
