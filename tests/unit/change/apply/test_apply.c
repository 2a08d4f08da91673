/* Apply and roll back with real files and commands in a temporary scratch directory, over the local
 * transport. A transport of our own breaks connections, and on_step plays a store that cannot
 * write. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <cmocka.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/mem.h"
#include "change/apply/apply.h"
#include "port/local.h"

struct world {
	char dir[64];
	struct loop *loop;
	struct fleet fleet;
	struct host host;
	struct transport *transports[TRANSPORT_KIND_COUNT];
	struct proposal plan;
	struct target *targets;
	struct err error;
	enum apply_end end;
	char *why;
	int steps, fail_at; /* on_step fails before this step */
	int meddle_at;	    /* before this step somebody changes a file */
	void (*meddle)(struct world *w);
};

static char *at(struct world *w, const char *name)
{
	return path_join(w->dir, name);
}

static void put(struct world *w, const char *name, const char *text)
{
	struct err e = {0};
	char *path = at(w, name);

	assert_int_equal(file_write(path, text, strlen(text), 0644, &e), 0);
	free(path);
}

/* The file's text, or "(none)". Valid until the next call. */
static const char *get(struct world *w, const char *name)
{
	static char text[256];
	struct buf b = {0};
	struct err e = {0};
	char *path = at(w, name);

	snprintf(text, sizeof text, "%s", file_read(&b, path, 200, &e) ? "(none)" : buf_str(&b));
	buf_finish(&b);
	free(path);
	return text;
}

static int setup(void **state)
{
	struct world *w = xcalloc(1, sizeof *w);

	snprintf(w->dir, sizeof w->dir, "/tmp/opsdeck-apply-XXXXXX");
	assert_non_null(mkdtemp(w->dir));
	w->loop = loop_new(clock_system());
	w->host = (struct host){.name = xstrdup("here"),
		.address = xstrdup(""),
		.transport = TRANSPORT_LOCAL,
		.scratch_dir = xstrdup(w->dir),
		.deadline_ms = 120000};
	w->host.user[IDENTITY_READ] = xstrdup("look");
	w->host.user[IDENTITY_APPLY] = xstrdup("apply");
	w->fleet = (struct fleet){.hosts = &w->host, .host_count = 1};
	w->transports[TRANSPORT_LOCAL] =
		local_transport_new(&(struct local_config){.loop = w->loop});
	strs_add(&w->plan.hosts, "here");
	*state = w;
	return 0;
}

static int teardown(void **state)
{
	struct world *w = *state;
	char *rm = xasprintf("%s", w->dir);
	struct strs names = {0};
	struct err e = {0};

	if (dir_list(&names, rm, &e) == 0)
		for (size_t i = 0; i < names.n; i++) {
			char *path = at(w, names.v[i]);

			if (unlink(path))
				rmdir(path);
			free(path);
		}
	rmdir(rm);
	strs_finish(&names);
	free(rm);
	targets_free(w->targets, w->plan.step_count);
	proposal_finish(&w->plan);
	w->transports[TRANSPORT_LOCAL]->ops->free(w->transports[TRANSPORT_LOCAL]);
	host_finish(&w->host);
	loop_free(w->loop);
	free(w->why);
	free(w);
	return 0;
}

static void file_step(struct world *w, const char *name, const char *content)
{
	struct step *s = ARR_ADD(w->plan.steps, w->plan.step_count, w->plan.step_cap);

	*s = (struct step){.kind = STEP_FILE,
		.host = xstrdup("here"),
		.path = at(w, name),
		.content = xstrdup(content),
		.content_len = strlen(content),
		.owner = xstrdup("root"),
		.group = xstrdup("root"),
		.mode = 0640};
}

static void command_step(struct world *w, const char *program)
{
	struct step *s = ARR_ADD(w->plan.steps, w->plan.step_count, w->plan.step_cap);

	*s = (struct step){.kind = STEP_COMMAND, .host = xstrdup("here")};
	strs_add(&s->argv, program);
}

