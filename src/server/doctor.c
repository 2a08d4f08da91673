/*
 * The tests of `opsdeck doctor` that need the server's account or keys: the ops repo, the bastion,
 * and a new login to each host with each key.
 */
#include "config.h"

#include <string.h>

#include "base/codec/doc.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/gate/install.h"
#include "io/git/repo.h"
#include "io/ssh/ssh.h"
#include "model/pending_decisions.h"
#include "server/change/apply/request.h"
#include "server/repo/incoming.h"
#include "server/state/core.h"
#include "store/read.h"

#define OUTPUT_MAX 65536
#define BASTION_DEADLINE_MS 30000

struct doctor {
	struct req *request;
	const struct estate *estate; /* the configuration, kept valid by core_borrow */
	size_t next_host, end_host;  /* index range of the hosts that remain to be tested */
	int running;		     /* number of host tests in progress */
	struct doc *tests;
};

struct host_test {
	struct doctor *doctor;
	const struct host *host;
	enum identity identity; /* which of the server's SSH keys is being tested */
	struct doc *result;	/* this host's test result; owned by the list of results */
};

static struct doc *add_test(struct doc *tests, const char *name)
{
	struct doc *test = doc_new_map();

	doc_set_str(test, "name", name);
	doc_push(tests, test);
	return test;
}

/* Set a test result. `fix` is advice, or NULL. Advice is trusted, and so must not quote a host. */
static void set_result(struct doc *test, const char *state, const char *text, const char *fix)
{
	CLEANUP_FREE char *redacted = redact_str(&redact_keyless, text);

	doc_set_str(test, "state", state);
	doc_set_str(test, "text", redacted);
	doc_set_str(test, "fix", fix);
}

/* `clone_tip` is the last commit in the operator's clone, or NULL. */
static void test_repo(struct doc *test, struct server_core *core, const char *clone_tip)
{
	CLEANUP(snapshot_freep) struct snapshot *s = NULL;
	CLEANUP_FREE char *missing = NULL;
	struct err e = core->store_error;

	incoming_refresh(core, true);
	if (e.code || reader_update(core->reader, &s, 0, &e))
		set_result(
			test, "failed", e.msg, "Check the disk of the server's state directory.");
	else if (repo_check_index(core->repo, &e))
		set_result(test, "failed", e.msg, NULL);
	else if ((missing = pending_missing_commit(s)))
		set_result(test, "failed", missing,
			"Remove that cause. The server tries again every minute, and `opsdeck "
			"proposal retry` at once.");
	else if (s->server_error || core_check_fleet(core, &e))
		set_result(test, "failed", s->server_error ? s->server_error : e.msg,
			"Fix what `opsdeck repo validate` reports, then commit and accept that.");
	else if (s->incoming || core->unconfirmed)
		set_result(test, "note",
			"commits are not in force yet: run `opsdeck proposal review commits`",
			NULL);
	else if (s->edits)
		set_result(test, "note", "edits are not in force: commit and accept them", NULL);
	else if (s->remote_error)
		set_result(test, "note", s->remote_error, NULL);
	else if (clone_tip && !repo_has_commit(core->repo, clone_tip))
		set_result(test, "note",
			"your clone has commits that are not in force: `opsdeck proposal review "
			"commits` says how to push them",
			NULL);
	else
		set_result(test, "ok", "the last commit is in force", NULL);
}

/* Return advice for a failed connection, or NULL if the error already gives some. Caller frees. */
static char *connection_fix(const struct host_test *t, const struct transport_result *r)
{
	const struct host *h = t->host;

	if (r->login_refused)
		return xasprintf(
			"Run `opsdeck host enrol %s` to restore the account %s and its key.\n"
			"If sshd still refuses it, as with AllowUsers, `journalctl -u ssh` on the "
			"host says why.",
			h->name, h->user[t->identity]);
	if (r->started)
		return xasprintf(
			"The login works. Check the load, the disks and sudo on %s.", h->name);
	if (r->error.code == ERR_UNREACHABLE)
		return xasprintf(
			"Check that %s is up, and that sshd listens on %s port %d.\n"
			"To correct the address or port in fleet.yml, run `opsdeck repo edit`.",
			h->name, h->address, h->port);
	if (r->error.code == ERR_TIMEOUT)
		return xasprintf(
			"Check that %s is up, that %s port %d is its sshd,\n"
			"and that no firewall drops the connection. If all that is right,\n"
			"sshd hangs: restart it from the host's console.",
			h->name, h->address, h->port);
	if (r->error.code == ERR_REFUSED || r->error.code == ERR_CONFLICT ||
		r->error.code == ERR_LIMIT)
		return NULL;
	return xasprintf("Check the server's %s key: see SSH KEYS in opsdeck-serve(5).",
		identity_name(t->identity));
}

