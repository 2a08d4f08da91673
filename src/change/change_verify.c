#include "config.h"

#include "change/change_int.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/loop.h"
#include "base/mem.h"
#include "base/safe.h"
#include "codec/doc.h"
#include "codec/redact.h"
#include "core/core.h"
#include "estate/intent.h"
#include "port/transport.h"
#include "sweep/sweep.h"

#define COMMAND_TIMEOUT_MS 30000
#define OUTPUT_MAX 65536
#define SHOWN_MAX 2000
#define FIRST_INDEX 1000 /* step runs are numbered after those of apply */

struct verify_run {
	struct verify_spec spec;
	struct doc *checks;
	char *failed;
	size_t next;
	struct step_run now;
};

static void verify_next(void *arg);

static void begin_step(struct verify_run *v, const struct verify *c)
{
	char *argv = strs_join(&c->argv, " ");

	step_run_finish(&v->now);
	v->now = (struct step_run){
		.index = FIRST_INDEX + (int)v->next,
		.phase = xstrdup("verify"),
		.host = xstrdup(c->host),
		.title = c->kind == VERIFY_CHECK ? xasprintf("check %s", c->check)
						 : xasprintf("run %s", argv),
		.state = xstrdup("running"),
		.started_ms = clock_wall(v->spec.core->clock),
		.output = xstrdup(""),
	};
	free(argv);
	/* Verifying changes nothing, so it may go on when the step cannot be stored. */
	(void)v->spec.on_step(v->spec.arg, &v->now);
}

static void end_step(struct verify_run *v, bool ok, int exit_status, const char *text)
{
	const struct redact redact = core_redact(v->spec.core);
	struct buf shown = {0};
	struct doc *one = doc_new_map();
	/* Before the text is cut, since half a secret is not recognized. */
	char *plain = redact_str(&redact, text);

	safe_lines(&shown, plain, strnlen(plain, SHOWN_MAX), SAFE_TEXT);
	free(plain);
	free(v->now.output);
	v->now.output = buf_take(&shown);
	free(v->now.state);
	v->now.state = xstrdup(ok ? "ok" : "failed");
	v->now.exit_status = exit_status;
	v->now.ended_ms = clock_wall(v->spec.core->clock);
	doc_set_str(one, "what", v->now.title);
	doc_set_str(one, "host", v->now.host);
	doc_set_bool(one, "ok", ok);
	doc_set_str(one, "said", v->now.output);
	doc_push(v->checks, one);
	(void)v->spec.on_step(v->spec.arg, &v->now);
	if (!ok)
		v->failed = xasprintf("%s on %s: %s", v->now.title, v->now.host, v->now.output);
	v->next++;
	loop_timer_add(v->spec.core->loop, 0, verify_next, v);
}

static void on_checked(void *arg, const struct finding *f, const struct sample *samples, size_t n,
	const struct err *error)
{
	struct verify_run *v = arg;

	(void)samples;
	(void)n;
	if (error)
		end_step(v, false, 0, error->msg);
	else
		end_step(v, f->state == FINDING_OK, 0,
			f->summary ? f->summary : finding_state_name(f->state));
}

static void run_check(struct verify_run *v, const struct verify *c)
{
	char *cause = xasprintf("%s applied", v->spec.id);
	struct err e = {0};

	if (sweep_run_check(v->spec.core->sweep, c->host, c->check, true, cause, on_checked, v, &e))
		end_step(v, false, 0, e.msg);
	free(cause);
}

static void on_command(void *arg, struct transport_result *r)
{
	struct verify_run *v = arg;

	if (!r->ended)
		end_step(v, false, 0, r->error.msg);
	else
		end_step(v, r->exit_status == 0, r->exit_status,
			r->err.len && r->exit_status ? buf_str(&r->err) : buf_str(&r->out));
}

static void run_command(struct verify_run *v, const struct verify *c)
{
	struct server_core *core = v->spec.core;
	const struct host *h = fleet_host(core->intent->fleet, c->host);
	struct transport *t = h ? core->transports[h->transport] : NULL;
	struct buf script = {0};

	if (!t) {
		end_step(v, false, 0,
			"the host is not in fleet.yml, or its transport is not built in");
		return;
	}
	buf_adds(&script, "export LC_ALL=C TZ=UTC; exec ");
	shell_quote_argv(&script, &c->argv);
	t->ops->start(t,
		&(struct transport_spec){.host = h,
			.identity = IDENTITY_LOOK,
			.script = buf_str(&script),
			.out_max = OUTPUT_MAX,
			.err_max = OUTPUT_MAX,
			.deadline_ms = c->timeout_ms > 0 ? c->timeout_ms : COMMAND_TIMEOUT_MS},
		on_command, v);
	buf_finish(&script);
}

static void verify_next(void *arg)
{
	struct verify_run *v = arg;
	const struct verify *c;

	while (v->spec.checks_only && v->next < v->spec.plan->verify_count &&
		v->spec.plan->verify[v->next].kind == VERIFY_COMMAND)
		v->next++;
	if (!v->failed)
		v->failed = change_frozen(v->spec.core);
	if (v->failed || v->next >= v->spec.plan->verify_count) {
		v->spec.on_end(v->spec.arg, v->failed, v->checks);
		step_run_finish(&v->now);
		doc_free(v->checks);
		free(v->failed);
		free(v);
		return;
	}
	c = &v->spec.plan->verify[v->next];
	begin_step(v, c);
	if (c->kind == VERIFY_CHECK)
		run_check(v, c);
	else
		run_command(v, c);
}

void verify_start(const struct verify_spec *spec)
{
	struct verify_run *v = xcalloc(1, sizeof *v);

	v->spec = *spec;
	v->checks = doc_new_list();
	loop_timer_add(spec->core->loop, 0, verify_next, v);
}
