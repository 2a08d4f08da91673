#include "config.h"

#include "config/manifest.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"

#define FIELDS 6
#define ENTRIES_MAX 100000

bool manifest_path_ok(const char *path)
{
	for (;;) {
		size_t n = strcspn(path, "/");

		if (!n || (path[0] == '.' && (n == 1 || (n == 2 && path[1] == '.'))))
			return false;
		if (!path[n])
			return true;
		path += n + 1;
	}
}

bool manifest_fits_git(const char *path)
{
	const char *at = path;

	for (size_t n; *at; at += n + (at[n] == '/')) {
		n = strcspn(at, "/");
		if (n == 4 && !strncasecmp(at, ".git", 4))
			return false;
	}
	return path_is_clean_relative(path) && !str_eq(path, "MANIFEST");
}

bool manifest_set_copy(struct manifest_entry *entry, const char *text)
{
	if (!text || strspn(text, "0123456789abcdef") != MANIFEST_COPY_LEN ||
		text[MANIFEST_COPY_LEN])
		return false;
	memcpy(entry->copy, text, sizeof entry->copy);
	return true;
}

static void entry_finish(struct manifest_entry *e)
{
	free(e->path);
	free(e->type);
	free(e->link);
}

void manifest_finish(struct manifest *m)
{
	for (size_t i = 0; i < m->count; i++)
		entry_finish(&m->entries[i]);
	free(m->entries);
	*m = (struct manifest){0};
}

/* Find a path by binary search. If the path is missing, *at is the index at which to insert it. */
static bool find_entry(const struct manifest *m, const char *path, size_t *at)
{
	size_t from = 0, to = m->count;

	while (from < to) {
		size_t mid = from + (to - from) / 2;
		int order = strcmp(m->entries[mid].path, path);

		if (!order) {
			*at = mid;
			return true;
		}
		if (order < 0)
			from = mid + 1;
		else
			to = mid;
	}
	*at = from;
	return false;
}

const struct manifest_entry *manifest_get(const struct manifest *m, const char *path)
{
	size_t at;

	return find_entry(m, path, &at) ? &m->entries[at] : NULL;
}

void manifest_put(struct manifest *m, const struct manifest_entry *entry)
{
	struct manifest_entry copy = *entry;
	size_t at;

	copy.path = xstrdup(entry->path);
	copy.type = xstrdup(entry->type);
	copy.link = xstrdup(entry->link);
	if (find_entry(m, entry->path, &at)) {
		entry_finish(&m->entries[at]);
	} else {
		(void)ARR_ADD(m->entries, m->count, m->cap);
		memmove(m->entries + at + 1, m->entries + at,
			(m->count - 1 - at) * sizeof *m->entries);
	}
	m->entries[at] = copy;
}

void manifest_remove(struct manifest *m, const char *path)
{
	size_t at;

	if (!find_entry(m, path, &at))
		return;
	entry_finish(&m->entries[at]);
	memmove(m->entries + at, m->entries + at + 1, (--m->count - at) * sizeof *m->entries);
}

static void add_escaped(struct buf *out, const char *s)
{
	for (; *s; s++) {
		unsigned char c = (unsigned char)*s;

		if (c > 0x20 && c < 0x7f && c != '%')
			buf_addc(out, *s);
		else
			buf_addf(out, "%%%02X", c);
	}
}

void manifest_write(struct buf *out, const struct manifest *m)
{
	for (size_t i = 0; i < m->count; i++) {
		const struct manifest_entry *e = &m->entries[i];

		add_escaped(out, e->path);
		buf_addf(out, " %04o %lld %lld %s ", e->mode, (long long)e->uid, (long long)e->gid,
			e->type);
		if (str_empty(e->link))
			buf_addc(out, '-');
		else if (str_eq(e->link, "-"))
			buf_adds(out, "%2D");
		else
			add_escaped(out, e->link);
		buf_addf(out, "%s%s\n", *e->copy ? " " : "", e->copy);
	}
}

static int hex_digit(char c)
{
	if (c >= '0' && c <= '9')
		return c - '0';
	return c >= 'A' && c <= 'F' ? c - 'A' + 10 : -1;
}

