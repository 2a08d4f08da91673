#include "config.h"

#include "base/provenance.h"

#include <stdarg.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/safe.h"

/* The number of bytes after a "<" that are examined to recognize a markup tag. */
#define TAG_MAX 64

/*
 * Prefixes of the tags that structure an AI agent's prompt. Other tags are not escaped, because
 * configuration files use them: <VirtualHost *:80>.
 */
static const char *const tag_words[] = {"assistant", "bos", "context", "developer", "document",
	"eos", "error", "function", "human", "important", "inst", "invoke", "message", "model",
	"output", "parameter", "prompt", "reminder", "result", "sys", "task", "think", "tool",
	"user"};

static bool is_letter(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/* True if the n bytes after a "<" could form a tag of an AI agent's prompt. */
static bool opens_tag(const char *s, size_t n)
{
	char head[TAG_MAX + 1] = {0};
	const char *name, *end;

	memcpy(head, s, n < TAG_MAX ? n : TAG_MAX);
	name = head + strspn(head, "/ \t");
	/* Match language models' control tokens, like <|im_start|>, also with a wide bar. */
	if (*name == '|' || (unsigned char)*head >= 0x80)
		return true;
	for (size_t i = 0; i < sizeof tag_words / sizeof *tag_words; i++)
		if (strncasecmp(name, tag_words[i], strlen(tag_words[i])) == 0)
			return true;
	for (end = name; is_letter(*end); end++)
		;
	return end > name && *end && strchr("-_:", *end) && is_letter(end[1]);
}

static void add_own(struct buf *out, const char *s)
{
	for (size_t n = strlen(s), used; n; s += used, n -= used) {
		int32_t cp;

		used = safe_decode(s, n, &cp);
		if (!safe_width(cp) || cp == '|' || cp == '>' || cp == '<')
			buf_addc(out, '?');
		else
			buf_add(out, s, used);
	}
}

/* Count the bytes at the start of s that are printable ASCII, and cannot open a tag. */
static size_t plain_words(const char *s, size_t n)
{
	size_t plain = safe_plain_run(s, n);
	const char *tag = memchr(s, '<', plain);

	return tag ? (size_t)(tag - s) : plain;
}

/* Append text up to a newline or PROVENANCE_LINE_MAX, and return the number of bytes used. */
static size_t add_quoted(struct buf *out, const char *s, size_t n)
{
	size_t start = out->len, at = 0;

	while (at < n && s[at] != '\n' && out->len - start < PROVENANCE_LINE_MAX) {
		int32_t cp;
		size_t room = PROVENANCE_LINE_MAX - (out->len - start);
		size_t used = plain_words(s + at, n - at < room ? n - at : room);

		if (used) {
			buf_add(out, s + at, used);
			at += used;
			continue;
		}
		used = safe_decode(s + at, n - at, &cp);
		if (cp == '\t')
			buf_addc(out, '\t');
		else if (cp == '<' && opens_tag(s + at + 1, n - at - 1))
			buf_adds(out, "<U+003C>");
		else
			safe_text(out, s + at, used, SAFE_TEXT);
		at += used;
	}
	return at;
}

static void quote_lines(struct buf *out, char mark, const char *text, size_t n, const char *label)
{
	bool broken = false;
	size_t at = 0;

	do {
		if (broken || (label && *label)) {
			add_own(out, broken ? "..." : label);
			buf_addc(out, ' ');
		}
		buf_addc(out, mark);
		if (at < n && text[at] != '\n') {
			buf_addc(out, ' ');
			at += add_quoted(out, text + at, n - at);
		}
		buf_addc(out, '\n');
		broken = at < n && text[at] != '\n';
		at += !broken;
	} while (at < n);
}

__attribute__((format(printf, 4, 0))) static void vquote_lines(
	struct buf *out, char mark, const char *text, const char *fmt, va_list ap)
{
	CLEANUP_FREE char *label = fmt ? xvasprintf(fmt, ap) : NULL;

	quote_lines(out, mark, text, text ? strlen(text) : 0, label);
}

void provenance_own(struct buf *out, const char *fmt, ...)
{
	va_list ap;
	CLEANUP_FREE char *text = NULL;

	va_start(ap, fmt);
	text = xvasprintf(fmt, ap);
	va_end(ap);
	add_own(out, text);
	buf_addc(out, '\n');
}

void provenance_data(struct buf *out, const char *text, const char *label, ...)
{
	va_list ap;

	va_start(ap, label);
	vquote_lines(out, '|', text, label, ap);
	va_end(ap);
}

void provenance_bytes(struct buf *out, const char *text, size_t n, const char *label)
{
	quote_lines(out, '|', text, n, label);
}

void provenance_operator(struct buf *out, const char *text, const char *label, ...)
{
	va_list ap;

	va_start(ap, label);
	vquote_lines(out, '>', text, label, ap);
	va_end(ap);
}
