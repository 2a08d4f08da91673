#include "config.h"

#include "base/codec/yaml.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/text.h"

#define DEPTH_MAX 64
#define VALUES_MAX 200000
#define NOT_UTF8 "this is not UTF-8: save the file in that encoding"
#define NO_BREAK_SPACE "\xC2\xA0"
#define HAS_NO_BREAK_SPACE                                                                         \
	"a no-break space (U+00A0) is in or just above this line: retype the blanks"

struct yaml_reader {
	bool foreign;	     /* true to accept YAML aliases and tags; see yaml_read_foreign */
	struct doc *anchors; /* maps each YAML anchor's name to its latest value */
	yaml_parser_t parser;
	yaml_event_t event;
	const char *name;
	const char *text;
	size_t len;
	size_t values;
	struct err *e;
};

static int mark_err(struct yaml_reader *r, yaml_mark_t at, const char *msg)
{
	return err_set(r->e, ERR_INPUT, "%s:%zu:%zu: %s", r->name, at.line + 1, at.column + 1, msg);
}

/* Report a YAML error for which libyaml gives a byte offset instead of a line and column. */
static int offset_err(struct yaml_reader *r, size_t offset, const char *msg)
{
	yaml_mark_t at = {0};

	for (size_t i = 0; i < offset && i < r->len; i++) {
		at.column++;
		if (r->text[i] == '\n') {
			at.line++;
			at.column = 0;
		}
	}
	return mark_err(r, at, msg);
}

/* Reword libyaml's most common errors so that the file's author can act on them. */
static const char *reword_error(const char *problem)
{
	static const struct {
		const char *theirs, *ours;
	} words[] = {
		{"found character that cannot start any token",
			"a tab, or a character that needs quotes: indent with blanks"},
		{"found a tab character that violates indentation", "a tab: indent with blanks"},
		{"did not find expected alphabetic or numeric character",
			"a text that begins with * or & needs quotes"},
		{"invalid leading UTF-8 octet", NOT_UTF8},
		{"invalid trailing UTF-8 octet", NOT_UTF8},
		{"incomplete UTF-8 octet sequence", NOT_UTF8},
		{"found unknown escape character",
			"an unknown escape: double the backslash, or use single quotes"},
		{"did not find expected node content",
			"a value is missing, or a { or [ is not closed"},
		{"mapping values are not allowed in this context",
			"a second \": \" in one line, or wrong indentation: quote the text"},
	};

	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (str_eq(words[i].theirs, problem))
			return words[i].ours;
	return problem;
}

/* Return a likely cause of a syntax error in this line or the one before, or NULL. Such characters
 * come with text that was copied from a web page or a chat. */
static const char *find_pasted(const struct yaml_reader *r, size_t line)
{
	static const struct {
		const char *text, *cause;
	} signs[] = {
		{NO_BREAK_SPACE, HAS_NO_BREAK_SPACE},
		{"```", "a fence of Markdown: remove the lines with ```"},
		{"\xE2\x80\x9C", "curly quotes do not quote: use straight ones"},
		{"\xE2\x80\x98", "curly quotes do not quote: use straight ones"},
	};
	size_t at = 0;

	for (size_t i = 0; i < r->len && at <= line; at += r->text[i++] == '\n')
		for (size_t k = 0; at + 1 >= line && k < sizeof signs / sizeof *signs; k++)
			if (strlen(signs[k].text) <= r->len - i &&
				!memcmp(r->text + i, signs[k].text, strlen(signs[k].text)))
				return signs[k].cause;
	return NULL;
}

static int parser_err(struct yaml_reader *r)
{
	const yaml_parser_t *p = &r->parser;
	const char *problem = reword_error(p->problem ? p->problem : "not YAML");
	const char *pasted = find_pasted(r, p->problem_mark.line);
	char msg[300];

	if (p->error == YAML_READER_ERROR)
		return offset_err(r, p->problem_offset, problem);
	if (pasted)
		snprintf(msg, sizeof msg, "%s; %s", problem, pasted);
	else if (p->context && p->context_mark.line != p->problem_mark.line)
		snprintf(msg, sizeof msg, "%s (%s that began in line %zu)", problem, p->context,
			p->context_mark.line + 1);
	else
		snprintf(msg, sizeof msg, "%s", problem);
	return mark_err(r, p->problem_mark, msg);
}

