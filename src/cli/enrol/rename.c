#include "config.h"

#include "base/mem.h"
#include "cli/repo/rename.h"
#include "cli/console/out.h"
#include "cli/enrol/enrol.h"
#include "cli/enrol/steps.h"

/* Commit a host's new name. Set *again if enrolment must update the files on the host. */
static int commit_rename(bool *again, struct client *client, const struct enrol_options *o,
	const char *to, const char *reason, struct err *e)
{
	CLEANUP(clone_finish) struct clone c = {0};
	CLEANUP(clone_commit_finish) struct clone_commit commit = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	const char *from = o->hosts[0];
	const struct host *h;

	if (clone_open(&c, client, o->worktree, o->system, e) ||
		clone_plan_rename(&commit, &c, from, to, e) ||
		enrol_check_settled(o, from, false, e))
		return -1;
	h = fleet_host(c.accepted->fleet, from);
	*again = h->transport != TRANSPORT_REPLAY && h->has_found;
	commit.reason = xstrdup(reason ? reason : "Written by `opsdeck host rename`.");
	clone_diff(&text, &c, &commit.files);
	buf_addf(&text,
		"\nThe references, the boundary and the history of %s become those of %s.\n", from,
		to);
	if (*again)
		buf_adds(&text, "Then it is enrolled again, so that it knows its new name.\n");
	if (clone_confirm(&text, "Type yes to rename it:", "yes", o->assume_yes, e) ||
		clone_commit(&c, &commit, e))
		return -1;
	out_printf("%s is now %s.\n", from, to);
	if (!*again && h->boundary && h->transport == TRANSPORT_SSH)
		out_printf("Before it can be changed, run `opsdeck host enrol %s`.\n", to);
	return 0;
}

int enrol_rename(struct client *client, const struct enrol_options *options, const char *to,
	const char *reason, struct err *e)
{
	CLEANUP_FREE char *name = xstrdup(to);
	CLEANUP(doc_freep) struct doc *report = NULL;
	struct enrol_options then = *options;
	bool again;

	if (commit_rename(&again, client, options, to, reason, e))
		return -1;
	then.hosts = &name;
	then.keep_sudo = true;
	return again ? enrol_run(&report, client, &then, e) : 0;
}
