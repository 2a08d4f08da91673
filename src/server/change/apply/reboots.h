/* Which hosts a plan reboots. */
#ifndef OPSDECK_SERVER_CHANGE_APPLY_REBOOTS_H
#define OPSDECK_SERVER_CHANGE_APPLY_REBOOTS_H

#include "model/proposal/proposal.h"

/* True if the plan reboots this host, by a reboot step or by a well-known command. */
bool proposal_reboots(const struct proposal *p, const char *host);
/* Like proposal_reboots, but ignore steps that reboot the host only if needed. */
bool proposal_must_reboot(const struct proposal *p, const char *host);
/* True if the step may reboot its host. */
bool step_reboots(const struct step *s);

#endif
