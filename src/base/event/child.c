#include "config.h"

#include "base/event/child.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/event/sock.h"
#include "base/file.h"
#include "base/mem.h"

#define TERM_TO_KILL_MS 2000
#define KILL_TO_GIVE_UP_MS 1000
#define KILL_WAIT_MS 2000 /* how long to wait for a killed child to exit */
#define READ_CHUNK 16384
#define STATUS_LOST 255 /* exit status to report if other code has reaped the child */

enum { END_IN, END_OUT, END_ERR, END_COUNT }; /* the child's fds 0 to 2 */

struct child {
	struct loop *loop;
	pid_t pid;
	int pidfd;
	int fd[END_COUNT]; /* our ends of the pipes; -1 once closed */
	struct loop_io *io[END_COUNT];
	struct loop_io *exit_io;
	struct loop_timer *timer; /* fires to send SIGTERM, then SIGKILL, then to give up */
	struct buf input;
	size_t input_sent;
	size_t total, flood_max; /* the child's output so far, and the limit, in bytes */
	struct child_result result;
	bool tied;
	bool done; /* true once the exit callback has started; child_kill then does nothing */
	child_done_fn *fn;
	void *arg;
};

static void set_nonblocking(int fd)
{
	fcntl(fd, F_SETFL, fcntl(fd, F_GETFL) | O_NONBLOCK);
}

static void close_pipe(int pair[2])
{
	sock_close(&pair[0]);
	sock_close(&pair[1]);
}

/* Signal the process group, and the child in case it left the group. The child is not reaped yet,
 * so its pid cannot have been reused. Return false if we may not signal the child. */
static bool signal_all(const struct child *c, int signo)
{
	kill(-c->pid, signo);
	return !kill(c->pid, signo);
}

/* ---- input and output ---- */

static void close_end(struct child *c, int end)
{
	loop_io_del(c->io[end]);
	c->io[end] = NULL;
	sock_close(&c->fd[end]);
}

/* write(2) without SIGPIPE. Leaves the process-wide signal disposition alone. */
static ssize_t write_no_signal(int fd, const void *p, size_t n)
{
	sigset_t sigpipe, before, pending;
	ssize_t put;
	int errnum;

	sigemptyset(&sigpipe);
	sigaddset(&sigpipe, SIGPIPE);
	sigpending(&pending);
	sigprocmask(SIG_BLOCK, &sigpipe, &before);
	put = write(fd, p, n);
	errnum = errno;
	if (put < 0 && errnum == EPIPE && !sigismember(&pending, SIGPIPE)) {
		struct timespec zero = {0};

		sigtimedwait(&sigpipe, NULL, &zero);
	}
	sigprocmask(SIG_SETMASK, &before, NULL);
	errno = errnum;
	return put;
}

static void on_writable(void *arg, int fd, short revents)
{
	struct child *c = arg;
	ssize_t put =
		write_no_signal(fd, c->input.data + c->input_sent, c->input.len - c->input_sent);

	(void)revents;
	if (put < 0 && (errno == EAGAIN || errno == EINTR))
		return;
	/* Ignore write errors: a child need not read its input, so only its exit status counts. */
	if (put > 0)
		c->input_sent += (size_t)put;
	if (put < 0 || c->input_sent == c->input.len)
		close_end(c, END_IN);
}

/* Stop a child that writes too much. Closing the pipes works even if we may not signal it. */
static void stop_flood(struct child *c)
{
	c->result.flooded = true;
	signal_all(c, SIGKILL);
	close_end(c, END_OUT);
	close_end(c, END_ERR);
}

static ssize_t read_some(struct child *c, int end)
{
	char chunk[READ_CHUNK];
	ssize_t got = read(c->fd[end], chunk, sizeof chunk);

	if (got <= 0)
		return got;
	buf_add(end == END_OUT ? &c->result.out : &c->result.err, chunk, (size_t)got);
	c->total += (size_t)got;
	if (c->flood_max && c->total > c->flood_max)
		stop_flood(c);
	return got;
}

static void on_readable(void *arg, int fd, short revents)
{
	struct child *c = arg;
	int end = fd == c->fd[END_OUT] ? END_OUT : END_ERR;
	ssize_t got = read_some(c, end);

	(void)revents;
	if (got == 0 || (got < 0 && errno != EAGAIN && errno != EINTR))
		close_end(c, end);
}

