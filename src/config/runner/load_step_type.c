#include "config.h"

#include "config/runner/load_step_type.h"

#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "config/load.h"
#include "config/runner/load_step_facts.h"
#include "base/codec/yaml.h"

#define TYPE_MAX ((size_t)48 << 10)
#define SHARED_FACTS "shared-facts.yml"
#define WORD_WANT "a word of at most 32 lower-case letters"
#define PHASES                                                                                     \
	"state", "content", "show", "save", "apply", "healthy", "validate", "keep", "evidence",    \
		"undo", "settle"

/* Keys that already have a meaning in a proposal, and that step types cannot use as names. */
static const char *const reserved[] = {"do", "host", "hosts", "timeout", "content", "edit",
	"reference", "restore", "adopt", "note", "revert", "boundary", "check", "param", "append",
	"confirm", "undoes", "move", "recover", NULL};

static bool is_word(const char *s)
{
	return *s && strlen(s) <= 32 && !s[strspn(s, "abcdefghijklmnopqrstuvwxyz")];
}

static bool is_verb(const char *s)
{
	return *s && *s != '-' && !s[strspn(s, "abcdefghijklmnopqrstuvwxyz-")];
}

static bool is_free_name(const char *s)
{
	return !str_in(s, reserved) && is_word(s);
}

static int read_value_rule(const struct load *l, const struct doc *d, const char *what, bool named,
	struct step_param *p)
{
	static const char *const keys[] = {"name", "pattern", "help", NULL};
	static const struct load_text name = {"name", true, 40, .want = "a word like PATH"},
				      pattern = {"pattern", true, 500,
					      .want = "an extended regular expression"},
				      help = {"help", true, 200, .want = "what the value must be"};
	struct err why;

	if (doc_only_keys(d, l->name, what, keys + !named, l->e) ||
		(named && load_text(l, d, what, &name, &p->name)) ||
		load_text(l, d, what, &pattern, &p->pattern))
		return -1;
	if (step_pattern_check(p->pattern, &why))
		return load_err(l, doc_get(d, "pattern"),
			"pattern in %s must be an extended regular expression: %s", what, why.msg);
	return load_text(l, d, what, &help, &p->help);
}

static int read_params(const struct load *l, const struct doc *params, struct step_type *k)
{
	if (params && doc_type(params) != DOC_MAP)
		return load_err(l, params, "params must be a map of names and types");
	for (size_t i = 0; i < doc_len(params); i++) {
		struct step_param *p = ARR_ADD(k->params, k->param_count, k->param_cap);

		p->name = xstrdup(doc_key(params, i));
		if (!is_free_name(p->name) || str_eq(p->name, k->name))
			return doc_key_err(l->e, l->name, params, i,
				"a param's name must be " WORD_WANT " that steps do not use yet");
		if (read_value_rule(l, doc_value(params, i), p->name, false, p))
			return -1;
	}
	return 0;
}

/* Read the list of verbs under `key`; the step type must declare each verb. */
static int read_subset(const struct load *l, const struct doc *top, const char *key,
	const struct step_type *k, struct strs *out)
{
	if (load_texts(l, top, "the step type",
		    &(struct load_text){key, false, 32, .ok = is_verb, .want = WORD_WANT}, true,
		    out))
		return -1;
	for (size_t i = 0; i < out->n; i++)
		if (!strs_has(&k->verbs, out->v[i]))
			return load_err(l, load_item(top, key, i),
				"%s is not among the verbs that the step type declares", out->v[i]);
	return 0;
}

static int read_does(const struct load *l, const struct doc *does, struct step_type *k)
{
	if (does && doc_type(does) != DOC_MAP)
		return load_err(
			l, does, "`does` in a step type must map verbs to short descriptions");
	for (size_t i = 0; i < doc_len(does); i++) {
		const struct load_text words = {doc_key(does, i), true, 80, .want = "a few words"};
		CLEANUP_FREE char *text = NULL;

		if (!strs_has(&k->verbs, doc_key(does, i)))
			return doc_key_err(l->e, l->name, does, i,
				"a key of `does` is not among the verbs that the step type "
				"declares");
		if (load_text(l, does, "does", &words, &text))
			return -1;
		strmap_set(&k->does, doc_key(does, i), text);
	}
	return 0;
}

