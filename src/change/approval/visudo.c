#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/event/child.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/mem.h"
#include "change/approval/review.h"
#include "codec/tar.h"
#include "estate/sudo/allows.h"
#include "estate/sudo/sudoers.h"
#include "estate/sudo/wrapper.h"
#include "port/transport.h"

#define ARCHIVE_MAX ((size_t)4 << 20)
#define VISUDO "/usr/sbin/visudo"

struct visudo_trial {
	struct apply_env env;
	sudoers_tried_fn *fn;
	void *arg;
	struct strs warnings;
	size_t next; /* index into the plan's hosts */

	/* The host that is checked, with the sudoers files that the change would leave there. */
	const char *host;
	struct strs names; /* below /etc: "sudoers", "sudoers.d/luna" */
	struct strs texts;
	char *folder;	   /* a copy of them, for visudo */
	bool main_changed; /* the plan changes /etc/sudoers itself */
};

/* `host` NULL: any host. */
static bool is_sudoers_step(const struct step *s, const char *host)
{
	return s->kind == STEP_FILE && (!host || str_eq(s->host, host)) &&
	       (str_eq(s->path, "/etc/sudoers") || str_starts(s->path, "/etc/sudoers.d/"));
}

static bool has_sudoers_step(const struct proposal *p, const char *host)
{
	for (size_t i = 0; i < p->step_count; i++)
		if (is_sudoers_step(&p->steps[i], host))
			return true;
	return false;
}

static void put_file(struct visudo_trial *t, const char *name, const char *text, size_t n)
{
	for (size_t i = 0; i < t->names.n; i++)
		if (str_eq(t->names.v[i], name)) {
			free(t->texts.v[i]);
			t->texts.v[i] = xstrndup(text, n);
			return;
		}
	strs_add(&t->names, name);
	strs_addn(&t->texts, text, n);
}

static int read_archive(struct visudo_trial *t, const char *archive, size_t n, struct err *e)
{
	struct tar tar;
	struct tar_entry entry;
	int rc;

	tar_init(&tar, archive, n);
	while ((rc = tar_next(&tar, &entry, e)) > 0)
		if (entry.type == TAR_FILE && path_is_clean_relative(entry.path))
			put_file(t, entry.path, entry.data, entry.size);
	tar_finish(&tar);
	return rc;
}

/* sudo applies the last rule that matches, so a drop-in that is read after opsdeck's own could
 * revoke the rights of its logins. */
static int check_own_is_last(const struct visudo_trial *t, struct err *e)
{
	const char *own = path_base(SUDOERS_FILE);

	for (size_t i = 0; i < t->names.n; i++) {
		const char *name = t->names.v[i];

		if (!str_starts(name, "sudoers.d/"))
			continue;
		name += strlen("sudoers.d/");
		if (!strpbrk(name, ".~") && strcmp(name, own) > 0)
			return err_set(e, ERR_REFUSED,
				"%s: /etc/sudoers.d/%s is read after %s and could revoke the "
				"rights of opsdeck's logins: give it a name that sorts before",
				t->host, name, own);
	}
	return 0;
}

/* Rules behind the @includedir of /etc/sudoers could do the same. */
static int check_main_file(const struct visudo_trial *t, struct err *e)
{
	for (size_t i = 0; t->main_changed && i < t->names.n; i++)
		if (str_eq(t->names.v[i], "sudoers") && !sudoers_drop_ins_last(t->texts.v[i]))
			return err_set(e, ERR_REFUSED,
				"%s: /etc/sudoers must end with `@includedir /etc/sudoers.d`: "
				"rules after it could revoke the rights of opsdeck's logins",
				t->host);
	return 0;
}

static void drop_file(struct visudo_trial *t, const char *name)
{
	for (size_t i = 0; i < t->names.n; i++) {
		if (!str_eq(t->names.v[i], name))
			continue;
		free(t->names.v[i]);
		free(t->texts.v[i]);
		t->names.v[i] = t->names.v[--t->names.n];
		t->texts.v[i] = t->texts.v[--t->texts.n];
		t->names.v[t->names.n] = t->texts.v[t->texts.n] = NULL;
		return;
	}
}

