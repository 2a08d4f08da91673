#include "config.h"

#include "config/proposal/proposal.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/text.h"
#include "config/upgrade.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/load.h"
#include "base/codec/redact/redact.h"
#include "base/codec/yaml.h"
#include "config/proposal/normalize_step.h"
#include "config/runbook.h"

#define TIMEOUT_MAX_S 3600
#define WORD_MAX 4096 /* maximum length of a step's object or param value */

struct proposal_reader {
	struct load l;
	const struct catalogue *catalogue;
	size_t content; /* total bytes of file content read so far */
};

/* ---- one step ---- */

static bool is_printable_ascii(const char *s)
{
	for (; *s; s++) {
		if (*s <= ' ' || *s > '~' || *s == '\\')
			return false;
	}
	return true;
}

bool proposal_path_ok(const char *s)
{
	return path_is_clean_absolute(s) && is_printable_ascii(s);
}

/* True for a valid path in the ops repo. Like git, refuse ".git" in any spelling. */
static bool is_repo_path(const char *s)
{
	CLEANUP(strs_finish) struct strs parts = {0};
	bool ok = path_is_clean_relative(s) && is_printable_ascii(s);

	strs_split(&parts, s, '/');
	for (size_t i = 0; i < parts.n; i++)
		ok = ok && strncasecmp(parts.v[i], ".git", 4) && strncasecmp(parts.v[i], "git~", 4);
	return ok && !str_starts(s, "changes/");
}

int proposal_read_hosts(
	const struct load *l, const struct doc *d, const char *what, struct strs *hosts)
{
	const struct doc *many = doc_get(d, "hosts");

	if (many && doc_get(d, "host"))
		return load_err(l, many, "%s has both host and hosts: keep one", what);
	return load_names(l, d, what, many ? "hosts" : "host", true, hosts);
}

static int decode_base64(
	struct proposal_reader *r, const struct doc *v, const char *what, struct step *s)
{
	struct buf b = {.max = PROPOSAL_CONTENT_MAX};
	struct err why;

	if (!doc_str(v))
		return load_err(&r->l, v, "content_base64 in %s must be text", what);
	if (base64_decode(&b, doc_str(v), doc_str_len(v), &why) || b.overflow) {
		bool big = b.overflow;

		buf_finish(&b);
		return load_err(&r->l, v, "content_base64 in %s %s", what,
			big ? "is too large" : "is not base64 (RFC 4648, with padding)");
	}
	s->content_len = b.len;
	s->content = buf_take(&b);
	return 0;
}

static int read_content(
	struct proposal_reader *r, const struct doc *d, const char *what, struct step *s)
{
	static const char *const ways[] = {"content", "content_base64", "from_reference"};
	struct load_text ref = {.key = "from_reference",
		.required = true,
		.max = 1024,
		.ok = is_repo_path,
		.want = "a path in the ops repo, below refs/"};
	const struct doc *text = doc_get(d, "content");
	size_t found = step_copy(s) != NULL;

	for (size_t i = 0; i < sizeof ways / sizeof *ways; i++)
		found += doc_get(d, ways[i]) != NULL;
	if (found && step_removes(s))
		return load_err(&r->l, d, "%s removes the file: leave its content out", what);
	if (found != 1 && !step_removes(s))
		return load_err(&r->l, d, "%s must have `do: remove`, or exactly one of %s", what,
			step_is(s, TYPE_FILE)
				? "content, edit, content_base64, from_reference and copy"
				: "content and content_base64");
	if (doc_get(d, "content_base64")) {
		if (decode_base64(r, doc_get(d, "content_base64"), what, s))
			return -1;
	} else if (doc_get(d, "from_reference")) {
		if (load_text(&r->l, d, what, &ref, &s->from_reference))
			return -1;
		if (!str_starts(s->from_reference, "refs/"))
			return load_err(&r->l, doc_get(d, "from_reference"),
				"from_reference in %s must lie below refs/", what);
	} else if (text) {
		if (!doc_str(text))
			return load_err(&r->l, text, "content in %s must be text, not %s: quote it",
				what, doc_type_name(doc_type(text)));
		s->content_len = doc_str_len(text);
		s->content = xmemdup(doc_str(text), s->content_len);
	}
	return 0;
}

static int count_content(struct proposal_reader *r, const struct doc *d, size_t n)
{
	r->content += n;
	if (n <= PROPOSAL_CONTENT_MAX && r->content <= PROPOSAL_CONTENT_MAX)
		return 0;
	return load_err(&r->l, d, "the contents of all steps are more than %zu KiB",
		PROPOSAL_CONTENT_MAX / 1024);
}

