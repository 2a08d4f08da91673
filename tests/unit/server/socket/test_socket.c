#include "config.h"

#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/event/loop.h"
#include "base/event/sock.h"
#include "base/file.h"
#include "base/mem.h"
#include "client/client.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "server/state/core.h"
#include "server/socket/socket.h"
#include "client/wire.h"
#include "tests/unit/scratch.h"

/* The gate over the real socket code: connections are socket pairs, handlers only count. */

struct audited {
	char *request, *subject;
	enum role role;
	bool allowed;
};

struct fixture {
	struct server_core core;
	struct clock clock;
	int64_t ms;
	struct socket_server *server;
	struct audited *audit;
	size_t audit_count, audit_cap;
	bool audit_fails;
	bool idle;
};

static struct fixture *now; /* the audit callback has no argument of its own */
static int handled[REQUEST_COUNT];
static struct req *kept;

static void answer(struct server_core *core, struct req *r)
{
	struct doc *d = doc_new_map();

	(void)core;
	handled[r->request]++;
	doc_set_str(d, "request", request_table[r->request].name);
	req_answer(r, d);
}

static void keep(struct server_core *core, struct req *r)
{
	(void)core;
	kept = r;
}

static void news(struct server_core *core, struct req *r)
{
	(void)core;
	handled[REQUEST_SUBSCRIBE]++;
	socket_subscribe(r);
}

static void (*handlers[REQUEST_COUNT])(struct server_core *core, struct req *r);

static void dispatch(struct req *r)
{
	handlers[r->request](r->core, r);
}

static int audit(struct server_core *core, const struct req *r, const char *what,
	const char *subject, bool allowed, struct doc *detail, struct err *e)
{
	struct audited *a;

	(void)core;
	doc_free(detail);
	if (now->audit_fails)
		return err_set(e, ERR_FAIL, "disk full");
	a = ARR_ADD(now->audit, now->audit_count, now->audit_cap);
	*a = (struct audited){.request = xstrdup(what),
		.subject = xstrdup(subject),
		.role = r->role,
		.allowed = allowed};
	return 0;
}

static void on_idle(void *arg, bool idle)
{
	((struct fixture *)arg)->idle = idle;
}

static int set_up(void **state)
{
	struct fixture *f = xcalloc(1, sizeof *f);

	for (int i = 0; i < REQUEST_COUNT; i++)
		handlers[i] = answer;
	handlers[REQUEST_SUBSCRIBE] = news;
	memset(handled, 0, sizeof handled);
	kept = NULL;
	f->ms = 1000;
	f->clock = clock_frozen(&f->ms);
	f->core.clock = &f->clock;
	f->core.loop = loop_new(f->core.clock);
	f->server = socket_server_new(&(struct socket_spec){.core = &f->core,
		.dispatch = dispatch,
		.listen_fd = -1,
		.audit = audit,
		.idle = on_idle,
		.arg = f});
	f->core.socket = f->server;
	now = f;
	*state = f;
	return 0;
}

static int tear_down(void **state)
{
	struct fixture *f = *state;

	socket_server_free(f->server);
	loop_free(f->core.loop);
	for (size_t i = 0; i < f->audit_count; i++) {
		free(f->audit[i].request);
		free(f->audit[i].subject);
	}
	free(f->audit);
	free(f);
	return 0;
}

static int join_uid(struct fixture *f, enum role role, long uid)
{
	int pair[2];

	assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, pair), 0);
	socket_adopt(f->server, pair[0], role, uid, "max");
	return pair[1];
}

static int join(struct fixture *f, enum role role)
{
	return join_uid(f, role, 1000);
}

static void say(int fd, const char *text)
{
	assert_int_equal(send(fd, text, strlen(text), MSG_NOSIGNAL), (ssize_t)strlen(text));
}

/* Turns the loop until nothing is left to do at once. */
static void turn(struct fixture *f)
{
	for (int i = 0; i < 40; i++)
		loop_step(f->core.loop, 0);
}

