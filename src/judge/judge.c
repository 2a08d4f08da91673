#include "config.h"

#include "judge/judge.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/check/argv.h"
#include "config/check/params.h"
#include "judge/compare/compare.h"
#include "judge/jq/program.h"
#include "judge/parse/parse.h"
#include "model/fleet/host.h"

#define EXPLAINED_MAX ((size_t)96 << 10)

/* ---- parsing the samples of a request ---- */

#define JUDGE_COMMANDS_MAX 32

struct judge_reading {
	struct parsed *parsed;
	struct compare_read *reads;    /* one result for each run of a command */
	const struct sample **samples; /* raw output of each run; elements may be NULL */
	size_t n;
};

static const struct sample *sample_of(const struct judge_request *r, const char *command)
{
	for (size_t i = 0; i < r->sample_count; i++)
		if (str_eq(r->samples[i].check, r->check) && str_eq(r->samples[i].command, command))
			return &r->samples[i];
	return NULL;
}

/* True if a JSON or XML document was cut off: the command succeeded and the output starts like a
 * document but does not parse. This counts as a failure even for an optional command, because a
 * missing or refusing tool prints no such output. */
static bool is_cut_document(
	const struct parsed *p, const struct doc *command, const struct sample *s)
{
	const char *type = parse_type(command);
	const char *at = s->out ? s->out : "";

	if (p->state != PARSE_FAILED || s->status != SAMPLE_RAN || s->exit_status ||
		(!str_eq(type, "json") && !str_eq(type, "xml")))
		return false;
	while (*at && strchr(" \t\r\n", *at))
		at++;
	return *at == '{' || str_starts(at, "<?xml") ||
	       (*at == '[' && strchr(" \t\r\n{[\"", at[1]));
}

/*
 * True if output is missing. That is a failure even for an `optional` command, or any account could
 * hide a problem by making the command slow or its output long.
 */
static bool is_incomplete(const struct sample *s)
{
	return s->status == SAMPLE_UNLISTED || s->status == SAMPLE_TIMEOUT ||
	       s->status == SAMPLE_CUT || s->truncated;
}

static void read_command(struct judge_reading *g, const char *name, const struct doc *command,
	const struct sample *s, const struct redact *redact)
{
	struct parsed *p = &g->parsed[g->n];
	struct compare_read *r = &g->reads[g->n];

	g->samples[g->n++] = s;
	if (s)
		parse_sample(p, command, s, redact);
	else
		*p = (struct parsed){.state = PARSE_FAILED, .why = xstrdup("was not run")};
	*r = (struct compare_read){.command = name,
		.item = s ? s->item : NULL,
		.read = p->state == PARSE_READ,
		.absent = p->state == PARSE_ABSENT,
		.sudo_missing = p->state == PARSE_SUDO_MISSING,
		.optional = doc_get_bool(command, "optional", false) && !p->too_large &&
			    !(s && (is_incomplete(s) || is_cut_document(p, command, s))),
		.why = p->why,
		.exit_status = s ? s->exit_status : -1,
		.timed_out = s && s->status == SAMPLE_TIMEOUT,
		.unfinished = s && s->out_len && s->out[s->out_len - 1] != '\n',
		.err = p->err,
		.value = p->value,
		.raw = p->raw};
}

/* Record an `each:` command that has no output: skipped if its list is empty, otherwise failed. */
static void read_no_items(struct judge_reading *g, const char *name, const struct doc *command,
	const struct doc *list)
{
	const char *each = doc_get_str(command, "each", "");
	struct parsed *p = &g->parsed[g->n];
	bool absent = !doc_len(list);

	*p = (struct parsed){.state = absent ? PARSE_ABSENT : PARSE_FAILED,
		.why = absent ? xasprintf("no parameter %s in fleet.yml", each)
			      : xstrdup("was not run")};
	g->reads[g->n] = (struct compare_read){.command = name,
		.absent = absent,
		.optional = doc_get_bool(command, "optional", false),
		.why = p->why,
		.exit_status = -1};
	g->samples[g->n++] = NULL;
}

static void read_each(struct judge_reading *g, const struct judge_request *r, const char *name,
	const struct doc *command, const struct redact *redact, const struct doc *params)
{
	const struct doc *list = doc_get(params, doc_get_str(command, "each", ""));
	size_t before = g->n;

	for (size_t i = 0; i < r->sample_count && g->n - before < CHECK_EACH_MAX; i++) {
		const struct sample *s = &r->samples[i];

		if (!str_eq(s->check, r->check) || !str_eq(s->command, name))
			continue;
		read_command(g, name, command, s, redact);
		if (s->item)
			g->reads[g->n - 1].item_doc = check_each_item(list, s->item);
	}
	if (g->n == before)
		read_no_items(g, name, command, list);
}

/*
 * Parse the output of a check's commands; `body` is check.yml. Errors are recorded for each
 * command. `g` borrows from the arguments; the caller finishes `g`.
 */
static void judge_read(struct judge_reading *g, const struct doc *body,
	const struct judge_request *r, const struct redact *redact, const struct doc *params)
{
	const struct doc *commands = doc_get(body, "commands");
	size_t most = doc_len(commands) + r->sample_count;
	struct redact with_files = *redact;
	CLEANUP(strs_finish) struct strs files = {0};

	doc_strs(&files, doc_get(params, "opsdeck_secret"));
	with_files.files = &files;
	/*
	 * Hash secrets only for checks with a baseline. Otherwise an attacker could write a guessed
	 * secret to a log and compare the hashes.
	 */
	if (!doc_get(body, "baseline"))
		with_files.key = NULL;
	redact = &with_files;
	*g = (struct judge_reading){.parsed = xcalloc(most + 1, sizeof *g->parsed),
		.reads = xcalloc(most + 1, sizeof *g->reads),
		.samples = xcalloc(most + 1, sizeof *g->samples)};
	for (size_t i = 0; i < doc_len(commands) && i < JUDGE_COMMANDS_MAX; i++) {
		const struct doc *command = doc_value(commands, i);
		const char *name = doc_key(commands, i);

		if (doc_get(command, "each"))
			read_each(g, r, name, command, redact, params);
		else
			read_command(g, name, command, sample_of(r, name), redact);
	}
}

