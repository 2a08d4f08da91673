#include "config.h"

#include "store/sites/record.h"

/* The fields that sites exchange. Lists have one element per line; see also findings/pack.h. */
const struct record_row record_table[RECORD_TYPE_COUNT] = {
	[RECORD_CHECK] = {"checks", {{"name", RECORD_NAME}, {"title", RECORD_TEXT},
					    {"runbook", RECORD_TEXT}, {"pane", RECORD_NAME},
					    {"view_name", RECORD_NAME}, {"columns", RECORD_TEXT}}},
	[RECORD_HOST] = {"host",
		{{"name", RECORD_NAME}, {"pos", RECORD_COUNT}, {"address", RECORD_TEXT},
			{"transport", RECORD_NAME}, {"tags", RECORD_TEXT}, {"groups", RECORD_TEXT},
			{"behind", RECORD_NAME}, {"state", RECORD_NAME}, {"checked", RECORD_COUNT},
			{"since_ms", RECORD_TIME}, {"at_ms", RECORD_TIME}, {"error", RECORD_TEXT}}},
	[RECORD_FINDING] = {"finding",
		{{"host", RECORD_NAME}, {"check_name", RECORD_NAME}, {"state", RECORD_NAME},
			{"cond", RECORD_NAME}, {"summary", RECORD_TEXT}, {"metrics", RECORD_TEXT},
			{"items", RECORD_TEXT}, {"host_values", RECORD_TEXT},
			{"added", RECORD_COUNT}, {"removed", RECORD_COUNT},
			{"fingerprint", RECORD_TEXT}, {"at_ms", RECORD_TIME},
			{"since_ms", RECORD_TIME}, {"every_ms", RECORD_DURATION},
			{"differs", RECORD_COUNT}, {"rules_fired", RECORD_COUNT},
			{"acknowledged", RECORD_COUNT}, {"in_maintenance", RECORD_COUNT}}},
	[RECORD_PROPOSAL] = {"proposal",
		{{"n", RECORD_COUNT}, {"created_ms", RECORD_TIME}, {"moved_ms", RECORD_TIME},
			{"state", RECORD_NAME}, {"title", RECORD_TEXT}, {"proposer", RECORD_TEXT},
			{"hosts", RECORD_TEXT}, {"commit_id", RECORD_TEXT},
			{"question", RECORD_COUNT}, {"agent", RECORD_TEXT},
			{"findings", RECORD_TEXT}}},
	[RECORD_TRANSITION] = {"transition",
		{{"id", RECORD_COUNT}, {"at_ms", RECORD_TIME}, {"host", RECORD_NAME},
			{"check_name", RECORD_NAME}, {"was", RECORD_NAME}, {"became", RECORD_NAME},
			{"summary", RECORD_TEXT}, {"cause", RECORD_TEXT}}},
	[RECORD_POINT] = {"point",
		{{"host", RECORD_NAME}, {"check_name", RECORD_NAME}, {"metric", RECORD_TEXT},
			{"unit", RECORD_TEXT}, {"hour", RECORD_TEXT}, {"low", RECORD_REAL},
			{"high", RECORD_REAL}, {"last", RECORD_REAL}}},
};
