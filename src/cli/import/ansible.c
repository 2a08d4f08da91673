#include "config.h"

#include "cli/import/ansible.h"

#include <ctype.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/event/child.h"
#include "cli/console/out.h"
#include "cli/console/tool.h"

#define GROUPS_MAX 1000

struct inventory {
	const char *name;
	const struct doc *top; /* the inventory: a map of the groups, plus `_meta` */
	struct strs hosts;     /* all host names, sorted */
	bool *members;	       /* membership matrix: one flag per group and host */
	bool *filled;	       /* for each group, true once its members have been resolved */
};

bool ansible_is_list(const char *text)
{
	while (isspace((unsigned char)*text))
		text++;
	return *text == '{' && strstr(text, "\"_meta\"");
}

static size_t group_index(const struct inventory *inv, const char *name)
{
	size_t i = 0;

	while (i < doc_len(inv->top) && !str_eq(doc_key(inv->top, i), name))
		i++;
	return i;
}

static int by_name(const void *name, const void *at)
{
	return strcmp(name, *(char *const *)at);
}

static size_t host_index(const struct inventory *inv, const char *name)
{
	char **at = bsearch(name, inv->hosts.v, inv->hosts.n, sizeof *inv->hosts.v, by_name);

	return at ? (size_t)(at - inv->hosts.v) : inv->hosts.n;
}

/* Mark the members of an Ansible group: its own hosts and those of its child groups. */
static void fill_members(struct inventory *inv, size_t group)
{
	const struct doc *g = doc_value(inv->top, group), *hosts = doc_get(g, "hosts"),
			 *children = doc_get(g, "children");
	bool *row = inv->members + group * inv->hosts.n;

	if (inv->filled[group])
		return;
	inv->filled[group] = true; /* set before recursing, because groups may form a loop */
	for (size_t i = 0; i < doc_len(hosts); i++)
		if (doc_str(doc_at(hosts, i)))
			row[host_index(inv, doc_str(doc_at(hosts, i)))] = true;
	for (size_t i = 0; i < doc_len(children); i++) {
		size_t child = group_index(inv, doc_str(doc_at(children, i)));

		if (child == doc_len(inv->top))
			continue;
		fill_members(inv, child);
		for (size_t k = 0; k < inv->hosts.n; k++)
			row[k] |= inv->members[child * inv->hosts.n + k];
	}
}

static void add_tags(struct import_host *h, const struct inventory *inv, size_t host)
{
	for (size_t i = 0; i < doc_len(inv->top); i++) {
		char *tag;

		if (!inv->members[i * inv->hosts.n + host])
			continue;
		tag = import_name(doc_key(inv->top, i));
		if (!name_is_valid(tag) || str_eq(tag, "all") || str_eq(tag, "ungrouped") ||
			strs_has(&h->tags, tag))
			free(tag);
		else
			strs_take(&h->tags, tag);
	}
}

static int find_hosts(struct inventory *inv, struct err *e)
{
	const struct doc *vars = doc_get(doc_get(inv->top, "_meta"), "hostvars");
	CLEANUP(strs_finish) struct strs all = {0};

	for (size_t i = 0; i < doc_len(vars); i++)
		strs_add(&all, doc_key(vars, i));
	for (size_t i = 0; i < doc_len(inv->top); i++) {
		const struct doc *hosts = doc_get(doc_value(inv->top, i), "hosts");

		for (size_t k = 0; k < doc_len(hosts); k++)
			if (doc_str(doc_at(hosts, k)))
				strs_add(&all, doc_str(doc_at(hosts, k)));
	}
	strs_sort(&all);
	for (size_t i = 0; i < all.n; i++)
		if (!i || !str_eq(all.v[i], all.v[i - 1]))
			strs_add(&inv->hosts, all.v[i]);
	if (inv->hosts.n > IMPORT_HOSTS_MAX)
		return err_set(e, ERR_LIMIT, "%s: cannot import more than %d hosts", inv->name,
			IMPORT_HOSTS_MAX);
	return 0;
}

/* Explain why opsdeck cannot reach the host over SSH, or return NULL. */
static const char *skip_reason(const char *name, const char *connection)
{
	static const char *const ssh[] = {"ssh", "smart", "paramiko", "paramiko_ssh"};

	if (connection && str_starts(connection, "ansible.builtin."))
		connection += strlen("ansible.builtin.");
	if (str_eq(connection, "local") || str_eq(name, "localhost"))
		return "it is this machine";
	for (size_t i = 0; i < sizeof ssh / sizeof *ssh; i++)
		if (!connection || str_eq(connection, ssh[i]))
			return NULL;
	return "Ansible does not reach it by SSH";
}

