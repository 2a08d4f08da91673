#include "config.h"

#include "base/event/sock.h"

#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/file.h"
#include "base/mem.h"

#define BACKLOG 64
#define CONNECT_WAIT_S 10

#ifndef SO_PEERGROUPS
#define SO_PEERGROUPS 59 /* missing from headers before Linux 4.13 */
#endif

/* Fill a Unix socket address. An overlong path is shortened to go through /proc/self/fd/DIRFD; the
 * caller closes *dirfd unless it is -1. */
static int fill_address(struct sockaddr_un *a, int *dirfd, const char *path, struct err *e)
{
	CLEANUP_FREE char *dir = NULL;
	int n;

	*dirfd = -1;
	*a = (struct sockaddr_un){.sun_family = AF_UNIX};
	if (strlen(path) < sizeof a->sun_path) {
		memcpy(a->sun_path, path, strlen(path) + 1);
		return 0;
	}
	dir = path_dir(path);
	*dirfd = open(dir, O_PATH | O_DIRECTORY | O_CLOEXEC);
	if (*dirfd < 0) {
		err_sys(e, errno, "%s", dir);
		return -1;
	}
	n = snprintf(
		a->sun_path, sizeof a->sun_path, "/proc/self/fd/%d/%s", *dirfd, path_base(path));
	if (n < 0 || (size_t)n >= sizeof a->sun_path) {
		close(*dirfd);
		return err_set(e, ERR_INPUT, "the name of the socket is too long: %s", path);
	}
	return 0;
}

static int new_socket(struct err *e)
{
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);

	if (fd < 0)
		err_sys(e, errno, "cannot create a socket");
	return fd;
}

/* Connect, waiting while the socket's backlog is full, since an attacker could fill it. */
static int connect_waiting(int fd, const struct sockaddr_un *a)
{
	const struct timeval most = {.tv_sec = CONNECT_WAIT_S};
	int flags = fcntl(fd, F_GETFL), failed = 0;

	if (flags < 0 || fcntl(fd, F_SETFL, flags & ~O_NONBLOCK) ||
		setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &most, sizeof most) ||
		connect(fd, (const struct sockaddr *)a, sizeof *a) || fcntl(fd, F_SETFL, flags))
		failed = errno;
	return failed;
}

int sock_connect(int *fd, const char *path, struct err *e)
{
	struct sockaddr_un a;
	int dirfd, failed, s;

	if (fill_address(&a, &dirfd, path, e))
		return -1;
	s = new_socket(e);
	if (s < 0) {
		if (dirfd >= 0)
			close(dirfd);
		return -1;
	}
	failed = connect_waiting(s, &a);
	if (dirfd >= 0)
		close(dirfd);
	if (!failed) {
		*fd = s;
		return 0;
	}
	close(s);
	if (failed == ENOENT || failed == ECONNREFUSED)
		return err_set(e, ERR_UNREACHABLE, "no server listens on %s", path);
	if (failed == EAGAIN)
		return err_set(e, ERR_BUSY, "the server on %s is not accepting connections", path);
	return err_sys(e, failed, "%s", path);
}

int sock_connect_now(const char *path)
{
	struct sockaddr_un a;
	int dirfd, fd;

	if (!path || !*path || fill_address(&a, &dirfd, path, NULL))
		return -1;
	fd = new_socket(NULL);
	if (fd >= 0 && connect(fd, (const struct sockaddr *)&a, sizeof a))
		sock_close(&fd);
	sock_close(&dirfd);
	return fd;
}

void sock_close(int *fd)
{
	if (*fd >= 0)
		close(*fd);
	*fd = -1;
}

union one_descriptor {
	char bytes[CMSG_SPACE(sizeof(int))];
	struct cmsghdr head;
};

ssize_t sock_send(int fd, const void *p, size_t n, int passed)
{
	union one_descriptor control = {};
	struct iovec data = {(void *)(uintptr_t)p, n};
	struct msghdr m = {.msg_iov = &data, .msg_iovlen = 1};

	if (passed >= 0) {
		control.head.cmsg_len = CMSG_LEN(sizeof passed);
		control.head.cmsg_level = SOL_SOCKET;
		control.head.cmsg_type = SCM_RIGHTS;
		memcpy(control.bytes + CMSG_LEN(0), &passed, sizeof passed);
		m.msg_control = &control;
		m.msg_controllen = sizeof control;
	}
	return sendmsg(fd, &m, MSG_NOSIGNAL);
}

static int remove_stale(const char *path, struct err *e)
{
	struct stat st;

	if (lstat(path, &st))
		return errno == ENOENT ? 0 : err_sys(e, errno, "%s", path);
	if (!S_ISSOCK(st.st_mode))
		return err_set(e, ERR_INPUT, "%s exists and is not a socket", path);
	if (unlink(path) && errno != ENOENT)
		return err_sys(e, errno, "cannot remove the old socket %s", path);
	return 0;
}

int sock_listen(int *fd, const char *path, mode_t mode, struct err *e)
{
	struct sockaddr_un a;
	int dirfd, failed = 0, s;
	mode_t was;

	if (remove_stale(path, e) || fill_address(&a, &dirfd, path, e))
		return -1;
	s = new_socket(e);
	if (s >= 0) {
		was = umask(0777 & ~mode);
		if (bind(s, (struct sockaddr *)&a, sizeof a) || listen(s, BACKLOG))
			failed = errno;
		umask(was);
	}
	if (dirfd >= 0)
		close(dirfd);
	if (s < 0)
		return -1;
	if (failed) {
		close(s);
		return err_sys(e, failed, "cannot listen on %s", path);
	}
	*fd = s;
	return 0;
}

static void peer_groups(struct sock_peer *out, int fd)
{
	socklen_t len = 0;

	if (getsockopt(fd, SOL_SOCKET, SO_PEERGROUPS, NULL, &len) && errno == ERANGE && len) {
		out->groups = xcalloc(len / sizeof(gid_t) + 1, sizeof(gid_t));
		if (!getsockopt(fd, SOL_SOCKET, SO_PEERGROUPS, out->groups, &len)) {
			out->group_count = len / sizeof(gid_t);
			return;
		}
		free(out->groups);
	}
	out->groups = xcalloc(1, sizeof(gid_t));
}

int sock_peer(struct sock_peer *out, int fd, struct err *e)
{
	struct ucred cred;
	socklen_t len = sizeof cred;

	*out = (struct sock_peer){0};
	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &cred, &len))
		return err_sys(e, errno, "cannot identify the client");
	out->uid = cred.uid;
	out->gid = cred.gid;
	out->pid = cred.pid;
	peer_groups(out, fd);
	/* SO_PEERGROUPS may lack the primary group (credentials(7)). */
	for (size_t i = 0; i < out->group_count; i++)
		if (out->groups[i] == cred.gid)
			return 0;
	out->groups = xreallocarray(out->groups, out->group_count + 1, sizeof(gid_t));
	out->groups[out->group_count++] = cred.gid;
	return 0;
}
