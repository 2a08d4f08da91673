#include "config.h"

#include "config/fleet/edit.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/text.h"
#include "base/codec/doc.h"
#include "base/codec/yaml.h"

/* To keep comments and layout, YAML is edited as text, at positions that the parser reports. The
 * result is then parsed again and compared with the intended data. */

#define WIDTH 80
#define INDENT 2

struct splice {
	size_t at, end; /* start and end offsets of the text to replace */
	size_t order;
	struct buf text;
};

struct edit {
	const char *text;
	size_t n;
	struct splice *v;
	size_t count, cap;
};

/* ---- finding positions in the text ---- */

static size_t line_end(const struct edit *x, size_t at)
{
	const char *stop = memchr(x->text + at, '\n', x->n - at);

	return stop ? (size_t)(stop - x->text) + 1 : x->n;
}

/* Convert a line and column to a byte offset. Columns count UTF-8 characters. */
static size_t offset_of(const struct edit *x, int line, int col)
{
	size_t at = text_bom(x->text, x->n);

	for (; line > 1 && at < x->n; line--)
		at = line_end(x, at);
	for (; col > 1 && at < x->n && x->text[at] != '\n'; col--)
		for (at++; at < x->n && (x->text[at] & 0xC0) == 0x80;)
			at++;
	return at;
}

static size_t line_begin(const struct edit *x, size_t at)
{
	while (at && x->text[at - 1] != '\n')
		at--;
	return at;
}

static size_t quoted_end(const struct edit *x, size_t at)
{
	char quote = x->text[at++];

	for (; at < x->n; at++) {
		if (quote == '"' && x->text[at] == '\\')
			at++;
		else if (x->text[at] == quote)
			return at + 1;
	}
	return x->n;
}

/* Return the end of the last word in the [...] or {...} at `at`. */
static size_t flow_end(const struct edit *x, size_t at)
{
	size_t last = at + 1;
	int depth = 1;

	for (at++; at < x->n;) {
		char c = x->text[at], before = x->text[at - 1];

		if (c == '#' && strchr(" \t\n", before)) {
			at = line_end(x, at);
			continue;
		}
		if (strchr("\"'", c) && strchr("[{,: \t\n", before)) {
			last = at = quoted_end(x, at);
			continue;
		}
		if (c == '[' || c == '{')
			depth++;
		else if (c == ']' || c == '}')
			depth--;
		if (!depth)
			return last;
		at++;
		if (!strchr(" \t\r\n", c))
			last = at;
	}
	return x->n;
}

/* Return the end of the YAML block that contains offset `at`: all lines with at least this indent.
 * Set `dash` for a list, whose lines at this indent must begin with "-". */
static size_t block_end(const struct edit *x, size_t at, size_t indent, bool dash)
{
	size_t end = line_end(x, at);

	for (at = end; at < x->n; at = line_end(x, at)) {
		size_t stop = line_end(x, at), first = at;
		char c;

		while (first < stop && x->text[first] == ' ')
			first++;
		c = first < stop ? x->text[first] : '\n';
		if (c == '\n' || c == '\r')
			continue;
		if (first - at > indent || (first - at == indent && (!dash || c == '-')))
			end = stop;
		else if (c != '#')
			break;
	}
	return end;
}

static bool is_flow(const struct edit *x, const struct doc *d, size_t *at)
{
	*at = offset_of(x, doc_line(d), doc_col(d));
	return *at < x->n && strchr("[{", x->text[*at]);
}

static size_t key_offset(const struct edit *x, const struct doc *map, size_t i)
{
	return offset_of(x, doc_key_line(map, i), doc_key_col(map, i));
}

/* Return the offset at which a YAML value ends, not counting the final newline of a block. */
static size_t value_end(const struct edit *x, const struct doc *d)
{
	size_t at;

	if (is_flow(x, d, &at)) {
		for (at = flow_end(x, at); at < x->n && !strchr("]}", x->text[at]);)
			at = x->text[at] == '#' ? line_end(x, at) : at + 1;
		return at + (at < x->n);
	}
	if (doc_len(d)) {
		at = block_end(x, at, at - line_begin(x, at), doc_type(d) == DOC_LIST);
		return at - (x->text[at - 1] == '\n');
	}
	if (at < x->n && strchr("\"'", x->text[at]))
		return quoted_end(x, at);
	while (at < x->n && !strchr(" \t\r\n,]}", x->text[at]))
		at++;
	return at;
}

