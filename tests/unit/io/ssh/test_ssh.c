#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <dlfcn.h>
#include <poll.h>
#include <pwd.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>
#include <libssh2.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/event/sock.h"
#include "base/file.h"
#include "base/mem.h"
#include "io/ssh/hostkey/known_hosts.h"
#include "io/ssh/keyscan.h"
#include "io/ssh/libssh2/login.h"
#include "io/ssh/ssh.h"
#include "tests/unit/sshd.h"

/* libssh2 leaks the key pair of a key exchange that is broken off: it lies in the session, out of
 * reach. A sanitizer asks these for what it shall pass by: whole stacks tell this one call from
 * all else that is allocated there. */
const char *__asan_default_options(void);
const char *__asan_default_options(void)
{
	return "fast_unwind_on_malloc=0";
}

const char *__lsan_default_suppressions(void);
const char *__lsan_default_suppressions(void)
{
	return "leak:libssh2_session_handshake\n";
}

/* A transport to one sshd, as most tests want it. */
struct setup {
	struct sshd sshd;
	struct loop *loop;
	struct transport *t;
	struct host host;
	struct ssh_config config;
	char key[128], known_hosts[128], directory[128], user_config[128];
};

/* Of the group of tests that is running. */
static enum ssh_client client;

#define DEADLINE_MS 120000

struct outcome {
	struct transport_result r;
	bool done;
};

static char *login_name(void)
{
	const struct passwd *pw = getpwuid(geteuid());

	return xstrdup(pw ? pw->pw_name : "root");
}

/* The transport's clock, which tests put forward instead of waiting. */
static int64_t ahead_ms;

static int64_t ahead_mono(void *arg)
{
	(void)arg;
	return clock_mono(clock_system()) + ahead_ms;
}

static int64_t ahead_wall(void *arg)
{
	(void)arg;
	return clock_wall(clock_system()) + ahead_ms;
}

static void prepare(struct setup *s, int port)
{
	static const struct clock ahead = {ahead_wall, ahead_mono, NULL};

	s->loop = loop_new(&ahead);
	s->host = (struct host){.name = xstrdup("web1"),
		.address = xstrdup("127.0.0.1"),
		.port = port,
		.client = client,
		.user = {[IDENTITY_READ] = login_name(), [IDENTITY_APPLY] = login_name()}};
	s->config = (struct ssh_config){
		.loop = s->loop, .known_hosts = s->known_hosts, .key = {s->key, s->key}};
}

static void open_transport(struct setup *s)
{
	struct err e = {0};

	s->t = ssh_transport_new(&s->config, &e);
	if (!s->t)
		fail_msg("%s", e.msg);
}

static void begin(struct setup *s, const char *extra)
{
	*s = (struct setup){0};
	sshd_start(&s->sshd, extra);
	sshd_path(&s->sshd, "login", s->key, sizeof s->key);
	sshd_path(&s->sshd, "known_hosts", s->known_hosts, sizeof s->known_hosts);
	prepare(s, s->sshd.port);
	s->config.directory =
		sshd_path(&s->sshd, "100% \"own\" sockets", s->directory, sizeof s->directory);
	s->config.user_config =
		sshd_path(&s->sshd, "ssh config", s->user_config, sizeof s->user_config);
	open_transport(s);
}

static void end(struct setup *s)
{
	if (s->t)
		s->t->ops->free(s->t);
	loop_free(s->loop);
	host_finish(&s->host);
	sshd_stop(&s->sshd);
}

static void on_done(void *arg, struct transport_result *r)
{
	struct outcome *o = arg;

	assert_false(o->done);
	o->r = *r;
	r->out = r->err = (struct buf){0};
	o->done = true;
}

static void finish(struct outcome *o)
{
	buf_finish(&o->r.out);
	buf_finish(&o->r.err);
	*o = (struct outcome){0};
}

static struct transport_run *start(struct setup *s, struct outcome *o, const char *script)
{
	const struct transport_spec spec = {.host = &s->host,
		.script = script,
		.out_max = 4096,
		.err_max = 4096,
		.deadline_ms = DEADLINE_MS};

	*o = (struct outcome){0};
	return s->t->ops->start(s->t, &spec, on_done, o);
}

static void await(struct setup *s, struct outcome *o)
{
	while (!o->done)
		if (!loop_step(s->loop, -1) && !o->done)
			fail_msg("nothing is left to wait for");
}

static void run(struct setup *s, struct outcome *o, const char *script)
{
	start(s, o, script);
	await(s, o);
}

static void run_spec(struct setup *s, struct outcome *o, struct transport_spec spec)
{
	*o = (struct outcome){0};
	spec.host = &s->host;
	if (!spec.deadline_ms)
		spec.deadline_ms = DEADLINE_MS;
	if (!spec.out_max)
		spec.out_max = spec.err_max = 4096;
	s->t->ops->start(s->t, &spec, on_done, o);
	await(s, o);
}

static void assert_failed(const struct outcome *o, enum err_code code, const char *says)
{
	assert_false(o->r.ended);
	if (o->r.error.code != code || !strstr(o->r.error.msg, says))
		fail_msg("%s: %s", err_code_name(o->r.error.code), o->r.error.msg);
	assert_null(strchr(o->r.error.msg, '\n'));
}

static void assert_ran(const struct outcome *o)
{
	if (!o->r.ended)
		fail_msg("%s", o->r.error.msg);
	assert_true(o->r.started);
}

/* The first ssh master that is up, or 0. */
static pid_t master_pid(const struct setup *s)
{
	struct sock_peer peer = {0};
	struct strs names = {0};

	if (dir_list(&names, s->directory, NULL))
		return 0;
	for (size_t i = 0; i < names.n && !peer.pid; i++) {
		char *path = path_join(s->directory, names.v[i]);
		int fd = sock_connect_now(path);

		if (fd >= 0 && !sock_peer(&peer, fd, NULL))
			free(peer.groups);
		sock_close(&fd);
		free(path);
	}
	strs_finish(&names);
	return peer.pid;
}

/* Wait until a process has ended, whoever reaps it. */
static void await_end(pid_t pid)
{
	struct pollfd ended = {.fd = (int)syscall(SYS_pidfd_open, pid, 0), .events = POLLIN};

	if (ended.fd >= 0 && poll(&ended, 1, DEADLINE_MS) != 1) {
		kill(pid, SIGKILL);
		fail_msg("process %d does not end", (int)pid);
	}
	sock_close(&ended.fd);
}

/* Kill sshd's process for a connection, and wait for the end of `master` unless it is 0. */
static void cut_connection(pid_t session, pid_t master)
{
	char command[128];

	/* A monitor process above it holds the connection too, unless root has logged in. */
	snprintf(command, sizeof command, "%d", (int)session);
	sshd_run("/bin/sh", "-c",
		"up=$(ps -o ppid= -p $0); kill -9 $0; "
		"while case $(ps -o args= -p $up) in *'[priv]'*) ;; *) false;; esac; do sleep "
		"0.02; done",
		command, NULL);
	await_end(session);
	if (master)
		await_end(master);
}

/* ---- what works ---- */

