/* Runs a command on a host with the user's own ssh, without the server. */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/codec/ssh_config.h"
#include "base/event/child.h"
#include "base/mem.h"
#include "config/fleet/fleet.h"
#include "store/read.h"
#include "ui/app/lend_terminal.h"
#include "ui/command/command.h"

#define SSH_PORT 22
#define SETTINGS_MS 30000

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