/* Compare a host's sha256sum output, `sums`, with the files that enrolment would install now. */
static int compare_files(const struct host_test *t, const struct strs *sums, struct err *e)
{
	CLEANUP(strmap_finish) struct strmap files = {0};

	gate_files(&files, t->doctor->estate->catalogue, t->host);
	for (size_t i = 0; i < files.keys.n; i++) {
		const char *name = files.keys.v[i];
		CLEANUP_FREE char *line = NULL;
		char sum[SHA256_HEX];

		/* On the bastion, the gate's list of commands need not be up to date. */
		if (t->host->transport == TRANSPORT_LOCAL && str_eq(name, path_base(GATE_LIST)))
			continue;
		sha256_hex(sum, files.values.v[i], strlen(files.values.v[i]));
		line = xasprintf("%s  ./%s", sum, name);
		if (!strs_has(sums, line))
			return err_set(e, ERR_CONFLICT,
				"the installed file %s is out of date or missing", name);
	}
	return 0;
}

static int check_gate(const struct host_test *t, const struct transport_result *r, struct err *e)
{
	CLEANUP(strs_finish) struct strs sums = {0};

	if (r->exit_status == TRANSPORT_REFUSED_STATUS)
		return err_set(e, ERR_REFUSED,
			"sudo refuses %s: its sudoers rule is missing or overridden",
			t->host->user[t->identity]);
	if (!runner_answer(&sums, t->host, r, e))
		return compare_files(t, &sums, e);
	/* An outdated gate rejects the request for checksums as invalid input. */
	return e->code == ERR_INPUT
		       ? err_prefix(e, "the host's SSH command gate is out of date or damaged")
		       : -1;
}

/* Record the result of a host's login test. Return true if the gate answered and is up to date. */
static bool judge_login(const struct host_test *t, const struct transport_result *r)
{
	const struct host *h = t->host;
	bool has_shell = strstr(buf_str(&r->out), GATE_HAS_SHELL);
	bool needs_gate = gate_has_runner(h) || (h->has_found && host_uses_sudo(h));
	CLEANUP_FREE char *fix = NULL;
	struct err e = r->error;

	if (h->usually_off && (e.code == ERR_UNREACHABLE || e.code == ERR_TIMEOUT)) {
		err_prefix(&e, "the host is off, as usual");
		set_result(t->result, "note", e.msg, NULL);
	} else if (r->ended && has_shell && r->exit_status == GATE_MISSING_STATUS && !needs_gate) {
		set_result(t->result, "note",
			"it answers, but has no gate: see `opsdeck help host enrol`", NULL);
	} else if (!r->ended || check_gate(t, r, &e)) {
		fix = r->ended ? xasprintf("Run `opsdeck host enrol %s`.", h->name)
			       : connection_fix(t, r);
		err_prefix(&e, "%s login", identity_name(t->identity));
		set_result(t->result, "failed", e.msg, fix);
	} else {
		if (has_shell && h->transport == TRANSPORT_SSH)
			set_result(t->result, "note",
				"it works, but is not confined: the server's key has a shell",
				NULL);
		else if (t->identity == IDENTITY_READ)
			set_result(t->result, "ok",
				"the logins work, and the installed files are current", NULL);
		return true;
	}
	return false;
}

static void start_login(struct host_test *t);
static void start_hosts(struct doctor *d);

static void on_login(void *arg, struct transport_result *r)
{
	struct host_test *t = arg;
	struct doctor *d = t->doctor;

	if (judge_login(t, r) && t->identity == IDENTITY_READ && gate_has_runner(t->host)) {
		t->identity = IDENTITY_APPLY;
		start_login(t);
		return;
	}
	free(t);
	d->running--;
	start_hosts(d);
}

