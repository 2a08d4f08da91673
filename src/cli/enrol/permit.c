#include "config.h"

#include "cli/enrol/permit.h"

#include <string.h>
#include <unistd.h>

#include "base/fields.h"
#include "base/event/child.h"
#include "base/file.h"
#include "base/mem.h"
#include "model/proposal/change.h"
#include "base/codec/doc.h"
#include "config/load.h"
#include "cli/console/console.h"
#include "cli/console/out.h"
#include "cli/enrol/fetch_secrets.h"
#include "cli/enrol/own_ssh.h"
#include "cli/enrol/own_sudo.h"
#include "config/fleet/fleet.h"
#include "config/proposal/job.h"
#include "config/proposal/review.h"
#include "config/runner/runner.h"
#include "model/proposal/proposal.h"
#include "io/ssh/hostkey/known_hosts.h"

#define SSH_PORT 22
#define WINDOW_MAX_S 86400

struct permit_session {
	struct own_sudo sudo;
	int logins_left;
	struct doc *routes; /* the route to each host that received a permit */
};

static int read_job(struct job *job, const struct doc *entry, struct err *e)
{
	const struct doc *text = doc_get(entry, "job");

	if (job_decode(job, doc_get_str(entry, "job", ""), doc_str_len(text), e))
		return -1;
	return name_is_valid(job->host) ? 0
					: err_set(e, ERR_INPUT,
						  "invalid request from the server: it asks for a "
						  "permit, but names no host");
}

/* Verify that the operator typed their consent to permits, and that each job matches the review. */
static int check_jobs(const struct doc *args, const struct doc *answer, struct err *e)
{
	const struct doc *list = doc_get(answer, "permit"), *window = doc_get(args, "window");
	CLEANUP(review_finish) struct review review = {0};
	CLEANUP_FREE bool *used = NULL;
	CLEANUP(strmap_finish) struct strmap secrets = {0};

	if (!str_ends(doc_get_str(args, "typed", ""), CONFIRM_PERSONAL) || doc_get(args, "nonce"))
		return err_set(e, ERR_REFUSED,
			"the server asks for a permit that you did not agree to: do not trust this "
			"server");
	if (!str_eq(doc_get_str(answer, "review_hash", ""), doc_get_str(args, "review_hash", NULL)))
		return err_set(e, ERR_REFUSED,
			"the server asks for a permit for another review than the one that you "
			"approved: do not trust this server");
	if (review_from_answer(&review, answer, e))
		return -1;
	strmap_from_doc(&secrets, doc_get(args, "secrets"));
	used = xcalloc(review.line_count + 1, sizeof *used);
	for (size_t i = 0; i < doc_len(list); i++) {
		CLEANUP(job_finish) struct job job = {0};

		if (read_job(&job, doc_at(list, i), e) ||
			job_check_review(&job, &review, &secrets, used, e))
			return -1;
		if (job.window_end > doc_get_int(window, "start_ms", 0) / 1000 + WINDOW_MAX_S ||
			job.window_start != doc_get_int(window, "start_ms", 0) / 1000 ||
			job.window_end != doc_get_int(window, "end_ms", 0) / 1000)
			return err_set(e, ERR_REFUSED,
				"the server asks for a permit for another time than you approved: "
				"do not trust this server");
	}
	return 0;
}

/* Find the route to a host: from ssh_config if that has the name, otherwise the server's route. */
static struct machine *find_machine(
	struct own_ssh *ssh, const struct doc *route, size_t at, struct err *e)
{
	const struct doc *d = doc_at(route, at);
	int64_t port = doc_get_int(d, "port", 0);
	CLEANUP(hop_finish) struct hop to = {0};
	struct machine *via = NULL;

	doc_strs(&to.formerly, doc_get(d, "formerly"));
	to.name = xstrdup(own_ssh_alias_at(
		ssh, doc_get_str(d, "name", ""), &to.formerly, doc_get_str(d, "address", "")));
	if (to.name)
		return own_ssh_find(ssh, &to, NULL, e);
	to.name = xstrdup(doc_get_str(d, "address", ""));
	to.user = xstrdup(doc_get_str(d, "login", NULL));
	to.port = port == SSH_PORT ? 0 : (int)(port & 0xffff);
	if (!fleet_is_address(to.name) || (to.user && !load_is_login(to.user)) || at > HOPS_MAX) {
		err_set(e, ERR_INPUT, "the server sent an invalid address or login for the host");
		return NULL;
	}
	if (at && !(via = find_machine(ssh, route, at - 1, e)))
		return NULL;
	return own_ssh_find(ssh, &to, via, e);
}

