#include "config.h"

#include "server/change/run/pages.h"

#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/mem.h"
#include "judge/compare/pages.h"
#include "model/finding/sample.h"
#include "server/sweep/batch_spec.h"

char *pages_read(const struct host_result *result, const struct redact *redact)
{
	CLEANUP(doc_freep) struct doc *records = doc_new_list();

	for (size_t i = 0; i < result->sample_count; i++)
		if (str_eq(result->samples[i].check, SERVICES_CHECK))
			pages_add_records(records, result->samples[i].out, redact);
	return json_text(records);
}
