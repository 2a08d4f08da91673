#include "config.h"

#include "cli/setup/steps.h"

#include <grp.h>
#include <pwd.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "config/roles.h"
#include "base/buf.h"
#include "base/event/child.h"
#include "base/file.h"
#include "base/mem.h"
#include "client/client.h"
#include "config/gate/install.h"
#include "config/sudo/sudoers.h"
#include "model/finding/channel.h"
#include "cli/setup/accounts.h"
#include "cli/setup/backup.h"
#include "cli/setup/roles.h"
#include "cli/site/site.h"
#include "store/read.h"

#define SERVER_HOME "/var/lib/opsdeck"
#define ALL_REFS                                                                                   \
	"refs/heads/*:refs/heads/*", "refs/tags/*:refs/tags/*", "refs/opsdeck/*:refs/opsdeck/*"
#define TEXT_MAX ((size_t)1 << 20)

static struct setup_step *add_step(struct setup_steps *s)
{
	struct setup_step *step = ARR_ADD(s->v, s->n, s->cap);

	step->title = s->title;
	s->title = NULL;
	return step;
}

/* Add a setup command, given as a NULL-terminated list of arguments. */
static void __attribute__((sentinel)) add_command(struct setup_steps *s, ...)
{
	struct setup_step *step = add_step(s);
	const char *word;
	va_list ap;

	va_start(ap, s);
	while ((word = va_arg(ap, const char *)))
		strs_add(&step->argv, word);
	va_end(ap);
}

void setup_steps_finish(struct setup_steps *steps)
{
	for (size_t i = 0; i < steps->n; i++) {
		strs_finish(&steps->v[i].argv);
		free(steps->v[i].input);
	}
	free(steps->v);
	*steps = (struct setup_steps){0};
}

static bool is_owned(const struct stat *st, const char *owner, const char *group, mode_t mode)
{
	const struct passwd *pw = getpwnam(owner);
	const struct group *gr = getgrnam(group);

	return pw && gr && st->st_uid == pw->pw_uid && st->st_gid == gr->gr_gid &&
	       (st->st_mode & 07777) == mode;
}

static bool succeeds(const char *const *argv)
{
	CLEANUP(child_result_finish) struct child_result r = {0};

	if (child_run(&r, &(struct child_spec){.argv = argv}, NULL))
		return false;
	return !r.exit_status;
}

bool setup_has_systemd(void)
{
	return file_is_dir("/run/systemd/system"); /* the test that sd_booted(3) uses */
}

static bool setup_repo_ready(const char *repo)
{
	struct stat st;

	return !lstat(repo, &st) && S_ISDIR(st.st_mode) &&
	       is_owned(&st, SETUP_SERVER, SETUP_SERVER, 0700);
}

static void plan_directory(struct setup_steps *s, const char *path, const char *owner,
	const char *group, const char *mode)
{
	struct stat st;

	if (lstat(path, &st) || !S_ISDIR(st.st_mode) ||
		!is_owned(&st, owner, group, (mode_t)strtoul(mode, NULL, 8)))
		add_command(s, "install", "-d", "-o", owner, "-g", group, "-m", mode, path, NULL);
}

static bool has_text(const char *path, const char *text)
{
	CLEANUP(buf_finish) struct buf now = {.max = TEXT_MAX};

	return !file_read(&now, path, TEXT_MAX, NULL) && str_eq(buf_str(&now), text);
}

/* Plan to write a file unless its text, owner and mode are right. Return true if planned. */
static bool plan_file(struct setup_steps *s, const char *path, const char *owner, const char *mode,
	const char *text)
{
	struct stat st;

	if (!lstat(path, &st) && S_ISREG(st.st_mode) &&
		is_owned(&st, owner, owner, (mode_t)strtoul(mode, NULL, 8)) && has_text(path, text))
		return false;
	add_command(
		s, "install", "-o", owner, "-g", owner, "-m", mode, "-T", "/dev/stdin", path, NULL);
	s->v[s->n - 1].input = xstrdup(text);
	return true;
}

static bool has_sudoers(const char *path, const char *text)
{
	struct stat st;

	return !lstat(path, &st) && is_owned(&st, "root", "root", 0440) && has_text(path, text);
}

