#include "config.h"

#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "model/finding/finding.h"
#include "io/local.h"
#include "io/replay.h"
#include "io/ssh/ssh.h"
#include "server/sweep/collect.h"
#include "server/sweep/reachable.h"
#include "tests/unit/scratch.h"
#include "tests/unit/sshd.h"

#define HOSTS 4

/* A run of a transport that answers when the test says so. */
struct fake_run {
	struct transport_spec spec;
	char *script; /* or the request, if it is for the gate */
	bool is_proxied;
	int exit_status;
	transport_done_fn *fn;
	void *arg;
	bool open;
};

struct fake {
	struct transport base;
	struct fake_run runs[HOSTS];
	size_t count;
};

struct seen {
	size_t count;
	char *names[HOSTS];
	struct collect_result last;
	bool done;
	struct collect *cancel; /* by the callback */
};

static struct transport_run *fake_start(
	struct transport *t, const struct transport_spec *spec, transport_done_fn *fn, void *arg)
{
	struct fake *f = (struct fake *)t;

	assert_true(f->count < HOSTS);
	f->runs[f->count].spec = *spec;
	f->runs[f->count].script =
		spec->to_gate ? xstrndup(spec->input, spec->input_len) : xstrdup(spec->script);
	f->runs[f->count].fn = fn;
	f->runs[f->count].arg = arg;
	f->runs[f->count].open = true;
	return (struct transport_run *)(void *)&f->runs[f->count++];
}

static void fake_cancel(struct transport_run *run)
{
	((struct fake_run *)(void *)run)->open = false;
}

static const struct transport_ops fake_ops = {.start = fake_start, .cancel = fake_cancel};

static void fake_finish(struct fake *f)
{
	for (size_t i = 0; i < f->count; i++)
		free(f->runs[i].script);
}

/* Ends run i with what the script would write: "%B" in the text becomes its boundary. */
static void answer(struct fake *f, size_t i, const char *text, bool ended, enum err_code code)
{
	struct transport_result r = {.ended = ended,
		.started = true,
		.exit_status = f->runs[i].exit_status,
		.is_proxied = f->runs[i].is_proxied};
	const char *script = f->runs[i].script;
	const char *boundary =
		str_starts(script, "1 run ") ? script + strlen("1 run ") : strchr(script, '=') + 1;

	for (; *text; text++) {
		if (text[0] == '%' && text[1] == 'B') {
			buf_add(&r.out, boundary, 32);
			text++;
		} else {
			buf_addc(&r.out, *text);
		}
	}
	if (!ended)
		err_set(&r.error, code, "the link broke");
	f->runs[i].open = false;
	f->runs[i].fn(f->runs[i].arg, &r);
	buf_finish(&r.out);
}

static void on_host(void *arg, struct collect_result *r)
{
	struct seen *s = arg;

	s->names[s->count++] = r->host->name;
	samples_free(s->last.samples, s->last.sample_count);
	s->last = *r;
	r->samples = NULL;
	if (s->cancel)
		collect_cancel(s->cancel);
}

static void on_done(void *arg)
{
	((struct seen *)arg)->done = true;
}

static struct check make_check(const char *name, const char *word, const char *argument)
{
	struct check c = {.name = xstrdup(name)};
	struct check_command *cmd = ARR_ADD(c.commands, c.command_count, c.command_cap);

	cmd->name = xstrdup("only");
	strs_add(&cmd->argv, word);
	if (argument)
		strs_add(&cmd->argv, argument);
	cmd->cap = 1000;
	cmd->timeout_ms = 5000;
	return c;
}

static struct host make_host(const char *name, enum transport_type type)
{
	return (struct host){.name = xstrdup(name),
		.transport = type,
		.user = {xstrdup("look"), xstrdup("apply")},
		.params = xstrdup("{\"word\":\"hello\"}"),
		.deadline_ms = 9000};
}

struct world {
	struct loop *loop;
	struct fake fake;
	struct transport *transports[TRANSPORT_TYPE_COUNT];
	struct host hosts[HOSTS];
	struct check check;
	const struct check *checks[1];
	struct batch_item items[HOSTS];
	struct seen seen;
	struct doc *without_gate;
};

