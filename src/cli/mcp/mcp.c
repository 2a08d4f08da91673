#include "config.h"

#include "cli/mcp/mcp.h"

#include <stdlib.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "cli/mcp/call.h"
#include "cli/mcp/tools.h"

#define MODERN "2026-07-28"
#define META(name) "io.modelcontextprotocol/" name
#define CACHE_MS 3600000
#define WAITING_MAX 16 /* limit on waiting calls; further calls are answered immediately */

enum rpc_error {
	RPC_PARSE = -32700,
	RPC_REQUEST = -32600,
	RPC_METHOD = -32601,
	RPC_PARAMS = -32602,
	RPC_VERSION = -32022,
};

/* The older MCP protocol versions that are supported, newest first. */
static const char *const legacy_versions[] = {"2025-11-25", "2025-06-18"};

static const char instructions[] =
#include "cli/mcp/instructions.txt.inc"
	;

struct waiting_call {
	struct doc *request;
	int64_t began_ms; /* monotonic time at which the call arrived */
};

struct mcp {
	const struct call_env *env;
	bool initialized; /* true if the client sent `initialize`, as older MCP versions do */
	struct waiting_call waiting[WAITING_MAX];
	size_t waiting_count;
};

static const struct doc *param(const struct doc *request, const char *name)
{
	return doc_get(doc_get(request, "params"), name);
}

/* Return a request's protocol version, or NULL for older MCP clients, which send no version. */
static const struct doc *version_of(const struct doc *request)
{
	return doc_get(param(request, "_meta"), META("protocolVersion"));
}

static bool has_valid_id(const struct doc *request)
{
	enum doc_type type = doc_type(doc_get(request, "id"));

	return type == DOC_STRING || type == DOC_INT;
}

/* Append a JSON-RPC response with `value` under `key`. Takes ownership of `value`. */
static void respond(struct buf *out, const struct doc *request, const char *key, struct doc *value)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();

	doc_set_str(d, "jsonrpc", "2.0");
	doc_set(d, "id", has_valid_id(request) ? doc_copy(doc_get(request, "id")) : doc_new_null());
	doc_set(d, key, value);
	json_write(out, d);
	buf_addc(out, '\n');
}

static struct doc *map_of(const char *key, struct doc *value)
{
	struct doc *d = doc_new_map();

	doc_set(d, key, value);
	return d;
}

static struct doc *list_of(struct doc *value)
{
	struct doc *d = doc_new_list();

	doc_push(d, value);
	return d;
}

static void respond_error(
	struct buf *out, const struct doc *request, enum rpc_error code, const char *text)
{
	struct doc *error = map_of("code", doc_new_int(code));

	doc_set_str(error, "message", text);
	if (code == RPC_VERSION) {
		struct doc *data = map_of("supported", list_of(doc_new_str(MODERN)));

		doc_set(data, "requested", doc_copy(version_of(request)));
		doc_set(error, "data", data);
	}
	respond(out, request, "error", error);
}

static struct doc *server_info(void)
{
	struct doc *d = map_of("name", doc_new_str(PACKAGE_NAME));

	doc_set_str(d, "version", PACKAGE_VERSION);
	return d;
}

/* Append a successful JSON-RPC response. Takes ownership of `result`. */
static void respond_result(
	struct buf *out, const struct doc *request, struct doc *result, bool cacheable)
{
	if (version_of(request)) {
		doc_set_str(result, "resultType", "complete");
		doc_set(result, "_meta", map_of(META("serverInfo"), server_info()));
	}
	if (version_of(request) && cacheable) {
		doc_set_int(result, "ttlMs", CACHE_MS);
		doc_set_str(result, "cacheScope", "private");
	}
	respond(out, request, "result", result);
}

/* Build the capabilities and instructions that `initialize` and `server/discover` return. */
static struct doc *handshake_result(void)
{
	struct doc *d = map_of("capabilities", map_of("tools", doc_new_map()));

	doc_set_str(d, "instructions", instructions);
	return d;
}

static void on_initialize(struct mcp *m, const struct doc *request, struct buf *out)
{
	const char *version = legacy_versions[0];
	struct doc *d = handshake_result();

	for (size_t i = 0; i < sizeof legacy_versions / sizeof *legacy_versions; i++)
		if (str_eq(legacy_versions[i], doc_str(param(request, "protocolVersion"))))
			version = legacy_versions[i];
	doc_set_str(d, "protocolVersion", version);
	doc_set(d, "serverInfo", server_info());
	m->initialized = true;
	respond_result(out, request, d, false);
}

static void on_discover(struct mcp *m, const struct doc *request, struct buf *out)
{
	struct doc *d = handshake_result();

	(void)m;
	doc_set(d, "supportedVersions", list_of(doc_new_str(MODERN)));
	respond_result(out, request, d, true);
}

static void on_ping(struct mcp *m, const struct doc *request, struct buf *out)
{
	(void)m;
	respond_result(out, request, doc_new_map(), false);
}

static void on_list(struct mcp *m, const struct doc *request, struct buf *out)
{
	(void)m;
	if (doc_type(param(request, "cursor")) != DOC_NULL)
		respond_error(
			out, request, RPC_PARAMS, "invalid cursor: the list has only one page");
	else
		respond_result(out, request, map_of("tools", tools_list()), true);
}

