/*
 * Automatic changes. An auto rule restores one file to its reference, restarts one unit, or
 * installs some updates, on the hosts of one group. An operator starts a rule by approving a
 * proposal with the word "auto". The policy approves only proposals that the server wrote itself,
 * so no text of an agent gets into a plan. An automatic change needs both a rule in policy.yml and
 * a grant (the stored approval of the rule): the server can end the grant, and a lost store allows
 * nothing. Read server/change/auto_rule/auto_rule.h next (what can be automatic), then auto.c.
 */
#ifndef OPSDECK_SERVER_CHANGE_AUTO_AUTO_H
#define OPSDECK_SERVER_CHANGE_AUTO_AUTO_H

#include "server/state/core.h"

/* After a sweep, stop unsafe auto rules, start one repair or queue updates, and store the rules'
 * status. */
void auto_after_sweep(struct server_core *core);
/* Record that an operator opened the cockpit. Auto rules stop if no operator is seen for days. */
void auto_note_visit(const struct req *r);

#endif
