/*
 * Shared declarations for the steps of enrolment, which enrol.c calls in order. A step fails only
 * if the whole run must stop. A host that fails gets an error, and later steps skip that host.
 */
#ifndef OPSDECK_CLI_ENROL_STEPS_H
#define OPSDECK_CLI_ENROL_STEPS_H

#include <stddef.h>

#include "base/buf.h"
#include "base/err.h"
#include "cli/repo/clone.h"
#include "base/codec/doc.h"
#include "cli/enrol/own_ssh.h"
#include "cli/enrol/own_sudo.h"
#include "config/estate.h"

#define JUMP_ACCOUNT "opsdeck-jump" /* account for jump hosts where the server logs in as root */
#define CRON_DROP_IN "/etc/systemd/system/cron.service.d/zz-opsdeck.conf" /* by opsdeck-jobs */

struct client;
struct enrol_options;

struct enrol_host {
	char *name;
	bool implied;		  /* true if the host is enrolled only as another's jump host */
	struct machine *machine;  /* how ssh reaches the host; NULL for the bastion itself */
	const char *login;	  /* the operator's login on the host */
	char *origin;		  /* the address from which the host sees that login; or NULL */
	struct strs has;	  /* features detected on the host, such as "sudo" or "dropbear" */
	struct strs barred;	  /* opsdeck's accounts that sshd would keep out */
	struct strs cluster;	  /* the name of the host's Proxmox cluster, if any */
	struct strs corosync;	  /* the SHA-256 of that cluster's corosync.conf */
	struct strs lacks;	  /* missing programs that the runner needs */
	struct strs found_watch;  /* files and directories that could be watched */
	struct strs found_lines;  /* boundary lines that the host suggested */
	char *boundary;		  /* the planned boundary; NULL if the host gets no runner */
	struct strs found_paths;  /* paths that checks look for and that exist on the host */
	struct strs found_off;	  /* checks whose service is neither enabled nor running */
	struct doc *found_params; /* detected, untrusted params: {CHECK: {PARAM: VALUE}} */
	/* The paths of configuration that proxies mount, each "open", "closed" or "writable". */
	struct strmap found_mounted;
	struct strs found_private; /* those of their files whose text must stay out of git */
	/* For each backup program that is installed, a list of suggested entries; or NULL. */
	struct doc *repositories;
	struct doc *route;	  /* changes to the address, port and jump hosts in fleet.yml */
	struct doc *changes;	  /* all changes to the host in fleet.yml; NULL until planned */
	const struct host *host;  /* the host's parsed entry; valid until enrol_make_fleet */
	struct strs former_tags;  /* tags that the host had in earlier commits */
	struct strs former_watch; /* the same for the paths under `watch` */
	struct strs new_watch;	  /* what this enrolment adds to the paths of an enrolled host */
	bool has_shell;		  /* true if a server key can open a shell, bypassing the gate */
	bool logs_cron; /* true if the installation makes cron log the results of its jobs */
	struct strs notes;
	struct strs pending;   /* what the installation leaves for the operator to do */
	struct strs gaps;      /* what is not monitored on the host, and why */
	struct strs explained; /* checks already reported as unable to monitor something */
	struct err error;
};

struct enrol {
	const struct enrol_options *options;
	struct clone clone;
	struct own_ssh *ssh;
	struct own_sudo sudo;
	char *me;
	struct doc *server_keys; /* server's public keys; empty if the operator's are used */

	struct buf accepted_text, work_text, new_text; /* fleet.yml: accepted, on disk, planned */
	struct fleet *fleet;			       /* the planned fleet.yml, parsed */

	struct enrol_host **hosts;
	size_t host_count, host_cap;
};

/* hosts.c: open the clone, and read fleet.yml and the server's keys. Finish `en` in any case. */
int enrol_init(struct enrol *en, struct client *client, const struct enrol_options *options,
	struct err *e) WARN_UNUSED;
void enrol_finish(struct enrol *en);
/* Choose the hosts to enrol, and get their routes from ssh. */
int enrol_choose(struct enrol *en, struct err *e) WARN_UNUSED;
/* Build the new fleet.yml (en->new_text, en->fleet) from the hosts that have not failed. */
int enrol_make_fleet(struct enrol *en, struct err *e) WARN_UNUSED;
/* Step through the hosts that have not failed: start with *at = 0, until NULL. Borrowed. */
struct enrol_host *enrol_next(const struct enrol *en, size_t *at);
/* Return the named host (borrowed), or NULL if the host has failed or is not being enrolled. */
const struct enrol_host *enrol_find(const struct enrol *en, const char *name);
/* Group hosts by equal text: add `host` to the names that the map `texts` has under `text`. */
void enrol_group(struct doc *texts, const char *text, const char *host);

/* ERR_CONFLICT while a proposal for the host is open. A removal ignores undecided updates. */
int enrol_check_settled(const struct enrol_options *options, const char *host, bool is_removal,
	struct err *e) WARN_UNUSED;

