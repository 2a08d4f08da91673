#include "config.h"

#include <stdio.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "estate/fleet/fit.h"
#include "estate/note.h"
#include "estate/proposal/proposal.h"

static int no_host(const char *what, const char *host, struct err *e)
{
	return err_set(e, ERR_INPUT, "%s: there is no host \"%.64s\" in fleet.yml", what, host);
}

/* While a file is applied, .NAME.opsdeck and .NAME.was exist beside it. tar would take a name with
 * a leading dash for an option. */
static bool name_is_reserved(const char *path)
{
	const char *name = path_base(path);

	return *name == '-' ||
	       (*name == '.' && (str_ends(name, ".opsdeck") || str_ends(name, ".was")));
}

static int check_file(const struct step *s, const struct host *h, const char *what, struct err *e)
{
	const struct managed *m = host_managed(h, s->path);

	if (name_is_reserved(s->path))
		return err_set(e, ERR_INPUT,
			"%s: %.300s: names like .x.was, .x.opsdeck and -x cannot be applied", what,
			s->path);
	/* The operator must be able to read what is approved. */
	if (s->secret && !(m && m->secret))
		return err_set(e, ERR_INPUT,
			"%s: %.300s is not managed as secret on %s: leave `secret` out", what,
			s->path, h->name);
	if (m && m->secret && !s->secret)
		return err_set(e, ERR_INPUT, "%s: %.300s is secret on %s: add `secret: true`", what,
			s->path, h->name);
	if (host_in_scratch_dir(h, s->path))
		return 0;
	if (!m && s->remove && host_managed_folder(h, s->path))
		return 0;
	if (!m)
		return err_set(e, ERR_INPUT,
			"%s: %s does not manage %.300s: name it%s under `managed` of the host in "
			"fleet.yml, and `opsdeck repo accept` that commit",
			what, h->name, s->path, s->remove ? ", or its folder as FOLDER/*," : "");
	/* The host's sudoers line allows only this owner and mode. */
	if (!s->remove &&
		(!str_eq(m->owner, s->owner) || !str_eq(m->group, s->group) || m->mode != s->mode))
		return err_set(e, ERR_INPUT,
			"%s: %.300s on %s is managed as owner %s, group %s, mode \"%04o\"; the "
			"step "
			"says %s, %s, \"%04o\"",
			what, s->path, h->name, m->owner, m->group, m->mode, s->owner, s->group,
			s->mode);
	return 0;
}

static int check_service(
	const struct step *s, const struct host *h, const char *what, struct err *e)
{
	const struct managed_service *m = host_service(h, s->argv.n ? s->argv.v[0] : NULL);
	bool restart = s->argv.n > 1 && str_eq(s->argv.v[1], "restart");

	if (s->argv.n != 2 || !m || !(restart ? m->restart : m->reload))
		return err_set(e, ERR_INPUT,
			"%s: %s may not %s %.100s: name it under `services` of the host in "
			"fleet.yml, and `opsdeck repo accept` that commit",
			what, h->name, s->argv.n > 1 ? s->argv.v[1] : "touch",
			s->argv.n ? s->argv.v[0] : "");
	return 0;
}

/* `reference` must have the form refs/HOST/CHECK/PATH. */
static bool is_own_reference(const struct step *s, const char *reference)
{
	const char *host = strchr(reference, '/') + 1, *check = strchr(host, '/');

	return str_starts(host, s->host) && host + strlen(s->host) == check &&
	       str_eq(strchr(check + 1, '/'), s->path);
}

/* Everybody can read the review, which shows the references that a step copies or replaces. */
static int check_reference(
	const struct step *s, const struct fleet *f, const char *what, struct err *e)
{
	const char *path = s->kind == STEP_REFERENCE ? s->path : s->from_reference;

	if (!path || !fleet_reference_is_secret(f, path) ||
		(s->kind == STEP_FILE && is_own_reference(s, path)))
		return 0;
	return err_set(
		e, ERR_REFUSED, "%s: %.300s is secret: a proposal can only restore it", what, path);
}

