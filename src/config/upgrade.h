/*
 * Converts the files of an ops repo whose fleet.yml has no `format`. estate_load does this in
 * memory, so the other readers know only the current format; `opsdeck repo upgrade` commits the
 * result. Only what the current format cannot mean is converted.
 */
#ifndef OPSDECK_CONFIG_UPGRADE_H
#define OPSDECK_CONFIG_UPGRADE_H

#include <stddef.h>

#include "base/err.h"
#include "base/strs.h"

#define OPSREPO_FORMAT 1
#define UPGRADE_CHECK_FILE "checks/*/check.yml"

struct buf;
struct doc;
struct estate_source;
struct proposal;

/* True for a file whose entries now belong in exceptions.yml. */
bool upgrade_is_merged(const char *path);

/* True for a check, tag or param that is no longer shipped. An ops repo may still name it. */
bool upgrade_is_removed(const char *name);

/* Convert the text of a file in place, keeping its comments. Returns true if the file is outdated.
 * Invalid YAML is left as it is, for the file's reader to report. */
bool upgrade_text(struct buf *text, const char *path);

/* Add the current `format` to the text of a fleet.yml that has none. */
void upgrade_add_format(struct buf *fleet);
/* If a param of an unconverted ops repo has two readings, return both as advice; else NULL. */
const char *upgrade_readings(const char *param);

/* Like yaml_read, but convert a text without `format`. `path` selects the conversion, as for
 * upgrade_text; `name` appears in error messages. */
int upgrade_read(struct doc **out, const char *path, const char *text, size_t n, const char *name,
	struct err *e) WARN_UNUSED;

/* Return the current name of a step's verb, for plans and reverts that an older version stored. */
const char *upgrade_verb(const char *step_type, const char *verb);
/* Convert the verbs of a proposal's steps, and the text of any boundary that a step writes. */
void upgrade_proposal(struct proposal *p);

/* Concatenate two YAML lists. Comments are kept if the entries begin in the first column. */
void upgrade_append(struct buf *list, const char *text);

/*
 * The check "units" was called "services", which is now the name of another check. So a single file
 * does not show what that word means; only the whole ops repo does. An ops repo with the old
 * meaning does not get the new check until it is converted.
 */
struct old_names {
	bool has_format;     /* true if fleet.yml has a `format`, so that nothing is converted */
	bool check;	     /* true if "services" means the check "units" */
	bool params;	     /* true if its params must be renamed too */
	struct strmap moves; /* the new path for each old one; "" if a newer file replaces it */
};

/* Find out whether an ops repo uses the old names. The caller finishes out->moves. */
void upgrade_find_names(struct old_names *out, const struct estate_source *src);
/* Like upgrade_text, but also replace the old names. */
bool upgrade_file(struct buf *text, const char *path, const struct old_names *old);
/* True if the text of a refs/HOST/services lists units, and so belongs to the check "units". */
bool upgrade_lists_units(const char *reference);
/* Replace "services" by "units" in a proposal that was stored before the check was renamed. */
void upgrade_proposal_names(struct proposal *p);

#endif
