/*
 * Reads the pages of a host's sites before and after a change. judge/compare/pages.h compares them.
 */
#ifndef OPSDECK_SERVER_CHANGE_RUN_PAGES_H
#define OPSDECK_SERVER_CHANGE_RUN_PAGES_H

struct host_result;
struct redact;

/* Return the facts about pages in the output of the check services, redacted. Caller frees. */
char *pages_read(const struct host_result *result, const struct redact *redact);

#endif
