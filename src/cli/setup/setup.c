#include "config.h"

#include "cli/setup/setup.h"

#include <errno.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "config/roles.h"
#include "base/buf.h"
#include "base/event/child.h"
#include "base/event/sock.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "cli/console/tool.h"
#include "model/snapshot.h"
#include "cli/setup/accounts.h"
#include "cli/setup/backup.h"
#include "cli/setup/channel.h"
#include "cli/setup/roles.h"
#include "cli/setup/run.h"
#include "cli/setup/steps.h"
#include "store/changes/audit.h"
#include "store/read.h"

#define START_POLLS 400 /* number of polls (20 s in all) while the server starts */
#define START_POLL_MS 50

static int read_roles(
	const struct setup_options *o, struct setup_roles *out, const char *path, struct err *e)
{
	struct strs add[ROLE_COUNT] = {0};
	int rc;

	for (int i = 0; i < ROLE_COUNT; i++)
		if (o->names[i])
			strs_split(&add[i], o->names[i], ',');
	rc = setup_roles_read(out, path, add, getenv("SUDO_USER"), e);
	for (int i = 0; i < ROLE_COUNT; i++)
		strs_finish(&add[i]);
	return rc;
}

/* The ops repo that has been used on demand so far. Members are owned, and may be NULL. */
struct old {
	char *repo, *state, *user, *remote;
};

static void old_finish(struct old *o)
{
	free(o->repo);
	free(o->state);
	free(o->user);
	free(o->remote);
}

static bool is_operator(const struct setup_roles *roles, const char *login)
{
	const struct strs *names = &roles->file.config.roles[ROLE_OPERATOR];
	CLEANUP(strs_finish) struct strs logins = {0};

	for (size_t i = 0; i < names->n; i++)
		role_logins(&logins, names->v[i]);
	return str_eq(login, "root") || strs_has(&logins, login);
}

/* Find the ops repo to take over. The server will trust the repo, so an operator must own it. */
static int find_old_repo(const struct setup_options *o, const struct setup_roles *roles,
	struct old *out, struct err *e)
{
	const struct passwd *pw;
	struct stat st;

	if (!o->old_repo)
		return 0;
	out->repo = realpath(o->old_repo, NULL);
	if (!out->repo)
		return err_sys(e, errno, "%s", o->old_repo);
	if (stat(out->repo, &st))
		return err_sys(e, errno, "%s", out->repo);
	pw = getpwuid(st.st_uid);
	if (!pw)
		return err_set(e, ERR_INPUT, "the owner of %s has no account here", out->repo);
	out->user = xstrdup(pw->pw_name);
	out->state = o->old_state ? realpath(o->old_state, NULL)
				  : o->default_state(pw->pw_dir, out->repo);
	if (!out->state)
		return err_sys(e, errno, "%s", o->old_state);
	if (!is_operator(roles, out->user))
		return err_set(e, ERR_REFUSED,
			"%s belongs to %s, who is not an operator: run this in another directory",
			out->repo, out->user);
	return 0;
}

/*
 * Run a script with one argument as the owner of the old repo. Returns the script's output (caller
 * frees), or NULL.
 */
static char *run_as_owner(const struct old *o, const char *script, const char *arg, struct err *e)
{
	const char *const argv[] = {"/usr/bin/env", "runuser", "-u", o->user, "--", "sh", "-ec",
		script, "sh", arg, NULL};
	struct child_result r;
	char *out = NULL;

	if (child_run(&r, &(struct child_spec){.argv = argv, .dir = "/"}, e))
		return NULL;
	if (r.exit_status)
		err_set(e, ERR_FAIL, "cannot read %s as %s: %.*s", arg, o->user,
			(int)strcspn(buf_str(&r.err), "\n"), buf_str(&r.err));
	else
		out = xstrdup(buf_str(&r.out));
	child_result_finish(&r);
	return out;
}

/* Find the URL of the old repo's git remote. Ignore a remote that is the server's own ops repo. */
static int find_remote(struct old *o, const char *own, struct err *e)
{
	static const char script[] =
#include "cli/setup/find_remote.sh.inc"
		;
	CLEANUP_FREE char *url = run_as_owner(o, script, o->repo, e);

	if (!url)
		return -1;
	url[strcspn(url, "\n")] = '\0';
	if (*url && !str_eq(url + (str_starts(url, "file://") ? strlen("file://") : 0), own))
		o->remote =
			*url == '/' || strchr(url, ':') ? xstrdup(url) : path_join(o->repo, url);
	return 0;
}

