#include "config.h"

#include "model/application.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"

#define UNIT_SUFFIX ".service"

static char *text_of(const struct finding_item *item, const char *name)
{
	struct value v = values_find(item->values, name);

	return v.len ? xstrndup(v.text, v.len) : NULL;
}

static enum part_type type_of(const struct snap_check *c, const struct finding_item *item)
{
	CLEANUP_FREE char *own_view = text_of(item, VALUE_VIEW);
	const char *view = own_view ? own_view : c ? c->view : NULL;

	if (str_eq(view, "containers") && values_find(item->values, VALUE_DIRECTORY).len)
		return PART_PROJECT;
	if (str_eq(view, "containers") && values_find(item->values, VALUE_ID).len)
		return PART_CONTAINER;
	if (str_eq(view, "services"))
		return strstr(item->name, "://") ? PART_SITE : PART_PORT;
	return str_eq(view, "units")	 ? PART_UNIT
	       : str_eq(view, "certs")	 ? PART_CERTIFICATE
	       : str_eq(view, "backups") ? PART_DATA
	       : str_eq(view, "updates") ? PART_UPDATE
					 : PART_OTHER;
}

/* ---- finding the applications ---- */

static struct application *find(const struct applications *all, const char *name)
{
	for (size_t i = 0; i < all->n; i++)
		if (str_eq(all->v[i].name, name))
			return &all->v[i];
	return NULL;
}

static struct application *find_member(const struct applications *all, const char *name)
{
	for (size_t i = 0; name && i < all->n; i++)
		if (strs_has(&all->v[i].members, name))
			return &all->v[i];
	return NULL;
}

static struct application *add_application(
	struct applications *all, const char *name, enum application_type type)
{
	char *unique = xasprintf("%s%s", name, find(all, name) ? " (container)" : "");
	struct application *a = ARR_ADD(all->v, all->n, all->cap);

	*a = (struct application){.name = unique, .type = type};
	return a;
}

/* The container or unit that the part is, or that answers for it; or NULL. Caller frees. */
static char *process_of(const struct application_part *p)
{
	if (p->type == PART_CONTAINER)
		return xstrdup(p->item->name);
	return p->type == PART_SITE || p->type == PART_PORT ? text_of(p->item, VALUE_OWNERS) : NULL;
}

static void add_project(struct applications *all, const struct application_part *p)
{
	CLEANUP_FREE char *container = process_of(p), *name = text_of(p->item, VALUE_PROJECT);
	struct application *a;

	if (!name || (!container && p->type != PART_PROJECT))
		return;
	a = find(all, name);
	if (!a)
		a = add_application(all, name, APPLICATION_PROJECT);
	if (container && !find_member(all, container))
		strs_add(&a->members, container);
}

static void add_single(struct applications *all, const struct application_part *p)
{
	CLEANUP_FREE char *name = process_of(p);

	if (name && !find_member(all, name))
		strs_add(&add_application(all, name,
				 p->type != PART_CONTAINER && str_ends(name, UNIT_SUFFIX)
					 ? APPLICATION_UNIT
					 : APPLICATION_CONTAINER)
				  ->members,
			name);
}

/* ---- giving them their parts ---- */

static bool is_worse(const struct application_part *a, const struct application_part *b)
{
	return finding_state_rank(a->item->state) > finding_state_rank(b->item->state);
}

/* The worse item is shown. Of equal ones, that of the check that runs more often is newer. */
static void add_twin(struct application_part *part, const struct application_part *other)
{
	bool replaces =
		is_worse(other, part) ||
		(!is_worse(part, other) && other->finding->every_ms < part->finding->every_ms);

	if (part->twin_count < PART_TWINS_MAX)
		part->twins[part->twin_count++] = replaces ? part->item : other->item;
	if (replaces) {
		part->item = other->item;
		part->finding = other->finding;
	}
}

static void attach(struct application *a, struct application_part p)
{
	size_t at = 0;

	for (; at < a->part_count && a->parts[at].type <= p.type; at++) {
		struct application_part *old = &a->parts[at];

		if (old->type != p.type || (p.type != PART_CONTAINER && p.type != PART_PROXY) ||
			!str_eq(old->item->name, p.item->name))
			continue;
		if (p.type == PART_CONTAINER)
			add_twin(old, &p);
		return;
	}
	*ARR_ADD(a->parts, a->part_count, a->part_cap) = p;
	memmove(a->parts + at + 1, a->parts + at, (a->part_count - 1 - at) * sizeof p);
	a->parts[at] = p;
}

