/*
 * The review of `opsdeck adopt`, which enrolment shows too.
 */
#ifndef OPSDECK_CMD_ADOPT_H
#define OPSDECK_CMD_ADOPT_H

struct buf;
struct doc;

/* Append the text for `d`, which holds all pages of a preview. It is not yet safe to show. */
void adopt_text(struct buf *out, const struct doc *d);

#endif