/* Import the on-demand server's settings, but only until the new server has its own store. */
static int take_over(struct setup_roles *roles, struct old *o, struct err *e)
{
	CLEANUP_FREE char *path = NULL, *text = NULL;

	if (!o->repo || store_exists(roles->file.state))
		return 0;
	if (find_remote(o, roles->file.repo, e))
		return -1;
	path = path_join(o->state, "serve.yml");
	text = run_as_owner(o, "test ! -e \"$1\" || cat \"$1\"", path, e);
	if (!text || setup_roles_take_over(roles, text, path, o->remote, e))
		return -1;
	for (size_t i = 0; i < roles->left_out.n; i++)
		out_printf("! `%s` in %s is not copied to the new serve.yml\n",
			roles->left_out.v[i], path);
	return 0;
}

/* Prepare to restore a backup. Refuse if the server has a store, which would be newer. */
static int find_backup(
	const char *backup, const struct setup_roles *roles, struct old *o, struct err *e)
{
	const char *state = roles->file.state;
	CLEANUP_FREE char *mark = path_join(state, STATE_BACKUP_MARK),
			  *path = path_join(backup, "remote");
	CLEANUP(buf_finish) struct buf url = {0};

	if (store_exists(state) && !file_exists(mark))
		return err_set(e, ERR_CONFLICT,
			"this server has a store (the server's database) already: to replace it, "
			"run `systemctl stop opsdeck; mv %s %s.old` first",
			state, state);
	str_set(&o->state, NULL);
	if (!file_read(&url, path, BUF_MAX_DEFAULT, NULL) && url.len > 1)
		o->remote = xstrndup(url.data, strcspn(url.data, "\n"));
	return 0;
}

/* Replace only keys in /etc/opsdeck: a key elsewhere may have other uses. */
static int check_renewable(const struct setup_roles *roles, struct err *e)
{
	for (int i = 0; i < IDENTITY_COUNT; i++) {
		const char *key = roles->file.config.key[i];

		if (!key || !str_starts(key, "/etc/opsdeck/") || str_ends(key, ".pub"))
			return err_set(e, ERR_INPUT,
				"the %s key is not a file in /etc/opsdeck: replace it yourself, "
				"and "
				"run `opsdeck host enrol --all`",
				identity_name((enum identity)i));
	}
	return 0;
}

/* Replace only a single channel: of several, the others may still be wanted. */
static int check_new_channel(const struct setup_roles *roles, const char *serve_yml, struct err *e)
{
	size_t channels = roles->file.config.channel_count;

	if (channels > 1)
		return err_set(e, ERR_INPUT,
			"there are %zu channels: edit them in %s, and run `sudo opsdeck setup`",
			channels, serve_yml);
	if (!console_is_terminal())
		return err_set(e, ERR_INPUT, "--new-channel asks a question: run it on a terminal");
	return 0;
}

/* Wait for the server's socket: systemctl returns before the server has read the ops repo. */
static int wait_for_server(const char *socket, struct err *e)
{
	const struct timespec nap = {.tv_nsec = START_POLL_MS * 1000000L};
	int fd;

	for (int i = 0; i < START_POLLS; i++) {
		if (!sock_connect(&fd, socket, e)) {
			close(fd);
			return 0;
		}
		nanosleep(&nap, NULL);
	}
	return err_prefix(e, "the server does not start; see `journalctl -u " SETUP_UNIT "`");
}

static int offer_steps(const struct setup_options *o, const struct setup *s,
	const struct setup_steps *steps, struct err *e)
{
	static const char *const may[ROLE_COUNT] = {[ROLE_OPERATOR] = "approve changes",
		[ROLE_AGENT] = "read and propose",
		[ROLE_VIEWER] = "read"};
	CLEANUP(buf_finish) struct buf roles = {0};

	for (int role = ROLE_COUNT; role--;) {
		CLEANUP_FREE char *names = strs_join(&s->roles->file.config.roles[role], ", ");

		if (*names)
			buf_addf(&roles, "%s may %s.\n", names, may[role]);
	}
	return setup_steps_offer(steps, buf_str(&roles), o->assume_yes, e);
}

/* Send a test message. This runs as an operator, because root may have no role. */
static bool channel_works(const struct setup *s)
{
	const struct strs *names = &s->roles->file.config.roles[ROLE_OPERATOR];
	CLEANUP(strs_finish) struct strs logins = {0}, argv = {0};

	for (size_t i = 0; i < names->n; i++)
		role_logins(&logins, names->v[i]);
	if (!logins.n)
		return true;
	strs_split(&argv, "/usr/bin/env -C / runuser -u", ' ');
	strs_add(&argv, logins.v[0]);
	strs_add(&argv, "--");
	strs_add(&argv, s->self);
	strs_split(&argv, "doctor --channel --config", ' ');
	strs_add(&argv, s->serve_yml);
	out_printf("Sending a test message ...\n");
	fflush(stdout);
	return !child_foreground((const char *const *)argv.v, NULL);
}

