/* Runs Ansible's programs to get an inventory, which ansible.c reads. */
#include "config.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/yaml.h"
#include "base/event/child.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/regex.h"
#include "base/text.h"
#include "cli/console/out.h"
#include "cli/console/tool.h"
#include "cli/import/ansible.h"

#define LIST_MAX ((size_t)64 << 20)
#define DEADLINE_MS 120000 /* Ansible's timeout; long, as plugins may query a cloud API */
#define DEPTH_MAX 4	   /* maximum depth of directories in an inventory */

struct inventory_run {
	char *program, *inventory; /* absolute paths; a NULL inventory is Ansible's default */
	const char *dir;
	bool run;
	struct child_result result;
};

static void inventory_run_finish(struct inventory_run *a)
{
	child_result_finish(&a->result);
	free(a->program);
	free(a->inventory);
}

static int keep_result(void *arg, size_t item, struct child_result *r, struct err *e)
{
	struct inventory_run *a = arg;

	(void)item;
	(void)e;
	a->result = *r;
	*r = (struct child_result){0};
	return 0;
}

static void add_environment(struct strs *env)
{
	strs_add(env, "LC_ALL=C.UTF-8"); /* Ansible refuses the C locale */
	strs_add(env, "ANSIBLE_VERBOSITY=0");
	strs_add(env, "ANSIBLE_FORCE_COLOR=False");
}

/* Without --run, enable only plugins that read text, so that Ansible runs no code from the
 * inventory. */
static int run_ansible(struct inventory_run *a, bool with_vars, struct err *e)
{
	CLEANUP(strs_finish) struct strs argv = {0}, items = {0}, env = {0};
	const struct tool_spec spec = {.argv = &argv,
		.items = &items,
		.env = &env,
		.dir = a->dir,
		.out_max = LIST_MAX,
		.deadline_ms = DEADLINE_MS};

	strs_add(&argv, a->program);
	if (a->inventory) {
		strs_add(&argv, "-i");
		strs_add(&argv, a->inventory);
	}
	strs_add(&items, "--list");
	add_environment(&env);
	strs_add(&env, "ANSIBLE_ASK_VAULT_PASS=False");
	strs_add(&env, "ANSIBLE_INVENTORY_EXPORT=False");
	strs_add(&env, "ANSIBLE_INVENTORY_ANY_UNPARSED_IS_FAILED=True");
	if (!a->run)
		strs_add(&env, "ANSIBLE_INVENTORY_ENABLED=host_list,ini,yaml,toml");
	if (!with_vars)
		strs_add(&env, "ANSIBLE_VARS_ENABLED=");
	child_result_finish(&a->result);
	a->result = (struct child_result){0};
	return tool_run(&spec, keep_result, a, e);
}

static bool succeeded(const struct inventory_run *a)
{
	return !a->result.exit_status && !a->result.timed_out && !a->result.flooded;
}

/*
 * The error line of Ansible's output. Other lines may quote secrets from the inventory. Caller
 * frees.
 */
static char *error_line(const struct inventory_run *a)
{
	static const char *const marks[] = {"ERROR! ", "[ERROR]: ", "ERROR: "};
	const char *s = buf_str(&a->result.err);

	if (a->result.timed_out)
		return xasprintf(
			"the program gave no answer within %d seconds", DEADLINE_MS / 1000);
	if (a->result.flooded)
		return xstrdup("it printed more than 64 MiB");
	for (; *s; s += strcspn(s, "\n"), s += *s == '\n')
		for (size_t i = 0; i < sizeof marks / sizeof *marks; i++)
			if (str_starts(s, marks[i])) {
				s += strlen(marks[i]);
				return xstrndup(s, strcspn(s, "\n"));
			}
	return xasprintf("it ended with status %d", a->result.exit_status);
}

/* Return the "FILE:LINE" of a syntax error, or NULL. Each of Ansible's parsers reports an error;
 * that for INI comes first, and that for YAML last. Caller frees. */
static char *find_place(const char *message)
{
	char *place = NULL;
	regmatch_t m[4];
	CLEANUP(regex_search_freep) struct regex_search *re = NULL;

	if (regex_search_new(
		    &re, "(/[^[:space:]':]+)(':[[:space:]]line[[:space:]]|:)([0-9]+)", 0, NULL))
		return NULL;
	for (const char *s = message; regex_search_groups(re, s, 4, m, 0); s += m[0].rm_eo) {
		CLEANUP_FREE char *path =
			xstrndup(s + m[1].rm_so, (size_t)(m[1].rm_eo - m[1].rm_so));
		bool is_yaml = str_ends(path, ".yml") || str_ends(path, ".yaml");

		if (!file_exists(path) || (place && !is_yaml))
			continue;
		free(place);
		place = xasprintf("%s:%ld", path, strtol(s + m[3].rm_so, NULL, 10));
	}
	return place;
}

