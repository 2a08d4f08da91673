#include "config.h"

#include "server/state/lost_key.h"

#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/codec/redact/redact.h"
#include "server/state/core.h"
#include "config/references.h"
#include "store/write.h"

#define NAME "lost_tokens" /* store key for the secret tokens made with a lost estate.key */
#define NOT_NOTED "?"

static void free_text(void *state)
{
	free(*(char **)state);
}

/* Cache of the placeholders for secrets that were made with a lost redaction key, or NULL. */
CORE_PART(tokens_of, char *, free_text)

/* Append the secret placeholders in references. `directory` and `among` are optional filters. */
static void collect_tokens(
	struct buf *out, const struct refs *refs, const char *directory, const char *among)
{
	for (size_t i = 0; i < refs_count(refs); i++) {
		const struct reference_file *f = refs_at(refs, i);
		const char *at = f->data, *end = f->data + f->len;

		if (directory && !path_is_within(f->path, directory))
			continue;
		for (; (at = memmem(at, (size_t)(end - at), REDACT_PREFIX, strlen(REDACT_PREFIX)));
			at++)
			if (redact_is_token(at, (size_t)(end - at)) &&
				(!among || memmem(among, strlen(among), at, REDACT_TOKEN_LEN)))
				buf_add(out, at, REDACT_TOKEN_LEN);
	}
}

int lost_key_begin(struct server_core *core, struct err *e)
{
	return store_set(core->store, NAME, NOT_NOTED, e);
}

int lost_key_note_tokens(struct server_core *core, const struct refs *refs, struct err *e)
{
	CLEANUP_FREE char *before = store_get(core->store, NAME);
	CLEANUP(buf_finish) struct buf now = {0};

	if (!before)
		return 0;
	collect_tokens(&now, refs, NULL, str_eq(before, NOT_NOTED) ? NULL : before);
	str_set(tokens_of(core), now.len ? now.data : NULL);
	return store_set(core->store, NAME, *tokens_of(core), e);
}

char *lost_key_tokens(const struct server_core *core, const char *host)
{
	struct buf found = {0};

	if (*tokens_of(core))
		collect_tokens(&found, core->refs, host, *tokens_of(core));
	return found.len ? buf_take(&found) : NULL;
}