static struct collect_spec begin(struct world *w, size_t hosts, int parallel)
{
	static const char *const names[HOSTS] = {"web1", "web2", "web3", "web4"};

	*w = (struct world){.loop = loop_new(clock_system()), .fake = {.base.ops = &fake_ops}};
	w->transports[TRANSPORT_SSH] = &w->fake.base;
	w->check = make_check("disk", "/bin/echo", "{word}");
	w->checks[0] = &w->check;
	for (size_t i = 0; i < hosts; i++) {
		w->hosts[i] = make_host(names[i], TRANSPORT_SSH);
		w->items[i] = (struct batch_item){&w->hosts[i], w->checks, 1, false};
	}
	return (struct collect_spec){.loop = w->loop,
		.clock = clock_system(),
		.transports = w->transports,
		.parallel = parallel,
		.items = w->items,
		.item_count = hosts,
		.on_host = on_host,
		.on_done = on_done,
		.arg = &w->seen};
}

static void end(struct world *w)
{
	for (size_t i = 0; i < HOSTS; i++)
		host_finish(&w->hosts[i]);
	samples_free(w->seen.last.samples, w->seen.last.sample_count);
	check_finish(&w->check);
	fake_finish(&w->fake);
	doc_free(w->without_gate);
	loop_free(w->loop);
}

#define ALL_FINE "\n%B s 1.00\nhello\n\n%B e 0 0 1.50\n"

static void width_is_kept_and_hosts_come_as_they_end(void **state)
{
	struct world w;
	struct collect_spec spec = begin(&w, 4, 2);

	(void)state;
	collect_start(&spec);
	assert_int_equal(w.fake.count, 2);
	assert_int_equal(w.fake.runs[0].spec.deadline_ms, 9000);
	assert_int_equal(w.fake.runs[0].spec.identity, IDENTITY_READ);
	assert_non_null(strstr(w.fake.runs[0].script, " hello\n"));
	answer(&w.fake, 1, ALL_FINE, true, ERR_NONE);
	assert_int_equal(w.fake.count, 3);
	assert_string_equal(w.seen.names[0], "web2");
	assert_true(w.seen.last.reachable && w.seen.last.asked);
	assert_int_equal(w.seen.last.error.code, ERR_NONE);
	assert_int_equal(w.seen.last.sample_count, 1);
	assert_int_equal(w.seen.last.samples[0].status, SAMPLE_RAN);
	assert_string_equal(w.seen.last.samples[0].out, "hello\n");
	assert_int_equal(w.seen.last.samples[0].duration_ms, 500);
	answer(&w.fake, 0, ALL_FINE, true, ERR_NONE);
	answer(&w.fake, 2, ALL_FINE, true, ERR_NONE);
	assert_false(w.seen.done);
	answer(&w.fake, 3, ALL_FINE, true, ERR_NONE);
	assert_true(w.seen.done);
	assert_int_equal(w.seen.count, 4);
	end(&w);
}

static void a_command_waits_for_the_window(void **state)
{
	(void)state;
	for (int is_open = 0; is_open < 2; is_open++) {
		struct world w;
		struct collect_spec spec = begin(&w, 1, 2);

		w.check.commands[0].in_window = true;
		spec.is_in_window = is_open;
		collect_start(&spec);
		assert_int_equal(strstr(w.fake.runs[0].script, " hello\n") != NULL, is_open);
		answer(&w.fake, 0, is_open ? ALL_FINE : "", true, ERR_NONE);
		assert_int_equal(
			w.seen.last.samples[0].status, is_open ? SAMPLE_RAN : SAMPLE_NOT_MADE);
		end(&w);
	}
}

