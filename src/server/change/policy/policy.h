/*
 * src/server/change/policy/ decides whether a proposal needs a typed word or two persons, or is
 * forbidden. The code judges by policy.yml, by built-in rules, and by the boundaries, and then
 * writes the text that the operator reads and approves. There is no I/O. Read policy.c next, then
 * limits.c and review_summary.c.
 */
#ifndef OPSDECK_SERVER_CHANGE_POLICY_POLICY_H
#define OPSDECK_SERVER_CHANGE_POLICY_POLICY_H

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

struct doc;

/* The facts about a host that the limits in policy.yml need. */
struct decide_host {
	const char *host;
	int64_t backup_age_ms; /* age of the oldest backup; -1 if a backup is missing */
	struct doc *coverage;  /* the facts of the check backup-coverage; or NULL */
	bool in_cluster;
	bool is_out; /* true if the host has already lost quorum, so a repair cannot do harm */
	int spare;   /* number of votes that the cluster can lose; -1 if unknown */
	int votes;   /* the host's own quorum votes */
};

struct decide_input {
	const struct proposal *p;
	const struct fleet *fleet;
	const struct policy *policy;
	const struct catalogue *catalogue;
	/* For each step, whether it restores a file's content, owner and mode to the accepted
	 * reference. NULL means that no step does. */
	const bool *restores;
	const struct target *targets; /* what the review has found for each step; or NULL */
	const char *runbook;	      /* accepted text of the proposal's runbook; or NULL */
	const char *proposer;
	const char *frozen; /* why changes are frozen; or NULL */
	bool has_begun;	    /* true between two waves; of the limits, only the windows count then */
	int64_t now_ms;
	int week_minute; /* local time as a minute of the week; see model/fleet/hours.h */
	const struct decide_host *hosts;
	size_t host_count;
	const struct applied_change *applied; /* recent changes, for the policy's limits */
	size_t applied_count;
	const struct snapshot *snap; /* the current findings; may be NULL */
	const char *own_macs; /* the bastion's MAC addresses, separated by blanks; may be NULL */
};

/* Compute the strictest verdict of all rules and limits. Free it with verdict_finish. */
void decide_verdict(struct verdict *out, const struct decide_input *in);

/*
 * Describe what the agent may do on a host, as {host, summary, sections: [{title, lines}]}. in->p,
 * in->hosts and in->applied are not used. The caller frees the result.
 */
struct doc *decide_rights(const struct decide_input *in, const struct host *h);

/* Why a keep_quorum limit refuses the plan, or NULL. The caller frees the result. */
char *decide_quorum(const struct decide_input *in);
/* True if a step reboots the bastion or its node. */
bool decide_reboots_bastion(const struct decide_input *in);
/* True if it does that, or changes the bastion in another way. */
bool decide_changes_bastion(const struct decide_input *in);
/* Add the hosts that are down at some time during the plan. */
void decide_losses(struct strs *down, const struct decide_input *in);
/* Return the finding of the host's resolver, or NULL. */
const struct finding *decide_resolver_of(const struct snapshot *s, const char *host);
/* Add the quorum devices that the plan stops, and the hosts that are down at the same time. */
void decide_device_losses(struct strs *down, const struct decide_input *in);

/* Append the risks for quorum, other hosts and data to a review. The policy is not used. */
void decide_risks(struct review *out, const struct decide_input *in);

/* ERR_REFUSED if the change is forbidden, or `typed` is not the text that the verdict requires. */
int decide_confirm(const struct verdict *v, const char *typed, struct err *e) WARN_UNUSED;

struct decide_review {
	const struct proposal *p;
	const struct redact *redact; /* hides secrets in the current contents of files */
	const char *plan;	     /* the plan's SHA-256, in hex */
	const char *proposer;
	int64_t created_ms, expires_ms;
	const struct verdict *verdict;
	const struct target *targets;  /* the current state of each step's file or unit */
	const struct strs *references; /* current text of each step's ops repo file, or "" */
	const struct doc *programs;    /* fingerprints of the programs to run; may be NULL */
	const struct fleet *fleet;
	const struct catalogue *catalogue;
	const struct refs *refs;       /* the references of all hosts; may be NULL */
	const struct waves *waves;     /* the order in which hosts are changed; may be NULL */
	const struct review *risks;    /* quorum and backup risks; may be NULL */
	const struct review *details;  /* further details; may be NULL */
	const struct snapshot *snap;   /* the current findings; may be NULL */
	const struct strs *fixes;      /* "HOST CHECK" of each finding that the change should fix */
	const struct strs *notes;      /* notes from memory/ in the ops repo; may be NULL */
	const struct strs *rejections; /* earlier rejections of similar proposals; may be NULL */
	const struct strs *warnings;   /* warnings about drift; may be NULL */
};

/* Describe the whole change, with every line of every file. Ends with REVIEW_END. */
void decide_review(struct review *out, const struct decide_review *in);

#endif
