#include "config.h"

#include "base/codec/yaml.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#include "base/buf.h"
#include "base/cleanup.h"
#include "base/safe.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"

struct writer {
	yaml_emitter_t emitter;
	bool flow; /* true to write YAML in flow style, all on one line */
};

/* True if every YAML parser, even for YAML 1.1, reads the unquoted word as this string. */
static bool needs_no_quotes(const char *s, size_t n)
{
	static const char *const words[] = {"y", "n", "yes", "no", "on", "off", "true", "false",
		"null", "Yes", "No", "On", "Off", "True", "False", "Null", "YES", "NO", "ON", "OFF",
		"TRUE", "FALSE", "NULL", NULL};
	static const char first[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_/";
	static const char rest[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_/.@+-=() ";

	if (!n || n > 200 || strlen(s) != n || !strchr(first, *s) || strspn(s, rest) != n ||
		s[n - 1] == ' ')
		return false;
	return !str_in(s, words) && yaml_plain_type(s, n) == DOC_STRING;
}

/* True for a name or address that begins with a digit, such as 10.0.0.1 or 3com. */
static bool is_name(const char *s, size_t n)
{
	static const char chars[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";

	return n && *s >= '0' && *s <= '9' && strspn(s, chars) == n && strlen(s) == n &&
	       yaml_plain_type(s, n) == DOC_STRING;
}

/* True for a character outside ASCII that is invisible or changes its neighbours. */
static bool needs_escape(int32_t cp)
{
	return cp >= 0x80 && !safe_width(cp);
}

/* Abort if libyaml fails to write. Our input is always valid, so memory must have run out. */
static void abort_unless(int ok)
{
	if (!ok)
		abort();
}

static void write_scalar(struct writer *w, const struct buf *text, yaml_scalar_style_t style)
{
	yaml_event_t event;

	abort_unless(yaml_scalar_event_initialize(&event, NULL, NULL,
		(const yaml_char_t *)buf_str(text), (int)text->len, 1, 1, style));
	abort_unless(yaml_emitter_emit(&w->emitter, &event));
}

static void write_string(struct writer *w, const char *s, size_t n)
{
	CLEANUP(buf_finish) struct buf text = {.max = 3 * n + 1};
	yaml_scalar_style_t style = YAML_DOUBLE_QUOTED_SCALAR_STYLE;
	bool suits_a_block = !w->flow && strchr(s, '\n') && !strchr(" \t\n", *s);

	for (size_t i = 0, used; i < n; i += used) {
		int32_t cp;

		used = safe_decode(s + i, n - i, &cp);
		suits_a_block &= !needs_escape(cp);
		if (cp < 0)
			buf_adds(&text, "\xEF\xBF\xBD"); /* Unicode replacement character */
		else
			buf_add(&text, s + i, used);
	}
	if (needs_no_quotes(s, n) || (w->flow && is_name(s, n)))
		style = YAML_PLAIN_SCALAR_STYLE;
	else if (suits_a_block)
		style = YAML_LITERAL_SCALAR_STYLE;
	write_scalar(w, &text, style);
}

static void write_value(struct writer *w, const struct doc *d)
{
	CLEANUP(buf_finish) struct buf word = {0};
	yaml_event_t event;

	switch (doc_type(d)) {
	case DOC_STRING:
		write_string(w, doc_str(d), doc_str_len(d));
		break;
	case DOC_LIST:
		abort_unless(yaml_sequence_start_event_initialize(&event, NULL, NULL, 1,
			w->flow ? YAML_FLOW_SEQUENCE_STYLE : YAML_BLOCK_SEQUENCE_STYLE));
		abort_unless(yaml_emitter_emit(&w->emitter, &event));
		for (size_t i = 0; i < doc_len(d); i++)
			write_value(w, doc_at(d, i));
		abort_unless(yaml_sequence_end_event_initialize(&event));
		abort_unless(yaml_emitter_emit(&w->emitter, &event));
		break;
	case DOC_MAP:
		abort_unless(yaml_mapping_start_event_initialize(&event, NULL, NULL, 1,
			w->flow ? YAML_FLOW_MAPPING_STYLE : YAML_BLOCK_MAPPING_STYLE));
		abort_unless(yaml_emitter_emit(&w->emitter, &event));
		for (size_t i = 0; i < doc_len(d); i++) {
			write_string(w, doc_key(d, i), strlen(doc_key(d, i)));
			write_value(w, doc_value(d, i));
		}
		abort_unless(yaml_mapping_end_event_initialize(&event));
		abort_unless(yaml_emitter_emit(&w->emitter, &event));
		break;
	case DOC_NULL:
	case DOC_BOOL:
	case DOC_INT:
	case DOC_REAL:
		json_write(&word, d);
		write_scalar(w, &word, YAML_PLAIN_SCALAR_STYLE);
		break;
	}
}

static int append(void *out, unsigned char *bytes, size_t n)
{
	buf_add(out, bytes, n);
	return 1;
}

/* Escape what libyaml leaves as it is, such as U+202E. It occurs only between double quotes. */
static void add_escaped(struct buf *out, const struct buf *yaml)
{
	for (size_t i = 0, used; i < yaml->len; i += used) {
		int32_t cp;

		used = safe_decode(yaml->data + i, yaml->len - i, &cp);
		if (needs_escape(cp))
			buf_addf(out, cp > 0xFFFF ? "\\U%08X" : "\\u%04X", (unsigned)cp);
		else
			buf_add(out, yaml->data + i, used);
	}
}

static void write_document(struct buf *out, const struct doc *d, bool flow)
{
	CLEANUP(buf_finish) struct buf yaml = {.max = SIZE_MAX};
	struct writer w = {.flow = flow};
	yaml_event_t event;

	abort_unless(yaml_emitter_initialize(&w.emitter));
	yaml_emitter_set_output(&w.emitter, append, &yaml);
	yaml_emitter_set_unicode(&w.emitter, 1);
	yaml_emitter_set_width(&w.emitter, -1);
	abort_unless(yaml_stream_start_event_initialize(&event, YAML_UTF8_ENCODING));
	abort_unless(yaml_emitter_emit(&w.emitter, &event));
	abort_unless(yaml_document_start_event_initialize(&event, NULL, NULL, NULL, 1));
	abort_unless(yaml_emitter_emit(&w.emitter, &event));
	write_value(&w, d);
	/* Do not end the document in one-line output, since libyaml would add a newline. */
	if (!flow) {
		abort_unless(yaml_document_end_event_initialize(&event, 1));
		abort_unless(yaml_emitter_emit(&w.emitter, &event));
	}
	abort_unless(yaml_emitter_flush(&w.emitter));
	yaml_emitter_delete(&w.emitter);
	add_escaped(out, &yaml);
}

void yaml_write(struct buf *out, const struct doc *d)
{
	write_document(out, d, false);
}

void yaml_write_flow(struct buf *out, const struct doc *d)
{
	write_document(out, d, true);
}

void yaml_write_word(struct buf *out, const char *s)
{
	struct doc *word = doc_new_str(s);

	yaml_write_flow(out, word);
	doc_free(word);
}