/* Read at most one pipe's worth of remaining output: descendants may keep writing. */
static void drain_pipe(struct child *c, int end)
{
	ssize_t left, got;

	if (c->fd[end] < 0)
		return;
	left = fcntl(c->fd[end], F_GETPIPE_SZ);
	while (left > 0 && (got = read_some(c, end)) != 0) {
		if (got < 0 && errno != EINTR)
			break;
		left -= got > 0 ? got : 0;
	}
}

/* ---- termination ---- */

static void release_resources(struct child *c)
{
	for (int end = 0; end < END_COUNT; end++)
		close_end(c, end);
	loop_io_del(c->exit_io);
	loop_timer_del(c->timer);
	sock_close(&c->pidfd);
	buf_finish(&c->input);
}

static void report_and_free(struct child *c)
{
	c->done = true;
	release_resources(c);
	c->fn(c->arg, &c->result);
	child_result_finish(&c->result);
	free(c);
}

static int exit_status_of(int status)
{
	return WIFSIGNALED(status) ? 128 + WTERMSIG(status) : WEXITSTATUS(status);
}

static void on_exited(void *arg, int fd, short revents)
{
	struct child *c = arg;
	int status;
	pid_t reaped;

	(void)fd;
	(void)revents;
	drain_pipe(c, END_OUT);
	drain_pipe(c, END_ERR);
	if (c->result.timed_out || c->tied)
		signal_all(c, SIGKILL); /* kill the child's descendants */
	reaped = waitpid(c->pid, &status, WNOHANG);
	if (!reaped)
		return;
	/* If the child's exit status is unavailable, report a failure. */
	c->result.exit_status = reaped < 0 ? STATUS_LOST : exit_status_of(status);
	report_and_free(c);
}

/* We may not signal a program that became another user (sudo): leave it running. */
static void on_give_up(void *arg)
{
	struct child *c = arg;

	c->timer = NULL;
	c->result.exit_status = 128 + SIGKILL;
	report_and_free(c);
}

static void on_kill_time(void *arg)
{
	struct child *c = arg;

	signal_all(c, SIGKILL);
	c->timer = loop_timer_add(c->loop, KILL_TO_GIVE_UP_MS, on_give_up, c);
}

static void on_deadline(void *arg)
{
	struct child *c = arg;

	c->result.timed_out = true;
	signal_all(c, SIGTERM);
	c->timer = loop_timer_add(c->loop, TERM_TO_KILL_MS, on_kill_time, c);
}

const char *child_errors(const struct child *c)
{
	return buf_str(&c->result.err);
}

void child_kill(struct child *c)
{
	struct pollfd ended;

	if (!c || c->done)
		return;
	ended = (struct pollfd){.fd = c->pidfd, .events = POLLIN};
	if (signal_all(c, SIGKILL))
		poll(&ended, 1, KILL_WAIT_MS);
	waitpid(c->pid, NULL, WNOHANG);
	release_resources(c);
	child_result_finish(&c->result);
	free(c);
}

/* ---- starting ---- */

/* Open a pipe with both fds above 2, so that the child's dup2 onto 0-2 cannot close either end. */
static int open_pipe(int pair[2], struct err *e)
{
	int low[2];

	if (pipe2(low, O_CLOEXEC))
		return err_sys(e, errno, "cannot create a pipe");
	for (int i = 0; i < 2; i++) {
		pair[i] = low[i];
		if (low[i] > STDERR_FILENO)
			continue;
		pair[i] = fcntl(low[i], F_DUPFD_CLOEXEC, STDERR_FILENO + 1);
		close(low[i]);
	}
	if (pair[0] >= 0 && pair[1] >= 0)
		return 0;
	err_sys(e, errno, "cannot create a pipe");
	close_pipe(pair);
	return -1;
}

/* If our parent left SIGCHLD ignored, the kernel would reap our children before we can. */
static void reset_sigchld(void)
{
	struct sigaction now, dfl = {.sa_handler = SIG_DFL};

	if (!sigaction(SIGCHLD, NULL, &now) && now.sa_handler == SIG_IGN)
		sigaction(SIGCHLD, &dfl, NULL);
}

