#include "config.h"

#include "base/codec/redact/redact.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/redact/find_by_name.h"
#include "base/codec/redact/scan.h"

#define DOUBTFUL_MAX 128 /* how much of a value decides whether it looks secret */

#define PASSES_MAX 64
#define BASE64_LINE_MIN 40

/* The position and syntax of a setting such as "password = value" in the text. */
struct setting {
	size_t name, name_end, value;
	char separator; /* the character between name and value: '=', ':', ' ', or '>' in XML */
	bool first;	/* true if the setting begins the line; the rest of the line is the value */
	bool quoted;	/* true if the name is quoted (JSON), so a bare value ends at a comma */
	bool flow;	/* true if the setting is inside a YAML flow mapping { } */
};

static size_t skip_back(const struct scan *t, size_t at, const char *set)
{
	while (at > t->line.start && strchr(set, t->s[at - 1]))
		at--;
	return at;
}

/* True if the rest of the line is at most a semicolon or a comment. */
static bool is_last(struct scan *t, size_t at)
{
	size_t next = scan_skip(t, at, "; \t\r");

	return next == scan_line_end(t, at) || (next > at && scan_starts_with(t, next, "# ")) ||
	       scan_starts_with(t, scan_skip(t, at, " \t"), "; ");
}

/* Redact a YAML block (`password: |`), except lines that could be sudo rules or cron jobs. */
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
			scan_starts_with(t, from, "-----BEGIN") ||
			scan_starts_with(t, from, "Defaults"))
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

/* True if what follows NAME=WORD at `at` is a command, and not the rest of a passphrase. */
static bool command_follows(struct scan *t, const struct setting *p, size_t at)
{
	static const char *const programs[] = {"psql", "mysql", "mariadb", "restic", "borg",
		"rclone", "rsync", "ssh", "sudo", "docker", "curl", "proxmox-", "redis-", NULL};
	static const char *const signs[] = {
		" -", " /", " ./", " $", " \"", " &&", " |", " >", " \\", "_", "=", NULL};

	if (p->separator != '=' || p->value != p->name_end + 1 || scan_follows(t, p->name, "- "))
		return false;
	if (scan_follows(t, p->name, "export ") ||
		(scan_starts_with(t, 0, "#!") && isupper((unsigned char)t->s[p->name])))
		return true;
	if (scan_skip(t, at, " \t") == at)
		return false;
	for (size_t i = at; i < scan_line_end(t, at); i++)
		if (scan_any(t, i, signs))
			return true;
	return scan_starts_with(t, p->name, "PGPASSWORD") ||
	       scan_any(t, scan_skip(t, at, " \t"), programs);
}

/* True for a quoted "NAME=value" after systemd's Environment=, or as an item of a YAML list. */
static bool is_environment_item(const struct scan *t, size_t name)
{
	return (scan_follows(t, name, "\"") || scan_follows(t, name, "'")) &&
	       (scan_starts_with(t, t->line.text, "Environment=") ||
		       skip_back(t, name - 1, " \t-") == t->line.start);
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
	/* In mount options, stop at the comma: checks need the options that follow. */
	if (scan_follows(t, p->name, ",") || scan_follows(t, p->name, "-o ") ||
		scan_follows(t, skip_back(t, p->name, " \t"), "cifs"))
		return scan_value_end(t, REACH_JSON, at);
	if (p->separator == '=' && is_environment_item(t, p->name))
		return scan_quoted_end(t, at, t->s[p->name - 1], 0);
	end = scan_value_end(t, REACH_WORD, at);
	if (!p->first || is_last(t, end) || command_follows(t, p, end))
		return end;
	for (end = scan_line_end(t, at); end > at && isspace((unsigned char)t->s[end - 1]); end--)
		;
	return end;
}

/* Redact the default in ${NAME:-VALUE}, but not the message after ":?". `at` follows NAME. */
static void replace_default(struct scan *t, size_t at)
{
	size_t end;

	at += scan_starts_with(t, at, ":");
	end = scan_value_end(t, REACH_BRACE, at);
	scan_advance(t, at);
	if (t->line.in_string && strchr("{[\"", t->s[t->line.text]) &&
		end > scan_value_end(t, REACH_STRING, at))
		end = scan_value_end(t, REACH_STRING, at);
	if (scan_starts_with(t, at, "?") && scan_starts_with(t, end, "}"))
		t->at = end;
	else if (scan_skip(t, at, "-=") > at && !scan_starts_with(t, at + 1, "\""))
		scan_replace(t, at + 1,
			scan_starts_with(t, end, "}") ? end : scan_value_end(t, REACH_WORD, at),
			"");
}

