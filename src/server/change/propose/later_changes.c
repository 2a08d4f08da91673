#include "config.h"

#include "server/change/propose/later_changes.h"

#include "base/mem.h"
#include "io/git/repo.h"
#include "server/repo/record.h"
#include "store/read.h"

/* The `count` commits in `log` lead from `c` to `later`, and may have renamed hosts. */
static void note_shared_files(struct strs *notes, const struct change *c,
	const struct change *later, const struct repo_commit *log, size_t count)
{
	for (size_t i = 0; i < c->p.step_count; i++)
		for (size_t k = 0; k < later->p.step_count; k++) {
			const struct step *a = &c->p.steps[i], *b = &later->p.steps[k];
			CLEANUP_FREE char *host = nullptr;

			if (!step_is(a, TYPE_FILE) || !str_eq(a->object, b->object))
				continue;
			host = renamed_host(a->host, log, count);
			if (str_eq(host, b->host))
				strs_addf(notes, "%s %s %s:%.200s later; that is lost too.",
					later->row.p.id,
					later->row.p.state == PROPOSAL_COMMITTED
						? "changed"
						: "may have changed",
					host, a->object);
		}
}

void later_changes_note(struct strs *notes, struct server_core *core, const struct change *c,
	const struct repo_commit *log, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		CLEANUP_FREE char *id = commit_trailer(log[i].body, "Proposal");
		CLEANUP(change_finish) struct change later = {};
		struct err e;

		if (id && change_load(core, id, &later, &e) == 0 &&
			later.row.p.state != PROPOSAL_ROLLED_BACK)
			note_shared_files(notes, c, &later, log + i, count - i);
	}
}
