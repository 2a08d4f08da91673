/* The reference of a file, folder or link that a change has written or removed. */
#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "server/change/run/run.h"
#include "base/codec/redact/private.h"
#include "base/codec/redact/secret.h"
#include "config/estate.h"
#include "config/manifest.h"
#include "config/references.h"
#include "config/runner/boundary.h"
#include "config/gate/gate.h"

/* What the kinds print: "absent", or "TYPE MODE UID GID". A link adds its target, and a file step
 * "ID public|readable|closed". */
enum { RESULT_TYPE, RESULT_MODE, RESULT_UID, RESULT_GID, RESULT_ID, RESULT_ACCESS, RESULT_WORDS };

struct written {
	struct proposal *refs;
	const struct server_core *core;
	const struct step *step;
	const struct host *host;
	struct manifest_entry entry; /* borrows its texts */
	bool readable;		     /* by the runner, for the server */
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
		*s = (struct step){.kind = xstrdup(KIND_REFERENCE), .object = xstrdup(path)};
	}
	str_set(&s->verb, data ? "write" : "remove");
	free(s->content);
	s->content = data ? xmemdup(data, n) : NULL;
	s->content_len = n;
}

/* The text of a file below refs/HOST/ as it is by now; NULL if there is none. Borrowed. */
static const char *current(const struct written *w, const char *below)
{
	CLEANUP_FREE char *path = xasprintf("refs/%s/%s", w->host->name, below);
	const struct step *s = find_step(w->refs, path);
	const struct reference_file *f = refs_find(w->core->refs, path + strlen("refs/"));

	return s ? s->content : f ? f->data : NULL;
}

static void put(const struct written *w, const char *below, const char *text)
{
	CLEANUP_FREE char *path = xasprintf("refs/%s/%s", w->host->name, below);

	if (!str_eq(current(w, below), text))
		follow_put(w->refs, path, text, text ? strlen(text) : 0);
}

/* Everybody has seen the step's content, so it can be the reference, if the check can compare it,
 * and the file was not private.
 * Return false if no reference can be made. */
static bool make_text(
	struct buf *out, const struct written *w, const struct check *c, const char *old)
{
	const struct step *s = w->step;
	const char *text = step_shows_file(s) ? s->content : s->copy_text;
	size_t n = s->copy_text ? strlen(s->copy_text) : s->content_len;
	const struct redact estate = core_redact(w->core);
	struct redact of_file;
	const struct redact *redact = redact_in_host_file(&of_file, &estate, s->object);

	if (text && !(old && redact_is_whole(old, strlen(old))) && (w->readable || !c->watches) &&
		!file_is_secret(&w->host->secret_files, s->object) && file_is_text(text, n)) {
		secret_hide(out, redact, text, n);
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

/* Return false if the MANIFEST must stay as it is. */
static bool follow_content(struct manifest *m, const struct written *w, const struct check *c)
{
	CLEANUP_FREE char *below = xasprintf("%s%s", c->name, w->step->object);
	const struct manifest_entry *old = manifest_get(m, w->entry.path);
	CLEANUP(buf_finish) struct buf text = {0};
	struct manifest_entry entry = w->entry;

	if (step_removes(w->step)) {
		put(w, below, NULL);
		manifest_remove(m, entry.path);
		return true;
	}
	if (!(step_copy(w->step) && old && str_eq(old->copy, entry.copy))) {
		if (!make_text(&text, w, c, current(w, below)))
			return false;
		put(w, below, buf_str(&text));
		if (!c->watches || !secret_has_placeholder(buf_str(&text), text.len))
			*entry.copy = '\0';
	}
	manifest_put(m, &entry);
	return true;
}

/* Take only what the step has set: the rest may be drift. Return false as follow_content does. */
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
	const char *old = current(w, name);
	CLEANUP(manifest_finish) struct manifest m = {0};
	CLEANUP(buf_finish) struct buf before = {0}, after = {0};

	/* If watched files wait for their first adoption, this one waits with them. */
	if (old ? manifest_read(&m, old, strlen(old), name, NULL) : w->host->watch.n > 0)
		return;
	buf_adds(&before, MANIFEST_HEAD);
	manifest_write(&before, &m);
	if (!(step_is(w->step, KIND_PATH) ? follow_path(&m, w) : follow_content(&m, w, c)))
		return;
	buf_adds(&after, MANIFEST_HEAD);
	manifest_write(&after, &m);
	if (!str_eq(before.data, after.data))
		put(w, name, after.data);
}

static void update_watch_list(const struct written *w)
{
	const char *old = current(w, WATCH_LIST), *path = w->step->object;
	CLEANUP(strs_finish) struct strs listed = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	bool wanted = !step_removes(w->step);

	watch_list_read(&listed, old ? old : "", old ? strlen(old) : 0);
	if (strs_has(&listed, path) == wanted || (wanted && watch_covers(&w->host->watch, path)))
		return;
	watch_list_change(&text, old, path, wanted);
	put(w, WATCH_LIST, wanted || listed.n > 1 ? text.data : NULL);
}

/* The entry borrows from `words`. Its type stays NULL if nothing is there. */
static bool read_result(struct written *w, const struct strs *words)
{
	bool is_file = step_is(w->step, KIND_FILE);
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

	return watch_pattern_ok(path) && !strchr(path, '*') && !boundary_bars(w->host, path) &&
	       !strs_has(&w->host->without, WATCH_CHECK);
}

void follow_file(struct proposal *refs, const struct server_core *core, const struct step *s,
	const char *result)
{
	const struct catalogue *all = core->estate->catalogue;
	const struct check *files = catalogue_check(all, WATCH_CHECK);
	struct written w = {.refs = refs,
		.core = core,
		.step = s,
		.host = fleet_host(core->estate->fleet, s->host)};
	CLEANUP(strs_finish) struct strs words = {0};
	bool covered = false;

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
	if (step_is(s, KIND_PATH))
		return;
	if (!covered && files && files->watches && can_be_watched(&w))
		follow_check(&w, files);
	else if (!watch_covers(&w.host->watch, s->object))
		return;
	update_watch_list(&w);
}
