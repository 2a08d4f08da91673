#include "config.h"

#include "config/proposal/step_subject.h"

#include "base/mem.h"
#include "model/proposal/proposal.h"

const char *step_subject(const struct step *s)
{
	if (step_is(s, TYPE_REBOOT))
		return SUBJECT_OF_REBOOT;
	if (!step_is(s, TYPE_PACKAGE))
		return s->object;
	if (str_eq(s->object, "all"))
		return "all packages";
	return str_eq(s->object, "security") && str_eq(s->verb, "upgrade") ? "security packages"
									   : s->object;
}
