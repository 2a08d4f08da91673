/*
 * Lets the next process clean up after one that was killed while it wrote to a repository. git's
 * lock files do not name their owner, so a writer first notes them in the file opsdeck-journal of
 * the git directory. It holds flock(2) on that directory, which ends with the process.
 */
#ifndef OPSDECK_IO_GIT_JOURNAL_H
#define OPSDECK_IO_GIT_JOURNAL_H

#include "base/cleanup.h"
#include "base/err.h"
#include "io/git/git.h"

struct journal;

/*
 * Become the only opsdeck process that writes, or fail with ERR_BUSY. Remove the locks and
 * temporary files of a writer that was killed, and those that no git command can still be using.
 */
int journal_begin(struct journal **out, struct repo *r, struct err *e) WARN_UNUSED;
/* Note that NAME.lock will be taken. `name` is a ref, "index" or "packed-refs". */
void journal_note_lock(struct journal *j, const char *name);
/* Note that the work tree will be brought from one commit ("" for none) to another. */
void journal_note_checkout(struct journal *j, const char *from, const char *to);
/* Get the checkout that a killed writer has noted. Return false if there is none. */
bool journal_get_checkout(const struct journal *j, char from[REPO_ID_HEX], char to[REPO_ID_HEX]);
/* Delete the journal. All noted locks must have been released. */
void journal_end(struct journal *j);
DEFINE_CLEANUP(struct journal, journal_end)

#endif
