#include "config.h"

#include "model/finding/silence.h"

#include <stdlib.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/mem.h"
#include "model/finding/cause.h"

#define NAMED_MAX 3

const struct silence_row silence_table[SILENCE_TYPE_COUNT] = {
	[SILENCE_FINDING] = {"finding", "silence", "silenced", .usual = "24h", .longest = "30d"},
	[SILENCE_HOSTS] = {"hosts", "silence", "silenced", .usual = "2h", .longest = "30d"},
	[SILENCE_EXCEPTION] = {"exception", "exception", "excepted", .usual = "",
		.longest = "366d"},
};

void silence_finish(struct silence *s)
{
	free(s->key);
	strs_finish(&s->hosts);
	strs_finish(&s->tags);
	strs_finish(&s->checks);
	strs_finish(&s->items);
	free(s->who);
	free(s->reason);
	*s = (struct silence){0};
}

void silences_free(struct silence *list, size_t n)
{
	for (size_t i = 0; i < n; i++)
		silence_finish(&list[i]);
	free(list);
}

int64_t silence_longest_ms(enum silence_type type)
{
	int64_t ms;

	return duration_parse(silence_table[type].longest, &ms) ? ms : 0;
}

static void add_names(struct buf *out, const char *prefix, const struct strs *names)
{
	CLEANUP_FREE char *text = strs_join_first(names, NAMED_MAX);

	if (names->n)
		buf_addf(out, "%s%s", prefix, text);
}

void silence_scope(struct buf *out, const struct silence *s)
{
	add_names(out, "", &s->hosts);
	add_names(out, s->hosts.n ? ", tag " : "tag ", &s->tags);
	add_names(out, ": ", &s->checks);
}

char *silence_target(const struct finding *f)
{
	return xasprintf("%s %s %s-%.16s", f->host, f->check, finding_state_name(f->state),
		f->fingerprint ? f->fingerprint : "");
}

/* Return the worst severity in a list of causes. If `like` is set, consider only that cause. */
static int highest_rank(const char *causes, const struct cause *like)
{
	struct cause c;
	int rank = 0;

	while (cause_next(&causes, &c))
		if (finding_state_rank(c.state) > rank &&
			(!like || (str_eq(c.name, like->name) && str_eq(c.mark, like->mark))))
			rank = finding_state_rank(c.state);
	return rank;
}

/* True if a new rule violation or unknown result is milder than the problem that was silenced. */
static bool is_milder(const struct cause *c, int worst)
{
	return finding_state_rank(c->state) < worst &&
	       (c->state == FINDING_UNKNOWN || str_eq(c->mark, CAUSE_RULE));
}

const char *silence_end_reason(const char *silenced, const char *causes)
{
	int worst = highest_rank(silenced, NULL);
	struct cause c;

	while (cause_next(&causes, &c)) {
		int known = highest_rank(silenced, &c);

		if (finding_state_rank(c.state) > (known ? known : worst))
			return "the finding got worse";
		if (!known && !is_milder(&c, worst))
			return "the finding gained an item";
	}
	return NULL;
}

static bool is_excepted(const struct cause *c, const struct silence *exceptions, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		const struct silence *w = &exceptions[i];

		if (finding_state_rank(c->state) <= finding_state_rank(w->state) &&
			(!w->items.n || strs_has(&w->items, c->name)))
			return true;
	}
	return false;
}

void silence_except_suggestions(struct buf *covered, const struct silence *exceptions, size_t n)
{
	for (size_t i = 0; i < n; i++)
		for (size_t k = 0;
			exceptions[i].state == FINDING_SUGGESTION && k < exceptions[i].items.n; k++)
			cause_add(
				covered, FINDING_SUGGESTION, CAUSE_ITEM, exceptions[i].items.v[k]);
}

enum finding_state silence_except(
	struct buf *covered, const char *causes, const struct silence *exceptions, size_t n)
{
	enum finding_state left = FINDING_EXCEPTED;
	struct cause c;

	while (cause_next(&causes, &c)) {
		if (is_excepted(&c, exceptions, n))
			cause_add(covered, c.state, c.mark, c.name);
		else if (finding_state_rank(c.state) > finding_state_rank(left))
			left = c.state;
	}
	return left;
}
