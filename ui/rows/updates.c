/* The table of updates. A row is linked to its proposal by the title of its offer. */
#include "config.h"

#include <string.h>

#include "base/mem.h"
#include "ui/rows/rows.h"

static struct value value_of(const struct row *r, const char *name)
{
	return values_find(r->ref.item ? r->ref.item->values : NULL, name);
}

/* Return the proposal that waits for this update, or else its newest one, or NULL. */
static const struct snap_proposal *proposal_of(const struct row *r, const struct snapshot *s)
{
	struct value title = value_of(r, "offer");

	for (size_t i = 0; title.len && i < s->proposal_count; i++) {
		const struct snap_proposal *p = &s->proposals[i];

		if (proposer_is_updates(p->proposer) && strs_has(&p->hosts, r->ref.finding->host) &&
			strlen(p->title) == title.len && !memcmp(p->title, title.text, title.len))
			return p;
	}
	return NULL;
}

/* The server does not offer a failed update again, so say how to. Caller frees. */
static char *describe_proposal(const struct snap_proposal *p)
{
	CLEANUP_FREE char *brief = rows_proposal_brief(p);

	if (p->state != PROPOSAL_ROLLED_BACK)
		return TAKE(brief);
	return xasprintf("%s · once that is fixed, propose {retry: %s}", brief, p->id);
}

void rows_describe_update(struct row *r, const struct rows_input *in)
{
	const struct snap_proposal *p = proposal_of(r, in->snap);
	struct value notes = value_of(r, "notes");

	rows_describe_finding(r, in);
	if (p) {
		free(r->remark);
		r->remark = describe_proposal(p);
		r->subject.proposal = xstrdup(p->id);
	}
	/* The table has no room for the link, and may cut the remark. */
	if (p || notes.len) {
		free(r->status);
		r->status = xasprintf("%s%s%.*s", r->remark, notes.len ? " · " : "", (int)notes.len,
			notes.len ? notes.text : "");
	}
}

enum rank {
	RANK_PROBLEM,
	RANK_SECURITY,
	RANK_HELD,
	RANK_OFFERED,
	RANK_REPORTED,
	RANK_SUMMARY,
	RANK_COUNT
};

static enum rank rank_of(const struct row *r)
{
	if (finding_state_is_problem(r->state))
		return RANK_PROBLEM;
	if (value_has_word(value_of(r, "class"), "security"))
		return RANK_SECURITY;
	if (value_of(r, "offer").len)
		return RANK_OFFERED;
	if (r->state == FINDING_SUGGESTION && value_of(r, "to").len)
		return RANK_HELD;
	return value_of(r, "to").len || r->state != FINDING_OK ? RANK_REPORTED : RANK_SUMMARY;
}

static void update_rows(
	struct list *l, const struct rows_source *source, const struct rows_input *in)
{
	CLEANUP_FREE struct row *unsorted = NULL;
	size_t n = 0;

	rows_of_table(l, source, in);
	unsorted = l->rows;
	l->rows = xcalloc(l->row_cap + 1, sizeof *l->rows);
	for (enum rank rank = 0; rank < RANK_COUNT; rank++)
		for (size_t i = 0; i < l->row_count; i++)
			if (rank_of(&unsorted[i]) == rank) {
				l->rows[n] = unsorted[i];
				l->rows[n++].ref.describe = rows_describe_update;
			}
}

const struct rows_source rows_updates = {
	.name = "updates",
	.aliases = "upgrades",
	.title = "Updates",
	.empty = "no updates are known",
	.help = "updates of packages and images, and their proposals",
	.rows = update_rows,
};
