#include "config.h"

#include "tests/unit/step_types.h"

#include <stdio.h>
#include <stdlib.h>

#include "config/estate.h"
#include "config/runner/load_step_type.h"

const struct catalogue *shipped_types(void)
{
	static struct catalogue c;
	const char *tree = getenv("OPSDECK_SRCDIR");
	struct err e = {.msg = "there are no kinds"};

	if (!c.type_count &&
		(type_add_shipped(&c, tree ? tree : estate_datadir(), &e) || !c.type_count)) {
		fprintf(stderr, "%s\n", e.msg);
		abort();
	}
	return &c;
}
