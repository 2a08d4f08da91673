#include "config.h"

#include "judge/compare/pages.h"

#include <ctype.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/redact/redact.h"
#include "base/mem.h"

#define RECORDS_MAX 3000 /* these two limit the work that a host can cause */
#define PARTS_MAX 48
#define SIZE_MIN 1000  /* the size of anything smaller says nothing */
#define SHRUNK 4       /* a page or part is damaged if it has shrunk by this factor */
#define OTHER_SHRUNK 2 /* the same for a page that also has another title */

/* The record of a page, and those of the style sheets, scripts and images that it loads. */
struct page {
	const struct doc *self;
	const struct doc *parts[PARTS_MAX];
	size_t part_count;
};

struct pages {
	struct doc *records;
	struct page *v;
	size_t n, cap;
};

static const char *text_of(const struct doc *record, const char *key)
{
	return doc_get_str(record, key, "");
}

/* Return -1 if the host has not told the number. */
static long long number_of(const struct doc *record, const char *key)
{
	long long n;

	return str_int(text_of(record, key), 0, INT32_MAX, &n) ? n : -1;
}

static bool have_same(const struct doc *a, const struct doc *b, const char *key)
{
	return str_eq(text_of(a, key), text_of(b, key));
}

/* ---- reading ---- */

void pages_add_records(struct doc *out, const char *output, const struct redact *redact)
{
	static const char *const free_texts[] = {"title", "part", NULL};
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, output, '\n');
	for (size_t i = 0; i < lines.n && doc_len(out) < RECORDS_MAX; i++) {
		CLEANUP(doc_freep) struct doc *record = NULL;
		struct err ignored;

		if (json_read(&record, lines.v[i], strlen(lines.v[i]), "a page", &ignored) ||
			!*text_of(record, "page"))
			continue;
		for (const char *const *key = free_texts; *key; key++) {
			CLEANUP_FREE char *plain = redact_str(redact, text_of(record, *key));

			if (*plain)
				doc_set_str(record, *key, plain);
		}
		doc_push(out, TAKE(record));
	}
}

static void pages_init(struct pages *all, const char *text)
{
	all->records = json_parse(text);
	for (size_t i = 0; i < doc_len(all->records); i++) {
		const struct doc *record = doc_at(all->records, i);
		struct page *last = all->n ? &all->v[all->n - 1] : NULL;

		if (!doc_get(record, "part"))
			*ARR_ADD(all->v, all->n, all->cap) = (struct page){.self = record};
		else if (last && last->part_count < PARTS_MAX)
			last->parts[last->part_count++] = record;
	}
}

static void pages_finish(struct pages *all)
{
	doc_free(all->records);
	free(all->v);
}

/* ---- the answer to one request ---- */

static bool is_html(const struct doc *record)
{
	return strstr(text_of(record, "type"), "html");
}

/* A server that is busy, or that asks for a login, has not said whether it has the file. */
static bool is_error(const struct doc *record)
{
	long long status = number_of(record, "status");

	return doc_get(record, "failed") ||
	       (status >= 400 && status != 401 && status != 429 && status != 503);
}

static bool has_answered(const struct doc *record)
{
	long long status = number_of(record, "status");

	return is_error(record) || (status > 0 && status != 429 && status != 503);
}

static bool has_content(const struct doc *record)
{
	return number_of(record, "status") == 200;
}

static char *describe_answer(const struct doc *record)
{
	if (doc_get(record, "failed"))
		return xstrdup("gets no HTTP answer");
	if (has_content(record))
		return xasprintf("is now %.40s", text_of(record, "type"));
	return xasprintf("gets HTTP %lld", number_of(record, "status"));
}

static bool has_shrunk(long long before, long long after, int factor)
{
	return before >= SIZE_MIN && after >= 0 && after * factor < before;
}

/* ---- the page itself ---- */