static int on_step(void *arg, const struct step_run *r)
{
	struct world *w = arg;

	if (strcmp(r->state, "running") != 0)
		return 0;
	if (++w->steps == w->meddle_at)
		w->meddle(w);
	return w->steps == w->fail_at ? -1 : 0;
}

static void on_end(void *arg, enum apply_end end, const char *why)
{
	struct world *w = arg;

	w->end = end;
	free(w->why);
	w->why = xstrdup(why);
	loop_stop(w->loop);
}

static struct apply_env env_of(struct world *w)
{
	return (struct apply_env){.loop = w->loop,
		.clock = clock_system(),
		.transports = w->transports,
		.fleet = &w->fleet,
		.plan = &w->plan,
		.targets = w->targets,
		.root = geteuid() == 0};
}

static struct apply *new_apply(struct world *w)
{
	return apply_new(&(struct apply_spec){.env = env_of(w), .on_step = on_step, .arg = w});
}

static void on_targets(void *arg, struct target *targets, const struct err *e)
{
	struct world *w = arg;

	targets_free(w->targets, w->plan.step_count);
	w->targets = targets;
	w->error = e ? *e : (struct err){0};
	loop_stop(w->loop);
}

static void bind_targets(struct world *w)
{
	struct apply_env env = env_of(w);

	targets_read_start(&env, on_targets, w);
	loop_run(w->loop);
}

static struct apply *started(struct world *w)
{
	struct apply *a = new_apply(w);

	apply_start(a, on_end);
	loop_run(w->loop);
	return a;
}

static struct apply *applied(struct world *w, enum apply_end expected)
{
	struct apply *a = started(w);

	assert_int_equal(w->end, expected);
	return a;
}

static void run_rollback(struct world *w, struct apply *a)
{
	apply_roll_back(a, on_end);
	loop_run(w->loop);
	assert_int_equal(w->end, APPLY_DONE);
}

static void replaces_and_cleans(void **state)
{
	struct world *w = *state;
	struct apply *a;
	struct stat st;
	char *path = at(w, "f");

	put(w, "f", "old\n");
	file_step(w, "f", "new\n");
	bind_targets(w);
	assert_int_equal(w->targets[0].kind, TARGET_FILE);
	assert_string_equal(w->targets[0].content, "old\n");
	a = applied(w, APPLY_DONE);
	assert_string_equal(get(w, "f"), "new\n");
	assert_string_equal(get(w, ".f.was"), "old\n");
	assert_int_equal(stat(path, &st), 0);
	assert_int_equal(st.st_mode & 07777, 0640);
	apply_clean(a, on_end);
	loop_run(w->loop);
	assert_int_equal(w->end, APPLY_DONE);
	assert_string_equal(get(w, ".f.was"), "(none)");
	assert_string_equal(get(w, "f"), "new\n");
	apply_free(a);
	free(path);
}

static void attributes_come_back(void **state)
{
	struct world *w = *state;
	struct apply *a;
	char *path = at(w, "f"), value[8] = "";

	put(w, "f", "old\n");
	chmod(path, 0640);
	if (setxattr(path, "user.note", "mine", 4, 0)) {
		free(path);
		print_message("skipped: this file system has no extended attributes\n");
		skip();
	}
	file_step(w, "f", "new\n");
	bind_targets(w);
	assert_non_null(strstr(w->targets[0].attrs, "attribute user.note "));
	a = applied(w, APPLY_DONE);
	assert_string_equal(get(w, "f"), "new\n");
	assert_int_equal(getxattr(path, "user.note", value, sizeof value), 4);
	assert_string_equal(value, "mine");
	run_rollback(w, a);
	assert_int_equal(getxattr(path, "user.note", value, sizeof value), 4);
	apply_free(a);
	free(path);
}

