/*
 * src/model/fleet/ says what a host and a check (check.h) are, and which files and commands are as
 * good as root (as_root.h).
 *
 * This header has the fleet and its hosts, as fleet.yml describes them, and the commands that
 * change a managed file.
 */
#ifndef OPSDECK_MODEL_FLEET_HOST_H
#define OPSDECK_MODEL_FLEET_HOST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/cleanup.h"
#include "base/strs.h"
#include "model/fleet/hop.h"

enum transport_kind { TRANSPORT_SSH, TRANSPORT_LOCAL, TRANSPORT_REPLAY, TRANSPORT_KIND_COUNT };

/* The SSH client for a host: libssh2, the installed ssh, or libssh2 where possible. */
enum ssh_client { SSH_CLIENT_AUTO, SSH_CLIENT_LIBSSH2, SSH_CLIENT_OPENSSH, SSH_CLIENT_COUNT };

/* The two SSH logins of a host. The host's sudoers reference says what each may do. */
enum identity { IDENTITY_READ, IDENTITY_APPLY, IDENTITY_COUNT };

/* What a host's logins may do with sudo. */
enum sudo_mode {
	SUDO_LINES, /* what opsdeck's sudoers file allows, once it is installed */
	SUDO_ALL,   /* everything, without a password: no file is needed */
	SUDO_NONE,  /* nothing: checks that need root do not run */
};

/* A file that opsdeck may replace on a host, or a folder from which it may remove any file.
 * `opsdeck host sudoers` prints the permissions for it. */
struct managed {
	char *path;	     /* of a folder: DIR followed by a slash and an asterisk */
	char *owner, *group; /* names or numbers */
	unsigned mode;
	bool secret; /* never show or store the content */
	char *check; /* verifies a change; NULL = verify by reading the file back */
};

/* A service that opsdeck may restart or reload. */
struct managed_service {
	char *unit;
	bool restart, reload;
};

#define BEHIND_MAX 16 /* links in a chain of `behind` */

struct host {
	char *name;
	char *address; /* "" for TRANSPORT_LOCAL */
	int port;
	enum transport_kind transport;
	enum ssh_client client;
	struct hop *hops; /* jump hosts, starting with the nearest */
	size_t hop_count, hop_cap;
	char *key_name;	    /* NULL without hops; see host_key_name */
	struct strs tags;   /* `tags`, then `labels`: rules and filters match both */
	struct strs labels; /* those among them that choose no checks */
	struct strs groups;
	char *user[IDENTITY_COUNT];
	char *personal;	     /* the login for personal plans; NULL = the approver's user name */
	char *scratch_dir;   /* TRANSPORT_LOCAL: folder where files change without sudo; or NULL */
	char *params;	     /* JSON object for {param} in argv and $params in checks */
	char *replay;	     /* TRANSPORT_REPLAY: folder with recorded samples */
	int64_t deadline_ms; /* for one sweep of the host */
	struct managed *managed;
	size_t managed_count, managed_cap;
	struct managed_service *services;
	size_t service_count, service_cap;
	struct strs packages; /* that opsdeck may upgrade */
	struct strs without;  /* checks not to run */
	enum sudo_mode sudo;
	bool own_login;	   /* in a copy for one plan: the apply login is the operator's own */
	struct strs found; /* the paths of the checks' `present` that exist there */
	bool has_found;	   /* false if fleet.yml does not say */
	char *behind; /* what it depends on: another host, or a name such as a switch's; or NULL */
};

struct fleet {
	char *estate;
	struct host *hosts; /* in the order of the file */
	size_t host_count, host_cap;
	struct host **by_name; /* see fleet_index; or NULL */
	struct strs groups;    /* sorted */
	int64_t sweep_every_ms;
	int64_t deadline_ms; /* default for hosts */
	int width;	     /* hosts to sweep at once */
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
/* These return NULL if there is none. */
const struct host *fleet_host(const struct fleet *f, const char *name);
const struct managed *host_managed(const struct host *h, const char *path);
/* True if `path`, in the ops repo, is the reference of a file that is managed as secret. */
bool fleet_reference_is_secret(const struct fleet *f, const char *path);
/* The managed folder that holds the path. */
const struct managed *host_managed_folder(const struct host *h, const char *path);
bool managed_is_folder(const struct managed *m);
const struct managed_service *host_service(const struct host *h, const char *unit);
/* True if the host has the tag, and not just as a label. */
bool host_has_check_tag(const struct host *h, const char *tag);
/* Add all such tags. */
void host_check_tags(struct strs *out, const struct host *h);
/* False with `sudo: none`, and if both logins are root. */
bool host_uses_sudo(const struct host *h);
/* True if fleet.yml lists what was found on the host, and `path` is not among it. False for NULL.
 */
bool host_lacks(const struct host *h, const char *path);
/* True if the path lies below the host's scratch directory. */
bool host_in_scratch_dir(const struct host *h, const char *path);

/* The steps of replacing DIR/NAME. Sudoers permits exactly the argv of managed_argv. NEW is
 * DIR/.NAME.opsdeck, the new file; WAS is DIR/.NAME.was, the old one. */
enum managed_act {
	MANAGED_READ, /* tar ... -C / . etc etc/NAME: the folders above it too, without content */
	MANAGED_PUT,  /* install -o OWNER -g GROUP -m MODE -T /dev/stdin NEW */
	MANAGED_SUM_NEW,  /* sha256sum NEW */
	MANAGED_ATTRS,	  /* cp --attributes-only --preserve=mode,xattr PATH NEW */
	MANAGED_KEEP,	  /* ln -T PATH WAS */
	MANAGED_SWAP,	  /* mv -T NEW PATH */
	MANAGED_SUM_WAS,  /* sha256sum WAS */
	MANAGED_ROLLBACK, /* mv -T WAS PATH */
	MANAGED_RM,	  /* rm -f PATH */
	MANAGED_RM_NEW,	  /* rm -f NEW */
	MANAGED_RM_WAS,	  /* rm -f WAS */
	/* For managed folders only; these get names, or an archive, on stdin. */
	MANAGED_TAKE, /* tar --remove-files ... -C DIR -T - -cf -: print files, and remove them */
	MANAGED_GIVE_BACK, /* tar --keep-old-files ... -C DIR -xpf - */
	MANAGED_ACT_COUNT
};
/* `out` stays empty if a managed folder, or file, has no such act. A relative path is read with its
 * own folder alone. */
void managed_argv(struct strs *out, const struct managed *m, enum managed_act act);
/* IDENTITY_READ may only read files that are not secret. */
enum identity managed_identity(const struct managed *m, enum managed_act act);
/* `verb` is "restart" or "reload". */
void service_argv(struct strs *out, const char *unit, const char *verb);

const char *transport_kind_name(enum transport_kind k);
const char *identity_name(enum identity id);
bool identity_parse(const char *s, enum identity *out);

#endif