/* What came, as text; "EOF" when nothing did and the other end is gone. Heap. */
static char *hear(struct fixture *f, int fd)
{
	struct buf all = {0};
	char chunk[4096];
	ssize_t n;

	turn(f);
	while ((n = recv(fd, chunk, sizeof chunk, 0)) > 0)
		buf_add(&all, chunk, (size_t)n);
	if (n == 0 || (n < 0 && errno != EAGAIN))
		buf_adds(&all, "EOF");
	return buf_take(&all);
}

static void expect(struct fixture *f, int fd, const char *text)
{
	char *got = hear(f, fd);

	if (!strstr(got, text))
		fail_msg("expected \"%s\" in \"%s\"", text, got);
	free(got);
}

/* ---- roles ---- */

/* Who may send what, once more and apart from the program's own table: loosening that one must be
 * done here too. */
static const struct {
	const char *request;
	const char *roles; /* v, a, o */
	bool audited;
} matrix[] = {
	{"hello", "vao", false},
	{"subscribe", "vao", false},
	{"sweep", "ao", true},
	{"cancel", "o", true},
	{"check-run", "ao", true},
	{"keys", "o", false},
	{"propose", "ao", true},
	{"options", "ao", false},
	{"withdraw", "ao", true},
	{"review", "o", true},
	{"approve", "o", true},
	{"explain", "vao", false},
	{"rights", "vao", false},
	{"freeze", "o", true},
	{"add-auto", "o", true},
	{"stop-auto", "o", true},
	{"reject", "o", true},
	{"confirm", "o", true},
	{"leave-out", "o", true},
	{"unqueue", "o", true},
	{"resolve", "o", true},
	{"commit", "o", true},
	{"adopt", "o", true},
	{"silence", "o", true},
	{"except", "o", true},
	{"unsilence", "o", true},
	{"trust", "o", true},
	{"incoming", "vao", false},
	{"accept", "o", true},
	{"review-adopt", "o", true},
	{"edit", "o", true},
	{"ask", "o", true},
	{"logs", "ao", true},
	{"browse", "ao", false},
	{"read-file", "o", true},
	{"inspect", "ao", true},
	{"question", "ao", true},
	{"output", "o", false},
	{"patch", "vo", false},
	{"notify-explain", "vao", false},
	{"notify-test", "o", true},
	{"info", "vao", false},
	{"follow-log", "o", false},
	{"doctor", "o", true},
	{"stop", "o", true},
};

static void each_role_sends_each_request(void **state)
{
	static const char letters[ROLE_COUNT] = {
		[ROLE_NONE] = '-', [ROLE_VIEWER] = 'v', [ROLE_AGENT] = 'a', [ROLE_OPERATOR] = 'o'};
	struct fixture *f = *state;

	assert_int_equal(sizeof matrix / sizeof *matrix, REQUEST_COUNT);
	for (size_t i = 0; i < REQUEST_COUNT; i++)
		for (int role = 0; role < ROLE_COUNT; role++) {
			enum request request = request_parse(matrix[i].request);
			bool may = strchr(matrix[i].roles, letters[role]);
			size_t rows = f->audit_count;
			char line[96];
			int fd = join(f, (enum role)role), before;

			assert_int_not_equal(request, REQUEST_COUNT);
			before = handled[request];
			snprintf(line, sizeof line, "{\"id\":7,\"request\":\"%s\"}\n",
				matrix[i].request);
			say(fd, line);
			expect(f, fd, may ? "{\"id\":7,\"ok\":true" : "\"code\":\"refused\"");
			assert_int_equal(handled[request], before + may);
			assert_int_equal(f->audit_count, rows + (!may || matrix[i].audited));
			if (f->audit_count > rows) {
				assert_string_equal(f->audit[rows].request, matrix[i].request);
				assert_int_equal(f->audit[rows].allowed, may);
				assert_int_equal(f->audit[rows].role, role);
			}
			close(fd);
			turn(f);
		}
}

