/* Parses the list of a host's watched files; host/watch.sh describes the format. */
#include "config.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "base/buf.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "config/manifest.h"
#include "judge/parse/readers.h"

struct listing {
	struct doc *entries; /* map from a file's path to its attributes */
	struct doc *blind;
	struct buf *text;
};

/* Split the first word off *rest, in place, and return that word. */
static char *take_word(char **rest)
{
	char *word = *rest;

	*rest += strcspn(*rest, " ");
	if (**rest)
		*(*rest)++ = '\0';
	return word;
}

static const char *type_name(unsigned long mode)
{
	return S_ISREG(mode)			? "file"
	       : S_ISDIR(mode)			? "dir"
	       : S_ISLNK(mode)			? "symlink"
	       : S_ISBLK(mode) || S_ISCHR(mode) ? "device"
						: "fifo";
}

static bool is_path(const char *s)
{
	return *s == '/' && manifest_path_ok(s + 1);
}

/*
 * Parse a line with a file's mode, owner and path. A file can be listed twice and be replaced in
 * between, so it counts as readable by everybody only if both lines say so.
 */
static bool read_entry(struct listing *l, const char *access, char *rest)
{
	unsigned long mode = strtoul(take_word(&rest), NULL, 16);
	long long uid, gid;
	struct doc *d;
	char bits[8];

	if (!str_int(take_word(&rest), 0, UINT32_MAX, &uid) ||
		!str_int(take_word(&rest), 0, UINT32_MAX, &gid) || !is_path(rest))
		return false;
	if ((d = (struct doc *)(uintptr_t)doc_get(l->entries, rest))) {
		if (!str_eq(access, "public"))
			doc_set_bool(d, "public", false);
		return true;
	}
	snprintf(bits, sizeof bits, "%04lo", mode & 07777);
	doc_set(l->entries, rest, d = doc_new_map());
	doc_set_str(d, "path", rest + 1);
	doc_set_str(d, "type", type_name(mode));
	doc_set_str(d, "mode", bits);
	doc_set_int(d, "uid", uid);
	doc_set_int(d, "gid", gid);
	doc_set_bool(d, "public", str_eq(access, "public"));
	buf_addf(l->text, "== %s %s %s %lld:%lld\n", rest, type_name(mode), bits, uid, gid);
	return true;
}

static bool read_line(struct listing *l, char *rest)
{
	const char *key = take_word(&rest), *word = take_word(&rest);
	struct doc *d = (struct doc *)(uintptr_t)doc_get(l->entries, rest);
	CLEANUP(buf_finish) struct buf bytes = {0};

	if (str_eq(key, "entry"))
		return read_entry(l, word, rest);
	if (str_eq(key, "blind")) {
		doc_push(l->blind, d = doc_new_map());
		doc_set_str(d, "why", word);
		doc_set_str(d, "path", rest);
	} else if (d && (str_eq(key, "sum") || str_eq(key, "id"))) {
		if (!str_eq(word, "-"))
			doc_set_str(d, key, word);
	} else if (d && (str_eq(key, "data") || str_eq(key, "link"))) {
		if (!str_eq(word, "-") && base64_decode(&bytes, word, strlen(word), NULL))
			return false;
		doc_set(d, key, doc_new_strn(buf_str(&bytes), bytes.len));
	}
	return true;
}

/* Copy a host's file listing to `raw` and count regular files. Report unhashed files as unread. */
static int64_t take_entries(struct doc *raw, const struct listing *l)
{
	int64_t files = 0;

	for (size_t i = 0; i < doc_len(l->entries); i++) {
		const struct doc *d = doc_value(l->entries, i);
		struct doc *blind;

		doc_push(raw, doc_copy(d));
		if (!str_eq(doc_get_str(d, "type", NULL), "file"))
			continue;
		files++;
		if (doc_get(d, "sum") || doc_get(d, "id"))
			continue;
		doc_push(l->blind, blind = doc_new_map());
		doc_set_str(blind, "why", "unread");
		doc_set_str(blind, "path", doc_key(l->entries, i));
	}
	return files;
}

int parse_watch(struct doc **value, struct doc **raw, struct buf *text, const char *s, size_t n,
	struct err *e)
{
	CLEANUP(doc_freep) struct doc *entries = doc_new_map(), *blind = doc_new_list();
	struct listing l = {.entries = entries, .blind = blind, .text = text};
	CLEANUP_FREE char *copy = xstrndup(s, n);
	bool ended = false;
	char *rest;

	for (char *line = strtok_r(copy, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
		ended = str_eq(line, "end");
		if (!read_line(&l, line))
			return err_set(e, ERR_INPUT, "the host's list of files is damaged");
		if (doc_len(entries) + doc_len(blind) > PARSE_ROWS_MAX)
			return err_set(e, ERR_LIMIT,
				"the host's list of files has more than %d entries",
				PARSE_ROWS_MAX);
	}
	if (!ended)
		return err_set(e, ERR_INPUT, "the host's list of files is incomplete");
	*value = doc_new_map();
	doc_set_int(*value, "files", take_entries(*raw = doc_new_list(), &l));
	doc_set(*value, "blind", TAKE(blind));
	return 0;
}

struct doc *parse_watch_entries(
	const struct doc *raw, const struct doc *options, const struct redact *redact)
{
	static const char *const keys[] = {"path", "type", "mode", "uid", "gid", "public"};
	struct doc *entries = doc_new_list();

	for (size_t i = 0; i < doc_len(raw); i++) {
		const struct doc *from = doc_at(raw, i);
		struct doc *entry = doc_new_map();

		for (size_t k = 0; k < sizeof keys / sizeof *keys; k++)
			doc_set(entry, keys[k], doc_copy(doc_get(from, keys[k])));
		if (doc_get(from, "link")) {
			CLEANUP_FREE char *link = redact_str(redact, doc_get_str(from, "link", ""));

			doc_set_str(entry, "link", link);
		}
		if (doc_get(from, "data"))
			parse_content(entry, from, options, redact);
		doc_push(entries, entry);
	}
	return entries;
}
