/*
 * Which checks of which hosts the step from one estate to the next concerns: those that would ask
 * something else, ask in another way, or judge the same answer differently. References are not part
 * of an estate, and so not considered.
 */
#ifndef OPSDECK_CONFIG_AFFECTED_CHECKS_H
#define OPSDECK_CONFIG_AFFECTED_CHECKS_H

#include <stdbool.h>

struct check;
struct estate;
struct host;

struct concern {
	const struct estate *now;
	bool *checks;	 /* for each host of `now`, one for each of its checks */
	bool *unchanged; /* for each host: it has the same settings and checks as before */
	bool any_edited; /* a check was edited, added or removed */
};

/* `now` must outlive *out. */
void concern_find(struct concern *out, const struct estate *was, const struct estate *now);
void concern_finish(struct concern *c);
/* Both must be of `now`. May be true for a check that does not apply to the host. */
bool concern_has(const struct concern *c, const struct host *h, const struct check *check);

#endif