/* Ask for notification channels until a test succeeds. `base` is serve.yml as it was. */
static int test_channel(
	const struct setup *s, struct setup_roles *roles, const char *base, struct err *e)
{
	const struct setup again = {
		.roles = roles, .serve_yml = s->serve_yml, .self = s->self, .git = s->git};
	bool wanted = true;

	/* If the operator gives up, go back, so that nobody relies on a broken channel. */
	while (wanted && !channel_works(s)) {
		CLEANUP(setup_steps_finish) struct setup_steps steps = {0};

		wanted = setup_channel_ask(roles, base);
		if (!wanted && setup_channel_restore(roles, base, e))
			return -1;
		if (setup_steps_find(&steps, &again, e) || setup_steps_run(&steps, e) ||
			wait_for_server(roles->file.socket, e))
			return -1;
	}
	return 0;
}

/* ---- the checks of this machine ---- */

/* The host in the fleet that is this machine. NULL if none. Caller frees. */
static char *this_host(const char *state)
{
	CLEANUP(reader_closep) struct reader *reader = NULL;
	CLEANUP(snapshot_freep) struct snapshot *snap = NULL;

	if (reader_open(&reader, state, NULL) || reader_snapshot(reader, &snap, NULL))
		return NULL;
	for (size_t i = 0; i < snap->host_count; i++)
		if (str_eq(snap->hosts[i].transport, "local"))
			return xstrdup(snap->hosts[i].name);
	return NULL;
}

/* Run `opsdeck host sudoers` as the server; `option` may be NULL. Caller finishes `r`. */
static int get_sudoers(struct child_result *r, const struct setup *s, const char *host,
	const char *option, struct err *e)
{
	const char *const argv[] = {"/usr/bin/env", "runuser", "-u", SETUP_SERVER, "--", s->self,
		"host", "sudoers", host, "--config", s->serve_yml, option, NULL};

	if (child_run(r, &(struct child_spec){.argv = argv, .dir = "/"}, e))
		return -1;
	if (r->exit_status)
		return err_set(e, ERR_FAIL,
			"cannot make a sudoers file for the checks of %s: %.400s", host,
			buf_str(&r->err));
	return 0;
}

/* Install the gate for this machine's checks. The server must be running to supply the fleet. */
static int allow_checks(
	const struct setup_options *o, const struct setup *s, size_t *changes, struct err *e)
{
	CLEANUP_FREE char *host = this_host(s->roles->file.state);
	CLEANUP(child_result_finish) struct child_result text = {0}, script = {0};
	CLEANUP(setup_steps_finish) struct setup_steps steps = {0};

	if (host && get_sudoers(&text, s, host, NULL, e))
		return -1;
	if (!text.out.len)
		return 0;
	if (get_sudoers(&script, s, host, "--script", e))
		return -1;
	setup_steps_checks(&steps, buf_str(&text.out), buf_str(&script.out));
	*changes += steps.n;
	return offer_steps(o, s, &steps, e);
}

#define UPLOAD "'sudo -u " SETUP_SERVER " git-upload-pack'"
#define RECEIVE "'sudo -u " SETUP_SERVER " git-receive-pack'"

/* Print how to clone the server's ops repo, unless the operator already has a clone. */
static void print_clone_command(const struct setup *s)
{
	if (s->old_repo)
		return;
	out_printf("To clone the server's ops repo:\n"
		   "  git clone -u " UPLOAD " -c remote.origin.uploadpack=" UPLOAD " \\\n"
		   "    -c remote.origin.receivepack=" RECEIVE " file://%s\n",
		s->roles->file.repo);
}

/* Advise testing the channels and the remote, which now use the server's account. */
static void print_tests(const struct setup *s, bool tested)
{
	const struct server_config *config = &s->roles->file.config;

	if (!config->channel_count)
		out_printf("! Problems will not be reported: run setup again to give a channel.\n");
	else if (!tested)
		out_printf("To try the channels under the server's account: opsdeck doctor\n");
	if (config->channel_count == 1)
		out_printf("If no message arrives: sudo opsdeck setup --new-channel\n");
	if (!s->old_remote)
		return;
	out_printf("The account " SETUP_SERVER " now pushes to %s, and needs write access.\n",
		s->old_remote);
	if (config->deploy)
		out_printf("For SSH, add the key %s.pub there, and confirm the host key:\n"
			   "  sudo -u " SETUP_SERVER
			   " git -C %s -c core.sshCommand='ssh -i %s' fetch\n",
			config->deploy, s->roles->file.repo, config->deploy);
}

static void print_data_loss(const struct setup *s)
{
	CLEANUP(reader_closep) struct reader *reader = NULL;
	CLEANUP_FREE char *text = NULL;
	struct audit_row *row;
	size_t n;

	if (reader_open(&reader, s->roles->file.state, NULL) ||
		reader_audit_restart(reader, &row, &n, NULL))
		return;
	text = n ? audit_restart_text(row) : NULL;
	audit_rows_free(row, n);
	if (!text)
		return;
	out_printf("\nThis ops repo had a server before, but %s.\n", text);
	if (!s->backup)
		out_printf("Git does not have the channels and roles of serve.yml either: set them "
			   "again.\n");
	out_printf("Enrolment removes the old server's keys from the hosts.\n");
}

