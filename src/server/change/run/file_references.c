#include "config.h"

#include "server/change/run/file_references.h"

#include <string.h>

#include "base/buf.h"
#include "base/codec/redact/private_files.h"
#include "base/codec/redact/refuse_secrets.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/gate/gate.h"
#include "config/manifest.h"
#include "config/references.h"
#include "config/runner/boundary.h"
#include "model/guests.h"
#include "server/change/run/backup_job.h"
#include "server/change/run/image_edits.h"

/*
 * The result line of a file or path step: "absent", or "TYPE MODE UID GID". For a link, the target
 * follows; for a file step, "ID public|readable|closed".
 */
enum { RESULT_TYPE, RESULT_MODE, RESULT_UID, RESULT_GID, RESULT_ID, RESULT_ACCESS, RESULT_WORDS };

struct written {
	struct proposal *refs;
	const struct server_core *core;
	const struct step *step;
	const struct host *host;
	struct manifest_entry entry; /* the file's new attributes; the strings are borrowed */
	bool readable;		     /* true if the boundary lets the server read the file */
};

static struct step *find_step(const struct proposal *refs, const char *path)
{
	for (size_t i = 0; i < refs->step_count; i++)
		if (str_eq(refs->steps[i].object, path))
			return &refs->steps[i];
	return NULL;
}

void follow_put(struct proposal *refs, const char *path, const char *data, size_t n)
{
	struct step *s = find_step(refs, path);

	if (!s) {
		s = ARR_ADD(refs->steps, refs->step_count, refs->step_cap);
		*s = (struct step){.type = xstrdup(TYPE_REFERENCE), .object = xstrdup(path)};
	}
	str_set(&s->verb, data ? "write" : "remove");
	free(s->content);
	s->content = data ? xmemdup(data, n) : NULL;
	s->content_len = n;
}

/* Return a reference file's text, including pending updates, or NULL. The text is borrowed. */
static const char *current_text(const struct written *w, const char *below)
{
	CLEANUP_FREE char *path = xasprintf("refs/%s/%s", w->host->name, below);
	const struct step *s = find_step(w->refs, path);
	const struct reference_file *f = refs_find(w->core->refs, path + strlen("refs/"));

	if (s)
		return s->content;
	return f ? f->data : NULL;
}

static void put_reference(const struct written *w, const char *below, const char *text)
{
	CLEANUP_FREE char *path = xasprintf("refs/%s/%s", w->host->name, below);

	if (!str_eq(current_text(w, below), text))
		follow_put(w->refs, path, text, text ? strlen(text) : 0);
}

/*
 * Make the new reference of a written file: the text if the file is public and readable by the
 * check, and otherwise a token for the content. Return false if no reference can be made.
 */
static bool make_text(
	struct buf *out, const struct written *w, const struct check *c, const char *old)
{
	const struct step *s = w->step;
	const char *text = step_shows_file(s) ? s->content : s->copy_text;
	size_t n = s->copy_text ? strlen(s->copy_text) : s->content_len;
	const struct redact keyed = core_redact(w->core);
	struct redact of_file;
	const struct redact *redact = redact_in_host_file(&of_file, &keyed, s->object);

	if (text && !(old && redact_is_whole(old, strlen(old))) && (w->readable || !c->watches) &&
		!file_is_secret(&w->host->secret_files, s->object) && file_is_text(text, n)) {
		file_hide(out, &keyed, s->object, text, n);
		if (!redact_is_whole(buf_str(out), out->len) &&
			!secret_scan("", buf_str(out), out->len, NULL))
			return true;
		buf_reset(out);
	}
	if (c->watches)
		redact_whole(out, redact, w->entry.copy, MANIFEST_COPY_LEN);
	else if (step_shows_file(s))
		redact_whole(out, redact, s->content, s->content_len);
	return out->len;
}

