/*
 * The view of all sites shows only a copy (the mirror) of each bastion's data. For anything more,
 * the view starts that bastion's own cockpit over SSH. This directory decides which keys do so, and
 * on which page the remote cockpit starts. Such a key only opens a page and changes nothing,
 * because each site enforces its own permissions. Read address.h next.
 */
#ifndef OPSDECK_UI_SITE_SITE_H
#define OPSDECK_UI_SITE_SITE_H

#include "ui/app/app.h"
#include "ui/site/address.h"

/* If the action needs a remote bastion, run that cockpit or show an error, and return true. */
bool site_divert(const struct call *c);

/* Open the page given by --open; closing that page quits. ERR_MISSING if there is no such page. */
int site_open(struct app *a, enum address_type type, const struct subject *about,
	struct err *e) WARN_UNUSED;

#endif
