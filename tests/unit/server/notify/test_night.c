/*
 * Notifications from the whole server, whose clock the test moves. Its hosts replay the samples of
 * the shipped checks, and its channel is a program that appends to a file.
 */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include <cmocka.h>

#include "cli/check/directory.h"
#include "base/buf.h"
#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "judge/worker/worker.h"
#include "io/db/db.h"
#include "server/server.h"
#include "server/socket/socket.h"
#include "store/findings/alert.h"
#include "store/findings/outbox.h"
#include "store/findings/silence_scope.h"
#include "store/read.h"
#include "server/sweep/batch.h"
#include "server/sweep/sweep.h"
#include "tests/unit/scratch.h"

#define MIDNIGHT_MS 1795305600000 /* 2026-11-22, the day of the samples */
#define AT(hour, minute) (MIDNIGHT_MS + ((hour)*60 + (minute)) * 60000)
#define TICK_MS 10000
#define PATIENCE_S 240

struct night {
	char *dir;
	struct strs texts; /* see text */
	int64_t now;
	struct clock clock;
	bool on_demand, stopped;
	struct server *server;
	struct server_core *core;
	struct err e;
};

#define OK(n, call)                                                                                \
	do {                                                                                       \
		if ((call) != 0)                                                                   \
			fail_msg("%s", (n)->e.msg);                                                \
	} while (0)

/* A string that lives until the end of the test. */
__attribute__((format(printf, 2, 3))) static char *text(struct night *n, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	strs_take(&n->texts, xvasprintf(fmt, ap));
	va_end(ap);
	return n->texts.v[n->texts.n - 1];
}

static void record(struct night *n, const char *stem, const struct doc *sample)
{
	scratch_write(n->dir, text(n, "%s.out", stem), doc_get_str(sample, "stdout", ""));
	scratch_write(n->dir, text(n, "%s.rc", stem),
		doc_get_str(sample, "status", text(n, "%d", (int)doc_get_int(sample, "exit", 0))));
}

/* From now on, the host answers with this sample of the check. */
static void show(struct night *n, const char *host, const char *check, const char *sample)
{
	const char *from = text(n, "%s/checks/%s", getenv("OPSDECK_SRCDIR"), check);
	char *yaml = scratch_read(from, "check.yml");
	struct doc *file = NULL;
	const struct doc *all;

	assert_non_null(yaml);
	scratch_write(n->dir, text(n, "checks/%s/check.yml", check), yaml);
	scratch_write(n->dir, text(n, "checks/%s/detect.sh", check), "true\n");
	free(yaml);
	if (sample)
		OK(n, check_dir_yaml(&file, text(n, "%s/samples/%s.yml", from, sample), &n->e));
	all = doc_get(file, "samples");
	for (size_t i = 0; i < doc_len(all); i++) {
		const char *stem = text(n, "%s/%s.%s", host, check, doc_key(all, i));
		const struct doc *item = doc_at(doc_get(doc_value(all, i), "each"), 0);

		if (item)
			record(n, text(n, "%s@%s", stem, doc_get_str(item, "name", "")), item);
		else
			record(n, stem, doc_value(all, i));
	}
	doc_free(file);
}

static void step(struct night *n, time_t since)
{
	assert_true(time(NULL) < since + PATIENCE_S);
	n->stopped |= !server_step(n->server, 5);
}

/* Run the server until it waits for its clock. */
static void settle(struct night *n)
{
	time_t since = time(NULL);

	n->stopped |= !server_step(n->server, 0);
	while (!n->stopped) {
		struct strs queue = {0};

		OK(n, store_outbox_read(n->core->store, "phone", 1, &queue, &n->e));
		if (!queue.n && !batch_is_busy(n->core))
			return;
		strs_finish(&queue);
		step(n, since);
	}
}

static void run_until(struct night *n, int64_t at_ms)
{
	while (n->now + TICK_MS < at_ms) {
		n->now += TICK_MS;
		settle(n);
	}
}

/* Run for 6 minutes, then leave out the sweeps of a time in which nothing happens. */
static void rest_until(struct night *n, int64_t at_ms)
{
	run_until(n, n->now + 6 * 60000);
	n->now = at_ms - TICK_MS;
}

static void restart(struct night *n)
{
	server_free(n->server);
	n->server = server_new(&(struct serve_spec){.repo = text(n, "%s/ops", n->dir),
				       .state = text(n, "%s/state", n->dir),
				       .socket = text(n, "%s/socket", n->dir),
				       .clock = &n->clock,
				       .on_demand = n->on_demand,
				       .linger_ms = 1000},
		&n->e);
	if (!n->server)
		fail_msg("%s", n->e.msg);
	n->core = server_core_of(n->server);
	n->stopped = false;
}

