/* Parse the arguments as opsdeck would, but run nothing. See tests/program/guide.bats. */
#include "config.h"

#include <stdio.h>

#include "base/cleanup.h"
#include "cli/cmd.h"

int main(int argc, char **argv)
{
	CLEANUP(cmd_finish) struct cmd c = {0};
	struct err e;

	if (!cmd_parse(&c, argc, argv, &e))
		return 0;
	fprintf(stderr, "%s\n", e.msg);
	return 1;
}
