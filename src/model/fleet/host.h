/*
 * src/model/fleet/ says what a host, a check (check.h) and a step type (step_type.h) are, and
 * which files and commands are as good as root (as_root.h).
 *
 * This header has the fleet and its hosts, as fleet.yml describes them.
 */
#ifndef OPSDECK_MODEL_FLEET_HOST_H
#define OPSDECK_MODEL_FLEET_HOST_H

#include <stdbool.h>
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

/* In authorized_keys, the comment of a key of the server is this and the identity's name. */
#define KEY_COMMENT "opsdeck-"

/* What a host's logins may do with sudo. */
enum sudo_mode {
	SUDO_LINES, /* start the gate, once it is installed */
	SUDO_ALL,   /* everything, without a password: checks need no gate */
	SUDO_NONE,  /* nothing: checks that need root do not run */
};

/* The check that compares the watched files. Files that a change has written are watched from then
 * on: refs/HOST/files.watch lists them. */
#define WATCH_CHECK "files"
#define WATCH_LIST WATCH_CHECK ".watch"

#define RUNBOOK_DIR "runbooks"

#define BEHIND_MAX 16 /* links in a chain of `behind` */

/* How often a check runs on one host, if not as its check.yml says. */
struct interval {
	char *check;
	int64_t ms;
};

struct host {
	char *name;
	struct strs formerly; /* its earlier names, the latest last */
	char *address;	      /* "" for TRANSPORT_LOCAL */
	int port;
	enum transport_type transport;
	enum ssh_client client;
	struct hop *hops; /* jump hosts, starting with the nearest */
	size_t hop_count, hop_cap;
	char *key_name;	    /* NULL without hops; see host_key_name */
	struct strs tags;   /* `tags`, then `labels`: rules and filters match both */
	struct strs labels; /* those among them that choose no checks */
	struct strs groups;
	char *user[IDENTITY_COUNT];
	char *personal;	   /* the operator's own login; NULL = their user name */
	char *scratch_dir; /* TRANSPORT_LOCAL: directory where files change without sudo; or NULL */
	char *params;	   /* JSON object for {param} in argv and $params in checks */
	char *replay;	   /* TRANSPORT_REPLAY: directory with recorded samples */
	int64_t deadline_ms; /* for one sweep of the host */
	char *boundary;	     /* the text of boundary/NAME; NULL if there is none */
	struct strs
		watch; /* patterns of files and directories: its own, its groups', and WATCH_LIST */
	struct strs secret_files;   /* whose content is never shown or stored */
	struct strs without;	    /* checks not to run */
	struct strs off_by_default; /* the same, before its own `with` and `without` */
	struct interval *intervals; /* the last one for a check counts; see check_every_ms */
	size_t interval_count, interval_cap;
	bool not_enrolled; /* it was imported, and is left alone until its enrolment */
	bool usually_off;  /* it is no problem if it does not answer */
	bool own_account;  /* see host_is_own_account */
	enum sudo_mode sudo;
	struct strs found; /* the paths of the checks' `present` that exist there */
	bool has_found;	   /* false if fleet.yml does not say */
	char *behind; /* what it depends on: another host, or a name such as a switch's; or NULL */
};

struct fleet {
	char *estate;
	char *runbooks;	    /* a directory of runbooks in addition to RUNBOOK_DIR; or NULL */
	struct host *hosts; /* in the order of the file */
	size_t host_count, host_cap;
	struct host **by_name; /* see fleet_index; or NULL */
	struct strs groups;    /* sorted */
	int64_t sweep_every_ms;
	int64_t deadline_ms; /* default for hosts */
	int parallel;	     /* hosts to sweep at once */
};

void host_finish(struct host *h);
void fleet_free(struct fleet *f);
DEFINE_CLEANUP(struct fleet, fleet_free)
/* Make fleet_host fast. No host may be added afterwards. */
void fleet_index(struct fleet *f);
/*
 * The host's name in opsdeck's known_hosts. Behind a jump host this is ADDRESS/via/JUMP:PORT,
 * because private addresses repeat from one network to the next.
 */
const char *host_key_name(const struct host *h);
/* Give the hosts with TRANSPORT_LOCAL the logins under which their commands really run: `login`, or
 * with NULL those of the systemd unit. */
void fleet_set_local_logins(struct fleet *f, const char *login);
/* NULL if there is none. */
const struct host *fleet_host(const struct fleet *f, const char *name);
/* For these two, GROUP_ALL has every host, unless fleet.yml has a group of that name. */
#define GROUP_ALL "all"
bool fleet_has_group(const struct fleet *f, const char *group);
bool host_in_group(const struct fleet *f, const struct host *h, const char *group);
/* True if `path`, in the ops repo, is the reference of one of a host's secret files. */
bool fleet_reference_is_secret(const struct fleet *f, const char *path);
/* True if the host has the tag, and not just as a label. */
bool host_has_check_tag(const struct host *h, const char *tag);
/* Add all such tags. */
void host_check_tags(struct strs *out, const struct host *h);
/* False with `sudo: none`, and if both logins are root. */
bool host_uses_sudo(const struct host *h);
/* True if fleet.yml lists what was found on the host, and `path` is not among it. False for NULL.
 */
bool host_lacks(const struct host *h, const char *path);
/* True if the text can stand in `watch`: a clean absolute path of printable ASCII, in which * is
 * the only wildcard. */
bool watch_pattern_ok(const char *s);
/* Add the valid lines of a WATCH_LIST that `out` does not have yet. */
void watch_list_read(struct strs *out, const char *text, size_t n);
/* Append a WATCH_LIST: `old` (may be NULL) with or without the path. */
void watch_list_change(struct buf *out, const char *old, const char *path, bool watched);
/* True if one of the patterns matches the path, or a directory above it. */
bool watch_covers(const struct strs *patterns, const char *path);
/* True if the path lies below the host's scratch directory. */
bool host_in_scratch_dir(const struct host *h, const char *path);

/* True for this machine while the server runs on demand: then commands run under the server's own
 * account, and so does a copy of the runner in its state directory. */
bool host_is_own_account(const struct host *h);
/* True if proposals can change the host. */
bool host_has_runner(const struct host *h);

const char *transport_type_name(enum transport_type k);
const char *identity_name(enum identity id);
bool identity_parse(const char *s, enum identity *out);

#endif
