/* The steps that take a Compose project to another host, and the routes that they leave behind. */
#ifndef OPSDECK_MODEL_PROPOSAL_MOVE_H
#define OPSDECK_MODEL_PROPOSAL_MOVE_H

#include "model/proposal/proposal.h"
#include "model/proposal/target.h"

/* The hidden value of a site that lists where its proxy sends it, as "ADDRESS:PORT,...". */
#define VALUE_UPSTREAM "upstream"

/* Return the plan's compose step with this verb and directory, or NULL. */
const struct step *move_step(const struct proposal *p, const char *verb, const char *directory);
/*
 * If the site with these values is passed on to one of the ports on `host`, return that upstream.
 * Caller frees. Each port begins with its number. A host can have addresses that fleet.yml does not
 * name, so an unknown one counts, unless the site's backend runs beside its proxy.
 */
char *route_upstream_on(
	const char *values, const struct fleet *f, const char *host, const struct strs *ports);
/* True if the plan takes this upstream out of a file that has the site's name. */
bool route_is_edited(const struct proposal *p, const struct target *targets, const char *proxy_host,
	const char *site, const char *upstream);
/* True if the plan moves away what such a site is passed on to. */
bool move_breaks_route(const struct proposal *p, const struct fleet *f, const char *values);

#endif
