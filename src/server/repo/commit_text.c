#include "config.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/fields.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/safe.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/redact/redact.h"
#include "base/codec/redact/refuse_secrets.h"
#include "base/codec/yaml.h"
#include "config/finding_json.h"
#include "config/runner/boundary.h"
#include "model/fleet/host.h"
#include "server/repo/record.h"

#define SUBJECT_MAX 72
#define FILES_MAX 100 /* maximum number of "File:" trailers in a commit message */

static const char *const trailer_keys[] = {"Proposal", "Plan", "Proposed-by", "Approved-by",
	"Reason-by", "Identity", "Permit", "Host", "File", "Runbook", "Runbook-step", "Verified",
	"Audit", "Rule", "Rule-commit"};

/* If git would read the line as a trailer, return the length of the trailer's key; otherwise 0. */
static size_t key_length(const char *line, size_t n)
{
	size_t i = 0, end;

	while (i < n && (isalnum((unsigned char)line[i]) || line[i] == '-'))
		i++;
	end = i;
	while (i < n && (line[i] == ' ' || line[i] == '\t'))
		i++;
	return i < n && line[i] == ':' ? end : 0;
}

static bool is_our_trailer(const char *line, size_t n)
{
	size_t len;

	while (n && (*line == ' ' || *line == '\t')) {
		line++;
		n--;
	}
	len = key_length(line, n);
	if (len > 3 && strncasecmp(line + len - 3, "-by", 3) == 0)
		return true;
	for (size_t i = 0; i < sizeof trailer_keys / sizeof *trailer_keys; i++)
		if (len == strlen(trailer_keys[i]) && strncasecmp(line, trailer_keys[i], len) == 0)
			return true;
	return false;
}

/* True if git am or git interpret-trailers would end the commit message at this line. */
static bool ends_a_message(const char *line, size_t n)
{
	static const char *const marks[] = {"---", "diff ", "Index: "};

	for (size_t i = 0; i < sizeof marks / sizeof *marks; i++)
		if (n >= strlen(marks[i]) && memcmp(line, marks[i], strlen(marks[i])) == 0)
			return true;
	return false;
}

/* Return the text trimmed, and with control characters escaped. The caller frees the result. */
static char *safe_prose(const char *text)
{
	struct buf b = {0};
	size_t n;

	if (!text)
		text = "";
	while (*text == '\n' || *text == '\r' || *text == ' ')
		text++;
	n = strlen(text);
	while (n > 0 && isspace((unsigned char)text[n - 1]))
		n--;
	safe_lines(&b, text, n, SAFE_TEXT);
	return buf_take(&b);
}

static void add_prose(struct buf *out, const char *text)
{
	CLEANUP_FREE char *prose = safe_prose(text);
	const char *line = prose;

	while (*line != '\0') {
		size_t n = strcspn(line, "\n");

		if (is_our_trailer(line, n) || ends_a_message(line, n))
			buf_adds(out, "> ");
		buf_add(out, line, n);
		buf_addc(out, '\n');
		line += n + (line[n] == '\n');
	}
}

/* Return a prefix for the commit's subject, so that a failed change does not look successful. */
static const char *subject_prefix(const struct commit_spec *spec)
{
	bool undone = spec->outcome && spec->outcome->undone.n;

	if (spec->state == PROPOSAL_ROLLED_BACK)
		return undone ? "Rolled back: " : "Failed: ";
	if (spec->state == PROPOSAL_RESOLVED)
		return "Resolved: ";
	if (spec->state != PROPOSAL_PARTIAL)
		return "";
	return undone ? "Partly rolled back: " : "Partly applied: ";
}

