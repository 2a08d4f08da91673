/*
 * src/model/fleet/ defines hosts, checks (check.h) and step types (step_type.h), and decides which
 * files and commands can give root access (as_root.h).
 *
 * This header has the fleet and its hosts, as fleet.yml describes them.
 */
#ifndef OPSDECK_MODEL_FLEET_HOST_H
#define OPSDECK_MODEL_FLEET_HOST_H

#include <stddef.h>
#include <stdint.h>

#include "base/cleanup.h"
#include "base/strs.h"
#include "model/fleet/hop.h"

struct buf;

enum transport_type { TRANSPORT_SSH, TRANSPORT_LOCAL, TRANSPORT_REPLAY, TRANSPORT_TYPE_COUNT };

/* The SSH client for a host: libssh2, the installed ssh, or libssh2 where possible. */
enum ssh_client { SSH_CLIENT_AUTO, SSH_CLIENT_LIBSSH2, SSH_CLIENT_OPENSSH, SSH_CLIENT_COUNT };

/* The two SSH logins of a host. The gate decides what each may do. */
enum identity { IDENTITY_READ, IDENTITY_APPLY, IDENTITY_COUNT };

/* In authorized_keys, the server's keys have this comment, followed by "read" or "apply". */
#define KEY_COMMENT "opsdeck-"

/* The subject of the commit that renames a host. A revert finds such commits by it. */
#define HOST_RENAME_START "fleet: rename "
#define HOST_RENAME_SUBJECT HOST_RENAME_START "%s to %s"

/* What a host's logins may do with sudo. */
enum sudo_mode {
	SUDO_LINES, /* sudo may only start the gate */
	SUDO_ALL,   /* full sudo without a password: checks need no gate */
	SUDO_NONE,  /* no sudo: checks that need root do not run */
};

/* The name of the check that compares watched files with their references, and of the list in
 * refs/HOST/ that records each file written by a proposal. */
#define WATCH_CHECK "files"
#define WATCH_LIST WATCH_CHECK ".watch"

#define RUNBOOK_DIR "runbooks"

#define BEHIND_MAX 16 /* maximum length of a chain of hosts that depend on each other */

/* Overrides the interval of a check for one host. */
struct interval {
	char *check;
	int64_t ms;
};

struct host {
	char *name;
	struct strs formerly; /* the host's former names, oldest first */
	char *address;	      /* DNS name or IP address; "" for the local machine */
	int port;
	enum transport_type transport;
	enum ssh_client client;
	struct hop *hops; /* jump hosts, starting with the nearest */
	size_t hop_count, hop_cap;
	char *key_name;	    /* the host's name in known_hosts; NULL without jump hosts */
	struct strs tags;   /* the host's tags, followed by its labels */
	struct strs labels; /* user-defined names; unlike tags, they select no checks */
	struct strs groups;
	char *user[IDENTITY_COUNT];
	char *personal;	     /* the operator's own login on the host; NULL = the local user name */
	char *scratch_dir;   /* local host: directory that can be changed without sudo; or NULL */
	char *params;	     /* the host's parameters for checks, as a JSON object */
	char *replay;	     /* directory of recorded output, for a simulated host */
	int64_t deadline_ms; /* time limit for one sweep of the host */
	char *boundary;	     /* the text of boundary/NAME; NULL if there is none */
	struct strs watch; /* patterns of watched paths, from the host, its groups and WATCH_LIST */
	struct strs secret_files;   /* files whose content is never shown or stored */
	struct strs without;	    /* the checks that are disabled on this host */
	struct strs off_by_default; /* checks that fleet.yml's `defaults` disable for this host */
	struct interval *intervals; /* overrides of check intervals; the last match wins */
	size_t interval_count, interval_cap;
	bool not_enrolled; /* true if the host awaits enrolment, and so is not checked yet */
	bool usually_off;  /* true if the host may be unreachable without raising an alarm */
	bool own_account;  /* true if the host is local and commands run as the server's user */
	enum sudo_mode sudo;
	struct strs found; /* the paths that checks require and that exist on the host */
	bool has_found;	   /* true if fleet.yml records which required paths exist on the host */
	char *behind;	   /* the host or switch that this host depends on; or NULL */
	char *guest;	   /* the identity of the Proxmox guest that this host is; or NULL */
};

struct fleet {
	char *estate;
	char *runbooks;	    /* a directory of runbooks in addition to RUNBOOK_DIR; or NULL */
	struct host *hosts; /* all hosts, in the order of fleet.yml */
	size_t host_count, host_cap;
	struct host **by_name; /* the hosts sorted by name; NULL before fleet_index */
	struct strs groups;    /* all group names, sorted */
	int64_t sweep_every_ms;
	int64_t deadline_ms; /* default time limit for sweeping one host */
	int parallel;	     /* number of hosts to sweep in parallel */
};

void host_finish(struct host *h);
void fleet_free(struct fleet *f);
DEFINE_CLEANUP(struct fleet, fleet_free)
/* Build the index for finding hosts by name. No host may be added afterwards. */
void fleet_index(struct fleet *f);
/*
 * The host's name in opsdeck's known_hosts. Behind a jump host this is ADDRESS/via/JUMP:PORT,
 * because private addresses repeat from one network to the next.
 */
const char *host_key_name(const struct host *h);
/* Set the logins of local hosts to the accounts that really run their commands: `login`, or if that
 * is NULL, the accounts used by the systemd service. */
void fleet_set_local_logins(struct fleet *f, const char *login);
/* Find a host by name, or return NULL. */
const struct host *fleet_host(const struct fleet *f, const char *name);
/* This implicit group contains every host, unless fleet.yml defines a group of that name. */
#define GROUP_ALL "all"
bool fleet_has_group(const struct fleet *f, const char *group);
bool host_in_group(const struct fleet *f, const struct host *h, const char *group);
/* True if `path`, in the ops repo, is the reference copy of a host's secret file. */
bool fleet_reference_is_secret(const struct fleet *f, const char *path);
/* True if the host has this tag. Labels, which select no checks, do not count. */
bool host_has_check_tag(const struct host *h, const char *tag);
void host_check_tags(struct strs *out, const struct host *h);
/* False if the host has `sudo: none`, or if both of its logins are root. */
bool host_uses_sudo(const struct host *h);
/* True if fleet.yml shows that the path (may be NULL) was not found on the host. */
bool host_lacks(const struct host *h, const char *path);
/*
 * True if the text is valid in `watch`: a clean absolute path of printable ASCII, in which * is the
 * only wildcard.
 */
bool watch_pattern_ok(const char *s);
/* True if the text has the form CLUSTER/VMID/MAC. */
bool guest_identity_ok(const char *s);
/* Parse a list of watched paths, and add each valid line that `out` does not have yet. */
void watch_list_read(struct strs *out, const char *text, size_t n);
/* Append the text of the watch list `old` (may be NULL), with `path` added or removed. */
void watch_list_change(struct buf *out, const char *old, const char *path, bool watched);
/* True if any pattern matches the path or one of the path's parent directories. */
bool watch_covers(const struct strs *patterns, const char *path);
bool host_in_scratch_dir(const struct host *h, const char *path);

/* True if commands for this host run under the server's own account. That is the case for the local
 * machine if the server was started on demand instead of as a service. */
bool host_is_own_account(const struct host *h);
/* True if proposals can change the host. */
bool host_has_runner(const struct host *h);

const char *transport_type_name(enum transport_type k);
const char *identity_name(enum identity id);
bool identity_parse(const char *s, enum identity *out);

#endif
