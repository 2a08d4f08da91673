/*
 * Linked into a copy of the program with --wrap=clock_system: its wall clock is ahead by the
 * seconds in $HOME/clock. Workers have no $HOME, and get the time from the server.
 */
#include "config.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"

const struct clock *__real_clock_system(void);
const struct clock *__wrap_clock_system(void);

static int64_t wall(void *arg)
{
	const char *home = getenv("HOME");
	char path[4096], seconds[32] = "";
	FILE *f;

	(void)arg;
	snprintf(path, sizeof path, "%s/clock", home ? home : "");
	if (home && (f = fopen(path, "re"))) {
		if (!fgets(seconds, sizeof seconds, f))
			abort();
		fclose(f);
	}
	return clock_wall(__real_clock_system()) + strtoll(seconds, NULL, 10) * 1000;
}

static int64_t mono(void *arg)
{
	(void)arg;
	return clock_mono(__real_clock_system());
}

const struct clock *__wrap_clock_system(void)
{
	static const struct clock moved = {.wall_ms = wall, .mono_ms = mono};

	return &moved;
}
