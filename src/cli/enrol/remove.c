#include "config.h"

#include <stdio.h>
#include <string.h>

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/mem.h"
#include "client/client.h"
#include "cli/repo/rename.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "cli/enrol/enrol.h"
#include "cli/enrol/own_sudo.h"
#include "cli/enrol/steps.h"
#include "config/fleet/fleet.h"
#include "config/runner/runner.h"
#include "config/gate/install.h"
#include "config/sudo/sudoers.h"

#define HISTORY_MAX 10000 /* maximum commits to search */
#define UNITS "/etc/systemd/system"

/* The files to uninstall. The sudoers file goes first, so that it never names a missing program. */
#define INSTALLED                                                                                  \
	SUDOERS_FILE " /var/lib/opsdeck-sudo " RUNNER_DIR " /var/lib/opsdeck-host " UNITS          \
		     "/opsdeck-boot.service " UNITS                                                \
		     "/multi-user.target.wants/opsdeck-boot.service"                               \
		     " /var/lib/opsdeck-backup-test /var/cache/opsdeck-backup-test"                \
		     " /run/opsdeck-listeners* /run/opsdeck-pvesh /run/opsdeck-reboot "            \
		     "/run/opsdeck-stale-lists /var/cache/opsdeck-lists"                           \
		     " /var/lib/opsdeck-coverage /var/lib/opsdeck-images /var/lib/opsdeck-drill"   \
		     " /etc/apt/apt.conf.d/51opsdeck-reverted /run/opsdeck-old-modules"            \
		     " /etc/apt/apt.conf.d/21opsdeck-refresh /var/lib/opsdeck-jobs " CRON_DROP_IN

static const char remove_script[] =
#include "host/remove.sh.inc"
	;

/* Load into en->work_text the newest version of fleet.yml that still lists the host. */
static int find_entry(struct enrol *en, const char *name, struct err *e)
{
	const struct clone *c = &en->clone;
	char seen[REPO_ID_HEX] = "", id[REPO_ID_HEX];
	struct repo_commit *log;
	bool found = false;
	size_t n;

	if (repo_log(c->repo, c->head.tip, HISTORY_MAX, &log, &n, e))
		return -1;
	for (size_t i = 0; i < n && !found; i++) {
		CLEANUP(fleet_freep) struct fleet *then = NULL;
		struct buf *text = &en->work_text;

		if (repo_blob(c->repo, log[i].id, "fleet.yml", id, NULL) || str_eq(id, seen))
			continue;
		memcpy(seen, id, sizeof id);
		buf_reset(text);
		found = !repo_read(c->repo, log[i].id, "fleet.yml", REPO_TEXT_MAX, text, NULL) &&
			!fleet_read(&then, buf_str(text), text->len, "fleet.yml", NULL) &&
			fleet_host(then, name);
	}
	repo_commits_free(log, n);
	return found ? 0 : err_set(e, ERR_MISSING, "fleet.yml has never had a host %.64s", name);
}

/*
 * Return another host of the fleet that is the same machine, as after a rename, or NULL. A former
 * name does not count if both names once appeared in the same fleet.yml.
 */
static const struct host *twin_of(const struct enrol *en, const struct host *h)
{
	const struct fleet *f = en->clone.accepted->fleet;

	for (const struct host *o = f->hosts; o && o < f->hosts + f->host_count; o++)
		if (!str_eq(o->name, h->name) && h->transport != TRANSPORT_REPLAY &&
			((strs_has(&o->formerly, h->name) && !fleet_host(en->fleet, o->name)) ||
				(o->transport == h->transport && o->port == h->port &&
					str_eq(host_key_name(o), host_key_name(h)))))
			return o;
	return NULL;
}

static bool needs_root(const struct enrol *en, const struct enrol_host *h)
{
	return enrol_gets_gate(en, h) && !gate_is_in_home(h->host);
}

