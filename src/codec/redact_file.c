/* Files that are secret as a whole, whatever they contain. */
#include "config.h"

#include <string.h>

#include "base/buf.h"
#include "base/hash.h"
#include "base/strs.h"
#include "codec/doc.h"
#include "codec/redact.h"

bool redact_is_secret_file(const struct doc *files, const char *path)
{
	for (size_t i = 0; i < doc_len(files); i++) {
		const char *file = doc_str(doc_at(files, i));

		if (str_eq(file, path) || (file && str_ends(file, path) &&
						  file[strlen(file) - strlen(path) - 1] == '/'))
			return true;
	}
	return false;
}

void redact_whole(struct buf *out, const struct redact *r, const char *s, size_t n)
{
	char hex[SHA256_HEX];

	if (!r) {
		buf_add(out, s, n);
		return;
	}
	hmac_sha256_hex(hex, r->key, r->key_len, s, n);
	buf_addf(out, REDACT_PREFIX "%.*s]\n", REDACT_HEX, hex);
}
