/*
 * src/config/proposal/ decides what a proposal may say; read plan.h, review.h and job.h next,
 * for what becomes of it. This reads a proposal as an agent sends it, in YAML or JSON.
 * Trusts nothing in it. Neither policy nor the state of a host matters here:
 * server/change/policy/policy.h judges that.
 *
 *   title: put web1 sudoers back to its reference     one line, at most 200 bytes
 *   reason: why                                    at most 16 KiB
 *   what_changed: why it is right now                 after a rejection
 *   runbook: sudoers                                  optional, a name below runbooks/
 *   expires: 1h                                       optional, 1m to 7d
 *   steps:                                            1 to 64, counting each host
 *     - {TYPE: OBJECT, do: VERB, host: web1, timeout: 30s, PARAM: VALUE}    see steps/
 *     - {file: /etc/x, host: web1, content: "...", mode: "0440"}
 *     - {command: [/usr/bin/x, -y], host: web1}
 *     - {reference: refs/web1/ports, content: "..."}
 *   verify:
 *     - {check: sudoers, host: web1}
 *     - {command: [/usr/sbin/nginx, -t], host: web1, timeout: 30s}
 *   rollback:                                         optional, steps as above
 *     - {command: [/usr/bin/x, -n], host: web1, undoes: x -y}
 *
 * `hosts: [a, b]` in place of `host: a` makes one step for each host. In place of `content`, a step
 * may have `content_base64`; a file also `from_reference: refs/web1/x/etc/x`, which the server
 * replaces with the accepted commit's bytes; with `do: remove` it has none.
 * A file's param `secrets` is set from the names in its content.
 */
#ifndef OPSDECK_CONFIG_PROPOSAL_PROPOSAL_H
#define OPSDECK_CONFIG_PROPOSAL_PROPOSAL_H

#include <stddef.h>

#include "base/err.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"
#include "model/proposal/proposal.h"

struct diff;
struct doc;
struct finding;
struct load;

#define PROPOSAL_TIMEOUT_MS ((int64_t)30 * 1000) /* default timeout for verifying a change */
#define PROPOSAL_TITLE_MAX 200			 /* maximum title length in bytes */
#define PROPOSAL_STEPS_MAX 64 /* maximum number of steps, and of rollback steps, in a proposal */
#define PROPOSAL_VERIFY_MAX 256
#define PROPOSAL_LINES_MAX 100000 /* of all new and old texts; a review takes 1.5 kB for each */
#define PROPOSAL_CONTENT_MAX ((size_t)512 * 1024) /* maximum bytes of file content per proposal */

/* Parse a proposal as JSON or YAML, without validation. The caller frees *out. ERR_LIMIT if the
 * text is too large, ERR_INPUT for bad syntax. After a failure there is nothing to free. */
int proposal_parse(
	struct doc **out, const char *text, size_t n, const char *name, struct err *e) WARN_UNUSED;
/* Append the names under `host` or `hosts` of a map, which must have exactly one of the two. */
int proposal_read_hosts(const struct load *l, const struct doc *d, const char *what,
	struct strs *hosts) WARN_UNUSED;
/* True if a file step may name this path: absolute, clean, printable ASCII without blanks. */
bool proposal_path_ok(const char *path);

/*
 * Read the proposal with the step types of this catalogue. Caller finishes with proposal_finish; on
 * failure *out is empty.
 */
int proposal_read(struct proposal *out, const char *text, size_t n, const char *name,
	const struct catalogue *c, struct err *e) WARN_UNUSED;
/* Like proposal_read, from a parsed document. */
int proposal_from_doc(struct proposal *out, const struct doc *d, const char *name,
	const struct catalogue *c, struct err *e) WARN_UNUSED;
/* Convert a proposal to a doc. With hide_secrets, redact apparent secrets. Caller frees. */
struct doc *proposal_to_doc(const struct proposal *p, bool hide_secrets);
/*
 * Simplify a proposal's doc for editing: merge steps that differ only in their host, and omit what
 * the server derives from a file's text. The caller frees *out. ERR_REFUSED if the doc lacks part
 * of the content that its steps would write.
 */
int proposal_editable(struct doc **out, const struct doc *source, struct err *e) WARN_UNUSED;
/*
 * True if the proposal `source` verifies the finding, changes the finding's reference, or changes a
 * file, unit or package named in the finding. `d` is the finding's diff, or NULL.
 */
bool proposal_concerns(const struct doc *source, const struct finding *f, const struct diff *d);

/* Set p->hosts to all hosts that the steps name, sorted. */
void proposal_collect_hosts(struct proposal *p);
/* Add the hosts of steps and rollback that `out` does not have yet. */
void proposal_changed_hosts(struct strs *out, const struct proposal *p);

/* ERR_INPUT unless the host is in the fleet and can be changed. `what` begins the error message. */
int proposal_check_host(
	const struct fleet *f, const char *name, const char *what, struct err *e) WARN_UNUSED;
/* Check that the fleet has the hosts and checks, and that the steps are possible there. ERR_INPUT
 * names the step. */
int proposal_check(const struct proposal *p, const struct fleet *f, const struct catalogue *c,
	struct err *e) WARN_UNUSED;
/* ERR_LIMIT if the steps' texts and `old_lines`, the lines that they replace, are too many. */
int proposal_check_lines(const struct proposal *p, size_t old_lines, struct err *e) WARN_UNUSED;
size_t proposal_count_lines(const char *text, size_t n);
/* Return the size of the reason, and of the steps' texts and commands. */
size_t proposal_text_bytes(const struct proposal *p);

/* Return the step, on the same host, that a rollback step undoes. NULL unless exactly one step
 * matches; never NULL after proposal_check. */
const struct step *proposal_undone_step(const struct proposal *p, const struct step *rollback);
/* True if a rollback step undoes `s`, which points into p->steps. */
bool proposal_has_rollback_for(const struct proposal *p, const struct step *s);
/* True if the proposal overwrites the program that this rollback step runs. False if the rollback
 * repeats the original command, which is then meant to run the restored old version. */
bool proposal_writes_program(const struct proposal *p, const struct step *rollback);
/* ERR_INPUT unless each rollback step undoes exactly one step, in reverse order on each host.
 * proposal_check calls this. */
int proposal_check_rollback(const struct proposal *p, struct err *e) WARN_UNUSED;

/* The keys of a proposal, ending with NULL. */
extern const char *const proposal_keys[];

/* Parse the fleet.yml that the proposal writes; NULL if there is no valid one. Caller frees. */
struct fleet *proposal_fleet(const struct proposal *p);
/* True if the `proposed` fleet leaves the host's checks and params unchanged. */
bool proposal_keeps_checks(const struct fleet *proposed, const struct host *h);
/* Return the host's list of allowed root commands under the proposed fleet.yml. Caller frees. */
char *proposal_root_list(
	const struct fleet *proposed, const struct host *h, const struct catalogue *c);

#endif
