/*
 * src/io/ssh/common/ decides which key (keys.h), SSH agent (agent.h) and route (route.h) a login
 * uses, and how many logins run in parallel (throttle.h).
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
	char *key[IDENTITY_COUNT], *agent; /* paths of the key files and the SSH agent's socket */
	struct known_cache *known;
	struct session *sessions;
	struct throttle *throttles;
	struct openssh openssh;
	struct answer *answers;	  /* cached results of `ssh -G` */
	unsigned answers_version; /* the ssh_config version that the `ssh -G` cache is for */
	struct jump *jumps;
	struct keyscan *fetches;
	struct transport_run *done; /* finished runs whose callback is still to be called */
	struct loop_timer *deliver, *connect_next;
};

/* Return the time on the monotonic clock. */
static inline int64_t now_ms(const struct ssh *ssh)
{
	return clock_mono(loop_clock(ssh->loop));
}

struct transport_run {
	struct ssh *ssh;
	struct session *session;    /* the session that runs the script; NULL when done */
	struct transport_run *next; /* next run in the session's queue or in the finished list */
	char *label;		    /* names the run in the log */
	struct buf command;	    /* the command line of the SSH exec request */
	struct buf input;	    /* the data for the command's stdin */
	size_t input_sent;
	bool eof_sent;
	bool may_block;			 /* pause logins to the host if sudo refuses this script */
	uint64_t received, received_max; /* bytes of stdout and stderr together */
	bool retried;			 /* already retried once because the connection was dead */
	int64_t queued_ms;		 /* when the run was queued (monotonic clock) */
	struct loop_timer *deadline;
	struct transport_result result;
	transport_done_fn *fn;
	void *arg;
};

/* Result of one step of a session: a call that never blocks. */
enum step_result {
	STEP_DONE,  /* the step is complete; go on to the next state */
	STEP_WAIT,  /* the step would block; it is retried when data arrives */
	STEP_FAILED /* the connection cannot be used any more; `e` says why */
};

/* The steps of running a command, implemented for both libssh2 and OpenSSH. */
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
	SESSION_QUEUED,	    /* waiting for a free login slot */
	SESSION_CONNECTING, /* making the connection; see io/ssh/dial.h */
	SESSION_LOGIN,	    /* logging in with libssh2 */
	SESSION_OPENING,    /* opening a channel */
	SESSION_IDLE,
	SESSION_SENDING, /* sending the command */
	SESSION_RUNNING,
	SESSION_ENDING, /* the output has ended; waiting for the exit status */
	SESSION_CLOSING /* closing the channel */
};

/* Whether an SSH session is the one in use, a test of a new login, or superseded. */
enum session_use { SESSION_CURRENT, SESSION_ON_TRIAL, SESSION_REPLACED };

struct session {
	struct ssh *ssh;
	struct session *next, *prev;
	struct route *route;  /* the route from fleet.yml, without ssh_config */
	const struct hop *at; /* the destination host */
	enum identity identity;
	enum session_state state;
	enum session_use use;
	bool aside;	  /* a second session, which regular runs never wait for */
	bool use_openssh; /* libssh2 cannot handle this host */
	struct dial *dial;
	struct muxrun *muxrun; /* the command's state with OpenSSH; otherwise NULL */
	struct conn *conn;     /* the libssh2 connection (borrowed); or NULL */
	struct login *login;
	LIBSSH2_CHANNEL *channel;
	struct transport_run *runs; /* queue of commands; only the first can be running */
	struct loop_timer *timer;   /* timer for the next reconnect or keepalive */
	struct loop_timer *soon;    /* calls advance_session() from the loop */
	struct slot slot;	    /* limits concurrent logins to the sshd */
	int refused_channels;	    /* SSH channels refused in a row, after one had worked */
	uint64_t sent_before;	  /* the connection's count of sent bytes when the command began */
	int64_t connected_ms;	  /* monotonic time when connecting began */
	int64_t used_ms;	  /* monotonic time when the last run ended; 0 = never */
	int64_t blocked_until_ms; /* no login before this monotonic time; 0 = not blocked */
	int64_t block_ms;	  /* length of the current login block */
	unsigned block_version;	  /* logins are unblocked when this ssh_config version changes */
	struct err last_error;	  /* the reason for the backoff or block */
};

#endif
