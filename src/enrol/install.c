#include "config.h"

#include <string.h>

#include "base/mem.h"
#include "console/out.h"
#include "enrol/enrol.h"
#include "enrol/own_sudo.h"
#include "enrol/steps.h"
#include "estate/gate/install.h"
#include "estate/sudo/sudoers.h"
#include "setup/accounts.h"

#define SSH_CONFIG "/etc/opsdeck/ssh_config"

static const char set_key[] =
#include "host/set_key.sh.inc"
	;

static const char logins[] =
#include "host/logins.sh.inc"
	;

static const char put_host[] =
#include "enrol/put_host.sh.inc"
	;

/* What is done for one host. */
struct install_job {
	struct buf keys, sudoers, ssh_config; /* to show */
	struct buf there, here;		      /* scripts */
};

static void job_finish(struct install_job *j)
{
	buf_finish(&j->keys);
	buf_finish(&j->sudoers);
	buf_finish(&j->ssh_config);
	buf_finish(&j->there);
	buf_finish(&j->here);
}

static void add_call(struct buf *script, const char *const *words)
{
	for (; *words; words++) {
		shell_quote(script, *words);
		buf_addc(script, words[1] ? ' ' : '\n');
	}
}

static bool is_jump_host(const struct fleet *f, const char *name)
{
	for (size_t i = 0; i < f->host_count; i++)
		for (size_t k = 0; k < f->hosts[i].hop_count; k++)
			if (str_eq(f->hosts[i].hops[k].name, name))
				return true;
	return false;
}

void enrol_define_logins(struct buf *script)
{
	shell_assign(script, "set_key", set_key);
	buf_adds(script, logins);
}

bool enrol_is_own_account(const struct enrol_host *h, const char *login)
{
	return str_starts(login, "opsdeck-") && !str_eq(login, h->login);
}

/* Return the type and the bytes of a public key, without its comment. Caller frees. */
static char *bare_key(const char *key)
{
	size_t type = strcspn(key, " ");

	return xstrndup(key, key[type] ? type + 1 + strcspn(key + type + 1, " ") : type);
}

char *enrol_key_line(const struct enrol *en, const struct enrol_host *h, enum identity id)
{
	const char *given = doc_get_str(en->server_keys, identity_name(id), NULL);
	bool reads = id == IDENTITY_READ, own = str_eq(h->host->user[id], h->login);
	CLEANUP_FREE char *key = given ? bare_key(given) : NULL;
	const char *options = "restrict";

	if (!key || !h->machine || (h->host->sudo == SUDO_NONE && !(reads && own)))
		return NULL;
	/*
	 * A host without opsdeck's accounts may run dropbear, which allows no exceptions to
	 * `restrict`.
	 */
	if (reads && is_jump_host(en->fleet, h->name))
		options = own ? "no-pty,no-agent-forwarding,no-X11-forwarding"
			      : "restrict,port-forwarding";
	return xasprintf("%s %s " KEY_COMMENT "%s", options, key, identity_name(id));
}

static void add_key(
	struct install_job *j, const struct enrol *en, const struct enrol_host *h, enum identity id)
{
	char *const *user = h->host->user;
	CLEANUP_FREE char *line = enrol_key_line(en, h, id), *key = NULL;
	bool sole = enrol_is_own_account(h, user[id]) &&
		    !str_eq(user[IDENTITY_READ], user[IDENTITY_APPLY]);

	if (!line)
		return;
	key = bare_key(strchr(line, ' ') + 1);
	buf_addf(&j->keys, "%s%s: %s\n", user[id],
		str_eq(user[id], h->login) ? " (your login)" : "", line);
	if (!j->there.len)
		enrol_define_logins(&j->there);
	add_call(&j->there, (const char *const[]){"let_in", user[id], key, line,
				    strrchr(line, ' ') + 1, sole ? "sole" : "", NULL});
}

/* The caller finishes the job in any case. */
static int job_init(
	struct install_job *j, const struct enrol *en, const struct enrol_host *h, struct err *e)
{
	const struct catalogue *c = en->clone.accepted->catalogue;
	CLEANUP_FREE char *sudoers = sudoers_text(h->host);