/* Each host is "NAME: KEYS". */
static void start(struct night *n, const char *const *hosts)
{
	const char *ops = text(n, "%s/ops", n->dir), *fleet = "estate: night\nhosts:\n";

	for (; *hosts; hosts++) {
		int len = (int)strcspn(*hosts, ":");
		const char *replay =
			text(n, ", transport: replay, replay: %s/%.*s", n->dir, len, *hosts);

		fleet = text(n, "%s  %.*s: {%s%s}\n", fleet, len, *hosts, *hosts + len + 2,
			strstr(*hosts, "transport") ? "" : replay);
	}
	scratch_write(ops, "fleet.yml", fleet);
	free(GIT(ops, "init", "-qb", "main"));
	free(GIT(ops, "add", "."));
	free(GIT(ops, "-c", "user.name=max", "-c", "user.email=max@example.net", "commit", "-qmx"));
	restart(n);
}
#define START(n, ...) start(n, (const char *const[]){__VA_ARGS__, NULL})

/* This key of every message so far, each followed by a newline. */
static const char *sent(struct night *n, const char *key)
{
	char *file = scratch_read(n->dir, "sent"), *rest = file, *line;
	const char *all = "";

	while ((line = strsep(&rest, "\n")) && *line) {
		struct doc *d;

		OK(n, json_read(&d, line, strlen(line), "sent", &n->e));
		all = text(n, "%s%s\n", all, doc_get_str(d, key, ""));
		doc_free(d);
	}
	free(file);
	return all;
}

static void assert_said(struct night *n, const char *part)
{
	if (!strstr(sent(n, "text"), part))
		fail_msg("no \"%s\" in:\n%s", part, sent(n, "text"));
}

/* Send a request, and run the server until it has answered. */
static const char *answer_to(struct night *n, int fd, const char *request, const char *args)
{
	time_t since = time(NULL);
	char answer[4096] = "";

	dprintf(fd, "{\"id\":1,\"request\":\"%s\",\"args\":%s}\n", request, args);
	while (read(fd, answer, sizeof answer - 1) <= 0)
		step(n, since);
	return text(n, "%s", answer);
}

static void an_agent_pays_for_the_review_of_its_proposal(void **state)
{
	static const char args[] = "{\"proposal\":\"{title: t, reason: r, steps: "
				   "[{reference: runbooks/a.md, content: a}]}\"}";
	struct night *n = *state;
	time_t since = time(NULL);
	int pair[2];

	show(n, "web", "load", "fine");
	START(n, "web: tags: [linux]");
	assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, pair), 0);
	socket_adopt(n->core->socket, pair[0], ROLE_AGENT, 1000, "luna");
	assert_non_null(strstr(answer_to(n, pair[1], "propose", args), "P-1"));
	/* The review goes on after the answer. */
	n->now += 16 * 60000;
	while (n->core->borrows)
		step(n, since);
	assert_non_null(strstr(answer_to(n, pair[1], "propose", args), "try again in 240 s"));
	close(pair[1]);
}

static void a_lively_night(void **state)
{
	struct night *n = *state;

	show(n, "web", "load", "fine");
	show(n, "nas", "load", "fine");
	show(n, "lab", "load", "crit");
	show(n, "pve1", "quorum", "node1-fine");
	show(n, "pve2", "quorum", "node1-fine");
	scratch_write(n->dir, "ops/notify.yml",
		"rules:\n"
		"- {name: backups, hosts: nas, checks: load, hours: 01:30-02:30, notify: "
		"briefing}\n"
		"- {hosts: lab, notify: never}\n");
	START(n, "web: tags: [linux]", "nas: tags: [linux]", "lab: tags: [linux]",
		"pve1: tags: [cluster]", "pve2: tags: [cluster]");

	rest_until(n, AT(1, 35));
	show(n, "nas", "load", "crit");
	rest_until(n, AT(2, 20));
	show(n, "nas", "load", "fine");

	rest_until(n, AT(3, 0));
	show(n, "web", "load", "crit");
	run_until(n, AT(3, 1));
	show(n, "web", "load", "fine");

	rest_until(n, AT(4, 0));
	scratch_write(n->dir, "web/unreachable", "connection refused\n");
	run_until(n, AT(4, 1) + 40000);
	assert_int_equal(unlink(text(n, "%s/web/unreachable", n->dir)), 0);

	rest_until(n, AT(5, 0));
	assert_string_equal(sent(n, "title"), "");
	show(n, "pve1", "quorum", "node1-blocked");
	show(n, "pve2", "quorum", "node1-blocked");
	run_until(n, AT(5, 1));
	assert_string_equal(sent(n, "title"), "emergency: quorum on pve1 and pve2\n");
	restart(n);
	run_until(n, AT(5, 10));
	show(n, "pve1", "quorum", "node1-fine");
	show(n, "pve2", "quorum", "node1-fine");

	rest_until(n, AT(7, 29));
	run_until(n, AT(7, 32));
	restart(n);
	run_until(n, AT(7, 34));
	assert_string_equal(sent(n, "kind"), "emergency\nresolved\nbriefing\n");
	assert_said(n, "quorum on pve1, pve2: ok after 10m");
	assert_said(n, "crit nas load");
	assert_said(n, "1 passed too soon");
	assert_said(n, "unreachable web reachable");
	assert_null(strstr(sent(n, "text"), "lab load"));
}

