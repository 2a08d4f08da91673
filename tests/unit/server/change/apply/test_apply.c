/*
 * Following jobs when hosts and connections misbehave. The answers are scripted; tests/program/ and
 * the lab have the real runner.
 */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "base/mem.h"
#include "server/change/apply/apply.h"
#include "server/change/apply/waves.h"
#include "config/fleet/fleet.h"
#include "config/proposal/proposal.h"
#include "tests/unit/step_types.h"

#define HI "opsdeck-host 1\n"

/* One request that must come, and its answer. */
struct exchange {
	const char *request; /* "HOST VERB"; NULL ends the list */
	const char *out;     /* NULL: the connection fails */
	const char *refusal;
	bool unsent;
};

struct world {
	struct transport base;
	struct loop *loop;
	const struct exchange *next;
	transport_done_fn *fn;
	void *arg;
	struct buf steps;
	enum apply_end end;
	char *why;
};

static void deliver(void *arg)
{
	struct world *w = arg;
	const struct exchange *x = w->next++;
	struct transport_result r = {
		.ended = x->out, .started = !x->unsent, .exit_status = x->refusal ? 3 : 0};

	if (!x->out)
		err_set(&r.error, ERR_UNREACHABLE, "the connection broke");
	buf_adds(&r.out, x->out ? x->out : "");
	buf_addf(&r.err, "refused: %s\n", x->refusal ? x->refusal : "");
	w->fn(w->arg, &r);
	buf_finish(&r.out);
	buf_finish(&r.err);
}

static struct transport_run *start(
	struct transport *t, const struct transport_spec *spec, transport_done_fn *fn, void *arg)
{
	struct world *w = (struct world *)t;
	const char *verb = (const char *)spec->input + strlen("1 ");
	CLEANUP_FREE char *got =
		xasprintf("%s %.*s", spec->host->name, (int)strcspn(verb, " "), verb);

	if (str_ends(got, " renew"))
		return NULL;
	if (!str_eq(got, w->next->request))
		fail_msg("%s was sent, not %s", got,
			w->next->request ? w->next->request : "nothing");
	w->fn = fn;
	w->arg = arg;
	loop_timer_add(w->loop, 0, deliver, w);
	return NULL;
}

static void on_step(void *arg, const struct step_run *r)
{
	buf_addf(&((struct world *)arg)->steps, "%s %s %s %s;", r->host, r->title, r->state,
		r->output);
}

static void on_end(void *arg, enum apply_end end, const char *why)
{
	struct world *w = arg;

	w->end = end;
	str_set(&w->why, why ? why : "");
	loop_stop(w->loop);
}

/* The plan goes from a to b and back, so it is one wave of three jobs. All need a permit. `then` is
 * the phase after the start. */
struct story {
	const struct exchange *exchanges;
	bool resumed;
	bool without_timer;
	enum apply_end end;
	const char *why;
	enum apply_phase then;
	enum apply_end then_end;
	const char *steps; /* a part of what was reported; or NULL */
};

static void run_phase(struct world *w, struct apply *a, enum apply_phase phase)
{
	apply_run(a, phase, 0, on_end);
	loop_run(w->loop);
}

static void play_jobs(const struct story *s, struct world *w, const struct apply_env *env,
	const struct job_list *jobs)
{
	CLEANUP(strmap_finish) struct strmap events = {0};
	struct apply *a = apply_new(&(struct apply_spec){
		.env = *env, .jobs = jobs, .events = &events, .on_step = on_step, .arg = w});

	if (s->resumed)
		apply_assume_started(a, 0);
	run_phase(w, a, APPLY_START);
	assert_int_equal(w->end, s->end);
	if (!strstr(w->why, s->why))
		fail_msg("no \"%s\" in: %s", s->why, w->why);
	run_phase(w, a, s->then);
	assert_int_equal(w->end, s->then_end);
	assert_null(w->next->request);
	if (s->steps && !strstr(buf_str(&w->steps), s->steps))
		fail_msg("no \"%s\" in: %s", s->steps, buf_str(&w->steps));
	apply_free(a);
}

