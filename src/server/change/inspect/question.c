#include "config.h"

#include "server/change/inspect/question.h"

#include <string.h>

#include "base/clock.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "server/change/inspect/held_output.h"
#include "server/change/inspect/inspect.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/load.h"
#include "base/codec/redact/refuse_secrets.h"
#include "server/state/agent_identity.h"
#include "config/estate.h"
#include "config/proposal/review.h"
#include "config/runner/boundary.h"
#include "model/fleet/inspect_topic.h"
#include "store/changes/topic.h"

#define HOSTS_MAX 32
#define WAITING_MAX 5 /* maximum number of unanswered questions per user */
#define HOURLY_MAX 30
#define HOUR_MS ((int64_t)3600 * 1000)
#define COMMAND_MAX 2000
#define TEXT_MAX ((size_t)32 << 10) /* maximum bytes per host for an operator to read */
#define FILE_MAX ((size_t)16 << 20)
#define RUNNING "the command was started"
#define HAS_RUN "it has run: read the answer, then release or reject it"

/* A request for data that needs approval: {command: ARGV}, {file: PATH} or {output: ID}. */
struct question {
	struct req *r;
	struct proposal_row row;
	struct doc *source;
	struct doc *answers; /* the hosts' answers (see inspected_fn); NULL until they arrive */
};

static void question_finish(struct question *q)
{
	proposal_row_finish(&q->row);
	doc_free(q->source);
	doc_free(q->answers);
	*q = (struct question){0};
}

static char *answer_path(const struct question *q)
{
	return xasprintf("%s/%s.answer", q->r->core->paths.plans, q->row.p.plan);
}

/* Convert `d` to JSON text, and free `d`. The caller frees the result. */
static char *as_json(struct doc *d)
{
	char *json = json_text(d);

	doc_free(d);
	return json;
}

/* Save the hosts' output, truncated if too long, until an operator releases it to the agent. */
static int put_answers(struct question *q, const struct doc *answers, struct err *e)
{
	CLEANUP_FREE char *path = answer_path(q), *json = NULL;
	struct doc *list = doc_new_list();

	for (size_t i = 0; i < doc_len(answers); i++) {
		struct doc *one = doc_copy(doc_at(answers, i));
		const char *text = doc_get_str(one, "text", "");
		const char *end = strlen(text) > TEXT_MAX ? memrchr(text, '\n', TEXT_MAX) : NULL;
		CLEANUP_FREE char *cut = xasprintf(
			"%.*s(the rest was cut off)\n", end ? (int)(end + 1 - text) : 0, text);

		if (strlen(text) > TEXT_MAX)
			doc_set_str(one, "text", cut);
		doc_push(list, one);
	}
	json = as_json(list);
	return file_write(path, json, strlen(json), 0600, e);
}

static int load_question(struct question *q, struct req *r, struct err *e)
{
	const struct snap_proposal *p = &q->row.p;
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP_FREE char *path = NULL;

	*q = (struct question){.r = r};
	if (store_get_proposal(r->core->store, doc_get_str(r->args, "id", ""), &q->row, e))
		return -1;
	if (p->state != PROPOSAL_PROPOSED)
		return err_set(e, ERR_CONFLICT, "%s is %s", p->id, proposal_status(p));
	if (change_not_expired(r->core, p, e))
		return -1;
	q->source = change_json(q->row.source);
	path = answer_path(q);
	if (!file_exists(path))
		return 0;
	return file_read(&text, path, FILE_MAX, e)
		       ? -1
		       : json_read(&q->answers, buf_str(&text), text.len, path, e);
}

bool question_is_named(const struct req *r)
{
	CLEANUP(proposal_row_finish) struct proposal_row row = {0};
	struct err e;

	return !store_get_proposal(r->core->store, doc_get_str(r->args, "id", ""), &row, &e) &&
	       row.p.question;
}

/* ---- the review ---- */

/* Return the command that the agent asks to run, in shell syntax, or "". Caller frees. */
static char *command_of(const struct question *q)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	struct buf text = {0};

	if (doc_strs(&argv, doc_get(q->source, "command")))
		shell_quote_argv(&text, &argv);
	return buf_take(&text);
}