static void print_next_steps(const struct setup *s)
{
	out_printf(
		"\nYour hosts are not watched until they have the server's keys. Run this in %s:\n"
		"  opsdeck host enrol --all\n",
		s->old_repo ? s->old_repo : "your clone");
}

/*
 * Run the setup. If the operator just entered a channel, `base` is serve.yml without that channel;
 * else NULL. If an earlier server's data is imported, enrolment installs sudoers for local checks
 * later.
 */
static int set_up(const struct setup_options *o, const struct setup *s, struct setup_roles *roles,
	const char *base, struct err *e)
{
	bool takes_over = s->backup || (s->old_repo && !store_exists(s->roles->file.state));
	bool had_store = s->old_state && store_exists(s->old_state);
	CLEANUP(setup_steps_finish) struct setup_steps steps = {0};
	size_t changes;

	if (!s->git.receive || !s->git.upload)
		return err_set(e, ERR_MISSING, "git is not installed");
	if (setup_steps_find(&steps, s, e))
		return -1;
	if (takes_over && had_store)
		out_printf("! The server gets its own SSH keys, so all hosts must be enrolled "
			   "again.\n");
	changes = steps.n;
	if (offer_steps(o, s, &steps, e))
		return -1;
	if (!setup_has_systemd())
		out_printf(
			"systemd does not run here; start the server with: runuser -u " SETUP_SERVER
			" -g " SETUP_VIEWERS " -- %s server run --config %s\n",
			s->self, s->serve_yml);
	else if (wait_for_server(s->roles->file.socket, e) ||
		 (base && test_channel(s, roles, base, e)) ||
		 (!takes_over && allow_checks(o, s, &changes, e)))
		return -1;
	out_printf("%s server is set up.\n", changes ? "The" : "Nothing to do: the");
	print_clone_command(s);
	print_tests(s, base);
	if (takes_over && !had_store)
		print_data_loss(s);
	if (takes_over)
		print_next_steps(s);
	else if (s->new_keys)
		out_printf("\nThe hosts still trust the old keys, and not the new ones. Run this "
			   "now, in "
			   "your clone:\n  opsdeck host enrol --all\n"
			   "That ends no open session of root. If a key was stolen, reboot the "
			   "hosts where the server logs in as root.\n");
	return 0;
}

int setup_run(const struct setup_options *o, struct err *e)
{
	const char *serve_yml = o->serve_yml ? o->serve_yml : SERVE_FILE_SYSTEM;
	CLEANUP_FREE char *receive = tool_find("git-receive-pack");
	CLEANUP_FREE char *upload = tool_find("git-upload-pack");
	CLEANUP(setup_roles_finish) struct setup_roles roles = {0};
	CLEANUP(old_finish) struct old old = {0};
	CLEANUP_FREE char *saved = o->backup ? path_join(o->backup, BACKUP_UNIT_SETTINGS) : NULL;
	CLEANUP_FREE char *base = NULL;
	struct setup s;

	if (geteuid())
		return err_set(e, ERR_REFUSED, "setup makes accounts: run `sudo opsdeck setup`");
	if (read_roles(o, &roles, saved ? saved : serve_yml, e) ||
		find_old_repo(o, &roles, &old, e) ||
		(saved ? find_backup(o->backup, &roles, &old, e) : take_over(&roles, &old, e)) ||
		(o->new_keys && check_renewable(&roles, e)) ||
		(o->new_channel && check_new_channel(&roles, serve_yml, e)))
		return -1;
	/* A person who has forgotten `cd` would get a second repo without their hosts. */
	if (!old.repo && !saved && !file_exists(roles.file.repo) && !o->assume_yes &&
		console_is_terminal())
		return err_set(e, ERR_INPUT,
			"run this in your ops repo, such as ~/ops; `opsdeck init ~/ops` makes one");
	s = (struct setup){.roles = &roles,
		.serve_yml = serve_yml,
		.self = o->self,
		.git = {.receive = receive, .upload = upload},
		.old_repo = old.repo,
		.old_state = old.state,
		.old_user = old.user,
		.old_remote = old.remote,
		.backup = o->backup,
		.new_keys = o->new_keys};
	if (o->new_channel ||
		(!roles.file.config.channel_count && !o->assume_yes && console_is_terminal())) {
		base = xstrdup(roles.text);
		setup_channel_save(&roles);
		if (!setup_channel_ask(&roles, base))
			str_set(&base, NULL);
	}
	return set_up(o, &s, &roles, base, e);
}
