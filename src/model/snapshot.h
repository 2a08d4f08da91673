/*
 * src/model/ holds the plain data that all other parts share. displayed_state.h decides the state
 * of a host, a pane and the fleet, and outage.h what is an outage.
 *
 * A snapshot is the state of the whole fleet at one moment, read from the store in one transaction.
 * The screen and the subcommands display snapshots.
 */
#ifndef OPSDECK_MODEL_SNAPSHOT_H
#define OPSDECK_MODEL_SNAPSHOT_H

#include <stddef.h>
#include <stdint.h>

#include "base/cleanup.h"
#include "base/strs.h"
#include "model/finding/finding.h"
#include "model/finding/silence.h"
#include "model/finding/values.h"
#include "model/fleet/check.h"
#include "model/proposal/proposal.h"

struct snap_host {
	char *name, *address, *transport;
	struct strs tags, groups;
	enum finding_state state; /* the worst state of the host's findings */
	bool checked;		  /* true if the host has been checked at least once */
	int64_t since_ms;	  /* when the host entered its current state */
	int64_t at_ms;		  /* time of the host's last successful sweep; 0 = never */
	char *error;		  /* why the host is unreachable; or NULL */
	size_t first_finding, finding_count; /* the host's range in snapshot.findings */
	char *behind;		      /* the host or switch that this host depends on; or NULL */
	const struct finding *down;   /* the finding that reports the host as down; or NULL */
	const struct finding *outage; /* the outage that includes this host; or NULL */
	char *identity;		      /* the guest that fleet.yml names for this host; or NULL */
	/* guests_find sets the next three members; see guests.h. */
	const struct guest *guest; /* the guest that the host is, or seems to be; or NULL */
	const char *doubt;	   /* why the host has no match, or that does not count; or NULL */
	struct value macs;	   /* what the host reports; set only if there are guests */
	/* snapshot_sum_host computes these from the host's findings: */
	/* When the host's worst finding (or else the host) entered its current state. */
	int64_t reason_ms;
	int64_t oldest_ms; /* time of the host's oldest check result; 0 = none */
	size_t suggestions;
};

struct snap_check {
	char *name, *title, *runbook;
	char *view, *steps, *params; /* copied from the check's definition; see struct check */
	struct columns columns;
	enum pane pane;
	unsigned roles;
	bool has_logs;
};

struct snap_proposal {
	char *id, *title, *proposer, *runbook, *plan; /* plan: the SHA-256 of the plan */
	enum proposal_state state;
	struct strs hosts;
	int64_t created_ms, expires_ms, moved_ms; /* moved_ms: time of the last state change */
	char *note;	  /* one line on why the proposal has a problem or is waiting; or NULL */
	char *commit;	  /* id of the git commit that records the change; or NULL */
	bool question;	  /* true for an agent's request for information; the plan hash is random */
	bool rolled_back; /* true if a step of the change is known to have been undone */
	bool cancelled;	  /* true if an operator has taken the last approval back */
	/* The change was applied, but is not recorded in git yet. Set only in snapshots. */
	bool unrecorded;
	/* The remaining members are set only when a snapshot is loaded (store/changes/topic.h). */
	bool revertible; /* true if a revert would undo anything on a host */
	bool blocked;	 /* true if its last review has failed, for the reason in `note` */
	char *agent;
	struct strs findings; /* the findings that a pending proposal is about */
	struct strs left_out; /* the packages that an operator has left out of an update */
	char *left_out_of;    /* the check that has offered these; or NULL */
};

/* Return a proposal's state for display, such as "failed (rolled back)", as a static string. */
const char *proposal_status(const struct snap_proposal *p);
void snap_proposal_finish(struct snap_proposal *p);
void snap_proposals_free(struct snap_proposal *p, size_t n);

/* A change whose commands began to run, whether or not it succeeded. */
struct applied_change {
	char *id;
	int64_t at_ms;
	struct strs hosts;
};
void applied_changes_free(struct applied_change *c, size_t n);

struct snap_sweep {
	int64_t started_ms, ended_ms; /* ended_ms is 0 while the sweep runs */
	int hosts_total, hosts_done;
	int64_t next_ms;       /* start of the next sweep; 0 = none planned */
	int64_t last_ended_ms; /* end of the last complete sweep; 0 = none */
	int64_t every_ms;      /* time between sweeps; 0 if not stored */
};

