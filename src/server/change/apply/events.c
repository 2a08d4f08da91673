/* Convert the events in a job's log into step results, and remember the first failure. */
#include "config.h"

#include <stdio.h>
#include <string.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/safe.h"
#include "server/change/apply/internal.h"
#include "config/runner/runner.h"

#define EVENTS_MAX 1000 /* maximum number of events read from a job's log on the host */
#define SHOWN_OUTPUT_MAX 4000
#define HELD_OUTPUT_MAX 16384
#define RESULT "result "
#define UNCOPIED "uncopied="
#define ROWS_ASIDE "rows-aside="
#define LEFT "left " /* the event for a unit that the rollback leaves stopped */
#define LEFT_KEY LEFT "%s"

long long events_seen(const struct apply *a)
{
	const char *count = strmap_get(a->spec.events, current_job(a)->job.name);

	return count ? strtoll(count, NULL, 10) : 0;
}

/* The types of step events in a job's log. An event reads "NAME STEP STATUS MILLISECONDS". */
static const struct event_type {
	const char *name, *phase;
	const char *prefix;  /* text to put before the step's title */
	bool quiet;	     /* true if a successful event without output is hidden */
	const char *skipped; /* why the step did not run; or NULL */
} event_types[] = {
	{"compare", "compare", "", true, NULL},
	{"begin", "apply", "", false, NULL},
	{"apply", "apply", "", false, NULL},
	{"validate", "apply", "test after ", true, NULL},
	{"keep", "keep", "after ", true, NULL},
	{"evidence", "apply", "logs after ", true, NULL},
	{"undo", "rollback", "undo ", true, NULL},
	{"settle", "rollback", "settle after ", true, NULL},
	{"rollback", "rollback", "", false, NULL},
	{"skip", "rollback", "", false, "the step that it undoes had not begun"},
	{"halt", "rollback", "", false, "not run, because an earlier rollback step failed"},
};

/* Return a step's title, such as "restart nginx.service". The caller frees the result. */
static char *title_of(const struct job_step *s, const char *prefix)
{
	const char *verb = strchr(s->words, ' ') + 1, *object = strchr(verb, ' ') + 1;

	if (str_starts(s->words, TYPE_COMMAND " "))
		return xasprintf("%srun %.*s%s", prefix, (int)strcspn(s->data.data, "\n"),
			s->data.data, strcspn(s->data.data, "\n") + 1 < s->data.len ? " ..." : "");
	if (str_starts(s->words, TYPE_REBOOT " "))
		return xasprintf("%sreboot %s", prefix, object);
	return xasprintf(
		"%s%.*s", prefix, (int)((size_t)(object - verb) + strcspn(object, " ")), verb);
}

static const struct step_type *type_of(const struct apply *a, const struct job_step *s)
{
	CLEANUP_FREE char *name = xstrndup(s->words, strcspn(s->words, " "));

	return catalogue_type(a->spec.env.catalogue, name);
}

/* Return the output with its secrets hidden. Of a long one, keep the start and the end, which says
 * how the step went. Redact before cutting: half a secret is not recognized. */
static char *output_text(const struct apply *a, const struct buf *raw, size_t max)
{
	CLEANUP(buf_finish) struct buf text = {0};
	struct buf shown = {0};
	const char *rest, *end;

	redact_text(&text, &a->spec.env.redact, buf_str(raw), raw->len);
	rest = buf_str(&text);
	end = rest + text.len;
	if (text.len > max) {
		const char *last = memrchr(rest, '\n', max / 2), *tail = end - max / 2;
		const char *first = memchr(tail, '\n', max / 2 - 1);

		safe_lines(&shown, rest, last ? (size_t)(last - rest) + 1 : max / 2, SAFE_TEXT);
		buf_adds(&shown, "[...]");
		rest = first ? first : tail;
	}
	safe_lines(&shown, rest, (size_t)(end - rest), SAFE_TEXT);
	return buf_take(&shown);
}

