#include "config.h"

#include <stdio.h>
#include <string.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/codec/redact/private_files.h"
#include "config/fleet/validate.h"
#include "config/fleet/fleet.h"
#include "config/note.h"
#include "config/proposal/proposal.h"
#include "config/runner/boundary.h"
#include "config/gate/gate.h"
#include "config/sudo/sudoers.h"

static int no_host(const char *what, const char *host, struct err *e)
{
	return err_set(e, ERR_INPUT, "%s: there is no host \"%.64s\" in fleet.yml", what, host);
}

int proposal_check_host(const struct fleet *f, const char *name, const char *what, struct err *e)
{
	const struct host *h = fleet_host(f, name);

	if (!h)
		return no_host(what, name, e);
	if (host_has_runner(h))
		return 0;
	return err_set(e, ERR_INPUT,
		"%s: %s is only watched: to allow changes, run `opsdeck host enrol %s`", what, name,
		name);
}

/* Refuse sudoers changes that sudo would read after opsdeck's own file. The last matching rule
 * wins, so such a change could revoke the rights of opsdeck's logins. */
static int check_sudoers(const struct step *s, struct err *e)
{
	const char *name = path_base(s->object), *own = path_base(SUDOERS_FILE);

	if (str_eq(s->object, "/etc/sudoers") && !(s->content && sudoers_drop_ins_last(s->content)))
		return err_set(e, ERR_INPUT,
			"the sudoers file must end with `@includedir /etc/sudoers.d`: rules after "
			"that could revoke the rights of opsdeck's logins");
	if (!s->content || !str_starts(s->object, "/etc/sudoers.d/"))
		return 0;
	if (strpbrk(s->object + strlen("/etc/sudoers.d/"), ".~/"))
		return err_set(e, ERR_INPUT, "sudo ignores drop-ins with `.` or `~` in their name");
	if (strcmp(name, own) > 0)
		return err_set(e, ERR_INPUT,
			"this sudoers file would be read after %s, and could revoke the rights of "
			"opsdeck's logins: give it a name that sorts before",
			own);
	return 0;
}

/* Allow a step to write a host's boundary file only with the text that the ops repo will have. */
static int check_boundary_file(
	const struct proposal *p, const struct step *s, const struct host *h, struct err *e)
{
	CLEANUP_FREE char *path = xasprintf(BOUNDARY_DIR "%s", h->name);
	const char *in_git = h->boundary;

	for (size_t i = 0; i < p->step_count; i++)
		if (step_is(&p->steps[i], TYPE_REFERENCE) && str_eq(p->steps[i].object, path))
			in_git = p->steps[i].content;
	if (s->content && str_eq(s->content, in_git) && s->content_len == strlen(in_git) &&
		!s->params.keys.n)
		return 0;
	return err_set(
		e, ERR_INPUT, "this file is a copy of %s: change that reference instead", path);
}

struct fleet *proposal_fleet(const struct proposal *p)
{
	struct fleet *f;
	struct err e;

	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++)
		if (step_is(s, TYPE_REFERENCE) && s->content && str_eq(s->object, "fleet.yml"))
			return fleet_read(&f, s->content, s->content_len, s->object, &e) ? NULL : f;
	return NULL;
}

bool proposal_keeps_checks(const struct fleet *proposed, const struct host *h)
{
	const struct host *then = fleet_host(proposed, h->name);

	return !then ||
	       (strs_equal(&h->tags, &then->tags) && strs_equal(&h->labels, &then->labels) &&
		       strs_equal(&h->groups, &then->groups) &&
		       strs_equal(&h->without, &then->without) && str_eq(h->params, then->params));
}

char *proposal_root_list(
	const struct fleet *proposed, const struct host *h, const struct catalogue *c)
{
	const struct host *then = fleet_host(proposed, h->name);
	struct host mixed = *h;

	if (then) {
		mixed.tags = then->tags;
		mixed.labels = then->labels;
		mixed.groups = then->groups;
		mixed.without = then->without;
		mixed.params = then->params;
	}
	return gate_list(c, &mixed, true);
}

/*
 * True if the step writes the gate's list of root commands exactly as enrolment would after the
 * change. *then caches the proposed fleet between calls.
 */
static bool renews_root_list(const struct proposal *p, struct fleet **then, const struct step *s,
	const struct host *h, const struct catalogue *c)
{
	CLEANUP_FREE char *text = NULL;

	if (!step_is(s, TYPE_FILE) || !str_eq(s->object, GATE_ROOT_LIST) || !step_shows_file(s) ||
		s->params.keys.n)
		return false;
	if (!*then)
		*then = proposal_fleet(p);
	if (*then)
		text = proposal_root_list(*then, h, c);
	return text && strlen(text) == s->content_len && str_eq(text, s->content);
}

