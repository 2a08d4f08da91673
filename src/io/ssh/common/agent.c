#include "config.h"

#include "io/ssh/common/agent.h"

#include <errno.h>
#include <poll.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/event/loop.h"
#include "base/event/sock.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "io/ssh/common/bytes.h"
#include "io/ssh/hostkey/known_hosts.h"

#define DEADLINE_MS 20000 /* SSH agent timeout; allows time for a person to confirm */

enum {
	AGENT_FAILURE = 5,
	REQUEST_IDENTITIES = 11,
	IDENTITIES_ANSWER = 12,
	SIGN_REQUEST = 13,
	SIGN_RESPONSE = 14
};

enum { RSA_SHA2_256 = 2, RSA_SHA2_512 = 4 }; /* flags of an SSH agent's signing request */

struct agent_call {
	int fd;
	struct loop_io *io;
	struct loop_timer *timer;
	struct buf out, in, answer;
	struct err error;
	agent_fn *fn;
	void *arg;
};

/* Move the first SSH agent message, if complete, from `in` to `message`; drop the length prefix. */
static bool take_message(struct buf *message, struct buf *in)
{
	struct bytes r = {(const unsigned char *)buf_str(in), in->len}, body;

	if (!bytes_string(&r, &body))
		return false;
	buf_add(message, body.p, body.n);
	buf_consume(in, in->len - r.n);
	return true;
}

static void call_free(struct agent_call *c)
{
	loop_io_del(c->io);
	loop_timer_del(c->timer);
	if (c->fd >= 0)
		close(c->fd);
	buf_finish(&c->out);
	buf_finish(&c->in);
	buf_finish(&c->answer);
	free(c);
}

static void finish_call(struct agent_call *c)
{
	c->fn(c->arg, c->error.code ? NULL : &c->answer, &c->error);
	call_free(c);
}

static void on_timeout(void *arg)
{
	struct agent_call *c = arg;

	c->timer = NULL;
	if (!c->error.code)
		err_set(&c->error, ERR_TIMEOUT, "the SSH agent does not answer");
	finish_call(c);
}

static void fail_call(struct agent_call *c, int errnum)
{
	err_set(&c->error, ERR_FAIL, "the SSH agent closed the connection%s%s", errnum ? ": " : "",
		errnum ? strerror(errnum) : "");
	finish_call(c);
}

static void on_io(void *arg, int fd, short revents)
{
	struct agent_call *c = arg;
	char chunk[4096];
	ssize_t n;

	if (c->out.len && (revents & POLLOUT)) {
		n = send(fd, c->out.data, c->out.len, MSG_NOSIGNAL | MSG_DONTWAIT);
		if (n > 0)
			buf_consume(&c->out, (size_t)n);
		else if (errno != EAGAIN && errno != EINTR) {
			fail_call(c, errno);
			return;
		}
		if (!c->out.len)
			loop_io_events(c->io, POLLIN);
	}
	if (!(revents & (POLLIN | POLLHUP | POLLERR)))
		return;
	n = recv(fd, chunk, sizeof chunk, MSG_DONTWAIT);
	if (n < 0 && (errno == EAGAIN || errno == EINTR))
		return;
	if (n > 0)
		buf_add(&c->in, chunk, (size_t)n);
	if (take_message(&c->answer, &c->in))
		finish_call(c);
	else if (n <= 0 || c->in.overflow)
		fail_call(c, n < 0 ? errno : 0);
}

/* Start a request to the SSH agent, taking ownership of `fd`. If `fd` is -1, fail with `why`. */
static struct agent_call *call_new(struct loop *loop, int fd, const struct err *why,
	const struct buf *request, agent_fn *fn, void *arg)
{
	struct agent_call *c = xcalloc(1, sizeof *c);

	*c = (struct agent_call){.fd = fd, .error = *why, .fn = fn, .arg = arg};
	buf_init(&c->in, AGENT_MESSAGE_MAX + 4);
	bytes_add_string(&c->out, buf_str(request), request->len);
	if (fd >= 0)
		c->io = loop_io_add(loop, fd, POLLIN | POLLOUT, on_io, c);
	c->timer = loop_timer_add(loop, fd >= 0 ? DEADLINE_MS : 0, on_timeout, c);
	return c;
}

/*
 * True if the SSH agent belongs to another user: after a logout, anyone can reuse the socket's name
 * in /tmp. After su or sudo, the agent of the original login is accepted.
 */
static bool is_other_users_agent(int fd)
{
	struct sock_peer peer;
	CLEANUP(buf_finish) struct buf login = {0};
	bool stranger;

	if (sock_peer(&peer, fd, NULL))
		return true;
	stranger = peer.uid && peer.uid != geteuid() &&
		   (file_read(&login, "/proc/self/loginuid", 32, NULL) ||
			   peer.uid != strtoul(buf_str(&login), NULL, 10));
	free(peer.groups);
	return stranger;
}

struct agent_call *agent_ask(
	struct loop *loop, const char *socket, const struct buf *request, agent_fn *fn, void *arg)
{
	int fd = sock_connect_now(socket);
	struct err e = {0};