/* True if the output is one fact, and that is only a note. */
static bool is_one_note(const struct buf *output, const struct step_type *type)
{
	CLEANUP(step_facts_finish) struct step_facts facts = {0};
	CLEANUP_FREE char *line = xstrndup(buf_str(output), strcspn(buf_str(output), "\n"));
	struct err ignored;

	return type && strlen(line) + 1 == output->len &&
	       !step_facts_read_line(&facts, &type->facts, line, &ignored) && facts.n &&
	       facts.v->code && facts.v->level == STEP_FACT_NOTE;
}

/* A refusal may follow a program's output that lacks the last line break. Caller frees. */
static char *word_line(const struct step_type *type, const char *line)
{
	const char *reason = strstr(line, RUNNER_REFUSED);
	CLEANUP_FREE char *text = NULL;

	if (!type)
		return xstrdup(line);
	if (!reason || str_starts(line, "fact "))
		return step_facts_word(&type->facts, line);
	reason += strlen(RUNNER_REFUSED);
	text = step_facts_word_refusal(&type->facts, reason);
	return xasprintf("%.*s%s", (int)(reason - line), line, text);
}

/* A step may run a phase of an earlier one, so its line may have a code of that type. */
static char *word_in_job(const struct apply *a, const struct job_step *s, const char *line)
{
	const struct job *job = &current_job(a)->job;
	char *text = word_line(type_of(a, s), line);

	for (size_t i = 0; i < job->step_count && str_eq(text, line); i++) {
		free(text);
		text = word_line(type_of(a, &job->steps[i]), line);
	}
	return text;
}

static void word_output(
	struct buf *out, const struct apply *a, const struct job_step *s, const struct buf *raw)
{
	for (size_t i = 0, n; i < raw->len; i += n + 1) {
		CLEANUP_FREE char *line = xstrndup(raw->data + i, n = strcspn(raw->data + i, "\n"));
		CLEANUP_FREE char *text = word_in_job(a, s, line);

		buf_adds(out, text);
		buf_add(out, raw->data + i + n, i + n < raw->len);
	}
}

/*
 * If the output ends with only an exit status or a timeout, return the wording of that, or else "".
 * The second form is that of released step types. The caller frees the result.
 */
static char *find_status_line(const struct step_type *type, const struct buf *raw)
{
	size_t end = raw->len - (raw->len && raw->data[raw->len - 1] == '\n'), start = end;
	CLEANUP_FREE char *last = NULL;
	const char *line;
	int n = 0;

	while (start && raw->data[start - 1] && raw->data[start - 1] != '\n')
		start--;
	last = xstrndup(buf_str(raw) + start, end - start);
	line = strstr(last, RUNNER_REFUSED) ? strstr(last, RUNNER_REFUSED) : last;
	sscanf(line, RUNNER_REFUSED "fact exit-status status=\"%*3[0-9]\"%n", &n);
	if (!n)
		sscanf(line, RUNNER_REFUSED "exit status %*3[0-9]%n", &n);
	if (!n)
		sscanf(line, "it took more than %*4[0-9] seconds%n", &n);
	return n && !line[n] ? word_line(type, line) : xstrdup("");
}

/* A program may print "connection refused: " too, so prefer a refusal that begins a line. */
static char *find_refusal(char *output)
{
	char *first = strstr(output, RUNNER_REFUSED), *own = strstr(output, "\n" RUNNER_REFUSED);

	return own && first != output ? own + 1 : first;
}

/* Describe a failed step by its refusal, and by its first line if that says nothing. Caller frees.
 */
static char *failure_text(const struct step_run *r, const char *status_line)
{
	const char *refusal = find_refusal(r->output);
	const char *line = refusal ? refusal + strlen(RUNNER_REFUSED) : r->output;
	CLEANUP_FREE char *verdict =
		xstrndup(refusal ? refusal : "", refusal ? strcspn(refusal, "\n") : 0);
	const char *first = refusal > r->output && str_eq(verdict, status_line) ? r->output : "";

	return xasprintf("%s on %s: %.*s%s%.*s", r->title, r->host, (int)strcspn(line, "\n"),
		*line ? line : "it failed", *first ? ": " : "", (int)strcspn(first, "\n"), first);
}

