/*
 * src/config/ reads what the ops repo says. Start here: estate_load reads one commit or directory,
 * with the fleet (fleet/fleet.h), its checks (check/check.h) and its runner (runner/runner.h). This
 * directory decides what the other files may say: policy.h, notify_rules.h, exceptions.h, note.h
 * and runbook.h.
 *
 * Files are read through two callbacks, so this works on a git commit and on a directory.
 */
#ifndef OPSDECK_CONFIG_ESTATE_H
#define OPSDECK_CONFIG_ESTATE_H

#include <stddef.h>

#include "base/cleanup.h"
#include "base/err.h"
#include "base/strs.h"
#include "config/exceptions.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"
#include "model/proposal/proposal.h"

struct buf;
struct note;
struct notify_rules;

/* Append a file's bytes. The path is relative to the ops repo. ERR_MISSING if there is none. */
typedef int estate_read_fn(void *arg, const char *path, struct buf *out, struct err *e);
/* Add the names in a directory. A missing directory is empty. */
typedef int estate_list_fn(void *arg, const char *path, struct strs *names, struct err *e);

struct estate_source {
	estate_read_fn *read;
	estate_list_fn *list;
	void *arg;
	const char *datadir;	   /* of the shipped checks; NULL = none */
	const struct estate *like; /* one with the same checks/ and steps/, to save work; or NULL */
};

struct estate {
	struct fleet *fleet;
	struct catalogue *catalogue;
	struct notify_rules *notify; /* never NULL */
	struct policy *policy;	     /* never NULL; without a policy.yml everything is `typed` */
	struct planned planned;	     /* exceptions.yml */
	struct strs outdated;	     /* the files that were converted (upgrade.h) */
	struct note *notes;	     /* memory/NAME.md, except for broken ones */
	size_t note_count, note_cap;
	struct err problem;	 /* the first broken check or type; ERR_NONE if there is none */
	struct err note_problem; /* the same for notes */
	/* The first name that fits nothing: of a tag, a param or a file. A new commit is refused
	 * for it. An accepted one stays in force, because an upgrade can change the shipped checks.
	 */
	struct err misfit;
};

/* ERR_INPUT if one of the names in a directory looks like a misspelling of the YAML file `right`.
 */
int estate_check_name(const char *directory, const struct strs *names, const char *right,
	struct err *e) WARN_UNUSED;

/*
 * Fail if fleet.yml is missing or broken, or if policy.yml or notify.yml is broken. Leave broken
 * checks and notes out. Add the message of every error to `problems`, unless it is NULL. A check
 * in the ops repo replaces the shipped one of the same name. Free *out with estate_free; after a
 * failure it is NULL.
 */
int estate_load(struct estate **out, const struct estate_source *src, struct strs *problems,
	struct err *e) WARN_UNUSED;
/* The same from a directory, such as a work tree. Owner and failures as for estate_load. */
int estate_load_dir(struct estate **out, const char *dir, const char *datadir,
	struct strs *problems, struct err *e) WARN_UNUSED;
void estate_free(struct estate *i);
DEFINE_CLEANUP(struct estate, estate_free)

/* An estate_read_fn that reads a directory; arg is its path (const char *). Fails as file_read
 * does. */
int estate_dir_read(void *arg, const char *path, struct buf *out, struct err *e) WARN_UNUSED;

/* The directory with the shipped checks, runbooks and themes: $OPSDECK_DATADIR, the source tree if
 * the program runs from a build directory in it, or the installed one. Borrowed. */
const char *estate_datadir(void);

#endif