static int next_event(struct yaml_reader *r)
{
	yaml_event_delete(&r->event);
	if (!yaml_parser_parse(&r->parser, &r->event))
		return parser_err(r);
	return 0;
}

static int here_err(struct yaml_reader *r, const char *msg)
{
	return mark_err(r, r->event.start_mark, msg);
}

/* Get the &anchor and !tag of a value, or NULL; borrowed from the event. */
static void get_anchor_and_tag(const yaml_event_t *ev, const char **anchor, const char **tag)
{
	*anchor = *tag = NULL;
	if (ev->type == YAML_SCALAR_EVENT) {
		*anchor = (const char *)ev->data.scalar.anchor;
		*tag = (const char *)ev->data.scalar.tag;
	} else if (ev->type == YAML_SEQUENCE_START_EVENT) {
		*anchor = (const char *)ev->data.sequence_start.anchor;
		*tag = (const char *)ev->data.sequence_start.tag;
	} else if (ev->type == YAML_MAPPING_START_EVENT) {
		*anchor = (const char *)ev->data.mapping_start.anchor;
		*tag = (const char *)ev->data.mapping_start.tag;
	}
}

static int refuse_extras(struct yaml_reader *r)
{
	const char *anchor, *tag;

	if (r->foreign)
		return 0;
	if (r->event.type == YAML_ALIAS_EVENT)
		return here_err(r, "aliases (*name) are not allowed: write the value out");
	get_anchor_and_tag(&r->event, &anchor, &tag);
	if (anchor)
		return here_err(r, "anchors (&name) are not allowed: remove it");
	if (tag)
		return here_err(r, "tags (!name) are not allowed: remove it, or quote the text");
	return 0;
}

/* ---- aliases and merge keys, for yaml_read_foreign ---- */

static size_t count_values(const struct doc *d)
{
	size_t n = 1;

	for (size_t i = 0; i < doc_len(d); i++)
		n += count_values(doc_type(d) == DOC_LIST ? doc_at(d, i) : doc_value(d, i));
	return n;
}

/* Count an alias's values towards VALUES_MAX, since nested aliases grow exponentially. */
static int share_counted(struct yaml_reader *r, const struct doc *from, struct doc **out)
{
	r->values += count_values(from);
	if (r->values > VALUES_MAX)
		return here_err(r, "the file has more than 200000 values");
	*out = doc_share(from);
	return 0;
}

static int read_alias(struct yaml_reader *r, struct doc **out)
{
	const struct doc *v = doc_get(r->anchors, (const char *)r->event.data.alias.anchor);

	return v ? share_counted(r, v, out) : here_err(r, "an alias without an anchor");
}

static int keep_anchor(struct yaml_reader *r, const char *name, const struct doc *v)
{
	struct doc *shared = NULL;

	if (!name)
		return 0;
	if (share_counted(r, v, &shared))
		return -1;
	doc_set(r->anchors, name, shared);
	return 0;
}

/* Apply a YAML merge ("<<: *name"): copy the keys that `map` lacks from one or more other maps. */
static void merge_keys(struct doc *map, const struct doc *from)
{
	for (size_t i = 0; i < doc_len(from); i++)
		if (doc_type(from) == DOC_LIST)
			merge_keys(map, doc_at(from, i));
		else if (!doc_get(map, doc_key(from, i)))
			doc_set(map, doc_key(from, i), doc_copy(doc_value(from, i)));
}

/* ---- what an unquoted word means (YAML 1.2, JSON schema) ---- */

static const char *skip_digits(const char *s)
{
	return s + strspn(s, "0123456789");
}

/* Classify a word as integer, real or string. "0440" and "1_000" are strings. */
static enum doc_type number_type(const char *s)
{
	const char *digits = s + (*s == '-');
	bool real = false;