/* Update a file's reference and MANIFEST entry. Return false if the MANIFEST must not change. */
static bool follow_content(struct manifest *m, const struct written *w, const struct check *c)
{
	CLEANUP_FREE char *below = xasprintf("%s%s", c->name, w->step->object);
	const struct manifest_entry *old = manifest_get(m, w->entry.path);
	CLEANUP(buf_finish) struct buf text = {0};
	struct manifest_entry entry = w->entry;

	if (step_removes(w->step)) {
		put_reference(w, below, NULL);
		manifest_remove(m, entry.path);
		return true;
	}
	if (!(step_copy(w->step) && old && str_eq(old->copy, entry.copy))) {
		if (!make_text(&text, w, c, current_text(w, below)))
			return false;
		put_reference(w, below, buf_str(&text));
		if (!c->watches || !secret_has_placeholder(buf_str(&text), text.len))
			*entry.copy = '\0';
	}
	manifest_put(m, &entry);
	return true;
}

/* Update a path's manifest entry with only the attributes that the step set, since others may be
 * drift. Return false if the entry must stay as it is. */
static bool follow_path(struct manifest *m, const struct written *w)
{
	const struct manifest_entry *old = manifest_get(m, w->entry.path);
	const struct strmap *params = &w->step->params;
	struct manifest_entry entry = w->entry;

	if (old && str_eq(old->type, "file") != str_eq(entry.type, "file"))
		return false;
	if (!entry.type) {
		manifest_remove(m, entry.path);
		return true;
	}
	if (str_eq(w->step->verb, "remove") || (str_eq(w->step->verb, "mode") && !old))
		return false;
	if (str_eq(w->step->verb, "mode")) {
		entry.uid = strmap_get(params, "owner") ? entry.uid : old->uid;
		entry.gid = strmap_get(params, "group") ? entry.gid : old->gid;
		entry.mode = strmap_get(params, "mode") ? entry.mode : old->mode;
		memcpy(entry.copy, old->copy, sizeof entry.copy);
	}
	manifest_put(m, &entry);
	return true;
}

static void follow_check(const struct written *w, const struct check *c)
{
	CLEANUP_FREE char *name = xasprintf("%s/MANIFEST", c->name);
	const char *old = current_text(w, name);
	CLEANUP(manifest_finish) struct manifest m = {0};
	CLEANUP(buf_finish) struct buf before = {0}, after = {0};

	/* Do not create a partial set of references if the watched files were never adopted. */
	if (old ? manifest_read(&m, old, strlen(old), name, NULL) : w->host->watch.n > 0)
		return;
	buf_adds(&before, MANIFEST_HEAD);
	manifest_write(&before, &m);
	if (!(step_is(w->step, TYPE_PATH) ? follow_path(&m, w) : follow_content(&m, w, c)))
		return;
	buf_adds(&after, MANIFEST_HEAD);
	manifest_write(&after, &m);
	if (!str_eq(before.data, after.data))
		put_reference(w, name, after.data);
}

static void update_watch_list(const struct written *w)
{
	const char *old = current_text(w, WATCH_LIST), *path = w->step->object;
	CLEANUP(strs_finish) struct strs listed = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	bool wanted = !step_removes(w->step);

	watch_list_read(&listed, old ? old : "", old ? strlen(old) : 0);
	if (strs_has(&listed, path) == wanted || (wanted && watch_covers(&w->host->watch, path)))
		return;
	watch_list_change(&text, old, path, wanted);
	put_reference(w, WATCH_LIST, wanted || listed.n > 1 ? text.data : NULL);
}

/* Parse a step's result into a manifest entry, whose type is NULL if the path does not exist. */
static bool read_result(struct written *w, const struct strs *words)
{
	bool is_file = step_is(w->step, TYPE_FILE);
	long long uid, gid;

	w->entry = (struct manifest_entry){.path = w->step->object + 1};
	if (words->n == 1 && str_eq(words->v[0], "absent"))
		return step_removes(w->step) || (!is_file && str_eq(w->step->verb, "remove"));
	if (words->n < (is_file ? RESULT_WORDS : RESULT_ID) ||
		!str_int(words->v[RESULT_UID], 0, UINT32_MAX, &uid) ||
		!str_int(words->v[RESULT_GID], 0, UINT32_MAX, &gid))
		return false;
	w->entry.type = words->v[RESULT_TYPE];
	w->entry.mode = (unsigned)strtoul(words->v[RESULT_MODE], NULL, 8) & 07777;
	w->entry.uid = uid;
	w->entry.gid = gid;
	if (str_eq(w->entry.type, "symlink") && str_eq(w->step->verb, "link") &&
		words->n > RESULT_ID) {
		w->entry.link = words->v[RESULT_ID];
		return str_eq(w->entry.link, strmap_get(&w->step->params, "to"));
	}
	if (!is_file)
		return str_eq(w->entry.type, "dir") ||
		       (str_eq(w->entry.type, "file") && str_eq(w->step->verb, "mode"));
	w->readable = !str_eq(words->v[RESULT_ACCESS], "closed");
	return str_eq(w->entry.type, "file") && manifest_set_copy(&w->entry, words->v[RESULT_ID]);
}

