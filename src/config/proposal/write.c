#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/redact/private_files.h"
#include "base/codec/redact/refuse_secrets.h"
#include "config/proposal/proposal.h"
#include "config/runner/boundary.h"
#include "config/runner/runner.h"

static void set_content(struct doc *d, const struct step *s, bool hide)
{
	CLEANUP(buf_finish) struct buf b = {.max = (size_t)-1};

	if (s->from_reference) {
		doc_set_str(d, "from_reference", s->from_reference);
	} else if (hide && s->harmless) {
		secret_hide(&b, &redact_keyless, s->content, s->content_len);
		doc_set(d, "content", doc_new_strn(buf_str(&b), b.len));
	} else if (file_is_text(s->content, s->content_len)) {
		doc_set(d, "content", doc_new_strn(s->content, s->content_len));
	} else {
		doc_set(d, "content_base64", doc_new_base64(s->content, s->content_len));
	}
}

static struct doc *step_doc(const struct step *s, bool hide_secrets)
{
	struct doc *d = doc_new_map();
	CLEANUP_FREE char *named = xasprintf(SECRET_NAMED "%s]", s->object);

	if (s->argv.n)
		doc_set_strs(d, s->type, &s->argv);
	/* Write "[secret:NAME]", since the secret scan would take "secret: NAME" for a password. */
	else if (hide_secrets && step_is(s, TYPE_SECRET))
		doc_set_str(d, s->type, named);
	else
		doc_set_str(d, s->type, s->object);
	if (!s->argv.n && !((s->content || s->from_reference) && str_eq(s->verb, "write")))
		doc_set_str(d, "do", s->verb);
	if (s->host)
		doc_set_str(d, "host", s->host);
	if (s->content || s->from_reference)
		set_content(d, s, hide_secrets);
	for (size_t i = 0; i < s->params.keys.n; i++)
		doc_set_str(d, s->params.keys.v[i], s->params.values.v[i]);
	if (s->guest_of)
		doc_set_str(d, "guest_of", s->guest_of);
	if (s->undoes)
		doc_set_str(d, "undoes", s->undoes);
	if (s->harmless)
		doc_set_bool(d, "harmless", true);
	if (s->host &&
		(s->timeout_ms != PROPOSAL_TIMEOUT_MS || !(s->argv.n || step_is(s, TYPE_FILE))))
		doc_set_int(d, "timeout", s->timeout_ms / 1000);
	return d;
}

static struct doc *verify_doc(const struct verify *v)
{
	struct doc *d = doc_new_map();

	switch (v->type) {
	case VERIFY_CHECK:
		doc_set_str(d, "check", v->check);
		break;
	case VERIFY_COMMAND:
		doc_set_strs(d, "command", &v->argv);
		break;
	}
	doc_set_str(d, "host", v->host);
	if (v->lines.n)
		doc_set_strs(d, "announce", &v->lines);
	if (v->timeout_ms != PROPOSAL_TIMEOUT_MS)
		doc_set_int(d, "timeout", v->timeout_ms / 1000);
	if (v->given.within_ms >= 0)
		doc_set_int(d, "within", v->given.within_ms / 1000);
	if (v->given.stays_ms >= 0)
		doc_set_int(d, "stays", v->given.stays_ms / 1000);
	return d;
}

struct doc *proposal_to_doc(const struct proposal *p, bool hide_secrets)
{
	struct doc *d = doc_new_map(), *steps = doc_new_list(), *verify = doc_new_list();
	struct doc *rollback = doc_new_list();

	doc_set_str(d, "title", p->title);
	doc_set_str(d, "reason", p->reason);
	if (p->what_changed)
		doc_set_str(d, "what_changed", p->what_changed);
	if (p->runbook)
		doc_set_str(d, "runbook", p->runbook);
	if (p->expires_in_ms)
		doc_set_int(d, "expires", p->expires_in_ms / 1000);
	for (size_t i = 0; i < p->step_count; i++)
		doc_push(steps, step_doc(&p->steps[i], hide_secrets));
	for (size_t i = 0; i < p->verify_count; i++)
		doc_push(verify, verify_doc(&p->verify[i]));
	for (size_t i = 0; i < p->rollback_count; i++)
		doc_push(rollback, step_doc(&p->rollback[i], hide_secrets));
	doc_set(d, "steps", steps);
	doc_set(d, "verify", verify);
	doc_set(d, "rollback", rollback);
	return d;
}

