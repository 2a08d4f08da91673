/* Updates references, so that a change does not show as drift. */
#ifndef OPSDECK_SERVER_CHANGE_RUN_UPDATE_REFERENCES_H
#define OPSDECK_SERVER_CHANGE_RUN_UPDATE_REFERENCES_H

#include "server/change/run/file_references.h"
#include "server/change/state/state.h"

/*
 * Build the reference updates that follow from the first `waves` groups of changed hosts. If
 * `with_own` is set, add the updates that the proposal lists explicitly. The caller finishes *out.
 */
void follow_references(struct proposal *out, struct server_core *core, const struct change *c,
	size_t waves, bool with_own);

/*
 * Run the checks whose references a change may update as a side effect. Before the change, the run
 * records the existing drift; afterwards, the differences that the change explains. `fn` is called
 * once, from the event loop. All pointers must stay valid until then.
 */
struct follow_spec {
	struct server_core *core;
	const struct proposal *plan, *wave;
	struct outcome *outcome;
	bool before;
	void (*fn)(void *arg);
	void *arg;
};

void follow_read(const struct follow_spec *spec);
/* True if the plan may automatically update this check's reference on that host. */
bool follow_concerns(const struct proposal *p, const char *host, const struct check *c);
/* Return the first line pattern that the proposal predicted but that did not appear, or NULL. */
const char *follow_missing(
	const struct server_core *core, const struct outcome *o, const struct verify *v);

/* True if a step stops this item of a check, or if the plan explains or announces one of the item's
 * `changes`. These are lines of the reference, as "+LINE" and "-LINE". */
bool follow_intends(const struct refs *refs, const struct proposal *plan, const char *host,
	const struct check *c, const char *item, const struct strs *changes);
/* True if the step stops a unit, container or project that a later step starts again. */
bool follow_is_started_again(const struct proposal *p, const struct step *s);
/* Return the plan's step that writes the reference "HOST/CHECK", or NULL. */
const struct step *follow_own_reference(const struct proposal *plan, const char *key);

/* Add the hosts whose references follow a file or path step: the step's own, or for a file of a
 * Proxmox cluster, the nodes that watch it. */
void follow_hosts(struct strs *out, struct server_core *core, const struct step *s);

#endif
