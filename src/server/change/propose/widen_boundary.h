/* Gives a project that a proposal adds the boundary lines that an enrolment would have offered. */
#ifndef OPSDECK_SERVER_CHANGE_PROPOSE_WIDEN_BOUNDARY_H
#define OPSDECK_SERVER_CHANGE_PROPOSE_WIDEN_BOUNDARY_H

#include "server/change/state/state.h"

/*
 * Add the steps that let opsdeck read the new compose files of such projects, on the hosts that
 * need a permit anyway. Fails only if the ops repo cannot be read.
 */
int widen_boundaries(struct server_core *core, struct proposal *p, struct err *e) WARN_UNUSED;

#endif