static const char *text_of(const struct doc *answer)
{
	return doc_get_str(answer, "text", doc_get_str(answer, "problem", ""));
}

static char *hosts_of(const struct doc *answer)
{
	CLEANUP(strs_finish) struct strs hosts = {0};

	return doc_strs(&hosts, doc_get(answer, "hosts")) ? strs_join(&hosts, ", ") : xstrdup("?");
}

static void add_lines(struct review *v, enum review_type type, const char *text)
{
	for (int no = 1; *text; text += *text == '\n', no++) {
		size_t n = strcspn(text, "\n");
		CLEANUP_FREE char *line = xstrndup(text, n);

		for (char *tab = line; (tab = strchr(tab, '\t'));)
			*tab = ' ';
		review_addf(v, type, SAFE_TEXT, "%s", line);
		review_last(v)->new_no = type == REVIEW_SAME ? no : 0;
		text += n;
	}
}

static void add_answers(struct review *v, const struct doc *answers)
{
	for (size_t i = 0; i < doc_len(answers); i++) {
		const struct doc *a = doc_at(answers, i);
		CLEANUP_FREE char *hosts = hosts_of(a);

		review_addf(v, REVIEW_HEAD, SAFE_TEXT, "%s: %s", hosts,
			doc_get_str(a, "title", doc_get(a, "text") ? "the answer" : "no answer"));
		add_lines(v, REVIEW_SAME, text_of(a));
	}
}

static void make_review(struct review *v, const struct question *q)
{
	const struct snap_proposal *p = &q->row.p;
	CLEANUP_FREE char *command = command_of(q), *hosts = strs_join(&p->hosts, ", ");
	const char *file = doc_get_str(q->source, "file", NULL);

	review_addf(v, REVIEW_TITLE, SAFE_TEXT, "%s  %s", p->id, p->title);
	if (*command)
		review_add_key(v, "Command", SAFE_ASCII, "%s", command);
	else if (file)
		review_add_key(v, "File", SAFE_ASCII, "%s, which is private", file);
	review_add_key(v, "Hosts", SAFE_ASCII, "%s", hosts);
	if (q->answers)
		review_add_key(v, "Release", SAFE_TEXT,
			"the agent and viewers get the text below; reject it if it has a secret");
	else if (*command)
		review_add_key(v, "Runs as", SAFE_TEXT,
			"an account without rights, for 30 s; it can use the network");
	if (!q->answers)
		review_add_key(v, "Then", SAFE_TEXT, "you read the answer, and may release it");
	review_add_key(v, "Reason", SAFE_TEXT, "%s says:", p->proposer);
	add_lines(v, REVIEW_TEXT, q->row.reason);
	add_answers(v, q->answers);
	review_add(v, REVIEW_END, "(end of question)");
}

/* Build the verdict on an agent's question. The key `question` says what approving would do. */
static struct doc *verdict_of(const struct question *q)
{
	struct doc *d = doc_new_map();

	doc_set_str(d, "action", action_name(ACTION_APPROVE));
	doc_set_str(d, "question", q->answers ? "release the answer" : "run the command");
	doc_set_bool(d, "review_again", !q->answers);
	return d;
}

int question_review(struct req *r, struct err *e)
{
	CLEANUP(question_finish) struct question q = {0};
	CLEANUP(review_finish) struct review v = {0};
	char hash[SHA256_HEX];
	struct doc *result;

	if (load_question(&q, r, e))
		return -1;
	make_review(&v, &q);
	result = review_answer(&v, hash);
	doc_set_str(result, "id", q.row.p.id);
	doc_set_str(result, "title", q.row.p.title);
	doc_set_str(result, "state", proposal_state_name(q.row.p.state));
	doc_set_str(result, "status", proposal_status(&q.row.p));
	doc_set_str(result, "plan", q.row.p.plan);
	doc_set(result, "verdict", verdict_of(&q));
	req_answer(r, result);
	return 0;
}

