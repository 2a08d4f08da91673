/* What reviews call the thing that a step acts on. */
#ifndef OPSDECK_CONFIG_PROPOSAL_STEP_SUBJECT_H
#define OPSDECK_CONFIG_PROPOSAL_STEP_SUBJECT_H

struct step;

#define SUBJECT_OF_REBOOT "the reboot"

/* Return words for an object that is a keyword, such as "all" or "if-needed". Any other object is a
 * name, and is returned as it is. Only the step's type, verb and object are read. */
const char *step_subject(const struct step *s);

#endif
