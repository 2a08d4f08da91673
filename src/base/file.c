#include "config.h"

#include "base/file.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/hash.h"
#include "base/mem.h"

#define PATH_MAX_BYTES 1024
#define READ_CHUNK 65536

static int read_all(struct buf *out, int fd, const char *path, size_t max, struct err *e)
{
	CLEANUP_FREE char *chunk = xmalloc(READ_CHUNK);
	size_t total = 0;
	ssize_t got;

	while ((got = read(fd, chunk, READ_CHUNK)) != 0) {
		if (got < 0 && errno == EINTR)
			continue;
		if (got < 0)
			return err_sys(e, errno, "cannot read %s", path);
		total += (size_t)got;
		if (total <= max)
			buf_add(out, chunk, (size_t)got);
		if (total > max || out->overflow)
			return err_set(e, ERR_LIMIT, "%s is larger than %zu bytes", path, max);
	}
	return 0;
}

int file_read_stdin(struct buf *out, size_t max, struct err *e)
{
	return read_all(out, STDIN_FILENO, "standard input", max, e);
}

int file_read(struct buf *out, const char *path, size_t max, struct err *e)
{
	/* Without O_NONBLOCK, opening a fifo would block. */
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
	struct stat st;
	int rc;

	if (fd < 0)
		return err_sys(e, errno, "cannot open %s", path);
	if (fstat(fd, &st))
		rc = err_sys(e, errno, "cannot stat %s", path);
	else if (!S_ISREG(st.st_mode))
		rc = err_set(e, ERR_INPUT, "%s is not a regular file", path);
	else
		rc = read_all(out, fd, path, max, e);
	close(fd);
	return rc;
}

int file_write_all(int fd, const char *p, size_t n)
{
	while (n) {
		ssize_t put = write(fd, p, n);

		if (put < 0 && errno != EINTR)
			return -1;
		if (put > 0) {
			p += put;
			n -= (size_t)put;
		}
	}
	return 0;
}

static int write_new(const char *path, const void *p, size_t n, mode_t mode, struct err *e)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
	int rc = 0;

	if (fd < 0)
		return err_sys(e, errno, "cannot create %s", path);
	/* Set the mode with fchmod, because open(2) applies the umask. */
	if (file_write_all(fd, p, n) || fchmod(fd, mode) || fsync(fd))
		rc = err_sys(e, errno, "cannot write %s", path);
	if (close(fd) && !rc)
		rc = err_sys(e, errno, "cannot write %s", path);
	if (rc)
		unlink(path);
	return rc;
}

int dir_sync(const char *dir, struct err *e)
{
	int fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int rc = 0;

	/* Some file systems cannot sync a directory and return EINVAL (fsync(2)). */
	if (fd < 0 || (fsync(fd) && errno != EINVAL))
		rc = err_sys(e, errno, "cannot sync %s", dir);
	if (fd >= 0)
		close(fd);
	return rc;
}

int file_write(const char *path, const void *p, size_t n, mode_t mode, struct err *e)
{
	CLEANUP_FREE char *dir = path_dir(path);
	char random[17];
	CLEANUP_FREE char *temp = NULL;

	random_hex(random, 8);
	temp = xasprintf("%s/.%s.tmp", dir, random);
	if (write_new(temp, p, n, mode, e))
		return -1;
	if (rename(temp, path)) {
		err_sys(e, errno, "cannot replace %s", path);
		unlink(temp);
		return -1;
	}
	return dir_sync(dir, e);
}

bool file_exists(const char *path)
{
	struct stat st;

	return !stat(path, &st);
}

bool file_is_dir(const char *path)
{
	struct stat st;

	return !stat(path, &st) && S_ISDIR(st.st_mode);
}

static int make_directory(const char *path, mode_t mode, struct err *e)
{
	int errnum;

	if (!mkdir(path, mode))
		return 0;
	errnum = errno;
	if (file_is_dir(path))
		return 0;
	return err_sys(e, errnum == EEXIST ? ENOTDIR : errnum, "cannot create directory %s", path);
}