static void add_subject(struct buf *out, const char *prefix, const char *title, bool may_cut)
{
	CLEANUP(buf_finish) struct buf b = {0};
	size_t n;

	buf_adds(&b, prefix);
	safe_text(&b, title, strcspn(title, "\n"), SAFE_TEXT);
	n = b.len;
	if (may_cut && n > SUBJECT_MAX) {
		n = SUBJECT_MAX;
		/* Do not cut a UTF-8 character in two. */
		while (n > 0 && ((unsigned char)b.data[n] & 0xc0) == 0x80)
			n--;
	}
	if (is_our_trailer(buf_str(&b), n))
		buf_adds(out, "> ");
	buf_add(out, buf_str(&b), n);
	buf_adds(out, "\n\n");
}

static void add_trailer(struct buf *out, const char *key, const char *value)
{
	if (str_empty(value))
		return;
	buf_addf(out, "%s: ", key);
	safe_text(out, value, strlen(value), SAFE_TEXT);
	buf_addc(out, '\n');
}

/* Redact a command's output, because a secret there would prevent the commit. */
static char *without_secrets(const char *s, size_t n)
{
	struct buf b = {0};

	redact_text(&b, &redact_keyless, s, n);
	if (b.data == NULL || secret_scan("", b.data, b.len, NULL) != 0) {
		buf_finish(&b);
		return xstrdup(n == 0 ? "" : "(left out: it looks like a secret)");
	}
	return buf_take(&b);
}

static char *clean_verified(const struct commit_spec *spec)
{
	return spec->verified ? without_secrets(spec->verified, strlen(spec->verified)) : NULL;
}

/* Add "File:" trailers, so that a file's history also shows commits that changed no reference. */
static void add_files(struct buf *out, const struct doc *steps)
{
	CLEANUP(strs_finish) struct strs seen = {0};

	for (size_t i = 0; i < doc_len(steps) && seen.n < FILES_MAX; i++) {
		const char *path = doc_get_str(doc_at(steps, i), TYPE_FILE, NULL);

		if (path && !strs_has(&seen, path)) {
			strs_add(&seen, path);
			add_trailer(out, "File", path);
		}
	}
}

void commit_message(struct buf *out, const struct commit_spec *spec)
{
	const struct decision *by = spec->decision;
	CLEANUP_FREE char *verified = clean_verified(spec);

	add_subject(out, subject_prefix(spec), spec->title,
		spec->proposal || !str_starts(spec->title, HOST_RENAME_START));
	if (!str_blank(by->reason)) {
		add_prose(out, by->reason);
		buf_addc(out, '\n');
	}
	if (spec->state == PROPOSAL_RESOLVED && spec->outcome && spec->outcome->resolved) {
		const char *how = spec->outcome->resolved;
		CLEANUP_FREE char *text = without_secrets(how, strlen(how));

		add_prose(out, text);
		buf_addc(out, '\n');
	}
	add_trailer(out, "Proposal", spec->proposal);
	add_trailer(out, "Plan", spec->plan);
	add_trailer(out, "Proposed-by", spec->proposed_by);
	add_trailer(out, "Approved-by", by->first ? by->first->by : NULL);
	add_trailer(out, "Approved-by", by->by);
	add_trailer(out, "Approved-as-part-of", by->part_of);
	add_trailer(out, "Rule", by->rule);
	add_trailer(out, "Rule-commit", by->rule_commit);
	add_trailer(out, "Reason-by", by->reason_by);
	add_trailer(out, "Permit", by->permits);
	for (size_t i = 0; spec->hosts && i < spec->hosts->n; i++)
		add_trailer(out, "Host", spec->hosts->v[i]);
	add_files(out, doc_get(spec->proposal_doc, "steps"));
	add_trailer(out, "Runbook", spec->runbook);
	for (size_t i = 0; i < by->ticked.n; i++) {
		CLEANUP_FREE char *text = without_secrets(by->ticked.v[i], strlen(by->ticked.v[i]));

		add_trailer(out, "Runbook-step", text);
	}
	add_trailer(out, "Verified", verified);
	add_trailer(out, "Audit", spec->audit);
}

