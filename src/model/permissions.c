#include "config.h"

#include "model/permissions.h"

#include "base/buf.h"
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

static void roles_text(struct buf *out, unsigned bits)
{
	static const char *const plural[ROLE_COUNT] = {
		[ROLE_NONE] = "nobody",
		[ROLE_VIEWER] = "viewers",
		[ROLE_AGENT] = "agents",
		[ROLE_OPERATOR] = "operators",
	};

	for (int r = 0; r < ROLE_COUNT; r++)
		if (bits & (1u << r))
			buf_addf(out, "%s%s", out->len ? " and " : "", plural[r]);
}

int request_authorize(enum request r, enum role role, struct err *e)
{
	CLEANUP(buf_finish) struct buf who = {0};

	if (request_allowed(r, role))
		return 0;
	roles_text(&who, request_table[r].roles);
	return err_set(e, ERR_REFUSED, "the role %s may not send `%s`: that is for %s",
		role_name(role), request_table[r].name, buf_str(&who));
}

bool request_is(enum request r, unsigned flags)
{
	return request_table[r].flags & flags;
}
