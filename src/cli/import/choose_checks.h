/*
 * Proposes tags and params for a host's entry in fleet.yml, from what a scan found on it. Does not
 * trust the host's answers.
 */
#ifndef OPSDECK_CLI_IMPORT_CHOOSE_CHECKS_H
#define OPSDECK_CLI_IMPORT_CHOOSE_CHECKS_H

#include <stddef.h>

#include "base/strs.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"

struct doc;

enum scan_verdict {
	SCAN_HAS,     /* the host has the tag already */
	SCAN_ADD,     /* the tag should be added */
	SCAN_REMOVED, /* the user removed the tag earlier */
	SCAN_FEW,     /* less than half of the tag's checks find one of their paths */
	SCAN_NEEDS,   /* a parameter is missing: the user must add tag and parameter */
};

/* A tag whose checks look for paths. */
struct scan_tag {
	char *tag;
	enum scan_verdict verdict;
	struct strs checks; /* the tag's checks that found a path */
	struct strs paths;  /* the path of each check; "" if only its script found something */
	size_t check_count; /* all checks of the tag that look for paths */
	char *why;	    /* why the tag cannot be added, other than a missing param; or NULL */
};

/* A parameter that the user has to fill in. */
struct scan_gap {
	char *check, *param;
	char *why;   /* why the value that was found is unusable; or NULL */
	char *about; /* the param's help text, or NULL */
};

struct scan_plan {
	struct scan_tag *tags;
	size_t tag_count, tag_cap;
	struct scan_gap *gaps;
	size_t gap_count, gap_cap;
	struct strs add_tags;
	struct strs add_without; /* checks of the new tags that do not apply to this host */
	struct doc *add_params;	 /* map of the params to add */
};

/* Return the program that a check's command requires, or NULL. The result is borrowed. */
const char *detect_program(const struct check_command *cmd);

/* `answer` is {paths: [PATH], checks: {CHECK: {PARAM: VALUE}}}. The tags in `former`, which the
 * host has had before, are not added again. The caller finishes *out. */
void scan_plan_make(struct scan_plan *out, const struct catalogue *c, const struct host *h,
	const struct doc *answer, const struct strs *former);
void scan_plan_finish(struct scan_plan *p);

#endif