static int read_verbs(const struct load *l, const struct doc *top, struct step_type *k)
{
	static const struct load_text verbs = {"verbs", true, 32, .ok = is_verb, .want = WORD_WANT};
	CLEANUP(strs_finish) struct strs usual = {0};

	if (load_texts(l, top, "the step type", &verbs, true, &k->verbs) ||
		read_does(l, doc_get(top, "does"), k) ||
		read_subset(l, top, "destructive", k, &k->destructive) ||
		read_subset(l, top, "as_root", k, &k->as_root) ||
		read_subset(l, top, "timer", k, &k->timer) ||
		read_subset(l, top, "default", k, &usual))
		return -1;
	if (usual.n > 1)
		return load_err(
			l, doc_get(top, "default"), "a step type's default must be one verb");
	k->default_verb = usual.n ? xstrdup(usual.v[0]) : NULL;
	return 0;
}

/* ---- the script ---- */

/* Write $types, the regular expression that validates a step's verb, object and params on hosts. */
static void write_types(struct buf *out, const struct step_type *k)
{
	CLEANUP_FREE char *verbs = strs_join(&k->verbs, "|");
	CLEANUP(buf_finish) struct buf types = {0};

	buf_addf(&types, "verb (%s)|object (%s)", verbs, k->object.pattern);
	for (size_t i = 0; i < k->param_count; i++) {
		buf_addf(&types, "|%s=(%s)", k->params[i].name, k->params[i].pattern);
		buf_addf(out, "p_%s=\n", k->params[i].name);
	}
	shell_assign(out, "types", buf_str(&types));
}

/* True if `at` is the start of a word in the shell script, outside a comment. */
static bool begins_word(const char *shell, const char *at)
{
	if (at > shell && !strchr("; \t\n", at[-1]))
		return false;
	for (; at > shell && at[-1] != '\n'; at--)
		if (at[-1] == '#')
			return false;
	return true;
}

static bool defines_phase(const char *shell, const char *phase)
{
	CLEANUP_FREE char *name = xasprintf("do_%s", phase);

	for (const char *at = shell; (at = strstr(at, name)); at++) {
		const char *end = at + strlen(name);

		if (end[strspn(end, " \t")] == '(' && begins_word(shell, at))
			return true;
	}
	return false;
}

/* Append the libraries of shell functions that the step type includes. */
static int add_libraries(
	struct buf *out, const struct load *l, const struct doc *top, const struct catalogue *c)
{
	static const struct load_text include = {"include", false, 32, .want = "a library"};
	CLEANUP(strs_finish) struct strs names = {0};

	if (load_texts(l, top, "the step type", &include, true, &names))
		return -1;
	for (size_t i = 0; i < names.n; i++) {
		const char *library = strmap_get(&c->libraries, names.v[i]);

		if (!library || defines_phase(library, "apply"))
			return load_err(l, doc_get(top, "include"),
				"include must be a library of shell functions listed in "
				"opsdeck-step(5)");
		buf_adds(out, library);
	}
	return 0;
}

/* Generate a step type's shell script. The library and TYPE.sh are wrapped in the function
 * do_shared, so that none of their code runs until the runner calls it. */
static int write_script(const struct load *l, const struct doc *top, const char *shell,
	struct step_type *k, const struct catalogue *c)
{
	static const char *const phases[] = {PHASES, NULL};
	CLEANUP(buf_finish) struct buf out = {0}, shared = {0};
	bool interruptible = true;
	int64_t patience_ms = 0;

	if (!defines_phase(shell, "apply"))
		return load_err(l, top,
			"the step type has no apply: define do_apply() in steps/%s.sh", k->name);
	if (add_libraries(&shared, l, top, c) ||
		load_bool(l, top, "the step type", "interruptible", &interruptible) ||
		load_duration(l, top, "the step type", "patience", 0, 1800, &patience_ms))
		return -1;
	buf_addf(&out, "# Made from steps/%s.yml, for opsdeck-host.\n", k->name);
	write_types(&out, k);
	buf_addf(&out, "patience=%lld\ninterruptible=%s\nphases='", (long long)patience_ms / 1000,
		interruptible ? "yes" : "no");
	for (size_t i = 0; phases[i]; i++)
		if (defines_phase(shell, phases[i]))
			buf_addf(&out, " %s", phases[i]);
	buf_adds(&out, "'\n");
	buf_addf(&out, "do_shared() {\n:\n%s%s\n}\n", buf_str(&shared), shell);
	for (size_t i = 0; phases[i]; i++)
		buf_addf(&out, "do_%s() {\n:\n}\n", phases[i]);
	k->has_undo = defines_phase(shell, "undo") || defines_phase(shell, "settle");
	if (k->has_undo && !doc_get(top, "timer"))
		strs_copy(&k->timer, &k->verbs);
	k->script = buf_take(&out);
	return 0;
}

/* ---- the file ---- */

