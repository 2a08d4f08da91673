#include "config.h"

#include "model/finding/finding.h"

#include <stdlib.h>

#include "base/names.h"

#define STALE_INTERVALS 3

static const char *const states[FINDING_STATE_COUNT] = {
	[FINDING_OK] = "ok",
	[FINDING_DRIFT] = "drift",
	[FINDING_WARN] = "warn",
	[FINDING_CRIT] = "crit",
	[FINDING_UNKNOWN] = "unknown",
	[FINDING_UNREACHABLE] = "unreachable",
	[FINDING_EXCEPTED] = "excepted",
	[FINDING_SUGGESTION] = "suggestion",
};
NAMES_DEFINE(finding_state, states)

static const int ranks[FINDING_STATE_COUNT] = {
	[FINDING_OK] = 0,
	[FINDING_SUGGESTION] = 1,
	[FINDING_EXCEPTED] = 2,
	[FINDING_UNKNOWN] = 3,
	[FINDING_DRIFT] = 4,
	[FINDING_WARN] = 5,
	[FINDING_UNREACHABLE] = 6,
	[FINDING_CRIT] = 7,
};

static const char *const signs[2][FINDING_STATE_COUNT] = {
	{
		[FINDING_OK] = "●",
		[FINDING_DRIFT] = "≠",
		[FINDING_WARN] = "▲",
		[FINDING_CRIT] = "✖",
		[FINDING_UNKNOWN] = "?",
		[FINDING_UNREACHABLE] = "⊘",
		[FINDING_EXCEPTED] = "○",
		[FINDING_SUGGESTION] = "◇",
	},
	{
		[FINDING_OK] = ".",
		[FINDING_DRIFT] = "~",
		[FINDING_WARN] = "!",
		[FINDING_CRIT] = "X",
		[FINDING_UNKNOWN] = "?",
		[FINDING_UNREACHABLE] = "#",
		[FINDING_EXCEPTED] = "o",
		[FINDING_SUGGESTION] = "+",
	},
};

static const char *const conditions[CONDITION_COUNT] = {
	[CONDITION_NONE] = "none",
	[CONDITION_DOWN] = "down",
	[CONDITION_NOT_CHECKED] = "not-checked",
	[CONDITION_NO_REFERENCE] = "no-reference",
	[CONDITION_SUDO_MISSING] = "sudo-missing",
	[CONDITION_SUDO_OLD] = "sudo-old",
	[CONDITION_NO_SUDO] = "no-sudo",
	[CONDITION_HOST_KEY] = "host-key",
	[CONDITION_CHECKING] = "checking",
};
NAMES_DEFINE(finding_condition, conditions)

void finding_finish(struct finding *f)
{
	free(f->host);
	free(f->check);
	free(f->summary);
	for (size_t i = 0; i < f->metric_count; i++) {
		free(f->metrics[i].name);
		free(f->metrics[i].unit);
	}
	free(f->metrics);
	for (size_t i = 0; i < f->item_count; i++) {
		free(f->items[i].name);
		free(f->items[i].text);
		free(f->items[i].values);
	}
	free(f->items);
	free(f->values);
	free(f->facts);
	free(f->diff);
	free(f->fingerprint);
	free(f->causes);
	*f = (struct finding){0};
}

void findings_free(struct finding *f, size_t n)
{
	for (size_t i = 0; i < n; i++)
		finding_finish(&f[i]);
	free(f);
}

bool finding_item_state_parse(const char *s, enum finding_state *out)
{
	return !str_eq(s, states[FINDING_EXCEPTED]) && finding_state_parse(s, out);
}

bool finding_verdict_parse(const char *s, enum finding_state *out)
{
	return !str_eq(s, states[FINDING_SUGGESTION]) && finding_item_state_parse(s, out);
}

bool finding_state_is_problem(enum finding_state s)
{
	return s != FINDING_OK && s != FINDING_EXCEPTED && s != FINDING_SUGGESTION;
}

bool finding_is_silenced(const struct finding *f)
{
	return f->state == FINDING_EXCEPTED || f->silenced || f->host_silenced;
}

const char *finding_silence_text(const struct finding *f)
{
	return f->silenced || f->host_silenced ? "silenced" : "";
}

int finding_state_rank(enum finding_state s)
{
	return ranks[s];
}

const char *finding_state_sign(enum finding_state s, bool ascii)
{
	return signs[ascii][s];
}

size_t finding_suggestions(const struct finding *f)
{
	size_t n = 0;

	for (size_t i = 0; i < f->item_count; i++)
		n += f->items[i].state == FINDING_SUGGESTION;
	return n;
}

bool finding_is_stale(const struct finding *f, int64_t now_ms)
{
	if (f->every_ms <= 0 || f->at_ms <= 0)
		return false; /* a check that has never run cannot be stale */
	return now_ms - f->at_ms > STALE_INTERVALS * f->every_ms;
}

bool finding_names_problem(const char *s)
{
	enum finding_state state;

	return finding_verdict_parse(s, &state) && state != FINDING_OK;
}

double finding_metric(const struct finding *f, const char *name, double missing)
{
	for (size_t i = 0; i < f->metric_count; i++)
		if (str_eq(f->metrics[i].name, name))
			return f->metrics[i].value;
	return missing;
}
