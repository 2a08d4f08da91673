#include "config.h"

#include "server/repo/signature.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/mem.h"
#include "base/strs.h"
#include "base/codec/doc.h"
#include "server/state/core.h"
#include "io/git/repo.h"

#define OFFERS_MAX 16

/* A commit that was sent out for signing, with the values needed to rebuild the commit. */
struct offer {
	char hash[SHA256_HEX]; /* SHA-256 of the unsigned commit */
	int64_t at_ms;
	char *audit;
};

struct offers {
	struct offer v[OFFERS_MAX];
	size_t next;
};

static void offers_finish(void *state)
{
	struct offers *offers = state;

	for (size_t i = 0; i < OFFERS_MAX; i++)
		free(offers->v[i].audit);
}

CORE_PART(offers_of, struct offers, offers_finish)

bool signature_take(struct signature *out, struct req *r)
{
	const char *text = doc_get_str(r->args, "signed", NULL);
	const struct offers *offers = offers_of(r->core);
	CLEANUP(buf_finish) struct buf commit = {0}, plain = {0};
	char hash[SHA256_HEX] = "";

	*out = (struct signature){0};
	if (text && base64_decode(&commit, text, strlen(text), NULL) == 0 && commit.len) {
		repo_strip_signature(&plain, commit.data, commit.len);
		sha256_hex(hash, plain.data, plain.len);
	}
	for (size_t i = 0; *hash && i < OFFERS_MAX; i++)
		if (str_eq(offers->v[i].hash, hash)) {
			*out = (struct signature){.commit = commit,
				.at_ms = offers->v[i].at_ms,
				.audit = xstrdup(offers->v[i].audit)};
			commit = (struct buf){0};
			return true;
		}
	return false;
}

void signature_finish(struct signature *s)
{
	buf_finish(&s->commit);
	free(s->audit);
	*s = (struct signature){0};
}

struct doc *signature_offer(
	struct server_core *core, const struct repo_unsigned *u, int64_t at_ms, const char *audit)
{
	struct doc *answer = doc_new_map(), *sign = doc_new_map(), *parents = doc_new_list();
	struct offers *offers = offers_of(core);
	struct offer *o = &offers->v[offers->next++ % OFFERS_MAX];

	free(o->audit);
	*o = (struct offer){.at_ms = at_ms, .audit = xstrdup(audit)};
	sha256_hex(o->hash, u->commit.data, u->commit.len);
	doc_set(sign, "commit", doc_new_strn(u->commit.data, u->commit.len));
	doc_set(sign, "tree", doc_new_base64(u->tree.data, u->tree.len));
	if (u->parent.len)
		doc_push(parents, doc_new_base64(u->parent.data, u->parent.len));
	if (u->merge.len)
		doc_push(parents, doc_new_base64(u->merge.data, u->merge.len));
	doc_set(sign, "parents", parents);
	doc_set(answer, "sign", sign);
	return answer;
}
