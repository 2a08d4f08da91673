#include "config.h"

#include "server/change/state/state.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/clock.h"
#include "base/fields.h"
#include "base/event/loop.h"
#include "base/file.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/codec/diff.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "config/estate.h"
#include "config/proposal/plan.h"
#include "config/upgrade.h"
#include "io/git/repo.h"
#include "store/changes/topic.h"

#define PLAN_MAX ((size_t)4 << 20)
#define CLOSED_TEXTS_MAX 20    /* how many withdrawn or expired proposals keep their full text */
#define CLOCK_STEP_MS 60000    /* how far time synchronisation may set the clock back */
#define ROOM_MIB 8	       /* storage quota for the undecided proposals of one user */
#define ROOM_CLOSED_MS 3600000 /* how long a withdrawn proposal counts against the quota */

static void changes_finish(void *state)
{
	struct changes *changes = state;

	loop_timer_del(changes->upkeep);
	free(changes->unsaved_freeze);
	doc_free(changes->bases);
	strs_finish(&changes->proven);
}

struct changes *changes_of(struct server_core *core)
{
	static const struct core_part part = {sizeof(struct changes), changes_finish};

	return core_part(core, &part);
}

char *change_frozen(struct server_core *core)
{
	char *why = store_get(core->store, "frozen");

	if (!why)
		why = xstrdup(changes_of(core)->unsaved_freeze);
	return why ? why : repo_frozen(core->repo);
}

char *change_halted(struct server_core *core, const char *id)
{
	CLEANUP_FREE char *key = xasprintf(HALTED_KEY, id);
	char *why = store_get(core->store, key);

	return why ? why : change_frozen(core);
}

void change_finish(struct change *c)
{
	proposal_row_finish(&c->row);
	proposal_finish(&c->p);
	doc_free(c->programs);
	strmap_finish(&c->secrets);
	*c = (struct change){0};
}

int change_put_plan(
	struct server_core *core, const void *bytes, size_t n, const char *hash, struct err *e)
{
	CLEANUP_FREE char *path = path_join(core->paths.plans, hash);

	return file_exists(path) ? 0 : file_write(path, bytes, n, 0400, e);
}

int change_check_room(struct server_core *core, long uid, bool by_agent, size_t more, struct err *e)
{
	int64_t bytes, since = clock_wall(core->clock) - ROOM_CLOSED_MS;
	CLEANUP(strs_finish) struct strs plans = {0};

	if (store_undecided(core->store, uid, by_agent, since, &bytes, &plans, e))
		return -1;
	for (size_t i = 0; i < plans.n; i++) {
		CLEANUP_FREE char *path = path_join(core->paths.plans, plans.v[i]);
		struct stat st;

		if (stat(path, &st) == 0)
			bytes += st.st_size;
	}
	if (bytes + (int64_t)more > ROOM_MIB << 20)
		return err_set(e, ERR_LIMIT,
			"the proposals of one login may take up %d MiB: ask an operator to "
			"review them, or withdraw some and wait an hour",
			ROOM_MIB);
	return 0;
}

int change_drop_plans(struct server_core *core, struct err *e)
{
	CLEANUP(strs_finish) struct strs needed = {0}, files = {0};

	if (store_drop_closed_texts(core->store, CLOSED_TEXTS_MAX, e) ||
		store_plans(core->store, &needed, e) || dir_list(&files, core->paths.plans, e))
		return -1;
	/* Walk both sorted lists, and delete files whose names start with no needed plan's hash. */
	for (size_t i = 0, k = 0; i < files.n; i++) {
		CLEANUP_FREE char *path = NULL;

		while (k < needed.n && strncmp(needed.v[k], files.v[i], SHA256_HEX - 1) < 0)
			k++;
		if (k < needed.n && str_starts(files.v[i], needed.v[k]))
			continue;
		path = path_join(core->paths.plans, files.v[i]);
		if (unlink(path))
			return err_sys(e, errno, "%s", path);
	}
	return 0;
}

static int read_plan(
	struct server_core *core, const char *hash, struct proposal *out, struct err *e)
{
	CLEANUP_FREE char *path = path_join(core->paths.plans, hash);
	char actual[SHA256_HEX];
	CLEANUP(buf_finish) struct buf bytes = {0};

	if (file_read(&bytes, path, PLAN_MAX, e))
		return -1;
	sha256_hex(actual, buf_str(&bytes), bytes.len);
	if (!str_eq(actual, hash))
		return err_set(e, ERR_CONFLICT,
			"the stored plan %.12s was modified after it was proposed; nothing "
			"is applied",
			hash);
	return plan_decode(out, buf_str(&bytes), bytes.len, e);
}

/* Load the title, reason and runbook, which the plan file lacks, from the stored proposal. */
static int add_prose(struct server_core *core, struct change *c, struct err *e)
{
	CLEANUP_FREE char *text = NULL;
	CLEANUP(doc_freep) struct doc *source = NULL;

	if (store_get_prose(core->store, c->row.p.id, &text, e) ||
		json_read(&source, text, text ? strlen(text) : 0, "the stored proposal", e))
		return -1;
	c->p.id = xstrdup(c->row.p.id);
	c->p.title = xstrdup(doc_get_str(source, "title", ""));
	c->p.reason = xstrdup(doc_get_str(source, "reason", ""));
	c->p.runbook = xstrdup(doc_get_str(source, "runbook", NULL));
	c->p.what_changed = xstrdup(doc_get_str(source, "what_changed", NULL));
	return 0;
}

