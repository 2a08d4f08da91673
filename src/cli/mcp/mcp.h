/*
 * src/cli/mcp/ is what an agent sees of opsdeck: a server of the Model Context Protocol whose tools
 * read the store and send requests as an agent. This module speaks the protocol, in the revision
 * 2026-07-28 and in the earlier ones that begin with `initialize`. Read tools.h next, which has the
 * table of tools.
 */
#ifndef OPSDECK_CLI_MCP_MCP_H
#define OPSDECK_CLI_MCP_MCP_H

#include <stddef.h>

#include "base/err.h"

struct buf;
struct call_env;
struct mcp;

/* Create an MCP server; borrows `env`. Opens nothing, as a client may want only the version. */
struct mcp *mcp_new(const struct call_env *env);
void mcp_free(struct mcp *m);

/* Handle one JSON-RPC message and append the response, if there is one yet, as a line. */
void mcp_message(struct mcp *m, const char *line, size_t n, struct buf *out);
/* Refuse a message that is too long. `outline` is that message with empty params. */
void mcp_too_long(const char *outline, size_t n, struct buf *out);
/* Answer waiting tool calls that have timed out or whose proposal is decided; with `all`, answer
 * every call. Returns true if some calls are still waiting. */
bool mcp_resume(struct mcp *m, bool all, struct buf *out);

/* Serve standard input and output until the input ends. Fails if the output cannot be written. */
int mcp_serve(const struct call_env *env, struct err *e) WARN_UNUSED;

#endif
