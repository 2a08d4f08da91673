libcore_a_SOURCES += \
	src/sweep/batch.c src/sweep/batch.h \
	src/sweep/batch_store.c src/sweep/batch_store.h \
	src/sweep/check_run.c \
	src/sweep/collect.c src/sweep/collect.h \
	src/sweep/frame.c src/sweep/frame.h \
	src/sweep/known_params.c src/sweep/known_params.h \
	src/sweep/package_log.c src/sweep/package_log.h \
	src/sweep/reachable.c src/sweep/reachable.h \
	src/sweep/recheck.c \
	src/sweep/scan.c src/sweep/scan.h \
	src/sweep/schedule.c src/sweep/schedule.h \
	src/sweep/sweep.c src/sweep/sweep.h \
	src/sweep/watch.c src/sweep/watch.h
