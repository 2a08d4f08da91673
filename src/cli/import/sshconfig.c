#include "config.h"

#include "cli/import/sshconfig.h"

#include <glob.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/event/child.h"
#include "cli/console/out.h"
#include "cli/console/tool.h"

#define DEPTH_MAX 16  /* ssh's limit on nested Includes */
#define FILES_MAX 500 /* maximum number of included files; stops runaway recursion */

struct config_reading {
	struct strs *names, *places;
	size_t files;
	ssh_include_fn *include;
	void *arg;
	struct err *e;
};

struct config_line {
	const char *file;
	int number, depth;
};

static int add_names(
	struct config_reading *r, const struct config_line *l, const struct strs *words)
{
	for (size_t i = 0; i < words->n; i++) {
		const char *name = words->v[i];

		if (!*name || strpbrk(name, "*?!") || strs_has(r->names, name))
			continue;
		if (r->names->n >= IMPORT_HOSTS_MAX)
			return err_set(r->e, ERR_LIMIT, "%s:%d: cannot import more than %d hosts",
				l->file, l->number, IMPORT_HOSTS_MAX);
		strs_add(r->names, name);
		strs_addf(r->places, "%s:%d", l->file, l->number);
	}
	return 0;
}

static int read_text(struct config_reading *r, const char *text, const char *file, int depth);

static int include(
	struct config_reading *r, const struct config_line *l, const struct strs *patterns)
{
	if (l->depth >= DEPTH_MAX)
		return err_set(r->e, ERR_INPUT,
			"%s:%d: Include is nested deeper than %d: is it a loop?", l->file,
			l->number, DEPTH_MAX);
	for (size_t i = 0; r->include && i < patterns->n; i++) {
		CLEANUP(strs_finish) struct strs names = {0}, texts = {0};

		if (r->include(r->arg, patterns->v[i], &names, &texts, r->e))
			return -1;
		for (size_t k = 0; k < texts.n; k++) {
			if (++r->files > FILES_MAX)
				return err_set(r->e, ERR_LIMIT,
					"%s:%d: more than %d files are included", l->file,
					l->number, FILES_MAX);
			if (read_text(r, texts.v[k], names.v[k], l->depth + 1))
				return -1;
		}
	}
	return 0;
}

static int read_line(struct config_reading *r, const struct config_line *l, const char *s)
{
	CLEANUP(strs_finish) struct strs words = {0};
	CLEANUP_FREE char *keyword = ssh_config_split(&words, s);
	int rc = 0;

	if (str_eq(keyword, "host"))
		rc = add_names(r, l, &words);
	else if (str_eq(keyword, "include"))
		rc = include(r, l, &words);
	return rc;
}

static int read_text(struct config_reading *r, const char *text, const char *file, int depth)
{
	struct config_line l = {.file = file, .depth = depth};

	while (*text) {
		size_t n = strcspn(text, "\n");
		CLEANUP_FREE char *s = xstrndup(text, n);

		l.number++;
		if (read_line(r, &l, s))
			return -1;
		text += n + (text[n] == '\n');
	}
	return 0;
}

int ssh_config_names(struct strs *names, struct strs *places, const char *text, const char *file,
	ssh_include_fn *include_fn, void *arg, struct err *e)
{
	struct config_reading r = {
		.names = names, .places = places, .include = include_fn, .arg = arg, .e = e};

	return read_text(&r, text, file, 0);
}

/* ---- the output of ssh -G ---- */

void ssh_config_take(struct import_hosts *out, const char *name, const char *place,
	const char *answer, const char *user)
{
	CLEANUP_FREE char *address = ssh_config_value(answer, "hostname"),
			  *port = ssh_config_value(answer, "port");

	if (str_eq(user, "git"))
		strs_addf(&out->left_out,
			"%s: %s: the login git is for repositories and runs no commands", place,
			name);
	else
		import_host_add(out, &(struct import_entry){.place = place,
					     .name = name,
					     .address = address,
					     .port = port,
					     .user = user});
}

