/*
 * The table of an agent's tools. Checks the arguments of a call and cuts its answer to one page.
 *
 * Nothing is kept between calls: the next page is named by a line count, and the call runs again.
 */
#ifndef OPSDECK_CLI_MCP_TOOLS_H
#define OPSDECK_CLI_MCP_TOOLS_H

#include <stdint.h>

struct agent_tool;
struct buf;
struct call_env;
struct doc;

#define TOOLS_ANSWER_MAX 8192 /* maximum bytes in a tool's answer */

enum tool_end { TOOL_DONE, TOOL_FAILED, TOOL_WAITS };

/* Return the tool descriptions for MCP's `tools/list`. Caller frees. */
struct doc *tools_list(void);
/* Find a tool by name. Returns NULL if there is none, or if `name` is NULL. */
const struct agent_tool *tools_find(const char *name);

/* Append the answer, or the error, as marked lines. `args` is untrusted and may be NULL. After
 * TOOL_WAITS, call again with the time since the first attempt; INT64_MAX forces an answer. */
enum tool_end tools_call(struct buf *out, const struct agent_tool *t, const struct call_env *env,
	const struct doc *args, int64_t waited_ms);

#endif