/* Return the "FILE:LINE" of an error in a YAML file, or NULL. Ansible 2.19 names no line. Caller
 * frees. */
static char *find_yaml_error(const char *path, const struct buf *text)
{
	CLEANUP(doc_freep) struct doc *d = NULL;
	struct err e;

	if (!str_ends(path, ".yml") && !str_ends(path, ".yaml"))
		return NULL;
	return yaml_read_foreign(&d, buf_str(text), text->len, path, &e) ? find_place(e.msg) : NULL;
}

/* Say what to do about an inventory that Ansible cannot parse. Caller frees. */
static char *parse_advice(const struct inventory_run *a)
{
	const char *message = buf_str(&a->result.err);
	CLEANUP_FREE char *place = find_place(message);
	CLEANUP(buf_finish) struct buf text = {0};
	/* Ansible breaks its messages into lines. */
	bool is_plugin =
		strstr(message, "Plugin configuration") || strstr(message, "Plugin\nconfiguration");

	if (!place && a->inventory && !file_read(&text, a->inventory, LIST_MAX, NULL)) {
		if (text_bom(text.data, text.len))
			return xstrdup("it begins with a byte order mark: save it without one");
		place = find_yaml_error(a->inventory, &text);
	}
	if (!a->run && (is_plugin || (!a->inventory && !place)))
		return xstrdup("scripts and the settings of plugins need --run");
	return xasprintf("%s%s%sfor the reason, run `ansible-inventory%s%s --list`",
		place ? "see " : "", place ? place : "", place ? "; " : "",
		a->inventory ? " -i " : "", a->inventory ? a->inventory : "");
}

static int run_with_vault_fallback(struct inventory_run *a, struct strs *left_out, struct err *e)
{
	CLEANUP_FREE char *why = NULL, *advice = NULL;

	if (run_ansible(a, true, e))
		return -1;
	if (succeeded(a))
		return 0;
	why = error_line(a);
	advice = parse_advice(a);
	if (strcasestr(why, "vault") && !run_ansible(a, false, e) && succeeded(a)) {
		strs_addf(left_out,
			"all of group_vars and host_vars, with the addresses, ports and "
			"logins there: %s. To have them: ansible-inventory%s%s --list "
			"--ask-vault-pass | opsdeck init DIR --from-ansible -",
			why, a->inventory ? " -i " : "", a->inventory ? a->inventory : "");
		return 0;
	}
	if (!strstr(why, "parse") && !strstr(why, "YAML") && !strstr(why, "JSON"))
		return err_set(e, ERR_INPUT, "ansible-inventory: %s", why);
	return err_set(e, ERR_INPUT, "ansible-inventory: %s (%s)", why, advice);
}

/* ---- ansible.cfg ---- */

/* Return VALUE from the line "NAME(ORIGIN) = VALUE" of `ansible-config dump`. Caller frees. */
static char *find_setting(const char *dump, const char *name)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, dump, '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (str_starts(lines.v[i], name) && strstr(lines.v[i], ") = "))
			return xstrdup(strstr(lines.v[i], ") = ") + strlen(") = "));
	return NULL;
}

static int read_defaults(
	struct ansible_defaults *out, const char *dir, struct strs *left_out, struct err *e)
{
	CLEANUP(inventory_run_finish)
	struct inventory_run a = {.program = tool_find("ansible-config")};
	CLEANUP(strs_finish) struct strs argv = {0}, items = {0}, env = {0};
	const struct tool_spec spec = {.argv = &argv,
		.items = &items,
		.env = &env,
		.dir = dir,
		.out_max = LIST_MAX,
		.deadline_ms = DEADLINE_MS};

	if (a.program) {
		strs_add(&argv, a.program);
		strs_add(&argv, "dump");
		strs_add(&items, "--only-changed");
		add_environment(&env);
		if (tool_run(&spec, keep_result, &a, e))
			return -1;
	}
	if (!a.program || !succeeded(&a))
		strs_add(left_out, "remote_user and remote_port of ansible.cfg: `ansible-config "
				   "dump` does not work");
	out->user = find_setting(buf_str(&a.result.out), "DEFAULT_REMOTE_USER(");
	out->port = find_setting(buf_str(&a.result.out), "DEFAULT_REMOTE_PORT(");
	return 0;
}