/* ---- the approvals ---- */

static int audit_question(const struct question *q, const char *what, struct err *e)
{
	CLEANUP_FREE char *command = command_of(q);
	struct doc *detail = doc_new_map();

	doc_set_str(detail, "question", *command ? command : q->row.p.title);
	doc_set_strs(detail, "hosts", &q->row.p.hosts);
	return req_audit(q->r, what, q->row.p.id, detail, e);
}

/* Store the output of an agent's command, unless the question was closed while the command ran. */
static void on_run(void *arg, struct doc *answers)
{
	struct req *r = arg;
	CLEANUP(question_finish) struct question q = {0};
	struct err e = {0};
	bool failed = load_question(&q, r, &e) || put_answers(&q, answers, &e);

	doc_free(answers);
	str_set(&q.row.p.note, HAS_RUN);
	if (failed || store_put_proposal(r->core->store, &q.row, &e))
		req_fail(r, &e);
	else
		change_answer(r, &q.row);
}

/* Run the command that an agent asked for. Store the state first, to rule out a second run. */
static int run_command(struct question *q, struct err *e)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	struct server_core *core = q->r->core;

	if (q->row.p.note || !doc_strs(&argv, doc_get(q->source, "command")))
		return err_set(e, ERR_CONFLICT,
			"the question %s has no answer yet: wait, or reject it", q->row.p.id);
	str_set(&q->row.p.note, RUNNING);
	if (audit_question(q, "confirmed", e) || store_put_proposal(core->store, &q->row, e))
		return -1;
	return inspect_start(core, &(struct inspect_spec){.hosts = &q->row.p.hosts, .argv = &argv},
		on_run, q->r, e);
}

static int store_release(struct question *q, struct err *e)
{
	struct store *store = q->r->core->store;
	int64_t now = clock_wall(q->r->core->clock);
	static char phase[] = "answer", ok[] = "ok";

	for (size_t i = 0; i < doc_len(q->answers); i++) {
		const struct doc *a = doc_at(q->answers, i);
		CLEANUP_FREE char *hosts = hosts_of(a),
				  *title = xstrdup(doc_get_str(a, "title", "the answer"));
		CLEANUP(buf_finish) struct buf text = {0};

		safe_lines(&text, text_of(a), strlen(text_of(a)), SAFE_TEXT);
		if (store_put_step_run(store, q->row.p.id,
			    &(struct step_run){.index = (int)i,
				    .phase = phase,
				    .host = hosts,
				    .title = title,
				    .state = ok,
				    .started_ms = now,
				    .output = text.data},
			    e))
			return -1;
	}
	q->row.p.state = PROPOSAL_ANSWERED;
	str_set(&q->row.p.note, NULL);
	q->row.decision =
		(struct decision){.by = xstrdup(q->r->user), .uid = q->r->uid, .at_ms = now};
	return store_put_proposal(store, &q->row, e) ? -1 : audit_question(q, "released", e);
}

int question_approve(struct req *r, struct err *e)
{
	CLEANUP(question_finish) struct question q = {0};
	CLEANUP(review_finish) struct review v = {0};
	char hash[SHA256_HEX];

	if (load_question(&q, r, e))
		return -1;
	make_review(&v, &q);
	review_hash(hash, &v);
	if (!str_eq(hash, doc_get_str(r->args, "review_hash", NULL)))
		return err_set(e, ERR_CONFLICT,
			"that is not the hash of the latest review of %s: review it again",
			q.row.p.id);
	if (!q.answers)
		return run_command(&q, e);
	if (store_begin(r->core->store, e))
		return -1;
	if (store_end(r->core->store, store_release(&q, e), e))
		return -1;
	change_answer(r, &q.row);
	return 0;
}

/* ---- creating a question ---- */