/* Spawn a process with `ends` as its fds 0 to 2. Where an element is -1, our fd is inherited. */
static int start_process(pid_t *pid, const char *const *argv, const char *const *env,
	const char *dir, bool own_group, const int ends[END_COUNT], struct err *e)
{
	static const char *const clean_env[] = {
		"LC_ALL=C", "TZ=UTC", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", NULL};
	posix_spawn_file_actions_t files;
	posix_spawnattr_t attr;
	sigset_t all, none;
	int failed;

	if (!argv[0] || argv[0][0] != '/')
		return err_set(e, ERR_INPUT, "cannot run \"%s\": not an absolute path",
			argv[0] ? argv[0] : "");
	reset_sigchld();
	sigfillset(&all);
	sigemptyset(&none);
	posix_spawnattr_init(&attr);
	posix_spawnattr_setsigdefault(&attr, &all);
	posix_spawnattr_setsigmask(&attr, &none);
	posix_spawnattr_setflags(&attr, (short)((own_group ? POSIX_SPAWN_SETPGROUP : 0) |
						POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK));
	posix_spawn_file_actions_init(&files);
	for (int i = 0; i < END_COUNT; i++)
		if (ends[i] >= 0)
			posix_spawn_file_actions_adddup2(&files, ends[i], i);
	/* Close all other fds in the child, since libraries may not set close-on-exec. */
	posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1);
	if (dir)
		posix_spawn_file_actions_addchdir_np(&files, dir);
	/* Cast away const: posix_spawn's prototype lacks it, but the strings stay unchanged. */
	failed = posix_spawn(pid, argv[0], &files, &attr, (char *const *)(void *)argv,
		(char *const *)(void *)(env ? env : clean_env));
	posix_spawn_file_actions_destroy(&files);
	posix_spawnattr_destroy(&attr);
	if (failed && dir && !file_is_dir(dir))
		return err_sys(e, failed, "cannot enter %s", dir);
	return failed ? err_sys(e, failed, "cannot run %s", argv[0]) : 0;
}

static const char *name_of(const struct child_spec *spec)
{
	return spec->call ? "a copy of this process" : spec->argv[0];
}

/* Start a child that is signalled when we die. posix_spawn lacks that feature, so use fork. */
static int start_tied(
	pid_t *pid, const struct child_spec *spec, const int ends[END_COUNT], struct err *e)
{
	pid_t parent = getpid();
	sigset_t none;

	reset_sigchld();
	*pid = fork();
	if (*pid)
		return *pid < 0 ? err_sys(e, errno, "cannot run %s", name_of(spec)) : 0;
	for (int signo = 1; signo < NSIG; signo++)
		signal(signo, SIG_DFL);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
	for (int i = 0; i < END_COUNT; i++)
		dup2(ends[i], i);
	closefrom(END_COUNT);
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	if (getppid() != parent || setsid() < 0 || (spec->dir && chdir(spec->dir)))
		_exit(127);
	if (spec->call)
		_exit(spec->call(spec->call_arg));
	execve(spec->argv[0], (char *const *)(void *)spec->argv, (char *const *)(void *)spec->env);
	_exit(127);
}

/* Start the child with pipes for its standard streams, and open a pidfd to watch for its exit. */
static int start_piped(struct child *c, const struct child_spec *spec, struct err *e)
{
	int theirs[END_COUNT] = {-1, -1, -1}, rc = 0;

	for (int i = 0; i < END_COUNT; i++) {
		const int *given = i == END_IN ? spec->in_fd : i == END_OUT ? spec->out_fd : NULL;
		int pair[2];

		if (given && (theirs[i] = fcntl(*given, F_DUPFD_CLOEXEC, END_COUNT)) < 0) {
			rc = err_sys(e, errno, "cannot run %s", spec->argv[0]);
			break;
		}
		if (given || (i == END_ERR && spec->terminal))
			continue;
		rc = open_pipe(pair, e);
		if (rc)
			break;
		c->fd[i] = pair[i == END_IN];
		theirs[i] = pair[i != END_IN];
		set_nonblocking(c->fd[i]);
	}
	if (!rc && spec->tied)
		rc = start_tied(&c->pid, spec, theirs, e);
	else if (!rc)
		rc = start_process(
			&c->pid, spec->argv, spec->env, spec->dir, !spec->terminal, theirs, e);
	for (int i = 0; i < END_COUNT; i++)
		sock_close(&theirs[i]);
	if (!rc) {
		c->pidfd = (int)syscall(SYS_pidfd_open, c->pid, 0);
		if (c->pidfd >= 0)
			return 0;
		err_sys(e, errno, "cannot watch %s", name_of(spec));
		signal_all(c, SIGKILL);
		waitpid(c->pid, NULL, 0);
	}
	for (int i = 0; i < END_COUNT; i++)
		sock_close(&c->fd[i]);
	return -1;
}