static void start_login(struct host_test *t)
{
	static const char request[] = RUNNER_VERSION " sums\n";
	struct transport *transport = t->doctor->request->core->transports[t->host->transport];
	CLEANUP_FREE char *script = gate_script(t->identity);
	const struct transport_spec spec = {.host = t->host,
		.identity = t->identity,
		.purpose = "doctor",
		.new_login = true, /* an open connection would hide a removed key */
		.to_gate = true,
		.script = script,
		.input = request,
		.input_len = strlen(request),
		.out_max = OUTPUT_MAX,
		.err_max = OUTPUT_MAX,
		.deadline_ms = t->host->deadline_ms};

	/* The login may have been repaired, so end the back-off that follows a refused login. */
	if (t->host->transport == TRANSPORT_SSH)
		ssh_unblock(transport, t->host->name);
	transport->ops->start(transport, &spec, on_login, t);
}

static void start_host(struct doctor *d, const struct host *h)
{
	CLEANUP_FREE char *name = xasprintf("host %s", h->name);
	const struct host_test t = {.doctor = d,
		.host = h,
		.identity = IDENTITY_READ,
		.result = add_test(d->tests, name)};

	if (h->not_enrolled) {
		set_result(t.result, "note", "not tested: run `opsdeck host enrol` first", NULL);
	} else if (h->transport == TRANSPORT_REPLAY ||
		   (host_is_own_account(h) && !host_uses_sudo(h))) {
		set_result(t.result, "ok", "it needs no login", NULL);
	} else {
		d->running++;
		start_login(xmemdup(&t, sizeof t));
	}
}

/* Test as many hosts in parallel as a sweep does. After the last host, answer and free `d`. */
static void start_hosts(struct doctor *d)
{
	struct doc *answer;

	while (d->next_host < d->end_host && d->running < d->estate->fleet->parallel)
		start_host(d, &d->estate->fleet->hosts[d->next_host++]);
	if (d->running)
		return;
	answer = doc_new_map();
	doc_set(answer, "tests", d->tests);
	core_return(d->request->core);
	req_answer(d->request, answer);
	free(d);
}

static void on_bastion(void *arg, struct transport_result *r)
{
	struct doctor *d = arg;
	struct doc *test = add_test(d->tests, "local checks");
	const char *message = buf_str(&r->err);

	if (r->ended && r->exit_status)
		err_set(&r->error, ERR_FAIL, "cannot run commands as " GATE_CHECK_ACCOUNT ": %.*s",
			(int)strcspn(message, "\n"), message);
	if (r->error.code)
		set_result(test, "failed", r->error.msg,
			"Run `sudo opsdeck setup` to restore the accounts and sudoers rules.");
	else
		set_result(test, "ok", "the server can run commands on this machine", NULL);
	start_hosts(d);
}

/* Under the systemd unit, the checks with `from: bastion` need sudo and a separate account. */
static void test_bastion(struct doctor *d)
{
	static char name[] = "this machine";
	static const struct host bastion = {.name = name};
	struct transport *local = d->request->core->transports[TRANSPORT_LOCAL];
	const struct transport_spec spec = {.host = &bastion,
		.purpose = "doctor",
		.script = "true",
		.out_max = OUTPUT_MAX,
		.err_max = OUTPUT_MAX,
		.deadline_ms = BASTION_DEADLINE_MS};

	local->ops->start(local, &spec, on_bastion, d);
}

/* Run the doctor's tests. Request: {host?}. Response: {tests: [{name, state: ok|note|failed, text,
 * fix}]}. */
int handle_doctor(struct req *r, struct err *e)
{
	const char *name = doc_get_str(r->args, "host", NULL);
	const struct fleet *fleet = r->core->estate ? r->core->estate->fleet : NULL;
	const struct host *only = fleet && name ? fleet_host(fleet, name) : NULL;
	struct doctor *d;

	if (fleet && name && !only)
		return err_set(e, ERR_MISSING,
			"the accepted fleet.yml has no host %.64s: `opsdeck get hosts` lists them",
			name);
	d = xmalloc(sizeof *d);
	*d = (struct doctor){.request = r, .estate = r->core->estate, .tests = doc_new_list()};
	if (only) {
		d->next_host = (size_t)(only - fleet->hosts);
		d->end_host = d->next_host + 1;
	} else if (fleet) {
		d->end_host = fleet->host_count;
	}
	core_borrow(r->core);
	test_repo(add_test(d->tests, "ops repo"), r->core, doc_get_str(r->args, "commit", NULL));
	if (r->core->on_demand)
		start_hosts(d);
	else
		test_bastion(d);
	return 0;
}
