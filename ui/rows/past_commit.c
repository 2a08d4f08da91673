/* What a commit is about: the hosts, findings and files in whose timeline it belongs. */
#include "config.h"

#include <string.h>

#include "base/mem.h"
#include "config/runner/boundary.h"
#include "ui/rows/past.h"
#include "ui/rows/rows.h"

size_t rows_reason_length(const char *body)
{
	const char *last = body, *gap;

	if (!body)
		return 0;
	while ((gap = strstr(last, "\n\n")) && gap[2])
		last = gap + 2;
	return str_starts(last, "Approved-by: ") || strstr(last, "\nApproved-by: ")
		       ? (size_t)(last - body)
		       : strlen(body);
}

char *past_path_of(const struct subject *s)
{
	const struct subject_row *type = &subject_table[s->type];
	const char *host = s->host ? s->host : s->hosts;

	if (type->document)
		return xasprintf("%s%s%s", type->directory, s->name, type->suffix);
	if (!host)
		return NULL;
	return xasprintf("refs/%s%s%s%s", host, s->check ? "/" : "", s->check ? s->check : "",
		s->check && s->item && *s->item == '/' ? s->item : "");
}

/* True if one of `lines` equals `text`, or is a path below the directory `text`. */
static bool has_line(const char *lines, const char *text)
{
	for (const char *at = lines; at && (at = strstr(at, text)); at++)
		if ((at == lines || at[-1] == '\n') && strchr("/\n", at[strlen(text)]))
			return true;
	return false;
}

static bool has_trailer(const struct commit_row *c, const char *key, const char *value)
{
	CLEANUP_FREE char *line = xasprintf("%s: %s", key, value);

	return c->body && has_line(c->body + rows_reason_length(c->body), line);
}

/* True if the commit edits the host's boundary, or edits fleet.yml and the title names the host. */
static bool changes_settings(const struct commit_row *c, const char *host)
{
	CLEANUP_FREE char *boundary = xasprintf(BOUNDARY_DIR "%s", host),
			  *listed = xasprintf("%s,", host);
	CLEANUP(strs_finish) struct strs words = {0};

	strs_split(&words, c->subject, ' ');
	return has_line(c->paths, boundary) ||
	       (has_line(c->paths, "fleet.yml") &&
		       (strs_has(&words, host) || strs_has(&words, listed)));
}

static bool changes_check(const struct commit_row *c, const char *check)
{
	for (const char *at = c->paths; at && (at = strstr(at, "refs/")); at++) {
		const char *name = at + strlen("refs/") + strcspn(at + strlen("refs/"), "/\n");

		if ((at == c->paths || at[-1] == '\n') && *name == '/' &&
			str_starts(name + 1, check) && strchr("/\n", name[1 + strlen(check)]))
			return true;
	}
	return has_trailer(c, "Runbook", check);
}

bool past_commit_concerns(const struct commit_row *c, const struct rows_input *in, const char *path)
{
	const struct subject *about = in->about;
	const struct finding *f;

	if (about->check && !about->host)
		return changes_check(c, about->check);
	if (!path || has_line(c->paths, path))
		return true;
	if (about->host && !about->check && changes_settings(c, about->host))
		return true;
	if (!about->host || !has_trailer(c, "Host", about->host))
		return false;
	if (!about->check || about->item)
		return !about->item || has_trailer(c, "File", about->item);
	f = snapshot_finding(in->snap, about->host, about->check);
	for (size_t i = 0; f && i < f->item_count; i++)
		if (has_trailer(c, "File", f->items[i].name))
			return true;
	return has_trailer(c, "Runbook", about->check);
}
