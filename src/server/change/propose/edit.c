/* Expand the shorthand step {file: PATH, edit: [{old: TEXT, new: TEXT}]}. */
#include "config.h"

#include <string.h>

#include "base/mem.h"
#include "server/change/propose/propose.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/load.h"
#include "base/codec/redact/private_files.h"
#include "config/estate.h"
#include "config/manifest.h"
#include "config/proposal/proposal.h"
#include "config/runner/boundary.h"

#define EDITS_MAX 64

/* Proposal keys that are also allowed in an edit step, since one step can be a whole proposal. */
static const char *const prose_keys[] = {
	"title", "reason", "runbook", "expires", "what_changed", NULL};

struct edit {
	struct server_core *core;
	const struct estate *estate; /* the configuration when the edit started */
	struct doc *step;
	struct change c; /* a dummy plan, used only to read the file on each host */
	adopt_fn *fn;
	void *arg;
	bool only_reads; /* true for handle_read_file */
};

/* Copy an edit step, with the file's full content in place of the edits. `host` is optional. */
static struct doc *full_step(const struct doc *step, const char *host, const char *content)
{
	struct doc *d = doc_new_map();

	doc_set_position(d, doc_line(step), doc_col(step));
	for (size_t i = 0; i < doc_len(step); i++) {
		const char *key = doc_key(step, i);

		if (str_eq(key, "edit") || str_in(key, prose_keys) ||
			(host && str_starts(key, "host")))
			continue;
		doc_set(d, key, doc_copy(doc_value(step, i)));
		doc_set_key_position(
			d, doc_len(d) - 1, doc_key_line(step, i), doc_key_col(step, i));
	}
	if (host)
		doc_set_str(d, "host", host);
	doc_set_str(d, "content", content);
	return d;
}

/* Apply one search-and-replace edit. The text is redacted, so searching cannot reveal secrets. */
static int replace_once(char **text, const struct doc *edit, size_t number, struct err *e)
{
	const char *old = doc_get_str(edit, "old", ""),
		   *at = *old ? strstr(*text, old) : *text + strlen(*text);
	char *result;

	if (!at)
		return err_set(e, ERR_INPUT,
			"edit %zu: `old` does not occur; it must match exactly, blanks too",
			number);
	if (*old && strstr(at + 1, old))
		return err_set(e, ERR_INPUT,
			"edit %zu: `old` occurs more than once: add some of the text around it",
			number);
	result = xasprintf("%.*s%s%s%s", (int)(at - *text), *text,
		!*old && **text && at[-1] != '\n' ? "\n" : "", doc_get_str(edit, "new", ""),
		at + strlen(old));
	free(*text);
	*text = result;
	return 0;
}

static size_t count_of(const char *text, const char *part, bool as_token)
{
	size_t n = 0;

	for (const char *at = text; (at = strstr(at, part)); at++)
		n += !as_token || redact_is_token(at, strnlen(at, REDACT_TOKEN_LEN));
	return n;
}

static size_t broken_tokens(const char *text)
{
	return count_of(text, REDACT_PREFIX, false) - count_of(text, REDACT_PREFIX, true);
}

/* Say what keeps the text of a file from being shown: "file", "read" or "release". */
static const char *what_lacks(const struct target *t)
{
	return target_has(t, "absent")				    ? "file"
	       : target_has(t, "unread") || target_has(t, "hidden") ? "read"
								    : "release";
}

static int refuse_unseen(
	struct doc *steps, const struct edit *x, const struct target *t, struct err *e)
{
	const struct host *h = fleet_host(x->estate->fleet, t->host);
	const char *lacks = what_lacks(t);
	struct doc *answer;

	if (!str_eq(lacks, "file") && file_is_secret(&h->secret_files, t->object))
		return err_set(e, ERR_REFUSED, "the file is secret, so its text cannot be edited");
	if (x->only_reads && !(str_eq(lacks, "read") && boundary_reads(h, t->object))) {
		doc_push(steps, answer = doc_new_map());
		doc_set_str(answer, "lacks", lacks);
		doc_set_bool(
			answer, "exists", !target_has(t, "absent") && !target_has(t, "unread"));
		return 0;
	}
	if (str_eq(lacks, "file"))
		return err_set(e, ERR_INPUT,
			"the file does not exist: give its whole `content`, or first propose the "
			"change that creates it");
	if (str_eq(lacks, "read"))
		return err_set(e, ERR_REFUSED,
			"the file is private, and may not be read. Unless opsdeck has put a secret "
			"into it, propose {boundary: read %s, host: %s}; then an operator can "
			"release it with `opsdeck drift adopt %s --path %s`",
			t->object, t->host, t->host, t->object);
	return err_set(e, ERR_REFUSED,
		"the file is private; an operator can release its text with `opsdeck drift adopt "
		"%s --path %s`",
		t->host, t->object);
}

