#include "config.h"

#include "config/proposal/condense.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "config/proposal/job.h"
#include "config/proposal/review.h"
#include "config/proposal/step_subject.h"
#include "model/proposal/proposal.h"

#define PACKAGES "packages"
#define ONLY_REBOOT "reboot"

/* The types of lines, in the order in which they are shown. A line is stored as "DIGIT TEXT". */
enum topic { REMOVAL, DANGER, WARNING, ONLY_NOW, REBOOT, ADDITION, REMARK, TOPIC_COUNT };

static const struct {
	const char *name;
	enum finding_state state;
} topics[TOPIC_COUNT] = {
	[REMOVAL] = {"REMOVES", FINDING_CRIT},
	[DANGER] = {REVIEW_RISKS, FINDING_CRIT},
	[WARNING] = {REVIEW_RISKS, FINDING_WARN},
	[ONLY_NOW] = {"Only now", FINDING_WARN},
	[REBOOT] = {"Reboots", FINDING_OK},
	[ADDITION] = {"Adds", FINDING_OK},
	[REMARK] = {"Note", FINDING_OK},
};

/* The steps that the rows and lines can describe completely, with the params that they may have. */
static const struct {
	const char *start, *params[6];
} routine_steps[] = {
	{"package upgrade all ", {"offer", "except"}},
	{"package upgrade security ", {"offer", "except"}},
	{"package full-upgrade all ", {"offer", "except"}},
	{"package refresh all ", {"daily"}},
	{"compose update /", {"from", "to", "in", "backup", "push"}},
	{"compose patch /", {"from", "to", "in", "backup", "push"}},
	{"reboot host if-needed ", {NULL}},
};

/* A proposal that is not left out. */
struct condensed_part {
	char *host;    /* NULL if its review is shown in full */
	char *subject; /* PACKAGES, ONLY_REBOOT, its images, or else its id */
	bool has_images;
};

/* A routine update, while its review is read. */
struct reading {
	struct condensed *c;
	const struct condense_input *in;
	char number[24]; /* its index in c->parts */
	char *host;
	bool is_left_out;   /* true while a line is read that names a package as left out */
	struct strs steps;  /* the words of each step, with a blank at the end */
	struct strs images; /* the old and new images that the steps name */
	struct strs security, subjects;
};

void condensed_finish(struct condensed *c)
{
	review_finish(&c->common);
	set_rows_finish(&c->rows);
	review_finish(&c->notes);
	for (size_t i = 0; i < c->part_count; i++) {
		free(c->parts[i].host);
		free(c->parts[i].subject);
	}
	free(c->parts);
	groups_finish(&c->lines);
	groups_finish(&c->restarts);
	*c = (struct condensed){0};
}

static void reading_finish(struct reading *r)
{
	free(r->host);
	strs_finish(&r->steps);
	strs_finish(&r->images);
	strs_finish(&r->security);
	strs_finish(&r->subjects);
}

/* ---- reading the steps ---- */

/* Append the values of a step's param. */
static void read_param(struct strs *out, const char *words, const char *name)
{
	CLEANUP_FREE char *key = xasprintf(" %s=", name), *value = NULL;
	const char *at = strstr(words, key);

	if (!at)
		return;
	value = xstrndup(at + strlen(key), strcspn(at + strlen(key), " "));
	strs_split(out, value, ',');
}

/* Return the length of an image's name, without its tag and digest. */
static size_t image_name_length(const char *image)
{
	const char *base = path_base(image);

	return (size_t)(base - image) + strcspn(base, ":@");
}

/* True if each new image is a version of the old one, so that a row need not say whose it is. */
static bool keeps_image_names(const char *words)
{
	CLEANUP(strs_finish) struct strs from = {0}, to = {0};

	read_param(&from, words, "from");
	read_param(&to, words, "to");
	for (size_t i = 0; i < from.n && i < to.n; i++)
		if (image_name_length(from.v[i]) != image_name_length(to.v[i]) ||
			strncmp(from.v[i], to.v[i], image_name_length(to.v[i])))
			return false;
	return from.n == to.n && (from.n || !str_starts(words, TYPE_COMPOSE));
}

