#include "config.h"

#include "tests/screens/pty_run.h"

#include <fcntl.h>
#include <poll.h>
#include <pty.h>
#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define PATIENCE_US ((int64_t)60 * 1000 * 1000)

static int64_t now_us(void)
{
	struct timespec ts;

	clock_gettime(CLOCK_MONOTONIC, &ts);
	return (int64_t)ts.tv_sec * 1000000 + ts.tv_nsec / 1000;
}

static void child(const char *const *argv, int slave)
{
	setsid();
	ioctl(slave, TIOCSCTTY, 0);
	for (int fd = 0; fd < 3; fd++)
		dup2(slave, fd);
	for (int fd = 3; fd < 20; fd++)
		close(fd);
	execv(argv[0], (char *const *)(uintptr_t)argv);
	_exit(127);
}

void run_start(struct run *r, const char *const *argv, int w, int h)
{
	struct winsize ws = {.ws_row = (unsigned short)h, .ws_col = (unsigned short)w};

	*r = (struct run){0};
	if (openpty(&r->fd, &r->keep, NULL, NULL, &ws) < 0) {
		perror("openpty");
		exit(1);
	}
	fcntl(r->fd, F_SETFL, O_NONBLOCK);
	tcgetattr(r->keep, &r->before);
	/* Typed while the program has lent the terminal, ctrl-s would block its output forever. */
	r->before.c_cc[VSTOP] = _POSIX_VDISABLE;
	tcsetattr(r->keep, TCSANOW, &r->before);
	r->pid = fork();
	if (r->pid == 0)
		child(argv, r->keep);
}

void drain(struct run *r, int quiet, int most)
{
	int64_t end = now_us() + (int64_t)most * 1000;

	while (now_us() < end) {
		struct pollfd p = {.fd = r->fd, .events = POLLIN};
		char bytes[8192];
		ssize_t n;

		if (poll(&p, 1, quiet) <= 0)
			return;
		n = read(r->fd, bytes, sizeof bytes);
		if (n <= 0)
			return;
		buf_add(&r->out, bytes, (size_t)n);
	}
}

bool said(const struct run *r, const char *text)
{
	return memmem(buf_str(&r->out), r->out.len, text, strlen(text)) != NULL;
}

bool await(struct run *r, const char *text)
{
	int64_t end = now_us() + PATIENCE_US;
	siginfo_t dead = {0};

	while (!said(r, text) && !dead.si_pid && now_us() < end) {
		waitid(P_PID, (id_t)r->pid, &dead, WEXITED | WNOHANG | WNOWAIT);
		drain(r, 20, 100);
	}
	return said(r, text);
}

/* The program reads no keys while its own output is blocked, so keep reading that. */
void type(struct run *r, const char *keys, size_t n)
{
	for (int64_t end = now_us() + PATIENCE_US; n && now_us() < end;) {
		ssize_t written = write(r->fd, keys, n);

		if (written > 0) {
			keys += written;
			n -= (size_t)written;
		} else {
			drain(r, 20, 100);
		}
	}
	expect(!n, "the program does not read its keys", "typing");
}

bool ended(struct run *r, int *status)
{
	for (int64_t end = now_us() + PATIENCE_US; now_us() < end;) {
		drain(r, 50, 50);
		if (waitpid(r->pid, status, WNOHANG) == r->pid) {
			drain(r, 20, 200);
			return true;
		}
	}
	kill(r->pid, SIGKILL);
	waitpid(r->pid, status, 0);
	return false;
}

void finish(struct run *r)
{
	close(r->fd);
	close(r->keep);
	buf_finish(&r->out);
}

int failures;

void expect(bool good, const char *what, const char *name)
{
	if (good)
		return;
	fprintf(stderr, "FAIL %s: %s\n", name, what);
	failures++;
}

bool same_modes(const struct run *r)
{
	struct termios now;

	return tcgetattr(r->keep, &now) == 0 && now.c_iflag == r->before.c_iflag &&
	       now.c_oflag == r->before.c_oflag && now.c_lflag == r->before.c_lflag &&
	       memcmp(now.c_cc, r->before.c_cc, sizeof now.c_cc) == 0;
}

void leaves_clean(struct run *r, const char *name, bool xterm)
{
	int status = 0;

	expect(ended(r, &status), "did not end", name);
	expect(same_modes(r), "the terminal's modes are not as they were", name);
	if (xterm) {
		expect(said(r, "\033[?1049h") && said(r, "\033[?1049l"),
			"the screen is not given back", name);
		expect(said(r, "\033[?2004h") && said(r, "\033[?2004l"), "bracketed paste stays on",
			name);
	}
}
