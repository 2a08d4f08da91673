#include "config.h"

#include "judge/compare/parts.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/safe.h"
#include "base/strs.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "base/codec/redact/refuse_secrets.h"
#include "base/codec/redact/hide_values.h"
#include "judge/compare/compare.h"
#include "model/fleet/check.h"

/* A line reference has one entry per line. A line that starts with "#" is a comment. " # except:
 * why" after an entry makes the entry a pattern (fnmatch(3)) for lines that may or may not be
 * there; " # note: why" is only a note. A "#" that belongs to an entry is written "\#" where it
 * could be mistaken for one of these. */

static const char except_mark[] = " # except:", note_mark[] = " # note:";

struct ref_line {
	char *text;   /* the reference line without its comment, redacted and sanitized */
	char *reason; /* text after "# except:" or "# note:"; or NULL */
	int no;	      /* line number in the file */
	bool except;
};

struct ref_lines {
	struct ref_line *v;
	size_t n, cap;
};

static void ref_line_finish(struct ref_line *line)
{
	free(line->text);
	free(line->reason);
}

static void ref_lines_finish(struct ref_lines *r)
{
	for (size_t i = 0; i < r->n; i++)
		ref_line_finish(&r->v[i]);
	free(r->v);
}

/* Redact a live or reference line, and replace bytes that a text file cannot hold. Caller frees. */
static char *normalise(const struct redact *redact, const char *s, size_t n)
{
	CLEANUP(buf_finish) struct buf known = {0}, plain = {0};
	struct buf safe = {0};

	secret_hide(&known, redact, s, n);
	hide_job_arguments(&plain, redact, buf_str(&known), known.len);
	safe_text(&safe, buf_str(&plain), plain.len, SAFE_TEXT);
	return buf_take(&safe);
}

static char *unescape(const char *s, size_t n)
{
	struct buf out = {0};

	for (size_t i = 0; i < n; i++)
		if (s[i] != '\\' || i + 1 == n || s[i + 1] != '#')
			buf_addc(&out, s[i]);
	return buf_take(&out);
}

static size_t trimmed_length(const char *s, size_t n)
{
	while (n && (s[n - 1] == ' ' || s[n - 1] == '\t' || s[n - 1] == '\r'))
		n--;
	return n;
}

/* Return where a line's "# except:" or "# note:" begins, or NULL. */
static const char *find_mark(const char *line)
{
	const char *except = strstr(line, except_mark), *note = strstr(line, note_mark);

	return except && (!note || except < note) ? except : note;
}

/* Parse a line of the reference. Return false for a comment or an empty line. */
static bool read_ref_line(
	struct ref_line *out, const struct redact *redact, const char *line, int no)
{
	const char *end = find_mark(line);
	size_t n = trimmed_length(line, end ? (size_t)(end - line) : strlen(line));
	CLEANUP_FREE char *plain = NULL;

	if (!n || line[0] == '#')
		return false;
	plain = unescape(line, n);
	*out = (struct ref_line){.no = no, .except = end && str_starts(end, except_mark)};
	out->text = normalise(redact, plain, strlen(plain));
	if (end) {
		const char *why = strchr(end, ':') + 1;

		why += strspn(why, " \t");
		out->reason = xstrndup(why, trimmed_length(why, strlen(why)));
	}
	return true;
}

static void read_ref(
	struct ref_lines *out, const struct redact *redact, const struct reference_file *file)
{
	CLEANUP_FREE char *text = xstrndup(file->data, file->len);
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		struct ref_line line;

		if (read_ref_line(&line, redact, lines.v[i], (int)i + 1))
			*ARR_ADD(out->v, out->n, out->cap) = line;
	}
}

/* Read the live lines: normalised, sorted, without duplicates. Return false if `live` is not a list
 * of strings. */
static bool read_live(struct strs *out, const struct redact *redact, const struct doc *live)
{
	CLEANUP(strs_finish) struct strs all = {0};
	bool good = doc_type(live) == DOC_LIST;

	for (size_t i = 0; good && i < doc_len(live); i++) {
		const struct doc *at = doc_at(live, i);

		good = doc_type(at) == DOC_STRING;
		if (good)
			strs_take(&all, normalise(redact, doc_str(at), doc_str_len(at)));
	}
	strs_sort(&all);
	for (size_t i = 0; good && i < all.n; i++)
		if (all.v[i][0] && (!i || !str_eq(all.v[i], all.v[i - 1])))
			strs_add(out, all.v[i]);
	return good;
}

static int by_text(const void *a, const void *b)
{
	return strcmp(((const struct ref_line *)a)->text, ((const struct ref_line *)b)->text);
}

static void sort_ref(struct ref_lines *ref)
{
	arr_sort(ref->v, ref->n, sizeof *ref->v, by_text);
}

static struct ref_line *find_line(const struct ref_lines *r, const char *text)
{
	struct ref_line key = {.text = (char *)text};

	return r->n ? bsearch(&key, r->v, r->n, sizeof *r->v, by_text) : NULL;
}