static void begin_step(struct apply *a, const struct event_type *type, const struct job_step *s)
{
	step_run_finish(&a->running);
	a->running = (struct step_run){.index = a->next_index++,
		.phase = xstrdup(type->phase),
		.host = xstrdup(current_job(a)->job.host),
		.title = title_of(s, type->prefix),
		.state = xstrdup("running"),
		.started_ms = clock_wall(a->spec.env.clock),
		.output = xstrdup("")};
}

static bool touches_private_file(const struct job *job)
{
	for (const struct job_step *s = job->steps; s < job->steps + job->step_count; s++)
		if (str_starts(s->words, TYPE_FILE " ") &&
			(!s->text || strstr(s->words, " secrets=")))
			return true;
	return false;
}

/*
 * True if the step's output could contain a secret. The shipped step types print only their own
 * messages, but a package's maintainer scripts may quote a file when they fail.
 */
static bool may_quote_secret(const struct apply *a, const struct job_step *s, bool failed)
{
	const struct step_type *type = type_of(a, s);

	if (str_starts(s->words, TYPE_COMMAND " "))
		return true;
	return touches_private_file(&current_job(a)->job) &&
	       (!type || !type->shipped || (failed && str_eq(type->name, TYPE_PACKAGE)));
}

/* Restrict the output to operators, except for a last line with the exit status or timeout. */
static void hold_output(struct step_run *r, const char *status_line)
{
	const char *verdict;

	r->output[strlen(r->output) - str_ends(r->output, "\n")] = '\0';
	verdict = str_ends(r->output, status_line) ? status_line : "";
	r->output[strlen(r->output) - strlen(verdict)] = '\0';
	if (str_blank(r->output))
		str_set(&r->output, verdict);
	else
		step_run_hold(r, verdict);
}

/* Report the result of the running step. Takes ownership of `output`. */
static void end_step(
	struct apply *a, const char *state, char *output, bool is_held, const char *status_line)
{
	struct step_run *r = &a->running;
	struct progress *p = &a->progress[a->at];
	char **failure = str_eq(r->phase, "rollback") ? &p->not_undone : &p->failure;
	char *refusal;

	free(r->output);
	r->output = output;
	if (is_held)
		hold_output(r, status_line);
	str_set(&r->state, state);
	if (str_eq(state, "failed") && !*failure) {
		*failure = failure_text(r, status_line);
		p->outdated = p->outdated || str_eq(r->phase, "compare");
	}
	refusal = find_refusal(r->output);
	if (refusal && str_eq(state, "failed"))
		memmove(refusal, refusal + strlen(RUNNER_REFUSED),
			strlen(refusal) - strlen(RUNNER_REFUSED) + 1);
	a->spec.on_step(a->spec.arg, r);
	step_run_finish(r);
}

void events_report_timer(struct apply *a, const char *state, char *title, const char *output)
{
	int64_t now = clock_wall(a->spec.env.clock);
	struct step_run r = {.index = a->next_index++,
		.phase = xstrdup("timer"),
		.host = xstrdup(current_job(a)->job.host),
		.title = title,
		.state = xstrdup(state),
		.started_ms = now,
		.ended_ms = now,
		.output = xstrdup(output)};

	a->spec.on_step(a->spec.arg, &r);
	step_run_finish(&r);
}

void events_begin_copy(struct apply *a, const char *from, const char *to)
{
	const struct job_step *s = current_job(a)->job.steps;

	begin_step(a, &(struct event_type){.phase = "apply", .prefix = ""}, s);
	free(a->running.title);
	a->running.title = xasprintf("copy %s from %s",
		str_starts(s->words, TYPE_COMPOSE " leave ") ? "the data" : "what has changed",
		from);
	str_set(&a->running.host, to);
	a->spec.on_step(a->spec.arg, &a->running);
}