/* Decide which host keys to trust, and test the operator's login on each host. */
int enrol_log_in(struct enrol *en, struct err *e) WARN_UNUSED;
/* Add to `out` each line of `text` that starts with `prefix`, without the prefix. */
void enrol_take_lines(struct strs *out, const struct buf *text, const char *prefix);
/* Send host keys to the server: of new or moved hosts if `new_hosts`, otherwise of the rest. */
int enrol_give_keys(struct enrol *en, bool new_hosts, struct err *e) WARN_UNUSED;

/* detect_software.c: test each check's detection paths and script on the host. */
void enrol_survey(struct enrol *en, struct enrol_host *h, bool sudo);
/* list_params.c: return a host's list param, including pending edits, as a map from names to
 * entries. Caller frees. */
struct doc *enrol_read_list(const struct enrol_host *h, const char *param);
/* Plan to store the non-null `entries` as that param. Also add `tag` to the host, or remove the tag
 * if the list is empty. Does nothing if the list is unchanged. */
void enrol_write_list(
	struct enrol_host *h, const char *param, const struct doc *entries, const char *tag);
/* declare_backups.c: ask for the host's backup repositories, and plan their entries and tags in
 * fleet.yml. With --yes, or without a terminal, declare none. */
void enrol_declare_repositories(const struct enrol *en, struct enrol_host *h);
/* True if the host will have a declared repository of restic or borg. */
bool enrol_has_repositories(const struct enrol_host *h);
/* plan.c: detect the software on the hosts, and plan each host's entry in fleet.yml. */
int enrol_plan(struct enrol *en, struct err *e) WARN_UNUSED;

/* Choose a host's boundary: the file in the operator's work tree, or else a new default. */
void enrol_plan_boundary(const struct enrol *en, struct enrol_host *h);
/* Plan the watched files of a newly enrolled host. Call this after enrol_plan_boundary. */
void enrol_plan_watch(const struct enrol *en, struct enrol_host *h);
/* If the operator enrols this host again by its name, extend its `watch`, which may be NULL, by
 * the Compose files that it has never watched. */
void enrol_watch_new_projects(
	const struct enrol *en, struct enrol_host *h, const struct doc *watch);
/* watch_mounted.c: then add what proxies mount, if `may_add`. Note what stays unwatched. */
void enrol_watch_mounted(const struct enrol *en, struct enrol_host *h, bool may_add);
/* Add fleet.yml and the boundaries that differ from the accepted commit: each path with its text.
 */
void enrol_changed_files(struct strmap *out, const struct enrol *en);
/* install.c: describe what would be installed on the hosts; return false if there is nothing. */
bool enrol_show_install(struct buf *out, struct enrol *en);
void enrol_install(struct enrol *en);
bool enrol_gets_gate(const struct enrol *en, const struct enrol_host *h);

/* server_logins.c: add the server's lines for authorized_keys, as "read", "apply" and "jump". */
void enrol_key_lines(struct strmap *out, const struct enrol *en, const struct enrol_host *h);
/* Run a script on the host with own_sudo_run. A failure is stored in h->error. */
int enrol_run_script(struct enrol *en, struct enrol_host *h, const char *script, bool as_root,
	struct buf *output);
/* Run an installation script, as root unless `sudo: none`. Printed notes go to h->pending. */
void enrol_change_host(struct enrol *en, struct enrol_host *h, const char *script);
/* Append the server's lines for root's shared authorized_keys on a Proxmox cluster. */
void enrol_root_lines(struct strs *out, const struct enrol *en);
/* List the Proxmox nodes that may share root's keys with `h` and where the server is root. */
void enrol_root_nodes(struct strs *out, const struct enrol *en, const struct enrol_host *h,
	const struct fleet *f);
/* Return {hosts}: the hosts being enrolled and the other nodes of their clusters. Caller frees. */
struct doc *enrol_affected(const struct enrol *en);
/* Append the script logins.sh and its input variables, except those for Proxmox clusters. */
void enrol_define_logins(struct buf *script, const struct enrol *en, const struct enrol_host *h);
void enrol_assign_list(struct buf *script, const char *name, const struct strs *v, const char *sep);
/* True if the login is one of opsdeck's dedicated accounts, not a person's or root. */
bool enrol_is_own_account(const struct enrol_host *h, const char *login);
/* Have the server test its logins, then remove the server's outdated authorized_keys lines. */
int enrol_settle_logins(struct enrol *en, struct err *e) WARN_UNUSED;

/* summary.c: append in a few lines what would be watched, and which rights would be given. */
void enrol_summarize_plan(struct buf *out, const struct enrol *en);
/* Print each host's enrolment result, and return the results in *out. Fails if any host failed. */
int enrol_report(struct doc **out, struct enrol *en, struct err *e) WARN_UNUSED;

/* commit.c: fail if the server would not commit the changed files. */
int enrol_check_commit(const struct enrol *en, struct err *e) WARN_UNUSED;
/* Write the changed files to the work tree, and have the server commit them. */
int enrol_commit(struct enrol *en, struct err *e) WARN_UNUSED;

#endif
