#include "config.h"

#include "codec/pages.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "codec/diff.h"
#include "codec/doc.h"
#include "codec/json.h"

/* A page must fit into one message (WIRE_MAX) with room to spare. */
#define PAGE_MAX ((size_t)500 << 10)
#define LINE_MAX_BYTES ((size_t)32 << 10)
#define LINE_EXTRA 64	/* of the JSON around a line's text */
#define ABOUT_EXTRA 512 /* the same for a file */

struct page {
	char *json; /* canonical */
	size_t len;
	char after[SHA256_HEX]; /* hash of the pages before */
};

struct pages {
	struct page *v; /* the finished ones */
	size_t n, cap;
	char shown[SHA256_HEX]; /* hash of these */
	struct doc *open;	/* the page being filled; NULL after the last */
	struct doc *paths;	/* in it */
	size_t size;		/* its JSON, at most */
};

/* The hash of a page and all before it. */
static void hash_page(char out[SHA256_HEX], const char *before, const char *json, size_t len)
{
	CLEANUP(buf_finish) struct buf b = {0};

	buf_adds(&b, before);
	buf_add(&b, json, len);
	sha256_hex(out, b.data, b.len);
}

/* ---- the server's side ---- */

static void begin_page(struct pages *p, struct doc *doc)
{
	p->open = doc;
	p->paths = doc_new_list();
	doc_set(doc, "paths", p->paths);
	p->size = 0;
}

static void end_page(struct pages *p, bool more)
{
	struct page *page = ARR_ADD(p->v, p->n, p->cap);
	struct buf json = {0};

	if (more)
		doc_set_bool(p->open, "more", true);
	json_write_canonical(&json, p->open);
	doc_free(p->open);
	p->open = NULL;
	*page = (struct page){.len = json.len};
	page->json = buf_take(&json);
	memcpy(page->after, p->shown, sizeof page->after);
	hash_page(p->shown, page->after, page->json, page->len);
}

struct pages *pages_new(struct doc *head)
{
	struct pages *p = xcalloc(1, sizeof *p);

	begin_page(p, head);
	return p;
}

void pages_free(struct pages *p)
{
	if (!p)
		return;
	for (size_t i = 0; i < p->n; i++)
		free(p->v[i].json);
	free(p->v);
	doc_free(p->open);
	free(p);
}

/* The most that JSON needs for a text. */
static size_t json_size(const char *s, size_t n)
{
	size_t size = n;

	for (size_t i = 0; i < n; i++)
		size += (unsigned char)s[i] < 0x20    ? 5
			: s[i] == '"' || s[i] == '\\' ? 1
			: (unsigned char)s[i] >= 0x80 ? 2
						      : 0;
	return size;
}

/* The length of the next piece of a line, which does not end within a UTF-8 character. */
static size_t piece(const char *s, size_t n)
{
	size_t len = n;

	if (n <= LINE_MAX_BYTES)
		return n;
	len = LINE_MAX_BYTES;
	while (len > LINE_MAX_BYTES - 4 && ((unsigned char)s[len] & 0xc0) == 0x80)
		len--;
	return len;
}

/* Put what was collected of a file on the page. */
static void put_part(struct pages *p, const struct doc *about, struct diff **part)
{
	struct doc *d = doc_copy(about);

	doc_set(d, "diff", diff_to_doc(*part));
	doc_push(p->paths, d);
	diff_free(*part);
	*part = diff_new();
}

/* Make room on the page, or begin another one. */
static void make_room(struct pages *p, struct doc *about, struct diff **part, size_t size)
{
	if (p->size && p->size + size > PAGE_MAX) {
		if ((*part)->line_count) {
			put_part(p, about, part);
			doc_set_bool(about, "continued", true);
		}
		end_page(p, true);
		begin_page(p, doc_new_map());
	}
	p->size += size;
}

static void add_line(
	struct pages *p, struct doc *about, struct diff **part, const struct diff_line *l)
{
	const char *s = l->text;
	size_t left = strlen(s);

	do {
		size_t n = piece(s, left);

		make_room(p, about, part, json_size(s, n) + LINE_EXTRA);
		diff_add(*part, l->kind, l->old_no, l->new_no, s, n);
		s += n;
		left -= n;
	} while (left);
}

void pages_add(struct pages *p, struct doc *about, const struct diff *d)
{
	CLEANUP(diff_freep) struct diff *part = diff_new();
	struct buf json = {0};

	json_write_canonical(&json, about);
	make_room(p, about, &part, json.len + ABOUT_EXTRA);
	buf_finish(&json);
	for (size_t i = 0; i < d->line_count; i++)
		add_line(p, about, &part, &d->lines[i]);
	put_part(p, about, &part);
	doc_free(about);
}

void pages_end(struct pages *p)
{
	end_page(p, false);
}

const char *pages_shown(const struct pages *p)
{
	return p->shown;
}

int pages_after(struct doc **out, const struct pages *p, const char *hash, struct err *e)
{
	for (size_t i = 0; i < p->n; i++)
		if (str_eq(p->v[i].after, hash))
			return json_read(out, p->v[i].json, p->v[i].len, "page", e);
	return err_set(e, ERR_CONFLICT, "this has changed since you began to read it: begin again");
}

/* ---- the reader's side ---- */

/* Copy all values but one into a map. */
static void add_values(struct doc *to, const struct doc *from, const char *but)
{
	for (size_t i = 0; i < doc_len(from); i++)
		if (!str_eq(doc_key(from, i), but) && !str_eq(doc_key(from, i), "more"))
			doc_set(to, doc_key(from, i), doc_copy(doc_value(from, i)));
}

int paging_add(struct paging *p, const struct doc *answer, bool *more, struct err *e)
{
	const struct doc *page = doc_get(answer, "page"), *paths = doc_get(page, "paths");
	struct buf json = {0};

	if (doc_kind(paths) != DOC_LIST)
		return err_set(e, ERR_INPUT, "the server sent a page without paths");
	json_write_canonical(&json, page);
	hash_page(p->shown, p->shown, json.data, json.len);
	buf_finish(&json);
	*more = doc_get_bool(page, "more", false);
	if (!p->all) {
		p->all = doc_new_map();
		add_values(p->all, page, "paths");
		p->paths = doc_new_list();
		doc_set(p->all, "paths", p->paths);
	}
	add_values(p->all, answer, "page");
	for (size_t i = 0; i < doc_len(paths); i++)
		doc_push(p->paths, doc_copy(doc_at(paths, i)));
	if (!*more)
		doc_set_str(p->all, "shown", p->shown);
	return 0;
}

void paging_also(struct buf *out, const struct doc *path)
{
	const struct doc *also = doc_get(path, "also");

	for (size_t i = 0; i < doc_len(also); i++)
		if (doc_str(doc_at(also, i)))
			buf_addf(out, "%s%s", i ? ", " : "the same on ", doc_str(doc_at(also, i)));
}

void paging_finish(struct paging *p)
{
	doc_free(p->all);
	*p = (struct paging){0};
}
