#include "config.h"

#include "cli/setup/retire.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/event/child.h"
#include "base/file.h"
#include "base/mem.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "cli/enrol/enrol.h"
#include "cli/setup/backup.h"
#include "config/runner/runner.h"
#include "model/snapshot.h"
#include "server/state/serve_file.h"
#include "store/read.h"

static const char functions[] =
#include "host/drop_root.sh.inc"
#include "host/logins.sh.inc"
#include "cli/setup/retire.sh.inc"
	;

/* Call a function of retire.sh, and print its output. */
static int run_script(const struct serve_file *f, const char *function, struct err *e)
{
	CLEANUP(buf_finish) struct buf script = {0};
	CLEANUP(strmap_finish) struct strmap named = {0};
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP(child_result_finish) struct child_result r = {0};

	shell_assign(&script, "lib", RUNNER_DIR);
	shell_assign(&script, "repo", f->repo);
	shell_assign(&script, "state", f->state);
	enrol_define_uninstaller(&script, false);
	buf_addf(&script, "%s%s \"$@\" </dev/null\n", functions, function);
	strs_split(&argv, "/bin/sh -s --", ' ');
	backup_named_files(&named, f);
	strs_copy(&argv, &named.values);
	for (int id = 0; id < IDENTITY_COUNT; id++)
		if (f->config.key[id])
			strs_add(&argv, f->config.key[id]);
	if (f->config.deploy)
		strs_add(&argv, f->config.deploy);
	if (child_run(&r,
		    &(struct child_spec){.argv = (const char *const *)argv.v,
			    .input = script.data,
			    .input_len = script.len},
		    e))
		return -1;
	out_printf("%s", buf_str(&r.out));
	if (r.exit_status)
		return err_set(e, ERR_FAIL, "%.*s; run this again when that is fixed",
			(int)strcspn(buf_str(&r.err), "\n"), buf_str(&r.err));
	return 0;
}

/* Warn of the other machines that may still be enrolled. Return true if there are any. */
static bool warn_of_hosts(const char *state)
{
	CLEANUP(reader_closep) struct reader *reader = NULL;
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;
	CLEANUP(buf_finish) struct buf names = {0};
	struct err why;

	if (reader_open(&reader, state, &why) || reader_snapshot(reader, &s, &why))
		buf_addf(&names, " unknown (%s)", why.msg);
	for (size_t i = 0; s && i < s->host_count; i++)
		if (str_eq(s->hosts[i].transport, "ssh") && s->hosts[i].finding_count)
			buf_addf(&names, " %s", s->hosts[i].name);
	if (names.len)
		out_printf("! These hosts are still enrolled:%s\n"
			   "  opsdeck's accounts and scripts would stay on them. Unless another\n"
			   "  bastion takes them over, first run `opsdeck host remove HOST`.\n",
			names.data);
	return names.len;
}

/* Refuse while a change has started, and is not both finished and recorded in git. An unreadable
 * store passes, because warn_of_hosts reports it. */
static int check_settled(const char *state, struct err *e)
{
	CLEANUP(reader_closep) struct reader *reader = NULL;
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;
	struct err why;

	if (reader_open(&reader, state, &why) || reader_snapshot(reader, &s, &why))
		return 0;
	for (size_t i = 0; i < s->proposal_count; i++) {
		const struct snap_proposal *p = &s->proposals[i];
		bool has_started = !proposal_may_move(p->state, PROPOSAL_REJECTED);

		if (p->unrecorded || (has_started && !proposal_state_is_final(p->state)))
			return err_set(e, ERR_CONFLICT,
				"proposal %s is %s: finish it first; see `opsdeck proposal show "
				"%s`. "
				"If the server has stopped, `sudo opsdeck setup` starts it again",
				p->id, proposal_status(p), p->id);
	}
	return 0;
}

static int confirm(bool has_hosts, bool assume_yes, struct err *e)
{
	if (!has_hosts)
		return assume_yes ? 0
				  : console_confirm("Type yes to retire the bastion:",
					    "nothing was changed", e);
	if (assume_yes || !console_is_terminal())
		return err_set(e, ERR_REFUSED,
			"remove the hosts first; to leave them as they are, run this on a "
			"terminal and without --yes");
	if (!console_ask_word("Type abandon to retire the bastion anyway:", "abandon"))
		return err_set(e, ERR_REFUSED, "nothing was changed");
	return 0;
}

int setup_retire(bool assume_yes, struct err *e)
{
	CLEANUP(serve_file_finish) struct serve_file f = {0};

	if (geteuid())
		return err_set(
			e, ERR_REFUSED, "this needs root: run `sudo opsdeck setup --retire`");
	if (!file_exists(SERVE_FILE_SYSTEM))
		return err_set(
			e, ERR_MISSING, "this is no bastion: there is no " SERVE_FILE_SYSTEM);
	if (serve_file_load(&f, SERVE_FILE_SYSTEM, e))
		return -1;
	if (!f.repo || !f.state)
		return err_set(e, ERR_INPUT, "add `repo` and `state` to " SERVE_FILE_SYSTEM);
	if (check_settled(f.state, e) || run_script(&f, "describe", e) ||
		confirm(warn_of_hosts(f.state), assume_yes, e))
		return -1;
	out_printf("Stopping the server, which first finishes any running change ...\n");
	fflush(stdout);
	if (run_script(&f, "stop_server", e) || check_settled(f.state, e))
		return -1;
	return run_script(&f, "retire", e);
}
