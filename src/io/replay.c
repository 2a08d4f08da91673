#include "config.h"

#include "io/replay.h"

#include <string.h>

#include "base/file.h"
#include "base/mem.h"

#define FILE_MAX ((size_t)64 << 20)

int replay_reach(const char *directory, struct err *e)
{
	CLEANUP(buf_finish) struct buf reason = {0};
	CLEANUP_FREE char *path = NULL;
	int rc = 0;

	if (!directory || !file_is_dir(directory))
		return err_set(e, ERR_UNREACHABLE, "no recorded samples in %s",
			directory ? directory : "(replay names no directory)");
	path = path_join(directory, "unreachable");
	if (file_exists(path)) {
		if (file_read(&reason, path, ERR_MSG_MAX, e))
			buf_reset(&reason);
		rc = err_set(e, ERR_UNREACHABLE, "%.*s", (int)strcspn(buf_str(&reason), "\n"),
			buf_str(&reason));
	}
	return rc;
}

static bool read_part(struct buf *out, const char *directory, const char *stem, const char *ending)
{
	CLEANUP_FREE char *name = xasprintf("%s.%s", stem, ending);
	CLEANUP_FREE char *path = path_join(directory, name);

	return !file_read(out, path, FILE_MAX, NULL);
}

/* Return the base name of a recorded sample's files: CHECK.COMMAND or CHECK.COMMAND@ITEM. */
static char *file_stem(const char *check, const char *command, const char *item)
{
	static const char plain[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
	struct buf b = {0};

	buf_addf(&b, "%s.%s%s", check, command, item ? "@" : "");
	for (; item && *item; item++) {
		if (strchr(plain, *item))
			buf_addc(&b, *item);
		else
			buf_addf(&b, "%%%02X", (unsigned char)*item);
	}
	return buf_take(&b);
}

/* Set the sample's status from `word`, the content of its .rc file. */
static void read_status(struct sample *s, const char *word)
{
	long long exit_status = 0;

	s->status = SAMPLE_RAN;
	if (str_eq(word, "absent")) {
		s->status = SAMPLE_ABSENT;
	} else if (str_eq(word, "timeout")) {
		s->status = SAMPLE_TIMEOUT;
	} else if (*word && !str_int(word, 0, 255, &exit_status)) {
		s->status = SAMPLE_NOT_MADE;
		s->note = xasprintf("the recorded exit status is not valid: %.16s", word);
	}
	s->exit_status = (int)exit_status;
}

void replay_sample(struct sample *out, const char *directory, const char *check,
	const char *command, const char *item, size_t cap, int64_t now_ms)
{
	struct buf text = {0}, err = {0}, status = {0};
	CLEANUP_FREE char *word = NULL;
	CLEANUP_FREE char *stem = file_stem(check, command, item);
	bool found = read_part(&text, directory, stem, "out");

	found |= read_part(&err, directory, stem, "err");
	found |= read_part(&status, directory, stem, "rc");
	if (!found && item) {
		CLEANUP_FREE char *any_item = file_stem(check, command, NULL);

		found = read_part(&status, directory, any_item, "rc");
	}
	*out = (struct sample){.check = xstrdup(check),
		.command = xstrdup(command),
		.item = xstrdup(item),
		.at_ms = now_ms};
	word = buf_take(&status);
	word[strcspn(word, " \r\n")] = '\0';
	if (found) {
		read_status(out, word);
	} else {
		out->status = SAMPLE_NOT_MADE;
		out->note = xasprintf("nothing recorded for %s", stem);
	}
	out->truncated = cap && text.len > cap;
	if (out->truncated)
		text.data[text.len = cap] = '\0';
	out->out_len = text.len;
	out->out = buf_take(&text);
	out->err_len = err.len;
	out->err = buf_take(&err);
}