static bool is_update_step(const char *words)
{
	CLEANUP(strs_finish) struct strs parts = {0}, keys = {0};

	strs_split(&parts, words, ' ');
	for (size_t i = 0; i < sizeof routine_steps / sizeof *routine_steps; i++) {
		if (!str_starts(words, routine_steps[i].start))
			continue;
		for (size_t k = 3; k + 1 < parts.n; k++) {
			parts.v[k][strcspn(parts.v[k], "=")] = '\0';
			if (!str_in(parts.v[k], routine_steps[i].params) ||
				strs_has(&keys, parts.v[k]))
				return false;
			strs_add(&keys, parts.v[k]);
		}
		return keeps_image_names(words);
	}
	return false;
}

/* List the steps of a review, and set r->host. Return false unless it is a routine update. */
static bool read_steps(struct reading *r, const struct review *v)
{
	bool is_offer = false, rollback;
	size_t number;

	for (const struct review_line *l = v->lines; l && l < v->lines + v->line_count; l++) {
		CLEANUP_FREE char *on = NULL, *words = NULL;
		const char *head = job_review_read_head(l, &rollback, &number, &on);

		is_offer |= str_eq(l->code, REVIEW_CODE_OFFER) && l->type == REVIEW_KEY;
		if (str_eq(l->code, REVIEW_CODE_SECURITY) && strmap_get(&l->fields, PACKAGES))
			strs_split(&r->security, strmap_get(&l->fields, PACKAGES), ' ');
		if (l->type == REVIEW_SAME) /* part of the data that a permit would cover */
			return false;
		if (l->type != REVIEW_HEAD)
			continue;
		words = head ? xasprintf("%s ", head) : NULL;
		if (!words || rollback || !is_update_step(words) ||
			(r->host && !str_eq(r->host, on)))
			return false;
		str_set(&r->host, on);
		strs_take(&r->steps, TAKE(words));
	}
	return is_offer && r->steps.n;
}

/* ---- reading a routine update ---- */

static void add_line(const struct reading *r, enum topic topic, const char *text)
{
	CLEANUP_FREE char *line = xasprintf("%d %s", topic, text);

	if (!r->in->left_out)
		groups_add(&r->c->lines, line, r->number);
}

static struct set_row *add_row(const struct reading *r, enum set_row_type type, const char *name,
	const char *from, const char *to)
{
	CLEANUP_FREE char *version = xstrdup(to);
	const struct set_row like = {.type = type,
		.to = version,
		.left_out =
			r->in->left_out ||
			(r->in->wanted_out ? strs_has(r->in->wanted_out, name) : r->is_left_out)};

	return set_rows_add(&r->c->rows, &like, name, from, r->in->id, r->host);
}

/* Return the tag of an image. Caller frees. */
static char *image_tag(const char *image)
{
	const char *rest = image + image_name_length(image);

	return *rest == ':' ? xstrndup(rest + 1, strcspn(rest + 1, "@")) : xstrdup("latest");
}

/* Return the size of the copy of the data that the review foresees, or NULL. */
static const char *copy_size(const struct review *v)
{
	for (size_t i = 0; i < v->line_count; i++)
		if (str_eq(v->lines[i].code, REVIEW_CODE_COPY_SIZE))
			return strmap_get(&v->lines[i].fields, "size");
	return NULL;
}

