libcore_a_SOURCES += \
	src/auth/request.c src/auth/request.h \
	src/auth/roles.c src/auth/roles.h
