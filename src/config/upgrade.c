#include "config.h"

#include "config/upgrade.h"

#include <fnmatch.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/yaml.h"
#include "base/mem.h"

#define EXCEPT_SUFFIX ".except.yml"
#define EXCEPT_FILES "refs/*/*" EXCEPT_SUFFIX

/* `file` and `key` are shell patterns. `key` is the way from the top of the file to the old key,
 * with "-" for an entry of a list. */
static const struct renamed_key {
	const char *file, *key, *new_name;
} renamed_keys[] = {
	{"maintenance.yml", "/-/checks", "check"},
	{0},
};

static bool matches(const char *pattern, const char *path)
{
	return fnmatch(pattern, path, FNM_PATHNAME) == 0;
}

bool upgrade_is_merged(const char *path)
{
	return str_eq(path, "waivers.yml") || str_eq(path, "maintenance.yml") ||
	       matches(EXCEPT_FILES, path);
}

/* NULL if the text is invalid. */
static struct doc *parse_yaml(const char *text)
{
	struct doc *d;

	return yaml_read(&d, text, strlen(text), "", NULL) ? NULL : d;
}

/* Replace the i-th key of a map in the text. This moves all that follows, so edit from the end. */
static void replace_key(struct buf *text, const struct doc *map, size_t i, const char *with)
{
	CLEANUP_FREE char *old = xstrdup(buf_str(text));
	const char *at = old, *key = doc_key(map, i);
	size_t quote;

	for (int line = 1; *at && line < doc_key_line(map, i); at++)
		line += *at == '\n';
	/* Columns count characters, so skip the continuation bytes of UTF-8. */
	for (int col = 1; *at && col < doc_key_col(map, i); at++)
		col += (at[1] & 0xc0) != 0x80;
	quote = *at == '"' || *at == '\'';
	if (!str_starts(at + quote, key) || !at[quote + strlen(key)])
		return;
	buf_reset(text);
	buf_addf(text, "%.*s%s%s", (int)(at - old), old, with, at + strlen(key) + 2 * quote);
}

/* Apply one row to `d`, which is at `way` in the text. Returns true if a key was renamed. */
static bool rename_keys(
	struct buf *text, const struct renamed_key *row, const struct doc *d, const char *way)
{
	bool is_map = doc_type(d) == DOC_MAP, renamed = false;

	for (size_t i = doc_len(d); i-- > 0;) {
		CLEANUP_FREE char *below = xasprintf("%s/%s", way, is_map ? doc_key(d, i) : "-");

		if (is_map && matches(row->key, below)) {
			replace_key(text, d, i, row->new_name);
			renamed = true;
		} else {
			renamed |= rename_keys(
				text, row, is_map ? doc_value(d, i) : doc_at(d, i), below);
		}
	}
	return renamed;
}

/* The entries of refs/HOST/CHECK.except.yml must now name their host and check. */
static void add_host_and_check(struct buf *text, const char *path)
{
	CLEANUP(doc_freep) struct doc *list = parse_yaml(buf_str(text));
	CLEANUP_FREE char *stem = xstrndup(path, strlen(path) - strlen(EXCEPT_SUFFIX));
	CLEANUP(strs_finish) struct strs names = {0};

	strs_split(&names, stem, '/');
	for (size_t i = doc_len(list); names.n == 3 && i-- > 0;) {
		const struct doc *entry = doc_at(list, i);
		CLEANUP(buf_finish) struct buf keys = {0}, separator = {0};

		if (!doc_get(entry, "path"))
			continue;
		/* A map without braces begins with its first key. */
		if (doc_line(entry) == doc_key_line(entry, 0) &&
			doc_col(entry) == doc_key_col(entry, 0))
			buf_addf(&separator, "\n%*s", doc_col(entry) - 1, "");
		else
			buf_adds(&separator, ", ");
		buf_adds(&keys, "hosts: [");
		yaml_write_word(&keys, names.v[1]);
		buf_addf(&keys, "]%scheck: ", separator.data);
		yaml_write_word(&keys, names.v[2]);
		buf_addf(&keys, "%s%s", separator.data, doc_key(entry, 0));
		replace_key(text, entry, 0, keys.data);
	}
}

bool upgrade_text(struct buf *text, const char *path)
{
	bool outdated = upgrade_is_merged(path);

	if (matches(EXCEPT_FILES, path))
		add_host_and_check(text, path);
	for (const struct renamed_key *row = renamed_keys; row->file; row++)
		if (matches(row->file, path)) {
			CLEANUP(doc_freep) struct doc *top = parse_yaml(buf_str(text));

			outdated |= rename_keys(text, row, top, "");
		}
	return outdated;
}

void upgrade_append(struct buf *list, const char *text)
{
	CLEANUP_FREE char *between_others = xasprintf("- []\n%s\n- []\n", text);
	CLEANUP(doc_freep)
	struct doc *alone = parse_yaml(text), *joined = parse_yaml(between_others);

	/* This line names the schema of the old file. */
	if (str_starts(text, "# yaml-language-server:"))
		text += strcspn(text, "\n");
	if (joined)
		buf_addf(list, "%s%s", text, str_ends(text, "\n") ? "" : "\n");
	else if (doc_len(alone))
		yaml_write(list, alone);
}
