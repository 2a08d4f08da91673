#include "config.h"

#include "judge/judge.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/check/params.h"
#include "judge/compare/compare.h"
#include "judge/jq/program.h"
#include "judge/parse/parse.h"
#include "judge/read.h"
#include "model/fleet/host.h"

#define EXPLAINED_MAX ((size_t)96 << 10)

struct judge_check {
	char *name;
	struct doc *body;
	struct program *program; /* NULL when the body cannot be read */
	char *problem;		 /* why the check cannot be used; or NULL */
};

struct judge {
	struct judge_check *checks;
	size_t n;
	void *key;
	size_t key_len;
};

void judge_answer_finish(struct judge_answer *a)
{
	finding_finish(&a->finding);
	samples_free(a->samples, a->sample_count);
	reference_files_free(a->adopted, a->adopted_count);
	strs_finish(&a->drop);
	free(a->adopt_error);
	free(a->explained);
	*a = (struct judge_answer){0};
}

/* ---- the catalogue ---- */

/* Parse a check's body and build its jq program. */
static int read_body(
	struct doc **body, struct buf *program, const char *name, const char *text, struct err *e)
{
	const struct doc *commands;
	CLEANUP_FREE char *source = xasprintf("checks/%s/check.yml", name);

	if (json_read(body, text, strlen(text), source, e))
		return -1;
	commands = doc_get(*body, "commands");
	if (doc_len(commands) > JUDGE_COMMANDS_MAX)
		return err_set(
			e, ERR_LIMIT, "%s: more than %d commands", source, JUDGE_COMMANDS_MAX);
	for (size_t i = 0; i < doc_len(commands); i++)
		if (parse_check_options(doc_value(commands, i), source, e))
			return -1;
	return compare_program(program, *body, source, e);
}

/* Replace the check's body. */
static void load_body(struct judge_check *c, const char *text)
{
	CLEANUP(buf_finish) struct buf program = {0};
	struct err e = {0};

	doc_free(c->body);
	free(c->problem);
	program_free(c->program);
	c->body = NULL;
	c->problem = NULL;
	c->program = NULL;
	if (read_body(&c->body, &program, c->name, text, &e))
		c->problem = xstrdup(e.msg);
	else
		c->program = program_new(compare_prelude, buf_str(&program));
}

/* Compile the check's program. On failure record which expression of check.yml is at fault. */
static void compile(struct judge_check *c)
{
	struct err e = {0};

	if (c->problem || !program_compile(c->program, &e))
		return;
	compare_blame(c->body, &e);
	c->problem = xasprintf("checks/%s/check.yml: %s", c->name, e.msg);
}

struct judge *judge_new(const struct judge_source *checks, size_t n, const void *key,
	size_t key_len, struct strs *problem_names, struct strs *problem_texts)
{
	struct judge *j = xcalloc(1, sizeof *j);

	*j = (struct judge){.checks = xcalloc(n + 1, sizeof *j->checks),
		.n = n,
		.key = xmemdup(key, key_len),
		.key_len = key_len};
	for (size_t i = 0; i < n; i++) {
		struct judge_check *c = &j->checks[i];
		const char *good = checks[i].last_good;

		c->name = xstrdup(checks[i].name);
		load_body(c, checks[i].body);
		if (!str_eq(good, checks[i].body))
			compile(c);
		if (!c->problem)
			continue;
		strs_add(problem_names, c->name);
		strs_addf(problem_texts, "%s%s", c->problem,
			good ? " (the last version that compiled stays in use)" : "");
		if (good)
			load_body(c, good);
	}
	return j;
}

void judge_free(struct judge *j)
{
	if (!j)
		return;
	for (size_t i = 0; i < j->n; i++) {
		free(j->checks[i].name);
		free(j->checks[i].problem);
		doc_free(j->checks[i].body);
		program_free(j->checks[i].program);
	}
	free(j->checks);
	free(j->key);
	free(j);
}

/* ---- one judgement ---- */

/* Copy the redacted samples into the answer. */
static void copy_samples(struct judge_answer *out, const struct judge_reading *g)
{
	out->samples = xcalloc(g->n + 1, sizeof *out->samples);
	for (size_t i = 0; i < g->n; i++) {
		const struct sample *s = g->samples[i];
		const struct parsed *p = &g->parsed[i];

		if (!s)
			continue;
		out->samples[out->sample_count++] = (struct sample){.check = xstrdup(s->check),
			.command = compare_read_label(&g->reads[i]),
			.item = xstrdup(g->reads[i].item),
			.status = s->status,
			.exit_status = s->exit_status,
			.out = xmemdup(p->out ? p->out : "", p->out_len),
			.out_len = p->out_len,
			.err = xmemdup(p->err ? p->err : "", p->err_len),
			.err_len = p->err_len,
			.truncated = s->truncated,
			.at_ms = s->at_ms,
			.duration_ms = s->duration_ms,
			.note = xstrdup(s->note)};
		if (s->at_ms > out->finding.at_ms)
			out->finding.at_ms = s->at_ms;
	}
}

