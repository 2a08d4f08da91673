/*
 * A check, as its check.yml describes it. The server parses only what it needs to run the commands;
 * the worker reads the rest from `body`.
 */
#ifndef OPSDECK_MODEL_FLEET_CHECK_H
#define OPSDECK_MODEL_FLEET_CHECK_H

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

/* Placeholders for the `logs` setting of check.yml, besides the names of columns. */
#define CHECK_LOGS_ITEM "{item}"
#define CHECK_HIDDEN_PREFIX "hidden." /* in a step's placeholder, for a value without a column */
#define CHECK_LOGS_STEM "{stem}"      /* placeholder for an item's name up to its last dot */

#define CHECK_INPUT_REFERENCE "reference"
#define CHECK_INPUT_PEERS "peers"
#define CHECK_INPUT_MAJORS "major-updates"
#define SERVICES_CHECK "services"
#define DRILLS_CHECK "drills"

struct check_command {
	char *name;
	struct strs argv;   /* the command line; "{NAME}" stands for a parameter of the host */
	bool sudo;	    /* true if the command must run as root */
	char *present;	    /* a path that must exist for the command to run; or NULL */
	char *script;	    /* sh or Perl script that gets the command's arguments; or NULL */
	char *each;	    /* a list parameter: the command runs once per element; or NULL */
	const char *params; /* the check's param declarations; borrowed */
	bool on_bastion;    /* true if the command runs on the bastion instead of the host */
	struct strs input;  /* its standard input: CHECK_INPUT_*, and names of commands */
	bool optional;	    /* true if the command may fail without making the finding unknown */
	bool in_window;	    /* true if the command runs only in the maintenance window */
	int64_t timeout_ms;
	size_t cap; /* maximum number of bytes to keep of the command's stdout */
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

/* The `source` of a check that was tested against neither the real tool nor its source code. */
#define CHECK_UNTESTED "none"

/* What a check says about its hosts and problems; see `roles` in opsdeck-check(5). */
enum check_role {
	CHECK_RESOLVER = 1,
	CHECK_CLUSTER = 2,
	CHECK_SYSTEM = 4,
	CHECK_INDEPENDENT = 8,
	CHECK_VOTER = 16,
	CHECK_QUORUM_DEVICE = 32,
};

struct check {
	char *name;
	char *title;
	char *about;
	char *system;	/* the watched product: "Proxmox VE"; or NULL */
	char *upstream; /* `source` in check.yml: what the check is based on; or NULL */
	int list;	/* the check's section in the list of all checks, 1 to 5; 0 = none */
	char *runbook;	/* the check's runbook: a file name in runbooks/ without .md; or NULL */
	struct strs tags, groups; /* the check applies to hosts with one of these tags or groups */
	bool everywhere;	  /* true if the check applies to every host */
	bool on_bastion;	  /* true if all commands run on the bastion instead of the host */
	bool builtin;		  /* true for the check "reachable", which runs no commands */
	int64_t every_ms;	  /* default time between runs of the check; see check_every_ms */
	int fail_after, recover_after; /* results in a row needed to turn bad, and to recover */
	struct patience verify;	       /* default waiting times when the check verifies a change */
	char *verifies; /* pattern of the steps ("TYPE VERB OBJECT") that this check verifies */
	char *view;	/* the table that lists the check's items; or NULL */
	struct columns columns;
	char *steps; /* steps that can be proposed for an item, as JSON; or NULL */
	enum pane pane;
	unsigned roles; /* a set of enum check_role */
	enum baseline_type baseline;
	/* For each pattern of steps, the reference lines that such a step is expected to change. */
	struct strmap follows;
	bool watches;	  /* true if a command of the check reads the host's watched files */
	char *watch_only; /* a pattern that limits which watched files are read; or NULL */
	struct check_command *commands;
	size_t command_count, command_cap;
	struct strs logs;	  /* the logs that help to explain this check's findings */
	char *body;		  /* the whole check.yml as JSON */
	char *params;		  /* the declarations of the check's parameters, as JSON; or NULL */
	bool uses_previous;	  /* true if the check's jq code needs the previous run's data */
	bool uses_hosts;	  /* true if the check's jq code needs the names of all hosts */
	bool uses_failed;	  /* true if the check asks which updates have failed */
	bool uses_excepted;	  /* true if the check asks which items have a lasting exception */
	bool uses_retired;	  /* true if the check asks which containers changes have stopped */
	bool uses_wording;	  /* true if the check words refusals of the compose step */
	bool uses_unchosen;	  /* true if the check looks for checks that the host lacks */
	bool uses_checkouts;	  /* true if the check asks whose new commits are proposed */
	struct strs detect_paths; /* a host with one of these paths needs this check */
	struct strs detect_units; /* but not if its service, under one of these names, is off */
	char *detect_script; /* a script that detects the check's parameters on a host; or NULL */
	bool shipped;	     /* true if the check comes with opsdeck, not from the ops repo */
	char *source;	     /* path for messages: "checks/sudoers/check.yml" */
	char *digest;	     /* SHA-256 of check.yml and its scripts */
};

struct catalogue {
	struct check *checks; /* all checks, sorted by name */
	size_t check_count, check_cap;
	struct step_type *types; /* all step types, starting with those shipped with opsdeck */
	size_t type_count, type_cap;
	struct strmap libraries;	/* maps NAME to the shipped shell library steps/NAME.sh */
	struct step_facts shared_facts; /* those of the runner's and the libraries' functions */
	size_t sharers;			/* reference count, not including the first owner */
};

void check_finish(struct check *c);
void catalogue_free(struct catalogue *c);
const struct check *catalogue_check(const struct catalogue *c, const char *name);
const struct step_type *catalogue_type(const struct catalogue *c, const char *name);
const struct check_command *check_find_command(const struct check *c, const char *name);
/* True if the check is meant for this host. A file check also needs watched files there. */
bool check_is_for(const struct check *c, const struct host *h);
/* Like check_is_for, but false if the host disables the check with `without`. */
bool check_is_chosen(const struct check *c, const struct host *h);
/* True if the check is enabled for the host, and the host is enrolled with enough sudo rights. */
bool check_applies(const struct check *c, const struct host *h);
int64_t check_every_ms(const struct check *c, const struct host *h);

const char *read_type_name(enum read_type k);
bool read_type_parse(const char *s, enum read_type *out);
const char *pane_name(enum pane p);
bool pane_parse(const char *s, enum pane *out);

#endif