static void add_images(struct reading *r, const char *words)
{
	CLEANUP(strs_finish) struct strs from = {0}, to = {0};
	const char *size = copy_size(r->in->review);

	read_param(&from, words, "from");
	read_param(&to, words, "to");
	for (size_t i = 0; i < from.n; i++) {
		CLEANUP_FREE char *name = xstrndup(from.v[i], image_name_length(from.v[i]));
		CLEANUP_FREE char *old = image_tag(from.v[i]), *new = image_tag(to.v[i]);
		CLEANUP_FREE char *rebuilt = xasprintf("a new build of %s", new);
		struct set_row *row = str_eq(old, new)
					      ? add_row(r, SET_ROW_IMAGE, name, NULL, rebuilt)
					      : add_row(r, SET_ROW_IMAGE, name, old, new);

		free(TAKE(row->remark));
		if (size && !i && row->ids.n == 1)
			row->remark = xasprintf("copies %s of data first", size);
		strs_add_once(&r->subjects, path_base(name));
	}
	strs_copy(&r->images, &from);
	strs_copy(&r->images, &to);
	if (strstr(words, " backup="))
		add_line(r, WARNING, "it goes on without a complete copy of the data");
}

static bool only_reboots(const struct reading *r)
{
	return r->steps.n == 1 && str_starts(r->steps.v[0], TYPE_REBOOT);
}

static void add_step(struct reading *r, const char *words)
{
	if (str_starts(words, TYPE_COMPOSE))
		add_images(r, words);
	else if (str_starts(words, TYPE_REBOOT))
		add_line(r, REBOOT, "if the updates ask for it");
	else
		strs_add_once(&r->subjects, PACKAGES);
	if (str_starts(words, "package refresh "))
		add_row(r, SET_ROW_LISTS, "package lists", NULL,
			strstr(words, " daily=") ? "refresh, and then every day" : "refresh");
	if (only_reboots(r)) {
		add_row(r, SET_ROW_REBOOT, ONLY_REBOOT, NULL, "to finish earlier updates");
		strs_add(&r->subjects, ONLY_REBOOT);
	}
}

/* True if a step acts on this subject, and the rows show it already. */
static bool names_object(const struct reading *r, const char *subject)
{
	for (size_t i = 0; i < r->steps.n; i++) {
		CLEANUP(strs_finish) struct strs w = {0};

		strs_split(&w, r->steps.v[i], ' ');
		const struct step s = {.type = w.v[0], .verb = w.v[1], .object = w.v[2]};
		if (!step_is(&s, TYPE_REBOOT) && str_eq(step_subject(&s), subject))
			return true;
	}
	return false;
}

/* Add a labelled line without the name of its host or project, so that equal lines can merge. */
static void add_key(const struct reading *r, const struct review_line *l)
{
	const char *value = review_value(l);
	CLEANUP_FREE char *subject = xstrndup(value, strcspn(value, ":")), *text = NULL;
	CLEANUP_FREE char *place = xasprintf(" on %s", r->host);

	if (str_starts(l->text, "Note\t") || str_starts(l->text, "Earlier\t"))
		add_line(r, REMARK, value);
	if (!l->state || str_starts(l->text, "For\t") || str_eq(l->code, REVIEW_CODE_SEE_WARNINGS))
		return;
	if (str_starts(value + strlen(subject), ": ") &&
		(str_eq(subject, r->host) || names_object(r, subject)))
		value += strlen(subject) + strlen(": ");
	else if (str_starts(l->text, "Already\t") && str_starts(value, r->host) &&
		 value[strlen(r->host)] == ' ')
		value += strlen(r->host) + 1;
	/* A review does not name the step that a line is about if there is no other. */
	if (only_reboots(r) && str_starts(l->text, "Rollback\t"))
		text = xasprintf(SUBJECT_OF_REBOOT ": %s", value);
	else
		text = xstrndup(
			value, strlen(value) - (str_ends(value, place) ? strlen(place) : 0));
	if (str_ends(text, ","))
		text[strlen(text) - 1] = '\0';
	add_line(r, l->state == FINDING_WARN ? WARNING : DANGER, text);
}