/* Refuse what has no plan file: an agent's question, or a withdrawn or expired proposal. */
static int check_open(const struct snap_proposal *p, struct err *e)
{
	if (p->question)
		return err_set(e, ERR_CONFLICT, "%s is a question, not a change", p->id);
	if (p->state != PROPOSAL_WITHDRAWN && p->state != PROPOSAL_EXPIRED)
		return 0;
	return err_set(e, ERR_CONFLICT, "%s is %s", p->id, proposal_status(p));
}

/* True if the proposal was made when the check "units" was still called "services". */
static bool has_old_names(struct server_core *core, const char *id)
{
	CLEANUP_FREE char *last = store_get(core->store, "last_proposal_before_units");

	return last && strtoll(id + strlen("P-"), NULL, 10) <= strtoll(last, NULL, 10);
}

int change_load(struct server_core *core, const char *id, struct change *out, struct err *e)
{
	*out = (struct change){0};
	if (store_get_proposal(core->store, id, &out->row, e) == 0 &&
		check_open(&out->row.p, e) == 0 &&
		read_plan(core, out->row.p.plan, &out->p, e) == 0 && add_prose(core, out, e) == 0) {
		if (has_old_names(core, out->p.id))
			upgrade_proposal_names(&out->p);
		return 0;
	}
	change_finish(out);
	return -1;
}

struct doc *change_json(const char *text)
{
	struct doc *d = json_parse(text);

	return d ? d : doc_new_map();
}

struct diff *change_read_drift(struct server_core *core, const char *host, const char *check)
{
	CLEANUP(finding_finish) struct finding f = {0};
	struct err e;

	if (reader_finding(core->reader, host, check, &f, &e))
		return NULL;
	return diff_from_json(f.diff);
}

bool change_has_first_approval(const struct change *c)
{
	const struct decision *first = &c->row.decision;

	return c->row.p.state == PROPOSAL_PROPOSED && first->waits &&
	       str_eq(first->plan, c->row.p.plan) && str_eq(first->shown, c->row.shown);
}

void change_note_approvals(struct change *c)
{
	str_set(&c->row.p.note, NULL);
	if (change_has_first_approval(c))
		c->row.p.note = xasprintf(
			"approved by %s; a second person must approve it too", c->row.decision.by);
}

bool change_is_unsigned(const struct proposal_row *row)
{
	return row->decision.signs && str_empty(row->p.commit) &&
	       proposal_state_needs_record(row->p.state);
}

struct apply_env change_env(struct server_core *core, const struct change *c)
{
	return (struct apply_env){
		.loop = core->loop,
		.aside = core->aside,
		.clock = core->clock,
		.transports = core->transports,
		.fleet = core->estate->fleet,
		.catalogue = core->estate->catalogue,
		.state = core->paths.state,
		.refs = core->refs,
		.plan = &c->p,
		.secrets = &c->secrets,
		.decision = &c->row.decision,
		.redact = core_redact(core),
	};
}

int change_not_expired(struct server_core *core, const struct snap_proposal *p, struct err *e)
{
	int64_t now = clock_wall(core->clock);

	/* A clock that was set back must not give the proposal more time. */
	if (now < p->created_ms - CLOCK_STEP_MS)
		return err_set(e, ERR_CONFLICT,
			"the server's clock is behind the time at which %s was proposed: set the "
			"clock, or, if it is right, withdraw the proposal and make it again",
			p->id);
	if (now < p->expires_ms)
		return 0;
	if (store_set_proposal_state(core->store, p->id, p->state, PROPOSAL_EXPIRED, NULL, e))
		return -1;
	return err_set(e, ERR_CONFLICT, "%s has expired: propose the change again", p->id);
}

void change_answer(struct req *r, const struct proposal_row *row)
{
	const struct snap_proposal *p = &row->p;
	struct doc *result = doc_new_map();

	doc_set_str(result, "id", p->id);
	doc_set_str(result, "plan", p->plan);
	doc_set_str(result, "state", proposal_state_name(p->state));
	doc_set_str(result, "status", proposal_status(p));
	doc_set_str(result, "commit", p->commit);
	doc_set_str(result, "note", p->note);
	if (row->outcome.hosts.keys.n)
		doc_set(result, "hosts", strmap_to_doc(&row->outcome.hosts));
	if (change_is_unsigned(row))
		doc_set_bool(result, "unsigned", true);
	req_answer(r, result);
}

struct repo_change *change_references(const struct proposal *p, size_t *n)
{
	struct repo_change *files = xcalloc(p->step_count + 1, sizeof *files);

	*n = 0;
	for (size_t i = 0; i < p->step_count; i++) {
		const struct step *s = &p->steps[i];

		if (step_is(s, TYPE_REFERENCE))
			files[(*n)++] = (struct repo_change){.path = s->object,
				.bytes = s->content ? s->content : "",
				.len = s->content_len,
				.remove = step_removes(s)};
	}
	return files;
}
