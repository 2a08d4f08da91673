#include "config.h"

#include "cli/import/scan.h"

#include <stdlib.h>
#include <string.h>

#include "base/event/loop.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/sudo/sudoers.h"
#include "cli/import/detect.h"
#include "judge/worker/pool.h"
#include "server/sweep/collect.h"

#define WIDTH 8

/* Two rounds: look for paths, then ask for the params of the checks whose paths exist. */
struct host_scan {
	const struct scan_spec *spec;
	struct worker_pool *pool;
	struct strs asked;	 /* all paths */
	struct catalogue probes; /* one generated check for the params of each check, then that for
				   the paths */
	struct strs *paths;	 /* for each of `probes`, the paths that trigger it */
	struct collect_item *items; /* of this round */
	struct scan_host **hosts;   /* one for each item */
	size_t pending;
};

struct scan_ticket {
	struct host_scan *scan;
	struct scan_host *host;
	const struct check *probe;
};

static bool finds_paths(const struct host_scan *s, const struct check *probe)
{
	return probe == &s->probes.checks[s->probes.check_count - 1];
}

/* Where a system without a merged /usr has this program; NULL for other paths. See frame.c. */
static const char *without_usr(const char *path)
{
	return str_starts(path, "/usr/bin/") || str_starts(path, "/usr/sbin/")
		       ? path + strlen("/usr")
		       : NULL;
}

/* Accept only paths that were asked for: the host's answer is untrusted. */
static void take_paths(const struct scan_ticket *t, const struct doc *facts, const char *problem)
{
	const struct strs *asked = &t->scan->asked;
	CLEANUP(strs_finish) struct strs listed = {0};

	if (!facts)
		err_set(&t->host->error, ERR_FAIL, "%s", problem);
	for (size_t i = 0; i < doc_len(facts) && i < asked->n; i++)
		if (doc_str(doc_at(facts, i)))
			strs_add(&listed, doc_str(doc_at(facts, i)));
	for (size_t i = 0; i < asked->n; i++) {
		const char *other = without_usr(asked->v[i]);

		if (strs_has(&listed, asked->v[i]) || (other && strs_has(&listed, other)))
			strs_add(&t->host->paths, asked->v[i]);
	}
}

/* Report the check's problem for each of its params. */
static struct doc *no_facts(const struct check *probe, const char *problem)
{
	struct doc *all = doc_new_map();

	for (size_t i = 0; i < probe->command_count; i++) {
		struct doc *one = doc_new_map();

		doc_set_str(one, "why", problem);
		doc_set(all, probe->commands[i].name, one);
	}
	return all;
}

static void on_done(void *arg)
{
	struct host_scan *s = arg;

	if (!--s->pending)
		loop_stop(s->spec->loop);
}

static void on_judged(void *arg, struct judge_answer *a)
{
	const char *text = a->finding.facts;
	const char *problem = a->finding.summary ? a->finding.summary : "no answer";
	CLEANUP_FREE struct scan_ticket *t = arg;
	struct doc *facts;

	if (!text || json_read(&facts, text, strlen(text), "facts", NULL))
		facts = NULL;
	if (finds_paths(t->scan, t->probe)) {
		take_paths(t, facts, problem);
		doc_free(facts);
	} else {
		doc_set(t->host->checks, t->probe->name,
			facts ? facts : no_facts(t->probe, problem));
	}
	on_done(t->scan);
}

static void on_host(void *arg, struct collect_result *r)
{
	struct host_scan *s = arg;
	size_t at = 0;

	while (s->items[at].host != r->host)
		at++;
	s->hosts[at]->error = r->error;
	for (size_t i = 0; !r->error.code && i < s->items[at].check_count; i++) {
		const struct scan_ticket t = {
			.scan = s, .host = s->hosts[at], .probe = s->items[at].checks[i]};
		const struct judge_request request = {.host = r->host->name,
			.check = t.probe->name,
			.now_ms = r->at_ms,
			.params = r->host->params,
			.samples = r->samples,
			.sample_count = r->sample_count,
			.fresh = true};

		s->pending++;
		pool_judge(s->pool, &request, on_judged, xmemdup(&t, sizeof t));
	}
}

