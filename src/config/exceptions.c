#include "config.h"

#include "config/exceptions.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/json.h"
#include "config/load.h"
#include "base/codec/yaml.h"
#include "config/finding_json.h"
#include "config/fleet/validate.h"
#include "config/upgrade.h"
#include "model/finding/cause.h"
#include "model/fleet/check.h"
#include "model/fleet/host.h"
#include "model/fleet/hours.h"

#define DATE_LEN 10
#define PATH_TEXT_MAX 8192
#define WINDOW_DAYS_MAX 7

/* ---- reading ---- */

static const char what[] = "the exception";

static bool has_words(const char *text)
{
	return text[strspn(text, " ")] != '\0';
}

static int read_common(
	const struct load *l, const struct doc *d, const char *const *keys, struct silence *s)
{
	/* An exception that ignores a path may have a long reason, which is never displayed. */
	bool is_path = doc_get(d, "path");
	const struct load_text reason = {.key = "reason",
		.required = true,
		.max = is_path ? PATH_TEXT_MAX : SILENCE_REASON_MAX,
		.lines = is_path,
		.ok = has_words,
		.want = "a line of text"};
	struct buf json = {0};
	char hex[SHA256_HEX];

	json_write(&json, d);
	sha256_hex(hex, json.data, json.len);
	buf_finish(&json);
	s->key = xstrdup(hex);
	if (doc_only_keys(d, l->name, what, keys, l->e) ||
		load_names(l, d, what, "check", s->type == SILENCE_EXCEPTION || doc_get(d, "check"),
			&s->checks) ||
		load_names(l, d, what, "hosts", false, &s->hosts) ||
		load_names(l, d, what, "tags", false, &s->tags))
		return -1;
	if (!s->hosts.n && !s->tags.n)
		return load_err(l, d, "%s covers no host: add hosts or tags", what);
	return load_text(l, d, what, &reason, &s->reason);
}

static int read_problem(const struct load *l, const struct doc *d, struct silence *s)
{
	static const char *const keys[] = {
		"check", "hosts", "tags", "items", "state", "until", "reason", "by", NULL};
	const struct load_text items = {.key = "items",
		.required = doc_get(d, "items"),
		.max = CAUSE_NAME_MAX,
		.want = "the name of an item"};
	const struct load_text by = {.key = "by", .max = LOGIN_MAX, .want = "a name"};
	const char *until = doc_get_str(d, "until", "");
	char midnight[TIME_RFC3339];

	if (read_common(l, d, keys, s) || load_texts(l, d, what, &items, false, &s->items) ||
		load_text(l, d, what, &by, &s->who))
		return -1;
	if (!finding_item_state_parse(doc_get_str(d, "state", ""), &s->state) ||
		s->state == FINDING_OK)
		return load_err(l, load_place(d, "state"),
			"the exception needs a state, the worst that it covers: suggestion, "
			"unknown, "
			"drift, warn, "
			"unreachable or crit");
	if (s->state == FINDING_SUGGESTION && !s->items.n)
		return load_err(l, load_place(d, "state"),
			"an exception with `state: suggestion` must name its items");
	snprintf(midnight, sizeof midnight, "%.10sT00:00:00Z", until);
	if (doc_get(d, "until") &&
		!time_parse(strlen(until) == DATE_LEN ? midnight : until, &s->until_ms))
		return load_err(l, load_place(d, "until"),
			"the value of until must be a date such as 2027-03-18");
	return 0;
}

static int read_window(const struct load *l, const struct doc *d, struct exception_entry *w)
{
	static const char *const keys[] = {
		"hosts", "tags", "check", "start", "for", "reason", NULL};
	const struct load_text start = {.key = "start",
		.required = true,
		.max = 32,
		.ok = start_valid,
		.want = "a time such as 03:00, sun 02:30 or 2027-01-10 22:00"};

	if (read_common(l, d, keys, &w->silence) || load_text(l, d, what, &start, &w->start) ||
		load_duration(l, d, what, "for", 60, WINDOW_DAYS_MAX * 86400, &w->lasts_ms))
		return -1;
	return w->lasts_ms
		       ? 0
		       : load_err(l, d, "the maintenance window needs a length, such as `for: 2h`");
}

