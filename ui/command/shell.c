/* A shell on a host, and the user's own commands. Both run as the user, without the server. */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/event/child.h"
#include "base/mem.h"
#include "base/safe.h"
#include "base/codec/ssh_config.h"
#include "config/fleet/fleet.h"
#include "store/read.h"
#include "ui/app/lend_terminal.h"
#include "ui/app/selection.h"
#include "ui/change/application.h"
#include "ui/command/command.h"

#define SSH_PORT 22
#define SSH_FAILED 255
#define SETTINGS_MS 30000
#define CONTAINER_NAME "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-"

/* ---- the shell ---- */

/* True if the user's ssh_config gives this name an address. */
static bool ssh_knows(const char *name)
{
	const char *const argv[] = {"/usr/bin/env", "ssh", "-TG", "--", name, NULL};
	const struct child_spec spec = {
		.argv = argv, .env = (const char *const *)environ, .deadline_ms = SETTINGS_MS};
	CLEANUP(child_result_finish) struct child_result r = {0};
	struct err e;
	CLEANUP_FREE char *address =
		child_run(&r, &spec, &e) ? NULL : ssh_config_value(buf_str(&r.out), "hostname");

	return address && !str_eq(address, name);
}

static void add_jump(struct buf *out, const struct fleet *fleet, const struct hop *hop)
{
	const struct host *named = fleet_host(fleet, hop->name);
	const char *user = named ? fleet_personal_login(named) : hop->user;

	buf_adds(out, out->len ? "," : "-J");
	if (named && ssh_knows(hop->name)) {
		buf_adds(out, hop->name);
		return;
	}
	if (user)
		buf_addf(out, "%s@", user);
	buf_addf(out, strchr(hop->address, ':') ? "[%s]" : "%s", hop->address);
	if (hop->port && hop->port != SSH_PORT)
		buf_addf(out, ":%d", hop->port);
}

/* Build the ssh command from the host's entry in the user's ssh_config, or else from fleet.yml. */
static void ssh_argv(struct strs *out, const struct fleet *fleet, const struct host *h)
{
	struct buf jumps = {0};

	if (ssh_knows(h->name)) {
		strs_add(out, h->name);
		return;
	}
	for (size_t i = 0; i < h->hop_count; i++)
		add_jump(&jumps, fleet, &h->hops[i]);
	if (jumps.len)
		strs_take(out, buf_take(&jumps));
	if (h->port != SSH_PORT)
		strs_addf(out, "-p%d", h->port);
	if (fleet_personal_login(h))
		strs_addf(out, "-l%s", fleet_personal_login(h));
	strs_add(out, "--");
	strs_add(out, h->address);
}

/* On an application's page, append the command that enters the selected container. */
static void container_argv(struct strs *out, const struct call *c)
{
	static const char script[] =
#include "client/enter_container.sh.inc"
		;
	CLEANUP(applications_finish) struct applications all = {0};
	const struct application *a = app_top(c->app)->about.type == SUBJECT_APPLICATION
					      ? application_of_call(&all, c)
					      : NULL;

	for (size_t i = 0; a && !out->n && i < a->part_count; i++) {
		const struct application_part *p = &a->parts[i];
		const char *name = p->item->name;

		/* The name comes from the host, and passes through the login shell there. */
		if (p->type != PART_CONTAINER || p->finding != c->finding ||
			!str_eq(name, c->subject.item) || *name == '-' ||
			name[strspn(name, CONTAINER_NAME)])
			continue;
		strs_split(out, "sh -c", ' ');
		strs_add(out, script);
		strs_add(out, "sh");
		strs_add(out,
			value_has_word(part_value(p, "engine"), "podman") ? "podman" : "docker");
		strs_add(out, name);
	}
}

/* Build the command that runs `inside` on the host, or else a shell. */
static void login_argv(struct strs *out, const struct fleet *fleet, const struct host *h,
	const struct strs *inside)
{
	struct buf command = {0};

	if (h->transport == TRANSPORT_SSH) {
		strs_split(out, inside->n ? "ssh -t" : "ssh", ' ');
		ssh_argv(out, fleet, h);
		shell_quote_argv(&command, inside);
		if (inside->n)
			strs_take(out, buf_take(&command));
	} else if (inside->n) {
		strs_copy(out, inside);
	} else {
		strs_add(out, str_empty(getenv("SHELL")) ? "/bin/sh" : getenv("SHELL"));
	}
}

