/*
 * Runs the cockpit on a pseudo-terminal. `pty SCREEN STORE` checks that it restores the
 * terminal however it ends, at any size, with any terminal type and any input.
 */
#include "config.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/wait.h>

#include "tests/screens/pty_run.h"

static const char *screen, *store;

static void begin(struct run *r, const char *term, const char *no_color, int w, int h)
{
	setenv("TERM", term, 1);
	unsetenv("NO_COLOR");
	if (no_color)
		setenv("NO_COLOR", no_color, 1);
	run_start(r, (const char *const[]){screen, "--read-only", store, NULL}, w, h);
}

/* Wait for the first frame, which shows the program's name. */
static void drawn(struct run *r)
{
	await(r, "opsdeck");
	drain(r, 150, 3000);
}

static void leave_by(const char *name, const char *keys, int signo)
{
	struct run r;

	begin(&r, "xterm-256color", NULL, 80, 24);
	drawn(&r);
	expect(said(&r, "opsdeck"), "nothing was drawn", name);
	if (keys)
		type(&r, keys, strlen(keys));
	else
		kill(r.pid, signo);
	leaves_clean(&r, name, true);
	finish(&r);
}

/* `colour` is that of the strong text in the theme that is wanted. */
static void follow_background(const char *answer, const char *colour)
{
	struct run r;

	begin(&r, "xterm-256color", NULL, 80, 24);
	drawn(&r);
	expect(said(&r, "\033]11;?"), "the terminal was not asked", "background");
	expect(!said(&r, "\033[38;5;"), "a colour was chosen without an answer", "background");
	type(&r, answer, strlen(answer));
	expect(await(&r, colour), "the theme does not suit the terminal", "background");
	type(&r, "q", 1);
	leaves_clean(&r, "background", true);
	finish(&r);
}

static void hostile_payload_never_reaches_the_terminal(void)
{
	struct run r;

	begin(&r, "xterm-256color", NULL, 120, 40);
	drawn(&r);
	type(&r, "2jw", 3); /* raw output on web1, with ESC, CR and tabs */
	expect(await(&r, "<U+001B>[31mred"), "the sample is not on the screen", "payload");
	expect(!said(&r, "\033[31mred"), "a raw escape sequence came through", "payload");
	expect(!said(&r, "\xe2\x80\xae"), "a raw RLO came through", "payload");
	type(&r, "\033q", 2); /* in one read, as on a slow machine: back, then quit */
	leaves_clean(&r, "payload", true);
	finish(&r);
}

static void any_size(void)
{
	static const struct winsize sizes[] = {{.ws_row = 1, .ws_col = 1},
		{.ws_row = 5, .ws_col = 20}, {.ws_row = 200, .ws_col = 500},
		{.ws_row = 2, .ws_col = 300}, {.ws_row = 24, .ws_col = 80}};
	struct run r;

	begin(&r, "xterm-256color", NULL, 80, 24);
	drawn(&r);
	for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
		ioctl(r.fd, TIOCSWINSZ, &sizes[i]);
		drain(&r, 80, 2000);
		type(&r, "j\rdrw?", 6);
		drain(&r, 80, 2000);
	}
	type(&r, "\021", 1); /* ctrl-q */
	leaves_clean(&r, "any size", true);
	finish(&r);
}

/* Random bytes must not break anything. */
static void any_input(void)
{
	struct run r;
	unsigned seed = 1;
	char bytes[4096];

	begin(&r, "xterm-256color", NULL, 80, 24);
	drawn(&r);
	for (int round = 0; round < 20; round++) {
		for (size_t i = 0; i < sizeof bytes; i++) {
			seed = seed * 1103515245 + 12345;
			bytes[i] = (char)(seed >> 16);
			/* skip keys that quit, suspend or write a file */
			if (strchr("qQ\x11\x03\x1a\x13:", bytes[i]) || (bytes[i] & 0x80))
				bytes[i] = '\033';
		}
		type(&r, bytes, sizeof bytes);
		drain(&r, 30, 1000);
	}
	kill(r.pid, SIGTERM);
	leaves_clean(&r, "any input", true);
	finish(&r);
}

