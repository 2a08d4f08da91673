#include "config.h"

#include "store/changes/audit.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "store/internal.h"

void audit_hash(char out[SHA256_HEX], const struct audit_row *r, const char *prev)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	CLEANUP(buf_finish) struct buf b = {0};

	doc_set_str(d, "prev", prev);
	doc_set_int(d, "seq", r->seq);
	doc_set_int(d, "at_ms", r->at_ms);
	doc_set_str(d, "who", r->who);
	doc_set_int(d, "uid", r->uid);
	doc_set_str(d, "role", r->role);
	doc_set_str(d, "request", r->request);
	doc_set_str(d, "subject", r->subject);
	doc_set_bool(d, "allowed", r->allowed);
	doc_set_str(d, "detail", r->detail);
	json_write_canonical(&b, d);
	sha256_hex(out, b.data, b.len);
}

char *store_audit_head(struct store *s)
{
	char *head = store_get(s, "audit_head");

	return head != NULL ? head : xstrdup("");
}

static int append_row(struct store *s, struct audit_row *r, struct err *e)
{
	char hash[SHA256_HEX];
	CLEANUP_FREE char *prev = NULL;

	if (r->at_ms == 0)
		r->at_ms = clock_wall(s->clock);
	if (write_count(s, "audit", &r->seq, e) != 0)
		return -1;
	prev = store_audit_head(s);
	audit_hash(hash, r, prev);
	if (db_run(s->db,
		    "INSERT INTO audit(seq, at_ms, who, uid, role, request, subject, allowed,"
		    " detail, hash) VALUES(?,?,?,?,?,?,?,?,?,?)",
		    DB_ARGS(db_int(r->seq), db_int(r->at_ms), db_text(r->who), db_int(r->uid),
			    db_text(r->role), db_text(r->request), db_text(r->subject),
			    db_int(r->allowed), db_text(r->detail), db_text(hash)),
		    e) != 0)
		return -1;
	str_set(&r->hash, hash);
	return write_value(s, "audit_head", hash, e);
}

int store_audit(struct store *s, struct audit_row *r, struct err *e)
{
	if (write_begin(s, e) != 0)
		return -1;
	return write_end(s, append_row(s, r, e), e);
}

int write_audit_pruned(struct store *s, int64_t now_ms, int limit, struct err *e)
{
	CLEANUP_FREE char *hash = NULL;
	int64_t base;

	/* Find the first row that must stay. The expired row before it stays too. */
	if (db_one_int(&base, 0, s->db,
		    "SELECT seq - 2 FROM audit WHERE at_ms>=? OR seq>(SELECT max(seq) FROM audit)-?"
		    " OR seq>(SELECT min(seq) FROM audit)+? ORDER BY seq LIMIT 1",
		    DB_ARGS(db_int(now_ms - AUDIT_KEEP_MS), db_int(AUDIT_KEEP_ROWS), db_int(limit)),
		    e) != 0 ||
		db_one_text(&hash, s->db, "SELECT hash FROM audit WHERE seq=?",
			DB_ARGS(db_int(base)), e) != 0)
		return -1;
	if (hash == NULL)
		return 0;
	if (write_value(s, "audit_base", hash, e) != 0 ||
		db_run(s->db, "REPLACE INTO counter VALUES('audit_base', ?)", DB_ARGS(db_int(base)),
			e) != 0)
		return -1;
	return db_run(s->db, "DELETE FROM audit WHERE seq<=?", DB_ARGS(db_int(base)), e);
}

static void row_audit(struct db_rows *q, struct audit_row *out)
{
	*out = (struct audit_row){
		.seq = db_col_int(q, 0),
		.at_ms = db_col_int(q, 1),
		.who = db_col_dup(q, 2),
		.uid = (long)db_col_int(q, 3),
		.role = db_col_dup(q, 4),
		.request = db_col_dup(q, 5),
		.subject = db_col_dup(q, 6),
		.allowed = db_col_int(q, 7) != 0,
		.detail = db_col_dup(q, 8),
		.hash = db_col_dup(q, 9),
	};
}

static struct db_rows *query_rows(struct db *d, int64_t after, int64_t limit, struct err *e)
{
	return db_query(d,
		"SELECT seq, at_ms, who, uid, role, request, subject, allowed, detail, hash"
		" FROM audit WHERE seq>? ORDER BY seq LIMIT ?",
		DB_ARGS(db_int(after), db_int(limit)), e);
}

int reader_audit(struct reader *r, int64_t after, size_t limit, struct audit_row **out, size_t *n,
	struct err *e)
{
	struct db_rows *q = query_rows(reader_db(r, e), after, (int64_t)limit, e);

	return READ_ROWS(out, n, q, row_audit, audit_rows_free, e);
}

int reader_audit_last(
	struct reader *r, size_t limit, struct audit_row **out, size_t *n, struct err *e)
{
	int64_t last;

