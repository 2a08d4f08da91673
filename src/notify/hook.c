#include "config.h"

#include "notify/hook.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/child.h"
#include "base/log.h"
#include "base/mem.h"
#include "codec/doc.h"
#include "codec/json.h"
#include "core/core.h"
#include "estate/finding.h"
#include "estate/intent.h"
#include "model/snapshot.h"
#include "store/read.h"
#include "store/write.h"

#define DEADLINE_MS 30000
#define OUTPUT_MAX 2048

struct notify {
	struct notify_spec spec;
	struct strs argv;
	char *estate;
	struct child *child;
};

struct notify *notify_new(const struct notify_spec *spec)
{
	struct notify *n = xcalloc(1, sizeof *n);

	n->spec = *spec;
	strs_copy(&n->argv, spec->argv);
	n->estate = xstrdup(spec->estate);
	return n;
}

void notify_free(struct notify *n)
{
	if (!n)
		return;
	child_kill(n->child);
	strs_finish(&n->argv);
	free(n->estate);
	free(n);
}

/* opsdeck.1 documents these keys. */
static char *as_json(const struct notify *n, const struct transition *t)
{
	CLEANUP(doc_freep) struct doc *d = transition_to_doc(t);
	struct buf text = {0};
	CLEANUP(strs_finish) struct strs hosts = {0};

	doc_set_str(d, "estate", n->estate);
	strs_split(&hosts, t->hosts ? t->hosts : t->host, '\n');
	doc_set_strs(d, "hosts", &hosts);
	json_write(&text, d);
	buf_addc(&text, '\n');
	return buf_take(&text);
}

static void on_end(void *arg, struct child_result *r)
{
	struct notify *n = arg;

	n->child = NULL;
	if (r->timed_out)
		log_line(n->spec.log, LOG_LEVEL_WARN, "notify: %s took longer than %d s",
			n->argv.v[0], DEADLINE_MS / 1000);
	else if (r->exit_status)
		log_line(n->spec.log, LOG_LEVEL_WARN, "notify: %s exited with %d: %s", n->argv.v[0],
			r->exit_status, buf_str(&r->err));
	notify_wake(n);
}

static void run(struct notify *n, const struct transition *t)
{
	CLEANUP_FREE char *text = as_json(n, t);
	const struct child_spec spec = {.argv = (const char *const *)n->argv.v,
		.input = text,
		.input_len = strlen(text),
		.out_max = OUTPUT_MAX,
		.err_max = OUTPUT_MAX,
		.deadline_ms = DEADLINE_MS};
	struct err e;

	if (child_start(&n->child, n->spec.loop, &spec, on_end, n, &e)) {
		n->child = NULL;
		log_line(n->spec.log, LOG_LEVEL_WARN, "notify: %s", e.msg);
	}
}

void notify_wake(struct notify *n)
{
	struct transition t;

	while (!n->child && n->spec.next(n->spec.arg, &t)) {
		run(n, &t);
		transition_finish(&t);
	}
}

/* ---- from the store to the notify command ---- */

#define FORGET_MAX 1000

static int take(struct server_core *core, size_t limit, struct transition **out, size_t *n)
{
	struct err e;

	if (!store_take_unnotified(core->store, limit, out, n, &e))
		return 0;
	log_line(core->log, LOG_LEVEL_ERROR, "notify: %s", e.msg);
	return -1;
}

static bool next(void *arg, struct transition *out)
{
	struct transition *t;
	size_t n;

	if (take(arg, 1, &t, &n))
		return false;
	if (n)
		*out = *t;
	free(t);
	return n > 0;
}

static void forget(struct server_core *core)
{
	struct transition *t;
	size_t n;

	do {
		if (take(core, FORGET_MAX, &t, &n))
			return;
		transitions_free(t, n);
	} while (n == FORGET_MAX);
}

void notify_start(struct server_core *core)
{
	if (core->config.notify.n)
		core->notify = notify_new(&(struct notify_spec){.loop = core->loop,
			.log = core->log,
			.argv = &core->config.notify,
			.estate = core->intent ? core->intent->fleet->estate : NULL,
			.next = next,
			.arg = core});
	notify_news(core);
}

void notify_news(struct server_core *core)
{
	if (core->told_seq == store_seq(core->store))
		return;
	if (core->notify)
		notify_wake(core->notify);
	else
		forget(core);
	core->told_seq = store_seq(core->store);
}
