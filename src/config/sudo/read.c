#include "config.h"

#include "config/sudo/read.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "model/fleet/as_root.h"

#define STATEMENTS_MAX 10000

/* ---- lines ---- */

struct sudoers_source {
	const char *p, *end;
	int line; /* number of the next line */
};

static bool is_number(const char *s, const char *end)
{
	if (s < end && *s == '-')
		s++;
	return s < end && isdigit((unsigned char)*s);
}

/* Skip blanks, and the text of an "#include" line up to its path. */
static const char *line_start(const char *s, const char *end)
{
	static const char include[] = "#include";

	while (s < end && (*s == ' ' || *s == '\t'))
		s++;
	return (size_t)(end - s) > sizeof include && !memcmp(s, include, sizeof include - 1)
		       ? s + sizeof include - 1
		       : s;
}

/* If the backslash at `s` continues the line, return the start of the continuation; otherwise NULL.
 * Like sudo, allow blanks after the backslash. */
static const char *continued_at(const char *s, const char *end)
{
	for (s++; s < end && strchr(" \t\r", *s); s++)
		;
	return s < end && *s == '\n' ? s + 1 : NULL;
}

/*
 * Read the next logical line, without its comment. *line is the number of its first line. "#1000"
 * is a user id, not a comment. After the first "=" of a rule, quotes have no special meaning.
 */
static bool next_line(struct sudoers_source *t, struct buf *out, int *line)
{
	const char *p = line_start(t->p, t->end);
	bool quotes = true, quoted = false;
	bool defaults = t->end - p > 8 && !memcmp(p, "Defaults", 8);

	buf_reset(out);
	if (t->p >= t->end)
		return false;
	*line = t->line++;
	buf_add(out, t->p, (size_t)(p - t->p));
	for (; p < t->end && *p != '\n'; p++) {
		const char *more = *p == '\\' ? continued_at(p, t->end) : NULL;

		if (more) {
			buf_addc(out, ' ');
			t->line++;
			p = more - 1;
			continue;
		}
		if (*p == '#' && !quoted && !is_number(p + 1, t->end))
			break;
		quoted = quotes && *p == '"' ? !quoted : quoted;
		quotes = quotes && (defaults || quoted || *p != '=');
		buf_addc(out, *p);
		if (*p == '\\' && p + 1 < t->end)
			buf_addc(out, *++p);
	}
	while (p < t->end && *p != '\n')
		p++;
	t->p = p < t->end ? p + 1 : p;
	return true;
}

/* ---- words ---- */

static const char *skip_blanks(const char *s)
{
	return s + strspn(s, " \t\r");
}

/* Copy the trimmed text up to an unquoted character in `stops`, and return the end position. Drop
 * the backslashes that sudo drops, as in "\," and "\:". */
static const char *take_until(struct buf *out, const char *s, const char *stops)
{
	bool quoted = false;

	buf_reset(out);
	for (s = skip_blanks(s); *s; s++) {
		if (*s == '\\' && s[1]) {
			if (!strchr(",:=\\#", s[1]))
				buf_addc(out, *s);
			s++;
		} else if (*s == '"') {
			quoted = !quoted;
		} else if (!quoted && strchr(stops, *s)) {
			break;
		}
		buf_addc(out, *s);
	}
	while (out->len && strchr(" \t\r", out->data[out->len - 1]))
		out->data[--out->len] = '\0';
	return s;
}

/* Parse a comma-separated sudoers list, up to any character in `stops`. */
static const char *take_list(struct doc *out, const char *s, const char *stops)
{
	CLEANUP(buf_finish) struct buf item = {0};
	char both[16];

	both[0] = ',';
	strncat(memset(both + 1, 0, sizeof both - 1), stops, sizeof both - 2);
	for (;;) {
		s = take_until(&item, s, both);
		if (item.len)
			doc_push_str(out, buf_str(&item));
		if (*s != ',')
			break;
		s++;
	}
	return s;
}

static struct doc *add_statement(struct doc *list, const char *type, int line)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "kind", type);
	doc_set_int(d, "line", line);
	doc_push(list, d);
	return d;
}

/* ---- commands ---- */

/* The settings that a command in a sudoers rule inherits from the preceding command. */
struct inherited {
	char *runas;
	bool nopasswd;
	struct strs tags;
	struct doc *options;
};

