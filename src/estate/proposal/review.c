#include "config.h"

#include "estate/proposal/review.h"

#include <limits.h>
#include <string.h>

#include "base/buf.h"
#include "base/strs.h"
#include "codec/diff.h"
#include "codec/doc.h"

#define TAB_COLUMNS 8

void review_add_key(struct review *v, const char *name, enum safe_mode mode, const char *fmt, ...)
{
	CLEANUP(buf_finish) struct buf value = {0}, line = {0};
	va_list ap;

	va_start(ap, fmt);
	buf_vaddf(&value, fmt, ap);
	va_end(ap);
	buf_addf(&line, "%s\t", name);
	safe_text(&line, buf_str(&value), value.len, mode);
	review_add(v, REVIEW_KEY, buf_str(&line));
}

/* Make white space visible: a tab becomes an arrow and blanks up to the next tab stop, a blank at
 * the end of the line a middle dot. */
static char *content_text(const char *s)
{
	struct buf out = {.max = (size_t)-1};
	CLEANUP(buf_finish) struct buf word = {.max = (size_t)-1};
	size_t n = strlen(s), end = n, from = 0, column = 0;

	while (end > 0 && (s[end - 1] == ' ' || s[end - 1] == '\t'))
		end--;
	for (size_t i = 0; i <= n; i++) {
		if (i < n && s[i] != '\t' && i < end)
			continue;
		buf_reset(&word);
		safe_text(&word, s + from, i - from, SAFE_TEXT);
		buf_adds(&out, buf_str(&word));
		if (i == n)
			break;
		column += safe_cells(buf_str(&word)) + 1; /* with the arrow or dot */
		if (s[i] == '\t') {
			buf_adds(&out, "→");
			for (; column % TAB_COLUMNS; column++)
				buf_addc(&out, ' ');
		} else {
			buf_adds(&out, "·");
		}
		from = i + 1;
	}
	return buf_take(&out);
}

void review_add_diff(struct review *v, const struct diff *d)
{
	static const enum review_kind kinds[DIFF_KIND_COUNT] = {
		[DIFF_FILE] = REVIEW_HEAD,
		[DIFF_SAME] = REVIEW_SAME,
		[DIFF_REMOVED] = REVIEW_REMOVED,
		[DIFF_ADDED] = REVIEW_ADDED,
		[DIFF_NOTE] = REVIEW_NOTE,
	};

	for (size_t i = 0; i < d->line_count; i++) {
		const struct diff_line *l = &d->lines[i];
		CLEANUP_FREE char *text = content_text(l->text);

		review_addn(v, kinds[l->kind], l->old_no, l->new_no, text, strlen(text));
	}
}

struct doc *review_to_doc(const struct review *v)
{
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < v->line_count; i++) {
		const struct review_line *l = &v->lines[i];
		struct doc *d = doc_new_map();

		doc_set_str(d, "kind", review_kind_name(l->kind));
		if (l->old_no)
			doc_set_int(d, "old", l->old_no);
		if (l->new_no)
			doc_set_int(d, "new", l->new_no);
		doc_set_str(d, "text", l->text);
		doc_push(list, d);
	}
	return list;
}

static bool line_number(const struct doc *d, const char *key, int *out)
{
	int64_t n = doc_get_int(d, key, 0);

	*out = (int)n;
	return n >= 0 && n <= INT_MAX && (!doc_get(d, key) || n > 0);
}

static int read_line(struct review *out, const struct doc *d, size_t no, struct err *e)
{
	const struct doc *text = doc_get(d, "text");
	int old_no, new_no;
	enum review_kind kind;

	if (!review_kind_parse(doc_get_str(d, "kind", NULL), &kind) || !doc_str(text) ||
		strlen(doc_str(text)) != doc_str_len(text) || !line_number(d, "old", &old_no) ||
		!line_number(d, "new", &new_no))
		return err_set(e, ERR_INPUT, "line %zu of the review is broken", no);
	review_addn(out, kind, old_no, new_no, doc_str(text), doc_str_len(text));
	return 0;
}

int review_from_doc(struct review *out, const struct doc *d, struct err *e)
{
	*out = (struct review){0};
	if (doc_kind(d) != DOC_LIST)
		return err_set(e, ERR_INPUT, "the review must be a list of lines");
	for (size_t i = 0; i < doc_len(d); i++) {
		if (read_line(out, doc_at(d, i), i + 1, e)) {
			review_finish(out);
			return -1;
		}
	}
	return 0;
}

void review_hash(char out[SHA256_HEX], const struct review *v)
{
	static const char ageing[] = REVIEW_RISKS "\t" REVIEW_BACKUP;
	/* Without a limit: two texts cut at the same place would have the same hash. */
	CLEANUP(buf_finish) struct buf b = {.max = (size_t)-1};

	for (size_t i = 0; i < v->line_count; i++) {
		const struct review_line *l = &v->lines[i];
		const char *text =
			l->kind == REVIEW_KEY && str_starts(l->text, ageing) ? ageing : l->text;

		buf_addf(&b, "%s %d %d %zu:", review_kind_name(l->kind), l->old_no, l->new_no,
			strlen(text));
		buf_adds(&b, text);
		buf_addc(&b, '\n');
	}
	sha256_hex(out, buf_str(&b), b.len);
}

struct doc *review_answer(const struct review *v, char hash[SHA256_HEX])
{
	struct doc *answer = doc_new_map();

	review_hash(hash, v);
	doc_set_str(answer, "review_hash", hash);
	doc_set(answer, "review", review_to_doc(v));
	return answer;
}

int review_from_answer(struct review *out, const struct doc *answer, struct err *e)
{
	char hash[SHA256_HEX];

	if (review_from_doc(out, doc_get(answer, "review"), e))
		return -1;
	review_hash(hash, out);
	if (str_eq(hash, doc_get_str(answer, "review_hash", "")))
		return 0;
	review_finish(out);
	return err_set(e, ERR_CONFLICT,
		"the server's text does not match its hash; it cannot be approved");
}
