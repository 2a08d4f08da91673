#include "config.h"

#include "config/proposal/condense.h"

#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "config/proposal/job.h"
#include "config/proposal/review.h"
#include "model/proposal/proposal.h"

#define CHECKSUM " offer="
#define DIGEST "sha256:"
#define DIGEST_SHOWN 12

/* The types of lines, in the order in which they are shown. A line is stored as "DIGIT TEXT". */
enum topic { UPGRADE, ADDITION, REMOVAL, DANGER, WARNING, REMARK, TOPIC_COUNT };

static const struct {
	const char *name;
	enum finding_state state;
} topics[TOPIC_COUNT] = {
	[UPGRADE] = {"Versions", FINDING_OK},
	[ADDITION] = {"Adds", FINDING_OK},
	[REMOVAL] = {"REMOVES", FINDING_CRIT},
	[DANGER] = {REVIEW_RISKS, FINDING_CRIT},
	[WARNING] = {REVIEW_RISKS, FINDING_WARN},
	[REMARK] = {"Note", FINDING_OK},
};

void condensed_finish(struct condensed *c)
{
	groups_finish(&c->steps);
	groups_finish(&c->lines);
	groups_finish(&c->restarts);
	strs_finish(&c->hosts);
}

/* ---- reading a review ---- */

static bool is_update_step(const char *words)
{
	static const char *const routine[] = {"package upgrade ", "package full-upgrade ",
		"package refresh ", "reboot host ", "compose update ", "compose patch "};

	for (size_t i = 0; i < sizeof routine / sizeof *routine; i++)
		if (str_starts(words, routine[i]))
			return true;
	return false;
}

/* Drop the checksum of the versions, which would keep equal steps from merging. Caller frees. */
static char *without_checksum(const char *words)
{
	const char *at = strstr(words, CHECKSUM), *digits = at ? at + strlen(CHECKSUM) : NULL;

	if (!at || strspn(digits, "0123456789") != strcspn(digits, " "))
		return xstrdup(words);
	return xasprintf("%.*s%s", (int)(at - words), words, digits + strcspn(digits, " "));
}

/* List the steps of a review, and set *host. Return false unless it is a routine update. */
static bool read_steps(struct strs *steps, char **host, const struct review *v)
{
	bool is_offer = false, rollback;
	size_t number;

	for (const struct review_line *l = v->lines; l && l < v->lines + v->line_count; l++) {
		CLEANUP_FREE char *on = NULL;
		const char *words = job_review_read_head(l, &rollback, &number, &on);

		is_offer |= str_eq(l->code, REVIEW_CODE_OFFER) && l->type == REVIEW_KEY;
		if (l->type == REVIEW_SAME) /* part of the data that a permit would cover */
			return false;
		if (l->type != REVIEW_HEAD)
			continue;
		if (!words || rollback || !is_update_step(words) || (*host && !str_eq(*host, on)))
			return false;
		str_set(host, on);
		strs_take(steps, without_checksum(words));
	}
	return is_offer && steps->n;
}

static const char *host_of(const char *label)
{
	return strrchr(label, ' ') + 1;
}

static void add_line(struct condensed *c, const char *label, enum topic topic, const char *text)
{
	CLEANUP_FREE char *line = xasprintf("%d %s", topic, text);

	groups_add(&c->lines, line, label);
}

/* Add a labelled line without the name of its host or project, so that equal lines can merge. */
static void add_key(
	struct condensed *c, const char *label, const char *steps, const struct review_line *l)
{
	const char *value = review_value(l);
	CLEANUP_FREE char *subject = xstrndup(value, strcspn(value, ":")), *text = NULL;
	CLEANUP_FREE char *place = xasprintf(" on %s", host_of(label));
	CLEANUP_FREE char *object = xasprintf(" %s ", subject), *words = xasprintf("%s ", steps);

