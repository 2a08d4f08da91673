#include "config.h"

#include "rpc/request.h"

#include "base/names.h"
#include "base/strs.h"

const struct request_row request_table[REQUEST_COUNT] = {
#define X(id, wire, handler, who, how) [REQUEST_##id] = {.name = wire, .roles = who, .flags = how},
	REQUESTS(X)
#undef X
};

static const char *const roles[ROLE_COUNT] = {
	[ROLE_NONE] = "none",
	[ROLE_VIEWER] = "viewer",
	[ROLE_AGENT] = "agent",
	[ROLE_OPERATOR] = "operator",
};
NAMES_DEFINE(role, roles)

enum request request_parse(const char *name)
{
	for (int i = 0; name && i < REQUEST_COUNT; i++)
		if (str_eq(request_table[i].name, name))
			return (enum request)i;
	return REQUEST_COUNT;
}

bool request_allowed(enum request r, enum role role)
{
	if ((int)r < 0 || r >= REQUEST_COUNT || role <= ROLE_NONE || role >= ROLE_COUNT)
		return false;
	return request_table[r].roles & 1u << role;
}

bool request_is(enum request r, unsigned flags)
{
	return request_table[r].flags & flags;
}