static void describe_installed(struct buf *out, const struct enrol *en, const struct enrol_host *h)
{
	for (int id = 0; id < IDENTITY_COUNT; id++)
		if (enrol_is_own_account(h, h->host->user[id]))
			buf_addf(out, "  the account %s\n", h->host->user[id]);
	if (h->host->transport == TRANSPORT_SSH)
		buf_adds(out, "  any keys of the server in authorized_keys files\n");
	if (needs_root(en, h))
		buf_adds(out, "  " SUDOERS_FILE "\n"
			      "  the gate, with its accounts and their homes\n"
			      "  the runner, with its old copies of files and its named secrets\n");
	else if (enrol_gets_gate(en, h))
		buf_adds(out, "  the gate in " GATE_HOME_DIR "\n");
}

void enrol_define_uninstaller(struct buf *script, bool over_ssh)
{
	CLEANUP_FREE char *other_rules = sudoers_of_bastion(over_ssh, !over_ssh);

	shell_assign(script, "other_rules", other_rules);
	shell_assign(script, "paths", INSTALLED);
	shell_assign(script, "over_ssh", over_ssh ? "yes" : "");
	buf_addf(script, "uninstall() {\n%s}\n", remove_script);
}

/* Uninstall opsdeck from the host. Append a line to `left` for each thing that could not be
 * removed, and list in `kept` the user's data, which stays on purpose. */
static int run_uninstaller(struct buf *left, struct strs *kept, struct enrol *en,
	const struct enrol_host *h, struct err *e)
{
	CLEANUP(buf_finish) struct buf script = {0}, output = {0};
	CLEANUP(strs_finish) struct strs lines = {0}, nodes = {0}, others = {0};
	bool as_root = needs_root(en, h);

	enrol_root_nodes(&nodes, en, h, en->clone.accepted->fleet);
	for (size_t i = 0; i < nodes.n; i++)
		if (!str_eq(nodes.v[i], h->name))
			strs_add(&others, nodes.v[i]);
	enrol_define_logins(&script, en, h);
	enrol_assign_list(&script, "root_nodes", &others, " ");
	shell_assign(&script, "as_root", as_root ? "yes" : "");
	enrol_define_uninstaller(&script, h->machine);
	buf_adds(&script, "uninstall\n");
	if (own_sudo_run(&en->sudo, h->machine, h->name, buf_str(&script), as_root, &output, e))
		return -1;
	if (!strstr(buf_str(&output), "opsdeck:done\n"))
		return err_set(e, ERR_FAIL, "the uninstall script did not run to its end");
	enrol_take_lines(kept, &output, "opsdeck:kept ");
	enrol_take_lines(&lines, &output, "opsdeck:note ");
	for (size_t i = 0; i < lines.n; i++)
		buf_addf(left, "  %s\n", lines.v[i]);
	return 0;
}

/* Make the server forget the host key, because the address may be reused by another machine. */
static int forget_key(const struct enrol *en, const struct host *h, struct err *e)
{
	struct doc *args;

	if (h->transport != TRANSPORT_SSH)
		return 0;
	args = doc_new_map();
	doc_set_str(args, "name", host_key_name(h));
	doc_set_int(args, "port", h->port);
	doc_set_bool(args, "forget", true);
	return client_call(en->clone.client, REQUEST_KEYS, args, NULL, NULL, NULL, e);
}

static int uninstall_host(struct enrol *en, struct enrol_host *h, struct err *e)
{
	CLEANUP(buf_finish) struct buf left = {0};
	CLEANUP(strs_finish) struct strs kept = {0};

	if (h->error.code || run_uninstaller(&left, &kept, en, h, &h->error)) {
		describe_installed(&left, en, h);
		out_printf("%s could not be cleaned: %s\n", h->name, h->error.msg);
	}
	if (forget_key(en, h->host, e))
		return -1;
	if (kept.n)
		out_printf("This is kept on %s. Delete it when you no longer need it:\n", h->name);
	for (size_t i = 0; i < kept.n; i++)
		out_printf("  %s\n", kept.v[i]);
	if (!left.len) {
		out_printf("%s is removed, and nothing %sof opsdeck is left on it.\n", h->name,
			kept.n ? "else " : "");
		return 0;
	}
	out_printf("This is left on it:\n%s", left.data);
	fflush(stdout);
	return err_set(e, ERR_FAIL,
		"%s is no longer in the fleet, but opsdeck is not fully uninstalled from it: if "
		"the machine still exists, run `opsdeck host remove %s` again later",
		h->name, h->name);
}

