/*
 * Whatever an MCP client sends: every response is one line of JSON, and a tool's answer fits on a
 * page. The tools read a small store; no server is running.
 */
#include "config.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/fleet/fleet.h"
#include "cli/mcp/call.h"
#include "cli/mcp/mcp.h"
#include "cli/mcp/tools.h"
#include "store/read.h"
#include "tests/unit/scratch.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static char *dir;
static struct store *store;

static void remove_store(void)
{
	store_close(store);
	scratch_free(dir);
}

static void make_store(void)
{
	static const char text[] = "estate: x\nhosts: {a: {transport: local}}\n";
	struct proposal_row row = {
		.p = {.title = xstrdup("t"), .proposer = xstrdup("luna"), .plan = xstrdup("0")}};
	struct fleet *fleet;
	struct err e;

	dir = scratch_new();
	if (store_open(&store, dir, clock_system(), &e) || store_put_proposal(store, &row, &e) ||
		fleet_read(&fleet, text, strlen(text), "fleet.yml", &e) ||
		store_put_fleet(store, fleet, &(struct catalogue){0}, NULL, &e) ||
		store_put_doc(store, "fleet", "fleet.yml", text, strlen(text), &e) ||
		store_put_doc(store, "reference", "a/b/c", text, strlen(text), &e) ||
		store_put_doc(store, "runbook", "b", text, strlen(text), &e))
		abort();
	proposal_row_finish(&row);
	fleet_free(fleet);
	atexit(remove_store);
}

static int open_store(void *arg, struct reader **out, struct err *e)
{
	(void)arg;
	if (!store)
		make_store();
	return reader_open(out, dir, e);
}

static int no_server(void *arg, struct client **out, struct err *e)
{
	(void)arg;
	(void)out;
	return err_set(e, ERR_UNREACHABLE, "no server is running");
}

static void check_response(const char *line, size_t n)
{
	const struct doc *block;
	struct doc *d;

	if (json_read(&d, line, n, "response", NULL) ||
		!doc_get(d, "result") == !doc_get(d, "error"))
		abort();
	block = doc_at(doc_get(doc_get(d, "result"), "content"), 0);
	if (doc_str_len(doc_get(block, "text")) > TOOLS_ANSWER_MAX)
		abort();
	doc_free(d);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	const struct call_env env = {
		.clock = clock_system(), .open_store = open_store, .connect = no_server};
	const char *s = (const char *)data, *last = s + n, *end;
	struct mcp *m = mcp_new(&env);
	struct buf out = {0};

	for (; (end = memchr(s, '\n', (size_t)(last - s))); s = end + 1)
		mcp_message(m, s, (size_t)(end - s), &out);
	if (mcp_resume(m, true, &out))
		abort();
	for (s = buf_str(&out); (end = strchr(s, '\n')); s = end + 1)
		check_response(s, (size_t)(end - s));
	buf_finish(&out);
	mcp_free(m);
	return 0;
}
