/* The outbox and the heartbeat, with a real store, real programs and a manual clock. */
#include "config.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>

#include <cmocka.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/mem.h"
#include "server/state/serve_file.h"
#include "model/finding/channel.h"
#include "model/finding/message.h"
#include "server/notify/deliver/heartbeat.h"
#include "server/notify/deliver/outbox.h"
#include "store/findings/outbox.h"
#include "store/write.h"
#include "tests/unit/scratch.h"

#define MINUTE 60
#define HOUR 3600

/* Stands in for `opsdeck post TYPE FILE` too. FILE.answer says how the channel answers. */
static const char program[] = "#!/bin/sh\n"
			      "IFS= read -r m; printf '%s\\n' \"$m\" >>\"$3.tries\"\n"
			      ". \"$3.answer\"; printf '%s\\n' \"$m\" >>\"$3.got\"\n";

static struct {
	char *dir;
	int64_t now_ms;
	struct clock clock;
	struct server_core core;
	struct strs lines;
} w;

/* Handle all that is due. The clock stands still meanwhile, so no program times out. */
static void settle(void)
{
	for (int quiet = 0; quiet < 4; quiet++) {
		siginfo_t info;
		bool running = !waitid(P_ALL, 0, &info, WEXITED | WNOHANG | WNOWAIT);

		loop_step(w.core.loop, running ? 10 : 0);
		heartbeat_send(&w.core);
		if (running)
			quiet = 0;
	}
}

static void pass(int seconds)
{
	for (settle(); seconds--; settle())
		w.now_ms += 1000;
}

static void write_file(const char *name, const char *text, mode_t mode)
{
	char *path = path_join(w.dir, name);

	assert_int_equal(file_write(path, text, strlen(text), mode, NULL), 0);
	free(path);
}

/* Read a file into w.lines, and return their number. */
static size_t lines(const char *name)
{
	char *text = scratch_read(w.dir, name);

	strs_finish(&w.lines);
	strs_split(&w.lines, text ? text : "", '\n');
	free(text);
	return w.lines.n ? w.lines.n - 1 : 0;
}

static void has(size_t line, const char *text)
{
	if (!strstr(w.lines.v[line], text))
		fail_msg("no \"%s\" in %s", text, w.lines.v[line]);
}

static void shows(const char *text)
{
	char *shown = store_get(w.core.store, "channel_error");

	assert_string_equal(shown ? shown : "", text);
	free(shown);
}

static void add(enum message_type type, int host, enum finding_state state, const char *summary)
{
	struct message m = {.type = type,
		.state = state,
		.at_ms = w.now_ms,
		.title = xstrdup(summary),
		.text = xstrdup(summary)};

	*ARR_ADD(m.subjects, m.subject_count, m.subject_cap) =
		(struct message_subject){.host = xasprintf("h%d", host),
			.check = xstrdup("disk"),
			.summary = xstrdup(summary),
			.state = state};
	assert_int_equal(outbox_add(&w.core, &m, NULL), 0);
	message_finish(&m);
}

static void alarm_on(int host)
{
	add(MESSAGE_ALARM, host, FINDING_CRIT, "full");
}

static void restart(void)
{
	outbox_stop(&w.core);
	store_close(w.core.store);
	assert_int_equal(store_open(&w.core.store, w.dir, &w.clock, NULL), 0);
	assert_int_equal(outbox_start(&w.core, NULL), 0);
}

static int set_up(void **state)
{
	struct serve_file f;
	char *text;

	(void)state;
	w.dir = scratch_new();
	w.now_ms = 1800000000000;
	w.clock = clock_frozen(&w.now_ms);
	text = xasprintf("heartbeat: %s/ping\nchannels:\n  web: {type: discord, secret: %s/web}\n"
			 "  own: {type: program, run: [%s/post, a, b, %s/own], secret: %s/own}\n",
		w.dir, w.dir, w.dir, w.dir, w.dir);
	assert_int_equal(serve_file_read(&f, text, strlen(text), "serve.yml", NULL), 0);
	free(text);
	w.core = (struct server_core){.clock = &w.clock,
		.loop = loop_new(&w.clock),
		.config = f.config,
		.paths.self = path_join(w.dir, "post")};
	write_file("post", program, 0700);
	write_file("own", "tgram://12:opensesame/34\n", 0600);
	scratch_write(w.dir, "web.answer", "");
	scratch_write(w.dir, "own.answer", "");
	scratch_write(w.dir, "ping.answer", "");
	restart();
	return 0;
}

static int tear_down(void **state)
{
	(void)state;
	settle();
	outbox_stop(&w.core);
	heartbeat_stop(&w.core);
	core_free_parts(&w.core);
	store_close(w.core.store);
	loop_free(w.core.loop);
	config_finish(&w.core.config);
	free(w.core.paths.self);
	strs_finish(&w.lines);
	scratch_free(w.dir);
	return 0;
}

static void a_rolled_back_message_is_not_sent(void **state)
{
	(void)state;
	assert_int_equal(store_begin(w.core.store, NULL), 0);
	alarm_on(1);
	store_rollback(w.core.store);
	pass(MINUTE);
	assert_int_equal(lines("web.tries"), 0);
}