	if (str_starts(l->text, "Note\t") || str_starts(l->text, "Earlier\t"))
		add_line(c, label, REMARK, value);
	if (!l->state || str_starts(l->text, "For\t") || str_eq(l->code, REVIEW_CODE_SEE_WARNINGS))
		return;
	if (str_starts(value + strlen(subject), ": ") &&
		(str_eq(subject, host_of(label)) || strstr(words, object)))
		value += strlen(subject) + strlen(": ");
	if (str_eq(subject, "if-needed"))
		text = xasprintf("the reboot: %s", value);
	else
		text = xstrndup(
			value, strlen(value) - (str_ends(value, place) ? strlen(place) : 0));
	if (str_ends(text, ","))
		text[strlen(text) - 1] = '\0';
	add_line(c, label, l->state == FINDING_WARN ? WARNING : DANGER, text);
}

/* If two lines remove "NAME OLD" and add "NAME NEW", return "NAME OLD -> NEW". Caller frees. */
static char *version_change(const struct review_line *l)
{
	size_t name = strcspn(l->text, " ") + 1;

	if (l->type != REVIEW_REMOVED || l[1].type != REVIEW_ADDED || !l->text[name - 1] ||
		strncmp(l->text, l[1].text, name))
		return NULL;
	return xasprintf("%s -> %s", l->text, l[1].text + name);
}

/* True if the text is an image that the params of the steps show already. */
static bool names_image(const char *steps, const char *text)
{
	return str_starts(steps, TYPE_COMPOSE) && !strchr(text, ' ') && strstr(steps, text);
}

static void add_restarts(struct condensed *c, const char *label, const char *names)
{
	CLEANUP(strs_finish) struct strs units = {0};

	strs_split(&units, names, ' ');
	for (size_t i = 0; i < units.n; i++)
		groups_add(&c->restarts, units.v[i], label);
}

bool condensed_add(struct condensed *c, const char *id, const struct review *v)
{
	CLEANUP(strs_finish) struct strs list = {0};
	CLEANUP_FREE char *host = NULL, *label = NULL, *steps = NULL;

	if (!read_steps(&list, &host, v))
		return false;
	label = xasprintf("%s %s", id, host);
	steps = strs_join(&list, " + ");
	groups_add(&c->steps, steps, label);
	strs_add_once(&c->hosts, host);
	for (size_t i = 0; i < v->line_count; i++) {
		const struct review_line *l = &v->lines[i];
		CLEANUP_FREE char *change = i + 1 < v->line_count ? version_change(l) : NULL;

		if (change) {
			add_line(c, label, UPGRADE, change);
			i++;
		} else if (review_is_content(l) && !names_image(steps, l->text)) {
			add_line(c, label, l->type == REVIEW_ADDED ? ADDITION : REMOVAL, l->text);
		} else if (l->type == REVIEW_WARN) {
			add_line(c, label, WARNING, l->text);
		} else if (str_eq(l->code, REVIEW_CODE_RESTARTS)) {
			add_restarts(c, label, strmap_get(&l->fields, "units"));
		} else if (str_eq(l->code, REVIEW_CODE_REST_GOES_ON)) {
			c->rest_goes_on = true;
		} else if (review_value(l)) {
			add_key(c, label, steps, l);
		}
	}
	return true;
}

/* ---- writing the text ---- */

static void abbreviate_digests(char *text)
{
	while ((text = strstr(text, DIGEST))) {
		text += strlen(DIGEST);
		if (strspn(text, "0123456789abcdef") == SHA256_HEX - 1)
			memmove(text + DIGEST_SHOWN, text + SHA256_HEX - 1,
				strlen(text + SHA256_HEX - 1) + 1);
	}
}

/* Name updates of one host: as "P-2, P-8 web1", or by the host if they are all of its updates.
 * Caller frees. */
