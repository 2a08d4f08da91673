libcore_a_SOURCES += \
	src/rpc/request.c src/rpc/request.h \
	src/rpc/wire.c src/rpc/wire.h \
	src/rpc/socket/socket.c src/rpc/socket/socket.h