static void what_came_before_a_cut_counts(void **state)
{
	static const struct {
		const char *text;
		bool ended, reachable;
		enum err_code code;
		enum sample_status status;
		const char *says;
	} cases[] = {
		{"", false, false, ERR_TIMEOUT, SAMPLE_NOT_MADE, "the link broke"},
		{"\n%B s 1.00\nhel", false, true, ERR_TIMEOUT, SAMPLE_CUT, "the link broke"},
		{ALL_FINE, false, true, ERR_UNREACHABLE, SAMPLE_RAN, "the link broke"},
		{"This account is \033[1mclosed\n", true, false, ERR_REFUSED, SAMPLE_NOT_MADE,
			"the checks cannot start (exit status 0: "
			"This account is <U+001B>[1mclosed"},
		{"\n%B s 1.00\nhel", true, true, ERR_FAIL, SAMPLE_CUT, "ended early"},
		{"Welcome\n" ALL_FINE "bye\n", true, true, ERR_NONE, SAMPLE_RAN, ""},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct world w;
		struct collect_spec spec = begin(&w, 1, 2);

		collect_start(&spec);
		answer(&w.fake, 0, cases[i].text, cases[i].ended, cases[i].code);
		assert_int_equal(w.seen.last.reachable, cases[i].reachable);
		assert_int_equal(w.seen.last.is_gone,
			!cases[i].ended && (!*cases[i].text || cases[i].code == ERR_UNREACHABLE));
		assert_int_equal(w.seen.last.error.code, cases[i].code);
		assert_int_equal(w.seen.last.samples[0].status, cases[i].status);
		if (!strstr(w.seen.last.error.msg, cases[i].says))
			fail_msg("%s", w.seen.last.error.msg);
		end(&w);
	}
}

static void missing_parameters_are_told(void **state)
{
	struct world w;
	struct collect_spec spec = begin(&w, 1, 4);

	(void)state;
	free(w.hosts[0].params);
	w.hosts[0].params = xstrdup("{}");
	collect_start(&spec);
	assert_int_equal(w.fake.count, 1);
	assert_int_equal(w.seen.count, 0);
	answer(&w.fake, 0, "\n%B s 1.00\n", true, ERR_NONE);
	assert_true(w.seen.last.reachable);
	assert_int_equal(w.seen.last.samples[0].status, SAMPLE_NOT_MADE);
	assert_non_null(strstr(w.seen.last.samples[0].note, "word"));
	end(&w);
}

static void each_item_is_a_command(void **state)
{
	struct world w;
	struct collect_spec spec = begin(&w, 1, 1);
	struct transport *local = local_transport_new(&(struct local_config){.loop = w.loop});

	(void)state;
	w.transports[TRANSPORT_LOCAL] = local;
	w.hosts[0].transport = TRANSPORT_LOCAL;
	free(w.hosts[0].params);
	w.hosts[0].params = xstrdup("{\"dirs\":[\"a\",\"b\"]}");
	check_finish(&w.check);
	w.check = make_check("say", "/bin/echo", "<{each}>");
	w.check.commands[0].each = xstrdup("dirs");
	collect_start(&spec);
	loop_run(w.loop);
	assert_int_equal(w.seen.last.sample_count, 2);
	assert_string_equal(w.seen.last.samples[0].item, "a");
	assert_string_equal(w.seen.last.samples[0].out, "<a>\n");
	assert_string_equal(w.seen.last.samples[1].item, "b");
	assert_string_equal(w.seen.last.samples[1].out, "<b>\n");
	free(w.hosts[0].params);
	w.hosts[0].params = xstrdup("{\"dirs\":\"a\"}");
	w.seen.count = 0;
	collect_start(&spec);
	loop_run(w.loop);
	assert_int_equal(w.seen.last.sample_count, 1);
	assert_null(w.seen.last.samples[0].item);
	assert_non_null(strstr(w.seen.last.samples[0].note, "must be a list"));
	local->ops->free(local);
	end(&w);
}

static void cancelling_ends_every_run(void **state)
{
	struct world w;
	struct collect_spec spec = begin(&w, 3, 3);
	struct collect *c = collect_start(&spec);

	(void)state;
	collect_cancel(c);
	for (size_t i = 0; i < 3; i++)
		assert_false(w.fake.runs[i].open);
	assert_int_equal(w.seen.count, 0);
	end(&w);

	spec = begin(&w, 3, 3);
	w.seen.cancel = collect_start(&spec);
	answer(&w.fake, 1, ALL_FINE, true, ERR_NONE);
	assert_false(w.fake.runs[0].open || w.fake.runs[2].open);
	assert_int_equal(w.seen.count, 1);
	assert_false(w.seen.done);
	end(&w);
}

