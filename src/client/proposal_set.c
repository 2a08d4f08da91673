#include "config.h"

#include "client/proposal_set.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/json.h"
#include "base/mem.h"
#include "config/proposal/review.h"
#include "model/pending_decisions.h"
#include "store/read.h"

#define STORED_AT_ONCE 40
#define REQUESTS_AT_ONCE 12 /* below the server's limit for the open requests of a client */

static void member_free(struct set_member *m)
{
	free(m->id);
	free(m->title);
	strs_finish(&m->hosts);
	strs_finish(&m->without);
	strs_finish(&m->updates);
	review_finish(&m->review);
	doc_free(m->answer);
	free(m->obstacle);
	free(m->refusal);
	free(m->failure);
	snap_proposal_finish(&m->ended);
	free(m);
}

void set_finish(struct proposal_set *s)
{
	while (s->members) {
		struct set_member *m = s->members;

		s->members = m->next;
		member_free(m);
	}
	strs_finish(&s->known);
	strs_finish(&s->permit_hosts);
	condensed_finish(&s->text);
	*s = (struct proposal_set){};
}

/* ---- the members ---- */

/* Order "P-9" before "P-10", so that the hash does not depend on the order of the arguments. */
static struct set_member *add_member(
	struct proposal_set *s, const char *id, const struct snap_proposal *p)
{
	struct set_member **at = &s->members, *m;

	if (strs_has(&s->known, id))
		return nullptr;
	strs_add(&s->known, id);
	while (*at && strverscmp((*at)->id, id) < 0)
		at = &(*at)->next;
	m = xcalloc(1, sizeof *m);
	*m = (struct set_member){.id = xstrdup(id),
		.title = xstrdup(p ? p->title : ""),
		.is_routine = p && str_eq(p->proposer, PROPOSER_UPDATES),
		.is_major = p && str_eq(p->proposer, PROPOSER_MAJOR),
		.due = SET_TO_REVIEW,
		.set = s,
		.next = *at};
	if (p)
		strs_copy(&m->hosts, &p->hosts);
	return *at = m;
}

/* A snapshot lacks proposals that have ended long ago, and those that are newer than itself. */
static bool is_withdrawn(const struct set_member *m, const struct snapshot *snap)
{
	const struct snap_proposal *p = snapshot_proposal(snap, m->id);

	for (size_t i = 0; !p && i < snap->proposal_count; i++)
		if (strverscmp(snap->proposals[i].id, m->id) > 0)
			return true;
	return p && p->state == PROPOSAL_WITHDRAWN;
}

static void drop_withdrawn(struct proposal_set *s, const struct snapshot *snap, bool *changed)
{
	for (struct set_member **at = &s->members, *m; (m = *at);) {
		if ((m->is_routine || m->is_major) && is_withdrawn(m, snap)) {
			*at = m->next;
			member_free(m);
			*changed = true;
		} else {
			at = &m->next;
		}
	}
}

bool set_add_named(struct proposal_set *s, const struct strs *names, const struct snapshot *snap)
{
	size_t before = s->known.n;
	bool changed = false;

	for (size_t i = 0; i < names->n; i++)
		if (!str_eq(names->v[i], PENDING_UPDATES))
			add_member(s, names->v[i], snapshot_proposal(snap, names->v[i]));
	if (!strs_has(names, PENDING_UPDATES))
		return s->known.n != before;
	drop_withdrawn(s, snap, &changed);
	for (size_t i = 0; i < snap->proposal_count; i++) {
		const struct snap_proposal *p = &snap->proposals[i];
		bool is_major =
			str_eq(p->proposer, PROPOSER_MAJOR) && p->state == PROPOSAL_PROPOSED;
		struct set_member *m =
			is_major || pending_is_update(p) ? add_member(s, p->id, p) : nullptr;

		if (m && is_major)
			set_choose_member(m, true);
	}
	return changed || s->known.n != before;
}

static void read_left_out(struct set_member *m)
{
	CLEANUP(strs_finish) struct strs upgraded = {};

	strs_finish(&m->without);
	condense_list_packages(&upgraded, &m->without, &m->review);
	strs_sort(&m->without);
	m->left_out |= m->without.n && !upgraded.n;
}

