#include "config.h"

#include "change/apply/upgrade_facts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/safe.h"

#define LINES_MAX 4000
#define LINE_BYTES_MAX 1000
#define MOVES_MAX 300

static const char *const kinds[FACT_COUNT] = {
#define X(id, name) name,
	UPGRADE_FACTS(X)
#undef X
};

/* What follows the word and a blank; NULL if the line starts otherwise. */
static const char *after(const char *line, const char *word)
{
	return str_starts(line, word) && line[strlen(word)] == ' ' ? line + strlen(word) + 1 : NULL;
}

/* "NAME [FROM] (TO ORIGIN)", or without "[FROM]". */
static bool read_move(struct upgrade_move *m, const char *s)
{
	_Static_assert(PACKAGE_WORD_MAX == 127, "the widths below");

	if (sscanf(s, "%127s [%127[^]]] (%127s%*[ ]%127[^)]", m->name, m->from, m->to, m->origin) !=
			4 &&
		sscanf(s, "%127s (%127s%*[ ]%127[^)]", m->name, m->to, m->origin) != 3)
		return false;
	return package_is_name(m->name) && package_is_version(m->to) &&
	       (!*m->from || package_is_version(m->from));
}

static int read_line(struct upgrade_facts *f, const char *line, struct err *e)
{
	const char *move = after(line, "apt Inst");

	if (after(line, "apt Remv") || after(line, "apt Purg"))
		return err_set(e, ERR_REFUSED, "apt would remove %.100s: upgrade by hand",
			line + strlen("apt Remv "));
	if (move && f->move_count == MOVES_MAX)
		return err_set(e, ERR_LIMIT,
			"apt would install more than %d packages: upgrade by hand", MOVES_MAX);
	if (move && !read_move(ARR_ADD(f->moves, f->move_count, f->move_cap), move))
		return err_set(e, ERR_FAIL, "cannot read this line of apt: Inst %.200s", move);
	for (int k = 0; k < FACT_COUNT; k++)
		if (after(line, kinds[k]))
			strs_add(&f->of[k], after(line, kinds[k]));
	return 0;
}

int upgrade_facts_read(struct upgrade_facts *f, const char *text, struct err *e)
{
	int rc = 0;

	*f = (struct upgrade_facts){0};
	for (size_t count = 0; rc == 0 && *text; count++) {
		size_t n = strcspn(text, "\n");
		char *line = xstrndup(text, n < LINE_BYTES_MAX ? n : LINE_BYTES_MAX);

		rc = count < LINES_MAX
			     ? read_line(f, line, e)
			     : err_set(e, ERR_LIMIT, "apt and dpkg printed more than %d lines",
				       LINES_MAX);
		free(line);
		text += n + (text[n] == '\n');
	}
	return rc;
}

void upgrade_facts_of(struct upgrade_facts *f, const struct target *t)
{
	if (upgrade_facts_read(f, t->upgrade ? t->upgrade : "", NULL))
		upgrade_facts_finish(f);
}

char *upgrade_facts_text(const struct upgrade_facts *f)
{
	struct buf text = {0};

	for (int k = 0; k < FACT_COUNT; k++)
		for (size_t i = 0; i < f->of[k].n; i++) {
			const char *value = f->of[k].v[i];

			if (k == FACT_APT && !after(value, "Inst"))
				continue;
			buf_addf(&text, "%s ", kinds[k]);
			safe_text(&text, value, strlen(value), SAFE_ASCII);
			buf_addc(&text, '\n');
		}
	return buf_take(&text);
}

void upgrade_facts_finish(struct upgrade_facts *f)
{
	for (int k = 0; k < FACT_COUNT; k++)
		strs_finish(&f->of[k]);
	free(f->moves);
	*f = (struct upgrade_facts){0};
}

const struct upgrade_move *upgrade_move_of(const struct upgrade_facts *f, const char *name)
{
	for (size_t i = 0; i < f->move_count; i++)
		if (str_eq(f->moves[i].name, name))
			return &f->moves[i];
	return NULL;
}

const char *upgrade_state_of(const struct upgrade_facts *f, const char *name)
{
	const char *state = NULL;

	for (size_t i = 0; !state && i < f->of[FACT_STATE].n; i++)
		state = after(f->of[FACT_STATE].v[i], name);
	return state;
}

const char *upgrade_version_of(const struct upgrade_facts *f, const char *name)
{
	const char *state = upgrade_state_of(f, name);

	return state ? after(state, "installed") : NULL;
}

bool upgrade_can_roll_back(const struct upgrade_facts *f, const struct upgrade_move *m)
{
	char line[sizeof m->name + sizeof m->from];

	snprintf(line, sizeof line, "%s %s", m->name, m->from);
	return strs_has(&f->of[FACT_OFFERED], line);
}
