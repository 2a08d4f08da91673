libcore_a_SOURCES += \
	src/auth/authorize.c src/auth/authorize.h \
	src/auth/ratelimit.c src/auth/ratelimit.h \
	src/auth/roles.c src/auth/roles.h \
	src/auth/separation.c src/auth/separation.h
