/*
 * To act on a site, the mirror starts that site's own cockpit. This directory decides which keys
 * need more than a mirror has, which page they open at the site, and how a cockpit starts on such a
 * page. The site decides who may do what, so a key that would change something only opens the thing
 * that it is about. Read address.h next.
 */
#ifndef OPSDECK_UI_SITE_SITE_H
#define OPSDECK_UI_SITE_SITE_H

#include "ui/app/app.h"
#include "ui/site/address.h"

/* If the action needs a site, lend the terminal to its cockpit or show why not, and return true. */
bool site_divert(const struct call *c);

/* Open a page, from which going back quits. ERR_MISSING if its subject does not exist. */
int site_open(struct app *a, enum address_type type, const struct subject *about,
	struct err *e) WARN_UNUSED;

#endif
