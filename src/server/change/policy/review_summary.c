/*
 * The summary at the top of a review. The text is generated from the plan, not worded by the
 * proposer. Statements that apply to several hosts or steps are merged.
 */
#include "config.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/diff.h"
#include "server/change/apply/jobs.h"
#include "model/guests.h"
#include "server/change/apply/regression_scope.h"
#include "base/groups.h"
#include "server/change/policy/internal.h"
#include "config/proposal/fold_review.h"
#include "config/proposal/proposal.h"
#include "config/proposal/normalize_step.h"
#include "config/proposal/review.h"
#include "config/proposal/step_subject.h"
#include "config/runner/boundary.h"
#include "model/fleet/as_root.h"

#define NAMES_MAX 3 /* maximum number of names in a list before it is abbreviated */

/* Join names as "a, b", or abbreviate them as "a and 7 more". The caller frees the result. */
char *some_names(const struct strs *names)
{
	return names->n <= NAMES_MAX ? strs_join(names, ", ")
				     : xasprintf("%s and %zu more", names->v[0], names->n - 1);
}

/* Join host names as "a, b", or abbreviate them as "all 8 hosts". The caller frees the result. */
static char *host_names(const struct strs *hosts, const struct proposal *p)
{
	return hosts->n > NAMES_MAX && hosts->n == p->hosts.n ? xasprintf("all %zu hosts", hosts->n)
							      : strs_join(hosts, ", ");
}

/* ---- what the change does ---- */

/* Return a verb phrase such as "create" for step `s`, whose index is `i`. Caller frees. */
static char *verb_of(const struct decide_review *in, const struct step *s, size_t i)
{
	bool writes_file = step_is(s, TYPE_FILE) && str_eq(s->verb, "write");
	bool verifies = i >= in->p->step_count + in->p->rollback_count;
	const struct step_type *type = catalogue_type(in->catalogue, s->type);
	const struct host *h = in->fleet ? fleet_host(in->fleet, s->host) : NULL;
	const char *words = type ? strmap_get(&type->does, s->verb) : NULL;

	if (s->argv.n && h && !host_is_own_account(h))
		words = verifies ? "run, without rights," : "run, as root,";
	else if (!s->host && step_removes(s))
		words = "remove";
	else if (!s->host)
		words = *in->references->v[i] ? "change" : "create";
	else if (writes_file && in->targets[i].content)
		words = "change";
	else if (writes_file)
		words = target_has(&in->targets[i], "absent") ? "create" : "replace";
	return words ? xstrdup(words) : xasprintf("%s the %s", s->verb, s->type);
}

/*
 * Return the command in backquotes, with embedded backquotes escaped. Otherwise the arguments could
 * be mistaken for the rest of the review's sentence. The caller frees the result.
 */
static char *command_of(const struct step *s)
{
	CLEANUP(buf_finish) struct buf line = {0};
	CLEANUP(strs_finish) struct strs script = {0};
	struct buf quoted = {0};

	if (step_script(s))
		strs_split(&script, step_script(s), '\n');
	else
		shell_quote_argv(&line, &s->argv);
	/* Join script lines with "(line N)", not ";", which would look like part of a # comment. */
	for (size_t i = 0; i < script.n; i++) {
		if (str_blank(script.v[i]))
			continue;
		if (line.len)
			buf_addf(&line, " (line %zu) ", i + 1);
		buf_adds(&line, script.v[i]);
	}
	buf_adds(&quoted, script.n ? "the script `" : "`");
	for (const char *p = buf_str(&line); *p; p++) {
		if (*p == '`')
			buf_adds(&quoted, "<U+0060>");
		else
			buf_addc(&quoted, *p);
	}
	buf_addc(&quoted, '`');
	return buf_take(&quoted);
}

/*
 * Describe what a step acts on, with the step's parameters, such as the target of a link. The id of
 * a saved copy is omitted, and so are the images of an update or the commits of a checkout, which
 * its diff shows, and the number of an offer. Caller frees.
 */
