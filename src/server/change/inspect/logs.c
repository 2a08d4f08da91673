/*
 * Fetch the logs that explain a finding, as listed in the check's `logs` key. Each log is read by
 * an inspection, so the host's boundary decides what is shown, whoever asks.
 */
#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "server/change/inspect/inspect.h"
#include "base/codec/doc.h"
#include "model/fleet/inspect_topic.h"
#include "store/read.h"
#include "server/sweep/batch.h"

#define PARTS_MAX 6 /* maximum logs per request; below the limit of concurrent inspections */

struct log_request {
	struct req *r;
	struct doc *parts;
	size_t waiting;
};

struct log_part {
	struct log_request *of;
	struct doc *doc; /* the excerpt from one log; owned by the response */
};

static void add_failing_items(
	struct strs *out, struct reader *reader, const char *host, const char *check)
{
	CLEANUP(finding_finish) struct finding f = {0};
	struct err e;

	if (reader_finding(reader, host, check, &f, &e))
		return;
	for (size_t i = 0; i < f.item_count; i++)
		if (f.items[i].state != FINDING_OK)
			strs_add(out, f.items[i].name);
}

/* Insert the item's name into the placeholders of a check's log source. Caller frees. */
static char *fill_in(const char *entry, const char *item)
{
	const char *dot = strrchr(item, '.');
	struct buf out = {0};

	for (const char *s = entry; *s; s++) {
		if (*s != '{') {
			buf_addc(&out, *s);
			continue;
		}
		if (dot && str_starts(s, CHECK_LOGS_STEM))
			buf_add(&out, item, (size_t)(dot - item));
		else
			buf_adds(&out, item);
		s = strchr(s, '}');
	}
	return buf_take(&out);
}

static void end_part(struct log_request *l)
{
	struct doc *result;

	if (--l->waiting)
		return;
	result = doc_new_map();
	doc_set(result, "parts", l->parts);
	req_answer(l->r, result);
	free(l);
}

static void on_inspected(void *arg, struct doc *answers)
{
	CLEANUP_FREE struct log_part *part = arg;
	CLEANUP(strs_finish) struct strs lines = {0};
	const struct doc *answer = doc_at(answers, 0);
	const char *text = doc_get_str(answer, "text", "");

	for (const char *end; (end = strchr(text, '\n')); text = end + 1)
		strs_addn(&lines, text, (size_t)(end - text));
	doc_set_strs(part->doc, "lines", &lines);
	doc_set_int(part->doc, "omitted", doc_get_int(answer, "omitted", 0));
	if (!lines.n)
		doc_set_str(
			part->doc, "problem", doc_get_str(answer, "problem", "no recent lines"));
	doc_free(answers);
	end_part(part->of);
}

/* Start fetching one log. `entry` has the form "TOPIC NAME". */
static void start_part(struct log_request *l, const struct strs *hosts, const char *entry)
{
	CLEANUP_FREE char *command = xasprintf("inspect %s", entry);
	const struct inspect_spec spec = {.hosts = hosts,
		.topic = inspect_topic_of_log(entry),
		.object = strchr(entry, ' ') + 1};
	struct log_part *part = xcalloc(1, sizeof *part);
	struct err e;

	*part = (struct log_part){.of = l, .doc = doc_new_map()};
	doc_set_str(part->doc, "command", command);
	doc_push(l->parts, part->doc);
	if (doc_len(l->parts) > PARTS_MAX) {
		err_set(&e, ERR_LIMIT,
			"this log and any further ones are left out, because there are too many: "
			"name an item, such as one unit or container");
	} else if (!inspect_check_object(spec.topic, spec.object, &e) &&
		   !inspect_start(l->r->core, &spec, on_inspected, part, &e)) {
		l->waiting++;
		return;
	}
	doc_set_str(part->doc, "problem", e.msg);
	free(part);
}

/* Fetch a finding's logs: {host, check, item?} -> {parts: [{command, lines, omitted, problem}]}.
 * Without `item`, the request is about the items that are not ok. `omitted` counts the lines before
 * `lines`. Nothing is stored. ERR_MISSING if there is no such host or check, or no log to fetch. */
int handle_logs(struct req *r, struct err *e)
{
	const char *host = req_str(r, "host", e), *check = host ? req_str(r, "check", e) : NULL;
	const char *item = doc_get_str(r->args, "item", "");
	CLEANUP(strs_finish) struct strs hosts = {0}, items = {0}, entries = {0};
	const struct check *c;
	const struct host *h;
	struct log_request *l;

	if (!check || batch_find(&h, &c, r->core, host, check, e))
		return -1;
	if (!c->logs.n)
		return err_set(
			e, ERR_MISSING, "check %s has no logs to show: " CHECK_LOGS_ADVICE, check);
	if (*item)
		strs_add(&items, item);
	else
		add_failing_items(&items, r->core->reader, host, check);
	for (size_t i = 0; i < c->logs.n; i++) {
		if (!strchr(c->logs.v[i], '{'))
			strs_add(&entries, c->logs.v[i]);
		else
			for (size_t k = 0; k < items.n; k++)
				strs_take(&entries, fill_in(c->logs.v[i], items.v[k]));
	}
	if (!entries.n)
		return err_set(e, ERR_MISSING,
			"no item is failing: name an item, such as a unit or container, to see its "
			"logs");
	strs_add(&hosts, host);
	l = xcalloc(1, sizeof *l);
	*l = (struct log_request){.r = r, .parts = doc_new_list(), .waiting = 1};
	for (size_t i = 0; i < entries.n && i <= PARTS_MAX; i++)
		start_part(l, &hosts, entries.v[i]);
	end_part(l);
	return 0;
}