static bool is_from_enrolment(const struct step *s)
{
	CLEANUP_FREE char *below = xasprintf("%s/", s->object);

	if (step_is(s, TYPE_FILE) && str_eq(s->object, RUNNER_BOUNDARY))
		return false;
	return str_eq(s->object, SUDOERS_FILE) || str_starts(below, RUNNER_DIR "/") ||
	       str_starts(below, "/var/lib/opsdeck-host/");
}

static int check_file(
	const struct proposal *p, const struct step *s, const struct host *h, struct err *e)
{
	if (strmap_get(&s->params, "secrets") &&
		!(s->content && file_is_text(s->content, s->content_len)))
		return err_set(e, ERR_INPUT, "named secrets can only be used in text content");
	if (str_eq(s->verb, "set") &&
		(!s->content || s->from_reference || str_eq(s->object, RUNNER_BOUNDARY) ||
			file_lists_rights(s->object)))
		return err_set(e, ERR_INPUT,
			"`do: set` needs `content`, and is only for files of variables");
	if (str_eq(s->object, RUNNER_BOUNDARY))
		return check_boundary_file(p, s, h, e);
	return check_sudoers(s, e);
}

/* Refuse to copy or replace a secret file's reference, since everybody can read the review. */
static int check_reference(
	const struct step *s, const struct fleet *f, const char *what, struct err *e)
{
	const char *path = step_is(s, TYPE_REFERENCE) ? s->object : s->from_reference;

	if (!path || !fleet_reference_is_secret(f, path) ||
		(step_is(s, TYPE_REFERENCE) &&
			(!s->content || redact_is_whole(s->content, s->content_len))))
		return 0;
	return err_set(e, ERR_REFUSED,
		"%s: %.300s is secret: a proposal can only restore or adopt it", what, path);
}

static bool is_backup_step(const struct step *s, const char *verb)
{
	return step_is(s, TYPE_BACKUP) && str_eq(s->verb, verb);
}

static bool share_param(const struct step *a, const struct step *b, const char *name)
{
	return str_eq(strmap_get(&a->params, name), strmap_get(&b->params, name));
}

/* True if a later step `recover` names the key, and a step after that dismisses it. The host of
 * the recovery refuses a key that it has not made. */
static bool admits_for_recovery(const struct proposal *p, const struct step *admit)
{
	const char *key = strmap_get(&admit->params, "public");
	bool is_admitted = false, is_used = false;

	for (const struct step *s = p->steps; key && s < p->steps + p->step_count; s++) {
		const char *keys = strmap_get(&s->params, "public");

		if (is_used && is_backup_step(s, "dismiss") && str_eq(s->host, admit->host) &&
			share_param(s, admit, "public") && share_param(s, admit, "account"))
			return true;
		is_used |= is_admitted && is_backup_step(s, "recover") && keys && strstr(keys, key);
		is_admitted |= s == admit;
	}
	return false;
}

static int check_step(const struct proposal *p, struct fleet **then, const struct step *s,
	const struct fleet *f, const struct catalogue *c, const char *what, struct err *e)
{
	const struct host *h = fleet_host(f, s->host);

	if (check_reference(s, f, what, e))
		return -1;
	if (step_is(s, TYPE_REFERENCE))
		return s->content && str_starts(s->object, BOUNDARY_DIR)
			       ? boundary_check(s->content, s->content_len, s->object, c, e)
			       : 0;
	if (proposal_check_host(f, s->host ? s->host : "", what, e))
		return -1;
	if (!catalogue_type(c, s->type))
		return err_set(
			e, ERR_INPUT, "%s: the step type %.64s no longer exists", what, s->type);
	if (step_changes_path(s) && is_from_enrolment(s) && !renews_root_list(p, then, s, h, c))
		return err_set(e, ERR_INPUT,
			"%s: %.300s: only `opsdeck host enrol` may change this file", what,
			s->object);
	if (is_backup_step(s, "admit") && !admits_for_recovery(p, s))
		return err_set(e, ERR_INPUT,
			"%s: admit is only a part of a recovery: propose "
			"{recover: NAME, host: OLD, to: NEW}",
			what);
	if (step_is(s, TYPE_FILE) && check_file(p, s, h, e))
		return err_prefix(e, "%s: %.300s", what, s->object);
	return 0;
}

/* Refuse a proposal that both edits a check and verifies with it: the old version would run. */
static int check_not_replaced(const struct proposal *p, const char *check, struct err *e)
{
	CLEANUP_FREE char *directory = xasprintf("checks/%s/", check);

	for (size_t i = 0; i < p->step_count; i++)
		if (step_is(&p->steps[i], TYPE_REFERENCE) &&
			str_starts(p->steps[i].object, directory))
			return err_set(e, ERR_INPUT,
				"the check %s cannot verify a proposal that changes it: "
				"propose step %zu by itself first",
				check, i + 1);
	return 0;
}