static void rollback_restores_the_old_content(void **state)
{
	struct world *w = *state;
	struct apply *a;

	put(w, "f", "old\n");
	file_step(w, "f", "new\n");
	bind_targets(w);
	a = applied(w, APPLY_DONE);
	run_rollback(w, a);
	assert_string_equal(get(w, "f"), "old\n");
	assert_string_equal(get(w, ".f.was"), "(none)");
	assert_string_equal(get(w, ".f.opsdeck"), "(none)");
	apply_free(a);
}

static void removal_step(struct world *w, const char *name)
{
	struct step *s = ARR_ADD(w->plan.steps, w->plan.step_count, w->plan.step_cap);

	*s = (struct step){
		.kind = STEP_FILE, .host = xstrdup("here"), .path = at(w, name), .remove = true};
}

static void a_removed_file_comes_back(void **state)
{
	struct world *w = *state;
	struct apply *a;

	put(w, "f", "old\n");
	removal_step(w, "f");
	bind_targets(w);
	a = applied(w, APPLY_DONE);
	assert_string_equal(get(w, "f"), "(none)");
	run_rollback(w, a);
	assert_string_equal(get(w, "f"), "old\n");
	assert_string_equal(get(w, ".f.was"), "(none)");
	apply_free(a);
}

/* Outside of the scratch directory, as one of the files of a managed folder. */
static void manage_folder(struct world *w)
{
	struct managed *m = ARR_ADD(w->host.managed, w->host.managed_count, w->host.managed_cap);

	free(w->host.scratch_dir);
	w->host.scratch_dir = NULL;
	m->path = at(w, "*");
	if (geteuid() != 0) {
		print_message("skipped: a managed folder needs root or sudo\n");
		skip();
	}
}

static void a_file_taken_from_a_folder_comes_back(void **state)
{
	struct world *w = *state;
	struct apply *a;
	struct stat st;
	char *path = at(w, "f");

	manage_folder(w);
	put(w, "f", "old\n");
	put(w, "g", "stays\n");
	assert_int_equal(chmod(path, 0604), 0);
	assert_int_equal(chown(path, 4711, 4712), 0);
	removal_step(w, "f");
	bind_targets(w);
	assert_string_equal(w->targets[0].content, "old\n");
	a = applied(w, APPLY_DONE);
	assert_string_equal(get(w, "f"), "(none)");
	assert_string_equal(get(w, "g"), "stays\n");
	run_rollback(w, a);
	assert_string_equal(get(w, "f"), "old\n");
	assert_int_equal(stat(path, &st), 0);
	assert_int_equal(st.st_mode & 07777, 0604);
	assert_int_equal(st.st_uid, 4711);
	assert_int_equal(st.st_gid, 4712);
	apply_free(a);
	free(path);
}

/* Somebody writes to the file in the last moment: his version comes back. */
static void another_file_taken_from_a_folder_is_outdated(void **state)
{
	struct world *w = *state;
	struct apply *a;

	manage_folder(w);
	put(w, "f", "old\n");
	removal_step(w, "f");
	bind_targets(w);
	put(w, "f", "somebody else's\n");
	a = applied(w, APPLY_OUTDATED);
	run_rollback(w, a);
	assert_string_equal(get(w, "f"), "somebody else's\n");
	apply_free(a);
}

/* The server was killed: only what it had stored before is left. */
static void a_taken_file_comes_back_after_a_crash(void **state)
{
	struct world *w = *state;
	struct apply *a;

	manage_folder(w);
	put(w, "f", "old\n");
	removal_step(w, "f");
	bind_targets(w);
	for (int done = 0; done < 2; done++) {
		if (done)
			apply_free(applied(w, APPLY_DONE));
		a = new_apply(w);
		apply_resolve(a, true, on_end);
		loop_run(w->loop);
		assert_int_equal(w->end, APPLY_DONE);
		assert_string_equal(get(w, "f"), "old\n");
		apply_free(a);
	}
}

