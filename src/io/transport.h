/*
 * src/io/ connects opsdeck to the outside: hosts (ssh/, local.h, replay.h), SQLite (db/) and git
 * (git/). This is the interface of all transports: run a script on a host under one of its logins,
 * and return both output streams and the exit status.
 */
#ifndef OPSDECK_IO_TRANSPORT_H
#define OPSDECK_IO_TRANSPORT_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"
#include "base/err.h"
#include "model/fleet/host.h"

struct log;
struct transport; /* a way to run scripts on hosts, such as SSH, with its open sessions */
struct transport_run;

/* The exit status when sudo refuses to start opsdeck's gate on a host. If that happens to the read
 * login, further logins are paused, as after a refused key. */
#define TRANSPORT_REFUSED_STATUS 77

struct transport_spec {
	const struct host *host; /* the host; borrowed until the `done` callback has run */
	enum identity identity;
	const char *purpose; /* names the script in the log; copied; may be NULL */
	/* Log in again, even if a session is open or the last login was refused. The new session
	 * replaces the old one only if the script succeeds. */
	bool new_login;
	bool aside;	    /* true to use a second SSH session, so as not to delay other scripts */
	bool to_gate;	    /* true if the script only starts the gate, and stdin is the request */
	const char *script; /* POSIX shell text for /bin/sh -c on the host; copied */
	const void *input;  /* the script's stdin; copied; NULL = /dev/null */
	size_t input_len;
	/* At most one of these is set, to a blocking socket that takes the place of `input`, or
	 * gets the stdout without any limit. The transport uses a duplicate of it. */
	const int *in_socket, *out_socket;
	/* Bytes to keep of stdout and stderr. Output over 2 * (out_max + err_max) aborts. */
	size_t out_max, err_max;
	int64_t deadline_ms; /* timeout for connecting and running the script */
	bool waits_its_turn; /* true if the time that earlier scripts take does not count */
};

struct transport_result {
	struct buf out, err;
	int exit_status;    /* exit code, or 128 + signal; valid only if the script ended */
	bool ended;	    /* true if the script ran to its end; otherwise see `error` */
	bool started;	    /* true if the script may have run, at least in part */
	bool login_refused; /* true if sshd has just refused the login */
	bool is_proxied;    /* true if the connection goes through a jump host or a ProxyCommand */
	struct err error;   /* why the script did not run to its end */
	int64_t connect_ms; /* time taken to connect and send the script, or to fail */
};

/* Called exactly once, and never before start() returns. `r` belongs to the transport: take out
 * what you keep with buf_take. */
typedef void transport_done_fn(void *arg, struct transport_result *r);

struct transport_ops {
	struct transport_run *(*start)(struct transport *t, const struct transport_spec *spec,
		transport_done_fn *fn, void *arg);
	/* Stop the run without calling `done`. */
	void (*cancel)(struct transport_run *run);
	/* Optional method: true while the host has not answered the connection attempt. */
	bool (*unanswered)(const struct transport_run *run);
	/* Close the sessions held for a host that changed or left the fleet (NULL: all hosts). */
	void (*forget)(struct transport *t, const char *host);
	void (*free)(struct transport *t);
};

struct transport {
	const struct transport_ops *ops;
};

/* Log the start of a script, and return a label to pass to transport_log_end. Caller frees. */
char *transport_log_start(const struct log *log, const struct transport_spec *spec);
void transport_log_end(const struct log *log, const char *label, const struct transport_result *r,
	int64_t duration_ms);

#endif