static void pasted_text_runs_nothing(void)
{
	struct run r;
	int status;

	begin(&r, "xterm-256color", NULL, 80, 24);
	drawn(&r);
	type(&r, "\033[200~qqq\033[201~", 15);
	drain(&r, 150, 1000);
	expect(waitpid(r.pid, &status, WNOHANG) == 0, "pasted q left the cockpit", "paste");
	type(&r, "q", 1);
	leaves_clean(&r, "paste", true);
	finish(&r);
}

static void terminal_types(void)
{
	static const char *const types[] = {
		"vt100", "linux", "xterm", "xterm-direct", "screen", "tmux-256color"};
	struct run r;
	int status;

	for (size_t i = 0; i < sizeof types / sizeof *types; i++) {
		begin(&r, types[i], NULL, 80, 24);
		drawn(&r);
		if (!said(&r, "no terminfo entry")) /* the machine may lack this terminfo entry */
			expect(said(&r, "opsdeck"), "nothing was drawn", types[i]);
		type(&r, "jq", 2);
		leaves_clean(&r, types[i], false);
		finish(&r);
	}
	begin(&r, "sixteen", NULL, 80, 24); /* from pty.sh */
	drawn(&r);
	type(&r, "\033]11;rgb:0/0/0\a", strlen("\033]11;rgb:0/0/0\a"));
	expect(await(&r, "\033[90m") && await(&r, "\033[91m"), "no grey or bright red", "sixteen");
	type(&r, "q", 1);
	leaves_clean(&r, "sixteen", true);
	finish(&r);
	begin(&r, "dumb", NULL, 80, 24);
	expect(ended(&r, &status) && WEXITSTATUS(status) == 1, "does not refuse", "dumb");
	expect(said(&r, "opsdeck status"), "does not say what to do instead", "dumb");
	finish(&r);
	begin(&r, "xterm-256color", "1", 80, 24);
	drawn(&r);
	expect(said(&r, "opsdeck") && !said(&r, "\033[38;5"), "colours in spite of NO_COLOR",
		"NO_COLOR");
	/* Only the selected row has text that is bold and reversed. */
	expect(await(&r, ";1;7m"), "no bar shows the selection", "NO_COLOR");
	type(&r, "q", 1);
	leaves_clean(&r, "NO_COLOR", true);
	finish(&r);
}

static void stop_and_continue(void)
{
	const char *left;
	struct run r;

	begin(&r, "xterm-256color", NULL, 80, 24);
	drawn(&r);
	kill(r.pid, SIGTSTP); /* without a shell the kernel ignores the stop */
	expect(await(&r, "\033[?1049l"), "the screen is not given back", "SIGTSTP");
	/* Keys that come before it has the terminal again could be lost. */
	left = memmem(r.out.data, r.out.len, "\033[?1049l", 8);
	buf_consume(&r.out, left ? (size_t)(left - r.out.data) : 0);
	kill(r.pid, SIGCONT);
	drawn(&r);
	type(&r, "q", 1);
	leaves_clean(&r, "SIGTSTP", true);
	finish(&r);
}

static int smoke(void)
{
	leave_by("q", "q", 0);
	leave_by("ctrl-c", "\003", 0);
	leave_by("SIGTERM", NULL, SIGTERM);
	leave_by("SIGHUP", NULL, SIGHUP);
	leave_by("SIGINT", NULL, SIGINT);
	leave_by("SIGQUIT", NULL, SIGQUIT);
	follow_background("\033]11;rgb:ffff/ffff/ffff\033\\", "\033[38;5;234m");
	follow_background("\033]11;rgb:1e/1e/1e\a", "\033[38;5;255m");
	hostile_payload_never_reaches_the_terminal();
	any_size();
	any_input();
	pasted_text_runs_nothing();
	terminal_types();
	stop_and_continue();
	return failures ? 1 : 0;
}

int main(int argc, char **argv)
{
	if (argc != 3)
		return 2;
	screen = argv[1];
	store = argv[2];
	return smoke();
}
