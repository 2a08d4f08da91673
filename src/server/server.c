#include "config.h"

#include "server/server.h"

#include <errno.h>
#include <fcntl.h>
#include <pwd.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "server/state/audit.h"
#include "base/buf.h"
#include "base/clock.h"
#include "base/event/child.h"
#include "base/event/aside.h"
#include "base/event/loop.h"
#include "base/event/sock.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/log.h"
#include "base/mem.h"
#include "server/change/auto/auto.h"
#include "server/change/auto/rest_of_update.h"
#include "server/change/change.h"
#include "server/change/queue/queue.h"
#include "server/change/propose/offers.h"
#include "server/change/run/late_failures.h"
#include "server/state/serve_file.h"
#include "server/state/agent_identity.h"
#include "server/state/lost_key.h"
#include "server/state/snapshot.h"
#include "server/state/ssh_agents.h"
#include "config/estate.h"
#include "judge/worker/pool.h"
#include "server/notify/alerts.h"
#include "server/notify/deliver/heartbeat.h"
#include "server/notify/deliver/outbox.h"
#include "server/notify/silence_timer.h"
#include "server/notify/watchdog.h"
#include "server/repo/accepted.h"
#include "server/repo/incoming.h"
#include "config/gate/gate.h"
#include "config/sudo/sudoers.h"
#include "io/local.h"
#include "io/git/repo.h"
#include "io/ssh/ssh.h"
#include "server/socket/socket.h"
#include "server/ask_agent.h"
#include "server/requests.h"
#include "store/changes/audit.h"
#include "store/changes/auto.h"
#include "store/changes/memory.h"
#include "store/read.h"
#include "store/write.h"
#include "server/sweep/batch.h"
#include "server/sweep/sweep.h"
#include "server/change/state/old_values.h"
#include "server/repo/exposed.h"

#define FILES_WANTED 65536
#define HOLD_RETRY_MS 1000
#define KEY_TEXT_MAX 256
#define LOCK_WAIT_MS 5000
#define LOCK_POLL_MS 20
#define LONG_ROUND_MS 20 /* length of a loop iteration after which housekeeping is postponed */

struct server {
	struct server_core core;
	struct alerts *alerts;
	struct watchdog *watchdog;
	struct log log;
	struct loop_timer *linger;
	int64_t linger_ms; /* how long an on-demand server stays after the last client left */
	int64_t idle_ms;   /* monotonic time when the last client left */
	int64_t tend_ms;   /* time until the store's next housekeeping; -1 = after the next event */
	int64_t wall_ms;   /* the time of day after the last event */
	bool listening;
};

/* ---- stopping ---- */

static void linger_over(void *arg)
{
	struct server *s = arg;

	s->linger = NULL;
	if (s->core.holds || core_must_stay(&s->core) || ask_is_busy(&s->core) ||
		heartbeat_is_busy(&s->core) || alerts_busy(s->alerts) ||
		watchdog_is_busy(s->watchdog) ||
		outbox_keeps_server(&s->core, clock_mono(s->core.clock) - s->idle_ms))
		s->linger = loop_timer_add(s->core.loop, HOLD_RETRY_MS, linger_over, s);
	else if (!socket_client_count(s->core.socket))
		core_stop(&s->core);
}

static void on_idle(void *arg, bool idle)
{
	struct server *s = arg;

	loop_timer_del(s->linger);
	s->linger = NULL;
	s->idle_ms = clock_mono(s->core.clock);
	if (idle && s->core.on_demand)
		s->linger = loop_timer_add(s->core.loop, s->linger_ms, linger_over, s);
	if (!idle && s->core.sweep)
		sweep_wake(s->core.sweep);
}

/* Stop the server, but let a running change finish first. */
static void on_signal(void *arg, int signo)
{
	struct server *s = arg;

	/* The reboot may be waiting for this very machine. The store has all that the next server
	 * needs. */
	if (changes_await_reboot(&s->core)) {
		log_line(&s->log, LOG_LEVEL_INFO, "signal %d: the next server resumes the change",
			signo);
		_exit(0);
	}
	log_line(&s->log, LOG_LEVEL_INFO, "signal %d: stopping%s", signo,
		s->core.holds ? " after the running change" : "");
	core_stop(&s->core);
}

/* ---- configuration ---- */