static char *object_of(const struct step *s)
{
	static const char *const in_diff[] = {"from", "to", "in", NULL};
	const char *except = strmap_get(&s->params, "except");
	struct buf text = {0};

	if (s->argv.n)
		return command_of(s);
	if (step_is(s, TYPE_PACKAGE) && strmap_get(&s->params, "offer"))
		return xasprintf(
			"%s%s%s", step_subject(s), except ? " except " : "", except ? except : "");
	if (step_is(s, TYPE_PACKAGE) && strmap_get(&s->params, "update"))
		return xstrdup(step_subject(s));
	if (step_is(s, TYPE_REBOOT))
		return xstrdup(str_eq(s->object, "now") ? "now" : "if that is needed");
	/* These have long lists or IDs as params, which the steps below show. */
	if ((step_is(s, TYPE_COMPOSE) &&
		    (str_eq(s->verb, "receive") || str_eq(s->verb, "start"))) ||
		(step_is(s, TYPE_BACKUP) &&
			(str_eq(s->verb, "recover") || strmap_get(&s->params, "public")))) {
		char *path = xstrdup(s->object);

		step_decode_blanks(path);
		return path;
	}
	buf_adds(&text, step_subject(s));
	for (size_t i = 0; i < s->params.keys.n; i++)
		if (!str_eq(s->params.keys.v[i], "copy") &&
			!((step_is(s, TYPE_COMPOSE) || step_is(s, TYPE_CHECKOUT)) &&
				str_in(s->params.keys.v[i], in_diff)))
			buf_addf(&text, " %s=%s", s->params.keys.v[i], s->params.values.v[i]);
	return buf_take(&text);
}

/* Join names of files or units. Shorten only lists of references, which cannot run anything. */
static char *object_names(const struct strs *objects, const char *host)
{
	for (size_t i = 0; i < objects->n; i++)
		if (host || !str_starts(objects->v[i], "refs/"))
			return strs_join(objects, ", ");
	return some_names(objects);
}

/*
 * Describe the steps numbered `from` to `to` - 1 that run on a host, or in the ops repo if `host`
 * is NULL. Return "" if there are none. The caller frees the result.
 */
static char *steps_of(const struct decide_review *in, const char *host, size_t from, size_t to)
{
	CLEANUP(groups_finish) struct groups runs = {0};
	CLEANUP_FREE char *last = NULL, *key = NULL;
	struct buf text = {0};

	/* Merge adjacent steps with the same verb, except commands. */
	for (size_t i = from; i < to; i++) {
		CLEANUP_FREE char *verb = NULL, *object = NULL;
		struct step s;

		if (!act_at(in->p, i, &s) || !str_eq(s.host, host))
			continue;
		verb = verb_of(in, &s, i);
		if (!str_eq(verb, last) || s.argv.n) {
			str_set(&last, verb);
			free(key);
			key = xasprintf("%zu %s", i, verb);
		}
		groups_add(&runs, key, object = object_of(&s));
	}
	for (size_t i = 0; i < runs.n; i++) {
		CLEANUP_FREE char *objects = object_names(&runs.names[i], host);

		if (i)
			buf_adds(&text, i + 1 < runs.n ? "; " : ", then ");
		buf_addf(&text, "%s %s", strchr(runs.texts.v[i], ' ') + 1, objects);
	}
	return buf_take(&text);
}

static void add_does(
	struct review *v, const struct decide_review *in, const char *when, size_t from, size_t to)
{
	CLEANUP(groups_finish) struct groups g = {0};
	CLEANUP_FREE char *in_repo = steps_of(in, NULL, from, to);

	for (size_t i = 0; i < in->p->hosts.n; i++) {
		CLEANUP_FREE char *text = steps_of(in, in->p->hosts.v[i], from, to);

		if (*text)
			groups_add(&g, text, in->p->hosts.v[i]);
	}
	for (size_t i = 0; i < g.n; i++) {
		CLEANUP_FREE char *hosts = host_names(&g.names[i], in->p);

		review_add_key(v, "Does", SAFE_ASCII, "On %s%s: %s", hosts, when, g.texts.v[i]);
	}
	if (*in_repo)
		review_add_key(v, "Does", SAFE_ASCII, "In the ops repo: %s", in_repo);
}

/* ---- findings ---- */

static bool is_fixed(const struct decide_review *in, const struct finding *f)
{
	CLEANUP_FREE char *name = xasprintf("%s %s", f->host, f->check);

	return strs_has(in->fixes, name);
}

static bool is_other_failure(const struct decide_review *in, const struct finding *f)
{
	return (f->state == FINDING_CRIT || f->state == FINDING_UNREACHABLE) &&
	       !finding_is_silenced(f) && strs_has(&in->p->hosts, f->host) && !is_fixed(in, f);
}

