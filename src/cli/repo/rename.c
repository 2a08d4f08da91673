#include "config.h"

#include "cli/repo/rename.h"

#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/codec/redact/private_files.h"
#include "cli/repo/clone.h"
#include "config/load.h"
#include "base/codec/yaml.h"
#include "config/estate.h"
#include "config/fleet/edit.h"
#include "config/runner/boundary.h"

#define DIR_MAX 10000 /* maximum number of entries read from memory/ */

static const struct host *find_host(const struct clone *c, const char *name, struct err *e)
{
	const struct host *h = fleet_host(c->accepted->fleet, name);

	if (!h)
		err_set(e, ERR_MISSING, "there is no host %.64s in fleet.yml", name);
	return h;
}

/* List the files of the ops repo in which host names can occur. */
static int list_files(struct strs *out, const struct clone *c, struct err *e)
{
	CLEANUP(strs_finish) struct strs notes = {0};

	strs_split(out, "fleet.yml policy.yml notify.yml " EXCEPTIONS_FILE, ' ');
	strs_merge(out, &c->accepted->outdated);
	if (repo_names(c->repo, c->head.tip, "memory", DIR_MAX, &notes, e))
		return -1;
	for (size_t i = 0; i < notes.n; i++)
		if (str_ends(notes.v[i], ".md"))
			strs_addf(out, "memory/%s", notes.v[i]);
	return 0;
}

/*
 * Append a file's text with the host renamed, or removed if `to` is NULL. In a Markdown note, only
 * valid front matter is changed.
 */
static int change_text(struct buf *out, const char *path, const char *text, const char *from,
	const char *to, struct err *e)
{
	const char *end = str_starts(text, "---\n") ? strstr(text, "\n---") : NULL;
	size_t head = end ? (size_t)(end - text) + 1 : 0;

	if (!str_ends(path, ".md"))
		return fleet_edit_rename(out, text, strlen(text), path, from, to, e);
	if (!to || !head || fleet_edit_rename(out, text, head, path, from, to, e)) {
		buf_reset(out);
		head = 0;
	}
	buf_adds(out, text + head);
	return 0;
}

static int change_files(struct clone_commit *out, const struct clone *c, const char *from,
	const char *to, struct err *e)
{
	CLEANUP(strs_finish) struct strs paths = {0};

	if (list_files(&paths, c, e))
		return -1;
	for (size_t i = 0; i < paths.n; i++) {
		CLEANUP(buf_finish) struct buf old = {0}, new = {0};

		if (repo_read(c->repo, c->head.tip, paths.v[i], REPO_TEXT_MAX, &old, NULL))
			continue;
		if (change_text(&new, paths.v[i], buf_str(&old), from, to, e))
			return -1;
		if (!str_eq(buf_str(&old), buf_str(&new)))
			strmap_set(&out->files, paths.v[i], buf_str(&new));
	}
	return 0;
}

static void add_moves(struct clone_commit *out, const char *from, const char *to)
{
	static const char *const directories[] = {"refs/", BOUNDARY_DIR};

	for (size_t i = 0; i < sizeof directories / sizeof *directories; i++) {
		CLEANUP_FREE char *old = xasprintf("%s%s", directories[i], from),
				  *new = to ? xasprintf("%s%s", directories[i], to) : xstrdup("");

		strmap_set(&out->moves, old, new);
	}
}

static int add_former_name(
	struct clone_commit *out, const struct host *h, const char *to, struct err *e)
{
	const char *old = strmap_get(&out->files, "fleet.yml");
	CLEANUP(doc_freep) struct doc *changes = doc_new_map();
	struct doc *entry = doc_new_map(), *names = doc_new_list();
	CLEANUP(buf_finish) struct buf text = {0};

	for (size_t i = 0; i < h->formerly.n; i++)
		if (!str_eq(h->formerly.v[i], to))
			doc_push_str(names, h->formerly.v[i]);
	doc_push_str(names, h->name);
	doc_set(entry, "formerly", names);
	doc_set(changes, to, entry);
	if (fleet_edit(&text, old, strlen(old), "fleet.yml", changes, e))
		return -1;
	strmap_set(&out->files, "fleet.yml", buf_str(&text));
	return 0;
}

