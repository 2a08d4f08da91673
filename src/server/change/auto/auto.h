/*
 * Automatic changes. An auto rule is one file that is restored to its reference, or one unit that
 * is restarted, on the hosts of one group. It becomes automatic when people have approved it often
 * enough, and an operator has then promoted it.
 *
 * The policy approves only proposals that the server wrote itself, so no text of an agent or a host
 * gets into a plan. It needs both a rule in policy.yml and a grant in the store: the server can end
 * the grant, and a lost store allows nothing.
 *
 * Read server/change/eligibility/eligibility.h next (what can be automatic), then auto.c.
 */
#ifndef OPSDECK_CHANGE_AUTO_AUTO_H
#define OPSDECK_CHANGE_AUTO_AUTO_H

#include "server/state/core.h"

/* Stop the rules that must stop, start at most one change, and store what clients show. */
void auto_after_sweep(struct server_core *core);
/* Note that a cockpit was opened. */
void auto_note_visit(const struct req *r);

#endif
