/* Describe what the agent may do on a host, by applying policy.yml to each boundary line. */
#include "config.h"

#include <fnmatch.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "server/change/apply/jobs.h"
#include "server/change/policy/internal.h"
#include "base/codec/doc.h"
#include "config/runner/boundary.h"

struct rights {
	struct decide_input in;
	const struct host *h;
	struct strs steps[ACTION_COUNT];
	struct strs briefs[ACTION_COUNT]; /* the same steps without their options */
	struct strs automatic, reads, inspections, rules;
};

static enum action judge_alone(const struct rights *r, struct step s, char *object)
{
	struct proposal p = {.steps = &s, .step_count = 1};
	struct decide_input in = r->in;
	CLEANUP(verdict_finish) struct verdict v = {0};

	s.object = object;
	in.p = &p;
	in.runbook = "any";
	judge_steps(&v, &in);
	return v.action;
}

/* Return the policy's strictest verdict on the steps that a line of a host's boundary allows. */
static enum action judge_line(const struct rights *r, const struct step *s, const char *rest)
{
	CLEANUP_FREE char *line = xasprintf("may %s %s %s", s->type, s->verb, rest);
	CLEANUP_FREE char *deeper = xasprintf("%s/*", s->object);
	enum action action = judge_alone(r, *s, s->object), below = ACTION_APPROVE;

	if (*s->object == '/' && str_ends(s->object, "*"))
		below = judge_alone(r, *s, deeper);
	if (below > action && below != ACTION_FORBID)
		action = below;
	if (action < ACTION_TYPED &&
		(boundary_line_as_root(line, r->in.catalogue) || strstr(rest, " secrets=")))
		action = ACTION_TYPED;
	return action;
}

/* Return "unit web.service", "any package" or "all packages". Caller frees. */
static char *describe_object(const struct step *s)
{
	if (step_is(s, TYPE_COMPOSE))
		return str_eq(s->object, "*")
			       ? xstrdup("any Compose project")
			       : xasprintf("the Compose project%s %s",
					 strchr(s->object, '*') ? "s" : "", s->object);
	if (str_eq(s->object, "all"))
		return xasprintf("all %ss", s->type);
	return str_eq(s->object, "*") ? xasprintf("any %s", s->type)
				      : xasprintf("%s %s", s->type, s->object);
}

/* True for a param that every update has, if it is not restricted. The verb then says it all. */
static bool goes_without_saying(const char *type, const char *option)
{
	static const char *const of_images[] = {"from=*", "to=*", "in=*", NULL};
	static const char *const of_packages[] = {"offer=*", "except=*", NULL};

	return (str_eq(type, TYPE_COMPOSE) && str_in(option, of_images)) ||
	       (str_eq(type, TYPE_PACKAGE) && str_in(option, of_packages));
}

/* Say what a param of a boundary line allows: "any owner", or "mode 0644". Caller frees. */
static char *describe_option(const char *option)
{
	int name = (int)strcspn(option, "=");

	if (!option[name])
		return xstrdup(option);
	return str_eq(option + name, "=*") ? xasprintf("any %.*s", name, option)
					   : xasprintf("%.*s %s", name, option, option + name + 1);
}

/* Return ", with any owner, mode 0644", or "". Caller frees. */
static char *describe_options(const struct strs *words)
{
	CLEANUP(strs_finish) struct strs options = {0};
	CLEANUP_FREE char *list = NULL;

	for (size_t i = 4; i < words->n; i++)
		if (!goes_without_saying(words->v[1], words->v[i]))
			strs_take(&options, describe_option(words->v[i]));
	list = strs_join(&options, ", ");
	return options.n ? xasprintf(", with %s", list) : xstrdup("");
}

/* List the verbs of the boundary line "may TYPE VERB OBJECT [PARAM...]", grouped by verdict. */
static void add_steps(struct rights *r, const struct strs *words)
{
	const struct step_type *type = catalogue_type(r->in.catalogue, words->v[1]);
	CLEANUP_FREE char *rest =
		strs_join(&(struct strs){.v = words->v + 3, .n = words->n - 3}, " ");
	struct strs verbs[ACTION_COUNT] = {0};
	struct step s = {.type = words->v[1], .object = words->v[3], .host = r->h->name};
	CLEANUP_FREE char *object = describe_object(&s), *options = describe_options(words);

	for (size_t i = 0; type && i < type->verbs.n; i++) {
		s.verb = type->verbs.v[i];
		if (!fnmatch(words->v[2], s.verb, 0))
			strs_addf(&verbs[judge_line(r, &s, rest)], "%s%s", s.verb,
				strs_has(&type->destructive, s.verb) ? " (with a runbook)" : "");
	}
	for (enum action a = 0; a < ACTION_COUNT; a++) {
		CLEANUP_FREE char *list = strs_join(&verbs[a], ", ");

		if (verbs[a].n) {
			strs_addf(&r->steps[a], "%s %s%s", list, object, options);
			strs_addf(&r->briefs[a], "%s %s", list, object);
		}
		strs_finish(&verbs[a]);
	}
}

static void add_inspections(struct rights *r, const struct strs *words)
{
	CLEANUP_FREE char *patterns =
		strs_join(&(struct strs){.v = words->v + 2, .n = words->n - 2}, " ");

	if (*patterns)
		strs_addf(&r->inspections, "inspect as root: %s %s", words->v[1], patterns);
	else
		strs_addf(&r->inspections, "inspect what every account can see%s%s",
			*words->v[1] == '*' ? "" : ": ", *words->v[1] == '*' ? "" : words->v[1]);
}

