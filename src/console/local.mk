libcore_a_SOURCES += \
	src/console/console.c src/console/console.h \
	src/console/out.c src/console/out.h \
	src/console/tool.c src/console/tool.h