int dir_make(const char *path, mode_t mode, struct err *e)
{
	CLEANUP_FREE char *copy = xstrdup(path);

	for (char *at = copy; *at; at++) {
		if (*at != '/' || at == copy)
			continue;
		*at = '\0';
		if (make_directory(copy, mode, e))
			return -1;
		*at = '/';
	}
	return make_directory(copy, mode, e);
}

static int remove_entry(const char *path, const struct stat *st, int type, struct FTW *at)
{
	(void)st;
	(void)type;
	(void)at;
	return remove(path);
}

void dir_remove(const char *path)
{
	nftw(path, remove_entry, 16, FTW_DEPTH | FTW_PHYS);
}

int dir_list(struct strs *out, const char *path, struct err *e)
{
	DIR *dir = opendir(path);
	struct dirent *entry;
	int errnum;

	if (!dir)
		return err_sys(e, errno, "cannot open directory %s", path);
	errno = 0;
	while ((entry = readdir(dir))) {
		if (!str_eq(entry->d_name, ".") && !str_eq(entry->d_name, ".."))
			strs_add(out, entry->d_name);
		errno = 0;
	}
	errnum = errno;
	closedir(dir);
	if (errnum)
		return err_sys(e, errnum, "cannot read directory %s", path);
	strs_sort(out);
	return 0;
}

char *path_join(const char *a, const char *b)
{
	return xasprintf("%s%s%s", a, str_empty(a) || str_ends(a, "/") ? "" : "/", b);
}

const char *path_base(const char *path)
{
	const char *slash = strrchr(path, '/');

	return slash ? slash + 1 : path;
}

char *path_dir(const char *path)
{
	const char *slash = strrchr(path, '/');

	if (!slash)
		return xstrdup(".");
	return slash == path ? xstrdup("/") : xstrndup(path, (size_t)(slash - path));
}

static bool component_is_clean(const char *s, size_t n)
{
	if (n == 0 || (n == 1 && s[0] == '.') || (n == 2 && s[0] == '.' && s[1] == '.'))
		return false;
	for (size_t i = 0; i < n; i++)
		if ((unsigned char)s[i] < 0x20 || s[i] == 0x7f)
			return false;
	return true;
}

bool path_is_clean_relative(const char *path)
{
	if (!path || strlen(path) > PATH_MAX_BYTES)
		return false;
	for (;;) {
		size_t n = strcspn(path, "/");

		if (!component_is_clean(path, n))
			return false;
		if (!path[n])
			return true;
		path += n + 1;
	}
}

bool path_is_clean_absolute(const char *path)
{
	return path && path[0] == '/' && strlen(path) <= PATH_MAX_BYTES &&
	       path_is_clean_relative(path + 1);
}

bool name_is_valid(const char *name)
{
	static const char first[] = "abcdefghijklmnopqrstuvwxyz0123456789";
	static const char rest[] = "abcdefghijklmnopqrstuvwxyz0123456789._-";
	size_t n = name ? strlen(name) : 0;

	return n > 0 && n <= 64 && strchr(first, name[0]) && strspn(name, rest) == n;
}

char *user_config_path(const char *name)
{
	const char *xdg = getenv("XDG_CONFIG_HOME"), *home = getenv("HOME");

	if (!str_empty(xdg) && xdg[0] == '/')
		return xasprintf("%s/opsdeck/%s", xdg, name);
	return str_empty(home) ? NULL : xasprintf("%s/.config/opsdeck/%s", home, name);
}

bool path_is_within(const char *path, const char *top)
{
	return str_starts(path, top) && (!path[strlen(top)] || path[strlen(top)] == '/');
}

bool path_is_below(const char *path, const char *top)
{
	return top && str_starts(path, top) && path[strlen(top)] == '/';
}
