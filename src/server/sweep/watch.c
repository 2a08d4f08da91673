#include "config.h"

#include "server/sweep/watch.h"

#include <string.h>

#include "base/buf.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/redact/redact.h"
#include "base/codec/redact/refuse_secrets.h"
#include "config/runner/files.h"
#include "server/state/core.h"
#include "config/estate.h"
#include "config/manifest.h"
#include "config/references.h"
#include "config/gate/gate.h"

#define KNOWN_MAX ((size_t)64 << 10) /* maximum bytes of file hashes on a command line */

/*
 * List the file contents that the server already knows, so that the host need not send them.
 * Private files are identified by the id of the host's saved copy, others by a SHA-256 prefix.
 * Files with redacted secrets are never listed.
 */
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

/* Add the paths that a proposal or an adoption would start watching. */
static void add_new_paths(struct strs *paths, const struct watch_spec *spec,
	const struct reference_file *refs, size_t n)
{
	const struct reference_file *list = reference_files_find(refs, n, WATCH_LIST);

	if (list)
		watch_list_read(paths, list->data, list->len);
	if (spec->also && watch_pattern_ok(spec->also) && !watch_covers(paths, spec->also))
		strs_add(paths, spec->also);
}

static char *request_text(struct strs *paths, const struct watch_spec *spec, const struct host *h,
	const struct check *c)
{
	size_t n;
	CLEANUP_FREE struct reference_file *refs = refs_of(spec->core->refs, h->name, c->name, &n);
	struct buf text = {0};

	if (spec->proposed)
		refs_overlay(&refs, &n, spec->proposed, h->name, c->name);
	gate_watch_paths(paths, c, h);
	buf_adds(&text, RUNNER_VERSION " watch\n");
	if (!c->watch_only) {
		add_new_paths(paths, spec, refs, n);
		if (spec->adopt)
			buf_adds(&text, "keep\n");
		else
			add_known(&text, c, refs, n);
	}
	for (size_t i = 0; i < paths->n; i++)
		buf_addf(&text, "path %s\n", paths->v[i]);
	return buf_take(&text);
}

int watch_call(struct collect_call *out, const struct watch_spec *spec, const struct host *h,
	const struct check *c, const struct check_command *cmd, struct err *e)
{
	static char own_runner[] = "exec /bin/sh \"$1/opsdeck-host\" -C \"$1\" look";
	CLEANUP(strs_finish) struct strs paths = {0}, directory = {0};
	struct check_command own = *cmd;

	out->input = request_text(&paths, spec, h, c);
	if (!host_is_own_account(h)) {
		out->entry = gate_watch_entry(cmd, h, &paths);
		return 0;
	}
	own.script = own_runner;
	strs_take(&directory, runner_own_dir(spec->core->paths.state, h));
	out->entry = gate_entry(&own, &directory);
	return runner_copy(directory.v[0], spec->core->estate->catalogue, h, e);
}
