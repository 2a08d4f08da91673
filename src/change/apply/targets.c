#include "config.h"

#include "change/apply/targets.h"

#include <string.h>

#include "base/event/loop.h"
#include "base/hash.h"
#include "base/mem.h"
#include "change/apply/jobs.h"
#include "change/apply/waves.h"
#include "codec/redact/secret.h"
#include "estate/proposal/proposal.h"
#include "estate/runner/boundary.h"
#include "estate/runner/runner.h"

#define LOOK_MS 120000 /* apt takes its time */
#define CONTENT_MAX ((size_t)1 << 20)
#define TEXT_MAX ((size_t)100 << 10) /* of a state, and of what a kind shows */

/* All hosts are asked at once. Of their errors, that of the first step is reported. */
struct targets_read {
	struct apply_env env;
	targets_done_fn *fn;
	void *arg;
	struct target *targets;
	size_t waiting;
	struct err error;
	size_t error_at;
};

struct look {
	struct targets_read *read;
	const struct host *host;
	size_t step; /* the one that the answer has come to; at first, the host's first */
	bool in_step;
};

void targets_free(struct target *t, size_t n)
{
	for (size_t i = 0; t && i < n; i++)
		target_release(&t[i]);
	free(t);
}

static void end_one(void *arg)
{
	struct targets_read *r = arg;

	if (--r->waiting)
		return;
	if (r->error.code)
		targets_free(TAKE(r->targets), r->env.plan->step_count);
	r->fn(r->arg, r->targets, r->error.code ? &r->error : NULL);
	free(r);
}

static void set_error(struct targets_read *r, size_t step, const struct err *e)
{
	if (r->error.code && r->error_at < step)
		return;
	r->error = *e;
	r->error_at = step;
}

/* ---- the answer ---- */

static size_t next_step_on(const struct proposal *p, const char *host, size_t from)
{
	while (from < p->step_count && !str_eq(p->steps[from].host, host))
		from++;
	return from;
}

static bool has_hash(const char *text, const char *hash)
{
	char own[SHA256_HEX];

	sha256_hex(own, text, strlen(text));
	return str_eq(own, hash);
}

static int check_boundary(const struct look *l, const char *hash, struct err *e)
{
	const struct proposal *p = l->read->env.plan;
	CLEANUP_FREE char *text = boundary_text(l->host);

	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++)
		if (str_eq(s->host, l->host->name) && str_eq(s->object, RUNNER_BOUNDARY))
			return 0;
	if (has_hash(text, hash))
		return 0;
	return err_set(e, ERR_CONFLICT,
		"its boundary differs from " BOUNDARY_FOLDER "%s: run `opsdeck host enrol %s`",
		l->host->name, l->host->name);
}

static int take_state(struct target *t, struct buf *text, struct err *e)
{
	for (size_t i = 0; i < text->len; i++)
		if ((text->data[i] < ' ' && text->data[i] != '\n') || text->data[i] > '~')
			return err_set(e, ERR_FAIL, "its kind printed a state that is not ASCII");
	free(t->state);
	t->state = buf_take(text);
	return 0;
}

static void take_show(struct target *t, const struct apply_env *env, const struct buf *text)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	free(t->show);
	t->show = redact_str(&env->redact, buf_str(text));
	strs_split(&lines, t->show, '\n');
	t->access = strs_has(&lines, "access");
	for (size_t i = 0; i < lines.n; i++) {
		const char *rest = lines.v[i] + strcspn(lines.v[i], " ");

		if (!str_eq(lines.v[i], "revert") && !str_starts(lines.v[i], "revert "))
			continue;
		t->revertible = true;
		str_set(&t->revert, str_blank(rest) ? NULL : rest + 1);
	}
}

/* The old content would become part of a proposal, which everybody can read. */
static bool may_publish(const struct target *t)
{
	CLEANUP(buf_finish) struct buf text = {0};
	struct redact redact;

	redact_in_file(&redact, &redact_keyless, t->object);
	return t->content && t->content_len <= PROPOSAL_CONTENT_MAX &&
	       !redact_text(&text, &redact, t->content, t->content_len) &&
	       !secret_scan("", t->content, t->content_len, NULL);
}

