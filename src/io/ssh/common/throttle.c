#include "config.h"

#include "io/ssh/common/throttle.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/mem.h"
#include "base/strs.h"

#define LOGINS_MAX 4   /* maximum concurrent logins to one sshd, which allows 10 by default */
#define GROW_EVERY 16  /* number of successful logins after which more may run in parallel */
#define DROPS_MAX 4    /* give up after sshd drops this many connections without a reason */
#define BACKOFF_MS 150 /* reconnect delay; doubles with each dropped connection */

struct throttle {
	struct throttle *next;
	char *address;
	int port;
	int users, taken, limit;
	unsigned admitted;
};

void slot_init(struct slot *t, struct throttle **all, const char *address, int port)
{
	struct throttle *w = *all;

	while (w && (w->port != port || !str_eq(w->address, address)))
		w = w->next;
	if (!w) {
		w = xcalloc(1, sizeof *w);
		*w = (struct throttle){.next = *all,
			.address = xstrdup(address),
			.port = port,
			.limit = LOGINS_MAX};
		*all = w;
	}
	w->users++;
	*t = (struct slot){.throttle = w};
}

void slot_finish(struct slot *t, struct throttle **all)
{
	struct throttle *w = t->throttle;

	slot_end(t);
	if (--w->users)
		return;
	while (*all != w)
		all = &(*all)->next;
	*all = w->next;
	free(w->address);
	free(w);
}

bool slot_take(struct slot *t)
{
	if (!t->taken && t->throttle->taken < t->throttle->limit) {
		t->throttle->taken++;
		t->taken = true;
	}
	return t->taken;
}

bool slot_end(struct slot *t)
{
	if (!t->taken)
		return false;
	t->throttle->taken--;
	t->taken = false;
	return true;
}

void slot_admitted(struct slot *t)
{
	struct throttle *w = t->throttle;

	t->drops = 0;
	if (++w->admitted % GROW_EVERY == 0 && w->limit < LOGINS_MAX)
		w->limit++;
}

int64_t slot_dropped(struct slot *t, bool busy)
{
	struct throttle *w = t->throttle;
	unsigned char random;
	int64_t ms;

	w->limit = w->taken > 1 ? w->taken - 1 : 1;
	/* Reset the failure count if our own parallel logins may have overloaded sshd. */
	if (w->taken > 1 || t->admitted != w->admitted)
		t->drops = 0;
	t->admitted = w->admitted;
	if (t->drops < DROPS_MAX)
		t->drops++;
	if (t->drops == DROPS_MAX && !busy) {
		t->drops = 0;
		return -1;
	}
	/* Add jitter, so that the sessions do not all reconnect at the same time. */
	ms = (int64_t)BACKOFF_MS << (t->drops - 1);
	random_bytes(&random, 1);
	return ms + ms * random / 255;
}

bool throttle_says_busy(const char *text)
{
	/* Match both forms of sshd's "too busy" message, which changed in OpenSSH 9.8. */
	return strstr(text, "Exceeded MaxStartups") || strstr(text, "Not allowed at this time");
}
