/*
 * An outage is one finding for a switch, hypervisor or jump host that is down; the finding's items
 * are the dependent hosts that are down too. An unmonitored device counts as down if several hosts
 * are behind it and all of them are down.
 *
 * Outages are derived for each snapshot, and are not stored. The hosts are still contacted in every
 * sweep, so a wrong dependency in fleet.yml hides no host that answers.
 */
#ifndef OPSDECK_MODEL_OUTAGE_H
#define OPSDECK_MODEL_OUTAGE_H

#include "model/snapshot.h"

/* The name of the outage in which no host answers, chosen not to clash with any host name. */
#define OUTAGE_BASTION "(all)"

/* Recompute s->outages and each host's `outage` from the hosts that are down. */
void outages_find(struct snapshot *s);
/* True if there are several remote hosts and none of them answers. */
bool outage_is_total(const struct snapshot *s);
/* If no remote host answers, the bastion itself may be offline, so replace all outages by one in
 * the state "unknown". Hosts that have never answered are not included. */
void outages_merge_total(struct snapshot *s);
/* The outage of this host or switch, or NULL. */
const struct finding *outage_named(const struct snapshot *s, const char *name);
/*
 * Return all findings. With `fold`, each outage replaces the findings that it explains. The caller
 * frees the array, which ends with NULL.
 */
const struct finding **outages_and_findings(const struct snapshot *s, bool fold);

#endif
