#include "config.h"

#include "server/state/serve_file.h"

#include <errno.h>
#include <grp.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "config/load.h"
#include "config/upgrade.h"
#include "model/finding/channel.h"
#include "model/finding/finding.h"

#define FILE_MAX ((size_t)256 << 10)
#define ASK_DEFAULT_MS 300000
#define ASK_PER_DAY 10
#define ASK_MAX_S 3600

void config_finish(struct server_config *c)
{
	for (int i = 0; i < ROLE_COUNT; i++)
		strs_finish(&c->roles[i]);
	for (int i = 0; i < IDENTITY_COUNT; i++)
		free(c->key[i]);
	free(c->agent);
	free(c->deploy);
	for (size_t i = 0; i < c->channel_count; i++)
		notify_channel_finish(&c->channels[i]);
	free(c->channels);
	free(c->heartbeat);
	strs_finish(&c->ask.run);
	for (size_t i = 0; i < c->ask.rule_count; i++) {
		strs_finish(&c->ask.rules[i].checks);
		strs_finish(&c->ask.rules[i].hosts);
		strs_finish(&c->ask.rules[i].states);
	}
	free(c->ask.rules);
	free(c->ask.user);
	free(c->ask.ssh);
	free(c->ask.key);
	*c = (struct server_config){0};
}

void serve_file_finish(struct serve_file *f)
{
	free(f->repo);
	free(f->state);
	free(f->socket);
	free(f->known_hosts);
	config_finish(&f->config);
	*f = (struct serve_file){0};
}

static int read_path(
	char **out, const struct doc *map, const char *key, const char *name, struct err *e)
{
	const struct doc *d = doc_get(map, key);

	if (!d)
		return 0;
	if (!doc_str(d) || !path_is_clean_absolute(doc_str(d)))
		return doc_err(e, name, d, "%s must be an absolute path", key);
	*out = xstrdup(doc_str(d));
	return 0;
}

static int read_list(
	struct strs *out, const struct doc *map, const char *key, const char *name, struct err *e)
{
	const struct doc *d = doc_get(map, key);

	if (!d)
		return 0;
	if (doc_type(d) != DOC_LIST)
		return doc_err(e, name, d, "%s must be a list", key);
	for (size_t i = 0; i < doc_len(d); i++) {
		const struct doc *item = doc_at(d, i);

		if (doc_type(item) == DOC_INT && doc_int(item) >= 0)
			strs_addf(out, "%lld", (long long)doc_int(item));
		else if (str_empty(doc_str(item)))
			return doc_err(
				e, name, item, "%s must contain only names or numeric ids", key);
		else
			strs_add(out, doc_str(item));
	}
	return 0;
}

static int read_roles(
	struct server_config *out, const struct doc *d, const char *name, struct err *e)
{
	static const char *const known[] = {"operators", "viewers", "agents", NULL};

	if (!d)
		return 0;
	if (doc_only_keys(d, name, "roles", known, e) ||
		read_list(&out->roles[ROLE_OPERATOR], d, "operators", name, e) ||
		read_list(&out->roles[ROLE_VIEWER], d, "viewers", name, e))
		return -1;
	return read_list(&out->roles[ROLE_AGENT], d, "agents", name, e);
}

static int read_keys(
	struct server_config *out, const struct doc *d, const char *name, struct err *e)
{
	static const char *const known[] = {"read", "apply", "agent", "deploy", NULL};

	if (!d)
		return 0;
	if (doc_only_keys(d, name, "keys", known, e) ||
		read_path(&out->key[IDENTITY_READ], d, "read", name, e) ||
		read_path(&out->key[IDENTITY_APPLY], d, "apply", name, e) ||
		read_path(&out->deploy, d, "deploy", name, e))
		return -1;
	return read_path(&out->agent, d, "agent", name, e);
}

/* Read the path of a secret file. Errors omit the value, in case a user wrote the secret there. */
static int read_secret(
	char **out, const struct doc *map, const char *key, const char *name, struct err *e)
{
	if (!read_path(out, map, key, name, e))
		return 0;
	return doc_err(e, name, doc_get(map, key),
		"%s must be the absolute path of a file of mode 0600 that holds the URL", key);
}