int command_run_on_host(struct app *a, const char *what, const char *host,
	const struct strs *inside, int pause_from)
{
	CLEANUP(fleet_freep) struct fleet *fleet = NULL;
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP_FREE char *text = NULL;
	const struct host *h;
	struct err e;

	if (reader_doc(a->reader, "fleet", "fleet.yml", &text, &e) ||
		fleet_read(&fleet, text, strlen(text), "fleet.yml", &e))
		app_error(a, "%s: %s", what, e.msg);
	else if (!(h = fleet_host(fleet, host)))
		app_error(a, "%s: fleet.yml has no host %s", what, host);
	else if (h->transport == TRANSPORT_REPLAY)
		app_error(a, "%s: %s is a recording (`transport: replay`), not a real host", what,
			host);
	else
		login_argv(&argv, fleet, h, inside);
	return argv.n ? app_run(a, what, &argv, pause_from) : -1;
}

static bool is_one_host(const struct call *c)
{
	return c->subject.host && !c->subject.drift_group;
}

static void shell(const struct call *c)
{
	struct app *a = c->app;
	CLEANUP(strs_finish) struct strs inside = {0};
	CLEANUP_FREE char *host = NULL;
	int status;

	if (!is_one_host(c) || !a->reader) {
		app_error(a, "shell: select one host");
		return;
	}
	host = xstrdup(c->subject.host);
	container_argv(&inside, c);
	status = command_run_on_host(a, "shell", host, &inside, inside.n ? 1 : SSH_FAILED);
	if (status > 0)
		app_info(a, "back from %s: the shell exited with %d", host, status);
	else if (status == 0)
		app_info(a, "back from %s", host);
}

const struct handler do_shell = {.run = shell, .offered = is_one_host};

/* ---- the user's own commands ---- */

static void add_variable(struct strs *argv, const char *name, const char *value)
{
	struct buf word = {0};

	buf_addf(&word, "OPSDECK_%s=", name);
	if (value)
		safe_text(&word, value, strlen(value), SAFE_TEXT);
	strs_take(argv, buf_take(&word));
}

/* Set a user command's environment. Per-host variables are empty if several hosts are selected. */
static void add_environment(struct strs *argv, struct app *a, const struct targets *t)
{
	const struct snap_host *h = t->hosts.n == 1 ? snapshot_host(a->snap, t->hosts.v[0]) : NULL;
	const char *check = t->mixed ? NULL : t->check;
	const struct finding *f = h && check ? snapshot_finding(a->snap, h->name, check) : NULL;
	CLEANUP_FREE char *hosts = strs_join(&t->hosts, " ");

	strs_add(argv, "/usr/bin/env");
	add_variable(argv, "HOSTS", hosts);
	add_variable(argv, "HOST", h ? h->name : NULL);
	add_variable(argv, "ADDRESS", h ? h->address : NULL);
	add_variable(argv, "CHECK", check);
	add_variable(argv, "FINDING", f ? f->summary : NULL);
	add_variable(argv, "FINDING_STATE", f ? finding_state_name(f->state) : NULL);
	add_variable(argv, "PROPOSAL", app_subject(a)->proposal);
}

void command_run_own(struct app *a, const struct own_command *c)
{
	CLEANUP(targets_finish) struct targets t = {0};
	CLEANUP(strs_finish) struct strs argv = {0};
	int status;

	if ((app_subject(a)->host || app_has_marks(a)) && !app_targets(a, app_subject(a), &t))
		return;
	add_environment(&argv, a, &t);
	own_command_argv(&argv, c);
	status = app_run(a, c->name, &argv, c->pause ? 0 : 1);
	if (status > 0)
		app_error(a, "%s exited with %d", c->name, status);
	else if (status == 0)
		app_info(a, "%s is done", c->name);
}
