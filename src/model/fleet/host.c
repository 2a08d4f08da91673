#include "config.h"

#include "model/fleet/host.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/names.h"

static const char *const transports[TRANSPORT_KIND_COUNT] = {
	[TRANSPORT_SSH] = "ssh",
	[TRANSPORT_LOCAL] = "local",
	[TRANSPORT_REPLAY] = "replay",
};

static const char *const identities[IDENTITY_COUNT] = {
	[IDENTITY_READ] = "read",
	[IDENTITY_APPLY] = "apply",
};
NAMES_DEFINE(identity, identities)

void host_finish(struct host *h)
{
	free(h->name);
	free(h->address);
	for (size_t i = 0; i < h->hop_count; i++)
		hop_finish(&h->hops[i]);
	free(h->hops);
	free(h->key_name);
	strs_finish(&h->tags);
	strs_finish(&h->labels);
	strs_finish(&h->groups);
	for (int i = 0; i < IDENTITY_COUNT; i++)
		free(h->user[i]);
	free(h->personal);
	free(h->scratch_dir);
	free(h->params);
	free(h->replay);
	for (size_t i = 0; i < h->managed_count; i++) {
		free(h->managed[i].path);
		free(h->managed[i].owner);
		free(h->managed[i].group);
		free(h->managed[i].check);
	}
	free(h->managed);
	for (size_t i = 0; i < h->service_count; i++)
		free(h->services[i].unit);
	free(h->services);
	strs_finish(&h->packages);
	strs_finish(&h->without);
	strs_finish(&h->found);
	free(h->behind);
	*h = (struct host){0};
}

void fleet_free(struct fleet *f)
{
	if (!f)
		return;
	free(f->estate);
	for (size_t i = 0; i < f->host_count; i++)
		host_finish(&f->hosts[i]);
	free(f->hosts);
	free(f->by_name);
	strs_finish(&f->groups);
	free(f);
}

static int has_name(const void *name, const void *host)
{
	return strcmp(name, (*(struct host *const *)host)->name);
}

static int by_name(const void *a, const void *b)
{
	return has_name((*(struct host *const *)a)->name, b);
}

void fleet_index(struct fleet *f)
{
	f->by_name = xreallocarray(f->by_name, f->host_count + 1, sizeof *f->by_name);
	for (size_t i = 0; i < f->host_count; i++)
		f->by_name[i] = &f->hosts[i];
	qsort(f->by_name, f->host_count, sizeof *f->by_name, by_name);
}

const char *host_key_name(const struct host *h)
{
	return h->key_name ? h->key_name : h->address;
}

const struct host *fleet_host(const struct fleet *f, const char *name)
{
	if (!f || !name)
		return NULL;
	if (f->by_name) {
		struct host **h = bsearch(name, f->by_name, f->host_count, sizeof *h, has_name);

		return h ? *h : NULL;
	}
	for (size_t i = 0; i < f->host_count; i++)
		if (str_eq(f->hosts[i].name, name))
			return &f->hosts[i];
	return NULL;
}

const struct managed *host_managed(const struct host *h, const char *path)
{
	for (size_t i = 0; path && i < h->managed_count; i++)
		if (str_eq(h->managed[i].path, path) && !managed_is_folder(&h->managed[i]))
			return &h->managed[i];
	return NULL;
}

bool managed_is_folder(const struct managed *m)
{
	return str_ends(m->path, "/*");
}

bool fleet_reference_is_secret(const struct fleet *f, const char *path)
{
	const char *host = str_starts(path, "refs/") ? path + strlen("refs/") : "";
	const char *check = strchr(host, '/'), *file = check ? strchr(check + 1, '/') : NULL;
	const struct managed *m;
	const struct host *h;
	CLEANUP_FREE char *name = NULL;

	if (!file)
		return false;
	name = xstrndup(host, (size_t)(check - host));
	h = fleet_host(f, name);
	m = h ? host_managed(h, file) : NULL;
	return m && m->secret;
}

const struct managed *host_managed_folder(const struct host *h, const char *path)
{
	size_t dir = path ? strlen(path) - strlen(path_base(path)) : 0;

	for (size_t i = 0; dir && i < h->managed_count; i++)
		if (managed_is_folder(&h->managed[i]) && strlen(h->managed[i].path) == dir + 1 &&
			!memcmp(h->managed[i].path, path, dir))
			return &h->managed[i];
	return NULL;
}

const struct managed_service *host_service(const struct host *h, const char *unit)
{
	for (size_t i = 0; unit && i < h->service_count; i++)
		if (str_eq(h->services[i].unit, unit))
			return &h->services[i];
	return NULL;
}

void fleet_set_local_logins(struct fleet *f, const char *login)
{
	for (struct host *h = f->hosts; h < f->hosts + f->host_count; h++) {
		for (int i = 0; h->transport == TRANSPORT_LOCAL && i < IDENTITY_COUNT; i++) {
			free(h->user[i]);
			h->user[i] =
				login ? xstrdup(login)
				      : xasprintf("opsdeck-%s", identity_name((enum identity)i));
		}
	}
}

bool host_has_check_tag(const struct host *h, const char *tag)
{
	return strs_has(&h->tags, tag) && !strs_has(&h->labels, tag);
}

