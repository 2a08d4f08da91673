#include "config.h"

#include "judge/updates/plan.h"

#include <stdint.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/mem.h"
#include "judge/updates/series.h"
#include "judge/updates/update.h"

/* Facts have a limited size, so long lists are shortened. */
#define OFFER_ROWS_MAX 100
#define REPORT_ROWS_MAX 25
#define TITLE_NAMES_MAX 3
#define KERNEL_NAMES_MAX 900 /* bytes; the object of a step is limited */

#define OFFER_NAME "packages"

struct package_plan {
	const struct doc *input;
	struct updates all;
	struct updates removed; /* packages that the upgrade removes */
	struct strs failures;	/* owns the texts of update.failure */
};

/* ---- which versions are installed ---- */

static bool is_security(const struct update *u)
{
	return str_eq(u->class, "security");
}

static bool is_left_out(const struct update *u)
{
	return u->left_out;
}

static struct update read_update(const struct doc *given)
{
	struct update u = {.what = doc_get_str(given, "what", ""),
		.from = doc_get_str(given, "from", NULL),
		.to = doc_get_str(given, "to", NULL),
		.class = "patch",
		.notes = doc_get_str(given, "notes", NULL),
		.why_not = doc_get_str(given, "why_not", NULL),
		.given = given};

	if (update_flag(given, "security"))
		u.class = "security";
	else if (u.from && u.to && series_differs_upstream(u.from, u.to))
		u.class = "minor";
	return u;
}

static const char *source_of(const struct update *u)
{
	return doc_get_str(u->given, "source", u->what);
}

/* True if the list has the update's new version, as PACKAGE=VERSION. */
static bool is_listed(const struct update *u, const struct strs *versions)
{
	CLEANUP_FREE char *version = u->to ? xasprintf("%s=%s", u->what, u->to) : NULL;

	return version && strs_has(versions, version);
}

/* Packages from one source are left out together, even if their versions differ, as after a rebuild
 * for one architecture. Only a major version leaves out no others than those of that version, so
 * that postgresql-common is updated without postgresql. They take the why_not of `reason`, and its
 * class and failure if it has them. */
static void leave_out(struct updates *all, const struct updates *named, const struct update *reason)
{
	for (size_t i = 0; i < all->n; i++) {
		struct update *u = &all->v[i];

		for (size_t k = 0; k < named->n; k++) {
			if (!str_eq(source_of(u), source_of(&named->v[k])) ||
				(str_eq(reason->class, "major") &&
					!str_eq(u->from, named->v[k].from)))
				continue;
			u->left_out = true;
			u->why_not = reason->why_not;
			u->class = reason->class ? reason->class : u->class;
			u->failure = reason->failure ? reason->failure : u->failure;
		}
	}
}

static bool is_database_major(const struct update *u)
{
	int64_t numbers = doc_get_int(u->given, "major_numbers", 0);

	return numbers > 0 && u->from && u->to && series_differs(u->from, u->to, (size_t)numbers);
}

static void leave_out_majors(struct updates *all)
{
	CLEANUP(updates_finish) struct updates majors = updates_select(all, is_database_major);

	leave_out(all, &majors,
		&(struct update){.class = "major",
			.why_not = "a major version of a database: upgrade it by hand"});
}

static void leave_out_skipped(struct updates *all, const struct strs *versions)
{
	CLEANUP(updates_finish) struct updates skipped = {0};

	for (size_t i = 0; i < all->n; i++)
		if (is_listed(&all->v[i], versions))
			updates_add(&skipped, &all->v[i]);
	leave_out(all, &skipped, &(struct update){.why_not = "skipped"});
}

/* Append a string, or the strings of a list and of the lists in it. */
static void add_strings(struct strs *out, const struct doc *d)
{
	if (doc_str(d))
		strs_add(out, doc_str(d));
	for (size_t i = 0; doc_type(d) == DOC_LIST && i < doc_len(d); i++)
		add_strings(out, doc_at(d, i));
}