char *commit_trailer(const char *message, const char *key)
{
	size_t n = strlen(message), len = strlen(key);
	const char *block, *line;

	while (n > 0 && isspace((unsigned char)message[n - 1]))
		n--;
	block = message;
	for (line = message; (line = memmem(line, n - (size_t)(line - message), "\n\n", 2)) != NULL;
		line++)
		block = line + 2;
	for (line = block; line < message + n;) {
		size_t width = strcspn(line, "\n");

		if (key_length(line, width) == len && strncasecmp(line, key, len) == 0) {
			const char *value = memchr(line, ':', width);

			value++;
			while (*value == ' ')
				value++;
			return xstrndup(value, (size_t)(line + width - value));
		}
		line += width + 1;
	}
	return NULL;
}

static struct doc *copy_without_secrets(const struct doc *d)
{
	struct doc *out;
	char *text;

	switch (doc_type(d)) {
	case DOC_STRING:
		text = without_secrets(doc_str(d), doc_str_len(d));
		out = doc_new_str(text);
		free(text);
		return out;
	case DOC_LIST:
		out = doc_new_list();
		for (size_t i = 0; i < doc_len(d); i++)
			doc_push(out, copy_without_secrets(doc_at(d, i)));
		return out;
	case DOC_MAP:
		out = doc_new_map();
		for (size_t i = 0; i < doc_len(d); i++)
			doc_set(out, doc_key(d, i), copy_without_secrets(doc_value(d, i)));
		return out;
	case DOC_NULL:
	case DOC_BOOL:
	case DOC_INT:
	case DOC_REAL:
		break;
	}
	return d ? doc_copy(d) : doc_new_null();
}

static void set_time(struct doc *d, const char *key, int64_t ms)
{
	if (ms > 0)
		doc_set(d, key, time_to_doc(ms));
}

static void set_text(struct doc *d, const char *key, const char *value)
{
	if (value)
		doc_set_str(d, key, value);
}

static void set_ticked(struct doc *d, const struct strs *ticked)
{
	CLEANUP(doc_freep) struct doc *list = doc_new_list();

	for (size_t i = 0; i < ticked->n; i++)
		doc_push_str(list, ticked->v[i]);
	if (ticked->n)
		doc_set(d, "runbook_steps", copy_without_secrets(list));
}

static void set_first(struct doc *d, const struct decision *first)
{
	struct doc *one = doc_new_map();
	CLEANUP_FREE char *reason = safe_prose(first->reason);

	set_text(one, "by", first->by);
	set_time(one, "at", first->at_ms);
	doc_set_str(one, "reason", reason);
	set_text(one, "reason_by", first->reason_by);
	set_ticked(one, &first->ticked);
	doc_set(d, "first_approval", one);
}

static bool is_committed(const struct commit_spec *spec, const char *path, const struct doc *text)
{
	for (const struct repo_change *c = spec->paths; c && c < spec->paths + spec->path_count;
		c++)
		if (str_eq(c->path, path))
			return !c->remove && doc_str(text) && c->len == doc_str_len(text) &&
			       (!c->len || !memcmp(c->bytes, doc_str(text), c->len));
	return false;
}

/*
 * Copy a step for the record. If the same commit contains the step's content, keep only the
 * content's hash, since even a one-line edit of fleet.yml holds the whole file.
 */
static struct doc *recorded_step(const struct commit_spec *spec, const struct doc *step)
{
	const char *path = doc_get_str(step, TYPE_REFERENCE, NULL);
	struct doc *out = doc_new_map();

	for (size_t i = 0; i < doc_len(step); i++) {
		const struct doc *value = doc_value(step, i);
		char hash[SHA256_HEX];

		if (str_eq(doc_key(step, i), "content") && is_committed(spec, path, value)) {
			sha256_hex(hash, doc_str(value), doc_str_len(value));
			doc_set_str(out, "content_sha256", hash);
		} else {
			doc_set(out, doc_key(step, i), doc_copy(value));
		}
	}
	return out;
}