	if (fd < 0)
		err_set(&e, ERR_MISSING,
			"cannot reach the SSH agent (%s): run `opsdeck sweep` from a login that "
			"has one",
			str_empty(socket) ? "SSH_AUTH_SOCK is not set" : socket);
	if (fd >= 0 && is_other_users_agent(fd)) {
		err_set(&e, ERR_REFUSED, "the SSH agent %s belongs to another user: start your own",
			socket);
		sock_close(&fd);
	}
	return call_new(loop, fd, &e, request, fn, arg);
}

void agent_cancel(struct agent_call *c)
{
	if (c)
		call_free(c);
}

void agent_write_list(struct buf *request)
{
	buf_addc(request, REQUEST_IDENTITIES);
}

/* False for security keys (sk-...) and certificates, which libssh2 1.10 cannot use. */
static bool is_usable(const struct bytes *blob)
{
	static const char *const types[] = {"ssh-ed25519", "ecdsa-sha2-nistp256",
		"ecdsa-sha2-nistp384", "ecdsa-sha2-nistp521", "ssh-rsa", NULL};
	char type[64];

	key_type(type, sizeof type, blob->p, blob->n);
	return str_in(type, types);
}

static bool read_key_count(struct bytes *r, uint32_t *count)
{
	int type;

	return bytes_u8(r, &type) && type == IDENTITIES_ANSWER && bytes_u32(r, count);
}

bool agent_lists_a_key(const struct buf *answer)
{
	struct bytes r = {(const unsigned char *)buf_str(answer), answer->len};
	uint32_t count;

	return read_key_count(&r, &count) && count;
}

int agent_read_list(struct agent_keys *out, const struct buf *answer, struct err *e)
{
	struct bytes r = {(const unsigned char *)buf_str(answer), answer->len};
	struct bytes blob, comment;
	uint32_t count;

	*out = (struct agent_keys){0};
	if (!read_key_count(&r, &count))
		return err_set(e, ERR_FAIL, "the SSH agent did not list its keys");
	while (count-- && out->count < AGENT_KEYS_MAX) {
		if (!bytes_string(&r, &blob) || !bytes_string(&r, &comment)) {
			agent_keys_finish(out);
			return err_set(e, ERR_FAIL, "the SSH agent's list of keys is cut short");
		}
		if (is_usable(&blob))
			buf_add(&out->blobs[out->count++], blob.p, blob.n);
		else
			out->left_out++;
	}
	return 0;
}

void agent_keys_finish(struct agent_keys *k)
{
	for (size_t i = 0; i < k->count; i++)
		buf_finish(&k->blobs[i]);
	k->count = 0;
}

/* Extract the signature algorithm from an SSH public key login request. The name follows the
 * session id, message number, user, service, method and a flag (RFC 4252, 7). */
static bool read_algorithm(struct bytes *algorithm, const void *data, size_t n)
{
	struct bytes r = {data, n}, skip;
	int byte;

	return bytes_string(&r, &skip) && bytes_u8(&r, &byte) && bytes_string(&r, &skip) &&
	       bytes_string(&r, &skip) && bytes_string(&r, &skip) && bytes_u8(&r, &byte) &&
	       bytes_string(&r, algorithm);
}

static bool bytes_are(const struct bytes *r, const char *text)
{
	return r->n == strlen(text) && !memcmp(r->p, text, r->n);
}

int agent_write_sign(
	struct buf *request, const struct buf *blob, const void *data, size_t n, struct err *e)
{
	struct bytes algorithm;
	size_t flags = 0;

	if (!read_algorithm(&algorithm, data, n))
		return err_set(e, ERR_FAIL,
			"internal error: libssh2 asked the SSH agent to sign data that is not a "
			"login request");
	if (bytes_are(&algorithm, "rsa-sha2-256"))
		flags = RSA_SHA2_256;
	else if (bytes_are(&algorithm, "rsa-sha2-512"))
		flags = RSA_SHA2_512;
	buf_addc(request, SIGN_REQUEST);
	bytes_add_string(request, buf_str(blob), blob->len);
	bytes_add_string(request, data, n);
	bytes_add_u32(request, flags);
	return 0;
}

int agent_read_sign(
	struct buf *signature, const struct buf *answer, const void *data, size_t n, struct err *e)
{
	struct bytes r = {(const unsigned char *)buf_str(answer), answer->len};
	struct bytes whole, algorithm, bare, asked;
	int type;

	if (!bytes_u8(&r, &type) || type != SIGN_RESPONSE)
		return err_set(e, ERR_REFUSED,
			"the SSH agent refused to sign the login: confirm it, or load the key with "
			"ssh-add");
	if (!bytes_string(&r, &whole) || !bytes_string(&whole, &algorithm) ||
		!bytes_string(&whole, &bare) || !read_algorithm(&asked, data, n))
		return err_set(e, ERR_FAIL, "the SSH agent's signature is cut short");
	if (algorithm.n != asked.n || memcmp(algorithm.p, asked.p, asked.n) != 0)
		return err_set(e, ERR_FAIL, "the SSH agent signed with the wrong algorithm");
	buf_add(signature, bare.p, bare.n);
	return 0;
}