/* Add to the review the worst finding that the filter selects, and the number of other problems.
 * Of a finding that the change is not for, the first statement is enough. */
static void add_worst(struct review *v, const char *name, const struct decide_review *in,
	bool (*wanted)(const struct decide_review *, const struct finding *))
{
	const struct finding *worst = NULL;
	CLEANUP(buf_finish) struct buf more = {0};
	size_t count = 0;
	const char *summary;
	int length;

	for (size_t i = 0; in->snap && i < in->snap->finding_count; i++) {
		const struct finding *f = &in->snap->findings[i];

		if (f->state == FINDING_OK || !wanted(in, f))
			continue;
		count++;
		if (!worst || finding_state_rank(f->state) > finding_state_rank(worst->state))
			worst = f;
	}
	if (!worst)
		return;
	if (count > 1)
		buf_addf(&more, " (and %zu more finding%s)", count - 1, count > 2 ? "s" : "");
	summary = worst->summary ? worst->summary : "";
	length = (int)strcspn(summary, wanted == is_fixed ? "" : ";");
	review_add_key(v, name, SAFE_TEXT, "%s %s: %.*s%s%s", worst->host, worst->check, length,
		summary, summary[length] ? "; ..." : "", buf_str(&more));
	review_last(v)->state = worst->state;
	review_last(v)->live = true;
}

/* ---- risks ---- */

static void add_rights(struct review *v, const struct decide_review *in)
{
	CLEANUP(groups_finish) struct groups g = {0};
	CLEANUP_FREE char *hosts = host_names(&in->verdict->permit_by_approver, in->p);

	for (size_t i = 0; i < in->verdict->risks.n; i++) {
		const char *risk = in->verdict->risks.v[i];
		CLEANUP_FREE char *reason = xstrndup(risk, strcspn(risk, "\t"));

		groups_add(&g, reason, risk + strlen(reason) + 1);
	}
	for (size_t i = 0; i < act_count(in->p); i++) {
		struct step s;
		const char *mode = act_at(in->p, i, &s) && step_changes_path(&s)
					   ? strmap_get(&s.params, "mode")
					   : NULL;

		if (mode && (strtol(mode, NULL, 8) & S_IWOTH))
			groups_add(&g, "EVERYBODY on the host can then write to it", s.object);
	}
	for (size_t i = 0; i < g.n; i++) {
		CLEANUP_FREE char *objects = some_names(&g.names[i]);

		review_add_risk(v, FINDING_WARN, "%s: %s", objects, g.texts.v[i]);
	}
	if (*hosts)
		review_add_risk(
			v, FINDING_WARN, "it uses YOUR OWN LOGIN and sudo, once, on %s", hosts);
}

/* Quote the new lines of compose files that give a container rights over its host. */
static void warn_of_compose_lines(struct review *v, const struct decide_review *in)
{
	CLEANUP(groups_finish) struct groups g = {0};
	CLEANUP(diff_freep) struct diff *d = diff_new();

	for (size_t i = 0; i < in->p->step_count; i++) {
		const struct step *s = &in->p->steps[i];
		const struct target *t = &in->targets[i];

		if (step_is(s, TYPE_FILE) && !fnmatch("*compose*.y*ml", s->object, 0))
			diff_lines(d, t->content, t->content_len, s->content, s->content_len, NULL);
	}
	for (size_t i = 0; i < d->line_count; i++) {
		const char *line = d->lines[i].text + strspn(d->lines[i].text, " ");
		const char *why =
			d->lines[i].type == DIFF_ADDED ? as_root_compose_line(line) : NULL;

		if (why)
			groups_add(&g, why, line);
	}
	for (size_t i = 0; i < g.n; i++)
		review_add_risk(v, FINDING_CRIT, "`%.60s`%s: %s", g.names[i].v[0],
			g.names[i].n > 1 ? " and more" : "", g.texts.v[i]);
}

/*
 * Describe the safeguard against a lock-out on this host, or return NULL if no step risks a
 * lock-out. A host without a safeguard is added to `unprotected`. The caller frees the result.
 */
static char *lockout_text(
	struct strs *unprotected, const struct decide_review *in, const struct host *h)
{
	bool access = false, own = proposal_needs_own_login(in->p, h, in->targets);
	const char *logins = own ? "opsdeck and you can log in again"
				 : "opsdeck can log in again (your own login is not tried)";

