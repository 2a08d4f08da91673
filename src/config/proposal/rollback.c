/* Finds the step that a rollback step undoes. `undoes` quotes part of the step's text, because step
 * numbers shift when a proposal is expanded, split into waves or edited. */
#include "config.h"

#include <string.h>

#include "base/mem.h"
#include "config/proposal/proposal.h"

#define EXAMPLE_MAX 120 /* maximum length of a step's text when quoted in an error */

/* Return the text by which a rollback step can refer to this step. Caller frees. */
static char *text_of(const struct step *s)
{
	return s->argv.n ? strs_join(&s->argv, " ") : step_words(s);
}

/* True if `text` equals `word`, optionally continued by words[next], words[next + 1] and so on. */
static bool is_run(const char *text, const char *word, const struct strs *words, size_t next)
{
	while (str_starts(text, word) && text[strlen(word)] == ' ' && next < words->n) {
		text += strlen(word) + 1;
		word = words->v[next++];
	}
	return str_eq(text, word);
}

/* True if the words given in `undoes` occur in sequence in the step: "migrate" does not match
 * "pre-migrate.sql". A command's arguments must match whole; a script is split at white space. */
static bool has_words(const struct step *s, const char *undoes)
{
	CLEANUP(strs_finish) struct strs split = {0};
	CLEANUP_FREE char *text = text_of(s);
	const struct strs *words = s->argv.n && !step_script(s) ? &s->argv : &split;
	const char *slash = s->argv.n ? strrchr(s->argv.v[0], '/') : NULL;

	for (char *c = text; (c = strpbrk(c, "\t\n"));)
		*c = ' ';
	strs_split(&split, text, ' ');
	for (size_t i = 0; i < words->n; i++)
		if (is_run(undoes, words->v[i], words, i + 1))
			return true;
	return slash && is_run(undoes, slash + 1, words, 1);
}

/* True if a rollback step's `undoes` text names this step. Unless `exactly` is set, a part of the
 * step's text is enough, and NULL matches any step on a host. A guest's snapshot is never undone.
 */
static bool matches(const struct step *s, const char *undoes, bool exactly)
{
	CLEANUP_FREE char *text = text_of(s);

	return s->host && !step_is_precaution(s) &&
	       (str_eq(text, undoes) || (!exactly && (!undoes || has_words(s, undoes))));
}

const struct step *proposal_undone_step(const struct proposal *p, const struct step *rollback)
{
	const struct step *found = NULL, *end = p->steps + p->step_count;
	CLEANUP_FREE char *first = NULL;
	bool exactly = false;

	for (const struct step *s = p->steps; s < end; s++)
		exactly = exactly || matches(s, rollback->undoes, true);
	for (const struct step *s = p->steps; s < end; s++) {
		if (!matches(s, rollback->undoes, exactly))
			continue;
		if (!first)
			first = text_of(s);
		/* The rollback step is ambiguous if it names two different steps, on any hosts. */
		if (!matches(s, first, true))
			return NULL;
		if (!str_eq(s->host, rollback->host))
			continue;
		if (found)
			return NULL;
		found = s;
	}
	return found;
}

bool proposal_has_rollback_for(const struct proposal *p, const struct step *s)
{
	for (const struct step *r = p->rollback; r && r < p->rollback + p->rollback_count; r++)
		if (str_eq(r->host, s->host) && matches(s, r->undoes, false) &&
			proposal_undone_step(p, r) == s)
			return true;
	return false;
}

static int explain_unlinked(const struct proposal *p, const struct step *r, struct err *e)
{
	CLEANUP_FREE char *example = NULL;
	const struct step *last = NULL;

	for (const struct step *s = p->steps; s < p->steps + p->step_count; s++)
		if (str_eq(s->host, r->host) && matches(s, r->undoes, false))
			last = s;
	if (!last)
		return err_set(e, ERR_INPUT,
			"this rollback step undoes no step on %s: give it the host of the step to "
			"undo, and quote whole words of that step in `undoes`",
			r->host);
	example = text_of(last);
	if (!proposal_undone_step(p, &(struct step){.host = r->host, .undoes = example}))
		return err_set(e, ERR_INPUT,
			"this rollback step could undo several steps that are the same on %s: make "
			"their arguments differ, or put them into separate proposals",
			r->host);
	if (strlen(example) > EXAMPLE_MAX || strpbrk(example, "\n\"\\"))
		str_set(&example, "TEXT");
	return err_set(e, ERR_INPUT,
		"this rollback step could undo several steps: name one by text that no other step "
		"has, as in `undoes: \"%s\"`",
		example);
}

bool proposal_writes_program(const struct proposal *p, const struct step *rollback)
{
	const struct step *undone = proposal_undone_step(p, rollback);
	CLEANUP_FREE char *text = text_of(rollback);

	if (!rollback->argv.n || !undone || matches(undone, text, true))
		return false;
	for (const struct step *s = p->steps; s < p->steps + p->step_count; s++)
		if (step_is(s, TYPE_FILE) && !step_removes(s) && str_eq(s->host, rollback->host) &&
			str_eq(s->object, rollback->object))
			return true;
	return false;
}

int proposal_check_rollback(const struct proposal *p, struct err *e)
{
	CLEANUP_FREE const struct step **undone = xcalloc(p->rollback_count + 1, sizeof *undone);

	for (size_t i = 0; i < p->rollback_count; i++) {
		undone[i] = proposal_undone_step(p, &p->rollback[i]);
		if (!undone[i]) {
			explain_unlinked(p, &p->rollback[i], e);
			return err_prefix(e, "rollback %zu", i + 1);
		}
		/* Require rollback steps in reverse order, since that is how they will run. */
		for (size_t k = 0; k < i; k++)
			if (str_eq(undone[k]->host, undone[i]->host) && undone[k] < undone[i])
				return err_set(e, ERR_INPUT,
					"rollback %zu: put it before rollback %zu, because the "
					"last step "
					"is undone first",
					i + 1, k + 1);
	}
	return 0;
}
