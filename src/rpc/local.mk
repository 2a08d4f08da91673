libcore_a_SOURCES += \
	src/rpc/authorize.c src/rpc/authorize.h \
	src/rpc/ratelimit.c src/rpc/ratelimit.h \
	src/rpc/socket.c src/rpc/socket.h