/* If line i removes "NAME OLD" and the next adds "NAME NEW", return NAME. Caller frees. */
static char *upgraded_package(const struct review *v, size_t i)
{
	const struct review_line *l = &v->lines[i];
	size_t name = strcspn(l->text, " ");

	if (l->type != REVIEW_REMOVED || i + 1 == v->line_count || l[1].type != REVIEW_ADDED ||
		!l->text[name] || strncmp(l->text, l[1].text, name + 1))
		return NULL;
	return xstrndup(l->text, name);
}

static const char *field(const struct review_line *l, const char *name)
{
	return strmap_get(&l->fields, name) ? strmap_get(&l->fields, name) : "";
}

void condense_list_packages(struct strs *upgraded, struct strs *left_out, const struct review *v)
{
	for (size_t i = 0; i < v->line_count; i++) {
		char *name = upgraded_package(v, i);

		if (name)
			strs_take(upgraded, name);
		else if (str_eq(v->lines[i].code, REVIEW_CODE_LEFT_OUT))
			strs_add(left_out, field(&v->lines[i], "package"));
	}
}

static void add_restarts(const struct reading *r, const char *names)
{
	CLEANUP(strs_finish) struct strs units = {0};

	strs_split(&units, names, ' ');
	for (size_t i = 0; !r->in->left_out && i < units.n; i++)
		groups_add(&r->c->restarts, units.v[i], r->number);
}

static void add_left_out(struct reading r, const struct review_line *l)
{
	r.is_left_out = true;
	add_row(&r, str_eq(field(l, "class"), "security") ? SET_ROW_SECURITY : SET_ROW_PACKAGE,
		field(l, "package"), field(l, "from"), field(l, "to"));
}

static void add_review_line(const struct reading *r, const struct review_line *l)
{
	if (review_is_content(l) && !strs_has(&r->images, l->text))
		add_line(r, l->type == REVIEW_ADDED ? ADDITION : REMOVAL, l->text);
	else if (l->type == REVIEW_WARN)
		add_line(r, WARNING, l->text);
	else if (review_value(l) && l->state)
		add_key(r, l);
	else if (str_eq(l->code, REVIEW_CODE_RESTARTS))
		add_restarts(r, field(l, "units"));
	else if (str_eq(l->code, REVIEW_CODE_REST_GOES_ON))
		r->c->rest_goes_on |= !r->in->left_out;
	else if (str_eq(l->code, REVIEW_CODE_LEFT_OUT))
		add_left_out(*r, l);
	else if (review_value(l))
		add_key(r, l);
}

static void add_update(struct reading *r)
{
	const struct review *v = r->in->review;

	for (size_t i = 0; i < r->steps.n; i++)
		add_step(r, r->steps.v[i]);
	for (size_t i = 0; i < v->line_count; i++) {
		CLEANUP_FREE char *name = r->images.n ? NULL : upgraded_package(v, i);
		const struct review_line *l = &v->lines[i];

		if (!name) {
			add_review_line(r, l);
			continue;
		}
		add_row(r, strs_has(&r->security, name) ? SET_ROW_SECURITY : SET_ROW_PACKAGE, name,
			l->text + strlen(name) + 1, l[1].text + strlen(name) + 1);
		i++;
	}
	/* Without a row, a proposal would be approved unseen, and could not be left out. */
	if (!set_rows_have(&r->c->rows, r->in->id))
		add_row(r, SET_ROW_PROPOSAL, r->in->id, NULL, r->in->title);
}

static void add_proposal(struct reading *r)
{
	const struct condense_input *in = r->in;
	struct set_row *row;

	free(TAKE(r->host));
	row = add_row(r, in->is_major ? SET_ROW_MAJOR : SET_ROW_PROPOSAL, in->id, NULL, in->title);
	strs_copy(&row->hosts, in->hosts);
	row->whole = in->review->line_count && !in->left_out ? in->review : NULL;
	strs_add(&r->subjects, in->id);
}

