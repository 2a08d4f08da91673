libcore_a_SOURCES += \
	src/rpc/wire.c src/rpc/wire.h \
	src/rpc/socket/admit.c src/rpc/socket/admit.h \
	src/rpc/socket/ratelimit.c src/rpc/socket/ratelimit.h \
	src/rpc/socket/socket.c src/rpc/socket/socket.h