#define FILE_MAX ((size_t)4 << 20)
#define INCLUDED_MAX ((size_t)8 << 20) /* maximum total bytes of included files */
#define ANSWER_MAX ((size_t)1 << 20)
#define DEADLINE_MS 10000
#define FAILURES_MAX 10 /* after this many consecutive failures, assume that ssh is broken */

static int read_file(struct buf *out, const char *path, struct err *e)
{
	*out = (struct buf){.max = FILE_MAX};
	if (file_is_dir(path))
		return err_set(e, ERR_INPUT, "%s is a directory", path);
	if (file_read(out, path, FILE_MAX, e))
		return -1;
	if (text_bom(out->data, out->len))
		return err_set(e, ERR_INPUT,
			"%s begins with a byte order mark, which ssh does not understand: save it "
			"without one",
			path);
	if (out->len && memchr(out->data, '\0', out->len))
		return err_set(e, ERR_INPUT, "%s is not a text file in UTF-8", path);
	return 0;
}

/* Read included files as ssh does: relative names start in ~/.ssh, and a pattern may match nothing.
 */
static int read_included_files(
	void *arg, const char *pattern, struct strs *names, struct strs *texts, struct err *e)
{
	size_t *bytes = arg;
	CLEANUP_FREE char *full = *pattern == '/' || *pattern == '~' ? xstrdup(pattern)
								     : path_join("~/.ssh", pattern);
	CLEANUP(globfree) glob_t found = {0};

	if (glob(full, GLOB_TILDE, NULL, &found) && strpbrk(pattern, "%$"))
		out_note("left out: Include %s: opsdeck does not expand %% and $", pattern);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		CLEANUP(buf_finish) struct buf text = {0};

		if (file_is_dir(found.gl_pathv[i]))
			continue;
		if (read_file(&text, found.gl_pathv[i], e))
			return -1;
		*bytes += text.len;
		if (*bytes > INCLUDED_MAX)
			return err_set(e, ERR_LIMIT, "%s: the included files are larger than 8 MiB",
				found.gl_pathv[i]);
		strs_add(names, found.gl_pathv[i]);
		strs_take(texts, buf_take(&text));
	}
	return 0;
}

int import_ssh_names(struct strs *names, struct strs *places, const char *file, struct err *e)
{
	const struct passwd *me = getpwuid(getuid()); /* like ssh, ignore $HOME */
	CLEANUP(buf_finish) struct buf text = {0};
	size_t bytes = 0;
	CLEANUP_FREE char *path = NULL;

	if (!me)
		return err_set(e, ERR_MISSING,
			"uid %ld has no entry in the passwd database: ssh needs one",
			(long)getuid());
	path = file ? xstrdup(file) : path_join(me->pw_dir, ".ssh/config");
	if (read_file(&text, path, e))
		return -1;
	return ssh_config_names(
		names, places, buf_str(&text), path, read_included_files, &bytes, e);
}

/* ---- running ssh -G ---- */

struct config_run {
	char *ssh;
	const char *file;     /* the ssh_config for -F; NULL = ssh's default */
	struct strs names;    /* all names on Host lines */
	struct strs places;   /* file and line of each name */
	struct strs asked;    /* names valid in fleet.yml; only these are passed to ssh */
	char **answers;	      /* `ssh -G` output for each queried host; NULL where ssh failed */
	struct strs failures; /* "NAME: error" for each failed `ssh -G` */
	size_t failures_in_a_row;
};

static void config_run_finish(struct config_run *a)
{
	for (size_t i = 0; a->answers && i < a->asked.n; i++)
		free(a->answers[i]);
	free(a->answers);
	free(a->ssh);
	strs_finish(&a->names);
	strs_finish(&a->places);
	strs_finish(&a->asked);
	strs_finish(&a->failures);
}