/* True for a commented-out example such as "# password = secret". */
static bool is_example(const struct scan *t, size_t from, size_t to)
{
	static const char *const words[] = {"secret", "password", "changeme", NULL};

	return strchr("#;", t->s[t->line.text]) && scan_any(t, from, words) == to - from;
}

static void replace_value(struct scan *t, const struct setting *p)
{
	size_t at = p->value, from = scan_skip(t, at, "\\"), to;
	bool in_quotes = scan_skip(t, from, "\"'") > from;

	if (p->first && (scan_starts_with(t, at, "\"\"\"") || scan_starts_with(t, at, "'''")))
		from = at += 2;
	to = in_quotes ? scan_quoted_end(t, from + 1, t->s[from], from - at) : plain_end(t, p);
	from = in_quotes ? from + 1 : at;
	/* YAML and SQL double a quote to escape it. */
	while (in_quotes && p->first && scan_starts_with(t, to, "''") &&
		scan_run_end(t, to + 2, "") > to + 2)
		to = scan_quoted_end(t, to + 2, '\'', 0);
	/* A stray quote, as in a user name in a log, must not hide the rest of the line. */
	if (in_quotes && !p->first && !p->quoted && to == scan_line_end(t, from))
		to = scan_value_end(t, REACH_WORD, from);
	/* Do not redact past the end of a JSON string, as in {"prompt": "Password:", "n": 3}. */
	scan_advance(t, at);
	if (t->line.in_string &&
		(strchr("{[\"", t->s[t->line.text]) || scan_skip(t, from, " ,;)") > from) &&
		to > scan_value_end(t, REACH_STRING, at))
		to = scan_value_end(t, REACH_STRING, at);
	if (to <= from || is_example(t, from, to) ||
		(!in_quotes && p->separator == ':' && strchr("[{", t->s[from])))
		return;
	if (p->first && p->separator == ':' && is_block_indicator(t->s + from, to - from))
		replace_block(t, scan_line_end(t, to));
	else if (scan_starts_with(t, from, "${"))
		replace_default(t, scan_run_end(t, from + 2, "_"));
	else if (redact_value_fits(t->s + p->name, p->name_end - p->name, t->s + from, to - from))
		scan_replace(t, from, to,
			(p->quoted || p->flow) && !in_quotes && !t->line.in_string ? "\"" : "");
}

/* True for "{NAME" and "{a: b, NAME": a brace is open in this line. */
static bool is_in_flow(struct scan *t, size_t at)
{
	size_t before = skip_back(t, at, " \t");

	scan_advance(t, at);
	return t->line.depth && (scan_follows(t, before, "{") || scan_follows(t, before, ","));
}

/* True if the value is empty, as in "password= user=max". */
static bool is_empty(const struct scan *t, const struct setting *p)
{
	size_t end = scan_run_end(t, p->value, "_-");

	if (t->line.job)
		return p->value > p->name_end + 1 && t->s[p->name_end] == '=';
	return scan_starts_with(t, p->name_end, "= ") && scan_starts_with(t, end, "=") &&
	       !redact_is_mixed(t->s + p->value, end - p->value) &&
	       scan_skip(t, end, "=\r\n") == end + 1 && end + 1 < t->n;
}

/* True if the line is a row of fstab(5) or df(1) whose first field ends at offset `at`. An rclone
 * mount is often named "secret:", which must not be mistaken for a password setting. */
static bool is_mount_row(struct scan *t, size_t at)
{
	static const char *const types[] = {"rclone", "fuse.", "nfs ", "nfs4 ", NULL};
	size_t word[5], numbers = 0;

	for (size_t i = 0; i < 5; i++) {
		word[i] = scan_skip(t, at, " \t");
		at = scan_run_end(t, word[i], "/\\.,:=@_-");
		numbers =
			at > word[i] && scan_skip(t, word[i], "0123456789") == at ? numbers + 1 : 0;
		if (i == 3 && numbers == 3) /* a df row: TYPE SIZE USED FREE */
			return true;
	}
	/* An fstab row: DIR TYPE OPTIONS [DUMP PASS] */
	return scan_starts_with(t, word[0], "/") && (numbers == 2 || scan_any(t, word[1], types));
}

