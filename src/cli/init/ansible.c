#include "config.h"

#include "cli/init/ansible.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/event/child.h"
#include "base/file.h"
#include "base/mem.h"
#include "cli/console/out.h"
#include "cli/console/tool.h"
#include "cli/import/ansible.h"

#define LIST_MAX ((size_t)64 << 20)
#define DEADLINE_MS 120000 /* long, because an inventory plugin may query a cloud API */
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
	strs_add(&env, "LC_ALL=C.UTF-8"); /* Ansible refuses the C locale */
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
		return xasprintf("no answer within %d seconds", DEADLINE_MS / 1000);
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

static int run_with_vault_fallback(struct inventory_run *a, struct strs *left_out, struct err *e)
{
	CLEANUP_FREE char *why = NULL;

	if (run_ansible(a, true, e))
		return -1;
	if (succeeded(a))
		return 0;
	why = error_line(a);
	if (strcasestr(why, "vault") && !run_ansible(a, false, e) && succeeded(a)) {
		strs_addf(left_out,
			"all of group_vars and host_vars, with the addresses, ports and "
			"logins there: %s. To have them: ansible-inventory%s%s --list "
			"--ask-vault-pass | opsdeck init DIR --from-ansible -",
			why, a->inventory ? " -i " : "", a->inventory ? a->inventory : "");
		return 0;
	}
	return err_set(e, ERR_INPUT, "ansible-inventory: %s%s", why,
		!a->run && strstr(why, "parse")
			? " (scripts and the settings of plugins need --run)"
			: "");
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
 * another directory if other users can write to this one. */
static const char *choose_dir(void)
{
	if (getenv("ANSIBLE_CONFIG") || (is_ours(".") && is_ours("ansible.cfg")))
		return NULL;
	if (file_exists("ansible.cfg"))
		out_note("left out: ansible.cfg here: others can write it. To use it: "
			 "ANSIBLE_CONFIG=ansible.cfg");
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

static int list_inventory(
	struct buf *out, const char *inventory, bool run, struct strs *left_out, struct err *e)
{
	CLEANUP(inventory_run_finish) struct inventory_run a = {.run = run};
	CLEANUP_FREE char *script = run || !inventory ? NULL : find_script(inventory, 0);

	if (script)
		return err_set(e, ERR_REFUSED,
			"%s is a script: with --run Ansible runs it, and takes the hosts that it "
			"prints",
			script);
	a.program = tool_find("ansible-inventory");
	if (!a.program)
		return err_set(e, ERR_MISSING,
			"ansible-inventory is not installed here. Where it is, run "
			"`ansible-inventory%s%s --list >hosts.json`, and give that file",
			inventory ? " -i " : "", inventory ? inventory : "");
	a.inventory = absolute(inventory);
	a.dir = choose_dir();
	if (run_with_vault_fallback(&a, left_out, e))
		return -1;
	*out = a.result.out;
	a.result.out = (struct buf){0};
	return 0;
}

int init_from_ansible(struct import_hosts *out, const char *inventory, bool run, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {.max = LIST_MAX};

	if (str_eq(inventory, "-")) {
		if (file_read_stdin(&text, LIST_MAX, e))
			return -1;
		return ansible_hosts(out, buf_str(&text), text.len, "standard input", e);
	}
	if (inventory && !file_is_dir(inventory) && file_read(&text, inventory, LIST_MAX, e))
		return -1;
	if (!ansible_is_list(buf_str(&text))) {
		buf_finish(&text);
		if (list_inventory(&text, inventory, run, &out->left_out, e))
			return -1;
	}
	return ansible_hosts(
		out, buf_str(&text), text.len, inventory ? inventory : "Ansible's inventory", e);
}
