/*
 * What all subcommands share. This directory decides what a subcommand and an option are, which ops
 * repo, store and server a command works on (paths.h), and how the command reaches them. A
 * subcommand has its own file, which declares its own options and ends with its cmd_row.
 */
#ifndef OPSDECK_CLI_COMMON_COMMON_H
#define OPSDECK_CLI_COMMON_COMMON_H

#include <stddef.h>

#include "base/err.h"
#include "cli/common/options.h"
#include "cli/common/paths.h"

struct client;
struct client_start;
struct demo;
struct doc;
struct reader;
struct snapshot;
struct strs;

struct cmd;
struct cmd_row;

struct get_result;
struct get_spec;

/* Entry points into ui/, passed as pointers because the commands are not linked with ui/. */
struct cmd_ui {
	int (*cockpit)(struct cmd *c, struct err *e);
	/* Append the errors in the settings of the cockpit. */
	void (*check_settings)(struct strs *problems);
	int (*get)(struct get_result *out, const struct get_spec *spec, struct err *e);
};

/* A parsed command line. */
struct cmd {
	const struct cmd_row *row;  /* the subcommand; NULL starts the cockpit */
	struct option_list options; /* the options that the command accepts */
	const char **values;	    /* the value of each option; see cmd_option */
	char **args;
	int arg_count;
	struct paths paths;
	char *self; /* path of the running program */
	const struct cmd_ui *ui;
	const struct demo *demo; /* the demo that the cockpit shows, or NULL for real hosts */
};

/* Return the exit status, or -1 with an error, whose code determines the exit status. */
typedef int cmd_run_fn(struct cmd *c, struct err *e);

enum cmd_group {
	GROUP_START,
	GROUP_SEE,
	GROUP_CHANGE,
	GROUP_QUIET,
	GROUP_MANAGE,
	GROUP_MORE, /* commands that --help lists by their first word only */
	GROUP_HIDDEN,
	GROUP_COUNT
};

struct cmd_row {
	const char *name;	    /* the command's name, such as "status" or "check run" */
	const char *const *aliases; /* aliases of the command, ending with NULL; or NULL */
	const char *args;	    /* synopsis such as "HOST [CHECK]", which the parser enforces */
	const char *help; /* one-line summary for --help, in lower case, without a full stop */
	const char *description; /* paragraph that --help prints below the one-line summary */
	const char *example;
	const char *more_help; /* extra help text, printed without wrapping; or NULL */
	enum cmd_group group;
	const struct cmd_option *const *options; /* the command's own options; see OPTIONS */
	const struct cmd_option *const *required;
	bool needs_paths;
	bool as_agent; /* true to connect with the agent's role, even for an operator */
	cmd_run_fn *run;
};

/* Return an option's value: "" for an option without a value, NULL for an absent option. */
const char *cmd_option(const struct cmd *c, const struct cmd_option *option);

/* Return the positional argument at `index`, or NULL if there is no such argument. */
const char *cmd_arg(const struct cmd *c, int index);
/* Return the command's HOST argument, or NULL (all hosts) if the argument is missing or "*". */
const char *cmd_host(const struct cmd *c);

/* How to start a server for c->paths. The result borrows from c. */
struct client_start cmd_start(const struct cmd *c);

/* Fill in c->paths. Only commands without needs_paths have to call this. Fails as paths_find
 * does. */
int cmd_find_paths(struct cmd *c, struct err *e) WARN_UNUSED;
/* Return the ops repo's path, or NULL if the repo belongs to the systemd service. */
const char *cmd_clone(const struct cmd *c);
/* Connect to the server. Start the server if needed, unless systemd manages it. The caller closes
 * *out. Fails with ERR_REFUSED under --read-only. */
int cmd_connect(struct cmd *c, struct client **out, struct err *e) WARN_UNUSED;
/* Connect to the server without starting it. ERR_UNREACHABLE if it is not running. */
int cmd_connect_running(const struct cmd *c, struct client **out, struct err *e) WARN_UNUSED;
/* Connect, send one request, sign a commit if the server asks, and disconnect. Takes ownership of
 * args. The caller frees *result; `result` may be NULL if the request never commits. Fails with the
 * server's error. */
int cmd_call(struct cmd *c, int request, struct doc *args, struct doc **result,
	struct err *e) WARN_UNUSED;
typedef void cmd_print_fn(const struct cmd *c, const struct doc *result);
/* Like cmd_call, but print the result: as JSON under --json, otherwise with `print`. */
int cmd_request(struct cmd *c, int request, struct doc *args, cmd_print_fn *print,
	struct err *e) WARN_UNUSED;
/* Open the store for reading; the caller closes *out. ERR_MISSING before the first sweep. */
int cmd_reader(struct cmd *c, struct reader **out, struct err *e) WARN_UNUSED;
/* Read a snapshot of the store. Free it with snapshot_free. Fails as cmd_reader does. */
int cmd_snapshot(struct cmd *c, struct snapshot **out, struct err *e) WARN_UNUSED;
/* Fail with ERR_MISSING if the store does not know the host or check. Either may be NULL. */
int cmd_check_names(struct cmd *c, const char *host, const char *check, struct err *e) WARN_UNUSED;
/* Print a text, or under --json the map {text}. */
void cmd_print_text(const struct cmd *c, const char *text);
bool cmd_json(const struct cmd *c);
/* Set *limit if --limit was given. ERR_INPUT unless the value is from 1 to a million. */
int cmd_limit(const struct cmd *c, size_t *limit, struct err *e) WARN_UNUSED;
#define CMD_LIMIT_NOTE "for older rows, raise --limit"

#endif