static void runs_scripts_on_one_held_session(void **state)
{
	struct setup s;
	struct outcome o;
	char *first;

	(void)state;
	begin(&s, NULL);
	run(&s, &o, "echo \"it's\"; echo oops >&2; exit 7");
	assert_ran(&o);
	assert_string_equal(buf_str(&o.r.out), "it's\n");
	assert_string_equal(buf_str(&o.r.err), "oops\n");
	assert_int_equal(o.r.exit_status, 7);
	finish(&o);
	run(&s, &o, "echo \"$SSH_CONNECTION\"; cat");
	assert_ran(&o);
	first = buf_take(&o.r.out);
	finish(&o);
	run(&s, &o, "echo \"$SSH_CONNECTION\"");
	assert_ran(&o);
	assert_string_equal(buf_str(&o.r.out), first);
	free(first);
	finish(&o);
	run(&s, &o, "kill -9 $$");
	assert_ran(&o);
	assert_int_equal(o.r.exit_status, 137);
	finish(&o);
	end(&s);
}

/* 70,000 bytes: past one packet and past what exec takes as one argument. */
static void takes_input_and_long_scripts(void **state)
{
	static const struct {
		size_t script, input;
	} cases[] = {{0, 100}, {0, 300000}, {70000, 0}, {200000, 0}, {70000, 300000}, {29990, 0}};
	struct setup s;

	(void)state;
	begin(&s, NULL);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char *input = xcalloc(1, cases[i].input + 1);
		struct buf script = {0}, expected = {0};
		struct outcome o;

		memset(input, 'i', cases[i].input);
		while (script.len < cases[i].script)
			buf_adds(&script, "x='a long script'\n");
		buf_adds(&script, "echo \"$x\"; wc -c");
		buf_addf(&expected, "%s\n%zu\n", cases[i].script ? "a long script" : "",
			cases[i].input);
		run_spec(&s, &o,
			(struct transport_spec){.script = script.data,
				.input = cases[i].input ? input : NULL,
				.input_len = cases[i].input});
		assert_ran(&o);
		assert_string_equal(buf_str(&o.r.out), expected.data);
		finish(&o);
		buf_finish(&script);
		buf_finish(&expected);
		free(input);
	}
	end(&s);
}

/* If set, the next read of stderr creates this file, and lasts until the channel is closed. */
static const char *stderr_gate;

ssize_t libssh2_channel_read_ex(LIBSSH2_CHANNEL *channel, int stream, char *into, size_t n)
{
	ssize_t (*real)(LIBSSH2_CHANNEL *, int, char *, size_t);
	struct err e;

	*(void **)&real = dlsym(RTLD_NEXT, "libssh2_channel_read_ex");
	if (stream && stderr_gate) {
		assert_int_equal(file_write(stderr_gate, "", 0, 0600, &e), 0);
		stderr_gate = NULL;
		while (libssh2_channel_wait_closed(channel)) {
			poll(NULL, 0, 10);
			real(channel, stream, into, n);
		}
	}
	return real(channel, stream, into, n);
}

static void output_that_arrives_between_two_reads_is_seen(void **state)
{
	char script[256], gate[128];
	struct setup s;
	struct outcome o;

	(void)state;
	begin(&s, NULL);
	stderr_gate = sshd_path(&s.sshd, "gate", gate, sizeof gate);
	snprintf(script, sizeof script, "until [ -e %s ]; do sleep 0.05; done; echo late", gate);
	start(&s, &o, script);
	while (stderr_gate && !o.done)
		loop_step(s.loop, -1);
	/* The host has sent everything, so there is nothing to wait for. */
	ahead_ms += DEADLINE_MS;
	await(&s, &o);
	assert_ran(&o);
	assert_string_equal(buf_str(&o.r.out), "late\n");
	finish(&o);
	end(&s);
}

static void max_sessions_1_is_enough(void **state)
{
	struct setup s;
	struct outcome o[4];

	(void)state;
	begin(&s, "MaxSessions 1");
	for (int i = 0; i < 4; i++)
		start(&s, &o[i], "echo \"$SSH_CONNECTION\"");
	for (int i = 0; i < 4; i++) {
		await(&s, &o[i]);
		assert_ran(&o[i]);
		assert_string_equal(buf_str(&o[i].r.out), buf_str(&o[0].r.out));
	}
	for (int i = 0; i < 4; i++)
		finish(&o[i]);
	end(&s);
}

static void an_agent_signs(void **state)
{
	char socket[128], public_key[160], command[1024];
	struct setup s;
	struct outcome o;
	FILE *pid_file;
	long agent = 0;

	(void)state;
	begin(&s, NULL);
	s.t->ops->free(s.t);
	sshd_path(&s.sshd, "agent", socket, sizeof socket);
	snprintf(command, sizeof command,
		"ssh-agent -a %s | sed -n 's/.*PID=\\([0-9]*\\);.*/\\1/p' >%s.pid; "
		"SSH_AUTH_SOCK=%s ssh-add -q %s",
		socket, socket, socket, s.key);
	sshd_run("/bin/sh", "-c", command, NULL);
	snprintf(public_key, sizeof public_key, "%s.pub", s.key);
	for (int all = 0; all < 2; all++) {
		s.config.key[IDENTITY_READ] = all ? NULL : public_key;
		s.config.agent = socket;
		open_transport(&s);
		run(&s, &o, "echo in");
		assert_ran(&o);
		assert_string_equal(buf_str(&o.r.out), "in\n");
		finish(&o);
		s.t->ops->free(s.t);
	}
	s.config.key[IDENTITY_READ] = public_key;
	s.config.agent = "/does/not/exist";
	open_transport(&s);
	run(&s, &o, "echo in");
	if (client == SSH_CLIENT_OPENSSH)
		assert_failed(&o, ERR_REFUSED, "ssh-add");
	else
		assert_failed(&o, ERR_MISSING, "cannot reach the SSH agent");
	finish(&o);
	snprintf(command, sizeof command, "%s.pid", socket);
	pid_file = fopen(command, "r");
	assert_non_null(pid_file);
	assert_int_equal(fscanf(pid_file, "%ld", &agent), 1);
	fclose(pid_file);
	kill((pid_t)agent, SIGTERM);
	end(&s);
}

/* ---- host keys ---- */

static void only_known_keys_are_logged_in_to(void **state)
{
	static const char other[] =
		"ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIC/HzvE6D7u0Tessod3AxxHkZ0lvKaK63BZ4KMIr3kXb";
	static const struct {
		const char *format; /* port, other key, the right line */
		const char *says;
	} cases[] = {
		{"# %1$d %2$s\n", "opsdeck proposal review key:web1"},
		{"127.0.0.1 %2$s\n#%1$d\n", "no host key is known"},
		{"[127.0.0.1]:%1$d %2$s\n", "THE HOST KEY CHANGED"},
		{"%3$s@revoked %3$s# %1$d %2$s\n", "no host key is known"},
		{"[127.0.0.1]:%1$d %2$s\n@revoked %3$s", "REVOKED"},
		{"@cert-authority %3$s# %1$d %2$s\n", "certificates are not supported"},
		{"[127.0.0.1]:%1$d ecdsa-sha2-nistp256 AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAy"
		 "NTYAAABBBIxO+4Tf8Y3Lf+nB7oGGzx6Hm0lbWT/mJVrfoPTzWIU++z7lpjkISZ7QMUn38ZAPSw9WhShT"
		 "c7BqaGUcjDQv7/Y=\n# %2$s\n",
			"THE HOST KEY CHANGED"},
	};
	struct setup s;
	struct outcome o;
	struct buf right = {0};
	struct err e;

	(void)state;
	begin(&s, NULL);
	assert_int_equal(file_read(&right, s.known_hosts, 4096, &e), 0);
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct buf text = {0};

		/* The format's arguments stand in the table's comment. */
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
		buf_addf(&text, cases[i].format, s.sshd.port, other, right.data);
#pragma GCC diagnostic pop
		assert_int_equal(file_write(s.known_hosts, text.data, text.len, 0600, &e), 0);
		run(&s, &o, "echo in");
		assert_failed(&o, ERR_REFUSED, cases[i].says);
		assert_false(o.r.started);
		finish(&o);
		buf_finish(&text);
	}
	/* Trusted again: the file is read anew. */
	assert_int_equal(file_write(s.known_hosts, right.data, right.len, 0600, &e), 0);
	run(&s, &o, "echo in");
	assert_ran(&o);
	finish(&o);
	buf_finish(&right);
	end(&s);
}

