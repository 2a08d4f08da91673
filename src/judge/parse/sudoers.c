#include "config.h"

#include "judge/parse/readers.h"

#include <string.h>

#include "base/buf.h"
#include "base/strs.h"
#include "base/codec/tar.h"
#include "config/sudo/sudoers.h"

/* sudo skips drop-ins with `.` or `~` in their name. */
static bool is_read_by_sudo(const struct tar_entry *t)
{
	static const char directory[] = "sudoers.d/";

	return t->type == TAR_FILE &&
	       (str_eq(t->path, "sudoers") ||
		       (str_starts(t->path, directory) &&
			       !strpbrk(t->path + sizeof directory - 1, ".~")));
}

/* True for opsdeck's own unedited sudoers file: skipped, so that enrolment causes no drift. */
static bool is_own(const struct tar_entry *t)
{
	return str_eq(t->path, &SUDOERS_FILE[strlen("/etc/")]) &&
	       sudoers_is_intact(t->data, t->size);
}

int parse_sudoers(struct buf *text, const char *s, size_t n, struct err *e)
{
	CLEANUP(tar_finish) struct tar tar = {0};
	struct tar_entry t;
	int rc;

	if (n < 512 || memcmp(s + 257, "ustar", 5) != 0) {
		buf_add(text, s, n);
		return 0;
	}
	tar_init(&tar, s, n);
	while ((rc = tar_next(&tar, &t, e)) > 0) {
		if (!is_read_by_sudo(&t) || is_own(&t))
			continue;
		buf_addf(text, "# /etc/%s\n", t.path);
		buf_add(text, t.data, t.size);
		buf_addc(text, '\n');
	}
	return rc;
}
