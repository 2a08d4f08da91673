#include "config.h"

#include "judge/parse/readers.h"

#include <inttypes.h>
#include <stdio.h>
#include <sys/stat.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "base/codec/redact/private_files.h"
#include "base/codec/tar.h"
#include "base/codec/yaml.h"
#include "base/codec/redact/hide_values.h"
#include "config/manifest.h"

/* Normalise a path: "./a/b" becomes "a/b", the root is ".". Return NULL if it leaves the root. */
static const char *clean_path(const char *path)
{
	while (path[0] == '.' && path[1] == '/')
		path += 2;
	if (!*path || (path[0] == '.' && !path[1]))
		return ".";
	return manifest_path_ok(path) ? path : NULL;
}

static struct doc *entry_base(const char *path, const struct tar_entry *t)
{
	struct doc *d = doc_new_map();
	char mode[8];

	snprintf(mode, sizeof mode, "%04o", t->mode & 07777);
	doc_set_str(d, "path", path);
	doc_set_str(d, "type", tar_type_name(t->type));
	doc_set_str(d, "mode", mode);
	doc_set_int(d, "uid", t->uid);
	doc_set_int(d, "gid", t->gid);
	if (t->link)
		doc_set_str(d, "link", t->link);
	return d;
}

static void add_header(struct buf *out, const char *path, const struct tar_entry *t)
{
	buf_addf(out, "== %s %s %04o %" PRId64 ":%" PRId64, path, tar_type_name(t->type),
		t->mode & 07777, t->uid, t->gid);
	if (t->link)
		buf_addf(out, " -> %s", t->link);
	if (t->type == TAR_FILE)
		buf_addf(out, " %zu bytes", t->size);
	buf_addc(out, '\n');
}

/* Add a file's redacted text as "text" and its hash as "sha256". Binary files have only the
 * hash. */
static void add_content(
	struct doc *value, const char *data, size_t size, const struct redact *redact)
{
	char hex[SHA256_HEX];
	CLEANUP(buf_finish) struct buf shown = {0};

	doc_set_int(value, "size", (int64_t)size);
	if (file_is_text(data, size)) {
		redact_text(&shown, redact, data, size);
		sha256_hex(hex, buf_str(&shown), shown.len);
		doc_set(value, "text", doc_new_strn(buf_str(&shown), shown.len));
	} else if (redact) { /* a plain hash would confirm a guess of a password in the file */
		hmac_sha256_hex(hex, redact->place, SHA256_HEX - 1, data, size);
	} else {
		sha256_hex(hex, data, size);
	}
	doc_set_str(value, "sha256", hex);
}

/* For `yaml: true`: add the parsed YAML as "value", or "error" if it cannot be parsed. */
static void add_yaml(struct doc *value, const char *path)
{
	const struct doc *text = doc_get(value, "text");
	struct doc *read = NULL;
	struct err e = {0};

	if (!text || (!str_ends(path, ".yml") && !str_ends(path, ".yaml")))
		return;
	if (yaml_read_foreign(&read, doc_str(text), doc_str_len(text), path_base(path), &e))
		doc_set_str(value, "error", e.msg);
	doc_set(value, "value", read ? read : doc_new_null());
}

void parse_content(struct doc *value, const struct doc *raw, const struct doc *options,
	const struct redact *redact)
{
	const char *path = doc_get_str(raw, "path", ""), *data = doc_get_str(raw, "data", "");
	size_t size = doc_str_len(doc_get(raw, "data"));
	struct redact of_file;
	CLEANUP(buf_finish) struct buf shown = {0};

	add_content(value, data, size, redact_in_file(&of_file, redact, path));
	hide_file_values(&shown, redact, path, data, size);
	if (redact && (file_is_secret(redact->files, path) || !str_eq(buf_str(&shown), data) ||
			      !file_is_open(path, doc_get_bool(raw, "public", false), data, size)))
		doc_set_bool(value, "secret", true);
	if (doc_get_bool(options, "yaml", false))
		add_yaml(value, path);
}

struct opened {
	struct doc *values, *raws;
	struct buf *text;
	const struct redact *redact;
	const struct doc *options;
	struct strs *closed; /* directories that are not world-searchable, each ending in "/" */
};

static bool is_in_closed_dir(const struct opened *o, const char *path)
{
	for (size_t i = 0; i < o->closed->n; i++)
		if (str_eq(o->closed->v[i], "./") || str_starts(path, o->closed->v[i]))
			return true;
	return false;
}

static int add_entry(const struct opened *o, const struct tar_entry *t, struct err *e)
{
	const char *path = clean_path(t->path);
	struct doc *value, *raw;

	if (!path)
		return err_set(e, ERR_INPUT, "a path in the archive leaves its root");
	value = entry_base(path, t);
	raw = entry_base(path, t);
	add_header(o->text, path, t);
	if (t->type == TAR_DIR && !(t->mode & S_IXOTH))
		strs_addf(o->closed, "%s/", path);
	if (t->type == TAR_FILE) {
		const char *data = t->size ? t->data : "";
		bool is_public = (t->mode & S_IROTH) && !is_in_closed_dir(o, path);

		doc_set(raw, "data", doc_new_strn(data, t->size));
		doc_set_bool(raw, "public", is_public);
		parse_content(value, raw, o->options, o->redact);
	}
	doc_push(o->values, value);
	doc_push(o->raws, raw);
	return 0;
}

int parse_tar(struct doc **value, struct doc **raw, struct buf *text, const char *s, size_t n,
	const struct doc *options, const struct redact *redact, struct err *e)
{
	CLEANUP(strs_finish) struct strs closed = {0};
	const struct opened o = {.closed = &closed,
		.values = *value = doc_new_list(),
		.raws = *raw = doc_new_list(),
		.text = text,
		.redact = redact,
		.options = options};
	struct tar_entry entry;
	struct tar tar;
	int more;

	tar_init(&tar, s, n);
	while ((more = tar_next(&tar, &entry, e)) > 0) {
		more = add_entry(&o, &entry, e);
		if (more)
			break;
		if (doc_len(*value) > PARSE_ROWS_MAX) {
			more = err_set(e, ERR_LIMIT,
				"the host's list of files has more than %d entries",
				PARSE_ROWS_MAX);
			break;
		}
	}
	tar_finish(&tar);
	if (!more && !doc_len(*value))
		more = err_set(
			e, ERR_INPUT, "the archive is empty: tar on the host returned no files");
	if (!more)
		return 0;
	doc_free(*value);
	doc_free(*raw);
	*value = *raw = NULL;
	return -1;
}
