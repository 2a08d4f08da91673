#include "config.h"

#include "config/proposal/review.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "model/fleet/step_fact.h"

#define TAB_COLUMNS 8
#define FIELDS_MAX 200 /* more than the wording of a fact has room for */
#define DAY_SECONDS 86400

static void __attribute__((format(printf, 5, 0))) add_pair(struct review *v, enum review_type type,
	const char *name, enum safe_mode mode, const char *fmt, va_list ap)
{
	CLEANUP(buf_finish) struct buf value = {0}, line = {0};

	buf_vaddf(&value, fmt, ap);
	buf_addf(&line, "%s\t", name);
	safe_text(&line, buf_str(&value), value.len, mode);
	review_add(v, type, buf_str(&line));
}

void review_add_key(struct review *v, const char *name, enum safe_mode mode, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	add_pair(v, REVIEW_KEY, name, mode, fmt, ap);
	va_end(ap);
}

void review_add_detail(
	struct review *v, const char *name, enum safe_mode mode, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	add_pair(v, REVIEW_DETAIL, name, mode, fmt, ap);
	va_end(ap);
}

void review_add_risk(struct review *v, enum finding_state state, const char *fmt, ...)
{
	va_list ap;

	va_start(ap, fmt);
	add_pair(v, REVIEW_KEY, REVIEW_RISKS, SAFE_TEXT, fmt, ap);
	va_end(ap);
	review_last(v)->state = state;
}

const char *review_value(const struct review_line *l)
{
	const char *tab = strchr(l->text, '\t');

	return tab && (l->type == REVIEW_KEY || l->type == REVIEW_DETAIL) ? tab + 1 : NULL;
}

/* Make white space visible: a tab becomes an arrow and blanks up to the next tab stop, a blank at
 * the end of the line a middle dot. */
char *review_content_text(const char *s)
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
		/* Add one column for the arrow or dot that marks white space. */
		column += safe_cells(buf_str(&word)) + 1;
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

void review_read_content(struct buf *out, const char *text)
{
	while (*text) {
		char *end = NULL;
		unsigned long cp = str_starts(text, "<U+") ? strtoul(text + 3, &end, 16) : 0;

		if (str_starts(text, "→")) {
			buf_addc(out, '\t');
			text += strlen("→");
			text += strspn(text, " ");
		} else if (str_starts(text, "·") && !text[strspn(text, "·→ ")]) {
			buf_addc(out, ' ');
			text += strlen("·");
		} else if ((cp == '\r' || cp == 0xFEFF) && *end == '>') {
			buf_adds(out, cp == '\r' ? "\r" : "\xEF\xBB\xBF");
			text = end + 1;
		} else {
			buf_addc(out, *text++);
		}
	}
}

void review_add_diff(struct review *v, const struct diff *d)
{
	static const enum review_type types[DIFF_TYPE_COUNT] = {
		[DIFF_FILE] = REVIEW_HEAD,
		[DIFF_SAME] = REVIEW_SAME,
		[DIFF_REMOVED] = REVIEW_REMOVED,
		[DIFF_ADDED] = REVIEW_ADDED,
		[DIFF_NOTE] = REVIEW_NOTE,
	};

	for (size_t i = 0; i < d->line_count; i++) {
		const struct diff_line *l = &d->lines[i];
		CLEANUP_FREE char *text = review_content_text(l->text);

		review_addn(v, types[l->type], l->old_no, l->new_no, text, strlen(text));
	}
}

static struct doc *fields_to_doc(const struct strmap *fields)
{
	struct doc *map = doc_new_map();

	for (size_t i = 0; i < fields->keys.n; i++)
		doc_set_str(map, fields->keys.v[i], fields->values.v[i]);
	return map;
}