/* Write the sudoers file as PATH.new, which sudo ignores, and rename it once visudo accepts it. */
static void plan_sudoers(struct setup_steps *s, const char *path, const char *text)
{
	CLEANUP_FREE char *new = xasprintf("%s.new", path);

	if (!has_sudoers(path, text)) {
		plan_file(s, new, "root", "0440", text);
		add_command(s, "visudo", "-cqf", new, NULL);
		add_command(s, "mv", "-T", new, path, NULL);
	}
}

static bool has_list(const char *path, const char *installer)
{
	CLEANUP(buf_finish) struct buf text = {0}, quoted = {0};

	if (file_read(&text, path, BUF_MAX_DEFAULT, NULL) || !text.len)
		return false;
	shell_quote(&quoted, text.data);
	return strstr(installer, quoted.data);
}

void setup_steps_checks(struct setup_steps *out, const char *text, const char *installer)
{
	*out = (struct setup_steps){.title = "the gate, for the checks of this machine"};
	if (!has_sudoers(SUDOERS_FILE, text) || !has_list(GATE_LIST, installer) ||
		!has_list(GATE_ROOT_LIST, installer)) {
		add_command(out, "sh", NULL);
		out->v[out->n - 1].input = xstrdup(installer);
	}
}

static void plan_authorized_keys(struct setup_steps *s, const struct setup *w)
{
	const struct passwd *pw = getpwnam(SETUP_SERVER);
	CLEANUP_FREE char *dir = path_join(pw ? pw->pw_dir : SERVER_HOME, ".ssh");
	CLEANUP_FREE char *path = path_join(dir, "authorized_keys");
	CLEANUP_FREE char *text = setup_authorized_keys(&w->roles->file, &w->git);

	/* The mode is 2700, not 0700, because the directory inherits the setgid bit. */
	plan_directory(s, dir, SETUP_SERVER, SETUP_SERVER, "2700");
	plan_file(s, path, SETUP_SERVER, "0600", text);
}

/* ---- accounts ---- */

/* Plan to create an account. The password "*" matches nothing, but unlike "!" lets sshd accept keys
 * without PAM. For the choice of IDs, see host/logins.sh. */
static void plan_account(struct setup_steps *s, const char *name, const char *home)
{
	const struct passwd *pw = getpwnam(name);

	if (!pw)
		add_command(s, "useradd", "--system", "--user-group", "--no-create-home",
			"--home-dir", home, "--shell", "/bin/sh", "--password", "*",
			"-KSYS_UID_MIN=700", "-KSYS_UID_MAX=779", "-KSYS_GID_MIN=700",
			"-KSYS_GID_MAX=779", name, NULL);
	else if (str_ends(pw->pw_shell, "/nologin") || str_ends(pw->pw_shell, "/false"))
		add_command(s, "usermod", "--shell", "/bin/sh", name, NULL);
}

/* The group can read the store, so it has exactly the logins that have a role. */
static int plan_role_members(struct setup_steps *s, const struct setup *w, struct err *e)
{
	const struct strs *roles = w->roles->file.config.roles;
	const struct group *gr = getgrnam(SETUP_VIEWERS);
	CLEANUP(strs_finish) struct strs logins = {0}, members = {0};

	for (char **m = gr ? gr->gr_mem : NULL; m && *m; m++)
		strs_add(&members, *m);
	for (int role = 0; role < ROLE_COUNT; role++)
		for (size_t i = 0; i < roles[role].n; i++)
			role_logins(&logins, roles[role].v[i]);
	for (size_t i = 0; i < logins.n; i++) {
		const char *login = logins.v[i];

		if (!getpwnam(login) && strs_has(&roles[ROLE_AGENT], login))
			add_command(s, "useradd", "--create-home", "--user-group", "--shell",
				"/bin/bash", login, NULL);
		else if (!getpwnam(login))
			return err_set(e, ERR_MISSING, "there is no account %s here", login);
		if (!strs_has(&members, login))
			add_command(s, "gpasswd", "--add", login, SETUP_VIEWERS, NULL);
	}
	for (size_t i = 0; i < members.n; i++)
		if (!strs_has(&logins, members.v[i]))
			add_command(s, "gpasswd", "--delete", members.v[i], SETUP_VIEWERS, NULL);
	return 0;
}

