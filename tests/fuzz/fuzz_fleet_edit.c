/* Whatever stands in fleet.yml: the changes to its first host are there afterwards, or the edit is
 * refused. */
#include "config.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/codec/doc.h"
#include "base/codec/yaml.h"
#include "config/fleet/edit.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void require(int truth)
{
	if (!truth)
		abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	static const char keys[] = "{tags: [linux, new], params: {new: x}, port: null, read: max}";
	const char *text = (const char *)data, *name;
	struct doc *top, *host, *changes, *again;
	const struct doc *hosts;
	struct buf out = {0};

	if (yaml_read(&top, text, n, "f", NULL))
		return 0;
	hosts = doc_get(top, "hosts");
	name = doc_type(hosts) == DOC_MAP && doc_len(hosts) ? doc_key(hosts, 0) : "new";
	require(!yaml_read(&host, keys, strlen(keys), "keys", NULL));
	changes = doc_new_map();
	doc_set(changes, name, host);
	if (!fleet_edit(&out, text, n, "f", changes, NULL)) {
		const struct doc *edited;

		require(!yaml_read(&again, buf_str(&out), out.len, "g", NULL));
		edited = doc_get(doc_get(again, "hosts"), name);
		require(doc_get(doc_get(edited, "params"), "new") && !doc_get(edited, "port"));
		doc_free(again);
	}
	buf_finish(&out);
	doc_free(changes);
	doc_free(top);
	return 0;
}