static int read_verb(struct proposal_reader *r, const struct doc *d, const char *what,
	const char *const *verbs, const char *usual, struct step *s)
{
	CLEANUP(buf_finish) struct buf all = {0};
	const char *given = upgrade_verb(s->type, doc_get_str(d, "do", ""));
	int verb = -1;

	if (str_in(given, verbs))
		usual = given;
	else if (load_choice(&r->l, d, what, "do", verbs, &verb))
		return -1;
	s->verb = xstrdup(verb < 0 ? usual : verbs[verb]);
	if (s->verb)
		return 0;
	for (size_t i = 0; verbs[i]; i++)
		buf_addf(&all, "%s%s", i ? ", " : "", verbs[i]);
	return load_err(&r->l, d, "%s has no `do`: add one of %s", what, buf_str(&all));
}

static int read_reference(
	struct proposal_reader *r, const struct doc *d, const char *what, struct step *s)
{
	static const char *const keys[] = {
		"reference", "do", "content", "content_base64", "edited", NULL};
	static const char *const verbs[] = {"write", "remove", NULL};
	struct load_text path = {.key = "reference",
		.required = true,
		.max = 1024,
		.ok = is_repo_path,
		.want = "a clean path in the ops repo (not .git, not changes/) of printable ASCII"};

	s->type = xstrdup(TYPE_REFERENCE);
	if (doc_only_keys(d, r->l.name, what, keys, r->l.e) ||
		load_text(&r->l, d, what, &path, &s->object) ||
		read_verb(r, d, what, verbs, verbs[0], s) ||
		load_name(&r->l, d, what, "edited", false, &s->edited))
		return -1;
	return read_content(r, d, what, s);
}

/* Convert a scalar to a string, or join a list with commas; otherwise NULL. Paths are joined only
 * if the pattern speaks of commas, since they would otherwise pass for one path. Caller frees. */
static char *word_of(const struct doc *v, const struct step_param *type)
{
	CLEANUP(strs_finish) struct strs items = {0};

	if (doc_str(v))
		return strlen(doc_str(v)) == doc_str_len(v) ? xstrdup(doc_str(v)) : NULL;
	if (doc_type(v) == DOC_INT)
		return xasprintf("%lld", (long long)doc_int(v));
	if (doc_type(v) == DOC_BOOL)
		return xstrdup(doc_bool(v) ? "true" : "false");
	if (!doc_strs(&items, v) || !items.n ||
		(*items.v[0] == '/' && !strstr(type->pattern, "(,")))
		return NULL;
	return strs_join(&items, ",");
}

/* Validate a step's object or param. `word` is the value of `key`, and may be NULL. */
static int check_word(struct proposal_reader *r, const struct doc *d, const char *what,
	const char *key, const struct step_param *type, const char *word)
{
	if (word && strlen(word) <= WORD_MAX && step_param_accepts(type, word))
		return 0;
	return load_err(&r->l, load_place(d, key), "%s in %s must be %s%s", key, what, type->help,
		word && *word == '/' ? ", of printable ASCII without blanks, . and .." : "");
}

static int read_params(struct proposal_reader *r, const struct doc *d, const char *what,
	const struct step_type *k, struct step *s)
{
	for (const struct step_param *p = k->params; p && p < k->params + k->param_count; p++) {
		CLEANUP_FREE char *word =
			step_encode_word(s, p->name, word_of(doc_get(d, p->name), p));

		if (!doc_get(d, p->name))
			continue;
		if (check_word(r, d, what, p->name, p, word))
			return -1;
		if (step_removes(s))
			return load_err(
				&r->l, d, "%s removes the file: leave %s out", what, p->name);
		strmap_set(&s->params, p->name, word);
	}
	return 0;
}

static int check_keys(
	struct proposal_reader *r, const struct doc *d, const char *what, const struct step_type *k)
{
	CLEANUP(strs_finish) struct strs keys = {0};

	strs_add(&keys, k->name);
	strs_split(&keys, "do host hosts timeout undoes", ' ');
	if (str_eq(k->name, TYPE_FILE))
		strs_split(&keys, "content content_base64 from_reference harmless edited", ' ');
	if (str_eq(k->name, "guest"))
		strs_add(&keys, "guest_of");
	for (size_t i = 0; i < k->param_count; i++)
		strs_add(&keys, k->params[i].name);
	return doc_only_keys(d, r->l.name, what, (const char *const *)keys.v, r->l.e);
}