static struct doc *recorded_change(const struct commit_spec *spec)
{
	const struct doc *steps = doc_get(spec->proposal_doc, "steps");
	struct doc *out = doc_copy(spec->proposal_doc), *list = doc_new_list();

	for (size_t i = 0; i < doc_len(steps); i++)
		doc_push(list, recorded_step(spec, doc_at(steps, i)));
	doc_set(out, "steps", list);
	return out;
}

/* What worked before an update stays in the store for a while, but is no part of its record. */
static struct doc *outcome_for_record(const struct outcome *o)
{
	struct outcome shown = *o;

	shown.items_before = (struct strmap){0};
	return fields_to_doc(outcome_fields, &shown);
}

void record_yaml(struct buf *out, const struct commit_spec *spec)
{
	const struct decision *by = spec->decision;
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	CLEANUP(doc_freep)
	struct doc *outcome = spec->outcome ? outcome_for_record(spec->outcome) : NULL;
	CLEANUP_FREE char *reason = safe_prose(by->reason), *verified = clean_verified(spec);

	set_text(d, "proposal", spec->proposal);
	set_text(d, "title", spec->title);
	set_text(d, "state", proposal_state_name(spec->state));
	set_text(d, "plan", spec->plan);
	set_text(d, "proposed_by", spec->proposed_by);
	set_time(d, "proposed", spec->proposed_ms);
	if (by->first)
		set_first(d, by->first);
	set_text(d, "approved_by", by->by);
	set_time(d, "approved", by->at_ms);
	set_text(d, "approved_as_part_of", by->part_of);
	set_text(d, "rollback", by->rolls_back ? DECISION_ROLLS_BACK : NULL);
	set_text(d, "rule", by->rule);
	set_text(d, "rule_commit", by->rule_commit);
	set_text(d, "permits", by->permits);
	if (spec->hosts)
		doc_set_strs(d, "hosts", spec->hosts);
	set_text(d, "runbook", spec->runbook);
	set_ticked(d, &by->ticked);
	doc_set_str(d, "reason", reason);
	set_text(d, "reason_by", by->reason_by);
	set_text(d, "verified", verified);
	if (spec->proposal_doc)
		doc_set(d, "change", recorded_change(spec));
	if (outcome)
		doc_set(d, "outcome", copy_without_secrets(outcome));
	yaml_write(out, d);
}

char *record_path(const struct commit_spec *spec)
{
	char text[TIME_RFC3339];

	time_format(text, spec->decision->at_ms > 0 ? spec->decision->at_ms : spec->at_ms);
	return xasprintf("changes/%.4s/%s.yml", text, spec->proposal);
}

char *renamed_host(const char *host, const struct repo_commit *log, size_t count)
{
	char *name = xstrdup(host);

	for (size_t i = count; i-- > 0;) {
		CLEANUP_FREE char *start = xasprintf(HOST_RENAME_SUBJECT, name, "");
		/* A proposer chooses the subject of a change's commit. */
		CLEANUP_FREE char *proposal = commit_trailer(log[i].body, "Proposal");

		if (!proposal && str_starts(log[i].subject, start)) {
			free(name);
			name = xstrdup(log[i].subject + strlen(start));
		}
	}
	return name;
}

char *renamed_path(const char *path, const struct repo_commit *log, size_t count)
{
	CLEANUP_FREE char *old = NULL, *name = NULL;
	const char *host;

	if (!str_starts(path, "refs/") && !str_starts(path, BOUNDARY_DIR))
		return xstrdup(path);
	host = strchr(path, '/') + 1;
	old = xstrndup(host, strcspn(host, "/"));
	name = renamed_host(old, log, count);
	return xasprintf("%.*s%s%s", (int)(host - path), path, name, host + strlen(old));
}
