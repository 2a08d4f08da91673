/*
 * The files of a repo that agents' programs and editors obey when they start in a clone of it.
 */
#ifndef OPSDECK_MODEL_FLEET_AGENT_FILES_H
#define OPSDECK_MODEL_FLEET_AGENT_FILES_H

/* Why such a path needs a close look; NULL for any other. */
const char *agent_file_warning(const char *path);

#endif
