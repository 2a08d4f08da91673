#include "config.h"

#include "cli/demo/commands.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/event/loop.h"
#include "base/file.h"
#include "base/mem.h"
#include "cli/demo/world.h"
#include "config/proposal/job.h"
#include "config/runner/runner.h"
#include "model/fleet/inspect_topic.h"
#include "model/proposal/proposal.h"
#include "io/replay.h"
#include "io/transport.h"

struct commands {
	struct transport base;
	struct loop *loop;
	struct world *world;
	struct transport_run *runs;
	struct job *undo; /* the rollback of each change applied so far */
	size_t undo_count, undo_cap;
};

/* A simulated command result, queued until the event loop delivers it. */
struct transport_run {
	struct transport_run *next, **link;
	struct loop_timer *timer;
	struct transport_result result;
	transport_done_fn *fn;
	void *arg;
};

/* ---- simulated responses of the runner; no step script is executed ---- */

static void add_encoded(struct buf *out, const char *key, const char *text, size_t n)
{
	buf_addf(out, "%s ", key);
	base64_encode(out, text, n);
	buf_addc(out, '\n');
}

static void add_hash(struct buf *out, const char *key, const char *text)
{
	char hash[SHA256_HEX];

	sha256_hex(hash, text, strlen(text));
	buf_addf(out, "%s %s\n", key, hash);
}

static void preview_file(struct buf *out, const char *host, const char *name)
{
	CLEANUP_FREE char *path = world_path(host, name);
	CLEANUP(buf_finish) struct buf text = {0}, state = {0}, show = {0};
	struct stat st;

	if (stat(path, &st) || file_read(&text, path, BUF_MAX_DEFAULT, NULL)) {
		buf_adds(&state, "absent");
		buf_adds(&show, "note a new file\nrollback the file is removed");
	} else {
		buf_addf(&state, "owner 0:0\nmode %04o\n", st.st_mode & 0777);
		add_hash(&state, "content", buf_str(&text));
		buf_addf(&show, "%snote now root:root, %04o\nrollback the old file is put back",
			st.st_mode & S_IROTH ? "public\n" : "", st.st_mode & 0777);
	}
	add_encoded(out, "state", state.data, state.len);
	add_encoded(out, "show", show.data, show.len);
	add_encoded(out, "content", buf_str(&text), text.len);
}

/* Append the facts that the host's sample preview.TYPE, or preview.TYPE@OBJECT, has. */
static void add_facts(struct buf *show, const struct host *h, const char *type, const char *object)
{
	CLEANUP(sample_finish) struct sample s = {0};

	replay_sample(&s, h->replay, "preview", type, object, BUF_MAX_DEFAULT, 0);
	buf_add(show, s.out, s.out_len);
}

/* Preview an upgrade of the packages that the host's sample of apt lists. */
static void preview_packages(struct buf *out, const struct host *h, const struct strs *words)
{
	CLEANUP(sample_finish) struct sample s = {0};
	CLEANUP(buf_finish) struct buf state = {0}, show = {0};
	CLEANUP(strs_finish) struct strs except = {0};
	char name[64], from[64], to[64], update[SHA256_HEX];

	for (size_t i = 0; i < words->n; i++)
		if (str_starts(words->v[i], "except="))
			strs_split(&except, words->v[i] + strlen("except="), ',');
	replay_sample(&s, h->replay, "updates", "apt", NULL, BUF_MAX_DEFAULT, 0);
	for (const char *at = s.out; at && (at = strstr(at, "Inst ")); at++)
		if (sscanf(at, "Inst %63s [%63[^]]] (%63s", name, from, to) == 3 &&
			!strs_has(&except, name)) {
			buf_addf(&state, "simulation %s %s %s\n", name, from, to);
			buf_addf(&show, "remove %s %s\nadd %s %s\n", name, from, name, to);
		}
	if (!strstr(buf_str(&state), "linux-") && !strstr(buf_str(&state), "pve-"))
		buf_adds(&state, "kernel unchanged\n");
	add_facts(&show, h, "package", NULL);
	sha256_hex(update, buf_str(&state), state.len);
	buf_addf(&show, "revert revert all update=%.16s\n", update);
	buf_adds(&show, "fact scripts-restart\nfact old-versions-back\nundoable");
	add_encoded(out, "state", buf_str(&state), state.len);
	add_encoded(out, "show", show.data, show.len);
}

/* The images of a step `compose update`, before and after it. */
struct images {
	struct strs from, to;
};

static void images_finish(struct images *im)
{
	strs_finish(&im->from);
	strs_finish(&im->to);
}

/* Return the number of images that the step's words update; 0 for any other step. */
static size_t read_images(struct images *out, const struct strs *words)
{
	for (size_t i = 3; str_eq(words->v[0], "compose") && i < words->n; i++)
		if (str_starts(words->v[i], "from="))
			strs_split(&out->from, words->v[i] + strlen("from="), ',');
		else if (str_starts(words->v[i], "to="))
			strs_split(&out->to, words->v[i] + strlen("to="), ',');
	return out->from.n == out->to.n ? out->from.n : 0;
}

