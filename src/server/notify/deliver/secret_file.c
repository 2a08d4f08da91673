#include "config.h"

#include "server/notify/deliver/secret_file.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/file.h"
#include "base/mem.h"
#include "base/text.h"

#define FILE_MAX ((size_t)64 << 10)
#define BLANKS " \t\r\n"

int secret_file_read(struct buf *out, const char *path, struct err *e)
{
	struct stat secret;

	if (!stat(path, &secret) && (secret.st_mode & 077))
		return err_set(
			e, ERR_REFUSED, "others have access to %s: set its mode to 0600", path);
	return file_read(out, path, FILE_MAX, e);
}

/* Return the next word, or NULL, and move *s past the blanks around it. Caller frees. */
static char *next_word(const char **s)
{
	const char *word = *s + strspn(*s, BLANKS);
	size_t n = strcspn(word, BLANKS);

	*s = word + n + strspn(word + n, BLANKS);
	return n ? xstrndup(word, n) : NULL;
}

int endpoint_read(struct endpoint *out, const char *path, struct err *e)
{
	CLEANUP(buf_finish) struct buf text = {0};
	const char *s;

	*out = (struct endpoint){0};
	if (secret_file_read(&text, path, e))
		return -1;
	text_make_plain(&text);
	s = buf_str(&text);
	out->url = next_word(&s);
	out->token = next_word(&s);
	if (!*s && out->url &&
		(str_starts(out->url, "https://") || str_starts(out->url, "http://")))
		return 0;
	endpoint_finish(out);
	return err_set(e, ERR_INPUT,
		"%s must hold an http(s) URL, and at most a token on a second line", path);
}

void endpoint_finish(struct endpoint *p)
{
	free(p->url);
	free(p->token);
	*p = (struct endpoint){0};
}