static int on_answer(void *arg, size_t i, struct child_result *r, struct err *e)
{
	struct config_run *a = arg;
	const char *error = buf_str(&r->err);

	if (!r->exit_status && !r->timed_out && !r->flooded) {
		a->answers[i] = buf_take(&r->out);
		a->failures_in_a_row = 0;
		return 0;
	}
	if (r->timed_out)
		error = "ssh -G gave no answer within 10 seconds: does a `Match exec` hang?";
	else if (r->flooded)
		error = "ssh -G printed more than 1 MiB";
	else if (!*error)
		error = "ssh -G failed without a message";
	strs_addf(&a->failures, "%s: %.*s", a->asked.v[i], (int)strcspn(error, "\r\n"), error);
	if (++a->failures_in_a_row < FAILURES_MAX && a->failures.n < a->asked.n)
		return 0;
	return err_set(e, ERR_INPUT, "%s", a->failures.v[a->failures.n - a->failures_in_a_row]);
}

static int query_ssh(struct config_run *a, struct err *e)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	const struct tool_spec spec = {.argv = &argv,
		.items = &a->asked,
		.out_max = ANSWER_MAX,
		.deadline_ms = DEADLINE_MS};

	strs_add(&argv, a->ssh);
	strs_add(&argv, "-TG");
	strs_add(&argv, "-oIgnoreUnknown=*"); /* otherwise UseKeychain from macOS is an error */
	if (a->file)
		strs_addf(&argv, "-F%s", a->file);
	strs_add(&argv, "--");
	return tool_run(&spec, on_answer, a, e);
}

/* Return the address, port and proxy from the output of `ssh -G`. Caller frees. */
static char *destination(const char *answer)
{
	static const char *const keys[] = {"hostname", "port", "proxyjump", "proxycommand"};
	struct buf all = {0};

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		CLEANUP_FREE char *value = ssh_config_value(answer, keys[i]);

		buf_addf(&all, "%s\n", value ? value : "");
	}
	return buf_take(&all);
}

/* Import the hosts. If several names resolve to the same machine, keep only the first. */
static void import_answers(struct import_hosts *out, const struct config_run *a)
{
	CLEANUP(strmap_finish) struct strmap seen = {0};

	for (size_t i = 0, at = 0; i < a->names.n; i++) {
		const char *name = a->names.v[i];
		bool asked = at < a->asked.n && str_eq(a->asked.v[at], name);
		const char *answer = asked ? a->answers[at++] : "";
		CLEANUP_FREE char *user = answer ? ssh_config_value(answer, "user") : NULL;
		CLEANUP_FREE char *to = asked && answer ? destination(answer) : NULL;
		const char *first = to ? strmap_get(&seen, to) : NULL;
		size_t before = out->n;

		if (first)
			strs_addf(&out->left_out, "%s: %s is another name of %s", a->places.v[i],
				name, first);
		else if (answer)
			ssh_config_take(out, name, a->places.v[i], answer, user);
		if (to && out->n > before)
			strmap_set(&seen, to, name);
	}
	strs_copy(&out->left_out, &a->failures);
}

static int read_hosts(struct import_hosts *out, struct config_run *a, struct err *e)
{
	if (import_ssh_names(&a->names, &a->places, a->file, e))
		return -1;
	for (size_t i = 0; i < a->names.n; i++) {
		CLEANUP_FREE char *name = import_name(a->names.v[i]);

		if (name_is_valid(name))
			strs_add(&a->asked, a->names.v[i]);
	}
	a->answers = xcalloc(a->asked.n + 1, sizeof *a->answers);
	if (query_ssh(a, e))
		return -1;
	import_answers(out, a);
	return 0;
}

int import_from_ssh_config(struct import_hosts *out, const char *file, struct err *e)
{
	CLEANUP(config_run_finish) struct config_run a = {.ssh = tool_find("ssh")};

	if (file)
		/* ssh would take `-F none` to mean no configuration file. */
		a.file = str_eq(file, "none") ? "./none" : file;
	if (!a.ssh)
		return err_set(
			e, ERR_MISSING, "--from-ssh-config needs ssh, which is not installed here");
	return read_hosts(out, &a, e);
}