static bool is_due(const struct host_scan *s, const struct scan_host *h, size_t probe, bool first)
{
	return strs_overlap(&s->paths[probe], &h->paths) ||
	       (first && finds_paths(s, &s->probes.checks[probe]));
}

static void run_round(struct host_scan *s, bool first)
{
	const struct scan_spec *spec = s->spec;
	const struct check **all =
		xcalloc(spec->host_count + 1, s->probes.check_count * sizeof *all);
	struct transport *transports[TRANSPORT_KIND_COUNT] = {
		[TRANSPORT_SSH] = spec->transport, [TRANSPORT_LOCAL] = spec->transport};
	size_t n = 0, used = 0;

	for (size_t i = 0; i < spec->host_count; i++) {
		struct scan_host *h = s->hosts[n] = spec->hosts[i];
		size_t from = used;

		for (size_t k = 0; !h->error.code && k < s->probes.check_count; k++)
			if (is_due(s, h, k, first))
				all[used++] = &s->probes.checks[k];
		if (used > from)
			s->items[n++] = (struct collect_item){
				.host = h->host, .checks = all + from, .check_count = used - from};
	}
	if (n) {
		s->pending = 1;
		collect_start(&(struct collect_spec){.loop = spec->loop,
			.clock = loop_clock(spec->loop),
			.transports = transports,
			.width = WIDTH,
			.items = s->items,
			.item_count = n,
			.on_host = on_host,
			.on_done = on_done,
			.arg = s});
		loop_run(spec->loop);
	}
	free(all);
}

static int make_probes(struct host_scan *s, struct err *e)
{
	const struct catalogue *c = s->spec->catalogue;
	struct catalogue *probes = &s->probes;

	strs_add(&s->asked, "/"); /* never an empty list */
	sudoers_paths(&s->asked, c, NULL);
	for (size_t i = 0; i < c->check_count; i++) {
		CLEANUP(doc_freep) struct doc *detect = detect_of(&c->checks[i]);
		const struct doc *params = doc_get(detect, "params");

		strs_copy(&s->asked, &c->checks[i].detect_paths);
		for (size_t k = 0; detect && k < c->checks[i].command_count; k++) {
			const char *program = detect_program(&c->checks[i].commands[k]);

			if (program && !strs_has(&s->asked, program))
				strs_add(&s->asked, program);
		}
		if (doc_len(params)) {
			strs_copy(&s->paths[probes->check_count], &c->checks[i].detect_paths);
			if (detect_params_check(&probes->checks[probes->check_count++],
				    c->checks[i].name, params, e))
				return -1;
		}
	}
	for (size_t i = 0; i < s->asked.n; i++)
		if (without_usr(s->asked.v[i]))
			strs_add(&s->asked, without_usr(s->asked.v[i]));
	return detect_paths_check(&probes->checks[probes->check_count++], &s->asked, e);
}

int scan_hosts(const struct scan_spec *spec, struct err *e)
{
	size_t most = spec->catalogue->check_count + 1;
	struct host_scan s = {.spec = spec,
		.probes = {.checks = xcalloc(most, sizeof *s.probes.checks)},
		.paths = xcalloc(most, sizeof *s.paths),
		.items = xcalloc(spec->host_count + 1, sizeof *s.items),
		.hosts = xcalloc(spec->host_count + 1, sizeof *s.hosts)};
	unsigned char key[32];
	int rc = make_probes(&s, e);

	for (size_t i = 0; i < spec->host_count; i++)
		spec->hosts[i]->checks = doc_new_map();
	if (!rc) {
		random_bytes(key, sizeof key);
		s.pool = pool_new(&(struct pool_spec){.loop = spec->loop,
			.self = spec->self,
			.key = key,
			.key_len = sizeof key,
			.workers = 1,
			.known = true});
		pool_load(s.pool, &s.probes, NULL, NULL);
		run_round(&s, true);
		run_round(&s, false);
		pool_free(s.pool);
	}
	for (size_t i = 0; i < s.probes.check_count; i++) {
		check_finish(&s.probes.checks[i]);
		strs_finish(&s.paths[i]);
	}
	strs_finish(&s.asked);
	free(s.probes.checks);
	free(s.paths);
	free(s.items);
	free(s.hosts);
	return rc;
}
