#include "config.h"

#include "server/change/run/regression_items.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "config/proposal/proposal.h"
#include "model/finding/cause.h"
#include "model/finding/values.h"
#include "model/guests.h"
#include "server/change/apply/regression_scope.h"
#include "server/sweep/batch_spec.h"

#define EXPIRY_COLUMN "ends" /* only a certificate has a value in this column */

bool item_is_broken(const struct finding_item *item)
{
	struct value mark;

	return values_get(item->values, VALUE_BROKEN, &mark);
}

/* A guest that is off counts as failed here, even if it is not set to start at boot. */
enum finding_state item_state(const struct finding_item *item)
{
	return values_find(item->values, "halted").len ? FINDING_CRIT : item->state;
}

/* A site works until its certificate has expired, and then the site's own item fails. */
bool item_is_certificate(const struct check *c, const struct finding_item *item)
{
	struct value end;

	return str_eq(c->name, SERVICES_CHECK) && values_get(item->values, EXPIRY_COLUMN, &end);
}

/* A service that is present and gives no error counts as working, whatever its reference says. */
static enum finding_state state_to_record(
	const struct check_result *c, const struct finding_item *item)
{
	CLEANUP_FREE char *line = xasprintf("\n%s ", item->name);
	const char *present = c->answer.adopted_count ? c->answer.adopted[0].data : "";

	if (str_eq(c->check->name, SERVICES_CHECK) && !item_is_broken(item) &&
		(strstr(present, line) || str_starts(present, line + 1)))
		return FINDING_OK;
	return item_state(item);
}

/* A line for a service that answers, but with a flaw such as an untrusted certificate. */
#define FLAWED_LINE "\n%s\tflawed\n"

void item_record(struct buf *items, const struct check_result *c, const struct finding_item *item)
{
	enum finding_state state = state_to_record(c, item);
	struct value latency;

	buf_addf(items, "%s\t%s\n", item->name, finding_state_name(state));
	if (state == FINDING_CRIT && !item_is_broken(item) &&
		values_get(item->values, LATENCY_COLUMN, &latency))
		buf_addf(items, FLAWED_LINE, item->name);
}

/* Find the state that item_record has noted for an item. Return false if the item is new. */
static bool find_state_before(enum finding_state *out, const char *items, const char *name)
{
	CLEANUP_FREE char *start = xasprintf("\n%s\t", name), *state = NULL;
	const char *at = strstr(items, start);

	if (!at)
		return false;
	at += strlen(start);
	state = xstrndup(at, strcspn(at, "\n"));
	return finding_item_state_parse(state, out);
}

bool item_is_worse(const char *before, const struct finding_item *item, bool after_rollback)
{
	CLEANUP_FREE char *flawed = xasprintf(FLAWED_LINE, item->name);
	enum finding_state state;

	if (item_is_broken(item) && strstr(before, flawed))
		return true;
	if (find_state_before(&state, before, item->name))
		return finding_state_rank(item_state(item)) > finding_state_rank(state);
	/* A new service must work too. But a repair can reveal one that was broken all along. */
	return item->state == FINDING_CRIT && !after_rollback && !strstr(before, "\tcrit\n");
}

/* True if the item's state means that it does not work. A stopped unit is drift, and a stopped or
 * removed container is a warning. Container and Compose steps judge their own containers. */
bool item_is_down(const struct proposal *wave, const char *host, const struct check *c,
	const struct finding_item *item)
{
	if (!str_eq(c->name, CONTAINERS_CHECK) && !str_eq(c->name, GUESTS_CHECK) &&
		c->pane != PANE_QUORUM)
		return item->state == FINDING_CRIT || item->state == FINDING_DRIFT;
	for (const struct step *s = wave->steps; s < wave->steps + wave->step_count; s++) {
		if (!str_eq(s->host, host))
			continue;
		if (step_is(s, "container") && str_eq(s->object, item->name))
			return false;
		if ((s->argv.n || str_eq(s->verb, "shutdown")) &&
			value_has_word(values_find(item->values, "number"), step_guest(s)))
			return false;
		if (step_is(s, "compose") && item->state == FINDING_WARN)
			return false;
	}
	return finding_state_is_problem(item_state(item));
}

char *item_closed_by(const char *service, const struct strs *changes)
{
	static const char key[] = " container=";
	CLEANUP_FREE char *start = xasprintf("%s ", service);
	const char *name = NULL;

	for (size_t i = 0; i < changes->n; i++) {
		if (!str_starts(changes->v[i] + 1, start))
			continue;
		if (*changes->v[i] == '+')
			return NULL;
		name = strstr(changes->v[i], key);
	}
	if (!name || strstr(service, "://"))
		return NULL;
	name += strlen(key);
	return xstrndup(name, strcspn(name, " "));
}

/* What makes two ports the same service; as `identity` in the check. */
static const char *port_identity(const char *name)
{
	return str_ends(name, "/inside") || !strchr(name, ':') ? name : strchr(name, ':');
}

bool item_is_listed(const char *service, const char *reference)
{
	CLEANUP(strs_finish) struct strs lines = {0};

	strs_split(&lines, reference, '\n');
	for (size_t i = 0; i < lines.n; i++) {
		const char *line = lines.v[i] + strspn(lines.v[i], " \t");
		CLEANUP_FREE char *name = xstrndup(line, strcspn(line, " \t"));

		if (str_eq(port_identity(name), port_identity(service)))
			return true;
	}
	return false;
}

bool item_lists_container(const char *reference, const char *container)
{
	CLEANUP(strs_finish) struct strs lines = {}, words = {};
	CLEANUP_FREE char *wanted = xasprintf("container=%s", container);

	strs_split(&lines, reference, '\n');
	for (size_t i = 0; i < lines.n; i++)
		strs_split(&words, lines.v[i], ' ');
	return strs_has(&words, wanted);
}
