#include "config.h"

#include "core/sign.h"

#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "base/mem.h"
#include "base/strs.h"
#include "codec/doc.h"
#include "core/core.h"

#define OFFERS_MAX 16
#define NAME_MAX_BYTES 200

/* What cannot be seen in the state of a change: with it, the same commit can be built again. */
struct offer {
	char hash[SHA256_HEX]; /* of the unsigned commit */
	int64_t at_ms;
	char *audit;
};

struct offers {
	struct offer v[OFFERS_MAX];
	size_t next;
};

static bool is_plain(const char *s)
{
	return !str_empty(s) && strlen(s) <= NAME_MAX_BYTES && !strpbrk(s, "<>\n\r");
}

bool sign_person(struct repo_person *out, const struct doc *git)
{
	const char *name = doc_get_str(git, "name", NULL), *email = doc_get_str(git, "email", NULL);

	*out = (struct repo_person){0};
	if (!is_plain(name) || !is_plain(email))
		return false;
	*out = (struct repo_person){.name = xstrdup(name), .email = xstrdup(email)};
	return true;
}

bool sign_wanted(const struct req *r)
{
	return doc_get_bool(doc_get(r->args, "git"), "sign", false);
}

void sign_take(struct sign_returned *out, struct req *r)
{
	const char *text = doc_get_str(r->args, "signed", NULL);
	const struct offers *offers = r->core->offers;
	CLEANUP(buf_finish) struct buf commit = {0}, plain = {0};
	char hash[SHA256_HEX] = "";

	*out = (struct sign_returned){0};
	if (text && offers && base64_decode(&commit, text, strlen(text), NULL) == 0 && commit.len) {
		repo_strip_signature(&plain, commit.data, commit.len);
		sha256_hex(hash, plain.data, plain.len);
	}
	for (size_t i = 0; *hash && i < OFFERS_MAX; i++)
		if (str_eq(offers->v[i].hash, hash)) {
			*out = (struct sign_returned){.commit = commit,
				.at_ms = offers->v[i].at_ms,
				.audit = xstrdup(offers->v[i].audit)};
			commit = (struct buf){0};
			break;
		}
}

void sign_returned_finish(struct sign_returned *s)
{
	buf_finish(&s->commit);
	free(s->audit);
	*s = (struct sign_returned){0};
}

static struct doc *base64(const struct buf *b)
{
	CLEANUP(buf_finish) struct buf text = {0};

	base64_encode(&text, b->data, b->len);
	return doc_new_str(buf_str(&text));
}

struct doc *sign_answer(
	struct server_core *core, const struct repo_unsigned *u, int64_t at_ms, const char *audit)
{
	struct doc *answer = doc_new_map(), *sign = doc_new_map(), *parents = doc_new_list();
	struct offer *o;

	if (!core->offers)
		core->offers = xcalloc(1, sizeof *core->offers);
	o = &core->offers->v[core->offers->next++ % OFFERS_MAX];
	free(o->audit);
	*o = (struct offer){.at_ms = at_ms, .audit = xstrdup(audit)};
	sha256_hex(o->hash, u->commit.data, u->commit.len);
	doc_set(sign, "commit", doc_new_strn(u->commit.data, u->commit.len));
	doc_set(sign, "tree", base64(&u->tree));
	if (u->parent.len)
		doc_push(parents, base64(&u->parent));
	if (u->merge.len)
		doc_push(parents, base64(&u->merge));
	doc_set(sign, "parents", parents);
	doc_set(answer, "sign", sign);
	return answer;
}

void sign_forget(struct server_core *core)
{
	for (size_t i = 0; core->offers && i < OFFERS_MAX; i++)
		free(core->offers->v[i].audit);
	free(core->offers);
	core->offers = NULL;
}