static int check_step(const struct step *s, const struct fleet *f, const char *what, struct err *e)
{
	const struct host *h;

	if (check_reference(s, f, what, e))
		return -1;
	if (s->kind == STEP_REFERENCE)
		return 0;
	h = fleet_host(f, s->host);
	if (!h)
		return no_host(what, s->host ? s->host : "", e);
	switch (s->kind) {
	case STEP_FILE:
		return check_file(s, h, what, e);
	case STEP_SERVICE:
		return check_service(s, h, what, e);
	case STEP_PACKAGE:
		if (!strs_has(&h->packages, s->argv.v[0]))
			return err_set(e, ERR_INPUT,
				"%s: %s may not upgrade %s: name it under `packages` of the host "
				"in fleet.yml, and `opsdeck repo accept` that commit",
				what, h->name, s->argv.v[0]);
		break;
	case STEP_COMMAND: /* the host's sudoers decide what may run: change/policy/policy.c */
	case STEP_REFERENCE:
	case STEP_KIND_COUNT:
		break;
	}
	return 0;
}

/* A check runs only once it is accepted, so its old version would verify the change. */
static int check_not_replaced(const struct proposal *p, const char *check, struct err *e)
{
	CLEANUP_FREE char *folder = xasprintf("checks/%s/", check);

	for (size_t i = 0; i < p->step_count; i++)
		if (p->steps[i].kind == STEP_REFERENCE && str_starts(p->steps[i].path, folder))
			return err_set(e, ERR_INPUT,
				"the check %s cannot verify a proposal that changes it: "
				"propose step %zu by itself first",
				check, i + 1);
	return 0;
}

static int check_verify(const struct proposal *p, const struct verify *v, const struct fleet *f,
	const struct catalogue *c, const char *what, struct err *e)
{
	const struct host *h = fleet_host(f, v->host);

	if (!h)
		return no_host(what, v->host ? v->host : "", e);
	if (v->kind != VERIFY_CHECK || !c)
		return 0;
	if (!check_not_replaced(p, v->check, e) && !fleet_fit_verify(h, c, v->check, e))
		return 0;
	return v->place ? err_prefix(e, "%s: %s", v->place, what) : err_prefix(e, "%s", what);
}

static int check_note(
	const struct step *s, const struct fleet *f, const struct catalogue *c, struct err *e)
{
	CLEANUP(note_finish) struct note n = {0};

	if (s->kind != STEP_REFERENCE || !s->content || !note_is_path(s->path))
		return 0;
	return note_read(&n, s->content, s->path, e) ? -1 : note_check_names(&n, f, c, e);
}

static int check_personal(const struct proposal *p, const struct fleet *f, struct err *e)
{
	CLEANUP(strs_finish) struct strs hosts = {0};

	proposal_changed_hosts(&hosts, p);
	if (!hosts.n)
		return err_set(e, ERR_INPUT, "no step runs on a host: leave `identity` out");
	for (size_t i = 0; i < hosts.n; i++)
		if (fleet_host(f, hosts.v[i])->transport != TRANSPORT_SSH)
			return err_set(e, ERR_INPUT,
				"%s is not reached by SSH, so it has no personal login: leave "
				"`identity` out",
				hosts.v[i]);
	return 0;
}

int proposal_check(
	const struct proposal *p, const struct fleet *f, const struct catalogue *c, struct err *e)
{
	char what[32];

	if (!p->step_count || p->step_count > PROPOSAL_STEPS_MAX)
		return err_set(e, ERR_INPUT, "a proposal has 1 to %d steps", PROPOSAL_STEPS_MAX);
	for (size_t i = 0; i < p->step_count; i++) {
		snprintf(what, sizeof what, "step %zu", i + 1);
		if (check_step(&p->steps[i], f, what, e) || check_note(&p->steps[i], f, c, e))
			return -1;
	}
	for (size_t i = 0; i < p->verify_count; i++) {
		snprintf(what, sizeof what, "verify %zu", i + 1);
		if (check_verify(p, &p->verify[i], f, c, what, e))
			return -1;
	}
	for (size_t i = 0; i < p->rollback_count; i++) {
		const struct step *s = &p->rollback[i];

		snprintf(what, sizeof what, "rollback %zu", i + 1);
		if (s->kind != STEP_COMMAND && s->kind != STEP_SERVICE)
			return err_set(e, ERR_INPUT,
				"%s: name only commands and services: files and packages are "
				"restored without being named",
				what);
		if (check_step(&p->rollback[i], f, what, e))
			return -1;
	}
	return p->personal ? check_personal(p, f, e) : 0;
}