static int check_announced(const struct verify *v, const struct catalogue *c, struct err *e)
{
	if (!v->lines.n || catalogue_check(c, v->check)->baseline == BASELINE_LINES)
		return 0;
	return err_set(e, ERR_INPUT,
		"the check %s does not compare lines with a reference: remove `announce`",
		v->check);
}

/* Refuse a verification command unless the host's boundary has the line `inspect command`. */
static int check_verify_command(
	const struct fleet *f, const struct host *h, const char *what, struct err *e)
{
	if (proposal_check_host(f, h->name, what, e))
		return -1;
	if (host_is_own_account(h) || boundary_allows_questions(h))
		return 0;
	return err_set(e, ERR_INPUT,
		"%s: the boundary of %s lacks the line `inspect command`: add it, verify with a "
		"check, or make the command a step",
		what, h->name);
}

static int check_verify(const struct proposal *p, const struct verify *v, const struct fleet *f,
	const struct catalogue *c, const char *what, struct err *e)
{
	const struct host *h = fleet_host(f, v->host);

	if (!h)
		return no_host(what, v->host ? v->host : "", e);
	if (v->type != VERIFY_CHECK)
		return check_verify_command(f, h, what, e);
	if (!check_not_replaced(p, v->check, e) && !fleet_fit_verify(h, c, v->check, e) &&
		!check_announced(v, c, e))
		return 0;
	return v->place ? err_prefix(e, "%s: %s", v->place, what) : err_prefix(e, "%s", what);
}

static int check_note(
	const struct step *s, const struct fleet *f, const struct catalogue *c, struct err *e)
{
	CLEANUP(note_finish) struct note n = {0};

	if (!step_is(s, TYPE_REFERENCE) || !s->content || !note_is_path(s->object))
		return 0;
	return note_read(&n, s->content, s->object, e) ? -1 : note_check_names(&n, f, c, e);
}

size_t proposal_count_lines(const char *text, size_t n)
{
	size_t lines = n && text[n - 1] != '\n';

	while (n--)
		lines += text[n] == '\n';
	return lines;
}

size_t proposal_text_bytes(const struct proposal *p)
{
	size_t bytes = p->reason ? strlen(p->reason) : 0;

	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++) {
		CLEANUP(buf_finish) struct buf data = {};

		step_data(&data, s);
		bytes += data.len;
	}
	return bytes;
}

int proposal_check_lines(const struct proposal *p, size_t old_lines, struct err *e)
{
	size_t lines = old_lines;

	for (const struct step *s = p->steps; s && s < p->steps + p->step_count; s++) {
		lines += proposal_count_lines(s->content, s->content_len);
		if (s->copy_text)
			lines += proposal_count_lines(s->copy_text, strlen(s->copy_text));
	}
	if (lines <= PROPOSAL_LINES_MAX)
		return 0;
	return err_set(e, ERR_LIMIT,
		"the old and new texts have more than %d lines together, which is too much for a "
		"review: make several proposals, or let a command write the file",
		PROPOSAL_LINES_MAX);
}

int proposal_check(
	const struct proposal *p, const struct fleet *f, const struct catalogue *c, struct err *e)
{
	CLEANUP(fleet_freep) struct fleet *then = NULL;
	char what[32];

	if (!p->step_count || p->step_count > PROPOSAL_STEPS_MAX)
		return err_set(
			e, ERR_INPUT, "a proposal must have 1 to %d steps", PROPOSAL_STEPS_MAX);
	if (proposal_check_lines(p, 0, e))
		return -1;
	for (size_t i = 0; i < p->step_count; i++) {
		snprintf(what, sizeof what, "step %zu", i + 1);
		if (p->steps[i].undoes)
			return err_set(e, ERR_INPUT, "%s: only a rollback step has `undoes`", what);
		if (check_step(p, &then, &p->steps[i], f, c, what, e) ||
			check_note(&p->steps[i], f, c, e))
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
		if (step_is(s, TYPE_FILE) || step_is(s, TYPE_REFERENCE) || step_is(s, TYPE_SECRET))
			return err_set(e, ERR_INPUT,
				"%s: remove this rollback step: files and secrets are restored "
				"automatically",
				what);
		if (step_is(s, TYPE_REBOOT))
			return err_set(e, ERR_INPUT,
				"%s: remove this rollback step: a rollback does not wait for a "
				"reboot",
				what);
		if (proposal_writes_program(p, s))
			return err_set(e, ERR_INPUT,
				"%s: a rollback first restores or removes %.200s, so it cannot run "
				"that program: install it with an earlier proposal",
				what, s->object);
		if (check_step(p, &then, s, f, c, what, e))
			return -1;
	}
	return proposal_check_rollback(p, e);
}