static void judge_reading_finish(struct judge_reading *g)
{
	for (size_t i = 0; i < g->n; i++)
		parsed_finish(&g->parsed[i]);
	free(g->parsed);
	free(g->reads);
	free(g->samples);
}

/* ---- judging ---- */

struct judge_check {
	char *name;
	struct doc *body;
	struct program *program; /* the check's jq program; NULL if the check is unparsable */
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

static int read_body(
	struct doc **body, struct buf *program, const char *name, const char *text, struct err *e)
{
	const struct doc *commands;
	CLEANUP_FREE char *source = xasprintf("checks/%s/check.yml", name);

	if (json_read(body, text, strlen(text), source, e))
		return -1;
	commands = doc_get(*body, "commands");
	if (doc_len(commands) > JUDGE_COMMANDS_MAX)
		return err_set(e, ERR_LIMIT, "%s: the check has more than %d commands", source,
			JUDGE_COMMANDS_MAX);
	for (size_t i = 0; i < doc_len(commands); i++)
		if (parse_check_options(doc_value(commands, i), source, e))
			return -1;
	return compare_program(program, *body, source, e);
}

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
	compare_find_compile_error(c->body, &e);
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

static void forget_adopted(struct judge_answer *out)
{
	reference_files_free(out->adopted, out->adopted_count);
	out->adopted = NULL;
	out->adopted_count = out->adopted_cap = 0;
	strs_finish(&out->drop);
}

static bool changes_reference(const struct judge_answer *a, const struct judge_request *r)
{
	for (size_t i = 0; i < a->adopted_count; i++) {
		const struct reference_file *new = &a->adopted[i];
		const struct reference_file *old =
			reference_files_find(r->refs, r->ref_count, new->path);

		if (!old || old->len != new->len || memcmp(old->data, new->data, new->len))
			return true;
	}
	return a->drop.n;
}

/* Make the new reference. If it was not requested, only find out whether it equals the old one,
 * which spares a later adoption of the same input its judgement. */
static void adopt(struct judge_answer *out, const struct judge_request *r,
	const struct compare_input *in, const struct doc *result)
{
	struct err e = {0};
	int rc = compare_adopt(in, result, add_adopted, out, &e);

	out->is_adopted = !rc && result && !changes_reference(out, r);
	if (rc || !r->adopt)
		forget_adopted(out);
	if (rc && r->adopt)
		out->adopt_error = xstrdup(e.msg);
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
	if (doc_type(*out) == DOC_MAP || doc_type(*out) == DOC_NULL)
		return 0;
	doc_free(*out);
	*out = NULL;
	return err_set(e, ERR_INPUT, "%s: the JSON value must be an object", name);
}

/* Return JSON that explains how a check's rules were evaluated. Omit their input if too long. */
static char *explain(const struct compare_input *in)
{
	CLEANUP(doc_freep) struct doc *d = compare_explain(in);
	struct buf text = {.max = EXPLAINED_MAX};

	json_write(&text, d);
	if (text.overflow) {
		buf_reset(&text);
		doc_set_str(d, "read", "too large to show");
		json_write(&text, d);
	}
	return buf_take(&text);
}

/* Find the crontabs that the command named by an option `public` has listed. Return NULL if the
 * check has no such command. */
static const struct strs *public_tables(
	struct strs *out, const struct doc *body, const struct judge_request *r)
{
	const struct doc *commands = doc_get(body, "commands");

	for (size_t i = 0; i < doc_len(commands); i++) {
		const char *name =
			doc_get_str(doc_get(doc_value(commands, i), "read"), "public", NULL);
		const struct sample *s = name ? sample_of(r, name) : NULL;
		CLEANUP_FREE char *text = s ? xstrndup(s->out ? s->out : "", s->out_len) : NULL;

		if (text) {
			strs_split(out, text, '\n');
			return out;
		}
	}
	return NULL;
}

static void judge_samples(struct judge *j, const struct judge_check *c,
	const struct judge_request *r, struct compare_input *in, struct judge_answer *out)
{
	const struct redact estate = {.key = j->key, .key_len = j->key_len};
	struct redact redact;
	struct judge_reading g;
	CLEANUP(strs_finish) struct strs tables = {0};
	CLEANUP(doc_freep) struct doc *result = NULL;

	redact_within(&redact, &estate, in->name, strlen(in->name));
	redact.public_tables = public_tables(&tables, c->body, r);
	judge_read(&g, c->body, r, &redact, in->params);
	in->redact = &redact;
	in->reads = g.reads;
	in->read_count = g.n;
	in->refs = r->refs;
	in->ref_count = r->ref_count;
	result = compare_run(&out->finding, in);
	copy_samples(out, &g);
	if (r->explain)
		out->explained = explain(in);
	if (r->adopt || (result && r->ref_count && !out->finding.diff))
		adopt(out, r, in, result);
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
		.release = r->release,
		.now_ms = r->now_ms,
		.params = params,
		.previous = previous};
	out->finding.at_ms = r->sample_count ? 0 : r->now_ms;
	judge_samples(j, c, r, &in, out);
	out->finding.host = xstrdup(r->host);
	out->finding.check = xstrdup(r->check);
	return 0;
}