static int add_step(struct doc *steps, const struct edit *x, const struct target *t, struct err *e)
{
	const struct doc *edits = doc_get(x->step, "edit");
	CLEANUP_FREE char *text = xstrdup(t->content), *id = target_value(t, "content");
	struct doc *d;

	if (!text)
		return refuse_unseen(steps, x, t, e);
	for (size_t i = 0; i < doc_len(edits); i++)
		if (replace_once(&text, doc_at(edits, i), i + 1, e))
			return -1;
	if (broken_tokens(text) > broken_tokens(t->content))
		return err_set(e, ERR_INPUT,
			"an edit cuts through a [secret-...] token: include the whole token in "
			"`old`");
	doc_push(steps, d = full_step(x->step, t->host, text));
	doc_set(d, "edited", doc_new_strn(id, strnlen(id, MANIFEST_COPY_LEN)));
	return 0;
}

static void edit_free(struct edit *x)
{
	change_finish(&x->c);
	doc_free(x->step);
	free(x);
}

static void on_targets(void *arg, struct target *targets, const struct err *error)
{
	struct edit *x = arg;
	struct server_core *core = x->core;
	CLEANUP(doc_freep) struct doc *d = doc_copy(x->step);
	CLEANUP_FREE char *title = xasprintf("Edit %.150s", x->c.p.steps[0].object);
	struct doc *steps = doc_new_list();
	struct err e = error ? *error : (struct err){0};

	doc_set(d, "steps", steps);
	doc_set_str(d, "title", doc_get_str(x->step, "title", title));
	for (size_t i = 0; !e.code && i < x->c.p.step_count; i++)
		if (add_step(steps, x, &targets[i], &e))
			err_prefix(&e, "%s:%.300s", targets[i].host, targets[i].object);
	targets_free(targets, x->c.p.step_count);
	x->fn(x->arg, e.code ? NULL : d, e.code ? &e : NULL);
	edit_free(x);
	core_return(core);
}

static bool is_text(const struct doc *d)
{
	return doc_str(d) && strlen(doc_str(d)) == doc_str_len(d);
}

static int check_edits(const struct load *l, const struct doc *step)
{
	static const char *const keys[] = {"old", "new", NULL};
	const struct doc *edits = doc_get(step, "edit");

	if (!doc_get(step, TYPE_FILE) || doc_get(step, "content"))
		return load_err(
			l, step, "`edit` needs `file`, and cannot be combined with `content`");
	if (doc_type(edits) != DOC_LIST || !doc_len(edits) || doc_len(edits) > EDITS_MAX)
		return load_err(l, edits,
			"edit must be a list of 1 to %d maps like {old: TEXT, new: TEXT}",
			EDITS_MAX);
	for (size_t i = 0; i < doc_len(edits); i++) {
		const struct doc *d = doc_at(edits, i), *old = doc_get(d, "old");

		if (doc_only_keys(d, l->name, "an edit", keys, l->e))
			return -1;
		if (!is_text(doc_get(d, "new")) || (old && !(is_text(old) && doc_str_len(old))))
			return load_err(l, d,
				"`old` and `new` of an edit must be texts, in quotes; without "
				"`old`, `new` is added at the end of the file");
	}
	return 0;
}

static int read_step(struct edit *x, const char *name, struct err *e)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	struct doc *steps = doc_new_list();
	const struct fleet *fleet = x->estate->fleet;

	doc_set_str(d, "title", "read");
	doc_set_str(d, "reason", "to edit");
	doc_set(d, "steps", steps);
	doc_push(steps, full_step(x->step, NULL, ""));
	if (check_edits(&(struct load){.name = name, .e = e}, x->step) ||
		proposal_from_doc(&x->c.p, d, name, x->estate->catalogue, e))
		return -1;
	for (size_t i = 0; i < x->c.p.hosts.n; i++)
		if (proposal_check_host(fleet, x->c.p.hosts.v[i], "the edit", e))
			return -1;
	return 0;
}

static void start_edit(struct server_core *core, const struct doc *step, const char *name,
	adopt_fn *fn, void *arg, bool only_reads)
{
	struct edit *x = xcalloc(1, sizeof *x);
	struct apply_env env;
	struct err e = {0};

	*x = (struct edit){.core = core,
		.estate = core->estate,
		.step = doc_copy(step),
		.fn = fn,
		.arg = arg,
		.only_reads = only_reads};
	if (read_step(x, name, &e)) {
		edit_free(x);
		fn(arg, NULL, &e);
		return;
	}
	env = change_env(core, &x->c);
	core_borrow(core);
	targets_read_start(&env, on_targets, x);
}

void edit_as_proposal(
	struct server_core *core, const struct doc *step, const char *name, adopt_fn *fn, void *arg)
{
	start_edit(core, step, name, fn, arg, false);
}

static void on_read(void *arg, const struct doc *proposal, const struct err *e)
{
	if (e)
		req_fail(arg, e);
	else
		req_answer(arg, doc_copy(doc_at(doc_get(proposal, "steps"), 0)));
}

/* Read a file as an edit would see it, for an editor: {file, host} -> {content, edited}, or
 * {lacks, exists}; see what_lacks. `exists` is also false if the host does not tell. */
int handle_read_file(struct req *r, struct err *e)
{
	const char *path = req_str(r, "file", e), *host = path ? req_str(r, "host", e) : NULL;
	CLEANUP(doc_freep) struct doc *step = json_parse("{\"edit\": [{\"new\": \"\"}]}");

	if (!host)
		return -1;
	doc_set_str(step, TYPE_FILE, path);
	doc_set_str(step, "host", host);
	start_edit(r->core, step, "the request", on_read, r, true);
	return 0;
}
