#include "config.h"

#include "estate/sudo/match.h"

#include <ctype.h>
#include <fnmatch.h>
#include <regex.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "codec/doc.h"
#include "model/fleet/as_root.h"

#define ALIAS_DEPTH_MAX 16
#define REGEX_MAX 1000

/* ---- lists and aliases ---- */

static enum match turned(enum match m, bool negated)
{
	if (!negated || m == MATCH_NONE || m == MATCH_MAYBE)
		return m;
	return m == MATCH_YES ? MATCH_DENY : MATCH_YES;
}

/* The last word may or may not match; if not, `rest` is what the earlier ones say. */
static enum match perhaps(bool negated, enum match rest)
{
	return rest == turned(MATCH_YES, negated) ? rest : MATCH_MAYBE;
}

/* An alias is defined once; sudo ignores a second definition. */
static const struct doc *find_alias(const struct match_env *env, const char *type, const char *name)
{
	for (size_t i = 0; i < env->statement_count; i++) {
		const struct doc *d = env->statements[i];

		if (str_eq(doc_get_str(d, "kind", ""), "alias") &&
			str_starts(doc_get_str(d, "type", ""), type) &&
			str_eq(doc_get_str(d, "name", ""), name))
			return d;
	}
	return NULL;
}

/* `name` is no alias. */
typedef enum match name_fn(const struct match_env *env, const char *name);

static enum match match_list(
	const struct match_env *env, const char *type, const struct doc *list, name_fn *fn);

static enum match match_name(
	const struct match_env *env, const char *type, const char *name, name_fn *fn)
{
	const struct doc *alias = find_alias(env, type, name);
	struct match_env inner = *env;

	if (str_eq(name, "ALL"))
		return MATCH_YES;
	if (!alias)
		return fn(env, name);
	if (++inner.depth > ALIAS_DEPTH_MAX)
		return MATCH_MAYBE;
	return match_list(&inner, type, doc_get(alias, "members"), fn);
}

/* Like sudo, ask the last one first. */
static enum match match_list(
	const struct match_env *env, const char *type, const struct doc *list, name_fn *fn)
{
	enum match found = MATCH_NONE;

	for (size_t i = 0; i < doc_len(list); i++) {
		const char *name = doc_str(doc_at(list, i));
		bool negated = false;
		enum match one;

		for (; *name == '!' || *name == ' '; name++)
			negated ^= *name == '!';
		one = match_name(env, type, name, fn);
		if (one == MATCH_MAYBE)
			found = perhaps(negated, found);
		else if (one != MATCH_NONE)
			found = turned(one, negated);
	}
	return found;
}

/* ---- users, hosts, and whom the command runs as ---- */

/* Copy a name without the quotes around it. */
static char *plain_name(const char *s)
{
	size_t n = strlen(s);

	return n > 1 && *s == '"' && s[n - 1] == '"' ? xstrndup(s + 1, n - 2) : xstrdup(s);
}

/* Like sudo, ignore case. */
static enum match is_user(const struct match_env *env, const char *name)
{
	char *plain = plain_name(name);
	enum match m = strcasecmp(plain, env->user) ? MATCH_NONE : MATCH_YES;

	/* A group, a netgroup or a number: only the host knows whether the login is meant. */
	if (strchr("%+#", *plain))
		m = MATCH_MAYBE;
	free(plain);
	return m;
}

enum match match_users(const struct match_env *env, const struct doc *list)
{
	return match_list(env, "User_Alias", list, is_user);
}

/* The name in fleet.yml need not be the host's own. */
static enum match is_host(const struct match_env *env, const char *name)
{
	(void)env;
	(void)name;
	return MATCH_MAYBE;
}

enum match match_hosts(const struct match_env *env, const struct doc *list)
{
	return match_list(env, "Host_Alias", list, is_host);
}

static enum match is_root(const struct match_env *env, const char *name)
{
	(void)env;
	if (!strcasecmp(name, "root") || str_eq(name, "#0") || str_eq(name, "%root") ||
		str_eq(name, "%#0"))
		return MATCH_YES;
	return *name == '%' || *name == '+' ? MATCH_MAYBE : MATCH_NONE;
}

enum match match_runas(const struct match_env *env, const char *runas)
{
	struct doc *list;
	struct strs names = {0};
	char *users;
	enum match m;

	if (!runas)
		return MATCH_YES;
	users = xstrndup(runas, strcspn(runas, ":"));
	strs_split(&names, users, ',');
	list = doc_new_list();
	for (size_t i = 0; i < names.n; i++) {
		char *name = names.v[i] + strspn(names.v[i], " \t");

		name[strcspn(name, " \t")] = '\0';
		if (*name)
			doc_push_str(list, name);
	}
	m = match_list(env, "Runas_Alias", list, is_root);
	/* "()" lets the login run it as itself, which does not help us. */
	if (!doc_len(list) && !strchr(runas, ':'))
		m = MATCH_DENY;
	doc_free(list);
	strs_finish(&names);
	free(users);
	return m;
}

