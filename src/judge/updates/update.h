/*
 * What packages and images share: an update, lists of updates, and the form of an offer.
 */
#ifndef OPSDECK_JUDGE_UPDATES_UPDATE_H
#define OPSDECK_JUDGE_UPDATES_UPDATE_H

#include <stddef.h>

struct doc;

#define UPDATE_DAY_S 86400

/* One newer version of a package or image. All pointers are borrowed. */
struct update {
	const char *what;
	const char *from, *to;	 /* NULL if not known */
	const char *class;	 /* security, major, minor, patch or digest */
	const char *notes;	 /* a link to the release notes; or NULL */
	const char *why_not;	 /* why it is only reported; NULL if it can be proposed */
	const struct doc *given; /* the check's entry for this version */
	const struct doc *image; /* the check's entry for the running image; NULL for a package */
	bool left_out;		 /* true if the step must be told not to install this package */
	const char *failure;	 /* the failed change that makes it a suspect; or NULL */
	size_t batch;		 /* which of the offers of a large Compose project has it, from 0 */
};

struct updates {
	struct update *v;
	size_t n, cap;
};

/* Return the text by which an update is sorted and grouped; the caller frees it. */
typedef char *update_key_fn(const struct update *u);

bool update_is_ready(const struct update *u);
bool update_is_major(const struct update *u);
/* True for a new digest behind an image's present tag. */
bool update_keeps_tag(const struct update *u);
/* True if the image is that of a database, whose files the new version cannot read. */
bool update_migrates(const struct update *u);
/* True if such an update can be proposed, which means that the database is PostgreSQL. */
bool update_loads_dump(const struct update *u);
/* Say why the host cannot dump and load the data for such an update, or return NULL; borrowed. */
const char *update_migration_obstacle(const struct update *u);
/* Return the last part of an image's repository; borrowed. */
const char *update_base_name(const char *repository);
/* Return {what, from, to, class, notes}, which the caller frees. */
struct doc *update_row(const struct update *u);
/* True if the map has the key with a value that jq takes as true. */
bool update_flag(const struct doc *map, const char *key);
/* Return a time in epoch seconds as "2026-11-22" (UTC); the caller frees it. */
char *update_date(double at_s);

void updates_finish(struct updates *l);
void updates_add(struct updates *l, const struct update *u);
/* Return the updates that `wanted` accepts, or all if it is NULL. The caller finishes the list. */
struct updates updates_select(const struct updates *l, bool (*wanted)(const struct update *));
/* Updates with the same key keep their order. */
void updates_sort(struct updates *l, update_key_fn *key);
/* Move `group`, which starts as {0} and borrows from the sorted list, to the next updates that have
 * one key. Return false at the end. */
bool updates_next_group(struct updates *group, const struct updates *sorted, update_key_fn *key);
/* Return the class that needs the most attention. */
const char *updates_class(const struct updates *l);

struct offer {
	const char *name, *class;
	const char *title, *reason; /* may be NULL if there is a why_not */
	const char *why_not;
	struct doc *rows, *steps;
};

/* Return the offer as JSON, which the caller frees. Takes the rows and the steps. An offer with a
 * why_not loses its steps. Without rows and class, it is the part for an auto rule. */
struct doc *offer_to_doc(const struct offer *o);

#endif