/* Replace the host's files by the plan's. */
static int put_plan_files(struct visudo_trial *t, struct err *e)
{
	for (size_t i = 0; i < t->env.plan->step_count; i++) {
		const struct step *s = &t->env.plan->steps[i];
		const char *name;

		if (!is_sudoers_step(s, t->host))
			continue;
		if (str_eq(s->path, SUDOERS_FILE))
			return err_set(e, ERR_REFUSED,
				"%s: a change of " SUDOERS_FILE
				" could take away the right to roll it back: use `opsdeck host "
				"enrol`",
				t->host);
		name = s->path + strlen("/etc/");
		if (s->remove) {
			drop_file(t, name);
			continue;
		}
		if (str_starts(name, "sudoers.d/") && strpbrk(name + strlen("sudoers.d/"), ".~/"))
			return err_set(e, ERR_INPUT,
				"%s: sudo ignores drop-ins with `.` or `~` in their name", s->path);
		if (s->content && memchr(s->content, '\0', s->content_len))
			return err_set(e, ERR_INPUT, "%s: a sudoers file cannot contain a NUL byte",
				s->path);
		put_file(t, name, s->content ? s->content : "", s->content_len);
		t->main_changed = t->main_changed || str_eq(name, "sudoers");
	}
	return 0;
}

/* Make include lines point to the copy in `folder`. */
static char *redirect_includes(const char *text, const char *folder)
{
	static const char from[] = "/etc/sudoers.d";
	struct buf out = {0};
	const char *at;

	while ((at = strstr(text, from))) {
		const char *line = at;
		bool include;

		while (line > text && line[-1] != '\n')
			line--;
		include = *line == '@' || str_starts(line, "#include");
		buf_add(&out, text, (size_t)(at - text));
		buf_addf(&out, "%s%s", include ? folder : "", include ? "/sudoers.d" : from);
		text = at + strlen(from);
	}
	buf_adds(&out, text);
	return buf_take(&out);
}

static int write_copy(const struct visudo_trial *t, struct err *e)
{
	char *sub = path_join(t->folder, "sudoers.d");
	int rc = dir_make(sub, 0700, e);

	free(sub);
	for (size_t i = 0; rc == 0 && i < t->names.n; i++) {
		char *path = path_join(t->folder, t->names.v[i]);
		char *text = redirect_includes(t->texts.v[i], t->folder);

		rc = file_write(path, text, strlen(text), 0440, e);
		free(text);
		free(path);
	}
	return rc;
}

static void remove_copy(struct visudo_trial *t)
{
	char *sub = path_join(t->folder, "sudoers.d");

	for (size_t i = 0; i < t->names.n; i++) {
		char *path = path_join(t->folder, t->names.v[i]);

		unlink(path);
		free(path);
	}
	rmdir(sub);
	rmdir(t->folder);
	free(sub);
	free(t->folder);
	t->folder = NULL;
}

static void try_next_host(void *arg);

static void end_trial(struct visudo_trial *t, const struct err *e)
{
	t->fn(t->arg, &t->warnings, e);
	strs_finish(&t->warnings);
	free(t);
}

/* Go on with the next host, unless this one failed. */
static void end_host(struct visudo_trial *t, struct err *e)
{
	strs_finish(&t->names);
	strs_finish(&t->texts);
	t->main_changed = false;
	if (e->code) {
		if (!str_starts(e->msg, t->host))
			err_prefix(e, "%s", t->host);
		redact_err(&redact_keyless, e); /* it may quote a line of the host */
		end_trial(t, e);
		return;
	}
	t->next++;
	loop_timer_add(t->env.loop, 0, try_next_host, t);
}

static void on_visudo(void *arg, struct child_result *r)
{
	struct visudo_trial *t = arg;
	const char *said = r->err.len ? buf_str(&r->err) : buf_str(&r->out);
	size_t skip = str_starts(said, t->folder) ? strlen(t->folder) : 0;
	struct err e = {0};

	if (r->timed_out)
		err_set(&e, ERR_TIMEOUT, "visudo timed out");
	else if (r->exit_status != 0)
		err_set(&e, ERR_REFUSED, "the resulting sudoers does not parse: /etc%.*s",
			(int)strcspn(said + skip, "\n"), said + skip);
	remove_copy(t);
	end_host(t, &e);
}

