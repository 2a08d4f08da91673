#include "config.h"

#include "base/file.h"
#include "judge/compare/parts.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/hash.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "base/codec/redact/private_files.h"
#include "base/codec/redact/refuse_secrets.h"
#include "config/manifest.h"
#include "config/sudo/sudoers.h"
#include "judge/compare/apply_exceptions.h"
#include "judge/compare/live_files.h"
#include "judge/compare/temporary_guests.h"
#include "model/fleet/host.h"

#define CONTEXT_LINES 5
#define SUMMARY_FILES 3

/* ---- both sides ---- */

/* The reference or live version of a file: its metadata and its contents. */
struct side {
	const struct manifest_entry *entry; /* the file's metadata; NULL if the file is missing */
	const char *data; /* the file's contents; NULL for a directory or link, or if not kept */
	size_t len;
	bool token; /* true if the reference has only a keyed hash of the file's content */
	bool live;
	bool is_public;
	const char *sum; /* SHA-256 of a live file whose contents were not sent; or NULL */
};

struct tree {
	struct verdict_list *verdicts;
	const struct compare_input *in;
	struct diff *diff;
	struct manifest ref;
	struct live live;
	struct buf summary;
	struct strs secret_files;
	struct strs watched; /* path patterns watched on the host; empty for a tar archive */
	bool secret;	     /* true if the file being compared is private */
	int files;	     /* number of files that differ */
};

/* ---- comparing ---- */

static void add_note(struct tree *t, struct buf *notes, const char *text)
{
	diff_add(t->diff, DIFF_NOTE, 0, 0, text, strlen(text));
	buf_addf(notes, "%s%s", notes->len ? ", " : "", text);
}

static void __attribute__((format(printf, 3, 4)))
add_notef(struct tree *t, struct buf *notes, const char *fmt, ...)
{
	va_list ap;
	CLEANUP_FREE char *text = NULL;

	va_start(ap, fmt);
	text = xvasprintf(fmt, ap);
	va_end(ap);
	add_note(t, notes, text);
}

static void diff_metadata(struct tree *t, struct buf *notes, const struct manifest_entry *ref,
	const struct manifest_entry *live, const struct doc *except)
{
	if (!str_eq(ref->type, live->type))
		add_notef(t, notes, "%s -> %s", ref->type, live->type);
	/* The mode of a symlink has no meaning (symlink(7)). */
	if (ref->mode != live->mode && !except_ignores(except, "mode") &&
		!str_eq(live->type, "symlink"))
		add_notef(t, notes, "mode %04o -> %04o", ref->mode, live->mode);
	if ((ref->uid != live->uid || ref->gid != live->gid) && !except_ignores(except, "owner"))
		add_notef(t, notes, "owner %lld:%lld -> %lld:%lld", (long long)ref->uid,
			(long long)ref->gid, (long long)live->uid, (long long)live->gid);
	if (!str_eq(ref->link, live->link) && !except_ignores(except, "content"))
		add_notef(t, notes, "link %s -> %s", ref->link ? ref->link : "(none)",
			live->link ? live->link : "(none)");
}

static bool is_file(const struct side *side)
{
	return side->entry && str_eq(side->entry->type, "file");
}

/* Return the contents, redacted and without the lines that an exception ignores; NULL if there are
 * none. The caller frees the result. */
static char *normalise(
	const struct tree *t, const struct side *side, const struct doc *except, size_t *len)
{
	CLEANUP(buf_finish) struct buf text = {0}, kept = {0};
	struct buf out = {0};
	struct redact of_file;
	const struct redact *redact;
	CLEANUP_FREE char *jobs = NULL;
	struct side lasting;

	*len = 0;
	if (!side->data && !(side->live && is_file(side)))
		return NULL;
	if (side->live && side->data && str_eq(side->entry->path, "etc/pve/jobs.cfg") &&
		file_is_text(side->data, side->len)) {
		lasting = *side;
		lasting.data = jobs = jobs_without_temporary_guests(side->data);
		lasting.len = strlen(jobs);
		side = &lasting;
	}
	redact = redact_in_host_file(&of_file, t->in->redact, side->entry->path);
	if (!side->data)
		buf_adds(&text, side->sum ? side->sum : side->entry->copy);
	else if (t->secret)
		buf_add(&text, side->data, side->len);
	else if (side->live)
		file_redact(&text, t->in->redact, side->entry->path, side->data, side->len);
	else
		file_hide(&text, t->in->redact, side->entry->path, side->data, side->len);
	except_filter(&kept, side->data && !side->token ? except : NULL, buf_str(&text), text.len);
	redact_whole(&out, t->secret && !side->token ? redact : NULL, buf_str(&kept), kept.len);
	*len = out.len;
	return buf_take(&out);
}