static bool owns(const struct application *a, const struct strs *owners, const char *project)
{
	for (size_t i = 0; i < a->members.n; i++)
		if (strs_match(owners, a->members.v[i], 0))
			return true;
	return !owners->n && a->type == APPLICATION_PROJECT && str_eq(a->name, project);
}

static void add_part(struct applications *all, const struct application_part *p)
{
	bool is_process = p->type == PART_CONTAINER || p->type == PART_UNIT;
	CLEANUP_FREE char *name = is_process ? xstrdup(p->item->name) : process_of(p);
	CLEANUP_FREE char *list = name ? NULL : text_of(p->item, VALUE_OWNERS);
	CLEANUP_FREE char *project = name ? NULL : text_of(p->item, VALUE_PROJECT);
	CLEANUP(strs_finish) struct strs owners = {0};
	struct application *a = find_member(all, name);

	if (a)
		attach(a, *p);
	strs_split(&owners, list ? list : "", ' ');
	for (size_t i = 0; (list || project) && i < all->n; i++)
		if (owns(&all->v[i], &owners, project))
			attach(&all->v[i], *p);
}

static void link_proxy(struct applications *all, const struct application_part *p)
{
	CLEANUP_FREE char *name = p->type == PART_SITE ? text_of(p->item, VALUE_PROXY) : NULL;
	CLEANUP_FREE char *owner = name ? process_of(p) : NULL;
	struct application *proxy = find_member(all, name), *behind = find_member(all, owner);

	if (!proxy || !behind || proxy == behind)
		return;
	attach(proxy, (struct application_part){
			      .type = PART_ROUTED, .finding = p->finding, .item = p->item});
	for (size_t i = 0; i < proxy->part_count; i++) {
		struct application_part front = proxy->parts[i];

		if ((front.type == PART_CONTAINER || front.type == PART_UNIT) &&
			str_eq(front.item->name, name)) {
			front.type = PART_PROXY;
			attach(behind, front);
		}
	}
}

static void application_finish(struct application *a)
{
	free(a->name);
	free(a->moved_to);
	strs_finish(&a->members);
	free(a->parts);
}

static const struct finding *blind_finding(const struct snapshot *s, const struct snap_host *h)
{
	static const char *const checks[] = {SERVICES_CHECK, "containers"};

	for (size_t i = 0; i < sizeof checks / sizeof *checks; i++) {
		const struct finding *f = snapshot_finding(s, h->name, checks[i]);

		if (f && f->state == FINDING_UNKNOWN && !f->item_count)
			return f;
	}
	return NULL;
}

static int by_name(const void *a, const void *b)
{
	return strverscmp(
		((const struct application *)a)->name, ((const struct application *)b)->name);
}

void applications_of(struct applications *out, const struct snapshot *s, const struct snap_host *h)
{
	static void (*const passes[])(struct applications *, const struct application_part *) = {
		add_project, add_single, add_part, link_proxy};
	CLEANUP_FREE struct application_part *parts = NULL;
	size_t n = 0, cap = 0;

	for (size_t i = 0; h && i < h->finding_count; i++) {
		const struct finding *f = &s->findings[h->first_finding + i];

		for (size_t k = 0; k < f->item_count; k++)
			if (f->items[k].values && f->items[k].name)
				*ARR_ADD(parts, n, cap) = (struct application_part){
					.type = type_of(
						s->check_of[h->first_finding + i], &f->items[k]),
					.finding = f,
					.item = &f->items[k]};
	}
	for (size_t pass = 0; pass < sizeof passes / sizeof *passes; pass++)
		for (size_t i = 0; i < n; i++)
			passes[pass](out, &parts[i]);
	for (size_t i = 0; i < out->n; i++) {
		CLEANUP_FREE char *directory = h->down ? application_directory(&out->v[i]) : NULL;

		out->v[i].host = h;
		out->v[i].moved_to = directory ? snapshot_moved_to(s, h->name, directory) : NULL;
		out->v[i].blind = blind_finding(s, h);
		/* Two checks may disagree about the project of a container. */
		if (!out->v[i].part_count) {
			application_finish(&out->v[i]);
			out->v[i] = out->v[--out->n];
			i--;
		}
	}
	arr_sort(out->v, out->n, sizeof *out->v, by_name);
}

void applications_finish(struct applications *all)
{
	for (size_t i = 0; i < all->n; i++)
		application_finish(&all->v[i]);
	free(all->v);
	*all = (struct applications){0};
}

/* ---- questions ---- */

const struct application *application_named(const struct applications *all, const char *name)
{
	return find(all, name);
}

const struct application *application_with(
	const struct applications *all, const char *check, const char *item)
{
	for (const struct application *a = all->v; a && a < all->v + all->n; a++)
		for (size_t i = 0; i < a->part_count && a->parts[i].type < PART_PROXY; i++)
			if (str_eq(a->parts[i].item->name, item) &&
				(a->parts[i].twin_count ||
					str_eq(a->parts[i].finding->check, check)))
				return a;
	return NULL;
}

