/*
 * fleet_server DIR OFFSET: the server of DIR/ops and DIR/state, as the systemd unit runs
 * it, but with a clock that is OFFSET milliseconds ahead. See tests/bench/fleet.
 *
 * Each line of input is a number of milliseconds by which the clock jumps. Once no host is being
 * asked any more, the answer has the CPU time of the longest round of the loop since the last
 * answer, and the clock's time. The clock slows down when an answer takes long, so that on a slow
 * machine one sweep does not run into the next; but not after a pause of a day, where stalls are
 * measured, because the server limits the work of a round by this clock.
 */
#include "config.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/mem.h"
#include "judge/worker/worker.h"
#include "server/server.h"
#include "server/sweep/batch.h"

#define SLOW_AFTER_MS 30000
#define SLOWER 20
#define PAUSE_MS 86400000

static int64_t set_ms;	/* the time to which the clock was last set */
static int64_t real_ms; /* when that was; monotonic */
static bool asked, ended, paused;

static int64_t now(void *arg)
{
	int64_t passed = clock_mono(clock_system()) - real_ms;

	(void)arg;
	if (!paused && passed > SLOW_AFTER_MS)
		passed = SLOW_AFTER_MS + (passed - SLOW_AFTER_MS) / SLOWER;
	return set_ms + passed;
}

static void set_clock(int64_t ms)
{
	set_ms = ms;
	real_ms = clock_mono(clock_system());
}

static void answer(double longest)
{
	set_clock(now(NULL));
	dprintf(STDOUT_FILENO, "%.1f %lld\n", longest, (long long)set_ms);
	asked = false;
}

static double cpu_ms(void)
{
	struct timespec t;

	clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
	return (double)t.tv_sec * 1e3 + (double)t.tv_nsec / 1e6;
}

static void on_line(void *arg, int fd, short revents)
{
	char line[32] = "";

	(void)arg;
	(void)revents;
	ended = read(fd, line, sizeof line - 1) <= 0;
	set_clock(now(NULL) + strtoll(line, NULL, 10));
	paused = paused || strtoll(line, NULL, 10) >= PAUSE_MS;
	asked = true;
}

static void serve(struct server *s)
{
	struct server_core *core = server_core_of(s);
	double longest = 0;

	loop_io_add(core->loop, STDIN_FILENO, POLLIN, on_line, NULL);
	for (double before = cpu_ms(), spent; !ended && server_step(s, -1); before += spent) {
		spent = cpu_ms() - before;
		longest = spent > longest ? spent : longest;
		if (!asked || batch_is_busy(core))
			continue;
		answer(longest);
		longest = 0;
	}
}

static int run(const char *directory)
{
	static const struct clock clock = {.wall_ms = now, .mono_ms = now};
	CLEANUP_FREE char *repo = path_join(directory, "ops"),
			  *state = path_join(directory, "state"),
			  *socket = path_join(state, "sock");
	struct err e;
	struct server *s = server_new(
		&(struct serve_spec){
			.repo = repo, .state = state, .socket = socket, .clock = &clock},
		&e);

	if (!s) {
		fprintf(stderr, "fleet_server: %s\n", e.msg);
		return 1;
	}
	answer(0);
	serve(s);
	server_free(s);
	return 0;
}

int main(int argc, char **argv)
{
	if (argc == 2 && str_eq(argv[1], "worker"))
		return worker_main();
	if (argc != 3) {
		fprintf(stderr, "usage: fleet_server DIR OFFSET\n");
		return 2;
	}
	set_clock(clock_wall(clock_system()) + strtoll(argv[2], NULL, 10));
	return run(argv[1]);
}