static void defaults_finish(struct ansible_defaults *d)
{
	free(d->user);
	free(d->port);
}

/* ---- scripts and plugins ---- */

static bool is_script(const char *path)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
	char mark[2] = "";
	bool yes = fd >= 0 && read(fd, mark, 2) == 2 && !memcmp(mark, "#!", 2);

	if (fd >= 0)
		close(fd);
	return yes;
}

/* The first script in an inventory. NULL if none. Caller frees. */
static char *find_script(const char *path, int depth)
{
	CLEANUP(strs_finish) struct strs names = {0};
	char *found = NULL;

	if (!file_is_dir(path))
		return is_script(path) ? xstrdup(path) : NULL;
	if (depth < DEPTH_MAX && dir_list(&names, path, NULL))
		strs_finish(&names);
	for (size_t i = 0; i < names.n && !found; i++) {
		CLEANUP_FREE char *inner = path_join(path, names.v[i]);

		if (*names.v[i] != '.' && !str_eq(names.v[i], "group_vars") &&
			!str_eq(names.v[i], "host_vars"))
			found = find_script(inner, depth + 1);
	}
	return found;
}

static bool is_ours(const char *path)
{
	struct stat st;

	return stat(path, &st) ||
	       ((st.st_uid == getuid() || !st.st_uid) && !(st.st_mode & S_IWOTH));
}

/* Ansible reads ansible.cfg from the current directory, and that file can name programs to run. Use
 * another directory if other users can write to the current directory. */
static const char *choose_dir(void)
{
	if (getenv("ANSIBLE_CONFIG") || (is_ours(".") && is_ours("ansible.cfg")))
		return NULL;
	if (file_exists("ansible.cfg"))
		out_note("left out: ansible.cfg in this directory, because others can write it. To "
			 "use it: ANSIBLE_CONFIG=ansible.cfg");
	return "/";
}

static char *absolute(const char *path)
{
	CLEANUP_FREE char *here = NULL;

	if (!path || *path == '/')
		return path ? xstrdup(path) : NULL;
	here = getcwd(NULL, 0);
	return path_join(here ? here : "/", path);
}

static int list_inventory(struct buf *out, struct ansible_defaults *defaults, const char *inventory,
	bool run, struct strs *left_out, struct err *e)
{
	CLEANUP(inventory_run_finish) struct inventory_run a = {.run = run};
	CLEANUP_FREE char *script = run || !inventory ? NULL : find_script(inventory, 0);

	if (script)
		return err_set(e, ERR_REFUSED,
			"%s is a script: with --run Ansible runs it to get the inventory; add that "
			"option if you trust the script",
			script);
	a.program = tool_find("ansible-inventory");
	if (!a.program)
		return err_set(e, ERR_MISSING,
			"ansible-inventory is not installed here. On a machine that has it, run "
			"`ansible-inventory%s%s --list >hosts.json`, and give that file",
			inventory ? " -i " : "", inventory ? inventory : "");
	a.inventory = absolute(inventory);
	a.dir = choose_dir();
	if (run_with_vault_fallback(&a, left_out, e) || read_defaults(defaults, a.dir, left_out, e))
		return -1;
	*out = a.result.out;
	a.result.out = (struct buf){0};
	return 0;
}

int import_from_ansible(struct import_hosts *out, const char *inventory, bool run, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {.max = LIST_MAX};
	CLEANUP(defaults_finish) struct ansible_defaults defaults = {0};

	if (str_eq(inventory, "-")) {
		if (file_read_stdin(&text, LIST_MAX, e))
			return -1;
		return ansible_hosts(out, buf_str(&text), text.len, "standard input", &defaults, e);
	}
	if (inventory && !file_is_dir(inventory) && file_read(&text, inventory, LIST_MAX, e))
		return -1;
	if (!ansible_is_list(buf_str(&text))) {
		buf_finish(&text);
		if (list_inventory(&text, &defaults, inventory, run, &out->left_out, e))
			return -1;
	}
	return ansible_hosts(out, buf_str(&text), text.len,
		inventory ? inventory : "Ansible's inventory", &defaults, e);
}