static int read_path(const struct load *l, const struct doc *d, struct exception_entry *entry)
{
	static const char *const keys[] = {
		"hosts", "tags", "check", "path", "ignore", "lines", "reason", NULL};
	static const char *const aspects[] = {"content", "mode", "owner", "extra", "missing", NULL};
	const struct doc *ignore = NULL, *lines = doc_get(d, "lines");
	CLEANUP(strs_finish) struct strs patterns = {0};

	if (read_common(l, d, keys, &entry->silence) || load_list(l, d, what, "ignore", &ignore))
		return -1;
	if (str_empty(doc_get_str(d, "path", NULL)))
		return load_err(l, d, "path must be a shell pattern, such as etc/motd");
	if (lines && !doc_strs(&patterns, lines))
		return load_err(
			l, lines, "`lines` in an exception must be a list of shell patterns");
	for (size_t i = 0; i < doc_len(ignore); i++)
		if (!str_in(doc_str(doc_at(ignore, i)), aspects))
			return load_err(l, doc_at(ignore, i),
				"`ignore` may only list content, mode, owner, extra, missing");
	entry->path_rule = doc_share(d);
	return 0;
}

static int read_entry(const struct load *l, const struct doc *d, struct exception_entry *entry)
{
	*entry = (struct exception_entry){
		.silence = {.type = SILENCE_EXCEPTION, .until_ms = SILENCE_FOREVER},
		.file = xstrdup(l->name),
		.line = doc_line(d),
		.col = doc_col(d)};
	if (str_starts(l->name, "refs/") && (!doc_get(d, "path") || doc_get(d, "tags")))
		return load_err(l, d,
			"an exception with `tags` or without `path` is not allowed under refs/: "
			"move this entry to " EXCEPTIONS_FILE);
	if (doc_get(d, "path"))
		return read_path(l, d, entry);
	if (!doc_get(d, "start"))
		return read_problem(l, d, &entry->silence);
	entry->silence.type = SILENCE_HOSTS;
	return read_window(l, d, entry);
}

static void entry_finish(struct exception_entry *entry)
{
	silence_finish(&entry->silence);
	doc_free(entry->path_rule);
	free(entry->start);
	free(entry->file);
}

int exceptions_read(
	struct exceptions *out, const char *file, const char *text, size_t n, struct err *e)
{
	const struct load l = {.name = file, .e = e};
	CLEANUP(doc_freep) struct doc *top = NULL;

	if (yaml_read(&top, text, n, l.name, e))
		return -1;
	if (doc_type(top) != DOC_NULL && doc_type(top) != DOC_LIST)
		return load_err(&l, top, "the file must be a list: begin each entry with \"- \"");
	for (size_t i = 0; i < doc_len(top); i++)
		if (read_entry(&l, doc_at(top, i), ARR_ADD(out->entries, out->count, out->cap))) {
			entry_finish(&out->entries[--out->count]);
			return -1;
		}
	return 0;
}

void exceptions_finish(struct exceptions *p)
{
	for (size_t i = 0; i < p->count; i++)
		entry_finish(&p->entries[i]);
	free(p->entries);
	*p = (struct exceptions){0};
}

/* ---- what is in force ---- */

static bool is_too_long(const struct silence *exception, int64_t now_ms)
{
	return exception->until_ms != SILENCE_FOREVER &&
	       exception->until_ms > now_ms + silence_longest_ms(SILENCE_EXCEPTION);
}

/* Return when a maintenance window last opened, or 0. Lower *next_ms to its next opening. */
static int64_t last_start(const char *start, int64_t now_ms, int64_t *next_ms)
{
	for (int days = 1; days >= -WINDOW_DAYS_MAX - 1; days--) {
		int64_t at = start_on_day(start, now_ms, days);

		if (at && at <= now_ms)
			return at;
		if (at && (!*next_ms || at < *next_ms))
			*next_ms = at;
	}
	return 0;
}