void set_read_stored(struct proposal_set *s, struct reader *r)
{
	size_t left = STORED_AT_ONCE;

	for (struct set_member *m = s->members; m && left; m = m->next) {
		CLEANUP(proposal_row_finish) struct proposal_row row = {};
		CLEANUP(doc_freep) struct doc *lines = nullptr;
		struct err e;

		if (m->due == SET_IDLE)
			continue;
		m->due = SET_IDLE;
		left--;
		if (r && !reader_proposal(r, m->id, &row, &e) && row.review &&
			(lines = json_parse(row.review)) && !review_from_doc(&m->review, lines, &e))
			read_left_out(m);
	}
}

/* ---- getting the reviews ---- */

static const char *verdict_of(const struct set_member *m, const char *key)
{
	return doc_get_str(doc_get(m->answer, "verdict"), key, nullptr);
}

/* A question of an agent, and the start of an auto rule, always need a decision of their own. */
static bool needs_own_review(const struct set_member *m)
{
	const char *word = verdict_of(m, "confirm");
	bool starts_rule = str_eq(word, "auto") || str_eq(word, "auto" CONFIRM_PERSONAL);

	return pending_is_id(m->id) || verdict_of(m, "question") || starts_rule;
}

size_t set_count_due(const struct proposal_set *s)
{
	size_t n = 0;

	for (const struct set_member *m = s->members; m; m = m->next)
		n += m->due != SET_IDLE;
	return n;
}

struct set_member *set_next_request(
	struct proposal_set *s, enum request *request, struct doc **args)
{
	struct set_member *next = nullptr;
	size_t open = 0;

	for (struct set_member *m = s->members; m; m = m->next) {
		open += m->asked;
		if (!next && m->due != SET_IDLE && !m->asked)
			next = m;
	}
	if (!next || open >= REQUESTS_AT_ONCE)
		return nullptr;
	next->asked = true;
	*request = next->due == SET_TO_REPLACE ? REQUEST_LEAVE_OUT : REQUEST_REVIEW;
	doc_set_str(*args = doc_new_map(), "id", next->id);
	if (next->due == SET_TO_REPLACE)
		doc_set_strs(*args, "packages", &next->without);
	return next;
}

/* Go back to the packages of the last review. Return false if they are those already. */
static bool take_back(struct set_member *m, const struct err *why)
{
	CLEANUP(strs_finish) struct strs wanted = m->without;

	m->without = (struct strs){};
	read_left_out(m);
	if (strs_equal(&wanted, &m->without))
		return false;
	str_set(&m->refusal, why->msg);
	return true;
}

static void take_review(struct set_member *m, const struct doc *answer, const struct err *error)
{
	struct err e;

	if (error && take_back(m, error)) {
		m->due = SET_TO_REPLACE;
		return;
	}
	doc_free(m->answer);
	m->answer = error ? doc_new_map() : doc_copy(answer);
	review_finish(&m->review);
	free(TAKE(m->obstacle));
	m->collides = false;
	if (needs_own_review(m))
		m->obstacle =
			xasprintf("review it alone, with `opsdeck proposal review %s`", m->id);
	else if (error || review_from_answer(&m->review, answer, &e))
		m->obstacle = xstrdup(error ? error->msg : e.msg);
	else if (str_eq(verdict_of(m, "action"), "forbid"))
		m->obstacle = xasprintf("the policy forbids it: %s",
			doc_get_str(doc_get(answer, "verdict"), "reason", "see policy.yml"));
	read_left_out(m);
	if (error)
		return;
	str_set(&m->title, doc_get_str(answer, "title", ""));
	strs_finish(&m->hosts);
	doc_strs(&m->hosts, doc_get(answer, "hosts"));
}

void set_take_answer(struct set_member *m, const struct doc *answer, const struct err *error)
{
	bool was_replaced = m->due == SET_TO_REPLACE;

	m->asked = false;
	m->due = was_replaced ? SET_TO_REVIEW : SET_IDLE;
	if (!was_replaced) {
		take_review(m, answer, error);
	} else if (error) {
		take_back(m, error);
	} else {
		str_set(&m->id, doc_get_str(answer, "id", ""));
		strs_add(&m->set->known, m->id);
	}
}

/* ---- choosing ---- */

bool set_is_chosen(const struct set_member *m)
{
	return !m->left_out && !m->obstacle;
}

void set_choose_member(struct set_member *m, bool left_out)
{
	m->left_out = left_out;
	m->due = !left_out && (!m->answer || m->obstacle) ? SET_TO_REVIEW : SET_IDLE;
	/* A review may fail because of packages that were left out earlier, so take them back. */
	if (m->due && m->obstacle && m->is_routine && !m->review.line_count)
		m->due = SET_TO_REPLACE;
}

