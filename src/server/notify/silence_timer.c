#include "config.h"

#include "server/notify/silence_timer.h"

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/log.h"
#include "server/state/core.h"
#include "config/estate.h"
#include "store/findings/silence_scope.h"

/* Wake up regularly: the clock can jump, and a silence ends early if its finding recovers. */
#define LONGEST_WAIT_MS 60000

/* The timer is freed with the event loop. */
CORE_PART(timer_of, struct loop_timer *, NULL)

static void on_due(void *arg)
{
	struct server_core *core = arg;

	*timer_of(core) = NULL;
	planned_enforce(core);
}

void planned_enforce(struct server_core *core)
{
	int64_t now = clock_wall(core->clock), due = now + LONGEST_WAIT_MS, opens = 0, ends = 0;
	struct silence *list = NULL;
	struct err e;
	size_t n = 0;

	if (core->estate)
		list = exceptions_in_force(&core->estate->exceptions, now, &n, &opens);
	if (store_revive_silences(core->store, &e) || store_put_planned(core->store, list, n, &e))
		log_line(core->log, LOG_LEVEL_ERROR, "cannot start silences: %s", e.msg);
	if (store_expire_silences(core->store, &ends, &e))
		log_line(core->log, LOG_LEVEL_ERROR, "cannot end silences: %s", e.msg);
	silences_free(list, n);
	if (opens > now && opens < due)
		due = opens;
	if (ends > now && ends < due)
		due = ends;
	loop_timer_del(*timer_of(core));
	*timer_of(core) = loop_timer_add(core->loop, due - now, on_due, core);
}