static void preview_images(struct buf *out, const struct host *h, const struct strs *words)
{
	CLEANUP(images_finish) struct images im = {0};
	CLEANUP(buf_finish) struct buf show = {0}, from = {0}, to = {0};
	char digest[SHA256_HEX];

	for (size_t i = 0, n = read_images(&im, words); i < n; i++) {
		const char *old = im.from.v[i], *new = im.to.v[i], *comma = i ? "," : "";

		sha256_hex(digest, old, strlen(old));
		buf_addf(&show, "remove %s\nadd %s\n", old, new);
		buf_addf(&from, "%s%.*s", comma, (int)strcspn(new, "@"), new);
		buf_addf(&to, "%s%s@sha256:%s", comma, old, digest);
	}
	add_facts(&show, h, "compose", words->v[2]);
	buf_addf(&show, "fact images-back\nrevert update %s from=%s to=%s in=compose.yml",
		words->v[2], buf_str(&from), buf_str(&to));
	add_encoded(out, "show", show.data, show.len);
}

/* Simulate the runner's preview: report the current state of each step's file or service. */
static int preview_steps(
	struct buf *out, const struct host *h, const struct strs *lines, struct err *e)
{
	add_hash(out, "boundary", h->boundary);
	for (size_t i = 1; i < lines->n && *lines->v[i]; i++) {
		CLEANUP(strs_finish) struct strs words = {0};
		CLEANUP_FREE char *show = NULL;

		strs_split(&words, lines->v[i], ' ');
		buf_adds(out, "step\n");
		if (str_starts(lines->v[i], "package upgrade all")) {
			preview_packages(out, h, &words);
			continue;
		}
		if (str_starts(lines->v[i], "compose update ")) {
			preview_images(out, h, &words);
			continue;
		}
		if (!str_eq(words.v[0], TYPE_FILE) && !str_starts(lines->v[i], "unit re") &&
			!str_starts(lines->v[i], "container restart "))
			return err_set(e, ERR_REFUSED,
				"the demo runs no commands: it only changes files, installs "
				"updates, and restarts "
				"services and containers");
		if (str_eq(words.v[0], TYPE_FILE)) {
			preview_file(out, h->name, words.v[2]);
			continue;
		}
		show = xasprintf(i > 1 ? "revert %s %s\nrollback the %s is repeated once the "
					 "earlier steps are undone"
				       : "revert %s %s\nrollback a %s cannot be taken back",
			words.v[1], words.v[2], words.v[1]);
		add_encoded(out, "show", show, strlen(show));
	}
	return 0;
}

/* Answer a request for a demo host's log with the recorded sample inspect.TOPIC@NAME. */
static int inspect(struct buf *out, const struct host *h, const char *request, struct err *e)
{
	const struct inspect_topic *topic = inspect_topic_of_log(request);
	CLEANUP(sample_finish) struct sample s = {0};

	if (!topic)
		return err_set(e, ERR_REFUSED, "the demo's hosts have only logs to inspect");
	replay_sample(&s, h->replay, "inspect", topic->name, strchr(request, ' ') + 1,
		BUF_MAX_DEFAULT, 0);
	add_hash(out, "boundary", h->boundary);
	add_encoded(out, "data", s.out, s.out_len);
	return 0;
}

/* List a demo host's backups with the sample browse.repositories, .snapshots or .directory@PATH. */
static int browse(struct buf *out, const struct host *h, const struct strs *lines, struct err *e)
{
	CLEANUP(sample_finish) struct sample s = {0};

	if (lines->n > 3 && *lines->v[2])
		replay_sample(
			&s, h->replay, "browse", "directory", lines->v[3], BUF_MAX_DEFAULT, 0);
	else if (lines->n > 1)
		replay_sample(&s, h->replay, "browse", *lines->v[1] ? "snapshots" : "repositories",
			NULL, BUF_MAX_DEFAULT, 0);
	if (!s.out_len)
		return err_set(
			e, ERR_REFUSED, "the demo has only a few files in the backups of nas");
	buf_add(out, s.out, s.out_len);
	return 0;
}

/* Simulate a step, and append its inverse to `undo` unless that is NULL. */
static int run_step(struct world *w, const struct job *j, const struct job_step *s,
	struct job *undo, struct err *e)
{
	CLEANUP(strs_finish) struct strs words = {0};
	CLEANUP(images_finish) struct images im = {0};
	CLEANUP_FREE char *path = NULL;
	struct job_step *back =
		undo ? ARR_ADD(undo->steps, undo->step_count, undo->step_cap) : NULL;