static int check_limits(const struct req *r, struct err *e)
{
	CLEANUP(snapshot_freep) struct snapshot *snap = NULL;
	size_t waiting = 0, recent = 0;

	if (reader_update(r->core->reader, &snap, 0, e))
		return -1;
	for (const struct snap_proposal *p = snap->proposals;
		p && p < snap->proposals + snap->proposal_count; p++) {
		if (!p->question || !proposer_has_login(p->proposer, r->user))
			continue;
		waiting += p->state == PROPOSAL_PROPOSED;
		recent += p->created_ms > clock_wall(r->core->clock) - HOUR_MS;
	}
	if (waiting >= WAITING_MAX)
		return err_set(
			e, ERR_LIMIT, "%zu questions are waiting: withdraw some first", waiting);
	if (recent >= HOURLY_MAX)
		return err_set(e, ERR_LIMIT,
			"you have asked %zu questions within an hour: try again later", recent);
	return 0;
}

/* Store an agent's request for data, but not the data, because viewers can read the store. */
static int store_question(struct question *q, const struct doc *answers, struct err *e)
{
	struct server_core *core = q->r->core;
	CLEANUP(topic_finish) struct topic topic = {.steps = xstrdup(q->row.p.plan)};
	CLEANUP(review_finish) struct review v = {0};
	const char *agent;

	if (agent_named(q->r, &agent, e) || check_limits(q->r, e) ||
		(answers && put_answers(q, answers, e)) || agent_proposed(q->r, agent, e))
		return -1;
	topic.agent = agent || q->r->role == ROLE_AGENT ? xstrdup(q->r->user) : NULL;
	q->row.p.proposer = agent_proposer(q->r, agent);
	if (store_put_proposal(core->store, &q->row, e) ||
		store_put_topic(core->store, q->row.p.id, &topic, e))
		return -1;
	make_review(&v, q);
	q->row.review = as_json(review_to_doc(&v));
	q->row.shown = xstrdup(q->row.p.plan);
	return store_put_proposal(core->store, &q->row, e) ? -1 : audit_question(q, "asked", e);
}

/* Store an agent's question, and respond. Frees `answers`, which is NULL for a command to run. */
static void end_asking(void *arg, struct doc *answers)
{
	CLEANUP_FREE struct question *q = arg;
	const char *problem = doc_get_str(doc_at(answers, 0), "problem", NULL);
	struct err e = {0};

	if (problem && doc_len(answers) == 1)
		err_set(&e, ERR_REFUSED, "%s", problem);
	if (e.code || store_question(q, answers, &e))
		req_fail(q->r, &e);
	else
		change_answer(q->r, &q->row);
	doc_free(answers);
	question_finish(q);
}

static int read_command(struct question *q, struct err *e)
{
	CLEANUP(strs_finish) struct strs argv = {0};
	CLEANUP_FREE char *command = NULL;

	if (!doc_strs(&argv, doc_get(q->r->args, "command")) || !argv.n || !*argv.v[0])
		return err_set(e, ERR_INPUT, "command must be a program and its arguments");
	doc_set_strs(q->source, "command", &argv);
	command = command_of(q);
	if (strlen(command) > COMMAND_MAX)
		return err_set(e, ERR_INPUT, "shorten the command to %d bytes", COMMAND_MAX);
	if (secret_scan("the command", command, strlen(command), e) ||
		inspect_hosts(&q->row.p.hosts, q->r, HOSTS_MAX, e))
		return -1;
	for (size_t i = 0; i < q->row.p.hosts.n; i++) {
		const struct host *h = fleet_host(q->r->core->estate->fleet, q->row.p.hosts.v[i]);

		if (!host_has_runner(h) || host_is_own_account(h))
			return err_set(e, ERR_REFUSED,
				"%s has no unprivileged account for commands: %s", h->name,
				host_has_runner(h) ? "that needs `opsdeck setup`, so propose a "
						     "command step instead"
						   : "an operator must run `opsdeck host enrol`");
		if (!boundary_allows_questions(h))
			return err_set(e, ERR_REFUSED,
				"boundary/%s lacks the line `inspect " BOUNDARY_COMMAND "`",
				h->name);
	}
	q->row.p.title =
		xasprintf("Question: run %.80s%s", command, strlen(command) > 80 ? " ..." : "");
	return 0;
}

