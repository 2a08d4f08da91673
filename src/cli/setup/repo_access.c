#include "config.h"

#include "cli/setup/repo_access.h"

#include <pwd.h>
#include <grp.h>
#include <string.h>

#include "config/roles.h"
#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "server/ask_agent.h"
#include "config/gate/gate.h"
#include "cli/setup/accounts.h"

#define KEYS_MAX ((size_t)1 << 20)

/* Operators come first, because sshd uses the first authorized_keys line that matches a key. */
static const enum role by_rank[] = {ROLE_OPERATOR, ROLE_AGENT, ROLE_VIEWER};

#define RANK_COUNT (sizeof by_rank / sizeof *by_rank)

/* ---- sudoers ---- */

/* Append a user or group for sudoers; use its numeric ID if the name could be misread. */
static void add_sudo_name(struct buf *out, const char *entry)
{
	static const char first[] = "abcdefghijklmnopqrstuvwxyz_";
	static const char rest[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-";
	bool is_group = *entry == '@';
	const char *name = entry + is_group;
	const struct group *gr = is_group ? getgrnam(name) : NULL;
	const struct passwd *pw = is_group ? NULL : getpwnam(name);

	buf_adds(out, is_group ? "%" : "");
	if (strchr(first, *name) && !name[strspn(name, rest)])
		buf_adds(out, name);
	else if (gr || pw)
		buf_addf(out, "#%lu", gr ? (unsigned long)gr->gr_gid : (unsigned long)pw->pw_uid);
	else
		buf_addf(out, "#%s", name);
}

char *setup_sudoers(const struct serve_file *f, const struct setup_git *git)
{
	struct buf out = {0};

	buf_addf(&out,
		"# Written by `opsdeck setup` from serve.yml.\n"
		"# The server runs the checks with `from: bastion` as an account that cannot\n"
		"# read its keys. People read the ops repo as the server; only operators push to "
		"it.\n"
		"Defaults:" SETUP_SERVER " env_reset, !use_pty\n"
		"Defaults>" SETUP_SERVER " env_reset, !use_pty\n" SETUP_SERVER
		" ALL=(" GATE_CHECK_ACCOUNT ") NOPASSWD: /bin/sh\n");
	if (ask_user_is_agent(&f->config)) {
		buf_adds(&out, SETUP_SERVER " ALL=(");
		add_sudo_name(&out, f->config.ask.user);
		buf_adds(&out, ") NOPASSWD: " ASK_TIMEOUT_PROGRAM "\n");
	}
	for (size_t i = 0; i < RANK_COUNT; i++) {
		const struct strs *names = &f->config.roles[by_rank[i]];

		for (size_t k = 0; k < names->n; k++) {
			add_sudo_name(&out, names->v[k]);
			buf_adds(&out, " ALL=(" SETUP_SERVER ") NOPASSWD: ");
			if (by_rank[i] == ROLE_OPERATOR)
				buf_addf(&out, "%s %s, ", git->receive, f->repo);
			buf_addf(&out, "%s %s\n", git->upload, f->repo);
		}
	}
	return buf_take(&out);
}

/* ---- authorized_keys ---- */

/* Return the length of "TYPE KEY" at the beginning of a line, or 0 if the line begins otherwise. */
static size_t plain_key(const char *line)
{
	static const char *const types[] = {"ssh-ed25519 ", "ssh-rsa ", "ecdsa-sha2-",
		"sk-ssh-ed25519@openssh.com ", "sk-ecdsa-sha2-"};
	static const char base64[] =
		"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=";
	size_t type = strcspn(line, " "), n;

	for (size_t i = 0; i < sizeof types / sizeof *types; i++) {
		if (!str_starts(line, types[i]) || !line[type])
			continue;
		n = strspn(line + type + 1, base64);
		return n ? type + 1 + n : 0;
	}
	return 0;
}

/* Append a forced command that allows only git, and ignores the path that the client sends. */
static void add_options(
	struct buf *out, const struct serve_file *f, const struct setup_git *git, enum role role)
{
	bool pushes = role == ROLE_OPERATOR;

	buf_adds(out, "restrict,command=\"case $SSH_ORIGINAL_COMMAND in ");
	if (pushes)
		buf_addf(out, "git-receive-pack*) exec %s %s ;; ", git->receive, f->repo);
	buf_addf(out,
		"git-upload-pack*) exec %s %s ;; esac; "
		"echo 'opsdeck: this key can only %s the ops repo' >&2; exit 1\" ",
		git->upload, f->repo, pushes ? "fetch and push" : "fetch");
}

void setup_add_keys(struct buf *out, const struct serve_file *f, const struct setup_git *git,
	enum role role, const char *login, const char *text)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		char *key = lines.v[i];

		key[plain_key(key)] = '\0';
		if (!*key || strstr(buf_str(out), key))
			continue;
		add_options(out, f, git, role);
		buf_addf(out, "%s %s\n", key, login);
	}
}

static void add_login(struct buf *out, const struct serve_file *f, const struct setup_git *git,
	enum role role, const char *login)
{
	const struct passwd *pw = getpwnam(login);
	CLEANUP_FREE char *path =
		xasprintf("%s/.ssh/authorized_keys", pw ? pw->pw_dir : "/nonexistent");
	CLEANUP(buf_finish) struct buf text = {.max = KEYS_MAX};

	if (!file_read(&text, path, KEYS_MAX, NULL))
		setup_add_keys(out, f, git, role, login, buf_str(&text));
}

char *setup_authorized_keys(const struct serve_file *f, const struct setup_git *git)
{
	struct buf out = {0};

	buf_adds(&out,
		"# Written by `opsdeck setup`, from the keys with which people log in here.\n");
	for (size_t i = 0; i < RANK_COUNT; i++) {
		const struct strs *names = &f->config.roles[by_rank[i]];
		CLEANUP(strs_finish) struct strs logins = {0};

		for (size_t k = 0; k < names->n; k++)
			role_logins(&logins, names->v[k]);
		for (size_t k = 0; k < logins.n; k++)
			add_login(&out, f, git, by_rank[i], logins.v[k]);
	}
	return buf_take(&out);
}
