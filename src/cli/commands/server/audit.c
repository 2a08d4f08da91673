#include "config.h"

#include <inttypes.h>
#include <string.h>

#include "base/clock.h"
#include "base/mem.h"
#include "cli/common/common.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "cli/console/out.h"
#include "model/snapshot.h"
#include "server/repo/record.h"
#include "store/changes/audit.h"
#include "store/read.h"

#define LIMIT_DEFAULT 50

static struct doc *row_to_doc(const struct audit_row *r)
{
	struct doc *d = doc_new_map(), *detail = json_parse(r->detail);

	if (!detail)
		detail = doc_new_map();
	doc_set_int(d, "seq", r->seq);
	doc_set_int(d, "at_ms", r->at_ms);
	doc_set_str(d, "who", r->who);
	doc_set_int(d, "uid", r->uid);
	doc_set_str(d, "role", r->role);
	doc_set_str(d, "request", r->request);
	doc_set_str(d, "subject", r->subject);
	doc_set_bool(d, "allowed", r->allowed);
	doc_set(d, "detail", detail);
	doc_set_str(d, "hash", r->hash);
	return d;
}

/* Print audit rows. The client-supplied subject comes last, so it cannot fake other fields. */
static void print_rows(const struct doc *list)
{
	struct out_table table = {.columns = 6,
		.data_from = 5,
		.heads = HEADS("TIME", "WHO", "ROLE", "REQUEST", "RESULT", "SUBJECT")};

	for (size_t i = 0; i < doc_len(list); i++) {
		const struct doc *d = doc_at(list, i);
		const char *subject = doc_get_str(d, "subject", "");
		const char *why = doc_get_str(doc_get(d, "detail"), "why", "");
		char at[TIME_RFC3339];
		CLEANUP_FREE char *text =
			xasprintf("%s%s%s", subject, *subject && *why ? ": " : "", why);

		time_format(at, doc_get_int(d, "at_ms", 0));
		out_row(&table, (const char *[]){at, doc_get_str(d, "who", "-"),
					doc_get_str(d, "role", "-"), doc_get_str(d, "request", "-"),
					doc_get_bool(d, "allowed", false) ? "-" : "refused", text});
	}
	out_table_end(&table);
}

static int run_audit_list(struct cmd *c, struct err *e)
{
	size_t limit = LIMIT_DEFAULT, n;
	struct audit_row *rows;
	CLEANUP(doc_freep) struct doc *d = NULL;
	struct doc *list;
	CLEANUP(reader_closep) struct reader *r = NULL;

	if (cmd_limit(c, &limit, e) || cmd_reader(c, &r, e) ||
		reader_audit_last(r, limit + 1, &rows, &n, e))
		return -1;
	d = doc_new_map();
	list = doc_new_list();
	doc_set(d, "rows", list);
	if (n > limit)
		doc_set_str(d, "cut", CMD_LIMIT_NOTE);
	for (size_t i = n; i-- > (n > limit);)
		doc_push(list, row_to_doc(&rows[i]));
	audit_rows_free(rows, n);
	if (cmd_json(c))
		out_json(d);
	else
		print_rows(list);
	if (n > limit && !cmd_json(c))
		out_note(CMD_LIMIT_NOTE);
	return 0;
}

const struct cmd_row cmd_server_audit = {
	.name = "server audit",
	.args = "",
	.help = "list requests and refusals, newest first",
	.description = "A request that does more than read has a row when it arrives, and another "
		       "one if it is refused. Refusals by sudo, sshd or file permissions are not "
		       "listed, because the server does not see them.",
	.example = "opsdeck server audit --limit 200",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json, &opt_limit),
	.needs_paths = true,
	.run = run_audit_list,
};

/* The result of comparing the audit hashes in commits with the audit log. */
struct tally {
	struct audit_row *restart; /* audit row that records a lost or restored store; or NULL */
	size_t restart_count;
	bool before; /* true if the remaining commits predate the store's loss or restore */
	int64_t matched, lost;	   /* numbers of commits whose audit row was found, or lost */
	int64_t expired, start_ms; /* the number of deleted rows, and the time of the next row */
};

static void tally_finish(struct tally *t)
{
	audit_rows_free(t->restart, t->restart_count);
}

static int check_commit(
	struct tally *t, struct reader *r, const struct commit_row *row, struct err *e)
{
	CLEANUP_FREE char *head = commit_trailer(row->body, "Audit");
	int64_t seq = 0;
	bool excused;

