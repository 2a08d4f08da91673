/* Say in the review of a move or a recovery what still points at the project's old host. */
#include "config.h"

#include <string.h>

#include "base/file.h"
#include "base/groups.h"
#include "base/mem.h"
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

static char *name_of_site(const char *url)
{
	const char *scheme_end = strstr(url, "://");
	const char *name = scheme_end ? scheme_end + strlen("://") : url;

	return xstrndup(name, strcspn(name, "/:"));
}

static void add_site(struct strs *names, const char *url)
{
	CLEANUP_FREE char *bare = name_of_site(url);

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

		for (size_t i = 0; f && !str_eq(h->name, old) && i < f->item_count; i++) {
			CLEANUP_FREE char *site = name_of_site(f->items[i].name);
			CLEANUP_FREE char *upstream =
				route_upstream_on(f->items[i].values, in->fleet, old, &l->ports);

			if (upstream &&
				!route_is_edited(in->p, in->targets, h->name, site, upstream))
				strs_addf(&l->routes, "%s on %s", f->items[i].name, h->name);
		}
	}
}

/* Projects that have the same thing left to do share a line. */
static void add_line(struct groups *out, const char *project, const char *before,
	const struct strs *names, const char *after, const char *host)
{
	CLEANUP_FREE char *list = strs_join_first(names, NAMES_MAX);
	CLEANUP_FREE char *text = xasprintf("%s %s %s %s", before, list, after, host);

	if (names->n)
		groups_add(out, text, project);
}

static void add_project(struct groups *out, const struct decide_input *in, const char *directory,
	const char *old, const char *new)
{
	CLEANUP(applications_finish) struct applications all = {};
	CLEANUP(left_behind_finish) struct left_behind l = {};
	const char *name = path_base(directory);
	CLEANUP_FREE char *unknown =
		xasprintf("any route or DNS name that leads to %s must be pointed at %s", old, new);

	applications_of(&all, in->snap, snapshot_host(in->snap, old));
	for (size_t i = 0; i < all.n; i++) {
		CLEANUP_FREE char *own = application_directory(&all.v[i]);

		if (str_eq(own, directory)) {
			name = all.v[i].name;
			add_parts(&l, &all.v[i]);
		}
	}
	add_routes(&l, in, old);
	add_line(out, name, "DNS and the proxy for", &l.names, "are not changed: point them at",
		new);
	add_line(out, name, "the route of", &l.routes, "is down until you point it at", new);
	add_line(out, name, "clients of the port", &l.ports, "must connect to", new);
	if (!l.names.n && !l.routes.n && !l.ports.n)
		groups_add(out, unknown, name);
	if (!l.repositories.n)
		strs_add(&l.repositories, "it, if there is one,");
	add_line(
		out, name, "the backup job for", &l.repositories, "stays behind: make one on", new);
}

static void mark_to_do(struct review *out)
{
	review_set_code(out, REVIEW_CODE_TO_DO, nullptr);
	review_last(out)->live = true;
}

void add_left_behind(struct review *out, const struct decide_input *in)
{
	const struct proposal *p = in->p;
	CLEANUP(groups_finish) struct groups lines = {};
	CLEANUP(strs_finish) struct strs chores = {};

	for (size_t i = 0; in->snap && in->targets && i < p->step_count; i++) {
		const struct step *s = &p->steps[i], *leave = move_step(p, "leave", s->object);
		CLEANUP_FREE char *old = nullptr;
		const struct snap_host *h;

		if (s != move_step(p, "start", s->object))
			continue;
		old = leave ? xstrdup(leave->host) : target_value(&in->targets[i], "origin");
		if (!old || !(h = snapshot_host(in->snap, old)))
			continue;
		add_project(&lines, in, s->object, old, s->host);
		strs_addf(&chores, "run `opsdeck host enrol %s`, so that the new files are watched",
			s->host);
		if (h->down)
			strs_addf(&chores, "if %s is gone for good, run `opsdeck host remove %s`",
				old, old);
	}
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP_FREE char *names = strs_join(&lines.names[i], ", ");

		review_add_risk(out, FINDING_WARN, "%s: %s", names, lines.texts.v[i]);
		mark_to_do(out);
	}
	strs_sort(&chores);
	for (size_t i = 0; i < chores.n; i++) {
		if (i && str_eq(chores.v[i], chores.v[i - 1]))
			continue;
		review_add_key(out, "Then", SAFE_TEXT, "%s", chores.v[i]);
		mark_to_do(out);
	}
}
