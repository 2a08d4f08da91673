/* A shell on a host, and the user's own commands. Both run as the user, without the server. */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/safe.h"
#include "config/fleet/fleet.h"
#include "store/read.h"
#include "ui/app/lend_terminal.h"
#include "ui/app/selection.h"
#include "ui/change/application.h"
#include "ui/command/command.h"

#define SSH_FAILED 255
#define CONTAINER_NAME "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-"

/* ---- the shell ---- */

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