/* True if the colon means "NAME: value", and is not part of a path, a record or a sentence. */
static bool colon_assigns(struct scan *t, const struct setting *p)
{
	size_t before = skip_back(t, p->name, "-."), word = scan_run_end(t, p->value, "*!");
	size_t letters = scan_skip(t, p->value + (word > p->value), "abcdefghijklmnopqrstuvwxyz");

	/* Skip paths: "/etc/passwd:/etc/passwd:ro", or grep's "/etc/cron.d/token:0 1 * * *". */
	if (scan_follows(t, before, "/") && !scan_follows(t, before, "//") &&
		!scan_follows(t, before, " /"))
		return false;
	if (p->name == t->line.start && is_mount_row(t, scan_run_end(t, p->name_end, ":/._-")))
		return false;
	/* Do not redact the command in a sudoers rule like "luna ALL=(root) PASSWD: /bin/ls". */
	if (!p->first && scan_starts_with(t, p->name, "PASSWD"))
		return false;
	/* Skip the volume "secret:/data", the account "token:x:0:0", and an image's tag. */
	if (p->value == p->name_end + 1)
		return !scan_starts_with(t, p->value, "/") && !scan_starts_with(t, p->value, "!") &&
		       !scan_starts_with(t, scan_run_end(t, word, "@!._-"), ":") &&
		       !scan_follows(t, p->name, "image: ");
	/* Skip prose such as "without a password: see below". */
	return p->first || p->flow || scan_run_end(t, p->name, "") != p->name_end ||
	       letters != word || !scan_starts_with(t, scan_skip(t, word, ",."), " ") ||
	       is_last(t, word);
}

/* True for a mail provider's app password: four groups of four letters. */
static bool is_app_password(const struct scan *t, size_t at)
{
	for (int group = 0; group < 4; group++, at += 5)
		if (scan_run_end(t, at, "") != at + 4)
			return false;
	return true;
}

/* True for the end of a directive: `option password 'VALUE'`, `{ api_key VALUE }`. */
static bool ends_directive(struct scan *t, const struct setting *p, size_t end, bool mixed)
{
	static const char *const setters[] = {"ENV ", "SetEnv ", "fastcgi_param ", "header_up ",
		"proxy_set_header ", "option ", NULL};
	/* Keywords of lines in .netrc, FRR and HAProxy files that can contain a password. */
	static const char *const logins[] = {"login ", "neighbor ", "enable ", "user ", NULL};

	if (p->name == t->line.text + scan_any(t, t->line.text, setters))
		return true;
	if (scan_any(t, t->line.text, logins) && scan_follows(t, p->name_end, "password") &&
		(mixed || is_last(t, end)))
		return true;
	scan_advance(t, p->name);
	if (t->line.job || t->line.in_string || !scan_follows(t, p->name, " ") ||
		strchr("#;/*", t->s[t->line.text]))
		return false;
	if (scan_follows(t, p->name, "{ "))
		return true;
	return (is_last(t, end) || scan_starts_with(t, end, " }")) &&
	       (strchr("\"'", t->s[p->value]) ||
		       (mixed && scan_follows(t, p->name_end, "password")));
}

static bool option_takes_value(const struct scan *t, size_t name)
{
	static const char *const switches[] = {"no-", "ask-", "disabled-", NULL};

	return !scan_any(t, name, switches);
}

/* True for "--password VALUE", and for a line that is "password VALUE". */
static bool blank_assigns(struct scan *t, const struct setting *p)
{
	size_t end = scan_run_end(t, p->value, "!\"#$%&'()*+,-./:;<=>?@[\\]^_{|}~");
	bool quoted = scan_skip(t, p->value, "\"'") > p->value;
	bool mixed = redact_is_mixed(t->s + p->value, end - p->value);

	if (scan_follows(t, p->name, "--"))
		return !scan_starts_with(t, p->value, "-") && option_takes_value(t, p->name);
	if (scan_starts_with(t, p->name, "PSK \""))
		return true;
	/* Do not redact after "passwd", which is also a command, or in a sudoers rule. */
	if (scan_follows(t, p->name_end, "passwd") || scan_in_rule(t))
		return false;
	if (p->name == t->line.text)
		return quoted ||
		       (scan_starts_with(t, p->name, "password ") &&
			       !scan_starts_with(t, p->value, "[") &&
			       (mixed || is_app_password(t, p->value))) ||
		       (is_last(t, end) && (mixed || t->s[end - 1] != '.'));
	if (skip_back(t, p->name, "#; \t") == t->line.start)
		return mixed && is_last(t, end);
	return ends_directive(t, p, end, mixed);
}