static void choose_packages(struct set_member *m, const struct strs *names, bool left_out)
{
	CLEANUP(strs_finish) struct strs all = {}, before = {};
	struct strs after = {};

	condense_list_packages(&all, &before, &m->review);
	strs_sort(&before);
	strs_merge(&all, &before);
	for (size_t i = 0; i < all.n; i++)
		if (strs_has(names, all.v[i]) ? left_out
					      : m->left_out || strs_has(&before, all.v[i]))
			strs_add(&after, all.v[i]);
	strs_sort(&after);
	free(TAKE(m->refusal));
	m->left_out = after.n == all.n;
	if (m->left_out || strs_equal(&after, &before)) {
		strs_finish(&after);
		return;
	}
	strs_finish(&m->without);
	m->without = after;
	m->due = SET_TO_REPLACE;
}

void set_choose_row(struct proposal_set *s, const struct set_row *row, bool left_out)
{
	for (struct set_member *m = s->members; m; m = m->next) {
		if (!strs_has(&row->ids, m->id))
			continue;
		if (set_row_has_packages(row))
			choose_packages(m, &row->names, left_out);
		else
			set_choose_member(m, left_out);
	}
}

/* ---- the review of the set ---- */

bool set_needs_client(const struct set_member *m)
{
	return m->answer && !doc_get(m->answer, "window");
}

static void add_to_text(struct condensed *text, const struct set_member *m)
{
	condensed_add(
		text, &(struct condense_input){.id = m->id,
			      .title = m->title,
			      .hosts = &m->hosts,
			      .review = &m->review,
			      .left_out = m->left_out,
			      .is_major = m->is_major,
			      .wanted_out = m->due == SET_IDLE ? nullptr : &m->without,
			      .only_now = set_needs_client(m) ? review_unschedulable(m->answer)
							      : nullptr});
}

/* Skip the host with which an error begins, so that the same error of several hosts is one line. */
static const char *without_host(const char *why, const char *host)
{
	const char *rest = *host && str_starts(why, host) ? why + strlen(host) : "";

	/* The host may be followed by the object of a step. Of those, only a path says anything. */
	if (str_starts(rest, ":all: ") || str_starts(rest, ":if-needed: "))
		rest = strchr(rest + 1, ':');
	return *rest == ':' ? rest + 1 + (rest[1] == ' ') : why;
}

/* Add a line for each reason why members are not approved, or why packages could not be left out.
 */
static void add_problems(struct proposal_set *s, bool obstacles)
{
	CLEANUP(groups_finish) struct groups g = {};

	for (const struct set_member *m = s->members; m; m = m->next) {
		const char *why = obstacles ? m->obstacle : m->refusal;
		CLEANUP_FREE char *hosts = strs_join(&m->hosts, " ");
		CLEANUP_FREE char *name = xasprintf("%s%s%s", m->id, *hosts ? " " : "", hosts);

		if (why)
			groups_add(&g, without_host(why, hosts), obstacles ? name : hosts);
	}
	for (size_t i = 0; i < g.n; i++) {
		CLEANUP_FREE char *names = strs_join(&g.names[i], ", ");

		review_add_key(&s->text.common, obstacles ? "Left out" : "Not left out", SAFE_TEXT,
			"%s: %s", names, g.texts.v[i]);
		review_last(&s->text.common)->state = FINDING_WARN;
	}
}

static bool share_project(const struct set_member *a, const struct set_member *b)
{
	const struct doc *projects = doc_get(a->answer, "projects");

	for (size_t i = 0; i < doc_len(projects); i++)
		if (doc_has_str(doc_get(b->answer, "projects"), doc_str(doc_at(projects, i))))
			return true;
	return false;
}

/* A change of a Compose project makes the reviews of its other changes outdated. */
static void find_collision(struct set_member *m)
{
	if (m->collides)
		free(TAKE(m->obstacle));
	m->collides = false;
	for (const struct set_member *first = m->set->members; first != m; first = first->next) {
		if (set_is_chosen(m) && set_is_chosen(first) && share_project(first, m)) {
			m->obstacle = xasprintf(
				"%s changes the same project: approve the rest once it has run",
				first->id);
			m->collides = true;
		}
	}
}

