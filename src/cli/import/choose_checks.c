#include "config.h"

#include "cli/import/choose_checks.h"

#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/check/argv.h"
#include "config/check/params.h"
#include "config/gate/gate.h"

#define BASE_TAG "linux" /* tag that is added even if few of its checks can run on the host */
#define ITEMS_MAX 64
#define KEYS_MAX 16
#define WORD_MAX 200

struct planner {
	const struct catalogue *c;
	const struct host *h;
	const struct doc *answer;
	struct scan_plan *p;
	struct strs paths;   /* the paths that exist on the host */
	struct host planned; /* shallow copy of the host, with its own planned tags and params */
};

static void gap_finish(struct scan_gap *g)
{
	free(g->check);
	free(g->param);
	free(g->why);
	free(g->about);
}

void scan_plan_finish(struct scan_plan *p)
{
	for (size_t i = 0; i < p->tag_count; i++) {
		free(p->tags[i].tag);
		free(p->tags[i].why);
		strs_finish(&p->tags[i].checks);
		strs_finish(&p->tags[i].paths);
	}
	for (size_t i = 0; i < p->gap_count; i++)
		gap_finish(&p->gaps[i]);
	free(p->tags);
	free(p->gaps);
	strs_finish(&p->add_tags);
	strs_finish(&p->add_without);
	doc_free(p->add_params);
	*p = (struct scan_plan){0};
}

static void planned_finish(struct planner *t)
{
	strs_finish(&t->planned.tags);
	free(t->planned.params);
}

/* Rebuild t->planned: the host with the tags and params chosen so far, plus the tag `extra`. */
static void plan_with(struct planner *t, const char *extra)
{
	CLEANUP(doc_freep) struct doc *params = check_host_params(t->h);

	planned_finish(t);
	t->planned = *t->h;
	t->planned.tags = (struct strs){0};
	t->planned.labels = (struct strs){0};
	host_check_tags(&t->planned.tags, t->h);
	strs_copy(&t->planned.tags, &t->p->add_tags);
	if (extra)
		strs_add(&t->planned.tags, extra);
	for (size_t i = 0; i < doc_len(t->p->add_params); i++)
		doc_set(params, doc_key(t->p->add_params, i),
			doc_copy(doc_value(t->p->add_params, i)));
	t->planned.params = json_text(params);
}

static const struct doc *answers_for(const struct planner *t, const struct check *c)
{
	return doc_get(doc_get(t->answer, "checks"), c->name);
}

static bool is_set(const struct planner *t, const char *param)
{
	CLEANUP(doc_freep) struct doc *params = check_host_params(&t->planned);

	return doc_get(params, param);
}

static void find_missing(struct strs *out, const struct planner *t, const struct check *c)
{
	CLEANUP(doc_freep)
	struct doc *given = check_host_params(&t->planned), *declared = json_parse(c->params);

	params_missing(out, declared, given);
}

/* ---- tags ---- */

static bool was_surveyed(const struct planner *t, const struct check *c)
{
	return c->detect_script && doc_len(answers_for(t, c));
}

/* Return the first of the check's detection paths that exists on the host (borrowed), or "" if only
 * the detection script found something, or else NULL. Paths do not count if the service is off. */
static const char *existing_path(const struct planner *t, const struct check *c)
{
	CLEANUP(strs_finish) struct strs off = {0};

	doc_strs(&off, doc_get(t->answer, "off"));
	for (size_t i = 0; !strs_has(&off, c->name) && i < c->detect_paths.n; i++)
		if (strs_has(&t->paths, c->detect_paths.v[i]))
			return c->detect_paths.v[i];
	return was_surveyed(t, c) ? "" : NULL;
}

const char *detect_program(const struct check_command *cmd)
{
	bool needed = !cmd->optional && !cmd->present && !cmd->script && cmd->argv.n;

	/* opsdeck's helper programs need not exist yet: enrolment installs them. */
	needed = needed && !str_starts(cmd->argv.v[0], HELPER_PREFIX);
	return needed && !strchr(cmd->argv.v[0], '{') ? cmd->argv.v[0] : NULL;
}