static void rollback_removes_a_new_file(void **state)
{
	struct world *w = *state;
	struct apply *a;

	file_step(w, "f", "new\n");
	bind_targets(w);
	assert_int_equal(w->targets[0].kind, TARGET_ABSENT);
	a = applied(w, APPLY_DONE);
	assert_string_equal(get(w, "f"), "new\n");
	run_rollback(w, a);
	assert_string_equal(get(w, "f"), "(none)");
	apply_free(a);
}

/* The file changes after the last check, just before it is replaced. */
static void change_after_reading_is_outdated(void **state)
{
	struct world *w = *state;
	struct apply *a;

	put(w, "f", "old\n");
	file_step(w, "f", "new\n");
	bind_targets(w);
	put(w, "f", "somebody else's\n");
	a = applied(w, APPLY_OUTDATED);
	run_rollback(w, a);
	assert_string_equal(get(w, "f"), "somebody else's\n");
	assert_string_equal(get(w, ".f.was"), "(none)");
	assert_string_equal(get(w, ".f.opsdeck"), "(none)");
	apply_free(a);
}

/* ---- somebody changes what opsdeck writes ---- */

static void change_upload(struct world *w)
{
	put(w, ".f.opsdeck", "evil\n");
}

static void change_content(struct world *w)
{
	put(w, "f", "evil\n");
}

static void change_mode(struct world *w)
{
	char *path = at(w, "f");

	assert_int_equal(chmod(path, 0666), 0);
	free(path);
}

static void another_file_than_the_approved_one_is_not_left(void **state)
{
	static const struct {
		int at;
		void (*meddle)(struct world *w);
		const char *why;
	} cases[] = {
		{2, change_upload, "the upload differs from the approved content"},
		{6, change_content, "has other content than the plan"},
		{6, change_mode, "has mode 0666, not 0640"},
	};
	struct world *w = *state;

	put(w, "f", "old\n");
	file_step(w, "f", "new\n");
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct apply *a;

		bind_targets(w);
		w->steps = 0;
		w->meddle_at = cases[i].at;
		w->meddle = cases[i].meddle;
		a = applied(w, APPLY_FAILED);
		if (!strstr(w->why, cases[i].why))
			fail_msg("no \"%s\" in \"%s\"", cases[i].why, w->why);
		w->meddle_at = 0;
		run_rollback(w, a);
		assert_string_equal(get(w, "f"), "old\n");
		apply_free(a);
	}
}

static void swap_folder(struct world *w)
{
	char *folder = at(w, "d"), *was = at(w, "was");

	assert_int_equal(rename(folder, was), 0);
	assert_int_equal(symlink("elsewhere", folder), 0);
	free(folder);
	free(was);
}

static void a_folder_that_became_a_link_is_not_written(void **state)
{
	struct world *w = *state;
	char *folder = at(w, "d"), *elsewhere = at(w, "elsewhere");

	assert_int_equal(mkdir(folder, 0755), 0);
	assert_int_equal(mkdir(elsewhere, 0755), 0);
	file_step(w, "d/f", "new\n");
	bind_targets(w);
	w->meddle_at = 1;
	w->meddle = swap_folder;
	apply_free(applied(w, APPLY_FAILED));
	assert_int_equal(rmdir(elsewhere), 0); /* it is still empty */
	free(folder);
	free(elsewhere);
}

static void a_failure_rolls_back_earlier_steps(void **state)
{
	struct world *w = *state;
	struct apply *a;

	if (geteuid() != 0) {
		print_message("skipped: a command step needs root or sudo\n");
		skip();
	}
	put(w, "f", "old\n");
	file_step(w, "f", "new\n");
	command_step(w, "/bin/false");
	file_step(w, "g", "never\n");
	bind_targets(w);
	a = applied(w, APPLY_FAILED);
	assert_string_equal(get(w, "f"), "new\n");
	assert_string_equal(get(w, "g"), "(none)");
	run_rollback(w, a);
	assert_string_equal(get(w, "f"), "old\n");
	apply_free(a);
}