static void the_shipped_checks_raise_the_emergencies(void **state)
{
	struct night *n = *state;

	show(n, "faulted", "zpool", "list-faulted");
	show(n, "degraded", "zpool", "resilver-spare");
	show(n, "nut", "ups", "on-battery");
	show(n, "apc", "apcupsd", "on-battery");
	START(n, "faulted: tags: [zfs]", "degraded: tags: [zfs]", "apc: tags: [apcupsd]",
		"nut: tags: [ups], params: {ups: [rack]}");
	run_until(n, AT(1, 4));
	assert_string_equal(sent(n, "kind"), "emergency\nemergency\nemergency\nalarm\n");
	assert_non_null(strstr(sent(n, "title"), "crit: zpool on degraded\n"));
}

static void on_swept(void *arg, const struct doc *result, const struct err *error)
{
	(void)arg;
	(void)result;
	assert_null(error);
}

static void sweep_once(struct night *n)
{
	OK(n, sweep_now(n->core->sweep, NULL, on_swept, NULL, &n->e));
	settle(n);
	run_until(n, n->now + 5 * 60000);
	assert_true(n->stopped);
}

static void a_sweep_from_cron_is_enough(void **state)
{
	struct night *n = *state;

	n->on_demand = true;
	show(n, "web", "load", "crit");
	START(n, "web: tags: [linux]");
	sweep_once(n);
	assert_string_equal(sent(n, "kind"), "alarm\n");
	show(n, "web", "load", "fine");
	n->now = AT(9, 0);
	restart(n);
	sweep_once(n);
	assert_string_equal(sent(n, "kind"), "alarm\nbriefing\nresolved\n");
	assert_said(n, "Came and went");
}

static void the_briefing_only_counts_what_is_no_news(void **state)
{
	struct night *n = *state;

	scratch_write(n->dir, "ops/notify.yml", "rules: [{hosts: quiet, notify: briefing}]\n");
	show(n, "web", "load", "crit");
	show(n, "brief", "load", "crit");
	show(n, "quiet", "load", "crit");
	START(n, "web: tags: [linux]", "brief: tags: [linux]", "quiet: tags: [linux]");
	run_until(n, AT(1, 1));
	show(n, "brief", "load", "fine");
	run_until(n, AT(1, 5));
	show(n, "web", "load", "fine");
	show(n, "quiet", "load", "warn");
	run_until(n, AT(1, 6));
	show(n, "quiet", "load", "fine");
	rest_until(n, AT(7, 28));
	run_until(n, AT(7, 32));
	assert_said(n, "Came and went (3)\nwarn quiet load for");
	assert_said(n, "\n1 had an alarm");
	assert_said(n, "\n1 passed too soon");
}

static int64_t acknowledge(struct night *n, const char *host, const char *check)
{
	struct silence ack = {.type = SILENCE_FINDING,
		.who = xstrdup("max"),
		.reason = xstrdup("on my way"),
		.from_ms = n->now,
		.until_ms = AT(9, 0)};
	int64_t id;

	strs_add(&ack.hosts, host);
	strs_add(&ack.checks, check);
	OK(n, store_silence(n->core->store, &ack, &n->e));
	id = ack.id;
	silence_finish(&ack);
	return id;
}

static void a_silence_ends_with_its_reason(void **state)
{
	struct night *n = *state;
	int64_t id;

	show(n, "web", "load", "warn");
	START(n, "web: tags: [linux]");
	run_until(n, AT(1, 4));
	id = acknowledge(n, "web", "load");
	run_until(n, AT(1, 5));
	OK(n, store_end_silence(n->core->store, id, "ended by max", &n->e));
	restart(n);
	run_until(n, AT(1, 9));
	assert_string_equal(sent(n, "kind"), "alarm\nalarm\n");
	assert_said(n, "on my way");
}

static void an_emergency_ends_an_earlier_silence(void **state)
{
	struct night *n = *state;

	show(n, "nut", "ups", "on-battery");
	scratch_write(n->dir, "nut/ups.ups@rack.out", "ups.status: OB\n");
	START(n, "nut: tags: [ups], params: {ups: [rack]}");
	run_until(n, AT(1, 4));
	acknowledge(n, "nut", "ups");
	show(n, "nut", "ups", "on-battery");
	run_until(n, AT(1, 22));
	acknowledge(n, "nut", "ups");
	run_until(n, AT(1, 38));
	assert_string_equal(sent(n, "kind"), "alarm\nemergency\nemergency\n");
}

static void an_emergency_under_an_exception_is_reported_once(void **state)
{
	struct night *n = *state;

	show(n, "nas", "zpool", "resilver-spare");
	scratch_write(n->dir, "ops/exceptions.yml",
		"- {check: zpool, hosts: [nas], state: crit, until: 2026-12-01, reason: "
		"ordered}\n");
	START(n, "nas: tags: [zfs]");
	run_until(n, AT(1, 4));
	assert_string_equal(sent(n, "kind"), "");
	show(n, "nas", "zpool", "list-faulted");
	run_until(n, AT(1, 12));
	restart(n);
	run_until(n, AT(1, 30));
	assert_string_equal(sent(n, "kind"), "emergency\n");
}

