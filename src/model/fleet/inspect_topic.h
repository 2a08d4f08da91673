/*
 * What an agent can inspect on a host. The runner's inspect.sh has a function for each topic.
 */
#ifndef OPSDECK_MODEL_FLEET_INSPECT_TOPIC_H
#define OPSDECK_MODEL_FLEET_INSPECT_TOPIC_H

struct inspect_topic {
	const char *name;
	const char *object; /* the argument's name in the help, in [] if optional; or NULL */
	const char *help;   /* extra help text; or NULL */
	bool is_log;	    /* true if the output is a log, whose last lines matter most */
};

/* All topics that an agent can inspect. An entry without a name ends the array. */
extern const struct inspect_topic inspect_topics[];

/* Find a topic by name, or return NULL. */
const struct inspect_topic *inspect_topic_find(const char *name);
/* Return the `inspect` topic named by the first word of `entry`; NULL unless the topic is a log. */
const struct inspect_topic *inspect_topic_of_log(const char *entry);
/* The names of all topics, separated by commas. Caller frees. */
char *inspect_topic_names(void);

#endif
