#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "base/clock.h"
#include "base/mem.h"
#include "config/proposal/proposal.h"
#include "cli/mcp/call.h"
#include "cli/mcp/mcp.h"
#include "store/read.h"
#include "tests/unit/scratch.h"

/* In these texts, ' stands for ". */
#define VERSION_IS(v) "'io.modelcontextprotocol/protocolVersion':'" v "'"
#define META                                                                                       \
	"'_meta':{" VERSION_IS("2026-07-28") ",'io.modelcontextprotocol/clientCapabilities':{}}"
#define ASK(method, params) "{'jsonrpc':'2.0','id':0,'method':'" method "','params':{" params "}}"
#define CALL(tool, args) ASK("tools/call", META ",'name':'" tool "','arguments':" args)
#define WAIT CALL("proposals", "{'id':'P-1','wait':45}")

struct fixture {
	char *dir;
	int64_t ms;
	struct clock clock;
	struct call_env env;
	struct store *store;
	struct mcp *mcp;
	struct buf out;
	struct err e;
};

static int open_store(void *arg, struct reader **out, struct err *e)
{
	return reader_open(out, arg, e);
}

static int set_up(void **state)
{
	struct fixture *f = *state = xcalloc(1, sizeof *f);
	struct proposal_row row = {
		.p = {.title = xstrdup("t"), .proposer = xstrdup("luna"), .plan = xstrdup("0")}};

	f->dir = scratch_new();
	f->clock = clock_frozen(&f->ms);
	f->env = (struct call_env){.clock = &f->clock, .open_store = open_store, .arg = f->dir};
	f->mcp = mcp_new(&f->env);
	if (store_open(&f->store, f->dir, &f->clock, &f->e) ||
		store_put_proposal(f->store, &row, &f->e))
		fail_msg("%s", f->e.msg);
	proposal_row_finish(&row);
	return 0;
}

static int tear_down(void **state)
{
	struct fixture *f = *state;

	mcp_free(f->mcp);
	store_close(f->store);
	scratch_free(f->dir);
	buf_finish(&f->out);
	free(f);
	return 0;
}

static char *with_quotes(const char *text)
{
	char *s = xstrdup(text);

	for (char *at = s; (at = strchr(at, '\''));)
		*at = '"';
	return s;
}

static void say(struct fixture *f, const char *text)
{
	char *line = with_quotes(text);

	mcp_message(f->mcp, line, strlen(line), &f->out);
	free(line);
}

/* NULL expects silence. */
static void expect(struct fixture *f, const char *text)
{
	char *wanted = text ? with_quotes(text) : NULL;

	if (wanted ? !strstr(buf_str(&f->out), wanted) : f->out.len > 0)
		fail_msg("expected %s in %s", text ? text : "nothing", buf_str(&f->out));
	buf_reset(&f->out);
	free(wanted);
}

static void speaks_both_eras_in_one_process(void **state)
{
	static const char *const dialogue[][2] = {
		{"{", "'id':null,'error':{'code':-32700"},
		{"[]", "-32600"},
		{"{'jsonrpc':'2.0','id':{},'method':'ping'}", "'id':null,'error':{'code':-32600"},
		{ASK("tools/list", ""), "-32602"},
		{ASK("tools/list", "'_meta':{" VERSION_IS("2026-07-28") "}"), "clientCapabilities"},
		{ASK("tools/list", "'_meta':{" VERSION_IS("2099") "}"),
			"'supported':['2026-07-28'],'requested':'2099'"},
		{ASK("server/discover", META), "'instructions':"},
		{ASK("ping", META), "-32601"},
		{ASK("prompts/list", META), "-32601"},
		{ASK("initialize", "'protocolVersion':'2025-06-18'"), "'2025-06-18'"},
		{ASK("initialize", "'protocolVersion':'2024-11-05'"), "'2025-11-25'"},
		{ASK("initialize", ""), "'instructions':"},
		{"{'jsonrpc':'2.0','method':'notifications/initialized'}", NULL},
		{"{'jsonrpc':'2.0','id':'x','method':'ping'}", "'id':'x','result':{}"},
		{ASK("tools/list", ""), "}]}}\n"},
		{ASK("tools/list", META), "'cacheScope':'private'"},
		{ASK("tools/list", "'cursor':''"), "-32602"},
		{CALL("approve", "{}"), "-32602"},
		{CALL("proposals", "[]"), "'isError':true"},
		{CALL("proposals", "{'from':-1}"), "from must be an integer from 0"},
		{CALL("proposals", "{'id':'P-1','wait':46}"), "at most 45"},
		{CALL("proposals", "{'id':'P-1','wait':null}"), "not decided yet"},
	};

	for (size_t i = 0; i < sizeof dialogue / sizeof *dialogue; i++) {
		say(*state, dialogue[i][0]);
		expect(*state, dialogue[i][1]);
	}
}

static void the_opening_and_the_list_are_short(void **state)
{
	struct fixture *f = *state;

	say(f, ASK("server/discover", META));
	assert_in_range(f->out.len, 1, 2000);
	expect(f, "briefing");
	say(f, ASK("tools/list", META));
	assert_in_range(f->out.len, 1, 10000);
	for (const char *const *key = proposal_keys; *key; key++) {
		CLEANUP_FREE char *property = xasprintf("\"%s\":{\"type\"", *key);

		assert_non_null(strstr(strstr(buf_str(&f->out), "\"propose\""), property));
	}
}

static void a_wait_ends_on_time_and_blocks_nothing(void **state)
{
	struct fixture *f = *state;

	say(f, WAIT);
	f->ms += 44999;
	assert_true(mcp_resume(f->mcp, false, &f->out));
	expect(f, NULL);
	say(f, ASK("ping", ""));
	expect(f, "'result':{}");
	f->ms++;
	assert_false(mcp_resume(f->mcp, false, &f->out));
	expect(f, "not decided yet");
}

static void a_wait_ends_with_the_decision(void **state)
{
	struct fixture *f = *state;

	say(f, WAIT);
	if (store_set_proposal_state(
		    f->store, "P-1", PROPOSAL_PROPOSED, PROPOSAL_REJECTED, "no", &f->e))
		fail_msg("%s", f->e.msg);
	assert_false(mcp_resume(f->mcp, false, &f->out));
	expect(f, "P-1 closed (rejected)");
}

static void a_cancelled_call_gets_no_answer(void **state)
{
	struct fixture *f = *state;

	say(f, WAIT);
	say(f, "{'jsonrpc':'2.0','method':'notifications/cancelled'}");
	assert_true(mcp_resume(f->mcp, false, &f->out));
	say(f, "{'jsonrpc':'2.0','method':'notifications/cancelled','params':{'requestId':0}}");
	assert_false(mcp_resume(f->mcp, true, &f->out));
	expect(f, NULL);
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		TEST(speaks_both_eras_in_one_process),
		TEST(the_opening_and_the_list_are_short),
		TEST(a_wait_ends_on_time_and_blocks_nothing),
		TEST(a_wait_ends_with_the_decision),
		TEST(a_cancelled_call_gets_no_answer),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