static int confirm_removal(const struct enrol *en, const struct clone_commit *commit,
	const struct buf *text, struct err *e)
{
	CLEANUP(buf_finish) struct buf diff = {0};

	clone_diff(&diff, &en->clone, &commit->files);
	return console_agree(buf_str(text), buf_str(&diff), en->options->hosts[0], "remove it",
		en->options->assume_yes, e);
}

/* Commit the removal first, so that the server stops logging in before its accounts are deleted. */
static int remove_machine(
	struct enrol *en, const struct clone_commit *commit, struct buf *text, struct err *e)
{
	struct enrol_host *h;

	if (enrol_choose(en, e) || enrol_log_in(en, e))
		return -1;
	h = en->hosts[0];
	if (h->error.code)
		buf_addf(text, "\nYou cannot log in to %s: %s\nSo this stays on it:\n", h->name,
			h->error.msg);
	else
		buf_addf(text, "\nThis is taken off %s:\n", h->name);
	describe_installed(text, en, h);
	if (confirm_removal(en, commit, text, e) ||
		(commit->title && clone_commit(&en->clone, commit, e)))
		return -1;
	return uninstall_host(en, h, e);
}

int enrol_remove(struct client *client, const struct enrol_options *options, const char *reason,
	struct err *e)
{
	const char *name = options->hosts[0];
	CLEANUP(enrol_finish) struct enrol en = {0};
	CLEANUP(clone_commit_finish) struct clone_commit commit = {0};
	CLEANUP(buf_finish) struct buf text = {0}, note = {0};
	CLEANUP_FREE char *files = NULL;
	const struct host *h, *twin;

	if (enrol_init(&en, client, options, e) || find_entry(&en, name, e) ||
		enrol_make_fleet(&en, e))
		return -1;
	h = fleet_host(en.fleet, name);
	twin = twin_of(&en, h);
	if (fleet_host(en.clone.accepted->fleet, name)) {
		CLEANUP(doc_freep) struct doc *params = json_parse(h->params);

		if (clone_plan_removal(&commit, &note, &en.clone, name, e) ||
			enrol_check_settled(options, name, true, e))
			return -1;
		commit.reason = xstrdup(reason ? reason : "Written by `opsdeck host remove`.");
		files = strs_join(&commit.files.keys, ", ");
		buf_addf(&text,
			"%s is taken out of the fleet, which changes %s.\nIts references, its "
			"boundary and its metrics are "
			"removed too.\n%s",
			name, files, buf_str(&note));
		if (doc_get(params, "restic_repos") || doc_get(params, "borg_repos"))
			buf_adds(&text, "Its backups stay, but opsdeck can then recover nothing "
					"from them.\n");
		if (h->hop_count)
			buf_adds(&text, "Afterwards, enrol its jump host again to remove the "
					"forwarding permission.\n");
	}
	if (!twin && h->transport != TRANSPORT_REPLAY && !h->not_enrolled)
		return remove_machine(&en, &commit, &text, e);
	if (!commit.title)
		return err_set(e, ERR_CONFLICT, "%s is not in fleet.yml%s%s", name,
			twin ? ", and its machine is now " : "", twin ? twin->name : "");
	if (twin)
		buf_addf(&text, "Nothing is taken off the machine, because it is also %s.\n",
			twin->name);
	if (confirm_removal(&en, &commit, &text, e) || clone_commit(&en.clone, &commit, e))
		return -1;
	out_printf("%s is removed.\n", name);
	return 0;
}