static void play(const struct story *s)
{
	static const char hosts[] = "{estate: t, hosts: {a: {address: a}, b: {address: b}}}";
	static const char text[] =
		"{title: t, reason: r, steps: [{unit: x.service, do: stop, host: a}, "
		"{unit: y.service, do: restart, host: b}, {unit: x.service, do: start, host: a}]}";
	static const struct transport_ops ops = {.start = start};
	struct world w = {.base.ops = &ops, .loop = loop_new(clock_system()), .next = s->exchanges};
	struct target targets[3] = {{0}};
	struct binding b = {.targets = targets};
	CLEANUP(fleet_freep) struct fleet *fleet = NULL;
	CLEANUP(proposal_finish) struct proposal p = {0};
	CLEANUP(job_list_finish) struct job_list jobs = {0};
	struct apply_env env = {w.loop, clock_system(), (struct transport *const[]){&w.base},
		.catalogue = shipped_types(), .state = "/", .plan = &p,
		.redact = {.key = "k", .key_len = 1}};

	assert_int_equal(fleet_read(&fleet, hosts, strlen(hosts), "fleet.yml", NULL), 0);
	assert_int_equal(proposal_read(&p, text, strlen(text), "p", shipped_types(), NULL), 0);
	p.id = xstrdup("P-1");
	env.fleet = fleet;
	waves_make(&b.waves, &p, fleet, shipped_types());
	job_list_make(&jobs, &env, &b, "00");
	/* The first job changes the state that the third would be bound to. */
	assert_true(jobs.n == 3 && *jobs.v[0].job.steps[0].state && !*jobs.v[2].job.steps[0].state);
	assert_string_not_equal(jobs.v[0].job.salt, jobs.v[1].job.salt);
	assert_int_equal(jobs.v[0].job.confirm_seconds, 90);
	for (size_t i = 0; s->without_timer && i < jobs.n; i++)
		jobs.v[i].job.confirm_seconds = 0;
	play_jobs(s, &w, &env, &jobs);
	b.targets = NULL;
	binding_finish(&b);
	buf_finish(&w.steps);
	free(w.why);
	loop_free(w.loop);
}

#define APPLIED .out = HI "event apply 1 0 5\nevent applied\nidle applied\n"
#define KEPT .out = HI "idle end kept\n"
#define UNDONE .out = HI "idle end undone\n"
#define EXCHANGES(...)                                                                             \
	.exchanges = (const struct exchange[])                                                     \
	{                                                                                          \
		__VA_ARGS__,                                                                       \
		{                                                                                  \
			0                                                                          \
		}                                                                                  \
	}

static void a_lost_start_is_not_sent_again(void **state)
{
	(void)state;
	play(&(struct story){
		EXCHANGES({.request = "a start"},
			{"a status", .out = HI "event begin 1\nbusy begin 1\n"},
			{"a status", APPLIED}, {"b start", APPLIED}, {"a start", APPLIED},
			{"a keep", KEPT}, {"b keep", KEPT}, {"a keep", KEPT}),
		.why = "", .then = APPLY_KEEP,
		.steps = "a stop x.service running ;a stop x.service ok ;"});
}

static void a_start_that_did_not_arrive_is_barred(void **state)
{
	(void)state;
	play(&(struct story){EXCHANGES({"a start", APPLIED}, {.request = "b start"},
				     {"b status", .out = HI "unknown\n"}, {"b undo", UNDONE},
				     {"a undo", UNDONE}),
		.end = APPLY_FAILED, .why = "b: the host's job was never started",
		.then = APPLY_UNDO});
}

static void a_job_that_died_before_its_first_step_is_undone(void **state)
{
	(void)state;
	play(&(struct story){EXCHANGES({"a start", .out = HI "event received\nidle received\n"},
				     {"a undo", UNDONE}),
		.end = APPLY_FAILED, .why = "a: the host's job stopped before the first step",
		.then = APPLY_UNDO});
}

