#include "config.h"

#include "config/proposal/fold_review.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/redact/redact.h"
#include "config/proposal/job.h"

void fold_numbers(struct buf *out, const size_t *numbers, size_t n)
{
	for (size_t i = 0, last; i < n; i = last + 1) {
		for (last = i; last + 1 < n && numbers[last + 1] == numbers[last] + 1;)
			last++;
		buf_addf(out, "%s%zu", i ? ", " : "", numbers[i]);
		if (last > i)
			buf_addf(out, "-%zu", numbers[last]);
	}
}

/* Never hide a line with [secret:NAME], even if unchanged: the host inserts a secret there. */
static bool may_fold(const struct review_line *l)
{
	return l->type == REVIEW_SAME && l->foldable && !strstr(l->text, SECRET_NAMED);
}

static void copy_lines(struct review *out, const struct review_line *lines, size_t n)
{
	for (size_t i = 0; i < n; i++)
		review_copy_line(out, &lines[i]);
}

/* Hide unchanged lines except the `first` and `last` few, unless that saves no space. */
static void fold_run(
	struct review *out, const struct review_line *run, size_t n, size_t first, size_t last)
{
	if (n <= first + last + 1) {
		copy_lines(out, run, n);
		return;
	}
	copy_lines(out, run, first);
	review_addf(out, REVIEW_FOLD, SAFE_ASCII, "%zu unchanged lines", n - first - last);
	copy_lines(out, run + n - last, last);
}

static void fold_lines(struct review *out, const struct review *v, int context)
{
	for (size_t i = 0, end; i < v->line_count; i = end) {
		for (end = i; context >= 0 && end < v->line_count && may_fold(&v->lines[end]);)
			end++;
		if (end == i)
			review_copy_line(out, &v->lines[end++]);
		else
			fold_run(out, v->lines + i, end - i,
				i && review_is_content(&v->lines[i - 1]) ? (size_t)context : 0,
				end < v->line_count && review_is_content(&v->lines[end])
					? (size_t)context
					: 0);
	}
}

/* A section of a review: a step's heading with its lines, or a single line outside any step. */
struct block {
	const struct review_line *lines;
	size_t line_count;
	const char *words; /* the step as text; NULL if the section is not a step on a host */
	bool rollback;
	struct strs hosts;
	size_t *numbers, number_count, number_cap;
};

static size_t block_length(const struct review_line *lines, size_t n)
{
	size_t end = 1;

	while (lines->type == REVIEW_HEAD && end < n && review_is_of_step(&lines[end]))
		end++;
	return end;
}

static bool reads_the_same(const struct block *a, const struct block *b)
{
	if (!str_eq(a->words, b->words) || a->rollback != b->rollback ||
		a->line_count != b->line_count)
		return false;
	for (size_t i = 1; i < a->line_count; i++)
		if (a->lines[i].type != b->lines[i].type ||
			a->lines[i].old_no != b->lines[i].old_no ||
			!str_eq(a->lines[i].text, b->lines[i].text))
			return false;
	return true;
}

/* Find an earlier step that can share a heading with the review's last step; default: the last. */
static struct block *find_twin(struct block *blocks, size_t n, const char *host)
{
	for (size_t i = n - 1; i-- > 0 && !strs_has(&blocks[i].hosts, host);)
		if (reads_the_same(&blocks[i], &blocks[n - 1]))
			return &blocks[i];
	return &blocks[n - 1];
}

/* Add the heading of merged steps. `before` has the hosts of the previous heading, or NULL. */
static void add_head(struct review *out, const struct block *b, const char *before)
{
	CLEANUP_FREE char *hosts = strs_join(&b->hosts, " ");
	CLEANUP(buf_finish) struct buf numbers = {0};

	fold_numbers(&numbers, b->numbers, b->number_count);
	job_review_heads(out, b->rollback, buf_str(&numbers),
		b->hosts.n > 2 && str_eq(hosts, before) ? "the same hosts" : hosts, b->words);
}

static void add_blocks(struct review *out, const struct block *blocks, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		const struct block *b = &blocks[i];
		CLEANUP_FREE char *before = i ? strs_join(&b[-1].hosts, " ") : NULL;

		if (b->words)
			add_head(out, b, before);
		else
			review_copy_line(out, b->lines);
		copy_lines(out, b->lines + 1, b->line_count - 1);
	}
}

static void merge_steps(struct review *out, const struct review *v)
{
	CLEANUP_FREE struct block *blocks = xcalloc(v->line_count + 1, sizeof *blocks);
	size_t n = 0;

	for (size_t i = 0, length, number; i < v->line_count; i += length) {
		struct block *b = &blocks[n++];
		CLEANUP_FREE char *host = NULL;

		length = block_length(v->lines + i, v->line_count - i);
		*b = (struct block){.lines = v->lines + i, .line_count = length};
		b->words = job_review_read_head(b->lines, &b->rollback, &number, &host);
		if (!b->words)
			continue;
		b = find_twin(blocks, n, host);
		n -= b != &blocks[n - 1];
		strs_add(&b->hosts, host);
		*ARR_ADD(b->numbers, b->number_count, b->number_cap) = number;
	}
	add_blocks(out, blocks, n);
	for (size_t i = 0; i < n; i++) {
		strs_finish(&blocks[i].hosts);
		free(blocks[i].numbers);
	}
}

void review_fold(struct review *out, const struct review *v, int context)
{
	CLEANUP(review_finish) struct review folded = {0};

	fold_lines(&folded, v, context);
	merge_steps(out, &folded);
}

void review_choose_details(struct review *out, const struct review *v, bool wanted)
{
	for (size_t i = 0; i < v->line_count; i++)
		if (wanted || v->lines[i].type != REVIEW_DETAIL)
			review_copy_line(out, &v->lines[i]);
}
