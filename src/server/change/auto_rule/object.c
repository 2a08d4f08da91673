/* Decide which files and units an auto rule may fix, and hash what a rule's approval depends on. */
#include "config.h"

#include <fnmatch.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "server/change/auto_rule/auto_rule.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/redact/refuse_secrets.h"
#include "config/estate.h"
#include "config/manifest.h"
#include "config/references.h"
#include "config/runner/boundary.h"
#include "model/fleet/as_root.h"

static const struct reference_file *reference_of(const struct server_core *core,
	const struct host *h, const struct check *c, const char *path)
{
	CLEANUP_FREE char *name = xasprintf("%s/%s%s", h->name, c->name, path);

	return refs_find(core->refs, name);
}

const char *auto_project(const char *object)
{
	return str_starts(object, AUTO_PATCH "/") ? object + strlen(AUTO_PATCH) : NULL;
}

bool auto_is_update(const char *object)
{
	return str_eq(object, AUTO_SECURITY) || auto_project(object);
}

char *auto_object_of(const struct step *s)
{
	return xasprintf("%s%s",
		step_is(s, TYPE_COMPOSE) && str_eq(s->verb, "patch") ? AUTO_PATCH : "", s->object);
}

const struct check *auto_check(
	const struct server_core *core, const struct host *h, const char *object)
{
	const struct catalogue *all = core->estate->catalogue;
	const char *name = "units";

	if (auto_is_update(object))
		name = auto_project(object) ? "image-updates" : "updates";
	for (size_t i = 0; i < all->check_count; i++) {
		const struct check *c = &all->checks[i];
		bool watches = *object == '/' ? c->baseline == BASELINE_TREE &&
							reference_of(core, h, c, object)
					      : str_eq(c->name, name);

		if (watches && check_applies(c, h))
			return c;
	}
	return NULL;
}

/* Return the mode, uid and gid that the MANIFEST has for the file; other members are zero. */
static struct manifest_entry attributes_of(const struct server_core *core, const struct host *h,
	const struct check *c, const char *path)
{
	CLEANUP(manifest_finish) struct manifest m = {0};
	struct manifest_entry out = {0};
	const struct manifest_entry *entry =
		refs_manifest(&m, core->refs, h->name, c->name) ? manifest_get(&m, path + 1) : NULL;

	if (entry)
		out = (struct manifest_entry){
			.mode = entry->mode, .uid = entry->uid, .gid = entry->gid};
	return out;
}

/* True if `word`, taken from a configuration file, could refer to `path` or a parent directory. */
static bool may_mean(char *word, const char *path)
{
	char *token = strchr(word, '%');
	CLEANUP_FREE char *pattern = NULL;
	size_t n;

	if (token)
		*token = '\0';
	for (n = strlen(word); n && word[n - 1] == '/'; n--)
		word[n - 1] = '\0';
	if (!strchr(word, '/'))
		return false;
	while (str_starts(word, "../") || str_starts(word, "./"))
		word = strchr(word, '/') + 1;
	pattern = xasprintf("%s%s%s", *word == '/' ? "" : "*/", word, token ? "*" : "");
	return !fnmatch(pattern, path, FNM_LEADING_DIR);
}

/* True if the line may name a file that affects logins. In sudoers, only includes count. */
static bool is_login_line(const char *file, const char *line)
{
	line += strspn(line, " \t");
	if (str_ends(file, "/MANIFEST"))
		return strstr(line, " symlink ") && (names_logins(file) || names_logins(line));
	if (str_starts(line, "#include") || str_starts(line, "@include"))
		return true;
	return *line != '#' && !strstr(file, "sudoers");
}

static bool refers_to(const struct reference_file *f, const char *path)
{
	static const char blanks[] = " \t\r=\"',";
	CLEANUP_FREE char *text = NULL;
	char *lines, *words;
	bool found = false;

	if (!names_logins(f->path) && !str_ends(f->path, "/MANIFEST"))
		return false;
	text = xstrndup(f->data, f->len);
	for (char *line = strtok_r(text, "\n", &lines); line; line = strtok_r(NULL, "\n", &lines)) {
		if (!is_login_line(f->path, line))
			continue;
		for (char *w = strtok_r(line, blanks, &words); w;
			w = strtok_r(NULL, blanks, &words))
			found = found || may_mean(w, path);
	}
	return found;
}