static void keep_key(void *arg, const struct ssh_host_key *key, const struct err *e)
{
	struct ssh_host_key *out = arg;

	if (!key)
		fail_msg("%s", e->msg);
	*out = *key;
	out->key = xmemdup(key->key, key->n);
}

static void a_key_is_fetched_without_a_login(void **state)
{
	struct ssh_host_key key = {0};
	char path[128], command[256];
	struct setup s;

	(void)state;
	begin(&s, NULL);
	ssh_fetch_key(s.t, &s.host, DEADLINE_MS, keep_key, &key);
	loop_run(s.loop);
	assert_string_equal(key.type, "ssh-ed25519");
	snprintf(command, sizeof command, "ssh-keygen -lf %s | grep -qF ' %s '",
		sshd_path(&s.sshd, "host.pub", path, sizeof path), key.fingerprint);
	sshd_run("/bin/sh", "-c", command, NULL);
	free(key.key);
	end(&s);
}

/* What libssh2 1.10 cannot do is told in one line, or left to ssh; 1.11 may do it. */
static void a_failed_negotiation_is_told_in_one_line(void **state)
{
	static const struct {
		const char *extra, *says;
	} cases[] = {
		{"Ciphers chacha20-poly1305@openssh.com", "no common cipher"},
		{"MACs hmac-sha2-256-etm@openssh.com\nCiphers aes256-ctr", "no common MAC"},
		{"KexAlgorithms sntrup761x25519-sha512@openssh.com", "no common key exchange"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct setup s;
		struct outcome o;

		begin(&s, cases[i].extra);
		run(&s, &o, "echo in");
		if (!o.r.ended)
			assert_failed(&o, ERR_UNREACHABLE, cases[i].says);
		finish(&o);
		s.host.client = SSH_CLIENT_AUTO;
		run(&s, &o, "echo in");
		assert_ran(&o);
		finish(&o);
		end(&s);
	}
}

/* ---- hosts that misbehave ---- */

static void a_refused_key_is_not_offered_again(void **state)
{
	char path[128];
	struct setup s;
	struct outcome o;
	struct err e;

	(void)state;
	begin(&s, NULL);
	sshd_path(&s.sshd, "login.pub", path, sizeof path);
	assert_int_equal(file_write(path, "", 0, 0600, &e), 0);
	run(&s, &o, "echo in");
	assert_failed(&o, ERR_REFUSED, "refuses the login of");
	finish(&o);
	run(&s, &o, "echo in");
	assert_failed(&o, ERR_REFUSED, "not tried again for 300 s");
	finish(&o);
	s.t->ops->forget(s.t, "web1");
	run(&s, &o, "echo in");
	assert_failed(&o, ERR_REFUSED, "the host refuses the login of");
	assert_null(strstr(o.r.error.msg, "not tried again"));
	finish(&o);
	end(&s);
}

static void a_refusal_of_sudo_is_not_repeated(void **state)
{
	const struct transport_spec request = {.script = "exit 77", .to_gate = true};
	struct setup s;
	struct outcome o;

	(void)state;
	begin(&s, NULL);
	run(&s, &o, "exit 77"); /* the status of any other script means nothing */
	finish(&o);
	run_spec(&s, &o, request);
	assert_int_equal(o.r.exit_status, TRANSPORT_REFUSED_STATUS);
	finish(&o);
	run_spec(&s, &o, request);
	assert_failed(&o, ERR_REFUSED, "not tried again for");
	finish(&o);
	ssh_unblock(s.t, "web1");
	run(&s, &o, "echo in");
	assert_ran(&o);
	finish(&o);
	end(&s);
}

static void keys_that_cannot_be_used_are_named(void **state)
{
	char path[128];
	struct setup s;
	struct outcome o;
	struct err e;

	(void)state;
	begin(&s, NULL);
	chmod(s.key, 0644);
	run(&s, &o, "echo in");
	assert_failed(&o, ERR_REFUSED, "open to others");
	finish(&o);
	s.t->ops->free(s.t);
	sshd_path(&s.sshd, "locked", path, sizeof path);
	sshd_run("/usr/bin/ssh-keygen", "-q", "-t", "ed25519", "-N", "secret", "-f", path, NULL);
	s.config.key[IDENTITY_READ] = path;
	open_transport(&s);
	run(&s, &o, "echo in");
	assert_failed(&o, ERR_REFUSED, "has a passphrase");
	finish(&o);
	assert_int_equal(file_write(path, "junk", 4, 0600, &e), 0);
	run(&s, &o, "echo in");
	assert_failed(&o, ERR_INPUT, "is not a private key");
	finish(&o);
	unlink(path);
	snprintf(path + strlen(path), 5, ".not");
	run(&s, &o, "echo in");
	assert_false(o.r.ended);
	finish(&o);
	end(&s);
}

static void endless_output_is_cut(void **state)
{
	struct setup s;
	struct outcome o;

	(void)state;
	begin(&s, NULL);
	run(&s, &o, "yes");
	assert_failed(&o, ERR_LIMIT, "too much output");
	assert_true(o.r.started);
	assert_int_equal(o.r.out.len, 4096);
	finish(&o);
	run(&s, &o, "echo again");
	assert_ran(&o);
	finish(&o);
	end(&s);
}

static void what_came_before_the_deadline_counts(void **state)
{
	char script[256], path[128];
	struct setup s;
	struct outcome o;

	(void)state;
	begin(&s, NULL);
	sshd_path(&s.sshd, "printed", path, sizeof path);
	/* The zeros exceed all buffers on the way, so what comes before them has arrived. */
	snprintf(script, sizeof script,
		"echo first; head -c 8M /dev/zero >&2; >%s; while echo >&2; do sleep 0.2; done",
		path);
	o = (struct outcome){0};
	s.t->ops->start(s.t,
		&(struct transport_spec){.host = &s.host,
			.script = script,
			.out_max = 8 << 20,
			.err_max = 1,
			.deadline_ms = DEADLINE_MS},
		on_done, &o);
	while (access(path, F_OK) && !o.done)
		loop_step(s.loop, 20);
	ahead_ms += DEADLINE_MS;
	await(&s, &o);
	assert_failed(&o, ERR_TIMEOUT, "not done within its deadline");
	assert_true(o.r.started);
	assert_string_equal(buf_str(&o.r.out), "first\n");
	finish(&o);
	end(&s);
}

static void a_script_can_outwait_a_slow_one(void **state)
{
	char script[320], path[128];
	struct setup s;
	struct outcome slow, waiting = {0};

	(void)state;
	begin(&s, NULL);
	sshd_path(&s.sshd, "running", path, sizeof path);
	snprintf(script, sizeof script, ">%s; while [ -e %s ]; do sleep 0.1; done", path, path);
	start(&s, &slow, script);
	s.t->ops->start(s.t,
		&(struct transport_spec){.host = &s.host,
			.script = "true",
			.out_max = 4096,
			.err_max = 4096,
			.deadline_ms = DEADLINE_MS / 2,
			.waits_its_turn = true},
		on_done, &waiting);
	while (access(path, F_OK) && !slow.done)
		loop_step(s.loop, 20);
	ahead_ms += DEADLINE_MS / 2;
	loop_step(s.loop, 0);
	unlink(path);
	await(&s, &slow);
	await(&s, &waiting);
	assert_ran(&waiting);
	finish(&slow);
	finish(&waiting);
	end(&s);
}

static void an_old_session_logs_in_again(void **state)
{
	struct setup s;
	struct outcome first, later;

	(void)state;
	begin(&s, NULL);
	run(&s, &first, "echo $SSH_CONNECTION");
	ahead_ms += 3600000;
	run(&s, &later, "echo $SSH_CONNECTION");
	assert_ran(&later);
	assert_string_not_equal(buf_str(&first.r.out), buf_str(&later.r.out));
	finish(&first);
	finish(&later);
	end(&s);
}

/* The connection ends under a held session, and under a script. The parent of $PPID is sshd's
 * process for it. */
static void a_dead_session_is_made_anew_but_no_script_runs_twice(void **state)
{
	char script[256], path[128];
	struct buf text = {0};
	struct setup s;
	struct outcome o;
	struct err e;
	pid_t session;

	(void)state;
	begin(&s, NULL);
	run(&s, &o, "ps -o ppid= -p $PPID");
	assert_ran(&o);
	session = (pid_t)strtol(buf_str(&o.r.out), NULL, 10);
	assert_true(session > 1);
	finish(&o);
	/* The loop does not see the end before the next run is asked for. */
	cut_connection(session, client == SSH_CLIENT_OPENSSH ? master_pid(&s) : 0);
	run_spec(&s, &o,
		(struct transport_spec){.script = "cat", .input = "again\n", .input_len = 6});
	assert_ran(&o);
	assert_string_equal(buf_str(&o.r.out), "again\n");
	finish(&o);
	sshd_path(&s.sshd, "count", path, sizeof path);
	snprintf(script, sizeof script, "echo once >>%s; kill -9 $(ps -o ppid= -p $PPID)", path);
	run(&s, &o, script);
	assert_failed(&o, ERR_UNREACHABLE, "connection");
	assert_true(o.r.started);
	finish(&o);
	assert_int_equal(file_read(&text, path, 100, &e), 0);
	assert_string_equal(text.data, "once\n");
	buf_finish(&text);
	end(&s);
}

static void a_forced_command_is_what_runs(void **state)
{
	struct setup s;
	struct outcome o;

	(void)state;
	begin(&s, "ForceCommand echo forced");
	run(&s, &o, "echo mine");
	assert_ran(&o);
	assert_string_equal(buf_str(&o.r.out), "forced\n");
	finish(&o);
	end(&s);
}

/* sshd with one slot for logins: the others are dropped and come again. */
static void dropped_connections_are_tried_again(void **state)
{
	enum { N = 12 };
	struct setup s;
	struct outcome o[N];
	struct host hosts[N];
	int ended = 0;

	(void)state;
	begin(&s, "MaxStartups 1");
	for (int i = 0; i < N; i++) {
		struct transport_spec spec = {.host = &hosts[i],
			.script = "echo in",
			.out_max = 100,
			.err_max = 100,
			.deadline_ms = DEADLINE_MS};

		hosts[i] = s.host;
		hosts[i].name = xasprintf("web%d", i);
		o[i] = (struct outcome){0};
		s.t->ops->start(s.t, &spec, on_done, &o[i]);
	}
	for (int i = 0; i < N; i++) {
		await(&s, &o[i]);
		ended += o[i].r.ended;
		finish(&o[i]);
		free(hosts[i].name);
	}
	assert_int_equal(ended, N);
	end(&s);
}

/* A stranger holds the only slot for logins, for half a minute by the transport's clock. */
static void a_busy_sshd_is_waited_for(void **state)
{
	struct setup s;
	struct outcome o;
	struct transport_run *r;
	int stranger, attempts = 0;
	char first;

	(void)state;
	begin(&s, "MaxStartups 1");
	while (read(stranger = sshd_connect(s.sshd.port), &first, 1) != 1 || first != 'S') {
		close(stranger);
		poll(NULL, 0, 10);
	}
	r = start(&s, &o, "true");
	/* Only the attempts of libssh2 can be counted from here. */
	for (int i = 0; !o.done && (i < 100 || (attempts && attempts < 5)); i++) {
		bool connecting = s.t->ops->unanswered(r);

		ahead_ms += i < 100 ? 300 : 0;
		loop_step(s.loop, 5);
		attempts += !o.done && !connecting && s.t->ops->unanswered(r);
	}
	close(stranger);
	await(&s, &o);
	assert_ran(&o);
	finish(&o);
	end(&s);
}

static void a_penalty_is_waited_out(void **state)
{
	struct setup s;
	struct outcome o;
	char first = 0;

	(void)state;
	/* Both came with OpenSSH 9.8. */
	if (access("/usr/lib/openssh/sshd-session", X_OK)) {
		print_message("skipped: this sshd has no PerSourcePenalties\n");
		skip();
	}
	begin(&s, "PerSourcePenalties noauth:2s min:1s max:2s");
	while (first != 'N') { /* "Not allowed at this time" */
		int stranger = sshd_connect(s.sshd.port);

		assert_true(read(stranger, &first, 1) >= 0);
		close(stranger);
	}
	start(&s, &o, "true");
	await(&s, &o);
	assert_ran(&o);
	finish(&o);
	end(&s);
}

/* A peer that is no sshd: what it does with each connection. */
struct peer {
	enum { PEER_SILENT, PEER_DROPS, PEER_BABBLES, PEER_BANNER_ONLY, PEER_GARBAGE } type;
	int fd, taken;
	int held[64];
};

static void babble(void *arg, int fd, short revents)
{
	char line[1024];

	(void)arg;
	(void)revents;
	memset(line, 'x', sizeof line);
	line[sizeof line - 1] = '\n';
	send(fd, line, sizeof line, MSG_NOSIGNAL | MSG_DONTWAIT);
}

static struct loop *peer_loop;

static void on_peer(void *arg, int fd, short revents)
{
	static const char banner[] = "SSH-2.0-nothing\r\n";
	static const char garbage[] =
		"SSH-2.0-x\r\n\377\377\377\377\377\377\377\377\377\377\377\377";
	struct peer *p = arg;
	int c = accept(fd, NULL, NULL);

	(void)revents;
	assert_true(c >= 0 && p->taken < 64);
	p->held[p->taken++] = c;
	switch (p->type) {
	case PEER_SILENT:
		break;
	case PEER_DROPS:
		shutdown(c, SHUT_RDWR);
		break;
	case PEER_BABBLES:
		loop_io_add(peer_loop, c, POLLOUT, babble, p);
		break;
	case PEER_BANNER_ONLY:
		assert_true(send(c, banner, sizeof banner - 1, 0) > 0);
		break;
	case PEER_GARBAGE:
		assert_true(send(c, garbage, sizeof garbage - 1, 0) > 0);
		break;
	}
}

/* The client sends its banner at once, and more when it has read the peer's. */
static bool client_waits(const struct peer *p)
{
	char sent[512];
	ssize_t n = p->taken ? recv(p->held[0], sent, sizeof sent, MSG_PEEK | MSG_DONTWAIT) : 0;

	return n > 0 && (p->type == PEER_SILENT || memchr(sent, '\n', (size_t)n - 1));
}

static void peers_that_are_no_sshd_cost_their_deadline_at_most(void **state)
{
	static const struct {
		int type, taken;
		enum err_code code;
		const char *says;
	} cases[] = {
		{PEER_SILENT, 1, ERR_TIMEOUT, "no SSH banner"},
		{PEER_BANNER_ONLY, 1, ERR_TIMEOUT, "handshake did not finish"},
		{PEER_DROPS, 4, ERR_UNREACHABLE, "closed the connection"},
		{PEER_BABBLES, 1, ERR_LIMIT, "endless data"},
		{PEER_GARBAGE, 1, ERR_UNREACHABLE, "handshake failed"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct peer p = {.type = cases[i].type};
		struct setup s = {0};
		struct outcome o;
		struct buf line = {0};
		struct err e;
		int port;

		p.fd = sshd_listen(&port);
		snprintf(s.known_hosts, sizeof s.known_hosts, "/tmp/opsdeck-known.%d", getpid());
		buf_addf(&line,
			"[127.0.0.1]:%d ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIC/"
			"HzvE6D7u0Tessod3AxxHkZ0lvKaK63BZ4KMIr3kXb\n",
			port);
		assert_int_equal(file_write(s.known_hosts, line.data, line.len, 0600, &e), 0);
		prepare(&s, port);
		open_transport(&s);
		peer_loop = s.loop;
		loop_io_add(s.loop, p.fd, POLLIN, on_peer, &p);
		start(&s, &o, "true");
		if (cases[i].code == ERR_TIMEOUT) {
			while (!o.done && !client_waits(&p))
				loop_step(s.loop, 10);
			ahead_ms += DEADLINE_MS;
		}
		await(&s, &o);
		assert_failed(&o, cases[i].code, cases[i].says);
		assert_false(o.r.started);
		assert_int_equal(p.taken, cases[i].taken);
		finish(&o);
		s.t->ops->free(s.t);
		loop_free(s.loop);
		host_finish(&s.host);
		for (int k = 0; k < p.taken; k++)
			close(p.held[k]);
		close(p.fd);
		unlink(s.known_hosts);
		buf_finish(&line);
	}
}

static void nobody_waits_for_dead_hosts(void **state)
{
	enum { N = 30 };
	struct peer p = {.type = PEER_SILENT};
	struct setup s;
	struct outcome o[N];
	struct host hosts[N];
	struct buf known = {0};
	struct err e;
	const int closed = 1; /* a port that was merely free could go to another test */
	int silent, good = 0;

	(void)state;
	begin(&s, NULL);
	p.fd = sshd_listen(&silent);
	loop_io_add(s.loop, p.fd, POLLIN, on_peer, &p);
	assert_int_equal(file_read(&known, s.known_hosts, 4096, &e), 0);
	buf_addf(&known,
		"[127.0.0.1]:%d,[127.0.0.1]:%d ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIC/"
		"HzvE6D7u0Tessod3AxxHkZ0lvKaK63BZ4KMIr3kXb\n",
		silent, closed);
	assert_int_equal(file_write(s.known_hosts, known.data, known.len, 0600, &e), 0);
	for (int i = 0; i < N; i++) {
		struct transport_spec spec = {.host = &hosts[i],
			.script = "echo in",
			.out_max = 100,
			.err_max = 100,
			.deadline_ms = i % 3 == 1 ? 300000 : 120000};

		hosts[i] = s.host;
		hosts[i].name = xasprintf("web%d", i);
		hosts[i].port = i % 3 == 0 ? s.sshd.port : i % 3 == 1 ? silent : closed;
		o[i] = (struct outcome){0};
		s.t->ops->start(s.t, &spec, on_done, &o[i]);
	}
	/* All good hosts are done while the silent ones still hang. */
	for (int i = 0; i < N; i += 3) {
		await(&s, &o[i]);
		good += o[i].r.ended;
	}
	assert_int_equal(good, N / 3);
	for (int i = 1; i < N; i += 3)
		assert_false(o[i].done);
	for (int i = 2; i < N; i += 3) {
		await(&s, &o[i]);
		assert_failed(&o[i], ERR_UNREACHABLE, "refused");
	}
	s.t->ops->free(s.t);
	s.t = NULL;
	for (int i = 0; i < N; i++) {
		finish(&o[i]);
		free(hosts[i].name);
	}
	for (int k = 0; k < p.taken; k++)
		close(p.held[k]);
	close(p.fd);
	buf_finish(&known);
	end(&s);
}

/* After 0 events, after 1, after 2 and so on, until the script runs. */
static void runs_can_be_cancelled_at_any_time(void **state)
{
	char script[256], path[128];
	struct setup s;
	struct outcome o, other;
	int steps = 0;

	(void)state;
	begin(&s, NULL);
	sshd_path(&s.sshd, "runs", path, sizeof path);
	snprintf(script, sizeof script, ">%s; sleep 60", path);
	for (; access(path, F_OK); steps += client == SSH_CLIENT_OPENSSH ? 1 + steps : 1) {
		struct transport_run *r = start(&s, &o, script);

		for (int i = 0; i < steps && !o.done; i++)
			loop_step(s.loop, 20);
		if (o.done)
			fail_msg("after %d steps: %s", steps, o.r.error.msg);
		s.t->ops->cancel(r);
	}
	assert_true(steps > 5);
	run(&s, &other, "echo fine");
	assert_ran(&other);
	finish(&other);
	end(&s);
}

static void names_are_resolved_without_blocking(void **state)
{
	struct setup s;
	struct outcome o;

	(void)state;
	begin(&s, NULL);
	free(s.host.address);
	s.host.address = xstrdup("no-such-host.invalid");
	run(&s, &o, "true");
	assert_failed(&o, ERR_UNREACHABLE, "cannot resolve the host name");
	finish(&o);
	free(s.host.address);
	s.host.address = xstrdup("--help");
	run(&s, &o, "true");
	assert_failed(&o, ERR_UNREACHABLE, "cannot resolve the host name");
	finish(&o);
	end(&s);
}

/* ---- the installed ssh, and jump hosts ---- */

/* Run a shell command in the sshd's directory. */
__attribute__((format(printf, 2, 3))) static void shell(const struct sshd *in, const char *fmt, ...)
{
	struct buf command = {0};
	va_list ap;

	buf_adds(&command, "umask 077; cd \"$0\"; ");
	va_start(ap, fmt);
	buf_vaddf(&command, fmt, ap);
	va_end(ap);
	sshd_run("/bin/sh", "-exc", command.data, in->dir, NULL);
	buf_finish(&command);
}

static void reaches(struct setup *s)
{
	struct outcome o;

	run_spec(s, &o, (struct transport_spec){.script = "cat", .input = "in", .input_len = 2});
	assert_ran(&o);
	assert_string_equal(buf_str(&o.r.out), "in");
	finish(&o);
}

static void fails(struct setup *s, enum err_code code, const char *says)
{
	struct outcome o;

	run(s, &o, "true");
	assert_failed(&o, code, says);
	assert_false(o.r.started);
	finish(&o);
}

static void await_file(struct setup *s, const struct sshd *in, const char *name)
{
	char path[128];

	for (int i = 0; !file_exists(sshd_path(in, name, path, sizeof path)); i++) {
		assert_true(i < 100000);
		loop_step(s->loop, 10);
	}
}

struct trusting {
	const struct setup *s;
	char *name;
};

static void trust_key(void *arg, const struct ssh_host_key *key, const struct err *e)
{
	struct trusting *t = arg;
	struct buf line = {0};

	if (!key)
		fail_msg("%s", e->msg);
	known_hosts_line(&line, key->of->key_name, key->of->port, key->key, key->n);
	shell(&t->s->sshd, "printf %%s '%s' >>known_hosts", line.data);
	t->name = xstrdup(key->of->name);
	buf_finish(&line);
}

/* The next key on the way to the host must be that of `name`. */
static void trust(struct setup *s, const char *name)
{
	struct trusting t = {.s = s};

	ssh_fetch_key(s->t, &s->host, DEADLINE_MS, trust_key, &t);
	while (!t.name)
		loop_step(s->loop, -1);
	assert_string_equal(t.name, name);
	free(t.name);
}

/* An sshd that admits the setup's key and logs each login. */
static void start_gate(const struct setup *s, struct sshd *gate, const char *extra)
{
	char *config = xasprintf("LogLevel INFO\n%s", extra);

	sshd_start(gate, config);
	shell(gate, "cp %s.pub login.pub", s->key);
	free(config);
}

static void put_behind(struct host *h, const struct sshd *gate)
{
	*ARR_ADD(h->hops, h->hop_count, h->hop_cap) = (struct hop){.name = xstrdup("gate"),
		.address = xstrdup("127.0.0.1"),
		.port = gate->port,
		.key_name = xstrdup("127.0.0.1")};
	h->key_name = xasprintf("127.0.0.1/via/127.0.0.1:%d", gate->port);
}

static pid_t read_pid(struct setup *s, const struct sshd *in)
{
	struct buf text = {0};
	char path[128];
	long pid;

	await_file(s, in, "pid");
	assert_int_equal(file_read(&text, sshd_path(in, "pid", path, sizeof path), 99, NULL), 0);
	pid = strtol(buf_str(&text), NULL, 10);
	assert_true(pid > 1);
	buf_finish(&text);
	return (pid_t)pid;
}

static void hosts_share_one_login_to_their_jump_host(void **state)
{
	enum { N = 4 };
	struct outcome o[N];
	struct sshd gate;
	struct setup s;

	(void)state;
	begin(&s, NULL);
	start_gate(&s, &gate, "");
	put_behind(&s.host, &gate);
	fails(&s, ERR_REFUSED, "jump host gate: no host key is known");
	trust(&s, "gate");
	/* The key of the same address without a jump host does not count. */
	fails(&s, ERR_REFUSED, "check it with `opsdeck proposal review key:web1`");
	trust(&s, "web1");
	for (int i = 0; i < N; i++) {
		s.host.name[3] = (char)('1' + i);
		start(&s, &o[i], "true");
	}
	for (int i = 0; i < N; i++) {
		await(&s, &o[i]);
		assert_ran(&o[i]);
		finish(&o[i]);
	}
	shell(&gate, "test $(grep -c Accepted log) = 1");
	end(&s);
	sshd_stop(&gate);
}

static void troubles_of_a_jump_host_are_named(void **state)
{
	struct sshd gate;
	struct setup s;

	(void)state;
	begin(&s, NULL);
	start_gate(&s, &gate, "AllowTcpForwarding no");
	put_behind(&s.host, &gate);
	shell(&s.sshd, "echo \"* $(cat host.pub)\" >known_hosts; echo StrictHostKeyChecking no "
		       ">'ssh config'");
	fails(&s, ERR_REFUSED, "jump host gate: THE HOST KEY CHANGED");
	trust(&s, "gate");
	shell(&gate, "mv login.pub away");
	fails(&s, ERR_REFUSED, "jump host gate: the host refuses the login");
	shell(&gate, "mv away login.pub");
	fails(&s, ERR_REFUSED, "jump host gate: the host refuses the login");
	ssh_use_agent(s.t, NULL, true);
	fails(&s, ERR_UNREACHABLE, "allows port forwarding");
	end(&s);
	sshd_stop(&gate);
}

static void a_jump_host_may_reboot(void **state)
{
	struct sshd gate;
	struct setup s;
	struct outcome o;
	pid_t session, master;

	(void)state;
	begin(&s, NULL);
	start_gate(&s, &gate, "ForceCommand cd && echo $PPID >new && mv new pid");
	put_behind(&s.host, &gate);
	trust(&s, "gate");
	trust(&s, "web1");
	master = master_pid(&s);
	session = read_pid(&s, &gate);
	start(&s, &o, "cd; echo once >>count; >runs; while echo; do sleep 0.2; done");
	await_file(&s, &s.sshd, "runs");
	cut_connection(session, master);
	await(&s, &o);
	assert_failed(&o, ERR_UNREACHABLE, "connection");
	assert_true(o.r.started);
	finish(&o);
	reaches(&s);
	shell(&s.sshd, "test \"$(cat count)\" = once");
	end(&s);
	sshd_stop(&gate);
}

static void a_killed_master_is_replaced(void **state)
{
	struct setup s;
	struct outcome o;
	pid_t master;

	(void)state;
	begin(&s, NULL);
	reaches(&s);
	assert_true((master = master_pid(&s)) > 1);
	kill(master, SIGKILL);
	await_end(master);
	reaches(&s);
	/* The shell has exited, but its output is not complete. */
	assert_true((master = master_pid(&s)) > 1);
	start(&s, &o,
		"cd; { while kill -0 $PPID; do sleep 0.1; done; "
		"sleep 0.3; >runs; while echo; do sleep 0.2; done; } &");
	await_file(&s, &s.sshd, "runs");
	kill(master, SIGKILL);
	await(&s, &o);
	assert_failed(&o, ERR_UNREACHABLE, "the connection was lost");
	assert_true(o.r.started);
	finish(&o);
	reaches(&s);
	end(&s);
}

static void masters_end_with_their_server(void **state)
{
	struct setup s;
	struct outcome o;
	pid_t server, master;

	(void)state;
	begin(&s, NULL);
	server = fork();
	assert_true(server >= 0);
	if (!server) {
		run(&s, &o, "true");
		raise(SIGSTOP);
		_exit(1);
	}
	waitpid(server, NULL, WUNTRACED);
	master = master_pid(&s);
	kill(server, SIGKILL);
	waitpid(server, NULL, 0);
	assert_true(master > 1);
	await_end(master);
	reaches(&s);
	end(&s);
}

static void ssh_config_cannot_weaken_a_login(void **state)
{
	struct stat directory;
	struct setup s;
	struct outcome o;

	(void)state;
	begin(&s, NULL);
	shell(&s.sshd,
		"cp known_hosts theirs; echo \"* $(cat login.pub)\" >known_hosts\n"
		"mkdir -m 755 '%s'; cat >'ssh config' <<END\n"
		"StrictHostKeyChecking no\nNoHostAuthenticationForLocalhost yes\n"
		"UserKnownHostsFile $PWD/theirs\nGlobalKnownHostsFile $PWD/theirs\n"
		"KnownHostsCommand /bin/cat $PWD/theirs\nHostKeyAlias other\n"
		"HostName 127.0.0.2\nPort 1\nUser other\nLogLevel QUIET\n"
		"GSSAPIDelegateCredentials yes\n"
		"PermitLocalCommand yes\nLocalCommand touch $PWD/local\nRemoteCommand false\n"
		"LocalForward $PWD/local /x\nControlPersist yes\nForkAfterAuthentication yes\n"
		"RequestTTY force\nStdinNull yes\nIgnoreUnknown UseKeychain\nUseKeychain yes\nEND",
		s.directory);
	fails(&s, ERR_REFUSED, "run `opsdeck proposal review key:web1`");
	shell(&s.sshd, "! ssh -G -F '%s/config' web1 | grep 'delegatecredentials yes'",
		s.directory);
	shell(&s.sshd, "cp theirs known_hosts");
	assert_int_equal(stat(s.directory, &directory), 0);
	assert_int_equal(directory.st_mode & 0777, 0700);
	reaches(&s);
	run(&s, &o, "test ! -e ~/local && test ! -t 1");
	assert_ran(&o);
	assert_int_equal(o.r.exit_status, 0);
	finish(&o);
	end(&s);
}

static void a_greeting_cannot_disguise_a_changed_key(void **state)
{
	struct buf fingerprint = {0};
	struct setup s;
	char path[128];

	(void)state;
	begin(&s, NULL);
	shell(&s.sshd, "echo \"* $(cat login.pub)\" >known_hosts\n"
		       "printf %%s $(ssh-keygen -lf host.pub | cut -d' ' -f2) >print\n"
		       "seq -f 'REVOKED HOST KEY SHA256:%%0900g' 300 >greeting\n"
		       "echo \"cat $PWD/greeting; exec /usr/sbin/sshd -i -f $PWD/config\" >proxy\n"
		       "echo ProxyCommand sh $PWD/proxy >'ssh config'");
	assert_int_equal(
		file_read(&fingerprint, sshd_path(&s.sshd, "print", path, sizeof path), 99, NULL),
		0);
	fails(&s, ERR_REFUSED, buf_str(&fingerprint));
	buf_finish(&fingerprint);
	end(&s);
}

static void a_check_of_tailscale_is_named(void **state)
{
	struct buf greeting = {0};
	struct setup s;
	struct outcome o;

	(void)state;
	begin(&s, NULL);
	shell(&s.sshd, "echo \"echo '# Tailscale SSH requires an additional check.' >&2; "
		       "touch $PWD/asked; cat >$PWD/got\" >proxy\n"
		       "echo ProxyCommand sh $PWD/proxy >'ssh config'");
	start(&s, &o, "true");
	await_file(&s, &s.sshd, "asked");
	loop_step(s.loop, 0);
	ahead_ms += DEADLINE_MS;
	await(&s, &o);
	assert_failed(&o, ERR_TIMEOUT, "Tailscale SSH holds the login");
	finish(&o);
	end(&s);

	buf_adds(&greeting, "SSH-2.0-Tailscale\r\n");
	assert_non_null(strstr(login_explain_delay(&greeting, true), "Tailscale SSH holds"));
	assert_non_null(strstr(login_explain_delay(&greeting, false), "handshake"));
	buf_finish(&greeting);
}

static void a_hung_agent_costs_one_deadline(void **state)
{
	struct pollfd agent = {.events = POLLIN};
	char socket[128];
	struct sshd gate;
	struct setup s;
	struct outcome o;

	(void)state;
	begin(&s, NULL);
	start_gate(&s, &gate, "");
	put_behind(&s.host, &gate);
	shell(&s.sshd, "sed 's/^/* /' host.pub %s/host.pub >known_hosts", gate.dir);
	assert_int_equal(sock_listen(&agent.fd, sshd_path(&s.sshd, "agent", socket, sizeof socket),
				 0600, NULL),
		0);
	ssh_use_agent(s.t, socket, false);
	start(&s, &o, "true");
	while (!o.done && !poll(&agent, 1, 0))
		loop_step(s.loop, 10);
	ahead_ms += DEADLINE_MS;
	await(&s, &o);
	assert_failed(&o, ERR_TIMEOUT, "jump host gate: ssh did not log in");
	finish(&o);
	ssh_use_agent(s.t, NULL, false);
	reaches(&s);
	close(agent.fd);
	end(&s);
	sshd_stop(&gate);
}

/* The directory is made when ssh first runs. */
static void auto_never_switches_after_a_refusal(void **state)
{
	struct setup s;

	(void)state;
	begin(&s, NULL);
	shell(&s.sshd,
		"printf 'Host other\\nProxyJump gate\\n' >'ssh config'; mv known_hosts right");
	fails(&s, ERR_REFUSED, "no host key is known");
	shell(&s.sshd, "echo \"* $(cat login.pub)\" >known_hosts");
	fails(&s, ERR_REFUSED, "THE HOST KEY CHANGED");
	shell(&s.sshd, "ssh-keygen -qt ecdsa -N '' -f e; echo \"* $(cat e.pub)\" >known_hosts");
	fails(&s, ERR_REFUSED, "THE HOST KEY CHANGED");
	shell(&s.sshd, "mv right known_hosts; rm login.pub");
	fails(&s, ERR_REFUSED, "refuses the login");
	assert_false(file_exists(s.directory));
	end(&s);
}

static void auto_follows_ssh_config_and_its_includes(void **state)
{
	struct sshd outer, inner;
	struct setup s;

	(void)state;
	begin(&s, NULL);
	start_gate(&s, &outer, "");
	start_gate(&s, &inner, "");
	shell(&s.sshd,
		"cat >'ssh config' <<END\nInclude $PWD/*.conf\nHostName 127.0.0.1\n"
		"Host outer\nPort %d\nHost inner\nPort %d\nProxyJump outer\nEND",
		outer.port, inner.port);
	reaches(&s);
	s.t->ops->forget(s.t, NULL);
	shell(&s.sshd, "printf 'Host Web1 outer\\nProxyJump inner\\n' >a.conf");
	fails(&s, ERR_INPUT, "forms a loop");
	shell(&s.sshd, "printf 'ProxyJump inner\\nNonsense 1\\n' >a.conf");
	fails(&s, ERR_INPUT, "a.conf: line 2");
	shell(&s.sshd, "printf 'Match originalhost web1 exec \"echo >>%%s\"\\nProxyJump inner\\n' "
		       "$PWD/asked >a.conf");
	trust(&s, "outer");
	trust(&s, "inner");
	reaches(&s);
	shell(&s.sshd, "test $(wc -l <asked) = 1; grep Accepted %s/log", inner.dir);
	s.t->ops->forget(s.t, NULL);
	shell(&s.sshd, "echo ProxyCommand /usr/sbin/sshd -i -f $PWD/config >a.conf");
	reaches(&s);
	assert_true(master_pid(&s));
	end(&s);
	sshd_stop(&outer);
	sshd_stop(&inner);
}

static void reopen(struct setup *s)
{
	s->t->ops->free(s->t);
	open_transport(s);
}

static void auto_logs_in_with_any_key(void **state)
{
	char socket[128];
	struct setup s;

	(void)state;
	begin(&s, NULL);
	shell(&s.sshd,
		"ssh-keygen -qs host -I test -n %s login.pub; echo \"cert-authority $(cat "
		"host.pub)\" >login.pub",
		s.host.user[IDENTITY_READ]);
	reaches(&s);

	shell(&s.sshd, "rm login*; ssh-keygen -qt rsa -b 2048 -N '' -f login");
	reopen(&s);
	reaches(&s);

	shell(&s.sshd, "printf 'Host web1\\nIdentityFile %%s\\n' $PWD/login >'ssh config'");
	s.config.key[IDENTITY_READ] = NULL;
	reopen(&s);
	reaches(&s);

	shell(&s.sshd, "rm 'ssh config'; eval \"$(ssh-agent -sa $PWD/agent)\"; echo $SSH_AGENT_PID "
		       ">pid; ssh-add login");
	s.config.agent = sshd_path(&s.sshd, "agent", socket, sizeof socket);
	reopen(&s);
	reaches(&s);
	kill(read_pid(&s, &s.sshd), SIGTERM);
	end(&s);
}

static void auto_reaches_a_host_with_only_an_rsa_key(void **state)
{
	char extra[256];
	struct sshd rsa;
	struct setup s;

	(void)state;
	begin(&s, NULL);
	shell(&s.sshd, "ssh-keygen -qt rsa -b 2048 -N '' -f rsa");
	snprintf(extra, sizeof extra, "HostKey %s/rsa\nHostKeyAlgorithms rsa-sha2-512", s.sshd.dir);
	start_gate(&s, &rsa, extra);
	s.host.port = rsa.port;
	trust(&s, "web1");
	shell(&rsa, "test $(grep -c Accepted log) = 0");
	reaches(&s);
	end(&s);
	sshd_stop(&rsa);
}

static void stream(struct setup *s, struct outcome o[2], const char *from, const char *to)
{
	struct transport_spec spec = {.host = &s->host,
		.new_login = true,
		.out_max = 4096,
		.err_max = 4096,
		.deadline_ms = DEADLINE_MS};
	int pair[2];

	assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair), 0);
	spec.script = from;
	spec.out_socket = &pair[0];
	s->t->ops->start(s->t, &spec, on_done, &o[0]);
	spec.script = to;
	spec.out_socket = NULL;
	spec.in_socket = &pair[1];
	s->t->ops->start(s->t, &spec, on_done, &o[1]);
	close(pair[0]);
	close(pair[1]);
	await(s, &o[0]);
	await(s, &o[1]);
}

