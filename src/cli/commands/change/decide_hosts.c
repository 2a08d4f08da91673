/* The decision to bring the hosts up to date, as after an upgrade of opsdeck. */
#include "config.h"

#include "base/codec/doc.h"
#include "base/mem.h"
#include "cli/commands/change/decide.h"
#include "cli/console/out.h"
#include "cli/enrol/enrol.h"
#include "client/client.h"
#include "model/snapshot.h"

int hosts_review(struct cmd *c, struct err *e)
{
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;
	CLEANUP(client_closep) struct client *client = NULL;
	CLEANUP(strs_finish) struct strs hosts = {0};
	CLEANUP(doc_freep) struct doc *report = NULL;
	CLEANUP_FREE char *worktree = paths_worktree(&c->paths);

	if (cmd_json(c))
		return err_set(e, ERR_INPUT, "for JSON, run `opsdeck host enrol --all --json`");
	if (cmd_snapshot(c, &s, e))
		return -1;
	snapshot_outdated_hosts(&hosts, s);
	if (!hosts.n) {
		out_printf("The last sweep found no host whose enrolment is out of date.\n");
		return 0;
	}
	if (cmd_connect(c, &client, e))
		return -1;
	return enrol_run(&report, client,
		&(struct enrol_options){.hosts = hosts.v,
			.host_count = hosts.n,
			.keep_sudo = true,
			.worktree = worktree,
			.state = c->paths.state,
			.system = c->paths.system},
		e);
}