int child_start(struct child **out, struct loop *l, const struct child_spec *spec,
	child_done_fn *fn, void *arg, struct err *e)
{
	struct child *c = xcalloc(1, sizeof *c);

	*c = (struct child){.loop = l, .fn = fn, .arg = arg, .pidfd = -1, .fd = {-1, -1, -1}};
	buf_init(&c->result.out, spec->out_max);
	buf_init(&c->result.err, spec->err_max);
	c->tied = spec->tied;
	c->flood_max = spec->flood_max;
	if (start_piped(c, spec, e)) {
		free(c);
		return -1;
	}
	c->exit_io = loop_io_add(l, c->pidfd, POLLIN, on_exited, c);
	if (!spec->out_fd)
		c->io[END_OUT] = loop_io_add(l, c->fd[END_OUT], POLLIN, on_readable, c);
	if (!spec->terminal)
		c->io[END_ERR] = loop_io_add(l, c->fd[END_ERR], POLLIN, on_readable, c);
	if (spec->input_len) {
		buf_init(&c->input, spec->input_len);
		buf_add(&c->input, spec->input, spec->input_len);
		c->io[END_IN] = loop_io_add(l, c->fd[END_IN], POLLOUT, on_writable, c);
	} else {
		sock_close(&c->fd[END_IN]);
	}
	if (spec->deadline_ms > 0)
		c->timer = loop_timer_add(l, spec->deadline_ms, on_deadline, c);
	*out = c;
	return 0;
}

static void keep_result(void *arg, struct child_result *r)
{
	struct child_result *kept = arg;

	*kept = *r;
	*r = (struct child_result){0};
}

int child_run(struct child_result *r, const struct child_spec *spec, struct err *e)
{
	struct loop *l = loop_new(clock_system());
	struct child *c;
	int rc;

	*r = (struct child_result){0};
	rc = child_start(&c, l, spec, keep_result, r, e);
	if (!rc)
		loop_run(l);
	loop_free(l);
	return rc;
}

void child_result_finish(struct child_result *r)
{
	buf_finish(&r->out);
	buf_finish(&r->err);
}

int child_foreground(const char *const *argv, struct err *e)
{
	static const int ours[END_COUNT] = {-1, -1, -1};
	pid_t pid = 0;
	int status = 0;

	if (start_process(&pid, argv, (const char *const *)environ, NULL, false, ours, e))
		return -1;
	/* Resume a stopped child: we may block Ctrl-Z, and the terminal would then hang. */
	while (waitpid(pid, &status, WUNTRACED) < 0 ? errno == EINTR : WIFSTOPPED(status))
		kill(0, SIGCONT);
	return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

int child_pipe(pid_t *pid, int *to, int *from, const char *const *argv, const char *const *env,
	struct err *e)
{
	int in[2], out[2];

	if (open_pipe(in, e))
		return -1;
	if (open_pipe(out, e)) {
		close_pipe(in);
		return -1;
	}
	if (start_process(pid, argv, env, NULL, true, (const int[]){in[0], out[1], -1}, e)) {
		close_pipe(in);
		close_pipe(out);
		return -1;
	}
	sock_close(&in[0]);
	sock_close(&out[1]);
	set_nonblocking(in[1]);
	set_nonblocking(out[0]);
	*to = in[1];
	*from = out[0];
	return 0;
}

char *self_path(void)
{
	static const char replaced[] = " (deleted)"; /* /proc's suffix for a deleted file */
	char path[4096];
	ssize_t n = readlink("/proc/self/exe", path, sizeof path);
	char *self = xmemdup(path, n > 0 && (size_t)n < sizeof path ? (size_t)n : 0);

	if (str_ends(self, replaced) && access(self, F_OK))
		self[strlen(self) - strlen(replaced)] = '\0';
	return self;
}

char *tool_find(const char *name)
{
	const char *path = getenv("PATH");
	CLEANUP(strs_finish) struct strs dirs = {0};
	char *found = NULL;

	strs_split(&dirs, path ? path : "/usr/bin:/bin", ':');
	for (size_t i = 0; i < dirs.n && !found; i++) {
		char *at = path_join(dirs.v[i], name);

		if (*at == '/' && !access(at, X_OK) && !file_is_dir(at))
			found = at;
		else
			free(at);
	}
	return found;
}

void editor_argv(struct strs *argv)
{
	const char *editor = getenv(str_empty(getenv("VISUAL")) ? "EDITOR" : "VISUAL");

	if (str_empty(editor))
		editor = access("/usr/bin/editor", X_OK) ? "vi" : "/usr/bin/editor";
	strs_split(argv, "/bin/sh -c", ' ');
	strs_addf(argv, "trap : INT QUIT; %s \"$@\"", editor); /* $EDITOR may have options */
	strs_add(argv, "editor");
}