/* PACKAGE/VERSION is for a package like passwd, whose version would pass for a secret after =. */
static void add_skipped(struct strs *out, const struct doc *d)
{
	add_strings(out, d);
	for (size_t i = 0; i < out->n; i++)
		if (strchr(out->v[i], '/'))
			*strchr(out->v[i], '/') = '=';
}

/* The host of a failure tries again when one of the versions is replaced. The others do not wait
 * for ever, since that host may have been repaired by hand. */
static bool still_holds_back(
	const struct doc *input, const struct doc *change, const struct strs *suspects)
{
	double wait_s = doc_real(doc_get(input, "wait_days")) * UPDATE_DAY_S;

	if (!str_eq(doc_get_str(change, "host", NULL), doc_get_str(input, "host", NULL)))
		return doc_real(doc_get(change, "at")) + wait_s > doc_real(doc_get(input, "now"));
	for (size_t i = 0; i < suspects->n; i++)
		if (!doc_has_str(doc_get(input, "available"), suspects->v[i]))
			return false;
	return true;
}

/* The suspects of a failed change may be all its versions. If the operator skips some of them, on
 * any host, then those are left out everywhere, and the others are free again. */
static void leave_out_suspects(
	struct package_plan *p, const struct doc *change, const struct strs *skipped_anywhere)
{
	CLEANUP(strs_finish) struct strs suspects = {0}, blamed = {0};
	CLEANUP(updates_finish) struct updates held = {0};
	char *failure;

	add_strings(&suspects, doc_get(change, "versions"));
	for (size_t i = 0; i < suspects.n; i++)
		if (strs_has(skipped_anywhere, suspects.v[i]))
			strs_add(&blamed, suspects.v[i]);
	leave_out_skipped(&p->all, &blamed);
	if (blamed.n || !still_holds_back(p->input, change, &suspects))
		return;
	for (size_t i = 0; i < p->all.n; i++)
		if (update_is_ready(&p->all.v[i]) && is_listed(&p->all.v[i], &suspects))
			updates_add(&held, &p->all.v[i]);
	failure = xasprintf(
		"%s failed on %s", doc_get_str(change, "id", ""), doc_get_str(change, "host", ""));
	strs_take(&p->failures, failure);
	leave_out(&p->all, &held, &(struct update){.why_not = failure, .failure = failure});
}

static void choose_updates(struct package_plan *p)
{
	const struct doc *given = doc_get(p->input, "updates");
	const struct doc *removed = doc_get(p->input, "removed");
	const struct doc *failed = doc_get(p->input, "failed"),
			 *changes = doc_get(failed, "changes");
	CLEANUP(strs_finish) struct strs skipped = {0};

	for (size_t i = 0; i < doc_len(given); i++)
		*ARR_ADD(p->all.v, p->all.n, p->all.cap) = read_update(doc_at(given, i));
	for (size_t i = 0; i < doc_len(removed); i++) {
		struct update u = read_update(doc_at(removed, i));

		u.to = "removed";
		updates_add(&p->removed, &u);
	}
	leave_out_majors(&p->all);
	add_skipped(&skipped, doc_get(p->input, "skip"));
	leave_out_skipped(&p->all, &skipped);
	add_skipped(&skipped, doc_get(failed, "skipped"));
	for (size_t i = 0; i < doc_len(changes); i++)
		leave_out_suspects(p, doc_at(changes, i), &skipped);
}

/* ---- the rows and the title of an offer ---- */

/* Return a number that changes with the versions; the caller frees it. */
static char *checksum(const struct updates *l)
{
	CLEANUP(buf_finish) struct buf text = {0};
	uint64_t sum = 0;

	for (const struct update *u = l->v; u && u < l->v + l->n; u++)
		buf_addf(&text, "%s%s %s %s", text.len ? " " : "", u->what,
			u->from ? u->from : "null", u->to ? u->to : "null");
	for (size_t i = 0; i < text.len; i++)
		sum = (sum * 257 + (unsigned char)text.data[i]) % 999999937;
	return xasprintf("%llu", (unsigned long long)sum);
}