/* One bastion in a combined view of several bastions (store/sites/mirror.h). */
struct snap_site {
	char *name;
	bool own;	  /* true if the entry describes the local bastion */
	int64_t swept_ms; /* time of the last sweep received from that bastion; 0 = none */
	int64_t every_ms;
	char *problem; /* an error reported for that bastion's server; or NULL */
};

#define MOVED_PARAM "opsdeck_moved" /* also its key in the store; see server/change/run/moved.h */

struct snapshot {
	int64_t seq;	   /* sequence number of the store's last update */
	int64_t fleet_seq; /* sequence number of the last change to hosts or checks */
	char *estate;
	char *repo, *branch, *accepted; /* the ops repo's path, branch and accepted commit id */
	int incoming;		 /* number of paths changed by commits that are not accepted yet */
	bool incoming_rewritten; /* true if the branch no longer contains the accepted commit */
	int edits;		 /* number of files with uncommitted changes in the ops repo */
	bool agent_separated;	 /* true if the AI agent has its own Unix account */
	bool agent_seen;
	bool no_channel;     /* true if serve.yml configures no way to send notifications */
	bool on_demand;	     /* true if the server sweeps only while clients are connected */
	char *server_error;  /* the server's current error, such as an invalid fleet.yml; or NULL */
	char *frozen;	     /* who froze all changes, and why; or NULL */
	char *auto_stopped;  /* why automatic changes are suspended; or NULL */
	int64_t unpushed_ms; /* since when the ops repo could not be pushed; 0: all is pushed */
	char *remote_error;  /* why pushing the ops repo failed; or NULL */
	char *exposed;	     /* the notice that git's history may have passwords; or NULL */
	char *channel_error; /* which channels cannot deliver, and why; or NULL */
	char *moved;	     /* the JSON of MOVED_PARAM; or NULL */
	struct snap_sweep sweep;
	bool mirror; /* true if several bastions are shown; names then begin with "SITE/" */
	struct snap_site *sites; /* the bastions of a multi-site view, sorted by name */
	size_t site_count, site_cap;
	size_t silences[SILENCE_TYPE_COUNT]; /* number of active silences of each type */
	struct snap_host *hosts;	     /* all hosts, in the order of fleet.yml */
	size_t host_count, host_cap;
	struct snap_host **by_name; /* index of the hosts, built by snapshot_index; or NULL */
	/* The number of hosts, at the end of the array, whose details are not loaded yet. */
	size_t hosts_pending;
	/* The number of hosts in each state. A host counts as ok only once it is loaded. */
	size_t states[FINDING_STATE_COUNT];
	int64_t oldest_ms;	  /* time of the oldest check result on any host; 0 = none */
	size_t suggestions;	  /* number of suggestions on all hosts */
	struct finding *findings; /* all findings, sorted by host, then check name */
	size_t finding_count, finding_cap;
	const struct snap_check **check_of; /* the check of each finding; NULL if unknown */
	struct finding *outages; /* groups of hosts that are down together; see outage.h */
	size_t outage_count;
	struct guest *guests; /* the guests of all Proxmox nodes; see guests.h */
	size_t guest_count, guest_cap;
	struct snap_check *checks;
	size_t check_count, check_cap;
	struct snap_proposal *proposals; /* the proposals: waiting ones first, then newest first */
	size_t proposal_count, proposal_cap;
	size_t proposals_omitted; /* the number of older, finished proposals that are left out */
	int64_t proposal_kept;	  /* the number of a proposal that is never left out; or 0 */
	/* The overall state and that of each pane, set by summary_update. */
	enum finding_state state, pane_states[PANE_COUNT];
};

void snapshot_free(struct snapshot *s);
DEFINE_CLEANUP(struct snapshot, snapshot_free)
/* Move hosts, findings and checks into an empty snapshot. The caller must recompute outages. */
void snapshot_move_fleet(struct snapshot *to, struct snapshot *from);
/* Build the index for finding hosts by name. The array of hosts must not move afterwards. */
void snapshot_index(struct snapshot *s);
/* True if the host (may be NULL) is down, and an exception or `usually_off` allows that. */
bool snapshot_is_off(const struct snapshot *s, const struct snap_host *h);
/* Return the host to which a change has moved or recovered this project, or NULL. Caller frees. */
char *snapshot_moved_to(const struct snapshot *s, const char *host, const char *directory);
/* Recompute the totals of one host's findings, or the totals of the whole fleet. */
void snapshot_sum_host(const struct snapshot *s, struct snap_host *h);
void snapshot_sum(struct snapshot *s);
/* True if the host's findings have been loaded into the snapshot. */
bool snapshot_has_findings(const struct snapshot *s, const struct snap_host *h);
/*
 * Detect stalled monitoring: if no sweep has ended and no host has answered for three sweep
 * intervals, return the time of the last activity. Return 0 otherwise, and for a multi-site view.
 */
