#include "config.h"

#include "io/ssh/ssh.h"

#include <libssh2.h>
#include <stdlib.h>
#include <string.h>

#include "base/event/loop.h"
#include "base/mem.h"
#include "base/strs.h"
#include "io/ssh/common/route.h"
#include "io/ssh/hostkey/known_cache.h"
#include "io/ssh/keyscan.h"
#include "io/ssh/mux/jump.h"
#include "io/ssh/session.h"
#include "io/ssh/stream.h"

#define COMMAND_MAX 8900 /* dropbear disconnects at a command of more than 9,000 bytes */
#define DEADLINE_DEFAULT_MS 30000

/* Append text as one word that sh, csh and fish read alike, and that printf's %b decodes. */
static void add_escaped(struct buf *out, const char *text)
{
	buf_addc(out, '\'');
	for (const unsigned char *p = (const unsigned char *)text; *p; p++) {
		if (*p == '\n')
			buf_adds(out, "\\n");
		else if (*p < ' ' || *p > '~' || strchr("'\\!", *p))
			buf_addf(out, "\\0%03o", *p);
		else
			buf_addc(out, (char)*p);
	}
	buf_addc(out, '\'');
}

/*
 * Build the SSH command that runs a script in /bin/sh, whatever the login shell is. An outer shell
 * reports death by signal n as exit status 128+n.
 *
 * The script is part of the command, which costs no extra round trip. A long script goes on stdin
 * before the input, in braces, so that nothing runs if the script is cut short. dd is the only
 * portable way to read an exact number of bytes.
 */
static void write_command(struct transport_run *r, const struct transport_spec *spec)
{
	static const char shell[] =
		"exec /bin/sh -c '/bin/sh -c \"$(printf %b \"$1\")\"; exit $?' sh ";

	buf_adds(&r->command, shell);
	add_escaped(&r->command, spec->script);
	if (r->command.len > COMMAND_MAX) {
		buf_addf(&r->input, "{\n%s\n}", spec->script);
		buf_reset(&r->command);
		buf_adds(&r->command, shell);
		if (spec->input_len || spec->in_socket)
			buf_addf(&r->command, "'eval \"$(dd bs=1 count=%zu 2>/dev/null)\"'",
				r->input.len);
		else
			buf_adds(&r->command, "'eval \"$(cat)\"'");
	}
	if (spec->input_len)
		buf_add(&r->input, spec->input, spec->input_len);
	if (!r->input.len && !spec->in_socket)
		buf_adds(&r->command, " </dev/null");
}

static struct transport_run *ssh_start(
	struct transport *t, const struct transport_spec *spec, transport_done_fn *fn, void *arg)
{
	struct ssh *ssh = (struct ssh *)t;
	struct transport_run *r = xcalloc(1, sizeof *r);

	*r = (struct transport_run){.ssh = ssh, .fn = fn, .arg = arg};
	r->label = transport_log_start(ssh->log, spec);
	buf_init(&r->result.out, spec->out_max);
	buf_init(&r->result.err, spec->err_max);
	r->received_max = 2 * (spec->out_max + spec->err_max);
	r->may_block = spec->to_gate && spec->identity == IDENTITY_READ;
	r->turn_ms = spec->waits_its_turn ? spec->deadline_ms : 0;
	write_command(r, spec);
	stream_open(r, spec, session_advance);
	session_add(session_for(ssh, spec), r,
		spec->deadline_ms > 0 ? spec->deadline_ms : DEADLINE_DEFAULT_MS);
	return r;
}

static void ssh_forget(struct transport *t, const char *host)
{
	static const struct err removed = {
		.code = ERR_CONFLICT, .msg = "the host changed or left the fleet in the meantime"};
	struct ssh *ssh = (struct ssh *)t;
	struct session *next;

	for (struct session *s = ssh->sessions; s; s = next) {
		next = s->next;
		if (!host || str_eq(s->at->name, host))
			session_free(s, &removed);
	}
	jump_retire(ssh, !host);
}

void ssh_use_agent(struct transport *t, const char *agent, bool new_keys)
{
	struct ssh *ssh = (struct ssh *)t;

	str_set(&ssh->agent, agent);
	for (struct session *s = ssh->sessions; s && new_keys; s = s->next)
		s->blocked_until_ms = 0;
	if (new_keys)
		jump_retire(ssh, false);
}

void ssh_reconnect(struct transport *t, const char *host)
{
	for (struct session *s = ((struct ssh *)t)->sessions; s; s = s->next)
		for (size_t i = 0; i < s->route->count; i++)
			if (str_eq(s->route->stops[i].at.name, host))
				s->use = SESSION_REPLACED;
	jump_retire((struct ssh *)t, true);
}

void ssh_unblock(struct transport *t, const char *host)
{
	for (struct session *s = ((struct ssh *)t)->sessions; s; s = s->next)
		if (str_eq(s->at->name, host))
			s->blocked_until_ms = 0;
	jump_retire((struct ssh *)t, false);
}

static void free_ssh(struct transport *t)
{
	CLEANUP_FREE struct ssh *ssh = (struct ssh *)t;

	while (ssh->sessions)
		session_free(ssh->sessions, NULL);
	while (ssh->done)
		session_cancel(ssh->done);
	keyscan_fail_all(ssh);
	jump_retire(ssh, true);
	route_forget_answers(ssh);
	openssh_finish(&ssh->openssh);
	loop_timer_del(ssh->deliver);
	loop_timer_del(ssh->connect_next);
	known_cache_free(ssh->known);
	for (int i = 0; i < IDENTITY_COUNT; i++)
		free(ssh->key[i]);
	free(ssh->agent);
	libssh2_exit();
}

struct transport *ssh_transport_new(const struct ssh_config *config, struct err *e)
{
	static const struct transport_ops ops = {.start = ssh_start,
		.cancel = session_cancel,
		.unanswered = session_unanswered,
		.forget = ssh_forget,
		.free = free_ssh};
	struct ssh *ssh;

	if (libssh2_init(0)) {
		err_set(e, ERR_FAIL, "cannot initialize libssh2");
		return NULL;
	}
	ssh = xcalloc(1, sizeof *ssh);
	ssh->base.ops = &ops;
	ssh->loop = config->loop;
	ssh->log = config->log;
	ssh->openssh = (struct openssh){.loop = config->loop,
		.directory = xstrdup(config->directory),
		.user_config = xstrdup(config->user_config),
		.known_hosts = xstrdup(config->known_hosts)};
	ssh->known = known_cache_new(config->known_hosts, config->log);
	for (int i = 0; i < IDENTITY_COUNT; i++)
		ssh->key[i] = xstrdup(config->key[i]);
	ssh->agent = xstrdup(config->agent);
	return &ssh->base;
}