static void a_warning_of_sudo_does_not_hide_the_reason(void **state)
{
	struct world *w = *state;
	char *program = at(w, "fail");

	if (geteuid() != 0) {
		print_message("skipped: a command step needs root or sudo\n");
		skip();
	}
	put(w, "fail",
		"#!/bin/sh\necho 'sudo: unable to resolve host x' >&2\necho 'no room' >&2\nexit "
		"1\n");
	assert_int_equal(chmod(program, 0755), 0);
	command_step(w, program);
	bind_targets(w);
	apply_free(applied(w, APPLY_FAILED));
	assert_non_null(strstr(w->why, "no room"));
	free(program);
}

static void a_command_that_cannot_be_stored_is_not_sent(void **state)
{
	struct world *w = *state;
	struct apply *a;

	put(w, "f", "old\n");
	file_step(w, "f", "new\n");
	bind_targets(w);
	w->fail_at = 1;
	a = applied(w, APPLY_FAILED);
	assert_string_equal(get(w, "f"), "old\n");
	assert_string_equal(get(w, ".f.opsdeck"), "(none)");
	apply_free(a);
}

/* ---- broken connections ---- */

struct broken {
	struct transport t;
	struct transport *real;
	struct loop *loop;
	int cut_at, calls; /* the connection breaks at this call */
	bool started;
	bool complains; /* the command runs at `cut_at`, but exits with 1 */
	transport_done_fn *fn;
	void *arg;
};

static void break_now(void *arg)
{
	struct broken *b = arg;
	struct transport_result r = {.started = b->started};

	err_set(&r.error, ERR_UNREACHABLE, "the connection ended");
	b->fn(b->arg, &r);
}

static void complain(void *arg, struct transport_result *r)
{
	struct broken *b = arg;

	r->exit_status = 1;
	b->fn(b->arg, r);
}

static struct transport_run *broken_start(
	struct transport *t, const struct transport_spec *spec, transport_done_fn *fn, void *arg)
{
	struct broken *b = (struct broken *)t;

	if (++b->calls != b->cut_at)
		return b->real->ops->start(b->real, spec, fn, arg);
	b->fn = fn;
	b->arg = arg;
	if (b->complains)
		return b->real->ops->start(b->real, spec, complain, b);
	loop_timer_add(b->loop, 0, break_now, b);
	return NULL;
}

static void broken_cancel(struct transport_run *run)
{
	(void)run;
}

static const struct transport_ops broken_ops = {.start = broken_start, .cancel = broken_cancel};

/* So does tar when the file is touched while it is read: it is removed all the same. */
static void a_file_taken_with_a_complaint_comes_back(void **state)
{
	struct world *w = *state;
	struct broken b = {.t = {.ops = &broken_ops},
		.real = w->transports[TRANSPORT_LOCAL],
		.loop = w->loop,
		.cut_at = 1,
		.complains = true};
	struct apply *a;

	manage_folder(w);
	put(w, "f", "old\n");
	removal_step(w, "f");
	bind_targets(w);
	put(w, "f", "newer\n");
	w->transports[TRANSPORT_LOCAL] = &b.t;
	a = applied(w, APPLY_FAILED);
	w->transports[TRANSPORT_LOCAL] = b.real;
	assert_string_equal(get(w, "f"), "(none)");
	run_rollback(w, a);
	assert_string_equal(get(w, "f"), "newer\n");
	apply_free(a);
}

static void cut(void **state, int at_call, bool started, enum apply_end expected)
{
	struct world *w = *state;
	struct broken b = {.t = {.ops = &broken_ops},
		.real = w->transports[TRANSPORT_LOCAL],
		.loop = w->loop,
		.cut_at = at_call,
		.started = started};
	struct apply *a;

	put(w, "f", "old\n");
	file_step(w, "f", "new\n");
	bind_targets(w);
	w->transports[TRANSPORT_LOCAL] = &b.t;
	a = applied(w, expected);
	apply_free(a);
	w->transports[TRANSPORT_LOCAL] = b.real;
}