static int load_config(struct server *s, const struct serve_spec *spec, struct err *e)
{
	CLEANUP_FREE char *beside = path_join(spec->state, "serve.yml");
	const char *path = !spec->config && file_exists(beside) ? beside : spec->config;
	struct serve_file file = {.config.log_level = LOG_LEVEL_INFO};
	int rc = path ? serve_file_load(&file, path, e) : 0;

	s->core.paths.config = path ? realpath(path, NULL) : NULL;
	if (rc)
		return -1;
	s->core.config = file.config;
	s->log.level = spec->verbose ? LOG_LEVEL_DEBUG : file.config.log_level;
	file.config = (struct server_config){0};
	s->core.paths.known_hosts = file.known_hosts ? xstrdup(file.known_hosts)
						     : path_join(spec->state, "known_hosts");
	serve_file_finish(&file);
	return 0;
}

static int make_paths(struct server *s, const struct serve_spec *spec, struct err *e)
{
	struct server_paths *p = &s->core.paths;

	p->repo = xstrdup(spec->repo);
	p->state = xstrdup(spec->state);
	p->socket = xstrdup(spec->socket);
	p->plans = path_join(spec->state, "plans");
	p->data = xstrdup(estate_datadir());
	p->self = self_path();
	if (dir_make(p->state, 0750, e) || dir_make(p->plans, 0700, e))
		return -1;
	if (chmod(p->plans, 0700))
		return err_sys(e, errno, "%s", p->plans);
	return load_config(s, spec, e);
}

/* Read the key for redaction tokens: 32 random bytes in hex, created at the first start. */
static int load_key(struct server_core *core, struct err *e)
{
	CLEANUP_FREE char *path = path_join(core->paths.state, "estate.key");
	char hex[65];
	CLEANUP(buf_finish) struct buf text = {.max = KEY_TEXT_MAX};

	random_hex(hex, 32);
	if ((!file_exists(path) &&
		    (lost_key_begin(core, e) || file_write(path, hex, 64, 0600, e))) ||
		file_read(&text, path, KEY_TEXT_MAX, e))
		return -1;
	if (text.len < 64)
		return err_set(e, ERR_INPUT, "%s must hold a key of 64 hex digits", path);
	sha256(core->estate_key, text.data, 64);
	return 0;
}

/* ---- transports ---- */

static char *ssh_config_path(const struct server_core *core)
{
	const char *home = getenv("HOME");

	if (!core->on_demand)
		return xstrdup(UNIT_SSH_CONFIG);
	return home ? path_join(home, ".ssh/config") : NULL;
}

static int make_ssh(struct server_core *core, struct err *e)
{
	CLEANUP_FREE char *user_config = ssh_config_path(core),
			  *directory = path_join(core->paths.state, "ssh-sockets");
	struct ssh_config config = {.loop = core->loop,
		.log = core->log,
		.user_config = user_config,
		.directory = directory,
		.known_hosts = core->paths.known_hosts};

	for (int i = 0; i < IDENTITY_COUNT; i++)
		config.key[i] = core->config.key[i];
	core->transports[TRANSPORT_SSH] = ssh_transport_new(&config, e);
	return core->transports[TRANSPORT_SSH] ? 0 : -1;
}

/* As a systemd unit, run nothing on this machine as the user that owns the SSH keys. */
static void make_local(struct server_core *core)
{
	struct local_config config = {.loop = core->loop, .log = core->log};

	if (!core->on_demand) {
		config.account = GATE_CHECK_ACCOUNT;
		if (!getpwnam(config.account))
			config.refusal = "this machine has no account for the checks: run `sudo "
					 "opsdeck setup`";
	}
	core->transports[TRANSPORT_LOCAL] = local_transport_new(&config);
	core->transports[TRANSPORT_REPLAY] = local_transport_new(&(struct local_config){
		.loop = core->loop, .refusal = "a recorded host cannot run commands"});
}

/* ---- starting ---- */

/* After a restore from backup, expire proposals and stop auto rules, since both may be stale. */
static int note_restore(struct server_core *core, struct err *e)
{
	CLEANUP_FREE char *mark = path_join(core->paths.state, STATE_BACKUP_MARK);
	CLEANUP(repo_head_finish) struct repo_head head = {0};
	CLEANUP(buf_finish) struct buf when = {0};

	if (!file_exists(mark))
		return 0;
	if (file_read(&when, mark, KEY_TEXT_MAX, e) || repo_head(core->repo, &head, e))
		return -1;
	buf_addf(&when, " %s", head.tip);
	if (store_stop_grants(core->store, NULL, "the store was restored", e) ||
		store_expire_proposals(core->store, e) ||
		core_audit(core, AUDIT_STORE_RESTORED, buf_str(&when), NULL, e))
		return -1;
	return unlink(mark) ? err_sys(e, errno, "%s", mark) : 0;
}