struct silence *exceptions_in_force(
	const struct exceptions *p, int64_t now_ms, size_t *n, int64_t *next_ms)
{
	struct silence *list = xcalloc(p->count + 1, sizeof *list);

	*n = 0;
	*next_ms = 0;
	for (size_t i = 0; i < p->count; i++) {
		const struct exception_entry *entry = &p->entries[i];
		const struct silence *s = &entry->silence;
		int64_t from = entry->start ? last_start(entry->start, now_ms, next_ms) : now_ms;
		int64_t until = entry->start ? from + entry->lasts_ms : s->until_ms;
		struct silence *to = &list[*n];

		if (entry->path_rule || until <= now_ms || is_too_long(s, now_ms))
			continue;
		*to = (struct silence){.type = s->type,
			.key = entry->start ? xasprintf("%s %" PRId64, s->key, from)
					    : xstrdup(s->key),
			.state = s->state,
			.who = xstrdup(s->who),
			.reason = xstrdup(s->reason),
			.from_ms = from,
			.until_ms = until};
		strs_copy(&to->hosts, &s->hosts);
		strs_copy(&to->tags, &s->tags);
		strs_copy(&to->checks, &s->checks);
		strs_copy(&to->items, &s->items);
		++*n;
	}
	return list;
}

static bool covers_host(const struct silence *s, const struct host *h)
{
	if (strs_overlap(&s->tags, &h->tags))
		return true;
	return strs_has(&s->hosts, h->name);
}

struct doc *exceptions_for_paths(
	const struct exceptions *p, const struct host *h, const char *check)
{
	CLEANUP_FREE char *old_file = xasprintf("refs/%s/%s.except.yml", h->name, check);
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < p->count; i++) {
		const struct exception_entry *entry = &p->entries[i];

		if (str_starts(entry->file, "refs/") && !str_eq(entry->file, old_file))
			continue;
		if (entry->path_rule && strs_has(&entry->silence.checks, check) &&
			covers_host(&entry->silence, h))
			doc_push(list, doc_share(entry->path_rule));
	}
	return list;
}

struct doc *exceptions_lasting_items(
	const struct exceptions *p, const struct host *h, const char *check)
{
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < p->count; i++) {
		const struct silence *s = &p->entries[i].silence;

		if (s->until_ms != SILENCE_FOREVER || s->state == FINDING_SUGGESTION ||
			!strs_has(&s->checks, check) || !covers_host(s, h))
			continue;
		for (size_t k = 0; k < s->items.n; k++)
			doc_push(list, doc_new_str(s->items.v[k]));
	}
	return list;
}

/* ---- entries without effect ---- */

static void add_entry_error(struct strs *out, const struct exception_entry *at, const char *text)
{
	strs_addf(out, "%s:%d:%d: %s", at->file, at->line, at->col, text);
}

void exceptions_too_long(struct strs *out, const struct exceptions *p, int64_t now_ms)
{
	for (size_t i = 0; i < p->count; i++)
		if (is_too_long(&p->entries[i].silence, now_ms))
			add_entry_error(out, &p->entries[i],
				"this exception is ignored: it must end within a year, or have no "
				"`until`");
}

void exceptions_errors(struct strs *out, const struct exceptions *p, const struct fleet *fleet,
	const struct catalogue *checks, int64_t now_ms)
{
	exceptions_too_long(out, p, now_ms);
	for (size_t i = 0; i < p->count; i++) {
		const struct exception_entry *entry = &p->entries[i];
		struct err e;

		if (entry->silence.until_ms <= now_ms)
			add_entry_error(
				out, entry, "this exception has ended: remove or extend it");
		if (silence_check_names(&entry->silence, fleet, checks, &e))
			add_entry_error(out, entry, e.msg);
	}
}

static bool fleet_has(const struct fleet *f, const char *name, bool tag)
{
	if (!tag && fleet_host(f, name))
		return true;
	for (size_t i = 0; i < f->host_count; i++)
		if (tag ? strs_has(&f->hosts[i].tags, name) : str_eq(f->hosts[i].behind, name))
			return true;
	return false;
}

int silence_check_names(const struct silence *s, const struct fleet *fleet,
	const struct catalogue *checks, struct err *e)
{
	for (size_t i = 0; i < s->hosts.n; i++)
		if (!fleet_has(fleet, s->hosts.v[i], false))
			return err_set(e, ERR_MISSING, "there is no host %.64s in fleet.yml",
				s->hosts.v[i]);
	for (size_t i = 0; i < s->tags.n; i++)
		if (!fleet_has(fleet, s->tags.v[i], true))
			return err_set(e, ERR_MISSING, "no host has the tag %.64s", s->tags.v[i]);
	for (size_t i = 0; i < s->checks.n; i++)
		if (!catalogue_check(checks, s->checks.v[i]) && !upgrade_is_removed(s->checks.v[i]))
			return fleet_no_check(checks, s->checks.v[i], ERR_MISSING, e);
	return 0;
}

