/*
 * The command line: the tables of subcommands and options, the parsed arguments, and helpers for
 * subcommands. Start with cmd_main in main.c. Each subcommand has its own file, which ends with its
 * cmd_row.
 */
#ifndef OPSDECK_CMD_CMD_H
#define OPSDECK_CMD_CMD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "cmd/place.h"

struct client;
struct client_start;
struct demo;
struct doc;
struct reader;
struct snapshot;
struct strs;

/* id, name, name of its value, help text. The value name is NULL for a flag and "[NAME]" for an
 * optional value, which must follow "=". `make update-man` copies them to opsdeck.1. */
#define OPTIONS(X)                                                                                 \
	X(REPO, "repo", "DIR", "ops repo (default: the current one, then $OPSDECK_REPO)")          \
	X(STATE, "state", "DIR", "folder of the store (default: in $XDG_STATE_HOME/opsdeck)")      \
	X(SOCKET, "socket", "PATH", "socket of the server (default: STATE/sock)")                  \
	X(CONFIG, "config", "FILE", "server settings (default: STATE/serve.yml or /etc/opsdeck)")  \
	X(READ_ONLY, "read-only", NULL, "send no requests to the server; only show data")          \
	X(JSON, "json", NULL, "print JSON")                                                        \
	X(HELP, "help", NULL, "show this help")                                                    \
	X(VERSION, "version", NULL, "print the version")                                           \
	X(THEME, "theme", "NAME", "colour theme of the cockpit")                                   \
	X(SCRIPT, "script", "FILE", "drive the cockpit with a file of actions (for tests)")        \
	X(SIZE, "size", "COLSxROWS", "screen size for --script")                                   \
	X(NOW, "now", "TIME", "fixed time for --script, in RFC 3339 format")                       \
	X(HOST, "host", "HOST", "only this host")                                                  \
	X(CHECK, "check", "CHECK", "only this check")                                              \
	X(PATH, "path", "FILE", "only this file of a watched folder")                              \
	X(ITEM, "item", "NAME", "only this item of the finding")                                   \
	X(TAG, "tag", "NAME", "for all hosts with this tag")                                       \
	X(FOR, "for", "TIME", "how long, such as 30m, 8h or 7d")                                   \
	X(STATE_IS, "only", "STATE", "only findings in this state")                                \
	X(CHANGES, "changes", NULL, "print only the changes of state since the last such call")    \
	X(FAIL_ON, "fail-on", "STATE", "exit with 8 if a finding is this bad or worse")            \
	X(LIMIT, "limit", "N", "show at most N entries")                                           \
	X(ALL, "all", NULL, "all hosts; for proposals, finished ones too")                         \
	X(SCRIPT_FORM, "script", NULL, "print a script that installs it")                          \
	X(WORKTREE, "worktree", NULL, "use the work tree instead of the accepted commit")          \
	X(AGENT, "agent", "NAME", "submit the proposal as this agent")                             \
	X(OPERATORS, "operator", "NAMES", "who may approve: logins or @groups, like max,@adm")     \
	X(VIEWERS, "viewer", "NAMES", "who may only look")                                         \
	X(AGENTS, "agent", "NAMES", "who may look and propose")                                    \
	X(DIR, "dir", "DIR", "folder that holds the checks")                                       \
	X(EXPLAIN, "explain", NULL, "show step by step how the result came about")                 \
	X(RECORD, "record", NULL, "print the output as a sample for the check's folder")           \
	X(KNOWN_HOSTS, "known-hosts", "FILE", "copy the fleet's host keys from this file")         \
	X(NO_SUDO, "no-sudo", NULL, "only look at the hosts, and never call sudo there")           \
	X(FROM_ANSIBLE, "from-ansible", "[FILE]", "take the hosts of an Ansible inventory")        \
	X(RUN, "run", NULL, "let Ansible run the inventory's scripts and plugins")                 \
	X(FROM_SSH_CONFIG, "from-ssh-config", "[FILE]", "take the hosts that ssh knows")           \
	X(YES, "yes", NULL, "do not ask for confirmation")                                         \
	X(SHOWN, "shown", "HASH", "hash of what you reviewed, as printed with it")                 \
	X(PLAN, "plan", "HASH", "hash of the plan, as the review printed it")                      \
	X(APPROVE, "approve", NULL, "approve without a terminal (needs --plan and --shown)")       \
	X(RATIONALE, "rationale", "TEXT", "the reason, in your own words")                         \
	X(TYPED, "typed", "TEXT", "typed confirmation, if the policy requires one")                \
	X(REJECT, "reject", "REASON", "reject the proposal for this reason")                       \
	X(NOTE, "note", NULL, "with --reject: also commit the reason as a note")                   \
	X(UNDO, "undo", NULL, "restore what was there before the change")                          \
	X(TIP, "tip", "COMMIT", "the commit that you reviewed")                                    \
	X(FINGERPRINT, "fingerprint", "TEXT", "accept the key with this fingerprint")              \
	X(ON_DEMAND, "on-demand", NULL, "exit some time after the last client has left")           \
	X(LINGER, "linger", "TIME", "how long to wait after the last client (default: 10m)")       \
	X(READY_FD, "ready-fd", "N", "write to this descriptor once the server listens")

enum option {
#define X(id, name, arg, help) OPTION_##id,
	OPTIONS(X)
#undef X
		OPTION_COUNT
};

struct option_row {
	const char *name;
	const char *arg;
	const char *help;
};
extern const struct option_row option_table[OPTION_COUNT];

#define OPT(id) ((uint64_t)1 << OPTION_##id)

struct cmd;
struct cmd_row;

