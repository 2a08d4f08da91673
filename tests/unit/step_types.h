/*
 * The shipped step types, for tests that read proposals.
 */
#ifndef OPSDECK_TESTS_UNIT_STEP_TYPES_H
#define OPSDECK_TESTS_UNIT_STEP_TYPES_H

#include "model/fleet/check.h"

/* A catalogue without checks, which lives as long as the program. Aborts if it cannot be read. */
const struct catalogue *shipped_types(void);

#endif
