#include "config.h"

#include "store/changes/topic.h"

#include <stdlib.h>

#include "base/mem.h"
#include "store/internal.h"

void topic_finish(struct topic *t)
{
	free(t->agent);
	free(t->steps);
	strs_finish(&t->findings);
	*t = (struct topic){0};
}

static int insert_row(
	struct store *s, const char *id, const char *type, const char *name, struct err *e)
{
	return db_run(s->db, "INSERT INTO topic(proposal, kind, name) VALUES(?,?,?)",
		DB_ARGS(db_int(proposal_number(id)), db_text(type), db_text(name)), e);
}

static int put_topic(struct store *s, const char *id, const struct topic *t, struct err *e)
{
	if (insert_row(s, id, "steps", t->steps, e) != 0)
		return -1;
	if (t->agent && insert_row(s, id, "agent", t->agent, e) != 0)
		return -1;
	for (size_t i = 0; i < t->findings.n; i++)
		if (insert_row(s, id, "finding", t->findings.v[i], e) != 0)
			return -1;
	return 0;
}

int store_put_topic(struct store *s, const char *id, const struct topic *t, struct err *e)
{
	if (write_begin(s, e) != 0)
		return -1;
	return write_end(s, put_topic(s, id, t, e), e);
}

int store_get_prose(struct store *s, const char *id, char **out, struct err *e)
{
	return db_one_text(out, s->db,
		"SELECT json_remove(source, '$.steps', '$.rollback') FROM proposal_text WHERE n=?",
		DB_ARGS(db_int(proposal_number(id))), e);
}

int store_set_announced(struct store *s, const char *id, struct err *e)
{
	return write_run(s,
		"INSERT OR IGNORE INTO topic(proposal, kind, name)"
		" SELECT n, 'announced', '' FROM proposal WHERE n=?",
		DB_ARGS(db_int(proposal_number(id))), e);
}

int store_get_unannounced(struct store *s, struct snap_proposal **out, size_t *n, struct err *e)
{
	struct db_rows *q;
	int rc;

	q = db_query(s->db,
		"SELECT " SNAP_PROPOSAL_COLS
		" FROM proposal WHERE state='proposed' AND shown NOTNULL"
		" AND (proposer=? OR n IN (SELECT proposal FROM topic WHERE proposal=n AND "
		"kind='agent'))"
		" AND NOT EXISTS(SELECT 1 FROM topic WHERE proposal=n AND kind='announced') "
		"ORDER BY n",
		DB_ARGS(db_text(PROPOSER_SERVER)), e);
	rc = READ_ROWS(out, n, q, row_snap_proposal, snap_proposals_free, e);
	for (size_t i = 0; !rc && i < *n; i++)
		rc = read_strs(&(*out)[i].findings, s->db,
			"SELECT name FROM topic WHERE proposal=? AND kind='finding'",
			DB_ARGS(db_int(proposal_number((*out)[i].id))), e);
	return rc;
}

static int add_rejection(
	struct strs *ids, struct db *d, const char *type, const char *name, struct err *e)
{
	char *id;

	if (db_one_text(&id, d,
		    "SELECT iif(state='rejected', 'P-' || n, '')"
		    " FROM topic t CROSS JOIN proposal ON n=t.proposal"
		    " WHERE kind=? AND name=? AND state IN ('committed', 'rejected')"
		    " ORDER BY moved_ms DESC, n DESC LIMIT 1",
		    DB_ARGS(db_text(type), db_text(name)), e))
		return -1;
	if (!str_empty(id) && !strs_has(ids, id))
		strs_add(ids, id);
	free(id);
	return 0;
}

int reader_rejections(struct reader *r, const struct topic *t, struct strs *ids, struct err *e)
{
	struct db *d = reader_db(r, e);

	if (!d || add_rejection(ids, d, "steps", t->steps, e) != 0)
		return -1;
	for (size_t i = 0; i < t->findings.n; i++)
		if (add_rejection(ids, d, "finding", t->findings.v[i], e) != 0)
			return -1;
	return 0;
}

int reader_failing(struct reader *r, const char *host, struct strs *checks, struct err *e)
{
	return read_strs(checks, reader_db(r, e),
		"SELECT check_name FROM finding WHERE host=? AND state<>'ok' ORDER BY 1",
		DB_ARGS(db_text(host)), e);
}