static int read_step_type(const struct load *l, const struct doc *top, const char *shell,
	struct step_type *k, const struct catalogue *c)
{
	static const char *const keys[] = {"about", "object", "verbs", "does", "default", "params",
		"destructive", "as_root", "timer", "timeout", "interruptible", "patience", "verify",
		"include", "facts", NULL};
	static const struct load_text about = {"about", true, 1000, .want = "what the step does"};

	k->timeout_ms = 30000;
	if (doc_get(top, "apply"))
		return load_err(l, doc_get(top, "apply"),
			"a step type's shell code cannot be in this file: move each phase into "
			"steps/%s.sh, as in do_apply() { ... }",
			k->name);
	if (doc_only_keys(top, l->name, "the step type", keys, l->e) ||
		load_text(l, top, "the step type", &about, &k->about))
		return -1;
	if (!doc_get(top, "object"))
		return load_err(l, top,
			"the step type has no object (what it acts on): add one like {name: SITE, "
			"pattern: '[a-z]+', help: a site}");
	for (size_t i = 0; i < c->shared_facts.n; i++)
		step_facts_add(&k->facts, &c->shared_facts.v[i]);
	if (read_value_rule(l, doc_get(top, "object"), "object", true, &k->object) ||
		read_verbs(l, top, k) || read_params(l, doc_get(top, "params"), k) ||
		load_step_facts(l, doc_get(top, "facts"), &k->facts) ||
		load_names(l, top, "the step type", "verify", false, &k->verify) ||
		load_duration(l, top, "the step type", "timeout", 1, 3600, &k->timeout_ms))
		return -1;
	return write_script(l, top, shell ? shell : "", k, c);
}

int type_add(struct catalogue *c, const char *path, const char *text, size_t n, const char *shell,
	struct err *e)
{
	const char *file = path_base(path);
	CLEANUP(step_type_finish) struct step_type k = {.name = xstrndup(file, strcspn(file, "."))};
	CLEANUP(doc_freep) struct doc *top = NULL;

	if (!is_free_name(k.name) || !str_eq(file + strlen(k.name), ".yml") ||
		catalogue_type(c, k.name))
		return err_set(e, ERR_INPUT,
			"%s: invalid name for a step type's file: rename it to TYPE.yml, "
			"with " WORD_WANT " that opsdeck does not use",
			path);
	if (n > TYPE_MAX || (shell && strlen(shell) > TYPE_MAX))
		return err_set(e, ERR_INPUT,
			"%s: the step type's file or its script is larger than %zu KiB", path,
			TYPE_MAX >> 10);
	if (yaml_read(&top, text, n, path, e) ||
		read_step_type(&(struct load){.name = path, .e = e}, top, shell, &k, c))
		return -1;
	*ARR_ADD(c->types, c->type_count, c->type_cap) = k;
	k = (struct step_type){0};
	return 0;
}

static int add_shipped(struct catalogue *c, const char *dir, const char *file, struct err *e)
{
	CLEANUP_FREE char *path = path_join(dir, file), *name = xstrndup(file, strcspn(file, "."));
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(doc_freep) struct doc *facts = NULL;

	if (file_read(&text, path, TYPE_MAX, e))
		return -1;
	if (str_eq(file, SHARED_FACTS))
		return yaml_read(&facts, buf_str(&text), text.len, path, e)
			       ? -1
			       : load_step_facts(&(struct load){.name = path, .e = e}, facts,
					 &c->shared_facts);
	if (str_ends(file, ".sh")) {
		strmap_set(&c->libraries, name, buf_str(&text));
		return 0;
	}
	if (type_add(c, path, buf_str(&text), text.len, strmap_get(&c->libraries, name), e))
		return -1;
	c->types[c->type_count - 1].shipped = true;
	return 0;
}

/* The libraries and the shared facts are read first, since the step types need them. */
int type_add_shipped(struct catalogue *c, const char *datadir, struct err *e)
{
	CLEANUP_FREE char *dir = path_join(datadir, "steps");
	CLEANUP(strs_finish) struct strs names = {0};

	if (file_is_dir(dir) && dir_list(&names, dir, e))
		return -1;
	for (size_t i = 0; i < names.n; i++)
		if ((str_ends(names.v[i], ".sh") || str_eq(names.v[i], SHARED_FACTS)) &&
			add_shipped(c, dir, names.v[i], e))
			return -1;
	for (size_t i = 0; i < names.n; i++)
		if (str_ends(names.v[i], ".yml") && !str_eq(names.v[i], SHARED_FACTS) &&
			add_shipped(c, dir, names.v[i], e))
			return -1;
	return 0;
}