/* Decode the %XX escapes in a word. Return NULL for an invalid escape. Caller frees. */
static char *unescape(const char *s)
{
	struct buf out = {0};

	for (; *s; s++) {
		int high, low;

		if (*s != '%') {
			buf_addc(&out, *s);
			continue;
		}
		high = hex_digit(s[1]);
		low = high < 0 ? -1 : hex_digit(s[2]);
		if (low < 0 || (!high && !low)) {
			buf_finish(&out);
			return NULL;
		}
		buf_addc(&out, (char)(high << 4 | low));
		s += 2;
	}
	return buf_take(&out);
}

static bool parse_mode(const char *s, unsigned *out)
{
	char *end;
	unsigned long v;

	if (!isdigit((unsigned char)*s) || strlen(s) > 5)
		return false;
	v = strtoul(s, &end, 8);
	*out = (unsigned)v;
	return !*end && v <= 07777;
}

static bool is_type(const char *s)
{
	static const char *const types[] = {
		"file", "dir", "symlink", "hardlink", "device", "fifo", NULL};

	return str_in(s, types);
}

static int read_line(
	struct manifest *out, const struct strs *fields, const char *name, int line, struct err *e)
{
	struct manifest_entry entry = {0};
	long long uid, gid;
	int rc = 0;

	if (fields->n < FIELDS || fields->n > FIELDS + 1 ||
		(fields->n > FIELDS && !manifest_set_copy(&entry, fields->v[FIELDS])) ||
		!parse_mode(fields->v[1], &entry.mode) ||
		!str_int(fields->v[2], 0, 4294967295, &uid) ||
		!str_int(fields->v[3], 0, 4294967295, &gid) || !is_type(fields->v[4]))
		return err_set(e, ERR_INPUT,
			"%s:%d:1: a line of the manifest must be PATH MODE UID GID TYPE LINK", name,
			line);
	entry.uid = uid;
	entry.gid = gid;
	entry.type = fields->v[4];
	entry.path = unescape(fields->v[0]);
	entry.link = str_eq(fields->v[5], "-") ? NULL : unescape(fields->v[5]);
	if (!entry.path || !manifest_path_ok(entry.path))
		rc = err_set(e, ERR_INPUT,
			"%s:%d:1: the entry's name is not a relative path without \".\" and "
			"\"..\": the manifest is damaged",
			name, line);
	else if (manifest_get(out, entry.path))
		rc = err_set(e, ERR_INPUT, "%s:%d:1: %s appears twice", name, line, fields->v[0]);
	else if (out->count == ENTRIES_MAX)
		rc = err_set(e, ERR_LIMIT, "%s: the manifest has more than %d entries", name,
			ENTRIES_MAX);
	else
		manifest_put(out, &entry);
	free(entry.path);
	free(entry.link);
	return rc;
}

int manifest_read(struct manifest *out, const char *text, size_t n, const char *name, struct err *e)
{
	CLEANUP_FREE char *copy = xstrndup(text, n);
	CLEANUP(strs_finish) struct strs lines = {0};

	*out = (struct manifest){0};
	strs_split(&lines, copy, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs fields = {0};

		if (!lines.v[i][0] || lines.v[i][0] == '#')
			continue;
		strs_split(&fields, lines.v[i], ' ');
		if (read_line(out, &fields, name, (int)i + 1, e)) {
			manifest_finish(out);
			return -1;
		}
	}
	return 0;
}

int manifest_merge(struct buf *out, const struct manifest *old, const struct manifest *live,
	const char *path, struct err *e)
{
	CLEANUP(manifest_finish) struct manifest merged = {0};
	const struct manifest_entry *taken = manifest_get(live, path);
	int rc = 0;

	for (size_t i = 0; taken && i < live->count; i++)
		if (&live->entries[i] == taken || path_is_below(path, live->entries[i].path))
			manifest_put(&merged, &live->entries[i]);
	for (size_t i = 0; i < old->count; i++) {
		const struct manifest_entry *at = &old->entries[i];

		if ((path_is_below(path, at->path) && !str_eq(at->type, "dir")) ||
			(path_is_below(at->path, path) && !(taken && str_eq(taken->type, "dir"))))
			rc = err_set(e, ERR_CONFLICT,
				"on the host, a file has replaced a directory, or the reverse: "
				"adopt /%.200s first",
				at->path);
		if (!str_eq(at->path, path))
			manifest_put(&merged, at);
	}
	buf_adds(out, MANIFEST_HEAD);
	manifest_write(out, &merged);
	return rc;
}