static void take_content(struct target *t, const struct step *s, struct buf *text)
{
	bool absent = target_has(t, "absent");

	if (!s->secret && target_has(t, "content") && !target_has(t, "hidden") && !t->content) {
		t->content_len = text->len;
		t->content = buf_take(text);
	}
	t->revertible = absent || may_publish(t);
	str_set(&t->revert, NULL);
}

static int read_step_line(struct look *l, const char *key, const char *value, struct err *e)
{
	const struct apply_env *env = &l->read->env;
	const struct step *s = &env->plan->steps[l->step];
	struct target *t = &l->read->targets[l->step];
	bool is_content = str_eq(key, "content") && step_is(s, KIND_FILE);
	CLEANUP(buf_finish) struct buf text = {0};

	if (str_eq(key, "kind") &&
		!has_hash(catalogue_kind(env->catalogue, s->kind)->script, value))
		return err_set(e, ERR_CONFLICT,
			"the host has another version of the kind %s: run `opsdeck host enrol %s`",
			s->kind, s->host);
	if (str_eq(key, "kind"))
		return 0;
	if (base64_decode(&text, value, strlen(value), NULL))
		return err_set(e, ERR_FAIL, "the runner's answer is damaged");
	if (text.len > (is_content ? CONTENT_MAX : TEXT_MAX))
		return err_set(e, ERR_LIMIT, "it is too large for a review");
	if (is_content)
		take_content(t, s, &text);
	else if (str_eq(key, "show"))
		take_show(t, env, &text);
	return str_eq(key, "state") ? take_state(t, &text, e) : 0;
}

/* Changes `line`. */
static int read_line(struct look *l, char *line, struct err *e)
{
	const struct proposal *p = l->read->env.plan;
	char *value = strchr(line, ' ');

	if (str_eq(line, "step")) {
		size_t next = next_step_on(p, l->host->name, l->step + l->in_step);

		if (next == p->step_count)
			return err_set(e, ERR_FAIL, "the runner's answer is damaged");
		l->step = next;
		l->in_step = true;
	}
	if (!value)
		return 0;
	*value++ = '\0';
	if (l->in_step)
		return read_step_line(l, line, value, e);
	return str_eq(line, "boundary") ? check_boundary(l, value, e) : 0;
}

static int read_answer(struct look *l, const struct transport_result *result, struct err *e)
{
	const struct proposal *p = l->read->env.plan;
	CLEANUP(strs_finish) struct strs lines = {0};
	struct err failure = {0};
	bool failed = runner_answer(&lines, l->host, result, &failure);

	for (size_t i = 0; i < lines.n; i++)
		if (read_line(l, lines.v[i], e))
			return -1;
	if (failed)
		return err_set(e,
			failure.code == ERR_INPUT     ? ERR_CONFLICT
			: failure.code == ERR_MISSING ? ERR_REFUSED
						      : failure.code,
			"%s", failure.msg);
	for (size_t i = 0; i < p->step_count; i++)
		if (str_eq(p->steps[i].host, l->host->name) && !l->read->targets[i].show)
			return err_set(e, ERR_FAIL, "the runner's answer is incomplete");
	return 0;
}

static void on_answer(void *arg, struct transport_result *result)
{
	CLEANUP_FREE struct look *l = arg;
	struct err e = {0};

	if (read_answer(l, result, &e)) {
		err_prefix(&e, "%s%s%.300s", l->host->name, l->in_step ? ":" : "",
			l->in_step ? l->read->env.plan->steps[l->step].object : "");
		set_error(l->read, l->step, &e);
	}
	end_one(l->read);
}

/* ---- steps that need another ---- */

/* `need` has the words "needs VERB,VERB... UNIT...", or "needs" alone if only a command will do.
 * With "needs-if-started", the units are not in use yet. */
static bool acts_on(const struct step *t, const struct strs *need, const char *verbs)
{
	CLEANUP(strs_finish) struct strs list = {0};

	strs_split(&list, verbs, ',');
	return step_is(t, "unit") && strs_has(&list, t->verb) && strs_has(need, t->object);
}

static bool is_needed(const struct proposal *p, const struct step *s, const struct strs *need)
{
	for (const struct step *t = p->steps; t < s; t++)
		if (str_eq(t->host, s->host) && acts_on(t, need, "start,restart"))
			return true;
	return str_eq(need->v[0], "needs");
}

/* A file must be loaded after it is written, and in the same job: otherwise a rollback would not
 * load it again after the undo. */
