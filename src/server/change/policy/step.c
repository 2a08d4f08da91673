#include "config.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "server/change/policy/internal.h"
#include "base/codec/redact/refuse_secrets.h"
#include "config/exceptions.h"
#include "config/runbook.h"
#include "config/proposal/step_subject.h"
#include "model/fleet/as_root.h"
#include "model/fleet/hours.h"
#include "model/guests.h"

bool raise_action(struct verdict *v, enum action to, const char *rule, const char *reason)
{
	if (v->rule && to <= v->action)
		return false;
	v->action = to;
	v->from_policy_file = false;
	str_set(&v->rule, rule);
	str_set(&v->reason, reason);
	return true;
}

static const char *const destructive_programs[] = {"rm", "rmdir", "shred", "dd", "wipefs",
	"blkdiscard", "mkswap", "sgdisk", "parted", "fdisk", "lvremove", "vgremove", "pvremove",
	"shutdown", "reboot", "poweroff", "halt", "userdel", "groupdel", "truncate", "kill",
	"killall", "pkill", NULL};

static const struct {
	const char *program, *arguments[8]; /* arguments that make the program destructive */
} destructive_commands[] = {
	{"zfs", {"destroy", "rollback"}},
	{"zpool", {"destroy", "labelclear"}},
	{"systemctl", {"stop", "disable", "mask", "kill", "isolate", "reboot", "poweroff"}},
	{"docker", {"rm", "rmi", "stop", "kill", "prune"}},
	{"podman", {"rm", "rmi", "stop", "kill", "prune"}},
	{"apt-get", {"remove", "purge", "autoremove"}},
	{"apt", {"remove", "purge"}},
	{"dpkg", {"--purge", "--remove"}},
	{"restic", {"forget", "prune"}},
	{"borg", {"delete", "prune"}},
	{"mdadm", {"--zero-superblock", "--stop"}},
	{"cryptsetup", {"luksErase", "luksFormat"}},
};

static bool calls_pvesh(const struct step *s, const char *verb, const char *pattern)
{
	if (s->argv.n < 3 || !str_eq(path_base(s->argv.v[0]), "pvesh"))
		return false;
	for (size_t i = 2; i < s->argv.n; i++)
		if (!fnmatch(pattern, s->argv.v[i], 0))
			return str_starts(verb, s->argv.v[1]);
	return false;
}

static bool goes_back_to_snapshot(const struct step *s)
{
	return step_does_to_guest(s, "rollback") || calls_pvesh(s, "create", "*/rollback*");
}

static bool removes_snapshot(const struct step *s)
{
	return step_does_to_guest(s, s->argv.n ? "delsnapshot" : "discard") ||
	       calls_pvesh(s, "delete", "*/snapshot/*");
}

static bool step_is_destructive(const struct step *s, const struct catalogue *c)
{
	const struct step_type *type = catalogue_type(c, s->type);
	const char *program;

	if (!s->argv.n)
		return type && strs_has(&type->destructive, s->verb);
	if (step_does_to_guest(s, "destroy") || step_does_to_guest(s, "stop") ||
		goes_back_to_snapshot(s) || removes_snapshot(s))
		return true;
	program = path_base(s->argv.v[0]);
	/* A script could do anything, so it counts as destructive. */
	if (step_script(s) || str_starts(program, "mkfs") || str_in(program, destructive_programs))
		return true;
	for (size_t i = 0; i < sizeof destructive_commands / sizeof *destructive_commands; i++) {
		if (!str_eq(program, destructive_commands[i].program))
			continue;
		for (size_t k = 1; k < s->argv.n; k++) /* the subcommand may follow options */
			if (str_in(s->argv.v[k], destructive_commands[i].arguments))
				return true;
	}
	return false;
}

size_t act_count(const struct proposal *p)
{
	return p->step_count + p->rollback_count + p->verify_count;
}

bool act_at(const struct proposal *p, size_t i, struct step *out)
{
	static char command[] = TYPE_COMMAND, run[] = "run";
	const struct verify *c;

	if (i < p->step_count) {
		*out = p->steps[i];
		return true;
	}
	i -= p->step_count;
	if (i < p->rollback_count) {
		*out = p->rollback[i];
		return true;
	}
	c = &p->verify[i - p->rollback_count];
	*out = (struct step){.type = command,
		.verb = run,
		.object = c->argv.n ? c->argv.v[0] : NULL,
		.host = c->host,
		.argv = c->argv};
	return c->type == VERIFY_COMMAND;
}