/* A program that the check needs and the host lacks; or NULL. */
static const char *missing_program(const struct planner *t, const struct check *c)
{
	for (size_t i = 0; c->detect_paths.n && !c->on_bastion && i < c->command_count; i++) {
		const char *program = detect_program(&c->commands[i]);

		if (program && !strs_has(&t->paths, program))
			return program;
	}
	return NULL;
}

static struct scan_tag *get_tag(struct scan_plan *p, const char *tag)
{
	struct scan_tag *new;

	for (size_t i = 0; i < p->tag_count; i++)
		if (str_eq(p->tags[i].tag, tag))
			return &p->tags[i];
	new = ARR_ADD(p->tags, p->tag_count, p->tag_cap);
	new->tag = xstrdup(tag);
	return new;
}

static void count_tags(struct planner *t)
{
	for (size_t i = 0; i < t->c->check_count; i++) {
		const struct check *c = &t->c->checks[i];
		struct scan_tag *tag;
		const char *path = existing_path(t, c);

		if (!c->tags.n || strs_has(&t->h->without, c->name) ||
			(!path && !c->detect_paths.n))
			continue;
		tag = get_tag(t->p, c->tags.v[0]);
		tag->check_count++;
		if (path) {
			strs_add(&tag->checks, c->name);
			strs_add(&tag->paths, path);
		}
	}
}

static bool word_ok(const struct doc *d, const char **why)
{
	const char *s = doc_str(d);
	size_t n = doc_str_len(d);

	if (doc_type(d) == DOC_INT || doc_type(d) == DOC_BOOL)
		return true;
	*why = "the detected value is neither text nor a number";
	if (!s)
		return false;
	*why = "a detected value is empty, too long or begins like an option";
	if (!n || n > WORD_MAX || strlen(s) != n || *s == '-')
		return false;
	*why = "the detected value is not plain ASCII";
	for (size_t i = 0; i < n; i++)
		if (s[i] < ' ' || s[i] > '~')
			return false;
	return true;
}

static bool item_ok(const struct doc *d, const char **why)
{
	if (doc_type(d) != DOC_MAP)
		return word_ok(d, why);
	*why = "a detected entry has too many keys, or an invalid key";
	if (!doc_len(d) || doc_len(d) > KEYS_MAX)
		return false;
	for (size_t i = 0; i < doc_len(d); i++)
		if (!name_is_valid(doc_key(d, i)))
			return false;
	for (size_t i = 0; i < doc_len(d); i++)
		if (!word_ok(doc_value(d, i), why))
			return false;
	return true;
}

/* True if a value that a host sent may go into fleet.yml: a word, a number, or a short list of
 * words, numbers or flat maps. Otherwise *why explains. */
static bool detect_value_ok(const struct doc *value, const char **why)
{
	bool is_list = doc_type(value) == DOC_LIST;

	*why = "no value was detected";
	if (doc_type(value) == DOC_NULL || (is_list && !doc_len(value)))
		return false;
	*why = "more than 64 entries were detected";
	if (is_list && doc_len(value) > ITEMS_MAX)
		return false;
	if (!is_list)
		return word_ok(value, why);
	for (size_t i = 0; i < doc_len(value); i++)
		if (!item_ok(doc_at(value, i), why))
			return false;
	return true;
}

static bool uses_bastion(const struct check *c)
{
	for (size_t i = 0; i < c->command_count; i++)
		if (c->commands[i].on_bastion)
			return true;
	return false;
}

/*
 * True if a detected param may go into fleet.yml. The param must have the declared type, and a
 * host must not choose what the bastion connects to.
 */
