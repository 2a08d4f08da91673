#include "config.h"

#include "config/note.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/safe.h"
#include "config/load.h"
#include "base/codec/yaml.h"
#include "config/upgrade.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"

#define DIR "memory/"
#define SUFFIX ".md"
#define BLANKS " \t\r\n"

static const char *const head_keys[] = {"hosts", "groups", "checks", "until", NULL};

void note_finish(struct note *n)
{
	free(n->name);
	free(n->text);
	strs_finish(&n->hosts);
	strs_finish(&n->groups);
	strs_finish(&n->checks);
	*n = (struct note){0};
}

bool note_is_path(const char *path)
{
	return str_starts(path, DIR) && str_ends(path, SUFFIX) && !strchr(path + strlen(DIR), '/');
}

static int read_keys(struct note *n, const struct doc *head, const struct load *l)
{
	static const char what[] = "the note";
	char midnight[2 * TIME_RFC3339];

	if (doc_only_keys(head, l->name, what, head_keys, l->e) ||
		load_names(l, head, what, "hosts", false, &n->hosts) ||
		load_names(l, head, what, "groups", false, &n->groups) ||
		load_names(l, head, what, "checks", false, &n->checks))
		return -1;
	snprintf(midnight, sizeof midnight, "%.20sT00:00:00Z", doc_get_str(head, "until", ""));
	if (doc_get(head, "until") && !time_parse(midnight, &n->until_ms))
		return load_err(l, doc_get(head, "until"),
			"the value of until must be a date, such as 2027-03-18");
	return 0;
}

/* True if a note's front matter is meant for opsdeck: one of its keys resembles a known key. */
static bool is_ours(const struct doc *head)
{
	for (size_t i = 0; doc_type(head) == DOC_MAP && i < doc_len(head); i++)
		if (doc_nearest(doc_key(head, i), head_keys))
			return true;
	return doc_type(head) != DOC_MAP;
}

/* Read the front matter, if there is any, and move *content past it. */
static int read_head(struct note *n, const char **content, const char *path, struct err *e)
{
	const char *start = *content, *end = strstr(start, "\n---");
	CLEANUP(doc_freep) struct doc *head = NULL;
	int rc = 0;

	if (!str_starts(start, "---"))
		return 0;
	if (!end)
		return err_set(
			e, ERR_INPUT, "%s: end the note's front matter with a line ---", path);
	if (yaml_read(&head, start, (size_t)(end - start), path, e))
		return -1;
	n->has_head = is_ours(head);
	if (n->has_head && !name_is_valid(n->name))
		rc = err_set(e, ERR_INPUT, "%s: invalid file name: give the note " NAME_WANT, path);
	else if (n->has_head && doc_type(head) != DOC_NULL)
		rc = read_keys(n, head, &(struct load){.name = path, .e = e});
	*content = end + strlen("\n---");
	return rc;
}

static int read_body(struct note *n, const char *body, const char *path, struct err *e)
{
	size_t len, characters = 0;
	int32_t cp;

	body += strspn(body, BLANKS);
	len = strlen(body);
	while (len && strchr(BLANKS, body[len - 1]))
		len--;
	for (size_t i = 0; i < len; characters++)
		i += safe_decode(body + i, len - i, &cp);
	if (characters > NOTE_TEXT_MAX && n->has_head)
		return err_set(e, ERR_INPUT,
			"%s has %zu characters: shorten it to %d, or make it a runbook", path,
			characters, NOTE_TEXT_MAX);
	n->text = xstrndup(body, len);
	return 0;
}

int note_read(struct note *out, const char *content, const char *path, struct err *e)
{
	*out = (struct note){
		.name = xstrndup(path + strlen(DIR), strlen(path) - strlen(DIR SUFFIX))};
	if (!read_head(out, &content, path, e) && !read_body(out, content, path, e))
		return 0;
	note_finish(out);
	return -1;
}

static int no_such(const struct note *n, const char *what, const char *name, struct err *e)
{
	return err_set(e, ERR_INPUT, DIR "%s" SUFFIX ": there is no %s %s", n->name, what, name);
}

int note_check_names(
	const struct note *n, const struct fleet *f, const struct catalogue *c, struct err *e)
{
	for (size_t i = 0; i < n->hosts.n; i++)
		if (!fleet_host(f, n->hosts.v[i]))
			return no_such(n, "host", n->hosts.v[i], e);
	for (size_t i = 0; i < n->groups.n; i++)
		if (!strs_has(&f->groups, n->groups.v[i]))
			return no_such(n, "group", n->groups.v[i], e);
	for (size_t i = 0; c && i < n->checks.n; i++)
		if (!catalogue_check(c, n->checks.v[i]) && !upgrade_is_removed(n->checks.v[i]))
			return no_such(n, "check", n->checks.v[i], e);
	return 0;
}

void note_hosts(struct strs *out, const struct note *n, const struct fleet *f)
{
	for (size_t i = 0; i < f->host_count; i++) {
		const struct host *h = &f->hosts[i];
		bool named = strs_has(&n->hosts, h->name);

		for (size_t k = 0; !named && k < h->groups.n; k++)
			named = strs_has(&n->groups, h->groups.v[k]);
		if (named)
			strs_add(out, h->name);
	}
}

char *note_write(const struct doc *scope, const char *text)
{
	struct buf out = {0};

	buf_adds(&out, "---\n");
	for (const char *const *key = head_keys; *key; key++) {
		if (!doc_get(scope, *key))
			continue;
		buf_addf(&out, "%s: ", *key);
		yaml_write_flow(&out, doc_get(scope, *key));
		buf_addc(&out, '\n');
	}
	buf_addf(&out, "---\n%s%s", text, str_ends(text, "\n") ? "" : "\n");
	return buf_take(&out);
}