	for (size_t i = 0; i < in->p->step_count; i++) {
		if (!in->targets[i].access || !str_eq(in->p->steps[i].host, h->name))
			continue;
		if (!step_has_timer(in->p, &in->p->steps[i], in->catalogue)) {
			strs_add(unprotected, h->name);
			return xasprintf("NOTHING ROLLS BACK %s: %s",
				step_subject(&in->p->steps[i]),
				proposal_lacks_backup(in->p) ? "propose it separately"
							     : "add a rollback step");
		}
		access = true;
	}
	if (!access)
		return NULL;
	if (h->transport != TRANSPORT_SSH) {
		strs_add(unprotected, h->name);
		return xstrdup(
			"NO LOGIN IS TRIED on the server's own machine: keep a session open");
	}
	return xasprintf("rolls back by itself after %lld s, unless %s",
		(long long)confirm_seconds(h), logins);
}

static void add_lockout(struct review *v, const struct decide_review *in)
{
	CLEANUP(strs_finish) struct strs unprotected = {0};
	CLEANUP(groups_finish) struct groups g = {0};

	for (size_t i = 0; i < in->p->hosts.n; i++) {
		const struct host *h = fleet_host(in->fleet, in->p->hosts.v[i]);
		CLEANUP_FREE char *text = h ? lockout_text(&unprotected, in, h) : NULL;

		if (text)
			groups_add(&g, text, h->name);
	}
	for (size_t i = 0; i < g.n; i++) {
		CLEANUP_FREE char *hosts = host_names(&g.names[i], in->p);

		review_add_risk(v,
			strs_overlap(&unprotected, &g.names[i]) ? FINDING_CRIT : FINDING_WARN,
			"lock-out on %s: %s", hosts, g.texts.v[i]);
	}
}

/* Point to the warnings further down in the review, which may not be on the first screen. */
static void count_warnings(
	struct review *v, const struct decide_review *in, const struct review *steps)
{
	CLEANUP(strs_finish) struct strs texts = {0};

	if (in->warnings)
		strs_copy(&texts, in->warnings);
	for (size_t i = 0; i < steps->line_count && texts.n < 100; i++)
		if (steps->lines[i].type == REVIEW_WARN && !strs_has(&texts, steps->lines[i].text))
			strs_add(&texts, steps->lines[i].text);
	if (!texts.n)
		return;
	review_add_risk(
		v, FINDING_WARN, "read the warning%s marked ! below", texts.n > 1 ? "s" : "");
	review_set_code(v, REVIEW_CODE_SEE_WARNINGS, NULL);
}

static void add_risks(struct review *v, const struct decide_review *in, const struct review *steps)
{
	static const enum finding_state worst_first[] = {FINDING_CRIT, FINDING_WARN, FINDING_OK};
	CLEANUP(review_finish) struct review risks = {0};

	add_lockout(&risks, in);
	add_rollback_lockouts(&risks, in);
	add_rights(&risks, in);
	warn_of_compose_lines(&risks, in);
	for (const struct step *s = in->p->steps; s && s < in->p->steps + in->p->step_count; s++)
		if (step_is(s, TYPE_REFERENCE) && s->content && str_starts(s->object, BOUNDARY_DIR))
			warn_of_boundary_lines(&risks, in, s);
	count_warnings(&risks, in, steps);
	for (size_t i = 0; in->risks && i < in->risks->line_count; i++)
		review_copy_line(&risks, &in->risks->lines[i]);
	for (size_t k = 0; k < sizeof worst_first / sizeof *worst_first; k++)
		for (size_t i = 0; i < risks.line_count; i++)
			if (risks.lines[i].state == worst_first[k])
				review_copy_line(v, &risks.lines[i]);
}

/* ---- how the change is verified ---- */

