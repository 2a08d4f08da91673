libcore_a_SOURCES += \
	src/config/serve_file.c src/config/serve_file.h