void events_end_copy(struct apply *a, const char *why)
{
	a->running.ended_ms = clock_wall(a->spec.env.clock);
	end_step(a, why ? "failed" : "ok", xstrdup(why ? why : ""), false, "");
}

void events_abandon_step(struct apply *a)
{
	if (!a->running.title)
		return;
	a->running.ended_ms = clock_wall(a->spec.env.clock);
	end_step(a, "unknown", xstrdup(""), false, "");
}

/* If the event says that the host rolled the job back by itself, record the job as failed. */
static void read_expiry(struct apply *a, const char *event)
{
	struct progress *p = &a->progress[a->at];
	const char *why;

	if (str_eq(event, "expired"))
		why = "no new login confirmed it in time";
	else if (str_eq(event, "rebooted"))
		why = "the host restarted before it was confirmed";
	else if (str_eq(event, "stopped"))
		why = "it was cut short in the middle of a step";
	else
		return;
	events_abandon_step(a);
	events_report_timer(a, "ok", xasprintf("rolls back by itself: %s", why), "");
	if (!p->failure)
		p->failure = xasprintf(
			"%s rolled the change back by itself: %s", current_job(a)->job.host, why);
}

/* Cut the "result" line out of a step's output, if its type prints one. The caller frees its value.
 */
static char *cut_result(const struct job_step *s, char *output)
{
	static const char *const types[] = {TYPE_FILE, TYPE_PATH, TYPE_PACKAGE, TYPE_COMPOSE,
		TYPE_CHECKOUT, TYPE_BACKUP, "guest", NULL};
	char *line = str_starts(output, RESULT) ? output : strstr(output, "\n" RESULT);
	CLEANUP_FREE char *type = xstrndup(s->words, strcspn(s->words, " "));
	char *value, *rest;

	if (!line || !str_in(type, types))
		return NULL;
	line += *line == '\n';
	rest = line + strcspn(line, "\n");
	value = xstrndup(line + strlen(RESULT), (size_t)(rest - line) - strlen(RESULT));
	/* What follows says why the step has not become healthy. */
	rest += *rest == '\n';
	memmove(line, rest, strlen(rest) + 1);
	return value;
}

/* Return the key of a step's result, as outcome_result makes it. The caller frees it. */
static char *result_key(const char *host, const struct job_step *s)
{
	CLEANUP(strs_finish) struct strs words = {0};

	strs_split(&words, s->words, ' ');
	return xasprintf("%s %s:%s", words.v[0], host, words.v[2]);
}

static void store_result(struct apply *a, const struct job_step *s, const char *result)
{
	CLEANUP_FREE char *key = NULL, *merged = NULL;
	const char *earlier;

	if (!result)
		return;
	key = result_key(current_job(a)->job.host, s);
	earlier = strmap_get(a->spec.results, key);
	/* A revert needs the project's first copy, and uses the last value of a repeated param. */
	if (earlier && str_starts(s->words, TYPE_COMPOSE " "))
		merged = xasprintf("%s %.*s", result, HELD_OUTPUT_MAX, earlier);
	strmap_set(a->spec.results, key, merged ? merged : result);
}

static void store_left_unit(struct apply *a, const char *unit)
{
	CLEANUP_FREE char *key = xasprintf(LEFT_KEY, current_job(a)->job.host);
	CLEANUP(buf_finish) struct buf units = {0};
	const char *earlier = strmap_get(a->spec.results, key);

	if (earlier)
		buf_addf(&units, "%s ", earlier);
	safe_text(&units, unit, strlen(unit), SAFE_ASCII);
	if (units.len < SHOWN_OUTPUT_MAX)
		strmap_set(a->spec.results, key, buf_str(&units));
}

void apply_left_stopped(struct strs *out, const struct outcome *o, const char *host)
{
	CLEANUP_FREE char *key = xasprintf(LEFT_KEY, host);

	strs_split(out, strmap_get(&o->results, key), ' ');
}

