#include "config.h"

#include "config/proposal/job.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/codec/diff.h"
#include "base/codec/redact/redact.h"
#include "config/proposal/review.h"

#define ROLLBACK_HEAD "Rollback of "
#define FETCH "secret fetch "
#define HEX "0123456789abcdef"

void job_finish(struct job *j)
{
	for (size_t i = 0; i < j->step_count; i++) {
		free(j->steps[i].words);
		free(j->steps[i].text);
		free(j->steps[i].fill);
		free(j->steps[i].changed);
		free(j->steps[i].removed);
		buf_finish(&j->steps[i].data);
	}
	free(j->steps);
	free(j->name);
	free(j->host);
	*j = (struct job){0};
}

void job_encode(struct buf *out, const struct job *j)
{
	buf_addf(out, "job %s %s\nsalt %s\n", j->name, j->host, j->salt);
	if (j->window_end)
		buf_addf(out, "window %lld %lld\n", (long long)j->window_start,
			(long long)j->window_end);
	if (j->confirm_seconds)
		buf_addf(out, "confirm %lld %d\n", (long long)j->confirm_seconds, j->outlasts_boot);
	for (const struct job_step *s = j->steps; s && s < j->steps + j->step_count; s++) {
		buf_addf(out, "%s %s\nkind %s\ntimeout %lld\n", s->rollback ? "rollback" : "step",
			s->words, s->type, (long long)s->seconds);
		if (s->rollback)
			buf_addf(out, "undoes %zu\n", s->undoes);
		if (*s->state)
			buf_addf(out, "state %s\n", s->state);
		if (s->text)
			buf_addf(out, "text %s\n", s->text);
		if (s->fill)
			buf_addf(out, "fill %s\n", s->fill);
		if (s->changed)
			buf_addf(out, "changed %s\n", s->changed);
		if (s->removed)
			buf_addf(out, "removed %s\n", s->removed);
		if (s->has_data) {
			buf_adds(out, "data ");
			base64_encode(out, buf_str(&s->data), s->data.len);
			buf_addc(out, '\n');
		}
	}
}

/* ---- decoding ---- */

static void take_hash(char out[SHA256_HEX], const char *text)
{
	snprintf(out, SHA256_HEX, "%.*s", (int)strspn(text, HEX), text);
}

/* Parse one line of a job. Skip invalid lines, which job_decode detects by re-encoding the job. */
static void decode_line(struct job *j, const char *key, const char *rest)
{
	struct job_step *s = j->step_count ? &j->steps[j->step_count - 1] : NULL;
	const char *blank = strchr(rest, ' ');

	if (str_eq(key, "job") && blank && !j->name) {
		j->name = xstrndup(rest, (size_t)(blank - rest));
		j->host = xstrdup(blank + 1);
	} else if (str_eq(key, "salt")) {
		take_hash(j->salt, rest);
	} else if (str_eq(key, "window") && blank) {
		j->window_start = strtoll(rest, NULL, 10);
		j->window_end = strtoll(blank, NULL, 10);
	} else if (str_eq(key, "confirm")) {
		j->confirm_seconds = strtoll(rest, NULL, 10);
		j->outlasts_boot = str_eq(blank, " 1");
	} else if (str_eq(key, "step") || str_eq(key, "rollback")) {
		*ARR_ADD(j->steps, j->step_count, j->step_cap) =
			(struct job_step){.rollback = *key == 'r', .words = xstrdup(rest)};
	} else if (s && (str_eq(key, "kind") || str_eq(key, "state"))) {
		take_hash(*key == 'k' ? s->type : s->state, rest);
	} else if (s && str_eq(key, "undoes")) {
		s->undoes = strtoul(rest, NULL, 10);
	} else if (s && str_eq(key, "timeout")) {
		s->seconds = strtoll(rest, NULL, 10);
	} else if (s && (str_eq(key, "text") || str_eq(key, "fill"))) {
		str_set(*key == 't' ? &s->text : &s->fill, rest);
	} else if (s && (str_eq(key, "changed") || str_eq(key, "removed"))) {
		str_set(*key == 'c' ? &s->changed : &s->removed, rest);
	} else if (s && str_eq(key, "data")) {
		s->has_data = !base64_decode(&s->data, rest, strlen(rest), NULL);
	}
}

static bool is_printable(const char *text, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if ((text[i] < ' ' && text[i] != '\n') || text[i] > '~')
			return false;
	return true;
}

