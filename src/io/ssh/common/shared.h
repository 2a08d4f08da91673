/*
 * src/io/ssh/common/ decides which key (keys.h), SSH agent (agent.h) and route (route.h) a login
 * uses, and how many logins run at once (throttle.h).
 *
 * These are the structs that the files of the SSH transport share. For src/io/ssh/ only.
 */
#ifndef OPSDECK_IO_SSH_COMMON_SHARED_H
#define OPSDECK_IO_SSH_COMMON_SHARED_H

#include <libssh2.h>
#include <stdbool.h>
#include <stdint.h>

#include "base/clock.h"
#include "base/event/loop.h"
#include "model/fleet/host.h"
#include "io/ssh/common/throttle.h"
#include "io/ssh/openssh/openssh.h"
#include "io/transport.h"

struct conn;
struct known_cache;
struct login;
struct loop_timer;

struct ssh {
	struct transport base;
	struct loop *loop;
	const struct log *log;
	char *key[IDENTITY_COUNT], *agent; /* as in struct ssh_config */
	struct known_cache *known;
	struct session *sessions;
	struct throttle *widths;
	struct openssh openssh;
	struct answer *answers;	  /* of `ssh -G` */
	unsigned answers_version; /* of the ssh_config files */
	struct jump *jumps;
	struct keyscan *fetches;
	struct transport_run *done; /* finished runs whose callback is still to be called */
	struct loop_timer *deliver, *connect_next;
};

/* Monotonic. */
static inline int64_t now_ms(const struct ssh *ssh)
{
	return clock_mono(loop_clock(ssh->loop));
}

struct transport_run {
	struct ssh *ssh;
	struct session *session;    /* NULL once the run is done */
	struct transport_run *next; /* in the session's queue, or in ssh->done */
	char *label;		    /* for the log */
	struct buf command;	    /* for the exec request */
	struct buf input;	    /* for the channel */
	size_t input_sent;
	bool eof_sent;
	bool may_block;			 /* see TRANSPORT_REFUSED_STATUS */
	uint64_t received, received_max; /* bytes of both streams */
	bool retried;			 /* once already, because the held session was dead */
	int64_t queued_ms;		 /* monotonic */
	struct loop_timer *deadline;
	struct transport_result result;
	transport_done_fn *fn;
	void *arg;
};

/* Result of one step of a session: a call that never blocks. */
enum step_result {
	STEP_DONE,  /* go on with the next state */
	STEP_WAIT,  /* the loop calls again when there is data */
	STEP_FAILED /* the connection cannot be used any more; `e` says why */
};

/* The steps of one run, for each of the two clients. */
struct channel_ops {
	enum step_result (*open)(struct session *s, struct err *e);
	enum step_result (*send_command)(struct session *s, struct err *e);
	/* Send the run's input and read its output, until the output ends. */
	enum step_result (*transfer)(struct session *s, struct err *e);
	enum step_result (*read_status)(struct session *s, struct err *e);
	enum step_result (*close)(struct session *s, struct err *e);
	/* Between two runs: notice when the host closes the session. */
	enum step_result (*wait_idle)(struct session *s, struct err *e);
};

enum session_state {
	SESSION_DOWN,
	SESSION_BACKOFF,    /* the connection was dropped before the login: wait and retry */
	SESSION_QUEUED,	    /* until fewer sessions connect at the same time */
	SESSION_CONNECTING, /* see io/ssh/dial.h */
	SESSION_LOGIN,	    /* with libssh2 */
	SESSION_OPENING,    /* a channel */
	SESSION_IDLE,
	SESSION_SENDING, /* the command */
	SESSION_RUNNING,
	SESSION_ENDING, /* the output has ended, the exit status is missing */
	SESSION_CLOSING /* the channel */
};

/* Only a current session takes further runs. The others are freed when they have none left. */
enum session_use { SESSION_CURRENT, SESSION_ON_TRIAL, SESSION_REPLACED };

struct session {
	struct ssh *ssh;
	struct session *next, *prev;
	struct route *route;  /* as in fleet.yml */
	const struct hop *at; /* its first stop: the host */
	enum identity identity;
	enum session_state state;
	enum session_use use;
	bool aside;	 /* see transport_spec */
	bool use_client; /* libssh2 cannot handle this host */
	struct dial *dial;
	struct muxrun *muxrun; /* with ssh */
	struct conn *conn;     /* with libssh2; belongs to the dial */
	struct login *login;
	LIBSSH2_CHANNEL *channel;
	struct transport_run *runs; /* queue; from SENDING to ENDING the first one is running */
	struct loop_timer *timer;   /* for the backoff or the next keepalive */
	struct loop_timer *soon;    /* calls advance() from the loop */
	struct slot slot;	    /* to log in */
	int refused_channels;	    /* in a row, after a first channel worked */
	uint64_t sent_before;	    /* bytes sent before the command */
	int64_t connected_ms;	    /* monotonic: when it began to connect */
	int64_t used_ms;	    /* monotonic: end of the last run; 0 = never used */
	int64_t blocked_until_ms;   /* monotonic: do not log in before; 0 = not blocked */
	int64_t block_ms;	    /* length of that block */
	unsigned block_version;	    /* of the ssh_config files; a change ends the block */
	struct err last_error;	    /* why it is in backoff or blocked */
};

#endif
