#include "config.h"

#include "config/references.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/redact/private_files.h"
#include "config/manifest.h"
#include "config/upgrade.h"
#include "model/fleet/check.h"
#include "model/proposal/proposal.h"
#include "io/git/repo.h"

#define FILE_MAX ((size_t)4 << 20)
#define DIR "refs/"

struct refs {
	struct reference_file *files; /* reference files, sorted by path below refs/ */
	size_t count, cap;
};

struct refs *refs_read(
	struct repo *repo, const struct repo_entry *entries, size_t n, struct strs *left_out)
{
	struct refs *r = xcalloc(1, sizeof *r);

	for (size_t i = 0; i < n; i++) {
		CLEANUP(buf_finish) struct buf text = {.max = FILE_MAX};
		struct reference_file *f;
		struct err e;

		if (!str_starts(entries[i].path, DIR))
			continue;
		f = ARR_ADD(r->files, r->count, r->cap);
		f->path = xstrdup(entries[i].path + strlen(DIR));
		if (!entries[i].mode)
			continue;
		if (repo_read_entry(repo, &entries[i], FILE_MAX, &text, &e)) {
			strs_addf(left_out, "%s: %s", entries[i].path, e.msg);
			continue;
		}
		f->len = text.len;
		f->data = xmemdup(buf_str(&text), text.len);
	}
	return r;
}

struct refs *refs_merge(struct refs *old, struct refs *changes)
{
	struct refs *r = xcalloc(1, sizeof *r), merged;
	size_t i = 0, k = 0;

	while (i < refs_count(old) || k < changes->count) {
		int order = i == refs_count(old) ? 1 : -1;
		struct reference_file *f;

		if (i < refs_count(old) && k < changes->count)
			order = strcmp(old->files[i].path, changes->files[k].path);
		f = order < 0 ? &old->files[i] : &changes->files[k];
		if (f->data) {
			*ARR_ADD(r->files, r->count, r->cap) = *f;
			*f = (struct reference_file){0};
		}
		i += order <= 0;
		k += order >= 0;
	}
	refs_free(changes);
	if (!old)
		return r;
	/* Keep the address, which running changes and reviews still use. */
	merged = *r;
	*r = *old;
	*old = merged;
	refs_free(r);
	return old;
}

void reference_files_free(struct reference_file *f, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		free(f[i].path);
		free(f[i].data);
	}
	free(f);
}

void refs_free(struct refs *r)
{
	if (!r)
		return;
	reference_files_free(r->files, r->count);
	free(r);
}

/* Index of the first file whose path does not sort before `prefix`. */
static size_t lower_bound(const struct refs *r, const char *prefix)
{
	size_t low = 0, high = r->count;

	while (low < high) {
		size_t mid = low + (high - low) / 2;

		if (strcmp(r->files[mid].path, prefix) < 0)
			low = mid + 1;
		else
			high = mid;
	}
	return low;
}

/* Find the reference of "units" under its old name; see struct old_names. `path` begins with HOST/.
 */
static const struct reference_file *find_old_units(const struct refs *r, const char *path)
{
	CLEANUP_FREE char *old = xasprintf("%.*s/services", (int)strcspn(path, "/"), path);
	const struct reference_file *f = refs_find(r, old);

	return f && f->data && upgrade_lists_units(f->data) ? f : NULL;
}

bool reference_belongs(const char *below_host, const char *check)
{
	size_t n = strlen(check);

	if (strncmp(below_host, check, n))
		return false;
	return !below_host[n] || below_host[n] == '/' || str_eq(below_host + n, ".watch");
}

struct reference_file *refs_of(const struct refs *r, const char *host, const char *check, size_t *n)
{
	CLEANUP_FREE char *prefix = xasprintf("%s/", host);
	size_t skip = strlen(prefix), cap = 0;
	struct reference_file *files = NULL;
	const struct reference_file *old;
	static char units[] = "units";