void condensed_add(struct condensed *c, const struct condense_input *in)
{
	CLEANUP(reading_finish) struct reading r = {.c = c, .in = in};

	snprintf(r.number, sizeof r.number, "%zu", c->part_count);
	if (read_steps(&r, in->review))
		add_update(&r);
	else
		add_proposal(&r);
	if (in->only_now)
		add_line(&r, ONLY_NOW, in->only_now);
	if (!in->left_out)
		*ARR_ADD(c->parts, c->part_count, c->part_cap) =
			(struct condensed_part){.host = xstrdup(r.host),
				.subject = strs_join(&r.subjects, ", "),
				.has_images = r.images.n};
}

/* ---- writing the lines ---- */

static const struct condensed_part *part_at(
	const struct condensed *c, const struct strs *numbers, size_t i)
{
	return &c->parts[strtoul(numbers->v[i], NULL, 10)];
}

/* Name some of the hosts, by the others if that is shorter. Caller frees. */
static char *name_hosts(struct strs *hosts, const struct strs *all)
{
	CLEANUP(strs_finish) struct strs others = {0};
	CLEANUP_FREE char *except = NULL;

	strs_sort(hosts);
	if (hosts->n <= all->n - hosts->n + 3)
		return strs_join(hosts, ", ");
	for (size_t i = 0; hosts->n < all->n && i < all->n; i++)
		if (!strs_has(hosts, all->v[i]))
			strs_add(&others, all->v[i]);
	except = strs_join(&others, ", ");
	return xasprintf("all hosts%s%s", others.n ? " but " : "", except);
}

/* Name the updates of images among these parts. Caller frees. */
static char *name_images(
	const struct condensed *c, const struct strs *all_hosts, const struct strs *numbers)
{
	CLEANUP(strs_finish) struct strs hosts = {0}, images = {0};
	CLEANUP_FREE char *where = NULL, *what = NULL;
	size_t all = 0;

	for (size_t i = 0; i < c->part_count; i++)
		all += c->parts[i].has_images;
	if (numbers->n == all && all > 1)
		return xstrdup("all images");
	for (size_t i = 0; i < numbers->n; i++) {
		strs_add_once(&images, part_at(c, numbers, i)->subject);
		strs_add_once(&hosts, part_at(c, numbers, i)->host);
	}
	what = strs_join(&images, ", ");
	where = name_hosts(&hosts, all_hosts);
	return xasprintf("%s on %s", what, where);
}

/* Name the updates that a line is about: by their hosts, and also by what they update if these
 * hosts have other updates too. `all` has the parts of each host. Caller frees. */
static char *name_updates(
	const struct condensed *c, const struct groups *all, const struct strs *numbers)
{
	CLEANUP(strs_finish) struct strs hosts = {0}, images = {0}, names = {0};
	CLEANUP(groups_finish) struct groups others = {0};
	size_t on_hosts = 0;

	for (size_t i = 0; i < numbers->n; i++) {
		const struct condensed_part *p = part_at(c, numbers, i);

		if (!p->host)
			strs_add(&names, p->subject);
		else if (p->has_images)
			strs_add(&images, numbers->v[i]);
		else
			groups_add(&others, p->subject, p->host);
		if (p->host)
			strs_add_once(&hosts, p->host);
	}
	for (size_t i = 0; i < all->n; i++)
		on_hosts += strs_has(&hosts, all->texts.v[i]) ? all->names[i].n : 0;
	if (hosts.n && on_hosts + names.n == numbers->n && (others.n || images.n == 1)) {
		strs_take(&names, name_hosts(&hosts, &all->texts));
		return strs_join(&names, ", ");
	}
	if (images.n)
		strs_take(&names, name_images(c, &all->texts, &images));
	for (size_t i = 0; i < others.n; i++) {
		CLEANUP_FREE char *where = name_hosts(&others.names[i], &all->texts);

		strs_addf(&names, "%s on %s", others.texts.v[i], where);
	}
	return strs_join(&names, ", and ");
}