static int read_mail(struct notify_channel *out, const struct doc *d, const struct load *l)
{
	struct load_text address = {.key = "from",
		.max = 254,
		.ok = mail_address_is_valid,
		.want = "a plain mail address"};

	if (load_text(l, d, out->name, &address, &out->from))
		return -1;
	address.key = "to";
	return load_texts(l, d, out->name, &address, true, &out->to);
}

static int read_channel(struct notify_channel *out, const struct doc *d, const struct load *l)
{
	/* The YAML keys that each type of channel allows. The first in each list is required. */
	static const char *const http[] = {"secret", "type", NULL};
	static const char *const mail[] = {"to", "from", "type", NULL};
	static const char *const program[] = {"run", "secret", "type", NULL};
	const char *const *keys;
	int type = 0;

	if (!doc_get(d, "type"))
		return doc_err(l->e, l->name, d, "channel %s needs a kind, such as ntfy or mail",
			out->name);
	if (load_choice(l, d, out->name, "type", channel_types, &type))
		return -1;
	out->type = (enum channel_type)type;
	if (type == CHANNEL_MAIL)
		keys = mail;
	else if (type == CHANNEL_PROGRAM)
		keys = program;
	else
		keys = http;
	if (doc_only_keys(d, l->name, out->name, keys, l->e) ||
		read_secret(&out->secret, d, "secret", l->name, l->e) || read_mail(out, d, l) ||
		(doc_get(d, "run") && load_argv(l, d, out->name, "run", &out->run)))
		return -1;
	if (keys == http ? !out->secret : !out->to.n && !out->run.n)
		return doc_err(l->e, l->name, d, "channel %s needs `%s`", out->name, keys[0]);
	return 0;
}

static int read_channels(
	struct server_config *out, const struct doc *d, const char *name, struct err *e)
{
	const struct load l = {.name = name, .e = e};
	size_t cap = 0;

	if (doc_type(d) != DOC_NULL && doc_type(d) != DOC_MAP)
		return doc_err(e, name, d, "channels must be a map from names to channels");
	for (size_t i = 0; i < doc_len(d); i++) {
		struct notify_channel *c = ARR_ADD(out->channels, out->channel_count, cap);

		c->name = xstrdup(doc_key(d, i));
		if (load_key(&l, d, i, "a channel's name") || read_channel(c, doc_value(d, i), &l))
			return -1;
	}
	return 0;
}

static bool is_destination(const char *s)
{
	const char *at = strrchr(s, '@');

	return load_is_login(s) && at && at != s && at[1];
}

static int read_ask_rules(struct ask_config *out, const struct doc *ask, const struct load *l)
{
	static const char *const known[] = {"checks", "hosts", "states", NULL};
	static const struct load_text states = {.key = "states",
		.max = 20,
		.ok = finding_names_problem,
		.want = "crit, unreachable, warn, drift or unknown"};
	static const char what[] = "a rule under when";
	const struct doc *list;

	out->per_day = ASK_PER_DAY;
	if (load_list(l, ask, "ask", "when", &list) ||
		load_int(l, ask, "ask", "per_day", 1, 1000, &out->per_day))
		return -1;
	for (size_t i = 0; i < doc_len(list); i++) {
		const struct doc *d = doc_at(list, i);
		struct ask_rule *rule = ARR_ADD(out->rules, out->rule_count, out->rule_cap);

		if (doc_only_keys(d, l->name, what, known, l->e) ||
			load_names(l, d, what, "checks", false, &rule->checks) ||
			load_names(l, d, what, "hosts", false, &rule->hosts) ||
			load_texts(l, d, what, &states, true, &rule->states))
			return -1;
		if (!!rule->checks.n + !!rule->hosts.n + !!rule->states.n != (int)doc_len(d))
			return load_err(l, d,
				"%s has an empty list: omit that key to match everything", what);
	}
	return 0;
}

