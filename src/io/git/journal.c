#include "config.h"

#include "io/git/journal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"

#define JOURNAL "opsdeck-journal"
#define JOURNAL_MAX 65536
#define INDEX_MIN 32 /* bytes in the header and checksum of an index */
#define CHECKOUT "checkout "
#define TEMP_OBJECT "tmp_object_git2_" /* how libgit2 names an object while it writes it */
#define TAKEN_WITHIN_S 60 /* a lock that is taken later than this after its note is not ours */
#define ABANDONED_S 600	  /* git holds the lock of a ref, or an empty index.lock, for moments */

struct journal {
	struct repo *r;
	int directory;	   /* the git directory, which is locked */
	char *path;	   /* of the journal; NULL until the directory is locked */
	struct strs notes; /* the lines that a killed writer has left */
	time_t noted_at;   /* when it wrote the last of them; 0 if no writer was killed */
};

/* Remove a leftover, if the killed writer has `noted` it or if it is old. */
static void remove_leftover(const struct journal *j, const char *path, bool noted)
{
	struct stat st;

	if (lstat(path, &st) || !S_ISREG(st.st_mode))
		return;
	/* Ours is empty. git fills its own, and then holds it for as long as an editor is open. */
	if (str_eq(path_base(path), "index.lock") && st.st_size >= INDEX_MIN)
		return;
	if ((noted && st.st_mtime <= j->noted_at + TAKEN_WITHIN_S) ||
		llabs((long long)(time(NULL) - st.st_mtime)) >= ABANDONED_S)
		unlink(path);
}

static void remove_lock(const struct journal *j, const char *directory, const char *name)
{
	CLEANUP_FREE char *path = path_join(directory, name);

	remove_leftover(j, path, strs_has(&j->notes, name));
}

static void remove_ref_locks(const struct journal *j, const char *name)
{
	const char *common = git_repository_commondir(j->r->git);
	CLEANUP_FREE char *path = path_join(common, name);
	CLEANUP(strs_finish) struct strs entries = {0};
	struct stat st;

	if (str_ends(name, ".lock"))
		remove_lock(j, common, name);
	if (lstat(path, &st) || !S_ISDIR(st.st_mode) || dir_list(&entries, path, NULL))
		return;
	for (size_t i = 0; i < entries.n; i++) {
		CLEANUP_FREE char *below = path_join(name, entries.v[i]);

		remove_ref_locks(j, below);
	}
}

static void remove_temp_objects(const struct journal *j)
{
	CLEANUP_FREE char *objects = path_join(git_repository_commondir(j->r->git), "objects");
	CLEANUP(strs_finish) struct strs entries = {0};

	if (dir_list(&entries, objects, NULL))
		return;
	for (size_t i = 0; i < entries.n; i++) {
		CLEANUP_FREE char *path = path_join(objects, entries.v[i]);

		if (str_starts(entries.v[i], TEMP_OBJECT))
			remove_leftover(j, path, true);
	}
}

static void clean_up(struct journal *j)
{
	CLEANUP(buf_finish) struct buf text = {0};
	struct stat st;

	if (!lstat(j->path, &st) && S_ISREG(st.st_mode) &&
		!file_read(&text, j->path, JOURNAL_MAX, NULL)) {
		strs_split(&j->notes, buf_str(&text), '\n');
		j->noted_at = st.st_mtime;
	}
	unlinkat(j->directory, INDEX_COPY, 0);
	unlinkat(j->directory, INDEX_COPY ".lock", 0);
	remove_lock(j, git_repository_path(j->r->git), "index.lock");
	remove_lock(j, git_repository_commondir(j->r->git), "packed-refs.lock");
	remove_ref_locks(j, "refs");
	remove_temp_objects(j);
}

int journal_begin(struct journal **out, struct repo *r, struct err *e)
{
	CLEANUP(journal_endp) struct journal *j = xcalloc(1, sizeof *j);
	const char *git = git_repository_path(r->git);

	*out = NULL;
	j->r = r;
	j->directory = open(git, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (j->directory < 0 || flock(j->directory, LOCK_EX | LOCK_NB))
		return errno == EWOULDBLOCK
			       ? err_set(e, ERR_BUSY, "another opsdeck writes to %s: try again",
					 git)
			       : err_sys(e, errno, "cannot lock %s", git);
	j->path = path_join(git, JOURNAL);
	clean_up(j);
	*out = TAKE(j);
	return 0;
}

/* Errors are ignored: without its note, a lock is only removed later. */
static void add_note(struct journal *j, const char *line)
{
	int fd = open(j->path, O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC, 0666);

	if (fd < 0)
		return;
	if (!file_write_all(fd, line, strlen(line)))
		fsync(fd);
	close(fd);
}

void journal_note_lock(struct journal *j, const char *name)
{
	CLEANUP_FREE char *line = xasprintf("%s.lock\n", name);

	add_note(j, line);
}

void journal_note_checkout(struct journal *j, const char *from, const char *to)
{
	CLEANUP_FREE char *line = xasprintf(CHECKOUT "%s %s\n", to, from);

	add_note(j, line);
}

bool journal_get_checkout(const struct journal *j, char from[REPO_ID_HEX], char to[REPO_ID_HEX])
{
	*from = '\0';
	for (size_t i = j->notes.n; i-- > 0;)
		if (sscanf(j->notes.v[i], CHECKOUT "%40s %40s", to, from) >= 1)
			return true;
	return false;
}

void journal_end(struct journal *j)
{
	if (!j)
		return;
	if (j->path)
		unlink(j->path);
	if (j->directory >= 0)
		close(j->directory);
	strs_finish(&j->notes);
	free(j->path);
	free(j);
}
