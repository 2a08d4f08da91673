/*
 * What an operator does to a whole application. Each choice becomes one ordinary proposal.
 * application_menu.c offers the choices, and deploy.c opens the editor for those that need one.
 */
#ifndef OPSDECK_UI_CHANGE_APPLICATION_H
#define OPSDECK_UI_CHANGE_APPLICATION_H

#include "model/application.h"
#include "ui/app/app.h"

#define COMPOSE_CHECK "compose"

struct doc;

/* The application of the selected row, or else of the page; or NULL. It is borrowed from *all. */
const struct application *application_of_call(struct applications *all, const struct call *c);

/* Add the choices for the selected application to the menu that is being built. */
void application_offer(const struct call *c);
/* If the value is one of these choices, act on it and return true. */
bool application_choose(struct app *a, const char *value, const char *typed);
/* True in the table of applications, and on the page of one. */
bool application_is_shown(const struct call *c);
/* False if the limits of the row's check have nothing to do with this part of an application. */
bool application_has_limits(const struct call *c);
/* True if the edit key deploys the selected file, or else the application's Compose file. */
bool application_can_edit(const struct call *c);

/* ---- application_move.c ---- */

void application_offer_move(struct app *app, const struct application *a, const char *directory);
/* True if the host (may be NULL) is down, and had Compose projects that run nowhere else. */
bool application_can_recover_all(const struct snapshot *s, const struct snap_host *h);
void application_offer_recover_all(struct app *a, const struct snap_host *h);
/* If the choice still lacks its new host, open a menu of hosts and return true. */
bool application_choose_host(struct app *a, const struct doc *choice);

/* A proposal without steps. Takes `title`. Caller frees. */
struct doc *application_proposal(char *title, const char *runbook);
/* Append {TYPE: OBJECT, do: VERB, host: HOST} to its steps, and return that step. */
struct doc *application_step(struct doc *proposal, const char *host, const char *type,
	const char *object, const char *verb);

/* Let the operator write the content of the proposal's file step, and propose it. The editor begins
 * with the file on the host, or with `text` for a project that is to be added. Takes `proposal`. */
void deploy_open(struct app *a, struct doc *proposal, const char *text);

#endif
