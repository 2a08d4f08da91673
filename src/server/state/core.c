#include "config.h"

#include "server/state/core.h"

#include <stddef.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "base/codec/redact/redact.h"
#include "config/estate.h"

struct core_state {
	const struct core_part *part;
	void *state;
	struct core_state *next;
};

void *core_part(const struct server_core *shared, const struct core_part *part)
{
	struct server_core *core = (struct server_core *)(uintptr_t)shared;
	struct core_state *s = core->parts;

	while (s && s->part != part)
		s = s->next;
	if (!s) {
		s = xmalloc(sizeof *s);
		*s = (struct core_state){part, xcalloc(1, part->size), core->parts};
		core->parts = s;
	}
	return s->state;
}

void core_free_parts(struct server_core *core)
{
	/* Finish all modules before freeing any, because they may use each other's state. */
	for (struct core_state *s = core->parts; s; s = s->next)
		if (s->part->finish)
			s->part->finish(s->state);
	while (core->parts) {
		CLEANUP_FREE struct core_state *s = core->parts;

		core->parts = s->next;
		free(s->state);
	}
}

static void free_retired(struct server_core *core)
{
	if (core->holds || core->borrows)
		return;
	for (size_t i = 0; i < core->retired_count; i++)
		estate_free(core->retired[i]);
	core->retired_count = 0;
}

void core_hold(struct server_core *core)
{
	core->holds++;
	core->holds_taken++;
}

void core_release(struct server_core *core)
{
	core->holds--;
	free_retired(core);
}

int core_check_idle(const struct server_core *core, struct err *e)
{
	if (core->holds)
		return err_set(e, ERR_BUSY, "a change is being applied; try again when it is done");
	return 0;
}

int core_check_fleet(const struct server_core *core, struct err *e)
{
	if (!core->estate)
		return err_set(e, ERR_CONFLICT,
			"no accepted fleet.yml is in force: `opsdeck repo validate` says why");
	return 0;
}

bool core_must_stay(const struct server_core *core)
{
	return core->has_queue || clock_wall(core->clock) < core->stay_until_ms;
}

void core_stop(struct server_core *core)
{
	core->stopping = true;
	if (!core->holds)
		loop_stop(core->loop);
}

void core_borrow(struct server_core *core)
{
	core->borrows++;
}

void core_return(struct server_core *core)
{
	core->borrows--;
	free_retired(core);
}

void core_retire(struct server_core *core, struct estate *old)
{
	if (!old)
		return;
	*ARR_ADD(core->retired, core->retired_count, core->retired_cap) = old;
	free_retired(core);
}

struct redact core_redact(const struct server_core *core)
{
	return (struct redact){.key = core->estate_key, .key_len = sizeof core->estate_key};
}
