/*
 * A table that describes the members of a struct, so that one list serves to free the struct and to
 * turn it into JSON and back.
 */
#ifndef OPSDECK_BASE_FIELDS_H
#define OPSDECK_BASE_FIELDS_H

#include <stddef.h>

enum field_type {
	FIELD_BOOL,
	FIELD_INT,  /* an integer member with the size of int or int64_t */
	FIELD_ENUM, /* an enum, written to JSON as the name of its value */
	FIELD_STR,  /* a char * member that points to the heap, or is NULL */
	FIELD_CHARS,
	FIELD_STRS,
	FIELD_STRMAP,
	FIELD_POINTER, /* pointer to a heap struct with its own field table; may be NULL */
	FIELD_ARRAY,   /* pointer to an array of structs, then size_t count and capacity */
};

/* Describes one member of a struct. An array of these ends with {0}. */
struct field_info {
	const char *key;
	enum field_type type;
	size_t offset, size;
	bool always;		  /* true to write the member to JSON even if 0, false or empty */
	const char *const *names; /* names of the enum's values, NULL-terminated */
	const struct field_info *of;
	size_t of_size;
};

/* Describe a struct member in a field table: {FIELD(host, port, INT), .always = true} */
#define FIELD(tag, member, format) FIELD_AS(#member, tag, member, format)
#define FIELD_AS(name, tag, member, format)                                                        \
	.key = name, .type = FIELD_##format, .offset = offsetof(struct tag, member),               \
	.size = sizeof((struct tag *)0)->member
#define FIELD_OF(tag, table) .of = table, .of_size = sizeof(struct tag)

/* The layout of any growing array in a struct. Access it with memcpy, as pointer types differ. */
struct field_array {
	char *v;
	size_t n, cap;
};

/* Free the memory that a struct's members own, and zero the members. */
void fields_finish(const struct field_info *table, void *object);

struct doc;
struct strmap;

/* Convert a struct to a map, omitting empty members. Caller frees. */
struct doc *fields_to_doc(const struct field_info *table, const void *object);
/* Fill a zeroed struct from JSON. Never fails: a member that is missing, or of another type, stays
 * zero. The caller frees the members with fields_finish. */
void fields_from_doc(const struct field_info *table, void *object, const struct doc *d);

/* Convert a strmap to a map of strings. Caller frees. */
struct doc *strmap_to_doc(const struct strmap *m);
/* Add the pairs of a map whose values are strings. */
void strmap_from_doc(struct strmap *m, const struct doc *d);

#endif
