#include "config.h"

#include "cli/import/sshconfig.h"

#include <string.h>

#include "base/mem.h"

#define DEPTH_MAX 16  /* ssh's limit on nested Includes */
#define FILES_MAX 500 /* a file that includes itself twice would read 2^16 files */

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
			return err_set(r->e, ERR_LIMIT, "%s:%d: more than %d hosts", l->file,
				l->number, IMPORT_HOSTS_MAX);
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