/* Return a host variable, or NULL with a note if only Ansible can evaluate it. Caller frees. */
static char *take_var(const struct doc *vars, const char *key, struct strs *notes)
{
	const struct doc *v = doc_get(vars, key);
	const char *text = doc_str(v);

	if (doc_type(v) == DOC_INT)
		return xasprintf("%lld", (long long)doc_int(v));
	if (text && !strstr(text, "{{"))
		return xstrdup(text);
	if (doc_type(v) != DOC_NULL)
		strs_addf(notes, "%s is %s and was not imported", key,
			text ? "a template" : "encrypted");
	return NULL;
}

static void add_host(struct import_hosts *out, const struct inventory *inv, size_t i)
{
	const char *name = inv->hosts.v[i];
	const struct doc *vars = doc_get(doc_get(doc_get(inv->top, "_meta"), "hostvars"), name);
	const char *why = skip_reason(name, doc_get_str(vars, "ansible_connection", NULL));
	CLEANUP(strs_finish) struct strs notes = {0};
	CLEANUP_FREE char *address = take_var(vars, "ansible_host", &notes),
			  *port = take_var(vars, "ansible_port", &notes),
			  *user = take_var(vars, "ansible_user", &notes);
	struct import_host *h = NULL;

	if (why)
		strs_addf(&out->left_out, "%s: %.64s: %s", inv->name, name, why);
	else
		h = import_host_add(out, &(struct import_entry){.place = inv->name,
						 .name = name,
						 .address = address,
						 .port = port,
						 .user = user});
	if (h) {
		strs_copy(&h->notes, &notes);
		if (doc_get(vars, "ansible_ssh_common_args") ||
			doc_get(vars, "ansible_ssh_extra_args"))
			strs_add(&h->notes, "Ansible's arguments for ssh are not imported");
		add_tags(h, inv, i);
	}
}

static int check_groups(const struct inventory *inv, struct strs *left_out, struct err *e)
{
	if (!doc_get(doc_get(inv->top, "_meta"), "hostvars"))
		return err_set(e, ERR_INPUT,
			"%s is not what `ansible-inventory --list` prints: _meta.hostvars is "
			"missing",
			inv->name);
	if (doc_len(inv->top) > GROUPS_MAX)
		return err_set(e, ERR_LIMIT, "%s: cannot import more than %d groups", inv->name,
			GROUPS_MAX);
	for (size_t i = 0; i < doc_len(inv->top); i++) {
		const char *group = doc_key(inv->top, i);
		CLEANUP_FREE char *tag = import_name(group);

		if (!str_eq(group, "_meta") && !name_is_valid(tag))
			strs_addf(left_out, "%s: the group \"%.64s\" cannot be a tag", inv->name,
				group);
		if (doc_len(doc_get(doc_value(inv->top, i), "vars")))
			return err_set(e, ERR_INPUT,
				"%s: the variables of the group \"%.64s\" are separate from its "
				"hosts: use `ansible-inventory --list` without --export",
				inv->name, group);
	}
	return 0;
}

int ansible_hosts(
	struct import_hosts *out, const char *text, size_t n, const char *name, struct err *e)
{
	struct inventory inv = {.name = name};
	CLEANUP(doc_freep) struct doc *top = NULL;
	int rc;

	if (json_read_foreign(&top, text, n, name, NULL)) /* parse errors may quote a secret */
		return err_set(e, ERR_INPUT,
			"%s is not what `ansible-inventory --list` prints: it is not JSON", name);
	inv.top = top;
	rc = check_groups(&inv, &out->left_out, e) ? -1 : find_hosts(&inv, e);
	if (!rc) {
		inv.members = xcalloc(doc_len(top) * inv.hosts.n + 1, sizeof *inv.members);
		inv.filled = xcalloc(doc_len(top), sizeof *inv.filled);
		for (size_t i = 0; i < doc_len(top); i++)
			fill_members(&inv, i);
		for (size_t i = 0; i < inv.hosts.n; i++)
			add_host(out, &inv, i);
	}
	free(inv.members);
	free(inv.filled);
	strs_finish(&inv.hosts);
	return rc;
}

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

static int list_inventory(
	struct buf *out, const char *inventory, bool run, struct strs *left_out, struct err *e)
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
	if (run_with_vault_fallback(&a, left_out, e))
		return -1;
	*out = a.result.out;
	a.result.out = (struct buf){0};
	return 0;
}

int import_from_ansible(struct import_hosts *out, const char *inventory, bool run, struct err *e)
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