static void hello_lowers_for_good_and_never_raises(void **state)
{
	static const char as_agent[] =
		"{\"id\":1,\"request\":\"hello\",\"args\":{\"as\":\"agent\"}}\n";
	struct fixture *f = *state;
	int fd = join(f, ROLE_OPERATOR), viewer = join_uid(f, ROLE_VIEWER, 1001);

	say(fd, as_agent);
	say(fd, "{\"id\":2,\"request\":\"hello\",\"args\":{\"as\":\"operator\"}}\n");
	say(fd, "{\"id\":3,\"request\":\"approve\"}\n");
	expect(f, fd, "agent may not send `approve`");
	say(viewer, as_agent);
	say(viewer, "{\"id\":2,\"request\":\"propose\"}\n");
	expect(f, viewer, "viewer may not send `propose`");
	close(fd);
	close(viewer);
}

static void what_cannot_be_audited_is_not_done(void **state)
{
	struct fixture *f = *state;
	int fd = join(f, ROLE_OPERATOR);

	f->audit_fails = true;
	say(fd, "{\"id\":1,\"request\":\"approve\"}\n");
	expect(f, fd, "cannot be written to the audit log: disk full");
	assert_int_equal(handled[REQUEST_APPROVE], 0);
	close(fd);
}

/* ---- one user against the others ---- */

static void a_flood_is_summed_up_in_the_audit_log(void **state)
{
	struct fixture *f = *state;
	size_t rows;

	for (int i = 0; i < 10; i++) {
		int fd = join(f, ROLE_VIEWER);

		for (int k = 0; k < 100; k++)
			say(fd, "{\"id\":1,\"request\":\"approve\",\"args\":{\"id\":\"P-1\"}}\n");
		expect(f, fd, "\"code\":\"refused\"");
		close(fd);
	}
	turn(f);
	rows = f->audit_count;
	assert_in_range(rows, 1, 50);
	assert_string_equal(f->audit[0].subject, "P-1");
	f->ms += 60000;
	turn(f);
	assert_int_equal(f->audit_count, rows + 1);
	assert_string_equal(f->audit[rows].request, "approve");
	assert_string_equal(f->audit[rows].subject, "and 980 more like this");
	assert_int_equal(f->audit[rows].role, ROLE_VIEWER);
	assert_false(f->audit[rows].allowed);
	f->ms += 60000;
	turn(f);
	assert_int_equal(f->audit_count, rows + 1);
}

static void a_sum_is_written_when_the_server_stops(void **state)
{
	struct fixture *f = *state;
	int fd = join(f, ROLE_AGENT);

	for (int i = 0; i < 25; i++)
		say(fd, "{\"id\":1,\"request\":\"sweep\"}\n");
	expect(f, fd, "\"ok\":true");
	assert_int_equal(handled[REQUEST_SWEEP], 25);
	socket_server_close(f->server);
	assert_string_equal(f->audit[f->audit_count - 1].subject, "and 5 more like this");
	assert_true(f->audit[f->audit_count - 1].allowed);
	close(fd);
}

static void an_operator_has_a_row_for_each_request(void **state)
{
	struct fixture *f = *state;
	int fd = join(f, ROLE_OPERATOR);

	for (int i = 0; i < 100; i++)
		say(fd, "{\"id\":1,\"request\":\"reject\"}\n");
	expect(f, fd, "\"ok\":true");
	assert_int_equal(f->audit_count, 100);
	close(fd);
}

static int handled_before_operator;

static void note_operator(struct server_core *core, struct req *r)
{
	(void)core;
	handled_before_operator = handled[REQUEST_HELLO];
	req_answer(r, NULL);
}

