#include "config.h"

#include "cli/repo/schemas.h"

#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/codec/json.h"
#include "base/codec/yaml.h"
#include "config/check/params.h"
#include "config/estate.h"

#define SOURCE "data/schemas.yml"
#define SOURCE_MAX ((size_t)1 << 20)

static const struct {
	const char *name, *path;
} files[] = {{"fleet", "fleet.yml"}, {"policy", "policy.yml"}, {"notify", "notify.yml"},
	{"exceptions", EXCEPTIONS_FILE}};

#define FILE_COUNT (sizeof files / sizeof *files)

char *schemas_modeline(const char *path)
{
	for (size_t i = 0; i < FILE_COUNT; i++)
		if (str_eq(files[i].path, path))
			return xasprintf("# yaml-language-server: $schema=" SCHEMAS_DIR
					 "/%s.json\n",
				files[i].name);
	return xstrdup("");
}

/* Define a string type with `names` as examples: editors suggest them, but accept others. */
static void define_names(struct doc *definitions, const char *name, const struct strs *names)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "type", "string");
	doc_set_strs(d, "examples", names);
	doc_set(definitions, name, d);
}

static struct doc *param_schema(const struct check *c, const struct doc *declared)
{
	const char *type = doc_get_str(declared, "type", "any");
	const char *unit = doc_get_str(declared, "unit", NULL);
	CLEANUP_FREE char *help = xasprintf("%s: %s%s%s", c->name,
		doc_get_str(declared, "help", ""), unit ? ", in " : "", unit ? unit : "");
	struct doc *d = doc_new_map();

	doc_set_str(d, "description", help);
	if (str_eq(type, "number") || str_eq(type, "integer") || str_eq(type, "bool"))
		doc_set_str(d, "type", str_eq(type, "bool") ? "boolean" : type);
	if (doc_get(declared, "default"))
		doc_set(d, "default", doc_copy(doc_get(declared, "default")));
	if (doc_get(declared, "choices"))
		doc_set(d, "examples", doc_copy(doc_get(declared, "choices")));
	return d;
}

/* Define an object type that allows only `properties`. Takes ownership of `properties`. */
static void define_map(struct doc *definitions, const char *name, struct doc *properties)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "type", "object");
	doc_set(d, "properties", properties);
	doc_set_bool(d, "additionalProperties", false);
	doc_set(definitions, name, d);
}

static void define_checks(struct doc *definitions, const struct catalogue *all)
{
	CLEANUP(strs_finish) struct strs checks = {0}, tags = {0};
	struct doc *params = doc_new_map(), *every = doc_new_map();

	for (const struct check *c = all->checks; c && c < all->checks + all->check_count; c++) {
		CLEANUP(doc_freep) struct doc *declared = json_parse(c->params);
		struct doc *time = doc_new_map();

		strs_add(&checks, c->name);
		strs_merge(&tags, &c->tags);
		for (size_t i = 0; i < doc_len(declared); i++)
			doc_set(params, doc_key(declared, i),
				param_schema(c, doc_value(declared, i)));
		doc_set_str(time, "$ref", "#/definitions/duration");
		doc_set(every, c->name, time);
	}
	define_names(definitions, "check", &checks);
	define_names(definitions, "tag", &tags);
	define_map(definitions, "params", params);
	define_map(definitions, "every", every);
}

static void define_estate(struct doc *definitions, const struct estate *in)
{
	CLEANUP(strs_finish) struct strs hosts = {0};

	for (size_t i = 0; i < in->fleet->host_count; i++)
		strs_add(&hosts, in->fleet->hosts[i].name);
	define_names(definitions, "host", &hosts);
	define_names(definitions, "group", &in->fleet->groups);
	define_checks(definitions, in->catalogue);
}

static int write_if_changed(
	const char *directory, const char *name, const char *text, struct err *e)
{
	CLEANUP_FREE char *path = path_join(directory, name);
	CLEANUP(buf_finish) struct buf old = {0};

	if (!file_read(&old, path, BUF_MAX_DEFAULT, NULL) && str_eq(buf_str(&old), text))
		return 0;
	return file_write(path, text, strlen(text), 0644, e);
}

int schemas_write(const char *dir, const struct estate *in, struct err *e)
{
	CLEANUP_FREE char *path = path_join(estate_datadir(), SOURCE),
			  *directory = path_join(dir, SCHEMAS_DIR);
	CLEANUP(doc_freep) struct doc *source = NULL, *definitions = NULL;
	CLEANUP(buf_finish) struct buf text = {0};

	if (file_read(&text, path, SOURCE_MAX, NULL))
		return 0;
	if (yaml_read(&source, buf_str(&text), text.len, path, e) || dir_make(directory, 0777, e) ||
		write_if_changed(directory, ".gitignore", "*\n", e))
		return -1;
	definitions = doc_copy(doc_get(source, "definitions"));
	define_estate(definitions, in);
	for (size_t i = 0; i < FILE_COUNT; i++) {
		CLEANUP(doc_freep) struct doc *schema = doc_copy(doc_get(source, files[i].name));
		CLEANUP_FREE char *name = xasprintf("%s.json", files[i].name);

		doc_set_str(schema, "$schema", "http://json-schema.org/draft-07/schema#");
		doc_set(schema, "definitions", doc_share(definitions));
		buf_reset(&text);
		json_write(&text, schema);
		if (write_if_changed(directory, name, buf_str(&text), e))
			return -1;
	}
	return 0;
}
