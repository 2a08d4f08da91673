/* Which changes may run at the same time, and which are stopped by the failure of another. */
#ifndef OPSDECK_SERVER_CHANGE_QUEUE_ORDER_H
#define OPSDECK_SERVER_CHANGE_QUEUE_ORDER_H

#include "server/change/state/state.h"

/* Updates start in this order. All other changes have the first rank, and keep their order. */
enum rank { RANK_FIRST, RANK_PACKAGES, RANK_REBOOT, RANK_BASTION };

/* What a change needs for itself while it runs. The names are those of hosts, or of things that
 * several hosts provide together, such as "the cluster". */
struct locks {
	const char *id;	       /* the proposal's id; borrowed from the change */
	struct strs changed;   /* the hosts that the change modifies or interrupts */
	struct strs exclusive; /* these, their teams, and the hosts that it tests */
	struct strs shared;    /* what must stay up for it, such as a jump host */
	struct strs versions;  /* see change_versions */
	bool runs_alone;
	enum rank rank;
};

void locks_make(struct locks *out, struct server_core *core, const struct change *c);
void locks_finish(struct locks *l);
bool locks_conflict(const struct locks *a, const struct locks *b);

/* The functions below return a reason, which the caller frees, or NULL. */

/* Say which change has failed since the review of `c` in a way that calls for a new decision. */
char *order_find_failure(struct server_core *core, const struct change *c, const struct locks *l);
/* Say why a change that nobody watches must wait: its host is broken, or the partner is. */
char *order_find_outage(struct server_core *core, const struct change *c, const struct locks *l);

#endif
