/*
 * src/judge/ turns the raw output of commands into findings.
 *
 * Start reading at judge_run() in judge.c. For one host and one check it
 *   1. parses each command's output into a value (parse/),
 *   2. runs the check's jq program on the values (compare/program.c, jq/),
 *   3. compares the result with the reference (compare/drift_in_lines.c, compare/drift_in_files.c),
 *   4. builds the finding (compare/compare.c, compare/verdict.c).
 *
 * Command output is untrusted, so the server does not call judge_run() itself. It sends requests
 * through worker/pool.h to sandboxed worker processes, which do.
 */
#ifndef OPSDECK_JUDGE_JUDGE_H
#define OPSDECK_JUDGE_JUDGE_H

#include <stddef.h>
#include <stdint.h>

#include "base/err.h"
#include "base/hash.h"
#include "base/strs.h"
#include "config/references.h"
#include "model/finding/finding.h"
#include "model/finding/sample.h"

struct judge;

/* A request to judge one check on one host. All pointers are borrowed during the call. */
struct judge_request {
	const char *host;
	const char *check;
	int64_t now_ms;		      /* wall-clock time; $now in jq programs */
	const char *params;	      /* the host's params as a JSON object, or NULL */
	const char *previous;	      /* JSON facts of the previous finding ($previous), or NULL */
	const struct sample *samples; /* raw command output; may include other checks' output */
	size_t sample_count;
	const struct reference_file *refs; /* reference files; may include other checks' files */
	size_t ref_count;
	const char *release; /* for an adoption; see struct batch_spec */
	/* For an adoption: true if an answer may be `unchanged` instead of having the same files as
	 * the reference. */
	bool only_changes;
	bool adopt;   /* true to also return the files of a new reference */
	bool explain; /* true to also return an explanation of the finding */
	bool fresh;   /* true to bypass the cache and judge even unchanged input */
};

struct judge_answer {
	/* True if the stored finding was made from the same input and has not expired. Only the
	 * finding's timestamp must be renewed, and the rest of this answer is empty. For an
	 * adoption, true if the reference is known to be up to date. */
	bool unchanged;
	bool is_adopted; /* true if an adoption of this input would change no reference file */
	struct finding finding; /* the result; since_ms and every_ms are not set */
	struct sample *samples; /* redacted command output; tar archives become readable text */
	size_t sample_count;
	/* If requested, a new reference made from the host's current state. Binary files are not
	 * redacted, so pass them only to the secret scan and to git, never to the store or a log.
	 * `drop` lists files of the old reference that the new reference no longer has. */
	struct reference_file *adopted;
	size_t adopted_count, adopted_cap;
	struct strs drop;
	char *explained;      /* how the rules were evaluated, as redacted JSON; or NULL */
	char *adopt_error;    /* why adopting failed; or NULL */
	char key[SHA256_HEX]; /* cache key of the request, to pass to pool_stored(); or "" */
};

void judge_answer_finish(struct judge_answer *a);

/* One check of the catalogue, as sent to the worker. */
struct judge_source {
	const char *name;
	const char *body; /* the check's definition as JSON */
	/*
	 * The check's last definition that compiled, or NULL; the fallback if the current
	 * definition does not compile. If the two are equal, the check is compiled only on first
	 * use.
	 */
	const char *last_good;
};

/* Load the checks. `key` is the key for redaction tokens. A check that does not compile is reported
 * in problem_names and problem_texts (parallel lists), even if an earlier version is used
 * instead. */
struct judge *judge_new(const struct judge_source *checks, size_t n, const void *key,
	size_t key_len, struct strs *problem_names, struct strs *problem_texts);
void judge_free(struct judge *j);
/*
 * Judge one check. Bad samples result in a finding, not an error. Return -1 only if the check is
 * not in the catalogue or the parameters are not a JSON object. The caller finishes *out, which is
 * empty after a failure.
 */
int judge_run(struct judge *j, const struct judge_request *r, struct judge_answer *out,
	struct err *e) WARN_UNUSED;

#endif
