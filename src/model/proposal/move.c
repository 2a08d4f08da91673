#include "config.h"

#include "model/proposal/move.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "model/application.h"
#include "model/finding/values.h"

const struct step *move_step(const struct proposal *p, const char *verb, const char *directory)
{
	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++)
		if (step_is(s, TYPE_COMPOSE) && str_eq(s->verb, verb) &&
			str_eq(s->object, directory))
			return s;
	return nullptr;
}

static bool may_be_host(
	const struct fleet *f, const char *address, const char *host, bool has_own_backend)
{
	for (const struct host *h = f->hosts; h < f->hosts + f->host_count; h++)
		if (str_eq(h->address, address) || str_eq(h->name, address))
			return str_eq(h->name, host);
	return !has_own_backend && !str_eq(address, "localhost");
}

char *route_upstream_on(
	const char *values, const struct fleet *f, const char *host, const struct strs *ports)
{
	struct value v = values_find(values, VALUE_UPSTREAM);
	CLEANUP_FREE char *list = xstrndup(v.len ? v.text : "", v.len);
	CLEANUP(strs_finish) struct strs upstreams = {};
	bool has_own_backend = values_find(values, VALUE_PROXY).len;

	strs_split(&upstreams, list, ',');
	for (size_t i = 0; i < upstreams.n; i++) {
		const char *upstream = upstreams.v[i], *colon = strrchr(upstream, ':');
		CLEANUP_FREE char *address =
			colon ? xstrndup(upstream, (size_t)(colon - upstream)) : nullptr;

		for (size_t k = 0; colon && k < ports->n; k++)
			if (strtol(colon + 1, nullptr, 10) == strtol(ports->v[k], nullptr, 10) &&
				may_be_host(f, address, host, has_own_backend))
				return xstrdup(upstream);
	}
	return nullptr;
}

bool route_is_edited(const struct proposal *p, const struct target *targets, const char *proxy_host,
	const char *site, const char *upstream)
{
	for (size_t i = 0; i < p->step_count; i++) {
		const char *before = targets[i].content, *after = p->steps[i].content;

		if (str_eq(p->steps[i].host, proxy_host) && before && after &&
			strstr(after, site) && strstr(before, upstream) && !strstr(after, upstream))
			return true;
	}
	return false;
}

bool move_breaks_route(const struct proposal *p, const struct fleet *f, const char *values)
{
	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++) {
		const struct step *receive = move_step(p, "receive", s->object);
		CLEANUP(strs_finish) struct strs ports = {};
		CLEANUP_FREE char *upstream = nullptr;

		if (!receive || s != move_step(p, "leave", s->object))
			continue;
		strs_split(&ports, strmap_get(&receive->params, "ports"), ',');
		if ((upstream = route_upstream_on(values, f, s->host, &ports)))
			return true;
	}
	return false;
}