/* Trust the host keys in the operator's known_hosts, or else the keys that the server knows. */
static int trust_host_key(struct machine *m, const struct doc *route, bool *is_own, struct err *e)
{
	buf_reset(&m->keys);
	own_ssh_known_keys(&m->keys, m);
	*is_own = known_hosts_skip_revoked(buf_str(&m->keys));
	for (size_t i = 0; !*is_own && i < doc_len(route); i++) {
		const struct doc *d = doc_at(route, i);

		if (str_eq(doc_get_str(d, "address", ""), m->at.address) &&
			doc_get_int(d, "port", 0) == m->at.port)
			buf_adds(&m->keys, doc_get_str(d, "keys", ""));
	}
	return own_ssh_trust(m, e);
}

/* Log in ahead of time, so that ssh can ask for a passphrase. Later commands report any failure. */
static void log_in(const struct machine *m)
{
	CLEANUP(child_result_finish) struct child_result r = {0};
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP(buf_finish) struct buf input = {0};
	struct err ignored;

	strs_split(&argv, "/bin/sh\n-c\nexec \"$@\" >/dev/null 2>&1\nsh", '\n');
	own_ssh_command(&argv, &input, m, OWN_SSH_ASK, ":");
	if (child_run(&r,
		    &(struct child_spec){.argv = (const char *const *)argv.v,
			    .env = (const char *const *)environ,
			    .input = input.data,
			    .input_len = input.len,
			    .terminal = true},
		    &ignored))
		return;
}

static int run_as_root(struct own_ssh *ssh, struct own_sudo *sudo, const struct doc *route,
	const char *host, const char *script, struct buf *output, struct err *e)
{
	struct machine *m = doc_len(route) ? find_machine(ssh, route, doc_len(route) - 1, e) : NULL;
	CLEANUP_FREE char *place = NULL;
	bool is_own = true, hop_is_own;

	if (m && !str_eq(doc_get_str(doc_at(route, doc_len(route) - 1), "name", ""), host))
		return err_set(e, ERR_REFUSED, "the server sent the SSH route to the wrong host");
	if (doc_len(route) && (!m || trust_host_key(m, route, &is_own, e)))
		return -1;
	for (struct machine *via = m ? m->via : NULL; via; via = via->via)
		if (trust_host_key(via, route, &hop_is_own, e))
			return -1;
	/* Send the sudo password only to hosts that the operator's known_hosts lists: a compromised
	 * server could name an attacker's machine. */
	sudo->withhold =
		is_own ? NULL
		       : "the host key is not in your known_hosts: log in to it once with ssh";
	if (m && is_own && console_is_terminal())
		log_in(m);
	/* If the server, not ssh_config, supplied the address, show that address in the prompt. */
	place = m && !own_ssh_alias(ssh, host) ? xasprintf("%s (%s)", host, m->at.address)
					       : xstrdup(host);
	return own_sudo_run(sudo, m, place, script, true, output, e);
}

static int install_permit(struct permit_session *s, struct own_ssh *ssh, const struct doc *entry,
	int64_t seconds, struct err *e)
{
	const struct doc *text = doc_get(entry, "job"), *route = doc_get(entry, "route");
	CLEANUP(job_finish) struct job job = {0};
	CLEANUP_FREE char *script = NULL;
	char hash[SHA256_HEX];

	if (read_job(&job, entry, e))
		return -1;
	/* A permit may last for days only if its job names the window in which it can run. */
	if (!job.window_end && seconds > RUNNER_PERMIT_MAX_S)
		seconds = RUNNER_PERMIT_MAX_S;
	sha256_hex(hash, doc_str(text), doc_str_len(text));
	script = xasprintf(RUNNER " permit %s %lld %s", hash, (long long)seconds, job.host);
	if (run_as_root(ssh, &s->sudo, route, job.host, script, NULL, e))
		return err_prefix(e, "cannot leave a permit on %s", job.host);
	s->logins_left += 2;
	doc_set(s->routes, job.host, route ? doc_copy(route) : doc_new_list());
	return 0;
}

static int install_permits(
	struct permit_session *s, struct doc *args, const struct doc *answer, struct err *e)
{
	const struct doc *list = doc_get(answer, "permit");
	struct own_ssh *ssh;
	int rc = 0;

	if (check_jobs(args, answer, e) || own_ssh_new(&ssh, NULL, e))
		return -1;
	for (size_t i = 0; !rc && i < doc_len(list); i++)
		rc = install_permit(s, ssh, doc_at(list, i), doc_get_int(answer, "seconds", 0), e);
	own_ssh_free(ssh);
	if (!doc_get_bool(answer, "asks_again", false) && !s->sudo.remember)
		own_sudo_finish(&s->sudo);
	if (!rc)
		doc_set_str(args, "nonce", doc_get_str(answer, "nonce", ""));
	return rc;
}