int job_decode(struct job *out, const char *text, size_t n, struct err *e)
{
	CLEANUP_FREE char *copy = xstrndup(text, n);
	CLEANUP(strs_finish) struct strs lines = {0};
	CLEANUP(buf_finish) struct buf again = {0};

	*out = (struct job){0};
	strs_split(&lines, copy, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		char *blank = strchr(lines.v[i], ' ');

		if (blank) {
			*blank = '\0';
			decode_line(out, lines.v[i], blank + 1);
		}
	}
	if (out->name)
		job_encode(&again, out);
	if (!out->name || !is_printable(text, n) || again.len != n || memcmp(again.data, text, n))
		return err_set(e, ERR_INPUT,
			"the job (the list of steps for one host) is damaged: it is not "
			"well-formed");
	return 0;
}

/* ---- in the review ---- */

void job_review_heads(
	struct review *v, bool rollback, const char *numbers, const char *hosts, const char *words)
{
	review_addf(v, REVIEW_HEAD, SAFE_ASCII, "%s%s. %s: %s", rollback ? ROLLBACK_HEAD : "",
		numbers, hosts, words);
}

void job_review_head(
	struct review *v, bool rollback, size_t number, const char *host, const char *words)
{
	CLEANUP_FREE char *digits = xasprintf("%zu", number);

	job_review_heads(v, rollback, digits, host, words);
}

const char *job_review_read_head(
	const struct review_line *l, bool *rollback, size_t *number, char **host)
{
	const char *at;
	size_t n;

	*rollback = str_starts(l->text, ROLLBACK_HEAD);
	at = l->text + (*rollback ? strlen(ROLLBACK_HEAD) : 0);
	n = strspn(at, "0123456789");
	*number = strtoul(at, NULL, 10);
	if (l->type != REVIEW_HEAD || !n || *at == '0' || !str_starts(at + n, ". "))
		return NULL;
	at += n + strlen(". ");
	n = strcspn(at, ": ");
	if (!str_starts(at + n, ": "))
		return NULL;
	*host = xstrndup(at, n);
	return at + n + strlen(": ");
}

/* Escape NUL bytes, or diff_lines would hide the text as binary. Caller frees; NULL for NULL. */
static char *escape_nul(const char *s, size_t *n)
{
	struct buf b = {.max = (size_t)-1};

	if (!s)
		return NULL;
	safe_raw(&b, s, *n);
	*n = b.len;
	return buf_take(&b);
}

void job_review_data(struct review *v, const char *old, size_t old_len, const char *data,
	size_t data_len, bool foldable)
{
	CLEANUP(diff_freep) struct diff *d = diff_new();
	CLEANUP_FREE char *before = escape_nul(old, &old_len), *after = escape_nul(data, &data_len);
	size_t first = v->line_count;

	diff_lines(d, before, old_len, after, data_len, NULL);
	review_add_diff(v, d);
	for (size_t i = first; i < v->line_count; i++)
		v->lines[i].foldable = foldable && v->lines[i].type == REVIEW_SAME;
}

/* Append "FIRST,LAST " for each line range of the old or new file that a review must show. Count
 * the lines here, rather than trust the server's numbers. True if any line may be hidden. */
static bool add_runs(struct buf *out, const struct review *v, size_t at, enum review_type side)
{
	size_t number = 0, run = 0;
	bool folds = false;

	for (;; at++) {
		bool ends = at >= v->line_count || v->lines[at].type == REVIEW_HEAD;

		if (!ends && v->lines[at].type != REVIEW_SAME && v->lines[at].type != side)
			continue;
		if (run && (ends || v->lines[at].foldable))
			buf_addf(out, "%zu,%zu ", number - run + 1, number);
		if (ends)
			return folds;
		number++;
		run = v->lines[at].foldable ? 0 : run + 1;
		folds = folds || !run;
	}
}

char *job_review_changed(const struct review *v, size_t at)
{
	CLEANUP(buf_finish) struct buf old = {0}, new = {0};

	if (!add_runs(&old, v, at, REVIEW_REMOVED) || !add_runs(&new, v, at, REVIEW_ADDED))
		return NULL;
	return xasprintf("%s/%s%.*s", buf_str(&old), new.len ? " " : "",
		(int)(new.len ? new.len - 1 : 0), buf_str(&new));
}

bool job_review_fetches(const struct review *v, const char *name)
{
	CLEANUP_FREE char *words = xasprintf(": " FETCH "%s", name);

	for (size_t i = 0; i < v->line_count; i++)
		if (v->lines[i].type == REVIEW_HEAD && str_ends(v->lines[i].text, words))
			return true;
	return false;
}

