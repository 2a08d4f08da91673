libcore_a_SOURCES += \
	src/auth/permissions.c src/auth/permissions.h \
	src/auth/roles.c src/auth/roles.h
