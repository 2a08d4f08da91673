/*
 * Proposes tags and params for a host's entry in fleet.yml, from what a scan found on the host.
 * Does not trust the host's answers.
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
	SCAN_ADD,     /* the tag should be added to the host */
	SCAN_REMOVED, /* the user removed the tag earlier */
	SCAN_FEW,     /* less than half of the tag's checks were detected on the host */
	SCAN_NEEDS,   /* the tag fits, but needs a param that the user must supply */
};

/* The result of detecting whether a tag, which enables a set of checks, fits a host. */
struct scan_tag {
	char *tag;
	enum scan_verdict verdict;
	struct strs checks; /* the tag's checks whose software was detected on the host */
	struct strs paths;  /* for each check, the path found; "" if a script found the software */
	size_t check_count; /* number of the tag's checks that can be detected */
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
	struct doc *add_params;
};

/* Return the program that a check's command requires, or NULL. The result is borrowed. */
const char *detect_program(const struct check_command *cmd);

/* Choose a host's tags and params from what was detected: `answer` is {paths: [PATH], off: [CHECK],
 * checks: {CHECK: {PARAM: VALUE}}}. Tags that the host once had (`former`) are not added again. The
 * caller finishes *out. */
void scan_plan_make(struct scan_plan *out, const struct catalogue *c, const struct host *h,
	const struct doc *answer, const struct strs *former);
void scan_plan_finish(struct scan_plan *p);

#endif
