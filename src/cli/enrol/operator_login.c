#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/event/child.h"
#include "base/hash.h"
#include "base/mem.h"
#include "client/client.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "cli/console/tool.h"
#include "cli/enrol/steps.h"
#include "config/runner/runner.h"
#include "io/ssh/hostkey/known_hosts.h"

#define SSH_FAILED 255
#define DEADLINE_MS 60000
#define OUTPUT_MAX ((size_t)1 << 20)

/* A group of machines or hosts for which ssh runs in parallel. */
struct batch {
	struct strs names;
	void **v;
	size_t n, cap;
};

static void batch_add(struct batch *b, const char *name, void *item)
{
	strs_add(&b->names, name);
	*ARR_ADD(b->v, b->n, b->cap) = item;
}

static void batch_finish(struct batch *b)
{
	strs_finish(&b->names);
	free(b->v);
}

static void ssh_failed(struct err *e, const char *name, const struct child_result *r)
{
	const char *errors = buf_str(&r->err);

	if (r->timed_out)
		err_set(e, ERR_TIMEOUT,
			"ssh or the command that it ran gave no answer within %d seconds; if "
			"Tailscale SSH wants a check, log in with ssh first",
			DEADLINE_MS / 1000);
	else if (r->exit_status != SSH_FAILED)
		own_ssh_error(e, ERR_FAIL, *errors ? errors : buf_str(&r->out));
	else if (strstr(errors, "REVOKED HOST KEY"))
		err_set(e, ERR_CONFLICT, "the host key is revoked: give the host a new one");
	else if (strstr(errors, "Host key verification failed"))
		err_set(e, ERR_CONFLICT,
			"the host key has changed: find out why, then see `ssh %s` and `opsdeck "
			"proposal review key:%s`",
			name, name);
	else
		own_ssh_error(e,
			strstr(errors, "Permission denied") ? ERR_REFUSED : ERR_UNREACHABLE,
			errors);
}

/* Exchange a machine's host keys with the server: the side that has no keys gets the other's. */
static int exchange_keys(struct enrol *en, struct machine *m, const char *host, struct err *e)
{
	struct doc *args = doc_new_map(), *answer;

	doc_set_str(args, "name", m->at.key_name);
	doc_set_int(args, "port", m->at.port);
	doc_set_str(args, "add", buf_str(&m->keys));
	doc_set_str(args, "host", host);
	if (client_call(en->clone.client, REQUEST_KEYS, args, NULL, NULL, &answer, e))
		return -1;
	if (!m->keys.len)
		buf_adds(&m->keys, doc_get_str(answer, "keys", ""));
	doc_free(answer);
	return 0;
}

int enrol_give_keys(struct enrol *en, bool new_hosts, struct err *e)
{
	struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));) {
		const struct host *was = fleet_host(en->clone.accepted->fleet, h->name);
		bool is_new = !was || was->port != h->host->port ||
			      !str_eq(host_key_name(was), host_key_name(h->host));

		for (struct machine *m = h->machine; m && is_new == new_hosts; m = m->via)
			if (exchange_keys(en, m, h->name, e))
				return -1;
	}
	return 0;
}

static const char *first_key(const struct machine *m)
{
	return known_hosts_skip_revoked(buf_str(&m->keys));
}