static void add_boundary(struct rights *r)
{
	CLEANUP_FREE char *text = boundary_text(r->h);
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		CLEANUP(strs_finish) struct strs words = {0};

		boundary_split(&words, lines.v[i]);
		if (words.n >= 4 && str_eq(words.v[0], "may"))
			add_steps(r, &words);
		else if (words.n == 2 && str_eq(words.v[0], "read"))
			strs_add(&r->reads, words.v[1]);
		else if (words.n >= 2 && str_eq(words.v[0], "inspect"))
			add_inspections(r, &words);
		else if (words.n == 2 && str_eq(words.v[0], "never"))
			strs_addf(&r->rules, "no line above applies to %s", words.v[1]);
	}
}

/* True if a policy rule with this scope could apply to some step on the host. */
static bool reaches_host(const struct rights *r, const struct policy_scope *scope)
{
	const struct policy_scope hosts = {
		.hosts = scope->hosts, .groups = scope->groups, .tags = scope->tags};
	static char type[] = TYPE_FILE;
	CLEANUP_FREE char *why =
		scope_mismatch(&hosts, &r->in, &(struct step){.type = type, .host = r->h->name});

	return !why && !(scope->types.n == 1 && str_eq(scope->types.v[0], TYPE_REFERENCE));
}

/* List the policy's rules and limits that depend on the proposer, the time or the exact file or
 * unit, since the verdicts shown for a host's boundary cannot take these into account. */
static void add_policy(struct rights *r, const struct policy *p)
{
	static const char *const says[ACTION_COUNT] = {
		[ACTION_APPROVE] = "asks only for an approval",
		[ACTION_TYPED] = "asks for the host's name",
		[ACTION_TWO_PERSON] = "asks for two operators",
		[ACTION_FORBID] = "forbids them",
	};

	for (size_t i = 0; p && i < p->rule_count; i++) {
		const struct policy_rule *rule = &p->rules[i];
		const struct policy_scope *s = &rule->scope;

		if (!reaches_host(r, s))
			continue;
		if (rule->automatic)
			strs_addf(&r->automatic, "what the rule \"%s\" names", rule->name);
		else if (rule->action >= ACTION_TWO_PERSON || s->proposers.n || s->hours.n ||
			 s->paths.n || s->units.n)
			strs_addf(&r->rules, "the rule \"%s\" %s", rule->name, says[rule->action]);
	}
	for (size_t i = 0; p && i < p->limit_count; i++)
		if (reaches_host(r, &p->limits[i].scope))
			strs_addf(&r->rules, "the limit \"%s\"", p->limits[i].name);
}

static void add_section(struct doc *sections, const char *title, struct strs *lines)
{
	struct doc *d;

	if (!lines->n)
		return;
	doc_push(sections, d = doc_new_map());
	doc_set_str(d, "title", title);
	doc_set_strs(d, "lines", lines);
	strs_finish(lines);
}

static char *summary_of(const struct rights *r)
{
	struct buf out = {0};

	if (!host_has_runner(r->h))
		return xstrdup("the agent may only read findings: it can change nothing here");
	for (enum action a = 0; a < ACTION_FORBID; a++)
		for (size_t i = 0; i < r->briefs[a].n && out.len < 400; i++)
			buf_addf(&out, "%s%s", out.len ? "; " : "if you approve, the agent may ",
				r->briefs[a].v[i]);
	return out.len ? buf_take(&out) : xstrdup("each change by the agent needs a permit");
}

struct doc *decide_rights(const struct decide_input *in, const struct host *h)
{
	static const char *const titles[ACTION_COUNT] = {
		[ACTION_APPROVE] = "If you approve, it may",
		[ACTION_TYPED] = "If you approve and type the host's name, it may",
		[ACTION_TWO_PERSON] = "If two operators approve, it may",
		[ACTION_FORBID] = "policy.yml does not let it",
	};
	static char command[] = TYPE_COMMAND, none[] = "";
	struct rights r = {.in = *in, .h = h};
	struct doc *d = doc_new_map(), *sections = doc_new_list();
	const struct step outside = {.type = command, .verb = none, .object = none};
	CLEANUP_FREE char *summary = NULL;
	struct strs text = {0};

	if (host_has_runner(h)) {
		add_boundary(&r);
		add_policy(&r, in->policy);
	}
	doc_set_str(d, "host", h->name);
	doc_set_str(d, "summary", summary = summary_of(&r));
	doc_set(d, "sections", sections);
	if (in->frozen || (in->policy && in->policy->freeze))
		strs_add(&text, in->frozen ? in->frozen : "policy.yml has a freeze");
	add_section(sections, "At present, nothing is applied", &text);
	strs_add(&text, "read findings, logs of checks, references, runbooks and notes");
	strs_add(&text, "run the checks again, and propose changes");
	strs_copy(&text, &r.inspections);
	strs_finish(&r.inspections);
	add_section(sections, "Without asking, the agent may", &text);
	for (enum action a = 0; a < ACTION_COUNT; a++) {
		add_section(sections, titles[a], &r.steps[a]);
		strs_finish(&r.briefs[a]);
	}
	if (!host_has_runner(h))
		strs_addf(&text, "is not possible before `opsdeck host enrol %s`", h->name);
	else
		strs_addf(&text,
			"needs a permit for that one change: you approve, and type the host's "
			"name%s",
			permit_for(h, &outside, NULL) == PERMIT_APPROVER
				? "; your own login is used"
				: "");
	add_section(sections, "Any other change", &text);
	add_section(sections, "Without approval, opsdeck itself may do", &r.automatic);
	add_section(sections, "For a review, opsdeck may read as root", &r.reads);
	add_section(sections, "For some steps, policy.yml may decide otherwise", &r.rules);
	return d;
}
