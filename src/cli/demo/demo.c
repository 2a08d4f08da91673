#include "config.h"

#include "cli/demo/demo.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/event/child.h"
#include "base/event/sock.h"
#include "base/file.h"
#include "base/mem.h"
#include "cli/demo/clock.h"
#include "cli/demo/directory.h"
#include "cli/demo/story.h"
#include "config/estate.h"

#define DEMO_RECORD_TO "OPSDECK_DEMO_RECORD_TO" /* the build sets this to an absolute path */

/* Create the demo's directory, on tmpfs if possible: startup commits hundreds of transactions. */
static int make_dir(struct demo *d, struct err *e)
{
	const char *parent = getenv("TMPDIR");
	CLEANUP_FREE char *name = NULL;
	int rc = 0;

	if (str_empty(parent))
		parent = access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp";
	name = path_join(parent, "opsdeck-demo.XXXXXX");
	if (!mkdtemp(name) || !(d->directory = realpath(name, NULL)))
		rc = err_sys(e, errno, "cannot create a directory in %s (see $TMPDIR)", parent);
	return rc;
}

static void isolate_environment(const char *directory)
{
	setenv("HOME", directory, 1);
	setenv("TMPDIR", directory, 1);
	unsetenv("XDG_CONFIG_HOME");
	unsetenv("XDG_STATE_HOME");
	unsetenv("SSH_AUTH_SOCK");
	setenv("OPSDECK_DEMO", "1", 1); /* for the subcommands that the cockpit starts */
	setenv("TZ", "UTC", 1);
	tzset();
}

/* The recording is installed with the data. Before that, it is in the build directory. */
static char *find_recording(const char *data)
{
	CLEANUP_FREE char *program = self_path(), *build = path_dir(program);

	for (const char *const *place = (const char *[]){build, data, nullptr}; *place; place++) {
		CLEANUP_FREE char *path = path_join(*place, "demo/past.tar.gz");

		if (file_exists(path))
			return TAKE(path);
	}
	return nullptr;
}

/* Run the server in a new session, so that the server can clean up if the cockpit is killed. */
[[noreturn]] static void run_server(const struct demo *d, int line, bool stopped)
{
	CLEANUP_FREE char *data = realpath(estate_datadir(), NULL);
	const char *record_to = getenv(DEMO_RECORD_TO);
	CLEANUP_FREE char *recording = record_to ? nullptr : find_recording(data);
	struct err e = {0};
	int rc;

	setsid();
	dup2(d->log, STDOUT_FILENO);
	dup2(d->log, STDERR_FILENO);
	if (!data || chdir(d->directory))
		rc = err_sys(&e, errno, "%s", data ? d->directory : estate_datadir());
	else
		rc = story_play(&(struct story_spec){.directory = d->directory,
					.data = data,
					.recording = recording,
					.record_to = record_to,
					.clock = d->clock,
					.stopped = stopped,
					.line = line},
			&e);
	if (rc)
		fprintf(stderr, "opsdeck: %s\n", e.msg);
	dir_remove(d->directory);
	exit(rc ? 1 : 0);
}

static int start_server(struct demo *d, bool stopped, struct err *e)
{
	char *log = path_join(d->directory, "server.log"), ready;
	int ends[2];

	d->log = open(log, O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
	free(log);
	if (d->log < 0 || socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends))
		return err_sys(e, errno, "%s", d->directory);
	d->line = ends[0];
	fflush(NULL);
	d->server = fork();
	if (d->server == 0) {
		close(d->line);
		run_server(d, ends[1], stopped);
	}
	close(ends[1]);
	if (read(d->line, &ready, 1) != 1)
		return err_set(e, ERR_FAIL, "the demo's server did not start");
	return 0;
}

int demo_start(struct demo *d, bool stopped, struct err *e)
{
	*d = (struct demo){.line = -1, .log = -1};
	if (make_dir(d, e))
		return -1;
	d->state = path_join(d->directory, DIR_STATE);
	d->socket = path_join(d->directory, DIR_OPERATOR ".sock");
	d->visit = path_join(d->directory, DIR_VISIT);
	d->clock = demo_clock_new();
	isolate_environment(d->directory);
	return start_server(d, stopped, e);
}

static void print_log(int fd)
{
	char chunk[4096];
	ssize_t n;

	lseek(fd, 0, SEEK_SET);
	while ((n = read(fd, chunk, sizeof chunk)) > 0)
		fwrite(chunk, 1, (size_t)n, stderr);
}

bool demo_stop(struct demo *d)
{
	int status = 0;

	sock_close(&d->line);
	while (d->server > 0 && waitpid(d->server, &status, 0) < 0 && errno == EINTR)
		;
	if (status)
		print_log(d->log);
	sock_close(&d->log);
	if (d->directory)
		dir_remove(d->directory);
	demo_clock_free(d->clock);
	free(d->directory);
	free(d->state);
	free(d->socket);
	free(d->visit);
	return status == 0;
}