static bool logins_refer_to(const struct server_core *core, const struct host *h, const char *path)
{
	const struct catalogue *all = core->estate->catalogue;
	bool found = false;

	for (size_t i = 0; !found && i < all->check_count; i++) {
		size_t n;
		CLEANUP_FREE struct reference_file *files =
			refs_of(core->refs, h->name, all->checks[i].name, &n);

		for (size_t k = 0; !found && k < n; k++)
			found = refers_to(&files[k], path);
	}
	return found;
}

/* True if the file belongs to opsdeck or the ops repo, apart from the repo's scratch directory. */
static bool is_our_file(const struct server_core *core, const struct host *h, const char *path)
{
	const struct server_paths *p = &core->paths;
	bool in_scratch_dir =
		host_in_scratch_dir(h, path) && path_is_below(h->scratch_dir, p->repo);

	return path_is_below(path, p->state) || path_is_below(path, p->data) ||
	       (path_is_below(path, p->repo) && !in_scratch_dir) || str_eq(path, p->config) ||
	       str_eq(path, p->known_hosts);
}

const char *auto_repair_unfit(
	const struct server_core *core, const struct host *h, const char *object)
{
	const struct check *c = auto_check(core, h, object);

	if (never_automatic(object))
		return never_automatic(object);
	if (as_root_object(object))
		return as_root_object(object);
	if (!c)
		return *object == '/' ? "no check could verify an automatic fix: watch the file, "
					"and adopt it"
				      : "no check could verify an automatic fix: turn on the check "
					"`units`";
	if (*object != '/')
		return boundary_allows_restart(h, object)
			       ? NULL
			       : "the boundary does not allow its restart: add `may unit restart "
				 "UNIT` to boundary/HOST, and enrol the host again";
	if (is_our_file(core, h, object))
		return "it is one of opsdeck's own files";
	if (strs_has(&h->secret_files, object))
		return "it is secret";
	if (attributes_of(core, h, c, object).mode & 07111)
		return "the file is a program";
	if (names_logins(c->name) || logins_refer_to(core, h, object))
		return "sudoers, SSH or PAM refer to it";
	return NULL;
}

static enum fault file_fault(const struct finding *f, const char *path)
{
	CLEANUP(diff_freep) struct diff *diff = diff_from_json(f->diff);
	size_t files = 0;
	bool found = false;

	for (size_t i = 0; diff && i < diff->line_count; i++) {
		if (diff->lines[i].type != DIFF_FILE)
			continue;
		files++;
		found = found || str_eq(diff->lines[i].text, path + 1);
	}
	if (!found)
		return FAULT_NONE;
	if (files > 1)
		return FAULT_AMONG_OTHERS;
	return secret_has_placeholder(f->diff, strlen(f->diff)) ? FAULT_WITH_SECRET : FAULT_ALONE;
}

static enum fault unit_fault(const struct finding *f, const char *unit)
{
	bool found = false, others = false;

	for (size_t i = 0; i < f->item_count; i++)
		if (str_eq(f->items[i].name, unit))
			found = found || f->items[i].state == FINDING_CRIT;
		else
			others = others || finding_state_is_problem(f->items[i].state);
	if (!found)
		return FAULT_NONE;
	return others ? FAULT_AMONG_OTHERS : FAULT_ALONE;
}

enum fault auto_fault(struct server_core *core, const struct host *h, const char *object)
{
	const struct check *c = auto_check(core, h, object);
	enum fault fault = FAULT_NONE;
	struct finding f = {0};
	struct err e;

	if (!c || reader_finding(core->reader, h->name, c->name, &f, &e))
		return FAULT_NONE;
	if (f.state != FINDING_OK && f.condition != CONDITION_CHECKING)
		fault = *object == '/' ? file_fault(&f, object) : unit_fault(&f, object);
	finding_finish(&f);
	return fault;
}