/* ---- for editing ---- */

static bool has_step(const struct doc *steps, const char *type, const char *object_start)
{
	for (size_t i = 0; i < doc_len(steps); i++)
		if (doc_get(doc_at(steps, i), type) &&
			str_starts(doc_get_str(doc_at(steps, i), type, ""), object_start))
			return true;
	return false;
}

/* Copy a step or verify entry; `hosts`, if given, replaces the entry's host. Omit the params
 * `images` and `secrets` where the server computes them. */
static struct doc *copy_entry(
	const struct doc *entry, const struct doc *list, const struct strs *hosts)
{
	struct doc *copy = doc_new_map();

	for (size_t i = 0; i < doc_len(entry); i++) {
		const char *key = doc_key(entry, i), *text = doc_get_str(entry, key, "");

		if ((str_eq(key, "images") && has_step(list, TYPE_FILE, "")) ||
			(str_eq(key, "secrets") && doc_get(entry, "content")))
			continue;
		if (hosts && str_eq(key, "host"))
			doc_set_strs(copy, "hosts", hosts);
		else if (str_eq(key, TYPE_SECRET) && str_starts(text, SECRET_NAMED))
			doc_set(copy, key,
				doc_new_strn(text + strlen(SECRET_NAMED),
					strcspn(text + strlen(SECRET_NAMED), "]")));
		else
			doc_set(copy, key, doc_copy(doc_value(entry, i)));
	}
	return copy;
}

static bool differs_only_in_host(const struct doc *a, const struct doc *b)
{
	CLEANUP(doc_freep) struct doc *x = copy_entry(a, NULL, &(struct strs){0});
	CLEANUP(doc_freep) struct doc *y = copy_entry(b, NULL, &(struct strs){0});
	CLEANUP(buf_finish) struct buf one = {0}, two = {0};

	json_write(&one, x);
	json_write(&two, y);
	return doc_get(a, "host") && str_eq(buf_str(&one), buf_str(&two));
}

static struct doc *merge_hosts(const struct doc *list)
{
	struct doc *merged = doc_new_list();

	for (size_t i = 0, end; i < doc_len(list); i = end) {
		const struct doc *entry = doc_at(list, i);
		CLEANUP(strs_finish) struct strs hosts = {0};

		for (end = i; end < doc_len(list); end++) {
			const char *host = doc_get_str(doc_at(list, end), "host", "");

			if (end > i && (strs_has(&hosts, host) ||
					       !differs_only_in_host(entry, doc_at(list, end))))
				break;
			strs_add(&hosts, host);
		}
		/* Omit the step that installs a boundary file, which the server adds itself. */
		if (!str_eq(doc_get_str(entry, TYPE_FILE, NULL), RUNNER_BOUNDARY) ||
			!has_step(list, TYPE_REFERENCE, BOUNDARY_DIR))
			doc_push(merged, copy_entry(entry, list, hosts.n > 1 ? &hosts : NULL));
	}
	return merged;
}

/* Refuse to edit steps whose real content is redacted or kept only on the host. */
static int check_editable(const struct doc *steps, struct err *e)
{
	for (size_t i = 0; i < doc_len(steps); i++)
		if (doc_get(doc_at(steps, i), "harmless") || doc_get(doc_at(steps, i), "copy"))
			return err_set(e, ERR_REFUSED,
				"the text of step %zu may have a secret, so it cannot be edited: "
				"reject the proposal, or approve it and then edit the file",
				i + 1);
	return 0;
}

int proposal_editable(struct doc **out, const struct doc *source, struct err *e)
{
	struct doc *d;

	if (check_editable(doc_get(source, "steps"), e) ||
		check_editable(doc_get(source, "rollback"), e))
		return -1;
	*out = d = doc_new_map();
	for (size_t i = 0; i < doc_len(source); i++) {
		const struct doc *value = doc_value(source, i);

		if (doc_type(value) != DOC_LIST)
			doc_set(d, doc_key(source, i), doc_copy(value));
		else if (doc_len(value))
			doc_set(d, doc_key(source, i), merge_hosts(value));
	}
	return 0;
}
