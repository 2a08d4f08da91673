libcore_a_SOURCES += \
	src/port/http.c src/port/http.h \
	src/port/local.c src/port/local.h \
	src/port/pg.c src/port/pg.h \
	src/port/replay.c src/port/replay.h \
	src/port/transport.h \
	src/port/db/busy.c src/port/db/busy.h \
	src/port/db/copy.c src/port/db/copy.h \
	src/port/db/db.c src/port/db/db.h \
	src/port/db/handle.h \
	src/port/repo/commit.c \
	src/port/repo/compare.c \
	src/port/repo/git.h \
	src/port/repo/init.c \
	src/port/repo/read.c \
	src/port/repo/remote.c \
	src/port/repo/repo.c src/port/repo/repo.h \
	src/port/repo/tree.c \
	src/port/repo/worktree.c \
	src/port/ssh/dial.c src/port/ssh/dial.h \
	src/port/ssh/keyscan.c src/port/ssh/keyscan.h \
	src/port/ssh/run.c src/port/ssh/run.h \
	src/port/ssh/session.c src/port/ssh/session.h \
	src/port/ssh/ssh.c src/port/ssh/ssh.h \
	src/port/ssh/common/agent.c src/port/ssh/common/agent.h \
	src/port/ssh/common/bytes.c src/port/ssh/common/bytes.h \
	src/port/ssh/common/keys.c src/port/ssh/common/keys.h \
	src/port/ssh/common/route.c src/port/ssh/common/route.h \
	src/port/ssh/common/shared.h \
	src/port/ssh/common/throttle.c src/port/ssh/common/throttle.h \
	src/port/ssh/hostkey/known_cache.c src/port/ssh/hostkey/known_cache.h \
	src/port/ssh/hostkey/known_hosts.c src/port/ssh/hostkey/known_hosts.h \
	src/port/ssh/libssh2/channel.c src/port/ssh/libssh2/channel.h \
	src/port/ssh/libssh2/conn.c src/port/ssh/libssh2/conn.h \
	src/port/ssh/libssh2/login.c src/port/ssh/libssh2/login.h \
	src/port/ssh/libssh2/negotiate.c src/port/ssh/libssh2/negotiate.h \
	src/port/ssh/libssh2/resolve.c src/port/ssh/libssh2/resolve.h \
	src/port/ssh/mux/jump.c src/port/ssh/mux/jump.h \
	src/port/ssh/mux/master.c src/port/ssh/mux/master.h \
	src/port/ssh/mux/mux.c src/port/ssh/mux/mux.h \
	src/port/ssh/mux/muxrun.c src/port/ssh/mux/muxrun.h \
	src/port/ssh/openssh/config_watch.c src/port/ssh/openssh/config_watch.h \
	src/port/ssh/openssh/openssh.c src/port/ssh/openssh/openssh.h