/*
 * Test that the operator can still log in, and put the first failure into `args`. Only hosts with a
 * permit for this change are tried, and only as often as the change and its rollback need.
 */
static void log_in_again(struct permit_session *s, struct doc *args, const struct doc *hosts)
{
	struct own_ssh *ssh = NULL;
	struct err e = {0};
	int rc = own_ssh_new(&ssh, NULL, &e);

	/* Where a key is no longer accepted, ssh may ask for a password. */
	if (console_is_terminal())
		out_note("making sure that you can still log in; if you cannot, press Ctrl-C to "
			 "roll back");
	s->sudo.forget_tickets = true;
	for (size_t i = 0; !rc && i < doc_len(hosts); i++) {
		const char *host = doc_str(doc_at(hosts, i));
		const struct doc *route = host ? doc_get(s->routes, host) : NULL;

		doc_set_str(args, "host", host);
		rc = route && s->logins_left-- > 0
			     ? run_as_root(ssh, &s->sudo, route, host, ":", NULL, &e)
			     : err_set(&e, ERR_REFUSED,
				       "the server asks for a test login that the approved change "
				       "does not call for: do not trust this server");
	}
	own_ssh_free(ssh);
	doc_set(args, "error", doc_new_str(rc ? e.msg : NULL));
}

static bool wants_to_keep(const char *objection)
{
	if (!console_is_terminal())
		return false;
	out_printf("\nSomething does not work after the change: %s\n", objection);
	out_printf("The change fails in %d seconds, or when you press Enter.\n", KEEP_SECONDS);
	return console_ask_word_within("If this was intended, type keep:", "keep", KEEP_SECONDS);
}

static struct permit_session *new_session(void)
{
	struct permit_session *s = xcalloc(1, sizeof *s);

	s->routes = doc_new_map();
	return s;
}

struct permit_session *permit_session_for_set(const struct strs *hosts)
{
	struct permit_session *s = new_session();

	s->sudo.remember = s->sudo.may_share = true;
	s->sudo.hosts = hosts;
	return s;
}

int permit_answer(struct permit_session **session, enum request *request, struct doc *args,
	const struct doc *answer, struct err *e)
{
	/* The demo's hosts could have the names of real ones. */
	if (getenv("OPSDECK_DEMO") && !doc_get(answer, "objection"))
		return err_set(e, ERR_REFUSED, "the demo never uses your own login");
	if (!*session)
		*session = new_session();
	if (doc_get(answer, "fetch"))
		return fetch_secrets(args, answer, e) ? err_prefix(e, "not approved") : 0;
	if (doc_get(answer, "permit"))
		return install_permits(*session, args, answer, e) ? err_prefix(e, "not approved")
								  : 0;
	if (doc_get(answer, "objection"))
		doc_set_bool(args, "keep", wants_to_keep(doc_get_str(answer, "objection", "")));
	else
		log_in_again(*session, args, doc_get(answer, "login"));
	*request = REQUEST_CONFIRM;
	return 0;
}

int permit_print_saved(const char *id, const struct doc *routes, struct err *e)
{
	static const char read_saved[] =
#include "cli/enrol/read_saved.sh.inc"
		;
	CLEANUP(own_sudo_finish) struct own_sudo sudo = {0};
	CLEANUP(buf_finish) struct buf script = {0};
	struct own_ssh *ssh;
	int rc = 0;

	if (getenv("OPSDECK_DEMO"))
		return err_set(e, ERR_REFUSED, "the demo never uses your own login");
	if (own_ssh_new(&ssh, NULL, e))
		return -1;
	shell_assign(&script, "id", id);
	buf_adds(&script, read_saved);
	for (size_t i = 0; !rc && i < doc_len(routes); i++) {
		CLEANUP(buf_finish) struct buf text = {0};
		const char *host = doc_key(routes, i), *files;

		rc = name_is_valid(host)
			     ? run_as_root(ssh, &sudo, doc_value(routes, i), host, script.data,
				       &text, e)
			     : err_set(e, ERR_INPUT, "the server sent an invalid name of a host");
		files = strstr(
			buf_str(&text), "/var/lib/"); /* skip what ssh and sudo have printed */
		if (!rc)
			out_data(host, "%s", files ? files : "nothing is kept here");
	}
	own_ssh_free(ssh);
	return rc;
}

void permit_session_free(struct permit_session *s)
{
	if (!s)
		return;
	own_sudo_finish(&s->sudo);
	doc_free(s->routes);
	free(s);
}
