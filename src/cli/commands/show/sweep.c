#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "model/permissions.h"
#include "base/clock.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/provenance.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "cli/console/out.h"
#include "config/finding_json.h"
#include "store/read.h"

#define EXIT_FOUND 8
#define CHANGES_MAX 100000

static const struct cmd_option opt_changes = {
	.name = "changes",
	.help = "print only the changes of state since the last --changes",
};
static const struct cmd_option opt_fail_on = {
	.name = "fail-on",
	.arg = "STATE",
	.help = "exit with 8 if a finding is this bad or worse",
};

static void print_summary(const struct doc *result)
{
	const struct doc *count = doc_get(result, "findings");

	out_printf("%lld host%s in %.1f s:", (long long)doc_get_int(result, "hosts", 0),
		doc_get_int(result, "hosts", 0) == 1 ? "" : "s",
		doc_real(doc_get(result, "seconds")));
	for (int i = 0; i < FINDING_STATE_COUNT; i++) {
		const char *name = finding_state_name((enum finding_state)i);
		long long n = doc_get_int(count, name, 0);

		if (n)
			out_printf(" %lld %s", n, name);
	}
	out_printf("\n");
}

/*
 * Return the path of the file that remembers the last state change that `opsdeck sweep` reported.
 * There is one file for each user, store and list of hosts. Caller frees.
 */
static char *cursor_path(const struct cmd *c, const struct strs *hosts)
{
	CLEANUP_FREE char *own = paths_state(c->paths.state), *list = strs_join(hosts, " ");
	char hex[SHA256_HEX];

	sha256_hex(hex, list, strlen(list));
	return xasprintf("%s.changes-%.8s", own, hex);
}

static int read_transitions(
	struct cmd *c, size_t limit, struct transition **t, size_t *n, struct err *e)
{
	CLEANUP(reader_closep) struct reader *r = NULL;

	return cmd_reader(c, &r, e) ? -1 : reader_transitions(r, NULL, NULL, limit, t, n, e);
}

/* Return the id of the last reported transition, or of the newest if the cursor file is invalid. */
static int64_t read_cursor(struct cmd *c, const char *path)
{
	long long newest = 0, seen;
	CLEANUP(buf_finish) struct buf text = {0};
	struct transition *t;
	struct err e;
	size_t n;

	if (!read_transitions(c, 1, &t, &n, &e)) {
		newest = n ? t->id : 0;
		transitions_free(t, n);
	}
	if (file_read(&text, path, 32, NULL) || !str_int(buf_str(&text), 0, newest, &seen))
		seen = newest;
	return seen;
}

static int write_cursor(const char *path, int64_t seen, struct err *e)
{
	CLEANUP_FREE char *dir = path_dir(path), *text = xasprintf("%lld", (long long)seen);

	return dir_make(dir, 0700, e) ? -1 : file_write(path, text, strlen(text), 0600, e);
}

/* Print the transitions after *seen, oldest first, or add them to `result` for --json. */
static int report_changes(
	struct cmd *c, const struct strs *hosts, int64_t *seen, struct doc *result, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};
	struct transition *t;
	struct doc *list;
	size_t n;

	if (read_transitions(c, CHANGES_MAX, &t, &n, e))
		return -1;
	list = doc_new_list();
	for (size_t i = n; i-- > 0;) {
		char at[TIME_RFC3339];

		if (t[i].id <= *seen || (hosts->n && !strs_has(hosts, t[i].host)))
			continue;
		*seen = t[i].id;
		time_format(at, t[i].at_ms);
		provenance_data(&text, t[i].summary, "%s %s %s %s, was %s", at,
			finding_state_name(t[i].to), t[i].host, t[i].check,
			finding_state_name(t[i].from));
		doc_push(list, transition_to_doc(&t[i]));
	}
	doc_set(result, "transitions", list);
	if (!cmd_json(c))
		out_text(buf_str(&text), text.len);
	transitions_free(t, n);
	return 0;
}

static bool reaches_severity(const struct doc *counts, enum finding_state limit)
{
	for (enum finding_state s = 0; s < FINDING_STATE_COUNT; s++)
		if (finding_state_rank(s) >= finding_state_rank(limit) &&
			doc_get_int(counts, finding_state_name(s), 0))
			return true;
	return false;
}

static int run_sweep(struct cmd *c, struct err *e)
{
	const struct strs hosts = {.v = c->args, .n = (size_t)c->arg_count};
	const char *fail_on = cmd_option(c, &opt_fail_on);
	enum finding_state limit = FINDING_CRIT;
	struct doc *args;
	CLEANUP(doc_freep) struct doc *result = NULL;
	CLEANUP_FREE char *cursor = NULL;
	int64_t seen;

	if (fail_on && !(finding_state_parse(fail_on, &limit) && finding_state_is_problem(limit)))
		return err_set(e, ERR_INPUT,
			"--fail-on must be unknown, drift, warn, unreachable or crit, not %s",
			fail_on);
	cursor = cmd_option(c, &opt_changes) ? cursor_path(c, &hosts) : NULL;
	seen = cursor ? read_cursor(c, cursor) : 0;
	args = doc_new_map();
	doc_set_strs(args, "hosts", &hosts);
	if (cmd_call(c, REQUEST_SWEEP, args, &result, e))
		return -1;
	if (cursor &&
		(report_changes(c, &hosts, &seen, result, e) || write_cursor(cursor, seen, e)))
		return -1;
	if (cmd_json(c))
		out_json(result);
	else if (!cursor)
		print_summary(result);
	return fail_on && reaches_severity(doc_get(result, "findings"), limit) ? EXIT_FOUND : 0;
}

const struct cmd_row cmd_sweep = {
	.name = "sweep",
	.args = "[HOST...]",
	.help = "check the hosts now",
	.description = "It returns when every host has been checked or has reached its deadline, "
		       "and prints the number of findings by state. With --changes, a quiet day "
		       "gives no output. For --fail-on, the order is "
		       "unknown, drift, warn, unreachable, crit; silenced findings count too.",
	.example = "opsdeck sweep --changes --fail-on crit",
	.group = GROUP_SEE,
	.options = OPTIONS(&opt_json, &opt_changes, &opt_fail_on),
	.needs_paths = true,
	.run = run_sweep,
};