int64_t snapshot_silent_since(const struct snapshot *s, int64_t now_ms);
/* True if a bastion (`site`, may be NULL) has reported no sweep for three sweep intervals, or the
 * clock was set back by as much. */
bool snap_site_is_silent(const struct snap_site *site, int64_t now_ms);
/* Return the next time at which some bastion's sweep report becomes overdue; or INT64_MAX. */
int64_t snapshot_next_silence(const struct snapshot *s, int64_t after_ms);
/* Find a bastion of a combined view by "SITE" or "SITE/NAME", or return NULL. */
const struct snap_site *snapshot_site(const struct snapshot *s, const char *name);
/* These lookups return NULL if nothing matches. */
const struct snap_host *snapshot_host(const struct snapshot *s, const char *name);
const struct finding *snapshot_finding(
	const struct snapshot *s, const char *host, const char *check);
/*
 * Return the finding that explains the host's state: the newest finding in that state. For an
 * unreachable host, return the finding of the check "reachable".
 */
const struct finding *snapshot_reason(const struct snapshot *s, const struct snap_host *h);
/* The host's first finding with this condition, or NULL. */
const struct finding *snapshot_condition(
	const struct snapshot *s, const struct snap_host *h, enum finding_condition c);
/* List the hosts whose enrolment is out of date. */
void snapshot_outdated_hosts(struct strs *names, const struct snapshot *s);
const struct snap_check *snapshot_check(const struct snapshot *s, const char *name);
bool snapshot_has_role(const struct snapshot *s, const char *check, enum check_role role);
/* True if the host has a finding of a check with one of these roles. */
bool snapshot_host_has_role(const struct snapshot *s, const char *host, unsigned roles);
/* Return the finding with the host's votes, or NULL. Of several, it has the fewest to spare. */
const struct finding *snapshot_voter(const struct snapshot *s, const char *host);
const struct snap_proposal *snapshot_proposal(const struct snapshot *s, const char *id);
/* Return the committed change soon after which a problem began, or NULL. `f` may be NULL. */
const struct snap_proposal *snapshot_change_before(
	const struct snapshot *s, const struct finding *f);
enum pane snapshot_pane(const struct snapshot *s, size_t finding);

/* A finding's change of state, for history and log. */
struct transition {
	int64_t id; /* sequence number of the state change in the store */
	int64_t at_ms;
	char *host, *check;
	enum finding_state from, to;
	char *summary;
	char *cause; /* why the state changed: "P-12 applied", "dpkg", ...; or NULL */
};
void transition_finish(struct transition *t);
void transitions_free(struct transition *t, size_t n);

struct audit_row {
	int64_t seq, at_ms;
	char *who;
	long uid;
	char *role, *request, *subject; /* a request's subject is e.g. a proposal id or a host */
	bool allowed;
	char *detail; /* further details as JSON */
	char *hash;   /* hash of this audit entry and the previous entry's hash */
};
void audit_rows_free(struct audit_row *r, size_t n);

/* One executed step of a change. */
struct step_run {
	int index;
	char *phase; /* the step's phase: "apply", "verify" or "rollback" */
	char *host;
	char *title; /* what the step does, such as "put /etc/sudoers.d/luna" */
	char *state; /* the step's state: "running", "ok", "failed" or "skipped" */
	int exit_status;
	int64_t started_ms, ended_ms;
	char *output; /* the step's output, redacted and safe to show */
	char *held;   /* the output that only operators may see, never stored; or NULL */
	bool routine; /* true for a test whose success is no news */
};
/* The end of the notice that replaces a step's output if only operators may see that output. */
#define STEP_HELD " of output, for operators only)"
void step_run_finish(struct step_run *r);
/* Restrict a step's output to operators. Others see only the text `verdict` and a line count. */
void step_run_hold(struct step_run *r, const char *verdict);
void step_runs_free(struct step_run *r, size_t n);

#endif