/* True if the file has an open reference, but its redacted text may have a new credential. */
static bool gains_secret(const struct side *ref, const char *redacted)
{
	return ref->data && !ref->token && redacted &&
	       file_gains_secret(ref->entry->path, ref->data, redacted);
}

static void diff_contents(struct tree *t, struct buf *notes, const struct side *ref,
	const struct side *live, const struct doc *except)
{
	size_t old_len, new_len;
	CLEANUP_FREE char *old = normalise(t, ref, except, &old_len),
			  *new = normalise(t, live, except, &new_len);
	CLEANUP(diff_freep) struct diff *d = diff_new();
	bool is_withheld;

	if ((!old && !new) || (old && new &&old_len == new_len && !memcmp(old, new, old_len)))
		return;
	is_withheld = !t->secret && gains_secret(ref, new);
	if (is_withheld) {
		t->secret = true;
		free(old);
		free(new);
		old = normalise(t, ref, except, &old_len);
		new = normalise(t, live, except, &new_len);
	}
	t->verdicts->hashes_differ |= ref->entry && live->entry && *ref->entry->copy &&
				      *live->entry->copy &&
				      !str_eq(ref->entry->copy, live->entry->copy);
	diff_lines(d, old, old_len, new, new_len, NULL);
	diff_trim(d, CONTEXT_LINES);
	diff_append(t->diff, d);
	buf_adds(notes, notes->len ? ", " : "");
	if (t->secret)
		buf_adds(notes, old && new ? "private content changed" : "private");
	else if (d->added || d->removed)
		buf_addf(notes, "+%d -%d", d->added, d->removed);
	else
		buf_adds(notes, "contents differ");
	if (is_withheld)
		add_notef(t, notes,
			"it may have a new credential (`opsdeck drift adopt HOST --path /%s` shows "
			"it)",
			live->entry->path);
}

/* True if a hash computed on the host shows that a file's contents match the reference. */
static bool has_same_hash(const struct side *ref, const struct side *live)
{
	char sum[SHA256_HEX];

	if (!ref->data || !is_file(live))
		return false;
	if (ref->token)
		return *ref->entry->copy && str_eq(ref->entry->copy, live->entry->copy);
	if (live->data || !live->sum)
		return false;
	sha256_hex(sum, ref->data, ref->len);
	return str_eq(sum, live->sum);
}

static void compare_both(struct tree *t, struct buf *notes, const struct side *ref,
	const struct side *live, const struct doc *except)
{
	diff_metadata(t, notes, ref->entry, live->entry, except);
	if (except_ignores(except, "content") || has_same_hash(ref, live))
		return;
	if (str_eq(ref->entry->type, "file") && !ref->data)
		add_note(t, notes, "the reference has no contents for this file");
	else
		diff_contents(t, notes, ref, live, except);
}

static void compare_one_side(struct tree *t, struct buf *notes, const struct side *ref,
	const struct side *live, const struct doc *except)
{
	const struct manifest_entry *e = live->entry ? live->entry : ref->entry;

	if (live->entry && !manifest_fits_git(e->path))
		add_note(t, notes, "git cannot keep this name: add its path to exceptions.yml");
	else if (live->entry)
		add_note(t, notes, "not in the reference");
	else
		add_note(t, notes, "missing on the host");
	add_notef(t, notes, "%s %04o %lld:%lld%s%s", e->type, e->mode, (long long)e->uid,
		(long long)e->gid, e->link ? " -> " : "", e->link ? e->link : "");
	diff_contents(t, notes, ref, live, except);
}

