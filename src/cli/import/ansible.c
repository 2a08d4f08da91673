#include "config.h"

#include "cli/import/ansible.h"

#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"

#define GROUPS_MAX 1000

struct inventory {
	const char *name;
	const struct ansible_defaults *defaults;
	const struct doc *top; /* the inventory: a map of the groups, plus `_meta` */
	struct strs hosts;     /* all host names, sorted */
	bool *members;	       /* membership matrix: one flag per group and host */
	bool *filled;	       /* for each group, true once its members have been resolved */
};

/* Return the offset of the JSON. A verbose Ansible prints other lines before it. */
static size_t find_json(const char *text, size_t n)
{
	size_t at = text_bom(text, n);

	while (at < n && text[at + strspn(text + at, " \t")] != '{')
		at += strcspn(text + at, "\n") + 1;
	return at < n ? at : 0;
}

bool ansible_is_list(const char *text)
{
	text += find_json(text, strlen(text));
	return text[strspn(text, " \t")] == '{' && strstr(text, "\"_meta\"");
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

/*
 * Return the host variable ansible_NAME, or `usual` if it is not set. As in Ansible, the older
 * ansible_ssh_NAME comes first. NULL with a note if only Ansible can evaluate it. Caller frees.
 */
static char *take_var(
	const struct doc *vars, const char *name, const char *usual, struct strs *notes)
{
	CLEANUP_FREE char *older = xasprintf("ansible_ssh_%s", name),
			  *newer = xasprintf("ansible_%s", name);
	const char *key = doc_type(doc_get(vars, older)) != DOC_NULL ? older : newer;
	const struct doc *v = doc_get(vars, key);
	const char *text = doc_str(v);

	if (doc_type(v) == DOC_NULL)
		return xstrdup(usual);
	if (!text) /* Ansible wraps text that it must not take for a template */
		text = doc_get_str(v, "__ansible_unsafe", NULL);
	if (doc_type(v) == DOC_INT)
		return xasprintf("%lld", (long long)doc_int(v));
	if (text && !strstr(text, "{{"))
		return xstrdup(text);
	strs_addf(notes, "%s is %s and was not imported", key, text ? "a template" : "encrypted");
	return NULL;
}

static void add_host(struct import_hosts *out, const struct inventory *inv, size_t i)
{
	const char *name = inv->hosts.v[i];
	const struct doc *vars = doc_get(doc_get(doc_get(inv->top, "_meta"), "hostvars"), name);
	const char *why = skip_reason(name, doc_get_str(vars, "ansible_connection", NULL));
	CLEANUP(strs_finish) struct strs notes = {0};
	CLEANUP_FREE char *address = take_var(vars, "host", NULL, &notes),
			  *port = take_var(vars, "port", inv->defaults->port, &notes),
			  *user = take_var(vars, "user", inv->defaults->user, &notes);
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

int ansible_hosts(struct import_hosts *out, const char *text, size_t n, const char *name,
	const struct ansible_defaults *defaults, struct err *e)
{
	struct inventory inv = {.name = name, .defaults = defaults};
	size_t start = find_json(text, n);
	CLEANUP(doc_freep) struct doc *top = NULL;
	int rc;

	if (json_read_foreign(&top, text + start, n - start, name,
		    NULL)) /* parse errors may quote a secret */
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
