/*
 * Computes the displayed state of findings, hosts, panes and the whole fleet. The store holds the
 * last results, however old, so call summary_update before showing them.
 */
#ifndef OPSDECK_MODEL_DISPLAYED_STATE_H
#define OPSDECK_MODEL_DISPLAYED_STATE_H

#include "model/snapshot.h"

/*
 * Update a snapshot to show what is known at `now_ms`. A good result becomes unknown if it is stale
 * or its host or site does not answer; a bad one stays. No host, pane or fleet is then better than
 * its worst part. It may be called again with a later time. Texts borrowed from findings become
 * invalid.
 */
void summary_update(struct snapshot *s, int64_t now_ms);
/* Like summary_update, for a finding that was loaded separately. */
void summary_update_finding(struct finding *f, const struct snapshot *s, int64_t now_ms);
/* True if the finding has no items, or has a problem that none of its items shows. */
bool summary_exceeds_items(const struct finding *f);

#endif