static bool is_shared_sudoers(const struct reference_file *own, const struct side *live)
{
	CLEANUP_FREE char *text = sudoers_of_bastion(true, true);

	return str_eq(own->path, JUDGE_OWN_SUDOERS) && live->data && live->len == strlen(text) &&
	       !memcmp(live->data, text, live->len);
}

/* If `path` is one of opsdeck's own sudoers files, return its generated reference; else NULL. */
static const struct reference_file *own_sudoers(const struct tree *t, const char *path)
{
	if (str_eq(path, &SETUP_SUDOERS_FILE[1]))
		return compare_ref(t->in, JUDGE_SETUP_SUDOERS);
	return str_eq(path, &SUDOERS_FILE[1]) ? compare_ref(t->in, JUDGE_OWN_SUDOERS) : NULL;
}

/* The expected content of opsdeck's own sudoers file. The rules that a bastion needs to be watched
 * both locally and over SSH are accepted too. */
static struct side own_side(const struct reference_file *own, const struct side *live)
{
	static char type[] = "file", path[] = SUDOERS_FILE;
	static const struct manifest_entry entry = {.path = path, .mode = 0440, .type = type};

	if (is_shared_sudoers(own, live))
		return (struct side){.entry = &entry, .data = live->data, .len = live->len};
	return (struct side){.entry = &entry, .data = own->data, .len = own->len};
}

/* True if the file's text must be hidden. With `released`, an operator is reviewing the file for a
 * new reference, and fewer restrictions apply. */
static bool is_private(const struct tree *t, const char *path, const struct side *ref,
	const struct side *live, bool released)
{
	CLEANUP_FREE char *absolute = xasprintf("/%s", path);

	if (file_is_secret(&t->secret_files, absolute) || (is_file(live) && !live->data))
		return true;
	if (is_file(live) && !file_stays_open(path, live->is_public, live->data, live->len))
		return true;
	if (released || ref->data)
		return !released && ref->token;
	return is_file(live) && !file_is_open(path, live->is_public, live->data, live->len);
}

/* True if the path is still watched; the reference may list paths that no longer are. */
static bool is_watched(const struct tree *t, const char *path)
{
	CLEANUP_FREE char *absolute = xasprintf("/%s", path);

	return !t->watched.n || watch_covers(&t->watched, absolute);
}

/* Add one path's header and differences to the diff. Add nothing if the path is unchanged. */
static void compare_path(
	struct tree *t, const char *path, const struct side *ref, const struct side *live)
{
	const struct doc *except = except_find(t->in->params, path);
	CLEANUP(buf_finish) struct buf notes = {0};
	size_t start = t->diff->line_count;

	if ((!live->entry && (except_ignores(except, "missing") || !is_watched(t, path))) ||
		(!ref->entry && except_ignores(except, "extra")))
		return;
	t->secret = is_private(t, path, ref, live, false);
	diff_add(t->diff, DIFF_FILE, 0, 0, path, strlen(path));
	if (ref->entry && live->entry)
		compare_both(t, &notes, ref, live, except);
	else
		compare_one_side(t, &notes, ref, live, except);
	if (!notes.len) {
		free(t->diff->lines[start].text);
		t->diff->line_count = start;
	} else if (t->files++ < SUMMARY_FILES) {
		buf_addf(&t->summary, "%s/%s: %s", t->summary.len ? "; " : "", path, notes.data);
		if (own_sudoers(t, path))
			buf_addf(&t->summary, " (`%s` restores it)",
				str_eq(path, &SETUP_SUDOERS_FILE[1]) ? "sudo opsdeck setup"
								     : "opsdeck host enrol");
	}
}

static struct side ref_side(const struct tree *t, const struct manifest_entry *entry)
{
	struct side side = {.entry = entry};
	const struct reference_file *file;
	CLEANUP_FREE char *path = NULL;

	if (!entry || !str_eq(entry->type, "file"))
		return side;
	path = xasprintf("%s/%s", t->in->name, entry->path);
	file = compare_ref(t->in, path);
	if (file) {
		side.data = file->data;
		side.len = file->len;
		side.token = redact_is_whole(side.data, side.len);
	}
	return side;
}

