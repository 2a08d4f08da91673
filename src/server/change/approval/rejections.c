#include "config.h"

#include "server/change/approval/rejections.h"

#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "server/change/state/state.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "config/note.h"
#include "config/proposal/plan.h"
#include "config/proposal/proposal.h"
#include "server/repo/commit.h"
#include "store/changes/memory.h"

#define WITHOUT_FINDING_MAX 10

/* Hash the steps alone, ignoring timeouts and verify entries. The caller frees the result. */
static char *hash_steps(const struct proposal *p)
{
	struct proposal bare = {
		.steps = xcalloc(p->step_count + 1, sizeof *p->steps), .step_count = p->step_count};
	CLEANUP(buf_finish) struct buf bytes = {0};
	char hash[SHA256_HEX];

	for (size_t i = 0; i < p->step_count; i++) {
		struct step *s = &bare.steps[i];

		*s = p->steps[i];
		s->timeout_ms = 0;
		s->from_reference = NULL;
		s->edited = NULL;
	}
	plan_encode(&bytes, &bare);
	sha256_hex(hash, buf_str(&bytes), bytes.len);
	free(bare.steps);
	return xstrdup(hash);
}

/* Add the part of `text` before any character of `stop` to the list, avoiding duplicates. */
static void add_once(struct strs *list, const char *text, const char *stop)
{
	CLEANUP_FREE char *part = xstrndup(text, strcspn(text, stop));

	strs_add_once(list, part);
}

/* List the hosts that the plan changes, and the hosts whose references the plan changes. */
static void add_hosts(struct strs *hosts, const struct proposal *p)
{
	strs_copy(hosts, &p->hosts);
	for (size_t i = 0; i < p->step_count; i++)
		if (step_is(&p->steps[i], TYPE_REFERENCE) &&
			str_starts(p->steps[i].object, "refs/"))
			add_once(hosts, p->steps[i].object + strlen("refs/"), "/");
}

static int add_findings(struct strs *out, struct server_core *core, const struct doc *source,
	const char *host, struct err *e)
{
	CLEANUP(strs_finish) struct strs checks = {0};

	if (reader_failing(core->reader, host, &checks, e))
		return -1;
	for (size_t i = 0; i < checks.n; i++) {
		CLEANUP(diff_freep) struct diff *drift = change_read_drift(core, host, checks.v[i]);
		CLEANUP(finding_finish) struct finding f = {0};

		if (reader_finding(core->reader, host, checks.v[i], &f, e))
			return -1;
		if (f.condition != CONDITION_NOT_CHECKED && f.condition != CONDITION_CHECKING &&
			proposal_concerns(source, &f, drift))
			strs_addf(out, "%s %s", host, checks.v[i]);
	}
	return 0;
}

int rejections_topic(
	struct topic *out, struct server_core *core, const struct proposal *p, struct err *e)
{
	CLEANUP(doc_freep) struct doc *source = proposal_to_doc(p, true);
	CLEANUP(strs_finish) struct strs hosts = {0};

	*out = (struct topic){.steps = hash_steps(p)};
	add_hosts(&hosts, p);
	for (size_t i = 0; i < hosts.n; i++)
		if (add_findings(&out->findings, core, source, hosts.v[i], e))
			return -1;
	return 0;
}

static void add_rejection(struct strs *lines, const struct proposal_row *row)
{
	char when[TIME_RFC3339];

	time_format(when, row->p.moved_ms);
	strs_addf(lines, "%s was rejected by %s on %.10s: %s", row->p.id,
		row->decision.by ? row->decision.by : "?", when,
		row->decision.reason ? row->decision.reason : "");
}

static int read_rejections(
	struct strs *lines, struct server_core *core, const struct topic *t, struct err *e)
{
	CLEANUP(strs_finish) struct strs ids = {0};

	if (reader_rejections(core->reader, t, &ids, e))
		return -1;
	for (size_t i = 0; i < ids.n; i++) {
		CLEANUP(proposal_row_finish) struct proposal_row row = {0};

		if (reader_proposal(core->reader, ids.v[i], &row, e))
			return -1;
		add_rejection(lines, &row);
	}
	return 0;
}

/* Refuse a repeat of a rejected proposal, unless the field `what_changed` has a new explanation. */
static int check_rejections(
	struct server_core *core, const char *changed, const struct topic *t, struct err *e)
{
	CLEANUP(strs_finish) struct strs ids = {0}, line = {0};

