/* Find the images that the earlier steps of a proposal give to a Compose project. */
#ifndef OPSDECK_SERVER_CHANGE_PROPOSE_COMPOSE_IMAGES_H
#define OPSDECK_SERVER_CHANGE_PROPOSE_COMPOSE_IMAGES_H

#include "base/err.h"
#include "model/proposal/proposal.h"
#include "server/state/core.h"

/*
 * If `s` is a step of `p` that brings a project up, pass it these images as a param, so that the
 * review shows their digests and the host pulls them. Fail if a step changes a variable in the name
 * of an image, the whole name cannot be known, and no image step pulls one.
 */
int compose_name_images(
	struct step *s, const struct server_core *core, const struct proposal *p, struct err *e);

#endif
