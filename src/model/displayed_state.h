/*
 * Computes the displayed state of findings, hosts, panes and the whole fleet. The store holds the
 * last results, however old, so call summary_update before showing any state.
 */
#ifndef OPSDECK_MODEL_DISPLAYED_STATE_H
#define OPSDECK_MODEL_DISPLAYED_STATE_H

#include "model/snapshot.h"

/*
 * Recompute a snapshot's displayed states for the time `now_ms`. A good result becomes unknown if
 * it is stale or its host or site does not answer; bad results are kept. Each host and pane, and
 * the fleet, gets the worst state of its findings. Every call invalidates the strings borrowed from
 * findings.
 */
void summary_update(struct snapshot *s, int64_t now_ms);
/* Like summary_update, for a finding that was loaded separately. */
void summary_update_finding(struct finding *f, const struct snapshot *s, int64_t now_ms);
/* True if the finding has no items, or has a problem that none of its items shows. */
bool summary_exceeds_items(const struct finding *f);

#endif
