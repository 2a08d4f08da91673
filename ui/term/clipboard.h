/* The clipboard of the user's terminal, reached with OSC 52, also through tmux and GNU screen. */
#ifndef OPSDECK_UI_TERM_CLIPBOARD_H
#define OPSDECK_UI_TERM_CLIPBOARD_H

#include "base/buf.h"

#define CLIPBOARD_MAX 74000 /* bytes; many terminals drop a sequence of more than 100,000 */

/* Append the bytes to send to the terminal: none if a tmux on this machine took the text. */
void clipboard_set(struct buf *out, const char *text);

#endif