	s = skip_digits(digits);
	if (s == digits || (s - digits > 1 && *digits == '0'))
		return DOC_STRING;
	if (*s == '.') {
		real = true;
		s = skip_digits(s + 1);
	}
	if (*s == 'e' || *s == 'E') {
		real = true;
		s++;
		s += *s == '+' || *s == '-';
		digits = s;
		s = skip_digits(s);
		if (s == digits)
			return DOC_STRING;
	}
	if (*s)
		return DOC_STRING;
	return real ? DOC_REAL : DOC_INT;
}

enum doc_type yaml_plain_type(const char *s, size_t n)
{
	enum doc_type type;

	if (strlen(s) != n)
		return DOC_STRING;
	if (!n || !strcmp(s, "~") || !strcmp(s, "null"))
		return DOC_NULL;
	if (!strcmp(s, "true") || !strcmp(s, "false"))
		return DOC_BOOL;
	type = number_type(s);
	/* Keep numbers that no double can hold as text. */
	return type != DOC_STRING && !isfinite(strtod(s, NULL)) ? DOC_STRING : type;
}

static struct doc *plain_value(const char *s, size_t n)
{
	long long v;

	switch (yaml_plain_type(s, n)) {
	case DOC_NULL:
		return doc_new_null();
	case DOC_BOOL:
		return doc_new_bool(*s == 't');
	case DOC_INT:
		errno = 0;
		v = strtoll(s, NULL, 10);
		if (errno != ERANGE)
			return doc_new_int(v);
		return doc_new_real(strtod(s, NULL));
	case DOC_REAL:
		return doc_new_real(strtod(s, NULL));
	case DOC_STRING:
	case DOC_LIST:
	case DOC_MAP:
		break;
	}
	return doc_new_strn(s, n);
}

/* ---- values ---- */

static struct doc *read_scalar(struct yaml_reader *r)
{
	const char *s = (const char *)r->event.data.scalar.value;
	size_t n = r->event.data.scalar.length;

	if (r->event.data.scalar.style == YAML_PLAIN_SCALAR_STYLE)
		return plain_value(s, n);
	return doc_new_strn(s, n);
}

static int read_value(struct yaml_reader *r, struct doc **out, int depth);

static int read_list(struct yaml_reader *r, struct doc *d, int depth)
{
	for (;;) {
		struct doc *v;

		if (next_event(r))
			return -1;
		if (r->event.type == YAML_SEQUENCE_END_EVENT)
			return 0;
		if (read_value(r, &v, depth))
			return -1;
		doc_push(d, v);
	}
}

static int read_key(struct yaml_reader *r, const struct doc *d, char **out)
{
	const char *s;

	if (refuse_extras(r))
		return -1;
	if (r->event.type != YAML_SCALAR_EVENT)
		return here_err(r, "a key must be a plain word or quoted text");
	s = (const char *)r->event.data.scalar.value;
	if (strlen(s) != r->event.data.scalar.length)
		return here_err(r, "a key must not hold a NUL");
	if (!r->foreign && r->event.data.scalar.style == YAML_PLAIN_SCALAR_STYLE &&
		str_starts(s, NO_BREAK_SPACE))
		return here_err(r, HAS_NO_BREAK_SPACE);
	for (size_t i = 0; !r->foreign && doc_get(d, s) && i < doc_len(d); i++) {
		char msg[160];

		if (strcmp(doc_key(d, i), s))
			continue;
		snprintf(msg, sizeof msg, "\"%.64s\" appears twice (first in line %d): remove one",
			s, doc_key_line(d, i));
		return here_err(r, msg);
	}
	*out = xstrdup(s);
	return 0;
}

static int read_map(struct yaml_reader *r, struct doc *d, int depth)
{
	for (;;) {
		struct doc *v;
		yaml_mark_t at;
		CLEANUP_FREE char *k = NULL;

		if (next_event(r))
			return -1;
		if (r->event.type == YAML_MAPPING_END_EVENT)
			return 0;
		at = r->event.start_mark;
		if (read_key(r, d, &k))
			return -1;
		if (next_event(r) || read_value(r, &v, depth))
			return -1;
		if (r->foreign && str_eq(k, "<<") && doc_len(v)) {
			merge_keys(d, v);
			doc_free(v);
		} else {
			doc_set(d, k, v);
			doc_set_key_position(
				d, doc_len(d) - 1, (int)at.line + 1, (int)at.column + 1);
		}
	}
}

