libcore_a_SOURCES += \
	src/base/buf.c src/base/buf.h \
	src/base/cleanup.h \
	src/base/clock.c src/base/clock.h \
	src/base/err.c src/base/err.h \
	src/base/fields.c src/base/fields.h \
	src/base/file.c src/base/file.h \
	src/base/hash.c src/base/hash.h \
	src/base/log.c src/base/log.h \
	src/base/mem.c src/base/mem.h \
	src/base/names.h \
	src/base/provenance.c src/base/provenance.h \
	src/base/safe.c src/base/safe.h \
	src/base/strs.c src/base/strs.h \
	src/base/event/child.c src/base/event/child.h \
	src/base/event/loop.c src/base/event/loop.h \
	src/base/event/sock.c src/base/event/sock.h