/* ---- writing ---- */

static void write_list(struct buf *out, const char *key, const struct strs *list)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();

	doc_set_strs(d, key, list);
	if (list->n) {
		buf_addf(out, "\n  %s: ", key);
		yaml_write_flow(out, doc_get(d, key));
	}
}

static void write_exception(struct buf *out, const struct silence *s)
{
	char until[TIME_RFC3339];

	buf_adds(out, "- check: ");
	yaml_write_word(out, s->checks.v[0]);
	write_list(out, "hosts", &s->hosts);
	write_list(out, "tags", &s->tags);
	write_list(out, "items", &s->items);
	buf_addf(out, "\n  state: %s", finding_state_name(s->state));
	if (s->until_ms != SILENCE_FOREVER) {
		time_format(until, s->until_ms);
		buf_addf(out, "\n  until: %.10s", until);
	}
	buf_adds(out, "\n  by: ");
	yaml_write_word(out, s->who);
	buf_adds(out, "\n  reason: ");
	yaml_write_word(out, s->reason);
	buf_addc(out, '\n');
}

static bool is_dropped(const struct silence *s, const struct exceptions_edit *edit)
{
	return str_eq(s->key, edit->remove) || s->until_ms <= edit->now_ms;
}

static void write_kept(struct buf *out, const char *text, const struct exceptions *old,
	const struct exceptions_edit *edit)
{
	bool dropped = false;
	size_t next = 0;

	for (int line = 1; *text; line++) {
		size_t n = strcspn(text, "\n");

		while (next < old->count && old->entries[next].line <= line)
			dropped = is_dropped(&old->entries[next++].silence, edit);
		if (!dropped || *text == '#')
			buf_addf(out, "%.*s\n", (int)n, text);
		text += n + (text[n] != '\0');
	}
}

/* Verify the edited exceptions.yml, since line-based edits do not work for every YAML style. */
static bool edit_succeeded(const struct exceptions *old, const struct exceptions *new,
	const struct exceptions_edit *edit)
{
	size_t kept = 0;

	for (size_t i = 0; i < old->count; i++) {
		const struct silence *s = &old->entries[i].silence;

		if (!is_dropped(s, edit) &&
			(kept == new->count || !str_eq(s->key, new->entries[kept++].silence.key)))
			return false;
	}
	return new->count == kept + edit->add_count;
}

static int cannot_edit(struct err *e)
{
	return err_prefix(e, "cannot edit " EXCEPTIONS_FILE "; change it by hand");
}

int exceptions_edit(
	struct buf *out, const char *text, const struct exceptions_edit *edit, struct err *e)
{
	CLEANUP(exceptions_finish) struct exceptions old = {0}, new = {0};

	if (exceptions_read(&old, EXCEPTIONS_FILE, text, strlen(text), e))
		return cannot_edit(e);
	write_kept(
		out, *text ? text : "# Accepted exceptions: see opsdeck-silences(5).", &old, edit);
	for (size_t i = 0; i < edit->add_count; i++)
		write_exception(out, &edit->add[i]);
	if (exceptions_read(&new, EXCEPTIONS_FILE, buf_str(out), out->len, e))
		return cannot_edit(e);
	if (edit_succeeded(&old, &new, edit))
		return 0;
	err_set(e, ERR_INPUT, "each entry must begin a line with \"- \"");
	return cannot_edit(e);
}

struct doc *silence_to_doc(const struct silence *s)
{
	struct doc *d = doc_new_map();
	char id[32];

	snprintf(id, sizeof id, "S-%" PRId64, s->id);
	doc_set_str(d, "id", id);
	doc_set_str(d, "kind", silence_table[s->type].name);
	doc_set_str(d, "file", s->key ? EXCEPTIONS_FILE : NULL);
	doc_set_strs(d, "hosts", &s->hosts);
	doc_set_strs(d, "tags", &s->tags);
	doc_set_strs(d, "checks", &s->checks);
	doc_set_strs(d, "items", &s->items);
	doc_set_str(d, "by", s->who);
	doc_set_str(d, "reason", s->reason);
	doc_set(d, "from", time_to_doc(s->from_ms));
	doc_set(d, "until",
		s->until_ms == SILENCE_FOREVER ? doc_new_null() : time_to_doc(s->until_ms));
	return d;
}