static void an_operator_does_not_queue_behind_a_flood(void **state)
{
	struct fixture *f = *state;
	int fds[40], operator;

	handlers[REQUEST_REVIEW] = note_operator;
	for (int i = 0; i < 40; i++) {
		fds[i] = join_uid(f, ROLE_VIEWER, 2000);
		for (int k = 0; k < 50; k++)
			say(fds[i], "{\"id\":1,\"request\":\"hello\"}\n");
	}
	operator= join(f, ROLE_OPERATOR);
	say(operator, "{\"id\":1,\"request\":\"review\"}\n");
	expect(f, operator, "\"ok\":true");
	assert_int_equal(handled_before_operator, 0);
	turn(f);
	assert_int_equal(handled[REQUEST_HELLO], 2000);
	for (int i = 0; i < 40; i++)
		close(fds[i]);
	close(operator);
}

static void slow(struct server_core *core, struct req *r)
{
	now->ms += 100;
	answer(core, r);
}

static void a_heavy_user_waits_and_nobody_else(void **state)
{
	struct fixture *f = *state;
	int heavy = join_uid(f, ROLE_VIEWER, 2000), same = join_uid(f, ROLE_VIEWER, 2000);
	int other = join_uid(f, ROLE_VIEWER, 2001), operator= join_uid(f, ROLE_OPERATOR, 1000);

	handlers[REQUEST_INCOMING] = slow;
	say(heavy, "{\"id\":1,\"request\":\"incoming\"}\n{\"id\":2,\"request\":\"incoming\"}\n");
	turn(f);
	assert_int_equal(handled[REQUEST_INCOMING], 1);
	say(same, "{\"id\":1,\"request\":\"incoming\"}\n");
	turn(f);
	assert_int_equal(handled[REQUEST_INCOMING], 1);
	say(other, "{\"id\":1,\"request\":\"hello\"}\n");
	expect(f, other, "\"ok\":true");
	for (int i = 0; i < 3; i++) {
		say(operator, "{\"id\":1,\"request\":\"info\"}\n");
		expect(f, operator, "\"ok\":true");
	}
	/* The other connection of the same user has the next turn, then the first one again. */
	f->ms += 300;
	expect(f, same, "\"ok\":true");
	assert_int_equal(handled[REQUEST_INCOMING], 2);
	f->ms += 301;
	expect(f, heavy, "\"id\":2,\"ok\":true");
	close(heavy);
	close(same);
	close(other);
	close(operator);
}

static void slow_later(void *arg)
{
	slow(&now->core, arg);
}

static void slow_twice(struct server_core *core, struct req *r)
{
	(void)core;
	now->ms += 100;
	req_defer(r, slow_later, r);
}

static void deferred_work_adds_to_the_wait(void **state)
{
	struct fixture *f = *state;
	int heavy = join(f, ROLE_VIEWER);
	int64_t began = f->ms;

	handlers[REQUEST_INCOMING] = slow_twice;
	say(heavy, "{\"id\":1,\"request\":\"incoming\"}\n{\"id\":2,\"request\":\"hello\"}\n");
	expect(f, heavy, "\"id\":1,\"ok\":true");
	f->ms = began + 650;
	turn(f);
	assert_int_equal(handled[REQUEST_HELLO], 0);
	f->ms = began + 800;
	expect(f, heavy, "\"id\":2,\"ok\":true");
	close(heavy);
}

static void an_agent_has_a_share_of_the_hosts(void **state)
{
	static const char *const limited[] = {"sweep", "check-run", "logs", "inspect", "propose"};
	struct fixture *f = *state;
	int agent = join(f, ROLE_AGENT), person = join(f, ROLE_OPERATOR);

	handlers[REQUEST_INSPECT] = keep;
	say(agent, "{\"id\":1,\"request\":\"inspect\"}\n");
	turn(f);
	/* Hanging up does not avoid the charge. */
	close(agent);
	turn(f);
	f->ms += 16 * 60000;
	req_answer(kept, NULL);
	agent = join(f, ROLE_AGENT);
	for (size_t i = 0; i < sizeof limited / sizeof *limited; i++) {
		CLEANUP_FREE char *line = xasprintf("{\"id\":2,\"request\":\"%s\"}\n", limited[i]);

		say(agent, line);
		expect(f, agent, "try again in 240 s");
	}
	say(agent, "{\"id\":3,\"request\":\"withdraw\"}\n");
	expect(f, agent, "\"ok\":true");
	say(person, "{\"id\":1,\"request\":\"sweep\"}\n");
	expect(f, person, "\"ok\":true");
	f->ms += 240000;
	say(agent, "{\"id\":4,\"request\":\"sweep\"}\n");
	expect(f, agent, "\"ok\":true");
	/* However long a host hangs, the wait is short. */
	say(agent, "{\"id\":5,\"request\":\"inspect\"}\n");
	turn(f);
	f->ms += 60 * 60000;
	req_answer(kept, NULL);
	expect(f, agent, "\"ok\":true");
	say(agent, "{\"id\":6,\"request\":\"sweep\"}\n");
	expect(f, agent, "try again in 300 s");
	close(agent);
	close(person);
}