/* True if the event undid a step. A restart or reload cannot be undone, only repeated. */
static bool undoes_step(const struct event_type *type, const struct job_step *s)
{
	static const char *const lasting[] = {"guest snapshot", "guest rollback", "guest discard",
		"guest backup", "guest resize", NULL};
	const char *verb = strchr(s->words, ' ') + 1;

	for (size_t i = 0; str_eq(type->name, "undo") && lasting[i]; i++)
		if (str_starts(s->words, lasting[i]))
			return false;
	if (str_eq(type->name, "undo"))
		return !str_starts(verb, "restart ") && !str_starts(verb, "reload ");
	return str_eq(type->name, "rollback");
}

static void end_with_output(struct apply *a, const struct event_type *event,
	const struct job_step *s, const struct buf *raw, bool failed)
{
	const struct step_type *type = type_of(a, s);
	bool is_held = str_eq(event->name, "evidence") || may_quote_secret(a, s, failed);
	CLEANUP_FREE char *status_line = failed ? find_status_line(type, raw) : xstrdup("");
	CLEANUP(buf_finish) struct buf worded = {0};
	char *output;

	/* The review has named the validator, so it is news only if it fails or cannot run. */
	a->running.routine = str_eq(event->name, "validate") && is_one_note(raw, type);
	word_output(&worded, a, s, raw);
	output = output_text(a, &worded, is_held ? HELD_OUTPUT_MAX : SHOWN_OUTPUT_MAX);
	/* Neither a container's log nor a field may forge a result, and long output must not hide
	 * one. */
	if (!str_eq(event->name, "evidence")) {
		CLEANUP_FREE char *uncut = output_text(a, raw, HELD_OUTPUT_MAX);
		/* The undo of a Compose step has several results, which add up. */
		bool has_more =
			str_eq(event->name, "undo") && str_starts(s->words, TYPE_COMPOSE " ");

		do {
			CLEANUP_FREE char *result = cut_result(s, uncut);

			free(cut_result(s, output));
			store_result(a, s, result);
			has_more &= result != NULL;
		} while (has_more);
	}
	end_step(a, failed ? "failed" : "ok", output, is_held, status_line);
}

static void read_event(struct apply *a, const char *line, const char *base64)
{
	const struct event_type *type = NULL;
	const struct job *job = &current_job(a)->job;
	CLEANUP(strs_finish) struct strs w = {0};
	CLEANUP(buf_finish) struct buf raw = {0};
	long long step, status = 0, ms = 0;

	read_expiry(a, line);
	if (str_starts(line, LEFT))
		store_left_unit(a, line + strlen(LEFT));
	strs_split(&w, line, ' ');
	for (size_t i = 0; w.n > 1 && i < sizeof event_types / sizeof *event_types; i++)
		if (str_eq(w.v[0], event_types[i].name))
			type = &event_types[i];
	if (!type || !str_int(w.v[1], 1, (long long)job->step_count, &step) ||
		(w.n > 3 &&
			!(str_int(w.v[2], 0, 255, &status) && str_int(w.v[3], 0, INT32_MAX, &ms))))
		return;
	if (!status && undoes_step(type, &job->steps[step - 1]))
		strs_add_once(a->spec.undone, job->host);
	if (type->quiet && !status && !*base64)
		return;
	if (!str_eq(type->name, "apply"))
		events_abandon_step(a);
	if (!a->running.title)
		begin_step(a, type, &job->steps[step - 1]);
	if (str_eq(type->name, "begin")) {
		a->spec.on_step(a->spec.arg, &a->running);
		return;
	}
	a->running.ended_ms = a->running.started_ms + ms;
	if (type->skipped) {
		end_step(a, "skipped", xstrdup(type->skipped), false, "");
		return;
	}
	if (base64_decode(&raw, base64, strlen(base64), NULL))
		buf_reset(&raw);
	end_with_output(a, type, &job->steps[step - 1], &raw, status);
}

