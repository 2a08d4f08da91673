#include "config.h"

#include <string.h>

#include "cli/enrol/enrol.h"
#include "cli/enrol/own_sudo.h"
#include "cli/enrol/steps.h"
#include "config/gate/install.h"
#include "config/sudo/sudoers.h"
#include "cli/setup/accounts.h"

#define SSH_CONFIG "/etc/opsdeck/ssh_config"

static const char put_host[] =
#include "cli/enrol/put_host.sh.inc"
	;

bool enrol_gets_gate(const struct enrol *en, const struct enrol_host *h)
{
	CLEANUP_FREE char *list = gate_list(en->clone.accepted->catalogue, h->host, true);
	CLEANUP(strmap_finish) struct strmap lines = {0};

	enrol_key_lines(&lines, en, h);
	return h->host->sudo != SUDO_NONE || lines.keys.n ||
	       (!gate_is_in_home(h->host) && strstr(list, HELPER_PREFIX));
}

static void add_ssh_config(struct buf *out, const struct enrol *en, const struct enrol_host *h)
{
	if (h->machine && en->options->system)
		own_ssh_extras(out, en->ssh, h->machine);
}

/* Append each text under a heading that names the hosts concerned, and free `texts`. */
static void show_groups(struct buf *out, struct doc *texts, const char *title)
{
	for (size_t i = 0; i < doc_len(texts); i++)
		buf_addf(out, "\n--- %s %s\n%s", title, doc_str(doc_value(texts, i)),
			doc_key(texts, i));
	doc_free(texts);
}

/* Show the boundaries, and the scripts of custom step types, which root runs even for a preview. */
static void show_runner(struct buf *out, const struct enrol *en)
{
	const struct catalogue *c = en->clone.accepted->catalogue;
	struct doc *boundaries = doc_new_map();
	const struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));)
		if (h->boundary)
			enrol_group(boundaries, *h->boundary ? h->boundary : "(empty)\n", h->name);
	for (size_t i = 0; doc_len(boundaries) && i < c->type_count; i++)
		if (!c->types[i].shipped)
			buf_addf(out,
				"\n"
				"--- your own step type %s, which root runs\n"
				"%s",
				c->types[i].name, c->types[i].script);
	show_groups(out, boundaries, "the runner in " RUNNER_DIR ", and this boundary/HOST, for");
}

static void add_keys(struct buf *out, const struct enrol *en, const struct enrol_host *h)
{
	CLEANUP(strmap_finish) struct strmap lines = {0};
	enum identity id;

	enrol_key_lines(&lines, en, h);
	for (size_t i = 0; i < lines.keys.n; i++) {
		const char *login =
			identity_parse(lines.keys.v[i], &id) ? h->host->user[id] : JUMP_ACCOUNT;

		buf_addf(out, "%s%s: %s\n", login, str_eq(login, h->login) ? " (your login)" : "",
			lines.values.v[i]);
	}
}

static void add_root_commands(struct buf *out, const struct catalogue *all, const struct host *h)
{
	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++) {
		CLEANUP(strs_finish) struct strs entries = {0};
		struct err e;

		if (!c->on_bastion && check_applies(c, h) &&
			gate_check_entries(&entries, c, h, true, &e))
			buf_addf(out, "left out: %s\n", e.msg);
		for (size_t i = 0; i < entries.n; i++)
			buf_addf(out, "%s: %s\n", c->name, entries.v[i]);
	}
}

bool enrol_show_install(struct buf *out, struct enrol *en)
{
	struct doc *keys = doc_new_map(), *sudoers = doc_new_map(), *configs = doc_new_map(),
		   *lists = doc_new_map(), *crons = doc_new_map();
	const struct enrol_host *h;
	bool any = false;

	for (size_t i = 0; (h = enrol_next(en, &i));) {
		CLEANUP(buf_finish) struct buf lines = {0}, config = {0}, commands = {0};
		CLEANUP_FREE char *rules = sudoers_text(h->host);
		bool gate = enrol_gets_gate(en, h);

		add_keys(&lines, en, h);
		add_ssh_config(&config, en, h);
		if (gate)
			add_root_commands(&commands, en->clone.accepted->catalogue, h->host);
		enrol_group(keys, buf_str(&lines), h->name);
		enrol_group(configs, buf_str(&config), h->name);
		enrol_group(sudoers, rules, h->name);
		enrol_group(lists, buf_str(&commands), h->name);
		if (h->logs_cron)
			enrol_group(
				crons, "cron's present ExecStart, followed by -L 15\n", h->name);
		any = any || gate || config.len;
	}
	show_groups(out, keys,
		"accounts (made if missing), and the server's keys in place of any earlier ones, "
		"on");
	show_groups(out, configs, SSH_CONFIG " of this machine, for");
	show_groups(out, sudoers, SUDOERS_FILE " on");
	show_groups(out, lists, "the commands in " GATE_ROOT_LIST " on");
	show_groups(out, crons, CRON_DROP_IN " on");
	show_runner(out, en);
	return any;
}

static int install_ssh_config(struct enrol *en, struct enrol_host *h)
{
	CLEANUP(buf_finish) struct buf config = {0}, script = {0};

	add_ssh_config(&config, en, h);
	if (!config.len)
		return 0;
	buf_addf(&script, "%sput_host " SSH_CONFIG " " SETUP_SERVER " %s ", put_host, h->name);
	shell_quote(&script, config.data);
	return own_sudo_run(&en->sudo, NULL, "this machine", script.data, true, NULL, &h->error);
}

/* Install accounts, gate and keys. authorized_keys changes only after the gate passes its test. */
void enrol_install(struct enrol *en)
{
	struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));) {
		CLEANUP(buf_finish) struct buf script = {0};

		if (install_ssh_config(en, h) || !enrol_gets_gate(en, h))
			continue;
		enrol_define_logins(&script, en, h);
		buf_adds(&script, "make_logins\n{\n");
		gate_installer(&script, en->clone.accepted->catalogue, h->host);
		buf_adds(&script, "} || exit\n");
		if (h->logs_cron)
			buf_adds(&script, RUNNER_DIR
				"/opsdeck-jobs log-cron-results </dev/null ||\n"
				"note 'cron does not log results: see the runbook jobs'\n");
		buf_adds(&script, "admit_keys\n");
		enrol_change_host(en, h, buf_str(&script));
	}
}