/* ---- writing values ---- */

static void put_flow_entry(struct buf *out, const char *key, const struct doc *value)
{
	yaml_write_word(out, key);
	buf_adds(out, ": ");
	yaml_write_flow(out, value);
}

/* Write "KEY: VALUE" without leading indent or final newline. Maps, and lists that are too wide for
 * one line, become blocks. */
static void put_block_entry(
	struct buf *out, const char *key, const struct doc *value, size_t indent)
{
	bool map = doc_type(value) == DOC_MAP;
	CLEANUP(buf_finish) struct buf line = {0};

	put_flow_entry(&line, key, value);
	if (!doc_len(value) || (!map && indent + line.len <= WIDTH)) {
		buf_adds(out, buf_str(&line));
	} else {
		yaml_write_word(out, key);
		buf_addc(out, ':');
		for (size_t i = 0; i < doc_len(value); i++) {
			buf_addf(out, "\n%*s%s", (int)indent + INDENT, "", map ? "" : "- ");
			if (map)
				put_block_entry(out, doc_key(value, i), doc_value(value, i),
					indent + INDENT);
			else
				yaml_write_flow(out, doc_at(value, i));
		}
	}
}

/* ---- editing ---- */

/* Replace the range [at, end). Return a buffer for the new text, valid until the next call. */
static struct buf *replace_range(struct edit *x, size_t at, size_t end)
{
	struct splice *s = ARR_ADD(x->v, x->count, x->cap);

	*s = (struct splice){.at = at, .end = end < at ? at : end, .order = x->count};
	return &s->text;
}

/* Append to a YAML map, or to a list if `key` is NULL. Set `first` for the first addition. */
static void append_entry(
	struct edit *x, const struct doc *to, const char *key, const struct doc *value, bool first)
{
	size_t at;
	bool flow = is_flow(x, to, &at);
	size_t end = flow ? flow_end(x, at) : value_end(x, to), indent = at - line_begin(x, at);
	struct buf *out = replace_range(x, end, end);

	if (!flow)
		buf_addf(out, "\n%*s%s", (int)indent, "", key ? "" : "- ");
	else if (!first || doc_len(to))
		buf_adds(out, first && x->text[end - 1] == ',' ? " " : ", ");
	if (!key)
		yaml_write_flow(out, value);
	else if (flow)
		put_flow_entry(out, key, value);
	else
		put_block_entry(out, key, value, indent);
}

/* Remove an entry together with the newline or comma before it. */
static void remove_entry(struct edit *x, const struct doc *map, size_t i)
{
	size_t at = key_offset(x, map, i), end = value_end(x, doc_value(map, i));

	while (at && x->text[at - 1] == ' ')
		at--;
	if (at && strchr(",\n", x->text[at - 1]))
		at--;
	else if (end < x->n && x->text[end] == ',')
		end++;
	replace_range(x, at, end);
}

static bool continues_list(const struct doc *old, const struct doc *new)
{
	bool same = doc_type(old) == DOC_LIST && doc_type(new) == DOC_LIST &&
		    doc_len(old) < doc_len(new);

	for (size_t i = 0; same && i < doc_len(old); i++)
		same = doc_equal(doc_at(old, i), doc_at(new, i));
	return same;
}

static void edit_map(struct edit *x, const struct doc *map, const struct doc *want);

