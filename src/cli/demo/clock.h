/*
 * The time of day in the demo, shared between a process and its children. Deadlines and timers keep
 * the system's time.
 */
#ifndef OPSDECK_CLI_DEMO_CLOCK_H
#define OPSDECK_CLI_DEMO_CLOCK_H

#include <stdint.h>

#include "base/clock.h"

struct demo_clock;

/* Create a demo clock that is stopped at time 0. */
struct demo_clock *demo_clock_new(void);
void demo_clock_free(struct demo_clock *c);
/* The demo's time as an ordinary clock. Valid until c is freed. */
const struct clock *demo_clock_face(const struct demo_clock *c);
/* Move the demo's time forward. `face` must come from demo_clock_face. */
void demo_clock_skip(const struct clock *face, int64_t ms);
void demo_clock_run(struct demo_clock *c);

#endif
