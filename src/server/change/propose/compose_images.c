#include "config.h"

#include "server/change/propose/compose_images.h"

#include <fnmatch.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "config/estate.h"
#include "config/references.h"

#define IMAGES_MAX 64 /* maximum number of container images, so as not to stall the server */
#define VARIABLE_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

/* What the earlier steps do to a project. */
struct edits {
	struct strs images;	 /* in the new lines of its compose files, perhaps with variables */
	struct strs kept_images; /* in the other lines */
	struct strs files;	 /* the compose files that are written */
	struct strmap variables; /* those that are written to .env */
	bool has_all_variables;	 /* the whole of .env is written */
	bool has_image_step;
};

static void edits_finish(struct edits *x)
{
	strs_finish(&x->images);
	strs_finish(&x->kept_images);
	strs_finish(&x->files);
	strmap_finish(&x->variables);
}

/* Return the length of the name at `at`. A brace ends it, unless it closes a variable. */
static size_t name_length(const char *at)
{
	size_t n = strcspn(at, " ,}\"'\r$");

	while (at[n] == '$') {
		n += at[n + 1] == '{' ? strcspn(at + n, "}") : 0;
		n += at[n] != '\0';
		n += strcspn(at + n, " ,}\"'\r$");
	}
	return n;
}

/* Add to `out` the value of each key "image" of a compose file, also inside {braces}. */
static void find_images(struct strs *out, const char *text)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n; i++)
		for (const char *at = lines.v[i]; *at && *at != '#' && out->n < IMAGES_MAX;
			at += strcspn(at, "{,#")) {
			at += strspn(at, " {,");
			if (!str_starts(at, "image:"))
				continue;
			at += strlen("image:");
			at += strspn(at, " \"'");
			strs_addn(out, at, name_length(at));
		}
}

static void find_known_images(
	struct strs *out, const struct server_core *core, const char *host, const char *path)
{
	const struct reference_file *ref =
		refs_of_file(core->refs, core->estate->catalogue, host, path);

	find_images(out, ref ? ref->data : NULL);
}

static void read_compose_file(
	struct edits *x, const struct server_core *core, const struct step *s, const char *text)
{
	CLEANUP(strs_finish) struct strs old = {0}, new = {0};

	find_known_images(&old, core, s->host, s->object);
	find_images(&new, text);
	strs_add(&x->files, s->object);
	for (size_t i = 0; i < new.n; i++)
		strs_add_once(strs_has(&old, new.v[i]) ? &x->kept_images : &x->images, new.v[i]);
}

static void read_variables(struct edits *x, const char *text)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, text, '\n');
	for (size_t i = 0; i < lines.n && x->variables.keys.n < IMAGES_MAX * IMAGES_MAX; i++) {
		char *name = lines.v[i] + strspn(lines.v[i], " \t"), *end, *value;

		name += str_starts(name, "export ") ? strlen("export ") : 0;
		end = name + strspn(name, VARIABLE_CHARACTERS);
		value = end + strspn(end, " =\"'");
		value[strcspn(value, " \"'\r")] = '\0';
		*end = '\0';
		if (*name)
			strmap_set(&x->variables, name, value);
	}
}

static void read_edits(struct edits *x, const struct server_core *core, const struct proposal *p,
	const struct step *s)
{
	static const char *const usual[] = {
		"compose", "docker-compose", "compose.override", "docker-compose.override"};

	for (const struct step *t = p->steps; t < s; t++) {
		CLEANUP_FREE char *directory = path_dir(t->object);
		const char *text = t->copy_text ? t->copy_text : t->content;

		if (!str_eq(t->host, s->host))
			continue;
		x->has_image_step |= step_is(t, "image");
		if (!step_is(t, TYPE_FILE) || !str_eq(directory, s->object))
			continue;
		if (!fnmatch("*compose*.y*ml", path_base(t->object), 0)) {
			read_compose_file(x, core, t, text);
		} else if (str_eq(path_base(t->object), ".env") && text) {
			read_variables(x, text);
			x->has_all_variables |= str_eq(t->verb, "write");
		}
	}
	for (size_t i = 0; i < 2 * sizeof usual / sizeof *usual; i++) {
		CLEANUP_FREE char *path =
			xasprintf("%s/%s.%s", s->object, usual[i / 2], i % 2 ? "yml" : "yaml");

		if (!strs_has(&x->files, path))
			find_known_images(&x->kept_images, core, s->host, path);
	}
}

/*
 * Replace $NAME, ${NAME} and ${NAME:-DEFAULT}. One whose value is not known keeps its $. Return
 * true if a step has written one of them.
 */
static bool expand(struct buf *out, const struct edits *x, const char *image)
{
	bool is_written = false;

	for (const char *at; (at = strchr(image, '$'));) {
		bool has_braces = at[1] == '{';
		const char *start = at + 1 + has_braces, *value;
		const char *rest = start + strspn(start, VARIABLE_CHARACTERS);
		const char *end = has_braces ? rest + strcspn(rest, "}") : rest;
		CLEANUP_FREE char *name = xstrndup(start, (size_t)(rest - start));

		buf_add(out, image, (size_t)(at - image));
		value = strmap_get(&x->variables, name);
		is_written |= value != NULL;
		rest += rest < end && *rest == ':';
		if (!str_empty(value) && (rest == end || *rest != '+'))
			buf_adds(out, value);
		else if ((value || x->has_all_variables) && rest < end && *rest == '-')
			buf_add(out, rest + 1, (size_t)(end - rest - 1));
		else
			buf_addc(out, '$');
		image = end + (has_braces && *end);
	}
	buf_adds(out, image);
	return is_written;
}

int compose_name_images(
	struct step *s, const struct server_core *core, const struct proposal *p, struct err *e)
{
	const struct step_type *type = catalogue_type(core->estate->catalogue, "image");
	CLEANUP(edits_finish) struct edits x = {0};
	CLEANUP(strs_finish) struct strs images = {0};
	CLEANUP_FREE char *list = NULL;

	if (!type || !step_is(s, TYPE_COMPOSE) || !str_eq(s->verb, "up") ||
		strmap_get(&s->params, "images"))
		return 0;
	read_edits(&x, core, p, s);
	for (size_t i = 0; i < x.images.n + x.kept_images.n && images.n < IMAGES_MAX; i++) {
		bool is_new = i < x.images.n;
		const char *image = is_new ? x.images.v[i] : x.kept_images.v[i - x.images.n];
		CLEANUP(buf_finish) struct buf name = {0};
		bool is_written = expand(&name, &x, image);

		if (step_param_accepts(&type->object, buf_str(&name))) {
			if (is_new || is_written)
				strs_add_once(&images, buf_str(&name));
		} else if (is_written && !x.has_image_step) {
			return err_set(e, ERR_INPUT,
				"cannot tell which image %.100s becomes: put a step {image: "
				"NAME:TAG} "
				"before the compose step",
				image);
		}
	}
	list = strs_join(&images, ",");
	if (images.n)
		strmap_set(&s->params, "images", list);
	return 0;
}
