#include "config.h"

#include "tests/unit/kinds.h"

#include <stdio.h>
#include <stdlib.h>

#include "config/estate.h"
#include "config/runner/kind.h"

const struct catalogue *shipped_kinds(void)
{
	static struct catalogue c;
	const char *tree = getenv("OPSDECK_SRCDIR");
	struct err e = {.msg = "there are no kinds"};

	if (!c.kind_count &&
		(kind_add_shipped(&c, tree ? tree : estate_datadir(), &e) || !c.kind_count)) {
		fprintf(stderr, "%s\n", e.msg);
		abort();
	}
	return &c;
}