const char *events_read(struct apply *a, const struct strs *lines)
{
	long long seen = events_seen(a);
	const char *last = "";
	char count[24];

	for (size_t i = 0; i < lines->n; i++) {
		const char *line = lines->v[i], *next = i + 1 < lines->n ? lines->v[i + 1] : "";

		if (str_starts(line, "event ") && seen++ < EVENTS_MAX)
			read_event(a, line + strlen("event "),
				str_starts(next, "output ") ? next + strlen("output ") : "");
		last = *line ? line : last;
	}
	snprintf(count, sizeof count, "%lld", seen);
	strmap_set(a->spec.events, current_job(a)->job.name, count);
	return last;
}

static bool lacks_rollback(const struct job *job, size_t i)
{
	for (size_t k = 0; k < job->step_count; k++)
		if (job->steps[k].undoes == i + 1)
			return false;
	return !job->steps[i].rollback && str_starts(job->steps[i].words, TYPE_COMMAND " ");
}

static bool has_succeeded(const struct outcome *o, const char *host, const char *title)
{
	for (const struct command_result *r = o->steps; r && r < o->steps + o->step_count; r++)
		if (str_eq(r->phase, "apply") && str_eq(r->state, "ok") && str_eq(r->host, host) &&
			str_eq(r->title, title))
			return true;
	return false;
}

/* Add the mounts that a step has reported as not copied, with %20 for each blank. */
static void add_uncopied(struct strs *out, const struct step_type *type, const struct outcome *o,
	const char *host, const struct job_step *s)
{
	CLEANUP_FREE char *key = result_key(host, s);
	CLEANUP(strs_finish) struct strs words = {0};

	strs_split(&words, strmap_get(&o->results, key), ' ');
	for (size_t i = 0; i < words.n; i++) {
		CLEANUP_FREE char *text = NULL, *source = NULL;

		if (!str_starts(words.v[i], UNCOPIED))
			continue;
		for (char *at; (at = strstr(words.v[i], "%20"));) {
			*at = ' ';
			memmove(at + 1, at + 3, strlen(at + 3) + 1);
		}
		source = word_line(type, words.v[i] + strlen(UNCOPIED));
		text = xasprintf("writes to %.200s on %s", source, host);
		strs_add_once(out, text);
	}
}

/* Add the database containers whose newer rows a step's rollback has set aside. */
static void add_rows_aside(
	struct strs *out, const struct outcome *o, const char *host, const struct job_step *s)
{
	CLEANUP_FREE char *key = result_key(host, s);
	CLEANUP(strs_finish) struct strs words = {0};

	strs_split(&words, strmap_get(&o->results, key), ' ');
	for (size_t i = 0; i < words.n; i++)
		if (str_starts(words.v[i], ROWS_ASIDE))
			strs_addf(out, "the rows written to the new %.200s on %s",
				words.v[i] + strlen(ROWS_ASIDE), host);
}

void apply_note_remains(char **note, const struct apply *a, size_t wave, const struct outcome *o)
{
	const struct job_list *jobs = a->spec.jobs;
	CLEANUP(strs_finish) struct strs remains = {0}, aside = {0};
	CLEANUP_FREE char *old = *note, *list = NULL, *rows = NULL;

	for (const struct planned_job *j = jobs->v; j && j < jobs->v + jobs->n; j++)
		for (size_t i = 0; j->wave == wave && i < j->job.step_count; i++) {
			CLEANUP_FREE char *title = title_of(&j->job.steps[i], "");

			if (lacks_rollback(&j->job, i) && has_succeeded(o, j->job.host, title))
				strs_addf(&remains, "%s on %s", title, j->job.host);
			add_uncopied(&remains, type_of(a, &j->job.steps[i]), o, j->job.host,
				&j->job.steps[i]);
			add_rows_aside(&aside, o, j->job.host, &j->job.steps[i]);
		}
	rows = strs_join(&aside, ", ");
	list = strs_join(&remains, ", ");
	*note = xasprintf("%s%s%s%s%s", old, remains.n ? "; NOT UNDONE: " : "", list,
		aside.n ? "; SET ASIDE: " : "", rows);
}
