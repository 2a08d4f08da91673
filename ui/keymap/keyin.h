/*
 * Decodes the bytes of a terminal into keys and pasted text. Unknown escape sequences are skipped
 * completely, so that their letters never run as keys. The caller reads and keeps the timer.
 *
 * The decoder of ncurses neither limits a paste nor skips an unknown sequence.
 */
#ifndef OPSDECK_UI_KEYMAP_KEYIN_H
#define OPSDECK_UI_KEYMAP_KEYIN_H

#include <stddef.h>
#include <stdint.h>

#include "base/buf.h"

struct keyin {
	unsigned char seq[64]; /* the bytes of an unfinished escape sequence */
	size_t len;
	bool skip;	 /* true if the escape sequence is too long and is being ignored */
	bool string;	 /* true inside a terminal control string, such as OSC or DCS */
	bool string_esc; /* true if the last byte of the control string was ESC */
	char answer[32]; /* the first bytes of the control string */
	size_t answer_len;
	bool pasting; /* true inside a bracketed paste, from ESC[200~ to ESC[201~ */
	struct buf paste;
};

#define KEYIN_PASTE_MAX ((size_t)64 << 10)

struct keyin_handlers {
	void (*key)(void *arg, int32_t key);
	void (*paste)(void *arg, const char *text, size_t n);
	void *arg;
	/* Called for a left click at (x, y), counted from 0. May be NULL. The wheel sends the keys
	 * up and down. */
	void (*click)(void *arg, int x, int y);
	/* Called when the terminal reports its background colour. May be NULL. */
	void (*background)(void *arg, bool light);
};

/* Drop an unfinished sequence or paste. */
void keyin_reset(struct keyin *k);
void keyin_bytes(struct keyin *k, const void *bytes, size_t n, const struct keyin_handlers *to);
/* After how many milliseconds without input to call keyin_timeout; 0: never. */
int keyin_wait_ms(const struct keyin *k);
/* Take a lone ESC as the key; drop any other unfinished input. */
void keyin_timeout(struct keyin *k, const struct keyin_handlers *to);

#endif