static int plan_accounts(struct setup_steps *s, const struct setup *w, struct err *e)
{
	s->title = "the accounts of the server and its checks, and the group that may read";
	plan_account(s, SETUP_SERVER, SERVER_HOME);
	if (!getpwnam(GATE_CHECK_ACCOUNT)) {
		add_command(s, "useradd", "--system", "--user-group", "--create-home", "--home-dir",
			"/var/lib/" GATE_CHECK_ACCOUNT, "--shell", "/usr/sbin/nologin",
			"-KHOME_MODE=0700", "-KSYS_UID_MIN=65500", "-KSYS_UID_MAX=65530",
			"-KSYS_GID_MIN=65500", "-KSYS_GID_MAX=65530", GATE_CHECK_ACCOUNT, NULL);
		/* The check account inherits the groups of SETUP_READ, which used to run checks. */
		if (getpwnam(SETUP_READ))
			add_command(s, "sh", "-c",
				"usermod -G \"$(id -G \"$0\" | tr ' ' ,)\" \"$1\"", SETUP_READ,
				GATE_CHECK_ACCOUNT, NULL);
	}
	if (!getgrnam(SETUP_VIEWERS))
		add_command(s, "groupadd", "--system", SETUP_VIEWERS, NULL);
	return plan_role_members(s, w, e);
}

/* ---- the ops repo ---- */

/* The branch that is checked out in a repository, as a full name. Caller frees. */
static char *branch_of(const char *repo)
{
	CLEANUP_FREE char *git = path_join(repo, ".git"),
			  *head = path_join(file_is_dir(git) ? git : repo, "HEAD");
	CLEANUP(buf_finish) struct buf text = {.max = 1024};
	char *ref = NULL;

	if (!file_read(&text, head, 1024, NULL) && str_starts(buf_str(&text), "ref: refs/heads/"))
		ref = xstrndup(text.data + 5, strcspn(text.data + 5, "\n"));
	return ref ? ref : xstrdup("refs/heads/main");
}

/* Copy the commits as the old repo's owner, so that the repo's git config runs nothing as root. */
static void copy_commits(struct setup_steps *s, const char *from, const char *user, const char *to)
{
	CLEANUP_FREE char *branch = branch_of(from);
	CLEANUP(buf_finish) struct buf upload = {0};

	buf_adds(&upload, "runuser -u ");
	shell_quote(&upload, user);
	buf_adds(&upload, " -- git-upload-pack");

	add_command(s, "git", "-C", to, "fetch", "--quiet", "--upload-pack", buf_str(&upload), from,
		ALL_REFS, NULL);
	add_command(s, "git", "-C", to, "symbolic-ref", "HEAD", branch, NULL);
}

/* Restore the ops repo from a backup. Newer commits in the operator's clone need approval again. */
static void restore_commits(struct setup_steps *s, const struct setup *w, const char *to)
{
	CLEANUP_FREE char *bundle = path_join(w->backup, BACKUP_BUNDLE),
			  *branch = branch_of(w->backup);

	add_command(s, "git", "-C", to, "fetch", "--quiet", bundle, ALL_REFS, NULL);
	add_command(s, "git", "-C", to, "symbolic-ref", "HEAD", branch, NULL);
	if (w->old_repo)
		add_command(s, "sh", "-c",
			"git -C \"$0\" fetch -q --upload-pack \"runuser -u $1 -- git-upload-pack\" "
			"\"$2\" \"$3:$3\" || true",
			to, w->old_user, w->old_repo, branch, NULL);
}

/*
 * Plan to create the server's ops repo: as REPO.new, then renamed, so that a crash leaves no
 * partial repo. If others could write to the existing repo, keep only its commits, not its hooks
 * and settings.
 */
