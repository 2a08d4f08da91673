#include "config.h"

#include "model/fleet/as_root.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "model/fleet/host.h"

const char risk_table[] =
#include "host/risks.txt.inc"
	;

const char as_root_container[] =
	"for any account that can replace a directory that a container mounts";

static const char *reason_for(const char *risk)
{
	static const char *const reasons[][2] = {
		{"-", NULL},
		{"logins", "it decides who may log in or use sudo"},
		{"rights", "it decides who has which rights"},
		{"runs", "root runs what it says"},
		{"loads", "root's programs load it"},
		{"containers", "containers can be given the host's files"},
		{"rescue", "some units open a shell, or guard the host"},
		{"engine", "it starts containers, which can be given the host's files"},
		{"privileged", "the container can take over the host"},
		{"mounts", "the container gets the host's own files"},
		{"network", "the container can use all ports of the host"},
		{"wrapper", "it runs other programs"},
		{"shell", "it can start a shell"},
		{"arguments", "its arguments can make it change any file or run any program"},
		{"kernel", "it changes what the kernel runs or mounts"},
		{"accounts", "it changes who has which rights"},
	};

	for (size_t i = 0; i < sizeof reasons / sizeof *reasons; i++)
		if (str_eq(risk, reasons[i][0]))
			return reasons[i][1];
	return "root may run or obey it";
}

struct risk_row risk_find(const char *type, const char *subject)
{
	CLEANUP_FREE char *text = xstrdup(risk_table);
	struct risk_row row = {.found = true};
	char *lines, *words, *pattern;

	for (char *line = strtok_r(text, "\n", &lines); line; line = strtok_r(NULL, "\n", &lines)) {
		if (!str_eq(strtok_r(line, " \t", &words), type))
			continue;
		snprintf(row.risk, sizeof row.risk, "%s", strtok_r(NULL, " \t", &words));
		snprintf(row.lockout, sizeof row.lockout, "%s", strtok_r(NULL, " \t", &words));
		while ((pattern = strtok_r(NULL, " \t", &words)))
			if (!fnmatch(pattern, subject, FNM_LEADING_DIR) ||
				(str_eq(type, "unit") && !fnmatch(subject, pattern, 0)))
				return row;
	}
	return (struct risk_row){.risk = "-", .lockout = "-"};
}

static bool has_risk(const char *type, const char *subject, const char *risk)
{
	struct risk_row row = risk_find(type, subject);

	return row.found && str_eq(row.risk, risk);
}

static const char *find_reason(const char *type, const char *subject)
{
	struct risk_row row = risk_find(type, subject);

	return reason_for(row.risk);
}

const char *as_root_path(const char *path)
{
	return path ? find_reason("path", path) : NULL;
}

/* Assess a path pattern. As * also matches slashes, the whole parent directory is at risk. */
const char *as_root_pattern(const char *pattern)
{
	CLEANUP_FREE char *directory = xstrndup(pattern, strcspn(pattern, "*"));
	char *slash = strrchr(directory, '/');
	const char *why = as_root_path(pattern);

	if (why || !strchr(pattern, '*'))
		return why;
	if (!slash || slash == directory)
		return as_root_path("/");
	*slash = '\0';
	return as_root_path(directory);
}

const char *as_root_unit(const char *pattern)
{
	return find_reason("unit", *pattern == '*' ? "*" : pattern);
}

const char *as_root_object(const char *object)
{
	return *object == '/' ? as_root_path(object) : as_root_unit(object);
}

const char *as_root_compose_line(const char *line)
{
	CLEANUP_FREE char *bare = xcalloc(strlen(line) + 1, 1);

	for (size_t n = 0; *line; line++)
		if (!strchr(" \t\r\"'", *line))
			bare[n++] = *line;
	return find_reason("compose", bare);
}

bool decides_logins(const char *path)
{
	return path && has_risk("path", path, "logins");
}

bool names_logins(const char *name)
{
	CLEANUP_FREE char *text = xstrdup(name);
	char *words;

	for (char *p = text; *p; p++)
		*p = isalpha((unsigned char)*p) ? (char)tolower((unsigned char)*p) : ' ';
	for (char *word = strtok_r(text, " ", &words); word; word = strtok_r(NULL, " ", &words))
		if (has_risk("word", word, "logins"))
			return true;
	return false;
}

const char *never_automatic(const char *object)
{
	for (const char *p = object; *p; p++)
		if (!isalnum((unsigned char)*p) && !strchr("/._-+@", *p))
			return "its name is a pattern, or has unusual characters";
	if (*object == '/' ? !path_is_clean_absolute(object) : !str_ends(object, ".service"))
		return "it is neither a plain path on a host nor a service";
	if (names_logins(object))
		return reason_for("logins");
	return has_risk("own", object, "opsdeck") ? "it may decide what opsdeck does" : NULL;
}

bool runs_its_arguments(const char *program)
{
	return has_risk("program", path_base(program), "wrapper");
}