static int read_value(struct yaml_reader *r, struct doc **out, int depth)
{
	const yaml_event_type_t type = r->event.type;
	const yaml_mark_t at = r->event.start_mark;
	const char *anchor, *tag;
	CLEANUP_FREE char *name = NULL;
	CLEANUP(doc_freep) struct doc *value = NULL;

	*out = NULL;
	if (refuse_extras(r))
		return -1;
	if (type == YAML_ALIAS_EVENT)
		return read_alias(r, out);
	if (depth >= DEPTH_MAX && type != YAML_SCALAR_EVENT)
		return here_err(r, "the document is nested deeper than 64 levels");
	if (++r->values > VALUES_MAX)
		return here_err(r, "the file has more than 200000 values");
	get_anchor_and_tag(&r->event, &anchor, &tag);
	name = xstrdup(anchor); /* copy, since libyaml's next event frees the anchor */
	if (type == YAML_SCALAR_EVENT) {
		value = read_scalar(r);
	} else if (type == YAML_SEQUENCE_START_EVENT) {
		value = doc_new_list();
		if (read_list(r, value, depth + 1))
			return -1;
	} else {
		value = doc_new_map();
		if (read_map(r, value, depth + 1))
			return -1;
	}
	doc_set_position(value, (int)at.line + 1, (int)at.column + 1);
	if (keep_anchor(r, name, value))
		return -1;
	*out = TAKE(value);
	return 0;
}

/* Read a YAML stream. Several documents become a list; an empty stream becomes null. */
static int read_stream(struct yaml_reader *r, struct doc **out)
{
	CLEANUP(doc_freep) struct doc *all = doc_new_list();

	if (next_event(r) || next_event(r)) /* skip to the first YAML document, if any */
		return -1;
	while (r->event.type != YAML_STREAM_END_EVENT) {
		struct doc *one;

		if (doc_len(all) && !r->foreign)
			return here_err(
				r, "a second document begins here: a file must hold only one");
		if (next_event(r) || read_value(r, &one, 0))
			return -1;
		doc_push(all, one);
		if (next_event(r) || next_event(r)) /* skip to the next YAML document, if any */
			return -1;
	}
	if (doc_len(all)) {
		*out = doc_share(doc_len(all) > 1 ? all : doc_at(all, 0));
		return 0;
	}
	*out = doc_new_null();
	doc_set_position(*out, 1, 1);
	return 0;
}

static int read_text(
	struct doc **out, bool foreign, const char *s, size_t n, const char *name, struct err *e)
{
	struct yaml_reader r = {
		.foreign = foreign, .name = name, .text = s ? s : "", .len = n, .e = e};
	int rc;

	*out = NULL;
	if (!yaml_parser_initialize(&r.parser))
		return err_set(e, ERR_FAIL, "%s: cannot start the YAML reader", name);
	/* With a fixed encoding, libyaml would count a byte order mark as indentation. */
	r.len -= text_bom(r.text, n);
	r.text += n - r.len;
	yaml_parser_set_encoding(&r.parser, YAML_UTF8_ENCODING);
	yaml_parser_set_input_string(&r.parser, (const unsigned char *)r.text, r.len);
	r.anchors = doc_new_map();
	rc = read_stream(&r, out);
	doc_free(r.anchors);
	yaml_event_delete(&r.event);
	yaml_parser_delete(&r.parser);
	return rc;
}

int yaml_read(struct doc **out, const char *s, size_t n, const char *name, struct err *e)
{
	return read_text(out, false, s, n, name, e);
}

int yaml_read_foreign(struct doc **out, const char *s, size_t n, const char *name, struct err *e)
{
	return read_text(out, true, s, n, name, e);
}