static void edit_entry(struct edit *x, const struct doc *map, size_t i, const struct doc *new)
{
	const struct doc *old = doc_value(map, i);
	size_t key = key_offset(x, map, i), at;

	/* A block without entries would be null, so an empty map is written as a new value. */
	if (doc_type(old) == DOC_MAP && doc_type(new) == DOC_MAP && doc_len(new))
		edit_map(x, old, new);
	else if (continues_list(old, new))
		for (size_t k = doc_len(old); k < doc_len(new); k++)
			append_entry(x, old, NULL, doc_at(new, k), k == doc_len(old));
	else if (is_flow(x, map, &at))
		put_flow_entry(replace_range(x, key, value_end(x, old)), doc_key(map, i), new);
	else
		put_block_entry(replace_range(x, key, value_end(x, old)), doc_key(map, i), new,
			key - line_begin(x, key));
}

static void edit_map(struct edit *x, const struct doc *map, const struct doc *want)
{
	size_t added = 0;

	for (size_t i = 0; i < doc_len(map); i++) {
		const struct doc *new = doc_get(want, doc_key(map, i));

		if (!new)
			remove_entry(x, map, i);
		else if (!doc_equal(doc_value(map, i), new))
			edit_entry(x, map, i, new);
	}
	for (size_t i = 0; i < doc_len(want); i++)
		if (!doc_get(map, doc_key(want, i)))
			append_entry(x, map, doc_key(want, i), doc_value(want, i), !added++);
}

/* ---- the whole edit ---- */

static int by_place(const void *a, const void *b)
{
	const struct splice *p = a, *q = b;

	if (p->at != q->at)
		return p->at < q->at ? -1 : 1;
	return (p->order > q->order) - (p->order < q->order);
}

/* Write the text with all replacements applied, and free the replacements. */
static void write_result(struct buf *out, struct edit *x)
{
	size_t at = 0;

	replace_range(x, x->n, x->n);
	qsort(x->v, x->count, sizeof *x->v, by_place);
	for (size_t i = 0; i < x->count; i++) {
		if (x->v[i].at > at)
			buf_add(out, x->text + at, x->v[i].at - at);
		buf_add(out, buf_str(&x->v[i].text), x->v[i].text.len);
		buf_finish(&x->v[i].text);
		at = x->v[i].end;
	}
	free(x->v);
}

/* Return a copy of `old` with a JSON Merge Patch (RFC 7386) applied. Caller frees. */
static struct doc *merge_patch(const struct doc *old, const struct doc *patch)
{
	struct doc *map;

	if (doc_type(patch) != DOC_MAP)
		return doc_copy(patch);
	map = doc_new_map();
	for (size_t i = 0; doc_type(old) == DOC_MAP && i < doc_len(old); i++)
		if (!doc_get(patch, doc_key(old, i)))
			doc_set(map, doc_key(old, i), doc_copy(doc_value(old, i)));
	for (size_t i = 0; i < doc_len(patch); i++) {
		const char *key = doc_key(patch, i);

		if (doc_type(doc_value(patch, i)) != DOC_NULL)
			doc_set(map, key, merge_patch(doc_get(old, key), doc_value(patch, i)));
	}
	return map;
}

static bool reads_as(const struct buf *text, const struct doc *want)
{
	CLEANUP(doc_freep) struct doc *got = NULL;
	bool same = !yaml_read(&got, buf_str(text), text->len, "new", NULL);

	return same && doc_equal(got, want);
}

int fleet_edit(struct buf *out, const char *text, size_t n, const char *name,
	const struct doc *changes, struct err *e)
{
	struct edit x = {.text = text, .n = n};
	CLEANUP(doc_freep) struct doc *top = NULL;
	CLEANUP(doc_freep) struct doc *want = NULL, *patch = NULL;

	if (yaml_read(&top, text, n, name, e))
		return -1;
	patch = doc_new_map();
	doc_set(patch, "hosts", doc_copy(changes));
	want = merge_patch(top, patch);
	if (doc_type(top) == DOC_MAP)
		edit_map(&x, top, want);
	write_result(out, &x);
	if (!reads_as(out, want))
		return doc_err(e, name, doc_get(top, "hosts"),
			"cannot edit the hosts in this YAML layout automatically: give each key a "
			"line of its own");
	return 0;
}

/* ---- renaming ---- */

struct renaming {
	const char *from, *to;
	bool tags_add; /* true if a rule's tags and groups extend its list of hosts */
};