static void local_and_bastion_commands_run_here(void **state)
{
	struct world w;
	struct collect_spec spec = begin(&w, 2, 2);
	struct transport *local = local_transport_new(&(struct local_config){.loop = w.loop});

	(void)state;
	w.transports[TRANSPORT_LOCAL] = local;
	w.hosts[0].transport = TRANSPORT_LOCAL;
	spec.item_count = 1;
	collect_start(&spec);
	loop_run(w.loop);
	assert_true(w.seen.last.reachable && w.seen.done);
	assert_string_equal(w.seen.last.samples[0].out, "hello\n");

	w.seen.done = false;
	w.check.on_bastion = true;
	spec.items = &w.items[1];
	collect_start(&spec);
	loop_run(w.loop);
	assert_true(w.seen.done);
	assert_false(w.seen.last.asked);
	assert_int_equal(w.fake.count, 0);
	assert_string_equal(w.seen.last.samples[0].out, "hello\n");
	local->ops->free(local);
	end(&w);
}

static void the_bastion_gets_only_the_output_of_a_direct_host(void **state)
{
	(void)state;
	for (int is_proxied = 0; is_proxied < 2; is_proxied++) {
		struct world w;
		struct collect_spec spec = begin(&w, 1, 1);
		struct check_command *cmd =
			ARR_ADD(w.check.commands, w.check.command_count, w.check.command_cap);

		*cmd = (struct check_command){.name = xstrdup("later"), .on_bastion = true};
		strs_add(&cmd->argv, "/bin/cat");
		strs_add(&cmd->input, "only");
		w.transports[TRANSPORT_LOCAL] = &w.fake.base;
		collect_start(&spec);
		assert_int_equal(w.fake.count, 1);
		w.fake.runs[0].is_proxied = is_proxied;
		answer(&w.fake, 0, ALL_FINE, true, ERR_NONE);
		assert_int_equal(!strstr(w.fake.runs[1].script, "hello"), is_proxied);
		answer(&w.fake, 1, ALL_FINE, true, ERR_NONE);
		assert_true(w.seen.done);
		end(&w);
	}
}

static void an_endless_local_command_is_cut(void **state)
{
	struct world w;
	struct collect_spec spec = begin(&w, 1, 1);
	struct transport *local = local_transport_new(&(struct local_config){.loop = w.loop});

	(void)state;
	w.transports[TRANSPORT_LOCAL] = local;
	w.hosts[0].transport = TRANSPORT_LOCAL;
	check_finish(&w.check);
	w.check = make_check("flood", "/usr/bin/yes", NULL);
	collect_start(&spec);
	loop_run(w.loop);
	assert_int_equal(w.seen.last.error.code, ERR_LIMIT);
	assert_true(w.seen.last.reachable);
	assert_int_equal(w.seen.last.samples[0].status, SAMPLE_CUT);
	assert_true(w.seen.last.samples[0].truncated);
	assert_int_equal(w.seen.last.samples[0].out_len, 1000);
	local->ops->free(local);
	end(&w);
}

static void other_checks_get_a_new_script(void **state)
{
	static const struct {
		const char *text;
		enum sample_status first;
	} cases[] = {
		{"\n%B s 1.00\n", SAMPLE_CUT},
		{"\n%B s 1.00\n\n%B e 0 124 9.00\n", SAMPLE_TIMEOUT},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct world w;
		struct collect_spec spec = begin(&w, 1, 1);
		struct check slow = make_check("slow", "/bin/slow", NULL);
		const struct check *checks[] = {&slow, &w.check};

		w.items[0] = (struct batch_item){&w.hosts[0], checks, 2, false};
		collect_start(&spec);
		answer(&w.fake, 0, cases[i].text, false, ERR_TIMEOUT);
		assert_int_equal(w.fake.count, 2);
		assert_null(strstr(w.fake.runs[1].script, "/bin/slow"));
		answer(&w.fake, 1, ALL_FINE, true, ERR_NONE);
		assert_true(w.seen.done && w.seen.last.reachable);
		assert_int_equal(w.seen.last.samples[0].status, cases[i].first);
		assert_string_equal(w.seen.last.samples[1].out, "hello\n");
		check_finish(&slow);
		end(&w);
	}
}