static bool matches_one(const struct strs *patterns, const char *text)
{
	return strs_match(patterns, text, FNM_PATHNAME | FNM_PERIOD);
}

/* True if a pattern names a directory that has `path` in it, or has a ** that spans directories. */
static bool is_below_one(const struct strs *patterns, const char *path)
{
	for (size_t i = 0; path && i < patterns->n; i++) {
		const char *given = patterns->v[i];
		bool has_slash = str_ends(given, "/");
		CLEANUP_FREE char *pattern = xstrndup(given, strlen(given) - has_slash);

		if (strstr(pattern, "**")
				? !fnmatch(pattern, path, FNM_LEADING_DIR)
				: (has_slash || !strpbrk(path_base(pattern), "*?[")) &&
					  !fnmatch(pattern, path, FNM_PATHNAME | FNM_LEADING_DIR))
			return true;
	}
	return false;
}

/* True if `path` is exceptions.yml and the patterns do not match it, but do match a file that it
 * replaced, such as waivers.yml. */
static bool matches_old_name(const struct strs *patterns, const char *path)
{
	bool old = matches_one(patterns, "waivers.yml") || matches_one(patterns, "maintenance.yml");

	for (size_t i = 0; i < patterns->n; i++)
		old |= !fnmatch("refs/*/*.yml", patterns->v[i], FNM_PATHNAME) ||
		       !fnmatch("refs/*/*[*]", patterns->v[i], FNM_PATHNAME);
	return old && str_eq(path, EXCEPTIONS_FILE) && !matches_one(patterns, path);
}

static bool has_login_of(const struct strs *logins, const char *proposer)
{
	for (size_t i = 0; i < logins->n; i++)
		if (proposer_has_login(proposer, logins->v[i]))
			return true;
	return false;
}

static bool is_on_host(
	const struct policy_scope *scope, const struct decide_input *in, const struct step *s)
{
	const struct host *h = s->host ? fleet_host(in->fleet, s->host) : NULL;

	return h && (strs_has(&scope->hosts, h->name) || strs_overlap(&scope->groups, &h->groups) ||
			    strs_overlap(&scope->tags, &h->tags));
}

static char *not_among(const char *what, const struct strs *list)
{
	CLEANUP_FREE char *all = strs_join(list, ", ");

	return xasprintf("%s %s", what, all);
}

char *scope_mismatch(
	const struct policy_scope *scope, const struct decide_input *in, const struct step *s)
{
	const char *unit = step_is(s, "unit") ? s->object : NULL;
	const char *path = step_changes_path(s) || step_is(s, TYPE_REFERENCE) ? s->object : NULL;

	if (scope->types.n == 1 && step_is(s, TYPE_COMPOSE))
		path = s->object;
	if (scope->types.n && !strs_has(&scope->types, s->type))
		return not_among("the step type is not", &scope->types);
	if (scope->destructive && !step_is_destructive(s, in->catalogue))
		return xstrdup("it is not destructive");
	if (scope->paths.n && !matches_one(&scope->paths, path) &&
		!(scope->covers_below && is_below_one(&scope->paths, path)) &&
		!matches_old_name(&scope->paths, path))
		return not_among("the path is not", &scope->paths);
	if (scope->units.n && !matches_one(&scope->units, unit))
		return not_among("the unit is not", &scope->units);
	if (scope->proposers.n && !has_login_of(&scope->proposers, in->proposer))
		return not_among("the proposer is not", &scope->proposers);
	if (scope->hours.n && !hours_any_contain(&scope->hours, in->week_minute))
		return not_among("the time is not", &scope->hours);
	if (!(scope->hosts.n + scope->groups.n + scope->tags.n) || is_on_host(scope, in, s))
		return NULL;
	if (scope->hosts.n)
		return not_among("the host is not", &scope->hosts);
	return scope->groups.n ? not_among("the host is not in", &scope->groups)
			       : not_among("the host has no tag", &scope->tags);
}

