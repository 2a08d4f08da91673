/*
 * Plans to watch the configuration that proxies in containers mount from their host. The check
 * `files` has found it, and says of each path who can read it.
 */
#include "config.h"

#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "cli/enrol/steps.h"
#include "config/runner/boundary.h"

#define MOUNTED_MAX 100 /* maximum paths that a host may suggest */

/* The host is untrusted, so its only wildcard is that for the files with one suffix. */
static bool is_narrow(const char *path)
{
	static const char *const patterns[] = {
		"*.conf", "*.template", "*.yml", "*.yaml", "*.toml", "*.caddy", NULL};
	const char *star = strchr(path, '*');

	return watch_pattern_ok(path) && !strchr(path, '#') &&
	       (!star || (star == path_base(path) && str_in(star, patterns)));
}

/* Let root hash a file that not everybody can read. A boundary of the operator stays as it is. */
static bool allow_hash(const struct enrol *en, struct enrol_host *h, const char *path)
{
	CLEANUP_FREE char *file = xasprintf(BOUNDARY_DIR "%s", h->name);
	CLEANUP_FREE char *line = xasprintf("hash %s", path), *old = NULL;
	CLEANUP(buf_finish) struct buf text = {0};

	if (!h->boundary || !estate_dir_read(en->clone.dir, file, &text, NULL) ||
		boundary_check(line, strlen(line), "", en->clone.accepted->catalogue, NULL))
		return false;
	old = h->boundary;
	h->boundary = xasprintf("%s%s\n", old, line);
	return true;
}

static void keep_private(struct enrol_host *h, const struct strs *watch)
{
	CLEANUP(strs_finish) struct strs files = {0};

	strs_copy(&files, &h->host->secret_files);
	for (size_t i = 0; i < h->found_private.n; i++)
		if (watch_pattern_ok(h->found_private.v[i]) &&
			watch_covers(watch, h->found_private.v[i]))
			strs_add_once(&files, h->found_private.v[i]);
	if (files.n > h->host->secret_files.n)
		doc_set_strs(h->changes, "secret_files", &files);
}

void enrol_watch_mounted(const struct enrol *en, struct enrol_host *h, bool may_add)
{
	const struct strmap *found = &h->found_mounted;
	CLEANUP(strs_finish) struct strs watch = {0};

	doc_strs(&watch, doc_get(h->changes, "watch"));
	for (size_t i = 0; i < found->keys.n && i < MOUNTED_MAX; i++) {
		const char *path = found->keys.v[i], *access = found->values.v[i];
		bool is_open = str_eq(access, "open");
		bool is_writable = !is_open && !str_eq(access, "closed");

		if (!is_narrow(path) || watch_covers(&h->host->watch, path) ||
			watch_covers(&watch, path))
			continue;
		/* Root is not sent to read what a container can write. */
		if (may_add && !is_writable && (is_open || allow_hash(en, h, path))) {
			strs_add(&watch, path);
			doc_set_strs(h->changes, "watch", &watch);
		} else {
			strs_addf(&h->gaps,
				WATCH_CHECK ": a proxy mounts %.200s%s: add it to `watch`%s", path,
				is_writable
					? ", which a container can write and only root could read"
					: "",
				is_open ? "" : ", with a `hash` line in the boundary");
		}
	}
	keep_private(h, &watch);
}