/* A daily check whose failed jobs are the lines of web/jobs.failed.out. */
static void write_jobs_check(struct night *n)
{
	scratch_write(n->dir, "checks/jobs/check.yml",
		"title: Jobs\nabout: Jobs.\napplies: everywhere\nevery: 1d\nfail_after: 2\n"
		"commands: {failed: {argv: [/bin/true], read: {type: lines, empty: true}}}\n"
		"facts: .failed.value\nitems: '[.[] | {name: .} + crit(\"failed\")]'\n");
	scratch_write(n->dir, "web/jobs.failed.out", "");
}

static void start_with_jobs(struct night *n)
{
	write_jobs_check(n);
	START(n, "web: tags: [linux]");
	run_until(n, AT(1, 1));
}

static void sweep_jobs(struct night *n, const char *failed)
{
	scratch_write(n->dir, "web/jobs.failed.out", failed);
	OK(n, sweep_now(n->core->sweep, NULL, on_swept, NULL, &n->e));
	settle(n);
}

static void a_blip_below_fail_after_is_in_the_briefing(void **state)
{
	struct night *n = *state;

	start_with_jobs(n);
	sweep_jobs(n, "dump\n");
	run_until(n, AT(1, 2));
	sweep_jobs(n, "");
	rest_until(n, AT(7, 29));
	run_until(n, AT(7, 32));
	assert_string_equal(sent(n, "kind"), "briefing\n");
	assert_said(n, "crit web jobs for 1m");
}

static void each_failed_job_is_reported_soon_and_once(void **state)
{
	struct night *n = *state;

	start_with_jobs(n);
	sweep_jobs(n, "dump\n");
	run_until(n, AT(1, 9));
	assert_string_equal(sent(n, "kind"), "alarm\n");
	restart(n);
	run_until(n, AT(1, 14));
	sweep_jobs(n, "dump\nsync\n");
	run_until(n, AT(1, 19));
	assert_string_equal(sent(n, "kind"), "alarm\nalarm\n");
	assert_said(n, "(new: sync)");
}

static void commit_change(struct night *n, const char *host)
{
	static const enum proposal_state states[] = {PROPOSAL_PROPOSED, PROPOSAL_APPROVED,
		PROPOSAL_APPLYING, PROPOSAL_APPLIED, PROPOSAL_VERIFIED, PROPOSAL_COMMITTED};
	CLEANUP(proposal_row_finish)
	struct proposal_row row = {.p = {.title = xstrdup("Tune"), .expires_ms = INT64_MAX}};

	row.p.created_ms = clock_wall(n->core->clock);
	row.outcome.revertible = true;
	strs_add(&row.p.hosts, host);
	OK(n, store_put_proposal(n->core->store, &row, &n->e));
	for (size_t i = 1; i < sizeof states / sizeof *states; i++)
		OK(n, store_set_proposal_state(
			      n->core->store, row.p.id, states[i - 1], states[i], NULL, &n->e));
}

static int change_before_jobs(struct night *n, const char *failed)
{
	CLEANUP(finding_finish) struct finding f = {0};

	sweep_jobs(n, failed);
	OK(n, reader_finding(n->core->reader, "web", "jobs", &f, &n->e));
	return f.after_change;
}

static void only_a_problem_soon_after_a_change_names_it(void **state)
{
	struct night *n = *state;

	start_with_jobs(n);
	sweep_jobs(n, "dump\n");
	run_until(n, AT(1, 9));
	commit_change(n, "web");
	run_until(n, AT(1, 10));
	commit_change(n, "web2");
	assert_int_equal(change_before_jobs(n, "dump\n"), 0);
	assert_int_equal(change_before_jobs(n, "dump\nsync\n"), 1);
	run_until(n, AT(1, 14));
	assert_said(n,
		"This came soon after P-1 on web (Tune). If that is the cause: opsdeck proposal "
		"revert P-1");
	rest_until(n, AT(1, 45));
	run_until(n, AT(1, 46));
	assert_int_equal(change_before_jobs(n, "sync\n"), 1);
	assert_int_equal(change_before_jobs(n, "sync\nmail\n"), 0);
}

static void changes_with_one_title_share_a_line(void **state)
{
	struct night *n = *state;

	write_jobs_check(n);
	scratch_write(n->dir, "db/jobs.failed.out", "");
	START(n, "web: tags: [linux]", "db: tags: [linux]");
	run_until(n, AT(1, 1));
	commit_change(n, "web");
	commit_change(n, "db");
	run_until(n, AT(1, 2));
	scratch_write(n->dir, "db/jobs.failed.out", "dump\n");
	sweep_jobs(n, "dump\n");
	run_until(n, AT(1, 9));
	assert_said(n,
		"P-2 on db, P-1 on web (Tune). If that is the cause: opsdeck proposal revert ID");
}

/* The upgrade was at 00:59:30. */
static void upgrade_while_watched(struct night *n)
{
	int64_t seen_ms = n->now;

	n->now -= 2 * 60000;
	show(n, "web", "load", "fine");
	show(n, "web", "package-log", "fine");
	START(n, "web: tags: [linux, package-log]");
	run_until(n, seen_ms);
	show(n, "web", "load", "crit");
	show(n, "web", "package-log", "upgraded");
}

static void an_upgrade_before_the_first_check_explains_nothing(void **state)
{
	struct night *n = *state;

	show(n, "web", "load", "crit");
	show(n, "web", "package-log", "upgraded");
	START(n, "web: tags: [linux, package-log]");
	run_until(n, AT(1, 5));
	assert_said(n, "load on web: crit for 2m: ");
}

