#include "config.h"

#include "sweep/watch.h"

#include <fnmatch.h>
#include <string.h>

#include "base/buf.h"
#include "base/hash.h"
#include "base/mem.h"
#include "codec/redact/redact.h"
#include "codec/redact/secret.h"
#include "core/core.h"
#include "estate/estate.h"
#include "estate/manifest.h"
#include "estate/references.h"
#include "estate/runner/runner.h"

#define KNOWN_MAX ((size_t)64 << 10) /* bytes; the request can be part of a command line */

/* A private file is known by the id of its copy, an open one by the start of its SHA-256. One
 * with tokens in it is always sent, and redacted here. */
static void add_known(
	struct buf *out, const struct check *c, const struct reference_file *refs, size_t n)
{
	CLEANUP_FREE char *name = xasprintf("%s/MANIFEST", c->name);
	const struct reference_file *file = reference_files_find(refs, n, name);
	CLEANUP(manifest_finish) struct manifest m = {0};

	if (!file || manifest_read(&m, file->data, file->len, name, NULL))
		return;
	for (size_t i = 0; i < n && out->len < KNOWN_MAX; i++) {
		const char *slash = strchr(refs[i].path, '/');
		const struct manifest_entry *entry = slash ? manifest_get(&m, slash + 1) : NULL;
		bool is_private = redact_is_whole(refs[i].data, refs[i].len);
		char sum[SHA256_HEX];

		if (!entry || strchr(entry->path, '\n') ||
			(!is_private && secret_has_placeholder(refs[i].data, refs[i].len)))
			continue;
		sha256_hex(sum, refs[i].data, refs[i].len);
		buf_addf(out, "known %.*s /%s\n", MANIFEST_COPY_LEN, is_private ? entry->copy : sum,
			entry->path);
	}
}

static char *request_text(
	const struct watch_spec *spec, const struct host *h, const struct check *c)
{
	size_t n;
	CLEANUP_FREE struct reference_file *refs = refs_of(spec->core->refs, h->name, c->name, &n);
	CLEANUP(strs_finish) struct strs paths = {0};
	const struct reference_file *list;
	struct buf text = {0};

	if (spec->proposed)
		refs_overlay(&refs, &n, spec->proposed, h->name, c->name);
	strs_copy(&paths, &h->watch);
	list = reference_files_find(refs, n, WATCH_LIST);
	if (list)
		watch_list_read(&paths, list->data, list->len);
	if (spec->also && watch_pattern_ok(spec->also) && !watch_covers(&paths, spec->also))
		strs_add(&paths, spec->also);
	buf_adds(&text, RUNNER_VERSION " watch\n");
	for (size_t i = 0; i < paths.n; i++)
		buf_addf(&text, "path %s\n", paths.v[i]);
	if (spec->adopt)
		buf_adds(&text, "keep\n");
	else
		add_known(&text, c, refs, n);
	return buf_take(&text);
}

/* Ask for the contents of some files. Returns NULL if the host watches none of them. */
static char *request_only(const struct host *h, const char *pattern)
{
	struct buf paths = {0};
	CLEANUP_FREE char *lines = NULL;

	for (size_t i = 0; i < h->watch.n; i++)
		if (!fnmatch(pattern, h->watch.v[i], 0))
			buf_addf(&paths, "path %s\n", h->watch.v[i]);
	lines = buf_take(&paths);
	return *lines ? xasprintf(RUNNER_VERSION " watch\n%s", lines) : NULL;
}

int watch_call(struct collect_call *out, const struct watch_spec *spec, const struct host *h,
	const struct check *c, struct err *e)
{
	CLEANUP_FREE char *folder = NULL;

	out->input = c->watch_only ? request_only(h, c->watch_only) : request_text(spec, h, c);
	if (!out->input) {
		out->script = xstrdup("echo end");
		return 0;
	}
	if (host_is_own_account(h)) {
		folder = runner_own_folder(spec->core->paths.state, h);
		out->script = xstrdup("exec /bin/sh \"$1/opsdeck-host\" -C \"$1\" look");
		strs_add(&out->argv, folder);
		return runner_copy(folder, spec->core->estate->catalogue, h, e);
	}
	if (host_has_runner(h)) {
		strs_add(&out->argv, RUNNER);
		strs_add(&out->argv, runner_mode(IDENTITY_READ));
		out->sudo = true;
	} else {
		out->script = runner_watch_alone();
	}
	return 0;
}
