#include "config.h"

#include "base/codec/yaml_places.h"

#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#include "base/mem.h"
#include "base/strs.h"

#define DEPTH_MAX 64
#define ANCHORS_MAX 1024

struct walk {
	struct yaml_places *out;
	const char *s;
	struct {
		size_t node, key, children;
	} open[DEPTH_MAX];
	size_t depth;
	struct strs anchors;
	size_t anchored[ANCHORS_MAX];
};

static size_t skip_to(const char *s, size_t at, size_t to, const char *stops)
{
	while (at < to && !strchr(stops, s[at]))
		at++;
	return at;
}

static void set_range(struct yaml_place *p, const char *s, const yaml_event_t *event)
{
	yaml_scalar_style_t style = event->data.scalar.style;
	size_t at = event->start_mark.index, to = event->end_mark.index;

	/* An anchor, a tag and comments can come first. No scalar begins with their signs. */
	while (at < to && strchr("&!# \t\r\n", s[at]))
		at = strchr("&!#", s[at]) ? skip_to(s, at, to, s[at] == '#' ? "\n" : " \t\n")
					  : at + 1;
	if (style == YAML_LITERAL_SCALAR_STYLE || style == YAML_FOLDED_SCALAR_STYLE) {
		at = skip_to(s, at, to, "\n");
	} else if (style != YAML_PLAIN_SCALAR_STYLE && at + 1 < to) {
		at++;
		to--;
	}
	p->from = at;
	p->to = to;
}

static struct yaml_place *add_node(struct walk *w, const yaml_char_t *anchor)
{
	size_t i = w->out->n;
	struct yaml_place *p = ARR_ADD(w->out->v, w->out->n, w->out->cap);

	*p = (struct yaml_place){.parent = i, .key = i, .target = i};
	if (anchor) {
		w->anchored[w->anchors.n] = i;
		strs_add(&w->anchors, (const char *)anchor);
	}
	if (!w->depth)
		return p;
	p->parent = w->open[w->depth - 1].node;
	p->is_key = w->out->v[p->parent].is_map && w->open[w->depth - 1].children++ % 2 == 0;
	if (p->is_key)
		w->open[w->depth - 1].key = i;
	else if (w->out->v[p->parent].is_map)
		p->key = w->open[w->depth - 1].key;
	return p;
}

static void take_event(struct walk *w, const yaml_event_t *event)
{
	bool is_map = event->type == YAML_MAPPING_START_EVENT;
	struct yaml_place *p;

	if (event->type == YAML_SCALAR_EVENT) {
		p = add_node(w, event->data.scalar.anchor);
		p->is_scalar = true;
		set_range(p, w->s, event);
	} else if (event->type == YAML_ALIAS_EVENT) {
		p = add_node(w, NULL);
		for (size_t i = 0; i < w->anchors.n; i++)
			if (str_eq(w->anchors.v[i], (const char *)event->data.alias.anchor))
				p->target = w->anchored[i];
	} else if (is_map || event->type == YAML_SEQUENCE_START_EVENT) {
		p = add_node(w, is_map ? event->data.mapping_start.anchor
				       : event->data.sequence_start.anchor);
		p->is_map = is_map;
		w->open[w->depth].node = w->out->n - 1;
		w->open[w->depth++].children = 0;
	} else if (event->type == YAML_MAPPING_END_EVENT ||
		   event->type == YAML_SEQUENCE_END_EVENT) {
		w->depth--;
	}
}

bool yaml_find_places(struct yaml_places *out, const char *s, size_t n)
{
	struct walk w = {.out = out, .s = s};
	yaml_parser_t parser;
	yaml_event_t event;
	bool ended = false;

	*out = (struct yaml_places){0};
	if (!yaml_parser_initialize(&parser))
		abort();
	yaml_parser_set_input_string(&parser, (const unsigned char *)s, n);
	while (!ended && w.depth < DEPTH_MAX && w.anchors.n < ANCHORS_MAX &&
		yaml_parser_parse(&parser, &event)) {
		ended = event.type == YAML_STREAM_END_EVENT;
		take_event(&w, &event);
		yaml_event_delete(&event);
	}
	yaml_parser_delete(&parser);
	strs_finish(&w.anchors);
	return ended;
}

void yaml_places_finish(struct yaml_places *p)
{
	free(p->v);
	*p = (struct yaml_places){0};
}
