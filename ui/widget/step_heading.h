/*
 * Puts the heading of a step into words. The client derives them from the hashed heading, so the
 * server cannot choose them. Only the number of an offer and the digests of images are left out;
 * the lines below the heading show what these stand for.
 */
#ifndef OPSDECK_UI_WIDGET_STEP_HEADING_H
#define OPSDECK_UI_WIDGET_STEP_HEADING_H

/* Turn "1. web1: unit restart nginx" into "1. web1: restart unit nginx". A heading of another form
 * is copied. Caller frees. */
char *step_heading(const char *heading);

#endif
