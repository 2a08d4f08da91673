#include "config.h"

#include "server/repo/docs.h"

#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/codec/redact/redact.h"
#include "base/codec/redact/refuse_secrets.h"
#include "server/state/core.h"
#include "config/estate.h"
#include "config/upgrade.h"
#include "config/note.h"
#include "config/references.h"
#include "server/repo/load.h"
#include "server/repo/log.h"
#include "server/repo/exposed.h"
#include "io/git/repo.h"
#include "store/changes/memory.h"
#include "store/read.h"
#include "store/write.h"

#define DOC_MAX ((size_t)1 << 20)
#define ENTRIES_MAX 100000

struct doc_loading {
	struct server_core *core;
	const struct fleet *fleet;
	const struct fleet *was;    /* the previous fleet; NULL at the first load */
	const struct strmap *moves; /* the current names of files that have an old name */
	const char *commit;
	const struct strs *changed; /* paths outside refs/ that the new commit changes */
	struct err *e;
};

/* Store the text of NAME.md as the document NAME. */
static int put_markdown(const struct doc_loading *in, const char *type, const char *file,
	const struct buf *text, struct strs *seen)
{
	strs_addn(seen, file, strlen(file) - strlen(".md"));
	return store_put_doc(
		in->core->store, type, seen->v[seen->n - 1], buf_str(text), text->len, in->e);
}

static int put_shipped_runbooks(const struct doc_loading *in, struct strs *seen)
{
	CLEANUP_FREE char *dir =
		in->core->paths.data ? path_join(in->core->paths.data, "runbooks") : NULL;
	CLEANUP(strs_finish) struct strs names = {0};

	if (dir && file_is_dir(dir) && dir_list(&names, dir, in->e))
		return -1;
	for (size_t i = 0; i < names.n; i++) {
		CLEANUP_FREE char *path = path_join(dir, names.v[i]);
		CLEANUP(buf_finish) struct buf text = {.max = DOC_MAX};

		if (str_ends(path, ".md") &&
			(file_read(&text, path, DOC_MAX, in->e) ||
				put_markdown(in, "runbook", names.v[i], &text, seen)))
			return -1;
	}
	return 0;
}

/* Store every *.md below `directory` as a document of `type`. Skip unreadable files. */
static int put_notes(
	const struct doc_loading *in, const char *type, const char *directory, struct strs *seen)
{
	struct repo *repo = in->core->repo;
	struct repo_entry *entries;
	size_t n, skip = strlen(directory) + 1;
	int rc = 0;

	if (repo_list(repo, in->commit, directory, ENTRIES_MAX, &entries, &n, in->e))
		return -1;
	for (size_t i = 0; i < n && !rc; i++) {
		const char *path = entries[i].path, *moved = strmap_get(in->moves, path);
		CLEANUP(buf_finish) struct buf text = {.max = DOC_MAX};
		struct err unread;

		if (str_ends(path, ".md") &&
			!repo_read(repo, in->commit, path, DOC_MAX, &text, &unread))
			rc = put_markdown(
				in, type, (str_empty(moved) ? path : moved) + skip, &text, seen);
	}
	repo_entries_free(entries, n);
	return rc;
}

static int put_reference(const struct doc_loading *in, const struct reference_file *f)
{
	const struct redact redact = core_redact(in->core);
	CLEANUP(buf_finish) struct buf values = {0}, text = {0};
	CLEANUP_FREE char *path = xasprintf("refs/%s", f->path);

	if (!f->data || f->len > DOC_MAX)
		return store_put_doc(in->core->store, "reference", f->path, NULL, 0, in->e);
	exposed_hide(&values, in->core, path, f->data, f->len);
	if (fleet_reference_is_secret(in->fleet, path))
		redact_whole(&text, &redact, f->data, f->len);
	else
		secret_hide(&text, &redact, buf_str(&values), values.len);
	return store_put_doc(
		in->core->store, "reference", f->path, buf_str(&text), text.len, in->e);
}

static bool has_secret_files(const struct fleet *f)
{
	for (size_t i = 0; i < f->host_count; i++)
		if (f->hosts[i].secret_files.n)
			return true;
	return false;
}