static int store_startup_state(struct server_core *core, struct err *e)
{
	if (store_set(core->store, "on_demand", core->on_demand ? "1" : "0", e) ||
		store_set(core->store, "no_channel", core->config.channel_count ? "0" : "1", e) ||
		note_restore(core, e) || store_abandon_questions(core->store, e) ||
		change_restore_freeze(core, e))
		return -1;
	return agent_start(core, e);
}

/* Open the store, waiting for the lock, which a server that is just stopping may still hold. */
static int open_store(struct server_core *core, struct err *e)
{
	const struct timespec nap = {.tv_nsec = LOCK_POLL_MS * 1000000L};
	int64_t until = clock_mono(core->clock) + (core->on_demand ? LOCK_WAIT_MS : 0);

	while (store_open(&core->store, core->paths.state, core->clock, e)) {
		if (e->code != ERR_BUSY || clock_mono(core->clock) >= until)
			return -1;
		nanosleep(&nap, NULL);
	}
	return 0;
}

static int open_subsystems(struct server *s, struct err *e)
{
	struct server_core *core = &s->core;

	core->loop = loop_new(core->clock);
	core->aside = aside_new(core->loop);
	loop_signal(core->loop, SIGTERM, on_signal, s);
	loop_signal(core->loop, SIGINT, on_signal, s);
	loop_signal(core->loop, SIGHUP, on_signal, s);
	if (open_store(core, e))
		return -1;
	store_set_log(core->store, core->log);
	if (!core->on_demand)
		store_share(core->store);
	if (load_key(core, e) || reader_open(&core->reader, core->paths.state, e) ||
		repo_open(&core->repo, core->paths.repo, e) || make_ssh(core, e))
		return -1;
	accepted_recover(core);
	ssh_agents_start(core);
	make_local(core);
	core->pool = pool_new(&(struct pool_spec){.loop = core->loop,
		.known = true,
		.log = core->log,
		.self = core->paths.self,
		.key = core->estate_key,
		.key_len = sizeof core->estate_key});
	core->sweep = sweep_new(core);
	return 0;
}

static int listen_on(struct server *s, struct err *e)
{
	struct server_core *core = &s->core;
	struct socket_spec spec = {.core = core,
		.dispatch = request_dispatch,
		.audit = audit_append,
		.idle = on_idle,
		.arg = s};

	/* Under systemd, the socket is world-writable: the directory's mode limits who can connect,
	 * and each user's role limits the requests. */
	if (sock_listen(&spec.listen_fd, core->paths.socket, core->on_demand ? 0600 : 0666, e))
		return -1;
	core->socket = socket_server_new(&spec);
	s->listening = true;
	on_idle(s, true);
	return 0;
}

/* Raise the limit on open files (usually 1,024), since each host keeps a connection open. */
static void allow_many_files(void)
{
	struct rlimit limit;

	if (getrlimit(RLIMIT_NOFILE, &limit) || limit.rlim_cur >= FILES_WANTED)
		return;
	limit.rlim_cur = limit.rlim_max < FILES_WANTED ? limit.rlim_max : FILES_WANTED;
	setrlimit(RLIMIT_NOFILE, &limit);
}

static void after_sweep(struct server_core *core, bool current)
{
	incoming_refresh(core, true);
	late_failures_find(core);
	queue_wake(core);
	if (!current)
		return;
	offers_after_sweep(core);
	rest_of_update_after_sweep(core);
	auto_after_sweep(core);
}

static int start_server(struct server *s, const struct serve_spec *spec, struct err *e)
{
	struct server_core *core = &s->core;
	struct err unsearched;

	umask(027);
	allow_many_files();
	signal(SIGPIPE, SIG_IGN);
	s->log = (struct log){.fd = STDERR_FILENO, .level = LOG_LEVEL_INFO};
	core->log = &s->log;
	core->clock = spec->clock ? spec->clock : clock_system();
	core->on_demand = spec->on_demand;
	s->linger_ms = spec->linger_ms > 0 ? spec->linger_ms : SERVER_LINGER_MS;
	if (make_paths(s, spec, e) || open_subsystems(s, e) || store_startup_state(core, e) ||
		old_values_hide(core, e) || accepted_start(core, e))
		return -1;
	if (outbox_start(core, e) || listen_on(s, e))
		return -1;
	if (exposed_search(core, &unsearched))
		log_line(core->log, LOG_LEVEL_WARN, "cannot search git's history: %s",
			unsearched.msg);
	accepted_resume(core);
	changes_start(core);
	sweep_on_end(core->sweep, after_sweep);
	s->alerts = alerts_new(core, core->config.ask.rule_count ? ask_on_alarms : NULL);
	s->watchdog = watchdog_new(core);
	return 0;
}