/* For reboots and restarts, which concern a host whichever update brings them. Caller frees. */
static char *name_hosts_of(
	const struct condensed *c, const struct groups *all, const struct strs *numbers)
{
	CLEANUP(strs_finish) struct strs hosts = {0};

	for (size_t i = 0; i < numbers->n; i++)
		strs_add_once(&hosts, part_at(c, numbers, i)->host);
	return name_hosts(&hosts, &all->texts);
}

static void write_topic(struct condensed *c, const struct groups *all, enum topic topic)
{
	CLEANUP(groups_finish) struct groups merged = {0};
	bool lists = topic == ADDITION || topic == REMOVAL;

	for (size_t i = 0; i < c->lines.n; i++) {
		const char *text = c->lines.texts.v[i] + 2;
		CLEANUP_FREE char *who = NULL;

		if (*c->lines.texts.v[i] != '0' + (int)topic)
			continue;
		if (!lists && topics[topic].state && c->lines.names[i].n == c->part_count) {
			review_add_key(&c->common, topics[topic].name, SAFE_TEXT, "%s", text);
			review_last(&c->common)->state = topics[topic].state;
			continue;
		}
		if (topic == REBOOT ||
			(topic != ONLY_NOW && str_starts(text, SUBJECT_OF_REBOOT ": ")))
			who = name_hosts_of(c, all, &c->lines.names[i]);
		else
			who = name_updates(c, all, &c->lines.names[i]);
		groups_add(&merged, who, text);
	}
	for (size_t i = 0; i < merged.n; i++)
		for (size_t k = 0; k < (lists ? 1 : merged.names[i].n); k++) {
			CLEANUP_FREE char *list = lists ? strs_join(&merged.names[i], ", ") : NULL;

			review_add_key(&c->notes, topics[topic].name, SAFE_TEXT, "%s: %s",
				merged.texts.v[i], lists ? list : merged.names[i].v[k]);
			review_last(&c->notes)->state = topics[topic].state;
		}
}

static void write_restarts(struct condensed *c, const struct groups *all)
{
	CLEANUP(buf_finish) struct buf text = {0};
	CLEANUP(groups_finish) struct groups merged = {0};

	for (size_t i = 0; i < c->restarts.n; i++) {
		CLEANUP_FREE char *where = name_hosts_of(c, all, &c->restarts.names[i]);

		groups_add(&merged, where, c->restarts.texts.v[i]);
	}
	for (size_t i = 0; i < merged.n; i++) {
		CLEANUP_FREE char *units = strs_join(&merged.names[i], ", ");

		buf_addf(&text, "%s on %s; ", units, merged.texts.v[i]);
	}
	if (text.len)
		review_add_key(&c->notes, "Restarts", SAFE_TEXT, "%spackages may restart more",
			buf_str(&text));
}

/* Say that no host reboots, unless a proposal is shown in full: that may do anything. */
static void deny_reboots(struct condensed *c)
{
	for (size_t i = 0; i < c->part_count; i++)
		if (!c->parts[i].host)
			return;
	for (size_t i = 0; i < c->lines.n; i++)
		if (*c->lines.texts.v[i] == '0' + REBOOT)
			return;
	if (c->part_count)
		review_add_key(&c->notes, topics[REBOOT].name, SAFE_TEXT, "none");
}

void condensed_close(struct condensed *c)
{
	CLEANUP(groups_finish) struct groups all = {0};

	for (size_t i = 0; i < c->part_count; i++) {
		CLEANUP_FREE char *number = xasprintf("%zu", i);

		if (c->parts[i].host)
			groups_add(&all, c->parts[i].host, number);
	}
	set_rows_close(&c->rows);
	for (enum topic topic = 0; topic < TOPIC_COUNT; topic++) {
		write_topic(c, &all, topic);
		if (topic == REBOOT) {
			deny_reboots(c);
			write_restarts(c, &all);
		}
	}
	if (c->rest_goes_on)
		review_add_key(&c->notes, "Note", SAFE_TEXT, REVIEW_REST_GOES_ON);
}