	if (db_one_int(&last, 0, reader_db(r, e), "SELECT seq FROM audit ORDER BY seq DESC LIMIT 1",
		    DB_NONE, e) != 0)
		return -1;
	return reader_audit(r, last - (int64_t)limit, limit, out, n, e);
}

int reader_audit_find(struct reader *r, const char *hash, int64_t *seq, struct err *e)
{
	return db_one_int(seq, 0, reader_db(r, e), "SELECT seq FROM audit WHERE hash=?",
		DB_ARGS(db_text(hash)), e);
}

int reader_audit_restart(struct reader *r, struct audit_row **out, size_t *n, struct err *e)
{
	int64_t seq;

	*out = NULL;
	*n = 0;
	if (db_one_int(&seq, 0, reader_db(r, e),
		    "SELECT seq FROM audit WHERE role='server' AND request IN (?, ?)"
		    " ORDER BY seq DESC LIMIT 1",
		    DB_ARGS(db_text(AUDIT_STORE_LOST), db_text(AUDIT_STORE_RESTORED)), e) != 0)
		return -1;
	return seq ? reader_audit(r, seq - 1, 1, out, n, e) : 0;
}

char *audit_restart_text(const struct audit_row *r)
{
	if (str_eq(r->request, AUDIT_STORE_LOST))
		return xstrdup("the store was lost, and with it the history, the audit log, "
			       "silences, waiting proposals and the approvals of auto rules");
	return xasprintf(
		"the store was restored from a backup of %.20s: what happened since then is "
		"only in git, waiting proposals have expired, and auto rules have stopped",
		r->subject ? r->subject : "?");
}

/* Verify an audit row against the previous row's hash, `prev`; then set `prev` to this row's. */
static int check_row(const struct audit_row *r, int64_t rows, char prev[SHA256_HEX], struct err *e)
{
	char hash[SHA256_HEX];

	if (r->seq != rows + 1)
		return err_set(e, ERR_CONFLICT,
			"audit: row %" PRId64
			" is missing: the audit log is damaged or was tampered with",
			rows + 1);
	audit_hash(hash, r, prev);
	if (!str_eq(hash, r->hash))
		return err_set(e, ERR_CONFLICT,
			"audit: the hash of row %" PRId64
			" is wrong: this row or one before it was changed",
			r->seq);
	memcpy(prev, hash, SHA256_HEX);
	return 0;
}

static int check_rows(struct db *d, int64_t *rows, char prev[SHA256_HEX], struct err *e)
{
	struct db_rows *q;
	struct audit_row *r;
	CLEANUP_FREE char *base = NULL;
	int rc = 0;

	if (db_one_int(rows, 0, d, "SELECT n FROM counter WHERE name='audit_base'", DB_NONE, e) !=
			0 ||
		db_one_text(&base, d, "SELECT value FROM meta WHERE name='audit_base'", DB_NONE,
			e) != 0)
		return -1;
	snprintf(prev, SHA256_HEX, "%s", base != NULL ? base : "");
	q = query_rows(d, 0, -1, e);
	while (db_next(q, e)) {
		r = xcalloc(1, sizeof *r);
		row_audit(q, r);
		rc = check_row(r, *rows, prev, e);
		audit_rows_free(r, 1);
		if (rc != 0)
			break;
		(*rows)++;
	}
	if (db_end(q) != 0)
		return -1;
	return rc;
}

/* Check the audit log's end against the row count and last hash, which are stored separately. */
static int check_end(struct db *d, int64_t rows, const char *last, struct err *e)
{
	int64_t count;
	char *head;
	int rc = 0;

	if (db_one_int(&count, 0, d, "SELECT n FROM counter WHERE name='audit'", DB_NONE, e) != 0 ||
		db_one_text(&head, d, "SELECT value FROM meta WHERE name='audit_head'", DB_NONE,
			e) != 0)
		return -1;
	if (count != rows)
		rc = err_set(e, ERR_CONFLICT,
			"audit: the chain ends at row %" PRId64 ", but %" PRId64
			" rows were written: the audit log is damaged or was tampered with",
			rows, count);
	else if (!str_eq(head != NULL ? head : "", last))
		rc = err_set(e, ERR_CONFLICT,
			"audit: the last row, %" PRId64 ", is not the one that was written: the "
			"audit log is damaged or was tampered with",
			rows);
	free(head);
	return rc;
}

int reader_audit_verify(struct reader *r, int64_t *rows, char **head, struct err *e)
{
	struct db *d = reader_db(r, e);
	char last[SHA256_HEX] = "";
	int rc;

	*rows = 0;
	*head = NULL;
	if (d == NULL || db_begin(d, e) != 0)
		return -1;
	rc = check_rows(d, rows, last, e);
	if (rc == 0)
		rc = check_end(d, *rows, last, e);
	db_rollback(d);
	if (rc == 0)
		*head = xstrdup(last);
	return rc;
}
