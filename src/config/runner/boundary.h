/*
 * A host's boundary, the file boundary/HOST: what opsdeck's logins may read and change there
 * without a permit. The runner enforces the host's copy; the server uses this module to warn the
 * approver in advance. Both must give the same answers. opsdeck-runner(7) has the format.
 */
#ifndef OPSDECK_CONFIG_RUNNER_BOUNDARY_H
#define OPSDECK_CONFIG_RUNNER_BOUNDARY_H

#include "base/err.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"
#include "model/proposal/proposal.h"

#define BOUNDARY_DIR "boundary/"
/* The host tests each time whether this line covers a container; see steps/mounts.sh. */
#define BOUNDARY_ANY_CONTAINER "may container restart * engine=* stays=*"
#define BOUNDARY_COMMAND "command" /* boundary keyword that lets agents ask to run commands */

/* Validate a boundary file. Fails with ERR_INPUT, giving PATH:LINE of the first error. */
int boundary_check(const char *text, size_t n, const char *path, const struct catalogue *c,
	struct err *e) WARN_UNUSED;
/* Return why this boundary line can give root access, or NULL. */
const char *boundary_line_as_root(const char *line, const struct catalogue *c);
/* Add a message with PATH:LINE for each line that can give root access. */
void boundary_warnings(
	struct strs *out, const char *text, const char *path, const struct catalogue *c);

/*
 * Return the boundary that the host's runner gets. On the machine of an on-demand server, also
 * allow inspection and changes in the scratch directory. Caller frees; never NULL.
 */
char *boundary_text(const struct host *h);
/* True if the step needs no permit on this host. */
bool boundary_allows(const struct host *h, const struct step *s);
/* The same, but a line whose object is a single asterisk does not count. */
bool boundary_allows_by_name(const struct host *h, const struct step *s);
bool boundary_allows_restart(const struct host *h, const char *unit);
/* True if the path is opsdeck's own file, or a `never` line of the host's boundary matches. */
bool boundary_forbids(const struct host *h, const char *path);
/* True if adding a `may` line to the host's boundary could allow the step. */
bool boundary_could_allow(const struct host *h, const struct step *s);
/* True if a `read` line matches the path. */
bool boundary_reads(const struct host *h, const char *path);
/* Return "read" or "hash" for a project's file whose directory may be closed, or else NULL. */
const char *boundary_access_for(const char *path);
/* True if the host's boundary allows running the command in an agent's question. */
bool boundary_allows_questions(const struct host *h);

/* Split a line of a boundary file into words. A comment has none. */
void boundary_split(struct strs *words, const char *line);

#endif