/* Slow checks that end normally can leave too little time for the next one. */
static void a_check_is_cut_only_after_a_full_deadline(void **state)
{
	struct world w;
	struct collect_spec spec = begin(&w, 1, 1);
	struct check slow = make_check("slow", "/bin/slow", NULL);
	const struct check *checks[] = {&slow, &w.check};

	(void)state;
	w.items[0] = (struct batch_item){&w.hosts[0], checks, 2, false};
	collect_start(&spec);
	answer(&w.fake, 0, "\n%B s 1.00\n\n%B e 0 0 9.90\n", false, ERR_TIMEOUT);
	assert_int_equal(w.fake.count, 2);
	answer(&w.fake, 1, "\n%B s 10.00\n", false, ERR_TIMEOUT);
	assert_true(w.seen.done);
	assert_int_equal(w.seen.last.samples[0].status, SAMPLE_RAN);
	assert_int_equal(w.seen.last.samples[1].status, SAMPLE_CUT);
	check_finish(&slow);
	end(&w);
}

static void a_pause_starts_no_further_host(void **state)
{
	struct world w;
	struct collect_spec spec = begin(&w, 2, 1);
	struct collect *c = collect_start(&spec);

	(void)state;
	collect_pause(c, true);
	answer(&w.fake, 0, "", false, ERR_UNREACHABLE);
	assert_int_equal(w.fake.count, 1);
	assert_false(w.seen.done);
	collect_pause(c, false);
	answer(&w.fake, 1, "", false, ERR_UNREACHABLE);
	assert_true(w.seen.done);
	end(&w);
}

/* A socket with a full backlog ignores connections, like a host without power. */
static void a_silent_host_holds_up_no_other(void **state)
{
	struct world w;
	struct collect_spec spec = begin(&w, 2, 1);
	struct ssh_config config = {.loop = w.loop, .known_hosts = "/dev/null"};
	struct transport *ssh = ssh_transport_new(&config, NULL);
	int silent = sshd_listen(&w.hosts[0].port), filler;

	(void)state;
	assert_int_equal(listen(silent, 0), 0);
	filler = sshd_connect(w.hosts[0].port);
	assert_int_equal(poll(&(struct pollfd){.fd = silent, .events = POLLIN}, 1, -1), 1);
	w.transports[w.hosts[0].transport] = ssh;
	w.hosts[0].address = xstrdup("127.0.0.1");
	w.hosts[0].deadline_ms = 40000;
	w.hosts[1].transport = TRANSPORT_REPLAY;
	w.seen.cancel = collect_start(&spec);
	while (!w.seen.count)
		loop_step(w.loop, -1);
	assert_string_equal(w.seen.names[0], "web2");
	ssh->ops->free(ssh);
	close(filler);
	close(silent);
	end(&w);
}

static void write_in(const char *directory, const char *name, const char *text)
{
	char *path = path_join(directory, name);
	struct err e;

	assert_int_equal(file_write(path, text, strlen(text), 0600, &e), 0);
	free(path);
}

