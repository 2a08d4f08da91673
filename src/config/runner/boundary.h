/*
 * A host's boundary, the file boundary/HOST: what opsdeck's logins may read and change there
 * without a permit. The runner enforces its copy; the server asks here, to tell the approver in
 * advance. Both must give the same answers. opsdeck-runner(7) has the format.
 */
#ifndef OPSDECK_CONFIG_RUNNER_BOUNDARY_H
#define OPSDECK_CONFIG_RUNNER_BOUNDARY_H

#include "base/err.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"
#include "model/proposal/proposal.h"

#define BOUNDARY_DIR "boundary/"
#define BOUNDARY_COMMAND "command" /* the topic of an `inspect` line that is for questions */

/* ERR_INPUT with PATH:LINE for the first error. */
int boundary_check(const char *text, size_t n, const char *path, const struct catalogue *c,
	struct err *e) WARN_UNUSED;
/* Why the line is as good as root, or NULL. */
const char *boundary_line_as_root(const char *line, const struct catalogue *c);
/* Add a message with PATH:LINE for each line that is as good as root. */
void boundary_warnings(
	struct strs *out, const char *text, const char *path, const struct catalogue *c);

/* What the host's runner has: under the server's own account, with lines for inspect and the
 * scratch directory. Heap; never NULL. */
char *boundary_text(const struct host *h);
/* True if the step needs no permit on this host. */
bool boundary_allows(const struct host *h, const struct step *s);
bool boundary_allows_restart(const struct host *h, const char *unit);
/* True for opsdeck's own files, and if a `never` line names the path. */
bool boundary_bars(const struct host *h, const char *path);
/* True if a `may` line could allow the step. */
bool boundary_could_allow(const struct host *h, const struct step *s);
/* True if the command of a question may run there. */
bool boundary_allows_questions(const struct host *h);

/* Append the words of a line: none for a comment. */
void boundary_split(struct strs *words, const char *line);

#endif