static void add_adopted(void *arg, const char *path, const char *data, size_t n)
{
	struct judge_answer *out = arg;
	struct reference_file *f;

	if (!data) {
		strs_add(&out->drop, path);
		return;
	}
	f = ARR_ADD(out->adopted, out->adopted_count, out->adopted_cap);
	*f = (struct reference_file){xstrdup(path), xmemdup(data, n), n};
}

static void adopt(struct judge_answer *out, const struct compare_input *in)
{
	struct err e = {0};

	if (compare_adopt(in, add_adopted, out, &e)) {
		reference_files_free(out->adopted, out->adopted_count);
		out->adopted = NULL;
		out->adopted_count = out->adopted_cap = 0;
		strs_finish(&out->drop);
		out->adopt_error = xstrdup(e.msg);
	}
}

static struct judge_check *find_check(struct judge *j, const char *name)
{
	for (size_t i = 0; i < j->n; i++)
		if (str_eq(j->checks[i].name, name))
			return &j->checks[i];
	return NULL;
}

static int read_map(struct doc **out, const char *json, const char *name, struct err *e)
{
	*out = NULL;
	if (!json)
		return 0;
	if (json_read(out, json, strlen(json), name, e))
		return -1;
	if (doc_kind(*out) == DOC_MAP || doc_kind(*out) == DOC_NULL)
		return 0;
	doc_free(*out);
	*out = NULL;
	return err_set(e, ERR_INPUT, "%s: must be an object", name);
}

static struct compare_file *compare_files(const struct judge_request *r)
{
	struct compare_file *refs = xcalloc(r->ref_count + 1, sizeof *refs);

	for (size_t i = 0; i < r->ref_count; i++)
		refs[i] = (struct compare_file){r->refs[i].path, r->refs[i].data, r->refs[i].len};
	return refs;
}

/* Return the explanation as JSON, without the programs' input if that makes it too long. */
static char *explain(const struct compare_input *in)
{
	CLEANUP(doc_freep) struct doc *d = compare_explain(in);
	struct buf text = {.max = EXPLAINED_MAX};

	json_write(&text, d);
	if (text.overflow) {
		buf_reset(&text);
		doc_set_str(d, "read", "more than is shown");
		json_write(&text, d);
	}
	return buf_take(&text);
}

static void judge_samples(struct judge *j, const struct judge_check *c,
	const struct judge_request *r, struct compare_input *in, struct judge_answer *out)
{
	const struct redact estate = {.key = j->key, .key_len = j->key_len};
	struct redact redact;
	CLEANUP_FREE struct compare_file *refs = compare_files(r);
	struct judge_reading g;

	redact_within(&redact, &estate, in->name, strlen(in->name));
	judge_read(&g, c->body,
		&(struct judge_samples){
			.check = r->check, .samples = r->samples, .sample_count = r->sample_count},
		&redact, in->params);
	in->redact = &redact;
	in->reads = g.reads;
	in->read_count = g.n;
	in->refs = refs;
	in->ref_count = r->ref_count;
	compare_run(&out->finding, in);
	copy_samples(out, &g);
	if (r->explain)
		out->explained = explain(in);
	if (r->adopt)
		adopt(out, in);
	judge_reading_finish(&g);
}

int judge_run(
	struct judge *j, const struct judge_request *r, struct judge_answer *out, struct err *e)
{
	struct judge_check *c = find_check(j, r->check);
	struct doc *given = NULL;
	CLEANUP(doc_freep) struct doc *params = NULL, *previous = NULL;
	struct compare_input in;

	*out = (struct judge_answer){0};
	if (!c)
		return err_set(e, ERR_MISSING, "there is no check %s in the catalogue", r->check);
	if (read_map(&given, r->params, "params", e))
		return -1;
	params = params_with_defaults(doc_get(c->body, "params"), given);
	doc_free(given);
	/* Ignore previous facts that cannot be parsed. */
	if (read_map(&previous, r->previous, "previous", NULL))
		previous = NULL;
	compile(c);
	in = (struct compare_input){.name = c->name,
		.check = c->body,
		.problem = c->problem,
		.program = c->program,
		.now_ms = r->now_ms,
		.params = params,
		.previous = previous};
	out->finding.at_ms = r->sample_count ? 0 : r->now_ms;
	judge_samples(j, c, r, &in, out);
	out->finding.host = xstrdup(r->host);
	out->finding.check = xstrdup(r->check);
	return 0;
}
