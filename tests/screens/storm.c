/*
 * `storm OPSDECK WEATHER SEED` sends ten thousand random keys, pastes and resizes to `opsdeck
 * demo`. Meanwhile `WEATHER --weather ROUND` changes the hosts. Cockpit and server must end without
 * an error, and leave the terminal as it was. What the keys do depends on timing; the test does
 * not.
 */
#include "config.h"

#include <signal.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/screens/pty_run.h"

#define EVENTS 10000
#define EVENTS_A_ROUND 500
#define PATIENCE_MS 180000
#define TAIL 8000
#define PICK(list) (list)[roll(sizeof(list) / sizeof *(list))]

static const char *const keys[] = {"\r", "\r", "\r", "\r", "\033", "\033", "\033", "\t", " ",
	"\177", "\033[A", "\033[B", "\033[B", "\033[B", "\033[C", "\033[D", "\033[H", "\033[F",
	"\033[Z", "\033[3~", "\033[5~", "\033[6~", "\033OP", "\033[1;5C", "\033[99x", "é", "日",
	"\xff", "\033[<0;9;5M", "\033[<65;999;999M"};

/* Ways into the pages that single keys seldom reach. */
static const char *const phrases[] = {"\033\033:home\r", "\033\033:home\r2", "\033\033:home\r6",
	"\033\033:home\r2g\r", "\033:findings\r", "\033:log\r", "\033:runbooks\r",
	"\033:references\r", "\033:audit\r", "\033:history\r", "\033:host nas\r", "/web\r", "/(\r",
	"why\031", "\023\r\033"}; /* saves under the offered name: a random one could be anywhere */

static const char *const pastes[] = {"", "8 hosts", "two\nlines\r", "\033[31m\xe2\x80\xae\xf0\x9f",
	"日本語⚠️e\xcc\x81\t", "%s%n[("};

static uint64_t seed;

static unsigned roll(size_t n)
{
	seed = seed * 6364136223846793005u + 1442695040888963407u;
	return (unsigned)((seed >> 33) % n);
}

static bool has_ended(pid_t pid)
{
	siginfo_t dead = {0};

	waitid(P_PID, (id_t)pid, &dead, WEXITED | WNOHANG | WNOWAIT);
	return dead.si_pid;
}

/* Type, and wait until it was read. */
static void send_text(struct run *r, const char *text)
{
	int unread = 1;

	type(r, text, strlen(text));
	for (int ms = 0; unread && !has_ended(r->pid) && !failures; ms++) {
		drain(r, 1, 100);
		ioctl(r->keep, FIONREAD, &unread);
		expect(ms < PATIENCE_MS, "it has stopped reading", "storm");
	}
}

static void paste(struct run *r)
{
	const char *piece = PICK(pastes);
	struct buf text = {0};

	buf_adds(&text, "\033[200~");
	for (int n = roll(8) ? 1 : 100; n > 0; n--)
		buf_adds(&text, piece);
	buf_adds(&text, "\033[201~");
	send_text(r, buf_str(&text));
	buf_finish(&text);
}

static void resize(struct run *r, unsigned w, unsigned h)
{
	ioctl(r->fd, TIOCSWINSZ,
		&(struct winsize){.ws_col = (unsigned short)w, .ws_row = (unsigned short)h});
}

/* Try to approve something, so that the next keys meet a running change. Dialogs ignore what is
 * typed ahead, hence the pauses. */
static void approve(struct run *r, bool first)
{
	static const char *const steps[] = {" ", " ", "A", "why\t8 hosts\031"};
	size_t old = r->out.len;

	resize(r, 160, 60);
	send_text(r, first ? "2p" : "\033\033:home\r6g\r");
	for (int i = 0; i < (first ? 300 : 20) && !strstr(buf_str(&r->out) + old, "policy"); i++)
		drain(r, 100, 100);
	for (size_t i = 0; i < sizeof steps / sizeof *steps; i++) {
		drain(r, 200, 1000);
		send_text(r, steps[i]);
	}
}

