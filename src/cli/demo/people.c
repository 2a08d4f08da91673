#include "config.h"

#include "cli/demo/people.h"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/event/loop.h"
#include "base/event/sock.h"
#include "base/mem.h"
#include "client/client.h"
#include "base/codec/doc.h"
#include "base/codec/yaml.h"
#include "server/socket/socket.h"
#include "server/server.h"

static void on_connect(void *arg, int fd, short revents)
{
	struct person *p = arg;
	int conn = accept4(fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);
	long uid = (long)geteuid() + (p->role != ROLE_OPERATOR); /* a distinct uid for each role */

	(void)revents;
	if (conn >= 0)
		socket_adopt(server_core_of(p->server)->socket, conn, p->role, uid, p->name);
}

static void on_closed(void *arg, const struct err *why)
{
	struct person *p = arg;

	(void)why;
	client_close(p->client);
	p->client = NULL;
}

int person_init(struct person *p, struct server *s, const char *name, enum role role, struct err *e)
{
	struct loop *loop = server_core_of(s)->loop;
	CLEANUP_FREE char *path = xasprintf("%s.sock", name);

	*p = (struct person){.name = name, .role = role, .server = s};
	if (sock_listen(&p->listener, path, 0600, e))
		return -1;
	p->io = loop_io_add(loop, p->listener, POLLIN, on_connect, p);
	if (client_open(&p->client, path, e))
		return -1;
	client_attach(p->client, loop, NULL, on_closed, p);
	return 0;
}

void person_finish(struct person *p)
{
	client_close(p->client);
	doc_free(p->result);
	if (p->io) {
		loop_io_del(p->io);
		close(p->listener);
	}
}

static void on_answer(void *arg, const struct doc *result, const struct err *error)
{
	struct person *p = arg;

	p->answered = true;
	if (error)
		p->error = *error;
	else
		p->result = doc_copy(result);
}

/* Send a request, run the server until the answer arrives, and set p->result. Frees `args`. */
static int call_server(struct person *p, enum request request, struct doc *args, struct err *e)
{
	doc_free(p->result);
	p->result = NULL;
	p->answered = false;
	err_set(&p->error, ERR_UNREACHABLE, "the server has stopped");
	if (p->client)
		client_send(p->client, request, args, NULL, on_answer, p);
	else
		doc_free(args);
	while (p->client && !p->answered && server_step(p->server, -1))
		;
	if (p->result)
		return 0;
	*e = p->error;
	return -1;
}

static struct doc *args_with(const char *key, const char *value)
{
	struct doc *args = doc_new_map();

	doc_set_str(args, key, value);
	return args;
}

int person_sweep(struct person *p, const struct strs *hosts, struct err *e)
{
	struct doc *args = doc_new_map();

	doc_set_strs(args, "hosts", hosts);
	return call_server(p, REQUEST_SWEEP, args, e);
}

int person_adopt(struct person *p, const char *why, struct err *e)
{
	struct doc *args;

	if (call_server(p, REQUEST_REVIEW_ADOPT, doc_new_map(), e))
		return -1;
	args = args_with("review_hash", doc_get_str(p->result, "review_hash", ""));
	doc_set_str(args, "reason", why);
	return call_server(p, REQUEST_ADOPT, args, e);
}

int person_propose(struct person *p, const struct doc *proposal, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};

	yaml_write(&text, proposal);
	return call_server(p, REQUEST_PROPOSE, args_with("proposal", buf_str(&text)), e);
}

int person_approve(struct person *p, const char *id, const char *why, struct err *e)
{
	struct doc *args;

	if (call_server(p, REQUEST_REVIEW, args_with("id", id), e))
		return -1;
	args = args_with("id", id);
	doc_set_str(args, "plan", doc_get_str(p->result, "plan", ""));
	doc_set_str(args, "review_hash", doc_get_str(p->result, "review_hash", ""));
	doc_set_str(args, "reason", why);
	return call_server(p, REQUEST_APPROVE, args, e);
}

int person_reject(struct person *p, const char *id, const char *why, struct err *e)
{
	struct doc *args = args_with("id", id);

	doc_set_str(args, "reason", why);
	return call_server(p, REQUEST_REJECT, args, e);
}
