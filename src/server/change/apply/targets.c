#include "config.h"

#include "server/change/apply/targets.h"

#include <string.h>

#include "base/event/loop.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/safe.h"
#include "server/change/apply/file_diffs.h"
#include "server/change/apply/file_text.h"
#include "server/change/apply/jobs.h"
#include "server/change/apply/waves.h"
#include "base/codec/doc.h"
#include "config/proposal/proposal.h"
#include "config/references.h"
#include "config/runner/boundary.h"
#include "config/runner/runner.h"

#define PREVIEW_MS 120000 /* timeout for previewing steps; long, because apt can be slow */
#define CONTENT_MAX ((size_t)1 << 20)
#define TEXT_MAX ((size_t)100 << 10) /* maximum bytes of a host's preview of one step */

/* All hosts are queried in parallel. If several fail, the earliest step's error is reported. */
struct targets_read {
	struct apply_env env;
	targets_done_fn *fn;
	void *arg;
	struct target *targets;
	char **references; /* for each step, the reference of its file; or NULL */
	size_t waiting;
	struct err error;
	size_t error_at;
};

struct preview {
	struct targets_read *read;
	const struct host *host;
	size_t answer_len;
	size_t step; /* index of the step whose lines are being parsed */
	bool in_step;
	size_t next_key; /* index of the next key allowed in the runner's answer */
	bool is_public;	 /* true if the host's answer marks the file as public */
};

void targets_free(struct target *t, size_t n)
{
	for (size_t i = 0; t && i < n; i++)
		target_finish(&t[i]);
	free(t);
}

static void end_host(void *arg)
{
	struct targets_read *r = arg;

	if (--r->waiting)
		return;
	if (r->error.code)
		targets_free(TAKE(r->targets), r->env.plan->step_count);
	for (size_t i = 0; i < r->env.plan->step_count; i++)
		free(r->references[i]);
	free(r->references);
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

/* ---- parsing the runner's answer ---- */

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

static int check_boundary(const struct preview *l, const char *hash, struct err *e)
{
	const struct proposal *p = l->read->env.plan;
	CLEANUP_FREE char *text = boundary_text(l->host);

	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++)
		if (str_eq(s->host, l->host->name) && str_eq(s->object, RUNNER_BOUNDARY))
			return 0;
	if (has_hash(text, hash))
		return 0;
	return err_set(e, ERR_CONFLICT,
		"the host's installed boundary differs from " BOUNDARY_DIR
		"%s: run `opsdeck host enrol %s`",
		l->host->name, l->host->name);
}

static int take_state(struct target *t, struct buf *text, struct err *e)
{
	for (size_t i = 0; i < text->len; i++)
		if ((text->data[i] < ' ' && text->data[i] != '\n') || text->data[i] > '~')
			return err_set(e, ERR_FAIL,
				"the step type's script has a bug: it printed a state that is not "
				"ASCII");
	free(t->state);
	t->state = buf_take(text);
	return 0;
}

/* True if the step that reverts `s` acts on the same object as `s`. Package steps are exempt,
 * because a revert also covers the other packages that apt has added or removed. */
static bool reverts_own_object(const struct step *s, const char *inverse)
{
	CLEANUP(strs_finish) struct strs words = {0};

	strs_split(&words, inverse, ' ');
	return words.n > 1 && (str_eq(words.v[1], s->object) || step_is(s, "package"));
}

/* A field may have a secret that only the words around it reveal. So it stays only if the text
 * still shows it. */
static void redact_fact(struct step_fact *f, const struct preview *l)
{
	CLEANUP(strmap_finish) struct strmap all = f->fields;
	CLEANUP_FREE char *text = f->text;

	f->text = redact_str(&l->read->env.redact, text);
	f->fields = (struct strmap){0};
	for (size_t i = 0; i < all.keys.n; i++) {
		CLEANUP(buf_finish) struct buf safe = {0};

		safe_text(&safe, all.values.v[i], strlen(all.values.v[i]), SAFE_ASCII);
		if (strstr(f->text, all.values.v[i]))
			strmap_set(&f->fields, all.keys.v[i], buf_str(&safe));
	}
}