static bool can_be_watched(const struct written *w)
{
	const char *path = w->step->object;

	return watch_pattern_ok(path) && !strchr(path, '*') && !boundary_forbids(w->host, path) &&
	       !strs_has(&w->host->without, WATCH_CHECK);
}

void follow_file(struct proposal *refs, const struct server_core *core, const struct step *s,
	const char *host, const char *result)
{
	const struct catalogue *all = core->estate->catalogue;
	const struct check *files = catalogue_check(all, WATCH_CHECK);
	struct written w = {.refs = refs,
		.core = core,
		.step = s,
		.host = fleet_host(core->estate->fleet, host)};
	CLEANUP(strs_finish) struct strs words = {0};
	bool covered = false;

	if (w.host && step_guest(s)) {
		const char *jobs = WATCH_CHECK JOBS_FILE;
		CLEANUP_FREE char *text = backup_job_patch(current_text(&w, jobs), result);

		if (text)
			put_reference(&w, jobs, text);
		return;
	}
	strs_split(&words, result, ' ');
	if (!w.host || str_eq(s->object, GATE_ROOT_LIST) || !read_result(&w, &words) ||
		!manifest_fits_git(w.entry.path) ||
		secret_scan("", s->object, strlen(s->object), NULL))
		return;
	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++)
		if (refs_cover(core->refs, w.host, c, s->object)) {
			follow_check(&w, c);
			covered = true;
		}
	if (step_is(s, TYPE_PATH))
		return;
	if (!covered && files && files->watches && can_be_watched(&w))
		follow_check(&w, files);
	else if (!watch_covers(&w.host->watch, s->object))
		return;
	update_watch_list(&w);
}

/* ---- compose files in which an update has changed tags ---- */

/* Return the reference of a private file that has the content with this ID. Caller frees. */
static char *token_of(const struct written *w, const char *path, const char *id)
{
	const struct redact keyed = core_redact(w->core);
	struct redact of_file;
	struct buf token = {0};

	redact_whole(&token, redact_in_host_file(&of_file, &keyed, path), id, strlen(id));
	return buf_take(&token);
}

/* True if the MANIFEST says that the file has the content with this ID. A token cannot tell, since
 * that of a file that everybody may read is made from its text. */
static bool has_content_id(const struct written *w, const char *path, const char *id)
{
	const char *name = WATCH_CHECK "/MANIFEST", *text = current_text(w, name);
	CLEANUP(manifest_finish) struct manifest m = {};
	const struct manifest_entry *entry;

	return *id && text && !manifest_read(&m, text, strlen(text), name, nullptr) &&
	       (entry = manifest_get(&m, path + 1)) && str_eq(entry->copy, id);
}

/* If the MANIFEST names the host's copy of the old content, let it name that of the new one. */
static void follow_copy(
	const struct written *w, const char *path, const char *old_id, const char *new_id)
{
	const char *name = WATCH_CHECK "/MANIFEST", *old = current_text(w, name);
	CLEANUP(manifest_finish) struct manifest m = {0};
	CLEANUP(buf_finish) struct buf text = {0};

	if (!old || manifest_read(&m, old, strlen(old), name, NULL))
		return;
	for (size_t i = 0; i < m.count; i++)
		if (str_eq(m.entries[i].path, path + 1) && str_eq(m.entries[i].copy, old_id) &&
			manifest_set_copy(&m.entries[i], new_id)) {
			buf_adds(&text, MANIFEST_HEAD);
			manifest_write(&text, &m);
			put_reference(w, name, text.data);
			return;
		}
}