/* ---- real connections ---- */

static void one_uid_has_few_connections(void **state)
{
	struct fixture *f = *state;
	char *dir = scratch_new(), *path = path_join(dir, "sock");
	int fds[60], listener, last = sizeof fds / sizeof *fds - 1;
	struct err e;

	socket_server_free(f->server);
	assert_int_equal(sock_listen(&listener, path, 0600, &e), 0);
	f->core.on_demand = true; /* this uid is an operator then */
	f->core.socket = f->server = socket_server_new(&(struct socket_spec){
		.core = &f->core, .dispatch = dispatch, .listen_fd = listener, .audit = audit});
	for (int i = 0; i <= last; i++) {
		assert_int_equal(sock_connect(&fds[i], path, &e), 0);
		turn(f);
	}
	say(fds[0], "{\"id\":1,\"request\":\"hello\"}\n");
	expect(f, fds[0], "\"ok\":true");
	expect(f, fds[last], "too many connections");
	for (int i = 0; i <= last; i++)
		close(fds[i]);
	free(path);
	scratch_free(dir);
}

/* ---- hostile bytes ---- */

static void garbage_ends_its_connection_only(void **state)
{
	static const char *const lines[] = {
		"garbage\n",
		"\n",
		"{\"id\":1,\"request\":\n",
		"[1,2]\n",
		"{\"request\":\"hello\"}\n",
		"{\"id\":\"x\",\"request\":\"hello\"}\n",
		"{\"id\":-1,\"request\":\"hello\"}\n",
		"\xff\xfe\n",
	};
	struct fixture *f = *state;
	int good = join(f, ROLE_VIEWER);

	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++) {
		int bad = join(f, ROLE_OPERATOR);
		char *got;

		say(bad, lines[i]);
		got = hear(f, bad);
		assert_non_null(strstr(got, "\"ok\":false"));
		assert_non_null(strstr(got, "EOF"));
		free(got);
		close(bad);
	}
	say(good, "{\"id\":3,\"request\":\"hello\",\"args\":{}}\n");
	expect(f, good, "{\"id\":3,\"ok\":true");
	close(good);
}

static void a_wrong_request_is_told_and_forgiven(void **state)
{
	static const struct {
		const char *line, *answer;
	} cases[] = {
		{"{\"id\":1,\"request\":\"fly\"}\n", "no request `fly`"},
		{"{\"id\":1,\"request\":\"f\\u202ely\"}\n", "f<U+202E>ly"},
		{"{\"id\":1,\"request\":\"hello\",\"args\":[]}\n", "must be an object"},
		{"{\"id\":1,\"request\":\"hello\",\"argz\":{}}\n", "argz"},
		{"{\"id\":1}\n", "its name"},
	};
	struct fixture *f = *state;
	int fd = join(f, ROLE_VIEWER);

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		say(fd, cases[i].line);
		expect(f, fd, cases[i].answer);
	}
	say(fd, "{\"id\":9,\"request\":\"hello\"}\n");
	expect(f, fd, "{\"id\":9,\"ok\":true");
	close(fd);
}