static bool may_propose(const struct planner *t, const char *param, const struct doc *value)
{
	struct err e;
	const struct load l = {.name = "", .e = &e};
	bool declared = false;

	for (const struct check *c = t->c->checks; c && c < t->c->checks + t->c->check_count; c++) {
		CLEANUP(doc_freep)
		struct doc *all =
			c->params && strstr(c->params, param) ? json_parse(c->params) : NULL;

		if (!doc_get(all, param))
			continue;
		if (uses_bastion(c) || params_check_value(&l, doc_get(all, param), value, param))
			return false;
		declared = true;
	}
	return declared;
}

static void propose_param(struct planner *t, const struct check *c, const char *param)
{
	const struct doc *value = doc_get(answers_for(t, c), param);
	CLEANUP(doc_freep) struct doc *set = check_host_params(t->h);
	const char *why;
	CLEANUP(strs_finish) struct strs lines = {0};
	struct err e;

	if (!doc_get(set, param) && !doc_get(t->p->add_params, param) &&
		detect_value_ok(value, &why) && may_propose(t, param, value)) {
		struct doc *before = doc_copy(t->p->add_params);

		doc_set(t->p->add_params, param, doc_copy(value));
		plan_with(t, NULL);
		/* Discard the detected param if it makes a sudo command invalid. */
		if (gate_check_entries(&lines, c, &t->planned, true, &e) && e.code == ERR_INPUT) {
			doc_free(t->p->add_params);
			t->p->add_params = before;
		} else {
			doc_free(before);
		}
	}
}

static void propose_params(struct planner *t, const struct check *c)
{
	const struct doc *answers = answers_for(t, c);

	for (size_t i = 0; i < doc_len(answers); i++)
		propose_param(t, c, doc_key(answers, i));
}

/*
 * True unless one of the tag's checks has invalid commands, or lacks a program or required param.
 */
static bool can_add(struct planner *t, struct scan_tag *tag)
{
	size_t work = 0, missing = 0;

	plan_with(t, tag->tag);
	for (size_t i = 0; i < t->c->check_count; i++) {
		const struct check *c = &t->c->checks[i];
		CLEANUP(strs_finish) struct strs names = {0}, lines = {0};
		struct err e;

		if (!strs_has(&c->tags, tag->tag) || !check_applies(c, &t->planned))
			continue;
		find_missing(&names, t, c);
		if (!c->on_bastion && !names.n &&
			gate_check_entries(&lines, c, &t->planned, true, &e) && !tag->why)
			tag->why = xstrdup(e.msg);
		if (!tag->why && !str_eq(tag->tag, BASE_TAG) && missing_program(t, c) &&
			existing_path(t, c))
			tag->why = xasprintf("%s is missing", missing_program(t, c));
		work++;
		missing += names.n;
	}
	return !tag->why && work && !missing;
}

static void judge_tags(struct planner *t, const struct strs *former)
{
	for (size_t i = 0; i < t->p->tag_count; i++) {
		struct scan_tag *tag = &t->p->tags[i];

		if (host_has_check_tag(t->h, tag->tag))
			tag->verdict = SCAN_HAS;
		else if (!tag->checks.n ||
			 (tag->checks.n * 2 < tag->check_count && !str_eq(tag->tag, BASE_TAG)))
			tag->verdict = SCAN_FEW;
		else if (strs_has(former, tag->tag))
			tag->verdict = SCAN_REMOVED;
		else
			tag->verdict = can_add(t, tag) ? SCAN_ADD : SCAN_NEEDS;
		if (tag->verdict == SCAN_ADD)
			strs_add(&t->p->add_tags, tag->tag);
	}
}

/* True if each of the check's commands iterates over a list param that is not set. */
static bool has_no_work(const struct planner *t, const struct check *c)
{
	for (size_t i = 0; i < c->command_count; i++)
		if (!c->commands[i].each || is_set(t, c->commands[i].each))
			return false;
	return true;
}

