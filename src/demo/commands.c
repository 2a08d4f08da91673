#include "config.h"

#include "demo/commands.h"

#include <stdlib.h>

#include "base/event/child.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/mem.h"
#include "demo/world.h"
#include "port/replay.h"
#include "port/transport.h"

struct commands {
	struct transport base;
	struct loop *loop;
	struct world *world;
	struct transport_run *runs;
};

/* A result that waits for the loop to deliver it. */
struct transport_run {
	struct transport_run *next, **link;
	struct loop_timer *timer;
	struct transport_result result;
	transport_done_fn *fn;
	void *arg;
};

/* True if the script ends by calling this command through the gate of estate/sudo/wrapper.h. */
static bool asks_for(const struct transport_spec *spec, const struct strs *argv)
{
	CLEANUP(buf_finish) struct buf end = {0};

	buf_adds(&end, "\"\" ");
	shell_quote_argv(&end, argv);
	buf_adds(&end, "; }");
	return argv->n && str_ends(spec->script, buf_str(&end));
}

/* Set argv to the command for a managed file that the script asks for; false if there is none. */
static bool find_file_command(struct strs *argv, const struct transport_spec *spec)
{
	const struct host *h = spec->host;

	strs_split(argv, "/usr/bin/tar --numeric-owner -cf - -C /etc sudoers sudoers.d", ' ');
	for (size_t i = 0; i < h->managed_count * MANAGED_ACT_COUNT && !asks_for(spec, argv); i++) {
		const struct managed *m = &h->managed[i / MANAGED_ACT_COUNT];

		strs_finish(argv);
		if (!managed_is_folder(m)) /* a folder's commands read paths from stdin */
			managed_argv(argv, m, (enum managed_act)(i % MANAGED_ACT_COUNT));
	}
	return asks_for(spec, argv);
}

/* The managed unit that the script restarts or reloads, or NULL. */
static const char *find_unit(const struct transport_spec *spec)
{
	const char *found = NULL;

	for (size_t i = 0; i < 2 * spec->host->service_count; i++) {
		const char *unit = spec->host->services[i / 2].unit;
		CLEANUP(strs_finish) struct strs argv = {0};

		service_argv(&argv, unit, i % 2 ? "reload" : "restart");
		if (asks_for(spec, &argv))
			found = unit;
	}
	return found;
}

/* Move all paths below the host's folder, and leave out owners and attributes. */
static void confine(struct strs *out, const struct strs *argv, const char *host)
{
	static const char *const tar[] = {WORLD_TAR, NULL};

	strs_add(out, argv->v[0]);
	for (size_t i = 1; str_eq(argv->v[0], tar[0]) && tar[i]; i++)
		strs_add(out, tar[i]);
	for (size_t i = 1; i < argv->n; i++) {
		const char *word = argv->v[i];
		bool is_input = str_ends(argv->v[0], "/install") && i == argv->n - 2;

		if (str_eq(word, "-o") || str_eq(word, "-g"))
			i++;
		else if (*word == '/' && !is_input)
			strs_take(out, world_path(host, word));
		else if (!str_eq(word, "--acls") && !str_eq(word, "--xattrs"))
			strs_add(out, word);
	}
}

static int run_file_command(
	struct transport_result *r, const struct transport_spec *spec, const struct strs *argv)
{
	struct strs confined = {0};
	struct child_result c = {0};
	int rc;

	confine(&confined, argv, spec->host->name);
	rc = child_run(&c,
		&(struct child_spec){.argv = (const char *const *)confined.v,
			.input = spec->input,
			.input_len = spec->input_len},
		&r->error);
	strs_finish(&confined);
	r->out = c.out;
	r->err = c.err;
	r->exit_status = c.exit_status;
	if (rc || spec->identity == IDENTITY_READ)
		return rc;
	return world_record_sudoers(spec->host->name, &r->error);
}

static int run(struct transport_result *r, struct world *w, const struct transport_spec *spec)
{
	const char *unit = find_unit(spec);
	CLEANUP(strs_finish) struct strs argv = {0};
	int rc;

	if (replay_reach(spec->host->replay, &r->error))
		return -1;
	if (unit)
		return world_restart(w, spec->host->name, unit, &r->error);
	if (find_file_command(&argv, spec))
		rc = run_file_command(r, spec, &argv);
	else
		rc = err_set(&r->error, ERR_REFUSED,
			"the demo runs no commands: it only changes managed files and services");
	return rc;
}

static void cancel(struct transport_run *r)
{
	*r->link = r->next;
	if (r->next)
		r->next->link = r->link;
	loop_timer_del(r->timer);
	buf_finish(&r->result.out);
	buf_finish(&r->result.err);
	free(r);
}

static void deliver(void *arg)
{
	struct transport_run *r = arg;

	r->timer = NULL;
	r->fn(r->arg, &r->result);
	cancel(r);
}

static struct transport_run *start(
	struct transport *t, const struct transport_spec *spec, transport_done_fn *fn, void *arg)
{
	struct commands *c = (struct commands *)t;
	struct transport_run *r = xcalloc(1, sizeof *r);

	*r = (struct transport_run){.next = c->runs, .link = &c->runs, .fn = fn, .arg = arg};
	if (r->next)
		r->next->link = &r->next;
	c->runs = r;
	r->result.started = r->result.ended = run(&r->result, c->world, spec) == 0;
	r->timer = loop_timer_add(c->loop, 0, deliver, r);
	return r;
}

static void forget(struct transport *t, const char *host)
{
	(void)t;
	(void)host;
}

static void free_commands(struct transport *t)
{
	CLEANUP_FREE struct commands *c = (struct commands *)t;

	while (c->runs)
		cancel(c->runs);
}

struct transport *commands_transport_new(struct loop *loop, struct world *w)
{
	static const struct transport_ops ops = {
		.start = start, .cancel = cancel, .forget = forget, .free = free_commands};
	struct commands *c = xcalloc(1, sizeof *c);

	*c = (struct commands){.base.ops = &ops, .loop = loop, .world = w};
	return &c->base;
}
