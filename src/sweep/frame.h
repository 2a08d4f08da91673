/*
 * Packs many commands into one POSIX shell script and splits its output into samples again. Markers
 * with a random boundary separate the commands; output cannot forge them, since the host learns the
 * boundary only with the script.
 */
#ifndef OPSDECK_SWEEP_FRAME_H
#define OPSDECK_SWEEP_FRAME_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/strs.h"
#include "model/finding/sample.h"
#include "model/fleet/host.h"

struct frame;

#define FRAME_BOUNDARY 33		 /* 32 hex digits and a NUL: random_hex(b, 16) */
#define FRAME_ERR_CAP ((size_t)16 << 10) /* bytes kept of one command's stderr */

/* Only needed during frame_new. */
struct frame_command {
	const char *check, *command, *item; /* copied into the sample; item may be NULL */
	const struct strs *argv; /* absolute path and arguments; only arguments for a script */
	const char *script;  /* run as /bin/sh -c SCRIPT NAME ARGV..., never with sudo; or NULL */
	const char *present; /* skip the command if this path does not exist; or NULL */
	const char *input;   /* its standard input; or NULL */
	bool sudo;
	int64_t timeout_ms; /* rounded up to seconds; 0 = none */
	size_t cap;	    /* bytes kept of stdout */
};

struct frame_options {
	bool is_root; /* the script runs as root: do not use sudo */
	enum sudo_mode sudo;
	unsigned sudo_flags; /* see estate/sudo/wrapper.h */
	const char *host;    /* its name, for messages; or NULL */
};

enum frame_stream { FRAME_OUT, FRAME_ERR, FRAME_STREAM_COUNT };

/* A script without commands only proves that the login can run one. */
struct frame *frame_new(const struct frame_command *commands, size_t n,
	const struct frame_options *options, const char boundary[FRAME_BOUNDARY]);
void frame_free(struct frame *f);

/* The script, for /bin/sh -c; borrowed. */
const char *frame_script(const struct frame *f);
/* Bytes of a stream that a transport must keep so that no command is cut below its cap. */
size_t frame_stream_max(const struct frame *f, enum frame_stream s);

/* Add received bytes, in chunks of any size and streams in any order. */
void frame_feed(struct frame *f, enum frame_stream s, const char *p, size_t n);

/* The script has started. */
bool frame_began(const struct frame *f);
/* All commands have ended. */
bool frame_complete(const struct frame *f);
/* The first output before the script started ("account not available"), stderr first. Borrowed and
 * not made safe. */
const char *frame_noise(struct frame *f);

/* Return one sample for each command; free with samples_free. now_ms: wall time at the end.
 * Commands that did not finish get SAMPLE_CUT with the output so far, those that did not start
 * SAMPLE_NOT_MADE, both with the note `why`. Call once. */
struct sample *frame_take(struct frame *f, int64_t now_ms, const char *why, size_t *count);

#endif
