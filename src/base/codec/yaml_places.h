/* Finds where the nodes of a YAML text are, for code that edits the text in place. */
#ifndef OPSDECK_BASE_CODEC_YAML_PLACES_H
#define OPSDECK_BASE_CODEC_YAML_PLACES_H

#include <stddef.h>

/* A node of the text, of any type. Keys of maps are nodes too. Offsets are in bytes. */
struct yaml_place {
	size_t from, to; /* a scalar's text without anchor, tag, quotes and block header */
	size_t parent;	 /* index of the enclosing list or map; that of a root is its own */
	size_t key;	 /* for a value in a map, the index of its key; otherwise its own */
	size_t target;	 /* for an alias, the index of the node that it names; otherwise its own */
	bool is_scalar, is_map, is_key;
};

struct yaml_places {
	struct yaml_place *v; /* in the order of the text */
	size_t n, cap;
};

/* List the nodes of all documents. The text must be ASCII. Returns false if it is invalid, or has
 * too many levels or anchors. The caller always finishes *out. */
bool yaml_find_places(struct yaml_places *out, const char *s, size_t n);
void yaml_places_finish(struct yaml_places *p);

#endif