	strs_split(&words, s->words, ' ');
	if (back)
		back->words = xstrdup(s->words);
	for (size_t i = 0, n = read_images(&im, &words); i < n; i++)
		if (world_replace_image(w, j->host, undo ? im.from.v[i] : im.to.v[i],
			    undo ? im.to.v[i] : im.from.v[i], e))
			return -1;
	if (!str_eq(words.v[0], TYPE_FILE))
		return world_restart(w, j->host, words.v[2], e);
	path = world_path(j->host, words.v[2]);
	if (back)
		back->has_data = !file_read(&back->data, path, BUF_MAX_DEFAULT, NULL);
	return world_set_file(j->host, words.v[2], s->has_data ? buf_str(&s->data) : NULL, e);
}

static int start_job(struct buf *out, struct commands *c, const char *text, struct err *e)
{
	struct job *undo = ARR_ADD(c->undo, c->undo_count, c->undo_cap);
	CLEANUP(job_finish) struct job j = {0};

	if (job_decode(&j, text, strlen(text), e))
		return -1;
	undo->name = xstrdup(j.name);
	undo->host = xstrdup(j.host);
	for (size_t i = 0; i < j.step_count && !j.steps[i].rollback; i++) {
		if (run_step(c->world, &j, &j.steps[i], undo, e))
			return -1;
		buf_addf(out, "event apply %zu 0 %zu\n", i + 1, 40 + 10 * i);
	}
	buf_adds(out, "idle applied\n");
	return 0;
}

static int undo_job(struct buf *out, struct commands *c, const char *name, struct err *e)
{
	for (const struct job *j = c->undo; j && j < c->undo + c->undo_count; j++)
		for (size_t i = 0; str_eq(j->name, name) && i < j->step_count; i++)
			if (run_step(c->world, j, &j->steps[i], NULL, e))
				return -1;
	buf_adds(out, "idle end undone\n");
	return 0;
}

static int answer_request(
	struct transport_result *r, struct commands *c, const struct transport_spec *spec)
{
	CLEANUP_FREE char *input = xstrndup(spec->input ? spec->input : "", spec->input_len);
	CLEANUP(strs_finish) struct strs lines = {0}, words = {0};
	struct err *e = &r->error;

	if (replay_reach(spec->host->replay, e))
		return -1;
	strs_split(&lines, input, '\n');
	strs_split(&words, lines.n ? lines.v[0] : "", ' ');
	if (words.n < 2 || str_eq(words.v[1], "exec") || str_eq(words.v[1], "program"))
		return err_set(e, ERR_REFUSED, "the demo runs no commands");
	buf_adds(&r->out, "opsdeck-host " RUNNER_VERSION "\n");
	if (str_eq(words.v[1], "preview"))
		return preview_steps(&r->out, spec->host, &lines, e);
	if (str_eq(words.v[1], "inspect"))
		return inspect(&r->out, spec->host, lines.v[1], e);
	if (str_eq(words.v[1], "browse"))
		return browse(&r->out, spec->host, &lines, e);
	if (str_eq(words.v[1], "start"))
		return start_job(&r->out, c, strchr(input, '\n') + 1, e);
	if (str_eq(words.v[1], "undo"))
		return undo_job(&r->out, c, words.v[2], e);
	buf_adds(&r->out, "idle end kept\n");
	return 0;
}

static void cancel(struct transport_run *r)
{
	*r->link = r->next;
	if (r->next)
		r->next->link = r->link;
	loop_timer_del(r->timer);
	buf_finish(&r->result.out);
	buf_finish(&r->result.err);
	free(r);
}

static void deliver(void *arg)
{
	struct transport_run *r = arg;

	r->timer = NULL;
	r->fn(r->arg, &r->result);
	cancel(r);
}

static struct transport_run *start(
	struct transport *t, const struct transport_spec *spec, transport_done_fn *fn, void *arg)
{
	struct commands *c = (struct commands *)t;
	struct transport_run *r = xcalloc(1, sizeof *r);

	*r = (struct transport_run){.next = c->runs, .link = &c->runs, .fn = fn, .arg = arg};
	if (r->next)
		r->next->link = &r->next;
	c->runs = r;
	r->result.started = r->result.ended = answer_request(&r->result, c, spec) == 0;
	r->timer = loop_timer_add(c->loop, 0, deliver, r);
	return r;
}

static void forget(struct transport *t, const char *host)
{
	(void)t;
	(void)host;
}

static void free_commands(struct transport *t)
{
	CLEANUP_FREE struct commands *c = (struct commands *)t;

	while (c->runs)
		cancel(c->runs);
	for (size_t i = 0; i < c->undo_count; i++)
		job_finish(&c->undo[i]);
	free(c->undo);
}

struct transport *commands_transport_new(struct loop *loop, struct world *w)
{
	static const struct transport_ops ops = {
		.start = start, .cancel = cancel, .forget = forget, .free = free_commands};
	struct commands *c = xcalloc(1, sizeof *c);

	*c = (struct commands){.base.ops = &ops, .loop = loop, .world = w};
	return &c->base;
}