static bool has_error_title(const struct doc *page)
{
	static const char *const words[] = {"error", "fatal", "exception", "not found",
		"unavailable", "maintenance", "installation", "upgrade required", NULL};
	const char *title = text_of(page, "title");

	/* A capital begins a word, as in "TypeError". */
	for (const char *const *word = words; *word; word++)
		for (const char *at = title; (at = strcasestr(at, *word)); at++)
			if ((at == title || !isalpha((unsigned char)at[-1]) ||
				    isupper((unsigned char)*at)) &&
				!isalpha((unsigned char)at[strlen(*word)]))
				return true;
	return false;
}

/* A page that was a placeholder or an error message may be replaced by anything. */
static bool looks_sound(const struct doc *page)
{
	if (!is_html(page))
		return strstr(text_of(page, "type"), "json");
	return doc_get(page, "title") && !doc_get(page, "flaw") && !has_error_title(page);
}

/* Say how a page with content differs from a sound one, or return NULL. Caller frees. */
static char *compare_content(const struct doc *before, const struct doc *after)
{
	long long old_size = number_of(before, "size"), size = number_of(after, "size");
	const char *title = text_of(after, "title");

	if (is_html(after) && *title && !looks_sound(after))
		return xasprintf("now has the title \"%.100s\"", title);
	if (!*title && is_html(before) != is_html(after))
		return describe_answer(after);
	if (!is_html(before))
		return NULL;
	if (!*title)
		return xasprintf("has lost its title \"%.100s\"", text_of(before, "title"));
	if (!have_same(before, after, "title") && has_shrunk(old_size, size, OTHER_SHRUNK))
		return xasprintf("now has the title \"%.100s\", and %lld bytes instead of %lld",
			title, size, old_size);
	if (has_shrunk(old_size, size, SHRUNK))
		return xasprintf("has shrunk from %lld to %lld bytes", old_size, size);
	if (str_eq(text_of(before, "ending"), "yes") && str_eq(text_of(after, "ending"), "no"))
		return xstrdup("breaks off before its end");
	if (number_of(before, "styles") > 0 && number_of(after, "styles") == 0)
		return xstrdup("no longer has a style sheet from this host");
	return NULL;
}

/* ---- what the page loads ---- */

/* Many applications answer with a page, and the status 200, if they lack a file. */
static bool is_lost(const struct doc *part)
{
	return is_error(part) || (has_content(part) && is_html(part));
}

static bool is_loaded(const struct doc *part)
{
	return has_content(part) && !is_lost(part);
}

/* Count the page's parts that pass the test, and have the same kind as `like`. */
static size_t count_parts(
	const struct page *p, const struct doc *like, bool (*test)(const struct doc *))
{
	size_t n = 0;

	for (size_t i = 0; i < p->part_count; i++)
		n += have_same(p->parts[i], like, "kind") && test(p->parts[i]);
	return n;
}

static const struct doc *find_part(const struct page *p, const struct doc *like)
{
	for (size_t i = 0; i < p->part_count; i++)
		if (have_same(p->parts[i], like, "part") && have_same(p->parts[i], like, "query"))
			return p->parts[i];
	return NULL;
}

/* An update gives files new names, and an author can add a broken image. So a lost part with a new
 * name counts only if it has taken the place of one that worked. */
static bool is_newly_lost(
	const struct page *before, const struct page *after, const struct doc *part)
{
	const struct doc *old = find_part(before, part);

	if (!is_lost(part))
		return false;
	if (old)
		return is_loaded(old);
	return count_parts(after, part, is_lost) > count_parts(before, part, is_lost) &&
	       count_parts(after, part, is_loaded) < count_parts(before, part, is_loaded);
}

/* Return the size of all parts with the same `key` as `like`, or -1 if that is not known. */
static long long total_size(const struct page *p, const struct doc *like, const char *key)
{
	long long total = 0;

	for (size_t i = 0; i < p->part_count; i++) {
		const struct doc *part = p->parts[i];

		if (!have_same(part, like, key) || is_lost(part))
			continue;
		if (!is_loaded(part) || number_of(part, "size") < 0)
			return -1;
		total += number_of(part, "size");
	}
	return total;
}

