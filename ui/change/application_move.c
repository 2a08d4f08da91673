/* Offer to move a Compose project to another host, or to recover it from its backups. */
#include "config.h"

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/mem.h"
#include "ui/app/menu.h"
#include "ui/change/application.h"
#include "ui/change/change.h"

/* Until it has a host under this key, a choice opens the menu of hosts. */
#define TO "to"

static bool can_take(const struct snapshot *s, const struct snap_host *h, const char *from)
{
	return !h->down && !str_eq(h->name, from) && snapshot_finding(s, h->name, COMPOSE_CHECK);
}

static void offer(struct app *a, const char *keys, const char *label, const char *help,
	const struct doc *step)
{
	CLEANUP_FREE char *json = json_text(step);

	menu_add(a, keys, label, help, json);
}

/* Caller frees. */
static struct doc *short_step(
	const char *key, const char *project, const char *host, const char *to)
{
	struct doc *step = doc_new_map();

	doc_set_str(step, key, project);
	doc_set_str(step, "host", host);
	doc_set_str(step, TO, to);
	return step;
}

bool application_can_recover_all(const struct snapshot *s, const struct snap_host *h)
{
	CLEANUP(applications_finish) struct applications all = {};

	applications_of(&all, s, h && h->down ? h : nullptr);
	for (size_t i = 0; i < all.n; i++)
		if (application_part(&all.v[i], PART_PROJECT) && !all.v[i].moved_to)
			return true;
	return false;
}

void application_offer_recover_all(struct app *a, const struct snap_host *h)
{
	CLEANUP(doc_freep) struct doc *step = short_step("recover", "all", h->name, nullptr);
	CLEANUP_FREE char *help = xasprintf("all projects of %s, on another host", h->name);

	if (application_can_recover_all(a->snap, h))
		offer(a, "a", "recover all", help, step);
}

void application_offer_move(struct app *app, const struct application *a, const char *directory)
{
	const char *host = a->host->name;
	CLEANUP(doc_freep) struct doc *move = short_step("move", directory, host, nullptr);
	CLEANUP(doc_freep)
	struct doc *recover =
		short_step("recover", directory, host, a->host->down ? nullptr : host);
	CLEANUP_FREE char *of_move = xasprintf("%s with its data, to another host", a->name);
	CLEANUP_FREE char *of_recover = xasprintf("%s from its last backup, %s", a->name,
		a->host->down ? "on another host" : "in place");

	if (!a->host->down)
		offer(app, "m", "move", of_move, move);
	if (!a->moved_to)
		offer(app, "c", "recover", of_recover, recover);
	application_offer_recover_all(app, a->host);
}

static void on_host(struct app *a, const char *value, const char *)
{
	change_propose(a, json_parse(value));
}

bool application_choose_host(struct app *a, const struct doc *choice)
{
	CLEANUP(doc_freep) struct doc *step = nullptr;
	const char *from = doc_get_str(choice, "host", "");

	if (!doc_get(choice, TO) || doc_get_str(choice, TO, nullptr))
		return false;
	step = doc_copy(choice);
	menu_begin(a, doc_get(step, "move") ? "Move to" : "Recover on", on_host);
	for (size_t i = 0; i < a->snap->host_count; i++) {
		const struct snap_host *h = &a->snap->hosts[i];

		doc_set_str(step, TO, h->name);
		if (can_take(a->snap, h, from))
			offer(a, "123456789abcdefghijklmnoprstuvwxyz", h->name,
				str_eq(h->address, h->name) ? "" : h->address, step);
	}
	if (!menu_is_open(a))
		app_error(a, "no other host has the check compose: install Docker Compose on one, "
			     "and enrol it");
	return true;
}