/* Refuse a number in a rollback step's `undoes`, which matches a step's text, not its position. */
static bool is_not_number(const char *s)
{
	return s[strspn(s, "0123456789")];
}

static const struct load_text undoes_key = {.key = "undoes",
	.max = WORD_MAX,
	.ok = is_not_number,
	.want = "a part of the text of a step, not its number"};

static int read_object_and_verb(struct proposal_reader *r, const struct doc *d, const char *what,
	const struct step_type *k, struct step *s)
{
	CLEANUP_FREE char *word = xstrdup(s->object), *verb = xstrdup(doc_get_str(d, "do", NULL));

	if (step_relocates(&(struct step){.type = s->type, .verb = verb})) {
		step_decode_blanks(s->object);
		for (char *blank = word; blank && (blank = strchr(blank, ' '));)
			*blank = '_';
	}
	if (check_word(r, d, what, k->name, &k->object, word))
		return -1;
	return read_verb(r, d, what, (const char *const *)k->verbs.v, k->default_verb, s);
}

static int read_host_step(struct proposal_reader *r, const struct doc *d, const char *what,
	const struct step_type *k, struct step *s)
{
	s->type = xstrdup(k->name);
	s->timeout_ms = k->timeout_ms;
	if (check_keys(r, d, what, k) ||
		(step_is(s, TYPE_COMMAND) && load_argv(&r->l, d, what, k->name, &s->argv)))
		return -1;
	s->object = s->argv.n ? xstrdup(s->argv.v[0]) : word_of(doc_get(d, k->name), &k->object);
	s->object = step_encode_word(s, k->name, s->object);
	if (step_is(s, "unit"))
		step_normalize_unit(s);
	if (read_object_and_verb(r, d, what, k, s) || read_params(r, d, what, k, s) ||
		load_duration(&r->l, d, what, "timeout", 1, TIMEOUT_MAX_S, &s->timeout_ms) ||
		load_text(&r->l, d, what, &undoes_key, &s->undoes) ||
		load_name(&r->l, d, what, "guest_of", false, &s->guest_of) ||
		load_bool(&r->l, d, what, "harmless", &s->harmless) ||
		load_name(&r->l, d, what, "edited", false, &s->edited))
		return -1;
	if (!step_is(s, TYPE_FILE))
		return 0;
	if (read_content(r, d, what, s))
		return -1;
	step_normalize_file(s);
	return 0;
}

static bool has_param(const struct step_type *k, const char *name)
{
	for (size_t i = 0; i < k->param_count; i++)
		if (str_eq(k->params[i].name, name))
			return true;
	return false;
}

/* True if the YAML step has the type's name as a key, other than as a param of another type. */
static bool names_type(const struct catalogue *c, const struct doc *d, const struct step_type *k)
{
	for (size_t i = 0; i < c->type_count; i++)
		if (doc_get(d, c->types[i].name) && has_param(&c->types[i], k->name))
			return false;
	return doc_get(d, k->name);
}

/* Determine a step's type from its keys. *type stays NULL if the step edits the ops repo. */
static int read_type(struct proposal_reader *r, const struct doc *d, const char *what,
	const struct step_type **type)
{
	const struct catalogue *c = r->catalogue;
	CLEANUP(buf_finish) struct buf all = {0};
	int count = doc_get(d, TYPE_REFERENCE) != NULL;

	if (doc_type(d) != DOC_MAP)
		return load_err(&r->l, d, "%s must be a map", what);
	for (const struct step_type *k = c->types; k && k < c->types + c->type_count; k++) {
		buf_addf(&all, "%s, ", k->name);
		if (names_type(c, d, k)) {
			*type = k;
			count++;
		}
	}
	if (count != 1)
		return load_err(&r->l, d,
			"%s must have exactly one of these step types: %sreference", what,
			buf_str(&all));
	return 0;
}

/* Parse one YAML entry of a proposal's steps. An entry with `hosts` yields a step for each host. */
static int read_step(struct proposal_reader *r, const struct doc *d, const char *what,
	struct step **steps, size_t *count, size_t *cap)
{
	const struct step_type *type = NULL;
	CLEANUP(strs_finish) struct strs hosts = {0};
	size_t i = 0;

	if (read_type(r, d, what, &type))
		return -1;
	while (!i || i < hosts.n) {
		struct step *s;

		if (*count >= PROPOSAL_STEPS_MAX)
			return load_err(&r->l, d,
				"the proposal has more than %d steps (a step counts once for each "
				"host)",
				PROPOSAL_STEPS_MAX);
		s = ARR_ADD(*steps, *count, *cap);
		if (type ? read_host_step(r, d, what, type, s) : read_reference(r, d, what, s))
			return -1;
		if (!i && type && proposal_read_hosts(&r->l, d, what, &hosts))
			return -1;
		if (count_content(r, d, s->content_len))
			return -1;
		if (hosts.n)
			s->host = xstrdup(hosts.v[i]);
		i++;
	}
	return 0;
}