	t->before = t->before ||
		    (t->restart && t->restart->subject && strstr(t->restart->subject, row->id));
	if (!head)
		return 0;
	if (reader_audit_find(r, head, &seq, e))
		return -1;
	if (!seq && t->expired && row->at_ms <= t->start_ms)
		return 0;
	/* git timestamps are rounded down to whole seconds. */
	excused = t->before || (t->restart && row->at_ms + 1000 <= t->restart->at_ms);
	if (!seq && !excused)
		return err_set(e, ERR_CONFLICT,
			"commit %.12s records an audit log hash that is not in the chain: rows "
			"were cut off, or an older store was restored",
			row->id);
	++*(seq ? &t->matched : &t->lost);
	return 0;
}

/* Find out how many of the log's `rows` are gone from its start. */
static int find_start(struct tally *t, struct reader *r, int64_t rows, struct err *e)
{
	struct audit_row *first;
	size_t n;

	if (reader_audit(r, 0, 1, &first, &n, e))
		return -1;
	t->expired = n ? first->seq - 1 : rows;
	t->start_ms = n ? first->at_ms : INT64_MAX;
	audit_rows_free(first, n);
	return 0;
}

/* Check that the deleted rows were old enough. This comes last: a wrong clock can be the cause,
 * and that must not hide other damage. */
static int check_start(const struct tally *t, struct err *e)
{
	if (t->expired && t->start_ms > clock_wall(clock_system()) - AUDIT_KEEP_MS)
		return err_set(e, ERR_CONFLICT,
			"audit: the rows up to %" PRId64
			" were deleted before they were two years old: "
			"the audit log was tampered with, or the clock was wrong",
			t->expired);
	return 0;
}

/* Each of the server's commits records the head of the audit chain. If such a hash is missing from
 * the chain, the chain was truncated or an older store was restored. */
static int check_commits(struct tally *t, struct reader *r, struct err *e)
{
	struct commit_row *rows;
	size_t n;
	int rc = 0;

	if (reader_audit_restart(r, &t->restart, &t->restart_count, e) ||
		reader_log(r, "", &rows, &n, e))
		return -1;
	for (size_t i = 0; i < n && !rc; i++)
		rc = check_commit(t, r, &rows[i], e);
	commit_rows_free(rows, n);
	return rc;
}

static void print_restart(const struct tally *t)
{
	CLEANUP_FREE char *why = audit_restart_text(t->restart);
	char at[TIME_RFC3339];

	time_format(at, t->restart->at_ms);
	out_printf("The log starts again with row %" PRId64 ", at %s: %s.\n"
		   "Commits from before then whose audit rows are lost: %" PRId64 "\n",
		t->restart->seq, at, why, t->lost);
}

static int run_audit_verify(struct cmd *c, struct err *e)
{
	CLEANUP(reader_closep) struct reader *r = NULL;
	CLEANUP(tally_finish) struct tally t = {0};
	CLEANUP_FREE char *head = NULL;
	int64_t rows = 0;

	if (cmd_reader(c, &r, e) || reader_audit_verify(r, &rows, &head, e) ||
		find_start(&t, r, rows, e) || check_commits(&t, r, e) || check_start(&t, e))
		return -1;
	rows -= t.expired;
	if (cmd_json(c)) {
		CLEANUP(doc_freep) struct doc *d = doc_new_map();

		doc_set_int(d, "rows", rows);
		doc_set_int(d, "commits", t.matched);
		doc_set_str(d, "head", head);
		doc_set(d, "restart", t.restart ? row_to_doc(t.restart) : doc_new_null());
		doc_set_int(d, "commits_without_rows", t.lost);
		out_json(d);
		return 0;
	}
	out_printf("%" PRId64 " rows verified, %" PRId64 " commits match them, head %s\n", rows,
		t.matched, head);
	if (t.restart)
		print_restart(&t);
	return 0;
}

const struct cmd_row cmd_server_audit_verify = {
	.name = "server audit verify",
	.args = "",
	.help = "verify the audit chain",
	.description = "It recomputes the chain of audit rows, and checks that the chain contains "
		       "the head that each of opsdeck's commits recorded. If the store was lost or "
		       "restored, it says where the log starts again.",
	.example = "opsdeck server audit verify",
	.group = GROUP_MANAGE,
	.options = OPTIONS(&opt_json),
	.needs_paths = true,
	.run = run_audit_verify,
};