static void recorded_hosts_are_read(void **state)
{
	static const struct {
		const char *rc;
		enum sample_status status;
		int exit_status;
	} cases[] = {
		{"3\n", SAMPLE_RAN, 3},
		{"absent\n", SAMPLE_ABSENT, 0},
		{"timeout", SAMPLE_TIMEOUT, 0},
		{"junk", SAMPLE_NOT_MADE, 0},
	};
	struct world w;
	struct collect_spec spec = begin(&w, 1, 1);
	char *directory = scratch_new();

	(void)state;
	w.hosts[0].transport = TRANSPORT_REPLAY;
	w.hosts[0].replay = directory;
	collect_start(&spec);
	loop_run(w.loop);
	assert_true(w.seen.last.reachable);
	assert_string_equal(w.seen.last.samples[0].note, "nothing recorded for disk.only");
	write_in(directory, "disk.only.out", "recorded\n");
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		write_in(directory, "disk.only.rc", cases[i].rc);
		collect_start(&spec);
		w.seen.count = 0;
		loop_run(w.loop);
		assert_int_equal(w.seen.last.samples[0].status, cases[i].status);
		assert_int_equal(w.seen.last.samples[0].exit_status, cases[i].exit_status);
		assert_string_equal(w.seen.last.samples[0].out, "recorded\n");
	}
	free(w.hosts[0].params);
	w.hosts[0].params = xstrdup("{\"dirs\":[\"/srv/x\"]}");
	w.check.commands[0].each = xstrdup("dirs");
	write_in(directory, "disk.only@%2Fsrv%2Fx.out", "one\n");
	collect_start(&spec);
	w.seen.count = 0;
	loop_run(w.loop);
	assert_string_equal(w.seen.last.samples[0].item, "/srv/x");
	assert_string_equal(w.seen.last.samples[0].out, "one\n");
	write_in(directory, "unreachable", "no route\nto host");
	collect_start(&spec);
	w.seen.count = 0;
	loop_run(w.loop);
	assert_false(w.seen.last.reachable);
	assert_string_equal(w.seen.last.error.msg, "no route");
	w.hosts[0].replay = NULL;
	scratch_free(directory);
	end(&w);
}

/* ---- the gate ---- */

static struct collect_spec begin_with_gate(struct world *w)
{
	struct collect_spec spec = begin(w, 1, 1);

	spec.without_gate = w->without_gate = doc_new_map();
	return spec;
}

static void exit_with(struct world *w, int status, const char *text)
{
	w->fake.runs[w->fake.count - 1].exit_status = status;
	answer(&w->fake, w->fake.count - 1, text, true, ERR_NONE);
}

static void a_host_gets_scripts_until_it_has_a_gate(void **state)
{
	struct world w;
	struct collect_spec spec = begin_with_gate(&w);

	(void)state;
	collect_start(&spec);
	assert_true(w.fake.runs[0].spec.to_gate);
	assert_null(strstr(w.fake.runs[0].script, "echo"));
	exit_with(&w, GATE_MISSING_STATUS, GATE_HAS_SHELL "\n");
	assert_false(w.fake.runs[1].spec.to_gate);
	exit_with(&w, 0, ALL_FINE);
	assert_true(w.seen.last.reachable && w.seen.last.access.has_shell);

	collect_start(&spec);
	assert_false(w.fake.runs[2].spec.to_gate);
	exit_with(&w, 3, "");
	assert_true(w.fake.runs[3].spec.to_gate);
	exit_with(&w, 0, ALL_FINE);
	assert_true(w.seen.last.reachable && !w.seen.last.access.has_shell);
	assert_false(doc_get_bool(w.without_gate, "web1", false));
	end(&w);
}

