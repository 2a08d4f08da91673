/*
 * A notification, created in src/server/notify/ and delivered by the outbox. The texts come from
 * hosts, so the sender must escape and truncate them.
 */
#ifndef OPSDECK_MODEL_FINDING_MESSAGE_H
#define OPSDECK_MODEL_FINDING_MESSAGE_H

#include <stddef.h>
#include <stdint.h>

#include "base/strs.h"
#include "model/finding/finding.h"

enum message_type {
	MESSAGE_ALARM, /* a problem is new, or has become worse */
	MESSAGE_EMERGENCY,
	MESSAGE_REMINDER,
	MESSAGE_FLAPPING,
	MESSAGE_IMPROVED, /* a problem has become less severe, but is not over */
	MESSAGE_RESOLVED,
	MESSAGE_WAITING, /* a proposal waits for an operator */
	MESSAGE_BRIEFING,
	MESSAGE_DIGEST,	 /* summarizes messages that could not be delivered */
	MESSAGE_CHANNEL, /* a notification channel has failed, or works again */
	MESSAGE_TEST,
	MESSAGE_TYPE_COUNT
};

/* A finding that a message is about. */
struct message_subject {
	char *host, *check, *summary;
	enum finding_state state; /* the finding's state; FINDING_OK if the problem is over */
	int64_t since_ms;	  /* when the problem began */
};

struct message {
	enum message_type type;
	enum finding_state state; /* the worst state among the findings in the message */
	bool silent;		  /* true to deliver the message without a notification sound */
	int64_t at_ms;
	char *title;
	char *text;	      /* the message body as plain lines, the most important first */
	struct strs channels; /* names of the channels in serve.yml to send the message to */
	struct message_subject *subjects;
	size_t subject_count, subject_cap;
};

void message_finish(struct message *m);
const char *message_type_name(enum message_type k);
bool message_type_parse(const char *s, enum message_type *out);

#endif
