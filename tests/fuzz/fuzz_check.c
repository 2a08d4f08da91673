/* Whatever stands in check.yml; and only its sudo commands become entries of root. */
#include "config.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "config/check/check.h"
#include "config/gate/gate.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n);

static void require(int truth)
{
	if (!truth)
		abort();
}

static int probe(void *arg, const char *file, struct buf *out, struct err *e)
{
	(void)arg;
	(void)file;
	(void)e;
	buf_adds(out, "echo\n");
	return 0;
}

static void check_entries(const struct check *c, const struct host *h)
{
	CLEANUP(strs_finish) struct strs entries = {0};
	struct err e;

	if (gate_check_entries(&entries, c, h, false, &e))
		return;
	for (size_t i = 0; i < entries.n; i++)
		require(str_starts(strchr(entries.v[i], ' '), " check "));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t n)
{
	static char name[] = "web1", params[] = "{\"a\":\"/x\",\"b\":1}";
	const struct host h = {.name = name, .params = params};
	struct check c;
	struct err e = {0};

	if (check_read(&c, "x", (const char *)data, n, "c", probe, NULL, &e))
		require(e.code == ERR_INPUT && *e.msg && !c.name);
	else
		check_entries(&c, &h);
	check_finish(&c);
	return 0;
}