static char *name_on_host(const struct condensed *c, const struct strs *labels)
{
	const char *host = host_of(labels->v[0]);
	CLEANUP(buf_finish) struct buf ids = {0};
	size_t all = 0;

	for (size_t i = 0; i < c->steps.n; i++)
		for (size_t k = 0; k < c->steps.names[i].n; k++)
			all += str_eq(host_of(c->steps.names[i].v[k]), host);
	if (labels->n > 1 && labels->n == all)
		return xstrdup(host);
	for (size_t i = 0; i < labels->n; i++)
		buf_addf(&ids, "%s%.*s", i ? ", " : "", (int)strcspn(labels->v[i], " "),
			labels->v[i]);
	return xasprintf("%s %s", buf_str(&ids), host);
}

/* Name the updates that a line is about; if they are on several hosts, by these. Caller frees. */
static char *name_updates(const struct condensed *c, const struct strs *labels)
{
	CLEANUP(strs_finish) struct strs hosts = {0}, others = {0};
	CLEANUP_FREE char *except = NULL;

	for (size_t i = 0; i < labels->n; i++)
		strs_add_once(&hosts, host_of(labels->v[i]));
	for (size_t i = 0; i < c->hosts.n; i++)
		if (!strs_has(&hosts, c->hosts.v[i]))
			strs_add(&others, c->hosts.v[i]);
	if (hosts.n == 1)
		return name_on_host(c, labels);
	if (hosts.n <= others.n + 3)
		return strs_join(&hosts, ", ");
	except = strs_join(&others, ", ");
	return xasprintf("all hosts%s%s", others.n ? " but " : "", except);
}

/* Write the lines of a topic. Packages with the same versions on the same hosts share a line. */
static void write_topic(struct review *out, const struct condensed *c, enum topic topic)
{
	CLEANUP(groups_finish) struct groups merged = {0};

	for (size_t i = 0; i < c->lines.n; i++) {
		const char *text = c->lines.texts.v[i] + 2;
		CLEANUP_FREE char *name = NULL, *who = NULL, *key = NULL;

		if (*c->lines.texts.v[i] != '0' + (int)topic)
			continue;
		name = xstrndup(text, topic == UPGRADE ? strcspn(text, " ") : 0);
		who = name_updates(c, &c->lines.names[i]);
		key = xasprintf("%s\n%s", who, text + strlen(name));
		groups_add(&merged, key, name);
	}
	for (size_t i = 0; i < merged.n; i++) {
		CLEANUP_FREE char *names = strs_join(&merged.names[i], ", ");
		char *rest = merged.texts.v[i], *who = strsep(&rest, "\n");

		review_add_key(out, topics[topic].name, SAFE_TEXT, "%s: %s%s", who, names, rest);
		review_last(out)->state = topics[topic].state;
		abbreviate_digests(review_last(out)->text);
	}
}

static void write_restarts(struct review *out, const struct condensed *c)
{
	CLEANUP(buf_finish) struct buf text = {0};

	for (size_t i = 0; i < c->restarts.n; i++) {
		CLEANUP_FREE char *who = name_updates(c, &c->restarts.names[i]);

		buf_addf(&text, "%s%s (%s)", i ? ", " : "", c->restarts.texts.v[i], who);
	}
	if (text.len)
		review_add_key(out, "Restarts", SAFE_TEXT, "%s; packages may restart more",
			buf_str(&text));
}

void condensed_write(struct review *out, const struct condensed *c)
{
	for (size_t i = 0; i < c->steps.n; i++) {
		CLEANUP_FREE char *labels = strs_join(&c->steps.names[i], ", ");

		review_add_key(out, "Does", SAFE_TEXT, "%s: %s", labels, c->steps.texts.v[i]);
		abbreviate_digests(review_last(out)->text);
	}
	write_restarts(out, c);
	for (enum topic topic = 0; topic < TOPIC_COUNT; topic++)
		write_topic(out, c, topic);
	if (c->rest_goes_on)
		review_add_key(out, "Rollback", SAFE_TEXT, REVIEW_REST_GOES_ON);
}