/* Rename the host in a word such as "web1" or "max@web1:22". NULL if the host is removed. */
static struct doc *renamed_word(const struct renaming *r, const struct doc *word)
{
	const char *text = doc_str(word), *at = text ? strrchr(text, '@') : NULL;
	const char *name = at ? at + 1 : text;
	CLEANUP_FREE char *new = NULL;

	if (!name || !str_starts(name, r->from) || !strchr(":", name[strlen(r->from)]))
		return doc_copy(word);
	if (!r->to)
		return NULL;
	new = xasprintf("%.*s%s%s", (int)(name - text), text, r->to, name + strlen(r->from));
	return doc_new_str(new);
}

/* Rename or remove the host in a YAML string or list. Return NULL if that leaves nothing. */
static struct doc *renamed_words(const struct renaming *r, const struct doc *words)
{
	CLEANUP(doc_freep) struct doc *list = NULL;

	if (doc_type(words) != DOC_LIST)
		return renamed_word(r, words);
	list = doc_new_list();
	for (size_t i = 0; i < doc_len(words); i++) {
		struct doc *word = renamed_word(r, doc_at(words, i));

		if (word)
			doc_push(list, word);
	}
	return doc_len(list) || !doc_len(words) ? TAKE(list) : NULL;
}

static bool has_words(const struct doc *map, const char *key)
{
	return doc_len(doc_get(map, key)) || doc_str(doc_get(map, key));
}

static struct doc *renamed_doc(const struct renaming *r, const struct doc *d, const char *under);

/* Rename the host in a YAML map. Drop (NULL) a rule left without hosts, as it would match all. */
static struct doc *renamed_map(const struct renaming *r, const struct doc *map, const char *under)
{
	CLEANUP(doc_freep) struct doc *out = doc_new_map();
	bool of_hosts = str_eq(under, "hosts"), of_groups = str_eq(under, "groups");

	for (size_t i = 0; i < doc_len(map); i++) {
		const char *key = doc_key(map, i);
		const struct doc *old = doc_value(map, i);
		bool names = of_groups || str_eq(key, "behind") || str_eq(key, "jump") ||
			     str_eq(key, "hosts");
		struct doc *new;

		if (of_hosts && str_eq(key, r->from) && !(key = r->to))
			continue;
		if (str_eq(key, "params") && !of_hosts && !of_groups)
			new = doc_copy(old);
		else if (names && doc_type(old) != DOC_MAP)
			new = renamed_words(r, old);
		else
			new = renamed_doc(r, old, of_hosts ? NULL : key);
		if (new || of_groups)
			doc_set(out, key, new ? new : doc_new_list());
		else if (str_eq(key, "hosts") &&
			 !(r->tags_add && (has_words(map, "tags") || has_words(map, "groups"))))
			return NULL;
	}
	return TAKE(out);
}

/* Return a copy of a YAML value with the host renamed. `under` is the value's key, or NULL. */
static struct doc *renamed_doc(const struct renaming *r, const struct doc *d, const char *under)
{
	struct doc *list;

	if (doc_type(d) == DOC_MAP)
		return renamed_map(r, d, under);
	if (doc_type(d) != DOC_LIST)
		return doc_copy(d);
	list = doc_new_list();
	for (size_t i = 0; i < doc_len(d); i++) {
		struct doc *item = renamed_doc(r, doc_at(d, i), under);

		if (item)
			doc_push(list, item);
	}
	return list;
}

/* Replace the host name in the word at offset `at`, after any "LOGIN@". */
static void rename_at(struct edit *x, const struct renaming *r, size_t at, const char *word)
{
	const char *login = strrchr(word, '@');

	at += (at < x->n && strchr("\"'", x->text[at])) + (login ? (size_t)(login - word) + 1 : 0);
	buf_adds(replace_range(x, at, at + strlen(r->from)), r->to);
}