static void an_upgrade_is_an_expected_change(void **state)
{
	struct night *n = *state;
	struct transition *t;
	size_t count;

	upgrade_while_watched(n);
	run_until(n, AT(1, 9));
	assert_string_equal(sent(n, "kind"), "");
	run_until(n, AT(1, 11));
	assert_said(n, "since openssh-server 1:9.2p1-2 → 1:9.3p1-1");
	OK(n, reader_transitions(n->core->reader, "web", "load", 1, &t, &count, &n->e));
	assert_string_equal(t->cause, "openssh-server 1:9.2p1-2 → 1:9.3p1-1");
	transitions_free(t, count);
}

static void an_upgrade_by_a_proposal_delays_nothing_after_its_end(void **state)
{
	struct night *n = *state;
	char host[] = "web", cause[] = "P-1, openssh-server", approver[] = "max";
	struct expected_change window = {.host = host,
		.cause = cause,
		.approver = approver,
		.proposal = "P-1",
		.from_ms = AT(0, 59),
		.until_ms = AT(1, 9)};

	upgrade_while_watched(n);
	OK(n, store_expect(n->core->store, &window, &n->e));
	OK(n, store_end_expected(n->core->store, "P-1", &n->e));
	run_until(n, AT(1, 8));
	assert_string_equal(sent(n, "kind"), "alarm\n");
}

static void an_upgrade_in_the_future_counts_from_now(void **state)
{
	struct night *n = *state;

	n->now = AT(0, 0);
	upgrade_while_watched(n);
	run_until(n, AT(0, 12));
	assert_said(n, "since openssh-server");
}

static void alter_store(struct night *n, const char *sql)
{
	struct db *db;

	OK(n, db_open(&db, text(n, "%s/state/store.db", n->dir), DB_WRITE, "the store", &n->e));
	OK(n, db_script(db, sql, &n->e));
	db_close(db);
}

static void an_alarm_that_cannot_be_stored_is_not_lost(void **state)
{
	struct night *n = *state;

	show(n, "web", "load", "crit");
	START(n, "web: tags: [linux]");
	alter_store(n, "CREATE TRIGGER no_room BEFORE INSERT ON outbox"
		       " BEGIN SELECT raise(ABORT, 'no room'); END");
	run_until(n, AT(1, 4));
	for (time_t since = time(NULL); !strstr(sent(n, "text"), "no room"); n->now += 10)
		step(n, since);
	assert_null(strstr(sent(n, "title"), "load on web"));
	alter_store(n, "DROP TRIGGER no_room");
	run_until(n, n->now + 2 * 60000);
	assert_non_null(strstr(sent(n, "title"), "crit: load on web"));
}

static enum finding_state state_of(struct night *n, const char *host, const char *check)
{
	enum finding_state state;
	struct finding f;

	OK(n, reader_finding(n->core->reader, host, check, &f, &n->e));
	state = f.state;
	finding_finish(&f);
	return state;
}

/* The first run of the check fails, but only after the second has succeeded. */
static void a_slow_sweep_keeps_a_newer_finding(void **state)
{
	struct night *n = *state;
	const struct finding *again =
		&(struct finding){.host = text(n, "web"), .check = text(n, "slow")};
	time_t since = time(NULL);

	n->on_demand = true;
	scratch_write(n->dir, "slow.sh",
		"cd \"${0%/*}\"; mkdir first || exit 0\n"
		"while [ -d first ]; do sleep 0.05; done; exit 1\n");
	scratch_write(n->dir, "checks/slow/check.yml",
		text(n,
			"title: Slow\nabout: Waits.\napplies: everywhere\n"
			"commands: {run: {argv: [/bin/sh, %s/slow.sh], exits: [0, 1], read: exit, "
			"timeout: 5m}}\n"
			"facts: '{status: .run.exit}'\n"
			"rules: [{when: .status != 0, state: crit, say: '\"old\"'}]\n",
			n->dir));
	START(n, "web: transport: local");
	OK(n, sweep_now(n->core->sweep, NULL, on_swept, NULL, &n->e));
	while (!file_is_dir(text(n, "%s/first", n->dir)))
		step(n, since);
	n->now++;
	sweep_recheck(n->core, &again, 1);
	while (state_of(n, "web", "slow") != FINDING_OK)
		step(n, since);
	n->now++;
	assert_int_equal(rmdir(text(n, "%s/first", n->dir)), 0);
	settle(n);
	assert_int_equal(state_of(n, "web", "slow"), FINDING_OK);
}

/* The site shop.example answers, or not; and these containers differ from their files. */
static void show_shop(struct night *n, const char *result, const char *const *differing)
{
	const char *projects = "";

	for (; *differing; differing++)
		projects = text(n,
			"%s{\"directory\": \"/srv/%s\", \"name\": \"%s\", \"lines\": [\"differs %s "
			"networks\"]}\n",
			projects, *differing, *differing, *differing);
	scratch_write(n->dir, "web/compose-drift.projects.out", projects);
	scratch_write(n->dir, "web/services.host.out",
		text(n,
			"{\"name\": \"http://shop.example/\", \"container\": \"shop\", \"result\": "
			"\"%s\", \"text\": \"HTTP\"}\n",
			result));
}
#define SHOP(n, result, ...)                                                                       \
	show_shop(n, result, (const char *const[]){__VA_ARGS__ __VA_OPT__(, ) NULL})