static struct side live_side(const struct tree *t, size_t i)
{
	const struct doc *raw = t->live.raw[i], *content = doc_get(raw, "data");

	return (struct side){.entry = &t->live.entries.entries[i],
		.data = doc_str(content),
		.len = doc_str_len(content),
		.live = true,
		.is_public = doc_get_bool(raw, "public", false),
		.sum = doc_get_str(raw, "sum", NULL)};
}

static void compare_all(struct tree *t)
{
	const struct manifest *ref = &t->ref, *live = &t->live.entries;
	size_t i = 0, k = 0;

	while (i < ref->count || k < live->count) {
		int order = i == ref->count ? 1
			    : k == live->count
				    ? -1
				    : strcmp(ref->entries[i].path, live->entries[k].path);
		struct side ref_at = ref_side(t, order <= 0 ? &ref->entries[i] : NULL);
		struct side live_at = {0};

		const char *path = order <= 0 ? ref->entries[i].path : live->entries[k].path;
		const struct reference_file *own = own_sudoers(t, path);

		if (order >= 0)
			live_at = live_side(t, k);
		if (own)
			ref_at = own_side(own, &live_at);
		if (!own || live_at.entry)
			compare_path(t, path, &ref_at, &live_at);
		i += order <= 0;
		k += order >= 0;
	}
}

/* ---- entry points ---- */

static const struct compare_read *tree_read(const struct compare_input *in)
{
	const char *from = doc_get_str(doc_get(in->check, "baseline"), "from", "");
	const struct compare_read *read = compare_find_read(in, from);

	return read && read->read && read->raw ? read : NULL;
}

static void read_watched(struct tree *t)
{
	const struct reference_file *list = compare_ref(t->in, WATCH_LIST);

	doc_strs(&t->watched, doc_get(t->in->params, "opsdeck_watch"));
	if (list)
		watch_list_read(&t->watched, list->data, list->len);
}

static int tree_open(struct tree *t, const struct compare_input *in, struct err *e)
{
	const struct compare_read *read = tree_read(in);
	const char *root = live_root(in);

	*t = (struct tree){.in = in};
	if (!read)
		return err_set(e, ERR_FAIL,
			"the files could not be read from the host for comparison with their "
			"references");
	if (!root)
		return err_set(e, ERR_INPUT,
			"the host has no parameter that names the directory to compare with the "
			"reference");
	doc_strs(&t->secret_files, doc_get(in->params, "opsdeck_secret"));
	if (doc_get(read->value, "blind"))
		read_watched(t);
	live_read(&t->live, read->raw, root);
	return 0;
}

static void tree_close(struct tree *t)
{
	manifest_finish(&t->ref);
	live_finish(&t->live);
	strs_finish(&t->secret_files);
	strs_finish(&t->watched);
	buf_finish(&t->summary);
}

void compare_tree(struct verdict_list *l, const struct compare_input *in)
{
	CLEANUP_FREE char *path = xasprintf("%s/MANIFEST", in->name);
	const struct reference_file *file = compare_ref(in, path);
	struct err e = {0};
	struct tree t;

	if (!tree_read(in)) /* compare_reads() has already reported the failure */
		return;
	if (tree_open(&t, in, &e) ||
		(file && manifest_read(&t.ref, file->data, file->len, path, &e))) {
		verdict_add(l, FINDING_UNKNOWN, "baseline", "%s", e.msg);
	} else if (!file) {
		compare_no_reference(l);
	} else {
		t.verdicts = l;
		t.diff = diff_new();
		compare_all(&t);
		if (t.files > SUMMARY_FILES)
			buf_addf(&t.summary, "; and %d more", t.files - SUMMARY_FILES);
		if (t.files) {
			verdict_add(l, FINDING_DRIFT, "diff", "%s", buf_str(&t.summary));
			l->diff = t.diff;
			l->of_files = true;
		} else {
			diff_free(t.diff);
		}
	}
	tree_close(&t);
}

