#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/safe.h"
#include "change/apply/upgrade.h"
#include "change/apply/upgrade_facts.h"

/* True if a step that follows restarts the unit: a rollback step, if the change is being rolled
 * back. */
static bool restarted_later(const struct upgrade *u, const char *unit)
{
	const struct proposal *p = u->plan;
	const struct step *steps = u->back ? p->rollback : p->steps;

	for (size_t i = u->back ? 0 : u->step; i < (u->back ? p->rollback_count : p->step_count);
		i++)
		if (steps[i].kind == STEP_SERVICE &&
			str_eq(steps[i].host, p->steps[u->step].host) &&
			str_eq(steps[i].argv.v[0], unit) && str_eq(steps[i].argv.v[1], "restart"))
			return true;
	return false;
}

/* A package that takes effect at the next boot, or NULL. Debian leaves no mark for these. */
static const char *needs_boot(const struct upgrade_facts *f)
{
	for (size_t i = 0; i < f->move_count; i++) {
		const char *name = f->moves[i].name;

		if (str_starts(name, "linux-image-") || str_starts(name, "proxmox-kernel-") ||
			str_starts(name, "pve-kernel-") || str_ends(name, "-microcode"))
			return name;
	}
	return NULL;
}

/* ---- before ---- */

static void view_list(
	struct review *v, enum review_kind kind, const char *lead, const struct strs *list)
{
	char *all = strs_join(list, ", ");

	if (list->n)
		review_addf(v, kind, SAFE_ASCII, "%s%s", lead, all);
	free(all);
}

static void view_services(struct review *v, const struct upgrade *u, const struct strs *units)
{
	struct strs planned = {0}, others = {0};

	for (size_t i = 0; i < units->n; i++)
		strs_add(restarted_later(u, units->v[i]) ? &planned : &others, units->v[i]);
	view_list(v, REVIEW_NOTE, "services that a later step restarts: ", &planned);
	view_list(v, REVIEW_WARN, "services to restart, unless the package does it: ", &others);
	if (!units->n)
		review_add(v, REVIEW_NOTE, "no running service was found to use it");
	strs_finish(&planned);
	strs_finish(&others);
}

static void view_rollback(struct review *v, const struct upgrade_facts *f, const char *name)
{
	for (size_t i = 0; i < f->move_count; i++) {
		const struct upgrade_move *m = &f->moves[i];

		if (*m->from && !upgrade_can_roll_back(f, m))
			review_addf(v, REVIEW_WARN, SAFE_ASCII,
				"NO ROLLBACK: the archive no longer has %s %s", m->name, m->from);
		else if (str_eq(m->name, name))
			review_addf(v, REVIEW_NOTE, SAFE_ASCII, "rollback installs %s %s%s", name,
				m->from,
				f->move_count > 1 ? "; the others go back only if that requires it"
						  : "");
	}
}

void upgrade_review(struct review *v, const struct upgrade *u)
{
	const struct step *s = &u->plan->steps[u->step];
	struct upgrade_facts f;

	upgrade_facts_of(&f, &u->targets[u->step]);
	review_addf(v, REVIEW_HEAD, SAFE_ASCII,
		"%zu. %s: upgrade %s  %zu package%s, simulated by apt", u->step + 1, s->host,
		s->argv.v[0], f.move_count, f.move_count == 1 ? "" : "s");
	for (size_t i = 0; i < f.move_count; i++) {
		const struct upgrade_move *m = &f.moves[i];

		if (*m->from)
			review_addf(v, REVIEW_REMOVED, SAFE_ASCII, "%s %s", m->name, m->from);
		review_addf(v, REVIEW_ADDED, SAFE_ASCII, "%s %s  %sfrom %s", m->name, m->to,
			*m->from ? "" : "new, ", m->origin);
	}
	view_list(v, REVIEW_WARN,
		"apt waits up to " PACKAGE_LOCK_SECONDS " s for the dpkg lock, held by ",
		&f.of[FACT_LOCK]);
	view_list(v, REVIEW_NOTE, "held packages, not touched: ", &f.of[FACT_HELD]);
	view_list(v, REVIEW_WARN, "edited configuration, which is kept: ", &f.of[FACT_EDITED]);
	view_list(v, REVIEW_NOTE,
		"missing or unreadable configuration, kept if edited: ", &f.of[FACT_UNREAD]);
	view_services(v, u, &f.of[FACT_SERVICE]);
	if (f.of[FACT_REBOOT].n)
		review_add(v, REVIEW_WARN, "the host already needs a reboot");
	if (needs_boot(&f))
		review_addf(v, REVIEW_WARN, SAFE_ASCII, "a reboot will be needed for %s",
			needs_boot(&f));
	view_list(v, REVIEW_WARN, "a reboot may be needed for ", &f.of[FACT_ASKS]);
	view_rollback(v, &f, s->argv.v[0]);
	upgrade_facts_finish(&f);
}