/* Disable those checks of newly added tags that would find nothing to check on this host. */
static void find_unfit(struct planner *t)
{
	plan_with(t, NULL);
	for (size_t i = 0; i < t->c->check_count; i++) {
		const struct check *c = &t->c->checks[i];

		if (check_applies(c, &t->planned) && !check_applies(c, t->h) &&
			(c->detect_paths.n ? !existing_path(t, c) : has_no_work(t, c)))
			strs_add(&t->p->add_without, c->name);
	}
}

static void drop_unused_params(struct planner *t)
{
	struct doc *kept = doc_new_map();

	plan_with(t, NULL);
	for (size_t i = 0; i < t->c->check_count; i++) {
		const struct check *c = &t->c->checks[i];
		const struct doc *answers = answers_for(t, c);

		for (size_t k = 0; check_applies(c, &t->planned) && k < doc_len(answers); k++) {
			const char *param = doc_key(answers, k);
			const struct doc *value = doc_get(t->p->add_params, param);

			if (value)
				doc_set(kept, param, doc_copy(value));
		}
	}
	doc_free(t->p->add_params);
	t->p->add_params = kept;
}

/* ---- what the user has to fill in ---- */

static void add_gap(struct planner *t, const struct check *c, const char *param)
{
	const struct doc *answer = doc_get(answers_for(t, c), param);
	CLEANUP(doc_freep) struct doc *declared = json_parse(c->params);
	struct scan_gap *g;
	const char *why = NULL;

	if (answer && detect_value_ok(answer, &why))
		why = "the detected value has special characters";
	g = ARR_ADD(t->p->gaps, t->p->gap_count, t->p->gap_cap);
	*g = (struct scan_gap){.check = xstrdup(c->name),
		.param = xstrdup(param),
		.why = xstrdup(why),
		.about = xstrdup(doc_get_str(doc_get(declared, param), "help", NULL))};
}

static bool was_found(const struct planner *t, const struct check *c, enum scan_verdict with)
{
	for (size_t i = 0; i < t->p->tag_count; i++)
		if (t->p->tags[i].verdict == with && strs_has(&t->p->tags[i].checks, c->name))
			return true;
	return false;
}

/*
 * List the params that the user must fill in: missing params of checks that apply to the host, and
 * params whose detected value was unusable.
 */
static void find_gaps(struct planner *t)
{
	plan_with(t, NULL);
	for (size_t i = 0; i < t->c->check_count; i++) {
		const struct check *c = &t->c->checks[i];
		const struct doc *answers = answers_for(t, c);
		CLEANUP(strs_finish) struct strs names = {0};

		if (!check_applies(c, &t->planned) && !was_found(t, c, SCAN_NEEDS))
			continue;
		find_missing(&names, t, c);
		for (size_t k = 0; k < doc_len(answers); k++)
			if (!is_set(t, doc_key(answers, k)) &&
				!strs_has(&names, doc_key(answers, k)))
				strs_add(&names, doc_key(answers, k));
		for (size_t k = 0; k < names.n; k++)
			add_gap(t, c, names.v[k]);
	}
}

void scan_plan_make(struct scan_plan *out, const struct catalogue *c, const struct host *h,
	const struct doc *answer, const struct strs *former)
{
	struct planner t = {.c = c, .h = h, .answer = answer, .p = out};
	const struct doc *paths = doc_get(answer, "paths");

	*out = (struct scan_plan){.add_params = doc_new_map()};
	for (size_t i = 0; i < doc_len(paths); i++)
		if (doc_str(doc_at(paths, i)))
			strs_add(&t.paths, doc_str(doc_at(paths, i)));
	count_tags(&t);
	for (size_t i = 0; i < c->check_count; i++)
		propose_params(&t, &c->checks[i]);
	judge_tags(&t, former);
	find_unfit(&t);
	drop_unused_params(&t);
	find_gaps(&t);
	planned_finish(&t);
	strs_finish(&t.paths);
}
