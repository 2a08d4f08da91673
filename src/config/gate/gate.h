/*
 * src/config/gate/ has the server's side of the gate, the one entry point on a host (read
 * src/host/opsdeck-gate.sh first). This header says how a request reaches the gate, and which
 * commands the gate allows. install.h installs the gate on a host.
 */
#ifndef OPSDECK_CONFIG_GATE_GATE_H
#define OPSDECK_CONFIG_GATE_GATE_H

#include "base/err.h"
#include "config/runner/runner.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"

#define GATE_LOGIN "/gate-"			 /* the forced command is DIRECTORY/gate-IDENTITY */
#define GATE_HOME_DIR "$HOME/.local/lib/opsdeck" /* where a login without sudo has its gate */
#define GATE_LIST RUNNER_DIR "/list"
#define GATE_ROOT_LIST RUNNER_DIR "/list-root"
#define GATE_CHECK_ACCOUNT "opsdeck-check" /* the account for unprivileged check commands */

#define GATE_HAS_SHELL "opsdeck: this login has a shell"
#define GATE_GREETING "opsdeck-gate " /* precedes the checksums of the allowed-command lists */
#define GATE_SUM_DIGITS 16
#define GATE_MISSING_STATUS 127
#define GATE_TEST_ENTRY "run check 10 / /usr/bin/true" /* a no-op for testing the gate */
/* The start of the error text for a check's command that the host's gate does not allow. */
#define GATE_UNLISTED "not listed on the host"

/* Return this version of opsdeck, with the checksum of its scripts. Caller frees. */
char *gate_program_version(void);

/* Return the script that starts the gate for a login without a forced command. The script prints
 * GATE_HAS_SHELL, and exits with GATE_MISSING_STATUS if there is no gate. Caller frees. */
char *gate_script(enum identity id);

/* Return a check's command as an entry for the gate's allow-list (see src/host/entries.sh).
 * Requests refer to an entry by its SHA-256. Caller frees. */
char *gate_entry(const struct check_command *cmd, const struct strs *argv);
/* Return the allow-list entry for a command that lists watched files. `paths` are included only if
 * the host has no runner. Not for a local host that the server checks under its own account. */
char *gate_watch_entry(
	const struct check_command *cmd, const struct host *h, const struct strs *paths);
/* Add the patterns of the host's watched files that the check reads. */
void gate_watch_paths(struct strs *out, const struct check *c, const struct host *h);

/* Add the allow-list entries for a check's root commands, or for its other commands. Skip commands
 * whose arguments cannot be expanded, and return the last such error. */
int gate_check_entries(struct strs *out, const struct check *c, const struct host *h, bool as_root,
	struct err *e) WARN_UNUSED;
/* Return the gate's list of allowed commands, for root or unprivileged. Caller frees. */
char *gate_list(const struct catalogue *c, const struct host *h, bool as_root);
/* True if the checksums that a host reported show that its allowed-command lists are current. */
bool gate_is_current(const char *sums, const struct catalogue *c, const struct host *h);

#endif