/* Append the hash of `part` to `out`, and empty `part`. */
static void add_hash(struct buf *out, struct buf *part)
{
	char hash[SHA256_HEX];

	sha256_hex(hash, buf_str(part), part->len);
	buf_add(out, hash, BASIS_DIGITS);
	buf_reset(part);
}

static void add_file(struct buf *part, const struct reference_file *f)
{
	char hash[SHA256_HEX];

	if (!f)
		return;
	sha256_hex(hash, f->data, f->len);
	buf_addf(part, "%s %s\n", f->path, hash);
}

/* A skipped version only narrows what a rule does, so it does not stop the rules. */
static void add_params(struct buf *part, const struct host *h)
{
	static const char *const skips[] = {"updates_skip", "image_skip", "image_series", NULL};
	CLEANUP(doc_freep) struct doc *all = change_json(h->params), *kept = doc_new_map();

	for (size_t i = 0; i < doc_len(all); i++)
		if (!str_in(doc_key(all, i), skips))
			doc_set(kept, doc_key(all, i), doc_copy(doc_value(all, i)));
	json_write(part, kept);
}

/* The lines that come with a rule for updates must stop neither that rule nor the others. */
static void add_boundary(struct buf *part, const struct server_core *core, const struct host *h)
{
	size_t n;
	CLEANUP_FREE struct reference_file *files = refs_of(core->refs, h->name, "sudoers", &n);

	for (size_t i = 0; i < n; i++)
		add_file(part, &files[i]);
	for (const char *line = h->boundary; !str_empty(line); line += n + (line[n] == '\n')) {
		n = strcspn(line, "\n");
		if (!str_starts(line, AUTO_PATCH_LINE) && !str_starts(line, AUTO_SECURITY_LINE))
			buf_addf(part, "%.*s\n", (int)n, line);
	}
	buf_addf(part, "%s %s %d %s %d %s\n", h->name, h->address ? h->address : "", h->port,
		h->user[IDENTITY_APPLY], (int)h->sudo, h->scratch_dir ? h->scratch_dir : "");
}

static char *make_basis(struct server_core *core, const struct host *h, const char *object)
{
	const struct check *c = auto_check(core, h, object);
	struct buf out = {0};
	CLEANUP(buf_finish) struct buf part = {0};
	CLEANUP_FREE char *runbook = NULL;
	struct err e;

	if (c && *object == '/') {
		struct manifest_entry m = attributes_of(core, h, c, object);

		buf_addf(&part, "%o %lld %lld\n", m.mode, (long long)m.uid, (long long)m.gid);
	}
	if (c) {
		CLEANUP(doc_freep)
		struct doc *ignored = exceptions_for_paths(&core->estate->exceptions, h, c->name);

		add_file(&part, reference_of(core, h, c, *object == '/' ? object : ""));
		if (doc_len(ignored))
			json_write(&part, ignored);
	}
	add_hash(&out, &part);
	buf_addf(&part, "%s ", c ? c->digest : "");
	add_params(&part, h);
	add_hash(&out, &part);
	if (c && !reader_doc(
			 core->reader, "runbook", c->runbook ? c->runbook : c->name, &runbook, &e))
		buf_adds(&part, runbook);
	add_hash(&out, &part);
	add_boundary(&part, core, h);
	add_hash(&out, &part);
	return buf_take(&out);
}

const char *auto_basis(struct server_core *core, const struct host *h, const char *object)
{
	struct doc **cache = &changes_of(core)->bases;
	CLEANUP_FREE char *key = xasprintf("%s %s", h->name, object);

	if (!str_eq(doc_get_str(*cache, "commit", ""), core->accepted)) {
		doc_free(*cache);
		*cache = doc_new_map();
		doc_set_str(*cache, "commit", core->accepted);
	}
	if (!doc_get(*cache, key)) {
		CLEANUP_FREE char *made = make_basis(core, h, object);

		doc_set_str(*cache, key, made);
	}
	return doc_get_str(*cache, key, "");
}
