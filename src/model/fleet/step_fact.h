/*
 * What a step has found, done or refused on a host. The script prints a code and fields, and the
 * step type's YAML gives the code its level and wording; see FACTS in opsdeck-step(5).
 */
#ifndef OPSDECK_MODEL_FLEET_STEP_FACT_H
#define OPSDECK_MODEL_FLEET_STEP_FACT_H

#include "base/err.h"
#include "base/strs.h"

enum step_fact_level {
	STEP_FACT_NOTE,
	STEP_FACT_WARN,
	STEP_FACT_ADD,
	STEP_FACT_REMOVE,
	STEP_FACT_ESTIMATE, /* it varies, so the approval is not bound to it */
	STEP_FACT_ROLLBACK,
	STEP_FACT_MANUAL_ROLLBACK, /* the rollback waits for an operator */
	STEP_FACT_NO_ROLLBACK,
	/* The remaining levels make no line of a review. */
	STEP_FACT_REFUSAL,
	STEP_FACT_OUTPUT, /* of a phase that changes something */
	STEP_FACT_PART,	  /* the value of a field of another fact */
	STEP_FACT_LEVEL_COUNT
};

struct step_fact {
	enum step_fact_level level;
	char *code;	      /* NULL for a line that the script has worded itself */
	char *text;	      /* in a declaration, with {NAME} for each field */
	struct strmap fields; /* only those that the text shows */
};

struct step_facts {
	struct step_fact *v;
	size_t n, cap;
};

const char *step_fact_level_name(enum step_fact_level v);
bool step_fact_level_parse(const char *s, enum step_fact_level *out);
/* True for a valid code, or name of a field. */
bool step_fact_is_name(const char *s);
/* True if each brace of a declared text is doubled, or belongs to a {NAME} or {NAME:KIND}. */
bool step_fact_is_wording(const char *text);

void step_facts_finish(struct step_facts *list);
/* Add a fact without fields. The pointer is valid until the next one is added. */
struct step_fact *step_facts_add_text(
	struct step_facts *list, enum step_fact_level level, const char *code, const char *text);
void step_facts_add(struct step_facts *list, const struct step_fact *f);
const struct step_fact *step_facts_find(const struct step_facts *list, const char *code);
/*
 * Add the fact in one line of `show`, if it has one: `fact CODE NAME="VALUE"...` or `LEVEL TEXT`.
 * Fail if the code is not among `declared`, or a field of its text is missing.
 */
int step_facts_read_line(struct step_facts *list, const struct step_facts *declared,
	const char *line, struct err *e) WARN_UNUSED;
/*
 * Return the wording of a line that is a fact. Any other line stays as it is, also a fact that is
 * not declared. Other programs can print such lines too, so only show the result. The caller frees
 * it.
 */
char *step_facts_word(const struct step_facts *declared, const char *text);
/* The same for the reason of a refusal, which can also be a code alone. */
char *step_facts_word_refusal(const struct step_facts *declared, const char *text);

#endif
