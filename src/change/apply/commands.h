/*
 * The exact commands that carry out a plan, roll it back and clean up, and the judgement of their
 * results. Runs nothing: apply.c does.
 */
#ifndef OPSDECK_CHANGE_APPLY_COMMANDS_H
#define OPSDECK_CHANGE_APPLY_COMMANDS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/hash.h"
#include "base/strs.h"
#include "change/apply/targets.h"
#include "change/apply/upgrade.h"
#include "model/fleet/host.h"
#include "model/proposal/proposal.h"

/* A file step is: upload, check, keep a copy, replace, check again. All names are in the folder of
 * the target NAME. */
enum act_kind {
	ACT_STAGE,	/* upload to .NAME.opsdeck */
	ACT_STAGE_HASH, /* is the upload what was approved? */
	ACT_ATTRIBUTES, /* copy the old file's ACL and extended attributes to the upload */
	ACT_KEEP,	/* link the old file to .NAME.was */
	ACT_MOVE,	/* move the upload over the target */
	ACT_KEPT_HASH,	/* is .NAME.was what was reviewed? */
	ACT_READ_BACK,	/* has the target the plan's content, mode and owner? */
	ACT_REMOVE,	/* remove the target */
	ACT_TAKE,	/* remove the target from a managed folder, and keep what it was */
	ACT_COMMAND,
	ACT_SERVICE,
	ACT_UPGRADE,	     /* a phase of a package step or of its rollback */
	ACT_ROLLBACK_MOVE,   /* move .NAME.was over the target */
	ACT_GIVE_BACK,	     /* put a taken file back */
	ACT_ROLLBACK_REMOVE, /* remove a target that did not exist before */
	ACT_CLEAN,	     /* remove .NAME.was or .NAME.opsdeck */
	ACT_PROBE_OLD,	     /* is the target still what was reviewed? */
	ACT_PROBE_NEW,	     /* is the target what the plan puts there? */
	ACT_KIND_COUNT
};

/* Run an act always, or depending on the result of the one before. A skipped act counts as not ok
 * for the next. */
enum act_when { ACT_ALWAYS, ACT_AFTER_OK, ACT_AFTER_NO };

struct act {
	enum act_kind kind;
	size_t step; /* index into the plan's steps, or its rollback steps */
	const struct host *host;
	enum identity identity;
	bool sudo;
	bool rollback;	     /* one of the plan's rollback steps */
	bool in_scratch_dir; /* the argv names files relative to the folder of `path` */
	enum act_when when;
	const char *path;  /* borrowed from the plan; NULL for commands */
	struct strs argv;  /* without sudo */
	const char *input; /* borrowed from the plan, the target or `taken` */
	size_t input_len;
	char *title;
	int expect_exit;
	char hash[SHA256_HEX]; /* ACT_STAGE_HASH, ACT_KEPT_HASH: see target_hash */
	int64_t timeout_ms;
	struct upgrade upgrade; /* ACT_UPGRADE */
	char *pins;		/* ACT_UPGRADE: owns `input` */
};

struct acts {
	struct act *v;
	size_t n, cap;
};

enum act_verdict {
	ACT_OK,
	ACT_FAILED,
	ACT_OUTDATED, /* the replaced file is not the reviewed one */
	ACT_UNKNOWN,  /* the connection broke; the command may have run */
};

void acts_finish(struct acts *a);

/* These append the commands for one step of the plan. */

void acts_for_step(struct acts *a, const struct apply_env *s, size_t step);
/* How far a file step came. Commands and services are not rolled back: the plan's rollback steps
 * are for that. */
struct progress {
	bool begun;
	bool kept;	  /* .NAME.was exists */
	bool moved;	  /* the target was replaced or removed; apt was started */
	struct buf taken; /* what ACT_TAKE printed */
};
void acts_roll_back_step(
	struct acts *a, const struct apply_env *s, size_t step, const struct progress *p);
/* For a step that may or may not have run: probe first. Without `rollback` only remove leftovers.
 */
void acts_resolve_step(struct acts *a, const struct apply_env *s, size_t step, bool rollback);
/* Remove .NAME.was. */
void acts_clean_step(struct acts *a, const struct apply_env *s, size_t step);

/* Append the plan's own rollback steps, except for hosts on which none of their steps has begun.
 * `steps` has one entry for each step. */
void acts_rollback(struct acts *a, const struct apply_env *s, const struct progress *steps);

/* The shell script for the host. */
void act_script(struct buf *out, const struct act *a);
/* True for a question: the answer "no" is not a failure. */
bool act_is_probe(const struct act *a);
/* True if the act changes something on the host. */
bool act_changes(const struct act *a);
/* Judge an act that ran to its end. *why: why it is not ACT_OK (heap), else NULL. */
enum act_verdict act_judge(const struct act *a, const struct apply_env *s, int exit_status,
	const char *out, size_t out_len, const char *errtext, char **why);

#endif