static void cut_before_it_began_is_a_failure(void **state)
{
	cut(state, 1, false, APPLY_FAILED);
}

static void cut_in_the_first_command_is_interrupted(void **state)
{
	cut(state, 1, true, APPLY_INTERRUPTED);
}

static void cut_while_only_reading_after_a_change_is_interrupted(void **state)
{
	cut(state, 2, true, APPLY_INTERRUPTED);
}

static void cut_before_a_later_command_is_interrupted(void **state)
{
	cut(state, 4, false, APPLY_INTERRUPTED);
}

/* ---- resolve: it is unknown which commands ran ---- */

static void resolve(struct world *w, bool rollback)
{
	struct apply *a = new_apply(w);

	apply_resolve(a, rollback, on_end);
	loop_run(w->loop);
	assert_int_equal(w->end, APPLY_DONE);
	assert_string_equal(get(w, ".f.was"), "(none)");
	assert_string_equal(get(w, ".f.opsdeck"), "(none)");
	apply_free(a);
}

/* Stop a file step before each of its commands in turn, then roll it back. */
static void resolve_rolls_back_any_part_of_a_step(void **state)
{
	struct world *w = *state;

	file_step(w, "f", "new\n");
	for (int existed = 0; existed < 2; existed++)
		for (int n = 1; n <= 6; n++) {
			struct apply *a;

			if (existed)
				put(w, "f", "old\n");
			bind_targets(w);
			w->steps = 0;
			w->fail_at = n;
			a = started(w);
			apply_free(a);
			w->fail_at = 0;
			resolve(w, true);
			assert_string_equal(get(w, "f"), existed ? "old\n" : "(none)");
		}
}

static void resolve_without_rollback_keeps_the_new_file(void **state)
{
	struct world *w = *state;
	struct apply *a;

	put(w, "f", "old\n");
	file_step(w, "f", "new\n");
	bind_targets(w);
	a = applied(w, APPLY_DONE);
	apply_free(a);
	resolve(w, false);
	assert_string_equal(get(w, "f"), "new\n");
}

/* Somebody else created a file there in the meantime. */
static void resolve_leaves_another_file(void **state)
{
	struct world *w = *state;

	file_step(w, "f", "new\n");
	bind_targets(w);
	put(w, "f", "theirs\n");
	resolve(w, true);
	assert_string_equal(get(w, "f"), "theirs\n");
}

/* ---- reading targets ---- */

static void a_link_is_not_a_plain_file(void **state)
{
	struct world *w = *state;
	char *link = at(w, "f");

	assert_int_equal(symlink("/etc/passwd", link), 0);
	file_step(w, "f", "new\n");
	bind_targets(w);
	assert_non_null(w->targets);
	assert_int_equal(w->targets[0].kind, TARGET_OTHER);
	free(link);
}

static void a_linked_folder_is_refused(void **state)
{
	struct world *w = *state;
	char *link = at(w, "d");

	assert_int_equal(symlink("/tmp", link), 0);
	file_step(w, "d/f", "new\n");
	bind_targets(w);
	assert_null(w->targets);
	assert_int_equal(w->error.code, ERR_CONFLICT);
	assert_non_null(strstr(w->error.msg, "reached through a link"));
	free(link);
}

static void a_secret_is_read_but_not_kept(void **state)
{
	struct world *w = *state;

	put(w, "f", "password\n");
	file_step(w, "f", "other\n");
	w->plan.steps[0].secret = true;
	bind_targets(w);
	assert_int_equal(w->targets[0].kind, TARGET_FILE);
	assert_null(w->targets[0].content);
	assert_int_equal(strlen(w->targets[0].hash), 64);
}