/* If a preview gives two ways to revert a step, one may be forged: use neither. */
static void take_revert(const struct preview *l, struct target *t, const struct strs *lines)
{
	const struct step *s = &l->read->env.plan->steps[l->step];
	size_t reverts = 0;

	for (size_t i = 0; i < lines->n; i++) {
		CLEANUP_FREE char *rest = NULL;

		if (!str_eq(lines->v[i], "revert") && !str_starts(lines->v[i], "revert "))
			continue;
		rest = redact_str(&l->read->env.redact, lines->v[i] + strlen("revert"));
		t->revertible =
			++reverts == 1 && (str_blank(rest) || reverts_own_object(s, rest + 1));
		str_set(&t->revert, t->revertible && !str_blank(rest) ? rest + 1 : NULL);
	}
}

static bool shows_files(const struct step *s)
{
	return step_is(s, TYPE_CHECKOUT) || (step_is(s, TYPE_COMPOSE) && str_eq(s->verb, "start"));
}

static int take_show(struct preview *l, struct target *t, const struct buf *text, struct err *e)
{
	const struct apply_env *env = &l->read->env;
	const struct step_type *type =
		catalogue_type(env->catalogue, env->plan->steps[l->step].type);
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, buf_str(text), '\n');
	t->is_shown = true;
	t->access = strs_has(&lines, "access");
	t->undoable = strs_has(&lines, "undoable");
	t->lost = strs_has(&lines, "lost");
	l->is_public = strs_has(&lines, "public");
	take_revert(l, t, &lines);
	for (size_t i = 0; i < lines.n; i++)
		if (str_starts(lines.v[i], "needs"))
			strs_add(&t->needs, lines.v[i]);
		else if (step_facts_read_line(&t->facts, &type->facts, lines.v[i], e))
			return -1;
	for (size_t i = 0; i < t->facts.n; i++)
		redact_fact(&t->facts.v[i], l);
	if (shows_files(&env->plan->steps[l->step]))
		file_diffs_read(t, env, l->host, &lines);
	return 0;
}

static void on_text(void *arg, size_t step, const struct err *error)
{
	struct targets_read *r = arg;

	if (error) {
		struct err e = *error;

		err_prefix(&e, "%s:%.300s", r->targets[step].host, r->targets[step].object);
		set_error(r, step, &e);
	}
	end_host(r);
}

/* Process a file's content as sent by the host. The content of a private file is discarded. */
static int take_content(const struct preview *l, struct target *t, const struct step *s,
	struct buf *text, struct err *e)
{
	struct targets_read *r = l->read;
	CLEANUP_FREE char *id = target_value(t, "content");

	if (s->edited && !(id && str_starts(id, s->edited)))
		return err_set(e, ERR_CONFLICT,
			"the file has changed since this was proposed: propose it again");
	t->revertible = target_has(t, "absent") || (id && text->len <= CONTENT_MAX);
	str_set(&t->revert, NULL);
	r->waiting++;
	file_text_read(
		&(struct file_text){.env = &r->env,
			.step = l->step,
			.target = t,
			.file = {l->host, t->object, r->references[l->step], l->is_public, false},
			.is_whole = text->len <= CONTENT_MAX,
			.answer_len = l->answer_len,
			.fn = on_text,
			.arg = r},
		text);
	return 0;
}

/* Keys must be unique and in order, or the review could show one value and approve another. */
static int read_step_line(struct preview *l, const char *key, const char *value, struct err *e)
{
	static const char *const keys[] = {"kind", "state", "show", "content", NULL};
	const struct apply_env *env = &l->read->env;
	const struct step *s = &env->plan->steps[l->step];
	struct target *t = &l->read->targets[l->step];
	bool is_content = str_eq(key, "content") && step_is(s, TYPE_FILE);
	CLEANUP(buf_finish) struct buf text = {0};

	while (keys[l->next_key] && !str_eq(key, keys[l->next_key]))
		l->next_key++;
	if (!keys[l->next_key])
		return err_set(e, ERR_FAIL, "the host runner's answer is damaged");
	l->next_key++;
	if (str_eq(key, "kind") &&
		!has_hash(catalogue_type(env->catalogue, s->type)->script, value))
		return err_set(e, ERR_CONFLICT,
			"the host has another version of the step type %s: run `opsdeck host enrol "
			"%s`",
			s->type, s->host);
	if (str_eq(key, "kind"))
		return 0;
	if (base64_decode(&text, value, strlen(value), NULL))
		return err_set(e, ERR_FAIL, "the host runner's answer is damaged");
	if (text.len > (is_content || shows_files(s) ? CONTENT_MAX + 1 : TEXT_MAX))
		return err_set(e, ERR_LIMIT,
			"the file or other target of the step is too large for a review");
	if (is_content)
		return take_content(l, t, s, &text, e);
	if (str_eq(key, "show"))
		return take_show(l, t, &text, e);
	return str_eq(key, "state") ? take_state(t, &text, e) : 0;
}

