#include "config.h"

#include "model/finding/message.h"

#include <stdlib.h>

#include "base/names.h"

static const char *const types[MESSAGE_TYPE_COUNT] = {
	[MESSAGE_ALARM] = "alarm",
	[MESSAGE_EMERGENCY] = "emergency",
	[MESSAGE_REMINDER] = "reminder",
	[MESSAGE_FLAPPING] = "flapping",
	[MESSAGE_IMPROVED] = "improved",
	[MESSAGE_RESOLVED] = "resolved",
	[MESSAGE_WAITING] = "waiting",
	[MESSAGE_BRIEFING] = "briefing",
	[MESSAGE_DIGEST] = "digest",
	[MESSAGE_CHANNEL] = "channel",
	[MESSAGE_TEST] = "test",
};
NAMES_DEFINE(message_type, types)

void message_finish(struct message *m)
{
	for (size_t i = 0; i < m->subject_count; i++) {
		free(m->subjects[i].host);
		free(m->subjects[i].check);
		free(m->subjects[i].summary);
	}
	free(m->subjects);
	free(m->title);
	free(m->text);
	strs_finish(&m->channels);
	*m = (struct message){0};
}