static const char *const tag_names[] = {"NOPASSWD", "PASSWD", "NOEXEC", "EXEC", "SETENV",
	"NOSETENV", "LOG_INPUT", "NOLOG_INPUT", "LOG_OUTPUT", "NOLOG_OUTPUT", "MAIL", "NOMAIL",
	"FOLLOW", "NOFOLLOW", "INTERCEPT", "NOINTERCEPT", NULL};
static const char *const option_names[] = {"CWD", "CHROOT", "TIMEOUT", "NOTBEFORE", "NOTAFTER",
	"ROLE", "TYPE", "APPARMOR_PROFILE", "PRIVS", "LIMITPRIVS", NULL};
static const char *const digest_names[] = {"sha224", "sha256", "sha384", "sha512", NULL};

/* True if `s` starts with a keyword in `words` and then `sign`, as in "CWD=". *end is the rest. */
static bool is_word(const char *s, const char *const *words, char sign, const char **end)
{
	size_t n = strspn(s, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_sha0123456789");

	*end = skip_blanks(s + n);
	if (**end != sign)
		return false;
	++*end;
	while (*words && (strlen(*words) != n || memcmp(*words, s, n) != 0))
		words++;
	return *words != NULL;
}

static const char *take_runas(struct inherited *in, const char *s)
{
	struct buf word = {0};

	if (*s == '(') {
		s = take_until(&word, s + 1, ")");
		free(in->runas);
		in->runas = buf_take(&word);
		s = skip_blanks(*s ? s + 1 : s);
	}
	return s;
}

/* Parse the options and tags before a sudoers command, such as "CWD=/srv NOPASSWD: ". */
static const char *take_tags(struct inherited *in, const char *s)
{
	const char *end;

	for (;; s = skip_blanks(s)) {
		size_t n = strcspn(s, " \t:=");
		char *name;

		if (is_word(s, tag_names, ':', &end)) {
			name = xstrndup(s, n);
			if (str_eq(name, "NOPASSWD") || str_eq(name, "PASSWD"))
				in->nopasswd = *name == 'N';
			strs_take(&in->tags, name);
			s = end;
		} else if (is_word(s, option_names, '=', &end)) {
			CLEANUP(buf_finish) struct buf value = {0};

			name = xstrndup(s, n);
			s = take_until(&value, end, " \t,");
			doc_set_str(in->options, name, buf_str(&value));
			free(name);
		} else {
			return s;
		}
	}
}

/* Skip the digests before a sudoers command, such as "sha224:HASH, sha256:HASH ". */
static const char *take_digests(const char *s, bool *any)
{
	const char *end;

	while (is_word(s, digest_names, ':', &end)) {
		*any = true;
		s = skip_blanks(end);
		s = skip_blanks(s + strcspn(s, " \t,"));
		if (*s == ',')
			s = skip_blanks(s + 1);
	}
	return s;
}

/* Copy a sudoers regular expression, "^...$", in which commas and blanks are not separators. */
static const char *take_regex(struct buf *out, const char *s)
{
	while (*s && *s != '$') {
		if (*s == '\\' && s[1])
			buf_addc(out, *s++);
		buf_addc(out, *s++);
	}
	if (*s)
		buf_addc(out, *s++);
	return s;
}

/* Copy a path or an argument up to a blank or one of `stops`. Drop the backslashes that sudo drops;
 * keep the rest, which escape wildcards. */
static const char *take_word(struct buf *out, const char *s, const char *stops)
{
	if (*s == '^')
		return take_regex(out, s);
	for (; *s && !strchr(" \t\r", *s) && !strchr(stops, *s); s++) {
		if (*s == '\\' && s[1] && !strchr(",:= \t\\#", s[1]))
			buf_addc(out, *s++);
		else if (*s == '\\' && s[1])
			s++;
		buf_addc(out, *s);
	}
	return s;
}

/* Parse a sudoers command up to a comma or colon. Join arguments with one blank, as sudo does. */
static const char *take_command(struct doc *commands, struct inherited *in, const char *s)
{
	struct doc *d = doc_new_map();
	CLEANUP(buf_finish) struct buf path = {0}, args = {0};
	bool negated = false, digest = false;

	s = take_digests(take_tags(in, take_runas(in, skip_blanks(s))), &digest);
	for (; *s == '!'; s = skip_blanks(s + 1))
		negated = !negated;
	s = skip_blanks(take_word(&path, s, ",:="));
	while (*s && !strchr(",:", *s)) {
		if (args.len)
			buf_addc(&args, ' ');
		s = skip_blanks(take_word(&args, s, ",:"));
	}
	doc_set_str(d, "command", buf_str(&path));
	doc_set(d, "args", args.len ? doc_new_str(buf_str(&args)) : doc_new_null());
	doc_set_bool(d, "negated", negated);
	doc_set_bool(d, "digest", digest);
	doc_set(d, "runas", doc_new_str(in->runas));
	doc_set_strs(d, "tags", &in->tags);
	doc_set(d, "options", doc_copy(in->options));
	doc_set_bool(d, "nopasswd", in->nopasswd);
	doc_set_str(d, "root", as_root_rule(buf_str(&path), args.len ? buf_str(&args) : NULL));
	if (path.len)
		doc_push(commands, d);
	else
		doc_free(d);
	return s;
}

static const char *take_commands(struct doc *commands, const char *s)
{
	struct inherited in = {.options = doc_new_map()};

	s = take_command(commands, &in, s);
	while (*s == ',')
		s = take_command(commands, &in, s + 1);
	free(in.runas);
	strs_finish(&in.tags);
	doc_free(in.options);
	return s;
}

/* ---- rules ---- */

/* Parse "HOSTS = COMMANDS" in a sudoers rule. Return the rest; ':' begins another such part. */
static const char *take_part(struct doc *rule, const char *s)
{
	struct doc *hosts = doc_new_list(), *commands = doc_new_list();

	s = take_list(hosts, s, "=");
	if (*s == '=')
		s = take_commands(commands, s + 1);
	doc_set(rule, "hosts", hosts);
	doc_set(rule, "commands", commands);
	return s;
}

/* Parse the comma-separated users of a sudoers rule, and return where its hosts begin. */
static const char *take_users(struct doc *users, const char *s)
{
	CLEANUP(buf_finish) struct buf item = {0};

	for (;;) {
		s = skip_blanks(take_until(&item, s, " \t,="));
		if (!item.len)
			break;
		doc_push_str(users, buf_str(&item));
		if (*s != ',')
			break;
		s++;
	}
	return s;
}

/* Parse a sudoers rule into one entry per "HOSTS = COMMANDS". Return the unparsed rest, or "". */
static const char *take_rules(struct doc *rules, const char *s, int line)
{
	CLEANUP(doc_freep) struct doc *users = doc_new_list();
	const char *rest = take_users(users, s), *wrong = s;

	while (doc_len(users) && strchr(rest, '=') && *rest != '=') {
		struct doc *rule = add_statement(rules, "rule", line);

		doc_set(rule, "users", doc_copy(users));
		wrong = rest = take_part(rule, rest);
		if (*rest++ != ':')
			break;
	}
	return wrong;
}

/* Parse a line of `sudo -l` output, such as "(root) NOPASSWD: /usr/bin/id". */
static void read_listed(struct doc *out, const char *s, int line)
{
	struct doc *rule = add_statement(out, "rule", line), *commands = doc_new_list();

	take_commands(commands, s);
	doc_set(rule, "users", doc_new_list());
	doc_set(rule, "hosts", doc_new_list());
	doc_set(rule, "commands", commands);
}

/* Parse a sudoers rule. Like sudo, take no rule from a line that has an error. */
static void read_rule(struct doc *out, const char *s, int line)
{
	CLEANUP(doc_freep) struct doc *rules = doc_new_list();

	if (*take_rules(rules, s, line))
		doc_set_str(add_statement(out, "unknown", line), "text", s);
	else
		for (size_t i = 0; i < doc_len(rules); i++)
			doc_push(out, doc_copy(doc_at(rules, i)));
}

/* ---- other statements ---- */

static struct doc *unquoted(const char *s)
{
	size_t n = strlen(s);

	return n > 1 && *s == '"' && s[n - 1] == '"' ? doc_new_strn(s + 1, n - 2)
						     : doc_new_strn(s, n);
}

static struct doc *setting_of(const char *text)
{
	struct doc *d = doc_new_map();
	bool off = *text == '!';
	const char *value, *op;

	text = skip_blanks(text + off);
	op = text + strcspn(text, "+-=");
	value = strchr(op, '=');
	doc_set(d, "name", doc_new_strn(text, strcspn(text, "+-= \t")));
	doc_set(d, "op",
		value ? doc_new_strn(op, (size_t)(value + 1 - op)) : doc_new_str(off ? "!" : ""));
	doc_set(d, "value", value ? unquoted(skip_blanks(value + 1)) : doc_new_null());
	return d;
}

static void read_defaults(struct doc *out, const char *s, int line)
{
	struct doc *d = add_statement(out, "defaults", line), *settings = doc_new_list();
	struct doc *members = doc_new_list();
	CLEANUP(buf_finish) struct buf item = {0};

	doc_set(d, "scope", doc_new_strn(s, strcspn(s, " \t") ? 1 : 0));
	if (!strchr(" \t", *s))
		s = take_users(members, s + 1);
	doc_set(d, "members", members);
	do {
		s = take_until(&item, s, ",");
		if (item.len)
			doc_push(settings, setting_of(buf_str(&item)));
	} while (*s++ == ',');
	doc_set(d, "settings", settings);
}

/* Parse sudoers alias definitions: "NAME = a, b : OTHER = c". */
static void read_aliases(struct doc *out, const char *type, const char *s, int line)
{
	CLEANUP(buf_finish) struct buf name = {0};

	for (;;) {
		struct doc *d = add_statement(out, "alias", line), *members = doc_new_list();
		struct doc *commands = doc_new_list();

		s = take_until(&name, s, "=");
		doc_set_str(d, "type", type);
		doc_set_str(d, "name", buf_str(&name));
		if (*s == '=' && *type == 'C')
			s = take_commands(commands, s + 1);
		else if (*s == '=')
			s = take_list(members, s + 1, ":");
		doc_set(d, "members", members);
		doc_set(d, "commands", commands);
		if (*s != ':')
			break;
		s++;
	}
}

static bool read_include(struct doc *out, const char *s, int line)
{
	static const char *const words[] = {"includedir", "include", NULL};
	struct buf path = {0};
	struct doc *d;

	for (size_t i = 0; words[i]; i++) {
		size_t n = strlen(words[i]);

		if ((*s != '@' && *s != '#') || strncmp(s + 1, words[i], n) ||
			!strchr(" \t", s[1 + n]))
			continue;
		d = add_statement(out, "include", line);
		take_until(&path, s + 1 + n, "");
		doc_set_bool(d, "directory", i == 0);
		doc_set_str(d, "path", buf_str(&path));
		buf_finish(&path);
		return true;
	}
	return false;
}

static void read_statement(struct doc *out, const char *s, int line)
{
	static const char *const aliases[] = {
		"User_Alias", "Runas_Alias", "Host_Alias", "Cmnd_Alias", "Cmd_Alias", NULL};

	s = skip_blanks(s);
	if (!*s || read_include(out, s, line))
		return;
	if (str_starts(s, "Defaults") && strchr(" \t:@!>", s[strlen("Defaults")])) {
		read_defaults(out, s + strlen("Defaults"), line);
		return;
	}
	for (size_t i = 0; aliases[i]; i++) {
		size_t n = strlen(aliases[i]);

		if (!strncmp(s, aliases[i], n) && s[n] && strchr(" \t", s[n])) {
			read_aliases(out, aliases[i], s + n, line);
			return;
		}
	}
	if (*s == '(')
		read_listed(out, s, line);
	else
		read_rule(out, s, line);
}

int sudoers_read(struct doc **out, const char *s, size_t n, struct err *e)
{
	CLEANUP(doc_freep) struct doc *list = doc_new_list();
	struct sudoers_source t = {.p = s, .end = s + n, .line = 1};
	CLEANUP(buf_finish) struct buf b = {0};
	int line;

	*out = NULL;
	while (next_line(&t, &b, &line)) {
		if (strlen(buf_str(&b)) != b.len)
			return err_set(e, ERR_INPUT, "sudoers line %d holds a NUL byte", line);
		read_statement(list, buf_str(&b), line);
		if (doc_len(list) > STATEMENTS_MAX)
			return err_set(e, ERR_LIMIT, "the sudoers file has more than %d statements",
				STATEMENTS_MAX);
	}
	*out = TAKE(list);
	return 0;
}