static void show_services(struct night *n)
{
	static const char *const scripts[] = {"on_demand", "probe", "sockets", "sites",
		"flat_settings", "traefik", "containers", "trials", "greetings", "pages", "links",
		"host", "bastion", NULL};

	show(n, "web", "services", "site-retired");
	for (const char *const *name = scripts; *name; name++)
		scratch_write(n->dir, text(n, "checks/services/%s.pl", *name), "1;\n");
}

static void start_shop(struct night *n)
{
	show_services(n);
	show(n, "web", "compose-drift", "fine");
	scratch_write(n->dir, "ops/refs/web/services",
		"http://shop.example/ ok loopback container=shop\n");
	SHOP(n, "answered");
	START(n, "web: tags: [linux, compose]");
	run_until(n, AT(1, 1));
}

static void the_alarm_of_an_application_covers_its_drift(void **state)
{
	struct night *n = *state;

	start_shop(n);
	SHOP(n, "error", "shop");
	run_until(n, AT(1, 12));
	SHOP(n, "answered");
	run_until(n, AT(1, 22));
	assert_string_equal(sent(n, "title"), "crit: services on web\nresolved: services on web\n");
}

static void only_that_drift_is_covered_and_only_so_long(void **state)
{
	struct night *n = *state;

	start_shop(n);
	SHOP(n, "error", "wiki");
	run_until(n, AT(1, 12));
	SHOP(n, "error", "wiki", "shop");
	run_until(n, AT(1, 22));
	assert_string_equal(
		sent(n, "title"), "crit: services on web\ndrift: compose-drift on web\n");
	SHOP(n, "answered", "wiki", "shop");
	run_until(n, AT(1, 32));
	assert_said(n, "new: shop");
}

static void a_failure_without_an_alarm_covers_no_drift(void **state)
{
	struct night *n = *state;

	scratch_write(n->dir, "ops/notify.yml", "rules: [{checks: services, notify: never}]\n");
	start_shop(n);
	SHOP(n, "error", "shop");
	run_until(n, AT(1, 12));
	assert_string_equal(sent(n, "title"), "drift: compose-drift on web\n");
}

static void a_silenced_alarm_covers_no_drift(void **state)
{
	struct night *n = *state;

	start_shop(n);
	SHOP(n, "error", "shop");
	run_until(n, AT(1, 12));
	acknowledge(n, "web", "services");
	run_until(n, AT(1, 22));
	assert_said(n, "shop: differs from its files");
}

static void an_alarm_covers_drift_for_a_day(void **state)
{
	struct night *n = *state;

	start_shop(n);
	SHOP(n, "error", "shop");
	run_until(n, AT(1, 12));
	assert_string_equal(sent(n, "title"), "crit: services on web\n");
	rest_until(n, AT(25, 12));
	run_until(n, AT(25, 22));
	assert_non_null(strstr(sent(n, "title"), "drift: compose-drift on web\n"));
}

#define ENABLED(name, state)                                                                       \
	"Id=" name ".service\nActiveState=" state "\nSubState=any\nUnitFileState=enabled\n\n"

static void an_alarm_covers_no_line_about_another_item(void **state)
{
	struct night *n = *state;

	show(n, "web", "units", "adopted-stopped");
	scratch_write(n->dir, "checks/units/list.sh", "true\n");
	scratch_write(n->dir, "checks/units/show.sh", "true\n");
	scratch_write(n->dir, "web/units.container.rc", "absent");
	scratch_write(n->dir, "ops/refs/web/units", "cron.service\nnginx.service\n");
	scratch_write(n->dir, "web/units.shown.out",
		ENABLED("cron", "active") ENABLED("nginx", "active"));
	start_shop(n);
	scratch_write(n->dir, "web/units.shown.out",
		ENABLED("cron", "active") ENABLED("nginx", "inactive"));
	scratch_write(n->dir, "web/services.host.out",
		"{\"name\": \"http://shop.example/\", \"unit\": \"nginx.service\", \"result\": "
		"\"error\", \"text\": \"HTTP\"}\n");
	run_until(n, AT(1, 12));
	assert_string_equal(sent(n, "title"), "crit: services on web\n");
	scratch_write(n->dir, "web/units.shown.out",
		ENABLED("cron", "active") ENABLED("nginx", "inactive") ENABLED("other", "active"));
	run_until(n, AT(1, 22));
	assert_string_equal(sent(n, "title"), "crit: services on web\ndrift: units on web\n");
}

/* ---- a project behind a proxy, whose web server and worker exit without their database ---- */

static void show_containers(struct night *n, const char *db, const char *app, const char *other)
{
	scratch_write(n->dir, "web/containers.docker.out",
		text(n,
			"CONTAINER ID   IMAGE   STATUS                          PORTS    NAMES\n"
			"a1             app     %-32s80/tcp   shop\n"
			"a2             app     %-32s80/tcp   worker\n"
			"a3             redis   %-32s81/tcp   db\n"
			"a4             app     %-32s80/tcp   other\n",
			app, app, db, other));
}

