/*
 * A change of several hosts goes to one host first, then to two, four and so on. Each such wave is
 * applied and verified before the next one starts. This module divides a plan into waves: no I/O.
 */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_WAVES_H
#define OPSDECK_SERVER_CHANGE_APPLY_WAVES_H

#include <stddef.h>

#include "model/proposal/change.h"
#include "model/proposal/proposal.h"
#include "model/proposal/target.h"

struct catalogue;

/* Add the waves of a plan to `out`, in the order in which the steps name the hosts. A host that has
 * a quorum check or guests, or is rebooted, is a wave by itself. A plan that goes back and forth
 * between hosts with different steps is a single wave, to preserve the order of the steps. */
void waves_make(struct waves *out, const struct proposal *p, const struct fleet *f,
	const struct catalogue *c);

/* True if the plan alternates between hosts with different steps, so that its order matters. */
bool waves_keep_order(const struct proposal *p);

/* The index of the wave that changes the host; the number of waves if none does. */
size_t waves_find(const struct waves *waves, const char *host);

/* Describe the waves, as in "web1, then web2 web3". The caller frees the result. */
char *waves_text(const struct waves *waves);

/* Some steps of a plan, in the form of a complete plan. The members borrow from the original. */
struct plan_part {
	struct proposal plan;
	struct target *targets; /* the reviewed state of each step's file or unit */
};

/* Extract the part of a plan for waves `from` to `to` - 1. The last wave includes the edits of the
 * ops repo. Every wave includes the verifications and rollback steps for unchanged hosts, and the
 * repeatable verifications of earlier waves. */
void plan_part_init(struct plan_part *out, const struct proposal *p, const struct target *targets,
	const struct waves *waves, size_t from, size_t to);
void plan_part_finish(struct plan_part *part);
/* The number of verify entries in all waves together. */
size_t waves_verify_count(const struct proposal *p, const struct waves *waves);

/* The state of a change once `done` waves have passed their verification. */
enum proposal_state waves_state(const struct waves *waves, size_t done);
/* True if the state means that the latest wave has passed its verification. */
bool waves_passed(enum proposal_state state);

/* Record in a change's outcome what happened on each host, such as "rolled back". */
void waves_report(struct outcome *o, const struct proposal *p, const struct waves *waves,
	enum proposal_state state);

#define TEAM_RESOLVERS "the resolvers"
/*
 * Add the names of the teams in which a host (may be NULL) stands in for others: the cluster, the
 * resolvers, and each group of exactly two. Findings name no cluster, so all clusters count as one.
 */
void host_add_teams(
	struct strs *out, const struct host *h, const struct fleet *f, const struct catalogue *c);

#endif
