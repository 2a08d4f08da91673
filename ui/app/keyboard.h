/* Reads the terminal, and passes keys, clicks and pasted text on. Knows nothing of their meaning.
 */
#ifndef OPSDECK_UI_APP_KEYBOARD_H
#define OPSDECK_UI_APP_KEYBOARD_H

#include "base/event/loop.h"
#include "ui/keymap/keyin.h"
#include "ui/term/term.h"

struct keyboard_handlers {
	struct keyin_handlers input; /* key callbacks, and the `arg` for all callbacks */
	void (*quiet)(void *arg);    /* called when input is no longer being discarded */
	void (*closed)(void *arg);   /* called when the terminal is closed */
};

/* Start reading the terminal. The handlers are copied. Free the result with keyboard_free. */
struct keyboard *keyboard_new(
	struct terminal *term, struct loop *loop, const struct keyboard_handlers *to);
void keyboard_free(struct keyboard *k);
/* Discard typed input until none has come for a moment, so that keys typed ahead cannot answer a
 * dialog that the operator has not seen yet. */
void keyboard_discard(struct keyboard *k);
bool keyboard_is_discarding(const struct keyboard *k);
/* What a dialog shows meanwhile, in place of its keys. */
#define KEYBOARD_DISCARDING "waiting until you stop typing ..."

#endif