static int start_visudo(struct visudo_trial *t, struct err *e)
{
	char *main_file = path_join(t->folder, "sudoers");
	const char *argv[] = {VISUDO, "-cf", main_file, NULL};
	struct child *child;
	int rc = child_start(&child, t->env.loop,
		&(struct child_spec){
			.argv = argv, .out_max = 65536, .err_max = 65536, .deadline_ms = 30000},
		on_visudo, t, e);

	free(main_file);
	return rc;
}

/* Return 1 if visudo was started: on_visudo continues then. */
static int check_files(struct visudo_trial *t, struct err *e)
{
	char folder[] = "/tmp/opsdeck-sudoers-XXXXXX";

	if (put_plan_files(t, e) || check_own_is_last(t, e) || check_main_file(t, e))
		return -1;
	if (access(VISUDO, X_OK) != 0) {
		strs_addf(&t->warnings,
			"%s is not installed on this machine: the resulting sudoers was not "
			"checked as a whole",
			VISUDO);
		return 0;
	}
	if (!mkdtemp(folder))
		return err_set(e, ERR_FAIL, "cannot create a folder for visudo in /tmp");
	t->folder = xstrdup(folder);
	if (write_copy(t, e) == 0 && start_visudo(t, e) == 0)
		return 1;
	remove_copy(t);
	return -1;
}

static void on_archive(void *arg, struct transport_result *r)
{
	struct visudo_trial *t = arg;
	struct err e = {0};

	if (!r->ended)
		e = r->error;
	else if (r->exit_status != 0)
		err_set(&e, ERR_REFUSED, "cannot read all of /etc/sudoers.d: %.*s",
			(int)strcspn(buf_str(&r->err), "\n"), buf_str(&r->err));
	if (!e.code && read_archive(t, buf_str(&r->out), r->out.len, &e) == 0 &&
		check_files(t, &e) == 1)
		return;
	end_host(t, &e);
}

static void try_next_host(void *arg)
{
	struct visudo_trial *t = arg;
	const struct strs *hosts = &t->env.plan->hosts;
	const struct host *h;
	struct transport *transport;
	struct buf script = {0};
	struct strs argv = {0};

	while (t->next < hosts->n && !has_sudoers_step(t->env.plan, hosts->v[t->next]))
		t->next++;
	if (t->next >= hosts->n) {
		end_trial(t, NULL);
		return;
	}
	t->host = hosts->v[t->next];
	h = fleet_host(t->env.fleet, t->host);
	transport = t->env.transports[h->transport];
	/* The same command as the sudoers check's, so that the same sudoers line allows it. */
	strs_split(&argv, "/usr/bin/tar --numeric-owner -cf - -C /etc sudoers sudoers.d", ' ');
	buf_adds(&script, "export LC_ALL=C TZ=UTC; ");
	if (target_needs_sudo(h, IDENTITY_READ, NULL, t->env.root))
		sudo_wrapper_command(&script, h, IDENTITY_READ, &argv, 0);
	else
		shell_quote_argv(&script, &argv);
	strs_finish(&argv);
	transport->ops->start(transport,
		&(struct transport_spec){.host = h,
			.identity = IDENTITY_READ,
			.script = buf_str(&script),
			.out_max = ARCHIVE_MAX,
			.err_max = 65536,
			.deadline_ms = h->deadline_ms > 0 ? h->deadline_ms : 30000},
		on_archive, t);
	buf_finish(&script);
}

bool sudoers_try_start(const struct apply_env *env, sudoers_tried_fn *fn, void *arg)
{
	struct visudo_trial *t;

	if (!has_sudoers_step(env->plan, NULL))
		return false;
	t = xcalloc(1, sizeof *t);
	*t = (struct visudo_trial){.env = *env, .fn = fn, .arg = arg};
	loop_timer_add(env->loop, 0, try_next_host, t);
	return true;
}
