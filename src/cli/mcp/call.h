/*
 * One call of a tool: its arguments, its answer, and its connections to the store and the server.
 * The connections are opened when first needed and closed with the call, so a server may restart
 * between calls.
 */
#ifndef OPSDECK_CLI_MCP_CALL_H
#define OPSDECK_CLI_MCP_CALL_H

#include <stdint.h>

#include "model/permissions.h"
#include "base/buf.h"
#include "base/err.h"

struct client;
struct clock;
struct doc;
struct get_result;
struct get_spec;
struct reader;

/* The time limit of a tool call. MCP clients give up after 60 seconds. */
#define CALL_SECONDS_MAX 45

struct call_env {
	const struct clock *clock;
	const char *agent; /* the agent's name in proposals, or NULL for the login name */
	int (*open_store)(void *arg, struct reader **out, struct err *e);
	int (*connect)(void *arg, struct client **out, struct err *e);
	void *arg;
	int (*get)(
		struct get_result *out, const struct get_spec *spec, struct err *e); /* ui/get.h */
};

struct call {
	const struct call_env *env;
	const struct doc *args; /* the call's validated arguments */
	struct buf out; /* the tool's answer, with untrusted text marked (base/provenance.h) */
	struct buf after_error; /* lines to append to the error message if the call fails */
	int64_t waited_ms;	/* time since the first attempt of this call */
	bool waits; /* true if the tool wants to be called again instead of answering now */
	struct reader *reader;
	struct snapshot *snapshot;
	struct loop *loop;
	struct client *client;
	int64_t deadline_ms; /* monotonic deadline for all of the call's requests */
};

enum tool_type { TOOL_TEXT, TOOL_NUMBER, TOOL_FLAG, TOOL_MAPS, TOOL_WORDS, TOOL_TYPE_COUNT };

struct tool_arg {
	const char *name;
	enum tool_type type;
	const char *help;		    /* description for the agent, or NULL */
	void (*more_help)(struct buf *out); /* appends generated text to `help`; may be NULL */
	bool required;
};

#define TOOL_ARGS_MAX 12
/* The paging argument of every tool whose answer can be longer than a page. The last line of a page
 * explains it. */
#define TOOL_ARG_FROM                                                                              \
	{                                                                                          \
		.name = "from", .type = TOOL_NUMBER                                                \
	}

struct agent_tool {
	const char *name, *help;
	struct tool_arg args[TOOL_ARGS_MAX]; /* unused entries have a NULL name */
	bool writes;
	int (*run)(struct call *c, struct err *e);
};

extern const struct agent_tool tool_briefing, tool_findings, tool_finding, tool_logs, tool_inspect,
	tool_metrics, tool_read, tool_grep, tool_checks, tool_commits, tool_boundary, tool_propose,
	tool_question, tool_proposals, tool_withdraw, tool_view;

void call_finish(struct call *c);
/* A text argument; NULL if it is missing or empty. */
const char *call_text(const struct call *c, const char *name);

/* Set c->reader, which the call owns. After a failure it is NULL. */
int call_open_store(struct call *c, struct err *e) WARN_UNUSED;
/* Open the store and read c->snapshot. If the tool call names an unknown host or check, fail and
 * suggest similar names. */
int call_read_snapshot(struct call *c, struct err *e) WARN_UNUSED;

/* Copy the tool call's arguments that are listed in `names` (separated by blanks). The caller frees
 * the map. */
struct doc *call_copy_args(const struct call *c, const char *names);
/*
 * Send a request as an agent and wait for the answer. Frees `args`. The caller frees *result. On
 * failure *result is NULL, and `e` has the server's error, or ERR_TIMEOUT if the server may still
 * carry out the request.
 */
int call_request(struct call *c, enum request request, struct doc *args, struct doc **result,
	struct err *e) WARN_UNUSED;
/* If the tool call has `fresh`, check its host, or else all hosts, and wait for the results. */
int call_sweep_if_asked(struct call *c, struct err *e) WARN_UNUSED;

#endif
