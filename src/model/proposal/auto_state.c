#include "config.h"

#include "model/proposal/auto_state.h"

#include "base/strs.h"

static const char *const names[AUTO_STATE_COUNT] = {
	[AUTO_STATE_INELIGIBLE] = "ineligible",
	[AUTO_STATE_OFFERED] = "offered",
	[AUTO_STATE_ACTIVE] = "active",
	[AUTO_STATE_STOPPED] = "stopped",
};

const char *auto_state_name(enum auto_state s)
{
	return names[s];
}

enum auto_state auto_state_parse(const char *name)
{
	for (enum auto_state s = 0; s < AUTO_STATE_COUNT; s++)
		if (str_eq(names[s], name))
			return s;
	return AUTO_STATE_INELIGIBLE;
}