static int read_ask(struct ask_config *out, const struct doc *d, const char *name, struct err *e)
{
	static const char *const known[] = {
		"run", "timeout", "user", "ssh", "key", "when", "per_day", NULL};
	static const struct load_text user = {
		.key = "user", .max = LOGIN_MAX, .ok = load_is_login, .want = LOGIN_WANT};
	static const struct load_text ssh = {
		.key = "ssh", .max = LOGIN_MAX, .ok = is_destination, .want = "LOGIN@HOST"};
	const struct load l = {.name = name, .e = e};

	if (!d)
		return 0;
	out->timeout_ms = ASK_DEFAULT_MS;
	if (doc_only_keys(d, name, "ask", known, e) || load_argv(&l, d, "ask", "run", &out->run) ||
		load_duration(&l, d, "ask", "timeout", 1, ASK_MAX_S, &out->timeout_ms) ||
		load_text(&l, d, "ask", &user, &out->user) ||
		load_text(&l, d, "ask", &ssh, &out->ssh) ||
		read_path(&out->key, d, "key", name, e) || read_ask_rules(out, d, &l))
		return -1;
	if (out->user && out->ssh)
		return doc_err(e, name, d, "the section `ask` takes `user` or `ssh`, not both");
	if (out->key && !out->ssh)
		return doc_err(e, name, d, "the section `ask` takes `key` only with `ssh`");
	return 0;
}

static int read_all(struct serve_file *out, const struct doc *d, const char *name, struct err *e)
{
	static const char *const known[] = {"repo", "state", "socket", "roles", "keys",
		"known_hosts", "channels", "heartbeat", "ask", "log_level", NULL};
	const struct load l = {.name = name, .e = e};
	int level = LOG_LEVEL_INFO;

	out->config.log_level = LOG_LEVEL_INFO;
	if (doc_type(d) == DOC_NULL)
		return 0;
	if (doc_only_keys(d, name, "serve.yml", known, e) ||
		load_choice(&l, d, "serve.yml", "log_level", log_level_names, &level) ||
		read_path(&out->repo, d, "repo", name, e) ||
		read_path(&out->state, d, "state", name, e) ||
		read_path(&out->socket, d, "socket", name, e) ||
		read_path(&out->known_hosts, d, "known_hosts", name, e) ||
		read_secret(&out->config.heartbeat, d, "heartbeat", name, e) ||
		read_channels(&out->config, doc_get(d, "channels"), name, e) ||
		read_ask(&out->config.ask, doc_get(d, "ask"), name, e) ||
		read_roles(&out->config, doc_get(d, "roles"), name, e))
		return -1;
	out->config.log_level = (enum log_level)level;
	return read_keys(&out->config, doc_get(d, "keys"), name, e);
}

int serve_file_read(
	struct serve_file *out, const char *text, size_t n, const char *name, struct err *e)
{
	CLEANUP(doc_freep) struct doc *d = NULL;
	int rc;

	*out = (struct serve_file){0};
	if (upgrade_read(&d, "serve.yml", text, n, name, e))
		return -1;
	rc = read_all(out, d, name, e);
	if (rc)
		serve_file_finish(out);
	return rc;
}

/* True if the group is the user's private group: named after the user, with no other member. */
static bool is_private_group(gid_t gid, uid_t uid)
{
	const struct passwd *user = getpwuid(uid);
	const struct group *group = getgrgid(gid);
	bool alone = true;

	if (!user || !group || user->pw_gid != gid || !str_eq(group->gr_name, user->pw_name))
		return false;
	for (char **member = group->gr_mem; *member; member++)
		if (!str_eq(*member, user->pw_name))
			return false;
	setpwent();
	while (alone && (user = getpwent()))
		alone = user->pw_gid != gid || user->pw_uid == uid;
	endpwent();
	return alone;
}

/* Debian 13 gives users with a private group the umask 002, so their files are group-writable.
 * With an ACL, the group's bits stand for everyone whom the ACL names; see acl(5). */
static bool others_can_write(const char *path, const struct stat *st)
{
	if (st->st_mode & S_IWOTH)
		return true;
	if (!(st->st_mode & S_IWGRP))
		return false;
	return getxattr(path, "system.posix_acl_access", NULL, 0) > 0 ||
	       !is_private_group(st->st_gid, st->st_uid);
}

int serve_file_load(struct serve_file *out, const char *path, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {.max = FILE_MAX};
	struct stat st;

	*out = (struct serve_file){0};
	if (stat(path, &st))
		return err_sys(e, errno, "%s", path);
	if (st.st_uid != getuid() && st.st_uid != 0)
		return err_set(e, ERR_REFUSED,
			"%s assigns roles, so it must be owned by you or by root", path);
	if (others_can_write(path, &st))
		return err_set(e, ERR_REFUSED,
			"%s assigns roles, but others can write to it: run `chmod go-w` on it",
			path);
	if (file_read(&text, path, FILE_MAX, e))
		return -1;
	return serve_file_read(out, buf_str(&text), text.len, path, e);
}