static bool ignored_whole(const struct tree *t, const char *path)
{
	const struct doc *except = except_find(t->in->params, path);

	return except_ignores(except, "content") && except_ignores(except, "mode") &&
	       except_ignores(except, "owner") && except_ignores(except, "extra") &&
	       except_ignores(except, "missing");
}

static void emit_file(const struct tree *t, const char *below, const char *data, size_t n,
	compare_file_fn *fn, void *arg)
{
	CLEANUP_FREE char *path = xasprintf("%s/%s", t->in->name, below);

	fn(arg, path, data, n);
}

/*
 * True if this adoption may store the file's text: the operator has named the file, or the file is
 * new and world-readable.
 */
static bool is_released(const struct tree *t, const struct side *ref, const struct side *live)
{
	const char *named = t->in->release;

	return named &&
	       (str_eq(named, live->entry->path) || (!ref->data && (live->entry->mode & S_IROTH)));
}

/*
 * Pass a redacted file to the callback that writes the new reference. A private file is hashed,
 * without the lines that an exception ignores. Return true if any contents were withheld.
 */
static bool emit_redacted(struct tree *t, const struct side *live, compare_file_fn *fn, void *arg)
{
	const char *path = live->entry->path;
	const struct doc *except = except_find(t->in->params, path);
	struct side ref = ref_side(t, manifest_get(&t->ref, path));
	bool released = is_released(t, &ref, live);
	size_t n;
	CLEANUP_FREE char *text = NULL;

	t->secret = is_private(t, path, &ref, live, released);
	text = normalise(t, live, t->secret ? except : NULL, &n);
	if (!t->secret && (redact_is_whole(text, n) || secret_scan("", text, n, NULL) ||
				  (!released && gains_secret(&ref, text)))) {
		t->secret = true;
		free(text);
		text = normalise(t, live, except, &n);
	}
	if (t->secret && ref.token && has_same_hash(&ref, live))
		emit_file(t, path, ref.data, ref.len, fn, arg);
	else
		emit_file(t, path, text, n, fn, arg);
	return secret_has_placeholder(text, n);
}

/* Call fn with data == NULL for each file of the old reference that the new reference lacks. */
static void drop_old(
	const struct tree *t, const struct manifest *kept, compare_file_fn *fn, void *arg)
{
	CLEANUP_FREE char *prefix = xasprintf("%s/", t->in->name);

	for (size_t i = 0; i < t->in->ref_count; i++) {
		const char *path = t->in->refs[i].path, *below = path + strlen(prefix);
		const struct manifest_entry *entry;

		if (!str_starts(path, prefix) || str_eq(below, "MANIFEST"))
			continue;
		entry = manifest_get(kept, below);
		if (!entry || !str_eq(entry->type, "file"))
			fn(arg, path, NULL, 0);
	}
}

int compare_tree_adopt(
	const struct compare_input *in, compare_file_fn *fn, void *arg, struct err *e)
{
	CLEANUP(manifest_finish) struct manifest kept = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(tree_close) struct tree t = {0};
	CLEANUP_FREE char *name = xasprintf("%s/MANIFEST", in->name);
	const struct reference_file *old = compare_ref(in, name);

	if (tree_open(&t, in, e))
		return -1;
	if (old && manifest_read(&t.ref, old->data, old->len, name, NULL))
		t.ref = (struct manifest){0}; /* the adoption replaces a broken MANIFEST */
	for (size_t i = 0; i < t.live.entries.count; i++) {
		struct side side = live_side(&t, i);
		struct manifest_entry entry = *side.entry;
		const char *path = entry.path;

		if (ignored_whole(&t, path) || own_sudoers(&t, path) || !manifest_fits_git(path))
			continue;
		if (is_file(&side) && !emit_redacted(&t, &side, fn, arg))
			*entry.copy = '\0';
		manifest_put(&kept, &entry);
	}
	buf_adds(&text, MANIFEST_HEAD);
	manifest_write(&text, &kept);
	emit_file(&t, "MANIFEST", buf_str(&text), text.len, fn, arg);
	drop_old(&t, &kept, fn, arg);
	return 0;
}