void set_sum_up(struct proposal_set *s)
{
	CLEANUP(buf_finish) struct buf hashes = {};
	bool typed = false, personal = false;

	s->count = 0;
	s->window = nullptr;
	strs_finish(&s->permit_hosts);
	condensed_finish(&s->text);
	for (struct set_member *m = s->members; m; m = m->next) {
		const char *confirm = verdict_of(m, "confirm");

		find_collision(m);
		if (!m->obstacle)
			add_to_text(&s->text, m);
		if (!set_is_chosen(m))
			continue;
		s->count++;
		s->window = s->window ? s->window : doc_get(m->answer, "window");
		typed |= confirm != nullptr;
		if (confirm && str_ends(confirm, CONFIRM_PERSONAL)) {
			personal = true;
			strs_merge(&s->permit_hosts, &m->hosts);
		}
		buf_addf(&hashes, "%s %s\n", m->id, doc_get_str(m->answer, "review_hash", ""));
	}
	condensed_close(&s->text);
	add_problems(s, true);
	add_problems(s, false);
	sha256_hex(s->hash, buf_str(&hashes), hashes.len);
	*s->confirm = '\0';
	if (typed)
		snprintf(s->confirm, sizeof s->confirm, "%zu change%s%s", s->count,
			s->count == 1 ? "" : "s", personal ? CONFIRM_PERSONAL : "");
}

const struct strs *set_name_updates(struct set_member *m)
{
	CLEANUP(condensed_finish) struct condensed own = {};

	if (m->updates.n)
		return &m->updates;
	add_to_text(&own, m);
	set_rows_close(&own.rows);
	for (const struct set_row *r = own.rows.v; r && r < own.rows.v + own.rows.n; r++)
		if (!r->left_out)
			strs_add_once(&m->updates,
				r->type >= SET_ROW_PROPOSAL ? m->title : set_row_name(r));
	return &m->updates;
}

char *set_explain_rollback(const struct proposal_set *s)
{
	CLEANUP(strs_finish) struct strs names = {};
	CLEANUP_FREE char *list = nullptr;

	for (const struct set_member *m = s->members; m; m = m->next)
		if (set_is_chosen(m) && doc_get_bool(m->answer, "may_convert", false))
			strs_merge(&names, &m->hosts);
	if (!names.n)
		return nullptr;
	list = strs_join(&names, " or ");
	return xasprintf("If the update of %s fails, %s.", list,
		s->rolls_back ? "it is rolled back, even if that damages converted data"
			      : "its service stays down until you decide");
}

/* ---- approving ---- */

static struct set_member *next_unsent(const struct proposal_set *s, bool needs_client)
{
	for (struct set_member *m = s->members; m; m = m->next)
		if (set_is_chosen(m) && !m->is_sent && set_needs_client(m) == needs_client)
			return m;
	return nullptr;
}

struct set_member *set_next_approval(struct proposal_set *s, bool later, struct doc **args)
{
	struct set_member *m = next_unsent(s, false);

	if (!m && (later || !(m = next_unsent(s, true))))
		return nullptr;
	m->is_sent = true;
	doc_set_str(*args = doc_new_map(), "id", m->id);
	doc_set_str(*args, "review_hash", doc_get_str(m->answer, "review_hash", ""));
	doc_set_str(*args, "typed", verdict_of(m, "confirm"));
	doc_set_bool(*args, "last", !next_unsent(s, false));
	if (s->rolls_back)
		doc_set_bool(*args, "rolls_back", true);
	if (later)
		doc_set(*args, "window", doc_copy(s->window));
	else if (!set_needs_client(m))
		doc_set_bool(*args, "detach", true);
	return m;
}

const struct snap_proposal *set_find_state(
	struct set_member *m, const struct snapshot *snap, struct reader *r)
{
	const struct snap_proposal *p = m->ended.id ? &m->ended : snapshot_proposal(snap, m->id);
	CLEANUP(proposal_row_finish) struct proposal_row row = {};
	struct err e;

	if (p || !r || reader_proposal(r, m->id, &row, &e) || !proposal_state_is_final(row.p.state))
		return p;
	m->ended = row.p;
	row.p = (struct snap_proposal){};
	return &m->ended;
}

const char *set_failure(const struct set_member *m, const struct snap_proposal *now)
{
	return !now || now->state == PROPOSAL_PROPOSED || now->state == PROPOSAL_OUTDATED ||
			       now->state == PROPOSAL_WITHDRAWN
		       ? m->failure
		       : nullptr;
}
