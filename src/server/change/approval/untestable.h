/* Finds the checks that cannot be compared before and after a change, so that its review says so.
 * All other checks are promised: without their result, the change does not start. */
#ifndef OPSDECK_SERVER_CHANGE_APPROVAL_UNTESTABLE_H
#define OPSDECK_SERVER_CHANGE_APPROVAL_UNTESTABLE_H

struct change;
struct review;
struct server_core;
struct snapshot;

/* Add a risk for each such check that has no result at present, and note it in the binding.
 * Do the same for a changed host, or an updated container, that no probe tests. */
void untestable_find(struct review *risks, struct change *c, struct server_core *core,
	const struct snapshot *snap);

#endif
