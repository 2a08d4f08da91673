#include "config.h"

#include "change/record_sign.h"

#include "base/clock.h"
#include "base/mem.h"
#include "codec/doc.h"
#include "core/core.h"
#include "core/roles.h"
#include "core/sign.h"
#include "store/write.h"

int record_signed(struct server_core *core, struct req *r, struct record_spec *spec,
	struct record_result *result, struct doc **offer, struct err *e)
{
	CLEANUP(sign_returned_finish) struct sign_returned back = {0};
	struct repo_unsigned u;
	const char *audit = spec->audit;
	int64_t at_ms = spec->at_ms;
	int rc;

	sign_take(&back, r);
	if (back.commit.len) {
		spec->signed_commit = back.commit.data;
		spec->signed_len = back.commit.len;
		spec->at_ms = back.at_ms;
		spec->audit = back.audit;
	}
	rc = record_commit(core->repo, spec, result, e);
	if (rc ? back.commit.len && e->code == ERR_CONFLICT : result->needs_signature) {
		spec->signed_commit = NULL;
		spec->at_ms = at_ms;
		spec->audit = audit;
		rc = record_unsigned(core->repo, spec, &u, e);
		if (rc == 0) {
			*offer = sign_answer(core, &u, at_ms, audit);
			repo_unsigned_finish(&u);
		}
	}
	return rc;
}

int record_by_operator(struct server_core *core, struct req *r, struct record_spec spec,
	struct record_result *result, struct doc **offer, struct err *e)
{
	CLEANUP_FREE char *head = store_audit_head(core->store);
	CLEANUP(repo_person_finish) struct repo_person author = {0};
	int rc;

	if (sign_person(&author, doc_get(r->args, "git")) || user_person(&author, r->user, r->uid))
		spec.author = &author;
	spec.approved_by = r->user;
	spec.audit = head;
	spec.at_ms = clock_wall(core->clock);
	spec.must_sign = sign_wanted(r);
	rc = record_preflight(core->repo, &spec, e);
	if (!rc)
		rc = record_signed(core, r, &spec, result, offer, e);
	return rc;
}

static int offer_merge(struct server_core *core, const struct repo_commit_spec *spec,
	struct doc **offer, struct err *e)
{
	struct repo_unsigned u;

	if (repo_unsigned(core->repo, spec, &u, e))
		return -1;
	*offer = sign_answer(core, &u, spec->at_ms, "");
	repo_unsigned_finish(&u);
	return 0;
}

int record_take(struct server_core *core, struct req *r, const struct repo_commit_spec *spec,
	char commit[REPO_ID_HEX], struct strs *skipped, struct doc **offer, struct err *e)
{
	CLEANUP_FREE char *message = xasprintf("%s\nApproved-by: %s\n", spec->message, r->user);
	struct repo_commit_spec s = *spec;
	CLEANUP(repo_person_finish) struct repo_person who = {0};
	CLEANUP(sign_returned_finish) struct sign_returned back = {0};
	char tree[REPO_ID_HEX];
	int rc = 0;

	if (!sign_person(&who, doc_get(r->args, "git")) &&
		!user_person(&who, r->user, (uid_t)r->uid))
		rc = repo_author(core->repo, &who, e);
	sign_take(&back, r);
	s.author = s.committer = &who;
	s.message = message;
	s.at_ms = back.commit.len ? back.at_ms : clock_wall(core->clock);
	s.signed_commit = back.commit.len ? back.commit.data : NULL;
	s.signed_len = back.commit.len;
	if (rc == 0)
		rc = repo_check_commit(core->repo, &s, tree, e);
	if (rc == 0)
		rc = s.merge && sign_wanted(r) && !s.signed_commit
			     ? offer_merge(core, &s, offer, e)
			     : repo_commit(core->repo, &s, commit, skipped, e);
	return rc;
}