	*j = (struct install_job){0};
	for (int id = 0; id < IDENTITY_COUNT; id++)
		add_key(j, en, h, (enum identity)id);
	if (h->machine && en->options->system)
		own_ssh_extras(&j->ssh_config, en->ssh, h->machine);
	if (j->ssh_config.len) {
		buf_adds(&j->here, put_host);
		add_call(&j->here, (const char *const[]){"put_host", SSH_CONFIG, SETUP_SERVER,
					   h->name, buf_str(&j->ssh_config), NULL});
	}
	(void)e;
	buf_adds(&j->sudoers, sudoers);
	if (h->host->sudo != SUDO_NONE || j->keys.len)
		gate_installer(&j->there, c, h->host);
	return 0;
}

/* ---- showing ---- */

/* Takes `texts`. */
static void show_groups(struct buf *out, struct doc *texts, const char *title)
{
	for (size_t i = 0; i < doc_len(texts); i++)
		buf_addf(out, "\n--- %s %s\n%s", title, doc_str(doc_value(texts, i)),
			doc_key(texts, i));
	doc_free(texts);
}

/* A kind of the ops repo is code that root will run, even before an approval. */
static void show_runner(struct buf *out, const struct enrol *en)
{
	const struct catalogue *c = en->clone.accepted->catalogue;
	struct doc *boundaries = doc_new_map();
	const struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));)
		if (h->boundary)
			enrol_group(boundaries, *h->boundary ? h->boundary : "(empty)\n", h->name);
	for (size_t i = 0; doc_len(boundaries) && i < c->kind_count; i++)
		if (!c->kinds[i].shipped)
			buf_addf(out, "\n--- your own kind %s, which root runs\n%s",
				c->kinds[i].name, c->kinds[i].script);
	show_groups(out, boundaries, "the runner in " RUNNER_DIR ", and this boundary/HOST, for");
}

bool enrol_show_install(struct buf *out, struct enrol *en)
{
	struct doc *keys = doc_new_map(), *sudoers = doc_new_map(), *configs = doc_new_map();
	struct enrol_host *h;
	bool any = false;

	for (size_t i = 0; (h = enrol_next(en, &i));) {
		struct install_job j;

		if (!job_init(&j, en, h, &h->error)) {
			enrol_group(keys, buf_str(&j.keys), h->name);
			enrol_group(sudoers, buf_str(&j.sudoers), h->name);
			enrol_group(configs, buf_str(&j.ssh_config), h->name);
			any = any || j.there.len || j.here.len;
		}
		job_finish(&j);
	}
	show_groups(out, keys,
		"accounts (made if missing), and the server's keys in place of any earlier ones, "
		"on");
	show_groups(out, configs, SSH_CONFIG " of this machine, for");
	show_groups(out, sudoers, SUDOERS_FILE " on");
	show_runner(out, en);
	return any;
}

/* ---- installing ---- */

int enrol_run_script(struct enrol *en, struct enrol_host *h, const char *script, bool as_root,
	struct buf *output)
{
	if (!own_sudo_run(&en->sudo, h->machine, h->name, script, as_root, output, &h->error))
		return 0;
	if (h->error.code == ERR_REFUSED && str_starts(h->error.msg, "sudo ")) {
		struct err why = h->error;

		err_set(&h->error, why.code, "%.500s, or use --no-sudo", why.msg);
	}
	return -1;
}

/* Run the job's scripts. `said` gets what the host printed. */
static int job_run(
	const struct install_job *j, struct enrol *en, struct enrol_host *h, struct buf *said)
{
	if (j->here.len && own_sudo_run(&en->sudo, NULL, "this machine", buf_str(&j->here), true,
				   NULL, &h->error))
		return -1;
	return j->there.len ? enrol_run_script(
				      en, h, buf_str(&j->there), h->host->sudo != SUDO_NONE, said)
			    : 0;
}

void enrol_install(struct enrol *en)
{
	struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));) {
		CLEANUP(job_finish) struct install_job j = {0};
		CLEANUP(buf_finish) struct buf said = {0};
		bool failed = job_init(&j, en, h, &h->error) || job_run(&j, en, h, &said);

		if (failed)
			out_printf("%s: failed\n", h->name);
	}
}
