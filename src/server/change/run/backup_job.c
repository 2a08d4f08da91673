#include "config.h"

#include "server/change/run/backup_job.h"

#include <stdio.h>
#include <string.h>

#include "base/buf.h"
#include "base/mem.h"
#include "base/strs.h"

/* Add a guest to `exclude` in each job with "all 1". Proxmox sorts the keys from `all` on. */
static char *exclude_everywhere(const char *text, const char *guest)
{
	struct buf out = {0};
	bool is_due = false;

	for (const char *line = text; *line || is_due;) {
		int n = (int)strcspn(line, "\n");

		if (is_due && str_starts(line, "\texclude ")) {
			buf_addf(&out, "%.*s,%s\n", n, line, guest);
			is_due = false;
		} else if (is_due && (*line != '\t' || strcmp(line, "\texclude ") > 0)) {
			buf_addf(&out, "\texclude %s\n", guest);
			is_due = false;
			continue;
		} else {
			buf_addf(&out, "%.*s", n + (line[n] != '\0'), line);
			is_due |= str_starts(line, "\tall 1\n");
		}
		line += n + (line[n] != '\0');
	}
	return buf_take(&out);
}

char *backup_job_patch(const char *text, const char *result)
{
	const char *start, *at;
	CLEANUP_FREE char *head = NULL, *old = NULL, *new = NULL;
	char job[100], key[8], was[2000], is[2000] = "";

	if (!text || !result)
		return NULL;
	if (sscanf(result, "excluded %9[0-9]", was) == 1)
		return exclude_everywhere(text, was);
	if (sscanf(result, "%99s %7s %1999[0-9,] %1999[0-9,]", job, key, was, is) < 3)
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