static void show_project(struct night *n, const char *status, const char *db, const char *app)
{
	const char *member = "{\"Project\": \"shop\", \"ExitCode\": 0, \"Name\"";

	scratch_write(n->dir, "web/compose.projects.out",
		text(n, "[{\"Name\": \"shop\", \"Status\": \"%s\", \"ConfigFiles\": \"/s/c.yml\"}]",
			status));
	scratch_write(n->dir, "web/compose.containers@shop.rc", "0");
	scratch_write(n->dir, "web/compose.containers@shop.out",
		text(n,
			"%s: \"shop\", \"State\": \"%s\"}\n%s: \"worker\", \"State\": \"%s\"}\n"
			"%s: \"db\", \"State\": \"%s\"}\n",
			member, app, member, app, member, db));
}

static void show_site(struct night *n, const char *db, const char *app, bool listens)
{
	bool works = str_eq(db, "running");
	const char *result = works ? "\"result\": \"answered\", \"text\": \"HTTP 200\""
				   : "\"result\": \"error\", \"text\": \"HTTP 502\"";
	const char *port =
		"{\"name\": \"shop:80/inside\", \"container\": \"shop\", \"project\": \"shop\", "
		"\"result\": \"answered\", \"text\": \"HTTP 200\"}\n";

	scratch_write(n->dir, "web/services.host.out",
		text(n,
			"{\"name\": \"http://shop.example/\", \"container\": \"caddy\", "
			"\"proxy\": \"caddy\", \"backend\": \"shop\", %s}\n%s"
			"{\"container_name\": \"shop\", \"state\": \"%s\", \"needs\": \"db\"}\n"
			"{\"container_name\": \"db\", \"state\": \"%s\", \"database\": \"1\"}\n",
			result, listens ? port : "", app, db));
}

#define UP "Up 3 days"
#define LOOPS "Restarting (1) 5 seconds ago"
#define STOPPED "Exited (0) 1 minute ago"

static void stop_database(struct night *n)
{
	show(n, "web", "containers", "service-stopped");
	scratch_write(n->dir, "checks/containers/usage.sh", "true\n");
	show(n, "web", "compose", "down-by-hand");
	show_services(n);
	scratch_write(n->dir, "ops/refs/web/services",
		"http://shop.example/ ok loopback container=caddy\n"
		"shop:80/inside ok loopback container=shop project=shop\n");
	show_containers(n, UP, UP, UP);
	show_project(n, "running(3)", "running", "running");
	show_site(n, "running", "running", true);
	START(n, "web: tags: [linux, compose, containers], params: {compose_projects: [shop]}");
	run_until(n, AT(1, 1));
	show_containers(n, STOPPED, LOOPS, UP);
	show_project(n, "exited(1), restarting(2)", "exited", "restarting");
	show_site(n, "exited", "restarting", false);
}

static void a_stopped_database_is_one_alarm(void **state)
{
	struct night *n = *state;

	stop_database(n);
	run_until(n, AT(1, 12));
	assert_string_equal(sent(n, "text"),
		"services on web: crit for 2m: http://shop.example/: HTTP 502; its database db has "
		"stopped, and its container shop keeps restarting\n\n");
	/* In a restart loop, the port comes and goes. */
	show_site(n, "exited", "restarting", true);
	run_until(n, AT(1, 16));
	show_site(n, "exited", "restarting", false);
	run_until(n, AT(1, 20));
	/* The other checks notice the recovery later. */
	show_site(n, "running", "running", true);
	show_project(n, "running(3)", "running", "running");
	run_until(n, AT(1, 24));
	show_containers(n, UP, UP, UP);
	run_until(n, AT(1, 32));
	assert_string_equal(sent(n, "title"), "crit: services on web\nresolved: services on web\n");
}

static void an_alarm_covers_no_other_application(void **state)
{
	struct night *n = *state;

	stop_database(n);
	run_until(n, AT(1, 6));
	show_containers(n, STOPPED, LOOPS, LOOPS);
	run_until(n, AT(1, 12));
	assert_string_equal(sent(n, "title"), "crit: services on web\ncrit: containers on web\n");
}

static void containers_that_fail_after_their_site_is_back_are_an_alarm(void **state)
{
	struct night *n = *state;

	stop_database(n);
	run_until(n, AT(1, 6));
	show_site(n, "running", "running", true);
	run_until(n, AT(1, 18));
	assert_string_equal(sent(n, "title"),
		"crit: services on web\nresolved: services on web\ncrit: containers on web\n");
}

static void a_result_from_under_the_cover_confirms_nothing(void **state)
{
	struct night *n = *state;

	stop_database(n);
	/* The check compose has just seen that, and its next turn is after the site's recovery. */
	run_until(n, AT(1, 10) + 30000);
	show_containers(n, UP, UP, UP);
	show_site(n, "running", "running", true);
	while (!strstr(sent(n, "title"), "resolved"))
		run_until(n, n->now + (int64_t)2 * TICK_MS);
	/* The project is still bad for a minute, or is bad again. */
	run_until(n, n->now + 60000);
	show_project(n, "running(3)", "running", "running");
	run_until(n, AT(1, 22));
	assert_string_equal(sent(n, "title"), "crit: services on web\nresolved: services on web\n");
}