/* True if the review line is the heading of job step `s`. Saves the step number in `numbers`. */
static bool is_head_of(
	const struct review_line *l, const struct job *j, const struct job_step *s, size_t *numbers)
{
	CLEANUP_FREE char *host = NULL;
	size_t i = (size_t)(s - j->steps);
	bool rollback;

	if (!str_eq(job_review_read_head(l, &rollback, &numbers[i], &host), s->words) ||
		!str_eq(host, j->host) || rollback != s->rollback)
		return false;
	return !rollback || (s->undoes && s->undoes <= i && numbers[s->undoes - 1] == numbers[i]);
}

/* Rebuild a file's new text from the review lines between `at` and the next heading. With
 * `removed`, append instead the lines of the old file that the review must show. */
static void shown_text(struct buf *out, const struct review *v, size_t at, bool removed)
{
	for (const struct review_line *l = v->lines + at;
		l && l < v->lines + v->line_count && l->type != REVIEW_HEAD; l++)
		if (l->type == REVIEW_SAME ? !(removed && l->foldable)
					   : l->type == (removed ? REVIEW_REMOVED : REVIEW_ADDED))
			buf_addf(out, "%s\n", l->text);
}

static bool shows_text(const struct review *v, size_t at, const struct buf *text, bool removed)
{
	CLEANUP(review_finish) struct review own = {0};
	CLEANUP(buf_finish) struct buf shown = {0}, sent = {0};

	job_review_data(&own, NULL, 0, buf_str(text), text->len, false);
	shown_text(&sent, &own, 0, false);
	shown_text(&shown, v, at, removed);
	return str_eq(buf_str(&shown), buf_str(&sent));
}

/* True if the step inserts secrets only at the redaction placeholders in its file content. */
static bool fills_tokens(const struct job_step *s)
{
	CLEANUP(strs_finish) struct strs numbers = {0};
	long long at, next = 0;

	strs_split(&numbers, s->fill, ' ');
	for (size_t i = 0; i < numbers.n; i += 3) {
		if (!str_int(numbers.v[i], next, (long long)s->data.len, &at) ||
			!redact_is_token(buf_str(&s->data) + at, s->data.len - (size_t)at))
			return false;
		next = at + (long long)REDACT_TOKEN_LEN;
	}
	return numbers.n % 3 == 0;
}

static bool shows_data(
	const struct review *v, size_t at, const struct job_step *s, const struct strmap *secrets)
{
	if (str_starts(s->words, FETCH))
		return s->data.len == strlen(buf_str(&s->data)) &&
		       str_eq(buf_str(&s->data), strmap_get(secrets, s->words + strlen(FETCH)));
	return shows_text(v, at, &s->data, false);
}

/* True if the host will verify that hidden lines are unchanged. Only `file write` does that. */
static bool binds_folds(const struct review *v, size_t at, const struct job_step *s)
{
	CLEANUP_FREE char *changed = job_review_changed(v, at);
	CLEANUP(buf_finish) struct buf removed = {0};

	if (!changed)
		return true;
	if (s->removed && base64_decode(&removed, s->removed, strlen(s->removed), NULL))
		return false;
	return str_starts(s->words, "file write ") && str_eq(changed, s->changed) &&
	       shows_text(v, at, &removed, true);
}

int job_check_review(const struct job *j, const struct review *v, const struct strmap *secrets,
	bool *used, struct err *e)
{
	CLEANUP_FREE size_t *numbers = xcalloc(j->step_count + 1, sizeof *numbers);
	size_t at = 0;

	for (const struct job_step *s = j->steps; s && s < j->steps + j->step_count; s++, at++) {
		while (at < v->line_count &&
			(used[at] || !is_head_of(&v->lines[at], j, s, numbers)))
			at++;
		if (at >= v->line_count || !fills_tokens(s) || !binds_folds(v, at + 1, s) ||
			((s->has_data || str_starts(s->words, "file ")) &&
				!shows_data(v, at + 1, s, secrets)))
			return err_set(e, ERR_REFUSED,
				"the server asks for a permit for something that the review did "
				"not show (%.64s: %.200s): do not trust this server",
				j->host, s->words);
		used[at] = true;
	}
	return j->step_count ? 0
			     : err_set(e, ERR_REFUSED,
				       "invalid request from the server: it asks for a permit for "
				       "an empty list of steps");
}
