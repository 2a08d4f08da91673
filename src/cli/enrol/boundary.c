/* The boundary and the watched files with which a host is enrolled. */
#include "config.h"

#include <string.h>

#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/redact/private_files.h"
#include "base/codec/redact/refuse_secrets.h"
#include "cli/enrol/enrol.h"
#include "cli/enrol/steps.h"
#include "config/runner/boundary.h"
#include "config/upgrade.h"
#include "model/fleet/inspect_topic.h"

#define OFFERED_MAX 200 /* maximum number of boundary lines or paths a host may suggest */

/*
 * The authorized_keys files to watch, whether or not they exist. They are spelt out, because a
 * trailing * would also match the contents of a directory with such a name.
 */
static const char *const key_files[] = {"/root/.ssh/authorized_keys", "/root/.ssh/authorized_keys2",
	"/home/*/.ssh/authorized_keys", "/home/*/.ssh/authorized_keys2"};

/*
 * True if a boundary line that a host suggests may be offered. The host is untrusted, so allow only
 * the forms that login.sh prints, and none that amounts to root access.
 */
static bool may_offer(const char *line, const struct catalogue *c)
{
	static const char *const fixed[] = {"read /etc/sudoers", "read /etc/sudoers.d/*",
		"read /var/spool/cron/crontabs/root", "may package refresh all daily=true",
		"may package upgrade * offer=* except=*", BOUNDARY_ANY_CONTAINER,
		"inspect container,container-log *", "inspect log /var/log/nginx/*error.log",
		"inspect log /var/log/apache2/*error.log"};
	bool known =
		(str_starts(line, "may unit restart ") || str_starts(line, "may unit reload ")) &&
		!strchr(line, '*');

	if (str_starts(line, "read /") && file_is_cluster_setting(line + strlen("read ")))
		known = true;
	for (size_t i = 0; i < sizeof fixed / sizeof *fixed; i++)
		known = known || str_eq(line, fixed[i]);
	return known && !boundary_line_as_root(line, c) &&
	       !boundary_check(line, strlen(line), "", c, NULL);
}

static bool is_plain_path(const char *path)
{
	/* Skip secret-like paths, or any user could name a file so as to block our commit. */
	if (secret_scan("", path, strlen(path), NULL))
		return false;
	return watch_pattern_ok(path) && !strpbrk(path, "*#");
}

/* Return the boundary permission ("read" or "hash") that a watched path needs, or NULL. */
static const char *access_for(const char *path)
{
	if (str_eq(path, CLUSTER_KEYS))
		return "read";
	return is_plain_path(path) ? boundary_access_for(path) : NULL;
}

/* Append a boundary's default `inspect` lines, which exclude the contents of home directories. */
static void offer_inspections(struct buf *text, const struct enrol_host *h)
{
	/* Let agents inspect everything only if the host has util-linux to confine commands. */
	if (strs_has(&h->has, "util-linux"))
		buf_adds(text, "inspect *");
	else
		for (const struct inspect_topic *t = inspect_topics; t->name; t++)
			buf_addf(text, "%s%s", t == inspect_topics ? "inspect " : ",", t->name);
	buf_adds(text,
		"\n"
		"inspect directory,size / /etc* /home /media* /mnt* /opt* /srv* /tmp* /usr* /var*\n"
		"inspect variable /etc/default/* /etc/*.env /opt/*.env /srv/*.env\n"
		"inspect socket *\n"
		"inspect journal *\n");
}

static char *default_boundary(const struct enrol *en, const struct enrol_host *h)
{
	struct buf text = {0};

	buf_adds(&text, "# What opsdeck's own logins may do on this host, after an approval. "
			"Anything else\n"
			"# needs a permit from the approver's login. See opsdeck-runner(7).\n");
	for (size_t i = 0; i < h->found_lines.n && i < OFFERED_MAX; i++)
		if (may_offer(h->found_lines.v[i], en->clone.accepted->catalogue))
			buf_addf(&text, "%s\n", h->found_lines.v[i]);
	for (size_t i = 0; i < sizeof key_files / sizeof *key_files; i++)
		buf_addf(&text, "read %s\n", key_files[i]);
	for (size_t i = 0; i < h->found_watch.n && i < OFFERED_MAX; i++)
		if (access_for(h->found_watch.v[i]) && !strstr(buf_str(&text), h->found_watch.v[i]))
			buf_addf(&text, "%s %s\n", access_for(h->found_watch.v[i]),
				h->found_watch.v[i]);
	offer_inspections(&text, h);
	return buf_take(&text);
}

