/* Recognizes the files in a repository that AI agents and editors execute or obey. */
#ifndef OPSDECK_MODEL_FLEET_AGENT_FILES_H
#define OPSDECK_MODEL_FLEET_AGENT_FILES_H

/* Return a warning for reviewers if agents or editors obey this file, otherwise NULL. */
const char *agent_file_warning(const char *path);

#endif
