#include "config.h"

#include "model/fleet/column.h"

#include <stdlib.h>

#include "base/names.h"

static const char *const units[UNIT_COUNT] = {
	[UNIT_TEXT] = "text",
	[UNIT_NUMBER] = "count",
	[UNIT_BYTES] = "bytes",
	[UNIT_RATIO] = "ratio",
	[UNIT_SECONDS] = "seconds",
	[UNIT_CELSIUS] = "celsius",
	[UNIT_TIME] = "time",
	[UNIT_DEADLINE] = "deadline",
	[UNIT_DAYS] = "days",
};
NAMES_DEFINE(column_unit, units)

void columns_finish(struct columns *c)
{
	for (size_t i = 0; i < c->n; i++) {
		free(c->v[i].view);
		free(c->v[i].name);
		free(c->v[i].help);
	}
	free(c->v);
	*c = (struct columns){0};
}
