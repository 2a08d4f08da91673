/* Build the proposals of application.h. */
#include "config.h"

#include <stdlib.h>

#include "base/codec/doc.h"
#include "config/proposal/loose_form.h"
#include "ui/change/application.h"

struct doc *application_proposal(char *title, const char *runbook)
{
	struct doc *proposal = doc_new_map();

	doc_set_str(proposal, "title", title);
	doc_set_str(proposal, "reason", PROPOSAL_NO_REASON);
	doc_set_str(proposal, "runbook", runbook);
	doc_set(proposal, "steps", doc_new_list());
	free(title);
	return proposal;
}

struct doc *application_step(struct doc *proposal, const char *host, const char *type,
	const char *object, const char *verb)
{
	struct doc *step = doc_new_map();

	doc_set_str(step, type, object);
	if (verb)
		doc_set_str(step, "do", verb);
	doc_set_str(step, "host", host);
	doc_push((struct doc *)doc_get(proposal, "steps"), step);
	return step;
}
