/*
 * Packs many commands into one request for a host's gate, or into one shell script, and splits the
 * output into samples again. Markers with a random boundary separate the commands; output cannot
 * forge a marker, since no command learns the boundary.
 */
#ifndef OPSDECK_SERVER_SWEEP_FRAME_H
#define OPSDECK_SERVER_SWEEP_FRAME_H

#include <stddef.h>
#include <stdint.h>

#include "model/finding/sample.h"
#include "model/fleet/host.h"

struct frame;

#define FRAME_BOUNDARY 33		 /* size of a random separator: 32 hex digits and a NUL */
#define FRAME_ERR_CAP ((size_t)16 << 10) /* maximum bytes kept of one command's stderr */

/* A command to run. The pointers need to stay valid only during frame_new. */
struct frame_command {
	const char *check, *command, *item; /* labels for the output; only `item` may be NULL */
	const char *entry;		    /* the command line, as made by gate_entry */
	const char *input;		    /* the command's standard input, or NULL */
	int64_t timeout_ms;		    /* the time limit that is also in the command line */
	size_t cap;			    /* maximum bytes kept of the command's stdout */
};

enum frame_form {
	FRAME_NAMES,  /* a request for the gate, which names the commands by their hashes */
	FRAME_SCRIPT, /* a shell script that contains the commands */
	FRAME_SCRIPT_UNLESS_GATE, /* a shell script that exits early if the login has a gate */
};

enum frame_stream { FRAME_OUT, FRAME_ERR, FRAME_STREAM_COUNT };

/* Build the request that runs the commands on a host; without commands, the request only tests the
 * login. The sudo mode matters only if the request is a shell script, not a call to the gate. */
struct frame *frame_new(const struct frame_command *commands, size_t n, enum frame_form form,
	enum sudo_mode sudo, const char boundary[FRAME_BOUNDARY]);
void frame_free(struct frame *f);

/* Return the text to send to the host, borrowed from `f`. */
const char *frame_text(const struct frame *f);
/* Return how many bytes of stdout or stderr to keep: enough for every command's output limit. */
size_t frame_stream_max(const struct frame *f, enum frame_stream s);

/* Read the complete output of one stream. The streams may come in any order. */
void frame_feed(struct frame *f, enum frame_stream s, const char *p, size_t n);

/* True if the host has started running the commands. */
bool frame_began(const struct frame *f);
/* True if all commands have ended. */
bool frame_complete(const struct frame *f);
/*
 * Return what the login printed before the script started ("account not available"), preferring
 * stderr. The text is borrowed from `f`. Control characters are not escaped.
 */
const char *frame_noise(struct frame *f);

/* Return each command's output, to be freed with samples_free. Call this once, with the wall-clock
 * time at which the run ended. Unfinished commands get the status SAMPLE_CUT and unstarted ones
 * SAMPLE_NOT_MADE, both with the note `why`. Commands that the host does not permit get the note
 * GATE_UNLISTED. */
struct sample *frame_take(struct frame *f, int64_t now_ms, const char *why, size_t *count);

struct err;
/* Set the error for a host on which the login worked, but the checks did not start. */
void frame_explain_no_start(struct err *e, const char *host, struct frame *f, int exit_status);

#endif
