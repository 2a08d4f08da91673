#include "config.h"

#include "ui/widget/diffwords.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"

#define WORDS_MAX 64 /* words compared per line; the rest counts as one word */

/* Bytes above ASCII belong to words, so that no character is split. */
static bool in_word(char c)
{
	return (unsigned char)c >= 0x80 || c == '_' || isalnum((unsigned char)c);
}

/* True if `s` begins with a symbol that reviews show in place of a space or tab. */
static bool is_space_sign(const char *s)
{
	return str_starts(s, "·") || str_starts(s, "→");
}

static bool splits_word(const char *s, size_t i)
{
	return i && !is_space_sign(s + i) && in_word(s[i - 1]) && in_word(s[i]);
}

/* Count the bytes of whole words that both lines begin and end with. */
static void common_ends(const char *a, const char *b, size_t *head, size_t *tail)
{
	size_t na = strlen(a), nb = strlen(b), h = 0, t = 0;

	while (a[h] && a[h] == b[h])
		h++;
	while (splits_word(a, h) || splits_word(b, h))
		h--;
	while (t < na - h && t < nb - h && a[na - 1 - t] == b[nb - 1 - t])
		t++;
	while (splits_word(a, na - t) || splits_word(b, nb - t))
		t--;
	*head = h;
	*tail = t;
}

int diffwords_likeness(const char *a, const char *b)
{
	size_t head, tail, longer = strlen(a) > strlen(b) ? strlen(a) : strlen(b);

	common_ends(a, b, &head, &tail);
	return longer ? (int)(100 * (head + tail) / longer) : 100;
}

/* Word i is the bytes from at[i] up to at[i + 1]. Each blank or symbol is a word of its own. */
struct words {
	const char *s;
	size_t at[WORDS_MAX + 1];
	size_t n;
};

static struct words split_words(const char *s, size_t from, size_t to)
{
	struct words w = {.s = s};

	for (size_t i = from; i < to && w.n < WORDS_MAX; i++)
		if (!splits_word(s, i))
			w.at[w.n++] = i;
	w.at[w.n] = to;
	return w;
}

/* Return the length of word i of `a` if it equals word k of `b`, and otherwise 0. */
static size_t match_length(const struct words *a, size_t i, const struct words *b, size_t k)
{
	size_t n = a->at[i + 1] - a->at[i];

	return n == b->at[k + 1] - b->at[k] && !memcmp(a->s + a->at[i], b->s + b->at[k], n) ? n : 0;
}

/* Mark the words of line `a` that differ from line `b`. Return the number of bytes in common. */
static size_t mark_changed(bool *changed, const struct words *a, const struct words *b)
{
	size_t rest[WORDS_MAX + 1][WORDS_MAX + 1] = {{0}};
	bool is_first = strcmp(a->s, b->s) < 0; /* same result if the two lines are swapped */

	for (size_t i = a->n; i-- > 0;)
		for (size_t k = b->n; k-- > 0;) {
			size_t n = match_length(a, i, b, k), down = rest[i + 1][k],
			       right = rest[i][k + 1];

			rest[i][k] = n ? n + rest[i + 1][k + 1] : down > right ? down : right;
		}
	for (size_t i = 0, k = 0; i < a->n;) {
		if (k < b->n && match_length(a, i, b, k)) {
			i++;
			k++;
		} else if (k < b->n && rest[i][k + 1] + is_first > rest[i + 1][k]) {
			k++;
		} else {
			memset(changed + a->at[i], true, a->at[i + 1] - a->at[i]);
			i++;
		}
	}
	return rest[0][0];
}

bool *diffwords_mark(const char *line, const char *other)
{
	size_t n = strlen(line), other_n = strlen(other), head, tail, common;
	bool *changed = xcalloc(n + 1, sizeof *changed);
	struct words a, b;

	common_ends(line, other, &head, &tail);
	a = split_words(line, head, n - tail);
	b = split_words(other, head, other_n - tail);
	common = head + tail + mark_changed(changed, &a, &b);
	if (3 * common > (n < other_n ? n : other_n))
		return changed;
	free(changed);
	return NULL;
}