/* Parse one line of the runner's answer, modifying `line` in place. */
static int read_line(struct preview *l, char *line, struct err *e)
{
	const struct proposal *p = l->read->env.plan;
	char *value = strchr(line, ' ');

	if (str_eq(line, "step")) {
		size_t next = next_step_on(p, l->host->name, l->step + l->in_step);

		if (next == p->step_count)
			return err_set(e, ERR_FAIL, "the host runner's answer is damaged");
		l->step = next;
		l->in_step = true;
		l->next_key = 0;
	}
	if (!value)
		return 0;
	*value++ = '\0';
	if (l->in_step)
		return read_step_line(l, line, value, e);
	return str_eq(line, "boundary") ? check_boundary(l, value, e) : 0;
}

static int read_answer(struct preview *l, const struct transport_result *result, struct err *e)
{
	const struct proposal *p = l->read->env.plan;
	CLEANUP(strs_finish) struct strs lines = {0};
	struct err failure = {0};
	bool failed = runner_answer(&lines, l->host, result, &failure);

	for (size_t i = 0; i < lines.n; i++)
		if (read_line(l, lines.v[i], e))
			return -1;
	if (l->in_step)
		runner_word_refusal(&failure, result,
			&catalogue_type(l->read->env.catalogue, p->steps[l->step].type)->facts);
	if (failed && l->in_step && failure.code == ERR_INPUT && l->read->env.refused)
		strs_addf(l->read->env.refused, "%s:%s", l->host->name, p->steps[l->step].object);
	if (failure.code == ERR_INPUT)
		failure.code = ERR_CONFLICT;
	else if (failure.code == ERR_MISSING)
		failure.code = ERR_REFUSED;
	if (failed)
		return err_set(e, failure.code, "%s", failure.msg);
	for (size_t i = 0; i < p->step_count; i++)
		if (str_eq(p->steps[i].host, l->host->name) && !l->read->targets[i].is_shown)
			return err_set(e, ERR_FAIL, "the host runner's answer is incomplete");
	return 0;
}

static void on_answer(void *arg, struct transport_result *result)
{
	CLEANUP_FREE struct preview *l = arg;
	struct err e = {0};

	l->answer_len = result->out.len;
	if (read_answer(l, result, &e)) {
		err_prefix(&e, "%s%s%.300s", l->host->name, l->in_step ? ":" : "",
			l->in_step ? l->read->env.plan->steps[l->step].object : "");
		set_error(l->read, l->step, &e);
	}
	end_host(l->read);
}

/* ---- steps that take effect only after a reload or restart ---- */

/* True if the step applies one of the comma-separated `verbs` to a systemd unit in list `need`. */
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

/* True if the plan has the reload or command that makes step `s` take effect. `need` holds the
 * words of the host's requirement: "needs[-if-started] VERB,... UNIT...", or just "needs" for a
 * command. The reload must follow the step in the same job, or a rollback would skip the reload. */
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
				: step_is(t, TYPE_COMMAND) && proposal_has_rollback_for(p, t))
			return true;
	}
	return false;
}

/* Find the first requirement of step `i`, such as a reload, that the plan does not meet. */
static bool find_need(
	struct strs *need, const struct proposal *p, const struct target *targets, size_t i)
{
	for (size_t k = 0; k < targets[i].needs.n; k++) {
		strs_split(need, targets[i].needs.v[k], ' ');
		if (is_needed(p, &p->steps[i], need) && !is_met(p, &p->steps[i], need))
			return true;
		strs_finish(need);
		*need = (struct strs){0};
	}
	return false;
}

