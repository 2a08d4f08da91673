/*
 * Limits the number of concurrent logins to one sshd. The limit shrinks when the sshd drops
 * connections (MaxStartups), and grows again as logins succeed.
 */
#ifndef OPSDECK_IO_SSH_COMMON_THROTTLE_H
#define OPSDECK_IO_SSH_COMMON_THROTTLE_H

#include <stdint.h>

struct throttle; /* the limit on concurrent logins to one sshd */

/* A session's claim to one of the concurrent logins that a throttle allows. */
struct slot {
	struct throttle *throttle;
	bool taken;
	int drops;	   /* number of connections in a row that sshd dropped */
	unsigned admitted; /* count of logins to the sshd when it last dropped our connection */
};

/* Attach a login slot to the limiter for this sshd. A missing limiter is added to `all`. */
void slot_init(struct slot *t, struct throttle **all, const char *address, int port);
void slot_finish(struct slot *t, struct throttle **all);

/* Claim one of the concurrent logins allowed to the sshd. False if the session must wait. */
bool slot_take(struct slot *t);
/* Release a login slot, so that another login can start. False if the slot was not held. */
bool slot_end(struct slot *t);
/* Record that the login worked. */
void slot_admitted(struct slot *t);
/* Record that the sshd dropped the connection before a key was offered; `busy` if it said that it
 * has too many connections. Returns the milliseconds until the next attempt, or -1 to give up. */
int64_t slot_dropped(struct slot *t, bool busy);
/* True if the text contains the message with which an overloaded sshd refuses a connection. */
bool throttle_says_busy(const char *text);

#endif
