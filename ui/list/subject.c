#include "config.h"

#include "ui/list/subject.h"

#include <stdlib.h>

#include "base/mem.h"
#include "base/strs.h"
#include "ui/keymap/action.h"

const struct subject_row subject_table[SUBJECT_TYPE_COUNT] = {
	[SUBJECT_OUTAGE] = {.contexts = IN_OUTAGE},
	[SUBJECT_CONDITION] = {.contexts = IN_FINDING},
	[SUBJECT_COMMIT] = {.contexts = IN_COMMIT},
	[SUBJECT_SILENCE] = {.contexts = IN_SILENCE, .exclusive = true},
	[SUBJECT_ENROL] = {.contexts = IN_ENROL, .exclusive = true},
	[SUBJECT_UPDATES] = {.contexts = IN_UPDATES},
	[SUBJECT_AUTO_RULE] = {.contexts = IN_AUTO_RULE},
	[SUBJECT_REFERENCE] = {.contexts = IN_FILE,
		.document = "reference",
		.directory = "refs/",
		.suffix = ""},
	[SUBJECT_RUNBOOK] = {.contexts = IN_FILE,
		.document = "runbook",
		.directory = "runbooks/",
		.suffix = ".md"},
	[SUBJECT_NOTE] = {.contexts = IN_FILE,
		.document = "memory",
		.directory = "memory/",
		.suffix = ".md"},
	[SUBJECT_POLICY_FILE] = {.document = "policy", .directory = "", .suffix = ""},
	[SUBJECT_FLEET_FILE] = {.document = "fleet", .directory = "", .suffix = ""},
};

void subject_copy(struct subject *to, const struct subject *from)
{
	*to = (struct subject){.host = xstrdup(from->host),
		.check = xstrdup(from->check),
		.item = xstrdup(from->item),
		.drift_group = from->drift_group,
		.hosts = xstrdup(from->hosts),
		.proposal = xstrdup(from->proposal),
		.type = from->type,
		.list = from->list,
		.name = xstrdup(from->name)};
}

void subject_finish(struct subject *s)
{
	free((char *)s->host);
	free((char *)s->check);
	free((char *)s->item);
	free((char *)s->hosts);
	free((char *)s->proposal);
	free((char *)s->name);
	*s = (struct subject){0};
}

bool subject_is_shared(const struct subject *s)
{
	return s->list && s->hosts;
}

void subject_list_hosts(struct strs *out, const struct subject *s)
{
	if (subject_is_shared(s))
		strs_split(out, s->hosts, ' ');
	else if (s->host)
		strs_add(out, s->host);
}