/* Rename a host in YAML text. `old` and `new` are the parsed file before and after the renaming. */
static void splice_names(
	struct edit *x, const struct renaming *r, const struct doc *old, const struct doc *new)
{
	if (doc_str(old) && !doc_equal(old, new))
		rename_at(x, r, offset_of(x, doc_line(old), doc_col(old)), doc_str(old));
	for (size_t i = 0; doc_type(old) == DOC_LIST && i < doc_len(old); i++)
		splice_names(x, r, doc_at(old, i), doc_at(new, i));
	for (size_t i = 0; doc_type(old) == DOC_MAP && i < doc_len(old); i++) {
		if (!str_eq(doc_key(old, i), doc_key(new, i)))
			rename_at(x, r, key_offset(x, old, i), r->from);
		splice_names(x, r, doc_value(old, i), doc_value(new, i));
	}
}

static void splice_removal(
	struct edit *x, const struct renaming *r, const struct doc *old, const char *under);

/* Remove the lines of one entry from a block-style YAML list. */
static void remove_item(struct edit *x, const struct doc *item)
{
	size_t at = offset_of(x, doc_line(item), doc_col(item));

	replace_range(x, line_begin(x, at), line_end(x, value_end(x, item)));
}

static void splice_entries(
	struct edit *x, const struct renaming *r, const struct doc *old, const char *under)
{
	CLEANUP(doc_freep) struct doc *want = renamed_doc(r, old, under);

	for (size_t i = 0; i < doc_len(old); i++) {
		const struct doc *was = doc_value(old, i), *is = doc_get(want, doc_key(old, i));
		size_t at;

		if (!is)
			remove_entry(x, old, i);
		else if (doc_equal(was, is))
			continue;
		else if (doc_type(was) == DOC_MAP ||
			 (doc_len(is) && doc_type(doc_at(was, 0)) == DOC_MAP &&
				 !is_flow(x, was, &at)))
			splice_removal(x, r, was, str_eq(under, "hosts") ? NULL : doc_key(old, i));
		else
			edit_entry(x, old, i, is);
	}
}

static void splice_removal(
	struct edit *x, const struct renaming *r, const struct doc *old, const char *under)
{
	if (doc_type(old) == DOC_MAP)
		splice_entries(x, r, old, under);
	for (size_t i = 0; doc_type(old) == DOC_LIST && i < doc_len(old); i++) {
		CLEANUP(doc_freep) struct doc *item = renamed_doc(r, doc_at(old, i), under);

		if (item)
			splice_removal(x, r, doc_at(old, i), under);
		else
			remove_item(x, doc_at(old, i));
	}
}

int fleet_edit_rename(struct buf *out, const char *text, size_t n, const char *name,
	const char *from, const char *to, struct err *e)
{
	const struct renaming r = {.from = from, .to = to, .tags_add = !str_eq(name, "notify.yml")};
	struct edit x = {.text = text, .n = n};
	CLEANUP(doc_freep) struct doc *top = NULL, *want = NULL;

	if (yaml_read(&top, text, n, name, e))
		return -1;
	want = renamed_doc(&r, top, NULL);
	if (to)
		splice_names(&x, &r, top, want);
	else if (want)
		splice_removal(&x, &r, top, NULL);
	write_result(out, &x);
	if (doc_len(top) && doc_type(want) == DOC_LIST && !doc_len(want))
		buf_adds(out, "[]\n");
	if (reads_as(out, want))
		return 0;
	return err_set(e, ERR_INPUT,
		"cannot edit %s automatically in its YAML layout: give each key that names %s a "
		"line of its own, with `opsdeck repo edit %s`",
		name, from, name);
}

int fleet_edit_save(
	const char *dir, const struct buf *before, const struct buf *after, struct err *e)
{
	CLEANUP_FREE char *path = path_join(dir, "fleet.yml");
	CLEANUP(buf_finish) struct buf now = {0};
	struct stat st;

	if (file_read(&now, path, BUF_MAX_DEFAULT, e))
		return -1;
	if (!str_eq(buf_str(&now), buf_str(before)))
		return err_set(e, ERR_CONFLICT, "%s was edited meanwhile: try again", path);
	if (str_eq(buf_str(&now), buf_str(after)))
		return 0;
	return file_write(
		path, after->data, after->len, stat(path, &st) ? 0644 : st.st_mode & 07777, e);
}