static char *by_importance(const struct update *u)
{
	return xasprintf("%d%d%s", !is_security(u), !str_eq(u->to, "removed"), u->what);
}

/* Return the rows of the `max` most important updates, and one row for all the others. */
static struct doc *shortened_rows(const struct updates *l, size_t max)
{
	CLEANUP(updates_finish) struct updates sorted = updates_select(l, NULL);
	size_t shown = l->n > max + 1 ? max : l->n;
	struct doc *rows = doc_new_list();

	updates_sort(&sorted, by_importance);
	for (size_t i = 0; i < shown; i++)
		doc_push(rows, update_row(&sorted.v[i]));
	if (shown < l->n) {
		const struct updates rest = {.v = sorted.v + shown, .n = l->n - shown};
		CLEANUP_FREE char *what = xasprintf("%zu more packages", rest.n);
		CLEANUP_FREE char *sum = checksum(&sorted), *to = xasprintf("set %s", sum);
		const struct update more = {.what = what, .to = to, .class = updates_class(&rest)};

		doc_push(rows, update_row(&more));
	}
	return rows;
}

static char *upgrade_title(const struct updates *l, const char *suffix)
{
	CLEANUP(doc_freep) struct doc *rows = shortened_rows(l, TITLE_NAMES_MAX);
	struct buf title = {0};

	for (size_t i = 0, n = doc_len(rows); i < n; i++) {
		const struct doc *row = doc_at(rows, i);
		const char *what = doc_get_str(row, "what", "");

		buf_adds(&title, i == 0 ? "Upgrade " : i < n - 1 ? ", " : " and ");
		if (n == 1)
			buf_addf(&title, "%.50s from %.40s to %.40s", what,
				doc_get_str(row, "from", ""), doc_get_str(row, "to", ""));
		else
			buf_addf(&title, "%.35s", what);
	}
	buf_adds(&title, suffix);
	return buf_take(&title);
}

/* ---- offers ---- */

static struct doc *list_of(struct doc *element)
{
	struct doc *list = doc_new_list();

	doc_push(list, element);
	return list;
}

static struct doc *package_step(const char *object, const char *verb)
{
	struct doc *step = doc_new_map();

	doc_set_str(step, "package", object);
	doc_set_str(step, "do", verb);
	return step;
}

static struct doc *reboot_step(void)
{
	struct doc *step = doc_new_map();

	doc_set_str(step, "reboot", "if-needed");
	return step;
}

static char *by_source(const struct update *u)
{
	return xasprintf("%s\1%s", source_of(u), u->from ? u->from : "");
}

/* `except` names one package of each source, and the step leaves out the others with it. */
static struct doc *upgrade_step(const struct package_plan *p, const struct updates *ready,
	const char *object, const char *verb)
{
	CLEANUP(updates_finish) struct updates left_out = updates_select(&p->all, is_left_out);
	CLEANUP(strs_finish) struct strs except = {0};
	CLEANUP_FREE char *sum = checksum(ready);
	struct doc *step = package_step(object, verb);

	updates_sort(&left_out, by_source);
	for (struct updates group = {0}; updates_next_group(&group, &left_out, by_source);)
		strs_add(&except, group.v[0].what);
	doc_set_str(step, "offer", sum);
	if (except.n)
		doc_set_strs(step, "except", &except);
	return step;
}

/* Say why no package can be installed now, or return NULL. Old lists name files that may be gone.
 */
static const char *why_not_upgrade(const struct package_plan *p)
{
	if (update_flag(doc_get(p->input, "lists"), "blocks"))
		return "the package lists must be refreshed first";
	return doc_get_str(p->input, "why_not", NULL);
}

