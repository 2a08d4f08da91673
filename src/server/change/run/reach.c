#include "config.h"

#include "server/change/run/reach.h"

#include "base/file.h"
#include "base/mem.h"
#include "model/application.h"
#include "model/finding/cause.h"

void reach_containers(struct strs *out, const struct change *c, size_t step, const char *services)
{
	CLEANUP(strs_finish) struct strs lines = {0}, wanted = {0};

	strs_split(&wanted, services, ',');
	strs_split(&lines, c->row.binding.targets[step].state, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs words = {0};

		strs_split(&words, lines.v[i], ' ');
		if (words.n > 2 && str_eq(words.v[0], "container") &&
			(!wanted.n || strs_has(&wanted, words.v[1])))
			strs_add(out, words.v[2]);
	}
}

bool reach_brings_up(const struct change *c, const char *host, const char *container)
{
	CLEANUP(strs_finish) struct strs names = {0};

	for (size_t i = 0; i < c->p.step_count; i++) {
		const struct step *s = &c->p.steps[i];

		if (!str_eq(s->host, host) || step_changes_path(s) || step_is(s, "secret"))
			continue;
		if (!step_is(s, TYPE_COMPOSE) && !step_is(s, TYPE_CONTAINER))
			return false;
		if (step_is(s, TYPE_CONTAINER) && !str_eq(s->verb, "stop"))
			strs_add(&names, s->object);
		else if (str_eq(s->verb, "up"))
			reach_containers(&names, c, i, strmap_get(&s->params, "services"));
		else if (!str_eq(s->verb, "stop") && !str_eq(s->verb, "down"))
			return false;
	}
	return strs_has(&names, container);
}

/* ---- the applications that a change leaves alone ---- */

static const struct application *application_of_step(
	const struct applications *all, const struct step *s)
{
	for (size_t i = 0; i < all->n; i++) {
		CLEANUP_FREE char *directory = application_directory(&all->v[i]);

		if (step_is(s, TYPE_COMPOSE) ? str_eq(directory, s->object)
					     : step_is(s, TYPE_CONTAINER) &&
						       strs_has(&all->v[i].members, s->object))
			return &all->v[i];
	}
	return NULL;
}

/* One without pages, such as a database, exists for others, and no check says for which. */
static bool serves_pages(const struct application *a)
{
	for (const struct application_part *p = a->parts; p < a->parts + a->part_count; p++)
		if (p->type == PART_SITE || p->type == PART_ROUTED ||
			(p->type == PART_PORT && str_starts(p->item->text, "HTTP")))
			return true;
	return false;
}

static bool is_behind(const struct application *a, const struct application *proxy)
{
	for (const struct application_part *p = a->parts; p < a->parts + a->part_count; p++)
		if (p->type == PART_PROXY && strs_has(&proxy->members, p->item->name))
			return true;
	return false;
}

/* The state of a step names the containers that it restarts with its own. */
static bool is_named_in(const struct application *a, const char *state)
{
	CLEANUP(strs_finish) struct strs lines = {0}, words = {0};

	strs_split(&lines, state, '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (!str_starts(lines.v[i], "container "))
			strs_split(&words, lines.v[i], ' ');
	for (size_t i = 0; i < a->members.n; i++)
		if (strs_has(&words, a->members.v[i]))
			return true;
	return false;
}

static bool may_disturb(
	const struct change *c, const struct applications *all, const struct application *a)
{
	for (size_t i = 0; i < c->p.step_count; i++) {
		const struct step *s = &c->p.steps[i];
		const struct application *changed = application_of_step(all, s);

		if (!str_eq(s->host, a->host->name) || step_changes_path(s))
			continue;
		if (!changed || changed == a || !serves_pages(changed) || is_behind(a, changed) ||
			is_behind(changed, a) || is_named_in(a, c->row.binding.targets[i].state))
			return true;
	}
	return false;
}

static bool touches_directory(const struct change *c, const struct applications *all,
	const struct application *a, const char *directory)
{
	for (const struct step *s = c->p.steps; s < c->p.steps + c->p.step_count; s++)
		if (str_eq(s->host, a->host->name) &&
			(application_of_step(all, s) == a || path_is_within(s->object, directory) ||
				path_is_within(directory, s->object)))
			return true;
	return false;
}

/* True if each step that can edit a project or its containers says which. A command does not. */
static bool names_its_projects(const struct change *c, const char *host)
{
	static const char *const types[] = {
		TYPE_COMPOSE, TYPE_CONTAINER, TYPE_PACKAGE, TYPE_REBOOT, "image", NULL};

	for (const struct step *s = c->p.steps; s < c->p.steps + c->p.step_count; s++)
		if (str_eq(s->host, host) && !str_in(s->type, types) && !step_changes_path(s))
			return false;
	return true;
}

void reach_bystanders(
	struct strs *out, const struct change *c, const struct snapshot *snap, const char *host)
{
	CLEANUP(applications_finish) struct applications all = {0};

	if (!names_its_projects(c, host))
		return;
	applications_of(&all, snap, snap ? snapshot_host(snap, host) : NULL);
	for (size_t i = 0; i < all.n; i++) {
		const struct application *a = &all.v[i];
		CLEANUP_FREE char *directory = application_directory(a);

		if (directory && touches_directory(c, &all, a, directory))
			continue;
		if (directory)
			strs_addf(out, "%s %s", host, directory);
		if (!strs_has(&c->row.outcome.only_containers, host) || may_disturb(c, &all, a))
			continue;
		if (a->type == APPLICATION_PROJECT)
			strs_addf(out, "%s " OWNER_PROJECT "%s", host, a->name);
		for (size_t k = 0; k < a->members.n; k++)
			strs_addf(out, "%s %s", host, a->members.v[k]);
	}
}