struct doc *targets_missing_step(const struct proposal *p, const struct target *targets, size_t i)
{
	CLEANUP(strs_finish) struct strs need = {0};
	struct doc *d;

	if (!find_need(&need, p, targets, i) || need.n <= 2)
		return NULL;
	d = doc_new_map();
	doc_set_str(d, "unit", need.v[2]);
	doc_set(d, "do", doc_new_strn(need.v[1], strcspn(need.v[1], ",")));
	doc_set_str(d, "host", p->steps[i].host);
	return d;
}

int targets_check_needs(const struct proposal *p, const struct target *targets, struct err *e)
{
	for (size_t i = 0; i < p->step_count; i++) {
		const struct step *s = &p->steps[i];
		CLEANUP(strs_finish) struct strs need = {0};
		CLEANUP_FREE char *advice = NULL;

		if (!find_need(&need, p, targets, i))
			continue;
		advice = need.n > 2 ? xasprintf("{unit: %.100s, do: %.*s, host: %s}", need.v[2],
					      (int)strcspn(need.v[1], ","), need.v[1], s->host)
				    : xstrdup("the command that loads it, and that command as a "
					      "rollback step that undoes it");
		return err_set(e, ERR_INPUT,
			"step %zu, %s:%.200s, could lock you out later, because the file would "
			"take effect only after the change is verified: right after it, add %s",
			i + 1, s->host, s->object, advice);
	}
	return 0;
}

/* ---- sending the requests ---- */

static char *copy_reference(const struct apply_env *env, const struct step *s)
{
	const struct reference_file *f =
		refs_of_file(env->refs, env->catalogue, s->host, s->object);

	return f ? xstrndup(f->data, f->len) : NULL;
}

/* Ask a host to preview all steps planned there. `first` is the index of the first such step. */
static int query_host(struct targets_read *r, size_t first, struct err *e)
{
	const struct proposal *p = r->env.plan;
	const struct host *h = fleet_host(r->env.fleet, p->steps[first].host);
	CLEANUP(buf_finish) struct buf text = {0};
	struct preview *l;

	if (!h)
		return err_set(e, ERR_MISSING, "the host is not in fleet.yml");
	buf_adds(&text, r->env.is_reviewed ? "preview again\n" : "preview\n");
	for (size_t i = first; i < p->step_count; i = next_step_on(p, h->name, i + 1)) {
		CLEANUP_FREE char *words = step_words(&p->steps[i]);

		if (!catalogue_type(r->env.catalogue, p->steps[i].type))
			return err_set(
				e, ERR_CONFLICT, "there is no step type %s", p->steps[i].type);
		buf_addf(&text, "%s\n", words);
		r->references[i] = copy_reference(&r->env, &p->steps[i]);
		r->targets[i].host = xstrdup(h->name);
		r->targets[i].object = xstrdup(p->steps[i].object);
	}
	l = xmemdup(&(struct preview){.read = r, .host = h, .step = first}, sizeof *l);
	r->waiting++;
	runner_send(&r->env,
		&(struct runner_request){.host = h,
			.identity = IDENTITY_READ,
			.text = buf_str(&text),
			.wait_ms = PREVIEW_MS,
			.waits_its_turn = true},
		on_answer, l);
	return 0;
}

void targets_read_start(const struct apply_env *env, targets_done_fn *fn, void *arg)
{
	const struct proposal *p = env->plan;
	struct targets_read *r = xcalloc(1, sizeof *r);

	*r = (struct targets_read){.env = *env, .fn = fn, .arg = arg, .waiting = 1};
	r->targets = xcalloc(p->step_count + 1, sizeof *r->targets);
	r->references = xcalloc(p->step_count + 1, sizeof *r->references);
	for (size_t i = 0; i < p->step_count; i++) {
		const char *host = p->steps[i].host;
		struct err e = {0};

		if (host && next_step_on(p, host, 0) == i && query_host(r, i, &e)) {
			err_prefix(&e, "%s", host);
			set_error(r, i, &e);
		}
	}
	loop_timer_add(env->loop, 0, end_host, r);
}