/* Find the value in XML's <add key="NAME" value="VALUE"/> and <entry key="NAME">VALUE</entry>. `at`
 * follows the quoted name. */
static bool find_xml_value(struct scan *t, struct setting *p, size_t at)
{
	if (!scan_follows(t, p->name - 1, " key=") && !scan_follows(t, p->name - 1, " name="))
		return false;
	if (scan_starts_with(t, at, "value=")) {
		p->separator = '=';
		p->value = at + strlen("value=");
		return true;
	}
	if (!scan_starts_with(t, at, ">") ||
		!scan_starts_with(t, scan_value_end(t, REACH_WORD, at + 1), "</"))
		return false;
	*p = (struct setting){
		.name = p->name, .name_end = p->name_end, .value = at + 1, .separator = '>'};
	return true;
}

/* Find the value in NAME=value, NAME: value, "NAME": value, ['NAME'] => value,
 * define('NAME', value), ["--NAME", value], <NAME>value</NAME> and NAME value. */
static bool find_value(struct scan *t, struct setting *p)
{
	size_t at = scan_skip(t, p->name_end, "\\"), before = skip_back(t, p->name, " \t");

	p->quoted = scan_skip(t, at, "\"'") > at;
	if (p->quoted && scan_follows(t, p->name, "--") && scan_starts_with(t, at + 1, "]"))
		return false; /* an option at the end of a JSON list has no value */
	at = scan_skip(t, p->quoted ? scan_skip(t, at + 1, "]") : p->name_end, " \t");
	if (scan_follows(t, p->name, "- name: ") && scan_starts_with(t, at, "\n"))
		t->value_line = at + 1;
	if (at == t->n || scan_starts_with(t, at, "== "))
		return false;
	if (p->quoted && p->name && find_xml_value(t, p, at))
		return true;
	/* Also accept the assignment operators ":=" (RADIUS) and "::" (LDIF). */
	at += scan_starts_with(t, at, ":= ") || scan_starts_with(t, at, ":: ");
	p->separator = t->s[at];
	p->value = scan_skip(t, at + 1 + scan_starts_with(t, at, "=>"), " \t");
	p->first =
		!p->quoted && skip_back(t, p->name - (scan_follows(t, p->name, "export ") ? 7 : 0),
				      p->separator == '=' ? " \t-#;" : " \t-") == t->line.body;
	p->flow = p->separator == ':' && !p->quoted && is_in_flow(t, p->name);
	if (p->separator == '=')
		return !scan_follows(t, before, "_Alias") && !is_empty(t, p);
	if (p->separator == ':')
		return p->quoted ? !scan_follows(t, p->name, "/etc/")
				 : !scan_follows(t, p->name, "def ") && colon_assigns(t, p);
	if (p->separator == '>')
		return scan_follows(t, p->name, "<") && scan_starts_with(t, plain_end(t, p), "</");
	if (p->quoted)
		return p->separator == ',' && !scan_starts_with(t, p->value, "\"-") &&
		       (scan_follows(t, p->name, "--") ||
			       scan_follows(t, skip_back(t, p->name, "(\"' "), "define"));
	p->separator = ' ';
	p->value = at;
	p->first = p->name == t->line.text;
	return at > p->name_end && blank_assigns(t, p);
}

/* In YAML, the value of "password:" or of the item "- --password" can stand in the next line. Find
 * such a value if it is a single word. */
static bool find_value_below(struct scan *t, struct setting *p)
{
	bool option = scan_follows(t, p->name, "--");
	size_t next = scan_skip(t, p->name_end, option ? "\"' \r" : ": \r") + 1, from, end;

	if (!scan_starts_with(t, next - 1, "\n") || skip_back(t, p->name, " -\"'") != t->line.start)
		return false;
	from = scan_skip(t, next, " ");
	if (option ? !scan_starts_with(t, t->line.text, "- ") || !scan_starts_with(t, from, "- ") ||
				!option_takes_value(t, p->name)
		   : t->s[p->name_end] != ':' || from - next <= p->name - t->line.start)
		return false;
	p->value = option ? from + 2 : from;
	p->separator = ' ';
	p->quoted = p->first = p->flow = false;
	from = scan_skip(t, p->value, "\"'");
	end = scan_value_end(t, REACH_WORD, from);
	return end > from && t->s[from] != '-' && t->s[from] != '#' && t->s[end - 1] != ':' &&
	       is_last(t, scan_skip(t, end, "\"'")) &&
	       (option || redact_is_mixed(t->s + from, end - from));
}

