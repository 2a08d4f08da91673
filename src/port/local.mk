libcore_a_SOURCES += \
	src/port/http.c src/port/http.h \
	src/port/transport.h \
	src/port/local.c src/port/local.h \
	src/port/replay.c src/port/replay.h
