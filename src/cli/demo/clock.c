#include "config.h"

#include "cli/demo/clock.h"

#include <stdlib.h>
#include <sys/mman.h>

struct demo_clock {
	struct clock face;
	volatile int64_t base_ms;
	volatile int64_t started_ms; /* monotonic start time; 0 while the clock is stopped */
};

static int64_t mono(void *arg)
{
	(void)arg;
	return clock_mono(clock_system());
}

static int64_t wall(void *arg)
{
	const struct demo_clock *c = arg;

	return c->base_ms + (c->started_ms ? mono(NULL) - c->started_ms : 0);
}

struct demo_clock *demo_clock_new(void)
{
	struct demo_clock *c =
		mmap(NULL, sizeof *c, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	if (c == MAP_FAILED)
		abort();
	c->face = (struct clock){.wall_ms = wall, .mono_ms = mono, .arg = c};
	return c;
}

void demo_clock_free(struct demo_clock *c)
{
	if (c)
		munmap(c, sizeof *c);
}

const struct clock *demo_clock_face(const struct demo_clock *c)
{
	return &c->face;
}

void demo_clock_skip(const struct clock *face, int64_t ms)
{
	struct demo_clock *c = face->arg;

	c->base_ms += ms;
}

void demo_clock_run(struct demo_clock *c)
{
	c->started_ms = mono(NULL);
}