/* Like fnmatch(), but a [secret-...] token is literal text, not a bracket expression. */
static bool matches(const char *pattern, const char *text)
{
	CLEANUP(buf_finish) struct buf escaped = {0};

	for (const char *s = pattern; *s; s++) {
		if (redact_is_token(s, strnlen(s, REDACT_TOKEN_LEN)))
			buf_addc(&escaped, '\\');
		buf_addc(&escaped, *s);
	}
	return !fnmatch(buf_str(&escaped), text, 0);
}

static bool matches_exception(const struct ref_lines *r, const char *text)
{
	for (size_t i = 0; i < r->n; i++)
		if (r->v[i].except && matches(r->v[i].text, text))
			return true;
	return false;
}

static void add_diff(struct diff *d, const struct ref_lines *ref, const struct strs *live)
{
	size_t i = 0, k = 0;
	int same = 0;

	while (i < ref->n || k < live->n) {
		int order = i == ref->n	   ? 1
			    : k == live->n ? -1
					   : strcmp(ref->v[i].text, live->v[k]);

		if (i && i < ref->n && str_eq(ref->v[i].text, ref->v[i - 1].text)) {
			i++; /* count duplicate entries once */
			continue;
		}
		if (order == 0) {
			same++;
			i++;
			k++;
		} else if (order < 0) {
			if (!ref->v[i].except)
				diff_add(d, DIFF_REMOVED, ref->v[i].no, 0, ref->v[i].text,
					strlen(ref->v[i].text));
			i++;
		} else {
			if (!matches_exception(ref, live->v[k]))
				diff_add(d, DIFF_ADDED, 0, (int)k + 1, live->v[k],
					strlen(live->v[k]));
			k++;
		}
	}
	if (same) {
		char note[48];

		snprintf(note, sizeof note, "%d lines are the same", same);
		diff_add(d, DIFF_NOTE, 0, 0, note, strlen(note));
	}
}

/* True if the line begins with the name of a crit item. */
static bool is_told_by_item(const struct verdict_list *l, const char *line)
{
	CLEANUP_FREE char *id = xasprintf("item:%.*s", (int)strcspn(line, " "), line);

	for (size_t i = 0; i < l->n; i++)
		if (l->v[i].state == FINDING_CRIT && str_eq(l->v[i].id, id))
			return true;
	return false;
}

/* The text of a service that fails says all that its lines do, so the summary leaves them out. */
static void add_drift_verdict(struct verdict_list *l, const struct diff *d, bool of_services)
{
	CLEANUP(buf_finish) struct buf text = {0}, lines = {0};
	int added = 0, removed = 0;

	for (size_t i = 0; i < d->line_count; i++) {
		enum diff_type type = d->lines[i].type;

		if ((type != DIFF_ADDED && type != DIFF_REMOVED) ||
			(of_services && is_told_by_item(l, d->lines[i].text)))
			continue;
		if (added + removed < 3)
			buf_addf(&lines, "%s%c%s", lines.len ? "; " : ": ",
				type == DIFF_ADDED ? '+' : '-', d->lines[i].text);
		added += type == DIFF_ADDED;
		removed += type == DIFF_REMOVED;
	}
	if (added)
		buf_addf(&text, "%d not in the reference", added);
	if (removed)
		buf_addf(&text, "%s%d missing", added ? ", " : "", removed);
	verdict_add(l, FINDING_DRIFT, "diff", "%s%s", buf_str(&text), buf_str(&lines));
}

void compare_lines(struct verdict_list *l, const struct compare_input *in, const struct doc *live)
{
	const struct reference_file *file = compare_ref(in, in->name);
	CLEANUP(ref_lines_finish) struct ref_lines ref = {0};
	CLEANUP(strs_finish) struct strs now = {0};
	struct diff *d;

	if (!read_live(&now, in->redact, live)) {
		verdict_add(l, FINDING_UNKNOWN, "baseline",
			"the check has a bug: its baseline is not a list of strings");
	} else if (!file) {
		compare_no_reference(l);
	} else {
		CLEANUP_FREE char *title = xasprintf("refs: %s", in->name);

		read_ref(&ref, in->redact, file);
		sort_ref(&ref);
		d = diff_new();
		diff_add(d, DIFF_FILE, 0, 0, title, strlen(title));
		add_diff(d, &ref, &now);
		if (d->added || d->removed) {
			add_drift_verdict(l, d, str_eq(in->name, SERVICES_CHECK));
			l->diff = d;
		} else {
			diff_free(d);
		}
	}
}

struct doc *compare_lines_entries(const struct compare_input *in)
{
	const struct reference_file *file = compare_ref(in, in->name);
	CLEANUP(ref_lines_finish) struct ref_lines ref = {0};
	struct doc *list;

	if (!file)
		return NULL;
	list = doc_new_list();
	read_ref(&ref, in->redact, file);
	for (size_t i = 0; i < ref.n; i++) {
		struct doc *d = doc_new_map();

		doc_set_str(d, "entry", ref.v[i].text);
		doc_set_bool(d, "except", ref.v[i].except);
		doc_set_str(d, "reason", ref.v[i].reason);
		doc_push(list, d);
	}
	return list;
}

