#include "config.h"

#include "ui/change/draft.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/event/child.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/codec/doc.h"
#include "config/proposal/proposal.h"

/* Sanitize a file name, which may come from a host: editors interpret many characters. */
static char *plain_name(const char *path, const char *suffix)
{
	char *name = xasprintf("copy-%.200s%s", path_base(path), suffix);

	for (char *c = name; *c; c++)
		if (!strchr("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-", *c))
			*c = '_';
	return name;
}

static int write_copy(struct draft *d, const char *text, struct err *e)
{
	const char *tmp = getenv("TMPDIR");
	CLEANUP_FREE char *dir =
		xasprintf("%s/opsdeck-edit.XXXXXX", tmp && *tmp == '/' ? tmp : "/tmp");
	CLEANUP_FREE char *plain = plain_name(d->path, d->is_proposal ? ".yml" : "");

	d->base = xstrdup(text);
	if (!mkdtemp(dir))
		return err_sys(e, errno, "%s", dir);
	d->file = path_join(dir, plain);
	return file_write(d->file, text, strlen(text), 0600, e);
}

int draft_init(struct draft *d, const struct subject *s, const char *text, struct err *e)
{
	const struct subject_row *p = &subject_table[s->type];

	*d = (struct draft){.is_proposal = !p->document};
	d->path = d->is_proposal ? xstrdup(s->proposal)
				 : xasprintf("%s%s%s", p->directory, s->name, p->suffix);
	return write_copy(d, text, e);
}

int draft_init_file(struct draft *d, const char *path, const char *text, struct err *e)
{
	*d = (struct draft){.path = xstrdup(path)};
	return write_copy(d, text, e);
}

void draft_finish(struct draft *d)
{
	CLEANUP_FREE char *dir = d->file && !d->keep ? path_dir(d->file) : NULL;
	CLEANUP(strs_finish) struct strs names = {0};
	struct err e;

	if (dir && dir_list(&names, dir, &e) == 0) { /* also delete the editor's backup files */
		for (size_t i = 0; i < names.n; i++) {
			CLEANUP_FREE char *file = path_join(dir, names.v[i]);

			unlink(file);
		}
		rmdir(dir);
	}
	free(d->path);
	free(d->file);
	free(d->base);
	*d = (struct draft){0};
}

void draft_editor(struct strs *argv, const struct draft *d)
{
	editor_argv(argv);
	strs_add(argv, d->file);
}

static struct doc *new_proposal(const char *path, const struct buf *text)
{
	struct doc *proposal = doc_new_map(), *steps = doc_new_list(), *step = doc_new_map();
	CLEANUP_FREE char *title = xasprintf("Edit %.*s", PROPOSAL_TITLE_MAX - 5, path);

	doc_set_str(step, "reference", path);
	doc_set(step, "content_base64", doc_new_base64(buf_str(text), text->len));
	doc_push(steps, step);
	doc_set_str(proposal, "title", title);
	doc_set_str(proposal, "reason", "Edited by hand in the cockpit.");
	doc_set(proposal, "steps", steps);
	return proposal;
}

int draft_read(struct buf *text, struct draft *d, struct err *e)
{
	d->keep = true;
	if (file_read(text, d->file, (d->is_proposal ? 2 : 1) * PROPOSAL_CONTENT_MAX, e))
		return -1;
	d->keep = text->len != strlen(d->base) || !str_eq(buf_str(text), d->base);
	return 0;
}

int draft_proposal(struct doc **out, struct draft *d, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};

	*out = NULL;
	if (draft_read(&text, d, e))
		return -1;
	if (!d->keep)
		return 0;
	if (d->is_proposal && text_check_utf8(buf_str(&text), text.len, path_base(d->file), e))
		return -1;
	*out = doc_new_map();
	if (d->is_proposal) {
		doc_set(*out, "proposal", doc_new_strn(buf_str(&text), text.len));
		doc_set_str(*out, "name", path_base(d->file));
		doc_set_str(*out, "replaces", d->path);
	} else {
		doc_set(*out, "proposal", new_proposal(d->path, &text));
	}
	return 0;
}