static void drift_names_no_change_that_is_not_blamed(void **state)
{
	struct night *n = *state;
	char host[] = "web", cause[] = "P-1, upgrade all", approver[] = "max";
	struct expected_change window = {.host = host,
		.cause = cause,
		.approver = approver,
		.from_ms = AT(1, 0),
		.until_ms = AT(1, 8)};

	start_shop(n);
	OK(n, store_expect(n->core->store, &window, &n->e));
	SHOP(n, "answered", "shop");
	run_until(n, AT(1, 12));
	assert_said(n, "shop: differs from its files");
	assert_null(strstr(sent(n, "text"), "P-1"));
}

static void a_push_that_becomes_a_proposal_is_no_alarm(void **state)
{
	struct night *n = *state;

	scratch_write(n->dir, "checks/git-behind/compare.sh", "true\n");
	show(n, "web", "compose-commits", "up-to-date");
	scratch_write(n->dir, "web/compose-commits.checkouts.out",
		"{\"directory\": \"/srv/app\", \"lines\": [\"head a67d611\", \"behind 0\"]}\n");
	for (const char *const *host = (const char *const[]){"web", "web2", NULL}; *host; host++) {
		const char *stem = text(n, "%s/git-behind.compare@%%2Fsrv%%2Fapp", *host);

		show(n, *host, "git-behind", NULL);
		scratch_write(n->dir, text(n, "%s.rc", stem), "0");
		scratch_write(n->dir, text(n, "%s.out", stem),
			"branch: main\nhead: a\ntracked: a\nahead: 0\nbehind: 0\nchanges: "
			"0\nlatest: b\n");
	}
	START(n, "web: tags: [git, compose], params: {git_repos: [/srv/app]}",
		"web2: tags: [git], params: {git_repos: [/srv/app]}");
	run_until(n, AT(1, 8));
	assert_string_equal(sent(n, "title"), "warn: git-behind on web2\n");
	assert_said(n, "the remote has commits");
}

static int setup(void **state)
{
	struct night *n = *state = xcalloc(1, sizeof *n);

	n->dir = scratch_new();
	n->now = AT(1, 0);
	n->clock = clock_frozen(&n->now);
	setenv("HOME", n->dir, 1);
	setenv("OPSDECK_DATADIR", n->dir, 1);
	show(n, NULL, "reachable", NULL);
	scratch_write(n->dir, "state/serve.yml",
		text(n, "channels: {phone: {type: program, run: [/usr/bin/tee, -a, %s/sent]}}\n",
			n->dir));
	return 0;
}

static int teardown(void **state)
{
	struct night *n = *state;

	server_free(n->server);
	strs_finish(&n->texts);
	scratch_free(n->dir);
	free(n);
	return 0;
}

int main(int argc, char **argv)
{
#define T(f) cmocka_unit_test_setup_teardown(f, setup, teardown)
	const struct CMUnitTest tests[] = {
		T(a_lively_night),
		T(an_agent_pays_for_the_review_of_its_proposal),
		T(the_shipped_checks_raise_the_emergencies),
		T(a_sweep_from_cron_is_enough),
		T(the_briefing_only_counts_what_is_no_news),
		T(a_silence_ends_with_its_reason),
		T(an_emergency_ends_an_earlier_silence),
		T(an_emergency_under_an_exception_is_reported_once),
		T(a_blip_below_fail_after_is_in_the_briefing),
		T(each_failed_job_is_reported_soon_and_once),
		T(only_a_problem_soon_after_a_change_names_it),
		T(changes_with_one_title_share_a_line),
		T(an_upgrade_is_an_expected_change),
		T(an_upgrade_before_the_first_check_explains_nothing),
		T(an_upgrade_by_a_proposal_delays_nothing_after_its_end),
		T(an_upgrade_in_the_future_counts_from_now),
		T(an_alarm_that_cannot_be_stored_is_not_lost),
		T(a_slow_sweep_keeps_a_newer_finding),
		T(the_alarm_of_an_application_covers_its_drift),
		T(only_that_drift_is_covered_and_only_so_long),
		T(a_failure_without_an_alarm_covers_no_drift),
		T(a_silenced_alarm_covers_no_drift),
		T(an_alarm_covers_drift_for_a_day),
		T(an_alarm_covers_no_line_about_another_item),
		T(a_stopped_database_is_one_alarm),
		T(an_alarm_covers_no_other_application),
		T(containers_that_fail_after_their_site_is_back_are_an_alarm),
		T(a_result_from_under_the_cover_confirms_nothing),
		T(drift_names_no_change_that_is_not_blamed),
		T(a_push_that_becomes_a_proposal_is_no_alarm),
	};

	if (argc > 1 && !strcmp(argv[1], "worker"))
		return worker_main();
	setenv("TZ", "UTC", 1);
	tzset();
	if (argc > 1)
		cmocka_set_test_filter(argv[1]);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