/* Update the stored references of files that fleet.yml newly lists, or stops listing, as secret. */
static int put_secret_references(const struct doc_loading *in)
{
	if (!has_secret_files(in->fleet) && !has_secret_files(in->was))
		return 0;
	for (size_t i = 0; i < refs_count(in->core->refs); i++) {
		const struct reference_file *f = refs_at(in->core->refs, i);
		CLEANUP_FREE char *path = path_join("refs", f->path);

		if (fleet_reference_is_secret(in->fleet, path) !=
				fleet_reference_is_secret(in->was, path) &&
			put_reference(in, f))
			return -1;
	}
	return 0;
}

static int put_references(const struct doc_loading *in, const struct refs *changes)
{
	CLEANUP(strs_finish) struct strs seen = {0};

	if (in->was && in->was != in->fleet && put_secret_references(in))
		return -1;
	for (size_t i = 0; i < refs_count(changes); i++) {
		strs_add(&seen, refs_at(changes, i)->path);
		if (put_reference(in, refs_at(changes, i)))
			return -1;
	}
	return in->was ? 0 : store_keep_docs(in->core->store, "reference", &seen, in->e);
}

static int put_file(const struct doc_loading *in, const char *type, const char *path)
{
	CLEANUP(buf_finish) struct buf text = {.max = DOC_MAX};
	struct err unread;
	bool exists = !repo_read(in->core->repo, in->commit, path, DOC_MAX, &text, &unread);

	return store_put_doc(
		in->core->store, type, path, exists ? buf_str(&text) : NULL, text.len, in->e);
}

static const char *const shared_files[] = {"AGENTS.md", "CLAUDE.md", "README.md", "fleet.yml",
	"notify.yml", "policy.yml", EXCEPTIONS_FILE, NULL};
static const char *const shared_dirs[] = {
	"boundary", "checks", "memory", "runbooks", "steps", NULL};

const char *opsrepo_runbook_name(const struct fleet *f, const char *path)
{
	const char *directories[] = {f ? f->runbooks : NULL, RUNBOOK_DIR};

	for (size_t i = 0; i < sizeof directories / sizeof *directories && str_ends(path, ".md");
		i++)
		if (directories[i] && str_starts(path, directories[i]) &&
			path[strlen(directories[i])] == '/')
			return path + strlen(directories[i]) + 1;
	return NULL;
}

char *opsrepo_runbook_path(const struct server_core *core, const char *name)
{
	const char *directory = core->estate->fleet->runbooks;
	char *path;

	if (!reader_doc(core->reader, "runbook-path", name, &path, NULL))
		return path;
	return xasprintf("%s/%s.md", directory ? directory : RUNBOOK_DIR, name);
}

bool opsrepo_is_shared(const struct fleet *f, const char *path)
{
	if (opsrepo_runbook_name(f, path))
		return true;
	if (str_in(path, shared_files) || (!strchr(path, '/') && upgrade_is_merged(path)))
		return true;
	for (const char *const *directory = shared_dirs; *directory; directory++)
		if (str_starts(path, *directory) && path[strlen(*directory)] == '/')
			return str_ends(path, ".md") || str_ends(path, "/check.yml") ||
			       str_eq(*directory, "boundary") || str_eq(*directory, "steps");
	return false;
}

static int list_shared(const struct doc_loading *in, const char *directory, struct strs *paths)
{
	struct repo_entry *v;
	size_t n;

	if (repo_list(in->core->repo, in->commit, directory, ENTRIES_MAX, &v, &n, in->e))
		return -1;
	for (size_t i = 0; i < n; i++)
		if (opsrepo_is_shared(in->fleet, v[i].path))
			strs_add(paths, v[i].path);
	repo_entries_free(v, n);
	return 0;
}

static int list_agent_files(const struct doc_loading *in, struct strs *paths)
{
	for (size_t k = 0; shared_files[k]; k++)
		strs_add(paths, shared_files[k]);
	for (size_t k = 0; shared_dirs[k]; k++)
		if (list_shared(in, shared_dirs[k], paths))
			return -1;
	return in->fleet->runbooks ? list_shared(in, in->fleet->runbooks, paths) : 0;
}