/* True if the first argument is a harmless subcommand, and no argument is a path. */
static bool has_harmless_verb(const struct strs *argv)
{
	CLEANUP_FREE char *verb =
		xasprintf("%s:%s", path_base(argv->v[0]), argv->n > 1 ? argv->v[1] : "");

	for (size_t i = 1; i < argv->n; i++)
		if (strchr(argv->v[i], '/'))
			return false;
	return has_risk("verb", verb, "-");
}

/* True for a file in a directory that only root can write to. Paths with ".." are rejected. */
static bool is_roots_file(const char *path)
{
	static const char *const directories[] = {"/bin/", "/sbin/", "/lib/", "/usr/", "/etc/"};

	if (!path_is_clean_absolute(path))
		return false;
	for (size_t i = 0; i < sizeof directories / sizeof *directories; i++)
		if (str_starts(path, directories[i]))
			return true;
	return str_starts(path, "/dev/") && !strchr(path + strlen("/dev/"), '/');
}

/*
 * True if only root can change each path in an argument such as "/etc/a", "-c/etc/a" or
 * "--a=/etc/a:/etc/b". A name like "tank/data" is not treated as a path.
 */
static bool names_roots_files(const char *arg)
{
	bool option = *arg == '-';

	for (const char *s = strchr(arg, '/'); s; s = strchr(s + 1, '/')) {
		bool begins = s == arg || option ||
			      !(isalnum((unsigned char)s[-1]) || strchr("-_.@", s[-1]));

		option = false;
		if (begins && !is_roots_file(s))
			return false;
	}
	return !strstr(arg, "..");
}

const char *as_root_command(const struct strs *argv)
{
	struct risk_row row;

	if (!argv->n)
		return NULL;
	if (!is_roots_file(argv->v[0]))
		return "the program is outside the system's directories";
	if (has_harmless_verb(argv))
		return NULL;
	row = risk_find("command", path_base(argv->v[0]));
	if (!row.found)
		row = risk_find("program", path_base(argv->v[0]));
	if (row.found)
		return reason_for(row.risk);
	for (size_t i = 1; i < argv->n; i++)
		if (!names_roots_files(argv->v[i]))
			return "other users may be able to change its input files";
	return NULL;
}

static bool is_pattern(const char *s)
{
	if (*s == '^')
		return true;
	for (; *s; s++) {
		if (*s == '\\' && s[1])
			s++;
		else if (strchr("*?[", *s))
			return true;
	}
	return false;
}

/* Look up the risk of a sudoers command; for the wrapper opsdeck-as, of the program it runs. */
static struct risk_row risk_of_rule(const char *path, const char *args)
{
	CLEANUP(strs_finish) struct strs words = {0};

	if (args && str_eq(path_base(path), "opsdeck-as"))
		strs_split(&words, args, ' ');
	return risk_find("program", path_base(words.n > 1 ? words.v[1] : path));
}

const char *as_root_rule(const char *path, const char *args)
{
	struct risk_row row;

	if (str_eq(path, "ALL") && !args)
		return "it allows everything";
	if (*path != '/' && *path != '^')
		return str_eq(path, "sudoedit") ? "an editor can start a shell" : NULL;
	if (str_ends(path, "/"))
		return "it allows every program in a directory";
	if (is_pattern(path))
		return "a pattern stands for many programs";
	if (args && is_pattern(args))
		return "a pattern in the arguments also matches blanks and ..";
	row = risk_of_rule(path, args);
	if (str_eq(row.risk, "arguments"))
		return args ? NULL : "with any arguments it can overwrite any file";
	return row.found ? "the program can start a shell" : NULL;
}

bool group_leads_to_root(const char *group)
{
	return has_risk("group", group, "admins");
}

bool sudo_word_ok(const char *word)
{
	/* Characters that may have a special meaning in a sudoers rule. */
	static const char specials[] = "*?[]!\\\"'`$&;|<>(){}#~^";

	if (!*word)
		return false;
	for (; *word; word++) {
		if (*word <= ' ' || *word > '~' || strchr(specials, *word))
			return false;
	}
	return true;
}

/* Changing a file's reference (refs/HOST/CHECK/PATH) is as risky as changing the file on the host,
 * because a later proposal to restore the file from the reference is approved more easily. */
const char *as_root_reference(const char *path)
{
	const char *check, *file;

	if (str_eq(path, "policy.yml") || str_eq(path, "fleet.yml") ||
		path_is_within(path, "checks") || path_is_within(path, "steps") ||
		path_is_within(path, "boundary"))
		return "it changes opsdeck's own rules";
	/* The former names of exceptions.yml are still read: see config/upgrade.h. */
	if (str_eq(path, "notify.yml") || str_eq(path, "waivers.yml") ||
		str_eq(path, "exceptions.yml") || str_eq(path, "maintenance.yml"))
		return "it can silence an alarm";
	if (!path || !str_starts(path, "refs/"))
		return NULL;
	if (str_ends(path, ".except.yml") || str_ends(path, WATCH_LIST))
		return "it can hide drift";
	check = strchr(path + strlen("refs/"), '/');
	if (!check)
		return NULL;
	if (path_is_within(check + 1, "sudoers"))
		return "it changes a sudoers reference";
	file = strchr(check + 1, '/');
	if (str_eq(file, "/MANIFEST"))
		return "it decides who may write to the host's files";
	return as_root_path(file);
}
