/* A freeze stops all changes until an operator lifts the freeze. */
#include "config.h"

#include "base/codec/doc.h"
#include "base/mem.h"
#include "io/git/repo.h"
#include "server/change/change.h"
#include "server/change/queue/queue.h"
#include "server/change/run/run.h"

int change_restore_freeze(struct server_core *core, struct err *e)
{
	CLEANUP_FREE char *why = repo_frozen(core->repo);

	return why ? store_set(core->store, "frozen", why, e) : 0;
}

void change_save_freeze(struct server_core *core)
{
	char **why = &changes_of(core)->unsaved_freeze;

	if (*why && !store_set(core->store, "frozen", *why, NULL))
		str_set(why, NULL);
}

/* Freeze all changes at once, and record that in both the store and the ops repo. */
static int freeze(struct server_core *core, const char *why, struct err *e)
{
	int rc = repo_set_frozen(core->repo, why, e);

	str_set(&changes_of(core)->unsaved_freeze, why);
	change_save_freeze(core);
	change_run_stop(core, why);
	if (rc && changes_of(core)->unsaved_freeze)
		return err_prefix(e, "changes are frozen, but do not stop the server before the "
				     "disk has room to save that");
	if (rc)
		err_prefix(e, "changes are frozen, but the freeze could not also be saved in the "
			      "ops repo");
	return rc;
}

static int unfreeze(struct server_core *core, struct err *e)
{
	if (repo_set_frozen(core->repo, NULL, e) || store_set(core->store, "frozen", NULL, e))
		return -1;
	str_set(&changes_of(core)->unsaved_freeze, NULL);
	return 0;
}

/* Freeze all changes, or with `off` end the freeze. Request: {reason?, off?}. */
int handle_freeze(struct req *r, struct err *e)
{
	struct server_core *core = r->core;
	const char *reason = doc_get_str(r->args, "reason", NULL);
	bool off = doc_get_bool(r->args, "off", false);
	CLEANUP_FREE char *text = off ? NULL
				      : xasprintf("%s stopped all changes%s%s", r->user,
						reason ? ": " : "", reason ? reason : "");
	CLEANUP(doc_freep) struct doc *detail = doc_new_map();

	doc_set_str(detail, "reason", reason);
	if (off ? unfreeze(core, e) : freeze(core, text, e))
		return -1;
	if (req_audit(r, off ? "unfrozen" : "frozen", NULL, doc_copy(detail), e) && off)
		return -1;
	queue_wake(core);
	req_answer(r, NULL);
	return 0;
}
