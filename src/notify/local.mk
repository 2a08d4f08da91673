libcore_a_SOURCES += \
	src/notify/hook.c src/notify/hook.h