struct doc *review_to_doc(const struct review *v)
{
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < v->line_count; i++) {
		const struct review_line *l = &v->lines[i];
		struct doc *d = doc_new_map();

		doc_set_str(d, "kind", review_type_name(l->type));
		if (l->old_no)
			doc_set_int(d, "old", l->old_no);
		if (l->new_no)
			doc_set_int(d, "new", l->new_no);
		doc_set_str(d, "text", l->text);
		if (l->state)
			doc_set_str(d, "state", finding_state_name(l->state));
		if (l->live)
			doc_set_bool(d, "live", true);
		if (l->foldable)
			doc_set_bool(d, "foldable", true);
		if (l->code)
			doc_set_str(d, "code", l->code);
		if (l->fields.keys.n)
			doc_set(d, "fields", fields_to_doc(&l->fields));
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

static bool read_code(struct review *out, const struct doc *d)
{
	const struct doc *map = doc_get(d, "fields");
	const char *code = doc_get_str(d, "code", NULL);
	CLEANUP(strmap_finish) struct strmap fields = {0};

	if (!code)
		return true;
	if (!step_fact_is_name(code) ||
		(map && (doc_type(map) != DOC_MAP || doc_len(map) > FIELDS_MAX)))
		return false;
	for (size_t i = 0; i < doc_len(map); i++) {
		if (!step_fact_is_name(doc_key(map, i)) || !doc_str(doc_value(map, i)))
			return false;
		strmap_set(&fields, doc_key(map, i), doc_str(doc_value(map, i)));
	}
	review_set_code(out, code, &fields);
	return true;
}

/* Parse one review line from JSON. *in_step tracks whether the line is under a step heading. */
static bool read_line(struct review *out, const struct doc *d, bool *in_step)
{
	const struct doc *text = doc_get(d, "text");
	struct review_line l = {.text = (char *)doc_str(text),
		.live = doc_get_bool(d, "live", false),
		.foldable = doc_get_bool(d, "foldable", false)};

	if (!review_type_parse(doc_get_str(d, "kind", NULL), &l.type) || l.type == REVIEW_FOLD ||
		!l.text || strcspn(l.text, "\n") != doc_str_len(text) ||
		!line_number(d, "old", &l.old_no) || !line_number(d, "new", &l.new_no) ||
		!finding_state_parse(doc_get_str(d, "state", "ok"), &l.state))
		return false;
	/* A changed line must be hashed and never folded, or the server could hide it. */
	if ((l.live && !review_value(&l)) || (l.foldable && l.type != REVIEW_SAME))
		return false;
	/* Require a heading before file content, so that content cannot pass for another step's. */
	if (review_is_content(&l) && !*in_step)
		return false;
	*in_step = l.type == REVIEW_HEAD || (*in_step && review_is_of_step(&l));
	review_copy_line(out, &l);
	return read_code(out, d);
}

int review_from_doc(struct review *out, const struct doc *d, struct err *e)
{
	bool in_step = false;

	*out = (struct review){0};
	if (doc_type(d) != DOC_LIST)
		return err_set(e, ERR_INPUT, "the review is damaged: it must be a list of lines");
	for (size_t i = 0; i < doc_len(d); i++) {
		if (!read_line(out, doc_at(d, i), &in_step)) {
			review_finish(out);
			return err_set(e, ERR_INPUT,
				"the server sent a damaged review: line %zu cannot be read", i + 1);
		}
	}
	return 0;
}

void review_hash(char out[SHA256_HEX], const struct review *v)
{
	/* Use an unlimited buffer: truncation could give different texts the same hash. */
	CLEANUP(buf_finish) struct buf b = {.max = (size_t)-1};

	for (size_t i = 0; i < v->line_count; i++) {
		const struct review_line *l = &v->lines[i];

		if (l->live)
			continue;
		buf_addf(&b, "%s %d %d %s %d %zu:", review_type_name(l->type), l->old_no, l->new_no,
			finding_state_name(l->state), l->foldable, strlen(l->text));
		buf_adds(&b, l->text);
		if (l->code)
			buf_addf(&b, " %s", l->code);
		for (size_t k = 0; k < l->fields.keys.n; k++)
			buf_addf(&b, " %s %zu:%s", l->fields.keys.v[k],
				strlen(l->fields.values.v[k]), l->fields.values.v[k]);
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
		"the review's text does not match its hash; it cannot be approved");
}

char *review_window_text(const struct doc *window)
{
	time_t start = doc_get_int(window, "start_ms", 0) / 1000;
	time_t end = doc_get_int(window, "end_ms", 0) / 1000;
	char from[48] = "?", to[48] = "?";
	struct tm tm;

	if (localtime_r(&start, &tm))
		strftime(from, sizeof from, "%a %d %b %H:%M", &tm);
	/* A permit lasts as long as the window, so a long window must not look like a short one. */
	if (localtime_r(&end, &tm))
		strftime(to, sizeof to, end - start < DAY_SECONDS ? "-%H:%M" : " to %F %H:%M", &tm);
	return window ? xasprintf("%s%s", from, to) : NULL;
}

const char *review_unschedulable(const struct doc *answer)
{
	return doc_get_str(answer, "unschedulable", "it cannot wait for a maintenance window");
}
