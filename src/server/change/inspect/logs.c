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
#include "model/finding/values.h"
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

/* What to do if the check names no log. */
#define OTHER_LOGS                                                                                 \
	"see the logs of the container or unit behind it, in the check containers or units"

/* Fill in the placeholders of a check's log source for an item, and add it to `out`. Add nothing if
 * the item has no value for a column that the source names. */
static void add_source(struct strs *out, const char *source, const char *item, const char *values)
{
	const char *dot = strrchr(item, '.');
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(strs_finish) struct strs words = {0};

	for (const char *s = source; *s; s++) {
		CLEANUP_FREE char *name = *s == '{' ? xstrndup(s + 1, strcspn(s + 1, "}")) : NULL;
		struct value value;
		size_t skip = 0;

		if (!name) {
			buf_addc(&text, *s);
			continue;
		}
		if (str_starts(name, CHECK_HIDDEN_PREFIX))
			skip = strlen(CHECK_HIDDEN_PREFIX);
		if (str_starts(s, CHECK_LOGS_STEM))
			buf_add(&text, item, dot ? (size_t)(dot - item) : strlen(item));
		else if (str_starts(s, CHECK_LOGS_ITEM))
			buf_adds(&text, item);
		else if (values_get(values, name + skip, &value) && value.len)
			buf_add(&text, value.text, value.len);
		else
			return;
		s = strchr(s, '}');
	}
	if (!str_starts(source, "container-log ")) {
		strs_add_once(out, buf_str(&text));
		return;
	}
	/* An item such as a project can stand for several containers. */
	strs_split(&words, buf_str(&text), ' ');
	for (size_t i = 1; i < words.n; i++) {
		CLEANUP_FREE char *entry = xasprintf("%s %s", words.v[0], words.v[i]);

		strs_add_once(out, entry);
	}
}

/* Add a log source for the named item or, if `item` is empty, for each item that is not ok. */
static void add_sources(
	struct strs *out, const char *source, const struct finding *f, const char *item)
{
	if (*item || !strchr(source, '{'))
		add_source(out, source, item, NULL);
	for (size_t i = 0; i < f->item_count; i++)
		if (*item ? str_eq(f->items[i].name, item) : f->items[i].state != FINDING_OK)
			add_source(out, source, f->items[i].name, f->items[i].values);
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
	doc_set_str(part->doc, "name", spec.object);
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

static int refuse_without_log(const struct finding *f, const char *item, struct err *e)
{
	for (size_t i = 0; !*item && i < f->item_count; i++)
		if (finding_state_is_problem(f->items[i].state))
			item = f->items[i].name;
	if (*item)
		return err_set(e, ERR_MISSING,
			"opsdeck does not know which log belongs to %.200s: " OTHER_LOGS, item);
	return err_set(e, ERR_MISSING,
		"%s: name an item, such as a unit or container, to see its logs",
		f->check && finding_state_is_problem(f->state)
			? "the problem is not that of a single item"
			: "no item is failing");
}

/* Fetch a finding's logs: {host, check, item?} -> {parts: [{command, lines, omitted, problem}]}.
 * Without `item`, the request is about the items that are not ok. `omitted` counts the lines before
 * `lines`. Nothing is stored. ERR_MISSING if there is no such host or check, or no log to fetch. */
int handle_logs(struct req *r, struct err *e)
{
	const char *host = req_str(r, "host", e), *check = host ? req_str(r, "check", e) : NULL;
	const char *item = doc_get_str(r->args, "item", "");
	CLEANUP(strs_finish) struct strs hosts = {0}, entries = {0};
	CLEANUP(finding_finish) struct finding f = {0};
	const struct check *c;
	const struct host *h;
	struct log_request *l;

	if (!check || batch_find(&h, &c, r->core, host, check, e))
		return -1;
	if (!c->logs.n)
		return err_set(e, ERR_MISSING,
			"check %s has no logs to show: its runbook says where to look", check);
	if (reader_finding(r->core->reader, host, check, &f, e) && e->code != ERR_MISSING)
		return -1;
	for (size_t i = 0; i < c->logs.n; i++)
		add_sources(&entries, c->logs.v[i], &f, item);
	if (!entries.n)
		return refuse_without_log(&f, item, e);
	strs_add(&hosts, host);
	l = xcalloc(1, sizeof *l);
	*l = (struct log_request){.r = r, .parts = doc_new_list(), .waiting = 1};
	for (size_t i = 0; i < entries.n && i <= PARTS_MAX; i++)
		start_part(l, &hosts, entries.v[i]);
	end_part(l);
	return 0;
}
