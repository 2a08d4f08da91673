#include "config.h"

#include "model/fleet/host.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/names.h"

static const char *const transports[TRANSPORT_TYPE_COUNT] = {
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
	free(h->boundary);
	strs_finish(&h->watch);
	strs_finish(&h->secret_files);
	strs_finish(&h->without);
	strs_finish(&h->off_by_default);
	for (size_t i = 0; i < h->interval_count; i++)
		free(h->intervals[i].check);
	free(h->intervals);
	strs_finish(&h->formerly);
	strs_finish(&h->found);
	free(h->behind);
	free(h->guest);
	*h = (struct host){0};
}

void fleet_free(struct fleet *f)
{
	if (!f)
		return;
	free(f->estate);
	free(f->runbooks);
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

bool fleet_has_group(const struct fleet *f, const char *group)
{
	return strs_has(&f->groups, group) || str_eq(group, GROUP_ALL);
}

bool host_in_group(const struct fleet *f, const struct host *h, const char *group)
{
	return strs_has(&f->groups, group) ? strs_has(&h->groups, group) : str_eq(group, GROUP_ALL);
}

bool fleet_reference_is_secret(const struct fleet *f, const char *path)
{
	const char *host = str_starts(path, "refs/") ? path + strlen("refs/") : "";
	const char *check = strchr(host, '/'), *file = check ? strchr(check + 1, '/') : NULL;
	const struct host *h;
	CLEANUP_FREE char *name = NULL;

	if (!file)
		return false;
	name = xstrndup(host, (size_t)(check - host));
	h = fleet_host(f, name);
	return h && strs_has(&h->secret_files, file);
}

bool guest_identity_ok(const char *s)
{
	int end = 0;

	return sscanf(s, "%*[A-Za-z0-9_.-]/%*[0-9]/%*[0-9a-f:]%n", &end) == 0 && end && !s[end];
}

bool watch_pattern_ok(const char *s)
{
	for (const char *c = s; *c; c++)
		if (*c <= ' ' || *c > '~' || strchr("?[\\", *c))
			return false;
	return path_is_clean_absolute(s) && s[1];
}

void watch_list_read(struct strs *out, const char *text, size_t n)
{
	CLEANUP_FREE char *copy = xstrndup(text, n);
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, copy, '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (watch_pattern_ok(lines.v[i]) && !strs_has(out, lines.v[i]))
			strs_add(out, lines.v[i]);
}

void watch_list_change(struct buf *out, const char *old, const char *path, bool watched)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines,
		old ? old
		    : "# Files watched in addition to those in fleet.yml. Remove a line to stop "
		      "watching one.",
		'\n');
	for (size_t i = 0; i < lines.n; i++) {
		lines.v[i][strcspn(lines.v[i], "\r")] = '\0';
		if (*lines.v[i] && !str_eq(lines.v[i], path))
			buf_addf(out, "%s\n", lines.v[i]);
	}
	if (watched)
		buf_addf(out, "%s\n", path);
}

bool watch_covers(const struct strs *patterns, const char *path)
{
	return strs_match(patterns, path, FNM_PATHNAME | FNM_PERIOD | FNM_LEADING_DIR);
}

void fleet_set_local_logins(struct fleet *f, const char *login)
{
	for (struct host *h = f->hosts; h && h < f->hosts + f->host_count; h++) {
		for (int i = 0; h->transport == TRANSPORT_LOCAL && i < IDENTITY_COUNT; i++) {
			str_set(&h->user[i], login ? login : "opsdeck");
			h->own_account = login;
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

const char *transport_type_name(enum transport_type k)
{
	return transports[k];
}

bool host_is_own_account(const struct host *h)
{
	return h->own_account;
}

bool host_has_runner(const struct host *h)
{
	return host_is_own_account(h) || (h->boundary && h->sudo != SUDO_NONE);
}
