#include "config.h"

#include "server/notify/deliver/document.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/safe.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/codec/redact/redact.h"
#include "config/finding_json.h"
#include "model/finding/message.h"

#define ID_BYTES 12

static void set_text(
	struct doc *d, const char *key, const char *text, bool lines, const struct redact *r)
{
	CLEANUP_FREE char *plain = redact_str(r, text ? text : "");
	CLEANUP(buf_finish) struct buf safe = {0};

	(lines ? safe_lines : safe_text)(&safe, plain, strlen(plain), SAFE_TEXT);
	doc_set_str(d, key, buf_str(&safe));
}

static void set_time(struct doc *d, const char *key, int64_t ms)
{
	char text[TIME_RFC3339];

	time_format(text, ms);
	doc_set_str(d, key, text);
}

char *document_write(const struct message *m, const char *estate, const struct redact *r)
{
	CLEANUP(doc_freep) struct doc *d = doc_new_map();
	struct doc *findings = doc_new_list();
	char id[2 * ID_BYTES + 1];
	struct buf out = {0};

	random_hex(id, ID_BYTES);
	doc_set_str(d, "id", id);
	doc_set_str(d, "estate", estate);
	set_time(d, "at", m->at_ms);
	doc_set_str(d, "kind", message_type_name(m->type));
	doc_set_str(d, "state", finding_state_name(m->state));
	doc_set_bool(d, "silent", m->silent);
	set_text(d, "title", m->title, false, r);
	set_text(d, "text", m->text, true, r);
	for (size_t i = 0; i < m->subject_count; i++) {
		const struct message_subject *s = &m->subjects[i];
		struct doc *f = doc_new_map();

		doc_set_str(f, "host", s->host);
		doc_set_str(f, "check", s->check);
		doc_set_str(f, "state", finding_state_name(s->state));
		set_text(f, "summary", s->summary, false, r);
		set_time(f, "since", s->since_ms);
		doc_push(findings, f);
	}
	doc_set(d, "findings", findings);
	json_write(&out, d);
	buf_addc(&out, '\n');
	return buf_take(&out);
}

int64_t document_time(const char *json)
{
	CLEANUP(doc_freep) struct doc *d = json_parse(json);

	return time_from_doc(d, "at");
}

struct digest {
	struct message m;
	struct doc *index; /* position of each "HOST CHECK" in the message's list of findings */
	char *estate;
};

/* Keep a finding's latest state. A resolved finding keeps the summary of what was wrong. */
static void add_finding(struct digest *g, const struct doc *f, const char *host, const char *check)
{
	CLEANUP_FREE char *key = xasprintf("%s %s", host, check);
	size_t i = (size_t)doc_get_int(g->index, key, (int64_t)g->m.subject_count);
	struct message_subject *s;

	if (i == g->m.subject_count) {
		*ARR_ADD(g->m.subjects, g->m.subject_count, g->m.subject_cap) =
			(struct message_subject){.host = xstrdup(host), .check = xstrdup(check)};
		doc_set_int(g->index, key, (int64_t)i);
	}
	s = &g->m.subjects[i];
	if (!finding_state_parse(doc_get_str(f, "state", ""), &s->state))
		s->state = FINDING_UNKNOWN;
	if (s->state != FINDING_OK || !s->summary) {
		str_set(&s->summary, doc_get_str(f, "summary", ""));
		s->since_ms = time_from_doc(f, doc_get(f, "since") ? "since" : "at");
	}
}

static void add_document(struct digest *g, const struct doc *d)
{
	const struct doc *findings = doc_get(d, "findings");

	if (!g->m.at_ms)
		g->m.at_ms = time_from_doc(d, "at");
	if (!g->estate)
		g->estate = xstrdup(doc_get_str(d, "estate", NULL));
	g->m.silent = g->m.silent && doc_get_bool(d, "silent", false);
	if (!doc_len(findings))
		add_finding(g, d, PACKAGE_NAME, doc_get_str(d, "title", ""));
	for (size_t i = 0; i < doc_len(findings); i++) {
		const struct doc *f = doc_at(findings, i);

		add_finding(g, f, doc_get_str(f, "host", ""), doc_get_str(f, "check", ""));
	}
}

static int worst_first(const void *a, const void *b)
{
	const struct message_subject *x = a, *y = b;
	int order = finding_state_rank(y->state) - finding_state_rank(x->state);

	if (!order)
		order = strcmp(x->host, y->host);
	return order ? order : strcmp(x->check, y->check);
}

static void describe_digest(struct message *m)
{
	char since[TIME_RFC3339];
	struct buf text = {0};
	size_t standing = 0;

	qsort(m->subjects, m->subject_count, sizeof *m->subjects, worst_first);
	time_format(since, m->at_ms);
	buf_addf(&text, "Nothing could be delivered here since %s.\n", since);
	for (size_t i = 0; i < m->subject_count; i++) {
		const struct message_subject *s = &m->subjects[i];

		if (s->state != FINDING_OK)
			buf_addf(&text, "%s%s: ", standing++ ? "" : "\nStill open:\n",
				finding_state_name(s->state));
		else if (i == standing)
			buf_adds(&text, "\nCame and went:\n");
		buf_addf(&text, "%s %s%s%s\n", s->host, s->check, *s->summary ? ": " : "",
			s->summary);
	}
	m->state = m->subjects[0].state;
	m->silent = m->silent || !standing;
	m->title = xasprintf("%zu %s, %zu came and went", standing,
		standing == 1 ? "problem is open" : "problems are open",
		m->subject_count - standing);
	m->text = buf_take(&text);
}

void documents_merge(struct strs *out, const struct strs *queue)
{
	struct digest g = {.m = {.type = MESSAGE_DIGEST, .silent = true}, .index = doc_new_map()};
	const char *briefing = NULL, *other = NULL;
	size_t count = 0;

	for (size_t i = 0; i < queue->n; i++) {
		CLEANUP(doc_freep) struct doc *d = json_parse(queue->v[i]);

		if (str_eq(doc_get_str(d, "kind", ""), message_type_name(MESSAGE_BRIEFING))) {
			briefing = queue->v[i];
		} else {
			other = queue->v[i];
			add_document(&g, d);
			count++;
		}
	}
	if (count > 1) {
		describe_digest(&g.m);
		strs_take(out, document_write(&g.m, g.estate, NULL));
	} else if (other) {
		strs_add(out, other);
	}
	if (briefing)
		strs_add(out, briefing);
	message_finish(&g.m);
	doc_free(g.index);
	free(g.estate);
}
