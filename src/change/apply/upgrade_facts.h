/*
 * Private to upgrade*.c: reads what upgrade.sh prints, one "KIND VALUE" on each line.
 */
#ifndef OPSDECK_CHANGE_APPLY_UPGRADE_FACTS_H
#define OPSDECK_CHANGE_APPLY_UPGRADE_FACTS_H

#include <stdbool.h>
#include <stddef.h>

#include "base/err.h"
#include "base/strs.h"
#include "model/fleet/package.h"
#include "model/proposal/target.h"

#define UPGRADE_FACTS(X)                                                                           \
	X(EXIT, "exit")	      /* apt's exit status */                                              \
	X(APT, "apt")	      /* a line of apt's output */                                         \
	X(STATE, "state")     /* NAME STATUS VERSION, according to dpkg */                         \
	X(BROKEN, "broken")   /* the same for a package that dpkg has not finished */              \
	X(HELD, "held")	      /* NAME */                                                           \
	X(OFFERED, "offered") /* NAME VERSION: the package lists have it */                        \
	X(LOCK, "lock")	      /* who holds the dpkg lock */                                        \
	X(EDITED, "edited")   /* PATH of a configuration file that differs from the package's */   \
	X(UNREAD, "unread")   /* PATH of one that is missing or unreadable */                      \
	X(KEPT, "kept")	      /* PATH of one that dpkg did not replace */                          \
	X(SERVICE, "service") /* UNIT that uses the packages; afterwards one of the next three */  \
	X(RESTARTED, "restarted")                                                                  \
	X(STALE, "stale")                                                                          \
	X(STOPPED, "stopped")                                                                      \
	X(ASKS, "asks")	    /* NAME of a package whose script can ask for a reboot */              \
	X(REBOOT, "reboot") /* the host needs one */

enum upgrade_fact {
#define X(id, name) FACT_##id,
	UPGRADE_FACTS(X)
#undef X
		FACT_COUNT
};

/* An "Inst" line of a simulation. Name and versions are valid (model/fleet/package.h). */
struct upgrade_move {
	char name[PACKAGE_WORD_MAX + 1];
	char from[PACKAGE_WORD_MAX + 1]; /* "" for a new package */
	char to[PACKAGE_WORD_MAX + 1];
	char origin[PACKAGE_WORD_MAX + 1]; /* "Debian:12.5/stable [amd64]" */
};

struct upgrade_facts {
	struct strs of[FACT_COUNT];
	struct upgrade_move *moves;
	size_t move_count, move_cap;
};

/*
 * Fails if there are too many lines, or apt would do anything but install package versions. Finish
 * *f in any case.
 */
int upgrade_facts_read(struct upgrade_facts *f, const char *text, struct err *e) WARN_UNUSED;
/* The facts of a review. None if they are damaged. */
void upgrade_facts_of(struct upgrade_facts *f, const struct target *t);
/* The text for target.upgrade: ASCII, without apt's messages, which may quote secrets. Heap. */
char *upgrade_facts_text(const struct upgrade_facts *f);
void upgrade_facts_finish(struct upgrade_facts *f);

/* These return borrowed pointers, or NULL. */
const struct upgrade_move *upgrade_move_of(const struct upgrade_facts *f, const char *name);
/* "STATUS VERSION" */
const char *upgrade_state_of(const struct upgrade_facts *f, const char *name);
/* The version of a package that is completely installed. */
const char *upgrade_version_of(const struct upgrade_facts *f, const char *name);

/* True if the package lists still have the version that the move replaces. */
bool upgrade_can_roll_back(const struct upgrade_facts *f, const struct upgrade_move *m);

#endif