static int read_output(struct doc **answers, struct question *q, const char *id, struct err *e)
{
	CLEANUP(proposal_row_finish) struct proposal_row change = {0};
	CLEANUP(doc_freep) struct doc *steps = NULL;

	if (store_get_proposal(q->r->core->store, id, &change, e))
		return -1;
	steps = held_read(q->r->core, &change.p);
	if (!doc_len(steps))
		return err_set(e, ERR_MISSING,
			"%s has no output of commands that an operator could release to the agent",
			id);
	*answers = doc_new_list();
	for (size_t i = 0; i < doc_len(steps); i++) {
		struct doc *a = doc_new_map(), *hosts = doc_new_list();

		doc_push_str(hosts, doc_get_str(doc_at(steps, i), "host", ""));
		doc_set(a, "hosts", hosts);
		doc_set_str(a, "title", doc_get_str(doc_at(steps, i), "title", ""));
		doc_set_str(a, "text", doc_get_str(doc_at(steps, i), "output", ""));
		doc_push(*answers, a);
	}
	doc_set_str(q->source, "output", id);
	strs_copy(&q->row.p.hosts, &change.p.hosts);
	q->row.p.title = xasprintf("Question: show the output of %s", id);
	return 0;
}

static int read_file(struct question *q, const char *path, struct err *e)
{
	if (inspect_check_object(inspect_topic_find("file"), path, e) ||
		secret_scan("the path", path, strlen(path), e))
		return -1;
	doc_set_str(q->source, "file", path);
	q->row.p.title = xasprintf("Question: show %.150s", path);
	return inspect_hosts(&q->row.p.hosts, q->r, HOSTS_MAX, e);
}

/* Parse an agent's question. If the agent asks for a change's output, put that in *answers. */
static int read_question(struct doc **answers, struct question *q, struct err *e)
{
	static const struct load_text why = {
		"reason", true, 2000, .lines = true, .want = "why you ask"};
	const struct req *r = q->r;
	const char *file = doc_get_str(r->args, "file", NULL),
		   *output = doc_get_str(r->args, "output", NULL);
	int64_t now = clock_wall(r->core->clock);
	char plan[SHA256_HEX];

	if (!!file + !!output + !!doc_get(r->args, "command") != 1)
		return err_set(e, ERR_INPUT,
			"a question needs exactly one of the arguments `command`, `file` and "
			"`output`");
	if (load_text(&(struct load){.name = "question", .e = e}, r->args, "the question", &why,
		    &q->row.reason) ||
		secret_scan("the reason", q->row.reason, strlen(q->row.reason), e) ||
		check_limits(r, e))
		return -1;
	if ((file && read_file(q, file, e)) || (output && read_output(answers, q, output, e)) ||
		(!file && !output && read_command(q, e)))
		return -1;
	random_hex(plan, (SHA256_HEX - 1) / 2);
	q->row.p.plan = xstrdup(plan);
	q->row.p.question = true;
	q->row.p.expires_ms = now + r->core->estate->policy->expires_default_ms;
	q->row.proposer_uid = r->uid;
	q->row.source = json_text(q->source);
	return 0;
}

/* Ask an operator a question. Request: {reason, agent?} with {command, host}, {file, host} or
 * {output: ID}. Response: see change_answer. A file is read now, and released after approval. */
int handle_question(struct req *r, struct err *e)
{
	struct question *q =
		xmemdup(&(struct question){.r = r, .source = doc_new_map()}, sizeof *q);
	struct doc *answers = NULL;
	int rc = read_question(&answers, q, e);
	const char *file = doc_get_str(q->source, "file", NULL);

	if (!rc && file)
		rc = inspect_start(r->core,
			&(struct inspect_spec){.hosts = &q->row.p.hosts,
				.topic = inspect_topic_find("file"),
				.object = file,
				.for_release = true},
			end_asking, q, e);
	else if (!rc)
		end_asking(q, answers);
	if (rc) {
		question_finish(q);
		free(q);
	}
	return rc;
}
