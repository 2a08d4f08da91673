/* Builds the server's authorized_keys lines for a host, tests the logins, and removes old lines. */
#include "config.h"

#include <string.h>

#include "base/mem.h"
#include "client/client.h"
#include "cli/console/out.h"
#include "cli/enrol/enrol.h"
#include "base/codec/redact/private_files.h"
#include "cli/enrol/steps.h"
#include "config/gate/install.h"

static const char set_key[] =
#include "host/set_key.sh.inc"
	;

static const char functions[] =
#include "host/drop_root.sh.inc"
#include "host/logins.sh.inc"
	;

/* Return the type and the bytes of the server's key, or NULL. Caller frees. */
static char *bare_key(const struct enrol *en, enum identity id)
{
	const char *key = doc_get_str(en->server_keys, identity_name(id), "");
	const char *bytes = strchr(key, ' ');

	return bytes ? xstrndup(key, (size_t)(bytes - key) + 1 + strcspn(bytes + 1, " ")) : NULL;
}

/* Build an authorized_keys line for a server key, or NULL if there is no such key. Caller frees. */
static char *key_line(
	const struct enrol *en, enum identity id, const char *options, const char *command)
{
	CLEANUP_FREE char *key = bare_key(en, id);

	return key ? xasprintf("%s,command=\"%s\" %s " KEY_COMMENT "%s", options, command, key,
			     identity_name(id))
		   : NULL;
}

static char *gate_line(const struct enrol *en, enum identity id, const char *options, bool in_home)
{
	CLEANUP_FREE char *command = xasprintf(
		"%s" GATE_LOGIN "%s", in_home ? GATE_HOME_DIR : RUNNER_DIR, identity_name(id));

	return key_line(en, id, options, command);
}

/*
 * Return the authorized_keys options that let `login` use the host as a jump host, or NULL if the
 * server reaches no machine through that login. Caller frees.
 */
static char *jump_options(const struct enrol *en, const struct enrol_host *h, const char *login)
{
	CLEANUP(buf_finish) struct buf targets = {0};
	const struct fleet *f = en->fleet;

	for (const struct host *far = f->hosts; far < f->hosts + f->host_count; far++)
		for (size_t i = 0; i < far->hop_count; i++) {
			bool last = i + 1 == far->hop_count;
			const char *address = last ? far->address : far->hops[i + 1].address;
			CLEANUP_FREE char *option =
				xasprintf(strchr(address, ':') ? ",permitopen=\"[%s]:%d\""
							       : ",permitopen=\"%s:%d\"",
					address, last ? far->port : far->hops[i + 1].port);

			if (str_eq(far->hops[i].name, h->name) &&
				str_eq(far->hops[i].user, login) &&
				!strstr(buf_str(&targets), option))
				buf_adds(&targets, option);
		}
	if (!targets.len)
		return NULL;
	/*
	 * Dropbear cannot combine `restrict` with forwarding. OpenSSH cannot forbid `ssh -R` for
	 * one key, so limit `ssh -R` to port 1, on which only root can listen.
	 */
	return xasprintf("%s%s",
		strs_has(&h->has, "dropbear")
			? "no-pty,no-agent-forwarding,no-X11-forwarding"
			: "restrict,port-forwarding,permitlisten=\"localhost:1\"",
		targets.data);
}

void enrol_key_lines(struct strmap *out, const struct enrol *en, const struct enrol_host *h)
{
	CLEANUP_FREE char *jump = jump_options(en, h, JUMP_ACCOUNT), *jump_line = NULL;

	for (enum identity id = 0; h->machine && id < IDENTITY_COUNT; id++) {
		const char *login = h->host->user[id];
		bool reads = id == IDENTITY_READ;
		/* Forbid SSH forwarding for root, who could create sockets anywhere. */
		CLEANUP_FREE char *options =
			reads && !str_eq(login, "root") ? jump_options(en, h, login) : NULL;
		CLEANUP_FREE char *line =
			gate_line(en, id, options ? options : "restrict", gate_is_in_home(h->host));

		if (line && (h->host->sudo != SUDO_NONE || (reads && str_eq(login, h->login))))
			strmap_set(out, identity_name(id), line);
	}
	if (jump && (jump_line = key_line(en, IDENTITY_READ, jump, "false")))
		strmap_set(out, "jump", jump_line);
}

void enrol_root_lines(struct strs *out, const struct enrol *en)
{
	for (enum identity id = 0; id < IDENTITY_COUNT; id++)
		if (doc_get(en->server_keys, identity_name(id)))
			strs_take(out, gate_line(en, id, "restrict", false));
}

/* ---- Proxmox clusters ---- */

/* True if `node` may share root's authorized_keys with `h`. Unvisited Proxmox nodes count too. */
static bool shares_keys(const struct enrol *en, const struct enrol_host *h, const struct host *node)
{
	const struct enrol_host *seen = enrol_find(en, node->name);

	if (!h->cluster.n || node->not_enrolled)
		return false;
	if (seen)
		return strs_equal(&seen->cluster, &h->cluster);
	return strs_has(&node->watch, CLUSTER_KEYS) || strs_has(&node->tags, "proxmox");
}

void enrol_root_nodes(
	struct strs *out, const struct enrol *en, const struct enrol_host *h, const struct fleet *f)
{
	for (const struct host *node = f->hosts; node && node < f->hosts + f->host_count; node++)
		if (node->transport == TRANSPORT_SSH && shares_keys(en, h, node) &&
			str_eq(node->user[IDENTITY_READ], "root"))
			strs_add(out, node->name);
}

struct doc *enrol_affected(const struct enrol *en)
{
	struct doc *args = doc_new_map();
	CLEANUP(strs_finish) struct strs names = {0};
	const struct enrol_host *h;