static bool foresees_reboot(const struct package_plan *p, const struct updates *ready)
{
	for (size_t i = 0; i < ready->n; i++)
		if (update_flag(ready->v[i].given, "reboots"))
			return true;
	return update_flag(p->input, "reboot");
}

static struct doc *upgrade_offer(const struct package_plan *p, const struct updates *ready)
{
	const char *attended = doc_get_str(p->input, "attended", NULL);
	CLEANUP(updates_finish) struct updates security = updates_select(ready, is_security);
	CLEANUP(updates_finish) struct updates changed = updates_select(ready, NULL);
	CLEANUP(buf_finish) struct buf reason = {0};
	CLEANUP_FREE char *title = upgrade_title(ready, "");
	struct doc *steps =
		list_of(upgrade_step(p, ready, "all", p->removed.n ? "full-upgrade" : "upgrade"));

	for (size_t i = 0; i < p->removed.n; i++)
		updates_add(&changed, &p->removed.v[i]);
	buf_addf(&reason, "apt has %zu update%s, %zu of them for security.", ready->n,
		ready->n == 1 ? "" : "s", security.n);
	if (foresees_reboot(p, ready)) {
		if (attended)
			buf_addf(&reason, " Reboot the host yourself afterwards: %s.", attended);
		else
			doc_push(steps, reboot_step());
	}
	return offer_to_doc(&(struct offer){.name = OFFER_NAME,
		.class = updates_class(ready),
		.title = title,
		.reason = buf_str(&reason),
		.why_not = why_not_upgrade(p),
		.rows = shortened_rows(&changed, OFFER_ROWS_MAX),
		.steps = steps});
}

/* What an auto rule may install of the upgrade: the security updates, without a reboot. */
static struct doc *security_part(const struct package_plan *p, const struct updates *ready)
{
	CLEANUP(updates_finish) struct updates security = updates_select(ready, is_security);
	CLEANUP_FREE char *title = upgrade_title(&security, ", for security");
	CLEANUP_FREE char *reason =
		xasprintf("apt has %zu security update%s.", security.n, security.n == 1 ? "" : "s");

	if (!security.n || why_not_upgrade(p))
		return doc_new_map();
	return offer_to_doc(&(struct offer){.name = OFFER_NAME,
		.title = title,
		.reason = reason,
		.steps = list_of(upgrade_step(p, ready, "security", "upgrade"))});
}

/* The rows of an offer that installs nothing. It is proposed again when `to` changes. */
static struct doc *chore_rows(const char *what, const char *to)
{
	struct doc *row = doc_new_map();

	doc_set_str(row, "what", what);
	doc_set_str(row, "to", to);
	doc_set_str(row, "class", "patch");
	return list_of(row);
}

static struct doc *reboot_offer(const struct package_plan *p)
{
	const char *attended = doc_get_str(p->input, "attended", NULL);
	CLEANUP_FREE char *booted = update_date(doc_real(doc_get(p->input, "reboot")));
	CLEANUP_FREE char *to = xasprintf("after %s", booted);
	CLEANUP_FREE char *by_hand =
		attended ? xasprintf("reboot it yourself: %s", attended) : NULL;

	return offer_to_doc(&(struct offer){.name = OFFER_NAME,
		.class = "patch",
		.title = "Reboot to finish earlier updates",
		.reason = "Installed updates need a reboot.",
		.why_not = by_hand ? by_hand : doc_get_str(p->input, "why_not", NULL),
		.rows = chore_rows("reboot", to),
		.steps = list_of(reboot_step())});
}

/* Debian refreshes the lists only if it is told to. */
static struct doc *refresh_offer(const struct package_plan *p)
{
	const struct doc *lists = doc_get(p->input, "lists");
	struct doc *step = package_step("all", "refresh");

