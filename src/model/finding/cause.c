#include "config.h"

#include "model/finding/cause.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/safe.h"
#include "base/strs.h"
#include "model/finding/values.h"
#include "model/fleet/check.h"

#define NAME_KEPT 200
/* The directory of the project from whose files a container differs. */
#define VALUE_DRIFTS_FROM "drifts_from"

void cause_add(struct buf *list, enum finding_state state, const char *mark, const char *name)
{
	CLEANUP(buf_finish) struct buf safe = {0};
	char hex[SHA256_HEX];
	int kept = NAME_KEPT;

	safe_text(&safe, name, strlen(name), SAFE_TEXT);
	buf_addf(list, "%s %.32s ", finding_state_name(state), mark);
	if (safe.len < CAUSE_NAME_MAX) {
		buf_addf(list, "%s\n", safe.len ? safe.data : "?");
	} else {
		while ((safe.data[kept] & 0xc0) == 0x80) /* do not split a UTF-8 character */
			kept--;
		sha256_hex(hex, safe.data, safe.len);
		buf_addf(list, "%.*s... %.32s\n", kept, safe.data, hex);
	}
}

static bool take_field(const char **at, char end, char *out, size_t size)
{
	const char *stop = strchr(*at, end);

	if (!stop)
		return false;
	snprintf(out, size, "%.*s", (int)(stop - *at), *at);
	*at = stop + 1;
	return true;
}

bool cause_next(const char **at, struct cause *out)
{
	char state[16];

	return *at && take_field(at, ' ', state, sizeof state) &&
	       finding_item_state_parse(state, &out->state) &&
	       take_field(at, ' ', out->mark, sizeof out->mark) &&
	       take_field(at, '\n', out->name, sizeof out->name);
}

bool cause_is_about(const struct cause *c, const struct strs *items)
{
	CLEANUP_FREE char *word = xstrndup(c->name, strcspn(c->name, " "));

	return strs_has(items, c->name) ||
	       ((*word == '-' || *word == '+') && strs_has(items, word + 1));
}

bool causes_have_file(const char *causes, const char *path)
{
	struct cause c;

	while (cause_next(&causes, &c))
		if (c.state == FINDING_DRIFT && !str_eq(c.mark, CAUSE_ITEM) && str_eq(c.name, path))
			return true;
	return false;
}

void causes_limit(struct buf *list)
{
	enum finding_state worst = FINDING_UNKNOWN;
	const char *at = list->data;
	char hex[SHA256_HEX], name[48];
	struct cause c;

	for (int i = 0; i < CAUSES_MAX; i++)
		if (!cause_next(&at, &c) || !*at)
			return;
	sha256_hex(hex, at, strlen(at));
	snprintf(name, sizeof name, "others: %.32s", hex);
	list->len = (size_t)(at - list->data);
	while (cause_next(&at, &c))
		if (finding_state_rank(c.state) > finding_state_rank(worst))
			worst = c.state;
	cause_add(list, worst, CAUSE_ITEM, name);
}

char *causes_of(const struct finding *f)
{
	struct buf list = {0};

	if (!str_empty(f->causes))
		buf_adds(&list, f->causes);
	else if (f->state != FINDING_OK)
		cause_add(&list, f->state, CAUSE_RULE,
			f->condition ? finding_condition_name(f->condition) : CAUSE_OTHER);
	return buf_take(&list);
}

enum blame cause_blame(const struct finding *f, const struct cause *c, unsigned roles)
{
	struct value aged;

	for (size_t i = 0; i < f->item_count; i++)
		if (str_eq(f->items[i].name, c->name) &&
			values_get(f->items[i].values, VALUE_AGED, &aged))
			return BLAME_NONE;
	/* A change can still break the check itself. */
	if (roles & CHECK_INDEPENDENT)
		return c->state == FINDING_UNKNOWN ? BLAME_SYSTEM : BLAME_NONE;
	return roles & CHECK_SYSTEM ? BLAME_SYSTEM : BLAME_ANY;
}

char *cause_owner(const struct finding *f, const struct cause *c)
{
	for (size_t i = 0; i < f->item_count; i++) {
		struct value owners = values_find(f->items[i].values, VALUE_OWNERS);
		struct value project = values_find(f->items[i].values, VALUE_PROJECT);
		struct value files = values_find(f->items[i].values, VALUE_DRIFTS_FROM);
		CLEANUP(strs_finish) struct strs name = {0};

		if (!f->items[i].name)
			continue;
		strs_add(&name, f->items[i].name);
		if (!cause_is_about(c, &name))
			continue;
		if (files.len)
			return xstrndup(files.text, files.len);
		if (owners.len)
			return xstrndup(owners.text, owners.len);
		if (project.len)
			return xasprintf(OWNER_PROJECT "%.*s", (int)project.len, project.text);
	}
	return xstrdup(c->name);
}