static void a_reader_needs_the_file_and_its_folders(void **state)
{
	struct world *w = *state;
	const long nobody = 65534;

	if (geteuid() == nobody)
		skip();
	put(w, "f", "text\n");
	file_step(w, "f", "new\n");
	assert_int_equal(chmod(w->dir, 0755), 0);
	bind_targets(w);
	assert_true(target_readable_by(w->targets, nobody));
	w->targets[0].mode = 0640;
	assert_false(target_readable_by(w->targets, nobody));
	w->targets[0].uid = nobody;
	assert_true(target_readable_by(w->targets, nobody));
	assert_int_equal(chmod(w->dir, 0700), 0);
	assert_false(target_readable_by(w->targets, nobody));
}

static void every_difference_is_found(void **state)
{
	struct target a = {.kind = TARGET_FILE,
		.path = (char *)"/f",
		.hash = "aa",
		.mode = 0644,
		.uid = 1,
		.gid = 2};
	struct target b[7];
	char *why = NULL;

	(void)state;
	for (size_t i = 0; i < 7; i++)
		b[i] = a;
	snprintf(b[1].hash, sizeof b[1].hash, "bb");
	b[2].mode = 0600;
	b[3].uid = 0;
	b[4].gid = 0;
	b[5].kind = TARGET_ABSENT;
	b[6].attrs = (char *)"ACL user::rw-";
	assert_true(target_same(&a, &b[0], &why));
	assert_null(why);
	for (size_t i = 1; i < 7; i++) {
		assert_false(target_same(&a, &b[i], &why));
		assert_non_null(why);
		free(why);
		why = NULL;
	}
}

static void only_a_change_of_the_file_itself_spoils_a_read(void **state)
{
	static const struct {
		const char *said;
		int rc;
	} cases[] = {
		{"tar: etc: file changed as we read it\n", 0},
		{"tar: .: file changed as we read it\n", 0},
		{"tar: ./other: File removed before we read it\n", 0},
		{"tar: etc/motd: file changed as we read it\n", -1},
		{"tar: ./motd: file changed as we read it\n", -1},
		{"sudo: unable to resolve host here\n", -1},
		{"", -1},
	};
	static const char archive[1024];
	struct world *w = *state;

	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct target t;

		assert_int_equal(
			target_parse(&t, NULL, &(struct redact){0}, &w->host, "/etc/motd", false, 1,
				archive, sizeof archive, cases[i].said, &w->error),
			cases[i].rc);
		target_release(&t);
	}
}

#define T(f) cmocka_unit_test_setup_teardown(f, setup, teardown)

int main(void)
{
	const struct CMUnitTest tests[] = {
		T(replaces_and_cleans),
		T(attributes_come_back),
		T(rollback_restores_the_old_content),
		T(rollback_removes_a_new_file),
		T(a_removed_file_comes_back),
		T(a_file_taken_from_a_folder_comes_back),
		T(another_file_taken_from_a_folder_is_outdated),
		T(a_taken_file_comes_back_after_a_crash),
		T(change_after_reading_is_outdated),
		T(another_file_than_the_approved_one_is_not_left),
		T(a_folder_that_became_a_link_is_not_written),
		T(a_failure_rolls_back_earlier_steps),
		T(a_warning_of_sudo_does_not_hide_the_reason),
		T(a_command_that_cannot_be_stored_is_not_sent),
		T(a_file_taken_with_a_complaint_comes_back),
		T(cut_before_it_began_is_a_failure),
		T(cut_in_the_first_command_is_interrupted),
		T(cut_while_only_reading_after_a_change_is_interrupted),
		T(cut_before_a_later_command_is_interrupted),
		T(resolve_rolls_back_any_part_of_a_step),
		T(resolve_without_rollback_keeps_the_new_file),
		T(resolve_leaves_another_file),
		T(a_link_is_not_a_plain_file),
		T(a_linked_folder_is_refused),
		T(a_secret_is_read_but_not_kept),
		T(a_reader_needs_the_file_and_its_folders),
		T(every_difference_is_found),
		T(only_a_change_of_the_file_itself_spoils_a_read),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
