/*
 * The time of day in the demo, which a process shares with those that it forks. Deadlines and
 * timers keep the system's time.
 */
#ifndef OPSDECK_DEMO_DEMO_CLOCK_H
#define OPSDECK_DEMO_DEMO_CLOCK_H

#include <stdint.h>

#include "base/clock.h"

struct demo_clock;

/* A stopped clock at time 0. */
struct demo_clock *demo_clock_new(void);
void demo_clock_free(struct demo_clock *c);
/* Valid as long as c. */
const struct clock *demo_clock_face(const struct demo_clock *c);
/* Move the clock with this face forward. */
void demo_clock_skip(const struct clock *face, int64_t ms);
/* Let a stopped clock run from where it stands. */
void demo_clock_run(struct demo_clock *c);

#endif