/* Only the edit follows, so that whatever had drifted before still shows as drift. */
static void follow_image_edit(const struct written *w, const struct strs *result, const char *name,
	const char *old_id, const char *new_id)
{
	CLEANUP_FREE char *path = *name == '/' ? xstrdup(name) : path_join(w->step->object, name);
	CLEANUP_FREE char *text = NULL;
	CLEANUP_FREE char *below = xasprintf(WATCH_CHECK "%s", path);
	const char *old = current_text(w, below);

	if (!old)
		return;
	if (redact_is_whole(old, strlen(old)) && has_content_id(w, path, old_id))
		text = token_of(w, path, new_id);
	else
		text = image_edits_apply(old, name, result, &w->step->params);
	put_reference(w, below, text);
	follow_copy(w, path, old_id, new_id);
}

void follow_image_edits(struct proposal *refs, const struct server_core *core, const struct step *s,
	const char *result)
{
	const struct written w = {.refs = refs,
		.core = core,
		.step = s,
		.host = fleet_host(core->estate->fleet, s->host)};
	CLEANUP(strs_finish) struct strs words = {0}, names = {0};

	strs_split(&words, result, ' ');
	strs_split(&names, strmap_get(&s->params, "in"), ',');
	for (size_t i = 0; w.host && i < words.n; i++) {
		CLEANUP(strs_finish) struct strs parts = {0};

		strs_split(&parts, words.v[i], ':');
		if (parts.n == 4 && str_eq(parts.v[0], "edited") && strs_has(&names, parts.v[1]))
			follow_image_edit(&w, &words, parts.v[1], parts.v[2], parts.v[3]);
	}
}

/* ---- the files that a move of a checkout has changed ---- */

/* True if a watched file was as its reference says. Any other drift must still show. */
static bool had_no_drift(const struct written *w, const struct target *t, const char *old_id)
{
	const struct redact keyed = core_redact(w->core);
	const char *path = w->step->object;
	CLEANUP_FREE char *below = xasprintf(WATCH_CHECK "%s", path);
	const char *old = current_text(w, below);
	CLEANUP(buf_finish) struct buf text = {};
	char hash[SHA256_HEX];

	if (!old)
		return !*old_id;
	file_hide(&text, &keyed, path, old, strlen(old));
	sha256_hex(hash, buf_str(&text), text.len);
	return has_content_id(w, path, old_id) || str_eq(hash, strmap_get(&t->old_hashes, path));
}

static void follow_moved_file(struct written w, const struct target *t, const struct strs *parts)
{
	const struct check *files = catalogue_check(w.core->estate->catalogue, WATCH_CHECK);
	const struct strs result = {.v = parts->v + 2, .n = parts->n - 2};
	CLEANUP(step_finish)
	struct step s = {.type = xstrdup(TYPE_FILE),
		.verb = xstrdup(str_eq(result.v[0], "absent") ? "remove" : "write"),
		.object = xstrdup(parts->v[0]),
		.content = xstrdup(strmap_get(&t->new_texts, parts->v[0]))};

	s.content_len = s.content ? strlen(s.content) : 0;
	w.step = &s;
	if (files && path_is_within(s.object, t->object) && manifest_fits_git(s.object + 1) &&
		refs_cover(w.core->refs, w.host, files, s.object) && read_result(&w, &result) &&
		had_no_drift(&w, t, parts->v[1]))
		follow_check(&w, files);
}

void follow_checkout(struct proposal *refs, const struct server_core *core, const struct target *t,
	const char *result)
{
	const struct written w = {
		.refs = refs, .core = core, .host = fleet_host(core->estate->fleet, t->host)};
	CLEANUP(strs_finish) struct strs words = {};

	strs_split(&words, result, ' ');
	for (size_t i = 0; w.host && i < words.n; i++) {
		CLEANUP(strs_finish) struct strs parts = {};

		strs_split(&parts, words.v[i], ':');
		if (parts.n > 2)
			follow_moved_file(w, t, &parts);
	}
}