typedef int cockpit_fn(struct cmd *c, struct err *e);
/* Append the mistakes in the settings of the cockpit. */
typedef void settings_check_fn(struct strs *problems);

/* A parsed command line. */
struct cmd {
	const struct cmd_row *row;	  /* NULL: the cockpit */
	const char *option[OPTION_COUNT]; /* NULL = not given; "" for a flag */
	char **args;
	int arg_count;
	struct place place;
	char *self; /* path of the running program */
	cockpit_fn *cockpit;
	settings_check_fn *check_settings;
	const struct demo *demo; /* if set, the cockpit shows it instead of `place` */
};

/* Return the exit status, or -1 with an error, whose code determines the exit status. */
typedef int cmd_run_fn(struct cmd *c, struct err *e);

enum cmd_group {
	GROUP_LOOK,
	GROUP_CHANGE,
	GROUP_QUIET,
	GROUP_ESTATE,
	GROUP_SERVER,
	GROUP_HIDDEN,
	GROUP_COUNT
};

#define ANY_ARGS 1000000 /* for max_args */

struct cmd_row {
	const char *name; /* one or two words */
	const char *args; /* "ID", "HOST CHECK", "[HOST...]" */
	const char *help;
	const char *more_help; /* lines after the options; or NULL */
	enum cmd_group group;
	uint64_t options; /* in addition to OPTIONS_COMMON */
	int min_args, max_args;
	bool needs_place;
	bool as_agent; /* it connects as an agent, even if an operator runs it */
	cmd_run_fn *run;
};
extern const struct cmd_row *const cmd_table[];
extern const int cmd_count;

/* Options that every command takes. */
#define OPTIONS_COMMON                                                                             \
	(OPT(REPO) | OPT(STATE) | OPT(SOCKET) | OPT(CONFIG) | OPT(HELP) | OPT(READ_ONLY))
#define OPTIONS_COCKPIT (OPT(THEME) | OPT(SCRIPT) | OPT(SIZE) | OPT(NOW) | OPT(VERSION))

/* Run the command line. The caller passes the cockpit, so that src/cmd does not depend on the UI.
 */
int cmd_main(int argc, char **argv, cockpit_fn *cockpit, settings_check_fn *check_settings);

/* Split argv into row, options and args. */
int cmd_parse(struct cmd *out, int argc, char **argv, struct err *e) WARN_UNUSED;
/* The same, but with any number of arguments. */
int cmd_parse_unfinished(struct cmd *out, int argc, char **argv, struct err *e) WARN_UNUSED;
/* All options that a command takes; NULL is the cockpit. */
uint64_t cmd_options(const struct cmd_row *row);
void cmd_finish(struct cmd *c);

/* How to start a server for c->place. The result borrows from c. */
struct client_start cmd_start(const struct cmd *c);

/* Fill in c->place. Only commands without needs_place have to call this. */
int cmd_place(struct cmd *c, struct err *e) WARN_UNUSED;
/* The ops repo if it is the operator's own clone; NULL for that of the system's server. */
const char *cmd_clone(const struct cmd *c);
/* Connect to the server. Start one if none is running, unless the server belongs to the system.
 * Fails with ERR_REFUSED under --read-only. */
int cmd_connect(struct cmd *c, struct client **out, struct err *e) WARN_UNUSED;
/* The same, but start none: ERR_UNREACHABLE if no server is running. */
int cmd_connect_running(const struct cmd *c, struct client **out, struct err *e) WARN_UNUSED;
/* Connect, send one request, sign its commit if asked, and disconnect. Takes ownership of args. */
int cmd_call(struct cmd *c, int request, struct doc *args, struct doc **result,
	struct err *e) WARN_UNUSED;
/* Open the store for reading. */
int cmd_reader(struct cmd *c, struct reader **out, struct err *e) WARN_UNUSED;
/* Read the whole state at once. Free it with snapshot_free. */
int cmd_snapshot(struct cmd *c, struct snapshot **out, struct err *e) WARN_UNUSED;
/* Call known_names with the present state. */
int cmd_known(struct cmd *c, const char *host, const char *check, struct err *e) WARN_UNUSED;
bool cmd_json(const struct cmd *c);
/* Set *limit if --limit was given. ERR_INPUT unless it is a number from 1 to a million. */
int cmd_limit(const struct cmd *c, size_t *limit, struct err *e) WARN_UNUSED;

/* Grouped as in cmd_table. */
extern const struct cmd_row cmd_demo, cmd_sweep, cmd_status, cmd_briefing, cmd_findings, cmd_diff,
	cmd_look, cmd_ask_agent, cmd_metrics, cmd_export_prometheus, cmd_log, cmd_check_run;
extern const struct cmd_row cmd_propose, cmd_proposals, cmd_review, cmd_withdraw, cmd_reconcile,
	cmd_commit, cmd_policy_explain, cmd_policy_auto, cmd_policy_promote, cmd_policy_stop,
	cmd_freeze, cmd_unfreeze, cmd_adopt, cmd_incoming, cmd_accept;
extern const struct cmd_row cmd_ack, cmd_waive, cmd_maintenance, cmd_silences, cmd_unsilence;
extern const struct cmd_row cmd_init, cmd_enrol, cmd_trust, cmd_sudoers, cmd_check_config,
	cmd_check_test, cmd_check_new, cmd_check_lint, cmd_check_table;
extern const struct cmd_row cmd_setup, cmd_serve, cmd_mcp, cmd_info, cmd_notify_explain,
	cmd_notify_test, cmd_post, cmd_audit_list, cmd_audit_verify, cmd_stop;
extern const struct cmd_row cmd_worker, cmd_complete;

#endif
