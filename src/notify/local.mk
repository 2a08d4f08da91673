libcore_a_SOURCES += \
	src/notify/alerts.c src/notify/alerts.h \
	src/notify/compose.c src/notify/compose.h \
	src/notify/briefing.c src/notify/briefing.h \
	src/notify/dead_man.c src/notify/dead_man.h \
	src/notify/watchdog.c src/notify/watchdog.h \
	src/notify/decide.c src/notify/decide.h \
	src/notify/delivery.c src/notify/delivery.h \
	src/notify/document.c src/notify/document.h \
	src/notify/explain.c \
	src/notify/outbox.c src/notify/outbox.h \
	src/notify/payload.c src/notify/payload.h \
	src/notify/planned.c src/notify/planned.h \
	src/notify/problem.c src/notify/problem.h \
	src/notify/secret_file.c src/notify/secret_file.h
