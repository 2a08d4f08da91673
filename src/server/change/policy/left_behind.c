/* Say in the review of a move or a recovery what still points at the project's old host. */
#include "config.h"

#include <string.h>

#include "base/mem.h"
#include "config/proposal/normalize_step.h"
#include "config/proposal/review.h"
#include "model/application.h"
#include "model/proposal/move.h"
#include "server/change/policy/internal.h"

constexpr size_t NAMES_MAX = 6;

struct left_behind {
	struct strs names, routes, ports, repositories;
};

static void left_behind_finish(struct left_behind *l)
{
	strs_finish(&l->names);
	strs_finish(&l->routes);
	strs_finish(&l->ports);
	strs_finish(&l->repositories);
}

static void add_site(struct strs *names, const char *url)
{
	const char *name = strstr(url, "://") + strlen("://");
	CLEANUP_FREE char *bare = xstrndup(name, strcspn(name, "/:"));

	if (!str_eq(bare, "localhost"))
		strs_add_once(names, bare);
}

static void add_parts(struct left_behind *l, const struct application *a)
{
	for (const struct application_part *p = a->parts; p < a->parts + a->part_count; p++) {
		struct value repository = part_value(p, "repository");
		CLEANUP_FREE char *text =
			repository.len ? xstrndup(repository.text, repository.len) : nullptr;

		if (p->type == PART_SITE || p->type == PART_ROUTED)
			add_site(&l->names, p->item->name);
		else if (p->type == PART_PORT && strchr(p->item->name, ':') &&
			 !str_ends(p->item->name, "/inside"))
			strs_add_once(&l->ports, strrchr(p->item->name, ':') + 1);
		else if (p->type == PART_DATA && text)
			strs_add_once(&l->repositories, text);
	}
}

static void add_routes(struct left_behind *l, const struct decide_input *in, const char *old)
{
	for (const struct snap_host *h = in->snap->hosts;
		h < in->snap->hosts + in->snap->host_count; h++) {
		const struct finding *f = snapshot_finding(in->snap, h->name, SERVICES_CHECK);

		for (size_t i = 0; f && !str_eq(h->name, old) && i < f->item_count; i++)
			if (route_leads_to(f->items[i].values, in->fleet, old, &l->ports))
				strs_addf(&l->routes, "%s on %s", f->items[i].name, h->name);
	}
}

static void add_line(struct review *out, const char *before, const struct strs *names,
	const char *after, const char *host)
{
	CLEANUP_FREE char *list = strs_join_first(names, NAMES_MAX);

	if (!names->n)
		return;
	review_add_risk(out, FINDING_WARN, "%s %s %s %s", before, list, after, host);
	review_last(out)->live = true;
}

static void add_project(struct review *out, const struct decide_input *in, const char *directory,
	const char *old, const char *new)
{
	CLEANUP(applications_finish) struct applications all = {};
	CLEANUP(left_behind_finish) struct left_behind l = {};

	applications_of(&all, in->snap, snapshot_host(in->snap, old));
	for (size_t i = 0; i < all.n; i++) {
		CLEANUP_FREE char *own = application_directory(&all.v[i]);

		if (str_eq(own, directory))
			add_parts(&l, &all.v[i]);
	}
	add_routes(&l, in, old);
	add_line(out, "DNS and the proxy for", &l.names, "are not changed: point them at", new);
	add_line(out, "the route of", &l.routes, "is down until you point it at", new);
	add_line(out, "clients of the port", &l.ports, "must connect to", new);
	add_line(out, "the backup job for", &l.repositories,
		"stays behind: add the project to one on", new);
}

void add_left_behind(struct review *out, const struct decide_input *in)
{
	const struct proposal *p = in->p;

	for (const struct step *s = p->steps; in->snap && s < p->steps + p->step_count; s++) {
		const struct step *start = move_step(p, "start", s->object);
		CLEANUP_FREE char *directory = xstrdup(s->object);

		step_decode_blanks(directory);
		if (start && s == move_step(p, "leave", s->object))
			add_project(out, in, directory, s->host, start->host);
		else if (step_is(s, TYPE_BACKUP) && strmap_get(&s->params, "from"))
			add_project(out, in, directory, strmap_get(&s->params, "from"), s->host);
	}
}