static const char *why_as_root(const struct step *s)
{
	static const char maker[] =
		"you trust the maker: any new image could gain root on its host";
	static const char *const reasons[][3] = {
		{TYPE_COMPOSE, "update", maker},
		{TYPE_COMPOSE, "patch", maker},
		{TYPE_COMPOSE, "start", "a project can gain root through its Compose files"},
		{TYPE_PACKAGE, "install", "a package's scripts run as root"},
		{TYPE_SECRET, "fetch", "the host gets this secret from you"},
		{TYPE_BACKUP, "admit", "another host gets a login to this repository"},
		{TYPE_BACKUP, "recover", "you trust the backup: root unpacks it"},
	};

	for (size_t i = 0; i < sizeof reasons / sizeof *reasons; i++)
		if (step_is(s, reasons[i][0]) && str_eq(s->verb, reasons[i][1]))
			return reasons[i][2];
	return "such a step can give root access";
}

/* Return why a step needs a typed confirmation whatever policy.yml says, or NULL. Set
 * `is_reference` if the step only restores a file to its reference. */
static const char *demands_typed(
	const struct step *s, const struct decide_input *in, bool is_reference)
{
	const struct host *h = fleet_host(in->fleet, s->host);
	const struct step_type *type = catalogue_type(in->catalogue, s->type);

	if (type && strs_has(&type->as_root, s->verb))
		return why_as_root(s);
	if (s->harmless)
		return "it has something that looks like a secret";
	if (step_is(s, TYPE_FILE) && !is_reference && s->content &&
		secret_has_placeholder(s->content, s->content_len))
		return "it decides what a secret is used for";
	if (step_is(s, TYPE_FILE) && strmap_get(&s->params, "secrets"))
		return "it decides who gets a secret";
	if (step_copy(s))
		return "it brings back a secret or a private content";
	if (step_is(s, TYPE_FILE) && h && host_in_scratch_dir(h, s->object))
		return NULL;
	if (step_changes_path(s))
		return is_reference && !decides_logins(s->object) ? NULL : as_root_path(s->object);
	if (step_is(s, "unit"))
		return as_root_unit(s->object);
	if (step_is(s, TYPE_COMMAND))
		return as_root_command(&s->argv);
	return step_is(s, TYPE_REFERENCE) ? as_root_reference(s->object) : NULL;
}

static char *step_title(const struct step *s)
{
	CLEANUP_FREE char *argv = strs_join(&s->argv, " ");

	return xasprintf("%s %s %s%s%s", s->type, s->verb, s->argv.n ? argv : s->object,
		s->host ? " on " : "", s->host ? s->host : "");
}

/*
 * Return the first policy rule that matches the step, or NULL, and explain why earlier rules do
 * not. A rule that matches exceptions.yml only by an old file name yields to a later, stricter
 * rule.
 */
static const struct policy_rule *find_rule(
	struct verdict *v, const struct decide_input *in, const struct step *s)
{
	const struct policy *p = in->policy;
	const struct policy_rule *found = NULL;

	for (size_t i = 0; p && i < p->rule_count; i++) {
		CLEANUP_FREE char *why = scope_mismatch(&p->rules[i].scope, in, s);

		if (!why && p->rules[i].automatic) {
			why = xstrdup("auto is only for what the server does by itself");
			v->auto_rule = v->auto_rule ? v->auto_rule : i + 1;
		}
		strs_addf(&v->explain, "  rule %zu: %s: %s%s", i + 1, p->rules[i].name,
			why ? "no, " : "decides, ", why ? why : action_name(p->rules[i].action));
		if (!why && (!found || p->rules[i].action > found->action))
			found = &p->rules[i];
		if (!why && !matches_old_name(&p->rules[i].scope.paths, s->object))
			break;
	}
	if (!found)
		strs_add(&v->explain, "  no rule matches: typed");
	return found;
}

void apply_builtin_rule(struct verdict *v, enum action to, const struct step *s, const char *reason)
{
	CLEANUP_FREE char *named =
		s && to == ACTION_FORBID ? xasprintf("%.200s: %s", step_subject(s), reason) : NULL;

	strs_addf(&v->explain, "  built in: %s, %s", action_name(to), reason);
	if (s && to == ACTION_TYPED)
		strs_addf(&v->risks, "%s\t%s", reason, step_subject(s));
	v->is_final = v->is_final || to == ACTION_FORBID;
	raise_action(v, to, "built in", named ? named : reason);
}

