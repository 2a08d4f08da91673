/* The clipboard of the user's terminal, reached with OSC 52, also through tmux and GNU screen. */
#ifndef OPSDECK_UI_TERM_CLIPBOARD_H
#define OPSDECK_UI_TERM_CLIPBOARD_H

#include "base/buf.h"

#define CLIPBOARD_MAX 74000 /* maximum bytes to copy; many terminals drop longer sequences */

/* Append the escape sequence that sets the clipboard, unless a local tmux has taken the text. */
void clipboard_set(struct buf *out, const char *text);

#endif
