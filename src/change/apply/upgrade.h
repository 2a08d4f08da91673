/*
 * The step `package`: scripts that simulate, install and roll back an upgrade with apt, the
 * judgement of their output, and the text for the operator. Runs nothing: targets.c and apply.c do.
 */
#ifndef OPSDECK_CHANGE_APPLY_UPGRADE_H
#define OPSDECK_CHANGE_APPLY_UPGRADE_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"
#include "model/proposal/proposal.h"
#include "model/proposal/review.h"
#include "model/proposal/target.h"

struct buf;

/* ---- the review ---- */

/* Append a script for the read login that finds out what the step would do. `sudo` is the host,
 * or NULL if the login needs no sudo there. */
void upgrade_review_script(struct buf *script, const struct step *s, const struct host *sudo);
/* Make a TARGET_PACKAGE of its output. Fails if there is nothing to upgrade, or apt cannot do it;
 * the message may quote the host. */
int upgrade_review_parse(struct target *t, const struct step *s, int exit_status, const char *out,
	const char *errtext, struct err *e) WARN_UNUSED;

/* ---- a reviewed step ---- */

enum upgrade_phase {
	UPGRADE_PROBE,	  /* is the wanted version installed already? */
	UPGRADE_SIMULATE, /* as root: would apt install nothing but the wanted versions? */
	UPGRADE_INSTALL,
};

/* All borrowed. */
struct upgrade {
	const struct proposal *plan;
	const struct target *targets; /* one for each step */
	size_t step;
	enum upgrade_phase phase;
	bool back; /* rollback: the old versions are wanted */
};

/* Append the script of the phase, for the apply login. It reads upgrade_pins on stdin. `sudo` as
 * above. */
void upgrade_script(struct buf *script, const struct upgrade *u, const struct host *sudo);
/* apt preferences that allow the wanted versions and forbid all others. Heap. */
char *upgrade_pins(const struct upgrade *u);
/* Judge the script's output. ERR_CONFLICT if apt would install something that was not approved. */
int upgrade_judge(const struct upgrade *u, int exit_status, const char *out, const char *errtext,
	struct err *e) WARN_UNUSED;

/* ---- upgrade_text.c ---- */

/* Append "openssh-server 9.2 → 9.3". */
void upgrade_versions(struct buf *text, const struct target *t);
/* Add what the step will do, and how it is rolled back. */
void upgrade_review(struct review *v, const struct upgrade *u);
/* Append what the script's output says about versions, configuration files, services and a reboot.
 * Not yet safe to show. */
void upgrade_report(struct buf *text, const struct upgrade *u, const char *out);

#endif
