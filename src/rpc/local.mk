libcore_a_SOURCES += \
	src/rpc/request.c src/rpc/request.h \
	src/rpc/wire.c src/rpc/wire.h \
	src/rpc/socket/authorize.c src/rpc/socket/authorize.h \
	src/rpc/socket/ratelimit.c src/rpc/socket/ratelimit.h \
	src/rpc/socket/socket.c src/rpc/socket/socket.h
