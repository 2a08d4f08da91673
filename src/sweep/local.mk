libcore_a_SOURCES += \
	src/sweep/check_run.c \
	src/sweep/collect.c \
	src/sweep/collect.h \
	src/sweep/due.c \
	src/sweep/due.h \
	src/sweep/frame.c \
	src/sweep/frame.h \
	src/sweep/gather.c \
	src/sweep/gather.h \
	src/sweep/look.c \
	src/sweep/package_log.c \
	src/sweep/package_log.h \
	src/sweep/scan.c \
	src/sweep/scan.h \
	src/sweep/sweep.c \
	src/sweep/sweep.h