static bool is_met(const struct proposal *p, const struct step *s, const struct strs *need)
{
	bool keeps_order = waves_keep_order(p);

	for (const struct step *t = p->steps; t < p->steps + p->step_count; t++) {
		if (t > s && t->host && !str_eq(t->host, s->host) && keeps_order)
			return false;
		if (!str_eq(t->host, s->host) ||
			(t < s && !step_is(s, "unit") && !str_eq(t->verb, "disable")))
			continue;
		if (need->n > 2 ? acts_on(t, need, need->v[1])
				: step_is(t, KIND_COMMAND) && proposal_has_rollback_on(p, s->host))
			return true;
	}
	return false;
}

static int check_need(const struct proposal *p, size_t i, const char *line, struct err *e)
{
	const struct step *s = &p->steps[i];
	CLEANUP(strs_finish) struct strs need = {0};
	CLEANUP_FREE char *advice = NULL;

	strs_split(&need, line, ' ');
	if (!need.n || !str_starts(need.v[0], "needs") || !is_needed(p, s, &need) ||
		is_met(p, s, &need))
		return 0;
	advice =
		need.n > 2
			? xasprintf("{unit: %.100s, do: %.*s, host: %s}", need.v[2],
				  (int)strcspn(need.v[1], ","), need.v[1], s->host)
			: xstrdup("the command that loads it, and that command as a rollback step");
	return err_set(e, ERR_INPUT,
		"step %zu, %s:%.200s, could lock you out later, when nothing rolls it back: right "
		"after it, add %s",
		i + 1, s->host, s->object, advice);
}

int targets_check_needs(const struct proposal *p, const struct target *targets, struct err *e)
{
	for (size_t i = 0; i < p->step_count; i++) {
		CLEANUP(strs_finish) struct strs lines = {0};

		strs_split(&lines, targets[i].show ? targets[i].show : "", '\n');
		for (size_t k = 0; k < lines.n; k++)
			if (check_need(p, i, lines.v[k], e))
				return -1;
	}
	return 0;
}

/* ---- asking ---- */

/* `first` is the host's first step. */
static int ask(struct targets_read *r, size_t first, struct err *e)
{
	const struct proposal *p = r->env.plan;
	const struct host *h = fleet_host(r->env.fleet, p->steps[first].host);
	CLEANUP_FREE char *folder = h ? runner_own_folder(&r->env, h) : NULL;
	CLEANUP(buf_finish) struct buf text = {0};
	struct look *l;

	if (!h)
		return err_set(e, ERR_MISSING, "it is not in fleet.yml");
	if (host_is_own_account(h) && runner_copy(folder, r->env.catalogue, h, e))
		return -1;
	buf_adds(&text, "look\n");
	for (size_t i = first; i < p->step_count; i = next_step_on(p, h->name, i + 1)) {
		CLEANUP_FREE char *words = step_words(&p->steps[i]);

		if (!catalogue_kind(r->env.catalogue, p->steps[i].kind))
			return err_set(e, ERR_CONFLICT, "there is no kind %s", p->steps[i].kind);
		buf_addf(&text, "%s\n", words);
		r->targets[i].host = xstrdup(h->name);
		r->targets[i].object = xstrdup(p->steps[i].object);
	}
	l = xmemdup(&(struct look){.read = r, .host = h, .step = first}, sizeof *l);
	r->waiting++;
	runner_send(&r->env,
		&(struct runner_request){.host = h,
			.identity = IDENTITY_READ,
			.text = buf_str(&text),
			.wait_ms = LOOK_MS},
		on_answer, l);
	return 0;
}

void targets_read_start(const struct apply_env *env, targets_done_fn *fn, void *arg)
{
	const struct proposal *p = env->plan;
	struct targets_read *r = xcalloc(1, sizeof *r);

	*r = (struct targets_read){.env = *env, .fn = fn, .arg = arg, .waiting = 1};
	r->targets = xcalloc(p->step_count + 1, sizeof *r->targets);
	for (size_t i = 0; i < p->step_count; i++) {
		const char *host = p->steps[i].host;
		struct err e = {0};

		if (host && next_step_on(p, host, 0) == i && ask(r, i, &e)) {
			err_prefix(&e, "%s", host);
			set_error(r, i, &e);
		}
	}
	loop_timer_add(env->loop, 0, end_one, r);
}
