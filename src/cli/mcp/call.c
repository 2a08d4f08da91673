#include "config.h"

#include "cli/mcp/call.h"

#include "base/clock.h"
#include "base/event/loop.h"
#include "client/client.h"
#include "base/codec/doc.h"
#include "config/known_names.h"
#include "model/displayed_state.h"
#include "store/read.h"

static void disconnect(struct call *c)
{
	client_close(c->client);
	if (c->loop)
		loop_free(c->loop);
	c->client = NULL;
	c->loop = NULL;
}

void call_finish(struct call *c)
{
	disconnect(c);
	snapshot_free(c->snapshot);
	reader_close(c->reader);
	buf_finish(&c->out);
	buf_finish(&c->after_error);
}

const char *call_text(const struct call *c, const char *name)
{
	const char *text = doc_get_str(c->args, name, NULL);

	return str_empty(text) ? NULL : text;
}

int call_open_store(struct call *c, struct err *e)
{
	if (c->reader || c->env->open_store(c->env->arg, &c->reader, e) == 0)
		return 0;
	c->reader = NULL;
	return -1;
}

int call_read_snapshot(struct call *c, struct err *e)
{
	if (call_open_store(c, e) || reader_snapshot(c->reader, &c->snapshot, e))
		return -1;
	summary_update(c->snapshot, clock_wall(c->env->clock));
	return known_names(c->snapshot, call_text(c, "host"), call_text(c, "check"), e);
}

struct doc *call_copy_args(const struct call *c, const char *names)
{
	struct doc *d = doc_new_map();
	CLEANUP(strs_finish) struct strs list = {0};

	strs_split(&list, names, ' ');
	for (size_t i = 0; i < list.n; i++) {
		const struct doc *value = doc_get(c->args, list.v[i]);

		if (doc_type(value) != DOC_NULL && !str_eq(doc_str(value), ""))
			doc_set(d, list.v[i], doc_copy(value));
	}
	return d;
}

struct reply {
	struct doc *result;
	struct err error;
};

static void on_reply(void *arg, const struct doc *result, const struct err *error)
{
	struct reply *r = arg;

	if (error)
		r->error = *error;
	else
		r->result = doc_copy(result);
}

static int exchange(
	struct call *c, enum request request, struct doc *args, struct doc **result, struct err *e)
{
	struct reply r = {0};

	client_send(c->client, request, args, NULL, on_reply, &r);
	while (!r.result && !r.error.code) {
		int64_t left_ms = c->deadline_ms - clock_mono(c->env->clock);

		if (left_ms > 0)
			loop_step(c->loop, left_ms);
		else
			err_set(&r.error, ERR_TIMEOUT,
				"no answer to `%s` within %d s; the server may still carry it out",
				request_table[request].name, CALL_SECONDS_MAX);
	}
	*result = r.result;
	if (r.result)
		return 0;
	disconnect(c);
	*e = r.error;
	return -1;
}

static int connect_as_agent(struct call *c, struct err *e)
{
	struct client *client;
	struct doc *hello;
	bool is_operator;

	if (c->env->connect(c->env->arg, &client, e))
		return -1;
	c->client = client;
	c->loop = loop_new(c->env->clock);
	client_attach(c->client, c->loop, NULL, NULL, NULL);
	if (exchange(c, REQUEST_HELLO, client_hello_as_agent(), &hello, e))
		return -1;
	is_operator = str_eq(doc_get_str(hello, "role", ""), role_name(ROLE_OPERATOR));
	doc_free(hello);
	if (!is_operator)
		return 0;
	disconnect(c);
	return err_set(e, ERR_REFUSED, "the running server is too old for agents: restart it");
}

int call_request(
	struct call *c, enum request request, struct doc *args, struct doc **result, struct err *e)
{
	*result = NULL;
	if (!c->client && connect_as_agent(c, e)) {
		doc_free(args);
		return -1;
	}
	doc_set_str(args, "agent", c->env->agent);
	return exchange(c, request, args, result, e);
}

int call_sweep_if_asked(struct call *c, struct err *e)
{
	struct doc *args, *hosts, *result;

	if (!doc_get_bool(c->args, "fresh", false))
		return 0;
	args = doc_new_map();
	doc_set(args, "hosts", hosts = doc_new_list());
	if (call_text(c, "host"))
		doc_push_str(hosts, call_text(c, "host"));
	if (call_request(c, REQUEST_SWEEP, args, &result, e))
		return -1;
	doc_free(result);
	return 0;
}