/* ---- after ---- */

static void report_each(struct buf *text, const struct strs *list, const char *end)
{
	for (size_t i = 0; i < list->n; i++)
		buf_addf(text, "%s%s\n", list->v[i], end);
}

static void report_host(struct buf *text, const struct upgrade *u, const struct upgrade_facts *now)
{
	const struct strs *stale = &now->of[FACT_STALE];
	bool goes_on = u->back || strs_has(&now->of[FACT_EXIT], "0");
	struct upgrade_facts reviewed;

	upgrade_facts_of(&reviewed, &u->targets[u->step]);
	/* What needs attention comes first, because long output is cut. */
	buf_adds(text, now->of[FACT_REBOOT].n || (!u->back && needs_boot(&reviewed))
			       ? "A REBOOT IS NEEDED\n"
			       : "no package asks for a reboot\n");
	report_each(text, &now->of[FACT_STOPPED], " IS NO LONGER RUNNING");
	for (size_t i = 0; i < stale->n; i++)
		buf_addf(text, "%s %s\n", stale->v[i],
			goes_on && restarted_later(u, stale->v[i]) ? "is restarted by a later step"
								   : "STILL NEEDS A RESTART");
	report_each(text, &now->of[FACT_RESTARTED], " was restarted by the package");
	report_each(text, &now->of[FACT_KEPT], " was kept: compare it with its .dpkg-dist");
	for (size_t i = 0; i < reviewed.move_count; i++) {
		const struct upgrade_move *m = &reviewed.moves[i];
		const char *version = upgrade_version_of(now, m->name);
		const char *state = version ? version : upgrade_state_of(now, m->name);

		buf_addf(text, "%s is %s", m->name, state ? state : "not installed");
		if (!u->back)
			buf_addf(text, " (%s%s)", *m->from ? "was " : "new", m->from);
		else if (version && !str_eq(version, m->from))
			buf_adds(text, " (NOT ROLLED BACK)");
		buf_addc(text, '\n');
	}
	upgrade_facts_finish(&reviewed);
}

void upgrade_report(struct buf *text, const struct upgrade *u, const char *out)
{
	struct upgrade_facts now;

	if (upgrade_facts_read(&now, out, NULL) == 0) {
		if (now.of[FACT_STATE].n)
			report_host(text, u, &now);
		if (!strs_has(&now.of[FACT_EXIT], "0"))
			report_each(text, &now.of[FACT_APT], "");
	}
	upgrade_facts_finish(&now);
}

void upgrade_versions(struct buf *text, const struct target *t)
{
	const struct upgrade_move *m;
	struct upgrade_facts f;

	upgrade_facts_of(&f, t);
	m = upgrade_move_of(&f, t->path);
	buf_adds(text, t->path);
	if (m)
		buf_addf(text, " %s → %s", m->from, m->to);
	upgrade_facts_finish(&f);
}