	doc_set_bool(step, "daily", true);
	return offer_to_doc(&(struct offer){.name = "package lists",
		.class = "patch",
		.title = "Refresh the package lists, now and every day",
		.reason = doc_get_str(lists, "reason", ""),
		.why_not = doc_get_str(p->input, "why_not", NULL),
		.rows = chore_rows("package lists", doc_get_str(lists, "to", "")),
		.steps = list_of(step)});
}

/* The check has chosen the packages. If they are too many, the next offer has the rest. */
static struct doc *kernels_offer(const struct package_plan *p)
{
	const struct doc *given = doc_get(p->input, "old_kernels");
	CLEANUP(updates_finish) struct updates removed = {0};
	CLEANUP(buf_finish) struct buf names = {0};

	for (size_t i = 0; i < doc_len(given) && names.len < KERNEL_NAMES_MAX; i++) {
		struct update u = read_update(doc_at(given, i));

		u.to = "removed";
		updates_add(&removed, &u);
		buf_addf(&names, "%s%s", i ? "," : "", u.what);
	}
	return offer_to_doc(&(struct offer){.name = "old kernels",
		.class = "patch",
		.title = "Remove old kernels",
		.reason = "apt no longer needs them. The running kernel stays, and so do the one "
			  "that booted before it and any that is pinned.",
		.why_not = doc_get_str(p->input, "why_not", NULL),
		.rows = shortened_rows(&removed, OFFER_ROWS_MAX),
		.steps = list_of(package_step(buf_str(&names), "remove"))});
}

static char *by_why_not(const struct update *u)
{
	return xstrdup(u->why_not ? u->why_not : "");
}

static struct doc *list_offers(const struct package_plan *p, const struct updates *ready)
{
	CLEANUP(updates_finish) struct updates sorted = updates_select(&p->all, NULL);
	struct doc *offers = doc_new_list();

	if (ready->n)
		doc_push(offers, upgrade_offer(p, ready));
	else if (update_flag(p->input, "reboot"))
		doc_push(offers, reboot_offer(p));
	if (update_flag(p->input, "lists"))
		doc_push(offers, refresh_offer(p));
	if (doc_len(doc_get(p->input, "old_kernels")))
		doc_push(offers, kernels_offer(p));
	updates_sort(&sorted, by_why_not);
	for (struct updates group = {0}; updates_next_group(&group, &sorted, by_why_not);) {
		struct offer report = {.name = group.v[0].why_not,
			.class = updates_class(&group),
			.why_not = group.v[0].why_not};

		if (!report.why_not)
			continue;
		report.rows = shortened_rows(&group, REPORT_ROWS_MAX);
		doc_push(offers, offer_to_doc(&report));
	}
	return offers;
}

/* Return the check's entries, with what was decided about each. */
static struct doc *list_updates(const struct updates *all)
{
	struct doc *list = doc_new_list();

	for (const struct update *u = all->v; u && u < all->v + all->n; u++) {
		struct doc *d = doc_type(u->given) == DOC_MAP ? doc_copy(u->given) : doc_new_map();

		doc_set_str(d, "class", u->class);
		doc_set_str(d, "why_not", u->why_not);
		doc_set_str(d, "failure", u->failure);
		doc_set_bool(d, "left_out", u->left_out);
		doc_push(list, d);
	}
	return list;
}

struct doc *plan_packages(const struct doc *input)
{
	struct package_plan p = {.input = input};
	CLEANUP(updates_finish) struct updates ready = {0};
	struct doc *result = doc_new_map();

	choose_updates(&p);
	ready = updates_select(&p.all, update_is_ready);
	doc_set(result, "updates", list_updates(&p.all));
	doc_set(result, "offers", list_offers(&p, &ready));
	doc_set(result, "security", security_part(&p, &ready));
	updates_finish(&p.all);
	updates_finish(&p.removed);
	strs_finish(&p.failures);
	return result;
}