static void no_other_failure_leads_to_a_script(void **state)
{
	static const struct {
		int status;
		const char *text, *says;
	} cases[] = {
		{GATE_MISSING_STATUS, "", "the checks cannot start"},
		{GATE_MISSING_STATUS, "\n%B s 1.00\n" GATE_HAS_SHELL "\n", "ended early"},
		{TRANSPORT_REFUSED_STATUS, GATE_HAS_SHELL "\n", "sudo refuses"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct world w;
		struct collect_spec spec = begin_with_gate(&w);

		collect_start(&spec);
		exit_with(&w, cases[i].status, cases[i].text);
		assert_int_equal(w.fake.count, 1);
		assert_non_null(strstr(w.seen.last.error.msg, cases[i].says));
		end(&w);
	}
}

static void unlisted_commands_need_the_boundary_and_no_root(void **state)
{
	static const struct {
		const char *boundary;
		bool as_root, is_sent;
	} cases[] = {
		{"inspect command\n", false, true},
		{"inspect command\n", true, false},
		{"inspect journal\n", false, false},
		{NULL, false, false},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct world w;
		struct collect_spec spec = begin_with_gate(&w);

		w.hosts[0].boundary = xstrdup(cases[i].boundary);
		w.check.commands[0].sudo = cases[i].as_root;
		collect_start(&spec);
		exit_with(&w, 0, "\n%B s 1.00\n\n%B u 0 - 1.00\n");
		assert_int_equal(w.fake.count, 1 + cases[i].is_sent);
		if (cases[i].is_sent) {
			assert_int_equal(w.fake.runs[1].spec.identity, IDENTITY_APPLY);
			assert_true(str_starts(w.fake.runs[1].script, "1 exec 9\n"));
			exit_with(&w, 0, GATE_HAS_SHELL "\n" GATE_GREETING "0\n" ALL_FINE);
			assert_string_equal(w.seen.last.samples[0].out, "hello\n");
		} else {
			assert_non_null(strstr(w.seen.last.samples[0].note, "host enrol web1"));
		}
		assert_false(w.seen.last.access.has_shell || *w.seen.last.access.sums);
		end(&w);
	}
}

/* `before` comes from the login, and `output` from a command. */
static bool reachable_says(const char *before, const char *output, const char *words)
{
	CLEANUP_FREE char *text = xasprintf("%s\n%%B s 1.00\n%s\n%%B e 0 0 1.50\n", before, output);
	struct world w;
	struct collect_spec spec = begin_with_gate(&w);
	struct finding f = {0};
	bool says;

	collect_start(&spec);
	exit_with(&w, 0, text);
	reachable_note_access(&f, &(struct catalogue){0}, &w.hosts[0], &w.seen.last.access);
	says = f.summary && strstr(f.summary, words);
	free(f.summary);
	end(&w);
	return says;
}

static char *greeting_for(const char *list, const char *root)
{
	char list_sum[SHA256_HEX], root_sum[SHA256_HEX];

	sha256_hex(list_sum, list, strlen(list));
	sha256_hex(root_sum, root, strlen(root));
	return xasprintf(GATE_GREETING "%.16s%.16s\n", list_sum, root_sum);
}

static void output_cannot_forge_the_state_of_the_gate(void **state)
{
	static const char old[] = GATE_GREETING "0123456789abcdef0123456789abcdef\n";
	CLEANUP_FREE char *list = gate_list(&(struct catalogue){0}, &(struct host){0}, false);
	CLEANUP_FREE char *root = gate_list(&(struct catalogue){0}, &(struct host){0}, true);
	CLEANUP_FREE char *current = greeting_for(list, root);

	(void)state;
	assert_true(reachable_says(GATE_HAS_SHELL, "", "not confined"));
	assert_false(reachable_says(current, GATE_HAS_SHELL, "not confined"));
	assert_true(reachable_says(old, current, "out of date"));
	assert_false(reachable_says(current, old, "out of date"));
	assert_false(reachable_says("", old, "out of date"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(width_is_kept_and_hosts_come_as_they_end),
		cmocka_unit_test(a_command_waits_for_the_window),
		cmocka_unit_test(what_came_before_a_cut_counts),
		cmocka_unit_test(missing_parameters_are_told),
		cmocka_unit_test(each_item_is_a_command),
		cmocka_unit_test(cancelling_ends_every_run),
		cmocka_unit_test(local_and_bastion_commands_run_here),
		cmocka_unit_test(the_bastion_gets_only_the_output_of_a_direct_host),
		cmocka_unit_test(an_endless_local_command_is_cut),
		cmocka_unit_test(other_checks_get_a_new_script),
		cmocka_unit_test(a_check_is_cut_only_after_a_full_deadline),
		cmocka_unit_test(a_pause_starts_no_further_host),
		cmocka_unit_test(a_silent_host_holds_up_no_other),
		cmocka_unit_test(recorded_hosts_are_read),
		cmocka_unit_test(a_host_gets_scripts_until_it_has_a_gate),
		cmocka_unit_test(no_other_failure_leads_to_a_script),
		cmocka_unit_test(unlisted_commands_need_the_boundary_and_no_root),
		cmocka_unit_test(output_cannot_forge_the_state_of_the_gate),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
