#include "config.h"

#include "codec/redact.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "codec/redact_name.h"
#include "codec/redact_scan.h"

#define PASSES_MAX 64
#define BASE64_LINE_MIN 40

/* A secret's name and what follows it. */
struct setting {
	size_t name, name_end, value;
	char separator; /* '=', ':', '>' in XML, or a blank */
	bool first;	/* the name begins the line: the value is the rest of the line */
	bool quoted;	/* the name is in quotes, as in JSON: a bare value ends at a comma */
	bool flow;	/* it stands in a YAML flow mapping { } */
};

static bool follows(const struct scan *t, size_t at, const char *s)
{
	return at >= strlen(s) && scan_starts_with(t, at - strlen(s), s);
}

/* True if only a semicolon or a comment follows. */
static bool is_last(struct scan *t, size_t at)
{
	size_t next = scan_skip(t, at, "; \t\r");

	return next == scan_line_end(t, at) || (next > at && scan_starts_with(t, next, "# "));
}

/* Replace the lines of a YAML block (`password: |`), except those that could be rules or jobs. */
static void replace_block(struct scan *t, size_t end)
{
	bool short_ok = !t->redact->approval;

	while (end < t->n) {
		size_t start = end + 1, from = scan_skip(t, start, " \t");
		bool word;

		end = scan_line_end(t, start);
		if (from == end)
			continue;
		if (from - start <= t->line.text - t->line.start ||
			scan_starts_with(t, from, "-----BEGIN"))
			return;
		short_ok |= end - from >= BASE64_LINE_MIN;
		word = !memchr(t->s + from, ' ', end - from) &&
		       !memchr(t->s + from, '\t', end - from);
		if (t->redact->approval ? !short_ok || scan_run_end(t, from, "+/=") != end
					: !word && scan_run_end(t, from, " .,!?'_-\r") != end)
			return;
		scan_put_token(t, from, end, "");
	}
}

static bool is_block_indicator(const char *s, size_t n)
{
	return (n == 1 || (n == 2 && strchr("+-", s[1]))) && (s[0] == '|' || s[0] == '>');
}

static size_t plain_end(struct scan *t, const struct setting *p)
{
	size_t at = p->value, end;

	if (p->quoted)
		return scan_value_end(t, REACH_JSON, at);
	if (p->flow)
		return scan_value_end(
			t, scan_starts_with(t, at, "${") ? REACH_BRACE : REACH_FLOW, at);
	if (p->separator == '>')
		return scan_quoted_end(t, at, '<', 0);
	/* Among mount options, those that follow matter to a check. */
	if (follows(t, p->name, ","))
		return scan_value_end(t, REACH_JSON, at);
	end = scan_value_end(t, REACH_WORD, at);
	if (!p->first || is_last(t, end))
		return end;
	for (end = scan_line_end(t, at); end > at && isspace((unsigned char)t->s[end - 1]); end--)
		;
	return end;
}

/* `at` follows "${NAME". A default is a value; the message after ":?" is not. */
static void replace_default(struct scan *t, size_t at)
{
	size_t end;

	at += scan_starts_with(t, at, ":");
	end = scan_value_end(t, REACH_BRACE, at);
	if (scan_starts_with(t, at, "?") && scan_starts_with(t, end, "}"))
		t->at = end;
	else if (scan_skip(t, at, "-=") > at && !scan_starts_with(t, at + 1, "\""))
		scan_replace(t, at + 1,
			scan_starts_with(t, end, "}") ? end : scan_value_end(t, REACH_WORD, at),
			"");
}

static void replace_value(struct scan *t, const struct setting *p)
{
	size_t at = p->value, from = scan_skip(t, at, "\\"), to;
	bool in_quotes = scan_skip(t, from, "\"'") > from;

	to = in_quotes ? scan_quoted_end(t, from + 1, t->s[from], from - at) : plain_end(t, p);
	from = in_quotes ? from + 1 : at;
	/* A value ends with the string that holds it, as in {"prompt": "Password:", "tries": 3}. */
	scan_advance(t, at);
	if (t->line.in_string &&
		(strchr("{[\"", t->s[t->line.text]) || scan_skip(t, from, " ,;)") > from) &&
		to > scan_value_end(t, REACH_STRING, at))
		to = scan_value_end(t, REACH_STRING, at);
	if (to <= from || (!in_quotes && p->separator == ':' && strchr("[{", t->s[from])))
		return;
	if (p->first && is_block_indicator(t->s + from, to - from))
		replace_block(t, scan_line_end(t, to));
	else if (scan_starts_with(t, from, "${"))
		replace_default(t, scan_run_end(t, from + 2, "_"));
	else if (redact_value_fits(t->s + p->name, p->name_end - p->name, t->s + from, to - from))
		scan_replace(t, from, to,
			(p->quoted || p->flow) && !in_quotes && !t->line.in_string ? "\"" : "");
}

