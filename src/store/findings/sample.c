#include "config.h"

#include "base/mem.h"
#include "store/internal.h"

static void row_sample(struct db_rows *q, struct sample *out)
{
	*out = (struct sample){
		.check = db_col_dup(q, 9),
		.command = db_col_dup(q, 0),
		.exit_status = (int)db_col_int(q, 2),
		.out = db_col_dup(q, 3),
		.out_len = db_col_len(q, 3),
		.err = db_col_dup(q, 4),
		.err_len = db_col_len(q, 4),
		.truncated = db_col_int(q, 5) != 0,
		.at_ms = db_col_int(q, 6),
		.duration_ms = db_col_int(q, 7),
		.note = db_col_dup(q, 8),
	};
	if (!sample_status_parse(db_col_text(q, 1), &out->status))
		out->status = SAMPLE_NOT_MADE;
}

int reader_samples(struct reader *r, const char *host, const char *check, struct sample **out,
	size_t *n, struct err *e)
{
	struct db_rows *q = db_query(reader_db(r, e),
		"SELECT command, status, exit_status, out, err, truncated, at_ms,"
		" duration_ms, note, check_name FROM sample"
		" WHERE host=? AND check_name=? ORDER BY pos",
		DB_ARGS(db_text(host), db_text(check)), e);

	return READ_ROWS(out, n, q, row_sample, samples_free, e);
}

int write_samples(struct store *s, const struct finding *f, const struct sample *samples, size_t n,
	struct err *e)
{
	if (db_run(s->db, "DELETE FROM sample WHERE host=? AND check_name=?",
		    DB_ARGS(db_text(f->host), db_text(f->check)), e) != 0)
		return -1;
	for (size_t i = 0; i < n; i++) {
		const struct sample *p = &samples[i];

		if (db_run(s->db,
			    "INSERT INTO sample(host, check_name, pos, command, status, "
			    "exit_status, out,"
			    " err, truncated, at_ms, duration_ms, note)"
			    " VALUES(?,?,?,?,?,?,?,?,?,?,?,?)",
			    DB_ARGS(db_text(f->host), db_text(f->check), db_int((int64_t)i),
				    db_text(p->command), db_text(sample_status_name(p->status)),
				    db_int(p->exit_status), db_blob(p->out, p->out_len),
				    db_blob(p->err, p->err_len), db_int(p->truncated),
				    db_int(p->at_ms), db_int(p->duration_ms), db_text(p->note)),
			    e) != 0)
			return -1;
	}
	return 0;
}