int clone_plan_rename(struct clone_commit *out, const struct clone *c, const char *from,
	const char *to, struct err *e)
{
	const struct host *h = find_host(c, from, e);

	*out = (struct clone_commit){.title = xasprintf(HOST_RENAME_SUBJECT, from, to)};
	if (!h)
		return -1;
	if (!name_is_valid(to))
		return err_set(e, ERR_INPUT, "the new host name \"%.64s\" is not " NAME_WANT, to);
	if (yaml_plain_type(to, strlen(to)) != DOC_STRING)
		return err_set(
			e, ERR_INPUT, "YAML does not read %s as a name: choose another one", to);
	if (fleet_host(c->accepted->fleet, to) || fleet_has_group(c->accepted->fleet, to))
		return err_set(
			e, ERR_INPUT, "%s is a host or a group already: choose another name", to);
	add_moves(out, from, to);
	if (change_files(out, c, from, to, e) || add_former_name(out, h, to, e))
		return -1;
	return clone_check_commit(c, out, e);
}

/*
 * Return the node that can watch a cluster's files in place of `leaving`, or NULL. Every node
 * watches the cluster's keys, and one node of each cluster watches corosync.conf. With several
 * clusters, the fleet does not tell which node belongs to which.
 */
static const struct host *find_next_node(const struct fleet *f, const struct host *leaving)
{
	const struct host *next = NULL;

	for (const struct host *h = f->hosts; h && h < f->hosts + f->host_count; h++) {
		if (h == leaving)
			continue;
		if (watch_covers(&h->watch, COROSYNC_CONF))
			return NULL;
		if (!next && watch_covers(&h->watch, CLUSTER_KEYS))
			next = h;
	}
	return next;
}

/* Pass on the watch of a cluster's files, and say so in `note`. */
static void hand_over_cluster(
	struct clone_commit *out, struct buf *note, const struct clone *c, const struct host *h)
{
	const struct host *next = find_next_node(c->accepted->fleet, h);
	CLEANUP(buf_finish) struct buf old = {0};
	CLEANUP_FREE char *path = NULL;

	if (!watch_covers(&h->watch, COROSYNC_CONF))
		return;
	if (!next) {
		buf_addf(note,
			"%s watches " CLUSTER_DIR
			". If its cluster has other nodes, give one of them "
			"these entries of `watch`.\n",
			h->name);
		return;
	}
	path = xasprintf("refs/%s/" WATCH_LIST, next->name);
	if (!repo_read(c->repo, c->head.tip, path, REPO_TEXT_MAX, &old, NULL))
		strmap_set(&out->files, path, buf_str(&old));
	for (size_t i = 0; i < h->watch.n; i++) {
		CLEANUP(buf_finish) struct buf list = {0};

		if (!str_starts(h->watch.v[i], CLUSTER_DIR) ||
			strs_has(&next->watch, h->watch.v[i]))
			continue;
		watch_list_change(&list, strmap_get(&out->files, path), h->watch.v[i], true);
		strmap_set(&out->files, path, buf_str(&list));
	}
	buf_addf(note,
		"%s takes over the watch of " CLUSTER_DIR ". Its files will show as drift: "
		"adopt them.\n",
		next->name);
}

int clone_plan_removal(struct clone_commit *out, struct buf *note, const struct clone *c,
	const char *host, struct err *e)
{
	const struct fleet *f = c->accepted->fleet;

	*out = (struct clone_commit){.title = xasprintf("fleet: remove %s", host)};
	if (!find_host(c, host, e))
		return -1;
	if (f->host_count == 1)
		return err_set(e, ERR_CONFLICT,
			"%s is the only host: enrol another one first, or see \"Retire a bastion\" "
			"in the guide",
			host);
	for (const struct host *h = f->hosts; h && h < f->hosts + f->host_count; h++)
		for (size_t i = 0; i < h->hop_count; i++)
			if (str_eq(h->hops[i].name, host))
				return err_set(e, ERR_CONFLICT,
					"%s is reached through %s: remove the former first, or "
					"give it another jump host",
					h->name, host);
	add_moves(out, host, NULL);
	hand_over_cluster(out, note, c, fleet_host(f, host));
	return change_files(out, c, host, NULL, e) ? -1 : clone_check_commit(c, out, e);
}