/* Add the operator's known host keys; if the server already has a key, add only revocations. */
static void add_own_keys(struct machine *m)
{
	bool has_key = first_key(m);
	CLEANUP(strs_finish) struct strs lines = {0};
	CLEANUP(buf_finish) struct buf own = {0};

	own_ssh_known_keys(&own, m);
	strs_split(&lines, buf_str(&own), '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (*lines.v[i] && (!has_key || *lines.v[i] == '@'))
			buf_addf(&m->keys, "%s\n", lines.v[i]);
}

static void prepare_fetch(void *arg, size_t i, struct strs *argv, struct buf *input)
{
	own_ssh_command(argv, input, ((struct batch *)arg)->v[i], OWN_SSH_FETCH, ":");
}

static int on_fetched(void *arg, size_t i, struct child_result *r, struct err *e)
{
	struct machine *m = ((struct batch *)arg)->v[i];

	(void)e;
	own_ssh_fetched_key(&m->keys, m);
	if (!first_key(m))
		ssh_failed(&m->error, m->at.name, r);
	return 0;
}

static void show_key(const struct machine *m)
{
	CLEANUP(buf_finish) struct buf key = {0}, fingerprint = {0};
	CLEANUP(strs_finish) struct strs words = {0};

	strs_split(&words, first_key(m), ' ');
	if (words.n > 2 && !base64_decode(&key, words.v[2], strcspn(words.v[2], "\n"), NULL)) {
		key_fingerprint(&fingerprint, key.data, key.len);
		out_printf("  %s (%s port %d)\n    %s %s\n", m->at.name, m->at.address, m->at.port,
			words.v[1], buf_str(&fingerprint));
	}
}

/* Ask the operator to confirm unknown host keys. --yes does not skip this question. */
static void confirm_keys(const struct batch *unknown)
{
	size_t shown = 0;

	for (size_t i = 0; i < unknown->n; i++) {
		if (!first_key(unknown->v[i]))
			continue;
		if (!shown++)
			out_printf("\nThese host keys are not in your known_hosts:\n");
		show_key(unknown->v[i]);
	}
	if (shown && console_is_terminal() &&
		console_ask_word(
			"Compare them with the hosts' consoles. Type yes to trust them:", "yes"))
		return;
	for (size_t i = 0; i < unknown->n; i++) {
		struct machine *m = unknown->v[i];

		if (!m->error.code)
			err_set(&m->error, ERR_REFUSED,
				"the host key is unknown: confirm it on a terminal, here or with "
				"ssh");
	}
}

/* Set *known if the server already trusts the fetched host key under the host's old address. */
static int has_only_moved(bool *known, struct enrol *en, const struct machine *m, struct err *e)
{
	const struct enrol_host *h;

	*known = false;
	for (size_t i = 0; first_key(m) && (h = enrol_next(en, &i));) {
		const struct host *was = fleet_host(en->clone.accepted->fleet, h->name);
		CLEANUP_FREE char *name = NULL, *key = NULL;
		struct machine old = {0};

		if (h->machine != m || !was || was->transport != TRANSPORT_SSH)
			continue;
		old.at = (struct hop){
			.key_name = name = xstrdup(host_key_name(was)), .port = was->port};
		if (exchange_keys(en, &old, NULL, e))
			return -1;
		key = xstrndup(first_key(m), strcspn(first_key(m), "\n"));
		*known = strstr(buf_str(&old.keys), key) && !strchr(buf_str(&old.keys), '@');
		buf_finish(&old.keys);
	}
	return 0;
}

static int confirm_new_keys(struct enrol *en, const struct batch *fetched, struct err *e)
{
	CLEANUP(batch_finish) struct batch unknown = {0};

	for (size_t i = 0; i < fetched->n; i++) {
		bool known;

		if (has_only_moved(&known, en, fetched->v[i], e))
			return -1;
		if (!known)
			batch_add(&unknown, fetched->names.v[i], fetched->v[i]);
	}
	confirm_keys(&unknown);
	return 0;
}

/* Find trusted host keys: the server's, else the operator's, else fetch keys for confirmation. */
static int establish_host_keys(struct enrol *en, size_t depth, struct err *e)
{
	CLEANUP(batch_finish) struct batch unknown = {0};
	const struct tool_spec spec = {.items = &unknown.names,
		.prepare = prepare_fetch,
		.out_max = OUTPUT_MAX,
		.deadline_ms = DEADLINE_MS};

	for (struct machine *m = own_ssh_machines(en->ssh); m; m = m->next) {
		if (m->depth != depth || !m->at.key_name)
			continue;
		if (m->via && m->via->error.code) {
			m->error = m->via->error;
			err_prefix(&m->error, "jump host %s", m->via->at.name);
			continue;
		}
		if (exchange_keys(en, m, NULL, e))
			return -1;
		add_own_keys(m);
		if (!first_key(m))
			batch_add(&unknown, m->at.name, m);
	}
	if (tool_run(&spec, on_fetched, &unknown, e) || confirm_new_keys(en, &unknown, e))
		return -1;
	for (struct machine *m = own_ssh_machines(en->ssh); m; m = m->next)
		if (m->depth == depth && m->keys.len && !m->error.code && own_ssh_trust(m, e))
			return -1;
	return 0;
}

static void login_command(
	struct strs *argv, struct buf *input, const struct enrol_host *h, enum own_ssh_mode mode)
{
	static const char probe[] =
#include "host/login.sh.inc"
		;
	CLEANUP(buf_finish) struct buf script = {0};

	shell_assign(&script, "reader", h->host->user[IDENTITY_READ]);
	shell_assign(&script, "apply", h->host->user[IDENTITY_APPLY]);
	shell_assign(&script, "runner", RUNNER);
	shell_assign(&script, "tools", RUNNER_TOOLS);
	buf_adds(&script, probe);
	own_ssh_command(argv, input, h->machine, mode, buf_str(&script));
}

void enrol_take_lines(struct strs *out, const struct buf *text, const char *prefix)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, buf_str(text), '\n');
	for (size_t i = 0; i < lines.n; i++)
		if (str_starts(lines.v[i], prefix))
			strs_add(out, lines.v[i] + strlen(prefix));
}

