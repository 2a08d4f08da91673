#include "config.h"

#include "config/finding_json.h"

#include <math.h>

#include "base/clock.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "model/finding/finding.h"
#include "model/finding/sample.h"
#include "model/finding/values.h"
#include "model/snapshot.h"

long long time_from_doc(const struct doc *d, const char *key)
{
	int64_t ms;

	return time_parse(doc_get_str(d, key, ""), &ms) ? ms : 0;
}

struct doc *time_to_doc(long long ms)
{
	char text[TIME_RFC3339];

	if (!ms)
		return doc_new_null();
	time_format(text, ms);
	return doc_new_str(text);
}

struct doc *finding_items_to_doc(const struct finding *f)
{
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < f->item_count; i++) {
		struct doc *d = doc_new_map();

		doc_set_str(d, "name", f->items[i].name);
		doc_set_str(d, "state", finding_state_name(f->items[i].state));
		doc_set_str(d, "text", f->items[i].text);
		doc_push(list, d);
	}
	return list;
}

struct doc *value_to_doc(const struct value *v)
{
	bool whole = fabs(v->number) < 1e15 && v->number == floor(v->number);
	struct doc *number, *both;

	if (isnan(v->number))
		return v->len ? doc_new_strn(v->text, v->len) : doc_new_null();
	number = whole ? doc_new_int((int64_t)v->number) : doc_new_real(v->number);
	if (!v->len)
		return number;
	both = doc_new_map();
	doc_set(both, "value", number);
	doc_set(both, "text", doc_new_strn(v->text, v->len));
	return both;
}

static struct doc *metrics_doc(const struct finding *f)
{
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < f->metric_count; i++) {
		struct doc *d = doc_new_map();

		doc_set_str(d, "name", f->metrics[i].name);
		doc_set_str(d, "unit", f->metrics[i].unit);
		doc_set(d, "value", doc_new_real(f->metrics[i].value));
		doc_push(list, d);
	}
	return list;
}

static struct doc *parse_or_null(const char *json)
{
	struct doc *d = json_parse(json);

	return d ? d : doc_new_null();
}

struct doc *finding_to_doc(const struct finding *f, bool whole)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "host", f->host);
	doc_set_str(d, "check", f->check);
	doc_set_str(d, "state", finding_state_name(f->state));
	doc_set_str(d, "condition", finding_condition_name(f->condition));
	doc_set_str(d, "summary", f->summary);
	doc_set(d, "at", time_to_doc(f->at_ms));
	doc_set(d, "since", time_to_doc(f->since_ms));
	doc_set_int(d, "every_seconds", f->every_ms / 1000);
	doc_set_int(d, "added", f->added);
	doc_set_int(d, "removed", f->removed);
	doc_set_str(d, "fingerprint", f->fingerprint);
	doc_set_bool(d, "silenced", f->silenced || f->host_silenced);
	doc_set(d, "items", finding_items_to_doc(f));
	doc_set(d, "metrics", metrics_doc(f));
	if (whole) {
		doc_set(d, "facts", parse_or_null(f->facts));
		doc_set(d, "diff", parse_or_null(f->diff));
	}
	return d;
}

struct doc *sample_to_doc(const struct sample *s, size_t max)
{
	struct doc *d = doc_new_map();
	size_t out = s->out_len < max ? s->out_len : max;
	size_t err = s->err_len < max ? s->err_len : max;

	doc_set_str(d, "check", s->check);
	doc_set_str(d, "command", s->command);
	if (s->item)
		doc_set_str(d, "item", s->item);
	doc_set_str(d, "status", sample_status_name(s->status));
	doc_set_int(d, "exit", s->exit_status);
	doc_set(d, "stdout", doc_new_strn(s->out ? s->out : "", s->out ? out : 0));
	doc_set(d, "stderr", doc_new_strn(s->err ? s->err : "", s->err ? err : 0));
	doc_set_bool(d, "truncated", s->truncated || out < s->out_len || err < s->err_len);
	doc_set(d, "at", time_to_doc(s->at_ms));
	doc_set_int(d, "duration_ms", s->duration_ms);
	doc_set_str(d, "note", s->note);
	return d;
}

struct doc *transition_to_doc(const struct transition *t)
{
	struct doc *d = doc_new_map();

	doc_set(d, "at", time_to_doc(t->at_ms));
	doc_set_str(d, "host", t->host);
	doc_set_str(d, "check", t->check);
	doc_set_str(d, "from", finding_state_name(t->from));
	doc_set_str(d, "to", finding_state_name(t->to));
	doc_set_str(d, "summary", t->summary);
	doc_set_str(d, "cause", t->cause);
	return d;
}
