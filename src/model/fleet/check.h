/*
 * A check, as its check.yml describes it. The server parses only what it needs to run the commands;
 * the worker reads the rest from `body`.
 */
#ifndef OPSDECK_MODEL_FLEET_CHECK_H
#define OPSDECK_MODEL_FLEET_CHECK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/strs.h"
#include "model/fleet/column.h"
#include "model/fleet/step_type.h"

struct host;

enum read_type {
	READ_FIELDS,
	READ_TABLE,
	READ_LINES,
	READ_JSON,
	READ_JSON_LINES,
	READ_NAGIOS,
	READ_TAR,
	READ_EXIT,
	READ_DIG,
	READ_HTTP,
	READ_LOG,
	READ_SECTIONS,
	READ_XML,
	READ_YAML,
	READ_OPENMETRICS,
	READ_SUDOERS,
	READ_WATCH, /* the command has no argv; it reads the host's watched files */
	READ_TYPE_COUNT
};

/* The pane of the home page that lists a check's findings, as set by `view` in check.yml. By
 * default, checks that compare with a reference go to the drift pane. */
enum pane { PANE_NONE, PANE_QUORUM, PANE_BACKUPS, PANE_CONTAINERS, PANE_DRIFT, PANE_COUNT };

enum baseline_type { BASELINE_NONE, BASELINE_LINES, BASELINE_TREE };

/* Placeholders for the `logs` setting of check.yml. */
#define CHECK_LOGS_ITEM "{item}"
#define CHECK_LOGS_STEM "{stem}" /* placeholder for an item's name up to its last dot */
#define CHECK_LOGS_ADVICE "check.yml must name logs, not commands, as in `logs: journal UNIT`"

struct check_command {
	char *name;
	struct strs argv;   /* "{param}" stands for a param of the host */
	bool sudo;	    /* run with `sudo -n`, unless the login is root */
	char *present;	    /* run only if this path exists; NULL = always */
	char *script;	    /* shell script that gets the command's arguments; or NULL */
	char *each;	    /* run once for each item of this list param; or NULL */
	const char *params; /* the check's param declarations; borrowed */
	bool optional;	    /* a failure does not make the finding unknown */
	int64_t timeout_ms;
	size_t cap; /* bytes to keep of stdout */
	enum read_type read;
};

/* To verify a change, a result must become ok within `within_ms` and stay ok for `stays_ms`. */
struct patience {
	int64_t within_ms, stays_ms;
};
#define PATIENCE_MAX_S 1800

/* The shortest and longest interval between runs of a check. */
#define EVERY_MIN_S 5
#define EVERY_MAX_S (7 * 86400)

struct check {
	char *name;
	char *title;
	char *about;
	char *system;		  /* the watched product: "Proxmox VE"; or NULL */
	char *upstream;		  /* `source` in check.yml: what the check is based on; or NULL */
	int list;		  /* section of the catalogue, 1 to 5; 0 = none */
	char *runbook;		  /* name below runbooks/, without .md; or NULL */
	struct strs tags, groups; /* the check applies to hosts with one of these tags or groups */
	bool everywhere;	  /* the check applies to every host */
	bool on_bastion;	  /* the commands run on the bastion (`from: bastion`) */
	bool builtin;		  /* true for the check "reachable", which runs no commands */
	int64_t every_ms;	  /* default interval; see check_every_ms */
	int fail_after, recover_after; /* bad results in a row to fail; good ones to recover */
	struct patience verify;	       /* default times for verifying a change */
	char *verifies; /* pattern of the steps ("TYPE VERB OBJECT") that this check verifies */
	char *view;	/* the table that lists the check's items; or NULL */
	struct columns columns;
	char *steps; /* steps that can be proposed for an item, as JSON; or NULL */
	enum pane pane;
	enum baseline_type baseline;
	/* For each pattern of steps, the reference lines that such a step is expected to change. */
	struct strmap follows;
	bool watches;	  /* a command reads all watched files */
	char *watch_only; /* read only watched files that match this pattern; or NULL */
	struct check_command *commands;
	size_t command_count, command_cap;
	struct strs logs;	  /* the logs that help to explain this check's findings */
	char *body;		  /* the whole check.yml as JSON */
	char *params;		  /* the declarations of its params as JSON; or NULL */
	bool uses_previous;	  /* the jq code needs the facts from the previous run */
	bool uses_hosts;	  /* the jq code needs the names of all hosts */
	bool uses_unchosen;	  /* the check looks for other checks that the host should have */
	struct strs detect_paths; /* a host with one of these paths needs this check */
	char *detect_script;	  /* detects the check's params on a host; or NULL */
	bool shipped;		  /* comes with opsdeck, not from the ops repo */
	char *source;		  /* path for messages: "checks/sudoers/check.yml" */
	char *digest;		  /* SHA-256 of check.yml and its scripts */
};

struct catalogue {
	struct check *checks; /* all checks, sorted by name */
	size_t check_count, check_cap;
	struct step_type *types; /* shipped step types come first */
	size_t type_count, type_cap;
	struct strmap libraries; /* the texts of steps/NAME.sh by NAME, as shipped */
	size_t sharers;		 /* reference count, not including the first owner */
};

void check_finish(struct check *c);
void catalogue_free(struct catalogue *c);
const struct check *catalogue_check(const struct catalogue *c, const char *name);
const struct step_type *catalogue_type(const struct catalogue *c, const char *name);
/* NULL if the check has no command of this name. */
const struct check_command *check_find_command(const struct check *c, const char *name);
/* True if the check is meant for this host. A file check also needs watched files there. */
bool check_is_for(const struct check *c, const struct host *h);
/* Like check_is_for, but false if the host disables the check with `without`. */
bool check_is_chosen(const struct check *c, const struct host *h);
/* True if the check runs on the host: it is enabled, the host enrolled, and sudo sufficient. */
bool check_applies(const struct check *c, const struct host *h);
/* How often the check runs on the host. */
int64_t check_every_ms(const struct check *c, const struct host *h);

const char *read_type_name(enum read_type k);
bool read_type_parse(const char *s, enum read_type *out);
const char *pane_name(enum pane p);
bool pane_parse(const char *s, enum pane *out);

#endif