static void send_event(struct run *r)
{
	unsigned type = roll(100), width = 1 + roll(220);
	char key[2] = {0};

	/* Not the keys that quit or save. */
	while (strchr("q\003\021\023\034", key[0]))
		key[0] = (char)roll(127);
	if (type < 2)
		resize(r, width, 1 + roll(70));
	else if (type < 5)
		paste(r);
	else if (type < 10)
		send_text(r, PICK(phrases));
	else
		send_text(r, type < 40 ? PICK(keys) : key);
}

/* ---- the terminal afterwards ---- */

/* The last letter sent for a private mode: 'h' for on, 'l' for off. */
static char last_set(const struct run *r, const char *mode, char initial)
{
	const char *at = buf_str(&r->out), *end = at + r->out.len;

	while ((at = memmem(at, (size_t)(end - at), mode, strlen(mode))))
		initial = *(at += strlen(mode));
	return initial;
}

static void end_demo(struct run *r)
{
	int status = 0;

	kill(r->pid, SIGTERM);
	for (int ms = 0; ms < PATIENCE_MS && !has_ended(r->pid); ms += 200) {
		type(r, "\r", 1); /* it may wait for Enter after another program */
		drain(r, 200, 200);
	}
	/* The signal kills a cockpit that was just quitting by itself. */
	expect(ended(r, &status) && (status == 0 || WTERMSIG(status) == SIGTERM),
		"it did not end well", "storm");
	expect(same_modes(r), "the terminal's modes are not as they were", "storm");
	expect(last_set(r, "\033[?1049", 0) == 'l', "the screen is not given back", "storm");
	expect(last_set(r, "\033[?2004", 0) == 'l', "bracketed paste stays on", "storm");
	expect(last_set(r, "\033[?1000", 'l') == 'l', "the mouse stays on", "storm");
	expect(last_set(r, "\033[?25", 0) == 'h', "the cursor stays hidden", "storm");
	if (failures) {
		buf_consume(&r->out, r->out.len > TAIL ? r->out.len - TAIL : 0);
		for (size_t i = 0; i < r->out.len; i++)
			fputc(r->out.data[i] == '\033' ? '^' : r->out.data[i], stderr);
	}
	finish(r);
}

/* ---- the run ---- */

static pid_t start_weather(const char *program, int round)
{
	char number[16];
	pid_t pid = fork();

	if (pid == 0) {
		snprintf(number, sizeof number, "%d", round);
		execl(program, program, "--weather", number, (char *)NULL);
		_exit(127);
	}
	return pid;
}

/* True if the round did all that it should. */
static bool await_weather(struct run *r, pid_t pid)
{
	int status;

	while (waitpid(pid, &status, WNOHANG) == 0)
		drain(r, 20, 100);
	return status == 0;
}

static void start_demo(struct run *r, char **argv)
{
	char directory[] = "XXXXXX"; /* so that WEATHER finds this demo only */
	char *path = realpath(mkdtemp(directory), NULL);

	setenv("TMPDIR", path, 1);
	free(path);
	run_start(r, (const char *const[]){argv[1], "demo", NULL}, 120, 40);
	r->out.max = SIZE_MAX / 2;
	while (!await(r, "DEMO") && !has_ended(r->pid))
		;
	/* Later rounds may fail, because the keys also make commits. */
	expect(await_weather(r, start_weather(argv[2], 0)), "the hosts did not change", "storm");
}

int main(int argc, char **argv)
{
	struct run r;

	if (argc != 4)
		return 2;
	seed = strtoull(argv[3], NULL, 10);
	setenv("TERM", "xterm-256color", 1);
	start_demo(&r, argv);
	for (int sent = 0, round = 1; sent < EVENTS && !failures; round++) {
		pid_t weather;

		if (has_ended(r.pid)) { /* the keys have found a way to quit */
			end_demo(&r);
			if (failures)
				return 1;
			start_demo(&r, argv);
		}
		if (round % 6 == 1) /* all hosts are up */
			approve(&r, round == 1);
		weather = start_weather(argv[2], round);
		for (int i = 0; i < EVENTS_A_ROUND && !has_ended(r.pid); i++, sent++)
			send_event(&r);
		await_weather(&r, weather);
	}
	end_demo(&r);
	return failures ? 1 : 0;
}