	for (size_t k = 0; k < en->fleet->host_count; k++) {
		const struct host *other = &en->fleet->hosts[k];

		for (size_t i = 0; (h = enrol_next(en, &i));)
			if (h->host == other || shares_keys(en, h, other))
				break;
		if (h)
			strs_add(&names, other->name);
	}
	doc_set_strs(args, "hosts", &names);
	return args;
}

void enrol_assign_list(struct buf *script, const char *name, const struct strs *v, const char *sep)
{
	CLEANUP_FREE char *text = strs_join(v, sep);

	shell_assign(script, name, text);
}

bool enrol_is_own_account(const struct enrol_host *h, const char *login)
{
	return str_starts(login, "opsdeck-") && !str_eq(login, h->login) &&
	       !str_eq(h->host->user[IDENTITY_READ], h->host->user[IDENTITY_APPLY]);
}

void enrol_define_logins(struct buf *script, const struct enrol *en, const struct enrol_host *h)
{
	CLEANUP(strmap_finish) struct strmap lines = {0};
	CLEANUP(strs_finish) struct strs keys = {0}, own = {0};

	buf_adds(script, "lib=" RUNNER_DIR " read_line= apply_line= jump_line=\n");
	enrol_key_lines(&lines, en, h);
	for (size_t i = 0; i < lines.keys.n; i++) {
		buf_adds(script, lines.keys.v[i]);
		shell_assign(script, "_line", lines.values.v[i]);
	}
	for (enum identity id = 0; id < IDENTITY_COUNT; id++) {
		CLEANUP_FREE char *key = bare_key(en, id);

		/* An on-demand server may use the operator's key, which must not be removed. */
		if (key && en->options->system)
			strs_add(&keys, key);
		if (enrol_is_own_account(h, h->host->user[id]))
			strs_add(&own, h->host->user[id]);
	}
	shell_assign(script, "read_login", h->host->user[IDENTITY_READ]);
	shell_assign(script, "apply_login", h->host->user[IDENTITY_APPLY]);
	enrol_assign_list(script, "server_keys", &keys, "\n");
	enrol_assign_list(script, "own_accounts", &own, " ");
	shell_assign(script, "dropbear", strs_has(&h->has, "dropbear") ? "yes" : "");
	shell_assign(script, "set_key", set_key);
	buf_adds(script, functions);
}

int enrol_run_script(struct enrol *en, struct enrol_host *h, const char *script, bool as_root,
	struct buf *output)
{
	if (!own_sudo_run(&en->sudo, h->machine, h->name, script, as_root, output, &h->error))
		return 0;
	if (en->sudo.refused) {
		struct err why = h->error;

		err_set(&h->error, why.code, "%.500s, or use --no-sudo", why.msg);
	}
	return -1;
}

void enrol_change_host(struct enrol *en, struct enrol_host *h, const char *script)
{
	CLEANUP(buf_finish) struct buf output = {0};

	if (enrol_run_script(en, h, script, h->host->sudo != SUDO_NONE, &output))
		out_printf("%s: failed\n", h->name);
	enrol_take_lines(&h->pending, &output, "opsdeck:note ");
}

/* ---- after the commit ---- */

/* Have the server test its logins on the hosts, and replace *answers with the results. */
static int test_logins(struct doc **answers, struct enrol *en, struct err *e)
{
	struct enrol_host *h;

	doc_free(TAKE(*answers));
	if (client_call(en->clone.client, REQUEST_KEYS, enrol_affected(en), NULL, NULL, answers, e))
		return -1;
	for (size_t i = 0; (h = enrol_next(en, &i));) {
		const struct doc *answer = doc_get(*answers, h->name);
		const char *error = doc_get_str(answer, "error", NULL);

		h->has_shell = doc_get_bool(answer, "shell", false);
		if (error)
			err_set(&h->error, ERR_REFUSED,
				"you can log in, but opsdeck cannot: %.300s (if sshd has "
				"AllowUsers or AllowGroups, add %s and %s)",
				error, h->host->user[IDENTITY_READ], h->host->user[IDENTITY_APPLY]);
	}
	return 0;
}

static void retire_keys(struct enrol *en, struct enrol_host *h, const struct doc *answers)
{
	CLEANUP(strs_finish) struct strs nodes = {0}, waiting = {0}, lines = {0};
	CLEANUP(buf_finish) struct buf script = {0};

	enrol_root_nodes(&nodes, en, h, en->fleet);
	for (size_t i = 0; i < nodes.n; i++)
		if (!doc_get_bool(doc_get(answers, nodes.v[i]), "gate", false))
			strs_add(&waiting, nodes.v[i]);
	enrol_root_lines(&lines, en);
	enrol_assign_list(&script, "root_nodes", &nodes, " ");
	enrol_assign_list(&script, "waiting_nodes", &waiting, " ");
	enrol_assign_list(&script, "root_lines", &lines, "\n");
	enrol_define_logins(&script, en, h);
	buf_adds(&script, "retire_keys\n");
	enrol_change_host(en, h, buf_str(&script));
}

int enrol_settle_logins(struct enrol *en, struct err *e)
{
	CLEANUP(doc_freep) struct doc *answers = NULL;
	struct enrol_host *h;
	bool any_cluster = false;

	if (!doc_len(en->server_keys))
		return 0;
	if (test_logins(&answers, en, e))
		return -1;
	for (size_t i = 0; (h = enrol_next(en, &i));) {
		if (h->machine)
			retire_keys(en, h, answers);
		any_cluster = any_cluster || h->cluster.n;
	}
	return any_cluster ? test_logins(&answers, en, e) : 0;
}