static void a_line_without_end_is_cut(void **state)
{
	struct fixture *f = *state;
	int fd = join(f, ROLE_OPERATOR);
	char chunk[8192];
	size_t sent = 0;

	memset(chunk, 'x', sizeof chunk);
	while (sent < 2 * WIRE_MAX) {
		ssize_t n = send(fd, chunk, sizeof chunk, MSG_NOSIGNAL);

		if (n < 0 && errno != EAGAIN)
			break;
		if (n > 0)
			sent += (size_t)n;
		loop_step(f->core.loop, 0);
	}
	assert_true(sent < 2 * WIRE_MAX);
	expect(f, fd, "\"code\":\"limit\"");
	close(fd);
}

static void bytes_may_come_one_by_one(void **state)
{
	static const char line[] = "{\"id\":5,\"request\":\"hello\"}\n";
	struct fixture *f = *state;
	int slow = join(f, ROLE_VIEWER), other = join(f, ROLE_VIEWER);

	for (size_t i = 0; i + 1 < sizeof line; i++) {
		assert_int_equal(send(slow, line + i, 1, 0), 1);
		turn(f);
	}
	say(other, "{\"id\":6,\"request\":\"hello\"}\n");
	expect(f, other, "{\"id\":6,\"ok\":true");
	expect(f, slow, "{\"id\":5,\"ok\":true");
	close(slow);
	close(other);
}

static void many_lines_at_once_are_all_answered(void **state)
{
	struct fixture *f = *state;
	int fd = join(f, ROLE_VIEWER);
	struct buf all = {0};

	for (int i = 1; i <= 50; i++)
		buf_addf(&all, "{\"id\":%d,\"request\":\"hello\"}\n", i);
	say(fd, all.data);
	buf_finish(&all);
	expect(f, fd, "{\"id\":50,\"ok\":true");
	assert_int_equal(handled[REQUEST_HELLO], 50);
	close(fd);
}

static void big_answer(struct server_core *core, struct req *r)
{
	struct doc *d = doc_new_map();
	char *text = xmalloc(WIRE_MAX + 1);

	(void)core;
	memset(text, 'x', WIRE_MAX);
	text[WIRE_MAX] = '\0';
	doc_set_str(d, "text", text);
	free(text);
	req_answer(r, d);
}

static void an_answer_that_is_too_large_becomes_an_error(void **state)
{
	struct fixture *f = *state;
	int fd = join(f, ROLE_VIEWER);

	handlers[REQUEST_INFO] = big_answer;
	say(fd, "{\"id\":1,\"request\":\"info\"}\n");
	expect(f, fd, "\"code\":\"limit\"");
	close(fd);
}

static void who_does_not_read_is_let_go(void **state)
{
	struct fixture *f = *state;
	int fd = join(f, ROLE_VIEWER);
	struct doc *d = doc_new_map();
	char *text = xmalloc(WIRE_MAX / 2 + 1);

	memset(text, 'x', WIRE_MAX / 2);
	text[WIRE_MAX / 2] = '\0';
	doc_set_str(d, "text", text);
	free(text);
	handlers[REQUEST_INFO] = keep;
	for (int i = 1; i <= 64 && socket_client_count(f->server); i++) {
		say(fd, "{\"id\":1,\"request\":\"info\"}\n");
		turn(f);
		if (kept)
			req_answer(kept, doc_copy(d));
		kept = NULL;
	}
	doc_free(d);
	assert_int_equal(socket_client_count(f->server), 0);
	assert_true(f->idle);
	close(fd);
}

/* ---- lives ---- */

static void an_answer_after_its_client_left_goes_nowhere(void **state)
{
	struct fixture *f = *state;
	int fd = join(f, ROLE_OPERATOR);

	handlers[REQUEST_SWEEP] = keep;
	say(fd, "{\"id\":1,\"request\":\"sweep\"}\n");
	turn(f);
	assert_non_null(kept);
	close(fd);
	turn(f);
	assert_int_equal(socket_client_count(f->server), 0);
	assert_null(kept->conn);
	req_progress(kept, doc_new_map());
	req_answer(kept, NULL);
}

