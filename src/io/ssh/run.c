#include "config.h"

#include "io/ssh/run.h"

#include <stdlib.h>

#include "base/event/loop.h"
#include "io/ssh/stream.h"

void run_append(struct transport_run **list, struct transport_run *r)
{
	while (*list)
		list = &(*list)->next;
	*list = r;
}

void run_take_out(struct transport_run **list, struct transport_run *r)
{
	while (*list != r)
		list = &(*list)->next;
	*list = r->next;
	r->next = NULL;
}

void run_free(struct transport_run *r)
{
	loop_timer_del(r->deadline);
	stream_close(r);
	buf_finish(&r->command);
	buf_finish(&r->input);
	buf_finish(&r->result.out);
	buf_finish(&r->result.err);
	free(r->label);
	free(r);
}

static void on_deliver(void *arg)
{
	struct ssh *ssh = arg;

	ssh->deliver = NULL;
	while (ssh->done) {
		struct transport_run *r = ssh->done;

		ssh->done = r->next;
		r->fn(r->arg, &r->result);
		run_free(r);
	}
}

void run_finish(struct session *s, struct transport_run *r)
{
	struct ssh *ssh = s->ssh;

	run_take_out(&s->runs, r);
	r->session = NULL;
	run_append(&ssh->done, r);
	loop_timer_del(r->deadline);
	r->deadline = NULL;
	if (!r->result.started)
		r->result.connect_ms = now_ms(ssh) - r->queued_ms;
	transport_log_end(ssh->log, r->label, &r->result, now_ms(ssh) - r->queued_ms);
	if (!ssh->deliver)
		ssh->deliver = loop_timer_add(ssh->loop, 0, on_deliver, ssh);
}

void run_fail(struct session *s, struct transport_run *r, const struct err *why)
{
	r->result.error = *why;
	run_finish(s, r);
}