/* Go back from `at` over the bytes in `set`. */
static size_t skip_back(const struct scan *t, size_t at, const char *set)
{
	while (at > t->line.start && strchr(set, t->s[at - 1]))
		at--;
	return at;
}

/* True for "{NAME" and "{a: b, NAME": a brace is open in this line. */
static bool is_in_flow(struct scan *t, size_t at)
{
	size_t before = skip_back(t, at, " \t");

	scan_advance(t, at);
	return t->line.depth && (follows(t, before, "{") || follows(t, before, ","));
}

/* True for "password= user=max". */
static bool is_empty(const struct scan *t, const struct setting *p)
{
	size_t end = scan_run_end(t, p->value, "_-");

	return scan_starts_with(t, p->name_end, "= ") && scan_starts_with(t, end, "=") &&
	       !redact_is_mixed(t->s + p->value, end - p->value) &&
	       scan_skip(t, end, "=\r\n") == end + 1 && end + 1 < t->n;
}

/* False if the colon belongs to a path, a record or a sentence. */
static bool colon_assigns(struct scan *t, const struct setting *p)
{
	size_t before = skip_back(t, p->name, "-."), word = scan_run_end(t, p->value, "*!");
	size_t letters = scan_skip(t, p->value + (word > p->value), "abcdefghijklmnopqrstuvwxyz");

	/* "/etc/passwd:/etc/passwd:ro", or grep's "/etc/cron.d/token:0 1 * * *" */
	if (follows(t, before, "/") && !follows(t, before, "//") && !follows(t, before, " /"))
		return false;
	/* In sudoers(5), "luna ALL=(root) PASSWD: /bin/ls" holds a tag. */
	if (!p->first && scan_starts_with(t, p->name, "PASSWD"))
		return false;
	/* The volume "secret:/data", or the account "token:x:0:0" */
	if (p->value == p->name_end + 1)
		return !scan_starts_with(t, p->value, "/") && !scan_starts_with(t, p->value, "!") &&
		       !scan_starts_with(t, word, ":");
	/* "without a password: see below" */
	return p->first || p->flow || scan_run_end(t, p->name, "") != p->name_end ||
	       letters != word || !scan_starts_with(t, scan_skip(t, word, ",."), " ") ||
	       is_last(t, word);
}

/* True for "--password VALUE", and for a line that is "password VALUE". */
static bool blank_assigns(struct scan *t, const struct setting *p)
{
	size_t end = scan_run_end(t, p->value, "!\"#$%&'()*+,-./:<=>?@[\\]^_{|}~");
	bool quoted = scan_skip(t, p->value, "\"'") > p->value;
	bool mixed = redact_is_mixed(t->s + p->value, end - p->value);

	if (follows(t, p->name, "--"))
		return !scan_starts_with(t, p->value, "-") &&
		       !scan_starts_with(t, p->name, "no-") &&
		       !scan_starts_with(t, p->name, "ask-") &&
		       !scan_starts_with(t, p->name, "disabled-");
	if (scan_starts_with(t, p->name, "PSK \""))
		return true;
	/* passwd is also a command and a package. */
	if (follows(t, p->name_end, "passwd") || scan_in_rule(t))
		return false;
	if (p->name == t->line.text)
		return quoted || (mixed && scan_starts_with(t, p->name, "password ")) ||
		       (is_last(t, end) && (mixed || t->s[end - 1] != '.'));
	return skip_back(t, p->name, "#; \t") == t->line.start && mixed && is_last(t, end);
}

/* Find the value in NAME=value, NAME: value, "NAME": value, ['NAME'] => value,
 * define('NAME', value), ["--NAME", value], <NAME>value</NAME> and NAME value. */
