#include "config.h"

#include "server/change/apply/file_diffs.h"

#include <ctype.h>
#include <string.h>

#include "base/codec/diff.h"
#include "base/codec/redact/private_files.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "config/references.h"

constexpr int CONTEXT_LINES = 2;
constexpr size_t NAMES_MAX = 10;
constexpr size_t SETTINGS_MAX = 1000; /* each is compared with all of the other version */

enum { WORD_TYPE, WORD_ACCESS, WORD_OLD, WORD_NEW, WORD_PATH };

/* A file in one of two commits. */
struct version {
	bool is_private;
	char *text;	      /* redacted; NULL if the file is absent or private */
	struct strs settings; /* the lines of a private env file, which must not be shown */
};

static void version_finish(struct version *v)
{
	free(v->text);
	strs_finish(&v->settings);
}

bool host_file_is_open(const struct host_file *f, const struct redact *r, const struct buf *text)
{
	CLEANUP(buf_finish) struct buf redacted = {};

	if (file_is_secret(&f->host->secret_files, f->path) ||
		!file_stays_open(f->path, f->is_public, buf_str(text), text->len))
		return false;
	if (f->is_released)
		return true;
	if (!f->reference)
		return file_is_open(f->path, f->is_public, buf_str(text), text->len);
	if (redact_is_whole(f->reference, strlen(f->reference)))
		return false;
	file_redact(&redacted, r, f->path, buf_str(text), text->len);
	return !file_gains_secret(f->path, f->reference, buf_str(&redacted));
}

static struct version read_version(
	const struct host_file *f, const struct redact *r, const char *word)
{
	CLEANUP(buf_finish) struct buf text = {};
	struct buf redacted = {};
	struct version closed = {.is_private = true};

	if (*word != '=')
		return (struct version){};
	if (base64_decode(&text, word + 1, strlen(word + 1), nullptr) ||
		!host_file_is_open(f, r, &text)) {
		if (str_ends(f->path, ".env"))
			strs_split(&closed.settings, buf_str(&text), '\n');
		return closed;
	}
	file_redact(&redacted, r, f->path, buf_str(&text), text.len);
	return (struct version){.text = buf_take(&redacted)};
}

static void add_diff(struct step_facts *facts, const char *path, const char *old, const char *new)
{
	CLEANUP(diff_freep) struct diff *d = diff_new();
	CLEANUP_FREE char *title = xasprintf("%s:", path);

	diff_lines(d, old, old ? strlen(old) : 0, new, new ? strlen(new) : 0, nullptr);
	diff_trim(d, CONTEXT_LINES);
	step_facts_add_text(facts, STEP_FACT_NOTE, nullptr, title);
	for (size_t i = 0; i < d->line_count; i++) {
		const struct diff_line *l = &d->lines[i];
		enum step_fact_level level = l->type == DIFF_ADDED     ? STEP_FACT_ADD
					     : l->type == DIFF_REMOVED ? STEP_FACT_REMOVE
								       : STEP_FACT_NOTE;

		if (!l->gap)
			step_facts_add_text(facts, level, nullptr, l->text);
	}
}

/* Add the names of the variables that only one version sets so. The end of a key in base64 has no
 * value after its "=", so it is not taken for a name. */
static void add_names(struct strs *names, const struct version *one, const struct version *other)
{
	for (size_t i = 0; i < one->settings.n && names->n <= NAMES_MAX; i++) {
		const char *line = one->settings.v[i];
		size_t length = strspn(line, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
		CLEANUP_FREE char *name = xstrndup(line, length);

		if (i < SETTINGS_MAX && length && line[length] == '=' &&
			isalnum((unsigned char)
					line[length + 1 + strspn(line + length + 1, "\"'/$.")]) &&
			!strs_has(&other->settings, line))
			strs_add_once(names, name);
	}
}

static char *private_warning(const char *file, const struct version *old, const struct version *new)
{
	CLEANUP(strs_finish) struct strs names = {};
	CLEANUP_FREE char *list = nullptr;

	add_names(&names, new, old);
	add_names(&names, old, new);
	list = strs_join_first(&names, NAMES_MAX);
	return xasprintf("%s changes, but is private and NOT SHOWN%s%s", file,
		names.n ? "; among the changed variables: " : "", list);
}

static void add_file(struct target *t, const struct redact *r, const struct host_file *f,
	const struct strs *words)
{
	CLEANUP(version_finish) struct version old = read_version(f, r, words->v[WORD_OLD]);
	CLEANUP(version_finish) struct version new = read_version(f, r, words->v[WORD_NEW]);
	CLEANUP_FREE char *name = redact_str(
		r, f->path + (path_is_within(f->path, t->object) ? strlen(t->object) + 1 : 0));
	CLEANUP_FREE char *warning = private_warning(name, &old, &new);
	char hash[SHA256_HEX];

	if (old.text) {
		sha256_hex(hash, old.text, strlen(old.text));
		strmap_set(&t->old_hashes, f->path, hash);
	}
	if (new.text)
		strmap_set(&t->new_texts, f->path, new.text);
	if (old.is_private || new.is_private)
		step_facts_add_text(&t->facts, STEP_FACT_WARN, nullptr, warning);
	else
		add_diff(&t->facts, name, old.text, new.text);
}

void file_diffs_read(struct target *t, const struct apply_env *env, const struct host *h,
	const struct strs *lines)
{
	for (size_t i = 0; i < lines->n; i++) {
		CLEANUP(strs_finish) struct strs words = {};
		CLEANUP_FREE char *name = nullptr, *path = nullptr, *reference = nullptr;
		const struct reference_file *known;

		strs_split(&words, lines->v[i], ' ');
		if (words.n <= WORD_PATH || !str_eq(words.v[WORD_TYPE], "text"))
			continue;
		name = strs_join(
			&(struct strs){.v = words.v + WORD_PATH, .n = words.n - WORD_PATH}, " ");
		path = *name == '/' ? xstrdup(name) : xasprintf("%s/%s", t->object, name);
		known = refs_of_file(env->refs, env->catalogue, h->name, path);
		reference = known ? xstrndup(known->data, known->len) : nullptr;
		add_file(t, &env->redact,
			&(struct host_file){h, path, reference,
				str_eq(words.v[WORD_ACCESS], "public"),
				str_eq(words.v[WORD_ACCESS], "released")},
			&words);
	}
}
