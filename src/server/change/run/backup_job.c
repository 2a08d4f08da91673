#include "config.h"

#include "server/change/run/backup_job.h"

#include <stdio.h>
#include <string.h>

#include "base/mem.h"

char *backup_job_patch(const char *text, const char *result)
{
	const char *start, *at;
	CLEANUP_FREE char *head = NULL, *old = NULL, *new = NULL;
	char job[100], key[8], was[2000], is[2000] = "";

	if (!text || !result ||
		sscanf(result, "%99s %7s %1999[0-9,] %1999[0-9,]", job, key, was, is) < 3)
		return NULL;
	head = xasprintf("vzdump: %s\n", job);
	old = xasprintf("\t%s %s\n", key, was);
	new = xasprintf("\t%s %s\n", key, is);
	start = strstr(text, head);
	at = start ? strstr(start, old) : NULL;
	if (!at || memmem(start, (size_t)(at - start), "\n\n", 2))
		return NULL;
	return xasprintf("%.*s%s%s", (int)(at - text), text, *is ? new : "", at + strlen(old));
}
