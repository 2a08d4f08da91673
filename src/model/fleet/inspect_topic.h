/*
 * What an agent can inspect on a host. The runner's inspect.sh has a function for each topic.
 */
#ifndef OPSDECK_MODEL_FLEET_INSPECT_TOPIC_H
#define OPSDECK_MODEL_FLEET_INSPECT_TOPIC_H

#include <stdbool.h>

struct inspect_topic {
	const char *name;
	const char *object; /* what stands for it in the help, in [] if it is optional; or NULL */
	const char *help;   /* or NULL */
	bool is_log;	    /* its last lines matter most */
};

/* Ends with a topic that has no name. */
extern const struct inspect_topic inspect_topics[];

/* NULL if there is none. */
const struct inspect_topic *inspect_topic_find(const char *name);
/* The topic of "TOPIC NAME", or NULL unless that names a log. */
const struct inspect_topic *inspect_topic_of_log(const char *entry);
/* The names of all topics, separated by commas. Heap. */
char *inspect_topic_names(void);

#endif