static void one_script_streams_into_another(void **state)
{
	struct setup s;
	struct outcome o[2] = {0};

	(void)state;
	begin(&s, "");
	/* Far more than all buffers and windows hold. The sender prints its own sum to stderr. */
	stream(&s, o, "seq 4000000 | cksum >&2; seq 4000000", "cksum");
	assert_ran(&o[0]);
	assert_ran(&o[1]);
	assert_int_equal(o[0].r.out.len, 0);
	assert_non_null(strstr(buf_str(&o[1].r.out), " 30888896\n"));
	assert_string_equal(buf_str(&o[0].r.err), buf_str(&o[1].r.out));
	finish(&o[0]);
	finish(&o[1]);

	stream(&s, o, "yes", "head -c 100000 >/dev/null; exit 3");
	assert_failed(&o[0], ERR_FAIL, "has stopped reading");
	assert_int_equal(o[1].r.exit_status, 3);
	finish(&o[0]);
	finish(&o[1]);
	end(&s);
}

static const struct CMUnitTest both[] = {
	cmocka_unit_test(runs_scripts_on_one_held_session),
	cmocka_unit_test(takes_input_and_long_scripts),
	cmocka_unit_test(one_script_streams_into_another),
	cmocka_unit_test(max_sessions_1_is_enough),
	cmocka_unit_test(an_agent_signs),
	cmocka_unit_test(only_known_keys_are_logged_in_to),
	cmocka_unit_test(a_key_is_fetched_without_a_login),
	cmocka_unit_test(a_refused_key_is_not_offered_again),
	cmocka_unit_test(a_refusal_of_sudo_is_not_repeated),
	cmocka_unit_test(keys_that_cannot_be_used_are_named),
	cmocka_unit_test(endless_output_is_cut),
	cmocka_unit_test(what_came_before_the_deadline_counts),
	cmocka_unit_test(a_script_can_outwait_a_slow_one),
	cmocka_unit_test(an_old_session_logs_in_again),
	cmocka_unit_test(a_dead_session_is_made_anew_but_no_script_runs_twice),
	cmocka_unit_test(a_forced_command_is_what_runs),
	cmocka_unit_test(dropped_connections_are_tried_again),
	cmocka_unit_test(a_busy_sshd_is_waited_for),
	cmocka_unit_test(a_penalty_is_waited_out),
	cmocka_unit_test(runs_can_be_cancelled_at_any_time),
	cmocka_unit_test(hosts_share_one_login_to_their_jump_host),
	cmocka_unit_test(troubles_of_a_jump_host_are_named),
	cmocka_unit_test(a_jump_host_may_reboot),
};

