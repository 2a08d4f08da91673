/*
 * What the steps of enrolment share; enrol.c calls them in order.
 *
 * These fail only if the whole run must stop. A host that fails gets an error, and later steps skip
 * it.
 */
#ifndef OPSDECK_ENROL_STEPS_H
#define OPSDECK_ENROL_STEPS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/buf.h"
#include "base/err.h"
#include "codec/doc.h"
#include "enrol/own_ssh.h"
#include "estate/estate.h"
#include "port/repo/repo.h"
#include "sweep/scan.h"

struct client;
struct enrol_options;

struct enrol_host {
	char *name;
	bool implied;		 /* not asked for: others are behind it */
	struct machine *machine; /* NULL for this machine */
	const char *login;	 /* the operator's login on the host */
	bool has_sudo, has_accounts;
	struct strs lacks;	 /* programs that the runner needs */
	struct strs found_watch; /* files and folders that could be watched */
	struct strs found_lines; /* for a new boundary: what could be allowed there */
	char *boundary;		 /* the text that it will have; NULL if it gets no runner */
	bool try_all;		 /* the installer finds out whether `sudo: all` holds */
	struct scan_host scan;
	struct doc *route;	 /* the changes to fleet.yml that lead to the host */
	struct doc *changes;	 /* all changes to its entry; NULL until they are planned */
	const struct host *host; /* its entry in `fleet`; valid until enrol_make_fleet */
	struct strs former_tags; /* in any commit since it joined the fleet */
	struct strs notes;
	struct err error;
};

struct enrol {
	const struct enrol_options *options;
	struct client *client; /* borrowed */
	struct own_ssh *ssh;
	char *me;
	struct doc *server;	 /* the answer to `info` */
	struct doc *server_keys; /* public keys by identity; empty if it uses the operator's */

	char *dir; /* the operator's work tree */
	struct repo *repo;
	struct repo_head head; /* the accepted commit */
	struct estate *accepted;
	struct buf accepted_text, work_text, new_text; /* of fleet.yml */
	struct fleet *fleet;			       /* read from new_text */

	struct enrol_host **hosts;
	size_t host_count, host_cap;
};

/* hosts.c: choose the hosts, and ask ssh for the way to them. */
int enrol_choose(struct enrol *en, struct err *e) WARN_UNUSED;
/* Make new_text and fleet from the changes of the hosts that have not failed. */
int enrol_make_fleet(struct enrol *en, struct err *e) WARN_UNUSED;
/* Step through the hosts that have not failed: start with *at = 0, until NULL. Borrowed. */
struct enrol_host *enrol_next(const struct enrol *en, size_t *at);
/* To show equal texts once: `texts` maps each text to the names of the hosts that have it. */
void enrol_group(struct doc *texts, const char *text, const char *host);

/* login.c: settle the host keys, and try the logins. */
int enrol_log_in(struct enrol *en, struct err *e) WARN_UNUSED;
/* Hand the server the keys of the hosts that are new in the fleet, or of the others. */
int enrol_give_keys(struct enrol *en, bool new_hosts, struct err *e) WARN_UNUSED;

/* plan.c: look at what the hosts run, and plan their entries in fleet.yml. */
int enrol_plan(struct enrol *en, struct err *e) WARN_UNUSED;

/* boundary.c: give a host the boundary of the work tree, or a new one. */
void enrol_plan_boundary(const struct enrol *en, struct enrol_host *h);
/* Add `watch` to the changes of a host that is enrolled for the first time. Call it after that. */
void enrol_plan_watch(struct enrol_host *h);
/* Add fleet.yml and the boundaries that differ from the accepted commit: each path with its text.
 */
void enrol_changed_files(struct strmap *out, const struct enrol *en);
/* install.c: append what the hosts would get, and return false if that is nothing. */
bool enrol_show_install(struct buf *out, struct enrol *en);
void enrol_install(struct enrol *en);

/* commit.c: read the ops repo, which must be at the accepted commit. */
int enrol_read_repo(struct enrol *en, struct err *e) WARN_UNUSED;
/* Fail if the server would not commit the changed files. */
int enrol_check_commit(const struct enrol *en, struct err *e) WARN_UNUSED;
/* Let the server commit them. Moves `head`. */
int enrol_commit(struct enrol *en, struct err *e) WARN_UNUSED;
/* If the work tree is a clone of the server's repo, bring it up to date. */
int enrol_pull(const struct enrol *en, struct err *e) WARN_UNUSED;

#endif