static void permits_of_unstarted_jobs_are_revoked(void **state)
{
	(void)state;
	play(&(struct story){EXCHANGES({"a start", APPLIED},
				     {"b start", .out = HI, .refusal = "the permit has expired"},
				     {"b undo", .unsent = true}, {"a undo", UNDONE}),
		.end = APPLY_FAILED, .why = "b: the permit has expired", .then = APPLY_REVOKE,
		.then_end = APPLY_INTERRUPTED});
}

static void no_job_starts_after_a_restart(void **state)
{
	(void)state;
	play(&(struct story){EXCHANGES({"a status", APPLIED}, {"b status", .out = HI "unknown\n"},
				     {"a undo", UNDONE}, {"b undo", UNDONE}, {"a undo", UNDONE}),
		.resumed = true, .end = APPLY_FAILED, .why = "never started", .then = APPLY_UNDO});
}

static void a_dead_worker_is_for_a_person(void **state)
{
	(void)state;
	play(&(struct story){EXCHANGES({"a start", .out = HI "event begin 1\nidle begin 1\n"},
				     {"a undo", UNDONE}),
		.without_timer = true, .end = APPLY_INTERRUPTED, .why = "in the middle of a step",
		.then = APPLY_UNDO, .steps = "x.service unknown"});
}

static void a_dead_worker_with_a_timer_is_undone(void **state)
{
	(void)state;
	play(&(struct story){EXCHANGES({"a start", .out = HI "event begin 1\nidle begin 1\n"},
				     {"a undo", UNDONE}),
		.end = APPLY_FAILED, .why = "in the middle of a step", .then = APPLY_UNDO,
		.steps = "x.service unknown"});
}

static void no_job_is_kept_after_one_has_expired(void **state)
{
	(void)state;
	play(&(struct story){
		EXCHANGES({"a start", APPLIED}, {"b start", APPLIED}, {"a start", APPLIED},
			{"a keep", .out = HI "event expired\nevent end undone\nidle end undone\n"}),
		.why = "", .then = APPLY_KEEP, .then_end = APPLY_FAILED});
}

/* The outputs are "refused: no" and "password=hunter2". */
static void a_failed_undo_is_not_called_done(void **state)
{
	(void)state;
	play(&(struct story){
		EXCHANGES({"a start", APPLIED},
			{"b start", .out = HI "event apply 9 1 1\nevent apply 1 3 1\noutput "
					      "cmVmdXNlZDogbm8=\nevent undo 1 1 1\noutput "
					      "cGFzc3dvcmQ9aHVudGVyMg==\nidle end held\n"},
			{"a undo", UNDONE}),
		.end = APPLY_FAILED, .why = "restart y.service on b: no", .then = APPLY_UNDO,
		.then_end = APPLY_FAILED, .steps = "failed password=[secret"});
}

static void another_state_is_outdated(void **state)
{
	(void)state;
	play(&(struct story){
		EXCHANGES({"a start", .out = HI "event compare 1 1 1\nidle end undone\n"}),
		.end = APPLY_OUTDATED, .why = "stop x.service on a", .then = APPLY_UNDO});
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_lost_start_is_not_sent_again),
		cmocka_unit_test(a_start_that_did_not_arrive_is_barred),
		cmocka_unit_test(a_job_that_died_before_its_first_step_is_undone),
		cmocka_unit_test(permits_of_unstarted_jobs_are_revoked),
		cmocka_unit_test(no_job_starts_after_a_restart),
		cmocka_unit_test(a_dead_worker_is_for_a_person),
		cmocka_unit_test(a_dead_worker_with_a_timer_is_undone),
		cmocka_unit_test(no_job_is_kept_after_one_has_expired),
		cmocka_unit_test(a_failed_undo_is_not_called_done),
		cmocka_unit_test(another_state_is_outdated),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
