#include "config.h"

#include "model/fleet/inspect_topic.h"

#include <string.h>

#include "base/buf.h"
#include "base/strs.h"

const struct inspect_topic inspect_topics[] = {
	{.name = "file", .object = "PATH"},
	{.name = "variable", .object = "PATH", .help = "names in an env file"},
	{.name = "directory", .object = "PATH"},
	{.name = "size", .object = "PATH", .help = "what fills its disk"},
	{.name = "log", .object = "PATH", .is_log = true},
	{.name = "unit", .object = "[UNIT]"},
	{.name = "journal", .object = "UNIT|kernel", .is_log = true},
	{.name = "container", .object = "[NAME]"},
	{.name = "container-log", .object = "NAME", .is_log = true},
	{.name = "process"},
	{.name = "socket", .help = "listening"},
	{.name = "account", .object = "[USER]", .help = "and groups"},
	{.name = "package", .object = "[NAME]"},
	{0},
};

const struct inspect_topic *inspect_topic_find(const char *name)
{
	for (const struct inspect_topic *t = inspect_topics; t->name; t++)
		if (str_eq(t->name, name))
			return t;
	return NULL;
}

const struct inspect_topic *inspect_topic_of_log(const char *entry)
{
	for (const struct inspect_topic *t = inspect_topics; t->name; t++)
		if (t->is_log && str_starts(entry, t->name) && entry[strlen(t->name)] == ' ')
			return t;
	return NULL;
}

char *inspect_topic_names(void)
{
	struct buf out = {0};

	for (const struct inspect_topic *t = inspect_topics; t->name; t++)
		buf_addf(&out, "%s%s", out.len ? ", " : "", t->name);
	return buf_take(&out);
}
