/* Where an auto rule stands. The server stores it beside the page of the auto rule. */
#ifndef OPSDECK_MODEL_PROPOSAL_AUTO_STATE_H
#define OPSDECK_MODEL_PROPOSAL_AUTO_STATE_H

enum auto_state {
	AUTO_STATE_INELIGIBLE, /* its record is not good enough for a promotion */
	AUTO_STATE_OFFERED,
	AUTO_STATE_ACTIVE,
	AUTO_STATE_STOPPED,
	AUTO_STATE_COUNT
};

/* The kind of the store's documents that hold the name of a state, one for each auto rule. */
#define AUTO_STATE_DOC "auto-state"

/* The result is a constant. */
const char *auto_state_name(enum auto_state s);
/* Return AUTO_STATE_INELIGIBLE for NULL or an unknown name. */
enum auto_state auto_state_parse(const char *name);

#endif