static int read_verify_fields(
	struct proposal_reader *r, const struct doc *d, const char *what, struct verify *v)
{
	static const char *const keys[] = {"check", "command", "host", "hosts", "timeout", "within",
		"stays", "announce", NULL};
	static const struct load_text announce = {.key = "announce",
		.max = 200,
		.want = "words of a line that the change adds or removes, in quotes"};
	const struct doc *check = doc_get(d, "check");

	v->given = (struct patience){.within_ms = -1, .stays_ms = -1};
	v->timeout_ms = PROPOSAL_TIMEOUT_MS;
	if (doc_only_keys(d, r->l.name, what, keys, r->l.e))
		return -1;
	if (!check == !doc_get(d, "command"))
		return load_err(
			&r->l, d, "%s must have one of the keys `check` and `command`", what);
	if (load_duration(&r->l, d, what, "timeout", 1, TIMEOUT_MAX_S, &v->timeout_ms) ||
		load_patience(&r->l, d, what, &v->given))
		return -1;
	if (load_texts(&r->l, d, what, &announce, true, &v->lines))
		return -1;
	if (v->lines.n && !check)
		return load_err(&r->l, d,
			"`announce` in %s requires a check: it lists the lines of that check's "
			"output that will change",
			what);
	if (doc_line(check))
		v->place = xasprintf("%s:%d:%d", r->l.name, doc_line(check), doc_col(check));
	v->type = check ? VERIFY_CHECK : VERIFY_COMMAND;
	return v->type == VERIFY_CHECK ? load_name(&r->l, d, what, "check", true, &v->check)
				       : load_argv(&r->l, d, what, "command", &v->argv);
}

static int read_verify(
	struct proposal_reader *r, const struct doc *d, const char *what, struct proposal *p)
{
	CLEANUP(strs_finish) struct strs hosts = {0};
	size_t i = 0;

	while (!i || i < hosts.n) {
		struct verify *v;

		if (p->verify_count >= PROPOSAL_VERIFY_MAX)
			return load_err(&r->l, d,
				"the proposal has more than %d verify entries (an entry counts "
				"once for each host)",
				PROPOSAL_VERIFY_MAX);
		v = ARR_ADD(p->verify, p->verify_count, p->verify_cap);
		if (read_verify_fields(r, d, what, v))
			return -1;
		if (!i && proposal_read_hosts(&r->l, d, what, &hosts))
			return -1;
		v->host = xstrdup(hosts.v[i]);
		i++;
	}
	return 0;
}

/* ---- the whole proposal ---- */

#define WHAT_CHANGED_MAX 2000
#define REASON_MAX ((size_t)16 * 1024)
#define EXPIRES_MIN_S 60
#define EXPIRES_MAX_S ((int64_t)7 * 86400)

static int read_list(
	struct proposal_reader *r, const struct doc *top, const char *key, struct proposal *p)
{
	const struct doc *list;
	int rc = load_list(&r->l, top, "the proposal", key, &list);

	for (size_t i = 0; !rc && i < doc_len(list); i++) {
		const struct doc *d = doc_at(list, i);
		char what[48];

		snprintf(what, sizeof what, "%s %zu", str_eq(key, "steps") ? "step" : key, i + 1);
		if (str_eq(key, "verify"))
			rc = read_verify(r, d, what, p);
		else if (str_eq(key, "steps"))
			rc = read_step(r, d, what, &p->steps, &p->step_count, &p->step_cap);
		else
			rc = read_step(
				r, d, what, &p->rollback, &p->rollback_count, &p->rollback_cap);
	}
	return rc;
}

/* Refuse two steps on one file: the second would not find the state that was reviewed. */
static int refuse_duplicates(
	const struct proposal_reader *r, const struct doc *top, const struct proposal *p)
{
	for (size_t i = 0; i < p->step_count; i++) {
		for (size_t j = 0; j < i; j++) {
			const struct step *a = &p->steps[i], *b = &p->steps[j];

			if ((step_is(a, TYPE_FILE) || step_is(a, TYPE_REFERENCE)) &&
				step_is(b, a->type) && str_eq(a->object, b->object) &&
				str_eq(a->host, b->host))
				return load_err(&r->l, load_place(top, "steps"),
					"%.200s is changed by two steps: merge them (an edit can "
					"be a list)",
					a->object);
		}
	}
	return 0;
}

