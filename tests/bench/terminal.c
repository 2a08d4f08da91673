/*
 * terminal TEXT SECONDS COMMAND...: runs a program on a pseudo-terminal of 120x40, waits for TEXT,
 * presses the down key, and leaves it alone for SECONDS. Prints one line of figures; see `screen`.
 * $KEYS are typed as soon as TEXT is there.
 * A key is answered when the program has read it, has sent something, and sleeps again.
 */
#include "config.h"

#include <poll.h>
#include <pty.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>
#include <utmp.h>

#include "base/buf.h"
#include "base/strs.h"

#define STARTS 11
#define BUSY_MS 30 /* of CPU in 100 ms: it is still reading */
#define MOVES 100
#define TURN 25 /* moves down, then as many up */
#define PATIENCE_MS 120000

struct run {
	pid_t pid;
	int fd, slave;
	clockid_t cpu;
	struct buf out;
	double last_ms; /* when the last byte came */
};

static double ms(clockid_t clock)
{
	struct timespec t = {0};

	clock_gettime(clock, &t);
	return (double)t.tv_sec * 1e3 + (double)t.tv_nsec / 1e6;
}

static void give_up(const struct run *r, const char *why)
{
	fprintf(stderr, "terminal: %s\n", why);
	kill(r->pid, SIGKILL);
	exit(1);
}

/* True if something came within the time. */
static bool receive(struct run *r, int wait_ms)
{
	char bytes[8192];
	ssize_t n;

	if (poll(&(struct pollfd){.fd = r->fd, .events = POLLIN}, 1, wait_ms) <= 0 ||
		(n = read(r->fd, bytes, sizeof bytes)) <= 0)
		return false;
	r->last_ms = ms(CLOCK_MONOTONIC);
	buf_add(&r->out, bytes, (size_t)n);
	return true;
}

/* The number after `start` in a line of /proc/PID/status; -1 if no line starts with it. */
static long status(const struct run *r, const char *start)
{
	char line[128];
	long n = -1;
	FILE *f;

	snprintf(line, sizeof line, "/proc/%d/status", (int)r->pid);
	f = fopen(line, "r");
	while (f && fgets(line, sizeof line, f))
		if (str_starts(line, start))
			n = strtol(line + strlen(start), NULL, 10);
	if (f)
		fclose(f);
	return n;
}

static void await_sleep(struct run *r)
{
	double end = ms(CLOCK_MONOTONIC) + PATIENCE_MS;
	bool sleeps;

	do {
		int unread = 0;

		if (ms(CLOCK_MONOTONIC) > end)
			give_up(r, "the program never rests");
		ioctl(r->slave, FIONREAD, &unread);
		sleeps = !unread && status(r, "State:\tS") >= 0;
	} while (receive(r, 2) || !sleeps);
}

/* Returns the number of updates: bursts of output that are 100 ms apart. */
static int leave_alone(struct run *r, double for_ms)
{
	double end = ms(CLOCK_MONOTONIC) + for_ms;
	int updates = 0;

	while (ms(CLOCK_MONOTONIC) < end) {
		double before = r->last_ms;

		updates += receive(r, 10) && r->last_ms - before > 100;
	}
	return updates;
}

static int by_value(const void *a, const void *b)
{
	const double *x = a, *y = b;

	return (*x > *y) - (*x < *y);
}

static void start(struct run *r, char **argv)
{
	if (openpty(&r->fd, &r->slave, NULL, NULL,
		    &(struct winsize){.ws_row = 40, .ws_col = 120}) ||
		(r->pid = fork()) < 0) {
		perror("terminal");
		exit(1);
	}
	if (r->pid == 0) {
		close(r->fd);
		login_tty(r->slave);
		setenv("TERM", "xterm-256color", 1);
		execvp(argv[0], argv);
		_exit(127);
	}
	if (clock_getcpuclockid(r->pid, &r->cpu))
		give_up(r, "cannot read the program's CPU time");
}

static void stop(struct run *r)
{
	kill(r->pid, SIGKILL);
	waitpid(r->pid, NULL, 0);
	close(r->fd);
	close(r->slave);
	buf_finish(&r->out);
}

/* Start the program several times, and leave the last one running. */
static void measure_start(struct run *r, const char *text, char **argv)
{
	const char *keys = getenv("KEYS");
	double first[STARTS], cpu;

	for (int i = 0; i < STARTS; i++) {
		if (i)
			stop(r);
		start(r, argv);
		while (!memmem(buf_str(&r->out), r->out.len, text, strlen(text)))
			if (!receive(r, PATIENCE_MS))
				give_up(r, "the text never came");
		first[i] = ms(r->cpu);
	}
	qsort(first, STARTS, sizeof *first, by_value);
	printf(" %7.1f", first[STARTS / 2]);
	if (keys && write(r->fd, keys, strlen(keys)) < 0)
		give_up(r, "cannot send the keys");
	do { /* it may go on reading */
		cpu = ms(r->cpu);
		leave_alone(r, 100);
		await_sleep(r);
	} while (ms(r->cpu) - cpu > BUSY_MS);
	printf(" %7.0f", ms(r->cpu));
}

static void measure_moves(struct run *r)
{
	double cpu[MOVES], wall[MOVES], bytes[MOVES];

	for (int i = 0; i < MOVES; i++) {
		leave_alone(r, 25);
		buf_reset(&r->out);
		cpu[i] = ms(r->cpu);
		wall[i] = ms(CLOCK_MONOTONIC);
		if (write(r->fd, i / TURN % 2 ? "\033OA" : "\033OB", 3) != 3 ||
			!receive(r, PATIENCE_MS))
			give_up(r, "a key got no answer");
		await_sleep(r);
		cpu[i] = ms(r->cpu) - cpu[i];
		wall[i] = r->last_ms - wall[i];
		bytes[i] = (double)r->out.len;
	}
	qsort(cpu, MOVES, sizeof *cpu, by_value);
	qsort(wall, MOVES, sizeof *wall, by_value);
	qsort(bytes, MOVES, sizeof *bytes, by_value);
	printf(" %7.2f %7.1f %7.2f %7.0f", cpu[MOVES / 2], cpu[MOVES - 1], wall[MOVES / 2],
		bytes[MOVES / 2]);
}

int main(int argc, char **argv)
{
	struct run r = {0};
	long long seconds;
	double cpu;
	int updates;

	if (argc < 4 || !str_int(argv[2], 1, 3600, &seconds)) {
		fprintf(stderr, "usage: terminal TEXT SECONDS COMMAND...\n");
		return 2;
	}
	measure_start(&r, argv[1], argv + 3);
	measure_moves(&r);
	cpu = ms(r.cpu);
	updates = leave_alone(&r, (double)seconds * 1000);
	printf(" %7d %7.2f %7.1f\n", updates, (ms(r.cpu) - cpu) / 10 / (double)seconds,
		(double)status(&r, "VmHWM:") / 1024);
	stop(&r);
	return 0;
}