static void progress_comes_before_the_answer(void **state)
{
	struct fixture *f = *state;
	int fd = join(f, ROLE_OPERATOR);
	struct doc *d = doc_new_map();

	handlers[REQUEST_APPROVE] = keep;
	say(fd, "{\"id\":4,\"request\":\"approve\"}\n");
	turn(f);
	doc_set_int(d, "step", 1);
	req_progress(kept, d);
	req_answer(kept, NULL);
	expect(f, fd,
		"{\"id\":4,\"progress\":{\"step\":1}}\n{\"id\":4,\"ok\":true,\"result\":{}}\n");
	close(fd);
}

static void open_requests_are_bounded(void **state)
{
	struct fixture *f = *state;
	int fd = join(f, ROLE_OPERATOR), one = join(f, ROLE_AGENT), two = join(f, ROLE_AGENT);

	handlers[REQUEST_SWEEP] = keep;
	for (int i = 0; i < 20; i++)
		say(fd, "{\"id\":1,\"request\":\"sweep\"}\n");
	expect(f, fd, "\"code\":\"busy\"");
	close(fd);
	/* An agent gets no more by connecting twice. */
	for (int i = 0; i < 10; i++) {
		say(one, "{\"id\":1,\"request\":\"sweep\"}\n");
		say(two, "{\"id\":1,\"request\":\"sweep\"}\n");
	}
	expect(f, two, "\"code\":\"busy\"");
	close(one);
	close(two);
	/* Nor by hanging up, which does not end the work. */
	turn(f);
	one = join(f, ROLE_AGENT);
	say(one, "{\"id\":1,\"request\":\"sweep\"}\n");
	expect(f, one, "\"code\":\"busy\"");
	close(one);
}

static void news_come_once_a_change_to_who_asked(void **state)
{
	struct fixture *f = *state;
	int asks = join(f, ROLE_VIEWER), other = join(f, ROLE_VIEWER);
	char *got;

	say(asks, "{\"id\":1,\"request\":\"subscribe\"}\n");
	expect(f, asks, "{\"id\":1,\"ok\":true");
	socket_send_update(f->server, 41);
	socket_send_update(f->server, 41);
	got = hear(f, asks);
	assert_string_equal(got, "{\"update\":41}\n");
	free(got);
	got = hear(f, other);
	assert_string_equal(got, "");
	free(got);
	close(asks);
	close(other);
}

static void idle_is_told(void **state)
{
	struct fixture *f = *state;
	int a = join(f, ROLE_VIEWER), b = join(f, ROLE_VIEWER);

	assert_false(f->idle);
	close(a);
	turn(f);
	assert_false(f->idle);
	close(b);
	turn(f);
	assert_true(f->idle);
}

int main(void)
{
#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)
	const struct CMUnitTest tests[] = {
		TEST(each_role_sends_each_request),
		TEST(hello_lowers_for_good_and_never_raises),
		TEST(what_cannot_be_audited_is_not_done),
		TEST(a_flood_is_summed_up_in_the_audit_log),
		TEST(a_sum_is_written_when_the_server_stops),
		TEST(an_operator_has_a_row_for_each_request),
		TEST(an_operator_does_not_queue_behind_a_flood),
		TEST(a_heavy_user_waits_and_nobody_else),
		TEST(deferred_work_adds_to_the_wait),
		TEST(an_agent_has_a_share_of_the_hosts),
		TEST(one_uid_has_few_connections),
		TEST(garbage_ends_its_connection_only),
		TEST(a_wrong_request_is_told_and_forgiven),
		TEST(a_line_without_end_is_cut),
		TEST(bytes_may_come_one_by_one),
		TEST(many_lines_at_once_are_all_answered),
		TEST(an_answer_that_is_too_large_becomes_an_error),
		TEST(who_does_not_read_is_let_go),
		TEST(an_answer_after_its_client_left_goes_nowhere),
		TEST(progress_comes_before_the_answer),
		TEST(open_requests_are_bounded),
		TEST(news_come_once_a_change_to_who_asked),
		TEST(idle_is_told),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