	*n = 0;
	for (size_t i = r ? lower_bound(r, prefix) : 0; r && i < r->count; i++) {
		const struct reference_file *f = &r->files[i];

		if (!str_starts(f->path, prefix))
			break;
		if (reference_belongs(f->path + skip, check))
			*ARR_ADD(files, *n, cap) = (struct reference_file){
				.path = f->path + skip, .data = f->data, .len = f->len};
	}
	if (!*n && str_eq(check, units) && (old = find_old_units(r, prefix)))
		*ARR_ADD(files, *n, cap) =
			(struct reference_file){.path = units, .data = old->data, .len = old->len};
	return files;
}

static int by_path(const void *a, const void *b)
{
	const struct reference_file *x = a, *y = b;

	return strcmp(x->path, y->path);
}

void refs_overlay(struct reference_file **files, size_t *n, const struct proposal *p,
	const char *host, const char *check)
{
	CLEANUP_FREE char *prefix = xasprintf(DIR "%s/", host);
	struct reference_file *v = xreallocarray(*files, *n + p->step_count + 1, sizeof *v);
	size_t skip = strlen(prefix);

	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++) {
		if (!step_is(s, TYPE_REFERENCE) || !str_starts(s->object, prefix) ||
			!reference_belongs(s->object + skip, check))
			continue;
		for (size_t i = 0; i < *n; i++)
			if (str_eq(v[i].path, s->object + skip))
				v[i] = v[--*n];
		if (!step_removes(s))
			v[(*n)++] = (struct reference_file){.path = s->object + skip,
				.data = s->content,
				.len = s->content_len};
	}
	qsort(v, *n, sizeof *v, by_path);
	*files = v;
}

const struct reference_file *refs_find(const struct refs *r, const char *path)
{
	size_t i = r ? lower_bound(r, path) : 0;

	if (i < refs_count(r) && str_eq(r->files[i].path, path))
		return &r->files[i];
	return str_eq(strchr(path, '/'), "/units") ? find_old_units(r, path) : NULL;
}

bool refs_manifest(struct manifest *out, const struct refs *r, const char *host, const char *check)
{
	CLEANUP_FREE char *path = xasprintf("%s/%s/MANIFEST", host, check);
	const struct reference_file *file = refs_find(r, path);

	return file && manifest_read(out, file->data, file->len, "MANIFEST", NULL) == 0;
}

const struct reference_file *reference_files_find(
	const struct reference_file *files, size_t n, const char *path)
{
	for (size_t i = 0; i < n; i++)
		if (str_eq(files[i].path, path))
			return &files[i];
	return NULL;
}

bool refs_cover(const struct refs *r, const struct host *h, const struct check *c, const char *path)
{
	CLEANUP(manifest_finish) struct manifest m = {0};
	CLEANUP_FREE char *parent = path_dir(path);

	if (c->baseline != BASELINE_TREE || !check_applies(c, h))
		return false;
	if (c->watches)
		return watch_covers(&h->watch, path);
	return refs_manifest(&m, r, h->name, c->name) &&
	       (manifest_get(&m, path + 1) ||
		       (manifest_get(&m, parent + 1) && !file_is_secret(NULL, path)));
}

const struct reference_file *refs_of_file(
	const struct refs *r, const struct catalogue *c, const char *host, const char *path)
{
	for (size_t i = 0; i < c->check_count; i++) {
		CLEANUP_FREE char *name = xasprintf("%s/%s%s", host, c->checks[i].name, path);
		const struct reference_file *f = refs_find(r, name);

		if (f)
			return f;
	}
	return NULL;
}

size_t refs_count(const struct refs *r)
{
	return r ? r->count : 0;
}

const struct reference_file *refs_at(const struct refs *r, size_t i)
{
	return &r->files[i];
}

bool refs_has(const struct refs *r, const char *host, const struct check *c)
{
	CLEANUP_FREE char *path = xasprintf(
		"%s/%s%s", host, c->name, c->baseline == BASELINE_TREE ? "/MANIFEST" : "");

	return refs_find(r, path);
}
