libcore_a_SOURCES += \
	src/briefing/briefing.c src/briefing/briefing.h