/* A name like TOKEN_FOR_DNS may be harmless, so redact its value only if that looks secret. */
static void replace_doubtful(struct scan *t, struct setting *p, bool variable)
{
	size_t from, end;

	t->has_guess = true;
	if (!t->guessing || (!variable && !find_value_below(t, p) && !find_value(t, p)))
		return;
	from = variable ? scan_skip(t, p->name_end, ":-=") : scan_skip(t, p->value, "\\\"'");
	for (end = from;
		end < t->n && end - from < DOUBTFUL_MAX && !strchr(" \t\r\n\"',}<", t->s[end]);)
		end++;
	if (!redact_looks_secret(t->s + from, end - from))
		return;
	if (variable)
		replace_default(t, p->name_end);
	else
		replace_value(t, p);
}

/* Skip a word. If it is a name such as "password", redact the value assigned to it. */
static void replace_assigned(struct scan *t)
{
	struct setting p = {.name = t->at};
	bool variable = scan_follows(t, p.name, "${");

	t->at = p.name_end = scan_run_end(t, p.name, variable ? "_" : "_-.");
	if (!redact_is_secret_name(t->s + p.name, p.name_end - p.name) &&
		!(t->value_line && t->value_line == t->line.start &&
			scan_starts_with(t, p.name, "value:"))) {
		if (redact_has_secret_part(t->s + p.name, p.name_end - p.name))
			replace_doubtful(t, &p, variable);
		return;
	}
	if (variable)
		replace_default(t, p.name_end);
	else if (find_value_below(t, &p) || find_value(t, &p))
		replace_value(t, &p);
}

/* Advance the scan by at least one byte, redacting any secret that starts here. */
static void scan_next(struct scan *t)
{
	char c = t->s[t->at];
	bool word = isalnum((unsigned char)c) || c == '_';

	if (!t->at || t->s[t->at - 1] == '\n') {
		scan_begin_line(t);
		if (!scan_follows(t, t->at, "\\\n"))
			t->program = NULL;
		if (scan_line_form(t))
			return;
	}
	if (c == ';' || c == '|' || (c == '&' && scan_starts_with(t, t->at, "&&")))
		t->program = NULL;
	if (c == '[' && redact_named(t->s + t->at, t->n - t->at)) {
		t->at += redact_named(t->s + t->at, t->n - t->at);
		return;
	}
	if (scan_form(t) ||
		((word || c == '-') && (!t->at || !scan_is_name_byte(t->s[t->at - 1])) &&
			scan_argument(t)))
		return;
	if (word)
		replace_assigned(t);
	else
		t->at++;
}

/* Make one redaction pass over the text. Return true if a secret was replaced. */
static bool redact_once(struct buf *out, const struct redact *r, const char *s, size_t n)
{
	struct scan t = {.redact = r, .out = out, .s = s, .n = n};

	while (t.at < n)
		scan_next(&t);
	/* Guess last, because a guess can swallow the name by which another secret is found. */
	if (!t.replaced && t.has_guess) {
		t = (struct scan){.redact = r, .out = out, .s = s, .n = n, .guessing = true};
		while (t.at < n)
			scan_next(&t);
	}
	buf_add(out, s + t.done, n - t.done);
	return t.replaced;
}

static bool is_binary(const char *s, size_t n)
{
	for (size_t i = 0; i < n; i++)
		if (iscntrl((unsigned char)s[i]) && !isspace((unsigned char)s[i]))
			return true;
	return false;
}

bool redact_text(struct buf *out, const struct redact *r, const char *s, size_t n)
{
	CLEANUP(buf_finish) struct buf last = {.max = out->max}, next = {.max = out->max};

	if (r && r->bare && is_binary(s, n)) {
		redact_whole(out, r, s, n);
		return true;
	}
	if (!r || !redact_once(&last, r, s, n)) {
		buf_add(out, s, n);
		return false;
	}
	/* Redacting can make nearby text look like a secret, so repeat until nothing changes. */
	for (int i = 0; i < PASSES_MAX && redact_once(&next, r, buf_str(&last), last.len); i++) {
		struct buf swap = last;

		last = next;
		next = swap;
		buf_reset(&next);
	}
	buf_add(out, buf_str(&last), last.len);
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
	CLEANUP_FREE char *msg = redact_str(r, e->msg);

	snprintf(e->msg, sizeof e->msg, "%s", msg);
}