enum line_standing compare_lines_standing(const struct compare_input *in, const char *line)
{
	const struct reference_file *file = compare_ref(in, in->name);
	CLEANUP(ref_lines_finish) struct ref_lines ref = {0};
	CLEANUP_FREE char *text = normalise(in->redact, line, strlen(line));
	enum line_standing standing = file ? LINE_NEW : LINE_KNOWN;

	if (file)
		read_ref(&ref, in->redact, file);
	for (size_t i = 0; i < ref.n && standing != LINE_EXCEPTED; i++)
		if (str_eq(ref.v[i].text, text))
			standing = ref.v[i].reason ? LINE_EXCEPTED : LINE_KNOWN;
	return matches_exception(&ref, text) ? LINE_EXCEPTED : standing;
}

/* ---- adopt ---- */

static void add_escaped(struct buf *out, const char *s)
{
	for (; *s; s++) {
		if (*s == '#')
			buf_addc(out, '\\');
		buf_addc(out, *s);
	}
}

static void add_entry(struct buf *out, const char *entry)
{
	add_escaped(out, entry);
	buf_addc(out, '\n');
}

void compare_lines_hide(struct buf *out, const struct redact *redact, const char *s, size_t n)
{
	for (size_t at = 0, len; at < n; at += len) {
		const char *newline = memchr(s + at, '\n', n - at), *mark;
		CLEANUP_FREE char *line = NULL, *entry = NULL;
		CLEANUP(buf_finish) struct buf hidden = {0};
		size_t end;

		len = newline ? (size_t)(newline - s) + 1 - at : n - at;
		line = xstrndup(s + at, len - (newline != NULL));
		mark = find_mark(line);
		end = trimmed_length(line, mark ? (size_t)(mark - line) : strlen(line));
		entry = unescape(line, end);
		hide_job_arguments(&hidden, redact, entry, strlen(entry));
		if (str_eq(buf_str(&hidden), entry))
			end = 0;
		else
			add_escaped(out, buf_str(&hidden));
		buf_add(out, s + at + end, len - end);
	}
}

/* Copy the lines of the old reference that stay: comments, exceptions and entries that still
 * exist. */
static void keep_old(struct buf *out, const struct redact *redact,
	const struct reference_file *file, const struct strs *live)
{
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(strs_finish) struct strs lines = {0};

	compare_lines_hide(&text, redact, file->data, file->len);
	strs_split(&lines, buf_str(&text), '\n');
	for (size_t i = 0; i < lines.n; i++) {
		struct ref_line line = {0};
		bool entry = read_ref_line(&line, redact, lines.v[i], 0);

		if ((!entry && (lines.v[i][0] || i + 1 < lines.n)) ||
			(entry && (line.except || strs_has_sorted(live, line.text))))
			buf_addf(out, "%s\n", lines.v[i]);
		ref_line_finish(&line);
	}
}

void compare_lines_patch(
	struct buf *out, const char *reference, size_t n, const struct strs *changes)
{
	CLEANUP_FREE char *text = xstrndup(reference, n);
	CLEANUP(strs_finish) struct strs lines = {0}, kept = {0};

	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		struct ref_line line = {0};
		bool entry = read_ref_line(&line, NULL, lines.v[i], 0);
		CLEANUP_FREE char *removal = entry ? xasprintf("-%s", line.text) : NULL;

		if (entry ? line.except || !strs_has(changes, removal)
			  : lines.v[i][0] || i + 1 < lines.n)
			buf_addf(out, "%s\n", lines.v[i]);
		if (entry)
			strs_add(&kept, line.text);
		ref_line_finish(&line);
	}
	for (size_t i = 0; i < changes->n; i++)
		if (*changes->v[i] == '+' && !strs_has(&kept, changes->v[i] + 1))
			add_entry(out, changes->v[i] + 1);
}

int compare_lines_adopt(
	struct buf *out, const struct compare_input *in, const struct doc *live, struct err *e)
{
	const struct reference_file *file = compare_ref(in, in->name);
	CLEANUP(ref_lines_finish) struct ref_lines ref = {0};
	CLEANUP(strs_finish) struct strs now = {0};

	if (!read_live(&now, in->redact, live))
		return err_set(
			e, ERR_FAIL, "the check has a bug: its baseline is not a list of strings");
	if (file) {
		read_ref(&ref, in->redact, file);
		sort_ref(&ref);
		keep_old(out, in->redact, file, &now);
	} else {
		buf_addf(out,
			"# %s: one entry a line. \"ENTRY  # except: why\" may be there or not, * "
			"is "
			"any text.\n",
			in->name);
	}
	for (size_t i = 0; i < now.n; i++)
		if (!find_line(&ref, now.v[i]) && !matches_exception(&ref, now.v[i]))
			add_entry(out, now.v[i]);
	return 0;
}
