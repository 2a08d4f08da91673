/* Add a Compose project: ask for its name, and choose its host and directory. */
#include "config.h"

#include <string.h>

#include "base/codec/doc.h"
#include "base/file.h"
#include "base/mem.h"
#include "ui/app/menu.h"
#include "ui/change/application.h"

#define FIRST_CHARACTERS "abcdefghijklmnopqrstuvwxyz0123456789" /* of a project's name */
#define NEW_FILE                                                                                   \
	"# Paste the Compose file here, and leave the editor. You then review it.\n"               \
	"# In place of a password, write [secret:NAME]. The host generates it.\n"

/* Return the directory that has the most projects of the host, or else /srv. Caller frees. */
static char *usual_parent(const struct applications *all)
{
	CLEANUP(strs_finish) struct strs parents = {0};
	const char *best = "/srv";

	for (size_t i = 0; i < all->n; i++) {
		CLEANUP_FREE char *directory = application_directory(&all->v[i]);

		if (directory)
			strs_take(&parents, path_dir(directory));
	}
	strs_sort(&parents);
	for (size_t i = 0, end = 0, most = 0; i < parents.n; i = end) {
		while (end < parents.n && str_eq(parents.v[end], parents.v[i]))
			end++;
		if (end - i > most) {
			most = end - i;
			best = parents.v[i];
		}
	}
	return xstrdup(best);
}

static void add_project(struct app *a, const char *host, const char *directory)
{
	CLEANUP_FREE char *path = path_join(directory, "compose.yaml");
	struct doc *proposal = application_proposal(
		xasprintf("add %.100s on %s", path_base(directory), host), COMPOSE_CHECK);
	struct doc *made = application_step(proposal, host, "path", directory, "directory"),
		   *file = application_step(proposal, host, "file", path, NULL);

	/* Only there, since a boundary line for /srv need not allow an owner. */
	if (str_starts(directory, "/home/") && strchr(directory + strlen("/home/"), '/')) {
		doc_set_str(made, "owner", "@home");
		doc_set_str(file, "owner", "@home");
	}
	application_step(proposal, host, "compose", directory, "up");
	deploy_open(a, proposal, NEW_FILE);
}

static void on_name(struct app *a, const char *selected_host, const char *typed)
{
	const char *colon = strchr(typed, ':'), *place = colon ? colon + 1 : typed;
	CLEANUP_FREE char *host =
		colon ? xstrndup(typed, (size_t)(colon - typed)) : xstrdup(selected_host);
	CLEANUP(applications_finish) struct applications all = {0};
	CLEANUP_FREE char *parent = NULL, *directory = NULL;
	const char *name;

	applications_of(&all, a->snap, snapshot_host(a->snap, host));
	parent = usual_parent(&all);
	directory = *place == '/' ? xstrdup(place) : path_join(parent, place);
	while (strlen(directory) > 1 && str_ends(directory, "/"))
		directory[strlen(directory) - 1] = '\0';
	name = path_base(directory);
	if (!snapshot_finding(a->snap, host, COMPOSE_CHECK))
		app_error(a,
			"add: %.64s is not a host with Docker Compose; install that, and enrol it",
			host);
	else if (!*place || !strspn(name, FIRST_CHARACTERS) ||
		 name[strspn(name, FIRST_CHARACTERS "_-")])
		app_error(a, "add: a name has only small letters, digits, _ and -");
	else if (application_named(&all, name))
		app_error(a, "add: %s has %s already; press e on it to edit it", host, name);
	else
		add_project(a, host, directory);
}

/* The selected host if it has Compose, or else the first that has; or NULL. */
static const char *host_for_add(const struct call *c)
{
	const struct snapshot *s = c->app->snap;

	if (c->subject.host && snapshot_finding(s, c->subject.host, COMPOSE_CHECK))
		return c->subject.host;
	for (size_t i = 0; i < s->host_count; i++)
		if (snapshot_finding(s, s->hosts[i].name, COMPOSE_CHECK))
			return s->hosts[i].name;
	return NULL;
}

static void ask_name(const struct call *c)
{
	CLEANUP_FREE char *title = xasprintf("Add a Compose project on %s", host_for_add(c));

	menu_ask(c->app, title, "its name, or [HOST:]DIRECTORY:", host_for_add(c), on_name);
}

static bool can_add(const struct call *c)
{
	return host_for_add(c);
}

const struct handler do_add = {
	.run = ask_name,
	.offered = can_add,
	.refusal =
		"add: no host has the check compose; install Docker Compose on one, and enrol it",
};
