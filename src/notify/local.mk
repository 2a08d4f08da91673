libcore_a_SOURCES += \
	src/notify/alerts.c src/notify/alerts.h \
	src/notify/compose.c src/notify/compose.h \
	src/notify/decide.c src/notify/decide.h \
	src/notify/explain.c \
	src/notify/problem.c src/notify/problem.h \
	src/notify/silence_timer.c src/notify/silence_timer.h \
	src/notify/waiting.c src/notify/waiting.h \
	src/notify/watchdog.c src/notify/watchdog.h \
	src/notify/deliver/delivery.c src/notify/deliver/delivery.h \
	src/notify/deliver/document.c src/notify/deliver/document.h \
	src/notify/deliver/heartbeat.c src/notify/deliver/heartbeat.h \
	src/notify/deliver/outbox.c src/notify/deliver/outbox.h \
	src/notify/deliver/payload.c src/notify/deliver/payload.h \
	src/notify/deliver/secret_file.c src/notify/deliver/secret_file.h