static void tries_back_off_and_keep_the_id(void **state)
{
	static const int waits[] = {10, 20, 40, 80, 160, 320, 600, 600};

	(void)state;
	scratch_write(w.dir, "web.answer", "echo no route >&2; exit 75");
	alarm_on(1);
	for (size_t i = 0; i < sizeof waits / sizeof *waits; i++) {
		pass(waits[i] - 1);
		assert_int_equal(lines("web.tries"), i + 1);
		pass(1);
		assert_int_equal(lines("web.tries"), i + 2);
	}
	shows("channel web: no route");
	assert_true(outbox_keeps_server(&w.core, 23 * HOUR * 1000));
	assert_false(outbox_keeps_server(&w.core, 24 * HOUR * 1000));
	scratch_write(w.dir, "web.answer", "");
	restart();
	pass(HOUR);
	assert_int_equal(lines("web.tries"), 10);
	assert_string_equal(w.lines.v[0], w.lines.v[9]);
	assert_int_equal(lines("own.got"), 3); /* also that web has failed, and works again */
	assert_false(outbox_keeps_server(&w.core, 0));
	shows("");
}

static void retry_after_is_waited_out_in_order(void **state)
{
	(void)state;
	scratch_write(w.dir, "web.answer", "echo retry-after: 64.57; exit 75");
	alarm_on(1);
	pass(30);
	scratch_write(w.dir, "web.answer", "");
	alarm_on(2);
	restart();
	alarm_on(3);
	pass(34);
	assert_int_equal(lines("web.tries"), 1);
	pass(1);
	assert_int_equal(lines("web.got"), 3);
	has(0, "h1");
	has(1, "h2");
	has(2, "h3");
}

static void a_long_delay_is_reported_and_lasts_an_hour_at_most(void **state)
{
	(void)state;
	scratch_write(
		w.dir, "web.answer", "echo retry-after: 999999999; echo HTTP 429 >&2; exit 75");
	alarm_on(1);
	pass(1);
	shows("channel web: HTTP 429");
	assert_int_equal(lines("own.got"), 2);
	has(1, "channel web failed");
	scratch_write(w.dir, "web.answer", "");
	restart();
	pass(HOUR - MINUTE);
	shows("channel web: HTTP 429");
	pass(MINUTE);
	assert_int_equal(lines("web.got"), 1);
	assert_int_equal(lines("own.got"), 3);
	has(2, "channel web works again");
	shows("");
}

static void an_unreachable_channel_is_reported_unless_all_are(void **state)
{
	(void)state;
	scratch_write(w.dir, "web.answer", "exit 75");
	scratch_write(w.dir, "own.answer", "exit 75");
	alarm_on(1);
	pass(20 * MINUTE);
	scratch_write(w.dir, "own.answer", "");
	pass(30 * MINUTE);
	assert_int_equal(lines("own.got"), 2);
	has(1, "channel web failed");
	scratch_write(w.dir, "web.answer", "");
	pass(10 * MINUTE);
	assert_int_equal(lines("web.got"), 1);
	has(0, "\"kind\":\"alarm\"");
}

static void an_hour_without_a_link_is_one_message(void **state)
{
	(void)state;
	scratch_write(w.dir, "web.answer", "exit 75");
	for (int host = 1; host <= 9; host++) {
		alarm_on(host);
		pass(3 * MINUTE);
		if (host != 2 && host != 5)
			add(MESSAGE_RESOLVED, host, FINDING_OK, "fine");
		pass(3 * MINUTE);
	}
	pass(6 * MINUTE);
	scratch_write(w.dir, "web.answer", "");
	pass(HOUR);
	assert_int_equal(lines("web.got"), 1);
	has(0, "\"state\":\"crit\",\"silent\":false,\"title\":\"2 problems are open, 7 came and "
	       "went\"");
	has(0, "crit: h2 disk: full\\ncrit: h5 disk: full\\n\\nCame and went:\\nh1 disk: full\\n");
	assert_int_equal(lines("own.got"), 18);
}

static void only_the_newest_briefing_waits(void **state)
{
	(void)state;
	scratch_write(w.dir, "web.answer", "exit 75");
	add(MESSAGE_BRIEFING, 0, FINDING_OK, "Monday");
	alarm_on(1);
	add(MESSAGE_BRIEFING, 0, FINDING_OK, "Tuesday");
	pass(10 * MINUTE);
	scratch_write(w.dir, "web.answer", "");
	pass(10 * MINUTE);
	assert_int_equal(lines("web.got"), 2);
	has(0, "\"kind\":\"alarm\"");
	has(1, "Tuesday");
}

static void a_dead_url_is_reported_once_and_left_alone(void **state)
{
	(void)state;
	scratch_write(w.dir, "web.answer", "echo HTTP 404 >&2; exit 3");
	alarm_on(1);
	pass(MINUTE);
	restart();
	scratch_write(w.dir, "web.answer", "");
	pass(2 * HOUR);
	assert_int_equal(lines("web.tries"), 1);
	shows("channel web: HTTP 404");
	write_file("web", "another URL", 0600);
	pass(10);
	assert_int_equal(lines("web.got"), 1);
	assert_int_equal(lines("own.got"), 3);
	has(1, "channel web failed");
	has(2, "channel web works again");
	shows("");
}

