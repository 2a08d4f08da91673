#include "config.h"

#include "model/proposal/move.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "model/finding/values.h"

const struct step *move_step(const struct proposal *p, const char *verb, const char *directory)
{
	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++)
		if (step_is(s, TYPE_COMPOSE) && str_eq(s->verb, verb) &&
			str_eq(s->object, directory))
			return s;
	return nullptr;
}

static bool may_be_host(const struct fleet *f, const char *address, const char *host)
{
	for (const struct host *h = f->hosts; h < f->hosts + f->host_count; h++)
		if (str_eq(h->address, address) || str_eq(h->name, address))
			return str_eq(h->name, host);
	return !str_eq(address, "localhost");
}

bool route_leads_to(
	const char *values, const struct fleet *f, const char *host, const struct strs *ports)
{
	struct value v = values_find(values, VALUE_UPSTREAM);
	CLEANUP_FREE char *list = xstrndup(v.len ? v.text : "", v.len);
	CLEANUP(strs_finish) struct strs upstreams = {};

	strs_split(&upstreams, list, ',');
	for (size_t i = 0; i < upstreams.n; i++) {
		char *colon = strrchr(upstreams.v[i], ':');

		if (!colon)
			continue;
		*colon = '\0';
		for (size_t k = 0; k < ports->n; k++)
			if (strtol(colon + 1, nullptr, 10) == strtol(ports->v[k], nullptr, 10) &&
				may_be_host(f, upstreams.v[i], host))
				return true;
	}
	return false;
}

bool move_breaks_route(const struct proposal *p, const struct fleet *f, const char *values)
{
	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++) {
		const struct step *receive = move_step(p, "receive", s->object);
		CLEANUP(strs_finish) struct strs ports = {};

		if (!receive || s != move_step(p, "leave", s->object))
			continue;
		strs_split(&ports, strmap_get(&receive->params, "ports"), ',');
		if (route_leads_to(values, f, s->host, &ports))
			return true;
	}
	return false;
}
