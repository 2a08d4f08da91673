/*
 * The state that is shown for a finding, a host, a pane and the estate. The store has what was last
 * seen; whoever shows it to a person or an agent first calls summary_update.
 */
#ifndef OPSDECK_MODEL_SUMMARY_H
#define OPSDECK_MODEL_SUMMARY_H

#include "model/snapshot.h"

/*
 * Rewrite a snapshot to say what is known at `now_ms`. A good result becomes unknown if it is stale
 * or its host or site does not answer; a bad one stays. No host, pane or estate is then better than
 * its worst part. It may be called again with a later time. Texts borrowed from findings become
 * invalid.
 */
void summary_update(struct snapshot *s, int64_t now_ms);
/* The same for a finding that was read by itself. */
void summary_update_finding(struct finding *f, const struct snapshot *s, int64_t now_ms);
/* True if a list of the finding's items would leave out something that is wrong, or be empty. */
bool summary_exceeds_items(const struct finding *f);

#endif
