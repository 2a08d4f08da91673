/*
 * `opsdeck trust`: fetch a host's SSH key and, after an operator has seen it, add it to the
 * server's own known_hosts.
 */
#ifndef OPSDECK_SERVER_TRUST_H
#define OPSDECK_SERVER_TRUST_H

#include "core/core.h"

void trust_free(struct trust *t);

#endif