/* True if another node with the same corosync.conf watches the cluster's files, or is about to. */
static bool is_cluster_watched(const struct enrol *en, const struct enrol_host *h)
{
	const struct fleet *fleet = en->clone.accepted->fleet;
	const struct enrol_host *earlier;

	for (size_t i = 0; (earlier = enrol_next(en, &i)) && earlier != h;)
		if (strs_equal(&earlier->corosync, &h->corosync) &&
			doc_get(earlier->changes, "watch"))
			return true;
	for (size_t i = 0; i < fleet->host_count; i++) {
		const struct host *node = &fleet->hosts[i];
		CLEANUP_FREE char *path =
			xasprintf("refs/%s/" WATCH_CHECK COROSYNC_CONF, node->name);
		CLEANUP(buf_finish) struct buf text = {0};
		char sum[SHA256_HEX];

		if (str_eq(node->name, h->name) || !watch_covers(&node->watch, COROSYNC_CONF) ||
			estate_dir_read(en->clone.dir, path, &text, NULL))
			continue;
		sha256_hex(sum, buf_str(&text), text.len);
		if (strs_has(&h->corosync, sum))
			return true;
	}
	return false;
}

void enrol_plan_watch(const struct enrol *en, struct enrol_host *h)
{
	CLEANUP(strs_finish) struct strs paths = {0};
	const char *boundary = h->boundary ? h->boundary : "";
	bool skips_cluster = h->corosync.n && is_cluster_watched(en, h);

	if (h->host->has_found || h->host->scratch_dir)
		return;
	for (size_t i = 0; i < h->found_watch.n && i < OFFERED_MAX; i++) {
		const char *path = h->found_watch.v[i];

		if (skips_cluster && str_starts(path, CLUSTER_DIR) && !str_eq(path, CLUSTER_KEYS))
			continue;
		if (is_plain_path(path) && !strs_has(&paths, path) &&
			(!access_for(path) || !h->boundary || strstr(boundary, path)))
			strs_add(&paths, path);
	}
	for (size_t i = 0; i < sizeof key_files / sizeof *key_files; i++)
		if (strstr(boundary, key_files[i]))
			strs_add(&paths, key_files[i]);
	if (paths.n)
		doc_set_strs(h->changes, "watch", &paths);
}

void enrol_watch_new_projects(const struct enrol *en, struct enrol_host *h, const struct doc *watch)
{
	CLEANUP(strs_finish) struct strs paths = {};

	if (!h->host->has_found || h->implied || en->options->all || en->options->keep_sudo)
		return;
	for (size_t i = 0; i < h->found_watch.n && i < OFFERED_MAX; i++) {
		const char *path = h->found_watch.v[i], *name = path_base(path);

		if (!is_plain_path(path) || !(strstr(name, "compose") || str_eq(name, ".env")) ||
			watch_covers(&h->host->watch, path) || watch_covers(&h->former_watch, path))
			continue;
		if (!access_for(path) || !h->boundary || strstr(h->boundary, path))
			strs_add_once(&h->new_watch, path);
		else
			strs_addf(&h->gaps, WATCH_CHECK ": add `%s %.200s` to the boundary",
				access_for(path), path);
	}
	doc_strs(&paths, watch);
	strs_copy(&paths, &h->new_watch);
	if (h->new_watch.n)
		doc_set_strs(h->changes, "watch", &paths);
}

/* Allow restores, unless the operator has written such a line, or has made it a comment. */
static void offer_restores(struct enrol_host *h)
{
	CLEANUP_FREE char *old = NULL;

	if (!h->boundary || strstr(h->boundary, "may backup") || !enrol_has_repositories(h))
		return;
	old = h->boundary;
	h->boundary = xasprintf("%s%smay backup restore /* repository=* snapshot=*\n", old,
		!*old || str_ends(old, "\n") ? "" : "\n");
}

void enrol_plan_boundary(const struct enrol *en, struct enrol_host *h)
{
	const struct host *accepted = fleet_host(en->clone.accepted->fleet, h->name);
	CLEANUP_FREE char *path = xasprintf(BOUNDARY_DIR "%s", h->name);
	CLEANUP_FREE char *lacks = strs_join(&h->lacks, ", ");
	CLEANUP(buf_finish) struct buf text = {0};

	if (host_is_own_account(h->host))
		return;
	if (!estate_dir_read(en->clone.dir, path, &text, NULL)) {
		upgrade_text(&text, path);
		if (!boundary_check(buf_str(&text), text.len, path, en->clone.accepted->catalogue,
			    &h->error))
			h->boundary = buf_take(&text);
	} else if (accepted && accepted->boundary) {
		h->boundary = xstrdup(accepted->boundary);
	} else if (h->lacks.n) {
		strs_addf(&h->notes, "lacks %.200s: it is watched, but cannot be changed", lacks);
	} else {
		h->boundary = default_boundary(en, h);
	}
	offer_restores(h);
	if (h->boundary)
		boundary_warnings(&h->notes, h->boundary, path, en->clone.accepted->catalogue);
}

void enrol_changed_files(struct strmap *out, const struct enrol *en)
{
	const struct enrol_host *h;

	if (!str_eq(buf_str(&en->accepted_text), buf_str(&en->new_text)))
		strmap_set(out, "fleet.yml", buf_str(&en->new_text));
	for (size_t i = 0; (h = enrol_next(en, &i));) {
		const struct host *accepted = fleet_host(en->clone.accepted->fleet, h->name);
		CLEANUP_FREE char *path = xasprintf(BOUNDARY_DIR "%s", h->name);

		if (h->boundary && !(accepted && str_eq(accepted->boundary, h->boundary)))
			strmap_set(out, path, h->boundary);
	}
}