static void a_failed_program_is_tried_every_hour(void **state)
{
	(void)state;
	scratch_write(w.dir, "own.answer", "exit 1");
	alarm_on(1);
	pass(HOUR + MINUTE);
	assert_int_equal(lines("own.tries"), 2);
	assert_int_equal(lines("web.got"), 2);
	shows("channel own: the channel's program exited with 1");
}

static void a_url_behind_a_proxy_is_tried_again(void **state)
{
	(void)state;
	w.core.config.channels[0].type = CHANNEL_NTFY;
	scratch_write(w.dir, "web.answer", "echo HTTP 404 >&2; exit 3");
	alarm_on(1);
	pass(MINUTE);
	scratch_write(w.dir, "web.answer", "");
	pass(HOUR);
	assert_int_equal(lines("web.got"), 1);
}

static void an_emergency_waits_only_for_retry_after(void **state)
{
	(void)state;
	scratch_write(w.dir, "own.answer", "exit 1");
	scratch_write(w.dir, "web.answer", "echo retry-after: 100; exit 75");
	alarm_on(1);
	pass(MINUTE);
	scratch_write(w.dir, "own.answer", "");
	add(MESSAGE_EMERGENCY, 2, FINDING_CRIT, "faulted");
	pass(1);
	assert_int_equal(lines("own.got"), 2);
	assert_int_equal(lines("web.tries"), 1);
}

static void dropped_messages_are_reported(void **state)
{
	(void)state;
	assert_int_equal(store_outbox_add(w.core.store, "old", "{}", NULL), 0);
	restart();
	restart();
	pass(1);
	assert_int_equal(lines("web.got"), 1);
	has(0, "channel old was removed");
}

static void a_killed_program_has_not_refused(void **state)
{
	(void)state;
	scratch_write(w.dir, "web.answer", "kill -9 $$");
	alarm_on(1);
	pass(10);
	assert_int_equal(lines("web.tries"), 2);
	shows("");
}

static void a_store_that_fails_causes_no_repeats(void **state)
{
	(void)state;
	alarm_on(1);
	assert_int_equal(store_begin(w.core.store, NULL), 0); /* the outbox cannot begin another */
	pass(MINUTE);
	store_rollback(w.core.store);
	pass(MINUTE);
	assert_int_equal(lines("web.got"), 1);
	assert_false(outbox_keeps_server(&w.core, 0));
}

static void secrets_stay_out_of_messages_and_errors(void **state)
{
	(void)state;
	scratch_write(w.dir, "own.answer", "echo bad opensesame at https://x/y >&2; exit 1");
	add(MESSAGE_ALARM, 1, FINDING_CRIT, "password=hunter2hunter2");
	pass(1);
	assert_int_equal(lines("web.got"), 2);
	assert_null(strstr(w.lines.v[0], "hunter2"));
	shows("channel own: bad [hidden] at https://[hidden]");
}

static void a_secret_that_others_can_read_is_refused(void **state)
{
	(void)state;
	write_file("own", "opensesame", 0640);
	alarm_on(1);
	pass(1);
	assert_int_equal(lines("own.tries"), 0);
	assert_int_equal(lines("web.got"), 2);
	has(1, "set its mode to 0600");
}

static void only_stored_sweeps_are_pinged(void **state)
{
	(void)state;
	pass(HOUR);
	assert_int_equal(lines("ping.tries"), 0);
	for (int i = 0; i < 59; i++) {
		w.core.sweeps_stored++;
		pass(1);
	}
	assert_int_equal(lines("ping.tries"), 5);
	pass(HOUR);
	assert_int_equal(lines("ping.tries"), 6);
	scratch_write(w.dir, "ping.answer", "exit 75");
	w.core.sweeps_stored++;
	pass(HOUR);
	assert_int_equal(lines("ping.tries"), 9);
	assert_false(heartbeat_is_busy(&w.core));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_rolled_back_message_is_not_sent),
		TEST(tries_back_off_and_keep_the_id),
		TEST(retry_after_is_waited_out_in_order),
		TEST(a_long_delay_is_reported_and_lasts_an_hour_at_most),
		TEST(an_unreachable_channel_is_reported_unless_all_are),
		TEST(an_hour_without_a_link_is_one_message),
		TEST(only_the_newest_briefing_waits),
		TEST(a_dead_url_is_reported_once_and_left_alone),
		TEST(a_failed_program_is_tried_every_hour),
		TEST(a_url_behind_a_proxy_is_tried_again),
		TEST(an_emergency_waits_only_for_retry_after),
		TEST(dropped_messages_are_reported),
		TEST(a_killed_program_has_not_refused),
		TEST(a_store_that_fails_causes_no_repeats),
		TEST(secrets_stay_out_of_messages_and_errors),
		TEST(a_secret_that_others_can_read_is_refused),
		TEST(only_stored_sweeps_are_pinged),
	};

	signal(SIGPIPE, SIG_IGN);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