/* ---- commands ---- */

static bool is_regex(const char *s)
{
	return *s == '^' && str_ends(s, "$");
}

/* Repetitions with numbers and references to groups can take endless time or memory; "(?i)" is
 * sudo's own. */
static bool is_plain_regex(const char *s)
{
	if (strlen(s) > REGEX_MAX || strchr(s, '{') || strstr(s, "(?"))
		return false;
	for (; (s = strchr(s, '\\')) && s[1]; s += 2)
		if (isalnum((unsigned char)s[1]))
			return false;
	return true;
}

static enum match match_regex(const char *pattern, const char *text)
{
	regex_t re;
	bool found;

	if (!is_plain_regex(pattern))
		return MATCH_MAYBE;
	if (regcomp(&re, pattern, REG_EXTENDED | REG_NOSUB))
		return MATCH_NONE;
	found = !regexec(&re, text, 0, NULL, 0);
	regfree(&re);
	return found ? MATCH_YES : MATCH_NONE;
}

/* /bin is a link to /usr/bin on all systems that we support, and sudo compares files. */
static const char *without_usr(const char *path)
{
	return str_starts(path, "/usr/bin/") || str_starts(path, "/usr/sbin/")
		       ? path + strlen("/usr")
		       : path;
}

static bool glob_matches(const char *pattern, const char *path)
{
	return !fnmatch(pattern, path, FNM_PATHNAME | FNM_PERIOD);
}

static enum match match_path(const char *rule, const char *ours)
{
	const char *shorter = without_usr(ours);
	size_t n = strlen(rule);
	char *pattern;
	bool found;

	if (is_regex(rule))
		return match_regex(rule, ours);
	/* "/usr/bin/" stands for the programs in it, but not below it. */
	pattern = n && rule[n - 1] == '/' ? xasprintf("%s*", rule) : xstrdup(rule);
	found = glob_matches(pattern, ours) || glob_matches(pattern, shorter) ||
		glob_matches(without_usr(pattern), shorter);
	free(pattern);
	return found ? MATCH_YES : MATCH_NONE;
}

/* Like sudo, match the arguments as one text, in which "*" also matches blanks and slashes. */
static enum match match_args(const char *rule, const struct strs *argv)
{
	struct buf args = {0};
	enum match m;

	if (!rule)
		return MATCH_YES;
	if (str_eq(rule, "\"\""))
		return argv->n == 1 ? MATCH_YES : MATCH_NONE;
	for (size_t i = 1; i < argv->n; i++)
		buf_addf(&args, i > 1 ? " %s" : "%s", argv->v[i]);
	if (is_regex(rule))
		m = match_regex(rule, buf_str(&args));
	else
		m = fnmatch(rule, buf_str(&args), 0) ? MATCH_NONE : MATCH_YES;
	buf_finish(&args);
	return m;
}

static enum match match_commands(
	const struct match_env *env, const struct doc *commands, const char **why)
{
	enum match found = MATCH_NONE;

	for (size_t i = 0; i < doc_len(commands); i++) {
		const struct doc *command = doc_at(commands, i);
		const char *wide = NULL;
		enum match one = match_command(env, command, &wide);

		if (one == MATCH_NONE)
			continue;
		found = one;
		*why = wide;
	}
	return found;
}

/* Without regard to "!". */
static enum match match_plain(
	const struct match_env *env, const struct doc *command, const char **why)
{
	const char *path = doc_get_str(command, "command", "");
	const char *args = doc_get_str(command, "args", NULL);
	const char *root = as_root_rule(path, args); /* static, unlike the text in `command` */
	const struct doc *alias = args ? NULL : find_alias(env, "Cm", path);
	struct match_env inner = *env;
	enum match m, with;

	if (alias)
		return ++inner.depth > ALIAS_DEPTH_MAX
			       ? MATCH_MAYBE
			       : match_commands(&inner, doc_get(alias, "commands"), why);
	if (str_eq(path, "ALL"))
		m = with = MATCH_YES;
	else if (*path != '/' && *path != '^')
		return MATCH_NONE; /* "list", "sudoedit", an alias that nobody defines */
	else
		m = match_path(path, env->argv->v[0]), with = match_args(args, env->argv);
	if (m == MATCH_NONE || with == MATCH_NONE)
		return MATCH_NONE;
	if (root || !args)
		*why = root ? root : "it allows any arguments";
	return m == MATCH_MAYBE || with == MATCH_MAYBE ? MATCH_MAYBE : MATCH_YES;
}

enum match match_command(const struct match_env *env, const struct doc *command, const char **why)
{
	enum match m = match_plain(env, command, why);

	/* The digest of the program is only known on the host. */
	if (m == MATCH_YES && doc_get_bool(command, "digest", false))
		m = MATCH_MAYBE;
	return turned(m, doc_get_bool(command, "negated", false));
}