static bool find_value(struct scan *t, struct setting *p)
{
	size_t at = scan_skip(t, p->name_end, "\\"), before = skip_back(t, p->name, " \t");

	p->quoted = scan_skip(t, at, "\"'") > at;
	at = scan_skip(t, p->quoted ? scan_skip(t, at + 1, "]") : p->name_end, " \t");
	if (at == t->n || scan_starts_with(t, at, "== "))
		return false;
	p->separator = t->s[at];
	p->value = scan_skip(t, at + 1 + scan_starts_with(t, at, "=>"), " \t");
	p->first = !p->quoted && skip_back(t, p->name - (follows(t, p->name, "export ") ? 7 : 0),
					 " \t-") == t->line.start;
	p->flow = p->separator == ':' && !p->quoted && is_in_flow(t, p->name);
	if (p->separator == '=')
		return !follows(t, before, "_Alias") && !is_empty(t, p);
	if (p->separator == ':')
		return p->quoted ? !follows(t, p->name, "/etc/")
				 : !follows(t, p->name, "def ") && colon_assigns(t, p);
	if (p->separator == '>')
		return follows(t, p->name, "<") && scan_starts_with(t, plain_end(t, p), "</");
	if (p->quoted)
		return p->separator == ',' && !scan_starts_with(t, p->value, "\"-") &&
		       (follows(t, p->name, "--") ||
			       follows(t, skip_back(t, p->name, "(\"' "), "define"));
	p->separator = ' ';
	p->value = at;
	p->first = p->name == t->line.text;
	return at > p->name_end && blank_assigns(t, p);
}

/* Move over a word, and replace its value if it is a secret's name. */
static void replace_assigned(struct scan *t)
{
	struct setting p = {.name = t->at};
	bool variable = follows(t, p.name, "${");

	t->at = p.name_end = scan_run_end(t, p.name, variable ? "_" : "_-.");
	if (!redact_is_secret_name(t->s + p.name, p.name_end - p.name))
		return;
	if (variable)
		replace_default(t, p.name_end);
	else if (find_value(t, &p))
		replace_value(t, &p);
}

/* Move on by at least one byte. */
static void step(struct scan *t)
{
	char c = t->s[t->at];
	bool word = isalnum((unsigned char)c) || c == '_';

	if (!t->at || t->s[t->at - 1] == '\n') {
		t->line = (struct scan_line){
			.start = t->at, .seen = t->at, .text = scan_skip(t, t->at, " \t")};
		if (!follows(t, t->at, "\\\n"))
			t->program = NULL;
		if (scan_line_form(t))
			return;
	}
	if (c == ';' || c == '|' || (c == '&' && scan_starts_with(t, t->at, "&&")))
		t->program = NULL;
	if (scan_form(t) ||
		((word || c == '-') && (!t->at || !scan_is_name_byte(t->s[t->at - 1])) &&
			scan_argument(t)))
		return;
	if (word)
		replace_assigned(t);
	else
		t->at++;
}

/* Run over the text once; true if something was replaced. */
static bool redact_once(struct buf *out, const struct redact *r, const char *s, size_t n)
{
	struct scan t = {.redact = r, .out = out, .s = s, .n = n};

	while (t.at < n)
		step(&t);
	buf_add(out, s + t.done, n - t.done);
	return t.replaced;
}

bool redact_text(struct buf *out, const struct redact *r, const char *s, size_t n)
{
	struct buf last = {.max = out->max}, next = {.max = out->max};

	if (!r || !redact_once(&last, r, s, n)) {
		buf_finish(&last);
		buf_add(out, s, n);
		return false;
	}
	/* A token can make its surroundings look like another secret: repeat until nothing changes.
	 */
	for (int i = 0; i < PASSES_MAX && redact_once(&next, r, buf_str(&last), last.len); i++) {
		struct buf swap = last;

		last = next;
		next = swap;
		buf_reset(&next);
	}
	buf_add(out, buf_str(&last), last.len);
	buf_finish(&last);
	buf_finish(&next);
	return true;
}

char *redact_str(const struct redact *r, const char *s)
{
	struct buf out = {0};

	if (!s)
		return NULL;
	redact_text(&out, r, s, strlen(s));
	return buf_take(&out);
}

void redact_err(const struct redact *r, struct err *e)
{
	char *msg = redact_str(r, e->msg);

	snprintf(e->msg, sizeof e->msg, "%s", msg);
	free(msg);
}
