/*
 * src/io/ssh/common/ decides which key (keys.h), SSH agent (agent.h) and route (route.h) a login
 * uses, and how many logins run in parallel (throttle.h).
 *
 * These are the structs that the files of the SSH transport share. For src/io/ssh/ only.
 */
#ifndef OPSDECK_IO_SSH_COMMON_SHARED_H
#define OPSDECK_IO_SSH_COMMON_SHARED_H

#include <libssh2.h>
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
	struct transport_run *done; /* list of finished scripts that await their callback */
	struct loop_timer *deliver, *connect_next;
};

static inline int64_t now_ms(const struct ssh *ssh)
{
	return clock_mono(loop_clock(ssh->loop));
}

struct transport_run {
	struct ssh *ssh;
	struct session *session;    /* the session that runs the script; NULL when done */
	struct transport_run *next; /* the next script in the queue or in the finished list */
	char *label;		    /* a description of the running script, for the log */
	struct buf command;
	struct buf input;
	size_t input_sent;
	struct stream *stream; /* see stream.h; or NULL */
	bool eof_sent;
	bool may_block; /* true to pause logins to the host if sudo refuses this script */
	uint64_t received, received_max; /* the script's output so far, and the limit, in bytes */
	bool retried;	   /* true if the script was already retried after a dead connection */
	int64_t turn_ms;   /* if not 0, the script gets this much time when its turn comes */
	int64_t queued_ms; /* when the script was queued (monotonic clock) */
	struct loop_timer *deadline;
	struct transport_result result;
	transport_done_fn *fn;
	void *arg;
};

/* The result of one non-blocking step of an SSH session's state machine. */
enum step_result {
	STEP_DONE,  /* the step is complete; go on to the next state */
	STEP_WAIT,  /* the step would block; it is retried when data arrives */
	STEP_FAILED /* the step failed, and the connection cannot be used any more */
};

/* The steps of running a command, implemented for both libssh2 and OpenSSH. */
struct channel_ops {
	enum step_result (*open)(struct session *s, struct err *e);
	enum step_result (*send_command)(struct session *s, struct err *e);
	/* Send the script's input, and read the script's output to the end. */
	enum step_result (*transfer)(struct session *s, struct err *e);
	enum step_result (*read_status)(struct session *s, struct err *e);
	enum step_result (*close)(struct session *s, struct err *e);
	/* While no script is running, detect that the host has closed the session. */
	enum step_result (*wait_idle)(struct session *s, struct err *e);
};

enum session_state {
	SESSION_DOWN,
	SESSION_BACKOFF,    /* the connection was dropped before the login: wait and retry */
	SESSION_QUEUED,	    /* waiting until fewer logins to the same sshd are in progress */
	SESSION_CONNECTING, /* making the connection; see io/ssh/dial.h */
	SESSION_LOGIN,
	SESSION_OPENING, /* opening an SSH channel */
	SESSION_IDLE,
	SESSION_SENDING,
	SESSION_RUNNING,
	SESSION_ENDING, /* the output has ended; waiting for the exit status */
	SESSION_CLOSING /* closing the SSH channel */
};

/* Whether an SSH session is the one in use, a test of a new login, or superseded. */
enum session_use { SESSION_CURRENT, SESSION_ON_TRIAL, SESSION_REPLACED };

struct session {
	struct ssh *ssh;
	struct session *next, *prev;
	struct route *route;  /* the host and its jump hosts, from fleet.yml only */
	const struct hop *at; /* the destination host */
	enum identity identity;
	enum session_state state;
	enum session_use use;
	bool aside;	  /* true for an extra SSH session, which regular scripts never wait for */
	bool use_openssh; /* true if the host needs the ssh program instead of libssh2 */
	struct dial *dial;
	struct muxrun *muxrun; /* state of a command run through OpenSSH; NULL with libssh2 */
	struct conn *conn;     /* the libssh2 connection (borrowed); or NULL */
	struct login *login;
	LIBSSH2_CHANNEL *channel;
	struct transport_run *runs; /* queue of commands; only the first can be running */
	struct loop_timer *timer;   /* timer for the next reconnect or keepalive */
	struct loop_timer *soon;    /* timer that resumes the session from the event loop */
	struct slot slot;	    /* limits concurrent logins to the sshd */
	int refused_channels;	  /* number of channels that sshd refused since the last success */
	uint64_t sent_before;	  /* the connection's count of sent bytes when the command began */
	int64_t connected_ms;	  /* monotonic time when connecting began */
	int64_t used_ms;	  /* monotonic time when the last script ended; 0 = never */
	int64_t blocked_until_ms; /* monotonic time until which logins are paused; or 0 */
	int64_t block_ms;	  /* length of the current pause after a refused login */
	unsigned block_version;	  /* the ssh_config version under which logins are paused */
	struct err last_error;	  /* why logins to the host are delayed or paused */
};

#endif