static void plan_repo(struct setup_steps *s, const struct setup *w)
{
	const char *path = w->roles->file.repo;
	CLEANUP_FREE char *new = xasprintf("%s.new", path), *old = xasprintf("%s.old", path);
	struct stat st;
	bool exists = !stat(path, &st);
	const struct passwd *pw = exists ? getpwuid(st.st_uid) : NULL;
	CLEANUP_FREE char *owner = pw ? xstrdup(pw->pw_name) : NULL;

	s->title =
		exists ? "a new ops repo with the same commits; add its remote again if it had one"
		       : "the ops repo, which only the server can write";
	if (!setup_repo_ready(path)) {
		if (exists && setup_has_systemd())
			add_command(s, "systemctl", "stop", SETUP_UNIT, NULL);
		if (file_exists(new))
			add_command(s, "rm", "-r", new, NULL);
		add_command(
			s, "git", "init", "--quiet", "--bare", "--initial-branch=main", new, NULL);
		add_command(
			s, "git", "-C", new, "config", "transfer.hideRefs", "refs/opsdeck", NULL);
		if (owner)
			copy_commits(s, path, owner, new);
		else if (w->backup)
			restore_commits(s, w, new);
		else if (w->old_repo)
			copy_commits(s, w->old_repo, w->old_user, new);
		else
			add_command(s, w->self, "init", new, NULL);
		if (w->old_remote)
			add_command(s, "git", "-C", new, "remote", "add", "--", "origin",
				w->old_remote, NULL);
		add_command(s, "chown", "-R", SETUP_SERVER ":" SETUP_SERVER, new, NULL);
		add_command(s, "chmod", "0700", new, NULL);
		if (exists)
			add_command(s, "mv", "-T", "--backup=numbered", path, old, NULL);
		add_command(s, "mv", "-T", new, path, NULL);
	}
}

/* Let the old repo's owner push with `git push bastion`. */
static void add_remote(struct setup_steps *s, const struct setup *w)
{
	CLEANUP_FREE char *url = xasprintf("file://%s", w->roles->file.repo);
	const char *const settings[][2] = {
		{"remote.bastion.url", url},
		{"remote.bastion.fetch", "+refs/heads/*:refs/remotes/bastion/*"},
		{"remote.bastion.uploadpack", "sudo -u " SETUP_SERVER " git-upload-pack"},
		{"remote.bastion.receivepack", "sudo -u " SETUP_SERVER " git-receive-pack"},
	};

	for (size_t i = 0; i < sizeof settings / sizeof *settings; i++)
		add_command(s, "runuser", "-u", w->old_user, "--", "git", "-C", w->old_repo,
			"config", settings[i][0], settings[i][1], NULL);
}

/* ---- the store ---- */

static bool takes_store(const struct setup *w)
{
	return w->old_state && store_exists(w->old_state) && !store_exists(w->roles->file.state);
}

/* Mark the old store as moved first, or an open cockpit would restart the stopped server. */
static void stop_old_server(struct setup_steps *s, const struct setup *w)
{
	CLEANUP_FREE char *mark = xasprintf(CLIENT_MOVED_FORMAT, w->old_state);

	add_command(s, "runuser", "-u", w->old_user, "--", "touch", mark, NULL);
	add_command(s, "runuser", "-u", w->old_user, "--", w->self, "server", "stop", "--state",
		w->old_state, NULL);
}

static void copy_state(struct setup_steps *s, const char *from, const char *state)
{
	CLEANUP_FREE char *new = xasprintf("%s.new", state), *sock = path_join(new, "sock");

	if (file_exists(new))
		add_command(s, "rm", "-r", new, NULL);
	add_command(s, "cp", "-a", from, new, NULL);
	add_command(s, "rm", "-f", sock, NULL);
	add_command(s, "chown", "-R", "-h", SETUP_SERVER ":" SETUP_VIEWERS, new, NULL);
	add_command(s, "chmod", "2750", new, NULL);
	add_command(s, "mv", "-T", "--backup=numbered", new, state, NULL);
}

static void plan_store_move(struct setup_steps *s, const struct setup *w)
{
	CLEANUP_FREE char *old = xasprintf("%s.old", w->old_state ? w->old_state : "");

	if (takes_store(w)) {
		copy_state(s, w->old_state, w->roles->file.state);
		add_command(s, "mv", "-T", "--backup=numbered", w->old_state, old, NULL);
	}
}

