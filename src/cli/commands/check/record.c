#include "config.h"

#include "cli/commands/check/record.h"

#include <stdio.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"

/* U+FFFD: the server sends it in place of bytes that are not UTF-8. */
#define NO_TEXT "\xEF\xBF\xBD"

static struct doc *convert_sample(const struct doc *s)
{
	const char *command = doc_get_str(s, "command", "?"), *out = doc_get_str(s, "stdout", "");
	const char *status = doc_get_str(s, "status", "ran"), *note = doc_get_str(s, "note", NULL);
	struct doc *d = doc_new_map();

	if (doc_get_str(s, "item", NULL))
		doc_set_str(d, "name", doc_get_str(s, "item", NULL));
	if (!str_eq(status, "ran"))
		doc_set_str(d, "status", status);
	else
		doc_set_int(d, "exit", doc_get_int(s, "exit", 0));
	if (*out)
		doc_set_str(d, "stdout", out);
	if (!str_empty(doc_get_str(s, "stderr", "")))
		doc_set_str(d, "stderr", doc_get_str(s, "stderr", ""));
	if (note)
		doc_set_str(d, "note", note);
	if (doc_get_bool(s, "truncated", false)) {
		doc_set_bool(d, "truncated", true);
		fprintf(stderr, "opsdeck: %s: too much output; the sample is cut\n", command);
	}
	if (strstr(out, NO_TEXT))
		fprintf(stderr,
			"opsdeck: %s: the output is binary; run the command yourself and add its "
			"output as stdout_base64\n",
			command);
	return d;
}

static bool has_item(const struct doc *s)
{
	return doc_get_str(s, "item", NULL);
}

/* The command's name, from the label "COMMAND ITEM". Caller frees. */
static char *command_of(const struct doc *s)
{
	const char *label = doc_get_str(s, "command", "?"), *item = doc_get_str(s, "item", NULL);
	size_t n = strlen(label), behind = item ? strlen(item) + 1 : 0;

	return xstrndup(label, behind < n ? n - behind : n);
}

/* Add the samples of `command`, starting at index i, to items. Returns how many. */
static size_t items_of(struct doc *items, const struct doc *list, size_t i, const char *command)
{
	size_t n = 0;

	for (; i + n < doc_len(list) && has_item(doc_at(list, i + n)); n++) {
		CLEANUP_FREE char *own = command_of(doc_at(list, i + n));
		bool same = str_eq(own, command);

		if (!same)
			break;
		doc_push(items, convert_sample(doc_at(list, i + n)));
	}
	return n;
}

/* Group the samples by command. Samples of the same command are adjacent in the list. */
static struct doc *group_samples(const struct doc *list)
{
	struct doc *map = doc_new_map();

	for (size_t i = 0; i < doc_len(list);) {
		CLEANUP_FREE char *command = command_of(doc_at(list, i));

		if (has_item(doc_at(list, i))) {
			struct doc *each = doc_new_map(), *items = doc_new_list();

			i += items_of(items, list, i, command);
			doc_set(each, "each", items);
			doc_set(map, command, each);
		} else {
			doc_set(map, command, convert_sample(doc_at(list, i++)));
		}
	}
	return map;
}

struct doc *check_record(const struct doc *result, const char *host)
{
	const struct doc *list = doc_get(result, "samples"), *params = doc_get(result, "params");
	struct doc *d = doc_new_map();

	doc_set_str(d, "about", host);
	doc_set_str(d, "origin", "made");
	if (doc_len(list))
		doc_set_str(d, "now", doc_get_str(doc_at(list, 0), "at", ""));
	if (doc_len(params))
		doc_set(d, "params", doc_copy(params));
	doc_set(d, "samples", group_samples(list));
	return d;
}