/* Run an MCP tool and append the response. Return false if the tool must be retried later. */
static bool try_call(struct mcp *m, const struct doc *request, int64_t waited_ms, struct buf *out)
{
	CLEANUP(buf_finish) struct buf text = {0};
	struct doc *block, *result;
	enum tool_end end = tools_call(&text, tools_find(doc_str(param(request, "name"))), m->env,
		param(request, "arguments"), waited_ms);

	if (end != TOOL_WAITS) {
		block = map_of("type", doc_new_str("text"));
		doc_set_str(block, "text", buf_str(&text));
		result = map_of("content", list_of(block));
		if (end == TOOL_FAILED)
			doc_set_bool(result, "isError", true);
		respond_result(out, request, result, false);
	}
	return end != TOOL_WAITS;
}

static void on_call(struct mcp *m, const struct doc *request, struct buf *out)
{
	if (!tools_find(doc_str(param(request, "name"))))
		respond_error(out, request, RPC_PARAMS, "unknown tool: tools/list names them");
	else if (!try_call(m, request, m->waiting_count < WAITING_MAX ? 0 : INT64_MAX, out))
		m->waiting[m->waiting_count++] =
			(struct waiting_call){doc_copy(request), clock_mono(m->env->clock)};
}

static const struct method {
	const char *name;
	void (*handle)(struct mcp *m, const struct doc *request, struct buf *out);
	bool legacy, modern;
} methods[] = {
	{"initialize", on_initialize, .legacy = true},
	{"ping", on_ping, .legacy = true},
	{"server/discover", on_discover, .modern = true},
	{"tools/list", on_list, .legacy = true, .modern = true},
	{"tools/call", on_call, .legacy = true, .modern = true},
};

static void on_request(struct mcp *m, const struct doc *request, struct buf *out)
{
	const struct doc *version = version_of(request);
	const struct doc *abilities = doc_get(param(request, "_meta"), META("clientCapabilities"));
	const struct method *method = NULL;

	for (size_t i = 0; i < sizeof methods / sizeof *methods; i++)
		if (str_eq(methods[i].name, doc_get_str(request, "method", "")))
			method = &methods[i];
	if (version && !str_eq(doc_str(version), MODERN))
		respond_error(out, request, RPC_VERSION, "unsupported protocol version");
	else if (!method || (version && !method->modern))
		respond_error(out, request, RPC_METHOD, "unknown method");
	else if (version && doc_type(abilities) != DOC_MAP)
		respond_error(out, request, RPC_PARAMS,
			"the request's _meta lacks " META("clientCapabilities"));
	else if (!version && method->modern && !(method->legacy && m->initialized))
		respond_error(out, request, RPC_PARAMS,
			"the request's _meta lacks " META("protocolVersion"));
	else
		method->handle(m, request, out);
}

static void drop_waiting(struct mcp *m, size_t i)
{
	doc_free(m->waiting[i].request);
	m->waiting[i] = m->waiting[--m->waiting_count];
}

static void on_notification(struct mcp *m, const struct doc *note)
{
	if (!str_eq(doc_get_str(note, "method", ""), "notifications/cancelled"))
		return;
	for (size_t i = m->waiting_count; i-- > 0;)
		if (doc_equal(doc_get(m->waiting[i].request, "id"), param(note, "requestId")))
			drop_waiting(m, i);
}

void mcp_message(struct mcp *m, const char *line, size_t n, struct buf *out)
{
	struct doc *d;

	if (n == 0)
		return;
	if (json_read_foreign(&d, line, n, "message", NULL)) {
		respond_error(out, NULL, RPC_PARSE, "the line is not JSON");
		return;
	}
	if (!str_eq(doc_get_str(d, "jsonrpc", ""), "2.0") || !doc_get_str(d, "method", NULL) ||
		(doc_get(d, "id") && !has_valid_id(d)))
		respond_error(out, d, RPC_REQUEST, "the message is not a JSON-RPC 2.0 request");
	else if (doc_get(d, "id"))
		on_request(m, d, out);
	else
		on_notification(m, d);
	doc_free(d);
}

void mcp_too_long(const char *outline, size_t n, struct buf *out)
{
	CLEANUP(doc_freep) struct doc *d = NULL;

	if (json_read_foreign(&d, outline, n, "message", NULL) || doc_get(d, "id"))
		respond_error(out, d, RPC_REQUEST,
			"the message is longer than 1 MiB: send less, or use an edit instead of a "
			"whole file");
}

bool mcp_resume(struct mcp *m, bool all, struct buf *out)
{
	for (size_t i = m->waiting_count; i-- > 0;) {
		int64_t waited_ms = clock_mono(m->env->clock) - m->waiting[i].began_ms;

		if (try_call(m, m->waiting[i].request, all ? INT64_MAX : waited_ms, out))
			drop_waiting(m, i);
	}
	return m->waiting_count > 0;
}

struct mcp *mcp_new(const struct call_env *env)
{
	struct mcp *m = xcalloc(1, sizeof *m);

	m->env = env;
	return m;
}

void mcp_free(struct mcp *m)
{
	while (m && m->waiting_count)
		drop_waiting(m, 0);
	free(m);
}
