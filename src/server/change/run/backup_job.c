#include "config.h"

#include "server/change/run/backup_job.h"

#include <stdio.h>
#include <string.h>

#include "base/mem.h"
#include "base/strs.h"

/* Return the line of a job that sets this key, or NULL. */
static const char *find_setting(const char *text, const char *job, const char *key)
{
	bool is_in_job = false;

	for (size_t n; *text; text += n + (text[n] != '\0')) {
		CLEANUP_FREE char *line = xstrndup(text, n = strcspn(text, "\n"));
		char word[100];

		if (!n || sscanf(line, "vzdump:%99s", word) == 1)
			is_in_job = n && str_eq(word, job);
		else if (is_in_job && sscanf(line, "%*[ \t]%99s", word) == 1 && str_eq(word, key))
			return text;
	}
	return nullptr;
}

/* Add a guest to a job's `exclude`. If there is none, it becomes the line after this key. */
static char *exclude(const char *text, const char *guest, const char *job, const char *key)
{
	const char *list = find_setting(text, job, "exclude");
	const char *line = list ? list : find_setting(text, job, key), *end;

	if (!line)
		return nullptr;
	end = line + strcspn(line, "\n");
	while (list && end > list && !strchr("0123456789", end[-1]))
		end--;
	if (end == list)
		return nullptr;
	return xasprintf(
		"%.*s%s%s%s", (int)(end - text), text, list ? "," : "\n\texclude ", guest, end);
}

/* Do that for each " JOB:KEY" in `places`. */
static char *exclude_in(const char *text, const char *guest, const char *places)
{
	char *out = xstrdup(text), job[100], key[100];

	for (int n; out && sscanf(places, " %99[^:]:%99s%n", job, key, &n) == 2; places += n) {
		CLEANUP_FREE char *before = out;

		out = exclude(before, guest, job, key);
	}
	return out;
}

char *backup_job_patch(const char *text, const char *result)
{
	const char *start, *at;
	CLEANUP_FREE char *head = NULL, *old = NULL, *new = NULL;
	char job[100], key[8], was[2000], is[2000] = "";
	int n;

	if (!text || !result)
		return NULL;
	if (sscanf(result, "excluded %9[0-9]%n", was, &n) == 1)
		return exclude_in(text, was, result + n);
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
