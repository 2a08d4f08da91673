/*
 * src/judge/updates/ decides which available versions become an update, and writes the offers that
 * the server proposes (server/change/propose/offers.h). It knows no package or image by name: a
 * check parses the host's output, and passes the result to one of these functions from its jq.
 *
 * opsdeck-check(5), OFFERS, lists the keys of their input and result. They accept any input, and
 * the caller frees the result.
 */
#ifndef OPSDECK_JUDGE_UPDATES_PLAN_H
#define OPSDECK_JUDGE_UPDATES_PLAN_H

struct doc;

struct doc *plan_packages(const struct doc *input);
struct doc *plan_images(const struct doc *input);

#endif
