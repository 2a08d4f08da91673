#include "config.h"

#include "store/replica.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/file.h"
#include "base/mem.h"
#include "base/strs.h"
#include "io/db/copy.h"
#include "io/db/db.h"

#define WHAT "the readers' replica of the store"
#define PREFIX "readers-"
#define REPLACE_MS 10000 /* minimum interval between full copies of the store */
/* The replica's -wal file grows if a reader never ends a transaction. It may have this many bytes
 * more than the quarter of the replica's size that is normal. */
#define WAL_MAX ((off_t)64 << 20)

struct replica {
	const char *dir;
	const struct clock *clock;
	struct db *from;
	char *path;		    /* file of the current replica, or of the copy in progress */
	struct db *db;		    /* the replica's database; NULL while the replica is outdated */
	struct db_copy *copy;	    /* the store copy in progress, or NULL */
	struct db_changes *changes; /* database changes of the current transaction */
	int64_t made_ms;	    /* monotonic time of the last attempt to copy the store */
	struct err why;		    /* an error that has not been reported yet */
};

/* Free the blocks of a file that some reader may hold open for ever. The -shm file must not shrink,
 * because readers have that file mapped into memory. */
static void empty_file(const char *path, bool is_mapped)
{
	int fd = open(path, O_WRONLY | O_CLOEXEC | O_NOFOLLOW);
	struct stat st;

	if (fd < 0)
		return;
	if (!is_mapped)
		(void)!ftruncate(fd, 0);
	else if (fstat(fd, &st) == 0 && st.st_size > 0)
		(void)!fallocate(fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, st.st_size);
	close(fd);
}

static void delete_others(const struct replica *c)
{
	CLEANUP_FREE char *link = path_join(c->dir, REPLICA_DB_NAME);
	char used[64] = "";
	bool has_link = readlink(link, used, sizeof used - 1) > 0;
	CLEANUP(strs_finish) struct strs names = {0};

	(void)!dir_list(&names, c->dir, NULL);
	for (size_t i = 0; i < names.n; i++) {
		CLEANUP_FREE char *path = path_join(c->dir, names.v[i]);

		if (str_starts(names.v[i], PREFIX) && !(has_link && str_starts(names.v[i], used))) {
			empty_file(path, str_ends(path, "-shm"));
			unlink(path);
		}
	}
}

/* Switch readers to the new replica, by replacing the symbolic link readers.db. */
static int put_link(const struct replica *c, struct err *e)
{
	CLEANUP_FREE char *link = path_join(c->dir, REPLICA_DB_NAME),
			  *next = path_join(c->dir, PREFIX "link");
	int rc = 0;

	unlink(next);
	if (symlink(path_base(c->path), next) != 0 || rename(next, link) != 0)
		rc = err_sys(e, errno, "cannot link %s", link);
	return rc;
}

static int start_copy(struct replica *c, struct err *e)
{
	char name[48];

	c->made_ms = clock_mono(c->clock); /* set before copying, to rate-limit failures too */
	snprintf(name, sizeof name, PREFIX "%" PRId64 ".db", clock_wall(c->clock));
	free(c->path);
	c->path = path_join(c->dir, name);
	/* Remove a leftover replica of the same name, possible if the clock was set back. */
	unlink(c->path);
	return db_copy_start(&c->copy, c->from, c->path, WHAT, e);
}

/* Open and configure the new replica before readers get access, since a reader's lock could block
 * the setup. The replica is not synced to disk, because the next server makes a new copy anyway. */
static int publish_copy(struct replica *c, struct err *e)
{
	int64_t seq;

	db_copy_end(c->copy);
	c->copy = NULL;
	if (db_open(&c->db, c->path, DB_WRITE, WHAT, e) != 0)
		return -1;
	if (db_script(c->db,
		    "PRAGMA synchronous=OFF; PRAGMA foreign_keys=OFF; PRAGMA busy_timeout=0",
		    e) == 0 &&
		db_one_int(&seq, 0, c->db, "SELECT n FROM counter WHERE name='seq'", DB_NONE, e) ==
			0 &&
		db_set_mode(c->path, 0640, e) == 0 && put_link(c, e) == 0) {
		delete_others(c);
		return 0;
	}
	db_close(c->db);
	c->db = NULL;
	return -1;
}

/* Copy the next part of the store. Returns 1 once readers have the new replica, 0 if not yet. */
static int continue_copy(struct replica *c, struct err *e)
{
	int rc = db_copy_step(c->copy, e);

	if (rc == 1)
		rc = publish_copy(c, e) == 0 ? 1 : -1;
	if (rc != 0)
		c->made_ms = clock_mono(c->clock);
	if (rc < 0) {
		db_copy_end(c->copy);
		c->copy = NULL;
		delete_others(c);
	}
	return rc;
}

struct replica *replica_open(const char *dir, struct db *from, const struct clock *clock)
{
	struct replica *c = xcalloc(1, sizeof *c);
	int rc;

	c->dir = dir;
	c->from = from;
	c->clock = clock;
	rc = start_copy(c, &c->why);
	while (rc == 0)
		rc = continue_copy(c, &c->why);
	return c;
}

void replica_close(struct replica *c)
{
	if (c == NULL)
		return;
	db_changes_free(c->changes);
	db_copy_end(c->copy);
	db_close(c->db);
	free(c->path);
	free(c);
}

static void mark_outdated(struct replica *c)
{
	db_close(c->db);
	c->db = NULL;
}

void replica_before(struct replica *c)
{
	if (c == NULL || c->db == NULL)
		return;
	db_changes_free(c->changes);
	if (db_changes_record(&c->changes, c->from, &c->why) != 0)
		mark_outdated(c);
}

void replica_after(struct replica *c)
{
	if (c == NULL || c->db == NULL)
		return;
	if (db_changes_apply(c->changes, c->db, &c->why) != 0)
		mark_outdated(c);
	db_changes_free(c->changes);
	c->changes = NULL;
}

bool replica_is_current(const struct replica *c)
{
	return c == NULL || c->db != NULL;
}

bool replica_checkpoint(struct replica *c, bool idle)
{
	return c != NULL && c->db != NULL && db_checkpoint_if_due(c->db, idle);
}

static void check_wal(struct replica *c)
{
	CLEANUP_FREE char *wal = xasprintf("%s-wal", c->path);
	struct stat st, whole;

	if (stat(wal, &st) == 0 && st.st_size > WAL_MAX && stat(c->path, &whole) == 0 &&
		st.st_size > WAL_MAX + whole.st_size / 4) {
		err_set(&c->why, ERR_BUSY,
			"an open read transaction keeps the write-ahead log of %s from shrinking: "
			"%s",
			WHAT, wal);
		mark_outdated(c);
	}
}

static int take_error(struct replica *c, struct err *e)
{
	if (c->why.code == 0)
		return 0;
	*e = c->why;
	c->why = (struct err){0};
	return -1;
}

int replica_tend(struct replica *c, int64_t *wait_ms, struct err *e)
{
	int64_t now = clock_mono(c->clock), due = c->made_ms + REPLACE_MS;

	*wait_ms = -1;
	if (c->db != NULL)
		check_wal(c);
	if (c->db != NULL)
		return 0;
	if (c->copy != NULL) {
		int rc = continue_copy(c, e);

		if (rc != 1)
			*wait_ms = rc == 0 ? 0 : REPLACE_MS;
		return rc < 0 ? -1 : 0;
	}
	*wait_ms = due > now ? due - now : 0;
	if (due <= now && start_copy(c, e) != 0)
		return -1;
	return take_error(c, e);
}