/* Mark the server as stopped, so that clients do not mistake the last results as current. */
static void record_stop(struct server_core *core)
{
	struct err e;

	if (store_set(core->store, "server_error", STORE_STOPPED, &e))
		log_line(core->log, LOG_LEVEL_WARN, "%s", e.msg);
}

static void stop_server(struct server *s)
{
	struct server_core *core = &s->core;

	if (s->listening && !core->on_demand)
		record_stop(core);
	if (s->listening)
		unlink(core->paths.socket);
	socket_server_close(core->socket);
	ask_stop(core);
	aside_free(core->aside);
	pool_free(core->pool);
	batch_cancel_all(core);
	sweep_free(core->sweep);
	alerts_free(s->alerts);
	watchdog_free(s->watchdog);
	outbox_stop(core);
	heartbeat_stop(core);
	ssh_agents_stop(core);
	for (int i = 0; i < TRANSPORT_TYPE_COUNT; i++)
		if (core->transports[i])
			core->transports[i]->ops->free(core->transports[i]);
	core_free_parts(core);
	accepted_finish(core);
	repo_close(core->repo);
	reader_close(core->reader);
	store_close(core->store); /* releases the lock: the next server may start now */
	if (core->loop)
		loop_free(core->loop);
	socket_server_free(core->socket);
	config_finish(&core->config);
	free(core->retired);
	free(core->paths.repo);
	free(core->paths.state);
	free(core->paths.socket);
	free(core->paths.config);
	free(core->paths.plans);
	free(core->paths.known_hosts);
	free(core->paths.data);
	free(core->paths.self);
}

static void report_ready(const struct serve_spec *spec, const char *text)
{
	char *line;

	if (spec->ready_fd < 0)
		return;
	line = xasprintf("%s\n", text);
	if (write(spec->ready_fd, line, strlen(line)) < 0)
		errno = 0; /* ignore the error: the parent process has exited */
	free(line);
	close(spec->ready_fd);
}

void server_free(struct server *s)
{
	if (s)
		stop_server(s);
	free(s);
}

struct server *server_new(const struct serve_spec *spec, struct err *e)
{
	struct server *s = xcalloc(1, sizeof *s);

	s->tend_ms = -1;
	if (start_server(s, spec, e)) {
		watchdog_failed_start(&s->core, e);
		server_free(s);
		return NULL;
	}
	log_line(&s->log, LOG_LEVEL_INFO, "%s listens on %s", PACKAGE_STRING, s->core.paths.socket);
	return s;
}

struct server_core *server_core_of(struct server *s)
{
	return &s->core;
}

/* If the clock was set back, bring back the silences and proposals that it had ended. */
static void follow_clock(struct server *s)
{
	int64_t before = s->wall_ms;

	s->wall_ms = clock_wall(s->core.clock);
	if (s->wall_ms >= before)
		return;
	planned_enforce(&s->core);
	changes_reopen(&s->core);
}

bool server_step(struct server *s, int64_t max_ms)
{
	struct server_core *core = &s->core;
	struct err e;
	bool late;

	if (max_ms < 0 || (s->tend_ms >= 0 && s->tend_ms < max_ms))
		max_ms = s->tend_ms;
	if ((core->stopping && !core->holds) || !loop_step(core->loop, max_ms))
		return false;
	follow_clock(s);
	store_set_failing(core->store, core->store_error.code);
	/* After each event, report any changes of the store. */
	alerts_store_changed(s->alerts);
	heartbeat_send(core);
	late = loop_busy_ms(core->loop) >= LONG_ROUND_MS;
	if (store_tend(core->store, late, &s->tend_ms, &e))
		log_line(&s->log, LOG_LEVEL_WARN, "%s", e.msg);
	if (core_tend_snapshot(core, late || !s->tend_ms))
		s->tend_ms = 0;
	socket_send_update(core->socket, store_announced(core->store));
	return true;
}

int server_run(const struct serve_spec *spec, struct err *e)
{
	struct server *s = server_new(spec, e);

	report_ready(spec, s ? "ready" : e->msg);
	if (!s)
		return -1;
	while (server_step(s, -1))
		;
	server_free(s);
	return 0;
}