/* A script that joins style sheets answers with the status 200, even if it has found none. */
static bool is_hollow(const struct page *before, const struct page *after, const struct doc *part)
{
	return !str_eq(text_of(part, "kind"), "image") &&
	       has_shrunk(
		       total_size(before, part, "part"), total_size(after, part, "part"), SHRUNK) &&
	       has_shrunk(
		       total_size(before, part, "kind"), total_size(after, part, "kind"), SHRUNK);
}

static char *compare_parts(const struct page *before, const struct page *after)
{
	for (size_t i = 0; i < after->part_count; i++) {
		const struct doc *part = after->parts[i];
		const char *kind = text_of(part, "kind"), *path = text_of(part, "part");
		CLEANUP_FREE char *answer = describe_answer(part);

		if (str_eq(kind, "style"))
			kind = "style sheet";
		if (is_newly_lost(before, after, part))
			return xasprintf("has lost its %.20s %.110s, which %s", kind, path, answer);
		if (is_hollow(before, after, part))
			return xasprintf("has %.20ss of %lld bytes instead of %lld, such as %.110s",
				kind, total_size(after, part, "kind"),
				total_size(before, part, "kind"), path);
	}
	return NULL;
}

/* ---- comparing ---- */

static char *find_damage(const struct page *before, const struct page *after)
{
	char *why = NULL;

	if (is_error(after->self))
		return describe_answer(after->self);
	if (!has_content(after->self))
		return NULL;
	if (looks_sound(before->self))
		why = compare_content(before->self, after->self);
	return why ? why : compare_parts(before, after);
}

static const struct page *find_page(const struct pages *all, const struct doc *like)
{
	for (size_t i = 0; i < all->n; i++)
		if (have_same(all->v[i].self, like, "of") &&
			have_same(all->v[i].self, like, "page"))
			return &all->v[i];
	return NULL;
}

static void compare_page(
	struct page_comparison *out, const struct page *before, const struct page *after)
{
	const char *service = text_of(before->self, "of");
	CLEANUP_FREE char *why = find_damage(before, after), *text = NULL;

	if (!has_answered(after->self)) {
		strs_add_once(&out->silent, service);
	} else if (!why) {
		out->same++;
	} else if (!strmap_get(&out->damaged, service)) {
		text = xasprintf("the page %.100s %s", text_of(before->self, "page"), why);
		strmap_set(&out->damaged, service, text);
	}
}

void pages_compare(struct page_comparison *out, const char *before, const char *after)
{
	CLEANUP(pages_finish) struct pages old = {0}, now = {0};

	pages_init(&old, before);
	pages_init(&now, after);
	for (size_t i = 0; i < old.n; i++) {
		const struct page *page = find_page(&now, old.v[i].self);

		/* The check itself objects to a service that is gone, or has no front page now. */
		if (page && has_content(old.v[i].self))
			compare_page(out, &old.v[i], page);
	}
}

void page_comparison_finish(struct page_comparison *c)
{
	strmap_finish(&c->damaged);
	strs_finish(&c->silent);
}

static char *records_text(const struct doc *input, const char *key)
{
	const struct doc *records = doc_get(input, key);

	return records && doc_len(records) <= RECORDS_MAX ? json_text(records) : NULL;
}

struct doc *pages_damage(const struct doc *input)
{
	CLEANUP(page_comparison_finish) struct page_comparison c = {0};
	CLEANUP_FREE char *before = records_text(input, "before");
	CLEANUP_FREE char *after = records_text(input, "after");
	struct doc *out = doc_new_map(), *damaged = doc_new_map();

	pages_compare(&c, before, after);
	for (size_t i = 0; i < c.damaged.keys.n; i++)
		doc_set_str(damaged, c.damaged.keys.v[i], c.damaged.values.v[i]);
	doc_set(out, "damaged", damaged);
	return out;
}
