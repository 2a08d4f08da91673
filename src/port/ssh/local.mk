libcore_a_SOURCES += \
	src/port/ssh/agent.c src/port/ssh/agent.h \
	src/port/ssh/bytes.c src/port/ssh/bytes.h \
	src/port/ssh/channel.c src/port/ssh/channel.h \
	src/port/ssh/conn.c src/port/ssh/conn.h \
	src/port/ssh/dial.c src/port/ssh/dial.h \
	src/port/ssh/fetch.c src/port/ssh/fetch.h \
	src/port/ssh/jump.c src/port/ssh/jump.h \
	src/port/ssh/keys.c src/port/ssh/keys.h \
	src/port/ssh/known.c src/port/ssh/known.h \
	src/port/ssh/login.c src/port/ssh/login.h \
	src/port/ssh/master.c src/port/ssh/master.h \
	src/port/ssh/mux.c src/port/ssh/mux.h \
	src/port/ssh/muxrun.c src/port/ssh/muxrun.h \
	src/port/ssh/negotiate.c src/port/ssh/negotiate.h \
	src/port/ssh/openssh.c src/port/ssh/openssh.h \
	src/port/ssh/relay.c src/port/ssh/relay.h \
	src/port/ssh/resolve.c src/port/ssh/resolve.h \
	src/port/ssh/route.c src/port/ssh/route.h \
	src/port/ssh/run.c src/port/ssh/run.h \
	src/port/ssh/session.c src/port/ssh/session.h \
	src/port/ssh/settings.c src/port/ssh/settings.h \
	src/port/ssh/shared.h \
	src/port/ssh/ssh.c src/port/ssh/ssh.h \
	src/port/ssh/width.c src/port/ssh/width.h