bool lacks_runbook(const struct decide_input *in)
{
	return !in->runbook && !in->has_begun && !str_eq(in->p->runbook, RUNBOOK_REVERT);
}

/* Apply the policy to one step. Set `restores` if the step only resets a file to the reference. */
static void judge_step(
	struct verdict *v, const struct decide_input *in, const struct step *s, bool restores)
{
	const char *why = demands_typed(s, in, restores);
	const struct policy_rule *rule;
	CLEANUP_FREE char *title = step_title(s), *name = NULL, *refusal = NULL;

	strs_add(&v->explain, title);
	rule = find_rule(v, in, s);
	name = rule ? xasprintf("rule %zu: %s", (size_t)(rule - in->policy->rules) + 1, rule->name)
		    : xstrdup("the default");
	if (rule && rule->action == ACTION_FORBID)
		refusal = xasprintf("policy.yml does not allow this step: %.300s", title);
	v->is_final = v->is_final || (refusal && !rule->scope.hours.n);
	if (raise_action(v, rule ? rule->action : ACTION_TYPED, name, refusal))
		v->from_policy_file = rule != NULL;
	if (why)
		apply_builtin_rule(v, ACTION_TYPED, s, why);
	if (step_script(s) && !runbook_has_script(in->runbook, step_script(s)))
		apply_builtin_rule(v, ACTION_FORBID, s,
			"a script must be a shell block of the accepted runbook that the proposal "
			"names, "
			"with only its placeholders filled in");
	else if (!step_script(s) && s->argv.n && runs_its_arguments(s->argv.v[0]))
		apply_builtin_rule(v, ACTION_FORBID, s,
			"the program runs other programs: use the command itself, or [/bin/bash, "
			"-ec, "
			"BLOCK] with a shell block of a runbook");
	if (step_is_destructive(s, in->catalogue))
		apply_builtin_rule(v, ACTION_TYPED, s,
			step_script(s)		  ? "a script can do anything"
			: step_is(s, TYPE_REBOOT) ? "it interrupts all that runs on the host"
						  : "it is destructive");
	if (step_is_destructive(s, in->catalogue) && lacks_runbook(in))
		apply_builtin_rule(v, ACTION_FORBID, s, "a destructive step " NEEDS_RUNBOOK);
}

/* A step that means a host needs that host to be this guest still. A revert has only `mac`. */
static void judge_match(struct verdict *v, const struct snapshot *snap, const struct step *s)
{
	const struct guest *g = guest_on_node(snap, s->host, step_guest(s));
	bool is_other =
		s->guest_of && (!g || guest_confirmed(snapshot_host(snap, s->guest_of)) != g);

	for (size_t i = 0; g && strmap_get(&s->params, "mac") && i < snap->host_count; i++)
		is_other |= str_eq(snap->hosts[i].identity, g->identity) &&
			    !guest_confirmed(&snap->hosts[i]);
	if (is_other)
		apply_builtin_rule(v, ACTION_FORBID, s,
			"its host may be another guest now: see `opsdeck get tree`, then "
			"propose the step again, by the host's name or by number and node alone");
}

void judge_steps(struct verdict *v, const struct decide_input *in)
{
	const size_t verify_at = in->p->step_count + in->p->rollback_count;
	struct step s;

	for (size_t i = 0; i < act_count(in->p); i++) {
		if (!act_at(in->p, i, &s))
			continue;
		judge_step(v, in, &s, i < in->p->step_count && in->restores && in->restores[i]);
		if (in->snap)
			judge_match(v, in->snap, &s);
		if (goes_back_to_snapshot(&s) && verify_at > 1)
			apply_builtin_rule(v, ACTION_FORBID, &s,
				"going back to a snapshot loses data, so it needs its own "
				"approval: propose it as the only step");
		if (i >= verify_at && step_is_destructive(&s, in->catalogue))
			apply_builtin_rule(v, ACTION_FORBID, &s, "a verify command is destructive");
		if (i >= in->p->step_count && removes_snapshot(&s))
			apply_builtin_rule(v, ACTION_FORBID, &s,
				"a failure must not remove a snapshot: discard it afterwards");
	}
	if (!in->p->step_count)
		apply_builtin_rule(v, ACTION_FORBID, NULL, "the proposal has no steps");
}