/* Describe a verify entry, without naming its host. The caller frees the result. */
static char *verify_text(const struct decide_review *in, const struct verify *c)
{
	struct patience patience = verify_patience(c, in->fleet, in->catalogue);
	CLEANUP_FREE char *lines = strs_join(&c->lines, "`, `");
	bool each_wave = in->waves && in->waves->n > 1 && !proposal_has_step_on(in->p, c->host);
	const char *when = each_wave ? "after each wave, " : "";
	CLEANUP(buf_finish) struct buf times = {0}, command = {0};

	if (patience.within_ms)
		buf_addf(&times, " within %lld s", (long long)patience.within_ms / 1000);
	if (patience.stays_ms)
		buf_addf(&times, ", and stay so for %lld s", (long long)patience.stays_ms / 1000);
	if (c->lines.n)
		return xasprintf(
			"%s%s must have changed lines with `%s`%s; they become its reference", when,
			c->check, lines, buf_str(&times));
	if (c->type == VERIFY_CHECK)
		return xasprintf("%s%s must be ok%s", when, c->check, buf_str(&times));
	shell_quote_argv(&command, &c->argv);
	return xasprintf("%sthis command%s must succeed%s: %s", when,
		times.len ? ", repeated," : "", buf_str(&times), buf_str(&command));
}

static const char *compared_objects(const struct catalogue *all, const char *first_check)
{
	if (str_eq(first_check, GUESTS_CHECK))
		return "guests and services";
	if (catalogue_check(all, first_check)->roles & CHECK_VOTER)
		return "votes and services";
	return str_eq(first_check, "dns-server") ? "DNS names" : first_check;
}

/* Describe the checks that are compared before and after the change, and list their hosts.
 * To save lines, the word "services" also stands for the units and containers. */
static void group_regression_checks(
	struct groups *g, struct strs *hosts, const struct decide_review *in)
{
	const struct regression_scope scope = {in->p, in->fleet, in->catalogue, in->refs, in->snap};

	for (size_t i = 0; in->fleet && i < in->fleet->host_count; i++) {
		CLEANUP(strs_finish) struct strs checks = {0};
		CLEANUP_FREE char *text = NULL;

		regression_checks(&checks, &scope, &in->fleet->hosts[i]);
		if (!checks.n)
			continue;
		text = xasprintf("all %s must pass their checks as before%s",
			compared_objects(in->catalogue, checks.v[0]),
			regression_needs_operator(in->p, in->targets, in->catalogue)
				? ", or the change waits for you"
				: "");
		groups_add(g, text, in->fleet->hosts[i].name);
		strs_add(hosts, in->fleet->hosts[i].name);
	}
}

static void add_checked(struct review *v, const struct decide_review *in)
{
	const struct proposal *p = in->p;
	CLEANUP(groups_finish) struct groups g = {0};
	CLEANUP(strs_finish) struct strs compared = {0};

	for (size_t i = 0; i < p->verify_count; i++) {
		CLEANUP_FREE char *text = verify_text(in, &p->verify[i]);

		groups_add(&g, text, p->verify[i].host);
	}
	group_regression_checks(&g, &compared, in);
	for (size_t i = 0; i < p->hosts.n; i++)
		if (strs_has(&compared, p->hosts.v[i]))
			continue;
		else if (proposal_is_unchecked(p, p->hosts.v[i]))
			groups_add(
				&g, "nothing but the exit status of the commands", p->hosts.v[i]);
		else if (!proposal_verifies(p, p->hosts.v[i]) &&
			 proposal_has_step_on(p, p->hosts.v[i]))
			groups_add(&g, "only that each step succeeds", p->hosts.v[i]);
	for (size_t i = 0; i < g.n; i++) {
		CLEANUP_FREE char *hosts = host_names(&g.names[i], p);

		review_add_key(v, "Checked", SAFE_ASCII, "On %s: %s", hosts, g.texts.v[i]);
	}
}

void review_summary(struct review *v, const struct decide_review *in, const struct review *steps)
{
	const struct verdict *verdict = in->verdict;
	size_t rollback_at = in->p->step_count, verify_at = rollback_at + in->p->rollback_count;

	if (verdict->action == ACTION_FORBID) {
		review_add_key(v, "Policy", SAFE_TEXT, "cannot be approved: %s (%s)",
			verdict->reason ? verdict->reason : "see policy.yml", verdict->rule);
		review_last(v)->state = FINDING_CRIT;
	}
	add_does(v, in, "", 0, rollback_at);
	/* Summarize rollback steps too: a proposer can trigger them by making a change fail. */
	add_does(v, in, ", if the change fails", rollback_at, verify_at);
	add_does(v, in, ", to verify", verify_at, act_count(in->p));
	add_worst(v, "For", in, is_fixed);
	add_risks(v, in, steps);
	add_worst(v, "Already", in, is_other_failure);
	add_checked(v, in);
	review_rollback(v, in);
}