const struct application_part *application_part(const struct application *a, enum part_type type)
{
	for (size_t i = 0; i < a->part_count; i++)
		if (a->parts[i].type == type)
			return &a->parts[i];
	return NULL;
}

const struct application_part *application_lead(const struct application *a)
{
	const struct application_part *worst = a->parts;

	for (size_t i = 1; i < a->part_count && a->parts[i].type < PART_PROXY; i++)
		if (is_worse(&a->parts[i], worst))
			worst = &a->parts[i];
	if (finding_state_is_problem(worst->item->state))
		return worst;
	for (enum part_type type = PART_PROJECT; type <= PART_UNIT; type++)
		if (application_part(a, type))
			return application_part(a, type);
	return a->parts;
}

/* Return its first piece of data that is not safely in a backup, or NULL. */
static const struct application_part *find_unsaved(const struct application *a)
{
	for (const struct application_part *p = a->parts; p < a->parts + a->part_count; p++)
		if (p->type == PART_DATA && p->item->state == FINDING_SUGGESTION &&
			part_value(p, "backed_up").len &&
			!value_has_word(part_value(p, "backed_up"), "yes"))
			return p;
	return NULL;
}

enum finding_state application_state(const struct application *a)
{
	enum finding_state state = application_lead(a)->item->state;

	if (a->host->down)
		return a->host->state;
	if (a->blind && !finding_state_is_problem(state))
		return FINDING_UNKNOWN;
	if (state != FINDING_OK && state != FINDING_SUGGESTION)
		return state;
	return find_unsaved(a) ? FINDING_SUGGESTION : FINDING_OK;
}

bool part_only_suffers(const struct application_part *site, const struct application_part *p)
{
	return part_value(site, VALUE_NEEDED).len &&
	       !value_has_word(part_value(site, VALUE_NEEDED), p->item->name);
}

char *application_summary(const struct application *a)
{
	const struct application_part *lead = application_lead(a);
	const struct application_part *unsaved = find_unsaved(a);
	const char *age = lead->finding->expired ? "last seen: " : "";

	if (a->moved_to)
		return xasprintf("runs on %s now", a->moved_to);
	if (a->host->down)
		return xstrdup("its host is down");
	if (a->blind && !finding_state_is_problem(lead->item->state))
		return xasprintf("the check %s has no result", a->blind->check);
	/* A container knows more than a probe does, such as that it ran out of memory. */
	for (size_t i = 0; lead->type == PART_SITE && i < a->part_count; i++)
		if (a->parts[i].type == PART_CONTAINER && !is_worse(lead, &a->parts[i]) &&
			lead->item->state == FINDING_CRIT && !part_only_suffers(lead, &a->parts[i]))
			return xasprintf("%s%s; %s: %s", age, lead->item->text,
				a->parts[i].item->name, a->parts[i].item->text);
	if (lead->item->state != FINDING_OK && lead->item->state != FINDING_SUGGESTION)
		return xasprintf("%s%s%s%s", age, lead->type == PART_SITE ? "" : lead->item->name,
			lead->type == PART_SITE ? "" : ": ", lead->item->text);
	if (unsaved)
		return xasprintf("%s%s: %s", age, unsaved->item->name, unsaved->item->text);
	for (size_t i = 0; i < a->part_count && a->parts[i].type <= PART_PORT; i++)
		if (values_get(a->parts[i].item->values, "ms", &(struct value){0}) ||
			a->parts[i].item->state == FINDING_EXCEPTED)
			return xasprintf("%s%s", age, a->parts[i].item->text);
	return xasprintf(
		"%s%s%s", age, lead->item->text, lead->type > PART_PORT ? "; not probed" : "");
}

char *application_directory(const struct application *a)
{
	const struct application_part *p = application_part(a, PART_PROJECT);

	return p ? text_of(p->item, VALUE_DIRECTORY) : NULL;
}

char *application_env_file(const struct application *a, const char *directory)
{
	const struct application_part *p = a ? application_part(a, PART_PROJECT) : NULL;
	char *named = p ? text_of(p->item, VALUE_ENV_FILE) : NULL;

	return named ? named : xasprintf("%s/.env", directory);
}

struct value part_value(const struct application_part *p, const char *name)
{
	struct value v = values_find(p ? p->item->values : NULL, name);

	for (size_t i = 0; p && i < p->twin_count && value_is_empty(&v); i++)
		v = values_find(p->twins[i]->values, name);
	return v;
}