/* Plan to restore the state directory and the secrets from a backup. Existing secrets are kept. */
static void plan_restore(struct setup_steps *s, const struct setup *w)
{
	CLEANUP_FREE char *state = path_join(w->backup, "state");
	CLEANUP(strmap_finish) struct strmap files = {0};

	s->title = "the store and the secrets from the backup";
	copy_state(s, state, w->roles->file.state);
	backup_named_files(&files, &w->roles->file);
	strmap_set(&files, "etc/ssh_config", UNIT_SSH_CONFIG);
	for (size_t i = 0; i < files.keys.n; i++) {
		CLEANUP_FREE char *from = path_join(w->backup, files.keys.v[i]);

		if (file_exists(from) && !file_exists(files.values.v[i]))
			add_command(s, "install", "-D", "-o", SETUP_SERVER, "-g", SETUP_SERVER,
				"-m", "0600", "-T", from, files.values.v[i], NULL);
	}
}

/* ---- SSH keys ---- */

static void plan_ssh_key(struct setup_steps *s, const char *path, const char *login, bool renew)
{
	char host[65] = "";
	CLEANUP_FREE char *comment = NULL, *public = NULL;
	struct stat st;

	if (!path)
		return;
	gethostname(host, sizeof host - 1);
	comment = xasprintf("%s@%s", login, host);
	public = xasprintf("%s.pub", path);
	if (renew)
		add_command(s, "rm", "-f", path, public, NULL);
	if (renew || stat(path, &st)) {
		add_command(s, "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", comment, "-f",
			path, NULL);
		st = (struct stat){0};
	}
	if (!is_owned(&st, SETUP_SERVER, SETUP_SERVER, 0400)) {
		add_command(s, "chown", SETUP_SERVER ":" SETUP_SERVER, path, NULL);
		add_command(s, "chmod", "0400", path, NULL);
	}
}

/* ---- secrets of channels ---- */

/* Make the server own a secret file. Skip symbolic links, which could point to any file. */
static void plan_secret_owner(struct setup_steps *s, const char *path)
{
	struct stat st;

	if (!path || lstat(path, &st) || !S_ISREG(st.st_mode) ||
		is_owned(&st, SETUP_SERVER, SETUP_SERVER, 0600))
		return;
	add_command(s, "chown", "-h", SETUP_SERVER ":" SETUP_SERVER, path, NULL);
	add_command(s, "runuser", "-u", SETUP_SERVER, "--", "chmod", "0600", path, NULL);
}

/* Read the secrets as their old owner: root could leak any file that the old serve.yml names. */
static void copy_secrets(struct setup_steps *s, const struct setup *w)
{
	for (size_t i = 0; i < w->roles->secrets_to.n; i++) {
		const char *to = w->roles->secrets_to.v[i];

		if (str_eq(w->roles->secrets_from.v[i], to))
			continue;
		add_command(s, "install", "-o", SETUP_SERVER, "-g", SETUP_SERVER, "-m", "0600",
			"-T", "/dev/null", to, NULL);
		add_command(s, "sh", "-c", "runuser -u \"$0\" -- cat \"$1\" >\"$2\"", w->old_user,
			w->roles->secrets_from.v[i], to, NULL);
	}
}

/* ---- the unit ---- */

/* True if serve.yml was edited since the server started, judging by the socket's timestamp. */
static bool was_edited(const struct setup *w)
{
	struct stat config, sock;

	if (stat(w->serve_yml, &config) || stat(w->roles->file.socket, &sock))
		return false;
	if (config.st_ctim.tv_sec != sock.st_ctim.tv_sec)
		return config.st_ctim.tv_sec > sock.st_ctim.tv_sec;
	return config.st_ctim.tv_nsec > sock.st_ctim.tv_nsec;
}

/* Plan to enable and start the systemd unit, or to restart it if its settings have `changed`. */
static int plan_unit(struct setup_steps *s, bool changed, struct err *e)
{
	static const char *const known[] = {"/usr/bin/systemctl", "cat", SETUP_UNIT, NULL};
	static const char *const enabled[] = {"/usr/bin/systemctl", "is-enabled", SETUP_UNIT, NULL};
	static const char *const updated[] = {"/bin/sh", "-c",
		"test $(systemctl show -p NeedDaemonReload --value " SETUP_UNIT ") = yes", NULL};
	static const char *const active[] = {"/usr/bin/systemctl", "is-active", SETUP_UNIT, NULL};

	s->title = "the systemd unit, which starts at boot";
	if (!setup_has_systemd()) {
		plan_directory(s, "/run/opsdeck", SETUP_SERVER, SETUP_VIEWERS, "0755");
		return 0;
	}
	if (!succeeds(known))
		return err_set(e, ERR_MISSING,
			"systemd cannot find " SETUP_UNIT ": install it with `make install`");
	if (succeeds(updated)) {
		add_command(s, "systemctl", "daemon-reload", NULL);
		changed = true;
	}
	if (!succeeds(enabled))
		add_command(s, "systemctl", "enable", "--quiet", SETUP_UNIT, NULL);
	if (changed || !succeeds(active))
		add_command(s, "systemctl", "restart", SETUP_UNIT, NULL);
	return 0;
}