static void add_host(struct strs *hosts, const char *host)
{
	if (host && !strs_has(hosts, host))
		strs_add(hosts, host);
}

void proposal_changed_hosts(struct strs *out, const struct proposal *p)
{
	for (size_t i = 0; i < p->step_count; i++)
		add_host(out, p->steps[i].host);
	for (size_t i = 0; i < p->rollback_count; i++)
		add_host(out, p->rollback[i].host);
}

void proposal_collect_hosts(struct proposal *p)
{
	proposal_changed_hosts(&p->hosts, p);
	for (size_t i = 0; i < p->verify_count; i++)
		add_host(&p->hosts, p->verify[i].host);
	strs_sort(&p->hosts);
}

static const struct load_text runbook_key = {
	"runbook", false, RUNBOOK_NAME_MAX, .ok = runbook_name_ok, .want = RUNBOOK_NAME_WANT};

static int read_prose(struct proposal_reader *r, const struct doc *top, struct proposal *p)
{
	struct load_text title = {.key = "title",
		.required = true,
		.max = PROPOSAL_TITLE_MAX,
		.want = "what would be done, in one line"};
	struct load_text reason = {.key = "reason",
		.required = true,
		.max = REASON_MAX,
		.lines = true,
		.want = "why it should be done"};
	struct load_text changed = {.key = "what_changed",
		.max = WHAT_CHANGED_MAX,
		.lines = true,
		.want = "what has changed since the rejection"};

	if (load_text(&r->l, top, "the proposal", &title, &p->title) ||
		load_text(&r->l, top, "the proposal", &reason, &p->reason) ||
		load_text(&r->l, top, "the proposal", &changed, &p->what_changed) ||
		load_text(&r->l, top, "the proposal", &runbook_key, &p->runbook))
		return -1;
	return load_duration(&r->l, top, "the proposal", "expires", EXPIRES_MIN_S, EXPIRES_MAX_S,
		&p->expires_in_ms);
}

const char *const proposal_keys[] = {"title", "reason", "runbook", "expires", "steps", "verify",
	"rollback", "what_changed", NULL};

static int read_top(struct proposal_reader *r, const struct doc *top, struct proposal *p)
{
	if (doc_only_keys(top, r->l.name, "the proposal", proposal_keys, r->l.e) ||
		read_prose(r, top, p) || read_list(r, top, "steps", p) ||
		read_list(r, top, "verify", p) || read_list(r, top, "rollback", p))
		return -1;
	if (!p->step_count)
		return load_err(&r->l, load_place(top, "steps"),
			"the proposal has no steps: it would change nothing");
	if (refuse_duplicates(r, top, p))
		return -1;
	proposal_collect_hosts(p);
	return 0;
}

int proposal_from_doc(struct proposal *out, const struct doc *d, const char *name,
	const struct catalogue *c, struct err *e)
{
	struct proposal_reader r = {.l = {.name = name, .e = e}, .catalogue = c};

	*out = (struct proposal){0};
	if (!read_top(&r, d, out))
		return 0;
	proposal_finish(out);
	return -1;
}

/* JSON starts with a brace and a quoted key; {restore: files} is YAML. */
static bool is_json(const char *text, size_t n)
{
	const char *want = "{\"";

	for (size_t i = 0; i < n && *want; i++)
		if (text[i] == *want)
			want++;
		else if (!strchr(" \t\r\n", text[i]))
			return false;
	return !*want;
}

int proposal_parse(struct doc **out, const char *text, size_t n, const char *name, struct err *e)
{
	size_t bom;

	if (n > 2 * PROPOSAL_CONTENT_MAX)
		return err_set(e, ERR_LIMIT, "%s: a proposal must be smaller than %zu KiB", name,
			2 * PROPOSAL_CONTENT_MAX / 1024);
	bom = text_bom(text, n);
	text += bom;
	n -= bom;
	/* Parse JSON with the JSON parser, because libyaml lacks some JSON escapes. */
	return is_json(text, n) ? json_read(out, text, n, name, e)
				: yaml_read(out, text, n, name, e);
}

int proposal_read(struct proposal *out, const char *text, size_t n, const char *name,
	const struct catalogue *c, struct err *e)
{
	CLEANUP(doc_freep) struct doc *d = NULL;

	*out = (struct proposal){0};
	if (proposal_parse(&d, text, n, name, e))
		return -1;
	return proposal_from_doc(out, d, name, c, e);
}