void host_check_tags(struct strs *out, const struct host *h)
{
	for (size_t i = 0; i < h->tags.n; i++)
		if (!strs_has(&h->labels, h->tags.v[i]))
			strs_add(out, h->tags.v[i]);
}

bool host_uses_sudo(const struct host *h)
{
	return h->sudo != SUDO_NONE &&
	       !(str_eq(h->user[IDENTITY_READ], "root") && str_eq(h->user[IDENTITY_APPLY], "root"));
}

bool host_lacks(const struct host *h, const char *path)
{
	return path && h->has_found && !strs_has(&h->found, path);
}

bool host_in_scratch_dir(const struct host *h, const char *path)
{
	size_t n;

	if (h->transport != TRANSPORT_LOCAL || !h->scratch_dir || !path ||
		!path_is_clean_absolute(path))
		return false;
	n = strlen(h->scratch_dir);
	return !strncmp(path, h->scratch_dir, n) && path[n] == '/' && path[n + 1];
}

const char *transport_kind_name(enum transport_kind k)
{
	return transports[k];
}

#define WORDS_MAX 11 /* of an argv below, with its NULL */

static void add_words(struct strs *out, const char *const *words)
{
	while (*words)
		strs_add(out, *words++);
}

/* The folders are read with the file, since whoever may write there can replace it. */
static void read_argv(struct strs *out, const struct managed *m, const char *dir)
{
	const char *path = m->path;
	const char *const all[] = {"-C", dir, "--recursion", ".", NULL};

	add_words(out, (const char *const[]){"/usr/bin/tar", "--acls", "--xattrs",
			       "--numeric-owner", "--no-recursion", "-cf", "-", NULL});
	if (*path != '/') {
		strs_add(out, ".");
		strs_add(out, path);
		return;
	}
	add_words(out, (const char *const[]){"-C", "/", ".", NULL});
	for (const char *slash = strchr(path + 1, '/'); slash; slash = strchr(slash + 1, '/'))
		strs_addn(out, path + 1, (size_t)(slash - path - 1));
	if (managed_is_folder(m))
		add_words(out, all);
	else
		strs_add(out, path + 1);
}

static void folder_argv(struct strs *out, const char *dir, enum managed_act act)
{
	const char *const take[] = {"/usr/bin/tar", "--acls", "--xattrs", "--numeric-owner",
		"--remove-files", "--no-recursion", "--null", "-C", dir, "-T", "-", "-cf", "-",
		NULL};
	const char *const give_back[] = {"/usr/bin/tar", "--acls", "--xattrs", "--numeric-owner",
		"--keep-old-files", "-C", dir, "-xpf", "-", NULL};

	if (act == MANAGED_TAKE)
		add_words(out, take);
	else if (act == MANAGED_GIVE_BACK)
		add_words(out, give_back);
}

#define WORDS_MAX 11 /* of an argv below, with its NULL */

static void file_argv(
	struct strs *out, const struct managed *m, const char *dir, enum managed_act act)
{
	const char *slash = str_eq(dir, "/") ? "" : "/";
	const char *name = path_base(m->path);
	CLEANUP_FREE char *fresh = xasprintf("%s%s.%s.opsdeck", dir, slash, name);
	CLEANUP_FREE char *was = xasprintf("%s%s.%s.was", dir, slash, name);
	char mode[8];
	const char *const words[MANAGED_ACT_COUNT][WORDS_MAX] = {
		[MANAGED_PUT] = {"/usr/bin/install", "-o", m->owner, "-g", m->group, "-m", mode,
			"-T", "/dev/stdin", fresh},
		[MANAGED_SUM_NEW] = {"/usr/bin/sha256sum", fresh},
		[MANAGED_ATTRS] = {"/usr/bin/cp", "--attributes-only", "--preserve=mode,xattr",
			m->path, fresh},
		[MANAGED_KEEP] = {"/usr/bin/ln", "-T", m->path, was},
		[MANAGED_SWAP] = {"/usr/bin/mv", "-T", fresh, m->path},
		[MANAGED_SUM_WAS] = {"/usr/bin/sha256sum", was},
		[MANAGED_ROLLBACK] = {"/usr/bin/mv", "-T", was, m->path},
		[MANAGED_RM] = {"/usr/bin/rm", "-f", m->path},
		[MANAGED_RM_NEW] = {"/usr/bin/rm", "-f", fresh},
		[MANAGED_RM_WAS] = {"/usr/bin/rm", "-f", was},
	};

	snprintf(mode, sizeof mode, "%04o", m->mode & 07777u);
	add_words(out, words[act]);
}

void managed_argv(struct strs *out, const struct managed *m, enum managed_act act)
{
	CLEANUP_FREE char *dir = path_dir(m->path);

	if (act == MANAGED_READ)
		read_argv(out, m, dir);
	else if (managed_is_folder(m))
		folder_argv(out, dir, act);
	else
		file_argv(out, m, dir, act);
}

enum identity managed_identity(const struct managed *m, enum managed_act act)
{
	return act == MANAGED_READ && !m->secret ? IDENTITY_READ : IDENTITY_APPLY;
}

void service_argv(struct strs *out, const char *unit, const char *verb)
{
	strs_add(out, "/usr/bin/systemctl");
	strs_add(out, verb);
	strs_add(out, unit);
}