static const struct CMUnitTest library[] = {
	cmocka_unit_test(output_that_arrives_between_two_reads_is_seen),
	cmocka_unit_test(a_failed_negotiation_is_told_in_one_line),
	cmocka_unit_test(peers_that_are_no_sshd_cost_their_deadline_at_most),
	cmocka_unit_test(nobody_waits_for_dead_hosts),
	cmocka_unit_test(names_are_resolved_without_blocking),
};

static const struct CMUnitTest program[] = {
	cmocka_unit_test(a_killed_master_is_replaced),
	cmocka_unit_test(masters_end_with_their_server),
	cmocka_unit_test(ssh_config_cannot_weaken_a_login),
	cmocka_unit_test(a_check_of_tailscale_is_named),
	cmocka_unit_test(a_greeting_cannot_disguise_a_changed_key),
	cmocka_unit_test(a_hung_agent_costs_one_deadline),
};

static const struct CMUnitTest automatic[] = {
	cmocka_unit_test(auto_never_switches_after_a_refusal),
	cmocka_unit_test(auto_follows_ssh_config_and_its_includes),
	cmocka_unit_test(auto_logs_in_with_any_key),
	cmocka_unit_test(auto_reaches_a_host_with_only_an_rsa_key),
};

/* An argument selects the tests whose names match it. */
int main(int argc, char **argv)
{
	int failed;

	if (!sshd_installed()) {
		puts("test_ssh: skipped, no sshd is installed");
		return 77;
	}
	if (argc > 1)
		cmocka_set_test_filter(argv[1]);
	setenv("HOME", "/does/not/exist", 1); /* no default keys */
	client = SSH_CLIENT_LIBSSH2;
	failed = cmocka_run_group_tests_name("libssh2", both, NULL, NULL);
	failed += cmocka_run_group_tests(library, NULL, NULL);
	client = SSH_CLIENT_OPENSSH;
	failed += cmocka_run_group_tests_name("openssh", both, NULL, NULL);
	failed += cmocka_run_group_tests(program, NULL, NULL);
	client = SSH_CLIENT_AUTO;
	return failed + cmocka_run_group_tests(automatic, NULL, NULL);
}
