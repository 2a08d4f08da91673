/*
 * src/server/change/auto_rule/ decides what an auto rule may cover, and what stops the rule;
 * server/change/auto/auto.h acts on these decisions. An object is an absolute path, the name of a
 * unit, AUTO_SECURITY, or AUTO_PATCH and the directory of a Compose project. Read object.c next,
 * then history.c and stop.c. For src/server/change/ only. The functions fail only on a store error,
 * or if the rules are loaded before any fleet.yml is accepted.
 */
#ifndef OPSDECK_SERVER_CHANGE_AUTO_RULE_AUTO_RULE_H
#define OPSDECK_SERVER_CHANGE_AUTO_RULE_AUTO_RULE_H

#include "server/change/state/state.h"
#include "store/changes/auto.h"

#define AUTO_DAY_MS ((int64_t)86400 * 1000)
#define AUTO_TERM_MS (90 * AUTO_DAY_MS) /* how long the approval of an auto rule lasts */

/* ---- object.c ---- */

#define AUTO_SECURITY "security"
#define AUTO_PATCH "patch:"
#define AUTO_SECURITY_LINE "may package upgrade security offer=* except=*"
#define AUTO_PATCH_LINE "may compose patch "

/* Return the directory of the project that the object names, or NULL. */
const char *auto_project(const char *object);
bool auto_is_update(const char *object);
/* Return the object of the rule that could cover this step. Caller frees. */
char *auto_object_of(const struct step *s);
/* Return the check that watches this object on the host, or NULL. */
const struct check *auto_check(
	const struct server_core *core, const struct host *h, const char *object);
/* Return why no auto rule may fix this file or unit on the host, or NULL if a rule may. */
const char *auto_repair_unfit(
	const struct server_core *core, const struct host *h, const char *object);

enum fault {
	FAULT_NONE,
	FAULT_ALONE,
	FAULT_AMONG_OTHERS, /* the check would still fail after this file or unit is fixed */
	FAULT_WITH_SECRET   /* the file's present content would not be kept for a rollback */
};
/* Look up in the stored finding whether the file or unit is faulty. */
enum fault auto_fault(struct server_core *core, const struct host *h, const char *object);

/*
 * Return the concatenated hashes of the object's reference, check, runbook and boundary. An auto
 * rule stops when any hash changes. The string is valid until another commit is accepted.
 */
#define BASIS_PARTS 4
#define BASIS_DIGITS 32
const char *auto_basis(struct server_core *core, const struct host *h, const char *object);

/* ---- updates.c: the caller frees the results that are not const ---- */

/* Return what the host reports for a rule with this object, or NULL. */
struct doc *auto_read_offer(struct server_core *core, const struct host *h, const char *object);
/* Return the boundary line that such a rule needs on the host, or NULL. */
char *auto_boundary_line(struct server_core *core, const struct host *h, const char *object);
/* Like auto_repair_unfit, but also for updates. */
const char *auto_unfit(struct server_core *core, const struct host *h, const char *object);
/* Return a line with the container of each service that answers a probe, or NULL if none does. */
char *auto_list_probed(const struct finding *services);
bool auto_can_verify(const struct change *c);
/* Say what in the review of an update calls for a person, or return NULL. */
char *auto_explain_review(struct server_core *core, const struct change *c);

/* ---- history.c ---- */

struct auto_rule {
	char *name; /* the rule's name: OBJECT@GROUP or OBJECT@host:HOST */
	const char *object, *group, *host;
	const struct policy_rule *in_policy; /* the rule in policy.yml; NULL if only proposed */
	struct auto_grant *grant;	     /* the rule's latest committed approval; or NULL */
};

/* A snapshot of all auto rules. Not valid across callbacks: members point into core->estate. */
struct autonomy {
	struct server_core *core;
	int64_t now_ms;
	struct auto_history history;
	struct snapshot *snap; /* the current findings; NULL if there are no auto rules */
	struct auto_rule *rules;
	size_t rule_count, rule_cap;
	struct strs texts; /* owns the strings of the rules that are not in core->estate */
};

/* Load the auto rules and their history. The caller finishes *a, also after an error. */
int autonomy_load(struct autonomy *a, struct server_core *core, struct err *e) WARN_UNUSED;
void autonomy_finish(struct autonomy *a);
struct auto_rule *auto_rule_find(const struct autonomy *a, const char *name);
/* Return the auto rule named OBJECT@GROUP or OBJECT@[host:]HOST, adding to *a a rule that is not in
 * policy.yml. NULL with ERR_MISSING for an unknown group or host. */
struct auto_rule *auto_rule_get(struct autonomy *a, const char *name, struct err *e);
bool auto_rule_has(const struct auto_rule *k, const struct host *h);
bool auto_rule_has_case(
	const struct autonomy *a, const struct auto_rule *k, const struct auto_case *c);
/* Hash what the auto rule's approval depends on, across all the rule's hosts. Caller frees. */
char *auto_rule_basis(const struct autonomy *a, const struct auto_rule *k);
/* Return the finding of the check that watches this file or unit, or NULL. */
const struct finding *auto_finding(
	const struct autonomy *a, const struct host *h, const char *object);

/* Add an entry about the step's file or unit to the history of the auto rules. */
int auto_note(struct server_core *core, const char *id, const struct step *s, enum case_type type,
	struct err *e) WARN_UNUSED;
/* Store a person's decision, which may stop the auto rules for the same objects. */
int auto_note_approval(struct server_core *core, const struct change *c, struct err *e) WARN_UNUSED;
int auto_note_rejection(struct server_core *core, const char *id, struct err *e) WARN_UNUSED;

/* ---- stop.c ---- */

/* Say why no auto rule may act at present, or return NULL. The caller frees the result. */
char *auto_outage(const struct autonomy *a);
/* Return the rule that has given this approval, or NULL if it has stopped. */
struct auto_rule *auto_rule_behind(const struct autonomy *a, const struct decision *d);
/* Return why an auto rule is inactive, or NULL. */
const char *auto_stopped(const struct auto_rule *k);
/* Stop an auto rule by revoking its approval. Takes ownership of `why`. */
int auto_stop(struct autonomy *a, struct auto_grant *g, char *why, struct err *e) WARN_UNUSED;
/* Load the auto rules, and stop those that must stop. The caller finishes *a, even on error. */
int autonomy_update(struct autonomy *a, struct server_core *core, struct err *e) WARN_UNUSED;
/* Return why the auto rule may not act or start, or NULL if it may. The caller frees the result. */
char *auto_over_budget(const struct autonomy *a, const struct auto_rule *k, const char *host);
char *auto_cannot_start(const struct autonomy *a, const struct auto_rule *k);
/* If the proposal would start an auto rule, require the word "auto", or forbid the proposal if the
 * rule cannot start any more. */
int auto_judge_grant(
	struct verdict *v, struct server_core *core, const char *id, struct err *e) WARN_UNUSED;

/* ---- report.c ---- */

/* Store the state of each auto rule for clients, and the home page's notice of stopped rules. */
int auto_publish(const struct autonomy *a, struct err *e) WARN_UNUSED;

/* ---- server/change/auto/auto.c ---- */

/* Fail unless the conditions of its rule still hold for an automatic update. */
int auto_check_start(struct server_core *core, const struct change *c, struct err *e) WARN_UNUSED;
/* Append one line for each auto rule, saying why the rule does not act on the host. */
int auto_explain(
	struct strs *out, struct server_core *core, const char *host, struct err *e) WARN_UNUSED;

#endif
