/*
 * The texts that an operator reads before adopting references or accepting commits.
 */
#ifndef OPSDECK_CONSOLE_PREVIEW_H
#define OPSDECK_CONSOLE_PREVIEW_H

#include <stdbool.h>

struct buf;
struct doc;

/* Append the text for all pages of the server's answer. It is not yet safe to show: pass it to
 * console_page or out_text. */
void adopt_text(struct buf *out, const struct doc *d);
void incoming_text(struct buf *out, const struct doc *in);
/* False if there is nothing to accept. */
bool incoming_waits(const struct doc *in);

#endif