void setup_steps_site(struct setup_steps *out, const char *service)
{
	*out = (struct setup_steps){0};
	if (!service) {
		out->title =
			"stopping the publisher, and removing its account, settings and mirror";
		if (file_exists(SITE_SERVICE_FILE) || getpwnam(SETUP_SITE))
			add_command(out, "systemctl", "disable", "--quiet", "--now",
				SETUP_SITE_UNIT, NULL);
		if (getpwnam(SETUP_SITE))
			add_command(out, "userdel", SETUP_SITE, NULL);
		if (out->n)
			add_command(out, "rm", "-rf", SITE_MIRROR_DIR, SITE_STATUS_DIR,
				SITE_SERVICE_FILE, NULL);
		return;
	}
	out->title = "the publisher's account, and its settings in " SITE_SERVICE_FILE;
	plan_account(out, SETUP_SITE, SITE_MIRROR_DIR);
	if (plan_file(out, SITE_SERVICE_FILE, SETUP_SITE, "0600", service))
		out->v[out->n - 1].secret = true;
	out->title = "its systemd unit, which starts at boot";
	add_command(out, "systemctl", "stop", SETUP_SITE_UNIT, NULL);
	add_command(out, "rm", "-f", SITE_STATUS_FILE, NULL);
	add_command(out, "systemctl", "enable", "--quiet", "--now", SETUP_SITE_UNIT, NULL);
}

int setup_steps_find(struct setup_steps *out, const struct setup *s, struct err *e)
{
	const struct serve_file *f = &s->roles->file;
	CLEANUP_FREE char *text = NULL;
	bool changed;

	*out = (struct setup_steps){0};
	if (plan_accounts(out, s, e)) {
		setup_steps_finish(out);
		return -1;
	}
	out->title = "directories and SSH keys in /etc/opsdeck";
	plan_directory(out, "/etc/opsdeck", "root", "root", "0755");
	plan_directory(out, SERVER_HOME, SETUP_SERVER, SETUP_VIEWERS, "2750");
	plan_ssh_key(out, f->config.key[IDENTITY_READ], SETUP_READ, s->new_keys);
	plan_ssh_key(out, f->config.key[IDENTITY_APPLY], SETUP_APPLY, s->new_keys);
	if (s->old_remote || (f->config.deploy && !str_ends(f->config.deploy, ".pub") &&
				     !file_exists(f->config.deploy)))
		plan_ssh_key(out, f->config.deploy, SETUP_SERVER, false);
	for (size_t i = 0; i < f->config.channel_count; i++)
		plan_secret_owner(out, f->config.channels[i].secret);
	if (s->roles->new_secret && plan_file(out, f->config.channels->secret, SETUP_SERVER, "0600",
					    s->roles->new_secret))
		out->v[out->n - 1].secret = true;
	plan_secret_owner(out, f->config.heartbeat);
	copy_secrets(out, s);
	if (takes_store(s))
		stop_old_server(out, s);
	plan_repo(out, s);
	if (s->old_repo && !setup_repo_ready(f->repo))
		add_remote(out, s);
	plan_store_move(out, s);
	if (s->backup)
		plan_restore(out, s);
	out->title = "serve.yml and /etc/sudoers.d/opsdeck, which say who may do what";
	changed = plan_file(out, s->serve_yml, "root", "0644", s->roles->text) ||
		  !setup_repo_ready(f->repo) || was_edited(s);
	text = setup_sudoers(f, &s->git);
	changed |= plan_file(out, SETUP_SUDOERS_COPY, "root", "0644", text);
	plan_sudoers(out, SETUP_SUDOERS_FILE, text);
	plan_authorized_keys(out, s);
	if (!plan_unit(out, changed, e))
		return 0;
	setup_steps_finish(out);
	return -1;
}