static int put_agent_files(const struct doc_loading *in)
{
	CLEANUP(strs_finish) struct strs paths = {0}, seen = {0};

	if (list_agent_files(in, &paths))
		return -1;
	for (size_t i = 0; i < paths.n; i++) {
		CLEANUP(buf_finish) struct buf raw = {0}, text = {0};
		struct err unread;

		if (str_eq(paths.v[i], "fleet.yml")) /* fleet.yml is stored separately */
			continue;
		if (in->was && opsrepo_is_shared(in->was, paths.v[i]) &&
			!strs_has(in->changed, paths.v[i])) {
			strs_add(&seen, paths.v[i]);
			continue;
		}
		if (repo_read(in->core->repo, in->commit, paths.v[i], DOC_MAX, &raw, &unread))
			continue;
		redact_text(&text, &redact_keyless, buf_str(&raw), raw.len);
		strs_add(&seen, paths.v[i]);
		if (store_put_doc(
			    in->core->store, "file", paths.v[i], buf_str(&text), text.len, in->e))
			return -1;
	}
	return store_keep_docs(in->core->store, "file", &seen, in->e);
}

/*
 * Store the runbooks and their paths. The directory named in fleet.yml overrides runbooks/, which
 * overrides the shipped runbooks. A shipped runbook gets the path at which an edited copy would be
 * saved.
 */
static int put_runbooks(const struct doc_loading *in)
{
	const char *own = in->fleet->runbooks ? in->fleet->runbooks : RUNBOOK_DIR;
	CLEANUP(strs_finish) struct strs names = {0};
	struct store *store = in->core->store;
	size_t shipped, usual;

	if (put_shipped_runbooks(in, &names))
		return -1;
	shipped = names.n;
	if (put_notes(in, "runbook", RUNBOOK_DIR, &names))
		return -1;
	usual = names.n;
	if (in->fleet->runbooks && put_notes(in, "runbook", own, &names))
		return -1;
	for (size_t i = 0; i < names.n; i++) {
		CLEANUP_FREE char *path = xasprintf(
			"%s/%s.md", i >= shipped && i < usual ? RUNBOOK_DIR : own, names.v[i]);

		if (store_put_doc(store, "runbook-path", names.v[i], path, strlen(path), in->e))
			return -1;
	}
	return store_keep_docs(store, "runbook", &names, in->e)
		       ? -1
		       : store_keep_docs(store, "runbook-path", &names, in->e);
}

static bool needs_runbooks(const struct doc_loading *in)
{
	for (size_t i = 0; i < in->changed->n; i++)
		if (opsrepo_runbook_name(in->fleet, in->changed->v[i]))
			return true;
	return !in->was || !str_eq(in->was->runbooks, in->fleet->runbooks);
}

int opsrepo_store_docs(struct server_core *core, const struct commit_data *l, struct err *e)
{
	const struct doc_loading in = {.core = core,
		.fleet = (l->estate ? l->estate : core->estate)->fleet,
		.was = core->estate ? core->estate->fleet : NULL,
		.moves = &(l->estate ? l->estate : core->estate)->old_names.moves,
		.commit = l->commit,
		.changed = &l->paths,
		.e = e};
	CLEANUP(strs_finish) struct strs memory = {0};

	if ((needs_runbooks(&in) && put_runbooks(&in)) ||
		put_notes(&in, "memory", "memory", &memory) ||
		store_keep_docs(core->store, "memory", &memory, e) ||
		put_references(&in, l->refs) || put_file(&in, "policy", "policy.yml") ||
		put_file(&in, "fleet", "fleet.yml") || put_agent_files(&in))
		return -1;
	return opsrepo_store_log(core, l->commit, e);
}

static int put_note(
	struct server_core *core, const struct note *n, const struct strs *on, struct err *e)
{
	CLEANUP_FREE char *hosts = strs_join(on, " "), *checks = strs_join(&n->checks, " ");
	CLEANUP_FREE char *text = redact_str(&redact_keyless, n->text);
	const struct note_row row = {.name = n->name,
		.text = text,
		.hosts = hosts,
		.checks = checks,
		.until_ms = n->until_ms};

	return store_add_note(core->store, &row, e);
}

int opsrepo_store_notes(struct server_core *core, const struct estate *in, struct err *e)
{
	if (store_clear_notes(core->store, e))
		return -1;
	for (size_t i = 0; i < in->note_count; i++) {
		const struct note *n = &in->notes[i];
		bool on_all_hosts = n->checks.n && !n->hosts.n && !n->groups.n;
		CLEANUP(strs_finish) struct strs hosts = {0};

		note_hosts(&hosts, n, in->fleet);
		if ((hosts.n || on_all_hosts) && put_note(core, n, &hosts, e))
			return -1;
	}
	return 0;
}
