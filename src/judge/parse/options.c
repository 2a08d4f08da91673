#include "config.h"

#include "judge/parse/parse.h"

#include "base/buf.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "config/check/check.h"
#include "judge/parse/readers.h"
#include "model/fleet/check.h"

const char *parse_type(const struct doc *command)
{
	const struct doc *read = doc_get(command, "read");

	return doc_str(read) ? doc_str(read) : doc_get_str(read, "type", "");
}

const struct doc *parse_options(const struct doc *command)
{
	const struct doc *read = doc_get(command, "read");

	return doc_type(read) == DOC_MAP ? read : NULL;
}

static int check_columns(const struct doc *options, const char *source, struct err *e)
{
	const struct doc *columns = doc_get(options, "columns");

	if (!columns)
		return 0;
	if (doc_type(columns) != DOC_LIST || !doc_len(columns) ||
		doc_len(columns) > PARSE_COLUMNS_MAX)
		return doc_err(e, source, columns,
			"`columns` must list the names of the columns in the command's output");
	for (size_t i = 0; i < doc_len(columns); i++)
		if (str_empty(doc_str(doc_at(columns, i))))
			return doc_err(e, source, doc_at(columns, i), "a column needs a name");
	return 0;
}

static int check_texts(const struct doc *options, const char *source, struct err *e)
{
	static const char *const keys[] = {"separator", "start", "end", "public"};

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		const struct doc *v = doc_get(options, keys[i]);

		if (v && str_empty(doc_str(v)))
			return doc_err(e, source, v, "%s must be a text", keys[i]);
	}
	return 0;
}

static int check_names(const struct doc *options, const char *source, struct err *e)
{
	const struct doc *names = doc_get(options, "names");

	if (names && (doc_type(names) != DOC_LIST || !doc_len(names)))
		return doc_err(e, source, names, "`names` must be a list of metrics");
	for (size_t i = 0; i < doc_len(names); i++)
		if (str_empty(doc_str(doc_at(names, i))))
			return doc_err(e, source, doc_at(names, i), "a metric needs a name");
	return 0;
}

static int check_exits(const struct doc *exits, const char *source, struct err *e)
{
	if (!exits || str_eq(doc_str(exits), "any"))
		return 0;
	if (doc_type(exits) != DOC_LIST || !doc_len(exits))
		return doc_err(e, source, exits, "`exits` must be a list of exit statuses, or any");
	for (size_t i = 0; i < doc_len(exits); i++) {
		const struct doc *at = doc_at(exits, i);

		if (doc_type(at) != DOC_INT || doc_int(at) < 0 || doc_int(at) > 255)
			return doc_err(e, source, at, "an exit status is a number from 0 to 255");
	}
	return 0;
}

static int unknown_type(const struct doc *command, const char *source, struct err *e)
{
	const struct doc *read = doc_get(command, "read");
	CLEANUP(buf_finish) struct buf all = {0};

	for (int i = 0; i < READ_TYPE_COUNT; i++)
		buf_addf(&all, "%s%s", i ? ", " : "", read_type_name((enum read_type)i));
	doc_err(e, source, read ? read : command, "the value of `read` must be one of %s",
		buf_str(&all));
	return -1;
}

int parse_check_options(const struct doc *command, const char *source, struct err *e)
{
	const struct doc *options = parse_options(command);
	enum read_type type;

	if (!read_type_parse(parse_type(command), &type))
		return unknown_type(command, source, e);
	if (options && doc_only_keys(options, source, "read", check_keys_read(type), e))
		return -1;
	if (check_columns(options, source, e) || check_texts(options, source, e) ||
		check_names(options, source, e))
		return -1;
	return check_exits(doc_get(command, "exits"), source, e);
}
