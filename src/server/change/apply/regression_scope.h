/*
 * Decides which checks on which hosts are compared before and after a change, whether or not the
 * proposer asked for that. The comparison itself is in run/regressions.c.
 */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_REGRESSION_SCOPE_H
#define OPSDECK_SERVER_CHANGE_APPLY_REGRESSION_SCOPE_H

#include "model/fleet/check.h"
#include "model/fleet/host.h"
#include "model/proposal/proposal.h"
#include "model/proposal/target.h"

struct finding;
struct refs;
struct snapshot;

#define CONTAINERS_CHECK "containers"

struct regression_scope {
	const struct proposal *plan;
	const struct fleet *fleet;
	const struct catalogue *catalogue;
	const struct refs *refs;     /* may be NULL */
	const struct snapshot *snap; /* may be NULL */
};

/* True if the host is a confirmed guest of a node that the plan reboots. `snap` may be NULL. */
bool reboots_node_of(const struct proposal *plan, const struct snapshot *snap, const char *host);
/* True if a step changes packages that only an operator may take away after the plan's reboot.
 * That applies to all but an `undoable` offered update that leaves the kernel unchanged. `targets`
 * has an entry for each step; if it is NULL, there is no exception. */
bool step_stays_after_reboot(
	const struct proposal *plan, const struct target *targets, size_t index);
/* True if that is so for any step. */
bool boots_new_packages(const struct proposal *plan, const struct target *targets);

/* Add the names of the checks to compare on a host: services, units, containers and DNS names if
 * the plan changes the host or reboots its node; votes and guests if it upgrades or reboots the
 * host; and services if the host's sites pass requests to a changed host. */
void regression_checks(
	struct strs *out, const struct regression_scope *scope, const struct host *h);
/* True if the check could read all that it needs. A worse state can hide the state "unknown", so
 * the finding must have its details. */
bool regression_can_compare(const struct finding *f);
/* True if only an operator may roll the plan back after a service has stopped working: the rollback
 * would change packages or run the proposer's own steps, or it would undo nothing. An offered
 * update is the exception if its target is `undoable`, since nobody may be watching. */
bool regression_needs_operator(const struct proposal *plan, const struct target *targets,
	const struct catalogue *catalogue);

#endif
