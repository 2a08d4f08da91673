/*
 * Finds what could be the password in a line that speaks of one. A password can be any word, so
 * only the usual words of such messages stay, along with times, addresses and paths.
 */
#include "config.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/codec/redact/marks.h"

#define BLANKS " \t\r"
#define DIGITS "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define PUNCTUATION "\"'`.,:;=()[]{}<>|*"
#define LINES_AHEAD 3 /* how far below its announcement a password is expected */
#define PIN_MIN 4

static const char usual[] =
	"a about accepted access account administrator after again already an and api are as at "
	"attempt attempts auth authenticate authentication bad be been before below by can cannot "
	"change changed check client config configuration connect connection could created "
	"credential credentials current database default denied detail did do does empty enter "
	"environment error exist expired failed failure first following for found from generated "
	"given has have here hint host if in incorrect initial installation into invalid is it key "
	"length level log logged login long match message mismatch missing msg must need needs new "
	"no not now of old once one only or pass passcode passphrase passwd password passwords pin "
	"permission please port proceed provided pwd random read refused rejected request required "
	"reset role "
	"save secret server session set short should sign specified ssh2 successfully superuser "
	"supplied temporary that the this time to token too try unable unauthorized unknown update "
	"updated use used user username using valid value variable was weak web will with without "
	"wrong you your";

/* How a line speaks of a secret. "Token" and "secret" are common in other messages too. */
enum mention { MENTION_NONE, MENTION_VAGUE, MENTION_PASSWORD };

struct word {
	size_t start, from, to, end; /* `from` and `to` leave out the punctuation around it */
};

static bool next_word(struct word *w, const struct marks *m, size_t to)
{
	w->start = marks_skip(m, w->end, to, BLANKS);
	w->from = marks_skip(m, w->start, to, PUNCTUATION);
	/* Also split the "name":"value" of JSON, and name="value". */
	for (w->end = w->from; w->end < to && !strchr(BLANKS, m->s[w->end]);) {
		const char *c = &m->s[w->end++];

		if (strchr(":=,", *c) && (c[1] == '"' || c[-1] == '"'))
			break;
	}
	for (w->to = w->end; w->to > w->from && strchr(PUNCTUATION "!", m->s[w->to - 1]);)
		w->to--;
	return w->start < to;
}

static enum mention mention_in(const struct marks *m, const struct word *w)
{
	static const char *const stems[] = {"passw", "passphrase", "passcode", "kennwort", NULL};
	enum mention found = MENTION_NONE;

	if (m->s[w->from] == '/')
		return MENTION_NONE;
	for (size_t at = w->from, end; (at = marks_find(m, at, w->to, LETTERS)) < w->to; at = end) {
		end = marks_skip(m, at, w->to, LETTERS);
		if (marks_is(m, at, end, "pwd pw pin credentials passe"))
			return MENTION_PASSWORD;
		if (marks_is(m, at, end, "pass secret token key apikey otp"))
			found = MENTION_VAGUE;
		for (; at < end; at++)
			for (size_t i = 0; stems[i]; i++)
				if (!strncasecmp(m->s + at, stems[i], strlen(stems[i])))
					return MENTION_PASSWORD;
	}
	return found;
}

static bool is_time(const struct marks *m, const struct word *w)
{
	return marks_skip(m, w->from, w->to, DIGITS "-+:.,/TZ") == w->to &&
	       marks_find(m, w->from, w->to, ":/-") < w->to;
}

/* True for the "sshd[12]:" that ends the beginning of a line in the journal. */
static bool is_tag(const struct marks *m, const struct word *w)
{
	return w->end > w->start + 2 && !strncmp(m->s + w->end - 2, "]:", 2);
}

static bool may_stay(const struct marks *m, const struct word *last, const struct word *w)
{
	if (marks_skip(m, w->from, w->to, DIGITS) == w->to && w->to >= w->from + PIN_MIN)
		return marks_is(m, last->from, last->to, "port pid line") || m->s[w->start] == '[';
	if (marks_is(m, last->from, last->to, "user username role") &&
		marks_find(m, w->from, w->end, ":/") == w->end)
		return true;
	/* The name of a variable, such as POSTGRES_PASSWORD. */
	if (marks_skip(m, w->from, w->to, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_") == w->to &&
		marks_find(m, w->from, w->to, "_") < w->to && mention_in(m, w))
		return true;
	return marks_is(m, w->from, w->to, usual) || is_time(m, w) ||
	       value_is_harmless(m, w->from, w->to);
}

/* Hide a word with its punctuation, which may be a part of it. Keep quotes, and a known "name=". */
static void hide_word(struct marks *m, const struct word *w)
{
	size_t from = marks_skip(m, w->start, w->from, "\"'`"), to = w->end;
	size_t sign = marks_find(m, w->from, w->to, "=:");
	const struct word name = {.from = w->from, .to = sign};

	if (from > w->start && marks_find(m, w->to, to, "\"'`") < to)
		to = marks_find(m, w->to, to, "\"'`");
	if (sign < w->to && marks_skip(m, w->from, sign, LETTERS "_-") == sign &&
		(marks_is(m, w->from, sign, usual) || mention_in(m, &name)))
		from = sign + 1;
	marks_hide(m, from, to);
}

/* Hide the words of a line from `text` on. Before `strict`, plain words that are not set off stay.
 * Return true if the line has a hidden word from `strict` on. */
static bool mark_words(struct marks *m, size_t text, size_t strict, size_t to)
{
	struct word last = {0}, w = {.end = text}, next;
	bool found = false;

	for (; next_word(&w, m, to); last = w) {
		bool is_plain = marks_skip(m, w.from, w.to, LETTERS "_") == w.to;
		bool is_set_off = (strchr("\"'`", m->s[w.start]) && m->s[w.end - 1] != ':') ||
				  marks_is(m, last.from, last.to, "is with and using");

		next = w;
		is_set_off |= next_word(&next, m, to) && marks_is(m, next.from, next.to, "is as");
		found |= w.start >= strict && marks_find(m, w.from, w.to, "\1") < w.to;
		if (may_stay(m, &last, &w) || (w.start < strict && is_plain && !is_set_off))
			continue;
		hide_word(m, &w);
		found |= w.start >= strict;
	}
	return found;
}

/* Mark one line. `ahead` counts the lines in which an announced password is still expected. */
static int mark_line(struct marks *m, size_t from, size_t to, int ahead)
{
	struct word w = {.end = from}, last = w;
	enum mention mention = MENTION_NONE;
	size_t text = from, strict = to;
	bool points_on = false;

	for (; next_word(&w, m, to); last = w) {
		enum mention here = mention_in(m, &w);

		if (text == from && !mention && !here && is_tag(m, &w))
			text = w.end;
		if (here == MENTION_PASSWORD && mention != here)
			strict = w.start;
		mention = here > mention ? here : mention;
		points_on |= marks_is(m, w.from, w.to, "following below");
	}
	if (!mention)
		return ahead && !mark_words(m, text, from, to) ? ahead - 1 : 0;
	mark_words(m, text, ahead ? from : strict, to);
	points_on |= m->s[last.end - 1] == ':' || marks_is(m, last.from, last.to, "is password");
	return points_on ? LINES_AHEAD : 0;
}

void mark_log(struct marks *m, size_t from, size_t to)
{
	int ahead = 0;

	for (size_t end; from < to; from = end + 1) {
		end = marks_find(m, from, to, "\n");
		ahead = mark_line(m, from, end, ahead);
	}
}
