/*
 * src/server/change/policy/ decides whether a proposal needs a typed word or two persons, or is
 * forbidden. It judges by policy.yml, by rules of our own, and by the boundaries; then it writes
 * the text that the operator reads and approves. Works on its arguments alone: no I/O. Read
 * policy.c next, then limits.c and review_lead.c.
 */
#ifndef OPSDECK_SERVER_CHANGE_POLICY_POLICY_H
#define OPSDECK_SERVER_CHANGE_POLICY_POLICY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "base/strs.h"
#include "model/fleet/host.h"
#include "model/proposal/change.h"
#include "model/proposal/proposal.h"
#include "model/proposal/review.h"
#include "model/proposal/target.h"
#include "model/snapshot.h"

/* What limits ask about a host. */
struct decide_host {
	const char *host;
	int64_t backup_age_ms; /* of the oldest of its backups; -1 = one is missing */
	bool in_cluster;
	bool is_out; /* it has no quorum, so that a repair cannot make things worse */
	int spare;   /* votes that its cluster can lose; -1 = no finding says */
	int votes;   /* its own */
};

struct doc;

struct decide_input {
	const struct proposal *p;
	const struct fleet *fleet;
	const struct policy *policy;
	const struct catalogue *catalogue;
	/* For each step, whether it restores a file to bytes, owner and mode of the accepted
	 * reference. May be NULL: none does. */
	const bool *restores;
	const char *runbook; /* the accepted text of the one that `p` names; or NULL */
	const char *proposer;
	const char *frozen; /* why nothing is applied at present; or NULL */
	int64_t now_ms;
	int week_minute; /* the local time, see model/fleet/hours.h */
	const struct decide_host *hosts;
	size_t host_count;
	const struct applied_change *applied; /* the changes of the last days */
	size_t applied_count;
};

/* The strictest of all that applies. Free with verdict_finish. */
void decide_verdict(struct verdict *out, const struct decide_input *in);

/* What the agent may do on a host: {host, summary, sections: [{title, lines}]}. It needs no `p`,
 * and no facts. Caller frees. */
struct doc *decide_rights(const struct decide_input *in, const struct host *h);

/* Why a keep_quorum limit refuses the plan, or NULL. Heap. */
char *decide_quorum(const struct decide_input *in);

/* Append the risks for quorum and backups, from the facts that the limits use. Needs only `p` and
 * `hosts`. */
void decide_risks(struct review *out, const struct decide_input *in);

/* ERR_REFUSED if the change is forbidden, or `typed` is not the text that the verdict requires. */
int decide_confirm(const struct verdict *v, const char *typed, struct err *e) WARN_UNUSED;

struct decide_review {
	const struct proposal *p;
	const struct redact *redact; /* for present contents */
	const char *plan;	     /* sha256 hex */
	const char *proposer;
	int64_t created_ms, expires_ms;
	const struct verdict *verdict;
	const struct target *targets;  /* one for each step */
	const struct strs *references; /* for each step: the present text in the ops repo, or "" */
	const struct doc *programs;    /* see server/change/state/programs.h; may be NULL */
	const struct fleet *fleet;     /* with the catalogue, for the times of verify entries */
	const struct catalogue *catalogue;
	const struct waves *waves;     /* from waves_make; may be NULL */
	const struct review *risks;    /* from decide_risks; may be NULL */
	const struct snapshot *snap;   /* may be NULL */
	const struct strs *fixes;      /* "HOST CHECK" of its findings that the change is for */
	const struct strs *notes;      /* from memory/; may be NULL */
	const struct strs *rejections; /* of the same steps or findings; may be NULL */
	const struct strs *warnings;   /* may be NULL */
};

/* Describe the whole change, with every line of every file. Ends with REVIEW_END. */
void decide_review(struct review *out, const struct decide_review *in);

#endif