static void take_login(struct enrol_host *h, const struct child_result *r)
{
	h->error = (struct err){0};
	enrol_take_lines(&h->has, &r->out, "opsdeck:has ");
	enrol_take_lines(&h->barred, &r->out, "opsdeck:barred ");
	enrol_take_lines(&h->cluster, &r->out, "opsdeck:cluster ");
	enrol_take_lines(&h->corosync, &r->out, "opsdeck:corosync ");
	enrol_take_lines(&h->lacks, &r->out, "opsdeck:lacks ");
	enrol_take_lines(&h->found_watch, &r->out, "opsdeck:watch ");
	enrol_take_lines(&h->found_lines, &r->out, "opsdeck:line ");
	if (!strstr(buf_str(&r->out), "opsdeck:in\n"))
		ssh_failed(&h->error, h->name, r);
}

static void prepare_login(void *arg, size_t i, struct strs *argv, struct buf *input)
{
	login_command(argv, input, ((struct batch *)arg)->v[i], OWN_SSH_BATCH);
}

static int on_login(void *arg, size_t i, struct child_result *r, struct err *e)
{
	(void)e;
	take_login(((struct batch *)arg)->v[i], r);
	return 0;
}

/* After a key login fails, try a password, if the server has its own keys to install. */
static void try_password(const struct enrol *en, struct enrol_host *h)
{
	CLEANUP(child_result_finish) struct child_result r = {0};
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP(buf_finish) struct buf input = {0};

	err_prefix(
		&h->error, "the host accepts none of your SSH keys (see ssh-add and ssh-copy-id)");
	if (!doc_len(en->server_keys) || !console_is_terminal())
		return;
	out_printf("Logging in to %s:\n", h->name);
	strs_split(&argv, "/bin/sh\n-c\nexec \"$@\" 2>/dev/null\nsh", '\n');
	login_command(&argv, &input, h, OWN_SSH_ASK);
	if (!child_run(&r,
		    &(struct child_spec){.argv = (const char *const *)argv.v,
			    .env = (const char *const *)environ,
			    .input = input.data,
			    .input_len = input.len,
			    .terminal = true},
		    NULL) &&
		!r.exit_status)
		take_login(h, &r);
}

static int try_logins(struct enrol *en, size_t depth, struct err *e)
{
	CLEANUP(batch_finish) struct batch hosts = {0};
	const struct tool_spec spec = {.items = &hosts.names,
		.prepare = prepare_login,
		.out_max = OUTPUT_MAX,
		.deadline_ms = DEADLINE_MS};
	struct enrol_host *h;

	for (size_t i = 0; (h = enrol_next(en, &i));)
		if (h->machine && h->machine->error.code)
			h->error = h->machine->error;
		else if (h->host->hop_count == depth)
			batch_add(&hosts, h->name, h);
	if (tool_run(&spec, on_login, &hosts, e))
		return -1;
	for (size_t i = 0; i < hosts.n; i++) {
		h = hosts.v[i];
		if (h->error.code == ERR_REFUSED)
			try_password(en, h);
		/* A host that only refuses commands (ERR_FAIL) is still usable as a jump host. */
		if (h->machine && h->error.code != ERR_FAIL)
			h->machine->error = h->error;
	}
	return 0;
}

int enrol_log_in(struct enrol *en, struct err *e)
{
	for (size_t depth = 0; depth <= HOPS_MAX; depth++)
		if (establish_host_keys(en, depth, e) || try_logins(en, depth, e))
			return -1;
	return 0;
}
