#include "config.h"

#include "server/change/apply/file_text.h"

#include <string.h>

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/redact/private_files.h"
#include "base/codec/redact/refuse_secrets.h"
#include "base/event/aside.h"
#include "base/fields.h"
#include "base/hash.h"
#include "base/mem.h"
#include "config/proposal/job.h"
#include "config/proposal/proposal.h"
#include "server/change/apply/jobs.h"

/* The members of a target that follow from the file's text. */
static const struct field_info text_fields[] = {
	{FIELD(target, content, STR)},
	{FIELD(target, text, STR)},
	{FIELD(target, changed, STR)},
	{FIELD(target, removed, STR)},
	{FIELD(target, fill, STR)},
	{},
};

struct text_task {
	struct file_text f;
	struct buf text;
};

static bool is_open(const struct file_text *f, const struct target *t, const struct buf *text)
{
	return target_has(t, "content") && !target_has(t, "hidden") && f->is_whole &&
	       host_file_is_open(&f->file, &f->env->redact, text);
}

static int find_secrets(const struct file_text *f, struct target *t, const struct step *s,
	const struct buf *old, struct err *e)
{
	CLEANUP(buf_finish) struct buf fill = {0};

	if (!s->content || !secret_has_placeholder(s->content, s->content_len))
		return 0;
	if (!t->content || !file_is_text(s->content, s->content_len))
		return err_set(e, ERR_INPUT,
			"cannot fill in the [secret-...] tokens from the file on the host, because "
			"that file is %s",
			target_has(t, "absent") ? "missing" : "private");
	if (file_find_secrets(&fill, &f->env->redact, t->object, buf_str(old), s->content,
		    f->env->for_operator, e))
		return -1;
	str_set(&t->fill, buf_str(&fill));
	return 0;
}

/*
 * Store a salted hash of the file's text. Whoever has the read key can forge the text that the
 * review shows, so the runner verifies this hash before it applies the step.
 */
static void bind_text(const struct file_text *f, struct target *t, const struct buf *text)
{
	char hex[SHA256_HEX];
	CLEANUP_FREE char *salted = NULL;

	text_salt(hex, f->env, t->host);
	salted = xasprintf("%s%s", hex, buf_str(text));
	sha256_hex(hex, salted, strlen(salted));
	t->text = xstrdup(hex);
}

/* Return the lines that the review shows as removed, in base64, or NULL. Caller frees. */
static char *removed_lines(const struct review *v, const char *old)
{
	CLEANUP(strs_finish) struct strs lines = {0};
	CLEANUP(buf_finish) struct buf text = {0};
	struct buf encoded = {0};

	strs_split(&lines, old, '\n');
	for (size_t i = 0; i < v->line_count; i++)
		if (v->lines[i].type == REVIEW_REMOVED)
			buf_addf(&text, "%s\n", lines.v[v->lines[i].old_no - 1]);
	if (!text.len)
		return NULL;
	base64_encode(&encoded, text.data, text.len);
	return buf_take(&encoded);
}

/*
 * Record which lines of a file change, so that the review may hide the rest. Skip this if the host
 * could not verify those lines: when redaction alters the lines, or an earlier step writes the
 * file.
 */
static void bind_changed(
	const struct file_text *f, struct target *t, const struct step *s, const struct buf *text)
{
	CLEANUP(review_finish) struct review v = {0};
	CLEANUP(buf_finish) struct buf data = {0};

	for (const struct step *earlier = f->env->plan->steps; earlier < s; earlier++)
		if (str_eq(earlier->host, s->host) && str_eq(earlier->object, s->object))
			return;
	if (!str_eq(s->verb, "write") || !step_data(&data, s) ||
		!file_redacts_exactly(&f->env->redact, t->object, buf_str(text)))
		return;
	job_review_data(&v, t->content, t->content_len, buf_str(&data), data.len, true);
	t->changed = job_review_changed(&v, 0);
	t->removed = t->changed ? removed_lines(&v, t->content) : NULL;
}

static int take_text(
	const struct file_text *f, struct target *t, const struct buf *text, struct err *e)
{
	const struct step *s = &f->env->plan->steps[f->step];
	struct buf shown = {};

	if (is_open(f, t, text)) {
		file_redact(&shown, &f->env->redact, t->object, buf_str(text), text->len);
		t->content_len = shown.len;
		t->content = buf_take(&shown);
		bind_text(f, t, text);
		bind_changed(f, t, s, text);
	}
	if (str_eq(s->verb, "set") && t->content_len)
		return err_set(e, ERR_INPUT,
			"`do: set` is only for private files, and the file is not private: use "
			"`edit` instead");
	return find_secrets(f, t, s, text, e);
}

static int write_members(void *arg, struct buf *out, struct err *e)
{
	const struct text_task *task = arg;
	struct target t = *task->f.target;
	int rc = take_text(&task->f, &t, &task->text, e);
	CLEANUP(doc_freep) struct doc *members = fields_to_doc(text_fields, &t);

	json_write(out, members);
	fields_finish(text_fields, &t);
	return rc;
}

static void on_members(void *arg, struct buf *out, const struct err *e)
{
	CLEANUP_FREE struct text_task *task = arg;
	CLEANUP(doc_freep) struct doc *members = e ? nullptr : json_parse(buf_str(out));
	struct target *t = task->f.target;

	fields_from_doc(text_fields, t, members);
	t->content_len = t->content ? strlen(t->content) : 0;
	buf_finish(&task->text);
	task->f.fn(task->f.arg, task->f.step, e);
}

void file_text_read(const struct file_text *f, struct buf *text)
{
	struct text_task *task = xmalloc(sizeof *task);

	*task = (struct text_task){*f, *text};
	*text = (struct buf){};
	aside_run(f->env->aside,
		&(struct aside_task){.bytes = f->answer_len + proposal_text_bytes(f->env->plan),
			.work = write_members,
			.done = on_members,
			.arg = task});
}
