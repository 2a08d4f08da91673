libcore_a_SOURCES += \
	src/io/http.c src/io/http.h \
	src/io/local.c src/io/local.h \
	src/io/pg.c src/io/pg.h \
	src/io/replay.c src/io/replay.h \
	src/io/transport.c src/io/transport.h \
	src/io/db/busy.c src/io/db/busy.h \
	src/io/db/copy.c src/io/db/copy.h \
	src/io/db/db.c src/io/db/db.h \
	src/io/db/handle.h \
	src/io/git/commit.c \
	src/io/git/compare.c \
	src/io/git/git.h \
	src/io/git/init.c \
	src/io/git/journal.c src/io/git/journal.h \
	src/io/git/read.c \
	src/io/git/remote.c \
	src/io/git/repo.c src/io/git/repo.h \
	src/io/git/tree.c \
	src/io/git/worktree.c \
	src/io/ssh/dial.c src/io/ssh/dial.h \
	src/io/ssh/keyscan.c src/io/ssh/keyscan.h \
	src/io/ssh/run.c src/io/ssh/run.h \
	src/io/ssh/session.c src/io/ssh/session.h \
	src/io/ssh/ssh.c src/io/ssh/ssh.h \
	src/io/ssh/stream.c src/io/ssh/stream.h \
	src/io/ssh/common/agent.c src/io/ssh/common/agent.h \
	src/io/ssh/common/bytes.c src/io/ssh/common/bytes.h \
	src/io/ssh/common/keys.c src/io/ssh/common/keys.h \
	src/io/ssh/common/route.c src/io/ssh/common/route.h \
	src/io/ssh/common/shared.h \
	src/io/ssh/common/throttle.c src/io/ssh/common/throttle.h \
	src/io/ssh/hostkey/known_cache.c src/io/ssh/hostkey/known_cache.h \
	src/io/ssh/hostkey/known_hosts.c src/io/ssh/hostkey/known_hosts.h \
	src/io/ssh/libssh2/channel.c src/io/ssh/libssh2/channel.h \
	src/io/ssh/libssh2/conn.c src/io/ssh/libssh2/conn.h \
	src/io/ssh/libssh2/login.c src/io/ssh/libssh2/login.h \
	src/io/ssh/libssh2/negotiate.c src/io/ssh/libssh2/negotiate.h \
	src/io/ssh/libssh2/resolve.c src/io/ssh/libssh2/resolve.h \
	src/io/ssh/mux/jump.c src/io/ssh/mux/jump.h \
	src/io/ssh/mux/master.c src/io/ssh/mux/master.h \
	src/io/ssh/mux/mux.c src/io/ssh/mux/mux.h \
	src/io/ssh/mux/muxrun.c src/io/ssh/mux/muxrun.h \
	src/io/ssh/openssh/config_watch.c src/io/ssh/openssh/config_watch.h \
	src/io/ssh/openssh/openssh.c src/io/ssh/openssh/openssh.h