	if (reader_rejections(core->reader, t, &ids, e))
		return -1;
	for (size_t i = 0; i < ids.n; i++) {
		CLEANUP(proposal_row_finish) struct proposal_row row = {0};
		CLEANUP(doc_freep) struct doc *source = NULL;

		if (reader_proposal(core->reader, ids.v[i], &row, e))
			return -1;
		source = change_json(row.source);
		if (!str_blank(changed) &&
			!str_eq(changed, doc_get_str(source, "what_changed", "")))
			continue;
		add_rejection(&line, &row);
		err_set(e, ERR_CONFLICT, "%.600s (%s)", line.v[0],
			str_blank(changed) ? "to propose it again, say why in what_changed"
					   : "the rejected proposal had the same what_changed");
		return err_existing(e, row.p.id);
	}
	return 0;
}

int rejections_admit(struct strs *replaced, struct server_core *core, const struct proposal *p,
	const struct topic *t, struct err *e)
{
	struct snapshot *snap = NULL;
	size_t loose = 0;

	if (check_rejections(core, p->what_changed, t, e) ||
		reader_update(core->reader, &snap, 0, e))
		return -1;
	for (size_t i = 0; i < snap->proposal_count; i++) {
		const struct snap_proposal *old = &snap->proposals[i];

		if (!str_eq(old->agent, t->agent) || old->question ||
			(old->state != PROPOSAL_PROPOSED && old->state != PROPOSAL_OUTDATED))
			continue;
		loose += !old->findings.n;
		if (strs_overlap(&old->findings, &t->findings))
			strs_add(replaced, old->id);
	}
	snapshot_free(snap);
	if (!t->findings.n && loose >= WITHOUT_FINDING_MAX)
		return err_set(e, ERR_LIMIT,
			"%zu proposals by %s that concern no finding are waiting; withdraw some "
			"first",
			loose, t->agent);
	return 0;
}

/* Append the notes about each of `places`, which have the form "HOST" or "HOST CHECK". */
static int add_notes(
	struct strs *out, struct server_core *core, const struct strs *places, struct err *e)
{
	for (size_t i = 0; i < places->n; i++) {
		CLEANUP(strs_finish) struct strs words = {0}, notes = {0};

		strs_split(&words, places->v[i], ' ');
		if (words.n && reader_notes(core->reader, words.v[0], words.v[1],
				       clock_wall(core->clock), &notes, e))
			return -1;
		for (size_t k = 0; k < notes.n; k++)
			add_once(out, notes.v[k], "");
	}
	return 0;
}

int rejections_for_review(struct strs *notes, struct strs *rejections, struct server_core *core,
	const struct proposal *p, const struct topic *t, struct err *e)
{
	CLEANUP(strs_finish) struct strs hosts = {0};

	add_hosts(&hosts, p);
	if (add_notes(notes, core, &hosts, e) || add_notes(notes, core, &t->findings, e))
		return -1;
	return read_rejections(rejections, core, t, e);
}

/* Format the reason for a rejection as a note. Readers take notes for the operator's words, so
 * nothing is quoted from the proposer. Caller frees. */
static char *reason_as_note(const struct snap_proposal *p, const char *reason)
{
	CLEANUP(strs_finish) struct strs hosts = {0}, checks = {0};
	CLEANUP(doc_freep) struct doc *scope = doc_new_map();

	strs_copy(&hosts, &p->hosts);
	for (size_t i = 0; i < p->findings.n; i++) {
		const char *blank = strchr(p->findings.v[i], ' ');

		add_once(&hosts, p->findings.v[i], " ");
		if (blank)
			add_once(&checks, blank + 1, "");
	}
	if (hosts.n)
		doc_set_strs(scope, "hosts", &hosts);
	if (checks.n)
		doc_set_strs(scope, "checks", &checks);
	return note_write(scope, reason);
}

static int commit_reason(struct commit_result *out, struct req *r, const struct snap_proposal *p,
	const char *reason, struct err *e)
{
	CLEANUP_FREE char *path = xasprintf("memory/rejected-%s.md", p->id + strlen("P-"));
	CLEANUP_FREE char *title = xasprintf("note why %s was rejected", p->id);
	CLEANUP_FREE char *content = reason_as_note(p, reason);
	CLEANUP(note_finish) struct note n = {0};

	if (note_read(&n, content, path, e) || commit_file(out, r, path, content, title, reason, e))
		return err_prefix(e,
			"%s still waits, because the note about its rejection could not be "
			"committed",
			p->id);
	return 0;
}

int rejections_keep_reason(
	struct commit_result *out, struct req *r, const char *id, const char *reason, struct err *e)
{
	CLEANUP(snapshot_freep) struct snapshot *snap = NULL;
	const struct snap_proposal *p;

	if (core_check_fleet(r->core, e) || reader_update(r->core->reader, &snap, 0, e))
		return -1;
	p = snapshot_proposal(snap, id);
	if (!p || !proposal_may_move(p->state, PROPOSAL_REJECTED))
		return err_set(e, ERR_CONFLICT, "%s is not waiting for a decision", id);
	return commit_reason(out, r, p, reason, e);
}
